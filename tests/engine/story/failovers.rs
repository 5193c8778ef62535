//! A failover or an election is the result of the command that led to it, and of no other.

use super::cases::{lines_of, output, replay_until};

const REDIS: &str = "protocol redis; nodes 6";

/// Real Redis 7.0.15 refused 5 of 5 times, 2 to 4 s after the kill, long before the master was marked FAIL.
#[test]
fn a_replica_without_a_link_to_its_master_refuses_a_plain_failover() {
    for (victims, time) in [("1", "3s"), ("1", "4.03s"), ("1", "4.97s"), ("1-3", "3s")] {
        let lines = replay_until("6s", &format!("{REDIS}; at 1s kill {victims}; at {time} failover 4"));
        let refusal = "refused with “ERR Master is down or failed, please use CLUSTER FAILOVER FORCE”";
        assert!(lines[1].ends_with(refusal), "{lines:?}");
    }
}

#[test]
fn a_failover_that_timed_out_gets_no_credit_for_the_later_election() {
    let scenario = format!("{REDIS}; at 1s freeze 1; at 3s failover 4");
    assert_eq!(replay_until("10s", &scenario)[1], "Told node 4 to fail over: the failover timed out");
    let text = output(&["run", "--until", "30s"], &scenario);
    assert!(text.contains("The manual failover timed out") && !text.contains("That took"), "{text}");
    let lines = lines_of(&text);
    assert!(lines[1].contains("node 4 replaced node 1") && lines[2].ends_with("timed out"), "{lines:?}");
}

#[test]
fn the_failover_that_worked_has_the_result() {
    for (command, words) in [
        ("failover 4 force", "force a failover"),
        ("failover 4 takeover", "take over without a vote"),
        ("takeover 4", "take over without a vote"),
    ] {
        let lines = replay_until("30s", &format!("{REDIS}; at 1s freeze 1; at 3s failover 4; at 5s {command}"));
        assert!(lines[2].starts_with(&format!("Told node 4 to {words}: node 4 replaced node 1")), "{lines:?}");
        assert_eq!(lines[1], "Told node 4 to fail over");
    }
}

#[test]
fn a_failover_that_an_election_or_a_crash_cuts_short_has_no_result() {
    for script in ["at 18s failover 4", "at 3s failover 4; at 4s kill 4; at 5s thaw 1"] {
        let lines = replay_until("30s", &format!("{REDIS}; at 1s freeze 1; {script}"));
        assert_eq!(lines[1], "Told node 4 to fail over", "{lines:?}");
    }
}

/// The cluster is that of Redis's issue 6424: three masters, two of them without slots.
#[test]
fn only_masters_with_slots_vote() {
    let cluster = "protocol redis; nodes 2; set masters 1; set node-timeout 2s; at 1s add-node; at 2s add-node";
    let lines = replay_until("20s", &format!("{cluster}; at 10s kill 1"));
    assert!(lines[2].contains("only masters with slots can vote"), "{lines:?}");
}

#[test]
fn a_takeover_is_timed_from_the_kill_of_its_own_master() {
    let text = output(&["replay", "--until", "20s"], &format!("{REDIS}; seed 17; at 1s kill 2; at 17s kill 4"));
    let logged = text.lines().find(|line| line.contains("Node 5 takes over")).unwrap();
    let at: f64 = logged.split_whitespace().next().unwrap().trim_end_matches('s').parse().unwrap();
    assert!(text.contains(&format!("node 5 replaced node 2 after {:.3} s", at - 1.0)), "{text}");
    assert!(text.contains("counted from the fault at 1s"), "{text}");
}

#[test]
fn restarting_a_lost_leader_does_not_end_its_outage() {
    let lines =
        replay_until("30s", "protocol consul; nodes 6; seed 34; at 1s kill 1; at 10s restart 1; at 14s pause 1");
    assert!(lines[0].starts_with("Killed node 1 (the leader): node 3 was elected after 13."), "{lines:?}");
    assert_eq!(lines[1..3], ["Restarted node 1", "Paused node 1"]);
}

#[test]
fn a_manual_failover_does_not_wait_for_another_shard() {
    let scenario = "protocol redis; nodes 10; seed 42; at 1s kill 5; at 15s failover 8; at 21s failover 3";
    let lines = replay_until("40s", scenario);
    assert!(lines[1].contains("node 8 replaced node 3 after 0.1") && !lines[1].contains("timed out"), "{lines:?}");
    // Node 5 restarts only 2 s after its promotion.
    let lines = replay_until("20s", &format!("{REDIS}; at 1s rolling 4-6 1 2s 80ms; at 1s failover 5 force"));
    assert!(lines[1].ends_with("3 of 3 shards were served after #"), "{lines:?}");
}

/// Real Consul 1.7.3 lost its leader with a gap of 2 s, and kept it with 40 s, as in Consul's issue 21701.
#[test]
fn a_leave_that_costs_the_quorum_says_so() {
    for (script, is_lost) in [
        ("at 5s kill 2; at 7s leave 3", true),
        ("at 5s leave 3; at 5s kill 2", true),
        ("at 5s kill 2; at 45s leave 3", false),
    ] {
        let text = output(&["run", "--until", "120s"], &format!("protocol consul; nodes 3; at 0s inject 1; {script}"));
        let tells_loss = |line: &String| line.contains("leave") && line.contains("too few voters are left");
        assert_eq!(lines_of(&text).iter().any(tells_loss), is_lost, "{text}");
        assert_eq!(text.contains("has left"), !is_lost, "{text}");
    }
}

/// In real Redis 7.0.15 with `appendonly yes`, the restarted replica stayed a replica, and served its key after FORCE.
#[test]
fn a_restarted_replica_is_not_said_to_lack_its_data() {
    let lines = replay_until("90s", &format!("{REDIS}; at 1s kill 1,4; at 30s restart 4; at 70s failover 4 force"));
    assert!(lines[0].ends_with("no running node has the data of one shard"), "{lines:?}");
    assert!(lines[1].contains("has not reached its master since it started"), "{lines:?}");
    assert!(lines[2].contains("3 of 3 shards were served"), "{lines:?}");
}

#[test]
fn a_fault_or_a_takeover_keeps_the_election_that_it_leads_to() {
    let lines = replay_until("30s", &format!("{REDIS}; at 1s isolate 1; at 15s cut 5 > 6"));
    assert!(lines[0].contains("node 4 replaced node 1"), "{lines:?}");
    // The new master gives the other replica its majority.
    let lines = replay_until("45s", &format!("{REDIS}; at 1s kill 1,2; at 30s takeover 4"));
    assert!(lines[1].contains("node 5 replaced node 2") && lines[1].contains("3 of 3 shards"), "{lines:?}");
}
