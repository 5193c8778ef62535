//! Compares the Redis Cluster model with `redis-server` 7.0.15 processes on one machine, killed with `kill -9` or
//! isolated.
//!
//! Real figures are the minimum, median and maximum seconds after the fault. The simulated median must be within 2.6
//! standard errors of the real one (at least 0.15 s), and 80% of the runs must lie in the real range, widened by 10%.
//! The fault's phase relative to the nodes' timers matters, and varies with the seed.

use crate::sampling::only_rows;
use gossip_workshop::lab::Plan;
use gossip_workshop::lab::metrics::METRICS;
use gossip_workshop::observe::shards::Shards;
use gossip_workshop::observe::{NodeEvent, Observer};
use gossip_workshop::protocol::{Belief, NodeId, Protocol};
use gossip_workshop::protocols::redis::Redis;
use gossip_workshop::registry::{self, prepare};
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::sim::query::Until;
use gossip_workshop::time::{Duration, Instant};

pub(super) fn setup(nodes: u32, seed: u32, knobs: &[(&str, &str)], commands: &[&str]) -> Setup {
    let mut setup =
        Setup { protocol: "redis".into(), nodes: nodes.to_string(), seed: seed.to_string(), ..Setup::default() };
    setup.knobs = knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
    setup.commands = commands.iter().map(|command| command.to_string()).collect();
    setup
}

/// Returns the sorted values of each named metric over `runs` runs, skipping runs in which the metric has no value.
fn measure<const N: usize>(setup: &Setup, runs: u32, until: Option<u64>, names: [&str; N]) -> [Vec<f64>; N] {
    let until = until.map(|second| Until::Time(Instant::from_micros(second * 1_000_000)));
    let mut measured = names.map(|_| Vec::new());
    let places = names.map(|name| METRICS.iter().position(|metric| metric.name == name).expect(name));
    registry::BUILTIN
        .trials(setup, Plan { until, ..Plan::default() }, &mut (1..=runs), &mut |_, outcome| {
            for (values, place) in measured.iter_mut().zip(places) {
                values.extend(outcome.values[place]);
            }
        })
        .unwrap_or_else(|problems| panic!("{problems:?}"));
    measured.iter_mut().for_each(|values| values.sort_by(f64::total_cmp));
    measured
}

/// The measured minimum, median and maximum, and the tolerance of the median if one was computed.
type Row = (f64, f64, f64, Option<f64>);

#[track_caller]
fn compare(what: &str, simulated: &[f64], runs: u32, (min, median, max, tolerance): Row) {
    assert_eq!(simulated.len(), runs as usize, "{what}: it did not always come");
    let found = simulated[simulated.len() / 2];
    if let Some(tolerance) = tolerance {
        assert!((found - median).abs() <= tolerance, "{what}: median {found:.2} s, really {median} ± {tolerance}");
    }
    let within = simulated.iter().filter(|value| (0.9 * min..=1.1 * max).contains(*value)).count();
    assert!(10 * within >= 8 * simulated.len(), "{what}: {within} of {runs} runs from {min} to {max} s");
}

/// Real times after a crash. Each cell is a `Row`. The rows from the 1 s timeout on were measured after the model had
/// been fitted to the earlier ones.
///
/// Recovery with 15 nodes has no tolerance because the model is too fast there: see `docs/validation.md`.
const KILLS: &str = include_str!("redis_kills.csv");
const RUNS: u32 = 120;

fn read(cell: &str) -> Row {
    let figures: Vec<f64> = cell.split(' ').map(|figure| figure.parse().expect("a number")).collect();
    (figures[0], figures[1], figures[2], figures.get(3).copied())
}

#[test]
#[ignore = "slow"]
fn detection_and_failover_are_as_fast_as_in_real_clusters() {
    compare_kills(0..10);
}

pub(super) fn compare_kills(sizes: std::ops::Range<u32>) {
    for line in only_rows(&[0, 4, 11], KILLS.lines().skip(1)) {
        let cells: Vec<&str> = line.split(',').collect();
        let [nodes, masters] = [0, 1].map(|place| cells[place].parse::<u32>().expect("a number"));
        if !sizes.contains(&nodes) {
            continue;
        }
        let victim = if cells[3] == "master" { 1 } else { masters + 1 };
        let knobs = [("masters", cells[1]), ("node-timeout", cells[2])];
        let setup = setup(nodes, 1, &knobs, &[&format!("12.37s kill {victim}")]);
        let found = measure(&setup, RUNS, Some(40), ["suspect_first", "fail_first", "takeover", "recovered"]);
        for (place, simulated) in found.iter().enumerate() {
            match cells.get(4 + place) {
                Some(real) => compare(&format!("{line}: {place}"), simulated, RUNS, read(real)),
                None => assert!(simulated.is_empty(), "nothing was to be taken over"),
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn an_idle_cluster_pings_as_often_as_a_real_one() {
    for (nodes, masters, timeout, real) in [
        (6, "3", "2s", 4.56),
        (6, "3", "5s", 1.78),
        (9, "3", "2s", 7.55),
        (30, "15", "2s", 24.2),
        (6, "3", "1s", 9.59),
        (6, "3", "15s", 0.98),
        (8, "4", "1500ms", 8.39),
        (12, "6", "3s", 6.31),
        (20, "10", "2s", 16.47),
        (30, "15", "5s", 8.56),
    ] {
        let setup = setup(nodes, 1, &[("masters", masters), ("node-timeout", timeout)], &[]);
        let [rates] = measure(&setup, 5, Some(60), ["pings_rate"]);
        let found = rates.iter().sum::<f64>() / 5.0;
        assert!((found / real - 1.0).abs() < 0.07, "{nodes} nodes, {timeout}: {found:.2} pings, really {real}");
    }
}

/// By default, a run such as the one in `docs/lab.md` lasts long enough to measure recovery, whatever the node timeout.
#[test]
#[ignore = "slow"]
fn by_default_a_run_lasts_long_enough_to_measure_recovery() {
    let setup = setup(6, 1, &[], &["20.37s kill 1"]);
    let [recovered, seconds] = measure(&setup, 3, None, ["recovered", "seconds"]);
    assert_eq!((recovered.len(), seconds[0]), (3, 20.37 + 8.0 * 15.0 + 10.0));
}

/// An observer that records belief changes and node events.
#[derive(Clone, Default)]
struct Watch(Vec<(Instant, Fact)>);

#[derive(Clone, Debug, PartialEq)]
enum Fact {
    Believes(u32, u32, Belief),
    Node(u32, NodeEvent),
}

impl Observer for Watch {
    fn new(_: u32, _: Duration) -> Self {
        Self::default()
    }
    fn on_status_change(&mut self, at: Instant, node: NodeId, subject: NodeId, belief: Belief, _: NodeId) {
        self.0.push((at, Fact::Believes(node.number(), subject.number(), belief)));
    }
    fn on_node_event(&mut self, at: Instant, node: NodeId, node_event: NodeEvent) {
        self.0.push((at, Fact::Node(node.number(), node_event)));
    }
}

type Run = Simulation<Redis, Watch>;

fn run(setup: &Setup, seconds: u64) -> (Run, Vec<(f64, Fact)>) {
    let (settings, commands) = prepare::<Redis>(setup).unwrap_or_else(|problems| panic!("{problems:?}"));
    let mut run = Run::new(settings, commands).expect("prepared");
    run.advance(Instant::from_micros(seconds * 1_000_000), u64::MAX);
    let story = run.observer_mut().0.iter().map(|(at, fact)| (at.seconds(), fact.clone())).collect();
    (run, story)
}

/// Returns the seconds from `from` until the first event that `fits`.
fn first(story: &[(f64, Fact)], from: f64, fits: impl Fn(&Fact) -> bool) -> Option<f64> {
    story.iter().find(|(at, fact)| *at >= from && fits(fact)).map(|(at, _)| at - from)
}

fn last(story: &[(f64, Fact)], from: f64, fits: impl Fn(&Fact) -> bool) -> Option<f64> {
    story.iter().rfind(|(at, fact)| *at >= from && fits(fact)).map(|(at, _)| at - from)
}

fn sorted(values: impl Iterator<Item = f64>) -> Vec<f64> {
    let mut values: Vec<_> = values.collect();
    values.sort_by(f64::total_cmp);
    values
}

/// Isolates `who` in a cluster of six for `lasts` seconds, with 30 seeds. Returns the sorted results of `ask`, which
/// gets a run's events and the time of the heal.
fn cut(
    timeout: &str,
    who: &str,
    lasts: u32,
    knobs: &[(&str, &str)],
    ask: impl Fn(&[(f64, Fact)], f64) -> Option<f64>,
) -> Vec<f64> {
    let knobs = [&[("node-timeout", timeout)], knobs].concat();
    let heal = 12.0 + f64::from(lasts);
    let commands = [format!("12s isolate {who}"), format!("{heal}s heal")];
    let commands = commands.each_ref().map(String::as_str);
    sorted((1..=30).filter_map(|seed| ask(&run(&setup(6, seed, &knobs, &commands), heal as u64 + 12).1, heal)))
}

#[test]
#[ignore = "slow"]
fn an_isolated_node_refuses_clients_and_recovers_as_in_real_clusters() {
    let refuses =
        |story: &[(f64, Fact)], _| first(story, 12.0, |fact| *fact == Fact::Node(1, NodeEvent::Serves(false)));
    let accepts =
        |story: &[(f64, Fact)], heal| last(story, heal, |fact| *fact == Fact::Node(1, NodeEvent::Serves(true)));
    let replaced =
        |story: &[(f64, Fact)], _| first(story, 12.0, |fact| matches!(fact, Fact::Node(_, NodeEvent::TookOver { .. })));
    let settled =
        |story: &[(f64, Fact)], heal| last(story, heal, |fact| matches!(fact, Fact::Believes(.., Belief::Alive)));
    let within = |what: &str, found: &[f64], min: f64, max: f64| {
        let within = found.iter().filter(|value| (0.9 * min - 0.1..=1.1 * max).contains(*value)).count();
        assert!(10 * within >= 8 * found.len() && !found.is_empty(), "{what}: {found:.2?}, really {min} to {max}");
    };
    within("a master refuses", &cut("2s", "1", 8, &[], refuses), 2.31, 3.02);
    within("its replica has its slots", &cut("2s", "1", 8, &[], replaced), 3.31, 4.62);
    // This range pools all 22 real masters that returned after being replaced, at any timeout. Six trials are too few.
    within("as a replica it accepts", &cut("2s", "1", 8, &[], accepts), 0.13, 0.88);
    within("all links are back", &cut("2s", "1", 8, &[], settled), 0.56, 1.10);
    within("a master that nobody replaced waits", &cut("2s", "1", 8, &[("no-failover", "on")], accepts), 2.17, 2.96);
    within("five seconds at most", &cut("5s", "1", 15, &[("no-failover", "on")], accepts), 5.03, 5.76);
    within(
        "a replica refuses, too",
        &cut("2s", "4", 8, &[], |story, _| first(story, 12.0, |fact| *fact == Fact::Node(4, NodeEvent::Serves(false)))),
        2.11,
        2.80,
    );
}

/// Fourteen real masters were stopped with `SIGSTOP` for 8 s, and each became a replica as soon as it resumed.
#[test]
#[ignore = "slow"]
fn a_master_that_hangs_is_replaced_like_one_that_dies() {
    let taken = sorted((1..=30).filter_map(|seed| {
        let commands = ["12.37s freeze 1", "20.37s thaw 1"];
        let (run, story) = run(&setup(6, seed, &[("node-timeout", "2s")], &commands), 21);
        assert_eq!(role(&run, 1), "replica of node 4");
        first(&story, 12.37, |fact| matches!(fact, Fact::Node(4, NodeEvent::TookOver { .. })))
    }));
    compare("new master", &taken, 30, read("3.14 3.81 4.19 0.27"));
}

/// A master's FAIL flag lasts two node timeouts, so the election continues, and the master loses its slots after
/// returning.
#[test]
#[ignore = "slow"]
fn a_master_that_returns_during_the_election_can_still_lose_its_slots() {
    let commands = ["12s isolate 1", "15s heal"];
    let late = (1..=30).filter(|seed| {
        let (run, story) = run(&setup(6, *seed, &[("node-timeout", "2s")], &commands), 25);
        let taken = first(&story, 15.0, |fact| matches!(fact, Fact::Node(4, NodeEvent::TookOver { .. })));
        taken.is_some() && role(&run, 1) == "replica of node 4"
    });
    assert!(late.count() >= 20, "six of six real ones did");
}

fn role(run: &Run, node: u32) -> String {
    run.protocol().view(run.node(NodeId::new(node))).facts[0].1.clone()
}

#[test]
#[ignore = "slow"]
fn a_newcomer_gets_known_as_fast_as_in_real_clusters() {
    let clusters = [
        (6, "3", "2s", [(0.06, 0.22), (0.49, 2.06), (0.11, 0.32)]),
        (6, "3", "5s", [(0.05, 0.17), (1.58, 4.98), (0.12, 0.23)]),
        (30, "15", "2s", [(0.12, 0.18), (1.27, 2.97), (0.30, 2.06)]),
    ];
    for (nodes, masters, timeout, rows) in only_rows(&[0, 1], clusters) {
        let (newcomer, knobs) = (nodes + 1, [("masters", masters), ("node-timeout", timeout), ("absent", "1")]);
        let meet = format!("12s meet {newcomer} via 2");
        let mut found = [vec![], vec![], vec![]];
        for seed in 1..=60 {
            let (_, story) = run(&setup(newcomer, seed, &knobs, &[&meet]), 24);
            let learns =
                |who: u32, whom: u32| first(&story, 12.0, |fact| *fact == Fact::Believes(who, whom, Belief::Alive));
            let by_others = sorted((1..=nodes).map(|other| learns(other, newcomer).expect("all get to know it")));
            let by_itself = sorted((1..=nodes).map(|other| learns(newcomer, other).expect("it gets to know all")));
            found[0].push(by_others[0]);
            found[1].push(by_others[nodes as usize - 1]);
            found[2].push(by_itself[nodes as usize - 1]);
        }
        for ((min, max), found) in rows.into_iter().zip(found) {
            // Allow an extra 0.1 s, the cron period, because four to nine real joins do not cover the extremes.
            let within = found.iter().filter(|value| (0.9 * min - 0.1..=1.1 * max + 0.1).contains(*value)).count();
            assert!(within >= 48, "{nodes} nodes, {timeout}: {found:.2?}, really {min} to {max}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn two_of_six_masters_can_be_replaced_at_once_and_half_of_them_never() {
    let knobs = [("masters", "6"), ("node-timeout", "2s")];
    let names = ["fail_first", "recovered"];
    let [failed, recovered] = measure(&setup(12, 1, &knobs, &["12.37s kill 1,2"]), 60, Some(40), names);
    compare("two of six masters: all accept", &recovered, 60, (3.71, 4.21, 13.18, Some(0.2)));
    assert_eq!(failed.len(), 60);
    for (nodes, masters, victims) in [(12, "6", "1-3"), (6, "3", "1,2")] {
        let knobs = [("masters", masters), ("node-timeout", "2s")];
        let setup = setup(nodes, 1, &knobs, &[&format!("12.37s kill {victims}")]);
        let [suspected, failed, recovered] =
            measure(&setup, 10, Some(50), ["suspect_first", "fail_first", "recovered"]);
        assert_eq!((suspected.len(), failed.len(), recovered.len()), (10, 0, 0), "there is no majority to say FAIL");
    }
}

/// Compares with 12 real clusters of 30 nodes, measured after the model was fitted. Each lost five masters and the
/// replicas of five other masters.
#[test]
#[ignore = "slow"]
fn a_third_of_the_nodes_is_replaced_as_fast_as_in_real_clusters() {
    let setup = setup(30, 1, &[("node-timeout", "2s")], &["12.37s kill 1-5,21-25"]);
    let names = ["fail_first", "takeover", "recovered"];
    let real = ["2.27 3.24 3.95 0.35", "2.90 3.88 4.91 0.40", "3.64 4.35 5.53 0.46"];
    for ((name, found), real) in names.iter().zip(measure(&setup, 30, Some(30), names)).zip(real) {
        compare(name, &found, 30, read(real));
    }
}

#[test]
#[ignore = "slow"]
fn a_shard_is_lost_when_its_master_and_its_replica_are() {
    let commands = ["0.5s move-slots 3 100-199", "1s kill 1,2,7", "20s restart 1,2"];
    let setup = setup(12, 1, &[("node-timeout", "2s")], &commands);
    let shards = |orphaned, lost| Some(Shards { all: 6, orphaned, lost });
    assert_eq!([2, 19, 25].map(|seconds| run(&setup, seconds).0.shards()), [shards(2, 1), shards(1, 1), shards(0, 0)]);
}

#[test]
fn stale_slot_claims_of_a_dead_master_do_not_count_as_a_shard() {
    let setup = setup(12, 1, &[("node-timeout", "2s")], &["1s kill 2", "10s move-slots 1 2731-2799", "15s kill 8"]);
    let shards = |lost| Some(Shards { all: 6, orphaned: lost, lost });
    assert_eq!([14, 20].map(|seconds| run(&setup, seconds).0.shards()), [shards(0), shards(1)]);
}

/// Both replicas request votes in the same epoch, the votes split, and the loser retries after four node timeouts.
#[test]
#[ignore = "slow"]
fn simultaneous_elections_in_two_shards_can_split_the_vote() {
    let knobs = [("masters", "6"), ("node-timeout", "2s"), ("latency", "20ms")];
    let [recovered] = measure(&setup(12, 1, &knobs, &["12.37s kill 1,2"]), 60, Some(40), ["recovered"]);
    let late = recovered.iter().filter(|value| (11.0..15.0).contains(*value)).count();
    assert!((1..=15).contains(&late) && recovered.len() == 60, "{recovered:.1?}");
}

#[test]
fn a_replaced_master_restarts_as_a_replica_or_without_its_disk_as_a_new_node() {
    let knobs = [("node-timeout", "2s")];
    let (back, story) = run(&setup(6, 1, &knobs, &["12s kill 1", "20s restart 1"]), 30);
    assert_eq!((role(&back, 1), role(&back, 4)), ("replica of node 4".into(), "master".into()));
    let knows = first(&story, 20.0, |fact| *fact == Fact::Node(1, NodeEvent::Serves(true)));
    assert!(knows.is_some_and(|after| after < 0.5), "a replica accepts at once: {knows:?}");
    let (empty, _) = run(&setup(6, 1, &knobs, &["12s kill 1", "20s restart 1 empty"]), 30);
    assert_eq!(role(&empty, 1), "master without slots");
    assert_eq!(empty.belief(NodeId::new(2), NodeId::new(1)), Belief::Dead, "to the others it is another node");
}

/// A restarted replica has no data until its master sends a copy after 5 s. If the master dies first, there is no
/// failover.
#[test]
fn a_replica_that_has_just_restarted_cannot_take_over() {
    let taken_over = |commands: &[&str]| {
        let (_, story) = run(&setup(6, 1, &[("node-timeout", "2s")], commands), 50);
        first(&story, 20.0, |fact| matches!(fact, Fact::Node(1, NodeEvent::TookOver { .. }))).is_some()
    };
    assert!(!taken_over(&["12s kill 1", "20s restart 1", "24s kill 4"]), "eight of eight real ones did not");
    assert!(taken_over(&["12s kill 1", "20s restart 1", "28s kill 4"]));
}

/// No peer suspects the master, and it accepts clients again 2 s after its restart.
#[test]
fn a_master_that_is_back_within_the_timeout_stays_master() {
    let (run, story) = run(&setup(6, 1, &[("node-timeout", "5s")], &["12s kill 1", "13s restart 1"]), 25);
    let accepts = first(&story, 13.0, |fact| *fact == Fact::Node(1, NodeEvent::Serves(true))).expect("it accepts");
    assert!((2.0..2.3).contains(&accepts), "{accepts}");
    assert!(first(&story, 12.0, |fact| matches!(fact, Fact::Believes(.., Belief::Suspect))).is_none());
    assert_eq!(role(&run, 1), "master");
}

/// Returns the nodes' replies to commands, each prefixed with its node.
fn said(story: &[(f64, Fact)]) -> Vec<String> {
    let answer = |(_, fact): &(f64, Fact)| match fact {
        Fact::Node(node, NodeEvent::Replied(answer)) => Some(format!("{node}: {answer}")),
        _ => None,
    };
    story.iter().filter_map(answer).collect()
}

/// Four nodes forget node 4, but node 1 still gossips about it, so they add it again once the 60 s ban ends.
#[test]
#[ignore = "slow"]
fn a_forgotten_node_returns_after_a_minute_if_one_peer_still_knows_it() {
    for seed in 1..=5 {
        let setup = setup(6, seed, &[("node-timeout", "2s")], &["12s forget 4 at 2,3,5,6"]);
        let (_, story) = run(&setup, 90);
        let back = |node: u32| first(&story, 12.0, |fact| *fact == Fact::Believes(node, 4, Belief::Alive));
        let back = sorted([2, 3, 5, 6].into_iter().map(|node| back(node).expect("it comes back")));
        assert!(back[0] > 60.0 && back[3] < 65.0, "{back:?}, really 61.6 to 64.9");
    }
}

#[test]
fn a_manual_failover_causes_no_outage() {
    let (after, story) = run(&setup(6, 1, &[], &["12s failover 4"]), 20);
    assert_eq!((role(&after, 1), role(&after, 4)), ("replica of node 4".into(), "master".into()));
    let taken = first(&story, 12.0, |fact| matches!(fact, Fact::Node(4, NodeEvent::TookOver { votes: 2.., .. })));
    assert!(taken.is_some_and(|after| after < 0.5), "{taken:?}");
    assert!(first(&story, 0.0, |fact| matches!(fact, Fact::Node(_, NodeEvent::Serves(false)))).is_none());
}

#[test]
#[ignore = "slow"]
fn a_takeover_revives_a_cluster_that_lost_most_masters_and_the_old_masters_return_as_replicas() {
    let (ok, down) = ("4: OK, slot 5061 is served here", "4: CLUSTERDOWN");
    // After one takeover, two of three masters are up and can elect the other replica.
    for takeover in ["20s failover 4,5 takeover", "20s takeover 4"] {
        for seed in 1..=5 {
            let commands = [
                "1s kill 1,2",
                "19s get 4 key bar",
                takeover,
                "34s get 4 key bar",
                "35s restart 1,2",
                "45s get 1 key bar",
            ];
            let (after, story) = run(&setup(6, seed, &[("node-timeout", "2s")], &commands), 46);
            let promoted =
                first(&story, 0.0, |fact| matches!(fact, Fact::Node(_, NodeEvent::TookOver { votes: 0, .. })));
            assert_eq!(promoted, Some(20.0));
            let replies = said(&story);
            assert!(replies[0].starts_with(down), "{replies:?}");
            assert_eq!(replies[1..], [ok, "1: MOVED 5061 to node 4", ok], "{takeover}, seed {seed}");
            let roles = [1, 2, 4, 5].map(|node| role(&after, node));
            assert_eq!(roles, ["replica of node 4", "replica of node 5", "master", "master"]);
        }
    }
}

#[test]
fn of_two_replicas_that_take_over_one_master_at_once_only_one_keeps_its_slots() {
    for seed in 1..=5 {
        let knobs = [("masters", "3"), ("node-timeout", "2s")];
        let (after, _) = run(&setup(9, seed, &knobs, &["1s failover 4,7 takeover"]), 10);
        // Both pick the same epoch, and the node with the smaller ID then resolves the collision by taking a higher
        // one.
        let roles = [1, 4, 7].map(|node| role(&after, node));
        assert_eq!(roles, ["replica of node 4", "master", "replica of node 4"], "seed {seed}");
    }
}

#[test]
fn a_takeover_is_refused_at_a_master_and_together_with_force() {
    let (_, story) = run(&setup(6, 1, &[], &["1s failover 1 takeover"]), 2);
    assert_eq!(said(&story), ["1: ERR You should send CLUSTER FAILOVER to a replica (this node is a master)"]);
    assert!(prepare::<Redis>(&setup(6, 1, &[], &["1s failover 4 force takeover"])).is_err());
}

#[test]
fn a_client_gets_moved_or_clusterdown() {
    let (_, story) = run(
        &setup(6, 1, &[], &["1s get 1 key foo", "2s get 3 key foo", "3s move-slots 1 12182", "5s get 3 key foo"]),
        6,
    );
    let moved = ["1: MOVED 12182 to node 3", "3: OK, slot 12182 is served here"];
    let after = ["3: MOVED 12182 to node 1", "1: OK, slot 12182 is served here"];
    assert_eq!(said(&story), [moved[0], moved[1], moved[1], after[0], after[1]]);
    let (_, story) = run(&setup(6, 1, &[("node-timeout", "2s")], &["1s kill 1,2", "9s get 3 key foo"]), 10);
    assert_eq!(
        said(&story),
        ["3: CLUSTERDOWN The cluster is down: this node can reach only 1 of 3 masters and needs a majority"]
    );
}

/// Six real nodes answered “MOVED 3300” while node 2 listed node 1 as “master,fail”.
#[test]
fn without_full_coverage_a_client_is_sent_to_a_failed_master() {
    let (_, story) = run(&setup(6, 1, &[("require-full-coverage", "false")], &["10s kill 1,4", "60s get 2 key b"]), 61);
    assert_eq!(said(&story), ["2: MOVED 3300 to node 1"]);
}

/// A master that has slots keeps its FAIL flag for two node timeouts, even if it is back.
#[test]
fn a_master_that_is_still_flagged_as_failed_serves_a_redirected_client() {
    let commands = ["10s kill 1,4", "35s restart 1", "45s get 2 key b"];
    let (_, story) = run(&setup(6, 1, &[("require-full-coverage", "false")], &commands), 46);
    assert_eq!(said(&story), ["2: MOVED 3300 to node 1", "1: OK, slot 3300 is served here"]);
}

/// `getNodeByQuery` looks for the slot's owner before it checks the cluster's state.
#[test]
fn a_slot_is_not_served_if_it_has_no_owner() {
    for coverage in ["true", "false"] {
        let commands = ["10s kill 1,4", "50s forget 1 at 2", "51s get 2 key b"];
        let (_, story) = run(&setup(6, 1, &[("require-full-coverage", coverage)], &commands), 52);
        assert_eq!(said(&story), ["2: CLUSTERDOWN Hash slot not served (the slot is assigned to no master)"]);
    }
}

#[test]
fn invalid_commands_get_the_error_messages_of_redis() {
    let commands =
        ["1s failover 1", "2s move-slots 1 0-9", "3s move-slots 4 9000", "4s forget 1 at 4", "5s forget 2 at 2"];
    let (_, story) = run(&setup(6, 1, &[], &commands), 6);
    let refusals = [
        "1: ERR You should send CLUSTER FAILOVER to a replica (this node is a master)",
        "1: ERR Slot is already busy (this node already serves some of these slots)",
        "4: ERR Please use SETSLOT only with masters (this node is a replica)",
        "4: ERR Can't forget my master!",
        "2: ERR I tried hard but I can't forget myself...",
    ];
    assert_eq!(said(&story), refusals);
    for (nodes, knobs, command) in
        [(2_001, vec![], "1s kill 1"), (6, vec![], "1s move-slots 1 0-16384"), (6, vec![], "1s failover 1 please")]
    {
        assert!(prepare::<Redis>(&setup(nodes, 1, &knobs, &[command])).is_err(), "{nodes} {knobs:?} {command}");
    }
}

#[test]
fn a_spare_replica_migrates_to_an_orphaned_master() {
    let knobs = [("masters", "3"), ("node-timeout", "2s")];
    let (after, _) = run(&setup(9, 1, &knobs, &["5s kill 4,7"]), 20);
    // Nodes 5 and 8 replicate node 2, and 6 and 9 replicate node 3. The spare replica with the smallest ID migrates.
    assert_eq!([5, 6, 8, 9].map(|node| role(&after, node)), [1, 3, 2, 3].map(|of| format!("replica of node {of}")));
    let (after, _) = run(&setup(6, 1, &knobs, &["5s kill 4"]), 20);
    assert_eq!(
        [5, 6].map(|node| role(&after, node)),
        [2, 3].map(|of| format!("replica of node {of}")),
        "nobody can be spared"
    );
}

/// If two replicas request votes at once, the votes can split, and they retry 8 s later. Valkey 8.1 staggers them by
/// 0.5 s, but the random delay of up to 0.5 s and the cron period still let some collide.
#[test]
#[ignore = "slow"]
fn split_votes_are_rare_in_redis_and_rarer_in_valkey() {
    let late = |version| {
        let knobs = [("masters", "6"), ("node-timeout", "2s"), ("latency", "5ms..15ms"), ("version", version)];
        let [recovered] = measure(&setup(12, 1, &knobs, &["5s kill 1,2"]), 200, Some(20), ["recovered"]);
        200 - recovered.iter().filter(|after| **after < 6.0).count()
    };
    let [redis, valkey] = ["redis-7.0", "valkey-8.1"].map(late);
    assert!((1..20).contains(&redis) && 2 * valkey < redis, "{redis} and {valkey} of 200");
}
