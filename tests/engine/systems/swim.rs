//! SWIM as memberlist implements it: its timing formulas, the claims of the SWIM and Lifeguard papers, and behavior
//! that needs several members.
//!
//! Where possible, each test derives its expected range from memberlist's constants, assuming a latency of 0.2 to 1 ms.

#[path = "lifeguard.rs"]
mod lifeguard;
#[path = "swim_paper.rs"]
mod swim_paper;

use crate::sampling::only_rows;
use gossip_workshop::observe::{Flight, Observer};
use gossip_workshop::protocol::{Belief, Means, NodeId, Protocol, Update};
use gossip_workshop::protocols::swim::Swim;
use gossip_workshop::registry::prepare;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::{Duration, Instant};

type Run = Simulation<Swim, Watch>;

/// An observer that records belief changes, messages and deliveries of updates.
#[derive(Clone, Default)]
struct Watch {
    /// Every belief change: time, observer, subject, new belief and source.
    beliefs: Vec<(Instant, NodeId, NodeId, Belief, NodeId)>,
    /// Every message sent: time, sender, receiver and kind.
    sent: Vec<(Instant, NodeId, NodeId, u8)>,
    /// The times at which nodes learned a user broadcast.
    heard: Vec<Instant>,
    largest_datagram: u32,
}

impl Observer for Watch {
    fn new(_: u32, _: Duration) -> Self {
        Self::default()
    }
    fn sent(&mut self, flight: &Flight) -> u32 {
        self.sent.push((flight.sent, flight.from, flight.to, flight.kind));
        if flight.kind < 5 {
            self.largest_datagram = self.largest_datagram.max(flight.bytes);
        }
        0
    }
    fn learned(&mut self, at: Instant, _: NodeId, _: Update, _: u32, _: NodeId, _: Means) {
        self.heard.push(at);
    }
    fn on_status_change(&mut self, at: Instant, node: NodeId, subject: NodeId, belief: Belief, source: NodeId) {
        self.beliefs.push((at, node, subject, belief, source));
    }
}

/// Returns a new cluster with a latency of 0.2 to 1 ms, at time zero.
fn cluster(nodes: u32, seed: u32, knobs: &[(&str, &str)], commands: &[&str]) -> Run {
    let mut setup =
        Setup { protocol: "swim".into(), nodes: nodes.to_string(), seed: seed.to_string(), ..Setup::default() };
    setup.knobs.insert("latency".into(), "0.2ms..1ms".into());
    setup.knobs.extend(knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())));
    setup.commands = commands.iter().map(|command| command.to_string()).collect();
    let (settings, commands) = prepare::<Swim>(&setup).unwrap_or_else(|problems| panic!("{setup:?}: {problems:?}"));
    Run::new(settings, commands).expect("prepared")
}

fn at(seconds: f64) -> Instant {
    Instant::from_micros((seconds * 1e6) as u64)
}

fn run_until(mut run: Run, seconds: f64) -> Run {
    run.advance(at(seconds), u64::MAX);
    run
}

/// Crashes node 1 and runs until `seconds`. Returns the seconds until the first node declared it dead, and until all
/// did.
fn crash(nodes: u32, seed: u32, seconds: f64, knobs: &[(&str, &str)]) -> (f64, Option<f64>) {
    let crash_at = format!("{}ms kill 1", 10_000 + seed % 1_000);
    let run = run_until(cluster(nodes, seed, knobs, &[&crash_at]), seconds);
    let detection = &run.tally().detection;
    assert_eq!(detection.false_positives, 0, "{nodes} nodes, seed {seed}");
    let crash = detection.crashes()[0];
    let first = crash.first.unwrap_or_else(|| panic!("{nodes} nodes, seed {seed}: nobody noticed"));
    (first.seconds(), crash.all.map(Duration::seconds))
}

/// Returns whether all other running members hold `belief` about `subject`.
fn all_believe(run: &Run, subject: u32, belief: Belief) -> bool {
    let subject = NodeId::new(subject);
    let mut others = members(run).filter(|other| *other != subject && run.is_up(*other));
    others.all(|other| run.belief(other, subject) == belief)
}

/// Returns whether every running member considers exactly the running members alive.
fn is_settled(run: &Run) -> bool {
    let knows = |observer, subject| (run.belief(observer, subject) == Belief::Alive) == run.is_up(subject);
    let sees = |observer| members(run).all(|subject| knows(observer, subject));
    members(run).filter(|observer| run.is_up(*observer)).all(sees)
}

fn members(run: &Run) -> impl Iterator<Item = NodeId> + use<> {
    (1..=run.settings().nodes).map(NodeId::new)
}

/// Returns the value of the inspector's fact `label` for a node.
fn fact(run: &Run, node: u32, label: &str) -> String {
    let facts = run.protocol().view(run.node(NodeId::new(node))).facts;
    facts.into_iter().find(|(name, _)| name == label).unwrap_or_else(|| panic!("no fact {label}")).1
}

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len() as f64
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

// Timings that follow from memberlist's constants.

/// The maximum latency in seconds. A ping sent this long before a crash can still go unanswered.
const TRAVEL: f64 = 0.001;

#[test]
#[ignore = "slow"]
fn among_a_hundred_nodes_a_crash_is_detected_nine_seconds_after_the_first_ping() {
    // A failed probe takes 1 s and suspicion at least 4 × log10(100) × 1 s = 8 s. Before that comes the wait for the
    // first ping, which is exponential with a mean of 1 s. 40 runs of a reference model took 9.05 to 12.4 s; by this
    // distribution, one run in 30 takes longer.
    let runs = 120;
    let mut found: Vec<_> = (1..=runs).map(|seed| crash(100, seed, 30.0, &[])).collect();
    found.sort_by(|one, other| one.0.total_cmp(&other.0));
    assert!(found[0].0 >= 9.0 - TRAVEL, "{found:?}");
    let law = |first: f64| 1.0 - (9.0 - first).exp();
    let gap = |(place, (first, _)): (usize, &(f64, _))| (law(*first) - (place as f64 + 0.5) / f64::from(runs)).abs();
    let farthest = found.iter().enumerate().map(gap).fold(0.0, f64::max);
    // A Kolmogorov-Smirnov test at the 1% level.
    assert!(farthest < 1.63 / f64::from(runs).sqrt(), "{farthest}: {found:?}");
    // Enough nodes confirm the suspicion in time, so it lasts only its minimum of 8 s.
    let run = run_until(cluster(100, 1, &[], &["10s kill 1"]), 30.0);
    let first = |belief| run.observer().beliefs.iter().find(|one| one.3 == belief).expect("noticed").0;
    let lasted = first(Belief::Dead).since(first(Belief::Suspect)).seconds();
    assert!((8.0..=8.001).contains(&lasted), "{lasted}");
    // The last node follows about 0.4 s after the first, by its own timeout or by gossip.
    let spreads: Vec<f64> = found.iter().map(|(first, all)| all.expect("all notice") - first).collect();
    assert!((0.25..=0.45).contains(&median(spreads.clone())), "{spreads:?}");
    assert!(spreads.iter().all(|spread| *spread <= 0.6), "{spreads:?}");
}

#[test]
#[ignore = "slow"]
fn small_and_large_clusters_detect_a_crash_in_the_expected_time() {
    // Three nodes: a 1 s probe, then 4 s of suspicion with no confirmations to wait for. The wait for the probe is up
    // to 3 s, if the node is first in one round and last in the next, but usually under 2 s.
    let late = |found: &[f64], than: f64| found.iter().filter(|first| **first > than).count();
    let found: Vec<f64> = (1..=200).map(|seed| crash(3, seed, 20.0, &[]).0).collect();
    assert!(found.iter().all(|first| (5.0 - TRAVEL..=8.01).contains(first)) && late(&found, 7.0) <= 5, "{found:?}");
    // Ten nodes: also 4 s of suspicion, but only once three nodes suspect. About one run in 30 exceeds 8.2 s.
    let found: Vec<f64> = (1..=200).map(|seed| crash(10, seed, 30.0, &[]).0).collect();
    assert!(found.iter().all(|first| *first >= 5.0 - TRAVEL) && late(&found, 8.2) <= 12, "{found:?}");
    assert!((5.45..=5.85).contains(&median(found.clone())), "{found:?}");
    // 1,000 nodes: 12 s of suspicion.
    let found: Vec<f64> = (1..=3).map(|seed| crash(1_000, seed, 40.0, &[]).0).collect();
    assert!(found.iter().all(|first| (13.0..=15.2).contains(first)), "{found:?}");
}

#[test]
#[ignore = "slow"]
fn an_idle_node_sends_a_ping_and_an_ack_per_second_plus_periodic_push_pulls() {
    // A push-pull is two messages. It runs every 30 s with up to 32 nodes, and every 150 s with 300.
    for (nodes, sync, expected) in [
        (3, "off", 2.0),
        (30, "off", 2.0),
        (300, "off", 2.0),
        (30, "on", 2.0 + 2.0 / 30.0),
        (300, "on", 2.0 + 2.0 / 150.0),
    ] {
        let run = run_until(cluster(nodes, 1, &[("anti-entropy", sync)], &[]), 10.0);
        let before = run.tally().sent;
        let run = run_until(run, 160.0);
        let rate = (run.tally().sent - before) as f64 / 150.0 / f64::from(nodes);
        assert!((rate - expected).abs() < 0.02, "{nodes} nodes, push/pull {sync}: {rate}");
        assert!(is_settled(&run) && run.observer().beliefs.is_empty());
    }
}

#[test]
fn each_of_a_hundred_members_sends_a_broadcast_twelve_times() {
    // Each of 100 members sends the broadcast 4 × ⌈log10(101)⌉ = 12 times, in gossip or piggybacked on probes.
    let run = run_until(cluster(100, 1, &[("anti-entropy", "off")], &["5s inject 7"]), 30.0);
    assert_eq!(run.tally().telling, 1_200);
    assert!(run.tally().all_know());
    assert_eq!(run.tally().spreading, 0);
}

#[test]
#[ignore = "slow"]
fn a_broadcast_reaches_all_members_within_a_second() {
    // A reference model takes 0.4 to 0.8 s for 100 nodes and 0.7 to 1.0 s for 1,000, even at 10% loss.
    for (nodes, loss, low, high, seeds) in only_rows(
        &[0, 1],
        [(100, "0", 0.4, 0.8, 10), (100, "10%", 0.4, 0.8, 10), (1_000, "0", 0.7, 1.0, 7), (1_000, "10%", 0.7, 1.0, 7)],
    ) {
        let spread = |seed| {
            let run =
                run_until(cluster(nodes, seed, &[("loss", loss), ("anti-entropy", "off")], &["5s inject 7"]), 10.0);
            let entry = run.tally().updates()[0];
            assert_eq!(entry.heard, u64::from(nodes) - 1, "{nodes} nodes, loss {loss}, seed {seed}");
            entry.last.since(entry.written_at).seconds()
        };
        let spread: Vec<f64> = (1..=seeds).map(spread).collect();
        assert!((low..=high).contains(&median(spread.clone())), "{nodes} nodes, loss {loss}: {spread:?}");
    }
}

#[test]
#[ignore = "slow"]
fn no_datagram_exceeds_the_budget() {
    // The limit is 1,400 bytes, plus 5 of checksum and 28 of UDP and IP headers. Crashes and restarts fill the packets.
    let commands = ["5s kill 20%", "40s restart all"];
    let run = run_until(cluster(200, 1, &[("metadata-bytes", "100")], &commands), 60.0);
    let largest = run.observer().largest_datagram;
    assert!((1_328..=1_433).contains(&largest), "{largest} bytes");
}

#[test]
#[ignore = "slow"]
fn detection_time_follows_the_local_and_wan_profiles() {
    // With ten members, local needs a 1 s probe and 3 × 1 s of suspicion, and wan 5 s and 6 × 5 s. Waiting for
    // confirmations adds to that.
    for (profile, least, typical) in [("local", 4.0, 6.0), ("wan", 35.0, 50.0)] {
        let found: Vec<f64> = (1..=10).map(|seed| crash(10, seed, 300.0, &[("profile", profile)]).0).collect();
        assert!(found.iter().all(|first| *first >= least), "{profile}: {found:?}");
        assert!(median(found.clone()) <= typical, "{profile}: {found:?}");
    }
}

// Pauses, refutation and local health.

#[test]
#[ignore = "slow"]
fn a_node_paused_for_five_seconds_is_suspected_and_refutes() {
    let mut suspected = 0;
    for seed in 1..=10 {
        let run = run_until(cluster(100, seed, &[], &["10s freeze 1", "15s thaw 1"]), 15.0);
        let suspicions = |run: &Run| run.observer().beliefs.iter().filter(|belief| belief.3 == Belief::Suspect).count();
        suspected += usize::from(suspicions(&run) > 0);
        let run = run_until(run, 16.5);
        assert!(all_believe(&run, 1, Belief::Alive), "seed {seed}");
        assert_eq!(run.tally().detection.false_positives, 0, "seed {seed}");
        if suspicions(&run) > 0 {
            assert_ne!(fact(&run, 1, "Incarnation"), "1", "seed {seed}");
        }
    }
    assert!(suspected >= 9, "of 10 freezes, {suspected} were noticed");
}

#[test]
#[ignore = "slow"]
fn a_node_paused_for_twenty_seconds_is_declared_dead_and_recovers() {
    for seed in 1..=5 {
        let run = run_until(cluster(100, seed, &[], &["10s freeze 1", "30s thaw 1"]), 30.0);
        assert!(all_believe(&run, 1, Belief::Dead), "seed {seed}");
        let run = run_until(run, 40.0);
        assert!(all_believe(&run, 1, Belief::Alive), "seed {seed}");
    }
}

#[test]
fn late_nacks_worsen_the_health_score_of_the_prober() {
    // With lan, the two 500 ms timeouts plus the latency exceed the 1 s deadline. With local, two 200 ms timeouts do
    // not.
    for (profile, score) in [("lan", "3"), ("local", "0")] {
        let mut run = cluster(6, 1, &[("profile", profile)], &["10s kill 1"]);
        while run.observer().beliefs.is_empty() {
            assert!(run.run_next(at(60.0)), "nobody suspects");
        }
        let (_, prober, _, belief, source) = run.observer().beliefs[0];
        assert_eq!((belief, source), (Belief::Suspect, NodeId::NOBODY));
        assert_eq!(fact(&run, prober.number(), "Health score"), score, "{profile}");
    }
}

#[test]
fn the_tcp_fallback_prevents_suspicion_when_udp_is_blocked() {
    let run = run_until(cluster(20, 1, &[], &["0s block-udp all"]), 30.0);
    assert!(run.observer().beliefs.is_empty());
    assert!(fact(&run, 1, "Probes acked only over TCP").parse::<u32>().expect("a number") > 10);
    // Without the TCP fallback, suspicions are neither confirmed nor refuted, and expire after the maximum of 6 × 5.2
    // s.
    let run = run_until(cluster(20, 1, &[("tcp-fallback", "off")], &["0s block-udp all"]), 60.0);
    assert!(run.tally().detection.false_positives > 0);
}

#[test]
fn an_overloaded_member_still_answers_pings() {
    // About 15 packets arrive per second, each with ten or more updates, and each packet or update takes 30 ms. The
    // node reads every packet, and handles the deferred updates much later.
    let run = run_until(cluster(100, 1, &[], &["5s slow 1 30ms", "10s kill 51-70"]), 60.0);
    let slow = NodeId::new(1);
    let beliefs = &run.observer().beliefs;
    let verdicts = |is_slow: bool| {
        let dead = beliefs.iter().filter(move |belief| belief.3 == Belief::Dead && (belief.1 == slow) == is_slow);
        median(dead.map(|belief| belief.0.seconds()).collect())
    };
    assert!(run.tally().deepest_inbox > 100, "{} waited at most", run.tally().deepest_inbox);
    assert!(beliefs.iter().all(|belief| belief.2 != slow), "somebody suspects it");
    assert!(is_settled(&run) && verdicts(true) > verdicts(false), "{} {}", verdicts(true), verdicts(false));
}

#[test]
fn clock_jumps_do_not_affect_detection() {
    let found = |commands: &[&str]| {
        let run = run_until(cluster(20, 3, &[], commands), 60.0);
        run.tally().detection.crashes()[0].all
    };
    let plain = found(&["10s kill 1"]);
    assert!(plain.is_some());
    assert_eq!(found(&["10s kill 1", "13s clock 2-20 -1h"]), plain);
    assert_eq!(found(&["10s kill 1", "13s clock 2-20 +1h"]), plain);
}

// Joining, leaving and partitions.

#[test]
fn a_cluster_forms_through_one_member() {
    for seed in 1..=3 {
        // An early joiner has few peers to gossip to, so some members learn of it only at the first push-pull.
        let run = run_until(cluster(60, seed, &[("formed", "off")], &[]), 60.0);
        assert!(is_settled(&run), "seed {seed}");
        assert_eq!(run.tally().detection.false_positives, 0);
    }
}

#[test]
fn restarted_members_rejoin_and_are_marked_alive() {
    for how in ["40s restart 1-5", "12s restart 1-5 empty"] {
        let run = run_until(cluster(40, 2, &[], &["10s kill 1-5", how]), 60.0);
        assert!(is_settled(&run), "{how}");
    }
}

#[test]
fn a_failed_join_is_retried_after_30_seconds() {
    // The node tries three dead addresses in a row, and then waits for Consul's and Serf's `retry_interval`.
    let sent = |seconds| {
        let run = run_until(cluster(5, 1, &[("contacts", "3")], &["10s kill all", "60s restart 5"]), seconds);
        run.tally().sent
    };
    let before = sent(59.0);
    assert_eq!([61.0, 89.0, 91.0].map(|seconds| sent(seconds) - before), [3, 3, 6]);
}

#[test]
fn all_members_learn_of_a_node_that_joins_through_one_contact() {
    let commands = ["5s join 19 via 3", "6s join 20 via 19"];
    let run = run_until(cluster(20, 1, &[("absent", "2")], &commands), 4.9);
    assert_eq!(run.tally().up, 18);
    assert!(all_believe(&run, 19, Belief::Unknown));
    let run = run_until(run, 5.0);
    let knows = |subject| run.belief(NodeId::new(19), NodeId::new(subject)) != Belief::Unknown;
    assert_eq!((1..=20).filter(|subject| knows(*subject)).collect::<Vec<_>>(), [19]);
    // Three seconds suffice, because a node gossips each update to three peers every 0.2 s.
    assert!(is_settled(&run_until(run, 8.0)));
}

#[test]
fn a_leaving_member_is_marked_left_and_a_crashed_one_dead() {
    let run = run_until(cluster(40, 1, &[], &["10s leave 5", "10s kill 6"]), 12.0);
    assert!(all_believe(&run, 5, Belief::Left), "a goodbye is news like any other");
    assert!(!run.is_up(NodeId::new(5)), "all is said after 8 sends to 3 each, every 0.2 s");
    assert!(!all_believe(&run, 6, Belief::Dead), "a crash must be found out");
    let run = run_until(run, 35.0);
    assert!(all_believe(&run, 5, Belief::Left) && all_believe(&run, 6, Belief::Dead));
    let detection = &run.tally().detection;
    assert_eq!((detection.crashes().len(), detection.false_positives), (1, 0), "leaving is no crash");
}

#[test]
fn a_member_that_left_can_rejoin() {
    for back in ["15s restart 5", "15s join 5 via 9", "200s join 5 via 9"] {
        let run = run_until(cluster(20, 1, &[], &["10s leave 5", back]), 220.0);
        assert!(is_settled(&run), "{back}");
    }
}

#[test]
fn a_lone_node_leaves_at_once() {
    let run = run_until(cluster(1, 1, &[], &["10s leave 1"]), 10.3);
    assert_eq!((run.tally().up, run.tally().sent), (0, 0));
}

#[test]
fn one_join_across_the_sides_heals_a_long_partition() {
    let commands = ["10s partition 1-10 | 11-20", "200s heal", "300s join 1 via 11"];
    assert!(is_settled(&run_until(cluster(20, 1, &[], &commands), 310.0)));
}

#[test]
#[ignore = "slow"]
fn a_short_split_heals_and_a_long_one_stays() {
    // Nodes gossip to dead members for 30 s, and erase them at the next probe round. After that, plain memberlist never
    // contacts them again, whereas Serf does.
    let halves = "10s partition 1-10 | 11-20";
    // Healing depends on which updates are still being gossiped. Of 60 runs, 21 healed within 15 s and 50 within 75 s.
    let heals = |seed: &u32| is_settled(&run_until(cluster(20, *seed, &[], &[halves, "25s heal"]), 100.0));
    assert!((1..=20).filter(heals).count() >= 12);
    let run = run_until(cluster(20, 1, &[], &[halves, "200s heal"]), 500.0);
    let knows_only_own_side = |observer: NodeId, subject: NodeId| {
        let apart = (observer.number() <= 10) != (subject.number() <= 10);
        run.belief(observer, subject) == if apart { Belief::Unknown } else { Belief::Alive }
    };
    assert!(members(&run).all(|observer| members(&run).all(|subject| knows_only_own_side(observer, subject))));
}

#[test]
fn a_one_way_cut_between_two_harms_nobody() {
    let run = run_until(cluster(20, 1, &[], &["5s cut 1 > 2"]), 120.0);
    assert_eq!(run.tally().detection.false_positives, 0);
    assert!(is_settled(&run));
}

#[test]
#[ignore = "slow"]
fn every_cluster_converges_after_faults_stop() {
    for seed in 1..=8 {
        let commands = [
            "5s kill 20%",
            "8s set loss 30%",
            "9s freeze 3-6",
            "15s thaw all",
            "16s restart all",
            "20s isolate 2",
            "22s rolling all 3 1s 2s",
            "30s slow 1-4 20ms",
            "45s heal",
            "45s set loss 0",
            "45s slow 1-4 0ms",
            "50s restart all",
        ];
        let run = run_until(cluster(24, seed, &[("duplication", "5%")], &commands), 130.0);
        assert!(is_settled(&run), "seed {seed}: {commands:?}");
    }
}
