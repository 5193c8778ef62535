//! A single TCP connection: ordering, timeouts, and delays compared with those measured on Linux.

use super::sender::{Log, MESSAGES, Sender};
use crate::faults::runner;
use crate::sampling::only_rows;
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{NodeId, Protocol};
use gossip_workshop::registry::prepare;
use gossip_workshop::sim::{Simulation, scenario};
use gossip_workshop::time::{Duration, Instant};
use proptest::prelude::*;

/// Runs scenario statements, and returns each node's log.
fn logs<P: Protocol<Node = Log>>(nodes: u32, statements: &str, seconds: u64) -> Vec<Log> {
    let setup = scenario::read(&format!("gossip 6; nodes {nodes}; {statements}")).unwrap();
    let (settings, commands) = prepare::<P>(&setup).unwrap();
    let mut run = Simulation::<P, NoopObserver>::new(settings, commands).unwrap();
    run.advance(Instant::from_micros(seconds * 1_000_000), u64::MAX);
    (1..=nodes).map(|node| run.node(NodeId::new(node)).clone()).collect()
}

fn numbers(log: &Log) -> Vec<u32> {
    log.received.iter().map(|(number, _)| *number).collect()
}

/// Generates a scenario with changing loss, cut links, dropped messages and widely varying latency. All faults end at
/// 140 s.
fn rough_network() -> impl Strategy<Value = String> {
    let fault = prop::sample::select(vec!["drop 1 > 2", "drop 1 > 2", "cut 1 > 2", "cut 2 > 1", "heal", "set loss 0"]);
    let command =
        prop_oneof![2 => fault.prop_map(String::from), 1 => (0..=100).prop_map(|it| format!("set loss {it}%"))];
    let change = (1..130_000_u32, command).prop_map(|(at, command)| format!("at {at}ms {command}"));
    let latency = prop::sample::select(vec!["0ms", "1ms", "10ms..3s", "exp(700ms)"]);
    (any::<u32>(), latency, prop::collection::vec(change, 0..12)).prop_map(|(seed, latency, changes)| {
        let calm = "at 140s set loss 0; at 140s heal";
        format!("seed {seed}; set latency {latency}; set duplication 20%; {calm}; {}", changes.join("; "))
    })
}

#[test]
#[ignore = "slow"]
fn without_a_deadline_every_message_arrives_once_and_in_order() {
    let outcome = runner(1, 200).run(&rough_network(), |statements| {
        for log in logs::<Sender<4000, 0>>(3, &statements, 2_000) {
            prop_assert_eq!(numbers(&log), Vec::from_iter(0..MESSAGES));
        }
        Ok(())
    });
    outcome.unwrap();
}

#[test]
#[ignore = "slow"]
fn with_a_deadline_messages_arrive_in_order_and_only_a_timeout_loses_any() {
    let outcome = runner(2, 200).run(&rough_network(), |statements| {
        let logs = logs::<Sender<4000, 5>>(2, &statements, 2_000);
        for (sender, receiver) in [(&logs[0], &logs[1]), (&logs[1], &logs[0])] {
            prop_assert!(numbers(receiver).is_sorted_by(|a, b| a < b), "{:?}", numbers(receiver));
            prop_assert!(sender.timeouts > 0 || receiver.received.len() == MESSAGES as usize);
        }
        Ok(())
    });
    outcome.unwrap();
}

#[test]
fn a_connection_times_out_under_total_loss_and_reopens_afterward() {
    let logs = logs::<Sender<700, 5>>(2, "seed 1; at 10500ms set loss 100%; at 60500ms set loss 0", 200);
    let received = numbers(&logs[1]);
    assert!(logs[0].timeouts >= 8, "{}", logs[0].timeouts);
    assert!(received.contains(&9) && !received.iter().any(|number| (10..54).contains(number)), "{received:?}");
    assert!(received.ends_with(&Vec::from_iter(61..MESSAGES)));
}

#[test]
fn a_connection_times_out_on_a_slow_network_without_loss() {
    let timeouts = |delays: &str| logs::<Sender<700, 5>>(2, &format!("seed 1; {delays}"), 30)[0].timeouts;
    assert_eq!(timeouts("set latency 2400ms"), 0);
    assert!(timeouts("set latency 2600ms") > 0 && timeouts("at 0s delay 2 > 1 6s") > 0);
}

#[test]
fn a_new_process_needs_a_round_trip_to_connect_and_to_be_reached() {
    let logs = logs::<Sender<700, 5>>(2, "seed 1; set latency 100ms; at 500ms kill 2; at 700ms restart 2", 3);
    for log in logs {
        assert_eq!(Vec::from_iter(log.received[..2].iter().map(|(_, delay)| delay.micros())), [300_000, 100_000]);
    }
}

#[test]
fn a_sender_that_missed_a_crash_loses_its_next_message_to_a_reset() {
    let commands = "at 1200ms partition 1 | 2; at 1300ms kill 2; at 1400ms restart 2; at 1500ms heal";
    assert_eq!(numbers(&logs::<Sender<700, 5>>(2, &format!("seed 1; {commands}"), 5)[1]), [0, 2, 3]);
}

#[test]
fn the_wait_for_a_resend_doubles() {
    let delay = |outage_ms: u32| {
        let statements = format!("seed 1; set latency 1ms; set loss 100%; at {}ms set loss 0", 1_000 + outage_ms);
        logs::<Sender<700, 0>>(2, &statements, 60)[1].received[0].1.micros() / 1_000
    };
    // The retransmission timeout is 200 ms plus the 2 ms round trip. The first resend is a loss probe, which does not
    // double it.
    assert_eq!([100, 300, 500, 900, 1_700].map(delay), [203, 405, 809, 1_617, 3_233]);
}

/// Returns the percentage of messages that do not arrive within a second.
fn late_percentage<const BYTES: u32>(loss: u32) -> f64 {
    let logs = logs::<Sender<BYTES, 0>>(300, &format!("seed 1; set latency 0.1ms; set loss {loss}%"), 150);
    let on_time = logs.iter().flat_map(|log| &log.received).filter(|(_, delay)| *delay <= Duration::from_secs(1));
    100.0 - 100.0 * on_time.count() as f64 / f64::from(300 * MESSAGES)
}

/// The method is in `docs/validation.md`. `--nocapture` shows the figures.
#[test]
#[ignore = "slow"]
fn messages_are_as_late_as_on_linux_within_five_points_of_loss() {
    let small = (700, late_percentage::<700> as fn(u32) -> f64, [0.09, 3.5, 34.1, 81.1, 95.0]);
    let large = (2300, late_percentage::<2300> as fn(u32) -> f64, [0.2, 17.8, 82.5, 95.5, 98.3]);
    for (bytes, model, measured) in only_rows(&[1], [small, large]) {
        let curve: Vec<_> = (1..=11).map(|step| model(5 * step)).collect();
        for (near, real) in curve.windows(3).step_by(2).zip(measured) {
            println!("{bytes} bytes: real {real}, simulated {near:.2?}");
            assert!((near[0]..=near[2]).contains(&real), "{bytes} bytes: real {real}, simulated {near:.2?}");
        }
    }
}
