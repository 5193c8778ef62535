//! The public description of a product: its keys, and the knobs that they set.

use crate::knob::Knob;
use crate::registry;
use std::collections::BTreeMap;

/// A program with gossip in it.
#[derive(Clone, Copy, Debug)]
pub struct Product {
    /// Its name on the command line and in links.
    pub name: &'static str,
    /// Its name in sentences.
    pub label: &'static str,
    /// Which protocol runs it.
    pub protocol: &'static str,
    /// The names that lead to its keys, as the beginning of a path; empty where the keys stand alone.
    pub section: &'static str,
    /// What each of its keys begins with.
    pub prefix: &'static str,
    /// Names elsewhere in a file that give it away.
    pub marks: &'static [&'static str],
    /// What can be set.
    pub keys: &'static [Key],
    /// What it sets in its code, for the lab's knobs.
    pub own: &'static [Own],
}

/// A key of a product.
#[derive(Clone, Copy, Debug)]
pub struct Key {
    /// As it is written, with its prefix.
    pub name: &'static str,
    /// What becomes of it.
    pub role: Role,
}

/// What becomes of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It turns this knob.
    Turns(&'static str),
    /// It turns this knob, and is written in milliseconds without saying so.
    Milliseconds(&'static str),
    /// It would turn this knob with a change that no release has, so it is not applied.
    Proposed(&'static str, &'static str),
    /// It turns this switch the other way round.
    Unless(&'static str),
    /// Where it is on, memberlist's constants for distant machines hold.
    Wan,
    /// It has no part in the answer, for this reason.
    Ignored(&'static str),
}

/// What a product's code sets.
#[derive(Clone, Copy, Debug)]
pub struct Own {
    /// The lab's knob.
    pub knob: &'static str,
    /// Its value for so many members.
    pub value: fn(u32) -> String,
}

pub(super) const fn turns(name: &'static str, knob: &'static str) -> Key {
    Key { name, role: Role::Turns(knob) }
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

pub(super) const fn own(knob: &'static str, value: fn(u32) -> String) -> Own {
    Own { knob, value }
}

impl Product {
    /// The knobs that its users can turn.
    pub fn turnable(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.keys.iter().filter_map(|key| match key.role {
            Role::Turns(knob) | Role::Milliseconds(knob) => Some((key.name, knob)),
            _ => None,
        })
    }

    /// The declaration of a knob of its protocol.
    pub fn knob(&self, name: &str) -> Knob {
        let entry = registry::find(self.protocol).expect("products run on protocols that there are");
        entry.knobs().into_iter().find(|knob| knob.name == name).expect("products turn knobs that there are")
    }

    /// What its code sets, in a cluster of so many.
    pub(crate) fn own_knobs(&self, members: u32) -> BTreeMap<String, String> {
        self.own.iter().map(|own| (own.knob.to_string(), (own.value)(members))).collect()
    }
}
