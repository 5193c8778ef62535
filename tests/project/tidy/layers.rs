//! Keeps imports pointing downward, in the order of the tables in `src/lib.rs` and `src/explain/mod.rs`.

use super::{is_below, none, root, sources};
use std::collections::{BTreeMap, BTreeSet};

/// Limits on imports that the order of the folders would allow. In each row, the importers may name only the listed
/// parts of the target.
const LIMITS: &[(&[&str], &str, &[&str])] = &[
    // The code that runs, measures and explains a run knows no protocol by name.
    (&["sim", "observe", "lab", "explain", "engine", "catalog", "advise", "bindings"], "protocols", &[]),
    (&["grade", "cli"], "protocols", &["program"]),
    (&["host"], "protocols", &["program", "recorded", "swim"]),
    (&["sim", "observe", "lab"], "kit", &[]),
    // The kit may use the types for commands and message kinds, but not the `Protocol` trait.
    (&["kit"], "protocol", &["MessageKind", "Order", "Shape"]),
    // A real node shares only the clock and the network's model with the simulator.
    (&["host"], "sim", &["clock::Clock", "transit"]),
    // The types that become JSON never read a run.
    (&["explain::output"], "sim", &[]),
];

/// The protocols that each protocol may import, besides `replica`. Serf builds on memberlist through its delegate
/// interface, and Consul builds on Serf pools.
const BUILDS_ON: &[(&str, &[&str])] = &[("serf", &["swim"]), ("consul", &["serf", "swim"])];

/// Returns the row of each module in the table in a file's first comment, counted from the top.
fn rows_in(file: &str) -> BTreeMap<String, usize> {
    let text = std::fs::read_to_string(root().join(file)).expect("a readable file");
    let first_columns = text.lines().filter_map(|line| line.strip_prefix("//! | ")?.split('|').next());
    let mut rows = BTreeMap::new();
    for (row, names) in first_columns.filter(|names| names.contains('`')).enumerate() {
        rows.extend(names.split(',').map(|name| (name.trim_matches([' ', '`', '[', ']']).to_string(), row)));
    }
    rows
}

/// Lists the imports below `folder` that `is_wrong` rejects. It gets the importer and the target, without `crate`.
fn imports_where(folder: &str, is_wrong: impl Fn(&[String], &[String]) -> bool) -> Vec<String> {
    let mut found = Vec::new();
    for source in sources(folder) {
        for (path, line) in source.outline.paths.iter().filter(|(path, _)| path[0] == "crate" && path.len() > 1) {
            if is_wrong(&source.outline.module, &path[1..]) {
                found.push(format!("{}:{line}: {}", source.name, path.join("::")));
            }
        }
    }
    found
}

#[test]
fn the_tables_list_every_folder() {
    for (folder, table, depth) in [("src", "src/lib.rs", 0), ("src/explain", "src/explain/mod.rs", 1)] {
        let modules = sources(folder).filter_map(|source| source.outline.module.get(depth));
        let modules: BTreeSet<_> = modules.filter(|name| !["bin", "guide"].contains(&name.as_str())).collect();
        assert_eq!(modules, rows_in(table).keys().collect());
    }
}

#[test]
fn imports_point_downward() {
    let rows = rows_in("src/lib.rs");
    let points_up = |importer: &[String], target: &[String]| {
        let own_row = importer.first().and_then(|name| rows.get(name));
        own_row.is_some_and(|own_row| rows.get(&target[0]).is_none_or(|row| row < own_row))
    };
    none("imports that do not name a lower row of the table in src/lib.rs", imports_where("src", points_up));
}

#[test]
fn imports_in_explain_point_downward() {
    let rows = rows_in("src/explain/mod.rs");
    let points_up = |importer: &[String], target: &[String]| {
        // `explain/mod.rs` is above all layers.
        let Some(own) = importer.get(1).filter(|_| target[0] == "explain") else { return false };
        !target.get(1).is_some_and(|layer| layer == own || rows.get(layer).is_some_and(|row| *row > rows[own]))
    };
    none("imports that do not name a lower layer in explain/mod.rs", imports_where("src/explain", points_up));
}

#[test]
fn imports_keep_their_limits() {
    for (importers, limited, parts) in LIMITS {
        let is_excess = |importer: &[String], target: &[String]| {
            importers.iter().any(|name| is_below(importer, name))
                && target[0] == *limited
                && !parts.iter().any(|part| is_below(&target[1..], part))
        };
        none("imports beyond the limits", imports_where("src", is_excess));
    }
}

#[test]
fn protocols_do_not_import_each_other() {
    let is_foreign = |importer: &[String], target: &[String]| {
        let ([_, own, ..], [folder, other, ..]) = (importer, target) else { return false };
        let builds_on = |(name, bases): &(&str, &[&str])| name == own && bases.contains(&other.as_str());
        folder == "protocols" && other != own && other != "replica" && !BUILDS_ON.iter().any(builds_on)
    };
    none("imports of another protocol", imports_where("src/protocols", is_foreign));
}
