//! Gossiped heartbeats: their cost, their detection time, and their false positives.

use crate::laws;
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{Belief, NodeId};
use gossip_workshop::protocols::heartbeats::GossipedHeartbeats;
use gossip_workshop::registry::prepare;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::Instant;

const NODES: u32 = 20;

fn begin(seed: u32, knobs: &[(&str, &str)], commands: &[&str]) -> Simulation<GossipedHeartbeats, NoopObserver> {
    let mut setup =
        Setup { protocol: "heartbeats".into(), nodes: NODES.to_string(), seed: seed.to_string(), ..Setup::default() };
    setup.knobs.extend(knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())));
    setup.commands = commands.iter().map(|command| command.to_string()).collect();
    let (settings, commands) = prepare::<GossipedHeartbeats>(&setup).expect("a run");
    Simulation::new(settings, commands).expect("a run")
}

fn second(second: u64) -> Instant {
    Instant::from_micros(second * 1_000_000)
}

fn run(
    seed: u32,
    knobs: &[(&str, &str)],
    commands: &[&str],
    seconds: u64,
) -> Simulation<GossipedHeartbeats, NoopObserver> {
    let mut run = begin(seed, knobs, commands);
    run.advance(second(seconds), u64::MAX);
    run
}

#[test]
fn each_node_sends_one_list_per_second_with_eight_bytes_per_member() {
    let run = run(1, &[], &[], 100);
    assert_eq!(run.tally().sent, 100 * u64::from(NODES));
    // Lists are shorter in the first seconds, because they omit members whose heartbeat has not arrived yet.
    let full = 100 * u64::from(NODES) * u64::from(8 * NODES + 28);
    let bytes = run.tally().bytes;
    assert!(bytes < full && bytes as f64 > 0.95 * full as f64, "{bytes} of {full}");
}

#[test]
fn a_crashed_node_is_detected_after_one_timeout_and_removed_after_two() {
    for seed in 1..=10 {
        let run = run(seed, &[], &["30s kill 1"], 110);
        let crash = run.tally().detection.crashes()[0];
        let (first, all) = (crash.first.expect("found").seconds(), crash.all.expect("by all").seconds());
        // The last heartbeat was sent up to a second before the crash, and must reach all nodes within one timeout.
        assert!(first > 24.0 && all < 25.0 + 25.0 && all - first > 1.0, "seed {seed}: {first} to {all}");
        assert_eq!(run.tally().detection.false_positives, 0);
        let forgotten = |observer| run.belief(NodeId::new(observer), NodeId::new(1)) == Belief::Unknown;
        assert!((2..=NODES).all(forgotten), "seed {seed}: somebody remembers");
    }
}

/// The paper bounds the probability that a heartbeat has not reached every member after a given number of rounds. Its
/// model activates members one at a time in random order, as Poisson clocks do. The timeout adds one interval, because
/// a heartbeat can be that old when it is first sent.
#[test]
#[ignore = "slow"]
fn false_positives_stay_within_the_bound_of_van_renesse_1998() {
    let members = laws::Heartbeats { members: NODES, failed: 0, loss: 0.0 };
    for mistake in [0.3, 0.03] {
        let rounds = members.rounds(mistake, 10_000).expect("enough rounds");
        let timeout = format!("{}ms", 1_000 + 1_000 * rounds / NODES);
        let (mut wrong, mut looks) = (0, 0);
        for seed in 1..=20 {
            let mut run = begin(seed, &[("clock", "poisson"), ("timeout", &timeout)], &[]);
            for look in 1..=50 {
                run.advance(second(20 + 20 * look), u64::MAX);
                let all = || (1..=NODES).map(NodeId::new);
                let errs = |observer| all().any(|subject| run.belief(observer, subject) != Belief::Alive);
                wrong += u32::from(all().any(errs));
                looks += 1;
            }
        }
        let (share, limit) = (f64::from(wrong) / f64::from(looks), mistake);
        let error = (limit * (1.0 - limit) / f64::from(looks)).sqrt();
        assert!(share < limit + 4.0 * error && share > 0.0, "{timeout}: {share} of {limit}");
    }
}

/// Gossiped heartbeats arrive over paths of varying length, so their intervals have a longer tail than a normal
/// distribution. Cassandra uses an exponential distribution for that reason.
#[test]
#[ignore = "slow"]
fn a_normal_phi_detector_is_faster_but_has_many_false_positives() {
    let watch = |detector| {
        let runs = (1..=10).map(|seed| run(seed, &[("detector", detector)], &["300s kill 1"], 360));
        let each = runs.map(|run| {
            let found = run.tally().detection.crashes()[0].median.expect("by half").seconds();
            (found / 10.0, run.tally().detection.false_positives)
        });
        each.fold((0.0, 0), |(found, wrong), each| (found + each.0, wrong + each.1))
    };
    let [timeout, normal, exponential] = ["timeout", "normal", "exponential"].map(watch);
    assert!(normal.0 < timeout.0 / 1.5, "{normal:?} and {timeout:?}");
    assert!(
        timeout.1 == 0 && normal.1 > 100 && exponential.1 < normal.1 / 100,
        "{timeout:?} {normal:?} {exponential:?}"
    );
}

#[test]
fn a_node_that_lost_its_heartbeat_counter_stays_dead_until_it_is_removed() {
    let commands = ["100s kill 1-2", "103s restart 1", "103s restart 2 empty"];
    let mut run = begin(1, &[], &commands);
    let taken_for =
        |run: &Simulation<GossipedHeartbeats, NoopObserver>, subject| run.belief(NodeId::new(7), NodeId::new(subject));
    run.advance(second(140), u64::MAX);
    assert_eq!([1, 2].map(|subject| taken_for(&run, subject)), [Belief::Alive, Belief::Dead]);
    run.advance(second(180), u64::MAX);
    assert_eq!([1, 2].map(|subject| taken_for(&run, subject)), [Belief::Alive; 2]);
}

/// Section 2 of the paper: a member that is deleted too soon is reinstalled by gossip from those that still list it.
#[test]
#[ignore = "slow"]
fn without_a_cleanup_delay_gossip_revives_a_dead_node() {
    for seed in 1..=5 {
        let revivals = |cleanup| {
            let mut run = run(seed, &[("cleanup", cleanup)], &["30s kill 1"], 30);
            let (mut was_alive, mut revivals) = ([true; NODES as usize], 0);
            for time in 31..200 {
                run.advance(second(time), u64::MAX);
                for (observer, was_alive) in (1..).map(NodeId::new).zip(&mut was_alive) {
                    let is_alive = run.belief(observer, NodeId::new(1)) == Belief::Alive;
                    revivals += u32::from(is_alive && !*was_alive);
                    *was_alive = is_alive;
                }
            }
            revivals
        };
        assert!(revivals("0") > 0, "seed {seed}");
        assert_eq!(revivals("1"), 0, "seed {seed}");
    }
}
