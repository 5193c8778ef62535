//! Finds out what one handler has done to a question's answers, without asking the other nodes.

use super::sides::Sides;
use super::store::Watch;
use super::survey::Survey;
use super::topic::{Outlook, Poll, Topic};
use super::{NodeAnswer, membership, spread};
use crate::engine::reports::world::World;
use crate::protocol::{Means, NodeId, Note, Update};
use crate::report::Leadership;
use crate::time::Instant;

/// In a larger cluster, an outage's outlook is recomputed once per round instead of in every report. Counts stay exact.
const MAX_EXACT_OUTAGE_NODES: u32 = 24;

/// The state needed to update a question's answers incrementally between two full polls.
#[derive(Clone)]
pub(super) enum Tracker {
    /// The tracked updates, and how many of them are expired tombstones. Empty until the update has been written.
    Updates(Vec<Update>, usize),
    Average(f64),
    Beliefs(Survey),
    /// The nodes that take part in elections, in order. Their answers depend on one another.
    Servers(Vec<(NodeId, Leadership)>),
    /// Each node's group, and whether it accepts clients; and when to poll again even if none of that changes.
    Shards(Vec<(usize, bool)>, Option<Instant>),
    Replicas(Vec<Watch>),
    /// Only a command can change an answer.
    Idle,
}

/// The effect of a handler on a question's answers.
pub(super) enum Finding {
    Nothing,
    /// The handler's node now has this answer. Includes the peer whose status change caused it, if any.
    Answer(NodeAnswer, Option<NodeId>),
    /// Any answer may have changed.
    PollAgain,
}

impl Tracker {
    /// Polls every node, and returns the result together with a tracker that keeps it up to date.
    pub fn start(topic: &Topic, world: &dyn World, sides: &Sides) -> (Self, Poll) {
        if let Some(survey) = membership::survey(topic, world, sides) {
            let poll = membership::ask(topic, world, sides, &survey);
            return (Self::Beliefs(survey), poll);
        }
        let poll = topic.poll(world, sides);
        let servers = || Vec::from_iter(world.nodes().filter_map(|node| Some((node, world.leadership(node)?))));
        let tracker = match topic {
            Topic::Updates(_) | Topic::Held { .. } => match servers() {
                servers if servers.is_empty() => {
                    let updates = spread::updates_of(topic, world);
                    let purged = spread::count_purged(world, &updates);
                    Self::Updates(updates, purged)
                }
                servers => Self::Servers(servers),
            },
            Topic::Leader => Self::Servers(servers()),
            Topic::Average => Self::Average(poll.average.unwrap_or_default()),
            Topic::Service(_) => {
                let is_sampled = world.settings().nodes > MAX_EXACT_OUTAGE_NODES && poll.outlook != Outlook::Answered;
                let roles = world.nodes().map(|node| role(world, node)).collect();
                Self::Shards(roles, is_sampled.then(|| world.now() + world.interval()))
            }
            Topic::Write(write) => {
                Self::Replicas(write.parts(world).iter().map(|part| Watch::new(world, sides, part)).collect())
            }
            _ => Self::Idle,
        };
        (tracker, poll)
    }

    /// Returns whether an answer can change in a handler that writes no note.
    pub fn needs_every_handler(&self) -> bool {
        !matches!(self, Self::Updates(..) | Self::Beliefs(_) | Self::Idle)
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

    /// Checks how a handler that reported `notes` has changed the answer of `node`. `old` is the previous answer.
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
        let poll_if = |has_changed| if has_changed { Finding::PollAgain } else { Finding::Nothing };
        let answer = |is_yes| Finding::Answer(NodeAnswer::of(is_yes), None);
        match self {
            Self::Updates(updates, _) if updates.is_empty() => {
                poll_if(has(&|note| matches!(note, Note::Learned { means: Means::Own, .. })))
            }
            Self::Updates(..) if old == NodeAnswer::Unasked || !has(&is_about_update) => Finding::Nothing,
            // Once a node has purged a tombstone, nobody waits for it.
            Self::Updates(updates, purged)
                if has(&|note| matches!(note, Note::Forgot(_))) && spread::count_purged(world, updates) > *purged =>
            {
                Finding::PollAgain
            }
            Self::Updates(updates, _) => answer(spread::has_updates(world, node, updates)),
            Self::Average(average) => answer(spread::has_average(world, node, *average)),
            Self::Beliefs(survey) => {
                let mut cause = None;
                for (_, note) in notes {
                    if let Note::Believes { subject, .. } = *note
                        && survey.update(world, sides, node, subject)
                    {
                        cause = Some(subject);
                    }
                }
                cause.map_or(Finding::Nothing, |_| Finding::Answer(survey.answer(node), cause))
            }
            Self::Servers(servers) => {
                let known = servers.binary_search_by_key(&node, |(id, _)| *id).ok().map(|index| &servers[index].1);
                poll_if(has(&is_about_update) || world.leadership(node).as_ref() != known)
            }
            Self::Shards(roles, next_poll) => poll_if(
                has(&|note| matches!(note, Note::Serves(_) | Note::TookOver { .. }))
                    || roles[node.index()] != role(world, node)
                    || next_poll.is_some_and(|due| world.now() >= due),
            ),
            Self::Replicas(watches) => poll_if(watches.iter().any(|watch| watch.has_changed(world, node))),
            Self::Idle => Finding::Nothing,
        }
    }

    /// Returns `poll` with an up-to-date outlook, which also depends on messages in flight and the like.
    pub fn judge(&self, topic: &Topic, world: &dyn World, sides: &Sides, poll: &Poll) -> Poll {
        match self {
            Self::Updates(updates, _) if !updates.is_empty() => {
                spread::judge_updates(world, sides, updates, poll.clone())
            }
            Self::Average(_) => spread::judge_average(world, sides, poll.clone()),
            Self::Beliefs(survey) => membership::judge(topic, world, sides, survey, poll.clone()),
            Self::Shards(_, Some(_)) => poll.clone(),
            _ => topic.poll(world, sides),
        }
    }
}

fn role(world: &dyn World, node: NodeId) -> (usize, bool) {
    (world.group(node), world.accepts_clients(node))
}
