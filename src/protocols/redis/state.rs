//! When a node refuses its clients: a slot has no living master, or it sees only a minority of the masters.

use super::{Ctx, Millis, Node, Redis, flags, held};
use crate::protocol::{NodeId, Note};

/// A master that starts waits so long before it accepts: the others may have given its slots away.
const WRITABLE_DELAY: Millis = 2_000;
/// And one that was in a minority, for a timeout within these bounds.
const REJOIN_DELAY: (Millis, Millis) = (500, 5_000);

/// `cluster_state`, and what it was judged by.
#[derive(Clone, Copy, Debug, Default)]
pub struct State {
    /// Whether it answers clients.
    pub accepts: bool,
    /// How many masters serve slots: its majority decides.
    pub masters: u32,
    /// How many of them answer it.
    reachable: u32,
    /// Whether each slot has a master that has not failed.
    covered: bool,
    /// When its process started, and when it last saw a minority.
    began: Millis,
    minority: Millis,
}

impl State {
    /// That of a process that has just started.
    pub fn began(now: Millis) -> Self {
        Self { began: now, ..Self::default() }
    }

    /// Why it refuses its clients.
    pub fn why(&self) -> String {
        let Self { masters, reachable, covered, .. } = *self;
        // A process that has just started has counted none yet.
        if masters > 0 && reachable <= masters / 2 {
            return format!("this node can reach only {reachable} of {masters} masters and needs a majority");
        }
        let why = if covered || masters == 0 {
            "this node just rejoined and is waiting for configuration updates"
        } else {
            "some slots have no live master"
        };
        why.into()
    }
}

impl Redis {
    /// `clusterUpdateState`.
    pub fn judge_state(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let (now, is_master) = (self.clock(ctx), held(ctx, ctx.me).is_master());
        if is_master && !node.state.accepts && now.saturating_sub(node.state.began) < WRITABLE_DELAY {
            return;
        }
        let (flags, serving) = (flags(ctx), node.slots.masters());
        let masters = serving.count();
        let reachable = ((serving & flags.known) - flags.suspected - flags.failed).count();
        let covered = !node.slots.serves(NodeId::NOBODY) && (serving & flags.failed).is_empty();
        (node.state.masters, node.state.reachable, node.state.covered) = (masters, reachable, covered);
        let has_majority = reachable > masters / 2;
        if !has_majority {
            node.state.minority = now;
        }
        let accepts = has_majority && (covered || !self.config.full_coverage);
        let delay = self.config.timeout.clamp(REJOIN_DELAY.0, REJOIN_DELAY.1);
        if accepts == node.state.accepts || accepts && is_master && now.saturating_sub(node.state.minority) < delay {
            return;
        }
        node.state.accepts = accepts;
        ctx.note(Note::Serves(accepts));
    }
}
