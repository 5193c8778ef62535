//! Chooses what to measure for a change of one setting, from the protocol's declarations and the run's commands.

use super::model::{Model, cuts_off};
use super::{Offer, OwnWindow, Scope, plan};
use crate::knob::Value;
use crate::latency::Latency;
use crate::report::{Action, Cap, Impact, Measure, Reason, Role, Schedule, TradeOff, Trend, Unit};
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
    /// The measures. The first is the setting's main effect.
    pub measures: Vec<MeasureSpec>,
    /// The ids of `measures`, with the measurement periods to use for both the old and the new value.
    pub scope: Scope,
    /// The action to add first, if the run lacks the one that the measures need.
    pub offer: Option<Offer>,
    /// An experiment that shows the setting's purpose, if the run is measurable but tests something else. It is worth
    /// showing if [`Offer::is_needed`] returns `true`.
    pub suggestion: Option<Offer>,
    /// The setting's cap, if the old or the new value is above it.
    pub cap: Option<ValueCap>,
    /// What else differs between the two runs: the size, and each automatic value.
    #[cfg_attr(test, ts(as = "Option<Vec<SideEffect>>", optional))]
    pub side_effects: Vec<SideEffect>,
}

/// A value that a change of another setting has changed.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct SideEffect {
    /// The name of a setting, or `nodes`.
    pub setting: &'static str,
    /// The value that takes effect in the old run, as written in a scenario.
    pub before: String,
    /// The value that takes effect in the new run.
    pub after: String,
}

/// The highest value of a setting that takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ValueCap {
    /// The most that the cluster can use.
    pub limit: f64,
    /// The name of the setting that imposes the limit, which can also be `nodes`.
    pub by: &'static str,
}

/// One measure of a [`Question`].
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Asked"))]
#[non_exhaustive]
pub struct MeasureSpec {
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
    /// Whether the measure counts something that goes wrong. An answer must not leave out that it got worse.
    pub is_harm: bool,
    /// Whether the measure is a harm that the protocol declares only for other settings. It matters only if it changes.
    pub is_extra: bool,
    /// Whether an answer leaves the measure out, because it would mislead about this change.
    pub is_hidden: bool,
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

/// Returns what to measure for a change of `setting` from the scenario `before` to the scenario `after`. Leaves
/// the side effects to the registry, which knows the automatic values.
pub fn question(before: &Model, after: &Model, setting: &str) -> Question {
    let measures = measures(before, after, setting);
    // An extra harm may need a longer or an earlier window, which must not change the other rates.
    let extras = measures.iter().filter(|spec| spec.is_extra);
    let own_window =
        |spec: &MeasureSpec| OwnWindow { measure: spec.id, window: scope(vec![spec.id], [before, after]).window };
    let own_windows = extras.map(own_window).collect();
    let declared = measures.iter().filter(|spec| !spec.is_extra).map(|spec| spec.id).collect();
    let mut scope = Scope { measures: ids(&measures), own_windows, ..scope(declared, [before, after]) };
    // Repairs go on after a rumor has ended, so their cost shows only in a window that lasts until the restart.
    if declaration(before, after, setting).schedule == Some(Schedule::CrashUpdateRestart) {
        let (first, last) = after.commanded();
        let start = after.start_of(Action::Inject).unwrap_or(first);
        scope.window = scope.window.max(round_up(last.since(start)).micros());
    }
    let (offer, suggestion) = match plan(before, after, setting) {
        Some(plan) if plan.is_required => (Some(plan.offer), None),
        plan => (None, plan.map(|plan| plan.offer)),
    };
    let is_exceeded = |cap: &ValueCap| [before, after].iter().any(|model| magnitude(model, setting) > Some(cap.limit));
    let cap = setting_trade_off(before, after, setting).and_then(|trade_off| cap_of(trade_off, after));
    Question { measures, scope, offer, suggestion, cap: cap.filter(is_exceeded), side_effects: Vec::new() }
}

/// Returns the trade-off whose experiment shows a change of `setting`. It is empty if none is declared.
pub(super) fn declaration(before: &Model, after: &Model, setting: &str) -> TradeOff {
    let of_protocols = || protocol_trade_offs(before, after).max_by_key(|trade_off| trade_off.schedule.is_some());
    setting_trade_off(before, after, setting).or_else(of_protocols).copied().unwrap_or(TradeOff::new("", &[]))
}

/// Returns the trade-off that the protocol declares for `setting`, unless the protocol itself is being changed, or both
/// runs ignore the setting.
fn setting_trade_off(before: &Model, after: &Model, setting: &str) -> Option<&'static TradeOff> {
    if [before, after].iter().all(|model| model.ignored_settings.contains(&setting)) {
        return None;
    }
    choose(after, setting).filter(|_| before.settings.protocol == after.settings.protocol && setting != "protocol")
}

/// If the protocol is being changed, returns what both declare about themselves for the action that is measured.
fn protocol_trade_offs(before: &Model, after: &Model) -> impl Iterator<Item = &'static TradeOff> {
    let is_changed = before.settings.protocol != after.settings.protocol;
    let action = choose(before, "nodes").and_then(TradeOff::action);
    let declared = before.trade_offs.iter().chain(after.trade_offs);
    declared.filter(move |trade_off| is_changed && trade_off.setting == "protocol" && trade_off.action() == action)
}

pub(super) fn measures(before: &Model, after: &Model, setting: &str) -> Vec<MeasureSpec> {
    let declared = setting_trade_off(before, after, setting);
    // Without a declared trade-off, as when the protocol changes, use the old protocol's measures for cluster size.
    let impacts = declared.or_else(|| choose(before, "nodes")).map_or(&[][..], |trade_off| trade_off.impacts);
    let with_expectation = |impact: &Impact| match declared {
        Some(trade_off) if [before, after].iter().all(|model| is_capped(trade_off, model)) => {
            MeasureSpec { reason: Some(Reason::Capped), ..measure_spec(impact.measure, impact.role) }
        }
        Some(_) => MeasureSpec {
            expected: expected(impact.trend, setting, before, after),
            reason: impact.reason,
            ..measure_spec(impact.measure, impact.role)
        },
        None => measure_spec(impact.measure, impact.role),
    };
    let ask = |impact: &Impact| MeasureSpec { is_hidden: impact.is_hidden, ..with_expectation(impact) };
    let is_peak = |impact: &&Impact| impact.measure == Measure::BusiestNode;
    let is_total = |impact: &&Impact| impact.measure == Measure::TotalMessages;
    let is_load = |impact: &Impact| impact.measure == Measure::MessagesPerNode;
    let is_compared = |value| [before, after].iter().any(|model| model.settings.choice(setting) == value);
    let modeled = impacts
        .iter()
        .filter(|impact| !is_peak(impact) && !is_total(impact) && !impact.unmodeled_value.is_some_and(is_compared));
    let mut measures: Vec<_> = modeled.filter(|one| declared.is_some() || !is_load(one)).map(ask).collect();
    adapt(&mut measures, [before, after]);
    // A larger cluster sends more in total even if the load on each node is constant. During a spread, though, the
    // average load would seem to fall, because more of the nodes are still waiting for the update, so the peak is
    // measured instead. A protocol whose nodes send regardless declares the load itself.
    let is_spread = measures.iter().any(|spec| spec.id.action() == Some(Action::Inject));
    let [has_rate, has_load] =
        [Measure::Messages, Measure::MessagesPerNode].map(|id| measures.iter().any(|spec| spec.id == id));
    if setting == "nodes" && has_rate && !has_load {
        if !is_spread || impacts.iter().any(is_load) {
            measures.push(measure_spec(Measure::MessagesPerNode, Role::Cost));
        } else if !impacts.iter().any(|impact| is_peak(&impact)) {
            measures.push(measure_spec(Measure::BusiestNode, Role::Cost));
        }
    }
    // Under a stop rule, a higher rate may only mean that the same messages are sent sooner. Another update, or
    // the wait for a later command, would add messages that are no part of the spread.
    let has_total = |model: &Model| model.has_stop_rule() && model.times_of(Action::Inject) == [model.commanded().1];
    if let Some(total) = impacts.iter().find(is_total).map(ask).filter(|_| has_total(before) && has_total(after)) {
        // A setting that moves the total may leave the rate alone, which covers only the start of the spread.
        if let Some(rate) = measures.iter_mut().find(|spec| spec.id == Measure::Messages) {
            rate.is_hidden |= total.expected.is_some();
        }
        measures.push(total);
    }
    // Append these, because scripts rely on the order of the rows.
    measures.extend(impacts.iter().filter(is_peak).map(ask));
    for impact in protocol_trade_offs(before, after).flat_map(|trade_off| trade_off.impacts) {
        match measures.iter_mut().find(|spec| spec.id == impact.measure) {
            Some(spec) => spec.is_hidden |= impact.is_hidden,
            // `adapt` has chosen how to time a spread.
            None if impact.measure == Measure::SpreadTime => {}
            None => measures.push(ask(impact)),
        }
    }
    add_harms(&mut measures, [before, after]);
    add_bytes(&mut measures, setting);
    let overlaps = |model: &Model| model.is_sloppy && model.clients.is_some_and(|clients| clients.quorums_overlap);
    for spec in &mut measures {
        if spec.id == Measure::StaleReads && overlaps(before) && overlaps(after) {
            spec.reason.get_or_insert(Reason::AlreadyOverlap);
        }
        spec.is_largest_group = match spec.id {
            Measure::DetectionTime => after.start_of(Action::Crash) > last_done(after, Action::Crash),
            Measure::OutageTime => after.commands.iter().any(|timed| cuts_off(&timed.command)),
            _ => false,
        };
    }
    measures
}

/// Appends each harm that both protocols declare for any setting, if the measured action can cause it.
fn add_harms(measures: &mut Vec<MeasureSpec>, models: [&Model; 2]) {
    let action = measures.iter().find_map(|spec| spec.id.action());
    // Count false alarms, unless both runs keep live nodes marked dead; then measure the share of time.
    let mistakes = if models.into_iter().all(keeps_nodes_dead) { Measure::BelievedDead } else { Measure::FalseAlarms };
    for harm in [Measure::FailedRequests, Measure::StaleReads, Measure::OutageTime, mistakes] {
        let is_alike = |id: Measure| id == harm || id.counts_mistakes() && harm.counts_mistakes();
        let applies = |model: &Model| {
            let mut declared = model.trade_offs.iter().flat_map(|trade_off| trade_off.impacts);
            declared.any(|impact| is_alike(impact.measure)) && can_cause(model, action, harm)
        };
        if !measures.iter().any(|spec| is_alike(spec.id)) && models.into_iter().all(applies) {
            measures.push(MeasureSpec { is_extra: true, ..measure_spec(harm, Role::Cost) });
        }
    }
}

/// Appends the bytes wherever messages are measured, because fewer messages can be larger ones.
fn add_bytes(measures: &mut Vec<MeasureSpec>, setting: &str) {
    let Some(&messages) = measures.iter().find(|spec| spec.id == Measure::Messages) else { return };
    // A change of size is about the load on a node, so its total only shows whether the messages have grown.
    let is_about_size = setting == "nodes";
    if !measures.iter().any(|spec| spec.id == Measure::Bytes) {
        let is_hidden = messages.is_hidden || is_about_size;
        measures.push(MeasureSpec { is_hidden, ..measure_spec(Measure::Bytes, messages.role) });
    }
    if is_about_size {
        measures.push(measure_spec(Measure::BytesPerNode, Role::Cost));
    }
}

/// Returns whether a run in which `action` is measured can cause a harm.
fn can_cause(model: &Model, action: Option<Action>, harm: Measure) -> bool {
    match harm {
        Measure::StaleReads => action == harm.action() && model.has_reads(),
        // A rolling restart has its own count of mistakes, and it is no mistake to give up on a node that stays silent.
        Measure::FalseAlarms | Measure::BelievedDead => {
            action != Some(Action::RollingRestart) && (!model.silences_live_nodes() || model.does_last_fault_end())
        }
        _ => action == harm.action(),
    }
}

fn ids(measures: &[MeasureSpec]) -> Vec<Measure> {
    measures.iter().map(|spec| spec.id).collect()
}

/// Returns the action to measure for a change: `wanted` if both protocols support it, or else the first that they do.
pub fn shared_action(models: [&Model; 2], wanted: Option<Action>) -> Option<Action> {
    let actions =
        |model: &Model| model.trade_offs.iter().filter(|one| one.setting == "nodes").filter_map(TradeOff::action);
    let is_shared = |action: &Action| models.iter().all(|model| actions(model).any(|own| own == *action));
    wanted.into_iter().chain(actions(models[0])).find(is_shared)
}

/// Returns whether the protocol of `other` can be measured in the same way as that of `model`, which has the same commands.
pub fn suits(model: &Model, other: &Model) -> bool {
    let action = choose(model, "nodes").and_then(TradeOff::action);
    let key = |model: &Model| model.clients.map(|clients| clients.key);
    other.trade_offs.iter().any(|trade_off| trade_off.action() == action)
        && (action != Some(Action::Requests) || key(model) == key(other))
}

fn measure_spec(id: Measure, role: Role) -> MeasureSpec {
    MeasureSpec {
        id,
        role,
        unit: id.unit(),
        expected: None,
        reason: None,
        is_largest_group: false,
        is_harm: id.is_harm(),
        is_extra: false,
        is_hidden: false,
    }
}

/// Returns the setting's declared trade-off that matches the run's latest action, or else the preferred
/// action, or else its first one.
fn choose(model: &Model, setting: &str) -> Option<&'static TradeOff> {
    let declared = model.trade_offs.iter().filter(|trade_off| trade_off.setting == setting);
    let rank = |action: Option<Action>| {
        let is_preferred = action.is_some() && action == model.preferred_action;
        (action.and_then(|action| last_done(model, action)), is_preferred)
    };
    declared.rev().max_by_key(|trade_off| rank(trade_off.action()))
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
fn adapt(measures: &mut Vec<MeasureSpec>, models: [&Model; 2]) {
    let position = |measures: &[MeasureSpec], id| measures.iter().position(|spec| spec.id == id);
    if models.iter().any(|model| keeps_nodes_dead(model))
        && let Some(index) = position(measures, Measure::FalseAlarms)
    {
        measures[index] = MeasureSpec { id: Measure::BelievedDead, unit: Unit::Share, ..measures[index] };
    }
    let time = position(measures, Measure::SpreadTime).or(position(measures, Measure::LastDelivery));
    let Some(time) = time else { return };
    let (role, has_stop_rule) = (measures[time].role, models.iter().any(|model| model.has_stop_rule()));
    if has_stop_rule {
        measures[time] = measure_spec(Measure::LastDelivery, role);
    }
    if models.iter().any(|model| model.can_die_out() || leaves_links_blocked(&model.commands)) {
        let missed = position(measures, Measure::Missed).map(|index| measures.remove(index));
        // A rumor that dies out early would look fast, so list the number of nodes that it missed first.
        measures.insert(usize::from(!has_stop_rule), missed.unwrap_or(measure_spec(Measure::Missed, role)));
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
    cap_of(trade_off, model).is_some_and(|cap| magnitude(model, trade_off.setting) >= Some(cap.limit))
}

fn cap_of(trade_off: &TradeOff, model: &Model) -> Option<ValueCap> {
    match trade_off.cap? {
        Cap::Peers => Some(ValueCap { limit: f64::from(model.settings.nodes - 1), by: "nodes" }),
        Cap::Setting(by) => Some(ValueCap { limit: magnitude(model, by)?, by }),
    }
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

impl Model {
    /// Returns the scope that What if would give these measures in this scenario.
    #[cfg(any(feature = "cli", target_arch = "wasm32"))]
    pub(crate) fn scope(&self, measures: Vec<Measure>) -> Scope {
        scope(measures, [self, self])
    }

    /// Returns when to stop waiting for an outcome of this scenario: one horizon after its last command or restart.
    /// `cap` is the run's [time limit](crate::lab::Plan::cap).
    #[cfg(feature = "cli")]
    pub(crate) fn deadline(&self, cap: Option<Duration>) -> crate::time::Instant {
        // A rolling restart can take days, so follow it only as far as the run itself goes.
        let cap = cap.unwrap_or(interval(&self.settings) * crate::lab::CAP_ROUNDS);
        let last_restart = self.end_of_restarts().min(crate::time::Instant::ZERO + cap);
        self.commanded().1.max(last_restart) + Duration::from_micros(self.scope(Vec::new()).horizon)
    }
}

/// Returns the window that rates cover and the horizon for outcomes, which are the same for both models.
///
/// A window for false verdicts extends past the last command or restart, because they come only after a timeout.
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
