//! `run` and `replay` end with the latest question and its answer.

use super::Lab;

const NO_LEADER: &str = "gossip 8; protocol consul; nodes 4; set latency 0.2ms..1ms
    at 20s kill 2; at 80s kill 1; at 90s restart 2; at 200s inject 4";

/// Autopilot removed server 2, so only manual recovery helps: <https://github.com/hashicorp/consul/issues/15940>.
#[test]
#[ignore = "slow"]
fn consul_without_a_quorum_has_no_leader_and_a_higher_cap_is_not_advised() {
    let lab = Lab::new("no-leader");
    lab.write("case.gossip", NO_LEADER);
    for line in ["run --scenario case.gossip --cap 400s", "replay case.gossip --cap 320s"] {
        let (out, err) = lab.exits(0, line);
        assert!(out.contains("There is no leader") && !format!("{out}{err}").contains("--cap"), "{line}\n{err}");
    }
    let (_, err) = lab.exits(0, "run --scenario case.gossip --cap 85s");
    assert!(err.contains("--cap"), "commands were still to come");
}

#[test]
fn a_write_that_waits_at_a_paused_node_is_no_success() {
    let lab = Lab::new("paused-writer");
    lab.write("case.gossip", "gossip 6; protocol rumor; nodes 6; at 1s freeze 1; at 2s inject 1");
    assert!(lab.text("run --scenario case.gossip").contains("no update had been written"));
}

#[test]
fn replay_logs_an_election_and_the_answer_to_ask() {
    let lab = Lab::new("consul-log");
    lab.write("ask.gossip", "gossip 8; protocol consul; nodes 5; at 5s ask 5 1");
    // Three services are assigned round-robin.
    assert!(
        lab.text("replay ask.gossip --until 8s").contains("Node 5 replies: service 1 in datacenter 1: on nodes 1, 4")
    );
    lab.write("kill.gossip", "gossip 8; protocol consul; nodes 5; at 5s kill 1");
    assert!(lab.text("replay kill.gossip --until 60s").contains("is elected leader with 2 of 3 votes"));
}

/// A replica that has not synced since its restart may not take over: <https://github.com/redis/redis/issues/13234>.
#[test]
#[ignore = "slow"]
fn redis_says_that_it_never_recovered() {
    let lab = Lab::new("redis-outage");
    lab.write("case.gossip", "gossip 8; protocol redis; nodes 6; at 20s kill 1,4; at 25s restart 4");
    let table = lab.text("run --scenario case.gossip");
    assert!(table.contains("0 of 3 shards are served") && table.contains("never recovered"), "{table}");
    assert_eq!(lab.json("run --scenario case.gossip")["question"]["reason"], "replica-not-synced");
}

#[test]
fn a_split_cluster_says_so() {
    let (out, err) = Lab::new("split").exits(0, "run --protocol anti-entropy --at '0s partition 1,2 | 3,4' --cap 60s");
    assert!(out.contains("still split") && !err.contains("--cap"), "{out}{err}");
}

#[test]
fn the_time_in_the_answer_matches_the_metric() {
    let lab = Lab::new("stopwatch");
    for (line, metric) in [
        ("run --nodes 200", "rounds_to_all"),
        ("run --protocol swim --nodes 6 --at '10s kill 3'", "detect_all"),
        ("run --protocol redis --nodes 6 --at '10s kill 1'", "recovered"),
    ] {
        let run = lab.json(line);
        assert!((run["question"]["seconds"].as_f64().unwrap() - run[metric].as_f64().unwrap()).abs() < 1e-7, "{run}");
    }
}

#[test]
fn the_question_is_followed_beyond_the_end_of_the_metrics() {
    let lab = Lab::new("followed");
    lab.write("write.gossip", "gossip 6; protocol dynamo; nodes 6; at 10s put 1 item tea");
    let [followed, stopped] = ["", "--until 10s"].map(|flag| lab.json(&format!("run --scenario write.gossip {flag}")));
    assert_eq!([&followed["question"]["client"], &stopped["question"]["client"]], ["acknowledged", "waiting"]);
    assert_eq!(followed["digest"], stopped["digest"]);
    assert!(lab.exits(0, "run --scenario write.gossip").1.contains("gossip-lab replay"));

    lab.write("election.gossip", "gossip 6; protocol consul; nodes 6; at 1s kill 1");
    let log = lab.text("replay election.gossip");
    assert!(log.contains("is elected leader") && log.contains("2 of 2 servers have a leader"), "{log}");
    assert_eq!(log.lines().last(), lab.text("replay election.gossip --until detected").lines().last());
}

#[test]
fn the_fast_path_gives_the_answer_of_a_replay() {
    let lab = Lab::new("fast-answer");
    lab.write("plain.gossip", "gossip 6; protocol rumor; nodes 300; at 0s inject 1");
    for flag in ["", "--until 4s"] {
        let log = lab.text(&format!("replay plain.gossip {flag}")).replace("\n  ", " ");
        let run = lab.json(&format!("run --scenario plain.gossip {flag}"));
        assert!(log.contains(run["question"]["text"].as_str().unwrap()), "{run}\n{log}");
    }
}

#[test]
fn the_log_has_a_message_before_its_effects() {
    let lab = Lab::new("log-order");
    lab.write("pair.gossip", "gossip 6; protocol rumor; nodes 2; at 0s inject 1");
    let log = lab.text("replay pair.gossip");
    assert!(log.find("delivered a new update").unwrap() < log.find("Node 2 received").unwrap(), "{log}");
}

#[test]
fn replay_continues_while_any_client_is_waiting() {
    let lab = Lab::new("clients");
    lab.write("reads.gossip", "gossip 6; protocol dynamo; nodes 6; at 1s freeze 3; at 2s get 1-3");
    assert!(lab.text("replay reads.gossip").contains("follows the question"));
}

#[test]
fn an_acknowledged_but_overwritten_write_is_reported() {
    let run = Lab::new("overwritten")
        .json("run --protocol cassandra --nodes 3 --at '0s clock 3 +3600s' --at '1s put 3' --at '2s put 1'");
    assert_eq!([&run["question"]["reason"], &run["question"]["client"]], ["overwritten", "acknowledged"]);
}

#[test]
#[ignore = "slow"]
fn a_sweep_of_answers_has_the_median_of_its_runs_and_counts_those_that_are_stuck() {
    let lab = Lab::new("sweep-answers");
    let last_cells = |scenario: &str| {
        let text = lab.text(&format!("sweep {scenario} --runs 3 --answers"));
        let cells = Vec::from_iter(text.lines().nth(1).unwrap().split_whitespace().map(String::from));
        cells[cells.len() - 6..].to_vec()
    };
    let heal = "serf -n 6 --at '10s isolate 1-3' --at '70s heal'";
    let time = |seed| lab.json(&format!("run {heal} --seed {seed}"))["question"]["seconds"].as_f64().unwrap();
    let mut times = [1, 2, 3].map(time);
    times.sort_by(f64::total_cmp);
    assert!((last_cells(heal)[1].parse::<f64>().unwrap() / times[1] - 1.0).abs() < 1e-3);
    assert_eq!(last_cells("-n 6 --at '0s isolate 3' --cap 60s"), ["0", "–", "–", "0", "3", "0"]);
    let mixed = lab.text("sweep redis -n 6 --at '1s kill random' --runs 10 --answers");
    let rows = mixed.split("In the first run").next().unwrap();
    assert!(rows.contains(" dead ") && rows.contains(" service "), "{mixed}");
}

#[test]
fn a_run_of_push_sum_gives_the_error_of_its_estimates() {
    let lab = Lab::new("estimate-error");
    let error = |commands| lab.json(&format!("run push-sum -n 10 {commands}"))["estimate_error"].as_f64().unwrap();
    assert!(error("") <= 0.01 && error("--at '1s crash 3'") > 0.01);
}

#[test]
#[ignore = "slow"]
fn an_answer_says_only_what_is_true() {
    let lab = Lab::new("true-answers");
    for (scenario, expected, wrong) in [
        ("rumor; nodes 6; at 1s freeze 4; at 2s inject 1; at 20s thaw 4", "took effect at once", "already true"),
        (
            "swim; nodes 6; at 1s partition 1-3 | 4-6; at 30s leave 3",
            "2 of 5 know of the leave; nodes 4, 5 and 6 consider it dead",
            "5 of 5 nodes know",
        ),
        ("redis; nodes 6; at 10s kill 1,2; at 240s restart 2", "lost its master too long ago", "no running node"),
        ("redis; nodes 6; at 10s kill 2,3; at 300s restart 2", "lost its master too long ago", "no running node"),
        ("redis; nodes 6; set no-failover true; at 10s kill 1", "failover is turned off", "no running node"),
        ("consul; nodes 12; set zones 2; at 2s kill 1,2", "no leader in datacenter 1,", "There is no leader,"),
        ("consul; nodes 12; set zones 2; at 2s kill 7,8", "no leader in datacenter 2,", "There is no leader,"),
    ] {
        lab.write("case.gossip", format!("gossip 6; protocol {scenario}"));
        let report = lab.json("run --scenario case.gossip");
        let text = report["question"]["text"].as_str().unwrap();
        assert!(text.contains(expected) && !text.contains(wrong), "{scenario}: {text}");
    }
}

#[test]
fn a_crashed_node_without_a_live_neighbor_has_no_detection_time() {
    let lab = Lab::new("unwatched-crash");
    for (topology, nodes, is_detected) in
        [("star", "1,3", false), ("line", "1,2", false), ("line", "7,8", false), ("line", "4,5", true)]
    {
        lab.write(
            "case.gossip",
            format!("gossip 6; protocol heartbeat; nodes 8; topology {topology}; at 5s kill {nodes}"),
        );
        let report = lab.json("run --scenario case.gossip --until 100s");
        assert_eq!(report["detect_all"].is_number(), is_detected, "{topology} {nodes}");
    }
}

/// Push-sum's error shrinks by a constant factor per round, whatever the average (Kempe, Dobra and Gehrke 2003).
#[test]
fn push_sum_converges_as_fast_around_zero_as_elsewhere() {
    let lab = Lab::new("average-zero");
    let rounds =
        |value: i32| lab.json(&format!("run push-sum -n 4 --at '0s read 1 {value}'"))["rounds_to_all"].as_f64();
    // The averages are 0 and 1.
    let (at_zero, at_one) = (rounds(-9).unwrap(), rounds(-5).unwrap());
    assert!(at_zero < 1.5 * at_one, "{at_zero} against {at_one}");
}

/// Counting nodes gives one of them the reading 1, and all others 0 (Kempe, Dobra and Gehrke 2003). Push-sum is linear,
/// so a larger reading only scales the estimates.
#[test]
fn push_sum_counts_nodes_to_as_many_digits_as_it_averages() {
    let lab = Lab::new("average-small");
    let rounds = |value: u32| {
        let run = format!("run push-sum -n 200 --at '0s read 1-200 0' --at '200s read 1 {value}'");
        lab.json(&run)["rounds_to_all"].as_f64().unwrap()
    };
    let (small, large) = (rounds(1), rounds(1_000_000));
    assert!(small > 0.9 * large, "{small} against {large}");
}
