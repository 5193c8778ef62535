//! Moves carts to their replicas: by hinted handoff (section 4.6), after ring changes (4.9), and by Merkle tree
//! anti-entropy (4.7).

use super::failure_detection::{About, is_member, is_up};
use super::message::Message;
use super::{Ctx, Dynamo, Node};
use crate::kit::ring::position;
use crate::kit::store::{Comparison, Shape};
use crate::protocol::{Belief, NodeId};
use std::rc::Rc;

/// The Merkle trees' fanout and depth, which give 256 buckets per key range. The paper specifies neither.
pub(super) const SHAPE: Shape = (16, 2);

impl Dynamo {
    /// Iterates over the ring's members clockwise from `position`, including unreachable ones.
    pub(super) fn around(&self, ctx: &Ctx<'_>, position: u64) -> impl Iterator<Item = NodeId> {
        self.config.ring.from(position).filter(|node| is_member(ctx, *node))
    }

    /// Returns the N replicas for `position`, including unreachable ones.
    fn owners(&self, ctx: &Ctx<'_>, position: u64) -> Vec<NodeId> {
        self.around(ctx, position).take(self.config.copies as usize).collect()
    }

    /// Turns the carts that this node no longer owns into hints, and sends all hints whose owners are reachable.
    ///
    /// Hints for nodes that have left are first reassigned to the current owners.
    pub(super) fn hand_on(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let stale = node.hints.take(|owner| super::member_state(ctx, owner).belief == Belief::Left || owner == ctx.me);
        stale.iter().for_each(|(cart, versions)| node.keep(ctx.me, ctx.me, cart, versions));
        node.carts.sort(ctx.me, &mut node.hints, |cart| self.owners(ctx, position(cart)));
        let mut owners: Vec<_> = node.hints.iter().map(|(owner, ..)| owner).collect();
        owners.dedup();
        for owner in owners.into_iter().filter(|owner| is_up(ctx, *owner)).collect::<Vec<_>>() {
            self.hand_over(node, ctx, owner);
        }
    }

    /// Sends `owner` all the hints that this node holds for it.
    pub(super) fn hand_over(&self, node: &mut Node, ctx: &mut Ctx<'_>, owner: NodeId) {
        let own = node.hints.iter().filter(|(of, ..)| *of == owner);
        let carts: Vec<_> = own.map(|(_, cart, versions)| Rc::new((cart.clone(), versions.clone()))).collect();
        for cart in carts {
            self.ask(node, ctx, owner, Message::Write(0, owner, cart), About::Handover);
        }
    }

    /// Picks a random local cart, and starts a Merkle tree comparison of its key range with another replica.
    pub(super) fn compare(&self, node: &Node, ctx: &mut Ctx<'_>) {
        if node.carts.is_empty() {
            return;
        }
        let any = ctx.dice.below(node.carts.iter().len() as u32) as usize;
        let Some((cart, _)) = node.carts.iter().nth(any) else { return };
        let token = self.config.ring.token(position(cart));
        let mut others = self.owners(ctx, token);
        others.retain(|other| *other != ctx.me && is_up(ctx, *other));
        if !others.is_empty() {
            let other = others[ctx.dice.below(others.len() as u32) as usize];
            let comparison = node.carts.open(SHAPE, self.in_range_of(token));
            ctx.send(other, Message::Compare(token, Rc::new(comparison)));
        }
    }

    /// Handles one step of a Merkle tree comparison, and replies with deeper hashes or the differing carts.
    pub(super) fn compared(
        &self,
        node: &mut Node,
        ctx: &mut Ctx<'_>,
        from: NodeId,
        token: u64,
        comparison: &Comparison,
    ) {
        if let Some(answer) = node.carts.answer(SHAPE, self.in_range_of(token), comparison) {
            ctx.send(from, Message::Compare(token, Rc::new(answer)));
        }
    }

    /// Returns a predicate that selects the carts in the key range that ends at `token`.
    pub(super) fn in_range_of(&self, token: u64) -> impl Fn(&str) -> bool {
        move |cart| self.config.ring.token(position(cart)) == token
    }
}
