//! Gives a run without a write something to measure. The command line and the page's Lab share these rules.

use super::Registry;
use crate::lab;
use crate::settings::{Setup, command_name};
use crate::sim::command::Timed;
use crate::sim::query::Until;
use crate::time::{Duration, Instant};

/// How long a program without writes runs after the last command: it has no update to wait for.
const TIME_WITHOUT_WRITES: Duration = Duration::from_secs(60);

impl Registry {
    /// Lets node 1 write one update at time zero, unless the commands write one or the nodes take no writes.
    pub(crate) fn add_default_write(&self, setup: &mut Setup) {
        if !takes_writes(setup) {
            return;
        }
        let Some(write) = self.find(&setup.protocol).ok().and_then(|entry| entry.default_write) else {
            setup.commands = lab::with_update(std::mem::take(&mut setup.commands));
            return;
        };
        if !setup.has_inject() && !command_name(write).is_some_and(|name| setup.has_command(name)) {
            setup.commands.insert(0, write.into());
        }
    }
}

/// Returns `false` for a program that has no `on_write`, such as one for the challenges `members` and `push-sum`.
#[cfg(feature = "python")]
fn takes_writes(setup: &Setup) -> bool {
    let program = || crate::protocols::program::read(&setup.program);
    setup.protocol != "program" || !program().is_ok_and(|code| code.defines("on_write").is_none())
}

#[cfg(not(feature = "python"))]
fn takes_writes(_: &Setup) -> bool {
    true
}

/// Returns the default end time for a program without `on_write`, or `None` for any other setup.
pub(crate) fn default_end(setup: &Setup, cap: Option<Duration>) -> Option<Until> {
    if takes_writes(setup) {
        return None;
    }
    let last_command = setup.commands.iter().flat_map(|text| Timed::parse(text)).map(|timed| timed.at).max();
    let end = last_command.unwrap_or_default() + TIME_WITHOUT_WRITES;
    Some(Until::Time(cap.map_or(end, |cap| end.min(Instant::ZERO + cap))))
}
