//! Summarizes the progress after an action, such as "3 of 4 nodes have the update", as a [`StoryCount`].

use super::{NodeSet, Scene, StoryCount, StoryEnding};
use crate::explain::action::raised;
use crate::explain::action::raised::Raised;
use crate::explain::check::{failover, merge, spread};
use crate::explain::model::poll::{Outlook, Poll};
use crate::explain::model::topic::Topic;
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
pub(super) fn of(scene: &Scene<'_>, question: &Question) -> StoryCount {
    let Scene { world, sides, .. } = *scene;
    let question = as_shown(question);
    let poll = question.current(world, sides);
    let (kind, has_left) = kind_of(world, &question.raised.topic);
    let since = micros(question.raised.start);
    let (ending, at) = match poll.outlook.state() {
        // A manual failover ends with its timeout, even if the outage goes on.
        _ if let Some(at) = question.timed_out => (StoryEnding::Answered, micros(at)),
        QuestionState::Answered => {
            // There is no recorded end time if the cluster was only waiting for a rolling restart to finish.
            let end = question.end().unwrap_or(question.raised.earliest_end.max(question.raised.start));
            (StoryEnding::Answered, micros(end))
        }
        // The last change may predate this action, because the history is shared with earlier actions on the same
        // topic.
        QuestionState::Stuck => (StoryEnding::Stuck, question.record.last_change().max(since)),
        QuestionState::Open => (StoryEnding::Interrupted, micros(world.now())),
    };
    let (reason, waiting) = match poll.outlook {
        Outlook::Never(reason) if ending == StoryEnding::Stuck => (Some(reason), None),
        Outlook::Waiting(waiting) if ending == StoryEnding::Stuck => (None, Some(waiting)),
        _ => (None, None),
    };
    let is_update = kind == QuestionKind::Update;
    let round = world.mechanisms().gossip_interval.filter(|_| is_update);
    let is_stuck = ending == StoryEnding::Stuck;
    let gap = is_stuck.then(|| Gap::of(&spread::written(&question.raised.topic, world), world, sides, &poll)).flatten();
    let lacking = NodeSet::of(poll.dissenters().filter(|_| is_update && gap.is_some()));
    let [down, repaired] = if is_stuck { stuck_replicas(world, &question.raised, &poll) } else { Default::default() };
    let updates = spread::updates_of(&question.raised.topic, world);
    let merge = match raised::is_update(question.raised.action) {
        true => merge::describe_alone(world, &updates),
        false => merge::describe(world, &updates),
    };
    StoryCount {
        kind,
        ending,
        since,
        at,
        rounds: round.map(|round| ((at - since) as u64).div_ceil(round.micros()) as u32),
        yes: poll.yes,
        total: poll.total,
        noun: poll.noun,
        subjects: counted_subjects(&question.raised.topic, &poll),
        unwatched: NodeSet::of(poll.unwatched.iter().copied()),
        outcome: poll.outcome.or_else(|| question.outcome(world)),
        is_majority: is_update && has_majority(world, &poll.answers),
        value: poll.value.filter(|_| poll.is_removal || merge::merge_rule(world).is_none()),
        is_removal: poll.is_removal,
        writes: poll.writes,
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
fn counted_subjects(topic: &Topic, poll: &Poll) -> NodeSet {
    let (Topic::Dead(nodes) | Topic::Back(nodes) | Topic::Left { nodes, .. }) = topic else {
        return NodeSet::default();
    };
    let is_counted = |node: &NodeId| poll.total == 0 || poll.unwatched.binary_search(node).is_err();
    NodeSet::of(nodes.iter().copied().filter(is_counted))
}

/// Returns the values of [`StoryCount::kind`] and [`StoryCount::has_left`] for `topic`. A node that is killed while it
/// leaves is not marked dead by the nodes that learn of its leave.
fn kind_of(world: &dyn World, topic: &Topic) -> (QuestionKind, bool) {
    let Topic::Dead(nodes) = topic else { return (topic.kind(), false) };
    let census = world.census().unwrap_or_default();
    let opinions = || nodes.iter().filter_map(|node| census.opinions().get(node.index()));
    if opinions().all(|opinion| opinion.of(Belief::Left) == 0) {
        return (QuestionKind::Dead, false);
    }
    (QuestionKind::Left, opinions().all(|opinion| opinion.of(Belief::Left) > 0 && opinion.of(Belief::Dead) == 0))
}

/// For a write that is stuck, returns the replicas that are down and those that were repaired. See [`StoryCount::down`]
/// and [`StoryCount::repaired`].
fn stuck_replicas(world: &dyn World, raised: &Raised, poll: &Poll) -> [NodeSet; 2] {
    let Topic::Write(write) = &raised.topic else { return Default::default() };
    let is_only_obstacle = poll.yes > 0 && poll.dissenters().next().is_none();
    let all = Vec::from_iter(write.parts(world).iter().flat_map(|part| replicas(world, &part.key)));
    let down = world.nodes().filter(|node| is_only_obstacle && !world.is_up(*node) && all.contains(node));

    let is_return = matches!(raised.action, QuestionAction::Restart | QuestionAction::Resume);
    let is_repaired = |node: &NodeId| is_return && poll.answers[node.index()] == NodeAnswer::Yes;
    [NodeSet::of(down), NodeSet::of(raised.subjects.iter().copied().filter(is_repaired))]
}

/// Returns whether a majority of the voting servers have an update.
fn has_majority(world: &dyn World, answers: &[NodeAnswer]) -> bool {
    let has_update = |node: NodeId| answers.get(node.index()) == Some(&NodeAnswer::Yes);
    let holder = world.nodes().find(|node| has_update(*node));
    holder.is_some_and(|holder| failover::is_voter_majority(world, holder, &has_update))
}
