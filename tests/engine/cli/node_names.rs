//! The names of an edge list's nodes: in scenarios, and in `--at`.

use super::Lab;
use gossip_workshop::registry::{self, Registry};
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;
use gossip_workshop::topology::edge_list::read;
use serde_json::json;

const SAVED: &str =
    "gossip 8\nprotocol rumor\nnodes 3\nseed 1\ntopology lists 1:2 2:1,3 3:2 names Ann Bob%20Lee Zoë\nat 1s inject 2\n";

/// Returns a CSV edge list that links each name to the next.
fn line_of(names: &[&str]) -> String {
    let fields: Vec<_> = names.iter().map(|name| format!("\"{}\"", name.replace('"', "\"\""))).collect();
    fields.windows(2).fold("source,target\n".into(), |text, pair| text + &pair.join(",") + "\n")
}

#[test]
fn names_are_saved_and_leave_the_digest_alone() {
    let named = scenario::read(SAVED).unwrap();
    assert_eq!(named.topology, read(&line_of(&["Ann", "Bob Lee", "Zoë"])).unwrap().named_topology);
    let plain = Registry::builtin().with_setting(&named, "topology", "lists 1:2 2:1,3 3:2").unwrap();
    let [mut named, mut plain] = [named, plain].map(|setup| registry::BUILTIN.begin(&setup).unwrap());
    assert_eq!(scenario::write(&named.setup()), SAVED);
    for run in [&mut named, &mut plain] {
        run.advance(Instant::from_micros(20_000_000), u64::MAX);
        run.command("add-node").unwrap();
    }
    assert_eq!(named.digest(), plain.digest());
    let grown = scenario::write(&named.setup());
    assert!(grown.starts_with(SAVED), "{grown}");
    registry::BUILTIN.check(&scenario::read(&grown).unwrap()).unwrap();
}

#[test]
#[ignore = "slow"]
fn numeric_ids_and_overlong_names_are_not_kept_as_names() {
    let graph = read("10 20\n20 40").unwrap();
    assert_eq!(graph.named_topology, graph.topology);
    let graph = read(&line_of(&[&"<".repeat(500_000), "Al", &">".repeat(600_000)])).unwrap();
    assert_eq!(graph.named_topology, graph.topology);
    assert!(graph.summary.ends_with("The names are too long to keep."));
}

#[test]
fn special_characters_in_names_are_escaped() {
    let long = "x".repeat(5000);
    let names =
        ["a;at 0s kill 1", "#1", "say \"hi\"", "Lee, A", "\x1b[2J", "\u{202e}x", "=1+1", "5%", "names", "007", &long];
    let encoded = "a%3Bat%200s%20kill%201 %231 say%20%22hi%22 Lee%2C%20A %1B%5B2J %E2%80%AEx %3D1%2B1 5%25 names 007";
    let lab = Lab::new("names-as-text");
    lab.write("graph.csv", line_of(&names));
    for (number, name) in (1..).zip(names) {
        let report = lab.json(&format!("run --topology graph.csv --at '0s inject \"{name}\"'"));
        assert_eq!(report["commands"], json!([format!("0s inject {number}")]));
    }
    let (out, err) = lab.exits(0, "sweep --topology graph.csv --runs 2 --each runs.csv");
    let rows = lab.read("runs.csv");
    assert!(rows.contains(&format!(" names {encoded} {long}")), "{rows}");
    assert!([&out, &err, &rows].iter().all(|text| !text.contains(['\x1b', '\u{202e}'])));
    assert_eq!(lab.text("summarize runs.csv"), out);
}

#[test]
fn the_at_flag_resolves_names_only_where_a_node_is_expected() {
    let lab = Lab::new("names-in-at");
    lab.write("graph.csv", line_of(&["Ann", "Bob Lee", "empty", "loss", "on", "via"]));
    let commands = [
        ("inject Ann", "inject 1"),
        ("inject Bob Lee Ann", "inject 2 Ann"),
        ("inject \"Bob Lee\",on \"Bob Lee\"", "inject 2,5 \"Bob Lee\""),
        ("partition Ann, 3-4 | Bob Lee", "partition 1, 3-4 | 2"),
        ("delay Ann>zone 1 80ms", "delay 1>zone 1 80ms"),
        ("kill on", "kill 5"),
        ("restart empty empty", "restart 3 empty"),
        ("set loss 1%", "set loss 1%"),
        ("anti-entropy on", "anti-entropy on"),
        ("add-node via via", "add-node via 6"),
        ("freeze 7,loss", "freeze 7,4"),
        ("heal", "heal"),
    ];
    let flags: String = commands.iter().map(|(typed, _)| format!(" --at '1s {typed}'")).collect();
    let report = lab.json(&format!("run --topology graph.csv --until 2s{flags}"));
    assert_eq!(report["commands"], json!(commands.map(|(_, numbered)| format!("1s {numbered}"))));
}

#[test]
#[ignore = "slow"]
fn every_task_takes_names_from_an_edge_list_or_a_scenario() {
    let lab = Lab::new("names-in-tasks");
    lab.write("graph.csv", line_of(&["Ann", "Bob Lee", "Zoë"]));
    lab.write("saved.gossip", SAVED);
    for task in ["run", "sweep --runs 2 --set fanout=1,2", "what-if --runs 2 --change topology=ring"] {
        let numbered = lab.text(&format!("{task} -n 3 --topology 'lists 1:2 2:1,3 3:2' --at '0s inject 3'"));
        assert_eq!(lab.text(&format!("{task} --topology graph.csv --at '0s inject Zoë'")), numbered);
    }
    let (_, err) = lab.exits(0, "run saved.gossip -n 5 --at '2s kill Zoë'");
    assert!(err.contains("“2s kill Zoë” runs as “2s kill 3”"), "{err}");
    lab.refuses("run saved.gossip --topology ring --at '2s kill Zoë'", "Usage: “kill NODES”");
}

#[test]
#[ignore = "slow"]
fn ambiguous_unknown_and_invalid_names_are_refused() {
    let lab = Lab::new("names-refused");
    lab.write("graph.csv", line_of(&["Jon", "Jon Snow", "all", "2", "5"]));
    let run = |nodes: &str| format!("run --topology graph.csv --at '0s inject {nodes}'");
    lab.refuses(&run("Jon Snow"), "could mean node 1, “Jon”, or node 2, “Jon Snow”");
    lab.refuses(&run("all"), "“all” is ambiguous, because node 3 is named “all”");
    lab.refuses(&run("2"), "“2” is ambiguous, because node 4 is named “2”");
    lab.refuses(&run("jon"), "no node is named “jon”");
    assert_eq!(lab.json(&run("\"Jon Snow\",\"2\",5"))["commands"], json!(["0s inject 2,4,5"]));
    lab.refuses("run -n 2 --topology 'lists 1:2 2:1 names a;b c'", "Invalid node name");
    for (from, to, cause) in [
        ("inject 2", "inject Ann", "Line 6: Invalid command"),
        ("Zoë", "Zoë Cy", "Line 5: The topology has 4 names, but only 3 nodes"),
        ("%20", "%2", "Line 5: Invalid node name"),
        ("%20", "%+2", "Line 5: Invalid node name"),
        ("%20", "\x1b", "Line 5: Invalid node name"),
        ("%20", "%FF", "Line 5: Invalid node name"),
    ] {
        lab.write("bad.gossip", SAVED.replace(from, to));
        lab.refuses("replay bad.gossip", cause);
    }
}
