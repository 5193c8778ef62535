//! One node's map from the 16,384 hash slots to their owners.
//!
//! Redis stores an owner per slot, and every packet carries its sender's slots as a 2,048-byte bitmap. The model stores
//! runs of consecutive slots instead. Nodes that agree share one map, and a packet carries only the claimant's runs.

use super::node_set::NodeSet;
use crate::protocol::{NodeId, Range};
use smallvec::SmallVec;
use std::collections::VecDeque;
use std::rc::{Rc, Weak};

/// The number of hash slots.
pub const SLOTS: u16 = 16_384;

/// The first and last slot of each run that one node serves.
pub type Claim = SmallVec<(u16, u16), 1>;

/// A run of consecutive slots with one owner. It starts at `first`, and ends where the next run begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Run {
    first: u16,
    /// The node that owns the slots, or `NOBODY` if they are unassigned.
    owner: NodeId,
}

/// Converts a run's first and last slot to the `Range` that the page draws.
pub fn range((first, last): (u16, u16)) -> Range {
    Range { first: first.into(), last: last.into() }
}

/// Every slot and its owner.
#[derive(Clone, Debug)]
pub struct Slots {
    /// The runs of consecutive slots with one owner, sorted and starting at slot 0. Adjacent runs have different
    /// owners.
    runs: Vec<Run>,
    /// The nodes that own at least one slot. Includes `NOBODY` if any slot is unassigned.
    owners: NodeSet,
    /// The lowest and highest slot of each owner, indexed by node number.
    spans: Vec<(u16, u16)>,
    /// The nodes whose slots are not all consecutive.
    fragmented: NodeSet,
}

/// A change to a slot map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// Assigns an inclusive range of slots to a node.
    Assign(u16, u16, NodeId),
    /// Moves all slots of the first node to the second.
    HandOver(NodeId, NodeId),
}

impl Slots {
    fn new(mut runs: Vec<Run>) -> Self {
        runs.dedup_by_key(|run| run.owner);
        let mut slots = Self { runs, owners: NodeSet::default(), spans: Vec::new(), fragmented: NodeSet::default() };
        for index in 0..slots.runs.len() {
            let (first, last, owner) = slots.run(index);
            slots.reindex(owner, first, last);
        }
        slots
    }

    /// Returns a map with every slot unassigned, as on a new node.
    pub fn unassigned() -> Self {
        Self::new(vec![Run { first: 0, owner: NodeId::NOBODY }])
    }

    /// Splits the slots evenly among nodes 1 to `masters`, rounding as `redis-cli --cluster create` does.
    pub fn shared_by(masters: u32) -> Self {
        let first = |master: u32| {
            let (slots, masters) = (u64::from(SLOTS), u64::from(masters));
            // A master's first slot is `master * slots / masters`, rounded to the nearest integer.
            ((2 * slots * u64::from(master) + masters) / (2 * masters)) as u16
        };
        Self::new((0..masters).map(|master| Run { first: first(master), owner: NodeId::new(master + 1) }).collect())
    }

    /// Returns the first slot, last slot and owner of every run.
    pub fn ranges(&self) -> impl Iterator<Item = (u16, u16, NodeId)> + '_ {
        self.touching(0, SLOTS - 1)
    }

    /// Like [`ranges`](Self::ranges), but returns only the runs that overlap `first..=last`.
    pub fn touching(&self, first: u16, last: u16) -> impl Iterator<Item = (u16, u16, NodeId)> + '_ {
        (self.index_of(first)..self.runs.len()).map(|index| self.run(index)).take_while(move |run| run.0 <= last)
    }

    /// Returns the first and last slot of each run that `owner` serves.
    pub fn of(&self, owner: NodeId) -> impl Iterator<Item = (u16, u16)> + '_ {
        self.claim(owner).into_iter()
    }

    /// Returns the runs that `owner` serves.
    #[inline]
    pub fn claim(&self, owner: NodeId) -> Claim {
        match self.span(owner) {
            None => Claim::new(),
            Some(span) if !self.fragmented.contains(owner) => Claim::from([span]),
            Some((first, last)) => {
                self.touching(first, last).filter(|run| run.2 == owner).map(|(first, last, _)| (first, last)).collect()
            }
        }
    }

    fn span(&self, owner: NodeId) -> Option<(u16, u16)> {
        self.serves(owner).then(|| self.spans[owner.number() as usize])
    }

    /// Returns the owner of `slot`, or `NOBODY` if it is unassigned.
    pub fn owner(&self, slot: u16) -> NodeId {
        self.runs[self.index_of(slot)].owner
    }

    /// Returns the index of the run that contains `slot`.
    fn index_of(&self, slot: u16) -> usize {
        self.runs.partition_point(|run| run.first <= slot) - 1
    }

    fn run(&self, index: usize) -> (u16, u16, NodeId) {
        let end = self.runs.get(index + 1).map_or(SLOTS, |next| next.first);
        (self.runs[index].first, end - 1, self.runs[index].owner)
    }

    /// Whether `node` serves any slot.
    #[inline]
    pub fn serves(&self, node: NodeId) -> bool {
        self.owners.contains(node)
    }

    /// Like [`masters`](Self::masters), but includes `NOBODY` if a slot has no owner.
    pub fn owners(&self) -> &NodeSet {
        &self.owners
    }

    /// Returns the nodes that serve at least one slot.
    pub fn masters(&self) -> NodeSet {
        let mut masters = self.owners;
        masters.remove(NodeId::NOBODY);
        masters
    }

    fn apply(&mut self, change: Change) {
        match change {
            Change::Assign(first, last, owner) => self.assign(first, last, owner),
            Change::HandOver(owner, heir) => {
                self.claim(owner).into_iter().for_each(|(first, last)| self.assign(first, last, heir));
            }
        }
    }

    fn assign(&mut self, first: u16, last: u16, owner: NodeId) {
        let previous: SmallVec<NodeId, 4> = self.touching(first, last).map(|(.., owner)| owner).collect();
        // A neighboring run with the same owner merges with this one.
        let start = (first == 0 || self.owner(first - 1) != owner).then_some(Run { first, owner });
        let next = Run { first: last + 1, owner: self.owner(last + 1) };
        let next = (next.first < SLOTS && next.owner != owner).then_some(next);
        let from = self.runs.partition_point(|run| run.first < first);
        self.runs.splice(from..=self.index_of(last + 1), start.into_iter().chain(next));
        previous.into_iter().chain([owner]).for_each(|owner| self.reindex(owner, first, last));
    }

    /// Updates the index of `owner` after it has gained or lost slots from `first` to `last`.
    fn reindex(&mut self, owner: NodeId, first: u16, last: u16) {
        let (from, to) = self.span(owner).unwrap_or((first, last));
        let places = self.index_of(from.min(first))..=self.index_of(to.max(last));
        let mut owned = places.filter(|index| self.runs[*index].owner == owner);
        let (lowest, highest) = (owned.next(), owned.next_back());
        self.owners.set(owner, lowest.is_some());
        self.fragmented.set(owner, highest.is_some());
        if let Some(lowest) = lowest {
            let number = owner.number() as usize;
            self.spans.resize(self.spans.len().max(number + 1), (0, 0));
            self.spans[number] = (self.runs[lowest].first, self.run(highest.unwrap_or(lowest)).1);
        }
    }

    /// Returns the map's approximate size in bytes, divided by the number of references to it.
    pub fn share(self: &Rc<Self>) -> usize {
        (size_of::<Self>() + size_of_val(&*self.runs) + size_of_val(&*self.spans)) / Rc::strong_count(self)
    }
}

/// The number of slot map changes to cache. It should cover all the changes that spread at the same time, in every
/// order of arrival.
const REMEMBERED: usize = 64;

/// A cache of recent slot map changes and their results, newest first. All nodes make the same changes, so the first
/// computes the result and the others share it.
///
/// The references are weak, so that a node with a map of its own changes it in place.
#[derive(Clone, Debug, Default)]
pub struct Common(VecDeque<(Weak<Slots>, Change, Weak<Slots>)>);

impl Common {
    /// Applies `change` to one node's map, reusing a cached result if there is one.
    pub fn apply(&mut self, slots: &mut Rc<Slots>, change: Change) {
        let before = Rc::downgrade(slots);
        let known = self.0.iter().find(|(from, by, _)| *by == change && from.ptr_eq(&before));
        if let Some(after) = known.and_then(|(.., after)| after.upgrade()) {
            *slots = after;
            return;
        }
        // `before` holds a weak reference to the map, so `make_mut` always moves it. A cached address therefore never
        // refers to a changed map.
        Rc::make_mut(slots).apply(change);
        let mut results = self.0.iter().filter_map(|(.., after)| after.upgrade());
        if let Some(same) = results.find(|other| other.owners == slots.owners && other.runs == slots.runs) {
            *slots = same;
        }
        self.0.truncate(REMEMBERED - 1);
        self.0.push_front((before, change, Rc::downgrade(slots)));
    }

    /// Returns the approximate heap size in bytes.
    pub fn size(&self) -> usize {
        self.0.len() * size_of::<Slots>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dice::Dice;

    fn ranges(slots: &Slots) -> Vec<(u16, u16, u32)> {
        slots.ranges().map(|(first, last, owner)| (first, last, owner.number())).collect()
    }

    #[test]
    fn slot_allocation_matches_redis_cli() {
        assert_eq!(ranges(&Slots::shared_by(3)), [(0, 5460, 1), (5461, 10922, 2), (10923, 16383, 3)]);
        assert_eq!(ranges(&Slots::shared_by(1)), [(0, 16383, 1)]);
        assert_eq!(Slots::shared_by(2_000).ranges().count(), 2_000);
    }

    #[test]
    fn shared_maps_match_a_table_of_owners() {
        let (mut dice, mut common) = (Dice::from_key(1, 1), Common::default());
        // Changes are aligned to eighths of the slots, so that runs often touch and maps often agree.
        let eighth = SLOTS / 8;
        let mut nodes = vec![(Rc::new(Slots::shared_by(1)), [NodeId::new(1); 8]); 3];
        for _ in 0..3_000 {
            let [owner, heir] = [(); 2].map(|()| NodeId::new(dice.below(4)));
            let first = dice.below(8) as u16;
            let last = (first + dice.below(3) as u16).min(7);
            let is_handover = dice.chance(0.2);
            for (slots, table) in nodes.iter_mut().filter(|_| dice.chance(0.8)) {
                if is_handover {
                    common.apply(slots, Change::HandOver(owner, heir));
                    *table = table.map(|node| if node == owner { heir } else { node });
                } else {
                    common.apply(slots, Change::Assign(first * eighth, (last + 1) * eighth - 1, owner));
                    table[first.into()..=last.into()].fill(owner);
                }
            }
            for (slots, table) in &nodes {
                let mut runs: Vec<_> = (0..).zip(*table).map(|(i, owner)| Run { first: i * eighth, owner }).collect();
                runs.dedup_by_key(|run| run.owner);
                assert_eq!(slots.runs, runs);
                for node in (0..4).map(NodeId::new) {
                    assert!(slots.of(node).eq(slots.ranges().filter(|run| run.2 == node).map(|run| (run.0, run.1))));
                }
            }
        }
    }

    #[test]
    fn slot_ranges_split_and_merge() {
        let mut slots = Slots::shared_by(2);
        slots.apply(Change::Assign(100, 199, NodeId::new(2)));
        assert_eq!(ranges(&slots), [(0, 99, 1), (100, 199, 2), (200, 8191, 1), (8192, 16383, 2)]);
        assert_eq!(slots.of(NodeId::new(2)).collect::<Vec<_>>(), [(100, 199), (8192, 16383)]);
        slots.apply(Change::Assign(0, 99, NodeId::new(2)));
        slots.apply(Change::Assign(200, 8191, NodeId::new(2)));
        assert_eq!(ranges(&slots), [(0, 16383, 2)]);
        assert!(!slots.serves(NodeId::new(1)) && slots.masters().iter().eq([NodeId::new(2)]));
        slots.apply(Change::HandOver(NodeId::new(2), NodeId::new(7)));
        assert_eq!(slots.owner(5), NodeId::new(7));
        slots.apply(Change::Assign(16383, 16383, NodeId::NOBODY));
        assert_eq!(ranges(&slots), [(0, 16382, 7), (16383, 16383, 0)]);
    }
}
