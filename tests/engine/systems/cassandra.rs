//! Checks Cassandra's gossip and failure detection against the behavior that follows from its source code.
//!
//! A peer is convicted once its silence exceeds threshold × ln 10 mean heartbeat intervals
//! (`gms/FailureDetector.java`). Nodes check this once a second.

use super::cluster;
use crate::sampling::{every_nth, only_rows};
use gossip_workshop::engine::Engine;
use gossip_workshop::lab::Plan;
use gossip_workshop::lab::metrics::METRICS;
use gossip_workshop::protocol::{Belief, NodeId};
use gossip_workshop::registry;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::query::Until;
use gossip_workshop::time::Instant;

fn setup(nodes: u32, seed: u32, knobs: &[(&str, &str)], commands: &[&str]) -> Setup {
    let mut setup =
        Setup { protocol: "cassandra".into(), nodes: nodes.to_string(), seed: seed.to_string(), ..Setup::default() };
    // The latency within one datacenter.
    let near = [("latency", "0.2ms..1ms")];
    setup.knobs = near.iter().chain(knobs).map(|(name, value)| (name.to_string(), value.to_string())).collect();
    setup.commands = commands.iter().map(|command| command.to_string()).collect();
    setup
}

fn seconds(seconds: f64) -> Instant {
    Instant::from_micros((seconds * 1e6) as u64)
}

/// Returns the sorted values of each named metric over `runs` runs, skipping runs in which the metric has no value.
fn measure<const N: usize>(setup: &Setup, runs: u32, until: f64, names: [&str; N]) -> [Vec<f64>; N] {
    let places = names.map(|name| METRICS.iter().position(|metric| metric.name == name).expect(name));
    let mut measured = names.map(|_| Vec::new());
    let plan = Plan { until: Some(Until::Time(seconds(until))), ..Plan::default() };
    registry::BUILTIN
        .trials(setup, plan, &mut (1..=runs), &mut |_, outcome| {
            measured.iter_mut().zip(places).for_each(|(values, place)| values.extend(outcome.values[place]));
        })
        .unwrap_or_else(|problems| panic!("{problems:?}"));
    measured.iter_mut().for_each(|values| values.sort_by(f64::total_cmp));
    measured
}

fn begin(setup: &Setup) -> Box<dyn Engine> {
    registry::BUILTIN.begin(setup).unwrap_or_else(|problems| panic!("{problems:?}"))
}

/// Returns the status of `subject` in the view of `observer`.
fn belief(run: &dyn Engine, observer: u32, subject: u32) -> Belief {
    let all = [Belief::Unknown, Belief::Alive, Belief::Suspect, Belief::Dead, Belief::Left];
    all[usize::from(run.beliefs(&[observer], &[subject])[0])]
}

/// Returns whether all other nodes see `subject` with the status `expected`.
fn all_believe(run: &dyn Engine, nodes: u32, subject: u32, expected: Belief) -> bool {
    (1..=nodes).filter(|observer| *observer != subject).all(|observer| belief(run, observer, subject) == expected)
}

fn fact(run: &dyn Engine, node: u32, name: &str) -> String {
    let facts = run.inspect(NodeId::new(node)).expect("a node").facts;
    facts.into_iter().find(|(label, _)| label == name).expect(name).1
}

/// Returns the seconds since `observer` last got a heartbeat of `subject`, as `getendpoints` reports them.
fn silence(run: &mut dyn Engine, observer: u32, subject: u32) -> f64 {
    run.command(&format!("getendpoints {observer}")).expect("a question");
    run.advance(run.now(), u64::MAX);
    let answer = run.log(0, usize::MAX).last().expect("an answer").text.clone();
    let said = answer.split(&format!(" {subject} (up, last heartbeat ")).nth(1).expect(&answer);
    let said = said.split(" ago").next().expect(&answer);
    gossip_workshop::time::parse_duration(said).expect(said).seconds()
}

/// With three nodes, heartbeats arrive once a second. Conviction takes 18.42 intervals at threshold 8 and 27.63 at 12,
/// plus up to a second until the next check.
#[test]
#[ignore = "slow"]
fn a_node_is_marked_down_when_phi_exceeds_the_threshold() {
    for (threshold, least) in [("8", 18.42), ("12", 27.63)] {
        for seed in every_nth(10, 1..=10) {
            let setup = setup(3, seed, &[("phi-convict-threshold", threshold)], &["600.4s kill 3"]);
            let mut run = begin(&setup);
            // By 612 s, node 3's last heartbeat has reached both peers.
            run.advance(seconds(612.0), u64::MAX);
            let heard = [1, 2].map(|observer| 612.0 - silence(&mut *run, observer, 3));
            for (observer, heard) in [1, 2].into_iter().zip(heard) {
                let after = |seconds_after: f64| {
                    let mut run = begin(&setup);
                    run.advance(seconds(heard + seconds_after), u64::MAX);
                    belief(&*run, observer, 3)
                };
                // The mean of 1,000 intervals varies by about 1%.
                let looks = [0.985 * least, 1.015 * least + 1.0].map(after);
                assert_eq!(looks, [Belief::Alive, Belief::Dead], "{threshold}, seed {seed}, {observer}, {heard}");
            }
        }
    }
}

/// In larger clusters, heartbeats arrive indirectly, and intervals above 2 s are ignored. The expected medians come
/// from an independent model of the source. That model counts intervals of two rounds, so this test raises the limit.
#[test]
#[ignore = "slow"]
fn detection_takes_longer_in_larger_clusters() {
    for (nodes, runs, median) in only_rows(&[0], [(10, 40, 21.0), (30, 20, 22.5), (100, 6, 24.0)]) {
        let setup = setup(nodes, 1, &[("fd-max-interval", "2010ms")], &["300.4s kill 3"]);
        let [half, all, wrong] = measure(&setup, runs, 345.0, ["detect_median", "detect_all", "false_verdicts"]);
        assert_eq!((all.len() as u32, wrong[wrong.len() - 1]), (runs, 0.0), "{nodes}");
        let found = half.iter().sum::<f64>() / half.len() as f64;
        assert!((found - median).abs() < 1.0, "{nodes}: {found} for {median}");
    }
}

/// The initial mean heartbeat interval matches the steady state, so early and late crashes are detected equally fast.
#[test]
#[ignore = "slow"]
fn the_initial_mean_heartbeat_interval_matches_the_steady_state() {
    for (nodes, until) in [(3, 900.0), (10, 900.0), (30, 600.0), (100, 300.0)] {
        let mut run = begin(&setup(nodes, 1, &[], &[]));
        let gap = |run: &dyn Engine| {
            let all = (1..=nodes).map(|node| fact(run, node, "Mean heartbeat interval"));
            let all = all.map(|gap| gap.trim_end_matches(" s").parse::<f64>().expect("seconds"));
            all.sum::<f64>() / f64::from(nodes)
        };
        let first = gap(&*run);
        run.advance(seconds(until), u64::MAX);
        let then = gap(&*run);
        assert!((then / first - 1.0).abs() < 0.03, "{nodes} nodes: {first}, then {then}");
    }
}

/// After one heartbeat, the window holds only the initial 2 s interval, so conviction takes 36.8 s. That heartbeat
/// arrives less than a second before the crash.
#[test]
#[ignore = "slow"]
fn a_peer_with_only_one_heartbeat_takes_twice_as_long_to_convict() {
    let commands = ["10s kill 2", "60s restart 2", "61.98s kill 2"];
    for seed in 1..=20 {
        let mut run = begin(&setup(2, seed, &[], &commands));
        run.advance(seconds(61.98), u64::MAX);
        if belief(&*run, 1, 2) != Belief::Alive {
            continue;
        }
        run.advance(seconds(61.98 + 35.8), u64::MAX);
        assert_eq!(belief(&*run, 1, 2), Belief::Alive, "seed {seed}");
        run.advance(seconds(61.98 + 37.9), u64::MAX);
        assert_eq!(belief(&*run, 1, 2), Belief::Dead, "seed {seed}");
    }
}

/// A node starts one exchange per second, and sometimes a second one with a seed node: 1 + 0.97 × 0.03 on average.
#[test]
#[ignore = "slow"]
fn each_of_a_hundred_nodes_starts_about_one_exchange_per_second() {
    let mut run = begin(&setup(100, 1, &[], &["20s inject 1"]));
    run.advance(seconds(60.0), u64::MAX);
    let frame = run.frame(Instant::ZERO);
    let sent = |kind: u8| frame.kind.iter().filter(|sent| **sent == kind).count() as f64 / 6_000.0;
    assert!((sent(0) - 1.03).abs() < 0.02, "{} SYNs", sent(0));
    assert!((sent(1) - sent(0)).abs() < 0.01 && (sent(2) - sent(0)).abs() < 0.01, "always three messages");
    let [last] = measure(&setup(100, 1, &[], &["20s inject 1"]), 40, 40.0, ["delay_last"]);
    assert!((3.0..5.0).contains(&last[20]) && last[39] < 8.0, "a change took {} to {} s", last[0], last[39]);
}

/// Every later update about a node that is marked down triggers a new ECHO, so a lost ECHO is retried.
#[test]
#[ignore = "slow"]
fn a_lost_echo_is_retried_at_the_next_update() {
    let commands = ["10s kill 5", "60s restart 5", "60s cut 7 > 5", "70s heal"];
    let mut run = begin(&setup(100, 1, &[], &commands));
    run.advance(seconds(70.0), u64::MAX);
    assert_eq!([6, 7].map(|observer| belief(&*run, observer, 5)), [Belief::Alive, Belief::Dead]);
    run.advance(seconds(76.0), u64::MAX);
    assert_eq!(belief(&*run, 7, 5), Belief::Alive);
}

#[test]
#[ignore = "slow"]
fn a_node_convicts_no_peer_after_a_local_pause_unless_the_guard_is_off() {
    for (guard, wrong) in [("5s", 0), ("1h", 9)] {
        let mut run = begin(&setup(10, 1, &[("max-local-pause", guard)], &["100.5s freeze 1", "125.5s thaw 1"]));
        // Check right after the resume, before any reply can have arrived.
        run.advance(seconds(125.50005), u64::MAX);
        let down = |run: &dyn Engine| (2..=10).filter(|subject| belief(run, 1, *subject) == Belief::Dead).count();
        assert_eq!(down(&*run), wrong, "with a guard of {guard}");
        run.advance(seconds(135.0), u64::MAX);
        assert_eq!(down(&*run), 0);
        // The others had marked node 1 down. It comes back with the same generation.
        assert!(all_believe(&*run, 10, 1, Belief::Alive));
        assert_eq!(fact(&*run, 1, "Generation"), "10");
    }
}

#[test]
fn a_restart_is_a_new_generation_and_is_up_again_within_seconds() {
    let mut run = begin(&setup(10, 1, &[], &["10s kill 3", "50s restart 3", "70s kill 4", "71s restart 4 empty"]));
    run.advance(seconds(49.0), u64::MAX);
    assert!(all_believe(&*run, 10, 3, Belief::Dead));
    run.advance(seconds(60.0), u64::MAX);
    assert!(all_believe(&*run, 10, 3, Belief::Alive));
    assert_eq!(fact(&*run, 3, "Generation"), "3660");
    // A node that lost its disk replaces itself, and counts as down for about 30 s.
    run.advance(seconds(90.0), u64::MAX);
    assert!(all_believe(&*run, 10, 4, Belief::Dead));
    run.advance(seconds(115.0), u64::MAX);
    assert!(all_believe(&*run, 10, 4, Belief::Alive));
}

/// The node stays marked as shut down even if older gossip or ECHO replies are still in flight.
#[test]
#[ignore = "slow"]
fn a_drained_node_is_marked_as_shut_down_at_once() {
    for seed in 1..=20 {
        let far = [("latency", "10ms..100ms")];
        let mut run = begin(&setup(10, seed, &far, &["10s drain 3", "20s restart 3"]));
        for at in [10.4, 11.5, 12.5, 19.0] {
            run.advance(seconds(at), u64::MAX);
            assert!(all_believe(&*run, 10, 3, Belief::Left), "seed {seed} at {at} s");
        }
        run.advance(seconds(32.0), u64::MAX);
        assert!(all_believe(&*run, 10, 3, Belief::Alive), "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn a_join_or_decommission_changes_ownership_after_the_ring_delay() {
    let mut run = begin(&setup(10, 1, &[("absent", "1")], &["10s join 10 via 4", "60s decommission 10"]));
    let share = |run: &mut dyn Engine| {
        let owned = (0..100).filter(|key| {
            run.command(&format!("getendpoints 2 key k{key}")).expect("a question");
            run.advance(run.now(), u64::MAX);
            run.log(0, usize::MAX).last().expect("an answer").text.contains("10 (up")
        });
        owned.count()
    };
    run.advance(seconds(20.0), u64::MAX);
    assert!(all_believe(&*run, 10, 10, Belief::Alive));
    assert_eq!(share(&mut *run), 0);
    run.advance(seconds(50.0), u64::MAX);
    let owned = share(&mut *run);
    // With three replicas and ten nodes, a node holds about 30% of the keys.
    assert!((15..50).contains(&owned), "{owned} of 100 keys");
    run.advance(seconds(100.0), u64::MAX);
    assert!(all_believe(&*run, 10, 10, Belief::Left));
    assert_eq!(share(&mut *run), 0);
}

#[test]
fn removenode_removes_a_dead_node_and_refuses_a_live_one() {
    let commands = ["10s kill 3", "40s removenode 3 at 1", "40s removenode 5 at 1"];
    let mut run = begin(&setup(10, 1, &[], &commands));
    run.advance(seconds(80.0), u64::MAX);
    assert!((1..=10).filter(|observer| *observer != 3).all(|observer| belief(&*run, observer, 3) == Belief::Left));
    assert!(
        [4, 5].iter().all(|subject| (1..=10).all(|observer| observer == 3
            || observer == *subject
            || belief(&*run, observer, *subject) == Belief::Alive))
    );
    let log = run.log(0, usize::MAX);
    assert!(log.iter().any(|line| line.text.contains("Node 5 is alive")));
}

/// The halves find each other again because nodes keep gossiping to unreachable peers and to seed nodes.
#[test]
#[ignore = "slow"]
fn nodes_reconnect_by_themselves_after_a_partition() {
    let mut run = begin(&setup(20, 1, &[], &["10s partition 1-10 | 11-20", "100s heal"]));
    run.advance(seconds(99.0), u64::MAX);
    assert_eq!([belief(&*run, 1, 15), belief(&*run, 15, 1)], [Belief::Dead; 2]);
    run.advance(seconds(115.0), u64::MAX);
    assert!((1..=20).all(|subject| all_believe(&*run, 20, subject, Belief::Alive)));
}

#[test]
fn assassinate_removes_a_living_node_and_gets_the_executor_marked_down() {
    let mut run = begin(&setup(6, 1, &[], &["10s assassinate 4 at 1"]));
    run.advance(seconds(39.0), u64::MAX);
    assert!(all_believe(&*run, 6, 1, Belief::Dead));
    assert_eq!(belief(&*run, 1, 2), Belief::Alive, "a blocked node convicts no peer");
    run.advance(seconds(60.0), u64::MAX);
    assert!(all_believe(&*run, 6, 4, Belief::Left) && all_believe(&*run, 6, 1, Belief::Alive));
}

#[test]
fn a_restart_before_conviction_is_reported_as_down_then_up() {
    let mut run = begin(&setup(3, 1, &[("latency", "50ms")], &["10s kill 3", "12s restart 3"]));
    let at = |step| {
        run.advance(seconds(f64::from(step) / 20.0), u64::MAX);
        belief(&*run, 1, 3)
    };
    let mut seen: Vec<_> = (200..400).map(at).collect();
    seen.dedup();
    assert_eq!(seen, [Belief::Alive, Belief::Dead, Belief::Alive]);
}

/// Returns the median time until half of ten nodes have detected a crash at second `at`.
fn detection_time(knobs: &str, at: u64) -> f64 {
    let setup = setup(10, 1, &cluster::on_loopback(knobs), &[&format!("{at}s kill 7")]);
    cluster::median(&setup, 20, at + 60, "detect_median")
}

#[test]
#[ignore = "slow"]
fn a_heartbeat_interval_of_two_rounds_just_exceeds_the_default_maximum() {
    let [below, default, above] =
        ["1990ms", "2s", "2010ms"].map(|max| detection_time(&format!("fd-max-interval={max}"), 300));
    println!("{below:.1} s, {default:.1} s, {above:.1} s");
    assert!(default - below < 0.5 && above - default > 1.0);
}

#[test]
#[ignore = "slow"]
fn an_early_crash_is_detected_as_fast_as_a_late_one() {
    for knobs in only_rows(&[0], ["", "fd-max-interval=5s", "latency=10ms..100ms"]) {
        cluster::assert_close(knobs, detection_time(knobs, 10), detection_time(knobs, 600), 0.05);
    }
}

#[test]
#[ignore = "slow"]
fn the_threshold_accepts_fractions() {
    let [low, middle, high] = [9.0, 9.5, 10.0].map(|phi| detection_time(&format!("phi-convict-threshold={phi}"), 10));
    assert!(low < middle && middle < high, "{low}, {middle}, {high}");
}

#[test]
#[ignore = "slow"]
fn high_latency_causes_no_false_positives_at_the_start_of_a_run() {
    for latency in ["10ms..5s", "10s"] {
        let [wrong] = measure(&setup(10, 1, &[("latency", latency)], &[]), 3, 300.0, ["false_verdicts"]);
        assert_eq!(wrong, [0.0; 3], "{latency}");
    }
}

#[test]
#[ignore = "slow"]
fn the_warm_up_finds_the_mean_gap_of_a_slow_network() {
    for latency in ["10ms..2s", "10ms..5s"] {
        let mean_gap = |uptime, until| {
            let mut run = begin(&setup(10, 1, &[("latency", latency), ("uptime", uptime)], &[]));
            run.advance(seconds(until), u64::MAX);
            let gaps = (1..=10).map(|node| fact(&*run, node, "Mean heartbeat interval"));
            gaps.map(|gap| gap.trim_end_matches(" s").parse::<f64>().expect("seconds")).sum::<f64>() / 10.0
        };
        cluster::assert_close(latency, mean_gap("1h", 0.0), mean_gap("0s", 600.0), 0.05);
    }
}

#[test]
#[ignore = "slow"]
fn a_peer_stays_down_if_its_echo_takes_longer_than_the_request_timeout() {
    for (timeout, expected) in [("10s", Belief::Dead), ("13s", Belief::Alive)] {
        let knobs = [("latency", "6s"), ("request-timeout", timeout), ("tcp-connect-timeout", "0s")];
        let mut run = begin(&setup(3, 1, &knobs, &["10s kill 3", "80s restart 3"]));
        run.advance(seconds(200.0), u64::MAX);
        assert_eq!(belief(&*run, 1, 3), expected, "{timeout}");
    }
}

#[test]
fn since_5_0_7_only_one_echo_is_in_flight() {
    const ECHO: u8 = 3;
    let echoes = |version| {
        let knobs = [("latency", "3s"), ("version", version), ("tcp-connect-timeout", "0s")];
        let mut run = begin(&setup(2, 1, &knobs, &["10s freeze 2", "60s thaw 2"]));
        run.advance(seconds(90.0), u64::MAX);
        assert_eq!(belief(&*run, 1, 2), Belief::Alive);
        run.frame(Instant::ZERO).kind.iter().filter(|kind| **kind == ECHO).count()
    };
    assert_eq!(echoes("5.0.9"), 1);
    assert!(echoes("5.0.6") > 3);
}

/// TCP's backoff doubles, so after a long outage only a new connection delivers promptly. No node is marked down here.
#[test]
#[ignore = "slow"]
fn the_user_timeout_replaces_a_stalled_connection() {
    let delay = |timeout| {
        let knobs = [("tcp-user-timeout", timeout), ("phi-convict-threshold", "16")];
        let commands = ["10s set loss 100%", "27s set loss 0%", "27s inject 1"];
        cluster::median(&setup(3, 1, &knobs, &commands), 11, 60, "delay_last")
    };
    let [short, default, none] = ["5s", "30s", "0s"].map(delay);
    assert!(short < 4.0 && default > 8.0 && none == default, "{short}, {default}, {none}");
}

#[test]
#[ignore = "slow"]
fn the_cluster_recovers_from_total_loss_with_any_connect_timeout() {
    for timeout in ["0s", "1ms", "2s"] {
        let mut run =
            begin(&setup(5, 1, &[("tcp-connect-timeout", timeout)], &["10s set loss 100%", "400s set loss 0%"]));
        run.advance(seconds(400.0), u64::MAX);
        assert!((1..=5).all(|subject| all_believe(&*run, 5, subject, Belief::Dead)), "{timeout}");
        run.advance(seconds(500.0), u64::MAX);
        assert!((1..=5).all(|subject| all_believe(&*run, 5, subject, Belief::Alive)), "{timeout}");
    }
}
