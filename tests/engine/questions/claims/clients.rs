//! Model clients of a data store. They judge freshness only from their own requests and the replies.

use super::cluster::Cluster;
use super::{Verdict, verdict};
use crate::questions::micros;
use gossip_workshop::explain::ActionQuestion;
use gossip_workshop::kit::shop::ITEMS;
use gossip_workshop::report::RequestStatus;
use gossip_workshop::time::{Duration, Instant};

/// The opening words of the success and failure replies of Dynamo, Cassandra and Riak.
const SUCCESSES: [&str; 6] = ["The cart", "Added to", "Removed from", "Stored under", "Key “", "Value of"];
const FAILURES: [&str; 6] =
    ["Quorum not", "Too few", "The request for", "Cannot achieve", "Operation timed out", "This node has not started"];

#[derive(Clone)]
struct Request {
    verb: String,
    node: u32,
    item: String,
    sent: Instant,
    is_waiting: bool,
    /// The time and text of the reply, if the request succeeded.
    success: Option<(Instant, String)>,
}

impl Request {
    fn precedes(&self, other: &Self) -> bool {
        self.sent < other.sent && self.success.as_ref().is_some_and(|(at, _)| *at <= other.sent)
    }
}

/// All clients' requests. A node has at most one pending request, so replies need no id. Each put writes a unique item.
#[derive(Clone, Default)]
pub struct Clients {
    requests: Vec<Request>,
    next_line: u64,
}

impl Clients {
    pub fn is_idle(&self, node: u32) -> bool {
        !self.requests.iter().any(|request| request.node == node && request.is_waiting)
    }

    pub fn used_items(&self) -> Vec<&str> {
        self.requests.iter().filter(|request| request.verb == "put").map(|request| &*request.item).collect()
    }

    pub fn unused_item(&self) -> &'static str {
        ITEMS.into_iter().find(|item| !self.used_items().contains(item)).unwrap()
    }

    pub fn acknowledged_at(&self, item: &str) -> Option<Instant> {
        let put = self.requests.iter().find(|request| request.verb == "put" && request.item == item)?;
        Some(put.success.as_ref()?.0)
    }

    pub fn was_taken(&self, item: &str) -> bool {
        self.requests.iter().any(|request| request.verb == "take" && request.item == item)
    }

    pub fn has_last_succeeded(&self) -> bool {
        self.requests.last().unwrap().success.is_some()
    }

    /// Runs `command`, and records it if it is a client request.
    pub fn send(&mut self, cluster: &mut Cluster, command: &str) {
        if let [verb @ ("put" | "take" | "get"), node, rest @ ..] = &command.split(' ').collect::<Vec<_>>()[..] {
            self.read_replies(cluster);
            let (verb, node, item) = (verb.to_string(), node.parse().unwrap(), rest.last().unwrap_or(&"").to_string());
            self.requests.push(Request { verb, node, item, sent: cluster.run.now(), is_waiting: true, success: None });
        }
        cluster.command(command);
    }

    /// Advances the run by `time`. The log keeps only recent lines, so this reads it every second while a request is
    /// pending.
    pub fn wait(&mut self, cluster: &mut Cluster, time: Duration) {
        let end = cluster.run.now() + time;
        while cluster.run.now() < end && self.requests.iter().any(|request| request.is_waiting) {
            cluster.wait(end.since(cluster.run.now()).min(Duration::from_secs(1)));
            self.read_replies(cluster);
        }
        cluster.run.advance(end, u64::MAX);
    }

    fn read_replies(&mut self, cluster: &Cluster) {
        for line in cluster.run.log(self.next_line, usize::MAX) {
            self.next_line = line.index as u64 + 1;
            let is_addressed = |request: &&mut Request| request.is_waiting && request.node == line.node.number();
            let Some(request) = self.requests.iter_mut().find(is_addressed) else { continue };
            let says = |phrases: &[&str]| line.kind == "said" && phrases.iter().any(|one| line.text.contains(one));
            request.is_waiting = !(says(&SUCCESSES) || says(&FAILURES) || line.kind == "down");
            request.success = says(&SUCCESSES).then(|| (micros(line.at_us), line.text.clone()));
        }
    }

    pub fn check(&self, cluster: &Cluster, question: &ActionQuestion) -> Verdict {
        let client = question.store.as_ref()?.client.as_ref().filter(|client| !client.is_write)?;
        let read = self.requests.iter().find(|request| request.sent == micros(client.at))?;
        let is_stale = if cluster.has_command("take") { is_stale_cart } else { is_stale_register };
        let expected = match &read.success {
            None if read.is_waiting => RequestStatus::Waiting,
            None => RequestStatus::Failed,
            Some((at, reply)) => {
                let writes: Vec<_> = self.requests.iter().filter(|one| one.verb != "get" && one.sent <= *at).collect();
                if is_stale(&writes, read, reply) { RequestStatus::Stale } else { RequestStatus::Fresh }
            }
        };
        verdict(client.verdict == expected, || format!("{:?}, but the client finds it {expected:?}", client.verdict))
    }
}

/// Returns whether a cart misses an acknowledged change that no opposite change can have followed.
fn is_stale_cart(writes: &[&Request], read: &Request, reply: &str) -> bool {
    writes.iter().filter(|write| write.precedes(read)).any(|write| {
        let mut opposites = writes.iter().filter(|other| other.item == write.item && other.verb != write.verb);
        reply.contains(&write.item) != (write.verb == "put") && opposites.all(|other| other.precedes(write))
    })
}

/// Returns whether a write that was acknowledged before the read had replaced every returned value.
fn is_stale_register(writes: &[&Request], read: &Request, reply: &str) -> bool {
    let returned = || writes.iter().filter(|write| reply.contains(&write.item));
    writes.iter().any(|write| write.precedes(read) && returned().all(|old| old.precedes(write)))
}
