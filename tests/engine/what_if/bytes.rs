//! Bytes are measured beside messages, and claimed only where they tell something else.

use super::{answer, comparison, medians};
use serde_json::Value;

fn growth(answer: &Value, measure: &str) -> f64 {
    let [before, after] = medians(answer, measure);
    after / before
}

/// Each node sends one message a second, which has 8 bytes for each member, and headers.
#[test]
fn gossiped_heartbeats_send_as_many_messages_per_node_in_a_larger_cluster_but_longer_ones() {
    let answer = answer("--protocol heartbeats -n 6 --change nodes=60 --runs 8");
    assert!((0.9..1.2).contains(&growth(&answer, "messages-per-node")));
    assert!((5.0..10.0).contains(&growth(&answer, "bytes-per-node")));
    let bytes = comparison(&answer, "bytes-per-node");
    assert_eq!((&bytes["follows_from"], &bytes["effect"]), (&Value::Null, &Value::Null));
}

/// An all-to-all heartbeat has the same size in every cluster.
#[test]
fn the_bytes_of_equal_messages_only_follow_from_their_number() {
    let answer = answer("--protocol heartbeat -n 4 --change nodes=12 --runs 8");
    for measure in ["bytes", "bytes-per-node"] {
        assert_eq!(comparison(&answer, measure)["follows_from"], "messages", "{measure}");
    }
}

#[test]
fn fewer_but_larger_messages_are_a_gain_and_a_cost() {
    for (old, new) in [("heartbeat", "redis"), ("swim", "cassandra")] {
        let answer = answer(&format!("--protocol {old} -n 6 --change protocol={new} --runs 8"));
        let effects = ["messages", "bytes"].map(|measure| comparison(&answer, measure)["effect"].clone());
        assert_eq!(effects, ["gain", "cost"], "{old} to {new}");
    }
}
