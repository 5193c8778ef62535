//! Partition ownership (`riak_core: riak_core_claimant.erl`).
//!
//! Only one node, the *claimant*, changes ownership, because concurrent changes could keep the ring from converging. It
//! acts only once the ring has converged, so a crashed member blocks every change until it is marked down.
//!
//! ```text
//!   join, leave ──▶ staged ──commit──▶ the claimant chooses the next owners
//!                                      the current owners hand off, two partitions at a time
//!                                      the ring converges again, and the new owners take over
//! ```

use super::claim::Claim;
use super::ring::{Document, Status, Transfer, advance};
use crate::protocol::NodeId;

/// A membership change that an operator has staged, and that takes effect on commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    Leave,
    Remove,
}

impl Document {
    /// Makes the changes that are due once every member has seen the ring (`ring_changed`). Returns whether the ring
    /// changed.
    pub fn go_on(&mut self, me: NodeId, spacing: usize) -> bool {
        self.see(me);
        if !self.waits_for().is_empty() {
            return false;
        }
        let is_joined = self.with(|status| status == Status::Joining).is_empty();
        let mut changed = self.succeed(me);
        if self.claimant == me {
            changed |= self.take_back(me);
            if is_joined {
                changed |= self.share_out(me, spacing) | self.dismiss(me);
            }
        }
        if changed {
            advance(&mut self.clock, me);
        }
        changed
    }

    /// Makes `me` the claimant if the current one is neither valid nor leaving, and `me` is the first member that is.
    /// Returns whether it did.
    fn succeed(&mut self, me: NodeId) -> bool {
        let able = self.with(|status| matches!(status, Status::Valid | Status::Leaving));
        let succeeds = !able.contains(&self.claimant) && able.first() == Some(&me);
        if succeeds {
            advance(&mut self.claims, self.claimant);
            self.claimant = me;
        }
        succeeds
    }

    /// Readmits the nodes that are rejoining after being marked down. Returns whether there were any.
    fn take_back(&mut self, me: NodeId) -> bool {
        let mut back = self.with(|status| status == Status::Joining);
        back.retain(|node| self.members[node.index()].returns);
        back.iter().for_each(|node| self.declare(me, *node, Status::Valid));
        !back.is_empty()
    }

    /// Removes the exiting members, which have handed off all their partitions. Returns whether there were any.
    fn dismiss(&mut self, me: NodeId) -> bool {
        let mut gone = self.with(|status| status == Status::Exiting);
        gone.retain(|node| *node != me);
        gone.iter().for_each(|node| self.declare(me, *node, Status::Invalid));
        !gone.is_empty()
    }

    /// Applies the staged joins and `changes`. Returns the number of partitions that will move.
    pub fn commit(&mut self, me: NodeId, changes: &[(NodeId, Change)], spacing: usize) -> usize {
        self.with(|status| status == Status::Joining).iter().for_each(|node| self.declare(me, *node, Status::Valid));
        for (node, change) in changes {
            let status = if *change == Change::Leave { Status::Leaving } else { Status::Invalid };
            self.declare(me, *node, status);
        }
        let before = self.owners();
        self.share_out(me, spacing);
        let (mut after, members) = (self.owners(), self.claimers());
        self.transfers.iter().for_each(|transfer| after[transfer.partition] = transfer.to);
        if !members.is_empty() {
            after = Claim { members: &members, spacing }.balance(&after);
        }
        before.iter().zip(after).filter(|(before, after)| *before != after).count()
    }

    /// Returns the nodes that should own partitions.
    fn claimers(&self) -> Vec<NodeId> {
        self.with(|status| matches!(status, Status::Joining | Status::Valid | Status::Down))
    }

    /// Returns the owners after the next transition. Departing nodes are emptied first; balancing is a second step.
    fn next_owners(&self, owners: &[NodeId], claim: Claim<'_>) -> Vec<NodeId> {
        let mut next = claim.vacate(owners, |node| claim.members.binary_search(&node).is_err());
        if next == owners {
            return claim.balance(owners);
        }
        // A leaving node does not wait for a node that is marked down (`handle_down_nodes`).
        let is_stuck = |(to, from): &(&mut NodeId, &NodeId)| {
            self.status(**from) == Status::Leaving && self.status(**to) == Status::Down
        };
        let substitutes = self.with(|status| status == Status::Valid).into_iter().cycle();
        next.iter_mut().zip(owners).filter(is_stuck).zip(substitutes).for_each(|((to, _), node)| *to = node);
        next
    }

    /// Gives handed-off partitions to their new owners, and plans the next transfers (`update_ring`). Returns whether
    /// anything changed.
    ///
    /// A removed node cannot hand off, so its partitions are reassigned at once.
    fn share_out(&mut self, me: NodeId, spacing: usize) -> bool {
        let (held, planned) = (self.owners(), self.transfers.clone());
        let mut owners = held.clone();
        let is = |node: NodeId, status: Status| self.status(node) == status;
        let mut transfers = planned.clone();
        transfers.retain(|transfer| {
            !is(held[transfer.partition], Status::Invalid) && !is(transfer.to, Status::Invalid) && !transfer.is_done
        });
        for done in planned.iter().filter(|transfer| transfer.is_done && !is(transfer.to, Status::Invalid)) {
            owners[done.partition] = done.to;
        }
        let members = self.claimers();
        if !members.is_empty() {
            let is_calm = transfers.is_empty();
            for (partition, to) in
                self.next_owners(&owners, Claim { members: &members, spacing }).into_iter().enumerate()
            {
                let owner = owners[partition];
                if is(owner, Status::Invalid) {
                    owners[partition] = to;
                } else if is_calm && owner != to && !is(owner, Status::Down) && !is(to, Status::Down) {
                    transfers.push(Transfer { partition, to, is_done: false });
                }
            }
        }
        let changed = owners != held || transfers != planned;
        if changed {
            self.give(&owners);
            self.transfers = transfers;
            advance(&mut self.claims, me);
        }
        changed
    }
}
