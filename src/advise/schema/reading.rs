//! The result of matching an input against a schema: what became of each key.

use super::product::Product;
use crate::knob::parse_duration;
use crate::time::Duration;
use serde::Serialize;
use std::collections::BTreeMap;

/// A configuration, understood.
#[derive(Clone, Debug)]
pub struct Reading {
    /// Whose it is.
    pub product: &'static Product,
    /// Every key about gossip, in the order of the text.
    pub lines: Vec<Line>,
    /// How many other things the text sets. Neither their names nor their values are kept: there may be secrets among them.
    pub others: usize,
    /// What the configuration turns, by the lab's names.
    pub knobs: BTreeMap<String, String>,
    /// What contradicts itself or could not be read, a sentence each.
    pub remarks: Vec<String>,
}

/// A key, and what became of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterLine"))]
pub struct Line {
    /// As it was written.
    pub key: String,
    /// Its value, where it counts: nothing else is shown.
    pub value: Option<String>,
    /// What became of it.
    #[serde(flatten)]
    pub fate: Fate,
}

/// Stands in for the knob of a key that turns gossip on.
pub(super) const GOSSIP_SWITCH: &str = "gossip";

/// What became of a key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "fate", rename_all = "lowercase")]
pub enum Fate {
    /// It turned this knob.
    Used {
        /// The lab's name, or `heartbeat-timeout` or `heartbeat-period` of a ring, which is not simulated.
        /// `gossip` if the key turns gossip on.
        knob: &'static str,
    },
    /// It has no part in the answer.
    Ignored {
        /// Why.
        why: String,
    },
    /// There is no such key.
    Unknown {
        /// The nearest that there is.
        near: Option<&'static str>,
    },
}

impl Reading {
    /// The keys that the configuration turns knobs with, as it writes them, and these knobs.
    pub fn turned(&self) -> Vec<(&str, &'static str)> {
        let turned = |line: &Line| match line.fate {
            Fate::Used { knob } if knob != GOSSIP_SWITCH => Some(knob),
            _ => None,
        };
        self.lines.iter().filter_map(|line| Some((line.key.as_str(), turned(line)?))).collect()
    }

    /// How often a member probes another, and how long it waits for an answer; with another value for one knob, if there is one.
    pub fn probes(&self, change: Option<(&str, &str)>) -> (Duration, Duration) {
        let mut knobs = self.all_knobs(2);
        knobs.extend(change.map(|(knob, value)| (knob.to_string(), value.to_string())));
        let wan = knobs.get("profile").is_some_and(|profile| profile == "wan");
        let usual = if wan { (Duration::from_secs(5), Duration::from_secs(3)) } else { NEAR_PROBES };
        let set =
            |knob: &str| knobs.get(knob).and_then(|text| parse_duration(text)).filter(|time| *time > Duration::ZERO);
        (set("probe-interval").unwrap_or(usual.0), set("probe-timeout").unwrap_or(usual.1))
    }

    /// What the product's code sets, and no file can.
    pub fn fixed(&self, members: u32) -> BTreeMap<String, String> {
        let mut fixed = self.product.own_knobs(members);
        fixed.retain(|knob, _| !self.knobs.contains_key(knob) && self.product.turnable().all(|(_, one)| one != knob));
        fixed
    }

    /// Everything that is set, in a cluster of so many members: by the file, else by the product.
    pub fn all_knobs(&self, members: u32) -> BTreeMap<String, String> {
        let mut knobs = self.product.own_knobs(members);
        knobs.extend(self.knobs.clone());
        knobs
    }
}

/// What memberlist has for members nearby.
const NEAR_PROBES: (Duration, Duration) = (Duration::from_secs(1), Duration::from_millis(500));
