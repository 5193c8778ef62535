//! Measures how out of date the nodes' data is.
//!
//! A node's *staleness* with respect to a writer is the time since that writer wrote the oldest version that the node
//! lacks, or 0 if it lacks none. This is the staleness of a replica's entry in van Renesse et al. 2008 (Scuttlebutt),
//! section 5. It is measured over all pairs of a running node and a node that has written.

use super::tally::{Tally, UpdateTally};
use crate::time::Instant;

/// Staleness statistics at one moment, over all (running node, writer) pairs. Times are in seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Staleness {
    /// The number of (running node, writer) pairs.
    pub pairs: u64,
    /// The number of pairs in which the node lacks one of the writer's versions.
    pub stale: u64,
    /// The mean staleness over all pairs, including those that are up to date.
    pub mean: f64,
    /// The 95th percentile of staleness over all pairs.
    pub p95: f64,
    /// The maximum staleness of any pair.
    pub max: f64,
}

impl Staleness {
    /// Computes the staleness at `now`. All fields are 0 if nothing has been written or no node is running.
    ///
    /// Ignores deletions whose tombstones nodes have begun to discard.
    pub fn of(tally: &Tally, now: Instant) -> Self {
        let kept: Vec<&UpdateTally> = tally.updates().iter().filter(|entry| !entry.forgotten).collect();
        let mut pairs = 0;
        let mut groups = Vec::new();
        for of_writer in kept.chunk_by(|one, next| one.update.subject == next.update.subject) {
            pairs += u64::from(of_writer[0].knowing + tally.lacking(of_writer[0]));
            let mut counted = 0;
            for entry in of_writer {
                // Count the nodes for which this is the oldest missing version.
                let lacking = tally.lacking(entry).saturating_sub(counted);
                groups.push((now.since(entry.written_at).seconds(), u64::from(lacking)));
                counted += lacking;
            }
        }
        Self::over(pairs, groups)
    }

    /// Computes the statistics over `pairs` pairs. Each group is a staleness in seconds and the number of pairs with
    /// it.
    fn over(pairs: u64, mut groups: Vec<(f64, u64)>) -> Self {
        groups.retain(|(_, count)| *count > 0);
        groups.sort_by(|(one, _), (other, _)| other.total_cmp(one));
        let stale = groups.iter().map(|(_, count)| count).sum();
        // Fold from +0.0, because `sum` returns -0.0 for an empty iterator.
        let total = groups.iter().fold(0.0, |sum, (age, count)| sum + age * *count as f64);
        // Find the 95th percentile by skipping the stalest 5% of the pairs.
        let mut above = pairs / 20;
        let p95 = groups.iter().find(|(_, count)| {
            let reached = *count > above;
            above = above.saturating_sub(*count);
            reached
        });
        Self {
            pairs,
            stale,
            mean: if pairs > 0 { total / pairs as f64 } else { 0.0 },
            p95: p95.map_or(0.0, |(age, _)| *age),
            max: groups.first().map_or(0.0, |(age, _)| *age),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{NodeId, Update};

    fn at(seconds: u64) -> Instant {
        Instant::from_micros(seconds * 1_000_000)
    }

    #[test]
    fn a_node_is_as_stale_as_the_oldest_version_that_it_lacks() {
        let update = |writer, version| Update { subject: NodeId::new(writer), version };
        let mut tally = Tally::new(4);
        for (version, seconds) in [(1, 0), (2, 10)] {
            tally.record_write(update(1, version), at(seconds), 0);
            tally.learned(update(1, version), version - 1, true, at(seconds));
        }
        tally.record_write(update(2, 1), at(15), 0);
        tally.learned(update(2, 1), 0, true, at(15));
        tally.learned(update(1, 1), 0, false, at(11)); // One node has version 1 but not version 2.
        let staleness = Staleness::of(&tally, at(20));
        // The four nodes' staleness is 0, 10, 20 and 20 s for writer 1, and 0, 5, 5 and 5 s for writer 2.
        assert_eq!((staleness.pairs, staleness.stale, staleness.max), (8, 6, 20.0));
        assert_eq!((staleness.mean, staleness.p95), (65.0 / 8.0, 20.0));
    }

    #[test]
    fn nineteen_of_twenty_are_no_staler_than_p95() {
        assert_eq!(Staleness::over(100, vec![(9.0, 5), (4.0, 1)]).p95, 4.0);
        assert_eq!(Staleness::over(100, vec![(9.0, 6), (4.0, 1)]).p95, 9.0);
        assert_eq!(Staleness::over(100, vec![(9.0, 5)]).p95, 0.0);
        assert_eq!(Staleness::over(0, vec![]), Staleness::default());
    }
}
