//! Storage for messages in flight, separate from the event queue so that events stay small and quick to sort.

use crate::protocol::NodeId;
use slab::Slab;

/// A message in flight between two nodes.
#[derive(Clone, Debug)]
#[doc(alias = "message in flight")]
pub struct Letter<M> {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The ID that the run's `Observer` assigned to this message.
    pub flight: u32,
    /// Whether the message counts as carrying an update.
    pub tells: bool,
    /// The payload.
    pub message: M,
}

/// A slab of the messages in flight. Each is identified by its key, which is reused after removal.
#[derive(Clone)]
pub struct Letters<M>(Slab<Letter<M>>);

impl<M> Default for Letters<M> {
    fn default() -> Self {
        Self(Slab::new())
    }
}

impl<M> Letters<M> {
    /// Stores a message, and returns its key.
    #[inline]
    pub fn post(&mut self, letter: Letter<M>) -> u32 {
        self.0.insert(letter) as u32
    }

    /// Returns the message with this key.
    #[inline]
    pub fn look(&self, place: u32) -> &Letter<M> {
        &self.0[place as usize]
    }

    /// Returns a mutable reference to the message with this key.
    pub fn look_mut(&mut self, place: u32) -> &mut Letter<M> {
        &mut self.0[place as usize]
    }

    /// Removes the message with this key.
    #[inline]
    pub fn discard(&mut self, place: u32) {
        self.0.remove(place as usize);
    }

    /// Returns the number of messages in flight.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns whether no message is in flight.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Iterates over the messages in flight, in key order.
    pub fn iter(&self) -> impl Iterator<Item = &Letter<M>> {
        self.0.iter().map(|(_, letter)| letter)
    }
}
