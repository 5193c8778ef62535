//! Changes whose answer is misleading unless a harm, a peak load or a cap is part of it.

use super::{answer, comparison, medians, row};
use serde_json::{Value, json};
use std::process::Command;

/// Without hints, a write with W = N fails if any of its replicas is down. One node of eight holds 3/8 of the keys.
#[test]
fn replicas_that_agree_sooner_because_writes_fail_come_with_those_failures() {
    let answer = answer("--protocol dynamo -n 8 --set w=3 --suggested --change hinted-handoff=false --runs 8");
    let [with_hints, without] = medians(&answer, "failed-requests");
    assert!(with_hints == 0.0 && without >= 3.0 / 8.0, "{with_hints} and {without}");
    assert_eq!(comparison(&answer, "failed-requests")["verdict"], "more");
    assert_eq!(row(&answer, "failed-requests")["is_harm"], true);
}

#[test]
fn a_crash_leaves_enough_nodes_to_raise_false_alarms() {
    let answer = answer("--protocol heartbeat -n 2 --suggested --change loss=70% --runs 8");
    assert_eq!(answer["offer"]["settings"], json!([{ "name": "nodes", "value": "4" }]));
    assert_eq!(comparison(&answer, "believed-dead")["verdict"], "more");
}

/// Redis Cluster's specification: a replica waits for FAIL, which takes the node timeout, and then 500 ms or more.
#[test]
fn a_failover_timeout_is_judged_by_the_outage() {
    let answer = answer("--protocol redis -n 6 --at '3s kill 1' --change node-timeout=500ms --runs 2");
    assert_eq!(answer["measures"][0]["id"], "outage-time");
    let [slow, fast] = medians(&answer, "outage-time");
    assert!((15.5..30.0).contains(&slow) && (1.0..5.0).contains(&fast), "{slow} and {fast}");
}

/// A node that spreads the update sends one message in each round for each unit of fanout.
#[test]
fn a_higher_fanout_raises_the_peak_load_although_the_total_stays() {
    let answer = answer("--preset classroom -n 25 --set fanout=2 --at '0s inject 1' --change fanout=6 --runs 8");
    let [two, six] = medians(&answer, "busiest-node");
    assert!(two > 2.0 && six > 6.0 && six > 1.5 * two, "{two} and {six}");
    assert_eq!(comparison(&answer, "total-messages")["verdict"], "same");
    assert_eq!(row(&answer, "messages")["is_hidden"], true);
}

/// Each of 99 clients polls once a second, and gets a reply. A gossiping node sends one message a second.
#[test]
fn a_central_server_is_charged_with_its_load() {
    let answer = answer("--preset classroom -n 100 --change protocol=central --runs 2");
    let [gossip, server] = medians(&answer, "busiest-node");
    assert!(gossip < 10.0 && server == 2.0 * 99.0, "{gossip} and {server}");
}

/// Under push gossip, the most messages that one node receives in a round grow like ln n / ln ln n (balls into bins).
#[test]
fn a_larger_cluster_is_charged_with_the_load_on_its_busiest_node() {
    let growth = |protocol: &str| {
        let answer = answer(&format!("--preset classroom --protocol {protocol} -n 50 --change nodes=500 --runs 8"));
        let [small, large] = medians(&answer, "busiest-node");
        large / small
    };
    assert!(growth("rumor") < 2.0);
    // Every client polls the server, and the write adds a few messages.
    assert_eq!(growth("central").round(), 10.0);
}

#[test]
fn a_value_above_its_cap_names_the_value_that_takes_effect() {
    let cap = |arguments: &str| answer(&format!("{arguments} --runs 1"))["cap"].clone();
    assert_eq!(cap("--protocol dynamo -n 8 --change w=4"), json!({ "limit": 3.0, "by": "n" }));
    assert_eq!(cap("--protocol dynamo -n 8 --change w=3"), Value::Null);
    assert_eq!(cap("--protocol dynamo -n 8 --set w=4 --change w=2"), json!({ "limit": 3.0, "by": "n" }));
    assert_eq!(cap("--protocol consul -n 8 --change servers=9"), json!({ "limit": 8.0, "by": "nodes" }));
}

#[test]
fn false_alarms_are_measured_for_a_pause_that_ends() {
    let ask = |faults: &str| answer(&format!("--protocol heartbeat {faults} --change nodes=5 --runs 1"));
    assert!(medians(&ask("--at '3s pause 2' --at '11s resume 2'"), "believed-dead").iter().all(|share| *share > 0.0));
    let lasting = ask("--at '3s pause 2'");
    let measures = json!(["detection-time", "messages", "messages-per-node", "bytes", "bytes-per-node"]);
    assert_eq!(lasting["scope"]["measures"], measures);
}

/// Node 6 is a replica, so its fault causes no outage. A failover takes about 20 s.
#[test]
fn only_a_command_during_the_outage_gets_a_warning() {
    for (commands, expected) in [
        (&["3s pause 6", "17s resume 6", "27s kill 1"][..], None),
        (&["3s kill 6", "30s kill 1", "35s restart 1"], Some("35s restart 1")),
        (&["3s kill 1", "40s kill 6"], None),
    ] {
        let mut lab = Command::new(env!("CARGO_BIN_EXE_gossip-lab"));
        lab.args("what-if --protocol redis -n 6 --change node-timeout=14s --runs 1".split(' '));
        let output = lab.args(commands.iter().flat_map(|command| ["--at", command])).output().unwrap();
        assert!(output.status.success());
        let notes = String::from_utf8(output.stderr).unwrap();
        let warning = notes.lines().find_map(|line| line.split_once("” falls within “Time to restore service”"));
        assert_eq!(warning.map(|(start, _)| start.trim_start_matches("note: “")), expected, "{notes}");
    }
}
