//! A manual failover's line names its kind, and gives the result of that command alone.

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
