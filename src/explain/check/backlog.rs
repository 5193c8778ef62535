//! Finds the writes that replicas have missed, and tracks all of them in a single question.

use super::store::{self, Change};
use crate::explain::model::poll::{Outlook, Poll};
use crate::explain::model::sides::Sides;
use crate::explain::model::topic::Write;
use crate::explain::output::{NodeAnswer, QuestionState, StoreWrite};
use crate::protocol::NodeId;
use crate::sim::query::World;
use crate::sim::query::predicates::replicas;
use std::collections::BTreeMap;

/// The maximum number of missed writes that are tracked together. The latest ones are kept.
const MAX_WRITES: usize = 64;

/// Returns the writes that one of `nodes` lacks and can still receive. If `nodes` is empty, all nodes are checked.
///
/// A write is included if it was acknowledged or is the latest, unless a later included write replaces it.
pub(crate) fn missed(world: &dyn World, nodes: &[NodeId]) -> Option<Write> {
    let (latest, sides) = (world.latest_write(None)?, Sides::of(world));
    let mut found: Vec<(usize, Change)> = Vec::new();
    let mut candidates = BTreeMap::new();
    let is_selected = |node: &NodeId| nodes.is_empty() || nodes.binary_search(node).is_ok();
    for index in (0..world.request_count()).rev() {
        let request = world.request(index);
        if found.len() == MAX_WRITES || request.written.is_none() || request.answer.is_none() && index != latest {
            continue;
        }
        let selected = candidates
            .entry(request.key.clone())
            .or_insert_with(|| Vec::from_iter(replicas(world, &request.key).into_iter().filter(is_selected)));
        if selected.is_empty() {
            continue;
        }
        // Most writes of a long run have arrived everywhere, and a full poll of each would be slow.
        let change = Change::of(world, index);
        if selected.iter().all(|node| !world.is_up(*node) || change.is_at(world, *node, None)) {
            continue;
        }
        let poll = store::poll(world, &sides, &Write::of_request(world, index));
        let lacks_it = |node| is_selected(&node) && !change.is_overwritten_at(world, node);
        if matches!(poll.outlook, Outlook::Waiting(_))
            && poll.dissenters().any(lacks_it)
            && !found.iter().any(|(_, later)| later.replaces(world, &change))
        {
            found.push((index, change));
        }
    }
    let mut others = Vec::from_iter(found.iter().rev().map(|(index, _)| *index));
    let last = others.pop()?;
    Some(Write { others, ..Write::of_request(world, last) })
}

/// Returns the write that a pending client request concerns, together with the writes that one of `nodes` has missed.
pub(crate) fn with_request(world: &dyn World, request: usize, nodes: &[NodeId]) -> Write {
    let own = Write::of_request(world, request);
    let missed = missed(world, nodes).map(|missed| missed.parts(world)).unwrap_or_default();
    Write { others: missed.iter().filter(|part| **part != own).filter_map(|part| part.request).collect(), ..own }
}

/// Polls each replica for whether it has all of several writes. Refused, lost and overwritten writes are skipped.
pub(super) fn poll(world: &dyn World, sides: &Sides, write: &Write) -> Poll {
    let (mut polls, mut writes, mut asked) = (Vec::new(), Vec::new(), Vec::new());
    let mut hopeless = Poll::empty();
    for part in write.parts(world) {
        let poll = store::poll(world, sides, &part);
        if matches!(poll.outlook, Outlook::Never(_)) {
            hopeless = poll;
            continue;
        }
        writes.extend(part.request.map(|index| StoreWrite::of(&world.request(index))));
        asked.extend(replicas(world, &part.key));
        polls.push(poll);
    }
    if polls.len() < 2 {
        return polls.pop().unwrap_or(hopeless);
    }
    let mut all = Poll::new(world, sides, &mut |node| match asked.contains(&node) {
        true => NodeAnswer::of(!polls.iter().any(|poll| poll.dissents(node))),
        false => NodeAnswer::Unasked,
    });
    store::count_crashed(world, sides, &asked, &mut all);
    let find = |state| polls.iter().map(|poll| poll.outlook).rfind(|outlook| outlook.state() == state);
    let outlook = find(QuestionState::Open).or(find(QuestionState::Stuck)).unwrap_or(Outlook::Answered);
    Poll { noun: polls[0].noun, writes, outlook, ..all }
}
