//! Reads and writes (`service/StorageProxy.java`). Whoever a client asks coordinates: a write goes to all who are to have the key, a read to as many
//! as must answer, and of two answers the later write counts. Nobody stands in for who is down: the coordinator keeps a hint for it.

use super::message::{Entry, Header, Message};
use super::state::{Digest, Status};
use super::{Cassandra, Ctx, Node, Timer, client};
use crate::fingerprint::Fingerprint;
use crate::kit::hints::Hints;
use crate::kit::last_writer::LastWriter;
use crate::kit::quorum::{self, Quorum};
use crate::kit::ring::place;
use crate::kit::store::Store;
use crate::kit::{Merge, Stored, shop};
use crate::protocol::{NodeId, Request};
use crate::report::{Fact, Progress, RequestLog};
use crate::time::{Duration, Instant};
use std::rc::Rc;

/// `write_request_timeout` and `read_request_timeout`.
pub(super) const WRITE_TIMEOUT: Duration = Duration::from_secs(2);
const READ_TIMEOUT: Duration = Duration::from_secs(5);
/// After so long one more is asked: half the timeout, as long as no reads were measured (`ColumnFamilyStore.java: sampleReadLatencyMicros`).
const SPECULATES: Duration = Duration::from_millis(2_500);
/// Of how many keys the inspector shows the values.
const SHOWN: usize = 5;
/// `max_hint_window`.
const HINT_WINDOW: Duration = Duration::from_secs(3 * 3_600);

/// What a node keeps, and what its clients wait for.
#[derive(Clone, Debug, Default)]
pub struct Storage {
    pub data: Store<LastWriter>,
    pub hints: Hints<LastWriter>,
    /// Whether the clock runs for the hints.
    pub dispatches: bool,
    jobs: Vec<Job>,
    /// The number of the last job. Every start of the process has numbers of its own.
    pub asked: u32,
    /// Who has yet to give this node its share of the data.
    pub sources: Vec<NodeId>,
    /// The nodes that have done so.
    pub streamed: Vec<NodeId>,
    /// A source whose share was still missing at the latest retry.
    pub missing_source: Option<NodeId>,
    /// The nodes that take over a range from this one. The hints for them stand for a stream, which does not expire.
    pub successors: Vec<NodeId>,
    pub requests: RequestLog,
    /// The timestamp of the latest write that this process has coordinated.
    last_timestamp: Instant,
    /// The quorums of the latest request, for drawing. A read that repairs replicas has both.
    last_read: Option<Box<Quorum>>,
    last_write: Option<Box<Quorum>>,
}

/// A client's request.
#[derive(Clone, Debug)]
struct Job {
    number: u32,
    /// What is written; of a read, the latest that was found.
    entry: Entry,
    /// Whether the client wants to know, and whether replicas are being written to: also by a read that has found some behind.
    reads: bool,
    writes: bool,
    quorum: Quorum,
    /// Of a read, who has what of it, and who else might be asked.
    seen: Vec<(NodeId, u64)>,
    replicas: Vec<NodeId>,
    is_done: bool,
}

impl Storage {
    /// What is on disk.
    pub fn saved(&mut self) -> Self {
        let Self { data, hints, successors, .. } = std::mem::take(self);
        Self { data, hints, successors, ..Self::default() }
    }

    /// Adds what it holds to a digest.
    pub fn fingerprint(&self, print: &mut Fingerprint) {
        self.data.iter().for_each(|(_, value)| print.add(value.digest()));
        for (owner, _, value) in self.hints.iter() {
            print.add(u64::from(owner.number()));
            print.add(value.digest());
        }
    }

    /// What the inspector shows: a few keys, and what waits for others.
    pub(super) fn facts(&self) -> Vec<Fact> {
        let stored = |value: &LastWriter| Vec::from_iter(value.get().map(|write| shop::list(write.value)));
        let own = self.data.iter().map(|(key, value)| Fact::stored("key", format!("Key “{key}”"), key, stored(value)));
        let hints = self.hints.iter().map(|(owner, key, value)| Fact::hint(owner, key, stored(value)));
        own.take(SHOWN).chain(hints.take(SHOWN)).collect()
    }

    /// Returns the timeout and the quorums of the latest request.
    pub(super) fn progress(&self, now: Instant) -> Progress {
        let tallies = quorum::tallies(self.last_read.as_deref(), self.last_write.as_deref());
        Progress::new(self.requests.timeout(now, READ_TIMEOUT, WRITE_TIMEOUT), tallies)
    }

    /// Roughly how many bytes it takes.
    pub fn size(&self) -> usize {
        // A name, a place in a tree, and a write.
        const KEY: usize = 100;
        KEY * (self.data.iter().len() + self.hints.iter().count())
    }

    /// Returns a timestamp that does not go back with the clock (`ClientState.getTimestamp`).
    fn next_timestamp(&mut self, now: Instant) -> Instant {
        let last = self.last_timestamp;
        self.last_timestamp = if now < last { last + Duration::from_micros(1) } else { now };
        self.last_timestamp
    }

    fn take_job(&mut self, number: u32) -> Option<Job> {
        let place = self.jobs.iter().position(|job| job.number == number)?;
        Some(self.jobs.swap_remove(place))
    }
}

impl Node {
    /// Whether another has its place on the ring, if those do whose status says so.
    pub fn counts(&self, ctx: &Ctx<'_>, other: NodeId, counts: fn(Status) -> bool) -> bool {
        self.digests[other.index()] == Digest::SAVED || counts(self.values_of(ctx, other).status)
    }
}

impl Cassandra {
    /// The nodes that have the copies of what lies at this place of the ring, if those count whose status says so, as far as this node knows.
    pub fn owners(&self, node: &Node, ctx: &Ctx<'_>, place: u64, counts: fn(Status) -> bool) -> Vec<NodeId> {
        let has_share = |owner: &NodeId| node.counts(ctx, *owner, counts);
        self.config.ring.from(place).filter(has_share).take(self.config.copies as usize).collect()
    }

    /// A client comes to this node.
    pub fn coordinate(&self, node: &mut Node, ctx: &mut Ctx<'_>, request: Request<'_>) {
        let Ok((item, key)) = shop::read(request.words, "key") else { return };
        node.storage.asked = node.storage.asked.wrapping_add(1);
        (node.storage.last_read, node.storage.last_write) = (None, None);
        let (writes, place) = (request.deed == client::PUT.name, place(key));
        let mut replicas = self.owners(node, ctx, place, Status::has_tokens);
        let mut needed = self.config.needed();
        let mut entry = (Rc::from(key), LastWriter::default());
        if writes {
            let value = item.unwrap_or((ctx.me.index() + node.storage.asked as usize) % shop::ITEMS.len());
            entry.1.write(node.storage.next_timestamp(ctx.now), ctx.me.number(), 1 << value);
            // Who is about to have the key gets every write already, and must have it, too (`TokenMetadata.java: pendingEndpointsFor`).
            let next = self.owners(node, ctx, place, Status::keeps_tokens);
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
                .say(format!("Cannot achieve consistency level {level} (replicas alive: {up}, required: {needed})"));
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

    /// Asks the first so many who are to have the key, as far as they have not been asked.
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
        self.go_on(node, ctx, job);
    }

    /// Tells the client as soon as enough have answered. A read that found replicas behind first brings those up to date.
    fn go_on(&self, node: &mut Node, ctx: &mut Ctx<'_>, mut job: Job) {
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
            ctx.say(job.answer());
        }
        if !job.is_done || job.writes && job.quorum.silent().next().is_some() {
            node.storage.jobs.push(job);
        }
    }

    /// A replica has read the key.
    pub fn was_read(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, number: u32, entry: &Entry) {
        if let Some(mut job) = node.storage.take_job(number) {
            if !job.writes {
                job.read_from(from, &entry.1);
            }
            self.go_on(node, ctx, job);
        }
    }

    /// A replica has written the key. What was kept for it is kept no longer.
    pub fn was_written(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, number: u32, entry: &Entry) {
        node.storage.hints.deliver(from, &entry.0, |hint| *hint == entry.1);
        if let Some(mut job) = node.storage.take_job(number) {
            job.quorum.answer(from);
            self.go_on(node, ctx, job);
        }
    }

    /// A read takes long: somebody else may be faster.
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

    /// Time is up. Who has not confirmed a write gets a hint.
    pub fn expire(&self, node: &mut Node, ctx: &mut Ctx<'_>, number: u32) {
        let Some(job) = node.storage.take_job(number) else { return };
        if !job.reads {
            job.quorum.silent().for_each(|replica| self.keep_hint(node, ctx, replica, &job.entry));
        }
        if !job.is_done {
            node.storage.requests.fail(number, ctx.steady);
            let (answers, needed) = (job.quorum.answers(), job.quorum.needed());
            ctx.say(format!("Operation timed out: {answers} of {needed} replicas responded"));
        }
    }

    /// Keeps a write for a replica that is down, unless it has been for long: then only a repair helps.
    fn keep_hint(&self, node: &mut Node, ctx: &mut Ctx<'_>, replica: NodeId, (key, value): &Entry) {
        if self.config.hinted_handoff && node.peers[replica.index()].rhythm.silence(ctx.steady) < HINT_WINDOW {
            node.hint(ctx, replica, key, value);
        }
    }
}

impl Node {
    /// What this node has of a key.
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

    /// What the client is told.
    fn answer(&self) -> String {
        let (key, value) = &self.entry;
        match (self.reads, value.get()) {
            (_, None) => format!("Key “{key}” not found"),
            (true, Some(write)) => format!("Value of “{key}”: {}", shop::list(write.value)),
            (false, Some(write)) => format!("Stored under “{key}”: {}", shop::list(write.value)),
        }
    }
}
