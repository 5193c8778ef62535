//! Partitions, cuts, slow networks and restarts in the protocols that use TCP, and what the engine reports of them.

use super::{log, run, run_to};
use crate::sampling::only_rows;
use gossip_workshop::engine::Engine;
use gossip_workshop::engine::trace::Trace;
use gossip_workshop::explain::causes::{Delivery, TraceMessage};
use gossip_workshop::time::Instant;

const CUT_OFF_WRITE: &str = "protocol cassandra; nodes 3; at 1s partition 1 | 2-3; at 1.01s put 1 item tea";

/// Returns the traced messages that are called `name`.
fn traced(run: &dyn Engine, name: &str) -> Vec<TraceMessage> {
    let mut trace = Trace::new(run, Instant::ZERO, &[], 100_000).unwrap();
    while trace.advance(run.now(), 100_000) < 1.0 {}
    let events = trace.events(run, Instant::ZERO).into_iter();
    events.filter(|event| event.name == name).filter_map(|event| event.message).collect()
}

#[test]
fn a_write_waits_out_a_short_partition_and_succeeds() {
    let mut run = run(&format!("{CUT_OFF_WRITE}; at 1.05s heal"), 1.04);
    let waiting = |run: &dyn Engine| {
        let kinds = run.describe().messages;
        let waiting = run.reports().unwrap().frame_updates(run.now()).waiting.into_iter();
        let writes = waiting.filter(|waiting| kinds[usize::from(waiting.kind)].name == "write");
        writes.map(|waiting| (waiting.from.number(), waiting.to.number(), waiting.since)).collect::<Vec<_>>()
    };
    assert_eq!(waiting(&*run), [(1, 2, 1_010_000.0), (1, 3, 1_010_000.0)]);
    assert_eq!(log(&*run, "write from node 1 to node 2 is waiting (partition)"), [1.01]);
    run_to(&mut *run, 5.0);
    assert_eq!((waiting(&*run), log(&*run, "Node 1 replies: Stored").len()), (vec![], 1));
    for write in traced(&*run, "write") {
        let blocked: Vec<_> = write.attempts.iter().map(|attempt| attempt.blocked).collect();
        assert_eq!((write.delivery, blocked), (Delivery::Delivered, vec![true, false]));
    }
}

#[test]
fn a_long_partition_reports_each_message_once_and_then_its_end() {
    let run = run(CUT_OFF_WRITE, 120.0);
    assert_eq!(log(&*run, "timed out"), [3.01]);
    let lines = |end: &str| log(&*run, &format!("write from node 1 to node 2 {end}")).len();
    assert!(lines("is waiting") > 0 && lines("is waiting") == lines("was not delivered (partition)"));
    let gossip = traced(&*run, "syn");
    assert!(gossip.len() > 100 && gossip.iter().all(|message| message.attempts.len() <= 1));
    assert!(traced(&*run, "write").iter().all(|write| write.delivery == Delivery::Cut));
}

#[test]
fn no_connection_opens_across_a_one_way_cut() {
    let run = run("protocol swim; nodes 2; at 0s cut 1 > 2", 4.0);
    assert!(!log(&*run, "tcp-ping from node 2 to node 1 is waiting").is_empty());
    assert_eq!(log(&*run, "tcp-ping from node 2 to node 1 arrived"), [0.0; 0]);
}

#[test]
#[ignore = "slow"]
fn an_agent_that_receives_nothing_stays_failed() {
    let run = run("protocol consul; nodes 5; set latency 0.2ms..1ms; at 20s cut 1-4 > 5", 320.0);
    assert!(!log(&*run, "declares node 5 failed").is_empty());
    assert_eq!(log(&*run, "marks node 5 alive"), [0.0; 0]);
}

#[test]
fn a_reset_is_lost_like_any_packet() {
    let run = run("protocol dynamo; nodes 3; at 1s set loss 100%; at 1.01s put 1 item tea; at 1.1s kill 2", 2.0);
    assert_eq!([2, 3].map(|node| log(&*run, &format!("Node 1 declares node {node}"))), [[1.51], [1.51]]);
}

#[test]
fn a_message_in_flight_does_not_reach_a_restarted_process() {
    let commands = "at 1s put 1 item tea; at 1.1s kill 2; at 1.2s restart 2 empty";
    let run = run(&format!("protocol cassandra; nodes 3; set latency 500ms; {commands}"), 3.0);
    assert_eq!(
        log(&*run, "write from node 1 to node 2"),
        log(&*run, "write from node 1 to node 2 was lost (connection")
    );
    assert_eq!(log(&*run, "write from node 1 to node 2"), [1.5]);
}

#[test]
fn a_new_connection_does_not_wait_for_the_segments_of_an_old_one() {
    let commands = "at 1s set latency 10s; at 4s set latency 10ms; at 4.1s kill 1; at 4.2s restart 1";
    let run = run(&format!("protocol cassandra; nodes 2; {commands}"), 10.0);
    assert!(traced(&*run, "syn").iter().any(|syn| syn.delivery == Delivery::Delivered && syn.due > 4.2e6));
}

#[test]
fn a_push_pull_fails_on_a_network_that_is_slower_than_its_timeout() {
    let cluster = "protocol swim; nodes 2; set tcp-timeout 10s; set probe-interval 60s; set probe-timeout 40s";
    let deliveries = |latency: &str| {
        let run = run(&format!("{cluster}; set latency {latency}"), 60.0);
        traced(&*run, "push-pull").iter().map(|message| message.delivery).collect::<Vec<_>>()
    };
    let slow = deliveries("15s");
    assert!(slow.contains(&Delivery::Closed) && !slow.contains(&Delivery::Delivered), "{slow:?}");
    // Connecting and the exchange each take 8 s, within their timeouts of 10 s.
    let bearable = deliveries("4s");
    assert!(bearable.contains(&Delivery::Delivered) && !bearable.contains(&Delivery::Closed), "{bearable:?}");
}

/// Two round trips must fit into the 500 ms that are left of the probe interval.
#[test]
fn the_tcp_ping_keeps_members_alive_up_to_125_ms() {
    let suspicions = |latency| {
        let text = format!("protocol swim; nodes 4; set latency {latency}ms; at 0s block-udp all");
        run(&text, 20.0).detection().false_suspicions
    };
    assert!(suspicions(124) == 0.0 && suspicions(126) > 0.0);
}

#[test]
fn a_redis_pong_is_lost_with_the_link_that_was_freed() {
    let lost = |latency| {
        let run = run(&format!("protocol redis; nodes 6; set node-timeout 2s; set latency {latency}ms"), 20.0);
        traced(&*run, "pong").iter().filter(|pong| pong.delivery == Delivery::Closed).count()
    };
    assert!(lost(450) == 0 && lost(600) > 0);
}

#[test]
fn a_dropped_message_is_not_resent_across_a_partition() {
    let commands = "at 1s put 1 item tea; at 1.001s drop 1 > 2 write; at 1.002s partition 1,3 | 2; at 2s heal";
    let run = run(&format!("protocol cassandra; nodes 3; set latency 10ms; {commands}"), 5.0);
    let arrivals = log(&*run, "write from node 1 to node 2 arrived");
    assert!(matches!(arrivals[..], [at] if at > 2.0), "{arrivals:?}");
}

#[test]
fn connection_failures_before_a_restart_do_not_affect_the_new_process() {
    let cluster = "protocol dynamo; nodes 2; set n 2; set r 1; set w 2; set latency 10ms";
    for commands in [
        "at 1s put 1 item tea; at 1.001s drop 1 > 2; at 1.002s kill 1; at 1.003s restart 1; at 1.05s put 1 item soup",
        "at 1s kill 2; at 1.05s restart 2; at 1.1s isolate 2; at 1.11s kill 2; at 1.12s restart 2; at 1.13s heal
         at 1.2s put 1 item tea",
    ] {
        let mut run = run(&format!("{cluster}; {commands}"), 1.0);
        run_to(&mut *run, 4.0);
        assert_eq!((log(&*run, "Quorum not reached"), log(&*run, "Node 1 replies").len()), (vec![], 1), "{commands}");
    }
}

#[test]
#[ignore = "slow"]
fn queues_stay_bounded_in_a_long_partition_and_drain_after_it() {
    for name in only_rows(&[1, 3], ["swim", "serf", "consul", "redis", "cassandra", "dynamo", "riak"]) {
        let mut run = run(&format!("protocol {name}; nodes 8; at 5s partition 1-4 | 5-8; at 1800s heal"), 0.0);
        let mut peak = |from: u32, to: u32| {
            let waiting = (from..to).step_by(3).map(|time| {
                run_to(&mut *run, time.into());
                run.status().in_flight as f64
            });
            waiting.fold(0.0, f64::max)
        };
        let (early, late) = (peak(0, 600), peak(600, 1_800));
        assert!(late <= 1.5 * early, "{name}: {early}, then {late}");
        run_to(&mut *run, 1_950.0);
        assert!(run.reports().unwrap().frame_updates(run.now()).waiting.is_empty(), "{name}");
        run.audit().unwrap();
    }
}
