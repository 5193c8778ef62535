//! Local failure detection (section 4.8.3). A node marks a peer unreachable when a request to it fails, and does not
//! gossip this, because other nodes may still reach that peer.

use super::{Ctx, Dynamo, MemberState, Message, Node, Timer, member_state, set_member_state};
use crate::protocol::{Belief, NodeId};

/// An outstanding request to a peer.
#[derive(Clone, Copy, Debug)]
pub struct Awaited {
    /// The request's ID, which its timeout timer carries too.
    pub question: u32,
    pub of: NodeId,
    pub about: About,
}

/// The purpose of an outstanding request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// Membership gossip.
    Ring,
    /// A client request that was forwarded to a coordinator.
    Forwarded(u32),
    /// A read or write for the coordinated request with this ID.
    Job(u32),
    /// The handoff of a hint.
    Handover,
}

/// The timeout multiplier for a forwarded request, whose coordinator may wait for several timeouts in a row.
pub const FORWARD_TIMEOUT_FACTOR: u64 = 4;

impl Dynamo {
    /// Sends a request to the peer `of`, and starts its timeout.
    pub(super) fn ask(&self, node: &mut Node, ctx: &mut Ctx<'_>, of: NodeId, message: Message, about: About) {
        node.asked = node.asked.wrapping_add(1);
        node.awaited.push(Awaited { question: node.asked, of, about });
        ctx.send(of, message);
        let times = if matches!(about, About::Forwarded(_)) { FORWARD_TIMEOUT_FACTOR } else { 1 };
        ctx.set_timer(self.config.timeout * times, Timer::RequestTimeout(node.asked));
    }

    /// Records a reply from `from`. If that peer was unreachable, marks it reachable and sends it its hints.
    ///
    /// Only replies count, because an incoming request does not prove that its sender can be reached.
    pub(super) fn answered(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, about: About) {
        node.awaited.retain(|awaited| awaited.of != from || awaited.about != about);
        if let Some(index) = node.silent.iter().position(|silent| *silent == from) {
            node.silent.remove(index);
            let state = member_state(ctx, from);
            if state.belief == Belief::Dead {
                ctx.mark("up").about(from);
                set_member_state(ctx, from, MemberState { belief: Belief::Alive, ..state }, NodeId::NOBODY);
            }
            if ctx.is_followed() && node.hints.iter().any(|(owner, ..)| owner == from) {
                ctx.mark("hand over").about(from);
            }
            self.hand_over(node, ctx, from);
        }
    }

    /// Fails the request with the ID `question`, unless it has been answered.
    pub(super) fn time_out(&self, node: &mut Node, ctx: &mut Ctx<'_>, question: u32) {
        if let Some(index) = node.awaited.iter().position(|awaited| awaited.question == question) {
            let failed = node.awaited.remove(index);
            self.give_up(node, ctx, &[failed]);
        }
    }

    /// Marks the peers of the `failed` requests unreachable, and tries other nodes.
    pub(super) fn give_up(&self, node: &mut Node, ctx: &mut Ctx<'_>, failed: &[Awaited]) {
        for awaited in failed {
            let state = member_state(ctx, awaited.of);
            if state.belief == Belief::Alive {
                ctx.mark("down").about(awaited.of);
                set_member_state(ctx, awaited.of, MemberState { belief: Belief::Dead, ..state }, NodeId::NOBODY);
                node.silent.push(awaited.of);
            }
        }
        for awaited in failed {
            match awaited.about {
                About::Forwarded(request_id) => self.route_request(node, ctx, request_id),
                About::Job(job) => self.go_on_without(node, ctx, job),
                About::Ring | About::Handover => {}
            }
        }
    }

    /// Probes the unreachable peers, and attempts to hand off carts and hints.
    pub(super) fn retry(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        for silent in node.silent.clone() {
            self.ask(node, ctx, silent, Message::Offer(node.digest), About::Ring);
        }
        self.hand_on(node, ctx);
    }
}

/// Returns `true` if `peer` is a ring member in this node's view, whether or not it is reachable.
pub fn is_member(ctx: &Ctx<'_>, peer: NodeId) -> bool {
    matches!(member_state(ctx, peer).belief, Belief::Alive | Belief::Dead)
}

/// Returns `true` if `peer` is a reachable member in this node's view, or is this node itself.
pub fn is_up(ctx: &Ctx<'_>, peer: NodeId) -> bool {
    peer == ctx.me || member_state(ctx, peer).belief == Belief::Alive
}
