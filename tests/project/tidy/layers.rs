//! Keeps the imports within `questions/` pointing downward. `MAY_IMPORT` allows every import within `engine`.

use super::{is_below, module, none, root, sources};
use std::collections::{BTreeMap, BTreeSet};

const QUESTIONS: &str = "src/explain";
const QUESTIONS_PATH: &str = "crate::engine::reports::questions";

/// Returns each layer's row in the table in `questions/mod.rs`, counted from the top.
fn layers() -> BTreeMap<String, usize> {
    let text = std::fs::read_to_string(root().join(QUESTIONS).join("mod.rs")).expect("a readable file");
    let mut layers = BTreeMap::new();
    for (row, line) in text.lines().filter(|line| line.starts_with("//! | `")).enumerate() {
        let names = line.split('|').nth(1).expect("a first column");
        for name in names.split(',') {
            layers.insert(name.trim_matches([' ', '`']).to_string(), row);
        }
    }
    layers
}

/// Lists the places where a file, or the files in a folder, name `target` or anything in it.
fn imports(place: &str, target: &str) -> Vec<String> {
    assert!(sources(place).next().is_some(), "{place} has no source files");
    let mut found = Vec::new();
    for source in sources(place) {
        let paths = source.outline.paths.iter().filter(|(path, _)| is_below(path, target));
        found.extend(paths.map(|(path, line)| format!("{}:{line}: {}", source.name, path.join("::"))));
    }
    found
}

#[test]
fn the_table_lists_every_module_of_questions() {
    let depth = module(QUESTIONS).len();
    let modules: BTreeSet<_> = sources(QUESTIONS).filter_map(|source| source.outline.module.get(depth)).collect();
    assert_eq!(modules, layers().keys().collect());
}

#[test]
fn imports_in_questions_point_downward() {
    let layers = layers();
    let depth = module(QUESTIONS).len();
    let mut wrong = Vec::new();
    for source in sources(QUESTIONS) {
        // `questions/mod.rs` is above all layers.
        let Some(own) = source.outline.module.get(depth) else { continue };
        let own_row = layers.get(own).unwrap_or_else(|| panic!("{own} has no row in {QUESTIONS}/mod.rs"));
        let is_allowed = |target: &String| target == own || layers.get(target).is_some_and(|row| row > own_row);
        for (path, line) in source.outline.paths.iter().filter(|(path, _)| is_below(path, QUESTIONS_PATH)) {
            // Unlike a module's name, a path starts with `crate`.
            if !path.get(depth + 1).is_some_and(is_allowed) {
                wrong.push(format!("{}:{line}: {}", source.name, path.join("::")));
            }
        }
    }
    none("imports that do not name a lower layer in the table in questions/mod.rs", wrong);
}

#[test]
fn world_does_not_import_questions() {
    for file in ["src/sim/query/world.rs", "src/sim/query/world/simulation.rs"] {
        none("imports that form a cycle", imports(file, QUESTIONS_PATH));
    }
}

#[test]
fn the_report_types_do_not_import_world() {
    none("report types that read a run", imports(&format!("{QUESTIONS}/report"), "crate::engine::reports::world"));
}
