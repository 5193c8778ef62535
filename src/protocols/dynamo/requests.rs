//! Quorum reads and writes (sections 4.5 and 4.6).
//!
//! Any node accepts a client request, and one of the cart's replicas coordinates it. The coordinator reads from the
//! first N reachable nodes on the ring and waits for R replies. For an update, it then writes and waits for W acks. A
//! fallback node stores a hint for each replica that is down. After a plain read, stale replicas are repaired.

use super::cart::{Answer, CartOp, Task};
use super::failure_detection::{About, is_up};
use super::message::Message;
use super::{Ctx, Dynamo, Node};
use crate::kit::quorum::Quorum;
use crate::kit::ring::position;
use crate::kit::siblings::{Merged, Siblings};
use crate::kit::store::Entry;
use crate::kit::{Merge, Stored, Value};
use crate::protocol::NodeId;
use std::rc::Rc;

/// A client request that this node accepted and has not answered yet.
#[derive(Clone, Debug)]
pub struct PendingRequest {
    number: u32,
    task: Rc<Task>,
}

/// A request that this node coordinates, for its own client or for another node's.
#[derive(Clone, Debug)]
pub struct Job {
    number: u32,
    client: NodeId,
    request_id: u32,
    task: Rc<Task>,
    quorum: Quorum,
    /// The merge of all versions read. `seen` has the hash of each node's reply, for read repair.
    read: Siblings,
    seen: Vec<(NodeId, u64)>,
    /// The entry being written, or `None` during the read phase.
    written: Option<Rc<Entry>>,
    is_done: bool,
}

/// The number of writer IDs per node. An ID has an epoch in its high bits and the node number in its low bits.
pub const EPOCHS: u32 = 1 << 18;
const NODE_BITS: u32 = 14;

impl Node {
    /// Returns this node's current writer ID for version vectors.
    ///
    /// The ID changes when the node hands off its only record of a write counter. Otherwise that counter would restart
    /// at 1, and a new write would be mistaken for an old one.
    fn writer(&self, me: NodeId) -> u32 {
        (self.epoch % EPOCHS) << NODE_BITS | me.number()
    }

    fn take_job(&mut self, number: u32) -> Option<Job> {
        let index = self.jobs.iter().position(|job| job.number == number)?;
        Some(self.jobs.swap_remove(index))
    }
}

impl Job {
    fn read_from(&mut self, node: NodeId, versions: &Siblings) {
        self.read.merge(versions);
        self.seen.push((node, versions.digest()));
        self.quorum.answer(node);
    }

    /// Records whether the pseudocode's condition `id` holds, with the numbers of replies received and required, so
    /// that the page can highlight it.
    fn mark(&self, ctx: &mut Ctx<'_>, id: &'static str, holds: bool) {
        ctx.mark(id).holds(holds).numbers(self.quorum.answers() as u32, self.quorum.needed() as u32);
    }

    /// Returns the union of the items in all versions read.
    fn held(&self) -> Value {
        self.read.values().fold(0, |all, some| all | some)
    }
}

impl Dynamo {
    /// Accepts a client request at this node.
    pub(super) fn receive(&self, node: &mut Node, ctx: &mut Ctx<'_>, task: Task) {
        node.asked = node.asked.wrapping_add(1);
        let number = node.asked;
        if task.is_commanded {
            let written = (task.cart_op != CartOp::Look).then(|| task.cart_op.change(0));
            node.requests.begin(number, &task.cart, written, ctx.steady);
        }
        node.pending.push(PendingRequest { number, task: Rc::new(task) });
        self.route_request(node, ctx, number);
    }

    /// Coordinates a client request here if this node serves the cart. Otherwise forwards the request to the first node
    /// that serves it.
    pub(super) fn route_request(&self, node: &mut Node, ctx: &mut Ctx<'_>, number: u32) {
        let Some(request) = node.pending.iter().find(|request| request.number == number) else { return };
        let task = request.task.clone();
        ctx.mark("request");
        match self.targets(ctx, &task.cart) {
            targets if targets.is_empty() || targets.contains(&ctx.me) => {
                self.coordinate(node, ctx, ctx.me, number, &task);
            }
            targets => {
                ctx.mark("forward");
                self.ask(node, ctx, targets[0], Message::Order(number, task), About::Forwarded(number));
            }
        }
    }

    /// Returns the nodes that currently serve a cart: the first N reachable candidates in ring order.
    fn targets(&self, ctx: &Ctx<'_>, cart: &str) -> Vec<NodeId> {
        let up = self.candidates(ctx, cart).filter(|peer| is_up(ctx, *peer));
        up.take(self.config.copies as usize).collect()
    }

    /// Returns the nodes that may serve a cart: its replicas and then, under hinted handoff, the fallback nodes.
    fn candidates(&self, ctx: &Ctx<'_>, cart: &str) -> impl Iterator<Item = NodeId> {
        let limit = if self.config.hinted_handoff { usize::MAX } else { self.config.copies as usize };
        self.around(ctx, position(cart)).take(limit)
    }

    /// Starts coordinating a request, beginning with its read phase.
    pub(super) fn coordinate(
        &self,
        node: &mut Node,
        ctx: &mut Ctx<'_>,
        client: NodeId,
        request_id: u32,
        task: &Rc<Task>,
    ) {
        ctx.mark("request");
        node.asked = node.asked.wrapping_add(1);
        let job = Job {
            number: node.asked,
            client,
            request_id,
            task: task.clone(),
            quorum: Quorum::new(self.config.reads),
            read: Siblings::default(),
            seen: Vec::new(),
            written: None,
            is_done: false,
        };
        self.ask_targets(node, ctx, job);
    }

    /// Sends the current phase's read or write to the replicas and fallbacks that have not been asked yet.
    ///
    /// A coordinator that does not serve the cart counts itself as a replica, and hands its copy off later. Without
    /// hinted handoff, it does so only if a real replica is reachable.
    fn ask_targets(&self, node: &mut Node, ctx: &mut Ctx<'_>, mut job: Job) {
        let (me, cart) = (ctx.me, job.task.cart.clone());
        let targets = self.targets(ctx, &cart);
        let fallback = (!targets.contains(&me) && (self.config.hinted_handoff || !targets.is_empty())).then_some(me);
        let others = self.candidates(ctx, &cart).filter(|peer| Some(*peer) != fallback);
        let around = fallback.into_iter().chain(others);
        let targets = job.quorum.fill(around, self.config.copies, |peer| is_up(ctx, peer));
        for target in targets {
            ctx.mark(if job.written.is_some() { "write" } else { "read" }).about(target.node);
            match (&job.written, target.node == me) {
                (None, true) => job.read_from(me, &node.versions(&cart)),
                (Some(written), true) => {
                    node.keep(me, target.owner, &cart, &written.1);
                    job.quorum.answer(me);
                }
                (None, false) => {
                    let read = Message::Read(job.number, cart.clone());
                    self.ask(node, ctx, target.node, read, About::Job(job.number));
                }
                (Some(written), false) => {
                    let write = Message::Write(job.number, target.owner, written.clone());
                    self.ask(node, ctx, target.node, write, About::Job(job.number));
                }
            }
        }
        self.advance_job(node, ctx, job);
    }

    /// Advances a request if it has its quorum, or if no more replies can arrive.
    fn advance_job(&self, node: &mut Node, ctx: &mut Ctx<'_>, mut job: Job) {
        if node.last_request != (job.client, job.request_id) {
            node.last_request = (job.client, job.request_id);
            node.last_read = None;
        }
        match job.written {
            Some(_) => node.last_write = Some(job.quorum.clone()),
            None => (node.last_read, node.last_write) = (Some(job.quorum.clone()), None),
        }
        let waits = node.awaited.iter().any(|awaited| awaited.about == About::Job(job.number));
        let proceeds = job.quorum.is_met() || !waits;
        if !job.is_done {
            job.mark(ctx, if job.written.is_some() { "await acks" } else { "await replies" }, !proceeds);
        }
        if !job.is_done && proceeds {
            if job.written.is_none() && job.task.cart_op != CartOp::Look {
                return self.write(node, ctx, job);
            }
            job.is_done = true;
            self.conclude(node, ctx, &job);
        }
        if waits {
            node.jobs.push(job);
        } else if job.written.is_none() && self.config.read_repair {
            self.repair(node, ctx, &job);
        }
    }

    /// Starts the write phase. The new version supersedes those that were read, and concurrent ones become siblings.
    fn write(&self, node: &mut Node, ctx: &mut Ctx<'_>, mut job: Job) {
        let cart = job.task.cart.clone();
        let mut versions = node.versions(&cart);
        versions.merge(&job.read);
        versions.write(node.writer(ctx.me), &job.read.context(), job.task.cart_op.change(job.held()));
        if job.task.is_commanded {
            node.requests.add_version(job.client, job.request_id, versions.version(node.writer(ctx.me), ctx.true_time));
        }
        node.asked = node.asked.wrapping_add(1);
        job.number = node.asked;
        job.quorum = Quorum::new(self.config.writes);
        job.written = Some(Rc::new((cart, versions)));
        self.ask_targets(node, ctx, job);
    }

    /// Delivers the result to the node that accepted the client request.
    fn conclude(&self, node: &mut Node, ctx: &mut Ctx<'_>, job: &Job) {
        let held = job.held();
        let answer = Answer {
            held,
            holds: job.task.cart_op.change(held),
            versions: job.read.values().count() as u32,
            answers: job.quorum.answers() as u32,
            is_done: job.quorum.is_met(),
        };
        if job.task.is_commanded && job.written.is_none() && answer.holds != 0 {
            for (writer, _) in job.read.superseded() {
                node.requests.add_version(job.client, job.request_id, job.read.version(writer, ctx.true_time));
            }
        }
        job.mark(ctx, "quorum", answer.is_done);
        ctx.mark("fail").holds(!answer.is_done);
        if job.client == ctx.me {
            node.complete_request(ctx, job.request_id, &answer);
        } else {
            ctx.send(job.client, Message::Answer(job.request_id, Rc::new(answer)));
        }
    }

    /// Performs read repair: sends the merged versions to each node whose reply was stale.
    fn repair(&self, node: &mut Node, ctx: &mut Ctx<'_>, job: &Job) {
        let newest = job.read.digest();
        let cart = Rc::new((job.task.cart.clone(), job.read.clone()));
        for (peer, _) in job.seen.iter().filter(|(_, seen)| *seen != newest) {
            ctx.mark("repair").about(*peer);
            let owner = job.quorum.owner(*peer).unwrap_or(*peer);
            if *peer == ctx.me {
                node.keep(ctx.me, owner, &cart.0, &cart.1);
            } else {
                ctx.send(*peer, Message::Write(0, owner, cart.clone()));
            }
        }
    }

    /// Handles the coordinator's result for a request that this node forwarded.
    pub(super) fn finish(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, request_id: u32, answer: &Answer) {
        self.answered(node, ctx, from, About::Forwarded(request_id));
        node.complete_request(ctx, request_id, answer);
    }

    /// Handles a `Write`: stores the cart, as a hint if `owner` is another node, and acknowledges it.
    pub(super) fn store(
        &self,
        node: &mut Node,
        ctx: &mut Ctx<'_>,
        from: NodeId,
        job: u32,
        owner: NodeId,
        cart: &Entry,
    ) {
        let (name, theirs) = cart;
        ctx.mark(if owner == ctx.me { "store" } else { "hint" }).about(owner);
        let versions = if owner == ctx.me { node.carts.entry(name) } else { node.hints.entry(owner, name) };
        let merged = versions.merge_and_report(theirs);
        if ctx.is_followed() {
            mark_merge(ctx, merged, versions);
        }
        ctx.mark("ack");
        ctx.send(from, Message::Written(job, name.clone(), theirs.digest()));
    }

    /// Handles a reply to a `Read`.
    pub(super) fn found(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, number: u32, versions: &Siblings) {
        self.answered(node, ctx, from, About::Job(number));
        if let Some(mut job) = node.take_job(number) {
            job.read_from(from, versions);
            self.advance_job(node, ctx, job);
        }
    }

    /// Handles a write's ack, and drops the hint for its sender if the ack covers it.
    pub(super) fn written(
        &self,
        node: &mut Node,
        ctx: &mut Ctx<'_>,
        from: NodeId,
        number: u32,
        cart: &Rc<str>,
        had: u64,
    ) {
        self.answered(node, ctx, from, if number == 0 { About::Handover } else { About::Job(number) });
        if let Some(given) = node.hints.deliver(from, cart, |hint| hint.digest() == had) {
            let writer = node.writer(ctx.me);
            let remembers = node.versions(cart).context().get(writer) >= given.context().get(writer);
            node.epoch += u32::from(!remembers);
        }
        if let Some(mut job) = node.take_job(number) {
            job.quorum.answer(from);
            self.advance_job(node, ctx, job);
        }
    }

    /// Continues a request after a node failed to reply. Asks the next node on the ring, unless this is a finished
    /// read.
    pub(super) fn go_on_without(&self, node: &mut Node, ctx: &mut Ctx<'_>, number: u32) {
        match node.take_job(number) {
            Some(job) if job.is_done && job.written.is_none() => self.advance_job(node, ctx, job),
            Some(job) => self.ask_targets(node, ctx, job),
            None => {}
        }
    }
}

/// Records, for the Code view, what a merge did and how many siblings it left.
fn mark_merge(ctx: &mut Ctx<'_>, merged: Merged, versions: &Siblings) {
    let node_of = |writer: u32| NodeId::new(writer % (1 << NODE_BITS));
    let ahead = ctx.mark("ahead").holds(merged.ahead.is_some());
    if let Some((writer, theirs, mine)) = merged.ahead {
        ahead.about(node_of(writer)).numbers(theirs, mine);
    }
    let superseded = ctx.mark("superseded").holds(merged.superseded.is_some());
    if let Some(writer) = merged.superseded {
        superseded.about(node_of(writer));
    }
    let count = versions.values().count() as u32;
    ctx.mark("siblings").holds(count > 1).numbers(count, 1);
}

impl Node {
    /// Completes a client request, and reports the result if a user's command made it.
    fn complete_request(&mut self, ctx: &mut Ctx<'_>, number: u32, answer: &Answer) {
        if let Some(index) = self.pending.iter().position(|request| request.number == number) {
            let request = self.pending.swap_remove(index);
            if request.task.is_commanded {
                if answer.is_done {
                    self.requests.succeed(number, answer.held, ctx.steady);
                } else {
                    self.requests.fail(number, ctx.steady);
                }
                ctx.reply(answer.sentence(&request.task));
            }
        }
    }
}
