//! For how much of a ring of keys nobody answers, where a copy must take over before it does.

use crate::protocol::Range;
use serde::Serialize;
use std::collections::BTreeMap;

/// How the parts of the ring stand, each counted with the node that answers for it or did so last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Shards {
    /// How many there are.
    pub all: usize,
    /// For how many no running node answers.
    pub orphaned: usize,
    /// Of how many of these none has a copy, either.
    pub lost: usize,
}

impl Shards {
    /// `nodes`: whether each runs, and its [`ranges`](crate::protocol::Protocol::ranges). A shard is known by where it begins.
    pub fn of(nodes: &mut dyn Iterator<Item = (bool, Vec<(Range, bool)>)>) -> Self {
        // Whether anybody claims it, a running node answers for it, and one has it.
        let mut shards = BTreeMap::<u64, [bool; 3]>::new();
        for (is_up, ranges) in nodes {
            for (place, (range, answers)) in ranges.into_iter().enumerate() {
                let [claimed, served, kept] = shards.entry(range.first).or_default();
                *claimed |= answers && place == 0;
                *served |= answers && is_up;
                *kept |= is_up;
            }
        }
        let claimed = || shards.values().filter(|[claimed, ..]| *claimed);
        Self {
            all: claimed().count(),
            orphaned: claimed().filter(|[_, served, _]| !served).count(),
            lost: claimed().filter(|[.., kept]| !kept).count(),
        }
    }
}
