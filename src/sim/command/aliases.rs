//! The aliases `crash`, `pause` and `resume`, which are the page's names for three commands.
//!
//! They are parsed as protocol-specific commands and resolved later, so a protocol's command of the same name wins.

use super::{Command, Timed};
use crate::protocol::Deed;

/// Each alias, with the name of the command that it stands for. Scenarios store the latter.
pub(crate) const ALIASES: [(&str, &str); 3] = [("crash", "kill"), ("pause", "freeze"), ("resume", "thaw")];

/// Returns the command that `name` is an alias of.
pub(crate) fn target(name: &str) -> Option<&'static str> {
    ALIASES.iter().find(|(alias, _)| *alias == name).map(|(_, target)| *target)
}

/// Replaces each alias with its command, unless the protocol has a command of that name.
pub(crate) fn resolve(commands: &mut [Timed], deeds: &[Deed<'_>]) {
    for timed in commands {
        if let Command::Custom(custom) = &timed.command
            && let Some(name) = target(&custom.deed)
            && deeds.iter().all(|deed| deed.name != custom.deed)
            && let Ok(resolved) = Timed::new(timed.at, &timed.text().replacen(&custom.deed, name, 1))
        {
            *timed = resolved;
        }
    }
}
