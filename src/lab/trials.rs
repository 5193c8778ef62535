//! Runs a scenario once per seed, using the protocol's fast path if it has one.

use super::metrics::{self, Scale};
use super::{Digest, Outcome, Plan};
use crate::fingerprint::Fingerprint;
use crate::knob::Problem;
#[cfg(not(target_arch = "wasm32"))]
pub(super) use crate::observe::NoopObserver as TrialObserver;
use crate::sim::query::predicates::is_reviving;
use crate::sim::query::{Ending, Until, ending, has_reached_neighbors, may_miss_nodes};
// The browser build reuses the recorder as its observer. Another observer type would compile a second simulator for
// each protocol, which is not worth the code size.
#[cfg(target_arch = "wasm32")]
pub(super) use crate::observe::recorder::Recorder as TrialObserver;
use crate::observe::{Observer, Tally};
use crate::protocol::{FastPath, NodeId, Protocol, RunLimits};
use crate::settings::Settings;
use crate::sim::command::{Command, Selection, Timed};
use crate::sim::{Simulation, interval};
use crate::time::Instant;

/// Runs a scenario once for each of `seeds`, in order, and passes each outcome to `report`.
///
/// # Errors
///
/// Returns an error before the first run if the simulator rejects the settings or the commands. The fast path does not
/// validate commands, so check them first with [`prepare`](crate::registry::prepare).
pub fn trials<P: Protocol>(
    settings: &Settings,
    commands: &[Timed],
    plan: Plan,
    seeds: &mut dyn Iterator<Item = u32>,
    report: &mut dyn FnMut(u32, Outcome),
) -> Result<(), Problem> {
    let plan = plan.of::<P>(settings, commands);
    if let Some(mut shortcut) = FastPathRunner::new::<P>(settings, commands, plan) {
        seeds.for_each(|seed| report(seed, shortcut.run(seed)));
        return Ok(());
    }
    let scale = Scale::new(settings);
    for seed in seeds {
        let mut settings = settings.clone();
        settings.seed = seed;
        let mut run = Simulation::<P, TrialObserver>::new(settings, commands.to_vec())?;
        report(seed, finish(&mut run, plan, scale));
    }
    Ok(())
}

/// Makes one run on the protocol's fast path, if it has one for these settings and commands.
#[cfg(feature = "cli")]
pub(crate) fn fast_path<P: Protocol>(settings: &Settings, commands: &[Timed], plan: Plan) -> Option<(Outcome, Tally)> {
    let mut shortcut = FastPathRunner::new::<P>(settings, commands, plan)?;
    Some((shortcut.run(settings.seed), shortcut.tally))
}

/// Drives a run to its end and measures it.
pub fn finish<P: Protocol, O: Observer>(run: &mut Simulation<P, O>, plan: Plan, scale: Scale) -> Outcome {
    let ending = drive(run, plan);
    let scale = if run.settings().added > 0 { Scale::new(run.settings()) } else { scale };
    let digest = match plan.digest {
        Digest::Whole => run.digest(),
        Digest::Counters => fingerprint(run.tally()).value(),
    };
    let (at, values) = (run.now(), metrics::measure(run.tally(), scale, run.now()));
    Outcome { ending, at, in_rounds: scale.in_rounds(), values, digest }
}

/// Runs until the plan's end condition is met, stopping at that exact microsecond, and returns why the run ended.
pub fn drive<P: Protocol, O: Observer>(run: &mut Simulation<P, O>, plan: Plan) -> Ending {
    let until = plan.until.unwrap_or(if run.protocol().silence().comes { Until::Quiet } else { Until::All });
    let latest = plan.latest(until, run.interval());
    // Without an explicit end condition, a run of a protocol with a failure detector also waits until every crash is
    // detected.
    let watches = plan.until.is_none() && run.census().is_some();
    let detects = watches || matches!(until, Until::Detected | Until::Failover);
    let stays_local = plan.until.is_none() && may_miss_nodes(run);
    loop {
        let local_ending = || (stays_local && has_reached_neighbors(run)).then_some(Ending::Quiet);
        if !run.awaits_commands()
            && let Some(ending) = ending(run, until).or_else(local_ending)
            && (!watches || run.tally().detection.all_noticed())
            // By default, keep running while a deleted value is spreading again, so that the results show its return.
            && !(plan.until.is_none() && ending == Ending::All && is_reviving(&*run, run.topology()))
        {
            run.advance(run.now(), u64::MAX);
            // Check again, because the last detection may have been retracted in the same microsecond.
            if !detects || run.tally().detection.all_noticed() {
                return ending;
            }
        }
        if !run.run_next(latest) {
            run.advance(latest, u64::MAX);
            return if matches!(until, Until::Time(_)) { Ending::Time } else { Ending::Cap };
        }
    }
}

fn fingerprint(tally: &Tally) -> Fingerprint {
    let mut hasher = Fingerprint::default();
    tally.fingerprint(&mut hasher);
    hasher
}

/// Runs a protocol's fast path, which applies if the only command injects one update at time zero.
struct FastPathRunner {
    fast_path: Box<dyn FastPath>,
    writer: NodeId,
    limits: RunLimits,
    scale: Scale,
    digest: Digest,
    tally: Tally,
}

impl FastPathRunner {
    fn new<P: Protocol>(settings: &Settings, commands: &[Timed], plan: Plan) -> Option<Self> {
        let until = plan.until.unwrap_or(Until::All);
        if cfg!(no_shortcuts) || matches!(until, Until::Quiet | Until::Detected | Until::Failover) {
            return None;
        }
        Some(Self {
            writer: only_writer(commands)?,
            fast_path: P::fast_path(settings)?,
            limits: RunLimits {
                latest: plan.latest(until, interval(settings)),
                ends_when_all_know: until == Until::All,
            },
            scale: Scale::new(settings),
            digest: plan.digest,
            tally: Tally::new(settings.nodes),
        })
    }

    fn run(&mut self, seed: u32) -> Outcome {
        let total = self.fast_path.run(seed, self.writer, self.limits);
        self.tally.add_fast_path_result(&total);
        let at = total.at;
        let ending = match (self.limits.ends_when_all_know, self.tally.all_know()) {
            (true, true) => Ending::All,
            (true, false) => Ending::Cap,
            (false, _) => Ending::Time,
        };
        let digest = match self.digest {
            Digest::Whole => self.whole_digest(at),
            Digest::Counters => fingerprint(&self.tally).value(),
        };
        let values = metrics::measure(&self.tally, self.scale, at);
        Outcome { ending, at, in_rounds: self.scale.in_rounds(), values, digest }
    }

    /// Computes the same digest as [`Simulation::digest`].
    fn whole_digest(&self, at: Instant) -> u64 {
        let mut hasher = Fingerprint::default();
        hasher.add(at.micros());
        self.tally.fingerprint(&mut hasher);
        self.fast_path.fingerprint(&mut hasher);
        hasher.value()
    }
}

/// Returns the writer if the only command injects one update at one node at time zero.
fn only_writer(commands: &[Timed]) -> Option<NodeId> {
    match commands {
        [Timed { at: Instant::ZERO, command: Command::Inject(Selection::Numbers(ranges), None), .. }] => {
            match ranges.as_slice() {
                [(first, last)] if first == last => Some(NodeId::new(*first)),
                _ => None,
            }
        }
        _ => None,
    }
}
