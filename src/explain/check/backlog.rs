//! Finds the writes that replicas have missed, and tracks all of them in a single question.

use super::store::{self, Change};
use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::goal::Write;
use crate::explain::model::sides::Sides;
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
        // Most writes of a long run have arrived everywhere, and a full check of each would be slow.
        let change = Change::of(world, index);
        if selected.iter().all(|node| !world.is_up(*node) || change.is_at(world, *node, None)) {
            continue;
        }
        let evaluation = store::evaluate(world, &sides, &Write::of_request(world, index));
        let lacks_it = |node| is_selected(&node) && !change.is_overwritten_at(world, node);
        if matches!(evaluation.convergence, Convergence::Waiting(_))
            && evaluation.lagging_nodes().any(lacks_it)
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

/// Checks each replica for whether it has all of several writes. Refused, lost and overwritten writes are skipped.
pub(super) fn evaluate(world: &dyn World, sides: &Sides, write: &Write) -> Evaluation {
    let (mut evaluations, mut writes, mut asked) = (Vec::new(), Vec::new(), Vec::new());
    let mut stuck = Evaluation::empty();
    for part in write.parts(world) {
        let evaluation = store::evaluate(world, sides, &part);
        if matches!(evaluation.convergence, Convergence::Never(_)) {
            stuck = evaluation;
            continue;
        }
        writes.extend(part.request.map(|index| StoreWrite::of(&world.request(index))));
        asked.extend(replicas(world, &part.key));
        evaluations.push(evaluation);
    }
    if evaluations.len() < 2 {
        return evaluations.pop().unwrap_or(stuck);
    }
    let mut all = Evaluation::new(world, sides, &mut |node| match asked.contains(&node) {
        true => NodeAnswer::of(!evaluations.iter().any(|evaluation| evaluation.is_lagging(node))),
        false => NodeAnswer::Unasked,
    });
    store::count_crashed(world, sides, &asked, &mut all);
    let find = |state| {
        evaluations.iter().map(|evaluation| evaluation.convergence).rfind(|convergence| convergence.state() == state)
    };
    let convergence = find(QuestionState::Open).or(find(QuestionState::Stuck)).unwrap_or(Convergence::Answered);
    Evaluation { noun: evaluations[0].noun, writes, convergence, ..all }
}
