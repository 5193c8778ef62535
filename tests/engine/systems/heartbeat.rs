//! All-to-all heartbeats: their cost, their detection time, and their false positives under packet loss.

use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{Belief, NodeId};
use gossip_workshop::protocols::heartbeat::AllToAllHeartbeats;
use gossip_workshop::registry::prepare;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::{Simulation, scenario};
use gossip_workshop::time::Instant;

fn run(
    nodes: u32,
    seed: u32,
    knobs: &[(&str, &str)],
    commands: &[&str],
    seconds: u64,
) -> Simulation<AllToAllHeartbeats, NoopObserver> {
    let mut setup =
        Setup { protocol: "heartbeat".into(), nodes: nodes.to_string(), seed: seed.to_string(), ..Setup::default() };
    setup.knobs.extend(knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())));
    setup.commands = commands.iter().map(|command| command.to_string()).collect();
    let (settings, commands) = prepare::<AllToAllHeartbeats>(&setup).expect("a run");
    let mut run = Simulation::new(settings, commands).expect("a run");
    run.advance(Instant::from_micros(seconds * 1_000_000), u64::MAX);
    run
}

#[test]
fn every_node_sends_a_heartbeat_to_every_peer_each_second() {
    let run = run(20, 1, &[], &[], 30);
    assert_eq!(run.tally().sent, 30 * 20 * 19);
}

#[test]
fn each_node_detects_a_crash_independently_after_the_timeout() {
    // The last heartbeat was sent up to a second before the crash, and timeouts are checked once a second.
    for seed in 1..=10 {
        let crash = run(20, seed, &[], &["10s kill 1"], 30).tally().detection.crashes()[0];
        let (first, all) = (crash.first.expect("found").seconds(), crash.all.expect("by all").seconds());
        assert!(first >= 4.0 && all <= 6.2 && all - first > 0.3, "seed {seed}: {first} to {all}");
    }
}

#[test]
fn consecutive_lost_heartbeats_cause_false_positives() {
    // A false positive needs five losses in a row. 380 pairs over 115 s give about 74, within four standard deviations.
    let lossy = run(20, 1, &[("loss", "30%")], &[], 120).tally().detection.false_positives;
    let expected = 0.3f64.powi(5) * 0.7 * 380.0 * 115.0;
    assert!((lossy as f64 - expected).abs() < 4.0 * expected.sqrt(), "{lossy} against {expected}");
    assert_eq!(run(20, 1, &[], &[], 120).tally().detection.false_positives, 0);
}

#[test]
fn a_restarted_node_is_marked_alive_again() {
    let run = run(20, 1, &[], &["10s kill 1-3", "30s restart 1-3"], 40);
    for observer in 1..=20 {
        for subject in (1..=20).filter(|subject| *subject != observer) {
            let id = gossip_workshop::protocol::NodeId::new;
            assert_eq!(run.belief(id(observer), id(subject)), gossip_workshop::protocol::Belief::Alive);
        }
    }
}

/// UIUC ECE 428, homework 1, question 1: each process sends heartbeats only to the next.
#[test]
fn on_a_one_way_ring_only_the_successor_detects_a_crash() {
    let ring = "protocol heartbeat; nodes 5; topology lists 1:2 2:3 3:4 4:5 5:1; at 20s kill 3";
    for seed in 1..=10 {
        let setup = scenario::read(&format!("gossip 6; seed {seed}; {ring}")).unwrap();
        let (settings, commands) = prepare::<AllToAllHeartbeats>(&setup).unwrap();
        let mut run = Simulation::<AllToAllHeartbeats, NoopObserver>::new(settings, commands).unwrap();
        run.advance(Instant::from_micros(60_000_000), u64::MAX);
        let detection = &run.tally().detection;
        assert_eq!(detection.false_positives, 0);
        let seconds = detection.crashes()[0].all.expect("its only monitor notices").seconds();
        assert!((4.0..=6.1).contains(&seconds), "seed {seed}: {seconds}");
        let accusers = (1..=5).filter(|node| run.belief(NodeId::new(*node), NodeId::new(3)) == Belief::Dead);
        assert_eq!(Vec::from_iter(accusers), [4]);
    }
}
