//! The time series of a run: one sample per period, stored as columns.

use super::Tally;
use super::staleness::Staleness;
use crate::protocol::MessageKind;
use crate::time::{Duration, Instant};
use std::borrow::Cow;

/// The maximum number of samples. On reaching it, every other sample is dropped and the sampling period doubles.
const MAX_SAMPLES: usize = 2_048;

/// Defines the row type [`Sample`] and the column store [`Series`] from one list of fields.
macro_rules! columns {
    ($($(#[$doc:meta])* $name:ident,)*) => {
        /// The metrics of a run at one moment.
        #[derive(Clone, Copy, Debug, Default, PartialEq)]
        pub struct Sample {
            $($(#[$doc])* pub $name: f64,)*
        }

        /// A time series of samples, stored as columns of equal length.
        #[derive(Clone, Debug, Default)]
        pub struct Series {
            $($(#[$doc])* pub $name: Vec<f64>,)*
            /// Cumulative messages sent, with one column per message kind. Ends at the highest kind sent so far.
            pub by_kind: Vec<Vec<f64>>,
        }

        impl Series {
            /// Returns every column except `by_kind`, each with its name.
            pub fn columns(&self) -> Vec<(&'static str, &[f64])> {
                vec![$((stringify!($name), &self.$name[..])),*]
            }

            fn push_row(&mut self, row: &Sample) {
                $(self.$name.push(row.$name);)*
            }

            fn columns_mut(&mut self) -> impl Iterator<Item = &mut Vec<f64>> {
                [$(&mut self.$name),*].into_iter().chain(&mut self.by_kind)
            }
        }
    };
}

columns! {
    /// The time of the sample, in seconds.
    at,
    /// The number of updates written so far, which is also the number of the latest.
    update,
    /// The fraction of running nodes that have the latest update.
    knows,
    /// The fraction of running nodes that lack the latest update (Demers's residue). It is 0 before the first update.
    residue,
    /// The mean time that nodes have taken to learn the latest update, in seconds since it was written.
    delay_mean,
    /// The longest time that a node has taken to learn the latest update, in seconds since it was written.
    delay_last,
    /// The number of nodes that are up.
    up,
    /// Messages sent so far.
    sent,
    /// Messages lost so far.
    lost,
    /// Messages so far that carried an update that the receiver needed.
    useful,
    /// Messages so far that carried only updates that the receiver already had.
    redundant,
    /// Useful and redundant messages delivered so far, divided by the number of nodes.
    times_heard,
    /// Bytes sent so far.
    bytes,
    /// Bytes sent per round since the previous sample: the mean over all nodes.
    bytes_out_mean,
    /// Bytes sent per round since the previous sample: the 95th percentile over all nodes.
    bytes_out_p95,
    /// Bytes sent per round since the previous sample: the maximum over all nodes.
    bytes_out_max,
    /// Bytes received per round since the previous sample: the mean over all nodes.
    bytes_in_mean,
    /// Bytes received per round since the previous sample: the 95th percentile over all nodes.
    bytes_in_p95,
    /// Bytes received per round since the previous sample: the maximum over all nodes.
    bytes_in_max,
    /// Messages that the busiest node received per round since the previous sample.
    busiest,
    /// The longest inbox length at any node since the previous sample.
    deepest_inbox,
    /// Mean staleness, in seconds; see [`Staleness`].
    staleness,
    /// The fraction of (running node, crashed node) pairs in which the crash has been detected.
    noticed,
    /// The number of times so far that a running node began to suspect another running node.
    false_suspicions,
    /// The number of times so far that a running node declared another running node dead.
    false_positives,
}

impl Series {
    /// Appends a sample, with the cumulative number of messages sent of each kind.
    ///
    /// Returns `true` if this filled the series and every other sample was dropped. The caller should then sample half
    /// as often.
    pub fn push(&mut self, row: &Sample, kinds: &[u64]) -> bool {
        let before = self.at.len();
        self.push_row(row);
        self.by_kind.resize_with(kinds.len(), Vec::new);
        for (column, total) in self.by_kind.iter_mut().zip(kinds) {
            column.resize(before, 0.0);
            column.push(*total as f64);
        }
        let full = self.at.len() == MAX_SAMPLES;
        if full {
            self.columns_mut().for_each(thin);
        }
        full
    }

    /// Returns every column with its name, including a `sent_NAME` column for each of the protocol's message `kinds`.
    pub fn named(&self, kinds: &[MessageKind<'_>]) -> Vec<(String, Cow<'_, [f64]>)> {
        let columns = self.columns().into_iter().map(|(name, column)| (name.to_string(), Cow::Borrowed(column)));
        let by_kind = kinds.iter().enumerate().map(|(kind, message)| {
            let sent = self.by_kind.get(kind).map(|column| Cow::Borrowed(&column[..]));
            (format!("sent_{}", message.name), sent.unwrap_or_else(|| vec![0.0; self.at.len()].into()))
        });
        columns.chain(by_kind).collect()
    }

    /// Returns the approximate size of a clone, in bytes.
    pub fn size(&self) -> usize {
        self.at.len() * (self.columns().len() + self.by_kind.len()) * size_of::<f64>()
    }
}

/// Drops every other entry, starting with the first. A column of even length keeps its last entry.
fn thin(column: &mut Vec<f64>) {
    let mut odd = false;
    column.retain(|_| {
        odd = !odd;
        !odd
    });
}

impl Sample {
    /// Builds a sample from `tally` for a cluster of `nodes` nodes. Leaves the per-node traffic and inbox fields at 0.
    ///
    /// `early` is the number of redundant messages that the tally has counted but that have not arrived by `now`.
    pub fn of(tally: &Tally, early: u64, nodes: u32, now: Instant) -> Self {
        let redundant = tally.redundant - early;
        let mut sample = Self {
            at: now.seconds(),
            update: tally.updates().len() as f64,
            up: f64::from(tally.up),
            sent: tally.sent as f64,
            lost: tally.lost as f64,
            useful: tally.useful as f64,
            redundant: redundant as f64,
            times_heard: (tally.useful + redundant) as f64 / f64::from(nodes),
            bytes: tally.bytes as f64,
            staleness: Staleness::of(tally, now).mean,
            noticed: tally.detection.detected_fraction(tally.up),
            false_suspicions: tally.detection.false_suspicions as f64,
            false_positives: tally.detection.false_positives as f64,
            ..Self::default()
        };
        if let Some(latest) = tally.latest().and_then(|update| tally.of(update)) {
            sample.knows = f64::from(latest.knowing) / f64::from(tally.up.max(1));
            sample.residue = f64::from(tally.up.saturating_sub(latest.knowing)) / f64::from(tally.up.max(1));
            sample.delay_mean = Duration::from_micros(latest.delay_sum).seconds() / latest.heard.max(1) as f64;
            sample.delay_last = latest.last.since(latest.written_at).seconds();
        }
        sample
    }
}

/// Returns the mean, the 95th percentile and the maximum of `each`, which must not be empty. Reorders `each`.
pub fn spread(each: &mut [u32]) -> [f64; 3] {
    let nodes = each.len();
    let total: u64 = each.iter().map(|&one| u64::from(one)).sum();
    let (_, &mut p95, above) = each.select_nth_unstable(nodes * 95 / 100);
    let max = above.iter().copied().fold(p95, u32::max);
    [total as f64 / nodes as f64, f64::from(p95), f64::from(max)]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spread_returns_the_mean_p95_and_max() {
        let mut each: Vec<u32> = (1..=100).rev().collect();
        assert_eq!(spread(&mut each), [50.5, 96.0, 100.0]);
        assert_eq!(spread(&mut [7]), [7.0, 7.0, 7.0]);
    }

    #[test]
    fn a_late_message_kind_is_backfilled_with_zeros() {
        let mut series = Series::default();
        series.push(&Sample::default(), &[]);
        series.push(&Sample { at: 1.0, ..Sample::default() }, &[3, 1]);
        assert_eq!(series.by_kind, [[0.0, 3.0], [0.0, 1.0]]);
        assert_eq!(series.columns()[0], ("at", &[0.0, 1.0][..]));
    }
}
