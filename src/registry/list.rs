//! The [`Registry`], a list of protocols that an application can extend.

use super::{Entry, RECORDED, REGISTRY, SetupError};
use crate::engine::Engine;
use crate::knob::Problem;
use crate::lab::{Outcome, Plan};
use crate::settings::Setup;
use crate::text::nearest;
use std::borrow::Cow;
use std::fmt;

// These are statics, not constants: a crate that reads such a constant compiles the simulator again for each protocol.
static LISTED: &[Entry] = REGISTRY;
static UNLISTED: [Entry; 1] = [RECORDED];

/// The set of available protocols, looked up by name. The command line, the wasm bindings and the contract tests all
/// take a registry.
#[derive(Clone)]
pub struct Registry {
    entries: Cow<'static, [Entry]>,
    /// Protocols that can be found by name, but are not offered in menus.
    unlisted: &'static [Entry],
}

impl Registry {
    /// Returns the protocols of this crate.
    pub const fn builtin() -> Self {
        Self { entries: Cow::Borrowed(LISTED), unlisted: &UNLISTED }
    }

    /// Returns a registry without any protocols.
    pub const fn empty() -> Self {
        Self { entries: Cow::Borrowed(&[]), unlisted: &[] }
    }

    /// Adds a protocol at the end of the menu.
    ///
    /// # Panics
    ///
    /// If its name is taken, or is not one word of ASCII letters, digits, `-` and `_`. Saved scenarios name their
    /// protocol, so replacing one would change what they mean.
    #[must_use]
    #[track_caller]
    pub fn with(mut self, entry: Entry) -> Self {
        let name = entry.info.name;
        let is_word = !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c));
        assert!(is_word, "invalid protocol name {name:?}: use ASCII letters, digits, '-' and '_'");
        assert!(self.find(name).is_err(), "the protocol {name:?} is already registered");
        self.entries.to_mut().push(entry);
        self
    }

    /// Returns the protocols in menu order.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Returns the protocol with this name. The error lists the names, and suggests the closest.
    pub fn find(&self, name: &str) -> Result<&Entry, Problem> {
        self.entries.iter().chain(self.unlisted).find(|entry| entry.info.name == name).ok_or_else(|| {
            let hint = self.synonym(name).or_else(|| nearest(name, self.names()));
            let hint = hint.map(|near| format!(" Did you mean “{near}”?")).unwrap_or_default();
            let names = self.names().collect::<Vec<_>>().join(", ");
            Problem::new("protocol", format!("Unknown protocol “{name}”. Available protocols: {names}.{hint}"))
        })
    }

    /// Returns the name of the registered protocol for which `name` is a common synonym, such as `swim` for
    /// `memberlist`.
    pub(crate) fn synonym(&self, name: &str) -> Option<&'static str> {
        let protocol = match name.to_ascii_lowercase().as_str() {
            "gossip" | "epidemic" => "rumor",
            "memberlist" | "lifeguard" => "swim",
            "valkey" | "redis-cluster" => "redis",
            _ => return None,
        };
        self.names().any(|known| known == protocol).then_some(protocol)
    }

    /// Validates a setup without running it.
    pub fn check(&self, setup: &Setup) -> Result<(), SetupError> {
        Ok((self.find(&setup.protocol)?.check)(setup)?)
    }

    /// Starts a run, paused at time zero, that can be inspected and rewound.
    pub fn begin(&self, setup: &Setup) -> Result<Box<dyn Engine>, SetupError> {
        Ok((self.find(&setup.protocol)?.begin)(setup)?)
    }

    /// Runs a setup once per seed, without recording it, and passes each seed and outcome to `report`.
    pub fn trials(
        &self,
        setup: &Setup,
        plan: Plan,
        seeds: &mut dyn Iterator<Item = u32>,
        report: &mut dyn FnMut(u32, Outcome),
    ) -> Result<(), SetupError> {
        super::check_measurable(setup)?;
        Ok((self.find(&setup.protocol)?.trials)(setup, plan, seeds, report)?)
    }

    fn names(&self) -> impl Iterator<Item = &'static str> + Clone {
        self.entries.iter().map(|entry| entry.info.name)
    }
}

impl fmt::Debug for Registry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.names()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_registry_runs_only_its_own_protocols() {
        let registry = Registry::empty().with(*Registry::builtin().find("mail").unwrap());
        let setup =
            |name: &str| Setup { protocol: name.into(), nodes: "3".into(), seed: "1".into(), ..Setup::default() };
        assert_eq!(registry.begin(&setup("mail")).unwrap().status().nodes, 3);
        let error = registry.check(&setup("rumor")).unwrap_err();
        assert_eq!(error.to_string(), "protocol: Unknown protocol “rumor”. Available protocols: mail.");
    }

    #[test]
    #[should_panic = "already registered"]
    fn a_protocol_cannot_be_replaced() {
        let _ = Registry::builtin().with(REGISTRY[0]);
    }

    #[test]
    #[should_panic = "invalid protocol name"]
    fn a_name_must_fit_into_a_scenario() {
        let mut entry = REGISTRY[0];
        entry.info.name = "my protocol";
        let _ = Registry::empty().with(entry);
    }
}
