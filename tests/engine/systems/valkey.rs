//! Valkey 9 against real processes. `docs/validation.md` describes the method.

use super::cluster::{Run, System, assert_close, believes, median};
use crate::sampling::only_rows;
use gossip_workshop::engine::reports::EventId;
use gossip_workshop::protocol::Belief;

const REDIS: System = System("redis");
const THREE_FAILOVERS: [&str; 3] = ["10s failover 4", "18s failover 1", "26s failover 4"];

#[test]
#[ignore = "slow"]
fn failover_takes_within_10_percent_of_the_real_time() {
    for line in only_rows(&[2, 4], include_str!("valkey_failovers.csv").lines().skip(1)) {
        let cells: Vec<_> = line.split(',').collect();
        let timeout: u64 = cells[2].trim_end_matches('s').parse().unwrap();
        let knobs = [("version", cells[0]), ("masters", "3"), ("node-timeout", cells[2])];
        let setup = REDIS.setup(cells[1].parse().unwrap(), 1, &knobs, &["20.37s kill 1"]);
        for (metric, real) in ["fail_first", "takeover"].into_iter().zip(&cells[4..]) {
            assert_close(line, median(&setup, 60, 25 + 2 * timeout, metric), real.parse().unwrap(), 0.1);
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_election_delay_shrinks_in_9_0_and_disappears_in_9_1() {
    for (version, expected) in [("valkey-8.1", 0.5..1.2), ("valkey-9.0", 0.166..0.44), ("valkey-9.1", 0.0..0.05)] {
        let setup = REDIS.setup(6, 1, &[("version", version), ("node-timeout", "5s")], &["5s kill 1"]);
        let delay = median(&setup, 20, 20, "takeover") - median(&setup, 20, 20, "fail_first");
        assert!(expected.contains(&delay), "{version}: {delay} s");
    }
}

#[test]
#[ignore = "slow"]
fn simultaneous_failovers_finish_without_waiting_for_a_second_election() {
    let setup = REDIS.setup(30, 1, &[("version", "valkey-9.1"), ("node-timeout", "2s")], &["5s kill 1-5"]);
    assert!(median(&setup, 10, 30, "recovered") < 5.0);
}

#[test]
#[ignore = "slow"]
fn a_short_ping_interval_starts_the_timeout_sooner() {
    let setup = REDIS.setup(6, 1, &[("version", "valkey-9.1"), ("ping-interval", "1s")], &["5s kill 1"]);
    assert!((15.0..17.0).contains(&median(&setup, 20, 30, "fail_first")));
}

/// A paused master keeps its connections open, so Valkey's reconnect throttle does not apply. The real median was 17.7
/// s.
#[test]
#[ignore = "slow"]
fn a_paused_master_is_detected_sooner_than_a_killed_one() {
    let detected = |fault| {
        let run = |seed| REDIS.run(6, seed, &[("version", "valkey-9.1")], &[fault], 40);
        (1..=30).filter(|seed| !believes(&run(*seed), 6, Belief::Dead).is_empty()).count()
    };
    let [frozen, killed] = ["20s freeze 1", "20s kill 1"].map(detected);
    assert!(frozen > 15 && killed < 8, "within 20 s: {frozen} and {killed} of 30");
}

/// Returns the times, in whole seconds, of the log lines with this `id`.
fn times_of(run: &Run, id: EventId) -> Vec<u32> {
    let reports = run.reports().unwrap();
    let lines = run.log(0, usize::MAX).into_iter().filter(|line| reports.log_details(line).unwrap().id == id);
    lines.map(|line| (line.at_us / 1e6) as u32).collect()
}

/// Valkey pull requests 1305 and 1356 made this change, according to the release notes of 8.1.
#[test]
fn masters_vote_again_within_two_node_timeouts_since_8_1() {
    for version in ["valkey-8.1", "valkey-9.0"] {
        let run = REDIS.run(6, 1, &[("version", version)], &THREE_FAILOVERS, 50);
        assert_eq!(times_of(&run, EventId::Takeover), [10, 18, 26], "{version}");
        assert!(times_of(&run, EventId::FailoverTimedOut).is_empty(), "{version}");
    }
}

/// In real Redis 7.0.15, the replica won with the votes of its first election, and was demoted 0.1 s later for its old
/// epoch. The master logged the timeout.
#[test]
fn a_redis_failover_that_reuses_old_votes_times_out() {
    let run = REDIS.run(6, 1, &[], &THREE_FAILOVERS, 50);
    assert_eq!(times_of(&run, EventId::Takeover), [10, 18, 26]);
    assert_eq!(times_of(&run, EventId::FailoverTimedOut), [31]);
}

/// See Valkey pull request 782. Redis instead waits until four node timeouts after the replica's first election.
#[test]
#[ignore = "slow"]
fn a_valkey_replica_forgets_its_election_when_it_gets_a_new_primary() {
    let commands = ["10s failover 4", "18s failover 1", "25s kill 1"];
    for (version, expected) in [("redis-7.2", 70..72), ("valkey-8.1", 40..55)] {
        let times = times_of(&REDIS.run(6, 1, &[("version", version)], &commands, 80), EventId::Takeover);
        assert!(expected.contains(&times[2]), "{version}: {times:?}");
    }
}

/// Real Redis 7.0.15 and Valkey 9.0.3 behaved this way. The third command comes after masters may vote again, but
/// within four node timeouts of the replica's first election.
#[test]
fn only_valkey_resets_the_election_timer_for_a_manual_failover() {
    let commands = ["10s failover 4", "16s failover 1", "23s failover 4", "32s failover 4"];
    let run = |version| REDIS.run(6, 1, &[("version", version), ("node-timeout", "5s")], &commands, 40);
    assert_eq!(times_of(&run("redis-7.0"), EventId::Takeover), [10, 16, 32]);
    assert_eq!(times_of(&run("redis-7.0"), EventId::FailoverTimedOut), [28, 28]);
    assert_eq!(times_of(&run("valkey-9.0"), EventId::Takeover), [10, 16, 23]);
}

/// See Valkey pull request 1009. Both replicas request votes in one epoch, and in Redis the loser waits for a minute.
#[test]
fn a_replica_whose_epoch_another_has_won_retries_at_once_since_8_1() {
    for (version, takeovers) in [("redis-7.2", 1), ("valkey-8.1", 2)] {
        let run = REDIS.run(6, 1, &[("version", version), ("latency", "200ms")], &["10s failover 4,5 force"], 20);
        assert_eq!(times_of(&run, EventId::Takeover).len(), takeovers, "{version}");
    }
}

/// See Valkey pull request 1191. In real 9.1.0, the replica took over 0.68 and 0.72 s after the restart.
#[test]
#[ignore = "slow"]
fn a_primary_that_restarts_empty_is_replaced_without_a_timeout_since_8_1() {
    let takeovers = |version, seed| {
        let run = REDIS.run(6, seed, &[("version", version)], &["10s kill 1", "11s restart 1 empty"], 40);
        times_of(&run, EventId::Takeover)
    };
    for seed in 1..=5 {
        assert!(takeovers("redis-7.2", seed).is_empty());
        // The model of 8.1 reconnects only at the next ping, within 7.5 s of the kill. A node timeout would end after
        // 25 s.
        assert!(matches!(takeovers("valkey-8.1", seed)[..], [11..=18]), "seed {seed}");
        assert!(matches!(takeovers("valkey-9.0", seed)[..], [11 | 12]), "seed {seed}");
        assert_eq!(takeovers("valkey-9.1", seed), [11], "seed {seed}");
    }
}
