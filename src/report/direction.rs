//! Which way updates travel along a link.

use crate::settings::Settings;

/// Which way updates travel when a node contacts one of its neighbors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Direction {
    /// Only to the neighbor.
    Push,
    /// Only from the neighbor, in its reply.
    Pull,
    /// Both ways.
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

    /// Adds the direction of anti-entropy, if that is switched on.
    pub(crate) fn with_repair(self, settings: &Settings) -> Self {
        let differs = settings.on("anti-entropy") && Self::of_mode(settings.choice("repair-mode")) != self;
        if differs { Self::Both } else { self }
    }
}
