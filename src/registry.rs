//! Every protocol behind one face: one line each; and how runs of them begin.

pub mod corrections;
mod error;
mod failure;
pub mod family;
mod lines;
mod list;
mod subsets;
mod what_if;

pub use error::SetupError;
pub use list::Registry;

#[cfg(feature = "cli")]
use crate::engine::reports::questions::Conclusion;
use crate::engine::{Engine, Run, branches};
use crate::kit::content::Content;
use crate::knob::{Knob, Problem};
use crate::lab::what_if::Model;
use crate::lab::{self, Outcome, Plan, TrialReport};
use crate::protocol::{Info, Protocol, TopologyUse};
use crate::protocols::rumor::{Rumor, RumorOf};
use crate::protocols::*;
use crate::report::Category;
use crate::settings::{Settings, Setup};
use crate::sim::command::Timed;
use crate::sim::{self, Simulation, clock, growth, machine, network};
#[cfg(feature = "cli")]
use crate::time::Instant;
use family::Family;

/// Every protocol, in the order of the menu. Prefer [`Registry::builtin`]: a crate that reads this constant compiles
/// the simulator again for each protocol.
pub const REGISTRY: &[Entry] = &[
    RUMOR.with_category(Category::Spread),
    Entry::shared_except_trials::<anti_entropy::AntiEntropy>().with_category(Category::Spread),
    Entry::shared_except_trials::<mail::Mail>().with_category(Category::Spread),
    Entry::shared_except_trials::<central::Central>().with_category(Category::Spread),
    Entry::shared_except_trials::<push_sum::PushSum>().with_category(Category::Spread),
    Entry::of::<heartbeat::Heartbeat>().with_category(Category::Detect),
    Entry::shared::<heartbeats::Heartbeats>().with_category(Category::Detect),
    Entry::of::<swim::Swim>().with_category(Category::Detect).with_default_nodes(6),
    Entry::of::<serf::Serf>().with_category(Category::Detect).with_default_nodes(6),
    Entry::of::<consul::Consul>().with_category(Category::Failover).with_default_nodes(8),
    Entry::of::<redis::Redis>().with_category(Category::Failover).with_default_nodes(6),
    Entry::shared_except_trials::<dynamo::Dynamo>().with_category(Category::Store).with_default_nodes(8),
    Entry::shared::<cassandra::Cassandra>().with_category(Category::Store).with_default_nodes(6),
    Entry::shared_except_trials::<riak::Riak>().with_category(Category::Store).with_default_nodes(8),
    #[cfg(feature = "python")]
    Entry::shared::<program::Program>(),
];

/// The registry that the functions of this module use.
static BUILTIN: Registry = Registry::builtin();

/// What real nodes did: no menu offers it, for it needs some.
const RECORDED: Entry = Entry {
    trials: |_, _, _, _| Err(needs_own_seed()),
    model: |_| Err(needs_own_seed()),
    #[cfg(feature = "cli")]
    conclude: |_, _, _| Err(needs_own_seed()),
    ..Entry::of::<recorded::Recorded>()
};

fn needs_own_seed() -> Problems {
    vec![Problem::new("protocol", "A recording cannot be run with other seeds. Use gossip-lab replay.")]
}

/// Rumors come in two builds: one in which a version is all there is to say, so that a million nodes fit, and one whose
/// updates carry contents.
const RUMOR: Entry = Entry {
    begin: |setup| match needs_contents(setup) {
        true => begin_recorded::<RumorOf<Content>>(setup),
        false => begin_recorded::<Rumor>(setup),
    },
    trials: |setup, horizon, seeds, report| match needs_contents(setup) {
        true => run_trials::<RumorOf<Content>>(setup, horizon, seeds, report),
        false => run_trials::<Rumor>(setup, horizon, seeds, report),
    },
    model: |setup| match needs_contents(setup) {
        true => model::<RumorOf<Content>>(setup),
        false => model::<Rumor>(setup),
    },
    #[cfg(feature = "cli")]
    conclude: |setup, plan, horizon| match needs_contents(setup) {
        true => conclude::<RumorOf<Content>>(setup, plan, horizon),
        false => conclude::<Rumor>(setup, plan, horizon),
    },
    ..Entry::of::<Rumor>()
};

fn needs_contents(setup: &Setup) -> bool {
    Settings::check(setup, &knobs(&Rumor::INFO)).is_ok_and(|settings| rumor::needs_contents(&settings))
}

/// A protocol behind one face.
#[derive(Clone, Copy)]
pub struct Entry {
    /// What is fixed about it.
    pub info: Info,
    /// The cluster size that the page starts with: large enough to show the protocol's mechanism.
    pub default_nodes: u32,
    /// See [`Protocol::MAIN_SETTINGS`].
    pub main_settings: &'static [&'static str],
    /// Its group in the page's menu.
    pub category: Category,
    /// See [`Protocol::TOPOLOGY`].
    pub topology: TopologyUse,
    /// See [`Protocol::CAN_ADD_NODES`].
    pub can_add_nodes: bool,
    check: fn(&Setup) -> Result<(), Problems>,
    begin: fn(&Setup) -> Result<Box<dyn Engine>, Problems>,
    trials: Trials,
    model: fn(&Setup) -> Result<Model, Problems>,
    #[cfg(feature = "cli")]
    pub(crate) conclude: fn(&Setup, Plan, Instant) -> Result<Conclusion, Problems>,
}

/// Bare runs of one set-up, one per seed; see [`lab::trials`].
type Trials = fn(&Setup, Plan, &mut dyn Iterator<Item = u32>, &mut TrialReport<'_>) -> Result<(), Problems>;

/// Everything that is wrong with a set-up.
pub type Problems = Vec<Problem>;

impl Entry {
    /// Returns the entry of protocol `P`, for [`Registry::with`].
    pub const fn of<P: Protocol>() -> Self {
        let check = |setup: &Setup| prepare::<P>(setup).map(|_| ());
        Self {
            info: P::INFO,
            default_nodes: 4,
            main_settings: P::MAIN_SETTINGS,
            category: Category::Other,
            topology: P::TOPOLOGY,
            can_add_nodes: P::CAN_ADD_NODES,
            check,
            begin: begin_recorded::<P>,
            trials: run_trials::<P>,
            model: model::<P>,
            #[cfg(feature = "cli")]
            conclude: conclude::<P>,
        }
    }

    /// One that needs no world of its own; it has a line in [`family`], too.
    const fn shared<P: Protocol>() -> Self {
        Self {
            info: P::INFO,
            main_settings: P::MAIN_SETTINGS,
            topology: P::TOPOLOGY,
            can_add_nodes: P::CAN_ADD_NODES,
            ..Self::of::<Family>()
        }
    }

    /// Like [`shared`](Self::shared), for a protocol whose sweeps are faster with a simulator of its own. The page does
    /// without that copy, to stay small.
    const fn shared_except_trials<P: Protocol>() -> Self {
        let trials: Trials = if cfg!(target_arch = "wasm32") { run_trials::<Family> } else { run_trials::<P> };
        let model = if cfg!(target_arch = "wasm32") { model::<Family> } else { model::<P> };
        Self {
            trials,
            model,
            #[cfg(feature = "cli")]
            conclude: conclude::<P>,
            ..Self::shared::<P>()
        }
    }

    /// Sets the cluster size that the page starts with.
    #[must_use]
    pub const fn with_default_nodes(self, default_nodes: u32) -> Self {
        Self { default_nodes, ..self }
    }

    /// Sets its group in the page's menu.
    #[must_use]
    pub const fn with_category(self, category: Category) -> Self {
        Self { category, ..self }
    }

    /// All knobs that a run of this protocol has: its own, and those of clock, network and world.
    pub fn knobs(&self) -> Vec<Knob> {
        knobs(&self.info)
    }
}

/// The protocol of this name.
pub fn find(name: &str) -> Result<&'static Entry, Problem> {
    BUILTIN.find(name)
}

/// Says everything that is wrong with a set-up, without beginning the run.
pub fn check(setup: &Setup) -> Result<(), Problems> {
    Ok(BUILTIN.check(setup)?)
}

/// Begins a recorded run that stands at time zero.
pub fn begin(setup: &Setup) -> Result<Box<dyn Engine>, Problems> {
    Ok(BUILTIN.begin(setup)?)
}

/// Runs a set-up bare, once for each of `seeds` instead of its own; `report` gets each outcome.
pub fn trials(
    setup: &Setup,
    plan: Plan,
    seeds: &mut dyn Iterator<Item = u32>,
    report: &mut dyn FnMut(u32, Outcome),
) -> Result<(), Problems> {
    Ok(BUILTIN.trials(setup, plan, seeds, report)?)
}

/// Checks a set-up for protocol `P`: its settings, its commands, and how they fit together.
pub fn prepare<P: Protocol>(setup: &Setup) -> Result<(Settings, Vec<Timed>), Problems> {
    let mut problems = Vec::new();
    let mut commands = Vec::new();
    for text in &setup.commands {
        match Timed::parse(text) {
            Ok(timed) => commands.push(timed),
            Err(problem) => problems.push(problem),
        }
    }
    // A family's members are told apart by the set-up.
    let info =
        if P::INFO.name.is_empty() { find(&setup.protocol).map_err(|problem| vec![problem])?.info } else { P::INFO };
    let settings = match Settings::check(setup, &knobs(&info)) {
        Ok(settings) => settings,
        Err(others) => return Err([others, problems].concat()),
    };
    problems.extend(sim::check_clock(&settings).err());
    match P::new(&settings) {
        Ok(protocol) => {
            sim::aliases::resolve(&mut commands, &protocol.deeds());
            problems.extend(growth::check_all(&protocol, &settings, &commands));
        }
        Err(problem) => problems.push(problem),
    }
    if problems.is_empty() { Ok((settings, commands)) } else { Err(problems) }
}

fn begin_recorded<P: Protocol>(setup: &Setup) -> Result<Box<dyn Engine>, Problems> {
    let (settings, commands) = prepare::<P>(setup)?;
    let simulation = Simulation::<P, _>::new(settings, commands).map_err(|problem| vec![problem])?;
    let branches =
        branches::read(&simulation, simulation.commands(), &setup.branches).map_err(|problem| vec![problem])?;
    Ok(Box::new(Run::new(setup.clone(), simulation, branches)))
}

fn run_trials<P: Protocol>(
    setup: &Setup,
    plan: Plan,
    seeds: &mut dyn Iterator<Item = u32>,
    report: &mut TrialReport<'_>,
) -> Result<(), Problems> {
    let (settings, commands) = prepare::<P>(setup)?;
    lab::trials_with_limits::<P>(&settings, &commands, plan, seeds, report).map_err(|problem| vec![problem])
}

#[cfg(feature = "cli")]
fn conclude<P: Protocol>(setup: &Setup, plan: Plan, horizon: Instant) -> Result<Conclusion, Problems> {
    let (settings, commands) = prepare::<P>(setup)?;
    Conclusion::of::<P>(settings, commands, plan, horizon).map_err(|problem| vec![problem])
}

fn model<P: Protocol>(setup: &Setup) -> Result<Model, Problems> {
    let (settings, commands) = prepare::<P>(setup)?;
    lab::what_if::model::<P>(settings, commands).map_err(|problem| vec![problem])
}

fn knobs(info: &Info) -> Vec<Knob> {
    let clock = if info.ticks_by_clock { clock::KNOBS } else { &[] };
    let world = [clock, network::KNOBS, machine::KNOBS, sim::KNOBS].concat();
    // A protocol may have a default of its own for a knob of the world.
    let is_own = |knob: &Knob| info.knobs.iter().any(|own| own.name == knob.name);
    info.knobs.iter().copied().chain(world.into_iter().filter(|knob| !is_own(knob))).collect()
}
