//! Graceful leave (Serf's `serf.go: Leave`). The agent broadcasts a leave intent, leaves memberlist, waits for that to
//! spread, and only then stops.

use super::members::{BROADCAST_TIMEOUT, Intent, Kind, Phase};
use super::{Ctx, Node, Serf, Timer};
use crate::time::Duration;

/// How long an agent keeps running after it has left, to answer peers that have not heard yet (`config.go:
/// LeavePropagateDelay`).
pub const LEAVE_PROPAGATE_DELAY: Duration = Duration::from_secs(1);

impl Node {
    /// Returns whether the agent's snapshot lists no members. `was_empty` says whether it was empty at startup.
    /// A leave empties it (`snapshot.go`, without `RejoinAfterLeave`), and only a successful join fills it again.
    pub(crate) fn is_snapshot_empty(&self, was_empty: bool) -> bool {
        self.phase != Phase::Alive || was_empty && self.known <= 1
    }
}

impl Serf {
    /// Starts a graceful leave by broadcasting a leave intent.
    pub(super) fn leave(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.phase != Phase::Alive {
            return;
        }
        node.phase = Phase::Intends;
        // Cancel the join intent of any join in progress, which would override the leave intent.
        node.joining &= !node.member.is_joining();
        let intent = Intent { ltime: node.clock.tick(), subject: ctx.me, kind: Kind::Leave };
        self.take_intent(node, ctx, intent);
        // If no other member is alive, skip the broadcast so that the leave need not wait for it.
        if node.known - node.gone.len() as u32 > 1 {
            node.intents.push(intent);
        }
        ctx.set_timer(BROADCAST_TIMEOUT, Timer::IntentOut);
    }

    /// Leaves memberlist once the leave intent is out of the broadcast queue. The leave message can then go out in the
    /// remaining packets of the same tick.
    pub(super) fn leave_when_broadcast(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let is_own = |intent: &Intent| intent.subject == ctx.me && intent.kind == Kind::Leave;
        if node.phase == Phase::Intends && !node.intents.iter().any(is_own) {
            self.depart(node, ctx);
        }
    }

    /// Tells memberlist to leave, if the agent is still broadcasting its leave intent.
    pub(super) fn depart(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.phase == Phase::Intends {
            node.phase = Phase::Leaves;
            self.with_memberlist(node, ctx, false, |swim, member, ctx| swim.leave(member, ctx));
        }
    }

    /// Schedules the shutdown, after memberlist has finished leaving.
    pub(super) fn linger(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.phase == Phase::Leaves {
            node.phase = Phase::Lingers;
            ctx.set_timer(self.lingers, Timer::Stop);
        }
    }
}
