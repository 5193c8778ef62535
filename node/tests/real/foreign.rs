//! Python and Node.js programs as clients and neighbors.

use crate::cluster::{Cluster, until};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader};
use std::process::Command;

fn joins_the_cluster(program: &str, script: &str, protocol: &str) {
    let mut cluster = Cluster::stopped(3, &["--protocol", protocol, "--set", "interval=50ms"]);
    let start = |cluster: &mut Cluster, node: u16| {
        let mut command = Command::new(program);
        command.arg(format!("{}/tests/foreign/{script}", env!("CARGO_MANIFEST_DIR"))).env("no_proxy", "*");
        command.args([node, cluster.port(node), cluster.port(1)].map(|number| number.to_string()));
        cluster.spawn(node, &mut command);
    };
    let all_have = |cluster: &Cluster, states: Value| {
        let has = |node| cluster.ask(node, "GET", "/").is_some_and(|state| state["states"] == states);
        until(&format!("every node has {states}"), || (1..=3).all(has).then_some(()));
    };
    start(&mut cluster, 2);
    start(&mut cluster, 3);
    cluster.restart(1);
    all_have(&cluster, json!({ "1": 0, "2": 0, "3": 0 }));

    let lines = BufReader::new(cluster.open(1, "GET", "/events", "").unwrap()).lines().map(Result::unwrap);
    let mut events = lines.take(5_000).filter_map(|line| Some(line.strip_prefix("data: ")?.to_string()));
    let hello: Value = serde_json::from_str(&events.next().unwrap()).unwrap();
    assert_eq!([&hello["foreign"]["2"]["up"], &hello["foreign"]["3"]["up"]], [true, true]);
    cluster.ask(1, "POST", "/update").unwrap();
    cluster.ask(3, "POST", "/update").unwrap();
    all_have(&cluster, json!({ "1": 1, "2": 0, "3": 1 }));

    let mut await_liveness = |up: bool| {
        let lines = events.by_ref().inspect(|line| assert!(!line.contains(" hears "), "guessed a sender: {line}"));
        let mut changes = lines.filter_map(|line| serde_json::from_str::<Value>(&line).ok());
        assert!(changes.any(|change| change["node"] == 2 && change["up"] == up));
    };
    cluster.kill(2);
    await_liveness(false);
    start(&mut cluster, 2);
    await_liveness(true);

    cluster.kill(1);
    cluster.restart(1);
    assert_eq!(cluster.ask(1, "POST", "/update").unwrap()["new_version"], 2);
}

#[test]
#[ignore = "needs python3"]
fn python_nodes_join() {
    joins_the_cluster("python3", "neighbor.py", "rumor");
}

#[test]
#[ignore = "needs python3"]
fn python_nodes_gossip_with_a_program() {
    joins_the_cluster("python3", "neighbor.py", "program");
}

#[test]
#[ignore = "needs node"]
fn node_js_nodes_join() {
    joins_the_cluster("node", "neighbor.mjs", "rumor");
}

#[test]
#[ignore = "slow"]
fn a_program_with_another_message_format_refuses_gossip_and_keeps_running() {
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/tagged.py");
    std::fs::write(file, "known = {}\ndef on_message(sender, m):\n    known.update(m)\n    m['kind']\n").unwrap();
    let cluster = Cluster::start(1, &["--program", file]);
    let reply = cluster.send(1, "POST", "/gossip", r#"{"5":1}"#).unwrap();
    assert!(reply["detail"].as_str().unwrap().contains("line 4: KeyError"), "{reply}");
    assert_eq!(cluster.ask(1, "GET", "/").unwrap()["states"], json!({ "1": 0 }));
}

#[test]
#[ignore = "slow"]
fn invalid_gossip_is_refused_whole() {
    let cluster = Cluster::start(1, &[]);
    for (entry, cause) in [
        (r#""node5":1"#, "“node5” is not a node ID"),
        (r#""0":1"#, "“0” is not a node ID"),
        (r#""65":1"#, "--nodes"),
        (r#""5":2000000000"#, "Version 2000000000"),
        (r#""5":-1"#, "Expected a JSON object"),
    ] {
        let reply = cluster.send(1, "POST", "/gossip", &format!("{{\"2\":1,{entry}}}")).unwrap();
        assert!(reply["status"] == "refused" && reply["detail"].as_str().unwrap().contains(cause), "{reply}");
    }
    assert_eq!(cluster.ask(1, "GET", "/").unwrap()["states"], json!({ "1": 0 }));
}

#[test]
#[ignore = "slow"]
fn serf_merges_gossip_after_its_event_buffer_wraps_around() {
    let cluster = Cluster::start(1, &["--protocol", "serf"]);
    for _ in 0..600 {
        cluster.ask(1, "POST", "/update").unwrap();
    }
    let reply = cluster.send(1, "POST", "/gossip", r#"{"5":1}"#).unwrap();
    assert_eq!(reply["current_state"], json!({ "1": 600, "5": 1 }));
}
