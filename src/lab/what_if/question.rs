//! Chooses what to measure for a change of one setting, from the protocol's declarations and the run's commands.

use super::model::{Model, cuts_off};
use super::{Offer, Scope, plan};
use crate::knob::{Latency, Value};
use crate::report::{Action, Cap, Impact, Measure, Reason, Role, TradeOff, Trend, Unit};
use crate::sim::command::link_commands::leaves_links_blocked;
use crate::sim::interval;
use crate::time::{Duration, Instant};
use serde::Serialize;

const MAX_MEASURES: usize = 3;
/// With fewer reads and writes than this, a series of requests is offered, because a single read is almost never stale.
const MIN_REQUESTS: usize = 8;
/// At or above this loss rate, nodes stay marked dead for so long that false alarms decrease as detection gets worse.
const HEAVY_LOSS: f64 = 0.5;
/// The lengths, in seconds, to which measurement periods are rounded up, so that they read well and seldom change with
/// a setting.
const ROUND_LENGTHS: [u64; 9] = [10, 30, 60, 120, 180, 300, 600, 1_800, 3_600];

/// What to measure for a change.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Question {
    /// One to four measures. The first is the setting's main effect.
    pub measures: Vec<Asked>,
    /// The ids of `measures`, with the measurement periods to use for both the old and the new value.
    pub scope: Scope,
    /// The action to add first, if the run lacks the one that the measures need.
    pub offer: Option<Offer>,
    /// An experiment that shows the setting's purpose, if the run is measurable but tests something else. It is worth
    /// showing if [`Offer::is_needed`] returns `true`.
    pub suggestion: Option<Offer>,
}

/// One measure of a [`Question`].
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Asked {
    /// What is measured.
    pub id: Measure,
    /// Whether the measure is a gain or a cost in the setting's trade-off.
    pub role: Role,
    /// The unit of the measure's values.
    pub unit: Unit,
    /// The direction that the protocol declares for this change, if any.
    pub expected: Option<Direction>,
    /// The explanation to show if the measure turns out about the same.
    pub reason: Option<Reason>,
    /// Whether nodes are cut off or paused, so that only the largest connected group is measured.
    pub is_largest_group: bool,
}

/// The direction of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ExpectedDirection"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Direction {
    More,
    Less,
}

/// Returns what to measure for a change of `setting` from the scenario `before` to the scenario `after`.
pub fn question(before: &Model, after: &Model, setting: &str) -> Question {
    let measures = measures(before, after, setting);
    let scope = scope(measures.iter().map(|asked| asked.id).collect(), [before, after]);
    let (offer, suggestion) = match plan(before, after, setting) {
        Some(plan) if plan.is_required => (Some(plan.offer), None),
        plan => (None, plan.map(|plan| plan.offer)),
    };
    Question { measures, scope, offer, suggestion }
}

/// Returns the trade-off that the protocol declares for `setting`, unless the protocol itself is being changed.
pub(super) fn declaration(before: &Model, after: &Model, setting: &str) -> Option<&'static TradeOff> {
    choose(after, setting).filter(|_| before.settings.protocol == after.settings.protocol)
}

pub(super) fn measures(before: &Model, after: &Model, setting: &str) -> Vec<Asked> {
    let declared = declaration(before, after, setting);
    // Without a declared trade-off, as when the protocol changes, use the old protocol's measures for cluster size.
    let impacts = declared.or_else(|| choose(before, "nodes")).map_or(&[][..], |trade_off| trade_off.impacts);
    let ask = |impact: &Impact| match declared {
        Some(trade_off) if [before, after].iter().all(|model| is_capped(trade_off, model)) => {
            Asked { reason: Some(Reason::Capped), ..asked(impact.measure, impact.role) }
        }
        Some(_) => Asked {
            expected: expected(impact.trend, setting, before, after),
            reason: impact.reason,
            ..asked(impact.measure, impact.role)
        },
        None => asked(impact.measure, impact.role),
    };
    let is_load = |impact: &Impact| impact.measure == Measure::MessagesPerNode;
    let is_compared = |value| [before, after].iter().any(|model| model.settings.choice(setting) == value);
    let modeled = impacts.iter().filter(|impact| !impact.unmodeled_value.is_some_and(is_compared));
    let mut measures: Vec<_> = modeled.filter(|one| declared.is_some() || !is_load(one)).map(ask).collect();
    adapt(&mut measures, [before, after]);
    // A larger cluster sends more in total even if the load on each node is constant. During a spread, though, the
    // load would seem to fall, because more of the nodes are still waiting for the update. A protocol whose
    // nodes send regardless declares the load itself.
    let is_spread = measures.iter().any(|asked| asked.id.action() == Some(Action::Inject));
    let [has_rate, has_load] =
        [Measure::Messages, Measure::MessagesPerNode].map(|id| measures.iter().any(|asked| asked.id == id));
    if setting == "nodes" && has_rate && !has_load && (!is_spread || impacts.iter().any(is_load)) {
        measures.push(asked(Measure::MessagesPerNode, Role::Cost));
    }
    // Under a stop rule, a higher rate may only mean that the same messages are sent sooner. Another update, or
    // the wait for a later command, would add messages that are no part of the spread.
    let has_total = |model: &Model| model.has_stop_rule() && model.times_of(Action::Inject) == [model.commanded().1];
    if setting == "fanout" && has_rate && is_spread && has_total(before) && has_total(after) {
        measures.push(asked(Measure::TotalMessages, Role::Cost));
    }
    let overlaps = |model: &Model| model.is_sloppy && model.clients.is_some_and(|clients| clients.quorums_overlap);
    for asked in &mut measures {
        if asked.id == Measure::StaleReads && overlaps(before) && overlaps(after) {
            asked.reason.get_or_insert(Reason::AlreadyOverlap);
        }
        asked.is_largest_group = match asked.id {
            Measure::DetectionTime => after.start_of(Action::Crash) > last_done(after, Action::Crash),
            Measure::OutageTime => after.commands.iter().any(|timed| cuts_off(&timed.command)),
            _ => false,
        };
    }
    measures
}

/// Returns whether the protocol of `other` can be measured in the same way as that of `model`, which has the same commands.
pub fn suits(model: &Model, other: &Model) -> bool {
    let action = choose(model, "nodes").and_then(TradeOff::action);
    let key = |model: &Model| model.clients.map(|clients| clients.key);
    other.trade_offs.iter().any(|trade_off| trade_off.action() == action)
        && (action != Some(Action::Requests) || key(model) == key(other))
}

fn asked(id: Measure, role: Role) -> Asked {
    Asked { id, role, unit: id.unit(), expected: None, reason: None, is_largest_group: false }
}

/// Returns the setting's declared trade-off that matches the run's latest action, or else its first one.
fn choose(model: &Model, setting: &str) -> Option<&'static TradeOff> {
    let declared = model.trade_offs.iter().filter(|trade_off| trade_off.setting == setting);
    declared.rev().max_by_key(|trade_off| trade_off.action().and_then(|action| last_done(model, action)))
}

fn last_done(model: &Model, action: Action) -> Option<Instant> {
    let times = model.times_of(action);
    match action {
        Action::Requests => times.last().copied().filter(|_| times.len() >= MIN_REQUESTS),
        // A partition or a pause can be measured like a crash, but may only be preparation for another action.
        Action::Crash => times.last().copied(),
        _ => model.start_of(action),
    }
}

/// Returns whether a run has enough of an action to measure.
pub(super) fn has_done(model: &Model, action: Action) -> bool {
    if action == Action::Crash { model.start_of(action) } else { last_done(model, action) }.is_some()
}

/// Replaces measures that would mislead in these runs, and adds `Missed` if an update may not reach every node.
fn adapt(measures: &mut Vec<Asked>, models: [&Model; 2]) {
    let position = |measures: &[Asked], id| measures.iter().position(|asked| asked.id == id);
    if models.iter().any(|model| keeps_nodes_dead(model))
        && let Some(index) = position(measures, Measure::FalseAlarms)
    {
        measures[index] = Asked { id: Measure::BelievedDead, unit: Unit::Share, ..measures[index] };
    }
    let time = position(measures, Measure::SpreadTime).or(position(measures, Measure::LastDelivery));
    let Some(time) = time else { return };
    let (role, has_stop_rule) = (measures[time].role, models.iter().any(|model| model.has_stop_rule()));
    if has_stop_rule {
        measures[time] = asked(Measure::LastDelivery, role);
    }
    if models.iter().any(|model| model.can_die_out() || leaves_links_blocked(&model.commands)) {
        let missed = position(measures, Measure::Missed).map(|index| measures.remove(index));
        // A rumor that dies out early would look fast, so list the number of nodes that it missed first.
        measures.insert(usize::from(!has_stop_rule), missed.unwrap_or(asked(Measure::Missed, role)));
        measures.truncate(MAX_MEASURES);
    }
}

/// Returns whether live nodes can stay marked dead for long, so that a count of false alarms understates the harm.
fn keeps_nodes_dead(model: &Model) -> bool {
    let is_too_short =
        model.detection.timeout > Duration::ZERO && model.detection.timeout <= interval(&model.final_settings);
    is_too_short || model.silences_live_nodes() || model.final_settings.share("loss") >= HEAVY_LOSS
}

fn expected(trend: Trend, setting: &str, before: &Model, after: &Model) -> Option<Direction> {
    let rank = |model: &Model| match trend {
        Trend::Rises => magnitude(model, setting),
        Trend::Falls => magnitude(model, setting).map(|magnitude| -magnitude),
        Trend::Ranked(values) => {
            let value =
                if setting == "topology" { model.settings.shape.to_string() } else { model.settings.text(setting)? };
            values.iter().position(|ranked| *ranked == value).map(|rank| rank as f64)
        }
        Trend::Varies | Trend::Flat => None,
    };
    let (old, new) = (rank(before)?, rank(after)?);
    (old != new).then_some(if new > old { Direction::More } else { Direction::Less })
}

fn is_capped(trade_off: &TradeOff, model: &Model) -> bool {
    let limit = trade_off.cap.and_then(|cap| match cap {
        Cap::Peers => Some(f64::from(model.settings.nodes - 1)),
        Cap::Setting(name) => magnitude(model, name),
    });
    limit.is_some() && magnitude(model, trade_off.setting) >= limit
}

/// Returns a setting's value as a number that orders it among its other values.
pub(super) fn magnitude(model: &Model, setting: &str) -> Option<f64> {
    let settings = &model.settings;
    if setting == "nodes" {
        return Some(settings.nodes.into());
    }
    Some(match settings.knob(setting).ok()?.parse(&settings.text(setting)?).ok()? {
        Value::Choice(index) => index as f64,
        // A capacity of zero means no limit.
        Value::Int(0) if setting == "capacity" => f64::INFINITY,
        Value::Int(number) => number as f64,
        Value::Share(share) => share,
        Value::Switch(is_on) => u8::from(is_on).into(),
        Value::Time(time) => time.seconds(),
        Value::Latency(latency) => typical(latency).seconds(),
    })
}

fn typical(latency: Latency) -> Duration {
    match latency {
        Latency::Uniform(low, high) => Duration::from_micros(low.micros().midpoint(high.micros())),
        Latency::Constant(time) | Latency::Exponential(time) | Latency::LogNormal(time, _) => time,
    }
}

#[cfg(feature = "cli")]
impl Model {
    /// Returns the scope that What if would give these measures in this scenario.
    pub(crate) fn scope(&self, measures: Vec<Measure>) -> Scope {
        scope(measures, [self, self])
    }

    /// Returns when to stop waiting for an outcome of this scenario: one horizon after its last command or restart.
    /// `cap` is the run's [time limit](crate::lab::Plan::cap).
    pub(crate) fn deadline(&self, cap: Option<Duration>) -> crate::time::Instant {
        // A rolling restart can take days, so follow it only as far as the run itself goes.
        let cap = cap.unwrap_or(interval(&self.settings) * crate::lab::CAP_ROUNDS);
        let last_restart = self.end_of_restarts().min(crate::time::Instant::ZERO + cap);
        self.commanded().1.max(last_restart) + Duration::from_micros(self.scope(Vec::new()).horizon)
    }
}

fn scope(measures: Vec<Measure>, models: [&Model; 2]) -> Scope {
    let longest = |length: fn(&Model) -> Duration| length(models[0]).max(length(models[1]));
    let (timeout, round) = (longest(|model| model.detection.timeout), longest(|model| interval(&model.settings)));
    let latency = longest(|model| typical(model.final_settings.latency("latency")));
    let horizon =
        Duration::from_secs(120).max(timeout * 6).max(round.max(latency) * 60).max(longest(|one| one.horizon));
    let commanded = longest(|model| model.commanded().1.max(model.end_of_restarts()).since(model.commanded().0));
    let aftermath = Duration::from_secs(30).max(timeout * 2).max(round * 10);
    let window = if measures.contains(&Measure::BelievedDead) {
        commanded + Duration::from_secs(60).max(timeout * 2).max(round * 10)
    } else if measures.contains(&Measure::FalseAlarms) {
        commanded + aftermath
    } else if measures.contains(&Measure::FalseDeaths) {
        let restarts =
            longest(|model| model.end_of_restarts().since(model.start_of(Action::RollingRestart).unwrap_or_default()));
        restarts + aftermath
    } else if measures.iter().any(|measure| measure.action() == Some(Action::Requests)) {
        Duration::from_secs(30)
    } else {
        Duration::from_secs(10).max(round * 5)
    };
    Scope::new(measures, round_up(window), round_up(horizon))
}

fn round_up(length: Duration) -> Duration {
    let seconds = length.micros().div_ceil(1_000_000);
    let rounded = ROUND_LENGTHS.into_iter().find(|round| *round >= seconds).unwrap_or(seconds.next_multiple_of(3_600));
    Duration::from_secs(rounded).min(Duration::LONGEST)
}
