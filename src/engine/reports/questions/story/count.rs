//! Reads a question's count for the story.

use super::{NodeSet, Scene, StoryCount, StoryEnding};
use crate::engine::reports::micros;
use crate::engine::reports::questions::question::Question;
use crate::engine::reports::questions::topic::{Outlook, Topic};
use crate::engine::reports::questions::{NodeAnswer, QuestionKind, QuestionState, failover};
use crate::engine::reports::world::World;
use crate::protocol::NodeId;

/// Returns the question as the page displays it. A value written at several nodes at once is shown as one rumor.
pub(super) fn as_shown(question: &Question) -> &Question {
    question.rumor.as_deref().unwrap_or(question)
}

/// Returns the merge rule, unless the newest version simply wins.
pub(super) fn merge_rule(world: &dyn World) -> Option<&'static str> {
    let settings = world.settings();
    settings.has("merge").then(|| settings.choice("merge")).filter(|rule| *rule != "newest")
}

/// Returns a question's count now. An open question counts as interrupted at this moment.
pub(super) fn of(scene: &Scene<'_>, question: &Question) -> StoryCount {
    let Scene { world, sides, .. } = *scene;
    let question = as_shown(question);
    let poll = question.current(world, sides);
    let kind = question.raised.topic.kind();
    let since = micros(question.raised.start);
    let (ending, at) = match poll.outlook.state() {
        QuestionState::Answered => {
            // No handler stops the stopwatch if the answer waited only for a rolling restart to end.
            let end = question.end().unwrap_or(question.raised.earliest_end.max(question.raised.start));
            (StoryEnding::Answered, micros(end))
        }
        // The record may go back to an earlier action that asked the same.
        QuestionState::Stuck => (StoryEnding::Stuck, question.record.last_change().max(since)),
        QuestionState::Open => (StoryEnding::Interrupted, micros(world.now())),
    };
    let (reason, waiting) = match poll.outlook {
        Outlook::Never(reason) => (Some(reason), None),
        Outlook::Waiting(waiting) if ending == StoryEnding::Stuck => (None, Some(waiting)),
        _ => (None, None),
    };
    let subjects = match &question.raised.topic {
        Topic::Dead(nodes) | Topic::Back(nodes) | Topic::Left { nodes, .. } => NodeSet::of(nodes.iter().copied()),
        _ => NodeSet::default(),
    };
    let is_update = kind == QuestionKind::Update;
    let round = world.gossip_interval().filter(|_| is_update);
    StoryCount {
        kind,
        ending,
        since,
        at,
        rounds: round.map(|round| ((at - since) as u64).div_ceil(round.micros()) as u32),
        yes: poll.yes,
        total: poll.total,
        noun: poll.noun,
        subjects,
        outcome: poll.outcome.or_else(|| question.outcome(world)),
        is_majority: is_update && has_majority(world, &poll.answers),
        value: poll.value.filter(|_| merge_rule(world).is_none()),
        is_removal: poll.is_removal,
        writes: poll.writes,
        reason,
        waiting,
        takeovers: Vec::new(),
    }
}

/// Returns whether a majority of the voting servers have an update.
fn has_majority(world: &dyn World, answers: &[NodeAnswer]) -> bool {
    let has_update = |node: NodeId| answers.get(node.index()) == Some(&NodeAnswer::Yes);
    let holder = world.nodes().find(|node| has_update(*node));
    holder.is_some_and(|holder| failover::is_voter_majority(world, holder, &has_update))
}
