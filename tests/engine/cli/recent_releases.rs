//! Compatibility with the releases since c9f01bf, which wrote the files in their folders of `tests/fixtures/released/`.

use super::Lab;
use super::released::{fixture, missing_fields};

struct Release {
    commit: &'static str,
    runs: &'static [&'static str],
    /// The other files that its commands read.
    inputs: &'static [&'static str],
    /// How many lines of `commands.txt` write JSON.
    json_commands: usize,
}

const RELEASES: [Release; 8] = [
    Release {
        commit: "c9f01bf",
        runs: &[
            "named-graph.gossip",
            "setting-change.gossip",
            "cassandra-failed-join.gossip",
            "redis-failed-join.gossip",
        ],
        inputs: &["friends.csv"],
        json_commands: 5,
    },
    Release {
        commit: "60e7824",
        runs: &["cassandra-decommissioned.gossip", "redis-moved.gossip", "value-returned.gossip"],
        inputs: &["names.csv"],
        json_commands: 4,
    },
    Release {
        commit: "00979b8",
        runs: &[
            "consul-left.gossip",
            "consul-stale-lookup.gossip",
            "counter.gossip",
            "redis-forget.gossip",
            "redis-replaced.gossip",
            "serf-storm.gossip",
        ],
        inputs: &["ring-under-count.txt"],
        json_commands: 5,
    },
    Release {
        commit: "08d9a35",
        runs: &[
            "consul-silent-server.gossip",
            "consul-unknown-member.gossip",
            "counter-lost-write.gossip",
            "dynamo-preset.gossip",
            "early-restart.gossip",
            "merkle-depth-10.gossip",
        ],
        inputs: &[],
        json_commands: 3,
    },
    Release {
        commit: "da06adb",
        runs: &["consul-downtime.gossip", "redis-refused-failover.gossip", "riak-join.gossip"],
        inputs: &["one-test.yaml", "starter.py"],
        json_commands: 5,
    },
    Release {
        commit: "5282aff",
        runs: &["consul-catalog.gossip", "redis-two-takeovers.gossip"],
        inputs: &[],
        json_commands: 4,
    },
    Release {
        commit: "c91aa3e",
        runs: &["heartbeat-unwatched.gossip", "removal.gossip"],
        inputs: &[],
        json_commands: 2,
    },
    Release { commit: "7597f9e", runs: &["kept-failure.gossip", "program.gossip"], inputs: &[], json_commands: 3 },
];

fn lab(release: &Release, name: &str) -> Lab {
    let lab = Lab::new(&format!("{}-{name}", release.commit));
    for file in release.runs.iter().chain(release.inputs) {
        lab.write(file, fixture(release.commit, file));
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
fn json_output_keeps_its_fields() {
    for release in &RELEASES {
        let lab = lab(release, "json");
        let commands = fixture(release.commit, "commands.txt");
        let json_commands: Vec<_> = commands.lines().filter_map(|line| line.split_once(" --json > ")).collect();
        assert_eq!(json_commands.len(), release.json_commands);
        for (command, file) in json_commands {
            let command = command.trim_start_matches("gossip-lab ");
            // The graded program fails its test, so that the report says what is missing.
            let (current, _) = lab.exits(i32::from(command.starts_with("grade")), &format!("{command} --json"));
            let mut missing = missing_fields(&fixture(release.commit, file), &current);
            // Fanout has no experiment to suggest, so another change must show that a suggestion keeps its fields.
            if file == "what-if-overlap.json" {
                let suggesting = lab.text("what-if swim --at '3s kill 4' --change suspicion=false --runs 2 --json");
                let missing_there = missing_fields(&fixture(release.commit, file), &suggesting);
                missing.retain(|field| !field.starts_with(".suggestion.") || missing_there.contains(field));
            }
            assert!(missing.is_empty(), "{file}: {missing:?}");
        }
    }
}

#[test]
fn sweeps_of_measures_print_the_csv_that_the_lab_and_the_command_line_saved() {
    for (release, count) in [(&RELEASES[5], 2), (&RELEASES[6], 1), (&RELEASES[7], 1)] {
        let lab = lab(release, "csv");
        let commands = fixture(release.commit, "commands.txt");
        let csv_commands: Vec<_> = commands.lines().filter_map(|line| line.split_once(" --csv > ")).collect();
        assert_eq!(csv_commands.len(), count);
        for (command, file) in csv_commands {
            let command = command.trim_start_matches("gossip-lab ");
            let (current, saved) = (lab.text(&format!("{command} --csv")), fixture(release.commit, file));
            assert_eq!(current.lines().count(), saved.lines().count(), "{file}");
            // Later columns follow the released ones.
            for (row, released) in current.lines().zip(saved.lines()) {
                assert!(row.starts_with(&format!("{released},")), "{file}: {row}");
            }
        }
    }
}

/// The hash covers the `Debug` output of `Plan`. If a rename changed it, the shards of one sweep that were run with
/// different releases would no longer merge.
#[test]
fn the_sweep_column_keeps_its_hash() {
    let release = &RELEASES[0];
    let lab = lab(release, "sweep");
    let hash_of = |flags: &str| {
        lab.write("each.csv", "");
        lab.text(&format!("sweep --runs 2 --each each.csv --topology friends.csv {flags}"));
        sweep_hash(&lab.read("each.csv"))
    };
    assert_eq!(hash_of(""), sweep_hash(&fixture(release.commit, "each.csv")));
    // From release 0.2.12, one for each variant of `Until`.
    for (flags, hash) in [
        ("--until all", "5da025c591a45e5f"),
        ("--until quiet --cap 90s", "3719c09683df2dc0"),
        ("--until 5s", "1524dbeff4c60da1"),
        ("--protocol heartbeat --at '1s kill 2' --until detected", "be6393e73fcae0fd"),
    ] {
        assert_eq!(hash_of(flags), hash, "{flags}");
    }
}
