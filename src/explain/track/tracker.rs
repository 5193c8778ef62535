//! Updates a [question](super::super) incrementally: after each handler, it checks only the node that ran it.

use crate::explain::action::spec::QuestionSpec;
use crate::explain::check;
use crate::explain::check::store::Watch;
use crate::explain::check::view_counts::ViewCounts;
use crate::explain::check::{membership, spread};
use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::goal::Goal;
use crate::explain::model::sides::Sides;
use crate::explain::output::{NodeAnswer, QuestionAction};
use crate::protocol::{Means, NodeId, Note, Update};
use crate::report::Leadership;
use crate::sim::query::World;
use crate::time::Instant;

/// The largest cluster in which every report recomputes what an outage is waiting for. A larger cluster does so once
/// per round. Node counts are always exact.
const MAX_EXACT_OUTAGE_NODES: u32 = 24;

/// The state needed to update incrementally which nodes meet the tracked condition, between two checks of all nodes.
#[derive(Clone)]
pub(super) enum Tracker {
    /// The tracked updates, and how many of them are expired tombstones. Empty until the update has been written.
    Updates(Vec<Update>, usize),
    Average(f64),
    Beliefs(ViewCounts),
    /// The nodes that take part in elections, in order. Their answers depend on one another.
    Servers(Vec<(NodeId, Leadership)>),
    /// Each node's group and whether the node accepts clients, followed by the time at which to check all nodes again
    /// even if none of that changes.
    Shards(Vec<(usize, bool)>, Option<Instant>),
    Replicas(Vec<Watch>),
    /// No handler can affect the tracked condition. Only a command can.
    Idle,
}

/// How an activity has changed which nodes meet the tracked condition.
pub(super) enum Finding {
    Nothing,
    /// The handler's node now has this answer. Includes the peer whose status change caused it, if any.
    Answer(NodeAnswer, Option<NodeId>),
    /// A step of a rolling restart has left these nodes, in ascending order, with these answers.
    Answers(Vec<(NodeId, NodeAnswer)>),
    /// Any node may be affected, so all must be checked again.
    EvaluateAgain,
}

impl Tracker {
    /// Checks `goal` at every node, and returns the result together with a tracker that keeps it up to date.
    pub fn start(
        QuestionSpec { goal, action, .. }: &QuestionSpec,
        world: &dyn World,
        sides: &Sides,
    ) -> (Self, Evaluation) {
        if let Some(mut view_counts) = membership::view_counts(goal, world, sides) {
            if let (Goal::Back(_), QuestionAction::Join) = (goal, action) {
                view_counts.follow_join(world, sides);
            }
            let evaluation = membership::ask(goal, world, sides, &view_counts);
            return (Self::Beliefs(view_counts), evaluation);
        }
        let evaluation = check::evaluate(goal, world, sides);
        let servers = || Vec::from_iter(world.nodes().filter_map(|node| Some((node, world.leadership(node)?))));
        let tracker = match goal {
            Goal::Updates(_) | Goal::Held { .. } => match servers() {
                servers if servers.is_empty() => {
                    let updates = spread::updates_of(goal, world);
                    let purged = spread::count_purged(world, &updates);
                    Self::Updates(updates, purged)
                }
                servers => Self::Servers(servers),
            },
            Goal::Leader => Self::Servers(servers()),
            Goal::Average => Self::Average(evaluation.average.unwrap_or_default()),
            Goal::Service(_) => {
                let is_sampled =
                    world.settings().nodes > MAX_EXACT_OUTAGE_NODES && evaluation.convergence != Convergence::Answered;
                let roles = world.nodes().map(|node| role(world, node)).collect();
                Self::Shards(roles, is_sampled.then(|| world.now() + world.interval()))
            }
            Goal::Write(write) => {
                Self::Replicas(write.parts(world).iter().map(|part| Watch::new(world, sides, part)).collect())
            }
            // A membership goal gets here only if it has no view counts, because its subjects are paused or down.
            Goal::Dead(_) | Goal::Left { .. } | Goal::Back(_) | Goal::Split | Goal::Members => Self::Idle,
        };
        (tracker, evaluation)
    }

    /// Returns whether the tracked condition can change even in a handler that reports no [`Note`].
    pub fn needs_every_handler(&self) -> bool {
        match self {
            Self::Updates(..) | Self::Idle => false,
            Self::Beliefs(view_counts) => view_counts.counts_rings,
            _ => true,
        }
    }

    /// Like [`Self::needs_every_handler`], but for the handlers of one node.
    pub fn needs_handlers_of(&self, node: NodeId) -> bool {
        match self {
            Self::Servers(servers) => servers.binary_search_by_key(&node, |(id, _)| *id).is_ok(),
            _ => self.needs_every_handler(),
        }
    }

    /// Returns whether the tracked updates are unaffected, because `notes` only concern updates from other writers.
    pub fn ignores(&self, notes: &[(NodeId, Note)]) -> bool {
        let Self::Updates(updates, _) = self else { return false };
        let is_unrelated = |note: &Note| match note {
            Note::Learned { update, .. } => updates.iter().all(|own| own.subject != update.subject),
            Note::Needed(_) | Note::Spreading(_) => true,
            _ => false,
        };
        !updates.is_empty() && notes.iter().all(|(_, note)| is_unrelated(note))
    }

    /// Checks whether a handler that reported `notes` has changed the tracked condition at `node`. `old` is the node's
    /// previous answer.
    pub fn check(
        &mut self,
        world: &dyn World,
        sides: &Sides,
        node: NodeId,
        old: NodeAnswer,
        notes: &[(NodeId, Note)],
    ) -> Finding {
        let has = |test: &dyn Fn(&Note) -> bool| notes.iter().any(|(_, note)| test(note));
        let is_about_update = |note: &Note| matches!(note, Note::Learned { .. } | Note::Dropped(_) | Note::Forgot(_));
        let evaluate_if = |has_changed| if has_changed { Finding::EvaluateAgain } else { Finding::Nothing };
        let answer = |is_yes| Finding::Answer(NodeAnswer::of(is_yes), None);
        match self {
            Self::Updates(updates, _) if updates.is_empty() => {
                evaluate_if(has(&|note| matches!(note, Note::Learned { means: Means::Own, .. })))
            }
            Self::Updates(..) if old == NodeAnswer::Unasked || !has(&is_about_update) => Finding::Nothing,
            // Once a node has purged a tombstone, nobody waits for it.
            Self::Updates(updates, purged)
                if has(&|note| matches!(note, Note::Forgot(_))) && spread::count_purged(world, updates) > *purged =>
            {
                Finding::EvaluateAgain
            }
            Self::Updates(updates, _) => answer(spread::has_updates(world, node, updates)),
            Self::Average(average) => answer(spread::has_average(world, node, *average)),
            Self::Beliefs(view_counts) => {
                let mut cause = view_counts.update_ring(world, sides, node);
                for (_, note) in notes {
                    if let Note::Believes { subject, .. } = *note
                        && view_counts.update(world, sides, node, subject)
                    {
                        cause = Some(subject);
                    }
                }
                cause.map_or(Finding::Nothing, |_| Finding::Answer(view_counts.answer(node), cause))
            }
            Self::Servers(servers) => {
                let known = servers.binary_search_by_key(&node, |(id, _)| *id).ok().map(|index| &servers[index].1);
                evaluate_if(has(&is_about_update) || world.leadership(node).as_ref() != known)
            }
            Self::Shards(roles, next_evaluation) => evaluate_if(
                has(&|note| matches!(note, Note::Serves(_) | Note::TookOver { .. }))
                    || roles[node.index()] != role(world, node)
                    || next_evaluation.is_some_and(|due| world.now() >= due),
            ),
            Self::Replicas(watches) => evaluate_if(watches.iter().any(|watch| watch.has_changed(world, node))),
            Self::Idle => Finding::Nothing,
        }
    }

    /// Checks how the tracked condition has changed after a rolling restart has stopped or started `node`.
    pub fn check_rolling_step(&mut self, goal: &Goal, world: &dyn World, sides: &Sides, node: NodeId) -> Finding {
        match (goal, self) {
            (Goal::Members, Self::Beliefs(view_counts)) => {
                view_counts.follow_process(world, sides, node);
                let answer = |node| if world.is_up(node) { view_counts.answer(node) } else { NodeAnswer::Down };
                Finding::Answers(world.nodes().map(|node| (node, answer(node))).collect())
            }
            (Goal::Updates(_), Self::Updates(updates, purged)) => {
                // In these cases, one node's process bears on the answers of others.
                let has_recipients = updates.iter().any(|update| world.recipients(*update).is_some());
                if has_recipients || world.leadership(node).is_some() || spread::count_purged(world, updates) != *purged
                {
                    return Finding::EvaluateAgain;
                }
                let answer = match world.is_up(node) {
                    false => NodeAnswer::Down,
                    true if updates.is_empty() => NodeAnswer::Unasked,
                    true => NodeAnswer::of(spread::has_updates(world, node, updates)),
                };
                Finding::Answers(vec![(node, answer)])
            }
            _ => Finding::EvaluateAgain,
        }
    }

    /// Returns `evaluation` with its `convergence` (what the cluster is waiting for) recomputed. The convergence
    /// depends on more than the nodes' answers, such as messages in flight.
    pub fn judge(&self, goal: &Goal, world: &dyn World, sides: &Sides, evaluation: &Evaluation) -> Evaluation {
        match self {
            Self::Updates(updates, _) if !updates.is_empty() => {
                spread::judge_updates(world, sides, updates, evaluation.clone())
            }
            Self::Average(_) => spread::judge_average(world, sides, evaluation.clone()),
            Self::Beliefs(view_counts) => membership::judge(goal, world, sides, view_counts, evaluation.clone()),
            Self::Shards(_, Some(_)) => evaluation.clone(),
            _ => check::evaluate(goal, world, sides),
        }
    }
}

fn role(world: &dyn World, node: NodeId) -> (usize, bool) {
    (world.group(node), world.accepts_clients(node))
}
