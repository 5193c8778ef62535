//! Reads and writes (`service/StorageProxy.java`).
//!
//! The node that a client contacts is the coordinator. It sends a write to all live replicas, and a read to as many as
//! must respond. The last write wins. There is no sloppy quorum: the coordinator keeps a hint for a replica that is
//! down.

use super::message::{Entry, Header, Message};
use super::state::{Digest, Status};
use super::{Cassandra, Ctx, Node, Timer, client};
use crate::fingerprint::Fingerprint;
use crate::kit::hints::Hints;
use crate::kit::last_writer::LastWriter;
use crate::kit::quorum::{self, Quorum};
use crate::kit::ring::position;
use crate::kit::store::Store;
use crate::kit::{Merge, Stored, shop};
use crate::protocol::{NodeId, Request};
use crate::report::{Fact, Progress, RequestLog};
use crate::time::{Duration, Instant};
use std::rc::Rc;

/// Cassandra's default `write_request_timeout` and `read_request_timeout`.
pub(super) const WRITE_TIMEOUT: Duration = Duration::from_secs(2);
const READ_TIMEOUT: Duration = Duration::from_secs(5);
/// The delay before a speculative retry: half the read timeout, which Cassandra uses until it has sampled read
/// latencies (`ColumnFamilyStore.java: sampleReadLatencyMicros`).
const SPECULATES: Duration = Duration::from_millis(2_500);
/// The maximum number of keys, and of hints, that the inspector shows.
const SHOWN: usize = 5;
/// No hints are kept for a replica that has been silent for this long (`max_hint_window`).
const HINT_WINDOW: Duration = Duration::from_secs(3 * 3_600);

/// A node's data, hints and pending client requests.
#[derive(Clone, Debug, Default)]
pub struct Storage {
    pub data: Store<LastWriter>,
    pub hints: Hints<LastWriter>,
    /// Whether the timer that delivers hints is set.
    pub dispatches: bool,
    jobs: Vec<Job>,
    /// The ID of the latest request. Each start of the process begins at a different base.
    pub asked: u32,
    /// The bootstrap sources whose streams are still pending.
    pub sources: Vec<NodeId>,
    /// The bootstrap sources whose streams have arrived.
    pub streamed: Vec<NodeId>,
    /// A bootstrap source whose stream was still missing at the latest retry.
    pub missing_source: Option<NodeId>,
    /// The nodes to which this node is handing over data. That data is queued as hints but models a stream, so its
    /// messages never expire.
    pub successors: Vec<NodeId>,
    pub requests: RequestLog,
    /// The timestamp of the latest write that this process has coordinated.
    last_timestamp: Instant,
    /// The quorums of the latest request, for display. A read that repairs replicas has both a read and a write quorum.
    last_read: Option<Box<Quorum>>,
    last_write: Option<Box<Quorum>>,
}

/// A client request that this node is coordinating.
#[derive(Clone, Debug)]
struct Job {
    number: u32,
    /// The entry to write or, for a read, the newest one found so far.
    entry: Entry,
    /// Whether the client asked for a read.
    reads: bool,
    /// Whether replicas are being written to, by a client's write or by a read repair.
    writes: bool,
    quorum: Quorum,
    /// For a read, the digest of the value that each replica returned.
    seen: Vec<(NodeId, u64)>,
    replicas: Vec<NodeId>,
    is_done: bool,
}

impl Storage {
    /// Takes the state that survives a crash: the data, the hints and the pending handovers.
    pub fn saved(&mut self) -> Self {
        let Self { data, hints, successors, .. } = std::mem::take(self);
        Self { data, hints, successors, ..Self::default() }
    }

    /// Adds the data and hints to the run's state hash.
    pub fn fingerprint(&self, hasher: &mut Fingerprint) {
        self.data.iter().for_each(|(_, value)| hasher.add(value.digest()));
        for (owner, _, value) in self.hints.iter() {
            hasher.add(u64::from(owner.number()));
            hasher.add(value.digest());
        }
    }

    /// Returns the first few keys and hints, for the inspector.
    pub(super) fn facts(&self) -> Vec<Fact> {
        let stored = |value: &LastWriter| Vec::from_iter(value.get().map(|write| shop::list(write.value)));
        let own = self.data.iter().map(|(key, value)| Fact::stored("key", format!("Key “{key}”"), key, stored(value)));
        let hints = self.hints.iter().map(|(owner, key, value)| Fact::hint(owner, key, stored(value)));
        own.take(SHOWN).chain(hints.take(SHOWN)).collect()
    }

    /// Returns the timeout and the quorums of the latest request.
    pub(super) fn progress(&self, me: NodeId, now: Instant) -> Progress {
        let tallies = quorum::tallies((me, self.asked), self.last_read.as_deref(), self.last_write.as_deref());
        Progress::new(self.requests.timeout(now, READ_TIMEOUT, WRITE_TIMEOUT), tallies)
    }

    /// Returns the approximate size of the data and hints in bytes.
    pub fn size(&self) -> usize {
        // Bytes per key: its name, its tree entry and its value.
        const KEY: usize = 100;
        KEY * (self.data.iter().len() + self.hints.iter().count())
    }

    /// Returns a write timestamp that never decreases, even if the clock is set back (`ClientState.getTimestamp`).
    fn next_timestamp(&mut self, now: Instant) -> Instant {
        let last = self.last_timestamp;
        self.last_timestamp = if now < last { last + Duration::from_micros(1) } else { now };
        self.last_timestamp
    }

    fn take_job(&mut self, number: u32) -> Option<Job> {
        let index = self.jobs.iter().position(|job| job.number == number)?;
        Some(self.jobs.swap_remove(index))
    }
}

impl Node {
    /// Returns whether `other` counts as a ring member: its status satisfies `counts`, or it is known only from disk.
    pub fn counts(&self, ctx: &Ctx<'_>, other: NodeId, counts: fn(Status) -> bool) -> bool {
        self.digests[other.index()] == Digest::SAVED || counts(self.values_of(ctx, other).status)
    }
}

impl Cassandra {
    /// Returns the replicas of `position` in this node's view, among the nodes whose status satisfies
    /// `counts`.
    pub fn owners(&self, node: &Node, ctx: &Ctx<'_>, position: u64, counts: fn(Status) -> bool) -> Vec<NodeId> {
        let has_share = |owner: &NodeId| node.counts(ctx, *owner, counts);
        self.config.ring.from(position).filter(has_share).take(self.config.copies as usize).collect()
    }

    /// Starts coordinating a client's read or write.
    pub fn coordinate(&self, node: &mut Node, ctx: &mut Ctx<'_>, request: Request<'_>) {
        let Ok((item, key)) = shop::read(request.words, "key") else { return };
        node.storage.asked = node.storage.asked.wrapping_add(1);
        (node.storage.last_read, node.storage.last_write) = (None, None);
        let (writes, position) = (request.deed == client::PUT.name, position(key));
        let mut replicas = self.owners(node, ctx, position, Status::has_tokens);
        let mut needed = self.config.needed();
        let mut entry = (Rc::from(key), LastWriter::default());
        if writes {
            let value = item.unwrap_or((ctx.me.index() + node.storage.asked as usize) % shop::ITEMS.len());
            entry.1.write(node.storage.next_timestamp(ctx.now), ctx.me.number(), 1 << value);
            // Pending replicas also get the write, and raise the quorum (`TokenMetadata.java: pendingEndpointsFor`).
            let next = self.owners(node, ctx, position, Status::keeps_tokens);
            let owned = replicas.len();
            replicas.extend(next.into_iter().filter(|owner| !replicas[..owned].contains(owner)).collect::<Vec<_>>());
            needed += (replicas.len() - owned) as u32;
        }
        node.storage.requests.begin(node.storage.asked, key, entry.1.get().map(|write| write.value), ctx.steady);
        let is_up = |replica: &NodeId| *replica == ctx.me || node.live.contains(replica);
        let up = replicas.iter().filter(|replica| is_up(replica)).count() as u32;
        if up < needed {
            node.storage.requests.fail(node.storage.asked, ctx.steady);
            let level = self.config.consistency.to_uppercase();
            return ctx
                .reply(format!("Cannot achieve consistency level {level} (replicas alive: {up}, required: {needed})"));
        }
        if let Some(version) = entry.1.version(ctx.true_time) {
            node.storage.requests.add_version(ctx.me, node.storage.asked, version);
            let down: Vec<_> = replicas.extract_if(.., |replica| !is_up(replica)).collect();
            down.into_iter().for_each(|replica| self.keep_hint(node, ctx, replica, &entry));
        } else {
            replicas.retain(is_up);
            replicas.sort_by_key(|replica| *replica != ctx.me);
            ctx.set_timer(SPECULATES, Timer::Speculate(node.storage.asked));
        }
        ctx.set_timer(if writes { WRITE_TIMEOUT } else { READ_TIMEOUT }, Timer::Expire(node.storage.asked));
        let job = Job {
            number: node.storage.asked,
            entry,
            reads: !writes,
            writes,
            quorum: Quorum::new(needed),
            seen: Vec::new(),
            replicas,
            is_done: false,
        };
        let asked = if writes { job.replicas.len() as u32 } else { needed };
        self.ask(node, ctx, job, asked);
    }

    /// Sends the request to each of the first `copies` replicas that has not been contacted yet.
    fn ask(&self, node: &mut Node, ctx: &mut Ctx<'_>, mut job: Job, copies: u32) {
        let entry = Rc::new(job.entry.clone());
        let timeout = if job.writes { WRITE_TIMEOUT } else { READ_TIMEOUT };
        let header = Header { job: job.number, expires: ctx.true_time + timeout };
        for replica in job.quorum.fill(job.replicas.iter().copied(), copies, |_| true) {
            match (job.writes, replica.node == ctx.me) {
                (true, true) => {
                    node.storage.data.keep(&entry.0, &entry.1);
                    job.quorum.answer(ctx.me);
                }
                (false, true) => job.read_from(ctx.me, &node.copy_of(&entry.0).1),
                (true, false) => ctx.send(replica.node, Message::Write(header, entry.clone())),
                (false, false) => ctx.send(replica.node, Message::Read(header, entry.0.clone())),
            }
        }
        self.advance_request(node, ctx, job);
    }

    /// Replies to the client once the quorum is met. A read that found stale replicas repairs them first, if read
    /// repair is on.
    fn advance_request(&self, node: &mut Node, ctx: &mut Ctx<'_>, mut job: Job) {
        if job.number == node.storage.asked {
            let last = if job.writes { &mut node.storage.last_write } else { &mut node.storage.last_read };
            *last = Some(Box::new(job.quorum.clone()));
        }
        if job.quorum.is_met() && !job.is_done {
            let newest = job.entry.1.digest();
            job.seen.retain(|(_, seen)| *seen != newest);
            if self.config.read_repair && !job.seen.is_empty() {
                let copies = job.seen.len() as u32;
                (job.writes, job.quorum) = (true, Quorum::new(copies));
                job.replicas = std::mem::take(&mut job.seen).into_iter().map(|(replica, _)| replica).collect();
                return self.ask(node, ctx, job, copies);
            }
            job.is_done = true;
            node.storage.requests.succeed(job.number, job.entry.1.get().map_or(0, |write| write.value), ctx.steady);
            ctx.reply(job.answer());
        }
        if !job.is_done || job.writes && job.quorum.silent().next().is_some() {
            node.storage.jobs.push(job);
        }
    }

    /// Handles a replica's reply to a read.
    pub fn was_read(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, number: u32, entry: &Entry) {
        if let Some(mut job) = node.storage.take_job(number) {
            if !job.writes {
                job.read_from(from, &entry.1);
            }
            self.advance_request(node, ctx, job);
        }
    }

    /// Handles a replica's acknowledgment of a write, and drops the matching hint.
    pub fn was_written(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, number: u32, entry: &Entry) {
        node.storage.hints.deliver(from, &entry.0, |hint| *hint == entry.1);
        if let Some(mut job) = node.storage.take_job(number) {
            job.quorum.answer(from);
            self.advance_request(node, ctx, job);
        }
    }

    /// Sends a slow read to one more replica (speculative retry).
    pub fn speculate(&self, node: &mut Node, ctx: &mut Ctx<'_>, number: u32) {
        match node.storage.take_job(number) {
            Some(job) if job.writes => node.storage.jobs.push(job),
            Some(job) => {
                let copies = job.quorum.needed() as u32 + 1;
                self.ask(node, ctx, job, copies);
            }
            None => {}
        }
    }

    /// Times out a request. For a write, keeps a hint for each replica that has not acknowledged it.
    pub fn expire(&self, node: &mut Node, ctx: &mut Ctx<'_>, number: u32) {
        let Some(job) = node.storage.take_job(number) else { return };
        if !job.reads {
            job.quorum.silent().for_each(|replica| self.keep_hint(node, ctx, replica, &job.entry));
        }
        if !job.is_done {
            node.storage.requests.fail(number, ctx.steady);
            let (answers, needed) = (job.quorum.answers(), job.quorum.needed());
            ctx.reply(format!("Operation timed out: {answers} of {needed} replicas responded"));
        }
    }

    /// Keeps a hint for `replica`, unless hinted handoff is off or the replica has been silent for the whole hint
    /// window.
    fn keep_hint(&self, node: &mut Node, ctx: &mut Ctx<'_>, replica: NodeId, (key, value): &Entry) {
        if self.config.hinted_handoff && node.peers[replica.index()].arrival_window.silence(ctx.steady) < HINT_WINDOW {
            node.hint(ctx, replica, key, value);
        }
    }
}

impl Node {
    /// Returns this node's entry for `key`, with an empty value if it has none.
    pub fn copy_of(&self, key: &Rc<str>) -> Entry {
        (key.clone(), self.storage.data.get(key).cloned().unwrap_or_default())
    }
}

impl Job {
    fn read_from(&mut self, replica: NodeId, value: &LastWriter) {
        self.entry.1.merge(value);
        self.seen.push((replica, value.digest()));
        self.quorum.answer(replica);
    }

    /// Returns the text of the reply to the client.
    fn answer(&self) -> String {
        let (key, value) = &self.entry;
        match (self.reads, value.get()) {
            (_, None) => format!("Key “{key}” not found"),
            (true, Some(write)) => format!("Value of “{key}”: {}", shop::list(write.value)),
            (false, Some(write)) => format!("Stored under “{key}”: {}", shop::list(write.value)),
        }
    }
}
