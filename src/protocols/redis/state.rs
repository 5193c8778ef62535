//! The cluster state. A node rejects clients if a slot has no live master, or if it cannot reach a majority of masters.

use super::{Ctx, Millis, Node, Redis, flags, table_entry};
use crate::protocol::{NodeId, Note};

/// How long a master waits after starting before it accepts clients, in case its slots have been reassigned.
const WRITABLE_DELAY: Millis = 2_000;
/// The bounds on how long a master waits to accept clients after being in a minority. Within them, it waits one node
/// timeout.
const REJOIN_DELAY: (Millis, Millis) = (500, 5_000);

/// Redis's `cluster_state`, and the inputs that determined it.
#[derive(Clone, Copy, Debug, Default)]
pub struct State {
    /// Whether the node accepts client requests.
    pub accepts: bool,
    /// The number of masters with slots. Majorities are counted against this number.
    pub masters: u32,
    /// The number of masters with slots that are neither PFAIL nor FAIL.
    reachable: u32,
    /// Whether each slot has a master that has not failed.
    covered: bool,
    /// When the process started. `minority` is when it last failed to reach a majority of masters.
    began: Millis,
    minority: Millis,
}

impl State {
    /// Returns the state of a process that has just started.
    pub fn began(now: Millis) -> Self {
        Self { began: now, ..Self::default() }
    }

    /// Returns the reason why the node rejects clients.
    pub fn why(&self) -> String {
        let Self { masters, reachable, covered, .. } = *self;
        // `masters` is 0 in a process that has just started and has not counted them yet.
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
    /// Recomputes whether this node accepts clients (`clusterUpdateState`).
    pub fn judge_state(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let (now, is_master) = (self.clock(ctx), table_entry(ctx, ctx.me).is_master());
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
