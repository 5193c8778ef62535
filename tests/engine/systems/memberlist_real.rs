//! memberlist against real Consul, Nomad, Serf and Alertmanager processes. `docs/validation.md` describes the method.

use super::cluster::{System, assert_close, median, on_loopback};
use gossip_workshop::kit::suspicion::MAX_ACCUSERS;

/// Returns the IP bytes that an idle node sends per second.
fn idle_traffic(protocol: &'static str, nodes: u32, knobs: &str) -> f64 {
    median(&System(protocol).setup(nodes, 1, &on_loopback(knobs), &[]), 1, 600, "bytes") / 600.0 / f64::from(nodes)
}

#[test]
#[ignore = "slow"]
fn idle_traffic_is_within_15_percent_of_real_clusters() {
    for line in include_str!("memberlist_traffic.csv").lines().skip(1) {
        let cells: Vec<_> = line.split(',').collect();
        let simulated = idle_traffic(cells[3], cells[1].parse().unwrap(), cells[4]);
        assert_close(line, simulated, cells[2].parse().unwrap(), 0.15);
    }
}

#[test]
fn names_labels_and_encryption_add_to_every_probe() {
    let probe = |knobs| idle_traffic("swim", 5, &format!("anti-entropy=off {knobs}"));
    let extra = ["name-bytes=26", "label-bytes=8", "encryption=on"].map(|knobs| (probe(knobs) - probe("")).round());
    assert_eq!(extra, [2.0 * 14.0, 2.0 * 10.0, 2.0 * 29.0]);
}

#[test]
fn the_tcp_transport_survives_blocked_udp() {
    let false_positives = |transport| {
        let knobs = [("transport", transport), ("tcp-fallback", "off"), ("detector", "plain")];
        median(&System("swim").setup(6, 1, &knobs, &["0s block-udp all"]), 3, 60, "false_verdicts")
    };
    assert!(false_positives("udp") > 0.0);
    assert_eq!(false_positives("tcp"), 0.0);
}

#[test]
#[ignore = "slow"]
fn crashes_are_detected_within_10_percent_of_the_real_time() {
    for (program, protocol, nodes, knobs, real) in [
        ("Consul", "serf", 5, "", 5.73),
        ("Consul", "serf", 6, "suspicion-mult=10", 12.1),
        ("Nomad", "serf", 5, "profile=wan", 40.19),
        ("Alertmanager", "swim", 3, "push-pull-interval=60s", 5.56),
    ] {
        let setup = System(protocol).setup(nodes, 1, &on_loopback(knobs), &["10s kill 1"]);
        assert_close(&format!("{program} {knobs}"), median(&setup, 100, 100, "detect_all"), real, 0.1);
    }
}

#[test]
#[ignore = "slow"]
fn a_large_suspicion_multiplier_still_reaches_its_minimum_timeout() {
    const { assert!(MAX_ACCUSERS < 8, "eight confirmations must exceed what a suspicion stores inline") };
    let setup = System("swim").setup(100, 1, &on_loopback("suspicion-mult=10"), &["1s kill 1"]);
    let detected = median(&setup, 5, 60, "detect_first");
    assert!((21.0..24.0).contains(&detected), "{detected} s for one probe and 10 × log10(100) s of suspicion");
}
