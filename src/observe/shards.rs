//! Counts the unavailable shards of a key ring, for protocols in which a replica serves only after a failover.

use crate::protocol::{Range, Ring};
use serde::Serialize;

/// Shard availability. A shard is the part of the ring that one node serves, or served last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Shards {
    /// The total number of shards.
    pub all: usize,
    /// The number of shards that no running node serves.
    pub orphaned: usize,
    /// The number of shards that no running node serves, and that include keys of which no running node has a replica.
    pub lost: usize,
}

impl Shards {
    /// Like [`of`](Self::of), but a part of `ring` that no node claims any more also counts, as an orphaned shard.
    pub(crate) fn on_ring(ring: Ring, nodes: &mut dyn Iterator<Item = (bool, Vec<(Range, bool)>)>) -> Self {
        let mut nodes: Vec<_> = nodes.collect();
        // Add placeholder masters that are down: one for each replica's ranges, then one for the whole ring. A
        // placeholder counts as a shard only if it covers keys that no real node serves.
        let stand_in = |(_, ranges): &(bool, Vec<(Range, bool)>)| {
            (false, ranges.iter().filter(|(_, answers)| !answers).map(|(range, _)| (*range, true)).collect())
        };
        nodes.extend(Vec::from_iter(nodes.iter().map(stand_in)));
        nodes.push((false, vec![(Range { first: 0, last: (ring.places as u64).saturating_sub(1) }, true)]));
        Self::of(&mut nodes.into_iter())
    }

    /// Counts the shards. For each node, `nodes` yields whether it is up, and its
    /// [`ranges`](crate::protocol::Protocol::ranges).
    pub fn of(nodes: &mut dyn Iterator<Item = (bool, Vec<(Range, bool)>)>) -> Self {
        // Running nodes claim their ranges first, because a down node's ranges may have moved to another node.
        let (living, dead): (Vec<_>, Vec<_>) = nodes.partition(|(is_up, _)| *is_up);
        // Split the ring at every range boundary. For each piece, track whether a node has claimed it, and whether a
        // running node stores it.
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
                // For a range that wraps around, only the part up to the end of the ring counts.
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
