//! The fault schedules that “What if” uses to demonstrate the effect of a setting.

use serde::Serialize;

/// An experiment that “What if” can offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Schedule {
    /// Inject an update.
    Update,
    /// Lose packets while an update spreads.
    LossUpdate,
    /// Crash a node.
    Crash,
    /// Crash node 1, which is a master.
    CrashMaster,
    /// Crash the first nodes, which are servers, and include the leader.
    CrashServers,
    /// Crash a third of the nodes, one after another.
    CrashSeries,
    /// Lose packets for a while, then crash a node.
    LossCrash,
    /// Pause a node for longer than one of the compared timeouts but not the other, then crash another node.
    PauseCrash,
    /// Write some keys, then read them.
    Requests,
    /// Write, crash nodes, then read.
    WriteCrashRead,
    /// Isolate a node, write, reconnect it, then read.
    IsolateWriteHealRead,
    /// Cut off a minority, then write and read on both sides.
    PartitionWriteRead,
    /// Crash a node, write, then restart it.
    CrashWriteRestart,
    /// Crash a node, write, restart it, then read through it.
    CrashWriteRestartRead,
    /// Cut off a minority, write before anyone notices, heal, and read at once.
    BriefPartition,
    /// Write different values at two nodes at the same instant.
    ConcurrentWrites,
    /// Restart the nodes at the fast pace of the protocol's [`RollingRestart`](super::RollingRestart).
    RollingRestart,
    /// Like `PauseCrash`, but pause the last node, and crash node 1, which is a master.
    PauseCrashMaster,
    /// Crash the last node, inject an update, and restart the node when a rumor with a stop rule has usually ended.
    CrashUpdateRestart,
    /// Let a value spread, crash the last node, delete the value, and restart the node after the shorter of the
    /// compared grace periods, but within the longer one.
    CrashRemoveRestart,
}

/// How many nodes the fault of a [`Schedule`] hits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Victims {
    /// One node.
    One,
    /// As many nodes as the smaller of the two setting values being compared. At that value, this takes out all
    /// replicas, or a whole quorum.
    SmallerValue,
    /// Half as many nodes as the smaller of the two setting values being compared, rounded up. At that value, this
    /// leaves no majority.
    HalfOfSmallerValue,
    /// Two nodes, which leave some keys without a majority of three replicas.
    Two,
}
