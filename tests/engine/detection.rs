//! The failure detection metrics match the nodes' membership views and the log.

use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::engine::Engine;
use gossip_workshop::engine::log::LogLine;
use gossip_workshop::lab::metrics::METRICS;
use gossip_workshop::lab::{Outcome, Plan};
use gossip_workshop::protocol::Belief;
use gossip_workshop::registry;
use gossip_workshop::sim::query::Ending;
use gossip_workshop::sim::scenario::{self, VERSION};
use gossip_workshop::time::Instant;

const NODES: usize = 6;

fn outcome(text: &str, until: &str) -> Outcome {
    let setup = scenario::read(&format!("gossip {VERSION}; {text}")).unwrap();
    let plan = Plan { until: Some(until.parse().unwrap()), ..Plan::default() };
    let mut outcomes = Vec::new();
    let mut seeds = std::iter::once(setup.seed.parse().unwrap());
    registry::BUILTIN.trials(&setup, plan, &mut seeds, &mut |_, outcome| outcomes.push(outcome)).unwrap();
    outcomes.remove(0)
}

fn metric(outcome: &Outcome, name: &str) -> Option<f64> {
    outcome.values[METRICS.iter().position(|metric| metric.name == name).unwrap()]
}

#[test]
fn a_node_declared_dead_before_its_crash_counts_as_detected_at_once() {
    let outcome = outcome("protocol heartbeat; nodes 3; at 1s cut 3 > 1; at 10s kill 3", "detected");
    assert_eq!(outcome.ending, Ending::Detected);
    assert_eq!([metric(&outcome, "detect_first"), metric(&outcome, "fail_first")], [Some(0.0); 2]);
    // The timeout is 5 s from the last heartbeat, and it is checked once a second.
    let all = metric(&outcome, "detect_all").unwrap();
    assert!((4.0..=6.1).contains(&all), "{all}");
    assert!((outcome.at.seconds() - 10.0 - all).abs() < 1e-6);
}

#[test]
fn only_the_neighbors_must_notice_where_no_other_node_can() {
    let outcome = outcome("protocol heartbeat; nodes 6; topology ring; at 2s kill 3", "detected");
    // The timeout is 5 s from the last heartbeat, and it is checked once a second.
    assert!(metric(&outcome, "detect_all").is_some_and(|all| (4.0..=6.1).contains(&all)), "{outcome:?}");
}

/// Node 2 resumes, declares all others dead, and then reads the queued heartbeats, which restart its timeouts.
#[test]
fn a_retracted_verdict_does_not_count() {
    for (thaw, expected) in [(45, 11.0), (50, 16.0)] {
        let text = format!("protocol heartbeat; nodes 6; at 1s freeze 2; at 40s kill 3; at {thaw}s thaw 2");
        for until in ["60s", "detected"] {
            assert_eq!(metric(&outcome(&text, until), "detect_all"), Some(expected), "{text}, until {until}");
        }
    }
}

#[test]
fn an_undetected_restart_does_not_affect_the_metrics_of_a_later_crash() {
    let outcome = outcome("protocol heartbeat; nodes 6; at 2s kill 1; at 3s restart 1; at 10s kill 2", "detected");
    for name in ["detect_first", "detect_median", "detect_all"] {
        assert!((4.0..=6.1).contains(&metric(&outcome, name).unwrap()), "{name}");
    }
}

#[test]
fn agents_of_other_datacenters_are_not_waited_for() {
    let outcome = outcome("protocol consul; nodes 12; set zones 2; at 5s kill 6", "detected");
    assert_eq!(outcome.ending, Ending::Detected);
    assert!(metric(&outcome, "detect_first").unwrap() > 1.0);
}

/// Reconstructs membership views and detection times from the log.
struct Reader {
    /// Indexed by observer, then subject. The row of a crashed observer is all `Unknown`.
    beliefs: [[Belief; NODES]; NODES],
    /// For each crash: the node, the time, whether the node is still down, and the delays until the first, half and all
    /// of the observers detected it.
    crashes: Vec<(usize, f64, bool, [Option<f64>; 3])>,
}

impl Reader {
    fn read(&mut self, line: &LogLine) {
        let words = [("marks", Belief::Alive), ("suspects", Belief::Suspect), ("forgets", Belief::Unknown)];
        match line.kind {
            "belief" | "accused" => {
                let belief = words.iter().find(|(word, _)| line.text.contains(word)).map(|(_, belief)| *belief);
                self.beliefs[line.node.index()][line.peer.index()] = belief.unwrap_or(Belief::Dead);
            }
            "down" => {
                self.beliefs[line.node.index()].fill(Belief::Unknown);
                self.crashes.push((line.node.index(), line.at_us, true, [None; 3]));
            }
            "up" => self.crashes.iter_mut().for_each(|crash| crash.2 &= crash.0 != line.node.index()),
            _ => {}
        }
    }

    fn take_stock(&mut self, now: f64) {
        for (node, at, _, delays) in self.crashes.iter_mut().filter(|crash| crash.2) {
            let count = |belief| self.beliefs.iter().filter(|row| row[*node] == belief).count();
            let (dead, unaware) = (count(Belief::Dead), count(Belief::Alive) + count(Belief::Suspect));
            for (delay, holds) in delays.iter_mut().zip([dead > 0, dead >= unaware, false]) {
                *delay = delay.or((holds || unaware == 0).then_some(now - *at));
            }
        }
    }
}

/// Returns commands at distinct whole seconds. Nodes 1 and 2 never crash.
fn random_faults(seed: u32, gap: u32) -> Vec<(u32, String)> {
    let mut dice = Dice::new(u64::from(seed), Purpose::Command, 0);
    let mut second = 0;
    let mut draw = || {
        second += 1 + dice.below(gap);
        let (any, victim) = (1 + dice.below(NODES as u32), 3 + dice.below(NODES as u32 - 2));
        let command = match dice.below(10) {
            0..=2 => format!("kill {victim}"),
            3 => format!("restart {victim}"),
            4 => format!("freeze {any}"),
            5 => "thaw all".into(),
            6 => format!("isolate {any}"),
            7 => format!("cut {victim} > 1"),
            8 => format!("set loss {}%", 20 * dice.below(3)),
            _ => "heal".into(),
        };
        (second, command)
    };
    (0..14).map(|_| draw()).collect()
}

fn read_log(run: &mut dyn Engine, seconds: u32) -> Reader {
    let mut reader = Reader { beliefs: [[Belief::Alive; NODES]; NODES], crashes: Vec::new() };
    let (mut next_line, all) = (0, Vec::from_iter(1..=NODES as u32));
    for second in 1..=seconds {
        let now = Instant::from_micros(u64::from(second) * 1_000_000);
        run.advance(now, u64::MAX);
        let lines = run.log(next_line, usize::MAX);
        next_line += lines.len() as u64;
        for moment in lines.chunk_by(|a, b| a.at_us == b.at_us) {
            moment.iter().for_each(|line| reader.read(line));
            // SWIM forgets a dead member without a line in the log.
            if moment[0].at_us == now.micros() as f64 {
                for (belief, code) in reader.beliefs.as_flattened_mut().iter_mut().zip(run.beliefs(&all, &all)) {
                    if *belief == Belief::Dead && code == Belief::Unknown as u8 {
                        *belief = Belief::Unknown;
                    }
                }
            }
            // The log does not say what a node assumes when it starts.
            for line in moment.iter().filter(|line| line.kind == "up") {
                let assumed = run.beliefs(&[line.node.number()], &all).into_iter();
                let kinds = [Belief::Unknown, Belief::Alive, Belief::Suspect, Belief::Dead, Belief::Dead];
                let row = reader.beliefs[line.node.index()].iter_mut();
                row.zip(assumed).for_each(|(belief, code)| *belief = kinds[usize::from(code)]);
            }
            reader.take_stock(moment[0].at_us);
        }
    }
    reader
}

#[test]
#[ignore = "slow"]
fn the_figures_agree_with_the_log_under_random_faults() {
    let protocols = [
        ("heartbeat", 6),
        ("heartbeats", 10),
        ("swim", 6),
        ("serf", 6),
        ("consul", 6),
        ("dynamo", 6),
        ("redis", 14),
        ("cassandra", 16),
        ("riak", 50),
    ];
    let seeds = std::env::var("SEEDS").map_or(8, |seeds| seeds.parse().unwrap());
    for (protocol, gap) in protocols {
        let mut detected = 0;
        for seed in 1..=seeds {
            let faults = random_faults(seed, gap);
            let commands: Vec<_> = faults.iter().map(|(second, command)| format!("at {second}s {command}")).collect();
            let text =
                format!("gossip {VERSION}; protocol {protocol}; nodes {NODES}; seed {seed}; {}", commands.join("; "));
            let mut run = registry::BUILTIN.begin(&scenario::read(&text).unwrap()).unwrap();
            let reader = read_log(&mut *run, faults.last().unwrap().0 + 3 * gap);
            let crashes = run.detection().crashes.into_iter();
            let figures = crashes.map(|one| (one.node.index(), one.at, one.lasts, [one.first, one.median, one.all]));
            assert_eq!(figures.collect::<Vec<_>>(), reader.crashes, "{text}");
            detected += reader.crashes.iter().filter(|crash| crash.3[2].is_some()).count();
        }
        assert!(detected >= 4, "{protocol}: only {detected} crashes were detected");
    }
}
