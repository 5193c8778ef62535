//! Plays random actions in every protocol, and checks the story against the commands and the log.

use super::{begin, story};
use crate::sampling::every_nth;
use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::engine::Engine;
use gossip_workshop::engine::frame::bits;
use gossip_workshop::explain::{
    NodeSet, QuestionAction, QuestionKind, Story, StoryCount, StoryEnding, StoryEvent, StoryLine, StoryResult, Takeover,
};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry::Registry;
use gossip_workshop::report::RequestStatus;
use gossip_workshop::time::{Duration, Instant};

const NODES: u32 = 6;
/// The number of runs in an exhaustive test, over all protocols.
const RUNS: usize = 1_000;
/// The number of events between reads of the log, which keeps only its recent lines.
const STRIDE: u64 = 500;
const GAPS_IN_MILLISECONDS: [u64; 7] = [0, 1, 40, 400, 1_500, 6_000, 25_000];
/// The duration of `rolling A,B 1 2s 1s` with one of the two nodes up, and with both up.
const ROLLING_MICROS: [f64; 2] = [1e6, 3e6];
/// Longer than any request's timeout.
const FINAL_WAIT: Duration = Duration::from_secs(70);

/// A line of the log.
struct Event {
    index: u64,
    at_us: f64,
    kind: &'static str,
    node: NodeId,
    peer: NodeId,
}

/// A run, with its complete log and a snapshot of its story after each wait.
struct Played {
    run: Box<dyn Engine>,
    log: Vec<Event>,
    stories: Vec<(Instant, Story)>,
}

impl Played {
    fn wait(&mut self, duration: Duration) {
        let until = self.run.now() + duration;
        loop {
            let events = self.run.advance(until, STRIDE);
            let next = self.log.last().map_or(0, |line| line.index + 1);
            for line in self.run.log(next, usize::MAX) {
                let index = line.index as u64;
                self.log.push(Event { index, at_us: line.at_us, kind: line.kind, node: line.node, peer: line.peer });
            }
            if events < STRIDE {
                break;
            }
        }
        // Seeking applies all commands at the target time, so keep only the last story for each time.
        self.stories.pop_if(|(at, _)| *at == until);
        self.stories.push((until, story(&*self.run)));
    }

    fn has_event(&self, at: f64, kinds: &[&str], fits: impl Fn(&Event) -> bool) -> bool {
        self.log.iter().any(|line| line.at_us == at && kinds.contains(&line.kind) && fits(line))
    }

    /// Returns whether a count ends at the last step of its own rolling restart.
    fn ends_rolling_restart(&self, count: &StoryCount) -> bool {
        let is_rolling = |command: &String| command.contains("rolling");
        let commands = self.log.iter().filter(|line| line.kind == "command").zip(self.run.setup().commands);
        let mut starts = commands.filter(|(_, command)| is_rolling(command)).map(|(line, _)| line.at_us);
        starts.any(|start| count.since == start && ROLLING_MICROS.contains(&(count.at - start)))
    }

    /// Returns whether the last live node without the latest update went down at some point after `since`.
    fn has_stopped_last_uninformed(&mut self, since: f64) -> bool {
        let mut is_complete = |at: f64| {
            let at = Instant::from_micros(at as u64);
            self.run.seek(at);
            self.run.frame(at).state.iter().all(|state| state & bits::UP == 0 || state & bits::KNOWS > 0)
        };
        let mut stops = self.log.iter().filter(|line| line.kind == "down" && line.at_us > since);
        stops.any(|stop| !is_complete(stop.at_us - 1.0) && is_complete(stop.at_us))
    }

    fn state(&self, node: u32) -> (bool, bool) {
        let state = self.run.frame(self.run.now()).state[node as usize - 1];
        (state & bits::UP > 0, state & bits::FROZEN > 0)
    }
}

fn choose(played: &Played, dice: &mut Dice) -> String {
    let node = 1 + dice.below(NODES);
    let other = node % NODES + 1;
    let (is_up, is_paused) = played.state(node);
    let has = |name: &str| played.run.describe().deeds.iter().any(|deed| deed.name == name);
    match dice.below(20) {
        0..=3 if played.run.status().cut => "heal".into(),
        0 | 1 => format!("partition 1-{} | {}-{NODES}", node.min(5), node.min(5) + 1),
        2 => format!("isolate {node}"),
        3 => format!("cut {node} | {other}"),
        4 => ["set loss 30%", "set loss 100%", "set loss 0%", "anti-entropy on"][dice.below(4) as usize].into(),
        5 => "add-node".into(),
        6 => "restart all".into(),
        _ if !is_up => format!("restart {node}"),
        _ if is_paused && dice.below(3) > 0 => format!("thaw {node}"),
        7 => format!("freeze {node}"),
        8 if has("leave") => format!("leave {node}"),
        9 => format!("rolling {node},{other} 1 2s 1s"),
        8 | 10..=13 => format!("kill {node}"),
        14..=16 if has("put") => format!("put {node}"),
        17 | 18 if has("get") => format!("get {node}"),
        14..=17 => format!("inject {node} {}", ["pizza", "sushi", "soup"][dice.below(3) as usize]),
        _ => format!("inject {node}"),
    }
}

/// Chooses mostly writes and rolling restarts, so that they overlap.
fn choose_around_restarts(played: &Played, dice: &mut Dice) -> String {
    let node = 1 + dice.below(NODES);
    match dice.below(3) {
        0 => format!("rolling {node},{} 1 2s 1s", node % NODES + 1),
        1 => format!("inject {node}"),
        _ => choose(played, dice),
    }
}

fn play(protocol: &str, seed: u32, choose: fn(&Played, &mut Dice) -> String) -> Played {
    let run = begin(&format!("protocol {protocol}; nodes {NODES}; seed {seed}"));
    let mut played = Played { run, log: Vec::new(), stories: Vec::new() };
    let mut dice = Dice::new(seed.into(), Purpose::Command, protocol.bytes().map(u64::from).sum());
    played.wait(Duration::from_millis(500));
    let actions = 3 + dice.below(6) as usize;
    while played.run.setup().commands.len() < actions {
        let command = choose(&played, &mut dice);
        // Not every protocol has every command.
        if played.run.command(&command).is_ok() {
            played.wait(Duration::ZERO);
            played.wait(Duration::from_millis(GAPS_IN_MILLISECONDS[dice.below(7) as usize]));
        }
    }
    played.wait(Duration::from_secs(5));
    played.wait(FINAL_WAIT);
    played
}

fn contains(set: &NodeSet, node: NodeId) -> bool {
    set.ranges.iter().any(|[first, last]| (*first..=*last).contains(&node))
}

fn check_every_command_is_listed(played: &Played, story: &Story) {
    let commands = Vec::from_iter(played.log.iter().filter(|line| line.kind == "command"));
    let listed = story.lines.iter().filter_map(StoryLine::action).flat_map(|action| action.commands.clone());
    assert_eq!(Vec::from_iter(listed), Vec::from_iter(0..played.run.setup().commands.len() as u32));
    assert!(story.lines.is_sorted_by(|a, b| a.at <= b.at));
    for line in &story.lines {
        let Some(action) = line.action() else { continue };
        let last = *action.commands.last().unwrap() as usize;
        assert_eq!(line.at, commands[last].at_us);
        assert!(played.run.setup().commands[last].ends_with(&action.command));
    }
}

fn check_takeover(played: &Played, takeover: &Takeover) {
    assert!(played.has_event(takeover.at, &["takeover"], |line| line.node == takeover.node), "{takeover:?}");
}

fn check_count(played: &Played, count: &StoryCount) {
    assert!(count.since <= count.at && count.yes <= count.total, "{count:?}");
    count.takeovers.iter().for_each(|takeover| check_takeover(played, takeover));
    let kinds: &[&str] = match (count.ending, count.kind) {
        (StoryEnding::Interrupted, _) => &["command"],
        // The last change of a stuck count can have any cause.
        (StoryEnding::Stuck, _) => return,
        _ if count.at == count.since => &["command"],
        _ if played.ends_rolling_restart(count) => return,
        (_, QuestionKind::Update) => &["learned", "repaired", "wrote"],
        (_, QuestionKind::Dead | QuestionKind::Left | QuestionKind::Split) => &["belief", "accused"],
        (_, QuestionKind::Back | QuestionKind::Members) if !count.counts_rings => &["belief", "accused", "up"],
        (_, QuestionKind::Service) => &["serves", "takeover", "belief", "accused", "up"],
        _ => &["message", "useful", "redundant", "refused", "takeover"],
    };
    assert!(played.has_event(count.at, kinds, |_| true), "no {kinds:?} for {count:?}");
}

fn check_line(played: &Played, line: &StoryLine) {
    let has_event = |kinds: &[&str], fits: &dyn Fn(&Event) -> bool| played.has_event(line.at, kinds, fits);
    match &line.event {
        StoryEvent::FalseDeath { nodes, .. } => {
            assert!(has_event(&["belief", "accused"], &|event| contains(nodes, event.peer)), "{line:?}");
        }
        StoryEvent::Stopped { nodes, .. } => {
            assert!(has_event(&["down"], &|event| contains(nodes, event.node)), "{line:?}");
        }
        StoryEvent::TombstonesExpired { nodes, .. } => {
            assert!(has_event(&["forgot"], &|event| contains(nodes, event.node)), "{line:?}");
        }
        StoryEvent::JoinStalled { node, .. } => assert!(has_event(&["said"], &|event| event.node == *node), "{line:?}"),
        StoryEvent::ValueLost { .. } => {
            let kinds = ["learned", "repaired", "wrote", "said", "message", "useful"];
            assert!(has_event(&kinds, &|_| true), "{line:?}");
        }
        StoryEvent::Takeover { takeovers, .. } => takeovers.iter().for_each(|one| check_takeover(played, one)),
        StoryEvent::LateUpdate(count) => check_count(played, count),
        _ => {}
    }
    match &line.result {
        Some(StoryResult::Count(count)) => check_count(played, count),
        Some(StoryResult::Reply { at, node, .. }) => {
            assert!(played.has_event(*at, &["said"], |event| event.node == *node), "{line:?}");
        }
        Some(StoryResult::NoFalseDeath { duration, .. }) => {
            let (_, story) = played.stories.last().unwrap();
            let mut within = story.lines.iter().filter(|other| line.at < other.at && other.at < line.at + duration);
            assert!(!within.any(|other| matches!(other.event, StoryEvent::FalseDeath { .. })), "{line:?}");
        }
        Some(StoryResult::Requests { clients, .. }) => {
            for client in clients {
                assert_ne!(client.verdict, RequestStatus::Waiting);
                let is_own = |event: &Event| event.node == client.node;
                assert!(played.has_event(client.answered_at.unwrap(), &["said", "down"], is_own), "{line:?}");
            }
        }
        _ => {}
    }
}

/// Asserts that every request has ended after the final wait, unless its node is still paused.
fn check_requests_have_outcomes(played: &Played, story: &Story) {
    use QuestionAction::{Read, Write};
    for line in &story.lines {
        let Some(action) = line.action().filter(|action| matches!(action.action, Some(Read | Write))) else { continue };
        let (_, is_paused) = played.state(action.nodes.ranges[0][0].number());
        assert!(is_paused || line.is_final && line.result.is_some(), "{line:?}");
    }
}

/// Asserts that every logged takeover appears in the story, unless a line of the story is still open.
fn check_takeovers_are_told(played: &Played, story: &Story) {
    let count = |line: &StoryLine| match (&line.event, &line.result) {
        (StoryEvent::Takeover { count, .. }, _) => *count as usize,
        (_, Some(StoryResult::Count(count))) => count.takeovers.len(),
        _ => 0,
    };
    let told: usize = story.lines.iter().map(count).sum();
    let logged = played.log.iter().filter(|line| line.kind == "takeover").count();
    assert!(told == logged || told < logged && story.lines.iter().any(|line| line.is_open), "{told} of {logged}");
}

fn check_frozen_results_stay(played: &Played) {
    for pair in played.stories.windows(2) {
        let [(_, earlier), (_, later)] = pair else { unreachable!() };
        for (old, new) in earlier.lines.iter().zip(&later.lines).filter(|(old, _)| old.is_final) {
            assert_eq!(old.result, new.result);
            assert!(new.is_final);
        }
        assert!(earlier.lines.len() <= later.lines.len());
    }
}

fn check_seeking(played: &mut Played) {
    let there_and_back = played.stories.iter().rev().step_by(3).chain(played.stories.last());
    for (at, expected) in there_and_back {
        played.run.seek(*at);
        assert_eq!(story(&*played.run), *expected, "at {at}");
    }
}

#[test]
#[ignore = "slow"]
fn the_story_agrees_with_the_commands_and_the_log() {
    let registry = Registry::builtin();
    let protocols = Vec::from_iter(registry.entries().iter().map(|entry| entry.info.name));
    let seeds = 1..=RUNS.div_ceil(protocols.len()) as u32;
    let mut results = 0;
    for seed in every_nth(10, seeds) {
        for protocol in &protocols {
            let mut played = play(protocol, seed, choose);
            println!(
                "protocol {protocol}; nodes {NODES}; seed {seed}; at {}",
                played.run.setup().commands.join("; at ")
            );
            let story = story(&*played.run);
            check_every_command_is_listed(&played, &story);
            story.lines.iter().for_each(|line| check_line(&played, line));
            check_requests_have_outcomes(&played, &story);
            check_takeovers_are_told(&played, &story);
            check_frozen_results_stay(&played);
            check_seeking(&mut played);
            results += story.lines.iter().filter(|line| line.result.is_some()).count();
        }
    }
    assert!(results >= 100, "only {results} results were judged");
}

#[test]
fn merged_writes_keep_their_results_during_rolling_restarts() {
    for rule in ["counter", "union", "or-set", "siblings", "tombstones", "last-writer"] {
        for seed in every_nth(10, 1..=60) {
            let mut played = play(&format!("anti-entropy; set merge {rule}"), seed, choose_around_restarts);
            println!("{rule}, seed {seed}: at {}", played.run.setup().commands.join("; at "));
            let story = story(&*played.run);
            check_every_command_is_listed(&played, &story);
            check_frozen_results_stay(&played);
            story.lines.iter().for_each(|line| check_line(&played, line));
            let is_write = |line: &&StoryLine| line.action().is_some_and(|one| one.command.starts_with("inject"));
            for line in story.lines.iter().take_while(|line| !is_write(line)) {
                assert!(!matches!(line.result, Some(StoryResult::Count(_))), "nothing was written: {line:?}");
            }
            // An earlier write may have been overwritten on its way.
            if let Some(last) = story.lines.iter().rfind(is_write) {
                // A spread that is complete only because its last uninformed node has stopped gets no time.
                let has_result = last.result.is_some() || last.is_open;
                assert!(has_result || played.has_stopped_last_uninformed(last.at), "{last:?}");
            }
        }
    }
}
