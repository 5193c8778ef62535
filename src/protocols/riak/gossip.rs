//! Ring gossip (`riak_core: riak_core_gossip.erl`).
//!
//! A node whose ring has changed pushes it to its two children in a tree of all members, and they do the same. Each
//! push costs a token, and pushes without one are dropped. Every ten seconds, a node refills its tokens and pushes to a
//! random member, which makes up for the dropped pushes.

use super::message::Message;
use super::ring::{Document, Status, branches};
use super::watcher::set_status;
use super::{Ctx, Node, Riak, Timer};
use crate::protocol::{Belief, NodeId};
use std::rc::Rc;

/// The number of children per node in the gossip tree (`recursive_gossip`).
const BRANCHES: usize = 2;

impl Riak {
    /// Pushes the ring to the children of `of` in the gossip tree.
    fn spread(&self, node: &mut Node, ctx: &mut Ctx<'_>, of: NodeId) {
        for other in branches(&node.ring.active(), of, BRANCHES) {
            self.push(node, ctx, other);
        }
    }

    /// Pushes the ring to the children of a random member. Used after a local change, or if this node is not in the
    /// tree.
    pub(super) fn spread_anywhere(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let active = node.ring.active();
        if !active.is_empty() {
            let any = active[ctx.dice.below(active.len() as u32) as usize];
            self.spread(node, ctx, any);
        }
    }

    pub(super) fn push(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: NodeId) {
        if to != ctx.me && node.tokens > 0 {
            ctx.mark("push");
            node.tokens -= 1;
            let ring = Message::Ring(node.ring.clone());
            node.send(ctx, to, ring);
        }
    }

    /// Refills the gossip tokens and pushes the ring to a random member. Runs every ten seconds.
    pub(super) fn renew_tokens(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        ctx.mark("refill").change(node.tokens, self.config.gossip_limit);
        node.tokens = self.config.gossip_limit;
        let mut others = node.ring.active();
        others.retain(|other| *other != ctx.me);
        if !others.is_empty() {
            let any = others[ctx.dice.below(others.len() as u32) as usize];
            self.push(node, ctx, any);
        }
        ctx.commons.gather(ctx.me);
        ctx.set_timer(self.config.gossip_period, Timer::Tokens);
    }

    /// Merges a gossiped ring, and passes it on if anything was new (`reconcile`). If the sender was removed or marked
    /// down, ignores its ring and tells it so.
    pub(super) fn handle_ring(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, theirs: &Document) {
        if theirs.cluster != node.ring.cluster {
            return ctx.refuse();
        }
        match node.ring.status_after(theirs, from) {
            Status::Down => {
                ctx.refuse();
                let ring = Message::Rejoin(node.ring.clone());
                return node.send(ctx, from, ring);
            }
            Status::Invalid | Status::NonMember => {
                ctx.refuse();
                return node.send(ctx, from, Message::Removed);
            }
            _ => {}
        }
        let merged = node.ring.merged(ctx.me, theirs);
        ctx.mark("changed").holds(merged.is_some());
        let Some(mut ring) = merged else { return ctx.knew_it() };
        ring.go_on(ctx.me, self.config.spacing);
        self.adopt(node, ctx, ring);
        if node.ring.active().binary_search(&ctx.me).is_ok() {
            self.spread(node, ctx, ctx.me);
        } else {
            self.spread_anywhere(node, ctx);
        }
    }

    /// Replaces this node's ring, and reacts to changes in membership and ownership.
    pub(super) fn adopt(&self, node: &mut Node, ctx: &mut Ctx<'_>, ring: Document) {
        let before = std::mem::replace(&mut node.ring, Rc::new(ring));
        let ring = node.ring.clone();
        if !Rc::ptr_eq(&before.members, &ring.members) && before.members != ring.members {
            let (were, are) = (before.all(), ring.all());
            let came: Vec<_> = are.iter().copied().filter(|member| !were.contains(member)).collect();
            let went: Vec<_> = were.into_iter().filter(|member| !are.contains(member)).collect();
            self.meet(node, ctx, &came);
            for gone in &went {
                set_status(ctx, *gone, Belief::Left);
                if ring.claimant == ctx.me && before.status(*gone) == Status::Exiting {
                    node.send(ctx, *gone, Message::Removed);
                }
            }
            if !came.is_empty() {
                node.trees.reset(&are, ctx.me, ctx.dice);
            }
            node.trees.cut_off(&went);
        }
        if before.owners != ring.owners {
            self.sort(node, ctx);
        }
        if !before.can_transfer(ctx.me) {
            self.hand_partitions(node, ctx);
        }
    }

    /// Shuts this node down after its removal from the cluster. If restarted, it forms a single-node cluster.
    pub(super) fn retire(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.ring.all().len() > 1 {
            node.ring = Rc::new(self.config.alone(ctx.me));
            ctx.quit();
        }
    }

    /// Handles the notice that this node was marked down: adopts the sender's ring and asks to rejoin.
    pub(super) fn rejoin(&self, node: &mut Node, ctx: &mut Ctx<'_>, theirs: &Document) {
        if theirs.cluster == node.ring.cluster {
            let mut ring = theirs.clone();
            ring.readmit(ctx.me);
            self.adopt(node, ctx, ring);
            self.spread_anywhere(node, ctx);
        }
    }
}

impl Document {
    /// Returns the status that `node` would have after merging this ring with `theirs` (`reconcile_members`).
    fn status_after(&self, theirs: &Self, node: NodeId) -> Status {
        let (ours, theirs) = (&self.members[node.index()], &theirs.members[node.index()]);
        ours.merged(theirs).status
    }
}
