//! The quantities that “What if” compares, and the reasons why one may have no value or not change.

use serde::{Deserialize, Serialize};

/// A quantity that “What if” compares. Less is better in all of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Measure {
    /// The time from the last `inject` until every live recipient has the update.
    SpreadTime,
    /// The time from the last `inject` until the last node that the update ever reaches has it.
    LastDelivery,
    /// The fraction of live recipients that lack the update when it stops spreading, or when the measurement ends.
    Missed,
    /// The time from the last new input until every live node's estimate is within 1% of the average.
    EstimateTime,
    /// The largest relative error of an estimate when the nodes agree within 0.1%, or when the measurement ends.
    EstimateError,
    /// The time from the last `kill` until no live node considers its victims alive or merely suspect.
    /// Without a `kill`, the victims are the nodes that a partition, an isolation or a pause cuts off from the rest.
    DetectionTime,
    /// How often per minute a live node declares a live node dead.
    FalseAlarms,
    /// The fraction of time for which a live node considers another live node dead or has forgotten it, averaged over
    /// all pairs.
    BelievedDead,
    /// The total time for which clients cannot use some keys, counted from the first crash, partition, isolation or
    /// pause.
    OutageTime,
    /// The number of nodes that only hold copies, and serve no keys.
    StandbyNodes,
    /// The share of successful reads that miss a write that was acknowledged before they began.
    StaleReads,
    /// The share of reads and writes that get an error, or no answer within 10 s.
    FailedRequests,
    /// The median time that a successful read or write takes.
    RequestLatency,
    /// Messages sent per second by the whole cluster.
    Messages,
    /// Bytes sent per second by the whole cluster.
    Bytes,
    /// The time from the last write, or the end of the last fault, until the live replicas have every acknowledged
    /// write.
    OutOfDateTime,
    /// The share of the last simultaneous writes that a live node has discarded, or that no live node has, by the end
    /// of their spread.
    LostWrites,
    /// The number of nodes that were declared dead while running, from the start of the run to the end of a rolling
    /// restart's window.
    FalseDeaths,
    /// Messages sent per second, divided by the larger of the numbers of live nodes at the window's start and end.
    MessagesPerNode,
    /// The messages that the whole cluster sends from the last `inject` until every node has stopped spreading.
    TotalMessages,
    /// The most messages that one node sends and is sent within one second, whether or not they arrive.
    BusiestNode,
    /// Bytes sent per second, divided by the same number of nodes as [`MessagesPerNode`](Self::MessagesPerNode).
    BytesPerNode,
    /// The number of deleted values that a live node has after the last command, although their tombstones have
    /// expired.
    ResurrectedValues,
}

/// The unit of a [`Measure`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "MeasureUnit"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Unit {
    Seconds,
    /// From 0 to 1.
    Share,
    Nodes,
    PerSecond,
    BytesPerSecond,
    PerMinute,
    Messages,
    Values,
}

/// What must have happened in a run for a [`Measure`] to have a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "MeasuredAction"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Action {
    /// An update was written.
    Inject,
    /// A node was killed.
    Crash,
    /// Clients have read and written.
    Requests,
    /// The nodes compute an average, which they do from the start.
    Average,
    /// The last two writes were made at the same instant.
    ConcurrentWrites,
    /// A rolling restart has begun.
    RollingRestart,
    /// A value was deleted.
    Deletion,
}

impl Measure {
    /// Returns the unit of the measure's values.
    pub fn unit(self) -> Unit {
        match self {
            Self::SpreadTime
            | Self::LastDelivery
            | Self::EstimateTime
            | Self::DetectionTime
            | Self::OutageTime
            | Self::OutOfDateTime
            | Self::RequestLatency => Unit::Seconds,
            Self::Missed
            | Self::LostWrites
            | Self::EstimateError
            | Self::BelievedDead
            | Self::StaleReads
            | Self::FailedRequests => Unit::Share,
            Self::StandbyNodes | Self::FalseDeaths => Unit::Nodes,
            Self::FalseAlarms => Unit::PerMinute,
            Self::Messages | Self::MessagesPerNode | Self::BusiestNode => Unit::PerSecond,
            Self::TotalMessages => Unit::Messages,
            Self::Bytes | Self::BytesPerNode => Unit::BytesPerSecond,
            Self::ResurrectedValues => Unit::Values,
        }
    }

    /// Returns whether the measure counts live nodes that are wrongly declared dead.
    pub(crate) fn counts_mistakes(self) -> bool {
        matches!(self, Self::FalseAlarms | Self::BelievedDead)
    }

    /// Returns whether the measure counts something that goes wrong, rather than a delay or a use of resources.
    pub(crate) fn is_harm(self) -> bool {
        // Every share is one of failures, such as missed nodes or stale reads.
        self.unit() == Unit::Share
            || matches!(self, Self::FalseAlarms | Self::FalseDeaths | Self::OutageTime | Self::ResurrectedValues)
    }

    /// Returns the action that the measure requires, or `None` if it has a value in every run.
    pub fn action(self) -> Option<Action> {
        match self {
            Self::SpreadTime | Self::LastDelivery | Self::Missed | Self::TotalMessages => Some(Action::Inject),
            Self::EstimateTime | Self::EstimateError => Some(Action::Average),
            Self::DetectionTime | Self::OutageTime => Some(Action::Crash),
            Self::StaleReads | Self::FailedRequests | Self::RequestLatency | Self::OutOfDateTime => {
                Some(Action::Requests)
            }
            Self::LostWrites => Some(Action::ConcurrentWrites),
            Self::FalseDeaths => Some(Action::RollingRestart),
            Self::ResurrectedValues => Some(Action::Deletion),
            Self::FalseAlarms
            | Self::BelievedDead
            | Self::StandbyNodes
            | Self::Messages
            | Self::MessagesPerNode
            | Self::BusiestNode
            | Self::Bytes
            | Self::BytesPerNode => None,
        }
    }
}

/// Why a measure has no value, is zero, or does not depend on a setting.
///
/// "Never" below means that the awaited event, such as full delivery or the end of an outage, does not happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Reason {
    /// No value: no update was written.
    NoUpdate,
    /// No value: no node was killed.
    NoCrash,
    /// No value: no client made such a request.
    NoRequests,
    /// No value: no request succeeded.
    NoAnswers,
    /// No value: the node restarted before all others had noticed its crash.
    Restarted,
    /// No value: too few nodes are running.
    NoLiveNodes,
    /// No value: the measure does not apply to this protocol.
    Unsupported,
    /// No value: the run exceeded its limit of events.
    TooLarge,
    /// Never completes: no node passes the update on to those that lack it.
    SpreadStopped,
    /// Never completes: no live node has the update.
    UpdateLost,
    /// Never recovers: no live node has the recent data of one shard.
    NoReplica,
    /// Never recovers: too few voters are left for an election.
    NoMajority,
    /// Never recovers: the cluster has fewer than the three masters with slots that a failover needs.
    TooFewMasters,
    /// Never converges: the nodes agree on a wrong average.
    MassLost,
    /// No false alarms: the network loses nothing.
    NoLoss,
    /// No false alarms: enough messages still arrive in time.
    LossTolerated,
    /// No false alarms: live nodes are at most suspected.
    OnlySuspected,
    /// No node is missed: the network loses nothing.
    NothingLost,
    /// No node is missed: the nodes keep trying.
    KeepsTrying,
    /// No node is missed: the update is retransmitted often enough to reach all.
    Repeated,
    /// No outage: clients did not depend on the node that crashed.
    NoOutage,
    /// No stale reads: each read must ask a replica that has acknowledged the write.
    QuorumsOverlap,
    /// No failed requests: enough replicas answer.
    EnoughReplicas,
    /// No difference: the protocol's timers matter far more than this setting.
    TimersDominate,
    /// No difference: the nodes send on the same schedule.
    SameSchedule,
    /// No difference: the same updates are exchanged with both values of the setting.
    SameExchanges,
    /// No difference: both values of the setting are at or above the highest that the cluster can use.
    Capped,
    /// No difference: other nodes stand in for the replicas that cannot be reached.
    StandIns,
    /// No difference: the update is sent directly to every node.
    Direct,
    /// No value: the partition or pause ended before all other nodes had noticed it.
    FaultEnded,
    /// No stale reads occurred in these runs, but they are possible, because the quorums are sloppy.
    SloppyQuorum,
    /// No difference: the real cost is disk space and disk load, which the model leaves out.
    DiskNotModeled,
    /// No difference: the real cost is CPU time, which the model leaves out.
    CpuNotModeled,
    /// Never detected: no live node monitors the crashed one.
    Unwatched,
    /// Never recovers: a master restarted empty before it was declared dead, so no failover begins.
    MasterReplaced,
    /// The node that plans changes has refused, lost or never received the request to leave.
    NotStaged,
    /// Never completes: another write to the same key has won.
    Overwritten,
    /// No difference: with both values of the setting, the sloppy read and write quorums overlap, unless a fallback
    /// node replaces a replica.
    AlreadyOverlap,
    /// Never recovers: a shard's replicas have its data, but lost their master too long ago to take over automatically.
    ReplicaTooOld,
    /// Never recovers: a shard's replicas have its data, but automatic failover is turned off.
    FailoverDisabled,
    /// Never completes: a node still had a deleted value when its tombstones expired.
    TombstonesExpired,
    /// No difference: the real cost is the price of faster links, which the model leaves out.
    PriceNotModeled,
    /// Never recovers: a shard's replicas have not reached their master since they started, so none stands for
    /// election.
    ReplicaNotSynced,
    /// No value: no value was deleted.
    NoDeletion,
}
