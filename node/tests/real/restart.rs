//! A writer restarts while its only neighbor is suspended, and keeps every write that it acknowledges.

use crate::cluster::{Cluster, until};

/// The protocols to test. Push-sum is omitted because it has no version per writer.
#[cfg(unix)]
const PROTOCOLS: [&str; 8] = ["rumor", "anti-entropy", "mail", "central", "heartbeat", "swim", "serf", "program"];

fn write(cluster: &Cluster, writer: u16) -> u64 {
    cluster.ask(writer, "POST", "/update").unwrap()["new_version"].as_u64().unwrap()
}

/// Suspending a process needs Unix signals.
#[cfg(unix)]
fn check(protocol: &str, writer: u16, before: u64, after: u64) {
    let interval = if matches!(protocol, "swim" | "serf") { "gossip-interval=20ms" } else { "interval=100ms" };
    let mut cluster = Cluster::start(2, &["--protocol", protocol, "--set", interval]);
    let neighbor = 3 - writer;
    let both_have = |cluster: &Cluster, version| {
        let what = format!("{protocol}, {before} + {after} writes: both nodes have {writer}:{version}");
        until(&what, || [1, 2].iter().all(|node| cluster.version(*node, writer) == Some(version)).then_some(()));
    };
    // Wait until the neighbor's protocol is running: a write returns only then.
    write(&cluster, neighbor);
    for version in 1..=before {
        assert_eq!(write(&cluster, writer), version, "{protocol}");
    }
    both_have(&cluster, before);
    cluster.kill(writer);
    cluster.signal(neighbor, "STOP");
    cluster.restart(writer);
    for _ in 0..after {
        write(&cluster, writer);
    }
    // Let the first poll time out.
    std::thread::sleep(std::time::Duration::from_millis(1_200));
    cluster.signal(neighbor, "CONT");
    if after > 0 {
        both_have(&cluster, before + after);
    }
    write(&cluster, writer);
    both_have(&cluster, before + after + 1);
}

#[cfg(unix)]
#[test]
#[ignore = "slow"]
fn new_writes_follow_the_old_ones_under_every_protocol() {
    std::thread::scope(|scope| {
        for protocol in PROTOCOLS {
            for (writer, before, after) in [(1, 3, 1), (2, 1, 1), (1, 2, 3), (2, 3, 0)] {
                scope.spawn(move || check(protocol, writer, before, after));
            }
        }
    });
}

#[cfg(unix)]
#[test]
#[ignore = "slow"]
fn serf_keeps_a_write_whose_lamport_time_is_older_than_the_event_buffer() {
    check("serf", 1, 600, 1);
}

#[test]
#[ignore = "slow"]
fn a_late_neighbor_that_has_only_new_writes_causes_no_renumbering() {
    let mut cluster = Cluster::start(2, &["--set", "interval=20ms"]);
    cluster.kill(2);
    cluster.kill(1);
    cluster.restart(1);
    assert_eq!(write(&cluster, 1), 1);
    cluster.restart(2);
    until("node 2 has the write", || (cluster.version(2, 1) == Some(1)).then_some(()));
    until("node 1 has polled node 2", || cluster.version(1, 2));
    assert_eq!(write(&cluster, 1), 2);
}
