//! Compatibility with release c9f01bf, which wrote the files in `tests/fixtures/released/c9f01bf/`.

use super::Lab;
use super::released::{fixture, missing_fields};

const RELEASE: &str = "c9f01bf";
const RUNS: [&str; 4] =
    ["named-graph.gossip", "setting-change.gossip", "cassandra-failed-join.gossip", "redis-failed-join.gossip"];

fn lab(name: &str) -> Lab {
    let lab = Lab::new(name);
    for file in RUNS.into_iter().chain(["friends.csv"]) {
        lab.write(file, fixture(RELEASE, file));
    }
    lab
}

/// Returns the `sweep` column of the first run in a file that `--each` wrote.
fn sweep_hash(table: &str) -> String {
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let column = reader.headers().unwrap().iter().position(|name| name == "sweep").unwrap();
    reader.records().next().unwrap().unwrap()[column].to_string()
}

#[test]
fn saved_runs_replay_to_their_digest() {
    let lab = lab("c9f01bf-runs");
    for file in RUNS {
        assert!(lab.text(&format!("replay {file}")).contains("matches the saved run"), "{file}");
    }
}

#[test]
fn json_output_keeps_its_fields() {
    let lab = lab("c9f01bf-json");
    let commands = fixture(RELEASE, "commands.txt");
    let json_commands: Vec<_> = commands.lines().filter_map(|line| line.split_once(" --json > ")).collect();
    assert_eq!(json_commands.len(), 5);
    for (command, file) in json_commands {
        let current = lab.json(command.trim_start_matches("gossip-lab "));
        let missing = missing_fields(&fixture(RELEASE, file), &current.to_string());
        assert!(missing.is_empty(), "{file}: {missing:?}");
    }
}

/// The hash covers the `Debug` output of `Plan`. If a rename changed it, the shards of one sweep that were run with
/// different releases would no longer merge.
#[test]
fn the_sweep_column_keeps_its_hash() {
    let lab = lab("c9f01bf-sweep");
    let hash_of = |flags: &str| {
        lab.text(&format!("sweep --runs 2 --each each.csv {flags}"));
        sweep_hash(&lab.read("each.csv"))
    };
    assert_eq!(hash_of("--topology friends.csv"), sweep_hash(&fixture(RELEASE, "each.csv")));
    // From the same release, one for each variant of `Until`.
    for (flags, hash) in [
        ("--until all", "f4387d50f14c45ae"),
        ("--until quiet --cap 90s", "0ae4c981a124beb0"),
        ("--until 5s", "9d36419ea4b76f94"),
        ("--protocol swim --at '1s kill 2' --until detected", "72827815a443d905"),
    ] {
        assert_eq!(hash_of(flags), hash, "{flags}");
    }
}
