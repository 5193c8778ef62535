//! Plays random actions in every protocol. Set `QUESTION_SEEDS` for a longer sweep.

use super::{begin, latest, micros, report};
use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::engine::Engine;
use gossip_workshop::engine::frame::bits;
use gossip_workshop::explain::{ActionQuestion, QuestionKind, Questions};
use gossip_workshop::lab::Plan;
use gossip_workshop::registry::{self, Registry};
use gossip_workshop::sim::query::{Ending, Until};
use gossip_workshop::time::{Duration, Instant};

const NODES: u32 = 6;
const ACTIONS: usize = 7;

/// Returns a command that has an effect, and whether it must raise a question.
fn choose(run: &dyn Engine, dice: &mut Dice) -> (String, bool) {
    let state = run.frame(run.now()).state;
    let node = 1 + dice.below(NODES);
    let (is_up, is_paused) = (state[node as usize - 1] & bits::UP > 0, state[node as usize - 1] & bits::FROZEN > 0);
    let has = |name: &str| run.describe().deeds.iter().any(|deed| deed.name == name);
    let raising = match dice.below(16) {
        0 | 1 if run.status().cut => "heal".into(),
        0 => format!("partition 1-{} | {}-{NODES}", node.min(5), node.min(5) + 1),
        1 => format!("isolate {node}"),
        2 => return ("set latency 5ms..50ms".into(), false),
        3 if !is_up && has("join") => return (format!("join {node}"), run.status().up > 0),
        _ if !is_up => format!("restart {node}"),
        _ if is_paused => format!("thaw {node}"),
        3 => format!("freeze {node}"),
        4 => format!("cut {node} > {}", node % NODES + 1),
        5 if has("leave") => return (format!("leave {node}"), false),
        6 => "kill 40%".into(),
        7..=9 => format!("kill {node}"),
        10..=12 if has("put") => format!("put {node}"),
        13 | 14 if has("put") => format!("get {node}"),
        _ => return (format!("inject {node}"), false),
    };
    (raising, true)
}

fn check_totals(question: &ActionQuestion) {
    if !question.sides.is_empty() && question.kind != QuestionKind::Service {
        assert_eq!(question.sides.iter().map(|side| side.yes).sum::<u32>(), question.yes, "{question:?}");
    }
    let set = [question.end.is_some(), question.reason.is_some(), question.waiting.is_some()];
    assert_eq!(set.iter().filter(|is_set| **is_set).count(), 1, "{question:?}");
}

/// Checks that an answered question ends when the lab's run does. Returns `false` if the lab has no matching end
/// condition.
fn check_with_lab(run: &dyn Engine, question: &ActionQuestion) -> bool {
    let setup = run.setup();
    let crashes = run.detection().crashes;
    let until = match question.kind {
        _ if (question.id + 1) as usize != setup.commands.len() => return false,
        QuestionKind::Update if run.status().updates == 1 => Until::All,
        QuestionKind::Dead if crashes.len() == 1 && question.command.starts_with("kill") => Until::Detected,
        _ => return false,
    };
    let Some(end) = question.end else { return false };
    let (plan, mut seeds) = (Plan { until: Some(until), ..Plan::default() }, setup.seed.parse().into_iter());
    registry::BUILTIN
        .trials(&setup, plan, &mut seeds, &mut |_, outcome| {
            assert!(outcome.ending != Ending::Cap && outcome.at == micros(end), "{} but {question:?}", outcome.at);
        })
        .unwrap();
    true
}

/// Plays one run. Returns the number of questions whose end time was compared with the lab.
fn play(protocol: &str, seed: u32) -> usize {
    let mut run = begin(&format!("protocol {protocol}; nodes {NODES}; seed {seed}"));
    let mut dice = Dice::new(seed.into(), Purpose::Command, protocol.len() as u64);
    let (mut seen, mut compared) = (Vec::<(Instant, Questions)>::new(), 0);
    for index in 0..ACTIONS {
        let (command, must_raise) = choose(&*run, &mut dice);
        println!("{protocol}, seed {seed}: at {} {command}", run.now());
        let previous = report(&*run).questions.first().map(|question| question.id);
        run.command(&command).unwrap();
        let id = report(&*run).questions.first().map(|question| question.id);
        assert!(id == Some(index as i32) || !must_raise && id == previous, "{:?}", report(&*run));
        for gap in [0, 30, 400, 3_000, 25_000].into_iter().take(2 + dice.below(5) as usize) {
            run.advance(run.now() + Duration::from_millis(gap), u64::MAX);
            let questions = report(&*run);
            assert_eq!(questions.questions.first().map(|question| question.id), id);
            questions.questions.iter().for_each(check_totals);
            seen.push((run.now(), questions));
        }
        compared += usize::from(id.is_some() && check_with_lab(&*run, &latest(&*run)));
        run.advance(run.now() + Duration::from_millis(1), u64::MAX);
    }
    check_other_paths(&*run, &seen);
    compared
}

/// Asserts that the questions are the same when the run is reopened from its setup, and after rewinding.
fn check_other_paths(run: &dyn Engine, seen: &[(Instant, Questions)]) {
    let (mut link, now, last) = (registry::BUILTIN.begin(&run.setup()).unwrap(), run.now(), report(run));
    link.advance(now, u64::MAX);
    assert_eq!(link.digest(), run.digest());
    assert_eq!(report(&*link), last);
    for (at, questions) in seen.iter().rev().step_by(3) {
        link.seek(*at);
        assert_eq!(report(&*link), *questions, "at {at}");
    }
}

#[test]
#[ignore = "slow"]
fn random_actions_get_the_same_answers_from_a_link_a_rewind_and_the_lab() {
    let seeds = std::env::var("QUESTION_SEEDS").map_or(6, |seeds| seeds.parse().unwrap());
    let registry = Registry::builtin();
    let protocols = registry.entries().iter().map(|entry| entry.info.name);
    let compared: usize = protocols.flat_map(|name| (1..=seeds).map(move |seed| play(name, seed))).sum();
    assert!(compared >= 20, "only {compared} stopwatches were compared with the lab");
}
