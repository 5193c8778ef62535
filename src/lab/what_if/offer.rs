//! Chooses the experiment to offer for a change of a setting, and adapts it to both the old and the new value.

use super::model::Model;
use super::question::{declaration, has_done, magnitude, measures};
use super::requests::why_fresh;
use super::schedules::{self, Draw, MAX_VICTIMS, Timing};
use super::{Comparison, MeasureSpec, Verdict};
use crate::report::{Action, Measure, Reason, Role, Schedule, TradeOff, Victims};
use crate::settings::Setup;
use crate::sim::command::{Command, Selection, Timed};
use crate::sim::interval;
use crate::time::{Duration, Instant};
use crate::topology::Shape;
use serde::Serialize;

/// The delay between a run's last command, or its start, and the offered schedule.
const DELAY: Duration = Duration::from_secs(3);
/// The maximum number of nodes in an experiment on a key-value store. In a larger cluster, too few of the experiment's
/// keys would be stored on the node that fails.
const MAX_STORE_NODES: u32 = 20;
/// The maximum number of nodes in an experiment on a key-value store, if several of a key's replicas must fail.
const MAX_STORE_NODES_FOR_SEVERAL: u32 = 8;
/// The minimum cluster size for a series of crashes.
const MIN_SERIES_NODES: u32 = 12;
/// The longest time by which a node's downtime exceeds the shorter of two grace periods.
const MAX_OVERSTAY: Duration = Duration::from_secs(5);

/// An experiment that is offered to the user to show the effect of a change.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Offer {
    /// The action that the experiment performs.
    pub id: Action,
    /// The experiment's commands, generated for the runs without the changes in `settings`.
    pub commands: Vec<OfferedCommand>,
    /// The schedule that the commands are generated from.
    pub schedule: Schedule,
    /// How many nodes the experiment crashes, pauses or cuts off, at once or in a series. Restarts do not count.
    pub victims: u32,
    /// The fraction of packets that the experiment drops, if any.
    pub loss: Option<f64>,
    /// The length of the experiment's pause, or the time from its deletion to the restart, in microseconds.
    pub pause: Option<u64>,
    /// The other settings that the experiment changes in both runs. One of them may be `nodes`, to which the
    /// run with the new value can add: see [`Registry::change`](crate::registry::Registry::change).
    pub settings: Vec<OfferedSetting>,
    /// The measure that the experiment is meant to affect.
    pub shows: Measure,
    /// Whether the run has too few crashes to test the setting, whatever its results are.
    pub lacks_fault: bool,
}

/// One command of an [`Offer`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct OfferedCommand {
    /// The command's time from the start of the experiment, in microseconds.
    pub after: u64,
    /// The command without a time.
    pub text: String,
}

/// A setting that an [`Offer`] changes.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct OfferedSetting {
    /// The name of a setting, or `nodes`.
    pub name: String,
    /// The setting's new value.
    pub value: String,
}

/// Both runs of a change, with an [`Offer`] applied.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "AcceptedOffer"))]
#[non_exhaustive]
pub struct Accepted {
    /// The run with the old value.
    pub before: Setup,
    /// The run with the new value.
    pub after: Setup,
    /// When the schedule begins, in microseconds.
    pub start: u64,
    /// The user's commands that the schedule replaces.
    pub dropped: Vec<String>,
}

/// Both runs of a change, with the setting's own experiment as their only commands.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct OwnExperiment {
    /// The run with the old value.
    pub before: Setup,
    /// The run with the new value.
    pub after: Setup,
    /// The experiment, with every setting that it has changed. `None` if the measures need no command.
    pub offer: Option<Offer>,
}

impl Offer {
    /// Returns whether this suggestion is worth showing. `comparison` is the result for its `shows` measure without it.
    pub fn is_needed(&self, comparison: &Comparison) -> bool {
        self.lacks_fault || matches!(comparison.verdict, Verdict::Same | Verdict::Unknown)
    }
}

/// An experiment to suggest to the user, and how to apply it.
pub struct Plan {
    pub offer: Offer,
    /// True if the run lacks the action that the measures need, so the experiment is required. If false, the experiment
    /// is an optional replacement for the run's commands.
    pub is_required: bool,
}

/// Returns the experiment for a change, unless the runs already are that experiment.
pub fn plan(before: &Model, after: &Model, setting: &str) -> Option<Plan> {
    let trade_off = declaration(before, after, setting);
    let (models, measures) = ([before, after], measures(before, after, setting));
    let action = measures.iter().find_map(|asked| asked.id.action())?;
    let is_required = !has_done(after, action);
    let values = models.map(|model| magnitude(model, setting).unwrap_or(1.0) as u32);
    let (smaller, larger) = (values[0].min(values[1]), values[0].max(values[1]));
    // If the user's run has faults of its own, measure those rather than add another.
    let adds_fault = !(is_required && has_own_faults(after));
    let schedule = match trade_off.schedule.filter(|schedule| adds_fault && adds_loss_if_any(*schedule, after)) {
        // When one of the two runs has no replicas, a single crash is enough to show the difference.
        Some(Schedule::CrashSeries) if smaller == 0 => Schedule::CrashMaster,
        Some(schedule) => schedule,
        None => plain(action, after, &measures),
    };
    let current = before.settings.nodes.min(after.settings.nodes);
    let victims = match trade_off.victims {
        _ if !adds_fault => 1,
        Victims::One => 1,
        Victims::Two => 2,
        Victims::SmallerValue => smaller.clamp(1, MAX_VICTIMS),
        Victims::HalfOfSmallerValue => smaller.div_ceil(2).clamp(1, MAX_VICTIMS),
    };
    let needs_storm = adds_fault && trade_off.schedule == Some(Schedule::RollingRestart);
    let storm = after.rolling_restart.filter(|_| needs_storm).map(|restart| restart.storm);
    // If the user's commands are kept, they may name any node.
    let keeps_commands = is_required && !after.own_commands().is_empty();
    // In a tiny cluster, the crash would leave too few nodes to vote, or to raise false alarms about one another.
    let for_crash = if action == Action::Crash { before.usual_nodes.max(after.usual_nodes) } else { 0 };
    let has_custom_graph = models.iter().any(|model| matches!(model.settings.shape, Shape::Lists(_)));
    let nodes = match schedule {
        _ if setting == "nodes" || !adds_fault && keeps_commands => current,
        // Further nodes would have no neighbors.
        _ if has_custom_graph && action == Action::Crash => current,
        _ if !adds_fault => current.max(for_crash),
        // The size gives the old value three masters. The registry then adds the nodes that more replicas need.
        Schedule::CrashSeries => current.max(MIN_SERIES_NODES).max(3 * (values[0] + 1)),
        Schedule::Requests => current,
        Schedule::RollingRestart => storm.map_or(current, |storm| current.max(storm.nodes)),
        _ if action == Action::Requests => {
            let needs_several = schedule == Schedule::WriteCrashRead && victims > 1;
            let limit = if needs_several { MAX_STORE_NODES_FOR_SEVERAL } else { MAX_STORE_NODES };
            // The surviving nodes must be able to hold every replica.
            let needed = larger + if schedule == Schedule::WriteCrashRead { victims } else { 0 };
            (if keeps_commands { current } else { current.min(limit) }).max(2 * victims + 1).max(needed)
        }
        _ if keeps_commands => current,
        _ if is_required => current.max(for_crash),
        _ => current.max(for_crash).max(trade_off.needed_nodes),
    };
    let victims = if schedule == Schedule::CrashSeries { (nodes / 3).min(MAX_VICTIMS) } else { victims.min(nodes) };
    let mut others = if adds_fault { trade_off.other_settings.to_vec() } else { Vec::new() };
    if let Some(storm) = storm {
        others.extend(storm.settings.iter().filter(|(name, _)| *name != setting));
    }
    let resized = (nodes != current).then(|| OfferedSetting { name: "nodes".into(), value: nodes.to_string() });
    let mut offer = Offer {
        id: action,
        commands: Vec::new(),
        schedule,
        victims: if has_victims(schedule) { victims } else { 0 },
        loss: schedules::loss(schedule).map(|percent| f64::from(percent) / 100.0),
        pause: stated_pause(schedule, timing(models)).map(Duration::micros),
        settings: resized.into_iter().chain(changed_settings(&others, larger, after)).collect(),
        shows: shown_measure(&trade_off, &measures, models),
        lacks_fault: !is_required && lacks_crashes(schedule, victims, after),
    };
    let commands = offer.draw(models, current, is_required);
    offer.commands = commands.into_iter().map(|(at, text)| OfferedCommand { after: at.micros(), text }).collect();
    let is_special = trade_off.schedule == Some(schedule) || schedule == Schedule::CrashMaster;
    // The offer's commands are drawn for the smaller cluster.
    let smaller_run = if after.settings.nodes == current { after } else { before };
    let is_new = !offer.settings.is_empty() || is_special && !ends_with(smaller_run, &offer.commands);
    (is_required || is_new).then_some(Plan { offer, is_required })
}

impl Offer {
    fn draw(&self, models: [&Model; 2], nodes: u32, keeps_commands: bool) -> Vec<(Duration, String)> {
        let (schedule, seed) = (self.schedule, models[1].settings.seed);
        let draw = Draw { schedule, victims: self.victims.clamp(1, nodes), seed, nodes };
        draw.commands(models[1], timing(models), keeps_commands)
    }
}

impl Plan {
    /// Applies the offer to both `setups`, whose models are `models`. `now` is how far the user has played them.
    pub fn apply(&self, setups: [&Setup; 2], models: [&Model; 2], now: Option<Instant>) -> Accepted {
        let is_kept = |timed: &&Timed| {
            self.is_required || matches!(&timed.command, Command::Set(name, _) if name != "loss" && !self.sets(name))
        };
        let kept = models.map(|model| Vec::from_iter(model.own_commands().iter().filter(is_kept)));
        let start = match (kept.iter().flatten().map(|timed| timed.at).max(), now) {
            (Some(last), Some(now)) => last.max(now),
            (last, _) => last.unwrap_or_default() + DELAY,
        };
        // A rolling restart that is kept would bring a crashed node back, so it must finish first.
        let start = if self.is_required { start.max(models[1].end_of_restarts()) } else { start };
        let [before, after] = [0, 1].map(|side| {
            let mut setup = Setup { branches: Vec::new(), ..setups[side].clone() };
            let mut nodes = models[side].settings.nodes;
            for OfferedSetting { name, value } in &self.offer.settings {
                if name == "nodes" {
                    (nodes, setup.nodes) = (value.parse().unwrap_or(nodes), value.clone());
                } else {
                    setup.knobs.insert(name.clone(), value.clone());
                }
            }
            let drawn = self.offer.draw([models[1 - side], models[side]], nodes, self.is_required);
            let drawn = drawn.into_iter().map(|(after, text)| format!("{} {text}", start + after));
            setup.commands = kept[side].iter().map(ToString::to_string).chain(drawn).collect();
            setup
        });
        let dropped = models[1].own_commands().iter().filter(|timed| !is_kept(timed));
        Accepted { before, after, start: start.micros(), dropped: dropped.map(ToString::to_string).collect() }
    }

    /// Returns whether the offer changes this setting.
    pub fn sets(&self, name: &str) -> bool {
        self.offer.settings.iter().any(|setting| setting.name == name)
    }
}

/// Returns the schedule that performs an action, and adds no fault that its measures can do without.
fn plain(action: Action, model: &Model, measures: &[MeasureSpec]) -> Schedule {
    let has_outage = measures.iter().any(|asked| asked.id == Measure::OutageTime);
    let has_servers = model.trade_offs.iter().any(|trade_off| trade_off.schedule == Some(Schedule::CrashServers));
    match action {
        Action::Requests => Schedule::Requests,
        Action::Crash if has_outage && has_servers => Schedule::CrashServers,
        Action::Crash if has_outage => Schedule::CrashMaster,
        Action::Crash => Schedule::Crash,
        Action::Inject | Action::Average => Schedule::Update,
        Action::ConcurrentWrites => Schedule::ConcurrentWrites,
        Action::RollingRestart => Schedule::RollingRestart,
        Action::Deletion => Schedule::CrashRemoveRestart,
    }
}

/// Returns whether a schedule crashes, pauses or cuts off nodes. A rolling restart does not count.
fn has_victims(schedule: Schedule) -> bool {
    use Schedule::{ConcurrentWrites, LossUpdate, Requests, RollingRestart, Update};
    !matches!(schedule, Update | LossUpdate | ConcurrentWrites | RollingRestart | Requests)
}

/// Returns the wait that a schedule derives from the two values of the setting, if it has one.
fn stated_pause(schedule: Schedule, timing: Timing) -> Option<Duration> {
    match schedule {
        Schedule::PauseCrash | Schedule::PauseCrashMaster => Some(timing.pause),
        Schedule::CrashRemoveRestart => Some(timing.downtime),
        _ => None,
    }
}

/// Returns `false` if the schedule uses packet loss, but no more than the network already has.
fn adds_loss_if_any(schedule: Schedule, model: &Model) -> bool {
    schedules::loss(schedule).is_none_or(|percent| model.settings.share("loss") < f64::from(percent) / 100.0)
}

fn has_own_faults(model: &Model) -> bool {
    let is_harmless = |command: &Command| match command {
        Command::Inject(..) | Command::Remove(_) => true,
        Command::Set(name, _) => name != "loss",
        _ => model.is_request(command),
    };
    model.settings.share("loss") > 0.0 || !model.own_commands().iter().all(|timed| is_harmless(&timed.command))
}

/// Returns whether a schedule is about several crashes, and the run has fewer, and no other fault to measure.
fn lacks_crashes(schedule: Schedule, victims: u32, model: &Model) -> bool {
    let needed = match schedule {
        Schedule::CrashServers => victims,
        Schedule::CrashSeries => 2,
        _ => return false,
    };
    let killed = model.commands.iter().map(|timed| match &timed.command {
        Command::Kill(Selection::Numbers(ranges)) => ranges.iter().map(|(first, last)| last - first + 1).sum(),
        Command::Kill(Selection::Random) => 1,
        Command::Kill(_) => needed,
        _ => 0,
    });
    !model.silences_live_nodes() && killed.fold(0, u32::saturating_add) < needed
}

fn changed_settings(wanted: &[(&str, &str)], larger: u32, model: &Model) -> Vec<OfferedSetting> {
    let settings = wanted.iter().map(|(name, value)| OfferedSetting {
        name: name.to_string(),
        value: if *value == TradeOff::LARGER_VALUE { larger.to_string() } else { value.to_string() },
    });
    settings.filter(|setting| model.settings.text(&setting.name).is_some_and(|text| text != setting.value)).collect()
}

/// Returns the measure that is least likely to change unless the run includes the fault that the setting is meant for.
fn shown_measure(trade_off: &TradeOff, measures: &[MeasureSpec], models: [&Model; 2]) -> Measure {
    // A brief partition ends before any node stands in for a replica, so sloppy quorums act like strict ones.
    let is_brief = trade_off.schedule == Some(Schedule::BriefPartition);
    let reads_are_fresh = models.iter().all(|model| why_fresh(model) == Some(Reason::QuorumsOverlap))
        || is_brief && measures.iter().any(|asked| asked.reason == Some(Reason::AlreadyOverlap));
    let mistakes = measures.iter().find(|asked| asked.id.counts_mistakes() && !asked.is_extra);
    let is_about_size = trade_off.needed_nodes > 0;
    let cost = measures.iter().find(|asked| is_about_size && asked.role == Role::Cost);
    let declared = trade_off.impacts.iter().map(|impact| impact.measure);
    let mut movable = declared.filter(|id| measures.iter().any(|asked| asked.id == *id));
    let first = movable.find(|id| !(reads_are_fresh && *id == Measure::StaleReads));
    mistakes.or(cost).map(|asked| asked.id).or(first).unwrap_or(measures[0].id)
}

fn timing(models: [&Model; 2]) -> Timing {
    let [a, b] = models.map(|model| model.detection_delay().micros());
    // Detectors take somewhat longer than their timeouts, so the pause is closer to the longer one.
    let pause = (a.min(b) + 4 * a.max(b)) / 5;
    let precision = if pause >= 1_000_000 { 100_000 } else { 1_000 };
    Timing {
        round: interval(&models[0].final_settings).max(interval(&models[1].final_settings)),
        noticed: models[0].time_scale().max(models[1].time_scale()),
        pause: Duration::from_micros((pause / precision).max(1) * precision),
        downtime: downtime(models),
    }
}

/// Returns a time just above the shorter grace period. The rest of the longer one is left for the restarted node to
/// receive a tombstone.
fn downtime(models: [&Model; 2]) -> Duration {
    if !models.iter().all(|model| model.settings.has("grace")) {
        return Duration::ZERO;
    }
    let [a, b] = models.map(|model| model.settings.time("grace"));
    let overstay = Duration::from_micros(a.micros().abs_diff(b.micros()) / 5);
    a.min(b) + overstay.min(MAX_OVERSTAY)
}

/// Returns whether a run ends with these commands, at the same distances in time.
fn ends_with(model: &Model, commands: &[OfferedCommand]) -> bool {
    let Some(first) = model.commands.len().checked_sub(commands.len()) else { return false };
    let last = &model.commands[first..];
    last.iter().zip(commands).all(|(timed, one)| {
        // The texts may differ in their units.
        let is_same = Timed::new(timed.at, &one.text).is_ok_and(|offered| offered.command == timed.command);
        is_same && timed.at.since(last[0].at).micros() == one.after
    })
}
