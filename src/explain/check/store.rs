//! Tracks a write to a key-value store: which replicas have it, and what the client received.

use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::goal::Write;
use crate::explain::model::sides::Sides;
use crate::explain::output::{NodeAnswer, StoreClient, StoreCopy, StoreHint, StoreView, StoreWrite, Waiting};
use crate::kit::shop::ITEMS;
use crate::protocol::NodeId;
use crate::report::{ClientRequest, DEFAULT_KEY, Holding, Reason, Status, Version};
use crate::sim::query::predicates::{replica_lists, replicas};
use crate::sim::query::{Truth, World};
use crate::time::{Duration, micros};

/// How long to wait for a coordinator to store a write after the client's node has crashed. The wait is bounded because
/// the coordinator's incomplete tally may belong to an older request.
const COORDINATION_TIMEOUT: Duration = Duration::from_secs(2);

impl StoreWrite {
    pub(crate) fn of(request: &ClientRequest) -> Self {
        let value = request.changed().and_then(|set| items(set).pop());
        Self { key: request.key.to_string(), value, is_removal: request.is_removal }
    }
}

/// The current state of a write request, and the versions that identify the write.
#[derive(Clone)]
pub(super) struct Change {
    request: ClientRequest,
    versions: Vec<Version>,
}

impl Change {
    pub fn of(world: &dyn World, index: usize) -> Self {
        Self { request: world.request(index), versions: world.request_versions(index) }
    }

    /// Returns the item that the write adds or removes, once that is known.
    fn item(&self) -> Option<String> {
        items(self.request.changed()?).pop()
    }

    /// Returns whether the write is in the node's own copy or, if `hint_for` is set, in its hint for that replica.
    pub fn is_at(&self, world: &dyn World, node: NodeId, hint_for: Option<NodeId>) -> bool {
        if let Some(holding) = world.holding(node, &self.request.key, hint_for, &self.versions) {
            return holding == Holding::Has;
        }
        // A protocol that reports no versions can be judged only by its items.
        self.is_visible_at(world, node, hint_for)
    }

    /// Returns whether a copy or a hint contains the written item or, for a removal, lacks it.
    fn is_visible_at(&self, world: &dyn World, node: NodeId, hint_for: Option<NodeId>) -> bool {
        let StoreCopy { values, hints, .. } = copy(world, node, &self.request.key);
        let values = hints.into_iter().find(|hint| Some(hint.owner) == hint_for).map_or(values, |hint| hint.values);
        self.request.served.and(self.item()).is_some_and(|item| values.contains(&item) != self.request.is_removal)
    }

    /// Returns whether this write has overwritten or undone `earlier` in some copy or hint.
    pub fn replaces(&self, world: &dyn World, earlier: &Self) -> bool {
        let key = &self.request.key;
        let is_replaced_at = |(node, hint_for)| match world.holding(node, key, hint_for, &earlier.versions) {
            Some(Holding::Has) => !earlier.is_visible_at(world, node, hint_for),
            holding => holding == Some(Holding::Overwritten),
        };
        *key == earlier.request.key && self.holders(world).into_iter().any(is_replaced_at)
    }

    /// Returns whether the client's node has crashed, and may have passed this write on to a node that has yet to store it.
    fn may_be_forwarded(&self, world: &dyn World) -> bool {
        let ClientRequest { node: entry, failed, .. } = self.request;
        let is_recent = failed.is_some_and(|at| world.now() < at + COORDINATION_TIMEOUT);
        let is_coordinating =
            |node| world.is_running(node) && world.progress(node).tallies.iter().any(|tally| !tally.is_complete());
        !world.is_up(entry)
            && (world.is_arriving(&|from, _| from == entry) || is_recent && world.nodes().any(is_coordinating))
    }

    pub fn is_overwritten_at(&self, world: &dyn World, node: NodeId) -> bool {
        world.holding(node, &self.request.key, None, &self.versions) == Some(Holding::Overwritten)
    }

    /// Returns each node that has the write. If the node holds it as a hint, the intended replica is included.
    fn holders(&self, world: &dyn World) -> Vec<(NodeId, Option<NodeId>)> {
        let places = world.nodes().flat_map(|node| {
            let owners = world.hint_owners(node, &self.request.key).into_iter();
            owners.map(move |owner| (node, Some(owner))).chain([(node, None)])
        });
        places.filter(|(node, hint_for)| self.is_at(world, *node, *hint_for)).collect()
    }

    /// Returns whether this is a removal that has reached `copy`, but a concurrent version has kept the item there.
    fn is_undone_at(&self, world: &dyn World, copy: &StoreCopy) -> bool {
        self.request.is_removal
            && self.item().is_some_and(|item| copy.values.contains(&item))
            && self.is_at(world, copy.node, None)
    }
}

/// The state on which a write's progress depends, cached so that only one node needs checking after each handler.
#[derive(Clone)]
pub(crate) struct Watch {
    write: Write,
    change: Option<Change>,
    answers: Vec<NodeAnswer>,
    /// The nodes whose views of the ring determine the key's replicas, each with its list of replicas.
    rings: Vec<(NodeId, Vec<NodeId>)>,
}

impl Watch {
    pub fn new(world: &dyn World, sides: &Sides, write: &Write) -> Self {
        let change = write.request.map(|index| Change::of(world, index));
        let answers = evaluate(world, sides, write).answers;
        Self { write: write.clone(), change, answers, rings: replica_lists(world, &write.key) }
    }

    /// Returns whether the handler that just ran at `node` has changed the write's progress.
    pub fn has_changed(&self, world: &dyn World, node: NodeId) -> bool {
        let Some((change, index)) = self.change.as_ref().zip(self.write.request) else { return false };
        let has_new_answer = match self.answers[node.index()] {
            NodeAnswer::Yes => !change.is_at(world, node, None),
            NodeAnswer::No => has_write(world, &self.write, node),
            _ => false,
        };
        let has_new_ring = |(observer, replicas): &(NodeId, Vec<NodeId>)| {
            *observer == node && world.placement(node, &self.write.key).is_some_and(|now| now.owners() != replicas)
        };
        let awaits_item = node == change.request.node && change.request.changed().is_none();
        let has_failed = node == change.request.node && world.request(index).failed != change.request.failed;
        has_new_answer
            || has_failed
            || self.rings.iter().any(has_new_ring)
            || awaits_item && world.request(index).changed().is_some()
    }
}

/// Returns whether a node's own copy of the key has the write.
pub(super) fn has_write(world: &dyn World, write: &Write, node: NodeId) -> bool {
    write.request.is_some_and(|index| Change::of(world, index).is_at(world, node, None))
}

/// Returns the nodes that have the write, in their own copy or as a hint.
pub(crate) fn holders(world: &dyn World, write: &Write) -> Vec<NodeId> {
    write
        .request
        .iter()
        .chain(&write.others)
        .flat_map(|index| Change::of(world, *index).holders(world))
        .map(|(node, _)| node)
        .collect()
}

/// Returns whether the write has failed, and no node has it.
pub(crate) fn is_refused(world: &dyn World, write: &Write) -> bool {
    let failed = write.request.filter(|index| write.others.is_empty() && world.request(*index).failed.is_some());
    failed
        .map(|index| Change::of(world, index))
        .is_some_and(|one| one.holders(world).is_empty() && !one.may_be_forwarded(world))
}

/// Returns the item of the removal with this index, if merging siblings has brought it back at some node.
pub(crate) fn resurrected_item(world: &dyn World, removal: usize) -> Option<String> {
    let change = Change::of(world, removal);
    let is_undone = world.nodes().any(|node| change.is_undone_at(world, &copy(world, node, &change.request.key)));
    change.item().filter(|_| is_undone)
}

fn items(set: u32) -> Vec<String> {
    (0..).zip(ITEMS).filter(|(bit, _)| set >> bit & 1 == 1).map(|(_, name)| name.into()).collect()
}

/// Returns the key of the latest request, or the default key, if the protocol is a store.
pub(crate) fn current_key(world: &dyn World) -> Option<String> {
    world.clients()?;
    let latest = world.request_count().checked_sub(1);
    Some(latest.map_or(DEFAULT_KEY.into(), |index| world.request(index).key.to_string()))
}

fn copy(world: &dyn World, node: NodeId, key: &str) -> StoreCopy {
    let mut copy = StoreCopy { node, values: Vec::new(), versions: 0, hints: Vec::new() };
    for row in world.copies(node, key) {
        let values = if row.status == Status::Hint {
            let known = copy.hints.iter().position(|hint| hint.owner == row.node);
            let index = known.unwrap_or(copy.hints.len());
            copy.hints.extend(known.is_none().then(|| StoreHint { owner: row.node, values: Vec::new() }));
            &mut copy.hints[index].values
        } else {
            copy.versions += 1;
            &mut copy.values
        };
        for item in row.items {
            if !values.contains(&item.text) {
                values.push(item.text);
            }
        }
    }
    copy
}

/// Returns what the nodes hold under a key, and the result of the request with this index.
pub(crate) fn view(world: &dyn World, key: &str, request: Option<usize>) -> StoreView {
    let replicas = replicas(world, key);
    let matters = |copy: &StoreCopy| replicas.contains(&copy.node) || !copy.values.is_empty() || !copy.hints.is_empty();
    let copies: Vec<_> = world.nodes().map(|node| copy(world, node, key)).filter(matters).collect();
    let latest = world.latest_write(Some(key)).filter(|index| world.request(*index).is_removal);
    let latest = latest.map(|index| Change::of(world, index));
    let is_resurrected = latest.is_some_and(|change| copies.iter().any(|copy| change.is_undone_at(world, copy)));
    StoreView { key: key.into(), copies, client: request.map(|index| client(world, index)), replicas, is_resurrected }
}

pub(crate) fn client(world: &dyn World, index: usize) -> StoreClient {
    let log = world.requests();
    let request = &log.requests()[index];
    let (removals, additions): (Vec<_>, Vec<_>) =
        log.missed_writes(index).into_iter().partition(|write| log.requests()[*write].is_removal);
    let items_of = |writes: &[usize]| {
        items(writes.iter().filter_map(|write| log.requests()[*write].changed()).fold(0, |all, one| all | one))
    };
    let was_read = |write: &usize| {
        let read = world.request_versions(index);
        world.request_versions(*write).iter().any(|version| read.iter().any(|seen| seen.includes(version)))
    };
    let end = |request: &ClientRequest| request.answer.map(|(at, _)| at).or(request.failed);
    let overlaps = |other: &&ClientRequest| {
        (request.written.is_none() && other.written.is_some() && other.key == request.key)
            && end(other).is_none_or(|end| end > request.began)
            && end(request).is_none_or(|end| end > other.began)
    };
    StoreClient {
        id: request.id,
        node: request.node,
        at: micros(request.began),
        is_write: request.written.is_some(),
        verdict: log.status(index),
        answered_at: end(request).map(micros),
        values: items(request.written.or(request.answer.map(|(_, read)| read)).unwrap_or_default()),
        missing: items_of(&additions),
        removed: items_of(&removals),
        shortfall: super::access::shortfall(world, request),
        overlapping: log.requests().iter().filter(overlaps).map(StoreWrite::of).collect(),
        is_resurrected: !removals.is_empty() && removals.iter().all(was_read),
    }
}

/// Adds those of `replicas` that have crashed to the evaluation's totals, because the write is not complete without
/// them.
pub(crate) fn count_crashed(world: &dyn World, sides: &Sides, replicas: &[NodeId], evaluation: &mut Evaluation) {
    for node in world.nodes().filter(|node| world.truth(*node) == Truth::Crashed && replicas.contains(node)) {
        evaluation.total += 1;
        evaluation.sides[sides.side(node)].total += 1;
    }
}

/// Checks which replicas have a single write, ignoring `write.others`.
pub(crate) fn evaluate(world: &dyn World, sides: &Sides, write: &Write) -> Evaluation {
    let replicas = write.request.map(|_| replicas(world, &write.key)).unwrap_or_default();
    let change = write.request.map(|index| Change::of(world, index));
    let mut evaluation = Evaluation::new(world, sides, &mut |node| match replicas.contains(&node) {
        true => NodeAnswer::of(change.as_ref().is_some_and(|change| change.is_at(world, node, None))),
        false => NodeAnswer::Unasked,
    });
    evaluation.noun = "replicas";
    let Some(change) = change else {
        return evaluation.pending(Convergence::Never(Reason::NoUpdate));
    };
    (evaluation.value, evaluation.is_removal) = (change.item(), change.request.is_removal);
    count_crashed(world, sides, &replicas, &mut evaluation);
    let convergence = if evaluation.yes == evaluation.total {
        evaluation.convergence
    } else if change.request.is_waiting() {
        Convergence::Waiting(if world.is_running(change.request.node) { Waiting::Client } else { Waiting::Resume })
    } else if evaluation.yes == 0
        && change.request.failed.is_none()
        && replicas.iter().all(|node| change.is_overwritten_at(world, *node))
    {
        Convergence::Never(Reason::Overwritten)
    } else if change.may_be_forwarded(world)
        || !change.versions.is_empty() && world.is_arriving(&|from, _| !world.is_running(from))
    {
        // A node may have passed the write on just before it stopped.
        Convergence::Waiting(Waiting::Gossip)
    } else if is_refused(world, write) {
        Convergence::Never(Reason::NoAnswers)
    } else {
        convergence(world, sides, &evaluation, &change.holders(world))
    };
    evaluation.pending(convergence)
}

fn convergence(
    world: &dyn World,
    sides: &Sides,
    evaluation: &Evaluation,
    holders: &[(NodeId, Option<NodeId>)],
) -> Convergence {
    if holders.is_empty() {
        return Convergence::Never(Reason::UpdateLost);
    }
    let running = || holders.iter().filter(|(holder, _)| world.is_running(*holder));
    let sources = |node| running().filter(move |(holder, _)| sides.side(*holder) == sides.side(node));
    let is_owed = |node| sources(node).any(|(_, hint_for)| *hint_for == Some(node));
    let mut reachable =
        evaluation.lagging_nodes().filter(|node| world.is_running(*node) && sources(*node).next().is_some());
    // A paused node with the write is worth waiting for only if no running node has the write, and a replica is up to
    // receive it.
    let needs_holder = running().next().is_none() && evaluation.lagging_nodes().next().is_some();
    let mut needed =
        evaluation.lagging_nodes().chain(holders.iter().filter(|_| needs_holder).map(|(holder, _)| *holder));
    Convergence::Waiting(match reachable.clone().next() {
        Some(_) if reachable.any(is_owed) => Waiting::Handoff,
        Some(_) => Waiting::Repair,
        None if !needs_holder && evaluation.lagging_nodes().any(|node| world.is_running(node)) => Waiting::Heal,
        None if needed.any(|node| world.truth(node) == Truth::Paused) => Waiting::Resume,
        None => Waiting::Restart,
    })
}
