//! Fast paths for the simplest rumor mongering runs.
//!
//! They cover the textbook epidemic: one update, a full mesh, no stop rule and no crashes. A node's state is then one
//! or two bits, and a message is only a target and an arrival time. The fast paths draw exactly the same random numbers
//! as the general engine, so a run has the same digest either way.

mod rounds;
mod timers;

use super::Rumor;
use crate::protocol::FastPath;
use crate::settings::Settings;
use crate::topology::Shape;

/// The settings that a run may change and still use a fast path. All others must have their defaults: no stop rule, no
/// anti-entropy, no limits, and an ideal network and machines.
const ALLOWED_SETTINGS: [&str; 8] = ["clock", "fanout", "interval", "latency", "loss", "mode", "value-bytes", "zones"];

/// Returns the fast path for these settings, or `None` if none applies.
pub(super) fn of(rumor: Rumor, settings: &Settings) -> Option<Box<dyn FastPath>> {
    let plain = settings.shape == Shape::Mesh
        && settings.nodes > 2
        && settings.changed().all(|(name, _)| ALLOWED_SETTINGS.contains(&name));
    match settings.choice("clock") {
        "rounds" if plain => rounds::Rounds::new(rumor, settings).map(boxed),
        "timers" if plain => timers::Timers::new(rumor, settings).map(boxed),
        _ => None,
    }
}

fn boxed(fast_path: impl FastPath + 'static) -> Box<dyn FastPath> {
    Box::new(fast_path)
}
