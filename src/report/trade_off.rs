//! Declarations of the benefits and costs of a protocol's main settings, for “What if”.

use super::{Action, Measure, Reason, Schedule, Victims};
use serde::Serialize;

/// The benefits and costs of one setting.
///
/// A protocol may declare a setting more than once, for different [`Action`]s. The declaration for a run's latest
/// action applies, or else the first. Undeclared settings use the declarations for `nodes`.
///
/// A declaration for `protocol` names what sets the protocol apart from others. A comparison with another protocol
/// adds its measures to the usual ones, and uses its experiment.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct TradeOff {
    /// The name of the setting, which can also be `nodes`, `topology` or `protocol`.
    pub setting: &'static str,
    /// The few measures that the setting affects. The first is the main one.
    pub impacts: &'static [Impact],
    /// The value beyond which the setting has no further effect.
    pub cap: Option<Cap>,
    /// The fault schedule that demonstrates the setting's effect. With `None`, “What if” offers only the action that
    /// the measures need, such as a write or a crash.
    pub schedule: Option<Schedule>,
    /// How many nodes the schedule's fault affects.
    pub victims: Victims,
    /// Other settings that the experiment changes, as pairs of name and value. Settings that the protocol lacks are
    /// ignored.
    pub other_settings: &'static [(&'static str, &'static str)],
    /// The smallest cluster in which the setting's own experiment shows its cost at all.
    pub(crate) needed_nodes: u32,
    /// A setting whose automatic value grows with the cluster, and which a change of this setting must not lower.
    /// [`Registry::change`](crate::registry::Registry::change) adds nodes instead.
    pub(crate) kept_setting: Option<&'static str>,
}

/// The highest value of a setting that a cluster can use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cap {
    /// The limit is the number of other nodes in the cluster.
    Peers,
    /// The limit is the value of the setting with this name, which can also be `nodes`.
    Setting(&'static str),
}

/// The effect of a setting on one measure.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Impact {
    /// What is measured.
    pub measure: Measure,
    /// Whether the measure is the setting's benefit or its cost.
    pub role: Role,
    /// How the measure changes as the setting increases.
    pub trend: Trend,
    /// The explanation to show if the measure does not change.
    pub reason: Option<Reason>,
    /// A value of the setting for which the measure would only show a simplification in the model.
    pub(crate) unmodeled_value: Option<&'static str>,
    /// See [`MeasureSpec::is_hidden`](crate::lab::what_if::MeasureSpec::is_hidden).
    pub(crate) is_hidden: bool,
}

/// Whether a measure is a setting's benefit or its cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, serde::Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "MeasureRole"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Role {
    Gain,
    Cost,
}

/// How a measure changes as a setting increases. A Boolean setting counts as higher when on, and a choice as higher
/// when listed later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Trend {
    /// The measure increases with the setting.
    Rises,
    /// The measure decreases as the setting increases.
    Falls,
    /// The measure increases along this list of values. Nothing is claimed about other values.
    Ranked(&'static [&'static str]),
    /// The direction depends on the other settings.
    Varies,
    /// The setting has no effect on the measure.
    Flat,
}

impl TradeOff {
    /// A placeholder value for [`with_settings`](Self::with_settings). It is replaced by the larger of the two setting
    /// values being compared.
    pub const LARGER_VALUE: &str = "larger value";

    /// Declares the impacts of a setting.
    pub const fn new(setting: &'static str, impacts: &'static [Impact]) -> Self {
        Self {
            setting,
            impacts,
            cap: None,
            schedule: None,
            victims: Victims::One,
            other_settings: &[],
            needed_nodes: 0,
            kept_setting: None,
        }
    }

    /// Sets the fault schedule that demonstrates the setting.
    pub const fn under(self, schedule: Schedule) -> Self {
        Self { schedule: Some(schedule), ..self }
    }

    /// Sets how many nodes the schedule's fault affects.
    pub const fn hitting(self, victims: Victims) -> Self {
        Self { victims, ..self }
    }

    /// Sets the values that other settings need for this one to have a visible effect.
    pub const fn with_settings(self, other_settings: &'static [(&'static str, &'static str)]) -> Self {
        Self { other_settings, ..self }
    }

    /// Sets the smallest cluster in which the setting's own experiment shows its cost at all.
    pub(crate) const fn needing_nodes(self, needed_nodes: u32) -> Self {
        Self { needed_nodes, ..self }
    }

    /// Declares that a change adds nodes, rather than lower the automatic value of `setting`.
    pub(crate) const fn keeping(self, setting: &'static str) -> Self {
        Self { kept_setting: Some(setting), ..self }
    }

    /// Declares that values above `cap` have no further effect.
    pub const fn capped_at(self, cap: Cap) -> Self {
        Self { cap: Some(cap), ..self }
    }

    /// Returns the action that the trade-off's measures require.
    pub fn action(&self) -> Option<Action> {
        self.impacts.iter().find_map(|impact| impact.measure.action())
    }
}

impl Impact {
    /// Declares a benefit of a setting.
    pub const fn gain(measure: Measure, trend: Trend) -> Self {
        Self { measure, role: Role::Gain, trend, reason: None, unmodeled_value: None, is_hidden: false }
    }

    /// Declares a cost of a setting.
    pub const fn cost(measure: Measure, trend: Trend) -> Self {
        Self { measure, role: Role::Cost, trend, reason: None, unmodeled_value: None, is_hidden: false }
    }

    /// Gives the reason for runs in which the measure stays about the same.
    pub const fn unless(self, reason: Reason) -> Self {
        Self { reason: Some(reason), ..self }
    }

    /// Leaves the measure out of any comparison with this value of the setting.
    pub(crate) const fn except_for(self, value: &'static str) -> Self {
        Self { unmodeled_value: Some(value), ..self }
    }

    /// Keeps the measure for the command line, but leaves it out of the page's answer.
    pub(crate) const fn hidden(self) -> Self {
        Self { is_hidden: true, ..self }
    }
}

/// Declarations that several protocols share.
pub(crate) mod common {
    use super::Trend::{Falls, Ranked, Rises, Varies};
    use super::{Cap, Impact, Reason, Schedule, TradeOff, Victims};
    use crate::report::Measure::*;

    /// The topologies with the smallest and the largest diameter. The order of the others depends on the size.
    pub const DIAMETERS: &[&str] = &["mesh", "line"];

    /// Directions of gossip, from the fastest to the slowest.
    pub const MODES: &[&str] = &["push-pull", "pull", "push"];

    pub const SPREAD_NODES: TradeOff =
        TradeOff::new("nodes", &[Impact::gain(SpreadTime, Rises), Impact::cost(Messages, Rises)]);
    pub const SPREAD_LOSS: TradeOff =
        TradeOff::new("loss", &[Impact::cost(SpreadTime, Rises), Impact::cost(Missed, Rises)]);
    pub const SPREAD_LATENCY: TradeOff = TradeOff::new(
        "latency",
        &[Impact::cost(SpreadTime, Rises).unless(Reason::TimersDominate), Impact::cost(Missed, Rises)],
    );
    /// The classroom preset has another stop rule outside a mesh, which changes the traffic more than the shape does.
    pub const SPREAD_TOPOLOGY: TradeOff = TradeOff::new(
        "topology",
        &[
            Impact::gain(SpreadTime, Ranked(DIAMETERS)),
            Impact::cost(Messages, Varies).unless(Reason::SameSchedule).hidden(),
        ],
    );
    /// The default trade-offs, for a protocol that declares none.
    pub const SPREAD: &[TradeOff] = &[SPREAD_NODES, SPREAD_LOSS, SPREAD_LATENCY, SPREAD_TOPOLOGY];

    /// The effects of the tombstones' grace period. Only anti-entropy tells a restarted node about a deletion.
    pub const GRACE: TradeOff = TradeOff::new(
        "grace",
        &[Impact::gain(ResurrectedValues, Falls), Impact::cost(Bytes, Varies).unless(Reason::DiskNotModeled)],
    )
    .under(Schedule::CrashRemoveRestart)
    .with_settings(&[("anti-entropy", "true")]);

    pub const DETECTION_NODES: TradeOff = TradeOff::new(
        "nodes",
        &[Impact::gain(DetectionTime, Rises).unless(Reason::TimersDominate), Impact::cost(Messages, Rises)],
    );
    /// The effects of packet loss on a failure detector. Loss can even shorten detection: the crashed node's last
    /// messages are lost, or it was already believed dead.
    pub const DETECTION_LOSS: TradeOff = TradeOff::new(
        "loss",
        &[Impact::cost(BelievedDead, Rises), Impact::cost(DetectionTime, Varies).unless(Reason::TimersDominate)],
    );
    pub const DETECTION_LATENCY: TradeOff = TradeOff::new(
        "latency",
        &[Impact::cost(DetectionTime, Rises).unless(Reason::TimersDominate), Impact::cost(BelievedDead, Rises)],
    );
    /// The effects of raising a failure detector's timeout or threshold: slower detection, but fewer false alarms.
    pub const TIMEOUT: &[Impact] = &[Impact::gain(DetectionTime, Rises), Impact::cost(FalseAlarms, Falls)];

    /// The effects of the time between heartbeats. Under the same timeout, fewer heartbeats tolerate less loss.
    pub const HEARTBEAT_INTERVAL: TradeOff = TradeOff::new(
        "interval",
        &[
            Impact::gain(DetectionTime, Varies).unless(Reason::TimersDominate),
            Impact::cost(Bytes, Falls),
            Impact::cost(BelievedDead, Rises),
        ],
    )
    .under(Schedule::LossCrash);

    /// The effects of memberlist's `profile` setting. `local` is not ranked for detection time: it is faster than `lan`
    /// only until loss makes its nodes drop one another.
    pub const PROFILE: TradeOff = TradeOff::new(
        "profile",
        &[
            Impact::gain(DetectionTime, Ranked(&["lan", "wan"])),
            Impact::cost(FalseAlarms, Ranked(&["wan", "lan", "local"])),
            Impact::cost(Messages, Ranked(&["wan", "lan"])),
        ],
    )
    .under(Schedule::PauseCrash);

    /// The effects of the links' capacity. Narrow links add traffic in a storm, but also slow down the replies.
    pub const CAPACITY: TradeOff = TradeOff::new(
        "capacity",
        &[Impact::gain(FalseDeaths, Falls), Impact::cost(Bytes, Varies).unless(Reason::PriceNotModeled)],
    )
    .under(Schedule::RollingRestart);
    pub const ROLLING_NODES: TradeOff = TradeOff::new("nodes", STORM);
    pub const ROLLING_LOSS: TradeOff = TradeOff::new("loss", STORM);
    pub const ROLLING_LATENCY: TradeOff = TradeOff::new("latency", STORM);
    const STORM: &[Impact] = &[Impact::cost(FalseDeaths, Varies), Impact::cost(Bytes, Varies)];

    /// The impacts of a read or write quorum.
    pub const QUORUM: &[Impact] =
        &[Impact::gain(StaleReads, Falls), Impact::cost(FailedRequests, Rises), Impact::cost(RequestLatency, Rises)];

    /// Declares the effects of a sloppy read or write quorum size. The experiment cuts off a minority that can form the
    /// smaller of the two compared quorums, but not the larger.
    pub const fn sloppy_quorum(setting: &'static str, replicas: &'static str) -> TradeOff {
        let trade_off = TradeOff::new(setting, QUORUM).capped_at(Cap::Setting(replicas));
        trade_off.under(Schedule::PartitionWriteRead).hitting(Victims::SmallerValue)
    }

    /// Declares the effects of the replication factor in a store with sloppy quorums. If all replicas crash, requests
    /// still succeed on fallback nodes, but miss the data.
    pub const fn sloppy_replicas(setting: &'static str) -> TradeOff {
        const IMPACTS: &[Impact] = &[
            Impact::gain(StaleReads, Varies),
            Impact::cost(Messages, Rises),
            Impact::cost(FailedRequests, Varies).unless(Reason::StandIns),
        ];
        let trade_off = TradeOff::new(setting, IMPACTS).capped_at(Cap::Setting("nodes"));
        // Raise the read quorum `r`. Otherwise, empty fallback nodes could answer first, and hide the surviving copies.
        let trade_off = trade_off.with_settings(&[("r", TradeOff::LARGER_VALUE)]);
        trade_off.under(Schedule::WriteCrashRead).hitting(Victims::SmallerValue)
    }

    /// The impacts of a switch for hinted handoff or read repair.
    pub const REPAIR: &[Impact] =
        &[Impact::gain(OutOfDateTime, Falls), Impact::cost(Messages, Rises).unless(Reason::DiskNotModeled)];
    pub const REQUEST_NODES: TradeOff =
        TradeOff::new("nodes", &[Impact::gain(FailedRequests, Varies), Impact::cost(Messages, Rises)]);
    pub const REQUEST_LOSS: TradeOff = TradeOff::new("loss", DELAYED_REQUESTS);
    pub const REQUEST_LATENCY: TradeOff = TradeOff::new("latency", DELAYED_REQUESTS);
    const DELAYED_REQUESTS: &[Impact] = &[Impact::cost(RequestLatency, Rises), Impact::cost(FailedRequests, Rises)];
}
