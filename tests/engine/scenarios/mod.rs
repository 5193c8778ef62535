//! Fuzzes every protocol, setting and command, with simulated users who rewind, act in the past and switch branches.
//!
//! Nothing may panic, the counters must stay consistent, and the saved run must replay to the same digest. The seed is
//! fixed. `cargo xtask soak` tries new seeds, and also limits the time of each engine call. A failing case is shrunk,
//! and printed as a scenario that reproduces it.

mod strategies;

use crate::faults::{for_minutes, runner, seed};
use cpu_time::ThreadTime;
use gossip_workshop::engine::Engine;
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry::{self, REGISTRY};
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::{Duration, Instant};
use proptest::prelude::*;
use proptest::test_runner::TestError;
use strategies::{command, knob};

/// The number of scenarios in an exhaustive run of the test.
const SCENARIOS: u32 = 4_000;
/// The maximum number of events in one `UserAction::Watch`.
const STRIDE: u64 = 400;
/// An event count that one instant of a small cluster reaches only in an infinite loop.
const ENDLESS: u64 = 50_000_000;
/// The maximum CPU time of an engine call. User actions on the web page wait for the current call.
const MAX_CALL_TIME: Duration = Duration::from_millis(50);
/// The event budget grows only while calls are faster than this, as in `www/engine/serve.js`.
const QUICK: Duration = Duration::from_millis(2);

#[derive(Clone, Debug)]
struct Scenario {
    protocol: &'static str,
    nodes: u32,
    seed: u32,
    topology: String,
    knobs: Vec<(&'static str, String)>,
    commands: Vec<(Duration, String)>,
    visit: Vec<UserAction>,
}

/// An action of a simulated user.
#[derive(Clone, Debug)]
enum UserAction {
    /// Plays for at most this many events and this much simulated time.
    Watch(u64, Duration),
    /// Runs a command.
    Reply(String),
    /// Seeks to this fraction of the furthest time reached.
    Rewind(f64),
    /// Switches to the branch with this index, if it exists.
    Enter(usize),
    Step,
}

#[test]
#[ignore = "slow"]
fn no_scenario_breaks_anything() {
    search(seed(), crate::repetitions(SCENARIOS), Duration::LONGEST);
}

#[test]
#[ignore = "goes on for as long as one likes: cargo xtask soak"]
fn no_scenario_breaks_anything_or_takes_long() {
    for_minutes(|seed| search(seed, SCENARIOS, MAX_CALL_TIME));
}

/// Regression test: a fast clock rounded a 1 µs delay to zero, so the same delay was drawn forever at one instant.
#[test]
fn time_advances_under_a_fast_clock() {
    let text = "gossip 8; protocol rumor; nodes 4; seed 1; set clock poisson; set interval 1ms; at 0s drift all +5%";
    let mut run = registry::BUILTIN.begin(&scenario::read(text).expect("a scenario")).expect("a set-up that runs");
    let end = Instant::ZERO + Duration::from_secs(2);
    run.advance(end, 100_000);
    assert_eq!(run.now(), end);
}

/// Regression test: the audit missed the queued messages of a connection that a SYN had found closed.
#[test]
fn messages_that_wait_to_be_discarded_are_counted() {
    let text = "gossip 6; protocol redis; nodes 6; seed 3517886510; set latency lognormal(3.954107s,3.2661202049474634)
        at 21us set loss 0.22559871923813718; at 3.457091s rolling 3-5 4 2s 0ms; at 5s meet all via 3";
    let mut run = registry::BUILTIN.begin(&scenario::read(text).expect("a scenario")).expect("a valid setup");
    run.advance(Instant::ZERO + Duration::from_secs(5), u64::MAX);
    assert_eq!(run.audit(), Ok(()));
}

/// Plays `cases` scenarios generated from `seed`. `max_call_time` is the maximum CPU time of an engine call.
fn search(seed: u64, cases: u32, max_call_time: Duration) {
    let command = "cargo test --profile optimized --test engine -- --include-ignored scenarios:: --skip takes_long";
    println!("seed {seed}; to repeat: SEED={seed} {command}");
    let play = |scenario: Scenario| {
        // Repeat a slow scenario, to rule out noise from the machine.
        if scenario.play()?.0 > max_call_time {
            let (took, action) = scenario.play()?;
            prop_assert!(took <= max_call_time, "{:?} took {}", scenario.visit[action], took);
        }
        Ok(())
    };
    match runner(seed, cases).run(&scenarios(), play) {
        Ok(()) => {}
        Err(TestError::Fail(reason, scenario)) => {
            panic!("seed {seed}: {reason}\n{}{:#?}", scenario.text(), scenario.visit)
        }
        Err(other) => panic!("seed {seed}: {other}"),
    }
}

fn scenarios() -> impl Strategy<Value = Scenario> {
    let any = (0..REGISTRY.len(), prop_oneof![8 => 1u32..=12, 1 => 13u32..=64], any::<u32>().no_shrink());
    any.prop_flat_map(|(entry, nodes, seed)| {
        let entry = &REGISTRY[entry];
        let knobs = prop::collection::vec(knob(&entry.knobs()), 0..7);
        let topology = prop_oneof![3 => Just("mesh".to_string()), 1 => strategies::topology(nodes)];
        let said = || command(entry, nodes);
        let commands = prop::collection::vec((strategies::moment(), said()), 0..8);
        let action = prop_oneof![
            6 => (1..STRIDE, strategies::moment()).prop_map(|(events, time)| UserAction::Watch(events, time)),
            3 => said().prop_map(UserAction::Reply),
            2 => (0.0..1.0).prop_map(UserAction::Rewind),
            1 => (0usize..3).prop_map(UserAction::Enter),
            1 => Just(UserAction::Step),
        ];
        let visit = prop::collection::vec(action, 1..12);
        (topology, knobs, commands, visit).prop_map(move |(topology, knobs, commands, visit)| Scenario {
            protocol: entry.info.name,
            nodes,
            seed,
            topology,
            knobs,
            commands,
            visit,
        })
    })
}

impl Scenario {
    /// Returns the generated setup, without the settings and commands that are invalid given the earlier ones.
    fn setup(&self) -> Setup {
        let mut setup = Setup {
            protocol: self.protocol.into(),
            nodes: self.nodes.to_string(),
            seed: self.seed.to_string(),
            ..Setup::default()
        };
        let mut turn = |change: &dyn Fn(&mut Setup)| {
            let mut changed = setup.clone();
            change(&mut changed);
            match registry::BUILTIN.check(&changed) {
                Ok(()) => setup = changed,
                Err(error) => {
                    assert!(error.problems.iter().all(|problem| problem.message.ends_with(['.', '?'])), "{error:?}")
                }
            }
        };
        turn(&|setup| setup.topology = self.topology.clone());
        for (name, value) in &self.knobs {
            turn(&|setup| _ = setup.knobs.insert(name.to_string(), value.clone()));
        }
        for (at, command) in &self.commands {
            turn(&|setup| setup.commands.push(format!("{at} {command}")));
        }
        setup
    }

    fn text(&self) -> String {
        scenario::write(&self.setup())
    }

    /// Plays the scenario and checks its replay. Returns the longest engine call's CPU time, and the index of its
    /// action.
    fn play(&self) -> Result<(Duration, usize), TestCaseError> {
        let mut longest = (Duration::ZERO, 0);
        let mut run = registry::BUILTIN.begin(&self.setup()).expect("a set-up that was checked");
        for (place, action) in self.visit.iter().enumerate() {
            let took = action.act(&mut *run).max(time(|| query_like_the_page(&*run)));
            longest = longest.max((took, place));
            run.audit().map_err(|wrong| TestCaseError::fail(format!("after {action:?}: {wrong}")))?;
        }
        // Finish the current instant, because a replay cannot stop between two simultaneous events.
        prop_assert!(run.advance(run.now(), ENDLESS) < ENDLESS, "time stands still at {}", run.now());
        let text = scenario::write(&run.setup());
        let setup = scenario::read(&text).map_err(|problem| TestCaseError::fail(format!("{problem}\n{text}")))?;
        let mut again =
            registry::BUILTIN.begin(&setup).map_err(|problems| TestCaseError::fail(format!("{problems:?}\n{text}")))?;
        again.advance(run.now(), u64::MAX);
        prop_assert_eq!(again.digest(), run.digest(), "the replay is another run\n{}", text);
        Ok(longest)
    }
}

impl UserAction {
    /// Performs the action, and returns the CPU time of its longest engine call. Seeking, stepping and switching
    /// branches count as zero.
    fn act(&self, run: &mut dyn Engine) -> Duration {
        match self {
            Self::Watch(events, length) => {
                let until = run.now() + *length;
                return watch(run, until, *events);
            }
            // A rejected command changes nothing, so the error can be ignored.
            Self::Reply(command) => return time(|| _ = run.command(command)),
            Self::Rewind(share) => {
                let seen = run.seen().micros() as f64;
                run.seek(Instant::from_micros((seen * share) as u64));
            }
            Self::Enter(branch) => _ = run.enter(*branch),
            Self::Step => _ = run.step(),
        }
        Duration::ZERO
    }
}

/// Advances as the web page does, doubling the event budget while calls are fast. Returns the longest call's CPU time.
fn watch(run: &mut dyn Engine, until: Instant, events: u64) -> Duration {
    let (mut longest, mut left, mut budget) = (Duration::ZERO, events, 1);
    while left > 0 {
        let mut passed = 0;
        let took = time(|| passed = run.advance(until, budget.min(left)));
        longest = longest.max(took);
        left = left.saturating_sub(passed);
        if passed < budget {
            break;
        }
        if took < QUICK {
            budget *= 2;
        }
    }
    longest
}

/// Returns the CPU time that `call` takes.
fn time(call: impl FnOnce()) -> Duration {
    let start = ThreadTime::now();
    call();
    Duration::from_micros(start.elapsed().as_micros() as u64)
}

/// Makes the queries that the web page makes of a run, with node 1 selected.
fn query_like_the_page(run: &dyn Engine) {
    let node = NodeId::new(1);
    run.frame(Instant::ZERO);
    run.inspect(node).expect("node 1");
    run.mind(node).expect("node 1");
    run.detection();
    run.series();
    run.log(0, 100);
}
