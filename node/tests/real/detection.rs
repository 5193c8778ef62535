//! Checks that real nodes detect a `kill -9` in about the time that the simulation predicts.

use crate::cluster::{Cluster, until};
use gossip_workshop::lab;
use gossip_workshop::lab::Plan;
use gossip_workshop::protocols::swim::Swim;
use gossip_workshop::registry::prepare;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::query::Until;
use std::process::Command;
use std::time::Instant;

const NODES: u16 = 5;
/// SWIM's probe timing, twice as fast as the LAN defaults.
const KNOBS: [(&str, &str); 2] = [("probe-interval", "500ms"), ("probe-timeout", "250ms")];
/// The tolerance in seconds, because a real process handles its timers a little late.
const SLACK: f64 = 0.25;
/// The number of real trials. The test checks their median, because detection time has a long tail, and a stalled
/// machine can delay any one trial.
const TRIALS: usize = 5;

/// Returns the detection time of each of `runs` simulated runs, in seconds.
fn simulated(runs: u32) -> Vec<f64> {
    let knobs = KNOBS.iter().chain(&[("latency", "0ms")]).map(|(name, value)| (name.to_string(), value.to_string()));
    let (nodes, seed) = (NODES.to_string(), "1".to_string());
    let commands = vec!["20s kill 3".to_string()];
    let setup = Setup { protocol: "swim".into(), nodes, seed, knobs: knobs.collect(), commands, ..Setup::default() };
    let (settings, commands) = prepare::<Swim>(&setup).expect("a set-up");
    let plan = Plan { until: Some(Until::Detected), ..Plan::default() };
    let mut took = Vec::new();
    lab::trials::<Swim>(&settings, &commands, plan, &mut (1..=runs), &mut |_, outcome| {
        took.push(outcome.at.seconds() - 20.0)
    })
    .expect("runs");
    took
}

/// Starts a cluster and kills one node. Returns lower and upper bounds on the detection time, in seconds.
fn measured() -> (f64, f64) {
    let flags: Vec<String> =
        KNOBS.iter().flat_map(|(name, value)| ["--set".to_string(), format!("{name}={value}")]).collect();
    let flags: Vec<&str> = ["--protocol", "swim"].into_iter().chain(flags.iter().map(String::as_str)).collect();
    let mut cluster = Cluster::start(NODES, &flags);
    let all_believe = |cluster: &Cluster, what: &str| {
        let believes = |node| cluster.ask(node, "GET", "/state").is_some_and(|state| state["beliefs"]["3"] == what);
        [1, 2, 4, 5].into_iter().all(believes).then_some(())
    };
    until("all know node 3", || all_believe(&cluster, "alive"));
    let before_kill = Instant::now();
    cluster.kill(3);
    let after_kill = Instant::now();
    // Detection falls between the last poll that fails and the first that succeeds, however slow the polls are.
    let mut at_least = 0.0;
    until("all take it for dead", || {
        let asked = after_kill.elapsed().as_secs_f64();
        let verdict = all_believe(&cluster, "dead");
        if verdict.is_none() {
            at_least = asked;
        }
        verdict
    });
    (at_least, before_kill.elapsed().as_secs_f64())
}

fn percentile(times: &[f64], percent: usize) -> f64 {
    let mut sorted = times.to_vec();
    sorted.sort_by(f64::total_cmp);
    sorted[(sorted.len() - 1) * percent / 100]
}

#[test]
#[ignore = "slow"]
fn real_swim_nodes_detect_a_kill_in_the_simulated_time() {
    let (at_least, at_most): (Vec<f64>, Vec<f64>) = (0..TRIALS).map(|_| measured()).unzip();
    let predicted = simulated(1_000);
    let (min, p99) = (percentile(&predicted, 0), percentile(&predicted, 99));
    assert!(
        percentile(&at_most, 50) >= min && percentile(&at_least, 50) < p99 + SLACK,
        "{at_least:.2?} to {at_most:.2?} s; 99% of simulated runs take {min:.2} to {p99:.2} s"
    );
}

#[test]
#[ignore = "slow"]
fn total_loss_at_a_real_node_stops_its_tcp_too() {
    let mut cluster = Cluster::stopped(2, &[]);
    let mut start = |node: u16, loss: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_gossip-node"));
        command.args(["--protocol", "swim", "--id", &node.to_string(), "--set", loss]);
        command.args(["--port", &cluster.port(node).to_string(), "--neighbors", &cluster.port(3 - node).to_string()]);
        command.args(KNOBS.iter().flat_map(|(name, value)| ["--set".to_string(), format!("{name}={value}")]));
        cluster.spawn(node, &mut command);
    };
    start(1, "loss=100%");
    // Node 2 joins through node 1, which thus learns of it. But no ping of node 1 gets out, not even over TCP.
    start(2, "loss=0%");
    until("node 1 takes node 2 for dead", || {
        (cluster.ask(1, "GET", "/state")?["beliefs"]["2"] == "dead").then_some(())
    });
}
