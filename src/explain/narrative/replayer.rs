//! Access to a run's past, for the reports that replay a part of it.

use super::{PausedReplay, Replay};
use crate::sim::query::World;
use crate::time::Instant;

/// A run at its present moment, and its checkpoints.
pub(crate) struct Replayer<'a> {
    pub present: &'a dyn World,
    /// Returns a copy of the run from before the given time.
    pub checkpoint: Box<dyn Fn(Instant) -> Box<dyn Replay> + 'a>,
    /// The unfinished replay of a narrative, which is kept between queries.
    pub paused: &'a PausedReplay,
}

impl Replayer<'_> {
    /// Returns a copy of the run after the events at `at`, but before the commands given at that time.
    pub fn rewind(&self, at: Instant) -> Box<dyn World> {
        let (mut world, commands) = ((self.checkpoint)(at), self.present.commands());
        world.plan(&commands[..commands.partition_point(|command| command.at < at)]);
        world.advance(at, u64::MAX);
        world.plan(commands);
        world
    }
}
