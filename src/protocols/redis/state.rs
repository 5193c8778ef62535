//! The cluster state. A node rejects clients if a slot has no live master, or if it cannot reach a majority of masters.

use super::{Ctx, Millis, Node, Redis, flags, table_entry};
use crate::protocol::{NodeId, Note};
use crate::report::Unavailability;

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
    /// Whether each slot has a master that has not failed, or else `require-full-coverage` is off.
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

    /// Returns what the node last found wrong with the cluster. A lost majority takes precedence.
    pub(super) fn fault(&self) -> Option<Unavailability> {
        // A process that has just started has not counted the masters yet.
        if self.masters == 0 {
            return None;
        }
        if self.reachable <= self.masters / 2 {
            return Some(Unavailability::Minority);
        }
        (!self.covered).then_some(Unavailability::Uncovered)
    }
}

impl Node {
    /// Returns the reason why the node rejects clients.
    pub(super) fn why_rejecting(&self) -> String {
        let State { masters, reachable, .. } = self.state;
        if self.slots.masters().is_empty() {
            return "this node knows no master of any slot".into();
        }
        match self.state.fault() {
            Some(Unavailability::Minority) => {
                format!("this node can reach only {reachable} of {masters} masters and needs a majority")
            }
            Some(Unavailability::Uncovered) => "some slots have no live master".into(),
            None => "this node just rejoined and is waiting for configuration updates".into(),
        }
    }
}

impl Redis {
    /// Recomputes whether this node accepts clients (`clusterUpdateState`).
    pub fn update_cluster_state(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let (now, is_master) = (self.clock(ctx), table_entry(ctx, ctx.me).is_master());
        if is_master && !node.state.accepts && now.saturating_sub(node.state.began) < WRITABLE_DELAY {
            return;
        }
        let (flags, serving) = (flags(ctx), node.slots.masters());
        let masters = serving.count();
        let reachable = ((serving & flags.known) - flags.suspected - flags.failed).count();
        let has_gap = node.slots.serves(NodeId::NOBODY) || !(serving & flags.failed).is_empty();
        let covered = !has_gap || !self.config.full_coverage;
        (node.state.masters, node.state.reachable, node.state.covered) = (masters, reachable, covered);
        let has_majority = reachable > masters / 2;
        if !has_majority {
            node.state.minority = now;
        }
        let accepts = has_majority && covered;
        let delay = self.config.timeout.clamp(REJOIN_DELAY.0, REJOIN_DELAY.1);
        if accepts == node.state.accepts || accepts && is_master && now.saturating_sub(node.state.minority) < delay {
            return;
        }
        node.state.accepts = accepts;
        ctx.note(Note::Serves(accepts));
    }
}
