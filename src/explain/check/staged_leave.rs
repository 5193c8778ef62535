//! Determines what a leave is waiting for, in protocols where it is staged, committed, and then agreed on by all
//! members.

use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::sides::Sides;
use crate::explain::output::Waiting;
use crate::protocol::{Belief, NodeId};
use crate::report::{CommandPhase, Intent, Reason};
use crate::sim::command::Command;
use crate::sim::query::{Truth, World};

/// Returns what a committed leave waits for while some node still lists a leaving node as a member.
pub(super) fn committed_convergence(
    world: &dyn World,
    sides: &Sides,
    subjects: &[NodeId],
    evaluation: &Evaluation,
) -> Convergence {
    let mut needed = None;
    for node in evaluation.lagging_nodes().filter(|node| world.is_running(*node)) {
        for subject in subjects.iter().filter(|subject| !is_removed(world.belief(node, **subject))) {
            let Some(action) = needed_action(world, sides, node, *subject) else {
                return Convergence::Waiting(if world.loses_everything() { Waiting::Loss } else { Waiting::Departure });
            };
            needed.get_or_insert(action);
        }
    }
    // A message that left before the fault may be the last one that was needed.
    let is_late = |from, to| world.is_running(to) && obstacle(world, sides, to, from).is_some();
    Convergence::Waiting(if world.is_arriving(&is_late) {
        Waiting::Departure
    } else {
        needed.unwrap_or(Waiting::Resume)
    })
}

/// Returns whether `belief` means that a member is no longer listed at all, not even as down.
pub(super) fn is_removed(belief: Belief) -> bool {
    matches!(belief, Belief::Left | Belief::Unknown)
}

/// Returns the action without which a running node will not see `subject` leave.
fn needed_action(world: &dyn World, sides: &Sides, node: NodeId, subject: NodeId) -> Option<Waiting> {
    let can_tell = |peer| world.belief(peer, subject) == Belief::Left && obstacle(world, sides, node, peer).is_none();
    if world.nodes().any(can_tell) {
        return None;
    }
    let leave = world.membership_changes(node).pending_leave(subject)?;
    let recipients = world.membership_changes(subject).pending_leave(subject).unwrap_or_default().recipients;
    let fault = leave.members.iter().chain(&recipients).find_map(|peer| obstacle(world, sides, node, *peer));
    fault.or(leave.needs_commit.then_some(Waiting::Commit))
}

/// Returns the action without which a running node cannot hear from `peer`.
pub(crate) fn obstacle(world: &dyn World, sides: &Sides, node: NodeId, peer: NodeId) -> Option<Waiting> {
    match world.truth(peer) {
        _ if sides.side(node) != sides.side(peer) => Some(Waiting::Heal),
        Truth::Crashed => Some(Waiting::Restart),
        Truth::Paused => Some(Waiting::Resume),
        _ => None,
    }
}

/// Returns what a staged leave needs before it can begin, or `None` once it has begun.
pub(super) fn staging_convergence(world: &dyn World, subject: NodeId) -> Option<Convergence> {
    let phases =
        world.nodes().filter_map(|node| world.membership_changes(node).command_phase(Intent::StageLeave, subject));
    let (needed, without) = match phases.max() {
        None => return (!is_committed(world)).then_some(Convergence::Waiting(Waiting::Commit)),
        Some(CommandPhase::Absent) => (Intent::StageLeave, Convergence::Never(Reason::NotStaged)),
        Some(CommandPhase::Staged) => (Intent::Commit, Convergence::Waiting(Waiting::Commit)),
        Some(CommandPhase::Active) => return None,
    };
    Some(match world.forwarded_command(needed) {
        None => without,
        Some((_, to)) if world.is_frozen(to) => Convergence::Waiting(Waiting::Resume),
        // The forwarded command either arrives, or is lost when its connection times out.
        Some(_) => Convergence::Waiting(Waiting::Departure),
    })
}

/// Returns whether a commit has followed the latest staged leave.
fn is_committed(world: &dyn World) -> bool {
    let mut intents = world.commands()[..world.executed()].iter().rev().filter_map(|timed| match &timed.command {
        Command::Custom(custom) => world.intent(&custom.deed),
        _ => None,
    });
    intents.find(|intent| matches!(intent, Intent::Commit | Intent::StageLeave)) == Some(Intent::Commit)
}
