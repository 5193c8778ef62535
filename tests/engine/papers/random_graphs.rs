//! The infect-and-die model: a newly informed node forwards the update once, to f distinct nodes, and then stops.
//!
//! Kermarrec, Massoulié, Ganesh 2003 (*Probabilistic reliable dissemination in large-scale systems*) and Eugster,
//! Guerraoui, Kermarrec, Massoulié 2004 (*From epidemics to distributed computing*) show that the informed nodes are
//! those reachable in a random graph. Their tables were not available, so these tests compare with the theory and with
//! 4,000 runs of a reference program.

use super::lab::{NEWS, ROUNDS, Run, Sample, informed, quiet, rumor};
use crate::sampling::only_rows;
use gossip_workshop::protocol::{Knowledge, NodeId};

/// Returns the fraction of nodes reached in each run, when every informed node sends to `fanout` peers once.
fn reach(nodes: u32, fanout: u32, runs: u32) -> Sample {
    let knobs = format!("{ROUNDS} fanout={fanout} stop=sends k={fanout}");
    rumor(nodes, &knobs).runs(runs, quiet, informed).into_iter().collect()
}

/// For infinitely many nodes, the fraction reached solves π = 1 - e^(-fπ). 10,000 nodes match that within 4σ/√R +
/// 0.0003.
#[test]
#[ignore = "slow"]
fn the_share_reached_depends_on_fanout_only() {
    for fanout in only_rows(&[1], [2, 3, 4, 5, 6]) {
        let share = gossip_workshop::lab::theory::laws::final_size(f64::from(fanout));
        reach(10_000, fanout, 30).is(&format!("fanout {fanout}"), share, 0.000_3);
    }
}

/// With fanout 1, the message travels along one chain until it hits an informed node, after about √(πn/2) nodes.
#[test]
#[ignore = "slow"]
fn with_fanout_1_the_message_dies_out() {
    assert!(reach(10_000, 1, crate::repetitions(20)).values().all(|share| share < 0.06));
}

/// At fanout ln n + c, all nodes are reached with probability e^(-e^-c) in the limit of large n. 1,000 nodes match that
/// within 0.02 plus sampling error. Also compares with the reference program.
#[test]
#[ignore = "slow"]
fn everybody_is_reached_as_often_as_in_a_random_graph() {
    let nodes = 1_000;
    for (fanout, reference) in only_rows(&[1], [(6, 0.090), (7, 0.414), (8, 0.725), (9, 0.889), (10, 0.960)]) {
        let all: Sample = reach(nodes, fanout, 400).values().map(|share| f64::from(u8::from(share == 1.0))).collect();
        let theory = crate::laws::atomic_delivery(f64::from(fanout) - f64::from(nodes).ln());
        all.is(&format!("fanout {fanout} against the limit"), theory, 0.02);
        all.is_published(&format!("fanout {fanout}"), reference, 4_000.0, 0.000_5);
    }
}

/// Under a blind stop rule, the informed set depends only on each node's choice of peers. For a given seed, it is
/// therefore the same under any clock, latency or message order.
#[test]
#[ignore = "slow"]
fn the_informed_set_does_not_depend_on_the_clock() {
    let clocks = ["clock=rounds", "clock=sweep", "clock=timers", "clock=poisson latency=exp(2s)"];
    let who = |clock: &str| {
        let knowledge_by_node =
            |run: &Run| (1..=300).map(|node| run.knowledge(NodeId::new(node), NEWS)).collect::<Vec<_>>();
        rumor(300, &format!("{clock} stop=coin feedback=false k=2")).runs(20, quiet, knowledge_by_node)
    };
    let expected = who(clocks[0]);
    assert!(expected.iter().flatten().any(|knowledge| *knowledge == Knowledge::Susceptible));
    for clock in &clocks[1..] {
        assert_eq!(who(clock), expected, "{clock}");
    }
}
