//! The output of `run` and `replay` besides the answer: replies, rejected commands, the closing line and notes.

use super::Lab;

fn replay(lab: &Lab, scenario: &str) -> String {
    lab.write("case.gossip", format!("gossip 6; {scenario}"));
    lab.text("replay case.gossip")
}

#[test]
fn the_closing_line_makes_no_claim_about_a_stores_writes() {
    let lab = Lab::new("closing-line");
    let out = replay(&lab, "protocol dynamo; nodes 6; at 1s put 1 item tea; at 5s take 2 item tea; at 10s get 3");
    assert!(out.contains("ended at 10s: the last command had been given"), "{out}");
    for line in ["run case.gossip", "sweep case.gossip --runs 2"] {
        assert!(lab.text(line).contains("every injected update"), "{line}");
    }
}

#[test]
fn a_consul_server_says_whether_it_leads_or_when_it_heard_from_a_leader() {
    let lab = Lab::new("leader-age");
    for (commands, expected) in [
        ("at 2s kill 4; at 20s ask 1 1", "(from server 1, the leader)"),
        ("at 20s ask 2 1", "(from server 2, last leader contact"),
        ("at 0s ask 2 1", "(from server 2, last leader contact"),
        ("at 1s kill 1-3; at 2s restart 2; at 3s ask 2 1", "(from server 2, no leader contact yet)"),
    ] {
        let out = replay(&lab, &format!("protocol consul; nodes 6; {commands}"));
        assert!(out.contains(expected), "{commands}: {out}");
    }
}

#[test]
fn a_run_waits_for_the_reply_to_a_lookup() {
    let lab = Lab::new("lookup-reply");
    for scenario in ["nodes 6; at 1s ask 5", "nodes 12; set zones 2; at 1s ask 5 1 in 2"] {
        let out = replay(&lab, &format!("protocol consul; {scenario}"));
        assert!(out.contains("Node 5 replies: service 1"), "{out}");
        assert_eq!(lab.json("run case.gossip")["replies"][0]["node"], 5);
    }
}

#[test]
fn run_prints_a_refusal_even_if_other_commands_follow() {
    let lab = Lab::new("refusals");
    for (scenario, refusal) in [
        ("cassandra -n 3 --at '5s decommission 3'", "Node 3 at 5s: "),
        ("redis -n 6 --at '5s failover 1'", "Node 1 at 5s: ERR You should send CLUSTER FAILOVER to a replica"),
        ("riak -n 4 --at '5s commit 2'", "There are no staged changes."),
    ] {
        let out = lab.text(&format!("run {scenario} --at '7s inject 2' --until 9s"));
        assert!(out.contains(refusal), "{out}");
    }
    let many = "run redis -n 10 --at '1s failover 1-5' --until 2s";
    assert!(lab.text(many).contains("and 2 more"));
    assert_eq!(lab.json(many)["replies"].as_array().unwrap().len(), 5);
}

/// To count n nodes, one starts with 1 and the rest with 0, so the average is 1/n.
#[test]
fn a_small_average_keeps_its_digits() {
    let lab = Lab::new("small-average");
    for (nodes, average) in [(250, "0.004"), (6, "0.167"), (2, "0.50")] {
        let text = replay(&lab, &format!("protocol push-sum; nodes {nodes}; at 0s read 2-{nodes} 0; at 0s read 1 1"));
        let (_, rest) = text.split_once("of the average, ").expect(&text);
        assert_eq!(rest.split([' ', '\n']).next().unwrap().trim_end_matches(['.', ',']), average);
    }
}

/// Node i starts with the value i, so the average of ten nodes is 5.5.
#[test]
fn push_sum_gets_no_inject_that_would_change_its_average() {
    let lab = Lab::new("unchanged-average");
    assert!(replay(&lab, "protocol push-sum; nodes 10").contains("average, 5.50"));
    for (line, average) in
        [("run case.gossip", "5.50"), ("run push-sum -n 4", "2.50"), ("run push-sum -n 4 --at '1s read 2 8'", "4.00")]
    {
        let (out, err) = lab.exits(0, line);
        assert!(out.contains(&format!("average, {average}")) && err.is_empty(), "{out}{err}");
    }
    let sweep = lab.json("sweep rumor,push-sum --runs 1");
    assert_eq!([&sweep[0]["commands"][0], &sweep[1]["commands"][0]], ["0ms inject 1", "0ms read 1 1"]);
    assert_eq!(sweep[1]["rounds_to_all"]["count"], 1);
}

/// A real agent discards earlier events by default: see `ReplayOnJoin` and `eventMinTime` in hashicorp/serf.
#[test]
fn serf_says_that_it_replays_earlier_events_to_a_restarted_agent() {
    let lab = Lab::new("serf-replay");
    let run = lab.json("run serf -n 6 --at '1s kill 3' --at '20s inject 1' --at '40s restart 3' --until 41s");
    assert_eq!([run["informed"].as_f64(), run["up"].as_f64()], [Some(1.0), Some(6.0)]);
    assert!(lab.text("list serf").contains("-replay"));
}
