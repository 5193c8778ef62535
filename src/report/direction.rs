//! Which way updates travel along a link.

use crate::settings::Settings;
use serde::{Deserialize, Serialize};

/// Which way updates travel when a node contacts one of its neighbors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Direction {
    /// Updates travel only from the node to the neighbor that it contacts.
    Push,
    /// Updates travel only from the contacted neighbor to the node, in the reply.
    Pull,
    /// Updates travel in both directions.
    PushPull,
}

impl Direction {
    /// Reads the direction from the setting named `knob`, whose choices must be `push`, `pull` and `push-pull`.
    pub(crate) fn new(settings: &Settings, knob: &str) -> Self {
        match settings.choice(knob) {
            "push" => Self::Push,
            "pull" => Self::Pull,
            _ => Self::PushPull,
        }
    }

    /// Returns this direction from the peer's point of view.
    pub(crate) fn reversed(self) -> Self {
        match self {
            Self::Push => Self::Pull,
            Self::Pull => Self::Push,
            Self::PushPull => Self::PushPull,
        }
    }

    /// Combines this gossip direction with that of anti-entropy: returns `PushPull` if anti-entropy is on and has
    /// another direction.
    pub(crate) fn with_repair(self, settings: &Settings) -> Self {
        let differs = settings.on("anti-entropy") && Self::new(settings, "repair-mode") != self;
        if differs { Self::PushPull } else { self }
    }
}
