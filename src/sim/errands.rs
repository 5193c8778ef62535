//! Events of the rarer kinds.

use super::streams::TcpEvent;
use super::{Happening, Simulation};
use crate::observe::{Observer, Occasion};
use crate::protocol::{NodeId, Protocol, Start};
use crate::time::Instant;

/// An event of a seldom kind, kept apart from the queue so that the others stay small enough to sort quickly.
#[derive(Clone, Copy, Debug)]
pub(super) enum Errand {
    /// It comes back to a node that no process listens at another.
    Refused {
        node: NodeId,
        life: u16,
        by: NodeId,
    },
    /// The rolling restart with this command index has come to this node.
    Stop(NodeId, usize),
    /// The node is started again.
    Start(NodeId, Start, usize),
    /// The node has resumed, and handles what was first to wait for it.
    Resume(NodeId),
    Tcp(TcpEvent),
    /// The node's connection to `peer` has timed out.
    TimedOut {
        node: NodeId,
        life: u16,
        peer: NodeId,
    },
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    #[cold]
    pub(super) fn run_errand(&mut self, place: u32) {
        self.trace(|tracer, _| tracer.enter(None));
        match self.errands.remove(place as usize) {
            errand @ (Errand::Refused { node, .. } | Errand::TimedOut { node, .. }) if self.is_frozen(node) => {
                self.hold_errand(node, errand);
            }
            Errand::Resume(node) => self.release_held(node, 0),
            Errand::Refused { node, life, by } => self.hear_refusal(node, life, by),
            Errand::Stop(node, command) => {
                self.stop(node, Occasion::Killed);
                self.after_command(command);
            }
            Errand::Start(node, how, command) => {
                self.starts_due -= 1;
                self.start(node, how);
                self.after_command(command);
            }
            Errand::Tcp(event) => self.run_tcp_event(event),
            Errand::TimedOut { node, life, peer } => self.report_timeout(node, life, peer),
        }
    }

    /// Sees to it that an errand is run then.
    #[inline(never)]
    pub(super) fn send_on_errand(&mut self, at: Instant, errand: Errand) {
        let place = self.errands.insert(errand) as u32;
        self.queue.push(at, Happening::Errand(place));
    }
}
