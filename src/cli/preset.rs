//! `--preset classroom`: the settings that the page starts with.

use crate::lab::classroom;
use crate::lab::grid::Cell;
use crate::registry::{Registry, SetupError};
use crate::settings::Setup;
use clap::{Args, ValueEnum};
use std::collections::BTreeSet;

#[derive(Args)]
pub struct PresetArgs {
    /// Fills the settings that you leave unset as the page does, such as a rumor's stop rule, latency and clock
    #[arg(long, value_name = "NAME")]
    preset: Option<Preset>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Preset {
    Classroom,
}

impl PresetArgs {
    pub fn is_classroom(&self) -> bool {
        matches!(self.preset, Some(Preset::Classroom))
    }

    /// Returns a valid setup with the chosen preset, if there is one.
    pub fn apply(&self, registry: &Registry, setup: Setup) -> Result<Setup, SetupError> {
        if !self.is_classroom() {
            return Ok(setup);
        }
        let setup = registry.experiment(&setup, &[])?.remove(0).setup;
        registry.check(&Setup { branches: Vec::new(), ..setup.clone() })?;
        Ok(setup)
    }
}

/// Returns a paragraph that names the stop rule of rumors whose settings are not the page's. Returns an empty string if
/// the preset would change nothing in `setups`.
pub fn hint<'a>(registry: &Registry, setups: impl IntoIterator<Item = &'a Setup>) -> String {
    // A run that changes its rule has no single one to name.
    let sets_rule =
        |command: &String| command.split_whitespace().skip_while(|word| *word != "set").nth(1) == Some("stop");
    let rumors = setups.into_iter().filter(|setup| setup.protocol == "rumor" && !setup.commands.iter().any(sets_rule));
    let given: Vec<_> = rumors.map(|setup| Cell { setup: setup.clone(), chosen: Vec::new() }).collect();
    let Ok(entry) = registry.find("rumor") else { return String::new() };
    let mut filled = given.clone();
    classroom::apply(entry.classroom, &mut filled);
    if filled == given {
        return String::new();
    }
    let rules: BTreeSet<_> =
        given.iter().map(|cell| cell.setup.knobs.get("stop").map_or("never", String::as_str)).collect();
    let rules = Vec::from_iter(rules).join(", ");
    let effect = if rules == "never" { ", so nodes keep spreading an update" } else { "" };
    format!("\nStop rule: {rules}{effect}. --preset classroom has the page's settings.\n")
}
