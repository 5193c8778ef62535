//! The list of workloads, and the code that runs each on the engine.

use gossip_workshop::observe::recorder::Recorder;
use gossip_workshop::observe::{NoopObserver, Observer};
use gossip_workshop::protocol::{FastPath, NodeId, Protocol, RunLimits};
use gossip_workshop::protocols::rumor::Rumor;
use gossip_workshop::protocols::swim::Swim;
use gossip_workshop::registry::prepare;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::Instant;

use crate::floor::{self, Buffers, Done, SplitMix, Xoshiro};
use crate::members;

/// A benchmark workload, with a baseline implementation (`floor`) and one that uses the engine.
pub struct Workload {
    pub name: &'static str,
    /// The unit of work, such as "message" or "event".
    pub unit: &'static str,
    /// The target for the engine's time, as a multiple of the baseline's. `None` if the ratio is only reported.
    pub max_ratio: Option<f64>,
    pub nodes: u32,
    /// The number of timed runs of each implementation.
    pub rounds: usize,
    pub floor: fn(u32, &mut Memory) -> Done,
    pub engine: fn(u32, &mut Memory) -> Done,
}

/// State that is reused between runs, so that a run need not allocate.
#[derive(Default)]
pub struct Memory {
    buffers: Buffers,
    fast_path: Option<(u32, &'static str, Box<dyn FastPath>)>,
    seed: u32,
}

const SEEDS: u32 = 1_000;
/// Event budgets for one call of `advance`: unlimited, and a small slice.
const WHOLE: u64 = u64::MAX;
const SLICE: u64 = 2_048;

/// All workloads.
///
/// `W3 bare` takes the protocol's fast path, and `W3 general` runs the same scenario on the general engine. `W3
/// general` and `W3 recorded` finish in one call, in which redundant messages are only counted. `W3 played` advances in
/// slices, as the web page does.
pub const WORKLOADS: &[Workload] = &[
    rounds("W1 push", "message", 1_000, floor_push, |n, m| fast_path("push", n, m)),
    rounds("W1 push", "message", 100_000, floor_push, |n, m| fast_path("push", n, m)),
    rounds("W1 push", "message", 1_000_000, floor_push, |n, m| fast_path("push", n, m)),
    rounds("W2 push-pull", "contact", 1_000, floor_push_pull, |n, m| fast_path("push-pull", n, m)),
    rounds("W2 push-pull", "contact", 100_000, floor_push_pull, |n, m| fast_path("push-pull", n, m)),
    rounds("W2 push-pull", "contact", 1_000_000, floor_push_pull, |n, m| fast_path("push-pull", n, m)),
    events("W3 bare", 10_000, Some(2.5), |n, m| fast_path(TIMERS, n, m)),
    events("W3 bare", 100_000, Some(2.5), |n, m| fast_path(TIMERS, n, m)),
    events("W3 bare", 1_000_000, Some(2.5), |n, m| fast_path(TIMERS, n, m)),
    events("W3 general", 10_000, None, timers::<NoopObserver, WHOLE>),
    events("W3 general", 100_000, None, timers::<NoopObserver, WHOLE>),
    events("W3 recorded", 10_000, Some(4.0), timers::<Recorder, WHOLE>),
    events("W3 recorded", 100_000, Some(4.0), timers::<Recorder, WHOLE>),
    events("W3 played", 10_000, None, timers::<Recorder, SLICE>),
    members("W4 bare", 1_000, Some(3.5), swim::<NoopObserver>),
    members("W4 bare", 10_000, Some(5.0), swim::<NoopObserver>),
    members("W4 recorded", 1_000, None, swim::<Recorder>),
    members("W4 recorded", 10_000, None, swim::<Recorder>),
    rounds("W5 1,000 seeds", "message", 1_000, floor_sweep, engine_sweep),
];

type Run = fn(u32, &mut Memory) -> Done;

const fn rounds(name: &'static str, unit: &'static str, nodes: u32, floor: Run, engine: Run) -> Workload {
    let rounds = if nodes >= 1_000_000 { 5 } else { 9 };
    Workload { name, unit, max_ratio: Some(3.0), nodes, rounds, floor, engine }
}

const fn events(name: &'static str, nodes: u32, max_ratio: Option<f64>, engine: Run) -> Workload {
    let rounds = if nodes >= 1_000_000 { 3 } else { 7 };
    let floor = |n: u32, m: &mut Memory| floor::timers::<SplitMix>(n, m.next(), SECONDS);
    Workload { name, unit: "event", max_ratio, nodes, rounds, floor, engine }
}

const fn members(name: &'static str, nodes: u32, max_ratio: Option<f64>, engine: Run) -> Workload {
    let rounds = if nodes >= 10_000 { 1 } else { 5 };
    let floor = |n: u32, m: &mut Memory| members::swim(n, m.next(), 60);
    Workload { name, unit: "node and second", max_ratio, nodes, rounds, floor, engine }
}

/// The simulated duration of W3.
const SECONDS: u64 = 30;

impl Memory {
    fn next(&mut self) -> u64 {
        self.seed += 1;
        u64::from(self.seed)
    }
}

fn floor_push(nodes: u32, memory: &mut Memory) -> Done {
    floor::push::<Xoshiro>(nodes, memory.next(), &mut memory.buffers)
}

fn floor_push_pull(nodes: u32, memory: &mut Memory) -> Done {
    floor::push_pull::<SplitMix>(nodes, memory.next(), &mut memory.buffers)
}

fn setup(protocol: &str, nodes: u32, seed: u32, knobs: &[(&str, &str)], command: &str) -> Setup {
    Setup {
        protocol: protocol.into(),
        nodes: nodes.to_string(),
        seed: seed.to_string(),
        knobs: knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
        commands: vec![command.into()],
        ..Setup::default()
    }
}

/// The `mode` that selects W3, which uses timers. The other modes use synchronous rounds.
const TIMERS: &str = "timers";
const W3: &[(&str, &str)] = &[("fanout", "3"), ("loss", "1%"), ("latency", "10ms..100ms")];

/// Runs one rumor on the fast path. With rounds, it runs until all nodes are informed, and counts messages for push and
/// contacts (a request and its reply) for push-pull. With timers, it counts events.
fn fast_path(mode: &'static str, nodes: u32, memory: &mut Memory) -> Done {
    let seed = memory.next() as u32;
    if memory.fast_path.as_ref().is_none_or(|(n, m, _)| (*n, *m) != (nodes, mode)) {
        let knobs = if mode == TIMERS { W3 } else { &[("clock", "rounds"), ("mode", mode)] };
        let (settings, _) = prepare::<Rumor>(&setup("rumor", nodes, 1, knobs, "0s inject 1")).expect("a plain run");
        memory.fast_path = Some((nodes, mode, Rumor::fast_path(&settings).expect("a plain run")));
    }
    let Some((_, _, fast_path)) = &mut memory.fast_path else { unreachable!("made above") };
    let latest = if mode == TIMERS { Instant::from_micros(SECONDS * 1_000_000) } else { Instant::NEVER };
    let total = fast_path.run(seed, NodeId::new(1), RunLimits { latest, ends_when_all_know: mode != TIMERS });
    let units = match mode {
        TIMERS => total.events,
        "push" => total.sent,
        // Every node makes one contact per round.
        _ => total.at.micros() / 1_000_000 * u64::from(nodes),
    };
    Done { units }
}

fn timers<O: Observer, const MAX_EVENTS: u64>(nodes: u32, memory: &mut Memory) -> Done {
    let setup = setup("rumor", nodes, memory.next() as u32, W3, "0s inject 1");
    let mut run = begin::<Rumor, O>(&setup);
    while run.advance(Instant::from_micros(SECONDS * 1_000_000), MAX_EVENTS) >= MAX_EVENTS {}
    Done { units: run.tally().events }
}

/// Runs W4: SWIM for 60 simulated seconds, in which 5% of the members crash at 20 s.
fn swim<O: Observer>(nodes: u32, memory: &mut Memory) -> Done {
    let mut run = begin::<Swim, O>(&setup("swim", nodes, memory.next() as u32, &[("loss", "1%")], "20s kill 5%"));
    run.advance(Instant::from_micros(60_000_000), u64::MAX);
    Done { units: u64::from(nodes) * 60 }
}

pub fn begin<P: Protocol, O: Observer>(setup: &Setup) -> Simulation<P, O> {
    let (settings, commands) = prepare::<P>(setup).expect("a run");
    Simulation::new(settings, commands).expect("a run")
}

fn floor_sweep(nodes: u32, memory: &mut Memory) -> Done {
    let units = (0..SEEDS).map(|seed| floor::push::<Xoshiro>(nodes, u64::from(seed), &mut memory.buffers).units).sum();
    Done { units }
}

fn engine_sweep(nodes: u32, memory: &mut Memory) -> Done {
    Done { units: (0..SEEDS).map(|_| fast_path("push", nodes, memory).units).sum() }
}
