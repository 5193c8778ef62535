//! Cutting and restoring single links, and dropping one message of a round.

use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::engine::Engine;
use gossip_workshop::engine::trace::Trace;
use gossip_workshop::explain::causes::Delivery;
use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;
use std::collections::BTreeSet;

const SECOND: u64 = 1_000_000;

fn run(statements: &str, micros: u64) -> Box<dyn Engine> {
    let mut run = registry::BUILTIN.begin(&scenario::read(&format!("gossip 7; {statements}")).unwrap()).unwrap();
    run.advance(Instant::from_micros(micros), u64::MAX);
    run
}

fn cut_links(run: &dyn Engine) -> BTreeSet<(u32, u32)> {
    let mut links = BTreeSet::new();
    for (senders, targets) in run.cuts().one_way {
        links.extend(senders.iter().flat_map(|from| targets.iter().map(|to| (from.number(), to.number()))));
    }
    links
}

/// Returns the sender, receiver and outcome of each message called `name` that was sent at or after `since` (µs).
fn sent(run: &dyn Engine, name: &str, since: u64) -> Vec<(u32, u32, Delivery)> {
    let mut trace = Trace::new(run, Instant::ZERO, &[], 100_000).unwrap();
    while trace.advance(run.now(), 100_000) < 1.0 {}
    let events = trace.events(run, Instant::ZERO).into_iter();
    let named = events.filter(|event| event.name == name && event.at >= since as f64);
    named.filter_map(|event| Some((event.node.number(), event.peer.number(), event.message?.delivery))).collect()
}

#[test]
fn random_cuts_and_heals_match_a_set_model() {
    for seed in 1..=200 {
        let mut dice = Dice::new(seed, Purpose::Command, 0);
        let mut draw = |count: u32| (dice.bits() % u64::from(count)) as u32;
        let (mut statements, mut expected) = ("nodes 6".to_string(), BTreeSet::new());
        for _ in 0..6 {
            let (a, b) =
                [(1..=1 + draw(3), 4 + draw(3)..=6), (4..=4 + draw(3), 1 + draw(3)..=3)][draw(2) as usize].clone();
            let (verb, separator) = (["cut", "heal"][draw(2) as usize], [">", "|"][draw(2) as usize]);
            statements += &format!("; at 1s {verb} {}-{} {separator} {}-{}", a.start(), a.end(), b.start(), b.end());
            let forward = a.flat_map(|from| b.clone().map(move |to| (from, to)));
            let links =
                forward.flat_map(|(from, to)| [(from, to), if separator == "|" { (to, from) } else { (from, to) }]);
            let links = BTreeSet::from_iter(links);
            expected = if verb == "cut" { &expected | &links } else { &expected - &links };
        }
        let run = run(&statements, SECOND);
        assert_eq!(cut_links(&*run), expected, "{statements}");
        assert_eq!(run.status().cut, !expected.is_empty(), "{statements}");
    }
}

#[test]
#[ignore = "slow"]
fn one_link_is_cut_and_restored_as_by_the_older_commands_in_every_protocol() {
    let protocols =
        "rumor anti-entropy mail central push-sum heartbeat heartbeats swim serf consul redis cassandra dynamo riak";
    for protocol in protocols.split(' ') {
        let [new, old] = ["cut 1 | 3; at 9s heal 3 | 1", "cut 1 > 3; at 1s cut 3 > 1; at 9s heal"].map(|commands| {
            let run = run(&format!("protocol {protocol}; nodes 6; at 1s {commands}; at 2s inject 1"), 30 * SECOND);
            let lines = run.log(0, usize::MAX).into_iter().filter(|line| line.kind != "command");
            Vec::from_iter(lines.map(|line| (line.at_us, line.text)))
        });
        assert!(!old.is_empty() && new == old, "{protocol}");
    }
}

#[test]
fn a_write_that_waits_at_two_cuts_crosses_only_the_restored_one() {
    let commands = "at 1s cut 1 | 2-3; at 1.01s put 1 item tea; at 1.05s heal 1 | 3";
    let run = run(&format!("protocol cassandra; nodes 3; {commands}"), 3 * SECOND);
    let mut writes = sent(&*run, "write", 0);
    writes.retain(|write| write.2 == Delivery::Delivered);
    assert_eq!(writes, [(1, 3, Delivery::Delivered)]);
}

#[test]
fn a_drop_fails_one_push_of_a_round_and_leaves_the_others() {
    for seed in 1..=10 {
        let setup = format!("nodes 20; seed {seed}; set clock rounds; set stop never; set loss 10%; at 0s inject 1");
        let mut live = run(&setup, 5 * SECOND);
        let mut expected = sent(&*live, "push", 5 * SECOND);
        let dropped = expected.iter_mut().find(|push| push.2 == Delivery::Delivered).unwrap();
        dropped.2 = Delivery::Lost;
        live.seek(Instant::from_micros(5 * SECOND - 1));
        live.command(&format!("drop {} > {} push 5s", dropped.0, dropped.1)).unwrap();
        live.advance(Instant::from_micros(5 * SECOND), u64::MAX);
        assert_eq!(sent(&*live, "push", 5 * SECOND), expected, "seed {seed}");

        let mut reopened = registry::BUILTIN.begin(&scenario::read(&scenario::write(&live.setup())).unwrap()).unwrap();
        reopened.advance(live.now(), u64::MAX);
        assert_eq!(reopened.digest(), live.digest());
    }
}

#[test]
fn an_impossible_command_names_the_cause_and_changes_nothing() {
    let mut run = run("nodes 4; set clock rounds; at 0s cut 1 > 2; at 0s partition 1-3 | 4", SECOND);
    let before = (run.digest(), run.setup());
    for (command, cause) in [
        ("cut 2 | 2", "two different nodes"),
        ("cut 1 | 9", "9"),
        ("cut 1 | 2 | 3", "Usage"),
        ("heal 1", "Usage"),
        ("heal 1 | 3", "not cut"),
        ("heal 2 > 1", "not cut"),
        ("heal 1-2 | 4", "partition"),
        ("cut 1 | 4", "already blocked"),
        ("drop 1 > 3", "no such message"),
    ] {
        let message = run.command(command).unwrap_err().message;
        assert!(message.contains(cause), "{command}: {message}");
    }
    assert_eq!((run.digest(), run.setup()), before);
}

#[test]
fn dropping_direct_mail_under_a_round_clock_says_that_it_arrives_at_once() {
    let mut run = run("protocol mail; set clock rounds; at 0s inject 1", 0);
    assert!(run.command("drop 1 > 2 0us").unwrap_err().message.contains("arrives at once"));
}
