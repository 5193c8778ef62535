//! Summarizes the progress after an action, such as "3 of 4 nodes have the update", as a [`StoryCount`].

use super::{NodeSet, StoryContext, StoryCount, StoryEnding};
use crate::explain::action::spec;
use crate::explain::action::spec::QuestionSpec;
use crate::explain::check::{failover, merge, spread};
use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::goal::Goal;
use crate::explain::output::{Gap, NodeAnswer, QuestionAction, QuestionKind, QuestionState};
use crate::explain::track::question::Question;
use crate::protocol::{Belief, NodeId};
use crate::sim::query::World;
use crate::sim::query::predicates::replicas;
use crate::time::micros;

/// Returns the question as the page displays it. A value written at several nodes at once is shown as one rumor.
pub(super) fn as_shown(question: &Question) -> &Question {
    question.rumor.as_deref().unwrap_or(question)
}

/// Returns the current progress of `question`. If the cluster is still converging, the result is marked as interrupted
/// now.
pub(super) fn of(context: &StoryContext<'_>, question: &Question) -> StoryCount {
    let StoryContext { world, sides, .. } = *context;
    let question = as_shown(question);
    let evaluation = question.current(world, sides);
    let (kind, has_left) = kind_of(world, &question.spec.goal);
    let since = micros(question.spec.start);
    let (ending, at) = match evaluation.convergence.state() {
        // A manual failover ends with its timeout, even if the outage goes on.
        _ if let Some(at) = question.timed_out => (StoryEnding::Answered, micros(at)),
        QuestionState::Answered => {
            // There is no recorded end time if the cluster was only waiting for a rolling restart to finish.
            let end = question.end().unwrap_or(question.spec.earliest_end.max(question.spec.start));
            (StoryEnding::Answered, micros(end))
        }
        // The last change may predate this action, because the history is shared with earlier actions on the same
        // goal.
        QuestionState::Stuck => (StoryEnding::Stuck, question.record.last_change().max(since)),
        QuestionState::Open => (StoryEnding::Interrupted, micros(world.now())),
    };
    let (reason, waiting) = match evaluation.convergence {
        Convergence::Never(reason) if ending == StoryEnding::Stuck => (Some(reason), None),
        Convergence::Waiting(waiting) if ending == StoryEnding::Stuck => (None, Some(waiting)),
        _ => (None, None),
    };
    let is_update = kind == QuestionKind::Update;
    let round = world.mechanisms().gossip_interval.filter(|_| is_update);
    let is_stuck = ending == StoryEnding::Stuck;
    let gap =
        is_stuck.then(|| Gap::of(&spread::written(&question.spec.goal, world), world, sides, &evaluation)).flatten();
    let lacking = NodeSet::of(evaluation.lagging_nodes().filter(|_| is_update && gap.is_some()));
    let [down, repaired] =
        if is_stuck { stuck_replicas(world, &question.spec, &evaluation) } else { Default::default() };
    let updates = spread::updates_of(&question.spec.goal, world);
    let merge = match spec::is_update(question.spec.action) {
        true => merge::describe_alone(world, &updates),
        false => merge::describe(world, &updates),
    };
    StoryCount {
        kind,
        ending,
        since,
        at,
        rounds: round.map(|round| ((at - since) as u64).div_ceil(round.micros()) as u32),
        yes: evaluation.yes,
        total: evaluation.total,
        noun: evaluation.noun,
        subjects: counted_subjects(&question.spec.goal, &evaluation),
        unwatched: NodeSet::of(evaluation.unwatched.iter().copied()),
        outcome: evaluation.outcome.or_else(|| question.outcome(world)),
        is_majority: is_update && has_majority(world, &evaluation.answers),
        value: evaluation.value.filter(|_| evaluation.is_removal || merge::merge_rule(world).is_none()),
        is_removal: evaluation.is_removal,
        writes: evaluation.writes,
        merge,
        reason,
        waiting,
        gap,
        lacking,
        down,
        repaired,
        has_left,
        counts_rings: question.counts_rings(),
        takeovers: Vec::new(),
        downtime: question.downtime(world),
    }
}

/// Returns the value of [`StoryCount::subjects`].
fn counted_subjects(goal: &Goal, evaluation: &Evaluation) -> NodeSet {
    let (Goal::Dead(nodes) | Goal::Back(nodes) | Goal::Left { nodes, .. }) = goal else {
        return NodeSet::default();
    };
    let is_counted = |node: &NodeId| evaluation.total == 0 || evaluation.unwatched.binary_search(node).is_err();
    NodeSet::of(nodes.iter().copied().filter(is_counted))
}

/// Returns the values of [`StoryCount::kind`] and [`StoryCount::has_left`] for `goal`. A node that is killed while it
/// leaves is not marked dead by the nodes that learn of its leave.
fn kind_of(world: &dyn World, goal: &Goal) -> (QuestionKind, bool) {
    let Goal::Dead(nodes) = goal else { return (goal.kind(), false) };
    let census = world.census().unwrap_or_default();
    let counts = || nodes.iter().filter_map(|node| census.by_member().get(node.index()));
    if counts().all(|status_counts| status_counts.of(Belief::Left) == 0) {
        return (QuestionKind::Dead, false);
    }
    (
        QuestionKind::Left,
        counts().all(|status_counts| status_counts.of(Belief::Left) > 0 && status_counts.of(Belief::Dead) == 0),
    )
}

/// For a write that is stuck, returns the replicas that are down and those that were repaired. See [`StoryCount::down`]
/// and [`StoryCount::repaired`].
fn stuck_replicas(world: &dyn World, spec: &QuestionSpec, evaluation: &Evaluation) -> [NodeSet; 2] {
    let Goal::Write(write) = &spec.goal else { return Default::default() };
    let is_only_obstacle = evaluation.yes > 0 && evaluation.lagging_nodes().next().is_none();
    let all = Vec::from_iter(write.parts(world).iter().flat_map(|part| replicas(world, &part.key)));
    let down = world.nodes().filter(|node| is_only_obstacle && !world.is_up(*node) && all.contains(node));

    let is_return = matches!(spec.action, QuestionAction::Restart | QuestionAction::Resume);
    let is_repaired = |node: &NodeId| is_return && evaluation.answers[node.index()] == NodeAnswer::Yes;
    [NodeSet::of(down), NodeSet::of(spec.subjects.iter().copied().filter(is_repaired))]
}

/// Returns whether a majority of the voting servers have an update.
fn has_majority(world: &dyn World, answers: &[NodeAnswer]) -> bool {
    let has_update = |node: NodeId| answers.get(node.index()) == Some(&NodeAnswer::Yes);
    let holder = world.nodes().find(|node| has_update(*node));
    holder.is_some_and(|holder| failover::is_voter_majority(world, holder, &has_update))
}
