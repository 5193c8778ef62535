//! Ranks the unfinished runs of a sweep, for the page's Lab and the command line: see [`Ranking`].

use super::Registry;
use crate::lab::unfinished::Ranking;
use crate::settings::Setup;
use crate::sim::command::{Command, Timed};
use crate::sim::migration;

impl Registry {
    /// Returns the ranking for the runs of a setup.
    pub(crate) fn ranking(&self, setup: &Setup) -> Ranking {
        // `crash` is an alias, which only the model resolves.
        let may_crash =
            |timed: Timed| matches!(timed.command, Command::Kill(_) | Command::Rolling(_) | Command::Custom(_));
        let has_crashes = setup.commands.iter().flat_map(|text| Timed::parse(text)).any(may_crash);
        if !has_crashes || !self.has_failure_detector(&setup.protocol) {
            return Ranking::new(None, false);
        }
        Ranking::new(self.model(&self.with_declared_settings(setup)).ok(), setup.protocol == "riak")
    }

    /// Returns whether a protocol has a failure detector. Only a running instance can tell, so this starts a small
    /// cluster.
    pub(crate) fn has_failure_detector(&self, protocol: &str) -> bool {
        let Ok(entry) = self.find(protocol) else { return false };
        self.begin(&entry.default_setup()).is_ok_and(|run| run.status().believes)
    }

    /// Returns a setup without the retired settings and the ignored topology that the rows of an old sweep keep.
    fn with_declared_settings(&self, setup: &Setup) -> Setup {
        let knobs = self.find(&setup.protocol).map(|entry| entry.knobs()).unwrap_or_default();
        let mut setup = setup.clone();
        setup.knobs.retain(|name, _| knobs.iter().any(|knob| knob.name == name));
        migration::drop_ignored_topology(&mut setup);
        setup
    }
}
