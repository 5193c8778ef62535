//! Scenarios in which `what-if` must give the answer that an operator of the system would expect.

use super::{answer, comparison, row};
use serde_json::{Value, json};

fn case(name: &str, change: &str) -> Value {
    answer(&format!("--scenario {name}.gossip --change {change}"))
}

#[track_caller]
fn assert_verdicts(answer: &Value, expected: &[(&str, &str)]) {
    for (measure, verdict) in expected {
        assert_eq!(comparison(answer, measure)["verdict"], *verdict, "{measure}: {}", comparison(answer, measure));
    }
}

#[test]
#[ignore = "slow"]
fn one_replica_fails_more_requests_than_three_when_a_node_crashes() {
    for name in ["offer-one-copy-wins", "textbook-replicas"] {
        let answer = case(name, "replication-factor=1");
        assert_verdicts(&answer, &[("failed-requests", "more"), ("messages", "less")]);
        assert_eq!(comparison(&answer, "failed-requests")["before"]["value"], 0.0);
    }
    assert_verdicts(&case("textbook-replicas", "consistency=all"), &[("failed-requests", "more")]);
}

#[test]
#[ignore = "slow"]
fn riak_is_not_credited_with_overlapping_quorums() {
    let offered = case("offer-riak-overlap", "r=3");
    assert_ne!(comparison(&offered, "stale-reads")["reason"], "quorums-overlap");
    let healthy = answer("--protocol riak --nodes 6 --set loss=1% --change r=3 --runs 8");
    assert_eq!(comparison(&healthy, "stale-reads")["reason"], "sloppy-quorum");
    // Both halves have enough fallbacks for any quorum.
    let split = case("textbook-riak-sloppy", "r=3 --runs 8");
    assert!(comparison(&split, "stale-reads")["after"]["value"].as_f64().unwrap() > 0.5);
    assert_eq!(comparison(&split, "failed-requests")["after"]["value"], 0.0);
}

/// Riak's defaults are N = 3 and R = W = 2.
#[test]
#[ignore = "slow"]
fn a_larger_riak_quorum_helps_only_if_the_smaller_one_does_not_overlap() {
    for change in ["w=3", "r=3"] {
        let answer = answer(&format!("--protocol riak --nodes 6 --change {change} --runs 8"));
        assert_verdicts(&answer, &[("stale-reads", "same"), ("request-latency", "more")]);
        assert_eq!(row(&answer, "stale-reads")["reason"], "already-overlap");
        assert_eq!(answer["offer"]["shows"], "request-latency");
    }
    let disjoint = answer("--protocol riak --nodes 6 --set r=1 --change w=3 --runs 20");
    assert_verdicts(&disjoint, &[("stale-reads", "less")]);
    assert_eq!(row(&disjoint, "stale-reads")["reason"], Value::Null);
    assert_eq!(disjoint["offer"]["shows"], "stale-reads");
}

/// `riak_core_apl.erl` puts several fallback vnodes on one node.
#[test]
#[ignore = "slow"]
fn riak_fails_no_request_because_a_side_has_fewer_nodes_than_w() {
    for commands in ["", "--at '1s partition 1-2 | 3-6' --at '90s put all' --at '95s get all'"] {
        let answer = case("riak-w3-false-cost", &format!("w=3 --runs 8 {commands}"));
        assert_eq!(comparison(&answer, "failed-requests")["after"]["value"], 0.0);
    }
}

#[test]
#[ignore = "slow"]
fn strict_quorums_overlap_unless_a_disk_or_a_clock_fails() {
    let reason = |extra: &str| {
        let answer = case("textbook-replicas", &format!("consistency=all --runs 8 {extra}"));
        comparison(&answer, "stale-reads")["reason"].clone()
    };
    assert_eq!(reason(""), "quorums-overlap");
    assert_eq!(reason("--at '60s restart 1 empty'"), Value::Null);
    assert_eq!(reason("--at '60s clock 2 +5s'"), Value::Null);
}

#[test]
#[ignore = "slow"]
fn turning_suspicion_off_speeds_up_detection_but_adds_false_positives() {
    let answer = case("offer-suspicion-looks-free", "suspicion=false");
    assert_eq!(answer["offer"]["schedule"], "loss-crash");
    assert_verdicts(&answer, &[("detection-time", "less"), ("false-alarms", "more")]);
    assert_eq!(answer["suggestion"], Value::Null);
}

#[test]
#[ignore = "slow"]
fn a_fault_schedule_is_suggested_if_the_run_hides_a_cost() {
    let own = case("offer-suspicion-looks-free", "suspicion=false --at '3s kill 4'");
    assert_verdicts(&own, &[("detection-time", "less"), ("false-alarms", "same")]);
    assert_eq!(
        (&own["suggestion"]["schedule"], &own["suggestion"]["shows"]),
        (&json!("loss-crash"), &json!("false-alarms"))
    );
    let suggested = case("offer-suspicion-looks-free", "suspicion=false --at '3s kill 4' --suggested");
    assert_eq!(suggested["measures"], case("offer-suspicion-looks-free", "suspicion=false")["measures"]);
}

#[test]
#[ignore = "slow"]
fn smaller_quorums_are_faster_and_miss_writes() {
    let expected = [("stale-reads", "more"), ("request-latency", "less")];
    assert_verdicts(&case("textbook-consistency", "consistency=one"), &expected);
    assert_verdicts(&case("textbook-dynamo-quorums", "r=1"), &expected);
}

#[test]
#[ignore = "slow"]
fn an_isolated_master_is_an_outage_without_a_crash() {
    let answer = case("what-if-partition-needs-kill", "replicas=0");
    assert_eq!(answer["after"]["commands"], json!(["3s isolate 1"]));
    let outage = comparison(&answer, "outage-time");
    assert_eq!((&outage["before"]["from"], &outage["after"]["kind"]), (&json!(3_000_000), &json!("never")));
    // A failover cannot begin before the node timeout of 15 s.
    assert!((15.0..30.0).contains(&outage["before"]["value"].as_f64().unwrap()), "{outage}");
}

#[test]
#[ignore = "slow"]
fn a_partition_or_a_pause_is_detected_like_a_crash() {
    for fault in ["isolate 2", "freeze 2", "partition 2 | 1,3-4"] {
        let answer = answer(&format!("--protocol heartbeat --at '3s {fault}' --change timeout=10s"));
        assert_eq!(answer["offer"], Value::Null);
        let detection = comparison(&answer, "detection-time");
        for (side, timeout) in [("before", 5.0), ("after", 10.0)] {
            assert!((detection[side]["value"].as_f64().unwrap() - timeout).abs() < 2.0, "{fault}: {detection}");
        }
    }
    let brief = answer("--protocol heartbeat --at '3s freeze 2' --at '4s thaw 2' --change timeout=10s");
    assert_eq!(comparison(&brief, "detection-time")["reason"], "fault-ended");
}

#[test]
fn a_node_that_restarts_unnoticed_does_not_hide_another_crash() {
    let detection = |restarted: &str| {
        let commands = format!("--at '3s kill 1,2' --at '4s restart {restarted}'");
        comparison(&answer(&format!("--protocol heartbeat {commands} --change timeout=10s")), "detection-time").clone()
    };
    assert_eq!(detection("1")["verdict"], "more");
    assert_eq!(detection("1,2")["reason"], "restarted");
}

#[test]
#[ignore = "slow"]
fn more_unfinished_runs_count_as_a_difference() {
    for (name, change, measure) in [
        ("what-if-unfinished-runs", "loss=2%", "spread-time"),
        ("what-if-infinite-sums", "loss=40%", "spread-time"),
        ("what-if-redis-never-recovers", "masters=2", "outage-time"),
    ] {
        let answer = case(name, &format!("{change} --runs 100"));
        let comparison = comparison(&answer, measure);
        assert_eq!((&comparison["verdict"], &comparison["basis"]), (&json!("more"), &json!("finished")), "{name}");
    }
}

#[test]
fn a_spread_is_measured_when_a_rolling_restart_outlasts_the_last_command() {
    let answer = case("rolling-outlasts-commands", "fanout=2");
    let spread = &answer["measures"][0]["comparison"];
    for side in ["before", "after"] {
        assert!(spread[side]["value"].as_f64().is_some_and(|seconds| seconds > 0.0), "{spread}");
    }
}
