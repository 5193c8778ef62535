//! Moves data to its replicas: hinted handoff (`hints/HintsDispatchTrigger.java`), handover when a node leaves
//! (`service/RangeRelocator.java`), and repair.

use super::message::{Header, Message};
use super::state::Status;
use super::storage::WRITE_TIMEOUT;
use super::{Cassandra, Ctx, Node, Timer};
use crate::kit::last_writer::LastWriter;
use crate::kit::ring::position;
use crate::kit::store::{Comparison, Shape};
use crate::protocol::NodeId;
use crate::time::{Duration, Instant};
use std::rc::Rc;

/// The interval between hint deliveries (`HintsDispatchTrigger`).
const DISPATCH: Duration = Duration::from_secs(10);
/// The fanout and depth of the Merkle trees, enough for a few hundred keys. Cassandra uses at most one leaf per key
/// (`repair/ValidationManager.java`).
pub(super) const SHAPE: Shape = (16, 2);

impl Node {
    /// Stores a hint for `owner`, and starts the delivery timer if it is not running.
    pub fn hint(&mut self, ctx: &mut Ctx<'_>, owner: NodeId, key: &Rc<str>, value: &LastWriter) {
        self.storage.hints.keep(owner, key, value);
        if !std::mem::replace(&mut self.storage.dispatches, true) {
            ctx.set_timer(DISPATCH, Timer::Hints);
        }
    }

    /// Sends the stored hints to those of their owners that are up.
    pub fn deliver(&self, ctx: &mut Ctx<'_>) {
        for (owner, key, value) in self.storage.hints.iter().filter(|(owner, ..)| self.live.contains(owner)) {
            let is_stream = self.storage.successors.contains(&owner);
            let expires = if is_stream { Instant::NEVER } else { ctx.true_time + WRITE_TIMEOUT };
            ctx.send(owner, Message::Write(Header { job: 0, expires }, Rc::new((key.clone(), value.clone()))));
        }
    }

    /// Delivers hints, and repeats every ten seconds while any remain.
    pub fn dispatch(&mut self, ctx: &mut Ctx<'_>) {
        self.storage.dispatches = !self.storage.hints.is_empty();
        if self.storage.dispatches {
            self.deliver(ctx);
            ctx.set_timer(DISPATCH, Timer::Hints);
        } else {
            self.storage.successors.clear();
        }
    }
}

impl Cassandra {
    /// Streams the keys that this node shares with the departing node `goer` to their new replicas. `goer` may be this
    /// node itself.
    pub fn hand_on(&self, node: &mut Node, ctx: &mut Ctx<'_>, goer: NodeId) {
        for (key, value) in node.storage.data.clone().iter() {
            let owners = self.owners(node, ctx, position(key), Status::has_tokens);
            if owners.contains(&goer) && owners.contains(&ctx.me) {
                let next = self.owners(node, ctx, position(key), Status::keeps_tokens);
                for next in next.into_iter().filter(|next| !owners.contains(next)) {
                    node.hint(ctx, next, key, value);
                    if !node.storage.successors.contains(&next) {
                        node.storage.successors.push(next);
                    }
                }
            }
        }
        node.deliver(ctx);
    }

    /// Runs `nodetool repair`: compares Merkle trees with every node that shares a range with this one. Fails if one of
    /// them is down (`service/ActiveRepairService.java`: `prepareForRepair`).
    pub fn repair(&self, node: &Node, ctx: &mut Ctx<'_>) {
        let counts = |other| node.counts(ctx, NodeId::at(other), Status::has_tokens);
        let counted: Vec<_> = (0..node.digests.len()).map(counts).collect();
        let sharing = self.config.ring.co_replicas(ctx.me, self.config.copies as usize, &counted);
        if let Some(down) = sharing.iter().find(|other| !node.live.contains(other)) {
            return ctx.reply(format!("Repair failed: node {down} is down."));
        }
        for other in node.live.iter().copied().filter(|other| sharing.contains(other)) {
            let hashes = node.storage.data.open(SHAPE, |key| self.both_have(node, ctx, other, key));
            ctx.send(other, Message::Compare(Rc::new(hashes)));
        }
    }

    /// Handles a repair message from a peer, and replies with the next step, if any.
    pub fn compared(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, theirs: &Comparison<LastWriter>) {
        let mut data = std::mem::take(&mut node.storage.data);
        let answer = data.answer(SHAPE, |key| self.both_have(node, ctx, from, key), theirs);
        node.storage.data = data;
        if let Some(answer) = answer {
            ctx.send(from, Message::Compare(Rc::new(answer)));
        }
    }

    fn both_have(&self, node: &Node, ctx: &Ctx<'_>, other: NodeId, key: &str) -> bool {
        let owners = self.owners(node, ctx, position(key), Status::has_tokens);
        owners.contains(&other) && owners.contains(&ctx.me)
    }
}
