//! The state cards of a counter and of a heartbeat table.

use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;
use serde_json::{Value, json};

/// Returns node 3's card after `seconds`, as JSON.
fn card(seconds: u64, statements: &str) -> Value {
    let mut run =
        registry::BUILTIN.begin(&scenario::read(&format!("gossip 7; nodes 4; {statements}")).unwrap()).unwrap();
    run.seek(Instant::from_micros(seconds * 1_000_000));
    let query = serde_json::from_value(json!({ "nodes": [3] })).unwrap();
    json!(run.reports().unwrap().cards(&query).unwrap()[0])
}

#[test]
fn a_counter_has_two_counts_per_writer() {
    let card = card(10, "protocol anti-entropy; set merge counter; at 0s inject 1; at 0s remove 1; at 0s remove 2");
    let rows = card["rows"].as_array().unwrap().iter().filter(|row| row["id"] == "update");
    let counts = Vec::from_iter(rows.map(|row| [&row["label"], &row["items"][0]["text"], &row["items"][1]["text"]]));
    assert_eq!(json!(counts), json!([["node 1", "+1", "-1"], ["node 2", "+0", "-1"]]));
}

#[test]
fn only_the_heartbeat_of_a_dead_node_keeps_aging() {
    for protocol in ["heartbeats", "heartbeat", "cassandra"] {
        let scenario = format!("protocol {protocol}; at 3s kill 4");
        let age = |seconds, member: u32| {
            let card = card(seconds, &scenario);
            card["heartbeat_ages"].as_array()?.iter().find(|pair| pair[0] == member)?[1].as_f64()
        };
        assert_eq!(age(9, 4).expect(protocol) - age(8, 4).unwrap(), 1e6, "{protocol}");
        assert!(age(9, 1).unwrap() < age(9, 4).unwrap(), "{protocol}");
        assert_eq!(age(9, 3), None, "{protocol}");
    }
}
