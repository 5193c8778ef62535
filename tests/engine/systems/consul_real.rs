//! Consul's catalog against five real agents of Consul 1.7.3. `docs/validation.md` describes the method.

use super::cluster::{Run, System, advance, assert_close, believes, facts, on_loopback};
use gossip_workshop::protocol::Belief;
use gossip_workshop::time::Instant;

const CONSUL: System = System("consul");

fn is_registered(run: &Run) -> bool {
    facts(run, 5, "Service")[4].2.ends_with(": in the catalog")
}

/// Returns the median time from second `start` until node 5's service is in the catalog.
fn time_to_register(commands: &[&str], start: u64) -> f64 {
    let tenths = |seed| {
        let mut run = CONSUL.run(5, seed, &on_loopback(""), commands, start);
        let is_done = |tenths: &u64| {
            run.advance(Instant::from_micros(100_000 * (10 * start + tenths)), u64::MAX);
            is_registered(&run)
        };
        (1..600).find(is_done).unwrap_or_else(|| panic!("seed {seed}: not registered within a minute"))
    };
    let mut all: Vec<_> = (1..=60).map(tenths).collect();
    all.sort_unstable();
    println!("from {} to {} tenths of a second", all[0], all[59]);
    all[30] as f64 / 10.0
}

#[test]
#[ignore = "slow"]
fn a_lookup_that_finds_a_dead_server_is_retried_on_another() {
    for seed in 1..=30 {
        let commands = ["9.5s kill 1,6", "10.5s ask 5 2", "10s ask 4 1 in 2"];
        let answers = facts(&CONSUL.run(10, seed, &on_loopback("zones=2"), &commands, 11), 5, "Last answer");
        assert_eq!(answers.iter().filter(|(.., answer)| answer.contains("on nodes")).count(), 2, "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn a_registration_waits_for_the_election_after_a_leader_crash() {
    assert_close("leader crash", time_to_register(&["40s kill 1", "41s inject 5"], 41), 16.1, 0.15);
}

/// Six real runs are too few to estimate a median, so the simulated median only has to lie within their range.
#[test]
#[ignore = "slow"]
fn a_registration_succeeds_soon_after_the_quorum_returns() {
    let seconds = time_to_register(&["10s kill 1,2", "30s inject 5", "60s restart all"], 60);
    println!("quorum returns: {seconds} s");
    assert!((2.5..=10.7).contains(&seconds), "{seconds} s");
}

#[test]
#[ignore = "slow"]
fn autopilot_lets_five_servers_survive_three_successive_crashes() {
    let commands = ["10s kill 1", "50s kill 2", "90s kill 3", "130s inject 5"];
    for seed in 1..=10 {
        let run = |knobs, commands| CONSUL.run(5, seed, &on_loopback(knobs), commands, 131);
        let cleaned = run("servers=5", &commands[..]);
        assert!(is_registered(&cleaned), "seed {seed}");
        assert_eq!(believes(&cleaned, 5, Belief::Left).len(), 2 * 3, "seed {seed}");
        assert!(!is_registered(&run("servers=5 cleanup-dead-servers=off", &commands)), "seed {seed}");
        assert!(!is_registered(&run("servers=5", &["10s kill 1-3", "130s inject 5"])), "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn a_removed_server_votes_again_after_it_returns() {
    for (seed, restart) in (1..=10).zip(["60s restart 3", "60s restart 3 empty"].into_iter().cycle()) {
        let commands = ["10s kill 3", restart, "120s kill 1", "160s inject 5"];
        assert!(is_registered(&CONSUL.run(5, seed, &on_loopback(""), &commands, 161)), "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn a_partitioned_leader_is_replaced_and_its_writes_are_not_lost() {
    for seed in 1..=10 {
        let commands = ["10s partition 1,5 | 2-4", "10.1s inject 5", "60s heal"];
        let mut run = CONSUL.run(5, seed, &on_loopback(""), &commands, 59);
        let leaders = |run: &Run| facts(run, 3, "Catalog").into_iter().filter(|(.., state)| state.ends_with("leader"));
        assert_eq!(leaders(&run).map(|(node, ..)| node > 1).collect::<Vec<_>>(), [true], "seed {seed}");
        advance(&mut run, 300);
        assert_eq!((leaders(&run).count(), run.status().knows), (1, 4), "seed {seed}");
    }
}

#[test]
fn the_wan_pool_has_its_own_timing() {
    let notices = |knobs| {
        let run = CONSUL.run(10, 1, &on_loopback(knobs), &["5s kill 3"], 30);
        believes(&run, 10, Belief::Dead).contains(&(6, 3))
    };
    assert!(!notices("zones=2 probe-interval=500ms"));
    assert!(notices("zones=2 wan-probe-interval=500ms"));
}
