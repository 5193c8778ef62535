//! The state of the failure detectors at the start of a run.
//!
//! A run begins in a cluster that has been up for an hour, so each node has already learned the mean gap between its
//! peers' heartbeats. That mean depends on the cluster size, `fd-max-interval` and the network's jitter. Simulating the
//! hour would be slow, so this module follows a single node's heartbeat through a few thousand exchanges instead.

use super::gossip::ROUND;
use crate::dice::{Dice, Purpose};
use crate::knob::Latency;
use crate::settings::{Settings, present};
use crate::time::Duration;

/// The mean hardly changes beyond this many nodes.
const MAX_NODES: u32 = 64;
const ROUNDS: u32 = 50;
/// Gaps count once the heartbeat has had this many rounds to reach every node.
const SKIPPED_ROUNDS: u32 = 10;

/// Returns the long-run mean of the gaps that the failure detector counts.
pub fn mean_gap(settings: &Settings) -> Duration {
    let nodes = present(settings).clamp(2, MAX_NODES);
    let mut dice = Dice::new(0, Purpose::Network, 0);
    let mut gaps = Vec::new();
    for _ in 0..2 * MAX_NODES / nodes {
        sample_gaps(nodes, settings, &mut dice, &mut gaps);
    }
    let longest = settings.time("fd-max-interval").micros();
    gaps.retain(|gap| *gap <= longest);
    let mean = gaps.iter().sum::<u64>().checked_div(gaps.len() as u64);
    mean.map_or(settings.time("fd-initial-value"), Duration::from_micros)
}

/// Adds the gaps, in microseconds, at which the other nodes learn new heartbeats of one random node.
fn sample_gaps(nodes: u32, settings: &Settings, dice: &mut Dice, gaps: &mut Vec<u64>) {
    let jitter = match settings.latency("latency") {
        Latency::Constant(_) => 0,
        Latency::Uniform(low, high) => high.micros() - low.micros(),
        other => (2e6 * other.mean_seconds()) as u64,
    };
    let seeds = settings.int("seeds").min(nodes);
    let mut phases: Vec<_> = (0..nodes).map(|node| (dice.bits() % ROUND.micros(), node)).collect();
    phases.sort_unstable();
    let source = dice.below(nodes);
    // For each node: the newest heartbeat it has, and when that arrived.
    let mut newest = vec![(0, 0); nodes as usize];
    for (round, (phase, caller)) in (1..=ROUNDS).flat_map(|round| phases.iter().map(move |turn| (round, *turn))) {
        if caller == source {
            newest[source as usize].0 = round;
        }
        let peer = dice.other(caller + 1, nodes) - 1;
        let seed = Some(dice.other(caller + 1, nodes) - 1).filter(|seed| *seed < seeds && peer >= seeds);
        for peer in std::iter::once(peer).chain(seed) {
            let heartbeat = newest[caller as usize].0.max(newest[peer as usize].0);
            // The caller learns from the second message of the exchange, its peer from the third.
            for (node, messages) in [(caller as usize, 2), (peer as usize, 3)] {
                if newest[node].0 < heartbeat {
                    let delay: u64 = (0..messages).map(|_| dice.bits() % (jitter + 1)).sum();
                    let now = (u64::from(round) * ROUND.micros() + phase + delay).max(newest[node].1);
                    gaps.extend((round > SKIPPED_ROUNDS).then_some(now - newest[node].1));
                    newest[node] = (heartbeat, now);
                }
            }
        }
    }
}
