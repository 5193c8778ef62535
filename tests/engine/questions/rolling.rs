//! A step of a rolling restart updates the questions incrementally, whereas a command checks every node again.

use super::{begin, report};
use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::engine::Engine;
use gossip_workshop::explain::NodeAnswer;
use gossip_workshop::time::Instant;
use std::collections::BTreeSet;

const NODES: u64 = 6;
const START_MS: u64 = 4_000;
const FAULTS: [&str; 6] = ["inject 2", "kill 2", "freeze 5", "partition 1-2 | 3-6", "cut 1 > 4", "set loss 40%"];

fn pick<T: Copy>(dice: &mut Dice, choices: &[T]) -> T {
    choices[dice.below(choices.len() as u32) as usize]
}

/// Returns a scenario with a rolling restart among other faults, and the time of one of its steps.
fn scenario_with_step(protocol: &str, seed: u32) -> (String, Instant) {
    let mut dice = Dice::new(seed.into(), Purpose::Command, protocol.len() as u64);
    let batch: u64 = pick(&mut dice, &[1, 2]);
    let gap = pick(&mut dice, &[0, 300, 4_000]);
    let down = pick(&mut dice, &[200, 3_000, 9_000]);
    let disk = pick(&mut dice, &["", " empty"]);
    let [before, during] = [(); 2].map(|()| pick(&mut dice, &FAULTS));
    let scenario = format!(
        "protocol {protocol}; nodes {NODES}; seed {seed}; at 0s inject 1; at 2s {before}; \
         at {START_MS}ms rolling all {batch} {gap}ms {down}ms{disk}; at 4100ms {during}"
    );
    let stop = START_MS + gap * u64::from(dice.below((NODES / batch) as u32));
    (scenario, Instant::from_micros(1_000 * (stop + pick(&mut dice, &[0, down]))))
}

/// Returns what the displayed questions say about the present.
fn findings(run: &dyn Engine) -> Vec<(Vec<NodeAnswer>, String)> {
    let questions = report(run).questions.into_iter();
    Vec::from_iter(questions.map(|one| {
        (one.answers, format!("{} of {}: {:?} {:?} {:?}", one.yes, one.total, one.state, one.waiting, one.reason))
    }))
}

#[test]
fn after_a_step_of_a_rolling_restart_a_full_evaluation_changes_nothing() {
    let mut seen = BTreeSet::new();
    for protocol in
        ["rumor", "anti-entropy", "heartbeat", "swim", "serf", "consul", "redis", "cassandra", "dynamo", "riak"]
    {
        for seed in 1..=16 {
            let (scenario, step) = scenario_with_step(protocol, seed);
            let mut run = begin(&scenario);
            run.advance(step, u64::MAX);
            let incremental = findings(&*run);
            // This command has no effect, and raises no question.
            run.command("drift 1 +0%").unwrap();
            assert_eq!(incremental, findings(&*run), "at {step} of {scenario}");
            seen.extend(incremental.iter().flat_map(|(answers, _)| answers).map(|answer| format!("{answer:?}")));
        }
    }
    assert!(["Yes", "No", "Doubt", "Down"].iter().all(|answer| seen.contains(*answer)), "only {seen:?}");
}
