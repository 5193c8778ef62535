//! Kempe, Dobra, Gehrke 2003, *Gossip-based computation of aggregate information* (FOCS).

use super::lab::{Lab, ROUNDS, Sample};
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::NodeId;
use gossip_workshop::protocols::push_sum::PushSum;
use gossip_workshop::sim::Simulation;

const NODES: u32 = 100;

/// Returns the total sum, the total weight, and the potential of section 2, which measures the nodes' distance from the
/// average.
fn mass(run: &Simulation<PushSum, NoopObserver>) -> (f64, f64, f64) {
    let all = || (1..=NODES).map(|node| run.node(NodeId::new(node)));
    let (sum, weight): (f64, f64) = (all().map(|node| node.sum).sum(), all().map(|node| node.weight).sum());
    (sum, weight, all().map(|node| (node.sum - node.weight * sum / weight).powi(2)).sum())
}

/// Lemma 2.3: each round multiplies the potential by 1/2 minus a term of order 1/n. If nodes never pick themselves,
/// that term is 1/2(n-1) + (n-2)/4(n-1)².
#[test]
#[ignore = "slow"]
fn the_potential_halves_each_round() {
    let lab = Lab::<PushSum>::new(NODES, ROUNDS, &[]);
    let others = f64::from(NODES - 1);
    let factor = 0.5 - 0.5 / others - 0.25 * (others - 1.0) / (others * others);
    let one = |seed| {
        let mut run = lab.begin(seed);
        let before = mass(&run).2;
        let third = run.interval() * 3;
        run.advance(run.now() + third, u64::MAX);
        mass(&run).2 / before
    };
    (1..=2_000).map(one).collect::<Sample>().is(
        "what is left of the potential after three rounds",
        factor.powi(3),
        0.0,
    );
}

/// Proposition 2.2: mass is conserved under every clock. Also checks that every estimate converges to the average.
#[test]
fn mass_is_conserved_and_all_find_the_average() {
    for knobs in [ROUNDS, "latency=0ms", "clock=sweep"] {
        let mut run = Lab::<PushSum>::new(NODES, knobs, &["0s inject 1"]).begin::<NoopObserver>(1);
        let (sum, weight, _) = mass(&run);
        run.advance(run.now() + run.interval() * 60, u64::MAX);
        let (sum_after, weight_after, _) = mass(&run);
        let reading = sum_after - sum;
        assert!((0.0..1_000.0).contains(&(reading + 1.0)) && (weight_after / weight - 1.0).abs() < 1e-12, "{knobs}");
        assert!(run.tally().all_know(), "{knobs}");
        for node in (1..=NODES).map(NodeId::new) {
            let off = run.node(node).estimate() / (sum_after / weight_after) - 1.0;
            assert!(off.abs() < 1e-6, "{knobs}: node {node} is off by {off}");
        }
    }
}
