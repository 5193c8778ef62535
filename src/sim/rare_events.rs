//! Rare events: connection failures, TCP timers, the steps of a rolling restart, and resumed nodes.

use super::streams::TcpEvent;
use super::{QueuedEvent, Simulation};
use crate::observe::{NodeEvent, Observer};
use crate::protocol::{NodeId, Protocol, Start};
use crate::time::Instant;

/// A rare event. It is stored outside the event queue, so that queue entries stay small and cheap to move.
#[derive(Clone, Copy, Debug)]
pub(super) enum RareEvent {
    /// `node` learns that its connection to `by` was refused or closed. Ignored if `node` has stopped since.
    Refused {
        node: NodeId,
        process_epoch: u16,
        by: NodeId,
    },
    /// A rolling restart stops this node. The number is the command's index.
    Stop(NodeId, usize),
    /// A rolling restart starts this node again. The number is the command's index.
    Start(NodeId, Start, usize),
    /// This node is no longer paused. It now handles the commands and connection events that waited for it, unless a
    /// message or timer is ahead of them.
    Resume(NodeId),
    Tcp(TcpEvent),
    /// The node's connection to `peer` has timed out.
    TimedOut {
        node: NodeId,
        process_epoch: u16,
        peer: NodeId,
    },
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    #[cold]
    pub(super) fn run_rare_event(&mut self, index: u32) {
        self.trace(|tracer, _| tracer.enter(None));
        match self.rare_events.remove(index as usize) {
            rare_event @ (RareEvent::Refused { node, .. } | RareEvent::TimedOut { node, .. })
                if self.is_frozen(node) =>
            {
                self.hold_rare_event(node, rare_event);
            }
            RareEvent::Resume(node) => self.release_held(node, 0),
            RareEvent::Refused { node, process_epoch, by } => self.report_refusal(node, process_epoch, by),
            RareEvent::Stop(node, command) => {
                self.stop(node, NodeEvent::Killed);
                self.after_rolling_step(node, command);
            }
            RareEvent::Start(node, how, command) => {
                self.starts_due -= 1;
                self.start(node, how);
                self.after_rolling_step(node, command);
            }
            RareEvent::Tcp(event) => self.run_tcp_event(event),
            RareEvent::TimedOut { node, process_epoch, peer } => self.report_timeout(node, process_epoch, peer),
        }
    }

    /// Schedules a rare event for time `at`.
    #[inline(never)]
    pub(super) fn schedule_rare_event(&mut self, at: Instant, rare_event: RareEvent) {
        let index = self.rare_events.insert(rare_event) as u32;
        self.queue.push(at, QueuedEvent::RareEvent(index));
    }
}
