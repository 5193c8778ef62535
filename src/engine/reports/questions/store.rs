//! Which replicas have a write, what did the client get, and which side of a partition can serve the key?

use super::sides::Sides;
use super::topic::{Outlook, Poll};
use super::{ClientVerdict, NodeAnswer, QuestionSide, StoreClient, StoreCopy, StoreHint, StoreView, Waiting};
use crate::engine::reports::world::World;
use crate::engine::reports::{Truth, micros};
use crate::kit::shop::{ITEMS, LUNCH};
use crate::protocol::NodeId;
use crate::report::{ClientRequest, Reason, RequestLog, RequestStatus, Status};
use crate::sim::command::Command;

/// A write to a key.
#[derive(Clone, PartialEq)]
pub(super) struct Write {
    pub key: String,
    /// Its index among the run's requests. `None` if the key has never been written.
    request: Option<usize>,
}

impl Write {
    /// Returns the request at `index` if it is a write, and otherwise the latest write to its key.
    pub fn of_request(log: &RequestLog, index: usize) -> Self {
        let key = &*log.requests()[index].key;
        let request = log.requests()[index].written.map(|_| index).or_else(|| latest_write(log, Some(key)));
        Self { key: key.into(), request }
    }

    /// Returns the latest write to any key.
    pub fn last(world: &dyn World) -> Option<Self> {
        let log = world.requests();
        Some(Self::of_request(&log, latest_write(&log, None)?))
    }
}

/// Returns the write that a node took up last. One that waited at a paused node may have been sent before others.
fn latest_write(log: &RequestLog, key: Option<&str>) -> Option<usize> {
    let writes = log.requests().iter().enumerate();
    let writes = writes.filter(|(_, request)| request.written.is_some() && key.is_none_or(|key| *request.key == *key));
    writes.max_by_key(|(_, request)| request.served.unwrap_or(request.began)).map(|(index, _)| index)
}

/// What a write does to one item.
#[derive(Clone)]
struct Change {
    item: String,
    is_removal: bool,
}

impl Change {
    /// Returns `None` while the item is not known.
    fn of(world: &dyn World, request: &ClientRequest) -> Option<Self> {
        request.served?;
        if let Some(item) = items(request.written?).pop() {
            return Some(Self { item, is_removal: false });
        }
        // Without a name, a removal takes the first item that it reads.
        let item = named_item(world, request).or_else(|| items(request.answer?.1).into_iter().next())?;
        Some(Self { item, is_removal: true })
    }

    fn is_in(&self, values: &[String]) -> bool {
        values.contains(&self.item) != self.is_removal
    }
}

fn named_item(world: &dyn World, request: &ClientRequest) -> Option<String> {
    let mut commands = world.commands()[..world.acted()].iter().rev().filter(|timed| timed.at == request.began);
    commands.find_map(|timed| match &timed.command {
        Command::Own(own) => own.words.chunks_exact(2).find(|pair| pair[0] == "item").map(|pair| pair[1].clone()),
        _ => None,
    })
}

fn items(set: u32) -> Vec<String> {
    (0..).zip(ITEMS).filter(|(bit, _)| set >> bit & 1 == 1).map(|(_, name)| name.into()).collect()
}

/// Returns the key of the latest request, or the default key, if the protocol is a store.
pub(super) fn current_key(world: &dyn World) -> Option<String> {
    world.clients()?;
    Some(world.requests().requests().last().map_or(LUNCH, |request| &request.key).into())
}

/// Returns the first list of replicas on which two running nodes agree. A node that has just started has its own.
fn replicas(world: &dyn World, key: &str) -> Vec<NodeId> {
    let owners = |node| world.placement(node, key).map(|placement| placement.owners().to_vec()).unwrap_or_default();
    let mut seen = Vec::new();
    for list in world.nodes().filter(|node| world.is_running(*node)).map(owners) {
        if seen.contains(&list) {
            return list;
        }
        seen.push(list);
    }
    seen.into_iter().max_by_key(Vec::len).unwrap_or_else(|| owners(NodeId::new(1)))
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

/// Returns what the nodes hold under a key, and what came of the request with this index.
pub(super) fn view(world: &dyn World, key: &str, request: Option<usize>) -> StoreView {
    let replicas = replicas(world, key);
    let matters = |copy: &StoreCopy| replicas.contains(&copy.node) || !copy.values.is_empty() || !copy.hints.is_empty();
    let copies = world.nodes().map(|node| copy(world, node, key)).filter(matters).collect();
    StoreView { key: key.into(), copies, client: request.map(|index| client(&world.requests(), index)), replicas }
}

fn client(log: &RequestLog, index: usize) -> StoreClient {
    let request = &log.requests()[index];
    StoreClient {
        node: request.node,
        at: micros(request.began),
        is_write: request.written.is_some(),
        verdict: match log.status(index) {
            RequestStatus::Waiting => ClientVerdict::Waiting,
            RequestStatus::Acknowledged => ClientVerdict::Acknowledged,
            RequestStatus::Fresh => ClientVerdict::Fresh,
            RequestStatus::Stale => ClientVerdict::Stale,
            RequestStatus::Failed => ClientVerdict::Failed,
        },
        answered_at: request.answer.map(|(at, _)| at).or(request.failed).map(micros),
        values: items(request.written.or(request.answer.map(|(_, read)| read)).unwrap_or_default()),
        missing: items(log.missed_write(index).and_then(|write| log.requests()[write].written).unwrap_or_default()),
    }
}

/// Says of each side whether it has enough running nodes for a read and for a write.
pub(super) fn judge_sides(world: &dyn World, sides: &Sides, replicas: &[NodeId], reports: &mut [QuestionSide]) {
    let Some(quorums) = world.quorums() else { return };
    for (index, side) in reports.iter_mut().enumerate() {
        let here = world.nodes().filter(|node| sides.side(*node) == index && world.is_running(*node));
        let usable = here.filter(|node| quorums.sloppy || replicas.contains(node)).count() as u32;
        (side.can_read, side.can_write) = (Some(usable >= quorums.read), Some(usable >= quorums.write));
    }
}

/// A replica that is down still counts: the write is not complete without it.
pub(super) fn poll(world: &dyn World, sides: &Sides, write: &Write) -> Poll {
    let (log, StoreView { replicas, copies, .. }) = (world.requests(), view(world, &write.key, None));
    let request = write.request.map(|index| &log.requests()[index]);
    let change = request.and_then(|request| Change::of(world, request));
    let has_it = |node: NodeId| {
        copies.iter().any(|copy| copy.node == node && change.as_ref().is_some_and(|change| change.is_in(&copy.values)))
    };
    let mut poll = Poll::new(world, sides, &mut |node| match replicas.contains(&node) && request.is_some() {
        true => NodeAnswer::of(has_it(node)),
        false => NodeAnswer::Unasked,
    });
    (poll.noun, poll.value) = ("replicas", change.as_ref().map(|change| change.item.clone()));
    poll.is_removal = change.as_ref().is_some_and(|change| change.is_removal);
    let Some(request) = request else {
        return poll.pending(Outlook::Never(Reason::NoUpdate));
    };
    for node in replicas.iter().filter(|node| world.truth(**node) == Truth::Crashed) {
        poll.total += 1;
        poll.sides[sides.side(*node)].total += 1;
    }
    let Some(change) = change.clone() else {
        let outlook =
            if request.is_waiting() { client_outlook(world, request) } else { Outlook::Never(Reason::NoAnswers) };
        return poll.pending(outlook);
    };
    if poll.yes == poll.total {
        return poll;
    }
    let outlook = outlook(world, sides, &poll, request, &change, &copies);
    poll.pending(outlook)
}

pub(super) fn has_write(world: &dyn World, write: &Write, node: NodeId) -> bool {
    let change = write.request.and_then(|index| Change::of(world, &world.requests().requests()[index]));
    change.is_some_and(|change| change.is_in(&copy(world, node, &write.key).values))
}

pub(super) fn is_refused(world: &dyn World, write: &Write) -> bool {
    poll(world, &Sides::default(), write).outlook == Outlook::Never(Reason::NoAnswers)
}

fn client_outlook(world: &dyn World, request: &ClientRequest) -> Outlook {
    Outlook::Waiting(if world.is_running(request.node) { Waiting::Client } else { Waiting::Resume })
}

fn outlook(
    world: &dyn World,
    sides: &Sides,
    poll: &Poll,
    request: &ClientRequest,
    change: &Change,
    copies: &[StoreCopy],
) -> Outlook {
    if request.is_waiting() {
        return client_outlook(world, request);
    }
    let has_hint = |copy: &StoreCopy| copy.hints.iter().any(|hint| change.is_in(&hint.values));
    let holders: Vec<_> = copies.iter().filter(|copy| change.is_in(&copy.values) || has_hint(copy)).collect();
    if holders.is_empty() {
        return Outlook::Never(if request.failed.is_some() { Reason::NoAnswers } else { Reason::UpdateLost });
    }
    let sources = |node| {
        holders.iter().filter(move |copy| world.is_running(copy.node) && sides.side(copy.node) == sides.side(node))
    };
    let is_owed = |node| sources(node).any(|copy| has_hint(copy) && copy.hints.iter().any(|hint| hint.owner == node));
    let mut reachable = poll.dissenters().filter(|node| world.is_running(*node) && sources(*node).next().is_some());
    let involved = || poll.dissenters().chain(holders.iter().map(|copy| copy.node));
    Outlook::Waiting(match reachable.clone().next() {
        Some(_) if reachable.any(is_owed) => Waiting::Handoff,
        Some(_) => Waiting::Repair,
        None if sides.is_split() && poll.dissenters().any(|node| world.is_running(node)) => Waiting::Heal,
        None if involved().any(|node| world.truth(node) == Truth::Paused) => Waiting::Resume,
        None => Waiting::Restart,
    })
}
