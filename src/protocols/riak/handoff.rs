//! The three ways in which keys reach their owners:
//!
//! - Ownership handoff transfers a partition when the ring changes.
//! - Hinted handoff returns a fallback vnode's data once the vnode has been idle for one to two minutes, by default.
//! - Active anti-entropy continuously compares replicas, one partition at a time.
//!
//! Sources: `riak_core: riak_core_vnode_manager.erl`; `riak_kv: riak_kv_entropy_manager.erl`,
//! `riak_kv_exchange_fsm.erl`.

use super::message::Message;
use super::ring::{Document, Status};
use super::watcher::is_up;
use super::{Ctx, Node, Riak, Timer};
use crate::dice::mix;
use crate::kit::ring::position;
use crate::kit::store::{Comparison, Entry, Shape};
use crate::protocol::{Belief, NodeId};
use crate::time::Duration;
use std::rc::Rc;

/// How often a node checks for data to hand off (`vnode_management_timer`).
pub const MANAGEMENT: Duration = Duration::from_secs(10);
/// `forced_ownership_handoff`: only this many of the cluster's pending transfers, the first ones, are started.
const MAX_FORCED_TRANSFERS: usize = 8;
/// The Merkle tree's fan-out and depth (`WIDTH` and `NUM_SEGMENTS` in `riak_core: hashtree.erl`).
pub(super) const SHAPE: Shape = (1_024, 2);

impl Document {
    /// Returns the replica nodes for `position`: the next `copies` distinct partition owners.
    pub fn targets(&self, position: u64, copies: u32) -> Vec<NodeId> {
        self.owners.from(position).take(copies as usize).collect()
    }

    /// Returns the index of the partition that `key` hashes to.
    pub(super) fn partition(&self, key: &str) -> usize {
        let end = self.owners.token(position(key));
        self.owners.tokens().partition_point(|(token, _)| *token < end)
    }

    /// Returns the partition in which `owner` stores `key`.
    fn vnode(&self, owner: NodeId, key: &str) -> usize {
        let (tokens, first) = (self.owners.tokens(), self.partition(key));
        (first..tokens.len()).chain(0..first).find(|partition| tokens[*partition].1 == owner).unwrap_or(first)
    }

    /// Returns whether there are transfers to start. None starts until every member has seen the ring.
    pub(super) fn can_transfer(&self, me: NodeId) -> bool {
        !self.transfers.is_empty() && self.waits_for().iter().all(|member| *member == me)
    }

    /// Returns the partitions whose keys `node` replicates.
    fn kept_by(&self, node: NodeId, copies: u32) -> impl Iterator<Item = usize> {
        let tokens = self.owners.tokens().iter().enumerate();
        tokens
            .filter(move |(_, (token, _))| self.targets(*token, copies).contains(&node))
            .map(|(partition, _)| partition)
    }
}

impl Node {
    /// Restarts the idle timer of each fallback vnode that holds `key`.
    pub(super) fn touch_fallbacks(&mut self, ctx: &Ctx<'_>, key: &str) {
        for (owner, ..) in self.hints.iter().filter(|(_, name, _)| ***name == *key) {
            self.fallback_used.insert(self.ring.vnode(owner, key), ctx.steady);
        }
    }
}

impl Riak {
    /// Re-sorts local data after an ownership change. Keys that now belong to other nodes become hints, and hints for
    /// this node or a removed one are merged into its data.
    pub(super) fn sort(&self, node: &mut Node, ctx: &Ctx<'_>) {
        let (ring, copies) = (node.ring.clone(), self.config.copies);
        let is_meant = |owner: NodeId| owner == ctx.me || ring.status(owner) == Status::Invalid;
        let own = node.hints.take(is_meant);
        own.iter().for_each(|(key, versions)| node.data.keep(key, versions));
        node.data.sort(ctx.me, &mut node.hints, |key| ring.targets(position(key), copies));
    }

    /// Starts the handoffs that are due, and marks a leaving node as exiting once it is empty. Runs every ten seconds.
    pub(super) fn manage(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        ctx.set_timer(MANAGEMENT, Timer::Manage);
        self.hand_partitions(node, ctx);
        if self.config.handoff {
            self.return_hints(node, ctx);
        }
        let owns = node.ring.owners.tokens().iter().any(|(_, owner)| *owner == ctx.me);
        if node.ring.status(ctx.me) == Status::Leaving && !owns && node.data.is_empty() && node.hints.is_empty() {
            let mut ring = Document::clone(&node.ring);
            ring.declare(ctx.me, ctx.me, Status::Exiting);
            self.adopt(node, ctx, ring);
            self.spread_anywhere(node, ctx);
        }
    }

    /// Sends the data of idle fallback vnodes to its owners. Each vnode has its own timeout, between one and two times
    /// the setting (`riak_core_vnode.erl: do_init`). The wait for the next management tick counts toward it.
    fn return_hints(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let spread = self.config.inactivity.micros().saturating_sub(MANAGEMENT.micros()) + 1;
        let salt = mix(u64::from(self.config.seed) << 32 | u64::from(ctx.me.number()));
        let timeout = |vnode: usize| self.config.inactivity + Duration::from_micros(mix(salt ^ vnode as u64) % spread);
        node.fallback_used.retain(|vnode, used| ctx.steady.since(*used) < timeout(*vnode));
        let is_idle = |owner, key: &str| !node.fallback_used.contains_key(&node.ring.vnode(owner, key));
        let hints = node.hints.iter().filter(|(owner, key, _)| is_up(ctx, *owner) && is_idle(*owner, key));
        let hints: Vec<_> = hints.map(|(owner, key, held)| (owner, Rc::new((key.clone(), held.clone())))).collect();
        hints.into_iter().for_each(|(owner, entry)| node.send(ctx, owner, Message::Write(0, owner, entry)));
    }

    /// Sends this node's outgoing partitions to their next owners, up to the transfer limit.
    pub(super) fn hand_partitions(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if !self.config.handoff || !node.ring.can_transfer(ctx.me) {
            return;
        }
        let ring = node.ring.clone();
        let is_own = |partition: usize| ring.owners.tokens()[partition].1 == ctx.me;
        let forced = ring.transfers.iter().take(MAX_FORCED_TRANSFERS);
        let due = forced.filter(|transfer| !transfer.is_done && is_own(transfer.partition));
        let due = due.filter(|transfer| is_up(ctx, transfer.to)).take(self.config.transfers as usize);
        for transfer in due.copied().collect::<Vec<_>>() {
            let partitions = ring.owners.tokens().len();
            let is_copied = |key: &str| {
                let before = (transfer.partition + partitions - ring.partition(key)) % partitions;
                before < self.config.copies as usize
            };
            let entries = node.data.iter().filter(|(key, _)| is_copied(key));
            let entries: Vec<Entry> = entries.map(|(key, versions)| (key.clone(), versions.clone())).collect();
            node.send(ctx, transfer.to, Message::Handoff(transfer.partition, Rc::new(entries)));
        }
    }

    /// Stores the keys of a handed-off partition, and acknowledges them.
    pub(super) fn take_partition(
        &self,
        node: &mut Node,
        ctx: &mut Ctx<'_>,
        from: NodeId,
        partition: usize,
        entries: &[Entry],
    ) {
        entries.iter().for_each(|(key, versions)| node.data.keep(key, versions));
        node.send(ctx, from, Message::Taken(partition));
    }

    /// Marks an acknowledged transfer as done in the ring. This change alone does not trigger gossip.
    pub(super) fn partition_taken(&self, node: &mut Node, ctx: &Ctx<'_>, from: NodeId, partition: usize) {
        let is_meant = |transfer: &super::ring::Transfer| {
            transfer.partition == partition && transfer.to == from && !transfer.is_done
        };
        if node.ring.transfers.iter().any(is_meant) {
            Rc::make_mut(&mut node.ring).complete(ctx.me, partition);
        }
    }

    /// Starts a Merkle tree comparison for the next pair of partition and replica, in round-robin order.
    pub(super) fn compare_keys(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        ctx.set_timer(self.config.entropy_tick, Timer::Entropy);
        let (me, ring, copies) = (ctx.me, node.ring.clone(), self.config.copies);
        let pairs = ring.kept_by(me, copies).flat_map(|partition| {
            let others = ring.targets(ring.owners.tokens()[partition].0, copies).into_iter();
            others.filter(move |other| *other != me).map(move |other| (partition, other))
        });
        let pairs: Vec<_> = pairs.collect();
        if pairs.is_empty() {
            return;
        }
        let (partition, other) = pairs[node.comparisons as usize % pairs.len()];
        node.comparisons = node.comparisons.wrapping_add(1);
        if ctx.commons.get(ctx.me, other) == Belief::Alive {
            let hashes = node.data.open(SHAPE, |key| ring.partition(key) == partition);
            node.send(ctx, other, Message::Compared(partition, Rc::new(hashes)));
        }
    }

    /// Handles a peer's step in a Merkle tree comparison, and replies unless the comparison is finished.
    pub(super) fn compared(
        &self,
        node: &mut Node,
        ctx: &mut Ctx<'_>,
        from: NodeId,
        partition: usize,
        theirs: &Comparison,
    ) {
        let ring = node.ring.clone();
        if let Some(answer) = node.data.answer(SHAPE, |key| ring.partition(key) == partition, theirs) {
            node.send(ctx, from, Message::Compared(partition, Rc::new(answer)));
        }
    }
}
