//! The public description of a product: its configuration keys, and the simulator settings that they map to.

use crate::knob::Knob;
use crate::registry;
use std::collections::BTreeMap;

/// A supported product that uses gossip, such as Consul.
#[derive(Clone, Copy, Debug)]
pub struct Product {
    /// The product's name on the command line and in URLs.
    pub name: &'static str,
    /// The product's display name.
    pub label: &'static str,
    /// The name of the simulated protocol that models the product.
    pub protocol: &'static str,
    /// The path of the block that holds the gossip keys, or empty if they are at the top level.
    pub section: &'static str,
    /// The prefix that all gossip keys share, such as `cluster-`.
    pub prefix: &'static str,
    /// The product's gossip-related configuration keys.
    pub keys: &'static [Key],
    /// The product's built-in values for simulator settings.
    pub built_in: &'static [BuiltInValue],
}

/// A configuration key of a product.
#[derive(Clone, Copy, Debug)]
pub struct Key {
    /// The key as the product spells it, including its prefix.
    pub name: &'static str,
    /// How the key affects the simulation.
    pub role: Role,
}

/// How a configuration key affects the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Sets the named simulator setting.
    Sets(&'static str),
    /// Sets the named simulator setting, from a number of milliseconds without a unit.
    Milliseconds(&'static str),
    /// Is only proposed and in no release, so is not applied. Holds the setting's name and where it is proposed.
    Proposed(&'static str, &'static str),
    /// Sets the named boolean setting to the opposite value.
    Unless(&'static str),
    /// Selects memberlist's WAN profile if true.
    Wan,
    /// Does not affect the answer, for the given reason.
    Ignored(&'static str),
}

/// A product's built-in value for a simulator setting: either a default or a hard-coded constant.
#[derive(Clone, Copy, Debug)]
pub struct BuiltInValue {
    /// The name of the simulator setting.
    pub knob: &'static str,
    /// Returns the value for a cluster with the given number of members.
    pub value: fn(u32) -> String,
}

pub(super) const fn sets(name: &'static str, knob: &'static str) -> Key {
    Key { name, role: Role::Sets(knob) }
}

pub(super) const fn milliseconds(name: &'static str, knob: &'static str) -> Key {
    Key { name, role: Role::Milliseconds(knob) }
}

pub(super) const fn proposed(name: &'static str, knob: &'static str, change: &'static str) -> Key {
    Key { name, role: Role::Proposed(knob, change) }
}

pub(super) const fn ignored(name: &'static str, why: &'static str) -> Key {
    Key { name, role: Role::Ignored(why) }
}

pub(super) const fn built_in(knob: &'static str, value: fn(u32) -> String) -> BuiltInValue {
    BuiltInValue { knob, value }
}

impl Product {
    /// Returns the configurable keys that map directly to a simulator setting, as pairs of key and setting.
    pub fn configurable(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.keys.iter().filter_map(|key| match key.role {
            Role::Sets(knob) | Role::Milliseconds(knob) => Some((key.name, knob)),
            _ => None,
        })
    }

    /// Returns the declaration of the protocol's setting `name`. Panics if there is no such setting.
    #[doc(alias = "setting")]
    pub fn knob(&self, name: &str) -> Knob {
        let entry = registry::BUILTIN.find(self.protocol).expect("products run on protocols that there are");
        entry.knobs().into_iter().find(|knob| knob.name == name).expect("a product names only declared settings")
    }

    /// Returns the product's built-in settings for a cluster of `members` nodes.
    pub(crate) fn built_in_knobs(&self, members: u32) -> BTreeMap<String, String> {
        self.built_in.iter().map(|setting| (setting.knob.to_string(), (setting.value)(members))).collect()
    }
}
