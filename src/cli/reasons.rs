//! Why a measure of `what-if` has no value, is zero or stays the same.

use crate::report::Reason;

pub fn sentence(reason: Reason) -> &'static str {
    match reason {
        Reason::NoUpdate => "No update was injected.",
        Reason::NoCrash => "No node has crashed.",
        Reason::NoRequests => "No client made such a request.",
        Reason::NoAnswers => "No request succeeded.",
        Reason::Restarted => "The node restarted before all others noticed its crash.",
        Reason::FaultEnded => "The fault ended before all nodes noticed it.",
        Reason::NoLiveNodes => "Too few nodes are running.",
        Reason::Unsupported => "This protocol has no such measure.",
        Reason::TooLarge => "The run is too large to measure. Use fewer nodes, or `sweep`.",
        Reason::SpreadStopped => "No node passes the update on anymore.",
        Reason::UpdateLost => "No live node has the update.",
        Reason::NoReplica => "A shard has no node left.",
        Reason::NoMajority => "Too few voters are left for an election.",
        Reason::TooFewMasters => "These nodes form fewer than three masters, and a failover needs three.",
        Reason::MassLost => "Part of the sum was lost.",
        Reason::NoLoss => "No false alarms: this network loses nothing.",
        Reason::LossTolerated => "No false alarms in these runs: enough messages arrived in time.",
        Reason::OnlySuspected => "No false alarms in these runs: live nodes were only suspected.",
        Reason::Repeated => "No node was missed in these runs: the update was repeated often enough.",
        Reason::NothingLost => "No node is missed: this network loses nothing.",
        Reason::KeepsTrying => "No node is missed: the nodes keep trying.",
        Reason::NoOutage => "No outage: clients did not need the node that failed.",
        Reason::QuorumsOverlap => "No stale reads: every read quorum overlaps every write quorum.",
        Reason::SloppyQuorum => "No stale reads in these runs, but sloppy quorums do not rule them out.",
        Reason::EnoughReplicas => "No failed requests in these runs: enough replicas answered.",
        Reason::TimersDominate => "The protocol’s timers matter far more.",
        Reason::SameSchedule => "Nodes send on the same schedule.",
        Reason::SameExchanges => "The same updates are exchanged either way.",
        Reason::StandIns => "Other nodes stand in for unreachable replicas.",
        Reason::Capped => "Both values are at or above the most that this cluster can use.",
        Reason::Direct => "Every node is told directly.",
        Reason::DiskNotModeled => "The model leaves out the cost in disk space and load.",
        Reason::CpuNotModeled => "The model leaves out the cost in CPU time.",
        Reason::Unwatched => "No live node watches the one that crashed.",
        Reason::Overwritten => "Another write of the key has won.",
        Reason::MasterReplaced => "A master came back empty before it was declared dead.",
    }
}
