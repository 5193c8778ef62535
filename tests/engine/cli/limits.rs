//! Reaches each limit of the simulator, and checks that the user is told.

use super::Lab;
use gossip_workshop::protocol::Limit;
use serde_json::Value;

/// Runs scenario statements, expects a note on the limit, and returns the metrics.
#[track_caller]
fn reach(limit: Limit, statements: &str, until: &str) -> Value {
    let lab = Lab::new(&format!("limit-{limit:?}"));
    lab.write("run.gossip", format!("gossip 6; seed 1; {statements}"));
    let (out, err) = lab.exits(0, &format!("run --scenario run.gossip --until {until} --json"));
    assert!(err.contains(limit.effect()), "{statements}\n{err}");
    serde_json::from_str(&out).unwrap()
}

/// Erlang drops a silent connection after 45 s at the earliest.
#[test]
#[ignore = "slow"]
fn a_full_tcp_queue_causes_no_false_positive_in_a_short_partition() {
    let statements = "protocol riak; nodes 200; at 20s partition 1-100 | 101-200; at 35s heal";
    let metrics = reach(Limit::TcpQueue, statements, "120s");
    assert_eq!(metrics["false_verdicts"], 0);
    assert_eq!(metrics["limits_reached"], 1);
}

#[test]
#[ignore = "slow"]
fn redis_names_its_limits() {
    let cluster = "protocol redis; nodes 70; set node-timeout 1s";
    reach(Limit::LostPeers, &format!("{cluster}; at 0s kill 1-21"), "3s");
    reach(Limit::LostPeers, &format!("{cluster}; at 0s partition 1-33 | 34-70"), "4s");
    reach(Limit::Clock, "protocol redis; nodes 6; at 1s clock 1 +1000h", "5s");
}

#[test]
#[ignore = "slow"]
fn swim_names_its_limits() {
    let slow = "set probe-interval 48h; set gossip-interval 48h; set push-pull-interval 48h; set suspicion-mult 1000";
    reach(Limit::SuspicionTimeout, &format!("protocol swim; nodes 3; {slow}; at 1s kill 2"), "300h");
    // Every ack is too late, and every suspicion is refuted.
    let late = "set latency 600ms; set health false; set suspicion-mult 20";
    reach(Limit::Incarnation, &format!("protocol swim; nodes 2; {late}"), "12h");
}

#[test]
#[ignore = "slow"]
fn every_command_that_measures_says_when_a_limit_is_reached_and_only_then() {
    let lab = Lab::new("limit-commands");
    for (nodes, is_reached) in [(33, false), (34, true)] {
        let commands = "at 0s kill 2; at 1ms restart 2; at 1s inject 1";
        lab.write("run.gossip", format!("gossip 6; protocol swim; nodes {nodes}; seed 1; set latency 1ms; {commands}"));
        for line in [
            "run --scenario run.gossip --until 2s",
            "replay run.gossip --until 2s",
            &format!("sweep --scenario run.gossip --until 2s --runs 2 --each {nodes}.csv"),
            &format!("summarize {nodes}.csv"),
            "what-if --scenario run.gossip --change loss=1% --runs 1",
        ] {
            let (_, err) = lab.exits(0, line);
            assert_eq!(err.contains("limit of the simulator"), is_reached, "{nodes} nodes: {line}\n{err}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_search_for_a_failure_names_the_limits_that_it_reached() {
    let lab = Lab::new("limit-search");
    let slow = "--set probe-interval=48h --set gossip-interval=48h --set push-pull-interval=48h";
    for (multiplier, is_reached) in [(4, false), (1000, true)] {
        let line = format!("find-failure swim -n 3 --faults crash --runs 3 {slow} --set suspicion-mult={multiplier}");
        let (_, err) = lab.exits(0, &line);
        assert_eq!(err.contains(Limit::SuspicionTimeout.effect()), is_reached, "{err}");
    }
}

#[test]
#[ignore = "slow"]
fn a_sweep_advises_a_higher_time_limit_only_where_it_can_help() {
    let lab = Lab::new("limit-cap");
    for (arguments, can_help) in [("--set loss=100%", false), ("--at '0s isolate 3'", false), ("--cap 1s", true)] {
        let (out, err) = lab.exits(0, &format!("sweep -n 8 --runs 3 {arguments}"));
        assert_eq!([out.contains("--cap"), err.contains("--cap")], [can_help; 2], "{arguments}: {err}");
    }
}
