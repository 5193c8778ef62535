//! Everything static that a page or a manual may want to know: limits, protocols, knobs, commands.

use crate::engine::{Description, Engine};
use crate::kit::shop::ITEMS;
use crate::knob::{Kind, Knob};
use crate::lab::metrics::{LIMITS_REACHED, METRICS, Metric};
use crate::protocol::{Info, TopologyUse};
use crate::registry::{Entry, Registry};
use crate::report::Category;
use crate::settings::{MAX_NODES, MAX_NODES_ON_PAGE};
use crate::sim::command;
use crate::topology::SHAPES;
use serde::Serialize;

/// What there is.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Catalog {
    /// The least and the most of what is no knob.
    pub limits: Limits,
    /// Shapes of neighbour lists.
    pub topologies: Vec<Named>,
    /// Protocols, each with all its knobs.
    pub protocols: Vec<ProtocolEntry<'static>>,
    /// What may be done to a run.
    pub commands: Vec<Named>,
    /// What is measured of a run without a screen.
    pub metrics: Vec<MetricEntry>,
}

/// The least and the most of what is no knob.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Limits {
    /// Of nodes.
    pub nodes: [u32; 2],
    /// Of nodes, on the page.
    pub nodes_on_page: [u32; 2],
    /// Of seeds.
    pub seed: [u32; 2],
}

/// Something with a name and a help text.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Named {
    /// What is written.
    pub name: &'static str,
    /// What is read: a label or a usage.
    pub label: &'static str,
    /// What it means.
    pub help: &'static str,
}

/// Something that is measured.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MetricEntry {
    /// Its name in JSON and in tables.
    pub name: &'static str,
    /// In a few words, for a menu or an axis.
    pub label: &'static str,
    /// What it says.
    pub help: &'static str,
    /// What it is counted in.
    pub unit: &'static str,
}

/// One protocol.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProtocolEntry<'a> {
    /// Its name in scenarios.
    pub name: &'static str,
    /// Its name on the page.
    pub label: &'static str,
    /// What it is.
    pub help: &'static str,
    /// All its knobs.
    pub knobs: Vec<KnobEntry>,
    /// What it calls a node that it takes for crashed.
    pub crashed: &'static str,
    /// Whether who takes a node for crashed tells the others.
    pub tells_crashes: bool,
    /// Its messages, commands and groups of nodes.
    #[serde(flatten)]
    pub names: Description<'a>,
}

/// What JavaScript's catalog adds to a [`ProtocolEntry`], where a new field would break Rust callers.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ProtocolDetails {
    /// A cluster size that is large enough to show the protocol's mechanism.
    pub default_nodes: u32,
    /// The names of its own commands.
    pub commands: Vec<&'static str>,
    /// The settings that “What if…” offers: names of knobs, `nodes` and `topology`.
    pub main_settings: &'static [&'static str],
    /// Its group in the menu.
    pub category: Category,
    /// What it does with a topology other than the mesh.
    #[cfg_attr(test, ts(inline))]
    pub topology: TopologyUse,
    /// Whether it accepts `add-node`.
    pub can_add_nodes: bool,
    /// The values that its commands accept for `ITEM`; empty if none takes one.
    pub items: &'static [&'static str],
}

impl From<&Entry> for ProtocolDetails {
    fn from(entry: &Entry) -> Self {
        let commands = entry.info.deeds.iter().map(|deed| deed.name).collect();
        let Entry { default_nodes, main_settings, category, topology, can_add_nodes, .. } = *entry;
        let has_items = entry.info.deeds.iter().any(|deed| deed.usage.contains("ITEM"));
        let items: &[&str] = if has_items { &ITEMS } else { &[] };
        Self { default_nodes, commands, main_settings, category, topology, can_add_nodes, items }
    }
}

/// One knob.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct KnobEntry {
    /// Its name in scenarios.
    pub name: &'static str,
    /// Its name on the page.
    pub label: &'static str,
    /// What it does.
    pub help: &'static str,
    /// Where its default comes from.
    pub source: &'static str,
    /// Its default, as it is written.
    pub default: &'static str,
    /// `choice`, `int`, `number`, `share`, `duration`, `latency` or `switch`.
    #[cfg_attr(test, ts(type = "'choice' | 'int' | 'number' | 'share' | 'duration' | 'latency' | 'switch'"))]
    pub kind: &'static str,
    /// The words of a choice.
    pub choices: &'static [&'static str],
    /// Least and most: whole numbers, shares, or microseconds.
    pub range: Option<[f64; 2]>,
    /// The allowed values in words.
    pub allowed: String,
    /// Whether it may be turned while a run goes on.
    pub live: bool,
    /// The heading under which it is shown.
    pub group: &'static str,
}

/// Returns the catalog of the built-in protocols.
pub fn catalog() -> Catalog {
    of_registry(&Registry::builtin())
}

/// Returns the catalog of a registry's protocols.
pub fn of_registry(registry: &Registry) -> Catalog {
    let named = |&(name, label, help): &(&'static str, &'static str, &'static str)| Named { name, label, help };
    let protocols = registry.entries().iter().map(|entry| {
        let Info { messages, deeds, groups, .. } = entry.info;
        describe(
            entry,
            Description { messages: messages.into(), deeds: deeds.into(), groups: groups.into(), ring: None },
        )
    });
    Catalog {
        limits: Limits { nodes: [1, MAX_NODES], nodes_on_page: [1, MAX_NODES_ON_PAGE], seed: [0, u32::MAX] },
        topologies: SHAPES.iter().map(named).collect(),
        protocols: protocols.collect(),
        commands: command::all().map(named).collect(),
        metrics: METRICS.iter().chain([&LIMITS_REACHED]).map(metric_entry).collect(),
    }
}

/// The protocol of a run, with the names that it has there.
pub fn of_run(run: &dyn Engine) -> Option<ProtocolEntry<'_>> {
    of_run_in(&Registry::builtin(), run)
}

/// Like [`of_run`], for a run that `registry` started.
pub fn of_run_in<'a>(registry: &Registry, run: &'a dyn Engine) -> Option<ProtocolEntry<'a>> {
    Some(describe(registry.find(&run.setup().protocol).ok()?, run.describe()))
}

fn describe<'a>(entry: &Entry, names: Description<'a>) -> ProtocolEntry<'a> {
    let Info { name, label, help, crashed, tells_crashes, .. } = entry.info;
    ProtocolEntry {
        name,
        label,
        help,
        knobs: entry.knobs().iter().map(knob_entry).collect(),
        crashed,
        tells_crashes,
        names,
    }
}

fn metric_entry(metric: &Metric) -> MetricEntry {
    let Metric { name, label, help, unit, .. } = *metric;
    MetricEntry { name, label, help, unit: unit.label() }
}

fn knob_entry(knob: &Knob) -> KnobEntry {
    let (kind, choices, range): (_, &[&str], _) = match knob.kind {
        Kind::Choice(words) => ("choice", words, None),
        Kind::Int(min, max) => ("int", &[], Some([min as f64, max as f64])),
        Kind::Share(min, max) => (if max > 1.0 { "number" } else { "share" }, &[], Some([min, max])),
        Kind::Time(min, max) => ("duration", &[], Some([min.micros() as f64, max.micros() as f64])),
        Kind::Latency(max) => ("latency", &[], Some([0.0, max.micros() as f64])),
        Kind::Switch => ("switch", &[], None),
    };
    let Knob { name, label, help, source, default, live, group, .. } = *knob;
    KnobEntry { name, label, help, source, default, kind, choices, range, allowed: knob.kind.to_string(), live, group }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_knobs_of_a_protocol_share_a_name_and_all_defaults_read() {
        for entry in Registry::builtin().entries() {
            let knobs = entry.knobs();
            for (index, knob) in knobs.iter().enumerate() {
                knob.default_value();
                assert!(!knobs[..index].iter().any(|other| other.name == knob.name), "{} twice", knob.name);
                assert!(!knob.source.is_empty(), "{} has no source", knob.name);
            }
        }
    }
}
