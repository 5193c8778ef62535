//! Push-pull, in which two members exchange their full state over TCP (memberlist's `state.go: pushPull, mergeState`).
//! It also lets a node learn that it was declared dead while unreachable.

use super::member_state::{MemberState, State};
use super::message::{Body, MemberUpdate};
use super::{Ctx, Node, Swim, Timer, member_state};
use crate::protocol::{NodeId, Update};

impl Swim {
    pub(super) fn push_pull_tick(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        ctx.set_timer(self.config.push_pull_every(node.members), Timer::PushPull);
        if self.config.push_pull {
            let is_peer = |ctx: &Ctx<'_>, peer| peer != ctx.me && member_state(ctx, peer).is_alive();
            if let Some(peer) = self.choose(node, ctx, 1, is_peer).first() {
                ctx.mark("push-pull");
                self.send_state(node, ctx, *peer, Body::Sync);
            }
        }
    }

    pub(super) fn answer_sync(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: NodeId) {
        self.send_state(node, ctx, to, Body::SyncReply);
    }

    pub(super) fn send_state(&self, node: &Node, ctx: &mut Ctx<'_>, to: NodeId, body: fn(Box<[MemberState]>) -> Body) {
        let updates: Vec<Update> = node.heard.rows().iter().map(|row| row.update).collect();
        let body = body(ctx.commons.all(ctx.me));
        self.send_stream(ctx, to, body, &updates);
    }

    /// Merges a peer's member list. A member that the peer lists as dead is only suspected here, so that it can refute.
    pub(super) fn merge(&self, node: &mut Node, ctx: &mut Ctx<'_>, theirs: &[MemberState]) {
        let held = ctx.commons.all(ctx.me);
        let pairs = theirs.iter().zip(&held).enumerate();
        for (subject, (theirs, _)) in
            pairs.filter(|(_, (theirs, held))| theirs.code() != held.code() || held.is_suspect())
        {
            let subject = NodeId::at(subject);
            let incarnation = theirs.incarnation();
            let update = match theirs.state() {
                None => continue,
                Some(State::Alive) => MemberUpdate::alive(subject, incarnation, &self.config.format),
                Some(State::Left) => MemberUpdate::dead(subject, incarnation, subject, &self.config.format),
                Some(_) => MemberUpdate::suspect(subject, incarnation, ctx.me, &self.config.format),
            };
            self.learn(node, ctx, update);
        }
        ctx.commons.gather(ctx.me);
    }
}
