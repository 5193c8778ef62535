//! The page's words for three commands. They parse as a protocol's own commands, which take precedence.

use super::command::{Command, Timed};
use crate::protocol::Deed;

/// Each alias, and the name under which its command is saved.
pub(crate) const ALIASES: [(&str, &str); 3] = [("crash", "kill"), ("pause", "freeze"), ("resume", "thaw")];

/// Returns the command that `name` is an alias of.
pub(crate) fn target(name: &str) -> Option<&'static str> {
    ALIASES.iter().find(|(alias, _)| *alias == name).map(|(_, target)| *target)
}

/// Replaces each alias with its command, unless the protocol has a command of that name.
pub(crate) fn resolve(commands: &mut [Timed], deeds: &[Deed<'_>]) {
    for timed in commands {
        if let Command::Own(own) = &timed.command
            && let Some(name) = target(&own.deed)
            && deeds.iter().all(|deed| deed.name != own.deed)
            && let Ok(resolved) = Timed::new(timed.at, &timed.text().replacen(&own.deed, name, 1))
        {
            *timed = resolved;
        }
    }
}
