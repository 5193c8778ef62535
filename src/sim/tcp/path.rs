//! The network between two nodes, and the processes at its ends. Every packet of a connection goes through here.

use crate::dice::Dice;
use crate::protocol::NodeId;
use crate::sim::network::Network;
use crate::time::{Duration, Instant};

/// The state of a node's process, as far as TCP needs it.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) struct Process {
    /// The process generation: the number of times that the node has stopped.
    pub process_epoch: u16,
    pub is_up: bool,
    pub is_paused: bool,
}

impl Process {
    /// Returns whether the process with generation `process_epoch` is still running.
    pub fn is(self, process_epoch: u16) -> bool {
        self.is_up && self.process_epoch == process_epoch
    }
}

/// The network path between a sender and a receiver, at one moment.
#[derive(Clone, Copy)]
pub(in crate::sim) struct Path<'a> {
    pub network: &'a Network,
    pub now: Instant,
    pub from: NodeId,
    pub to: NodeId,
    pub sender: Process,
    pub receiver: Process,
}

impl Path<'_> {
    /// Returns the path in the opposite direction.
    pub fn reversed(&self) -> Self {
        Self { from: self.to, to: self.from, sender: self.receiver, receiver: self.sender, ..*self }
    }

    /// Draws the delay of a packet.
    pub fn delay(&self, dice: &mut Dice) -> Duration {
        self.network.delay(self.from, self.to, dice)
    }

    /// Returns whether a partition or a cut blocks packets from the sender to the receiver.
    pub fn is_closed(&self) -> bool {
        self.network.closed(self.from, self.to)
    }

    /// Returns whether a partition or a cut blocks either direction.
    pub fn is_blocked(&self) -> bool {
        self.is_closed() || self.reversed().is_closed()
    }

    /// Draws whether a packet gets through.
    pub fn passes(&self, dice: &mut Dice) -> bool {
        !self.is_closed() && !self.network.loses(dice)
    }

    /// Draws the outcome of one packet. Returns its arrival time, or `None` if it is lost or blocked.
    pub fn send(&self, dice: &mut Dice) -> Option<Instant> {
        self.passes(dice).then(|| self.now + self.delay(dice))
    }
}
