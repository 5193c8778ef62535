//! Treats every statement in a question as a prediction: plays random actions, forks the run, and tests each one.
//!
//! The checks use the nodes' state, the log and the trace, and none of the code that produces the statements. For a
//! longer sweep, set `CLAIM_SEEDS` to a range such as `1-500`, and optionally `CLAIM_PROTOCOL`. Each seed gives three
//! runs per protocol. Every false claim is reported with a line for `regressions.txt`.

mod actions;
mod bursts;
mod choice;
mod clients;
mod cluster;
mod knowledge;
mod outcome;
mod outlook;
mod reason;
mod requests;
mod stopwatch;
mod triggers;

use super::report;
use clients::Clients;
use cluster::Cluster;
use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::explain::{ActionQuestion, QuestionKind};
use gossip_workshop::registry::Registry;
use gossip_workshop::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

const ACTIONS: usize = 6;
/// The maximum number of extra seeds to play until every expected kind of claim has occurred.
const EXTRA_SEEDS: u32 = 23;
/// Waits between actions, from nearly none to longer than any failure detector needs.
const GAPS_MS: [u64; 8] = [1, 30, 400, 3_000, 8_000, 18_000, 46_000, 100_000];
/// The waits within a burst of actions, and after it.
const QUICK_GAPS_MS: [u64; 5] = [1, 30, 200, 500, 900];
const SETTLING_MS: u64 = 80_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Claim {
    Count,
    Request,
    Stuck,
    Waiting,
    Time,
    Freshness,
    Trigger,
    Outcome,
    Reason,
    Choice,
    Knowledge,
}

/// The result of checking a claim, or `None` if the question makes no such claim.
type Verdict = Option<Result<(), String>>;

fn verdict(holds: bool, fault: impl FnOnce() -> String) -> Verdict {
    Some(if holds { Ok(()) } else { Err(fault()) })
}

#[derive(Default)]
struct Results {
    tried: BTreeMap<Claim, usize>,
    faults: Vec<String>,
    /// The start time and summary of the last question checked in this run.
    last: Option<(f64, String)>,
}

impl Results {
    fn try_claims(&mut self, cluster: &Cluster, clients: &Clients, dice: &mut Dice) {
        let Some(question) = &report(&*cluster.run).questions.into_iter().next() else { return };
        let mut verdicts = vec![
            (Claim::Count, stopwatch::check_count(cluster, question)),
            (Claim::Request, requests::check(cluster, question, clients, dice)),
            (Claim::Freshness, clients.check(cluster, question)),
            (Claim::Knowledge, knowledge::check(cluster, question)),
        ];
        // Skip the remaining checks if this question was already checked, as happens after a read.
        if self.last.replace((question.start, summary(question))) != self.last {
            verdicts.extend([
                (Claim::Stuck, outlook::check_stuck(cluster, question)),
                (Claim::Waiting, outlook::check_waiting(cluster, question)),
                (Claim::Time, stopwatch::check_time(cluster, question)),
                (Claim::Trigger, triggers::check(cluster, question)),
                (Claim::Outcome, outcome::check(cluster, question, clients)),
                (Claim::Reason, reason::check(cluster, question, clients)),
                (Claim::Choice, choice::check(cluster, question, clients)),
            ]);
        }
        for (claim, verdict) in verdicts.into_iter().filter(|(_, verdict)| verdict.is_some()) {
            *self.tried.entry(claim).or_default() += 1;
            if let Some(Err(fault)) = verdict {
                self.faults.push(format!("{claim:?} of {}: {fault} # {cluster}", summary(question)));
            }
        }
    }

    fn untried(&self, protocol: &str) -> Vec<Claim> {
        let mut expected = vec![Claim::Count, Claim::Stuck, Claim::Waiting, Claim::Time, Claim::Trigger];
        match protocol {
            "cassandra" | "dynamo" | "riak" => expected.extend([Claim::Request, Claim::Freshness]),
            "consul" | "redis" => expected.push(Claim::Request),
            _ => {}
        }
        expected.into_iter().filter(|claim| !self.tried.contains_key(claim)).collect()
    }

    fn play(&mut self, protocol: &str, seed: u32) {
        let mut dice = Dice::new(seed.into(), Purpose::Command, protocol.bytes().map(u64::from).sum());
        let (mut cluster, mut clients) = (actions::start(protocol, seed, &mut dice), Clients::default());
        clients.wait(&mut cluster, Duration::from_secs(1));
        self.last = None;
        for _ in 0..ACTIONS + if cluster.has_command("put") { ACTIONS } else { 0 } {
            let command = actions::choose(&cluster, &clients, &mut dice);
            clients.send(&mut cluster, &command);
            clients.wait(&mut cluster, Duration::from_millis(actions::pick(&mut dice, &GAPS_MS).unwrap()));
            self.try_claims(&cluster, &clients, &mut dice);
        }
    }

    fn play_burst(&mut self, protocol: &str, seed: u32) {
        let mut dice = Dice::new(seed.into(), Purpose::Command, protocol.bytes().map(u64::from).sum());
        // The offset pairs a burst with a different topology each time the list of bursts repeats.
        let (mut cluster, mut clients) = (actions::start(protocol, seed + seed / 8, &mut dice), Clients::default());
        clients.wait(&mut cluster, Duration::from_secs(1));
        self.last = None;
        for step in bursts::choose(&cluster, seed, &mut dice) {
            let mut gap = actions::pick(&mut dice, &QUICK_GAPS_MS).unwrap();
            match &*step {
                "wait" => gap = SETTLING_MS,
                put if put.starts_with("put") => {
                    clients.send(&mut cluster, &format!("{put} item {}", clients.unused_item()));
                }
                command => clients.send(&mut cluster, command),
            }
            clients.wait(&mut cluster, Duration::from_millis(gap));
            self.try_claims(&cluster, &clients, &mut dice);
        }
    }

    /// Plays each action of `choose_pointed` in turn, mixed with random ones. Returns the verbs that were accepted.
    fn play_pointed(&mut self, protocol: &str, seed: u32) -> Vec<String> {
        let mut dice = Dice::new(seed.into(), Purpose::Command, protocol.bytes().map(u64::from).sum());
        let (mut cluster, mut clients) = (actions::start(protocol, seed, &mut dice), Clients::default());
        let mut verbs = Vec::new();
        self.last = None;
        for turn in 0..ACTIONS {
            if dice.chance(0.4) {
                let command = actions::choose(&cluster, &clients, &mut dice);
                clients.send(&mut cluster, &command);
            }
            clients.wait(&mut cluster, Duration::from_millis(10));
            let command = actions::choose_pointed(&cluster, &mut dice, turn);
            if let Some(command) = command.filter(|command| cluster.fork().run.command(command).is_ok()) {
                clients.send(&mut cluster, &command);
                verbs.extend(command.split(' ').next().map(String::from));
            }
            clients.wait(&mut cluster, Duration::from_millis(actions::pick(&mut dice, &GAPS_MS).unwrap()));
            self.try_claims(&cluster, &clients, &mut dice);
        }
        verbs
    }
}

/// Returns `question` with the replicas that its key has in `fork`, since a later join or leave may have changed them.
fn as_asked_in(fork: &Cluster, question: &ActionQuestion) -> ActionQuestion {
    let mut question = question.clone();
    if question.kind == QuestionKind::Replicas {
        question.store = super::latest(&*fork.run).store;
    }
    question
}

/// Returns the items of the writes that a question follows.
fn items(question: &ActionQuestion) -> impl Iterator<Item = &str> {
    let several = question.writes.iter().filter_map(|write| write.value.as_deref());
    question.value.as_deref().into_iter().chain(several)
}

fn has_removal(question: &ActionQuestion) -> bool {
    question.is_removal || question.writes.iter().any(|write| write.is_removal)
}

fn summary(question: &ActionQuestion) -> String {
    match (question.waiting, question.reason) {
        (Some(waiting), _) => format!("{:?}/{waiting:?}", question.kind),
        (_, Some(reason)) => format!("{:?}/{reason:?}", question.kind),
        _ => format!("{:?}", question.kind),
    }
}

/// Returns the protocols to try, and the first and last seed.
fn sweep() -> (Vec<&'static str>, [u32; 2]) {
    let seeds = std::env::var("CLAIM_SEEDS").unwrap_or("1-1".into());
    let (first, last) = seeds.split_once('-').expect("CLAIM_SEEDS is a range such as 1-500");
    let [first, last]: [u32; 2] = [first, last].map(|seed| seed.parse().unwrap());
    let only = std::env::var("CLAIM_PROTOCOL").ok();
    let registry = Registry::builtin();
    let names = registry.entries().iter().map(|entry| entry.info.name);
    let protocols: Vec<_> = names.filter(|name| only.as_ref().is_none_or(|only| only == name)).collect();
    assert!(!protocols.is_empty(), "CLAIM_PROTOCOL names no protocol");
    (protocols, [first, last])
}

#[test]
#[ignore = "slow"]
fn claims_hold_when_tried_in_every_protocol() {
    let (protocols, [first, last]) = sweep();
    let mut faults = 0;
    for protocol in protocols {
        let mut results = Results::default();
        for seed in first..=last + EXTRA_SEEDS {
            if seed <= last || !results.untried(protocol).is_empty() {
                results.play(protocol, seed);
            }
        }
        results.faults.extend(results.untried(protocol).iter().map(|claim| format!("{claim:?} never came up")));
        println!("{protocol}: tried {:?}", results.tried);
        results.faults.iter().for_each(|fault| println!("{fault}"));
        faults += results.faults.len();
    }
    assert_eq!(faults, 0, "some claims did not hold");
}

#[test]
#[ignore = "slow"]
fn claims_hold_when_actions_are_less_than_a_second_apart() {
    let ((protocols, [first, last]), mut results) = (sweep(), Results::default());
    for protocol in &protocols {
        (first..=last).for_each(|seed| results.play_burst(protocol, seed));
    }
    println!("tried {:?}", results.tried);
    assert!(results.faults.is_empty(), "{}", results.faults.join("\n"));
    let expected = [Claim::Outcome, Claim::Reason, Claim::Choice, Claim::Knowledge];
    assert!(protocols.len() == 1 || expected.iter().all(|claim| results.tried.contains_key(claim)));
}

#[test]
#[ignore = "slow"]
fn claims_hold_with_cut_links_drops_text_values_and_added_nodes() {
    let ((protocols, [first, last]), mut results) = (sweep(), Results::default());
    let mut verbs = BTreeSet::new();
    for protocol in &protocols {
        (first..=last).for_each(|seed| verbs.extend(results.play_pointed(protocol, seed)));
    }
    assert!(results.faults.is_empty(), "{}", results.faults.join("\n"));
    assert!(protocols.len() == 1 || verbs.iter().eq(&["add-node", "cut", "drop", "heal", "inject"]), "{verbs:?}");
}

#[test]
#[ignore = "slow"]
fn claims_hold_for_a_node_that_is_added_under_loss_or_a_partition() {
    let (mut results, mut dice) = (Results::default(), Dice::new(1, Purpose::Command, 0));
    for entry in Registry::builtin().entries().iter().filter(|entry| entry.can_add_nodes) {
        for fault in ["set loss 10%", "partition 1-4 | 5-6"] {
            let mut cluster = Cluster::new(&format!("protocol {}; nodes 6", entry.info.name));
            for (command, seconds) in [("inject 1", 3), (fault, 3), ("add-node", 20)] {
                cluster.command(command);
                cluster.wait(Duration::from_secs(seconds));
            }
            results.last = None;
            results.try_claims(&cluster, &Clients::default(), &mut dice);
        }
    }
    assert!(results.faults.is_empty() && results.tried[&Claim::Stuck] > 0, "{}", results.faults.join("\n"));
}

#[test]
#[ignore = "slow"]
fn a_one_way_cut_without_a_way_around_it_needs_a_heal() {
    for (protocol, commands) in [
        ("heartbeats", "cut 1-3 > 4-6; kill 2; restart 2"),
        ("serf", "cut 1-5 > 6; kill 2; restart 2"),
        ("consul", "cut 1 > 2; kill 3"),
        ("consul", "cut 1-3 > 4-6; inject 6"),
        ("redis", "cut 1-5 > 6; kill 2; restart 2"),
        ("dynamo", "cut 1-3 > 4-6; inject 6"),
        ("cassandra", "cut 1-5 > 6; put 1 item tea"),
        ("riak", "cut 1 > 2; kill 2; restart 2"),
    ] {
        let mut cluster = Cluster::new(&format!("protocol {protocol}; nodes 6"));
        for command in commands.split("; ") {
            cluster.command(command);
            cluster.wait(Duration::from_secs(150));
        }
        assert_eq!(outlook::check_stuck(&cluster, &super::latest(&*cluster.run)), Some(Ok(())), "{cluster}");
    }
}

/// Replays the runs in `regressions.txt`, which random actions rarely produce.
#[test]
#[ignore = "slow"]
fn claims_hold_in_the_regression_runs() {
    let (mut results, mut dice) = (Results::default(), Dice::new(1, Purpose::Command, 0));
    // `CLAIM_RUNS` overrides the file, so that a run can be tried without rebuilding.
    for line in std::env::var("CLAIM_RUNS").unwrap_or(include_str!("regressions.txt").into()).lines() {
        results.last = None;
        let mut parts = line.split("; at ");
        let (mut cluster, mut clients) = (Cluster::new(parts.next().unwrap()), Clients::default());
        for (at, command) in parts.map(|part| part.split_once("s ").unwrap()) {
            let gap = super::micros((at.parse::<f64>().unwrap() * 1e6).round()).since(cluster.run.now());
            clients.wait(&mut cluster, gap);
            match command {
                "check" => results.try_claims(&cluster, &clients, &mut dice),
                _ => clients.send(&mut cluster, command),
            }
        }
    }
    assert!(results.faults.is_empty(), "{}", results.faults.join("\n"));
}
