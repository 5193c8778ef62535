//! The rule that decides the outcome of the latest action.

use crate::protocol::NodeId;
use serde::Serialize;

/// A rule of the protocol that holds under the run's settings, and explains what the cluster is doing now.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "DecidingRule"))]
#[serde(tag = "id", rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Rule {
    /// Each round, every node asks `fanout` random peers. Only the running `spreaders` of `value` reply with it.
    Pull { fanout: u32, spreaders: u32, value: String },
    /// Each round, every node calls `fanout` random peers, and news travels both ways.
    PushPull { fanout: u32 },
    /// The later timestamp wins, and in a tie the write by the higher-numbered node.
    LastWriter,
    /// Each of a suspicion's first `limit` confirmations shortens its timeout.
    Confirmations { limit: u32 },
    /// Probes and anti-entropy skip the members that are marked dead.
    SkipDead,
    /// A node that hears itself accused gossips that it is alive, with a higher incarnation.
    Refutation,
    /// A restarted node relearns every peer, and gossips each of them up to `limit` times.
    Relearning { limit: u32 },
    /// A late ack fails a probe, and each accusation and refutation is gossiped.
    LateAcks,
    /// The `claimant` gives `node` a share once it knows that all `required` members have the new ring. So far, it
    /// knows that of `confirmed`.
    RingAgreement { claimant: NodeId, node: NodeId, required: u32, confirmed: u32 },
    /// Nodes refuse clients while any shard counts as down.
    Uncovered,
    /// Nodes refuse clients without a majority of the masters.
    Minority,
    /// Some nodes refuse clients for each of those two reasons.
    UncoveredOrMinority,
    /// Gossip still goes to a member for `duration` microseconds after it was marked dead.
    GossipToDead { duration: f64 },
    /// The `leader` copies its view of each member into the catalog, which lists the action's nodes as `passing` or
    /// `critical`.
    Catalog { leader: NodeId, passing: Vec<NodeId>, critical: Vec<NodeId> },
}
