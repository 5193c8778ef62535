//! Compares the Serf model with real crashes, leaves and events. The measurements are of Serf 0.9.4 agents on one
//! machine, and of the Serf library of summer 2026 with memberlist 0.6.0, with all members in one process.
//!
//! Each `Row` is in seconds. The median's tolerance is 2.6 standard errors (of both samples if there are many real
//! runs), and at least 0.1 s because the machine was busy. 80% of the runs must lie in the real range, widened by that
//! tolerance.

use crate::sampling::only_rows;
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{Belief, Knowledge, NodeId, Protocol, Update};
use gossip_workshop::protocols::serf::Serf;
use gossip_workshop::registry::prepare;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::{Duration, Instant};

type Run = Simulation<Serf, NoopObserver>;
/// The real minimum, median and maximum, and the tolerance of the median.
type Row = (f64, f64, f64, f64);

const RUNS: u32 = 60;
const STEP: Duration = Duration::from_millis(5);
/// The maximum wait, in seconds, for all agents to learn of a command.
const TIMEOUT: f64 = 100.0;

/// Starts a run and advances it to `command`, whose time varies with the seed so that its phase does too. `set`
/// overrides the LAN defaults, as in `profile=wan gossip-nodes=3`.
fn begin(nodes: u32, set: &str, seed: u32, command: &str) -> (Run, Instant) {
    let at = Instant::from_micros(2_000_000 + u64::from(seed) * 137_113);
    let mut setup =
        Setup { protocol: "serf".into(), nodes: nodes.to_string(), seed: seed.to_string(), ..Setup::default() };
    let knobs = set.split_whitespace().filter_map(|knob| knob.split_once('='));
    setup.knobs =
        [("latency", "0.2ms..1ms")].into_iter().chain(knobs).map(|(knob, value)| (knob.into(), value.into())).collect();
    setup.commands = vec![format!("{}us {command}", at.micros())];
    let (settings, commands) = prepare::<Serf>(&setup).unwrap_or_else(|problems| panic!("{setup:?}: {problems:?}"));
    let mut run = Run::new(settings, commands).expect("prepared");
    run.advance(at, u64::MAX);
    (run, at)
}

/// Returns the sorted seconds from `command` until `knows` holds for each other agent, and the seconds until node 1
/// stopped.
fn known(nodes: u32, set: &str, seed: u32, command: &str, knows: fn(&Run, NodeId) -> bool) -> (Vec<f64>, f64) {
    let (mut run, at) = begin(nodes, set, seed, command);
    let (mut times, mut stopped) = (vec![f64::NAN; nodes as usize - 1], f64::NAN);
    let mut now = at;
    while now.since(at).seconds() < TIMEOUT
        && (times.iter().any(|time| time.is_nan()) || run.is_up(NodeId::new(1)) && command.starts_with("leave"))
    {
        now = now + STEP;
        run.advance(now, u64::MAX);
        let waited = now.since(at).seconds();
        for (time, other) in times.iter_mut().zip(2..) {
            if time.is_nan() && knows(&run, NodeId::new(other)) {
                *time = waited;
            }
        }
        if stopped.is_nan() && !run.is_up(NodeId::new(1)) {
            stopped = waited;
        }
    }
    times.sort_by(f64::total_cmp);
    (times, stopped)
}

/// Returns four sorted samples over all seeds: the times until the first, median and last agent knew, and until node 1
/// stopped.
fn measure(nodes: u32, set: &str, command: &str, knows: fn(&Run, NodeId) -> bool) -> [Vec<f64>; 4] {
    let mut measured = [const { Vec::new() }; 4];
    for seed in 1..=RUNS {
        let (times, stopped) = known(nodes, set, seed, command, knows);
        let middle = (times[(times.len() - 1) / 2] + times[times.len() / 2]) / 2.0;
        for (values, value) in measured.iter_mut().zip([times[0], middle, times[times.len() - 1], stopped]) {
            values.push(value);
        }
    }
    measured.iter_mut().for_each(|values| values.sort_by(f64::total_cmp));
    measured
}

/// Describes how `simulated` deviates from the real figures, or returns `None` if it is within tolerance.
fn compare(what: &str, simulated: &[f64], (min, median, max, tolerance): Row) -> Option<String> {
    let found = simulated[simulated.len() / 2];
    let within = simulated.iter().filter(|value| (min - tolerance..=max + tolerance).contains(*value)).count();
    let strays = (found - median).abs() > tolerance || 10 * within < 8 * simulated.len();
    strays.then(|| {
        format!("{what}: {found:.2} s, really {median} ± {tolerance}; {within} of {RUNS} from {min} to {max} s")
    })
}

fn hold(tables: &[(u32, &str, &[Row])], command: &str, knows: fn(&Run, NodeId) -> bool) {
    let mut wrong = Vec::new();
    for (nodes, set, rows) in tables {
        let measured = measure(*nodes, set, command, knows);
        for ((what, values), row) in ["first", "median", "last", "stopped"].iter().zip(&measured).zip(*rows) {
            wrong.extend(compare(&format!("{command}, {nodes} agents, {set} {what}"), values, *row));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow"]
fn a_crash_is_known_as_soon_as_in_real_clusters() {
    let tables: [(u32, &str, &[Row]); 13] = [
        (3, "", &[(5.09, 5.64, 7.23, 0.39), (5.09, 5.65, 7.33, 0.41), (5.09, 5.65, 7.43, 0.41)]),
        (5, "", &[(5.01, 5.67, 7.03, 0.57), (5.06, 5.67, 7.03, 0.55), (5.06, 5.68, 7.24, 0.59)]),
        (5, "profile=local", &[(4.20, 5.12, 6.38, 0.73), (4.22, 5.12, 6.39, 0.73), (4.23, 5.15, 6.39, 0.75)]),
        (10, "", &[(5.00, 5.55, 7.01, 0.71), (5.04, 5.66, 7.06, 0.62), (5.24, 5.70, 7.19, 0.61)]),
        (50, "", &[(7.82, 8.39, 11.52, 0.67), (7.94, 8.48, 11.62, 0.70), (8.12, 8.65, 11.80, 0.66)]),
        // The remaining rows were measured with the library.
        (20, "", &[(6.21, 6.91, 10.05, 0.39), (6.24, 7.01, 10.13, 0.40), (6.31, 7.12, 10.18, 0.38)]),
        (100, "", &[(9.08, 9.74, 12.59, 0.37), (9.18, 9.93, 12.79, 0.42), (9.34, 10.11, 12.98, 0.45)]),
        (10, "profile=local", &[(4.02, 4.68, 10.48, 0.38), (4.02, 4.70, 10.51, 0.39), (4.06, 4.76, 10.58, 0.41)]),
        (8, "profile=wan", &[(35.10, 39.55, 50.93, 2.81), (35.53, 39.55, 51.13, 2.51), (35.60, 39.60, 51.25, 2.63)]),
        (20, "profile=wan", &[(42.58, 46.81, 74.32, 2.08), (43.04, 47.05, 74.79, 2.00), (44.43, 47.39, 75.08, 2.45)]),
        (
            5,
            "probe-interval=100ms probe-timeout=50ms",
            &[(0.50, 0.56, 0.83, 0.10), (0.50, 0.58, 0.84, 0.10), (0.51, 0.60, 0.86, 0.10)],
        ),
        (
            12,
            "probe-interval=5s probe-timeout=2s tcp-fallback=false",
            &[(26.65, 29.91, 42.53, 2.63), (26.73, 29.94, 42.59, 2.66), (26.78, 30.07, 42.70, 2.72)],
        ),
        (
            20,
            "suspicion-mult=6 gossip-interval=500ms gossip-nodes=2 retransmit-mult=2",
            &[(8.81, 9.71, 11.76, 0.57), (9.06, 9.80, 11.98, 0.47), (9.32, 10.23, 12.80, 0.44)],
        ),
    ];
    hold(&Vec::from_iter(only_rows(&[1, 2, 8, 10, 12], tables)), "kill 1", |run, other| {
        run.belief(other, NodeId::new(1)) == Belief::Dead
    });
}

#[test]
#[ignore = "slow"]
fn a_graceful_leave_takes_as_long_as_in_real_clusters() {
    // The real stop times are about 0.1 s late, because they include starting the command and ending the process.
    let tables: [(u32, &str, &[Row]); 6] = [
        (5, "", &[(0.03, 0.28, 0.41, 0.1), (0.21, 0.36, 0.70, 0.1), (0.24, 0.42, 0.74, 0.1), (1.29, 1.56, 2.24, 0.2)]),
        (
            50,
            "",
            &[(0.39, 0.49, 0.61, 0.16), (0.63, 0.79, 0.97, 0.16), (0.85, 1.02, 1.25, 0.13), (1.92, 2.09, 2.30, 0.31)],
        ),
        // The remaining rows were measured with the library. With 20 and 100 LAN members, its leave messages came 0.1 s
        // later than simulated. Two threads race over whether the leave goes out in the same tick as the last intent;
        // in the model it always does.
        (
            10,
            "profile=local",
            &[(0.11, 0.21, 0.29, 0.10), (0.11, 0.25, 0.34, 0.10), (0.18, 0.30, 11.58, 0.10), (1.21, 1.29, 1.39, 0.10)],
        ),
        (
            20,
            "profile=wan",
            &[(1.01, 1.18, 1.47, 0.14), (1.05, 1.42, 1.75, 0.16), (1.33, 1.73, 2.18, 0.10), (2.51, 2.69, 2.99, 0.15)],
        ),
        (
            5,
            "probe-interval=100ms probe-timeout=50ms",
            &[(0.01, 0.16, 0.25, 0.10), (0.09, 0.19, 0.29, 0.10), (0.09, 0.22, 0.35, 0.10), (1.14, 1.25, 1.39, 0.10)],
        ),
        (
            20,
            "suspicion-mult=6 gossip-interval=500ms gossip-nodes=2 retransmit-mult=2",
            &[(0.64, 0.89, 1.29, 0.26), (0.99, 1.32, 1.78, 0.26), (1.34, 2.01, 30.95, 1.26), (1.94, 2.35, 2.91, 0.35)],
        ),
    ];
    hold(&tables, "leave 1", |run, other| matches!(run.belief(other, NodeId::new(1)), Belief::Left | Belief::Dead));
}

#[test]
#[ignore = "slow"]
fn an_event_spreads_as_fast_as_in_real_clusters() {
    let tables: [(u32, &str, &[Row]); 8] = [
        (5, "", &[(0.00, 0.09, 0.18, 0.1), (0.00, 0.11, 0.26, 0.1), (0.01, 0.16, 0.35, 0.1)]),
        (50, "", &[(0.01, 0.11, 0.21, 0.1), (0.15, 0.31, 0.45, 0.1), (0.39, 0.53, 0.74, 0.1)]),
        // The remaining rows were measured with the library.
        (20, "", &[(0.00, 0.07, 0.20, 0.10), (0.06, 0.20, 0.37, 0.10), (0.14, 0.38, 0.59, 0.10)]),
        (100, "", &[(0.00, 0.08, 0.22, 0.10), (0.15, 0.32, 1.03, 0.10), (0.33, 0.58, 2.52, 0.10)]),
        (10, "profile=local", &[(0.00, 0.05, 0.10, 0.10), (0.02, 0.08, 0.16, 0.10), (0.06, 0.16, 13.79, 0.10)]),
        (20, "profile=wan", &[(0.01, 0.25, 0.49, 0.10), (0.08, 0.44, 0.77, 0.10), (0.36, 0.79, 1.17, 0.18)]),
        (
            20,
            "suspicion-mult=6 gossip-interval=500ms gossip-nodes=2 retransmit-mult=2",
            &[(0.01, 0.18, 0.50, 0.14), (0.20, 0.54, 1.01, 0.11), (0.48, 1.11, 31.25, 0.32)],
        ),
        (10, "latency=80ms", &[(0.05, 0.16, 0.28, 0.10), (0.19, 0.32, 0.46, 0.10), (0.28, 0.47, 0.77, 0.10)]),
    ];
    hold(&tables, "inject 1", |run, other| {
        run.protocol().knowledge(run.node(other), Update { subject: NodeId::new(1), version: 1 })
            != Knowledge::Susceptible
    });
}

#[test]
#[ignore = "slow"]
fn a_leave_is_sometimes_mistaken_for_a_failure_as_in_real_clusters() {
    // An agent that gets the leave message before the intent reports a failure. That happened in 1 of 75 real leaves
    // with 5 agents, and 2 of 7 with 50. The 95% bounds are at most 7% and at least 3.7% (Clopper and Pearson 1934).
    let mistaken = |nodes: u32| {
        let is_mistaken = |seed: &u32| {
            let (mut run, at) = begin(nodes, "", *seed, "leave 1");
            run.advance(at + Duration::from_secs(3), u64::MAX);
            run.tally().detection.false_positives > 0
        };
        (1..=100).filter(is_mistaken).count()
    };
    let (few, many) = (mistaken(5), mistaken(50));
    assert!(few <= 7 && many >= 4, "{few} and {many} of 100");
}

#[test]
#[ignore = "slow"]
fn a_push_pull_is_as_large_as_a_real_one() {
    let bytes = |anti_entropy: &str| {
        let knobs = [("anti-entropy", anti_entropy)].map(|(knob, value)| (knob.into(), value.into())).into();
        let setup = Setup { protocol: "serf".into(), nodes: "50".into(), seed: "1".into(), knobs, ..Setup::default() };
        let (settings, commands) = prepare::<Serf>(&setup).expect("a set-up");
        let mut run = Run::new(settings, commands).expect("prepared");
        run.advance(Instant::from_micros(600_000_000), u64::MAX);
        run.tally().bytes as f64
    };
    // Each of 50 agents starts one push-pull per minute (`util.go: pushPullScale`). A real one took 2.9 kB, both ways
    // together.
    let exchange = (bytes("on") - bytes("off")) / 500.0;
    assert!((2_600.0..=3_200.0).contains(&exchange), "{exchange} bytes");
}
