//! Predicates on a run's state, such as whether an update has reached every node. They are shared so that the progress
//! reports, the “What if” comparisons and the failure search all agree.
//!
//! The lab's metrics read the same running counts, in the [`Tally`](crate::observe::Tally). Whether a read is fresh is
//! decided by [`RequestLog::status`](crate::report::RequestLog::status).

use super::Cluster;
use crate::observe::shards::Shards;
use crate::observe::tally::UpdateTally;
use crate::protocol::{Belief, NodeId, Update};
use crate::report::{Reason, Service};
use crate::sim::query::World;
use crate::time::Duration;
use crate::topology::Topology;

/// In a measurement, a request that has not succeeded after this long has failed.
pub(crate) const CLIENT_TIMEOUT: Duration = Duration::from_secs(10);

fn nodes(cluster: &dyn Cluster) -> impl Iterator<Item = NodeId> + use<> {
    (1..=cluster.settings().nodes).map(NodeId::new)
}

/// Returns the nodes that should receive an update, or `None` if all nodes should. Also returns `None` if all of the
/// intended recipients are down.
pub(crate) fn recipients(cluster: &dyn Cluster, update: Update) -> Option<Vec<NodeId>> {
    cluster.recipients(update).filter(|list| list.iter().any(|node| cluster.is_up(*node)))
}

/// Returns the live recipients that lack an update.
pub(crate) fn uninformed(cluster: &dyn Cluster, update: Update) -> Vec<NodeId> {
    let mut lacking = recipients(cluster, update).unwrap_or_else(|| nodes(cluster).collect());
    lacking.retain(|node| cluster.is_up(*node) && !cluster.knows(*node, update));
    lacking
}

/// Returns whether a live recipient lacks an update.
pub(crate) fn is_incomplete(cluster: &dyn Cluster, update: Update) -> bool {
    let tally = cluster.tally();
    tally.of(update).is_some_and(|entry| tally.is_incomplete(entry))
}

/// Returns the deleted values that a live node still has, although their tombstones have expired.
pub(crate) fn revived_values(cluster: &dyn Cluster) -> impl Iterator<Item = &UpdateTally> {
    let pairs = cluster.tally().updates().windows(2);
    // An update's count of nodes includes those that have a newer version, such as the tombstone.
    pairs.filter(|pair| pair[1].forgotten && is_held_beyond(&pair[0], &pair[1])).map(|pair| &pair[0])
}

/// Returns whether a live node has a value that its writer has since replaced or deleted.
pub(crate) fn has_superseded_value(cluster: &dyn Cluster) -> bool {
    cluster.tally().updates().windows(2).any(|pair| is_held_beyond(&pair[0], &pair[1]))
}

fn is_held_beyond(older: &UpdateTally, newer: &UpdateTally) -> bool {
    older.update.subject == newer.update.subject && older.knowing > newer.knowing
}

/// Returns whether a deleted value is on its way back to the nodes that had deleted it.
pub(crate) fn is_reviving(cluster: &dyn Cluster, topology: &Topology) -> bool {
    let mut partial = revived_values(cluster).filter(|value| value.knowing < cluster.tally().up);
    partial.any(|value| can_spread(cluster, topology, value.update)) && !cluster.has_spread_ended()
}

/// Returns whether a running node that has an update can reach a running neighbor that lacks it.
fn can_spread(cluster: &dyn Cluster, topology: &Topology, update: Update) -> bool {
    if cluster.settings().share("loss") >= 1.0 {
        return false;
    }
    let is_running = |node: NodeId| cluster.is_up(node) && !cluster.is_frozen(node);
    let lacks_it = |node: NodeId| is_running(node) && !cluster.knows(node, update);
    let mut holders = nodes(cluster).filter(|node| is_running(*node) && cluster.knows(*node, update));
    holders.any(|holder| topology.neighbours(holder).any(|peer| lacks_it(peer) && cluster.are_linked(holder, peer)))
}

/// Returns why an update will reach no further node without another command, if that is certain.
pub(crate) fn why_spread_ended(cluster: &dyn Cluster, update: Update) -> Option<Reason> {
    if cluster.tally().of(update).is_none_or(|entry| entry.knowing == 0) && !cluster.telling_in_flight() {
        return Some(Reason::UpdateLost);
    }
    cluster.has_spread_ended().then_some(Reason::SpreadStopped)
}

/// Returns whether a node that holds this belief about a peer still counts the peer as a member.
pub(crate) fn is_member(belief: Belief) -> bool {
    Belief::MEMBER.contains(&belief)
}

/// Returns whether `observer` no longer counts `subject` as a member, or does not monitor it.
pub(crate) fn knows_is_gone(cluster: &dyn Cluster, observer: NodeId, subject: NodeId) -> bool {
    !is_member(cluster.belief(observer, subject)) || !cluster.monitors(observer, subject)
}

/// Returns whether a node considers itself the master of some keys.
pub(crate) fn is_master(cluster: &dyn Cluster, node: NodeId) -> bool {
    cluster.ranges(node).iter().any(|(_, serves)| *serves)
}

/// Returns the state of the shards, treating only the nodes for which `counts` returns true as running.
pub(crate) fn shards(cluster: &dyn Cluster, counts: &dyn Fn(NodeId) -> bool) -> Shards {
    let Some(ring) = cluster.sharded_ring() else { return Shards::default() };
    Shards::on_ring(ring, &mut nodes(cluster).map(|node| (counts(node), cluster.ranges(node))))
}

/// Returns whether the running nodes in `group` serve every shard or have a leader, or `None` if the protocol has no
/// failover. `group` must be sorted.
pub(crate) fn service(cluster: &dyn Cluster, group: &[NodeId]) -> Option<Service> {
    let service = cluster.service(group)?;
    let shards = shards(cluster, &|node| group.binary_search(&node).is_ok());
    Some(match service {
        Service::Lost(Reason::NoMajority) => service,
        _ if shards.lost > 0 => Service::Lost(Reason::NoReplica),
        Service::Up if shards.orphaned > 0 || group.iter().any(|node| !cluster.accepts_clients(*node)) => Service::Down,
        _ => service,
    })
}

/// Returns the nodes that should store a key: the first full replica list on which two running nodes agree, or else the
/// longest list. One node is not enough, because it may have just started and know only a part of the ring.
pub(crate) fn replicas(cluster: &dyn Cluster, key: &str) -> Vec<NodeId> {
    // If several lists are equally long, `max_by_key` takes the last.
    replica_lists(cluster, key).into_iter().map(|(_, list)| list).max_by_key(Vec::len).unwrap_or_default()
}

/// Returns the nodes that [`replicas`] consults, each with its replica list. Uses stopped nodes only if none is
/// running.
pub(crate) fn replica_lists(cluster: &dyn Cluster, key: &str) -> Vec<(NodeId, Vec<NodeId>)> {
    let is_running = |node| cluster.is_up(node) && !cluster.is_frozen(node);
    let is_any_running = nodes(cluster).any(is_running);
    let mut lists: Vec<(NodeId, Vec<NodeId>)> = Vec::new();
    for node in nodes(cluster).filter(|node| is_running(*node) == is_any_running) {
        let Some(placement) = cluster.placement(node, key) else { continue };
        let is_shared = placement.is_full && lists.iter().any(|(_, list)| list == placement.owners());
        lists.push((node, placement.owners().to_vec()));
        if is_shared {
            break;
        }
    }
    lists
}

pub(crate) fn has_limited_links(world: &dyn World) -> bool {
    world.settings().has("capacity") && world.settings().whole("capacity") > 0
}

pub(crate) fn longest_wait(world: &dyn World) -> Duration {
    world.nodes().map(|node| world.link_wait(node)).max().unwrap_or_default()
}

/// Counts the nodes at which a message has to wait longer than a probe waits for its ack. `None` if nodes do not probe.
pub(crate) fn late_queues(world: &dyn World) -> Option<usize> {
    let deadline = world.mechanisms().probe_deadline?;
    Some(world.nodes().filter(|node| world.link_wait(*node) > deadline).count())
}
