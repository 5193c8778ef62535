//! How an agent goes: Serf's `serf.go: Leave`. First all hear that it means to, then memberlist says that it is gone, then it waits
//! for that to spread; only then the process stops.

use super::members::{BROADCAST_TIMEOUT, Intent, Kind, Phase};
use super::{Ctx, Node, Serf, Timer};
use crate::time::Duration;

/// How long an agent stays after it has said goodbye, to answer those who have not heard (`config.go: LeavePropagateDelay`).
pub const LEAVE_PROPAGATE_DELAY: Duration = Duration::from_secs(1);

impl Serf {
    /// Begins to leave.
    pub(super) fn leave(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.phase != Phase::Alive {
            return;
        }
        node.phase = Phase::Intends;
        // The intent of a join that is still under way would override this one.
        node.joining &= !node.member.is_joining();
        let intent = Intent { ltime: node.clock.tick(), subject: ctx.me, kind: Kind::Leave };
        self.take_intent(node, ctx, intent);
        // With nobody to tell, there is nothing to wait for.
        if node.known - node.gone.len() as u32 > 1 {
            node.intents.push(intent);
        }
        ctx.set_timer(BROADCAST_TIMEOUT, Timer::IntentOut);
    }

    /// Goes on once the intent has been sent as often as any broadcast. The goodbye then rides in the same tick's other packets.
    pub(super) fn depart_when_said(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let is_own = |intent: &Intent| intent.subject == ctx.me && intent.kind == Kind::Leave;
        if node.phase == Phase::Intends && !node.intents.iter().any(is_own) {
            self.depart(node, ctx);
        }
    }

    /// Lets memberlist leave.
    pub(super) fn depart(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.phase == Phase::Intends {
            node.phase = Phase::Leaves;
            self.ask_member(node, ctx, false, |swim, member, ctx| swim.leave(member, ctx));
        }
    }

    /// memberlist is done.
    pub(super) fn linger(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.phase == Phase::Leaves {
            node.phase = Phase::Lingers;
            ctx.set_timer(self.lingers, Timer::Stop);
        }
    }
}
