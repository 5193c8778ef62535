//! The result of matching an input against a schema, with the outcome for each key.

use super::product::Product;
use crate::knob::Zero;
use crate::registry;
use crate::time::{Duration, parse_duration};
use serde::Serialize;
use std::collections::BTreeMap;

/// A product's configuration, translated into simulator settings.
#[derive(Clone, Debug)]
pub struct Reading {
    /// The product that the input configures.
    pub product: &'static Product,
    /// Every gossip-related key, in input order.
    pub lines: Vec<Line>,
    /// The number of other settings in the input. Their names and values are not kept, because they may be secrets.
    pub others: usize,
    /// The simulator settings that follow from the input, by name.
    pub knobs: BTreeMap<String, String>,
    /// Warnings for the user, such as contradictions or parts that could not be read.
    pub remarks: Vec<String>,
}

/// A key in the input, and how it was handled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterLine"))]
pub struct Line {
    /// The key as the input spells it, shortened if it might hold a secret.
    pub key: String,
    /// The key's value, or `None` if it is irrelevant or might be a secret.
    pub value: Option<String>,
    /// How the key was handled.
    #[serde(flatten)]
    pub fate: Fate,
}

/// The placeholder setting name for a key that turns gossip on.
pub(super) const GOSSIP_SWITCH: &str = "gossip";

/// The outcome for a configuration key: used, ignored or unknown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "fate", rename_all = "lowercase")]
#[doc(alias = "outcome")]
pub enum Fate {
    /// The key was applied.
    Used {
        /// The name of the simulator setting. For a ring, which is not simulated, this is `heartbeat-timeout` or
        /// `heartbeat-period`. It is `gossip` if the key turns gossip on.
        knob: &'static str,
    },
    /// The key does not affect the answer.
    Ignored {
        /// The reason, for the user.
        why: String,
    },
    /// The product has no such key.
    Unknown {
        /// The most similar known key, if any.
        near: Option<&'static str>,
    },
}

impl Reading {
    /// Returns each applied key, as the input spells it, with the setting that it configures.
    pub fn applied(&self) -> Vec<(&str, &'static str)> {
        let applied = |line: &Line| match line.fate {
            Fate::Used { knob } if knob != GOSSIP_SWITCH => Some(knob),
            _ => None,
        };
        self.lines.iter().filter_map(|line| Some((line.key.as_str(), applied(line)?))).collect()
    }

    /// Returns the probe interval and the probe timeout. `change` optionally overrides one setting first.
    pub fn probes(&self, change: Option<(&str, &str)>) -> (Duration, Duration) {
        let mut knobs = self.all_knobs(2);
        knobs.extend(change.map(|(knob, value)| (knob.to_string(), value.to_string())));
        let time = |knob: &str, without_probes: Duration| {
            let set = knobs.get(knob).and_then(|text| parse_duration(text)).filter(|time| *time > Duration::ZERO);
            set.or_else(|| parse_duration(&self.profile_value(knob)?)).unwrap_or(without_probes)
        };
        (time("probe-interval", NO_PROBES.0), time("probe-timeout", NO_PROBES.1))
    }

    /// Returns the value of a setting in the selected memberlist profile, or `None` if it takes none from a profile.
    pub(crate) fn profile_value(&self, name: &str) -> Option<String> {
        let entry = registry::BUILTIN.find(self.product.protocol).ok()?;
        let mut setup = entry.default_setup();
        setup.knobs.extend(self.all_knobs(2).remove_entry("profile"));
        match entry.zeros(&setup).into_iter().find(|(knob, _)| knob.name == name)? {
            (knob, Zero::Profile { value, .. }) => Some(knob.text(value)),
            _ => None,
        }
    }

    /// Returns the value that a setting has unless the input or the product sets it.
    pub(crate) fn usual_value(&self, name: &str) -> String {
        self.profile_value(name).unwrap_or_else(|| self.product.knob(name).default.into())
    }

    /// Returns the settings that the product hard-codes, for a cluster of `members` nodes.
    pub fn fixed(&self, members: u32) -> BTreeMap<String, String> {
        let mut fixed = self.product.built_in_knobs(members);
        fixed.retain(|knob, _| {
            !self.knobs.contains_key(knob) && self.product.configurable().all(|(_, one)| one != knob)
        });
        fixed
    }

    /// Returns the product's built-in settings for a cluster of `members` nodes, overridden by those from the input.
    pub fn all_knobs(&self, members: u32) -> BTreeMap<String, String> {
        let mut knobs = self.product.built_in_knobs(members);
        knobs.extend(self.knobs.clone());
        knobs
    }
}

/// What stands in for the probe interval and timeout in a product without probes, such as Redis.
const NO_PROBES: (Duration, Duration) = (Duration::from_secs(1), Duration::from_millis(500));
