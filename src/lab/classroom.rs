//! The classroom preset: the settings that the page gives a protocol at each size and in each shape.
//!
//! [`Registry::experiment`](crate::registry::Registry::experiment) applies it. No default depends on it.

use super::grid::Cell;
use crate::settings::Setup;
use crate::sim::command::{Command, Timed};
use crate::topology::Shape;
use serde::Serialize;

/// The value of one setting in the classroom preset.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct PresetRule {
    /// The setting's name.
    pub setting: &'static str,
    /// Whether the rule applies only in a full mesh.
    pub mesh_only: bool,
    /// Cluster sizes in ascending order, each with the value from that size on. `None` keeps the default.
    pub from_size: &'static [(u32, Option<&'static str>)],
}

impl PresetRule {
    /// Returns the setting's value in a cluster of this size, or `None` if it keeps its default.
    pub fn value_at(&self, nodes: u32) -> Option<&'static str> {
        self.from_size.iter().rfind(|(from, _)| *from <= nodes)?.1
    }
}

/// The preset of rumor mongering.
pub const RUMOR: &[PresetRule] = &[
    // Outside a mesh, a node may be the only path to others, so it must keep sending.
    PresetRule { setting: "stop", mesh_only: true, from_size: &[(1, Some("sends"))] },
    // After k sends each, about n·e⁻ᵏ nodes have not heard. With k = ⌈ln n + 5.5⌉, that is at most one node in 245
    // runs.
    PresetRule {
        setting: "k",
        mesh_only: true,
        from_size: &[
            (1, Some("6")),
            (2, Some("7")),
            (5, Some("8")),
            (13, Some("9")),
            (34, Some("10")),
            (91, Some("11")),
            (245, Some("12")),
            (666, Some("13")),
            (1_809, Some("14")),
            (4_915, Some("15")),
            (13_360, Some("16")),
            (36_316, Some("17")),
            (98_716, Some("18")),
            (268_338, Some("19")),
            (729_417, Some("20")),
        ],
    },
    // Messages are slow enough for a class to follow each one.
    PresetRule { setting: "latency", mesh_only: false, from_size: &[(1, Some("700ms..900ms"))] },
    // In synchronous rounds, 1 visibly becomes 2, 4 and 8. The opening exercise, with four nodes, runs on timers.
    PresetRule {
        setting: "clock",
        mesh_only: false,
        from_size: &[(1, Some("rounds")), (4, None), (5, Some("rounds"))],
    },
];

/// Fills the settings that `cells` leave unset from `rules`, so that all cells share one clock and one kind of stop
/// rule.
pub(crate) fn apply(rules: &[PresetRule], cells: &mut [Cell]) {
    let setups = || cells.iter().map(|cell| &cell.setup);
    let is_set = |setting: &str| setups().any(|setup| setup.knobs.contains_key(setting));
    // Other shapes share the mesh's stop rule only if the user has chosen a part of it.
    let has_own_rule = rules.iter().any(|rule| rule.mesh_only && is_set(rule.setting));
    let uses_mesh_rules = setups().all(is_mesh) || has_own_rule && setups().any(is_mesh);
    // Synchronous rounds ignore latency, so an experiment about it keeps the default clock.
    let is_about_latency = is_set("latency") || setups().any(commands_latency) || cells.iter().any(varies_zone_latency);
    let clock = rules.iter().find(|rule| rule.setting == "clock").filter(|_| !is_about_latency);
    let clock = clock.and_then(|rule| setups().find_map(|setup| rule.value_at(size(setup))));

    for Cell { setup, .. } in cells {
        for rule in rules.iter().filter(|rule| uses_mesh_rules || !rule.mesh_only) {
            let value = if rule.setting == "clock" { clock } else { rule.value_at(size(setup)) };
            if let Some(value) = value {
                setup.knobs.entry(rule.setting.into()).or_insert_with(|| value.into());
            }
        }
    }
}

/// Returns the cluster size, or 0 if it is invalid. No rule has a value at that size.
fn size(setup: &Setup) -> u32 {
    setup.nodes.trim().parse().unwrap_or(0)
}

fn is_mesh(setup: &Setup) -> bool {
    setup.topology.trim().is_empty() || Shape::parse(&setup.topology).is_ok_and(|shape| shape == Shape::Mesh)
}

fn commands_latency(setup: &Setup) -> bool {
    let mut commands = setup.commands.iter().filter_map(|text| Timed::parse(text).ok());
    commands.any(|timed| matches!(timed.command, Command::Set(name, _) if name == "latency"))
}

fn varies_zone_latency(cell: &Cell) -> bool {
    cell.chosen.iter().any(|(name, _)| name == "zone-latency")
}
