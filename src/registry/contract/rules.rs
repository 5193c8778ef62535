//! The rules of the contract, one function each.

use crate::engine::{Engine, Status};
use crate::kit::{content, repair};
use crate::knob::{Kind, Knob, Value};
use crate::latency::Latency;
use crate::observe::Fate;
use crate::protocol::NodeId;
use crate::registry::{Entry, Registry, SetupError};
use crate::settings::{ABSENT, Setup};
use crate::sim::{self, clock, machine, network, scenario};
use crate::time::{Duration, Instant};

pub(super) const NODES: u32 = 20;

/// A varied workload: writes, crashes, restarts with and without the disk, a partition and a pause.
pub(super) const BUSY: &[&str] = &[
    "0s inject 1",
    "3s kill 3",
    "4s inject 2",
    "5s partition 1-10 | 11-20",
    "7s inject 12",
    "9s heal",
    "10s freeze 6",
    "11s restart 3",
    "12s kill random",
    "13s thaw 6",
    "14s restart all empty",
];

pub(super) fn setup(entry: &Entry, nodes: u32, seed: u32, knobs: &[(&str, &str)], commands: &[&str]) -> Setup {
    Setup {
        protocol: entry.info.name.into(),
        nodes: nodes.to_string(),
        seed: seed.to_string(),
        topology: "mesh".into(),
        knobs: knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
        commands: commands.iter().map(ToString::to_string).collect(),
        ..Setup::default()
    }
}

#[track_caller]
pub(super) fn begin(registry: &Registry, setup: &Setup) -> Box<dyn Engine> {
    registry.begin(setup).unwrap_or_else(|problems| panic!("{}: {problems:?}", scenario::write(setup)))
}

fn seconds(seconds: u64) -> Instant {
    Instant::from_micros(seconds * 1_000_000)
}

#[track_caller]
fn after(registry: &Registry, secs: u64, setup: &Setup) -> Box<dyn Engine> {
    let mut run = begin(registry, setup);
    run.advance(seconds(secs), u64::MAX);
    run
}

/// Returns the values of the protocol's `clock` setting, or none if it has no such setting.
fn clocks(entry: &Entry) -> Vec<&'static str> {
    let clock = entry.knobs().into_iter().find(|knob| knob.name == "clock");
    match clock.map(|knob| knob.kind) {
        Some(Kind::Choice(words)) => words.to_vec(),
        _ => vec![],
    }
}

/// Checks that the same seed gives the same digest, and that another seed gives a different one.
pub fn the_seed_determines_the_run(registry: &Registry) {
    for entry in registry.entries() {
        let digest = |seed| after(registry, 20, &setup(entry, NODES, seed, &[], BUSY)).digest();
        assert_eq!(digest(1), digest(1), "{}", entry.info.name);
        assert_ne!(digest(1), digest(2), "{}", entry.info.name);
    }
}

/// Checks that a value written with `inject NODE VALUE` replaces the earlier one on every node. Skips protocols that
/// reject the command.
pub fn the_latest_value_reaches_every_node(registry: &Registry) {
    for entry in registry.entries() {
        let words = ["1s inject 1 pizza", "20s inject 2 \"soup & bread\""];
        let setup = setup(entry, 5, 1, &[], &words);
        let mut run = match registry.begin(&setup) {
            Ok(run) => run,
            Err(SetupError { problems }) => {
                assert!(problems.iter().all(|problem| problem.field == "command"), "{problems:?}");
                continue;
            }
        };
        for (until, word) in [(19, "pizza"), (40, "soup & bread")] {
            run.advance(seconds(until), u64::MAX);
            let status = run.status();
            assert_eq!((status.watched_says.as_deref(), status.knows), (Some(word), 5), "{}", entry.info.name);
            for node in (1..=5).map(NodeId::new) {
                let known = run.inspect(node).expect("a node").known;
                let said: Vec<_> = known.iter().map(|row| (row.origin, row.says.as_deref())).collect();
                assert_eq!(said, [(NodeId::NOBODY, Some(word))], "{} at {node}", entry.info.name);
            }
        }
        let heard = run.frame(run.now()).heard_at;
        assert!(heard[1] == 20e6 && heard.iter().all(|at| *at >= 20e6), "{}: {heard:?}", entry.info.name);
        let log = run.log(0, usize::MAX);
        assert!(log.iter().any(|line| line.kind == "wrote" && line.text.contains("pizza")), "{}", entry.info.name);
    }
}

/// Checks that a cluster of one node sends nothing.
pub fn a_lone_node_is_quiet(registry: &Registry) {
    for entry in registry.entries() {
        for clock in clocks(entry).into_iter().map(Some).chain([None]) {
            let knobs: Vec<_> = clock.map(|clock| ("clock", clock)).into_iter().collect();
            let run =
                after(registry, 120, &setup(entry, 1, 1, &knobs, &["1s inject 1", "50s kill 1", "60s restart 1"]));
            assert_eq!(run.status().sent, 0.0, "{} by {clock:?}", entry.info.name);
        }
    }
}

/// Checks that every message goes to another existing node, and is of a declared kind.
pub fn messages_have_valid_recipients_and_kinds(registry: &Registry) {
    for entry in registry.entries() {
        let run = after(registry, 20, &setup(entry, NODES, 1, &[], BUSY));
        let frame = run.frame(Instant::ZERO);
        assert_eq!(frame.from.len(), frame.flights_total as usize, "the frame shows every message");
        for (from, to) in frame.from.iter().zip(&frame.to) {
            let exists = |node: &u32| (1..=NODES).contains(node);
            assert!(from != to && exists(from) && exists(to), "{}: {from} to {to}", entry.info.name);
        }
        let declared = |kind: &u8| usize::from(*kind) < entry.info.messages.len();
        assert!(
            frame.kind.iter().all(declared),
            "{}: a message kind is missing from `Info::messages`",
            entry.info.name
        );
    }
}

/// Checks that a crashed node does not change its state, send or receive.
pub fn a_crashed_node_has_no_effects(registry: &Registry) {
    for entry in registry.entries() {
        let (dead, crash) = (3, 5_000_000.0);
        let commands = ["0s inject 1", "5s kill 3", "6s inject all", "7s inject 1"];
        let setup = setup(entry, NODES, 1, &[], &commands);
        let state = |run: &dyn Engine| {
            let view = run.inspect(NodeId::new(dead)).expect("a node");
            format!("{:?} {:?}", view.known, view.facts)
        };
        let (before, run) = (state(&*after(registry, 5, &setup)), after(registry, 30, &setup));
        assert_eq!(before, state(&*run), "{}: a dead node changed", entry.info.name);
        let frame = run.frame(Instant::ZERO);
        for flight in 0..frame.from.len() {
            let sent_dead = frame.from[flight] == dead && frame.sent_at[flight] > crash;
            assert!(!sent_dead, "{}: a dead node sent", entry.info.name);
            let heard_dead = frame.to[flight] == dead && frame.arrives_at[flight] > crash;
            let arrived = frame.fate[flight] & 7 == Fate::Arrives as u8;
            let done = frame.arrives_at[flight] <= run.now().micros() as f64;
            assert!(!(heard_dead && arrived && done), "{}: a dead node heard", entry.info.name);
        }
    }
}

/// Checks that `Protocol::census` agrees with `Protocol::belief`, and that all beliefs of a crashed node are `Unknown`.
pub fn the_census_matches_the_beliefs(registry: &Registry) {
    let commands =
        ["1s kill 3", "20s restart 3", "22s partition 1-4 | 5-9", "40s kill 7", "50s heal", "70s restart 7 empty"];
    let all: Vec<u32> = (1..=NODES).collect();
    // Consul treats each zone as a datacenter with its own gossip pool, so also test several zones.
    for (entry, zones) in registry.entries().iter().flat_map(|entry| [(entry, "1"), (entry, "3")]) {
        let mut run = begin(registry, &setup(entry, NODES, 1, &[("zones", zones)], &commands));
        for second in [0, 5, 15, 21, 35, 48, 60, 90] {
            run.advance(seconds(second), u64::MAX);
            let (frame, beliefs) = (run.frame(run.now()), run.beliefs(&all, &all));
            let columns = [&frame.alive, &frame.suspect, &frame.dead, &frame.left];
            if !run.status().believes {
                assert!(columns.iter().all(|column| column.is_empty()), "{}", entry.info.name);
                continue;
            }
            let of = |observer: usize, subject: usize| usize::from(beliefs[observer * all.len() + subject]);
            for subject in 0..all.len() {
                let others = (0..all.len()).filter(|observer| *observer != subject);
                let mut counts = [0; 5];
                others.for_each(|observer| counts[of(observer, subject)] += 1);
                let counted = columns.map(|column| column[subject]);
                assert_eq!(counted, counts[1..], "{} at {second} s, of node {}", entry.info.name, subject + 1);
            }
            let is_down = |observer: &usize| frame.state[*observer] & 1 == 0;
            for observer in (0..all.len()).filter(is_down) {
                assert!((0..all.len()).all(|subject| of(observer, subject) == 0), "a stopped process believes nothing");
            }
        }
    }
}

/// Returns a setting's extreme values, or all values of a choice.
fn extreme_values(knob: &Knob) -> Vec<String> {
    let values = match knob.kind {
        Kind::Choice(words) => (0..words.len()).map(Value::Choice).collect(),
        Kind::Int(min, max) => vec![Value::Int(min), Value::Int(max)],
        Kind::Share(min, max) => vec![Value::Share(min), Value::Share(max)],
        Kind::Time(min, max) => vec![Value::Time(min), Value::Time(max)],
        Kind::Switch => vec![Value::Switch(false), Value::Switch(true)],
        Kind::Latency(max) => [
            Latency::Constant(Duration::ZERO),
            Latency::Constant(max),
            Latency::Uniform(Duration::ZERO, max),
            Latency::Exponential(max),
            Latency::LogNormal(max, 4.0),
        ]
        .map(Value::Latency)
        .to_vec(),
    };
    values.into_iter().map(|value| knob.text(value)).collect()
}

/// Runs a setup for 10 simulated seconds or about 20,000 events, whichever comes first, and inspects every node.
fn exercise(registry: &Registry, setup: &Setup) -> Result<(), SetupError> {
    let mut run = registry.begin(setup)?;
    run.advance(seconds(10), 20_000);
    let (status, frame) = (run.status(), run.frame(Instant::ZERO));
    assert!(status.up <= NODES && frame.state.len() == NODES as usize);
    (1..=NODES).for_each(|node| assert!(run.inspect(NodeId::new(node)).is_ok()));
    Ok(())
}

/// Checks that each setting runs at its extreme values, with the others at their defaults.
///
/// With a non-default `clock`, a value may be rejected, but the error must name that setting.
pub fn every_knob_runs_at_both_ends_under_every_clock(registry: &Registry) {
    let commands = ["0s inject 1", "2s kill 2", "3s inject 3", "5s restart 2"];
    for entry in registry.entries() {
        for knob in entry.knobs() {
            for value in extreme_values(&knob) {
                let choice = (knob.name, value.as_str());
                let mut choices = vec![choice];
                // Only a narrow tree can be this deep without having too many leaves.
                if choice == ("merkle-depth", "10") && entry.knobs().iter().any(|knob| knob.name == "merkle-fanout") {
                    choices.push(("merkle-fanout", "2"));
                }
                let alone = setup(entry, NODES, 1, &choices, &commands);
                exercise(registry, &alone).unwrap_or_else(|problems| panic!("{choice:?}: {problems:?}"));
                for clock in clocks(entry).into_iter().filter(|_| knob.name != "clock") {
                    let with_clock = [&choices[..], &[("clock", clock)]].concat();
                    let problems = exercise(registry, &setup(entry, NODES, 1, &with_clock, &commands)).err();
                    let fields: Vec<_> =
                        problems.into_iter().flat_map(|error| error.problems).map(|problem| problem.field).collect();
                    assert!(fields.iter().all(|field| field == knob.name), "{choice:?} by {clock}: {fields:?}");
                }
            }
        }
    }
}

/// Checks that every setting that can change during a run can be set to its extreme values.
pub fn live_knobs_can_change_during_a_run(registry: &Registry) {
    for entry in registry.entries() {
        for knob in entry.knobs().into_iter().filter(|knob| knob.live) {
            let turns: Vec<_> =
                extreme_values(&knob).iter().map(|value| format!("set {} {value}", knob.name)).collect();
            let turns = turns.iter().enumerate().map(|(second, turn)| format!("{}s {turn}", second + 2));
            let commands: Vec<_> = ["0s inject 1".to_string()].into_iter().chain(turns).collect();
            let commands: Vec<_> = commands.iter().map(String::as_str).collect();
            exercise(registry, &setup(entry, NODES, 1, &[], &commands))
                .unwrap_or_else(|problems| panic!("{problems:?}"));
        }
    }
}

/// Checks that after a single update, traffic per minute does not grow and messages do not pile up, even if the network
/// duplicates every message.
pub fn messages_stay_bounded(registry: &Registry) {
    // Traffic may grow by 10% from one minute to the next, plus this many messages (of 1,500 bytes) for random
    // variation.
    let stray = f64::from(10 * NODES);
    for entry in registry.entries() {
        for duplication in ["0", "1"] {
            let mut run = begin(registry, &setup(entry, NODES, 1, &[("duplication", duplication)], &["0s inject 1"]));
            let minutes = [1, 2, 3].map(|minute| {
                run.advance(seconds(60 * minute), u64::MAX);
                run.status()
            });
            let grows = |of: fn(&Status) -> f64, stray: f64| {
                let [first, second, third] = minutes.each_ref().map(of);
                third - second > 1.1 * (second - first) + stray
            };
            assert!(!grows(|status| status.sent, stray), "{}: {minutes:?}", entry.info.name);
            assert!(!grows(|status| status.bytes, 1_500.0 * stray), "{}: {minutes:?}", entry.info.name);
            assert!(minutes[2].in_flight <= 20 * NODES as usize, "{}: {minutes:?}", entry.info.name);
        }
    }
}

/// Checks that a run reaches the same state by one advance, many small advances, seeking back and forth, or stepping.
pub fn advance_seek_and_step_are_one_run(registry: &Registry) {
    for entry in registry.entries() {
        let setup = setup(entry, NODES, 5, &[("loss", "10%")], BUSY);
        let expected = after(registry, 20, &setup).digest();
        let mut small = begin(registry, &setup);
        while small.advance(seconds(20), 3) >= 3 {}
        let mut sought = begin(registry, &setup);
        [17, 4, 12, 0, 20].into_iter().for_each(|at| sought.seek(seconds(at)));
        let mut stepped = begin(registry, &setup);
        while stepped.now() < seconds(15) && stepped.step() {}
        // The last step may have passed 20 s, in which case `advance` would do nothing. So use `seek`.
        stepped.seek(seconds(20));
        let found = [small.digest(), sought.digest(), stepped.digest()];
        assert_eq!(found, [expected; 3], "{}", entry.info.name);
    }
}

/// Checks that a run with interactive commands replays identically from its setup, and from that setup's scenario text.
pub fn a_run_replays_from_its_setup_and_from_its_text(registry: &Registry) {
    for entry in registry.entries() {
        let mut run =
            begin(registry, &setup(entry, NODES, 9, &[("latency", "exp(80ms)")], &["0s inject 1", "12s inject 4"]));
        for (at, command) in [(3, "kill random"), (3, "inject random"), (6, "set loss 20%"), (9, "restart all empty")] {
            run.advance(seconds(at), u64::MAX);
            run.command(command).unwrap_or_else(|problem| panic!("{command}: {problem}"));
        }
        run.advance(seconds(20), u64::MAX);
        let setup = run.setup();
        let text = scenario::write(&setup);
        assert_eq!(after(registry, 20, &setup).digest(), run.digest(), "{text}");
        assert_eq!(after(registry, 20, &scenario::read(&text).expect(&text)).digest(), run.digest(), "{text}");
    }
}

/// Checks that a command in the past starts a new branch, and that both branches can be reentered unchanged.
pub fn branches_are_kept(registry: &Registry) {
    for entry in registry.entries() {
        let mut run = after(registry, 20, &setup(entry, NODES, 2, &[], BUSY));
        let first = run.digest();
        run.seek(seconds(6));
        run.command("kill 1-5").expect("nodes are there");
        run.advance(seconds(20), u64::MAX);
        let second = run.digest();
        assert_ne!(first, second, "{}", entry.info.name);
        for expected in [first, second] {
            assert_eq!(run.branches().len(), 1);
            run.enter(0).expect("there is one");
            run.seek(seconds(20));
            assert_eq!(run.digest(), expected, "{}", entry.info.name);
        }
    }
}

/// Checks that a protocol accepts its own commands, and rejects those of other protocols.
pub fn only_declared_commands_are_accepted(registry: &Registry) {
    for entry in registry.entries() {
        for deed in registry.entries().iter().flat_map(|entry| entry.info.deeds) {
            let mut run = begin(registry, &setup(entry, NODES, 1, &[], &["0s kill 3"]));
            let is_own = entry.info.deeds.iter().any(|own| own.name == deed.name);
            for nodes in ["2", "3", "all"] {
                let answer = run.command(&format!("{} {nodes}", deed.name));
                assert_eq!(answer.is_ok(), is_own, "{}: {answer:?}", entry.info.name);
            }
            assert!(run.command(&format!("{} 2 nonsense", deed.name)).is_err(), "{}", entry.info.name);
            run.advance(seconds(10), u64::MAX);
        }
    }
}

/// Checks that invalid commands are rejected, and leave the run unchanged.
pub fn a_refused_command_changes_nothing(registry: &Registry) {
    for entry in registry.entries() {
        let mut run = after(registry, 5, &setup(entry, NODES, 1, &[], BUSY));
        let before = (run.digest(), run.setup());
        let absurd = ["", "dance", "kill 99", "kill zone 7", "set nonsense 1", "set loss 3", "set zones 2", "cut 1 2"];
        for command in absurd {
            assert!(run.command(command).is_err(), "“{command}” was taken");
        }
        assert!(run.enter(7).is_err() && run.watch(700).is_err() && run.inspect(NodeId::new(99)).is_err());
        assert_eq!((run.digest(), run.setup()), before, "{}", entry.info.name);
    }
}

/// Checks that a protocol that redeclares a shared setting keeps its type. The simulator, the page and real nodes read
/// these settings by name.
pub fn shared_knobs_keep_their_kind(registry: &Registry) {
    let shared =
        [clock::KNOBS, network::KNOBS, machine::KNOBS, sim::KNOBS, &[ABSENT, repair::SWITCH, content::MERGE]].concat();
    for (entry, own) in registry.entries().iter().flat_map(|entry| entry.info.knobs.iter().map(move |own| (entry, own)))
    {
        let fits = |knob: &Knob| match (own.kind, knob.kind) {
            (Kind::Choice(own), Kind::Choice(words)) => own.iter().all(|word| words.contains(word)),
            (own, kind) => std::mem::discriminant(&own) == std::mem::discriminant(&kind),
        };
        let taken = shared.iter().find(|knob| knob.name == own.name);
        assert!(taken.is_none_or(fits), "{}: the name `{}` is taken; choose another", entry.info.name, own.name);
    }
}
