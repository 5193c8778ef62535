//! Lists every setting that an answer depends on, as read from the input or as assumed.

use super::{Matcher, knob_of};
use crate::advise::extract::{Entry, Version};
use crate::advise::messages::{self, fill};
use crate::advise::schema::product::{Key, Role};
use crate::advise::schema::reading::{Fate, GOSSIP_SWITCH};
use crate::advise::schema::values::{boolean, go_duration};
use crate::knob::Kind;
use crate::time::parse_duration;
use serde::Serialize;

/// The settings that largely decide how soon a crash is detected, or whether a replica takes over.
pub const DECISIVE: [&str; 7] = [
    "probe-interval",
    "suspicion-mult",
    "profile",
    "node-timeout",
    "replicas",
    "phi-convict-threshold",
    "heartbeat-timeout",
];

/// Where the value of a setting comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Source {
    /// The input sets the value.
    File,
    /// The value is assumed, because the input sets none that could be applied.
    Assumed,
}

/// A setting that the answer depends on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Dependency {
    /// The setting's name in the product's own configuration.
    pub setting: String,
    /// The value that the answer is for. Never a name, address or secret.
    pub value: String,
    /// Where that value comes from.
    pub source: Source,
    /// A note on the value's origin. `None` if the input sets it directly, or if it is the product's default.
    pub why: Option<String>,
    /// Whether the answer's main figure depends mostly on this setting.
    pub decisive: bool,
}

impl Dependency {
    pub(crate) fn new(setting: &str, value: &str, is_written: bool) -> Self {
        let source = if is_written { Source::File } else { Source::Assumed };
        Self { setting: setting.to_string(), value: value.to_string(), source, why: None, decisive: false }
    }

    /// Whether `other` has the same value, even if it is spelled differently, as `1s` and `1000ms` are.
    pub(crate) fn has_value_of(&self, other: &Self) -> bool {
        fn same<T: PartialEq>(values: [&str; 2], parse: fn(&str) -> Option<T>) -> bool {
            parse(values[0]).is_some_and(|first| Some(first) == parse(values[1]))
        }
        let values = [self.value.as_str(), other.value.as_str()];
        self.value == other.value
            || same(values, go_duration)
            || same(values, boolean)
            || same(values, |text| text.parse::<f64>().ok())
    }

    pub(crate) fn because(self, why: &str) -> Self {
        Self { why: Some(why.to_string()), ..self }
    }

    pub(crate) fn decisive(self) -> Self {
        Self { decisive: true, ..self }
    }
}

impl Matcher<'_> {
    /// Records a dependency, in place of an earlier one of the same name.
    pub fn depend(&mut self, dependency: Dependency) {
        self.depends_on.retain(|earlier| earlier.setting != dependency.setting);
        self.depends_on.push(dependency);
    }

    /// Records that gossip requires `setting` to be `value`. It counts as assumed unless `is_written` and gossip is on.
    pub fn require(&mut self, setting: &str, value: &str, is_written: bool) {
        let has_value = |entry: &&Entry| !entry.value.is_empty() && !entry.is_unresolved();
        if boolean(value).is_some() && self.switch(setting).is_none() && self.find(setting).iter().any(has_value) {
            // redis.conf takes neither `true` nor `false`.
            let allowed = if value == "yes" { messages::YES_OR_NO.into() } else { Kind::Switch.to_string() };
            self.refuse(setting, &fill(messages::OUT_OF_RANGE, &[&allowed]));
        }
        self.depend(Dependency::new(setting, value, is_written && self.off.is_none()).decisive());
    }

    /// Lists as used the entries that match `patterns` and whose value `is_on` accepts. Does nothing if gossip is off.
    pub fn use_switch(&mut self, patterns: &str, is_on: fn(&str) -> bool) {
        for index in self.select(patterns) {
            let value = self.entries[&index].value.clone();
            if self.off.is_none() && is_on(&value) {
                self.list(index, Some(value), Fate::Used { knob: GOSSIP_SWITCH });
            }
        }
    }

    /// Adds the version, and the product's keys that the input leaves unset.
    pub(super) fn complete_dependencies(&mut self) {
        let product = self.reading.product;
        for (key, knob) in product.keys.iter().filter_map(|key| Some((key, knob_of(key.role)?))) {
            let is_listed = self.depends_on.iter().any(|listed| listed.setting == key.name);
            if !is_listed && self.first_version(key) != Some(Version::NEVER) {
                let default = Dependency::new(key.name, &self.default_value(key, knob), false);
                self.depend(if self.locked.contains(knob) { default.because(messages::LOCKED) } else { default });
            }
            if DECISIVE.contains(&knob) {
                self.depends_on.iter_mut().filter(|it| it.setting == key.name).for_each(|it| it.decisive = true);
            }
        }
        let chart = self.chart_version().map(|version| Dependency::new("chart", &version.to_string(), true));
        self.depends_on.splice(..0, [self.version_dependency()].into_iter().chain(chart));
        self.depends_on.sort_by_key(|dependency| (dependency.source == Source::Assumed, !dependency.decisive));
    }

    fn version_dependency(&self) -> Dependency {
        let Some(pinned) = self.pinned_version() else { return Dependency::new("version", self.version, false) };
        let is_written = self.written_version().or(self.chart_version()) == Some(pinned);
        let dependency = Dependency::new("version", &pinned.to_string(), is_written);
        // The modeled version may be a range, such as `1.11–2.0`.
        let (first, last) = self.version.split_once('–').unwrap_or((self.version, self.version));
        let range = Version::parse(first).zip(Version::parse(last));
        if range.is_none_or(|(first, last)| pinned.is_before(first) || last.is_before(pinned)) {
            dependency.because(&fill(messages::MODELED_AS, &[self.version]))
        } else {
            dependency
        }
    }

    /// Returns the first product version that has `key`, or `None` if the signature lists no minimum.
    pub(super) fn first_version(&self, key: &Key) -> Option<Version> {
        let since = self.schema.signature.since;
        since.iter().find(|(name, _)| [key.name, "*"].contains(name)).map(|(_, version)| *version)
    }

    /// The value of an unset key, as the product's configuration would write it.
    fn default_value(&self, key: &Key, knob: &str) -> String {
        let product = self.reading.product;
        let knobs = self.reading.all_knobs(2);
        let default = self.reading.usual_value(knob);
        let value = knobs.get(knob).unwrap_or(&default).as_str();
        match (key.role, value) {
            (Role::Wan, _) => (value == "wan").to_string(),
            (Role::Unless(_), _) => (value != "true").to_string(),
            (Role::Milliseconds(_), _) => parse_duration(value).map_or(0, |time| time.micros() / 1_000).to_string(),
            (_, "true") if product.protocol == "redis" => "yes".to_string(),
            (_, "false") if product.protocol == "redis" => "no".to_string(),
            _ => value.to_string(),
        }
    }
}
