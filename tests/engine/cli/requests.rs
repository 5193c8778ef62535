//! Every request of a client ends, with a result of its own.

use super::Lab;
use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::explain::StoryResult;
use gossip_workshop::registry;
use gossip_workshop::report::LookupResult;
use gossip_workshop::sim::scenario::{self, VERSION};
use gossip_workshop::time::Instant;

/// Returns the time in seconds and the result of each action.
fn results(scenario: &str, seconds: u64) -> Vec<(f64, Option<StoryResult>)> {
    let setup = scenario::read(&format!("gossip {VERSION}; {scenario}")).unwrap();
    let mut run = registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{scenario}: {problems:?}"));
    run.seek(Instant::from_micros(seconds * 1_000_000));
    let story = run.reports().unwrap().story();
    let actions = story.lines.iter().filter(|line| line.action().is_some());
    actions.map(|line| (line.at / 1e6, line.result.clone())).collect()
}

/// Returns each of Consul's lookups that has ended, with its duration in seconds.
fn lookups(scenario: &str, seconds: u64) -> Vec<(LookupResult, f64)> {
    let mut ended = Vec::new();
    for (start, result) in results(&format!("protocol consul; {scenario}"), seconds) {
        if let Some(StoryResult::Reply { at, lookup: Some(lookup), .. }) = result {
            ended.push((*lookup, at / 1e6 - start));
        }
    }
    ended
}

/// yamux sends a keepalive every 30 s, and waits 10 s for its reply. With a paused server, the slowest of four lookups
/// in Consul 1.7.3 failed after 39.2 s.
#[test]
fn a_lookup_at_a_silent_server_fails_with_its_session() {
    for scenario in [
        "nodes 8; seed 1; at 0.2s partition 1 | 2-8; at 0.4s ask 5 1",
        "nodes 6; at 1s freeze 1-3; at 2s ask 5 1",
        "nodes 6; at 1s cut 1-3 > 5; at 2s ask 5 1",
        "nodes 8; set zones 2; at 1s freeze 5-7; at 2s ask 4 1 in 2",
    ] {
        let [(lookup, duration)] = &lookups(scenario, 45)[..] else { panic!("no result: {scenario}") };
        assert_eq!((lookup.server.number(), duration.round()), (0, 40.0), "{scenario}");
    }
}

#[test]
fn overlapping_lookups_get_their_own_replies() {
    let servers =
        |scenario, seconds| Vec::from_iter(lookups(scenario, seconds).iter().map(|(lookup, _)| lookup.server.number()));
    // The log shows the first request going to server 1, and the second to server 2.
    assert_eq!(servers("nodes 6; at 1s ask 5 1; at 1.02s ask 5 1", 2), [1, 2]);
    assert_eq!(servers("nodes 6; at 1s isolate 5; at 2s ask 5 1; at 3s ask 5 1", 45), [0, 0]);
    // The second lookup's reply must not cancel the retry of the first.
    let retried = servers("nodes 6; seed 19; at 1s kill 1; at 2s ask 5 1; at 2.1s ask 5 1", 4);
    assert!(matches!(retried[..], [2 | 3, 2 | 3]), "{retried:?}");
}

#[test]
fn lookups_that_fail_together_keep_their_services() {
    let failed = lookups("nodes 3; set servers 1; at 1s isolate 3; at 1s ask 3 1; at 1s ask 3 2", 45);
    assert_eq!(Vec::from_iter(failed.iter().map(|(lookup, _)| lookup.service)), [1, 2]);
}

/// See `ForceLeave` in Consul's `agent/agent.go`. Serf has no such check.
#[test]
fn only_consul_refuses_to_force_out_an_unknown_member() {
    let lab = Lab::new("unknown-member");
    let commands = "at 1s kill 6; at 15s force-leave 6 at 1 prune; at 20s force-leave 6 at 1";
    for (protocol, refusals) in [("consul", 1), ("serf", 0)] {
        lab.write("case.gossip", format!("gossip {VERSION}; protocol {protocol}; nodes 6; {commands}"));
        let out = lab.text("replay case.gossip --until 21s");
        assert_eq!(out.matches("refused with “No node found with name '6'”").count(), refusals, "{out}");
    }
}

/// Each system that has clients, with its requests. They go to node 4, which no fault stops.
const SYSTEMS: [(&str, &[&str]); 7] = [
    ("consul", &["ask 4 1", "ask 4 2"]),
    ("consul; set zones 2", &["ask 4 1", "ask 4 1 in 2"]),
    ("consul; set zones 2; set servers 4", &["ask 4 1 in 2"]),
    ("redis", &["get 4", "get 4 key foo"]),
    ("dynamo", &["put 4", "get 4"]),
    ("cassandra", &["put 4", "get 4"]),
    ("riak", &["put 4", "get 4"]),
];
const FAULTS: [&str; 11] = [
    "kill N",
    "restart N",
    "freeze N",
    "thaw all",
    "isolate N",
    "isolate 4",
    "cut N > 4",
    "cut 4 > N",
    "partition 1-2 | 3-8",
    "heal",
    "set loss 30%",
];

fn pick<T: Copy>(dice: &mut Dice, choices: &[T]) -> T {
    choices[dice.below(choices.len() as u32) as usize]
}

#[test]
#[ignore = "slow"]
fn every_request_gets_exactly_one_result_under_random_faults() {
    let lab = Lab::new("random-requests");
    for (system, requests) in SYSTEMS {
        for seed in 1..=6 {
            let mut dice = Dice::new(seed, Purpose::Command, 0);
            let mut scenario = format!("protocol {system}; nodes 8; seed {seed}");
            let mut starts = Vec::new();
            let mut millis: u64 = 0;
            for _ in 0..6 {
                let fault = pick(&mut dice, &FAULTS).replace('N', pick(&mut dice, &["1", "2", "1-3", "5", "5-7"]));
                millis += pick(&mut dice, &[10, 100, 8_000, 45_000]);
                scenario += &format!("; at {millis}ms {fault}");
                millis += pick(&mut dice, &[10, 100, 2_000]);
                scenario += &format!("; at {millis}ms {}", pick(&mut dice, requests));
                starts.push(millis as f64 / 1e3);
            }
            let end = millis / 1_000 + 200;
            let results = results(&scenario, end);
            for start in &starts {
                let ended_at = match results.iter().find(|(at, _)| at == start) {
                    Some((_, Some(StoryResult::Reply { at, .. }))) => Some(*at),
                    Some((_, Some(StoryResult::Requests { clients, .. }))) if clients.len() == 1 => {
                        clients[0].answered_at
                    }
                    _ => None,
                };
                assert!(ended_at.is_some_and(|at| at / 1e6 <= start + 200.0), "at {start} s in {scenario}");
            }
            // The story keeps only a lookup's first reply, so it would hide a second one.
            if system.starts_with("consul") {
                lab.write("case.gossip", format!("gossip {VERSION}; {scenario}"));
                let run = lab.json(&format!("run case.gossip --until {end}s"));
                let replies = run["replies"].as_array().unwrap().iter().filter(|reply| reply["node"] == 4);
                assert_eq!(replies.count(), starts.len(), "{scenario}");
            }
        }
    }
}
