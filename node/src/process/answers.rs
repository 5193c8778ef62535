//! A node's responses to HTTP requests.

use super::foreign::{self, States};
use super::{MAX_QUEUED_LINES, Process, VERSION};
use crate::http::{Answer, Reply};
use crate::routes::Question;
use gossip_workshop::protocol::{Belief, NodeId, Order, Request};
use gossip_workshop::protocols::recorded::report;
use gossip_workshop::time::Duration;
use serde_json::json;
use std::collections::BTreeMap;
use tokio::sync::mpsc::channel;

impl Process {
    pub(super) fn answer(&mut self, question: Question) -> Reply {
        Reply::Answer(match question {
            Question::State(history_of) => {
                let mut state = self.state();
                if let Some(writer) = history_of {
                    state["history"] = json!(self.history.ages(writer, self.clock.now().steady.micros()));
                }
                Answer::json(&state)
            }
            Question::Update => self.update(),
            Question::Leave => self.leave(),
            Question::Gossip(body, from) => self.gossip(&body, from).unwrap_or_else(|error| Answer::refuse(400, error)),
            Question::Message(message, within) => {
                // A TCP connection comes from an arbitrary port, so only the ID in the header identifies the sender.
                if let Ok((header, body)) = self.split_message(&message) {
                    let within = within.map_or(Duration::LONGEST, Duration::from_micros).min(Duration::LONGEST);
                    let now = self.clock.now().steady;
                    self.transit.expect_reply(now, NodeId::new(header.from), self.me, now + within);
                    self.take_in(header.from, header.sent, body);
                }
                Answer::json(&json!({}))
            }
            Question::Watch => {
                let (watcher, news) = channel(MAX_QUEUED_LINES);
                self.watchers.retain(|watcher| !watcher.is_closed());
                self.watchers.push(watcher);
                return Reply::Stream(self.hello().to_string(), news);
            }
        })
    }

    /// Returns the body of `GET /state`: the fields of the original workshop's node, plus `protocol`, `beliefs` and
    /// `facts`.
    fn state(&self) -> serde_json::Value {
        // Until the protocol has started, every peer's status is unknown.
        let belief = |node: &u32| if self.has_begun { self.node.belief(NodeId::new(*node)) } else { Belief::Unknown };
        let of = |node: &u32| report::belief_word(belief(node));
        let beliefs: BTreeMap<_, _> = self.address_book.all().keys().map(|node| (node, of(node))).collect();
        let facts: BTreeMap<_, _> = self.node.view().facts.into_iter().collect();
        let protocol = self.entry.info.name;
        json!({ "node_id": self.me, "states": self.states(), "protocol": protocol, "beliefs": beliefs, "facts": facts })
    }

    /// Returns the latest version of each known writer, or 0 if it has not written. This node is always included.
    pub(super) fn states(&self) -> States {
        let known = self.node.view().known.into_iter().map(|known| (known.origin.number(), known.version));
        foreign::latest(self.writers.iter().map(|writer| (*writer, 0)).chain(known))
    }

    fn leave(&mut self) -> Answer {
        let request = Request { deed: "leave", other: NodeId::NOBODY, words: &[] };
        match self.node.order(self.clock.now(), Order::Do(request)) {
            Ok(()) => Answer::json(&json!({ "status": "leaving" })),
            Err(problem) => Answer::refuse(400, problem.message + " Press Ctrl+C to stop the node instead."),
        }
    }

    /// Returns the `hello` event, which describes this node to a page at the start of an event stream.
    fn hello(&self) -> serde_json::Value {
        let info = self.entry.info;
        let addresses: BTreeMap<_, _> =
            self.address_book.all().iter().map(|(node, at)| (node, at.to_string())).collect();
        let now = self.clock.now();
        let missed = if self.is_starting(now.wall.micros()) { &self.startup_events[..] } else { &[] };
        json!({
            "version": VERSION, "node": self.me, "at": now.wall.micros(), "since": self.clock.since,
            "protocol": info.name, "believes": self.node.believes(), "messages": info.messages, "nodes": addresses,
            "state": self.state(), "foreign": self.neighbors.describe_foreign(), "missed": missed,
        })
    }
}
