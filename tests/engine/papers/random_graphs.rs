//! Infect and die: whoever hears forwards once, at once, to f distinct nodes, and never again.
//!
//! Kermarrec, Massoulié, Ganesh 2003 (*Probabilistic reliable dissemination in large-scale systems*) and Eugster,
//! Guerraoui, Kermarrec, Massoulié 2004 (*From epidemics to distributed computing*): who hears is who can be reached in a
//! random graph. No table of either paper is at hand, so what is held here is the theory, and the reference in 4,000 runs.

use super::lab::{NEWS, ROUNDS, Run, Sample, informed, quiet, rumor};
use crate::sampling::only_rows;
use gossip_workshop::protocol::{Knowledge, NodeId};

/// One turn of f contacts, of which the stop rule counts f sends.
fn reach(nodes: u32, fanout: u32, runs: u32) -> Sample {
    let knobs = format!("{ROUNDS} fanout={fanout} stop=sends k={fanout}");
    rumor(nodes, &knobs).runs(runs, quiet, informed).into_iter().collect()
}

/// The share reached is π = 1 - e^(-fπ): infinitely many nodes, met by 10,000 within 4σ/√R and 0.0003.
#[test]
fn the_share_reached_depends_on_fanout_only() {
    for fanout in only_rows(&[1], [2, 3, 4, 5, 6]) {
        let share = gossip_workshop::theory::laws::final_size(f64::from(fanout));
        reach(10_000, fanout, 30).is(&format!("fanout {fanout}"), share, 0.000_3);
    }
}

/// With fanout 1 the message dies out: it walks until it meets itself, after about √(πn/2) nodes.
#[test]
fn with_fanout_1_the_message_dies_out() {
    assert!(reach(10_000, 1, crate::repetitions(20)).values().all(|share| share < 0.06));
}

/// Everybody is reached with chance e^(-e^-c) at fanout ln n + c, a limit for many nodes that 1,000 meet within 0.02 beside
/// the error of so many coin flips; and as often as in the reference.
#[test]
fn everybody_is_reached_as_often_as_in_a_random_graph() {
    let nodes = 1_000;
    for (fanout, reference) in only_rows(&[1], [(6, 0.090), (7, 0.414), (8, 0.725), (9, 0.889), (10, 0.960)]) {
        let all: Sample = reach(nodes, fanout, 400).values().map(|share| f64::from(u8::from(share == 1.0))).collect();
        let theory = crate::laws::atomic_delivery(f64::from(fanout) - f64::from(nodes).ln());
        all.is(&format!("fanout {fanout} against the limit"), theory, 0.02);
        all.is_published(&format!("fanout {fanout}"), reference, 4_000.0, 0.000_5);
    }
}

/// Under a blind rule, who hears is decided by whom each node would tell, and not by when: the same set in every run of a
/// seed, whatever the clock, the latency or the order of messages. Exact.
#[test]
fn the_clock_does_not_decide_who_hears() {
    let clocks = ["clock=rounds", "clock=sweep", "clock=timers", "clock=poisson latency=exp(2s)"];
    let who = |clock: &str| {
        let hearers = |run: &Run| (1..=300).map(|node| run.knowledge(NodeId::new(node), NEWS)).collect::<Vec<_>>();
        rumor(300, &format!("{clock} stop=coin feedback=false k=2")).runs(20, quiet, hearers)
    };
    let expected = who(clocks[0]);
    assert!(expected.iter().flatten().any(|knowledge| *knowledge == Knowledge::Susceptible));
    for clock in &clocks[1..] {
        assert_eq!(who(clock), expected, "{clock}");
    }
}
