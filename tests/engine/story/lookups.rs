//! The results of Consul lookups that fail.

use super::{begin, story};
use gossip_workshop::time::Instant;
use serde_json::Value;

/// Returns the results of the commands after the first, as JSON.
fn replies(script: &str) -> Vec<Value> {
    let mut run = begin(&format!("protocol consul; nodes 6; {script}"));
    run.seek(Instant::from_micros(45_000_000));
    let actions = story(&*run).lines.into_iter().filter(|line| line.action().is_some());
    actions.skip(1).map(|line| serde_json::to_value(line.result).unwrap()).collect()
}

/// Consul returns the failed call's own error, and `ErrNoServers` only without any server (`agent/consul/client.go`).
#[test]
fn a_lookup_that_times_out_names_the_silent_server() {
    let mut failures = replies(&format!("at 1s freeze 3{}", "; at 2s ask 5 1".repeat(8)));
    failures.retain(|reply| reply["lookup"]["server"] == 0);
    assert!(!failures.is_empty());
    for reply in failures {
        assert_eq!(reply["text"], "service 1 in datacenter 1: server 3 did not answer");
        assert_eq!(reply["lookup"]["silent_server"], 3);
    }
}

#[test]
fn lookups_that_fail_together_keep_their_own_results() {
    let replies = replies("at 1s freeze 1-3; at 2s ask 5; at 2s ask 5 3; at 2s ask 5 2");
    assert_eq!(replies.len(), 3);
    for (reply, service) in replies.iter().zip([1, 3, 2]) {
        assert_eq!(reply["lookup"]["service"], service);
        let server = &reply["lookup"]["silent_server"];
        assert_eq!(reply["text"], format!("service {service} in datacenter 1: server {server} did not answer"));
    }
}
