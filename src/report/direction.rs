//! Which way updates travel along a link.

use crate::settings::Settings;

/// Which way updates travel when a node contacts one of its neighbors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Direction {
    /// Updates travel only from the node to the neighbor that it contacts.
    Push,
    /// Updates travel only from the contacted neighbor to the node, in the reply.
    Pull,
    /// Updates travel in both directions.
    Both,
}

impl Direction {
    /// Reads a setting whose values are `push`, `pull` and `push-pull`.
    pub(crate) fn of_mode(mode: &str) -> Self {
        match mode {
            "push" => Self::Push,
            "pull" => Self::Pull,
            _ => Self::Both,
        }
    }

    /// Combines this gossip direction with that of anti-entropy: returns `Both` if anti-entropy is on and has another
    /// direction.
    pub(crate) fn with_repair(self, settings: &Settings) -> Self {
        let differs = settings.on("anti-entropy") && Self::of_mode(settings.choice("repair-mode")) != self;
        if differs { Self::Both } else { self }
    }
}
