//! Runs the workshop's exercise on real nodes, and covers cases that the simulator never meets, such as a busy port.

use crate::cluster::{Cluster, until};
use crate::ports::free_ports;
use serde_json::json;
use std::io::Write;
use std::net::{Ipv4Addr, TcpListener};
use std::process::{Command, Stdio};

/// Flags that make gossip ten times as fast as the default, to keep the tests short.
const QUICK: &[&str] = &["--set", "interval=100ms"];

#[test]
#[ignore = "slow"]
fn update_kill_and_restart() {
    let mut cluster = Cluster::start(4, QUICK);
    let all_have = |cluster: &Cluster, nodes: &[u16], version| {
        until("all have it", || nodes.iter().all(|node| cluster.version(*node, 1) == Some(version)).then_some(()));
    };
    let update = |cluster: &Cluster, version: u64| {
        let answer = cluster.ask(1, "POST", "/update").expect("an answer");
        assert_eq!(answer, json!({ "status": "updated", "new_version": version }));
    };
    update(&cluster, 1);
    all_have(&cluster, &[1, 2, 3, 4], 1);
    cluster.kill(3);
    update(&cluster, 2);
    all_have(&cluster, &[1, 2, 4], 2);
    cluster.restart(3);
    all_have(&cluster, &[3], 2);
    // A restarted writer has lost its counter. Its next write must still be newer than all that it has acknowledged.
    cluster.kill(1);
    cluster.restart(1);
    update(&cluster, 3);
    all_have(&cluster, &[1, 2, 3, 4], 3);
}

#[test]
#[ignore = "slow"]
fn a_plain_json_client_can_gossip() {
    let cluster = Cluster::start(2, QUICK);
    until("node 1 lists node 2", || cluster.version(1, 2));
    let answer = cluster.send(1, "POST", "/gossip", r#"{"5": 7}"#).expect("an answer");
    assert_eq!(answer, json!({ "status": "merged", "current_state": { "1": 0, "2": 0, "5": 7 } }));
    until("node 2 has heard it, too", || (cluster.version(2, 5) == Some(7)).then_some(()));
    let refused = cluster.send(1, "POST", "/gossip", r#"{"1000": 7}"#).expect("an answer");
    assert_eq!(refused["status"], "refused", "there is no room for node 1000");
}

#[test]
#[ignore = "slow"]
fn a_node_that_leaves_is_marked_left_and_can_rejoin() {
    let mut cluster = Cluster::start(3, &["--protocol", "swim", "--set", "gossip-interval=20ms"]);
    let belief = |cluster: &Cluster, node, of: &str| {
        cluster.ask(node, "GET", "/state").map(|state| state["beliefs"][of].clone())
    };
    until("they know each other", || {
        [(1, "3"), (2, "3"), (3, "1")]
            .iter()
            .all(|(node, of)| belief(&cluster, *node, of) == Some(json!("alive")))
            .then_some(())
    });
    assert_eq!(cluster.ask(3, "POST", "/leave"), Some(json!({ "status": "leaving" })));
    until("they know that it left", || {
        [1, 2].iter().all(|node| belief(&cluster, *node, "3") == Some(json!("left"))).then_some(())
    });
    until("its process has ended", || cluster.ask(3, "GET", "/state").is_none().then_some(()));
    cluster.restart(3);
    until("it is back", || {
        [1, 2].iter().all(|node| belief(&cluster, *node, "3") == Some(json!("alive"))).then_some(())
    });
}

#[test]
#[ignore = "slow"]
fn nodes_start_together_or_not_at_all() {
    let first = free_ports(2);
    let _taken = TcpListener::bind((Ipv4Addr::LOCALHOST, first + 1)).expect("a port");
    let mut up = Command::new(env!("CARGO_BIN_EXE_gossip-node"));
    up.args(["up", "2", "--port", &first.to_string()]);
    up.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut up = up.spawn().expect("a process");
    // If node 1 has started anyway, entering its ID kills it, so that the test does not hang.
    let _ = up.stdin.take().expect("its input").write_all(b"1\n");
    let ended = up.wait_with_output().expect("it has ended");
    let complaint = String::from_utf8_lossy(&ended.stderr);
    assert!(complaint.starts_with(&format!("Port {} is taken", first + 1)), "{complaint}");
    assert_eq!((ended.status.code(), ended.stdout.len()), (Some(2), 0));
}
