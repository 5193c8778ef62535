//! Who serves which of the 16,384 hash slots, as one node has it.
//!
//! Redis keeps an owner for every slot, and every packet carries its sender's slots as a bitmap of 2,048 bytes. Slots come in long runs,
//! so here a run is an entry. Nodes that agree share one map; only the claimant's own runs are read from the map of a packet.

use super::node_set::NodeSet;
use crate::protocol::{NodeId, Range};
use std::collections::VecDeque;
use std::rc::Rc;

/// How many slots there are.
pub const SLOTS: u16 = 16_384;

/// The slots from `first` up to where the next run begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Run {
    first: u16,
    /// Nobody, where no node is known to serve them.
    owner: NodeId,
}

/// The slots from one to another, as the picture has them.
pub fn range((first, last): (u16, u16)) -> Range {
    Range { first: first.into(), last: last.into() }
}

/// Every slot and its owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slots {
    /// In order, the first from slot 0; neighbours differ in their owners.
    runs: Vec<Run>,
    /// Who serves any.
    owners: NodeSet,
    /// By an owner's number: the place of its first run, and that after its last.
    spans: Vec<(u16, u16)>,
}

/// What can happen to a map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// The slots from one to another are given to a node.
    Assign(u16, u16, NodeId),
    /// All slots of the first node are given to the second.
    HandOver(NodeId, NodeId),
}

impl Slots {
    fn new(mut runs: Vec<Run>) -> Self {
        runs.dedup_by_key(|run| run.owner);
        let highest = runs.iter().map(|run| run.owner.number()).max().unwrap_or(0);
        let mut spans = vec![(SLOTS, 0); highest as usize + 1];
        for (place, run) in (0..).zip(&runs) {
            let span = &mut spans[run.owner.number() as usize];
            *span = (span.0.min(place), place + 1);
        }
        Self { owners: runs.iter().map(|run| run.owner).collect(), spans, runs }
    }

    /// No slot has an owner: what a new node knows.
    pub fn unassigned() -> Self {
        Self::new(vec![Run { first: 0, owner: NodeId::NOBODY }])
    }

    /// Nodes 1 to `masters` serve equal shares in order, rounded as `redis-cli --cluster create` rounds.
    pub fn shared_by(masters: u32) -> Self {
        let first = |master: u32| {
            let (slots, masters) = (u64::from(SLOTS), u64::from(masters));
            // One past the rounded end of the share before.
            ((2 * slots * u64::from(master) + masters) / (2 * masters)) as u16
        };
        Self::new((0..masters).map(|master| Run { first: first(master), owner: NodeId::new(master + 1) }).collect())
    }

    /// Every run of slots: the first, the last, and who serves them.
    pub fn ranges(&self) -> impl Iterator<Item = (u16, u16, NodeId)> + '_ {
        self.touching(0, SLOTS - 1)
    }

    /// The same of the runs that have any of the slots from `first` to `last`.
    pub fn touching(&self, first: u16, last: u16) -> impl Iterator<Item = (u16, u16, NodeId)> + '_ {
        (self.place(first)..self.runs.len()).map(|place| self.run(place)).take_while(move |run| run.0 <= last)
    }

    /// The first and the last slot of each run that `owner` serves.
    pub fn of(&self, owner: NodeId) -> impl Iterator<Item = (u16, u16)> + '_ {
        let (from, to) = self.spans.get(owner.number() as usize).copied().unwrap_or_default();
        let runs = (from..to).map(|place| self.run(place.into()));
        runs.filter(move |(.., serves)| *serves == owner).map(|(first, last, _)| (first, last))
    }

    /// Who serves this slot.
    pub fn owner(&self, slot: u16) -> NodeId {
        self.runs[self.place(slot)].owner
    }

    /// Which run has a slot.
    fn place(&self, slot: u16) -> usize {
        self.runs.partition_point(|run| run.first <= slot) - 1
    }

    fn run(&self, place: usize) -> (u16, u16, NodeId) {
        let end = self.runs.get(place + 1).map_or(SLOTS, |next| next.first);
        (self.runs[place].first, end - 1, self.runs[place].owner)
    }

    /// Whether `node` serves any slot.
    #[inline]
    pub fn serves(&self, node: NodeId) -> bool {
        self.owners.contains(node)
    }

    /// All who serve any.
    pub fn masters(&self) -> NodeSet {
        let mut masters = self.owners;
        masters.remove(NodeId::NOBODY);
        masters
    }

    /// The usual failover, without rebuilding the index: an owner's only run goes to a node that has none.
    fn with_heir(&self, first: u16, last: u16, heir: NodeId) -> Option<Self> {
        let owner = self.owner(first);
        if self.serves(heir) || !self.of(owner).eq([(first, last)]) {
            return None;
        }
        let mut slots = self.clone();
        slots.runs[self.place(first)].owner = heir;
        slots.owners.remove(owner);
        slots.owners.insert(heir);
        slots.spans.resize(self.spans.len().max(heir.number() as usize + 1), (SLOTS, 0));
        slots.spans.swap(owner.number() as usize, heir.number() as usize);
        Some(slots)
    }

    fn changed(&self, change: Change) -> Self {
        if let Change::Assign(first, last, heir) = change
            && let Some(slots) = self.with_heir(first, last, heir)
        {
            return slots;
        }
        let mut runs = self.runs.clone();
        match change {
            Change::Assign(first, last, owner) => {
                let after = (last + 1 < SLOTS).then(|| Run { first: last + 1, owner: self.owner(last + 1) });
                let from = runs.partition_point(|run| run.first < first);
                runs.splice(from..=self.place(last + 1), [Run { first, owner }].into_iter().chain(after));
            }
            Change::HandOver(owner, heir) => {
                runs.iter_mut().filter(|run| run.owner == owner).for_each(|run| run.owner = heir);
            }
        }
        Self::new(runs)
    }

    /// Roughly how many bytes each takes of a map that several share.
    pub fn share(self: &Rc<Self>) -> usize {
        (size_of::<Self>() + size_of_val(&*self.runs) + size_of_val(&*self.spans)) / Rc::strong_count(self)
    }
}

/// How many changes are remembered: as many as may be on their way to all at a time, in each of their orders.
const REMEMBERED: usize = 64;

/// What came of the latest changes, newest first. Every node makes the same ones, so only the first has the work, and all share the result.
#[derive(Clone, Debug, Default)]
pub struct Common(VecDeque<(Rc<Slots>, Change, Rc<Slots>)>);

impl Common {
    /// A map after a change.
    pub fn changed(&mut self, before: &Rc<Slots>, change: Change) -> Rc<Slots> {
        if let Some((.., after)) = self.0.iter().find(|(from, by, _)| *by == change && Rc::ptr_eq(from, before)) {
            return after.clone();
        }
        let after = before.changed(change);
        let same =
            self.0.iter().map(|(.., made)| made).find(|made| made.owners == after.owners && made.runs == after.runs);
        let after = same.cloned().unwrap_or_else(|| Rc::new(after));
        self.0.truncate(REMEMBERED - 1);
        self.0.push_front((before.clone(), change, after.clone()));
        after
    }

    /// Roughly how many bytes it takes.
    pub fn size(&self) -> usize {
        self.0.iter().map(|(before, _, after)| before.share() + after.share()).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ranges(slots: &Slots) -> Vec<(u16, u16, u32)> {
        slots.ranges().map(|(first, last, owner)| (first, last, owner.number())).collect()
    }

    #[test]
    fn shares_are_those_of_redis_cli() {
        assert_eq!(ranges(&Slots::shared_by(3)), [(0, 5460, 1), (5461, 10922, 2), (10923, 16383, 3)]);
        assert_eq!(ranges(&Slots::shared_by(1)), [(0, 16383, 1)]);
        assert_eq!(Slots::shared_by(2_000).ranges().count(), 2_000);
    }

    #[test]
    fn runs_are_cut_and_joined() {
        let mut slots = Slots::shared_by(2);
        slots = slots.changed(Change::Assign(100, 199, NodeId::new(2)));
        assert_eq!(ranges(&slots), [(0, 99, 1), (100, 199, 2), (200, 8191, 1), (8192, 16383, 2)]);
        assert_eq!(slots.of(NodeId::new(2)).collect::<Vec<_>>(), [(100, 199), (8192, 16383)]);
        slots = slots.changed(Change::Assign(0, 99, NodeId::new(2)));
        slots = slots.changed(Change::Assign(200, 8191, NodeId::new(2)));
        assert_eq!(ranges(&slots), [(0, 16383, 2)]);
        assert!(!slots.serves(NodeId::new(1)) && slots.masters().iter().eq([NodeId::new(2)]));
        slots = slots.changed(Change::HandOver(NodeId::new(2), NodeId::new(7)));
        assert_eq!(slots.owner(5), NodeId::new(7));
        slots = slots.changed(Change::Assign(16383, 16383, NodeId::NOBODY));
        assert_eq!(ranges(&slots), [(0, 16382, 7), (16383, 16383, 0)]);
    }
}
