//! For how much of a ring of keys nobody answers, where a copy must take over before it does.

use crate::protocol::{Range, Ring};
use serde::Serialize;

/// How the parts of the ring stand, each counted with the node that answers for it or did so last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Shards {
    /// How many there are.
    pub all: usize,
    /// For how many no running node answers.
    pub orphaned: usize,
    /// Of how many of these none has a copy, either.
    pub lost: usize,
}

impl Shards {
    /// Like [`of`](Self::of), but a part of `ring` that no node claims any more also counts, as an orphaned shard.
    pub(crate) fn on_ring(ring: Ring, nodes: &mut dyn Iterator<Item = (bool, Vec<(Range, bool)>)>) -> Self {
        let mut nodes: Vec<_> = nodes.collect();
        // Each copy, and then the whole ring, stands in for a master that is down. It counts if it claims anything new.
        let stand_in = |(_, ranges): &(bool, Vec<(Range, bool)>)| {
            (false, ranges.iter().filter(|(_, answers)| !answers).map(|(range, _)| (*range, true)).collect())
        };
        nodes.extend(Vec::from_iter(nodes.iter().map(stand_in)));
        nodes.push((false, vec![(Range { first: 0, last: (ring.places as u64).saturating_sub(1) }, true)]));
        Self::of(&mut nodes.into_iter())
    }

    /// `nodes`: whether each runs, and its [`ranges`](crate::protocol::Protocol::ranges).
    pub fn of(nodes: &mut dyn Iterator<Item = (bool, Vec<(Range, bool)>)>) -> Self {
        // The living first: what the dead remember as theirs may have moved on.
        let (living, dead): (Vec<_>, Vec<_>) = nodes.partition(|(is_up, _)| *is_up);
        // The ring, cut wherever a range begins or ends: whether anybody has claimed a piece, and whether a running node has it.
        let all_ranges = living.iter().chain(&dead).flat_map(|(_, ranges)| ranges);
        let mut cuts = Vec::from_iter(all_ranges.flat_map(|(range, _)| [range.first, range.last.saturating_add(1)]));
        cuts.sort_unstable();
        cuts.dedup();
        let mut pieces = vec![(false, false); cuts.len()];
        let mut shards = Self::default();
        for (is_up, ranges) in living.into_iter().chain(dead) {
            let (mut is_shard, mut is_lost) = (false, false);
            for (Range { first, last }, answers) in ranges {
                let start = cuts.partition_point(|cut| *cut < first);
                // One that goes past the end is judged by what lies before it.
                let end = if first <= last { cuts.partition_point(|cut| *cut <= last) } else { cuts.len() };
                for (claimed, kept) in &mut pieces[start..end] {
                    *kept |= is_up;
                    if answers && !std::mem::replace(claimed, true) {
                        (is_shard, is_lost) = (true, is_lost || !*kept);
                    }
                }
            }
            shards.all += usize::from(is_shard);
            shards.orphaned += usize::from(is_shard && !is_up);
            shards.lost += usize::from(is_lost);
        }
        shards
    }
}
