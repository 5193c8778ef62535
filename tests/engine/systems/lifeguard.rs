//! Dadgar, Phillips, Currey 2018: how Lifeguard's components affect false positives and message load.

use super::{Belief, NodeId, cluster, crash, median, run_until};

/// The paper's configurations, in order: plain SWIM, LHA-Probe, LHA-Suspicion, Buddy System, and full Lifeguard.
const CONFIGURATIONS: [&[&str]; 5] =
    [&[], &["health"], &["confirmations"], &["buddy"], &["health", "confirmations", "buddy"]];

const RUNS: u32 = 4;

/// Returns the false positives about healthy members, and the messages sent, while 16 of 128 members alternate between
/// `blocked` seconds of being blocked and `alone` seconds of running. The commands `block` and `free` switch them.
fn lifeguard(parts_on: &[&str], [block, free]: [&str; 2], [blocked, alone]: [f64; 2]) -> (usize, f64) {
    let starts = (0..).map(|round| 15.0 + f64::from(round) * (blocked + alone)).take_while(|start| *start < 128.0);
    let ms = |seconds: f64| (seconds * 1_000.0) as u64;
    let both = |start: f64| [format!("{}ms {block}", ms(start)), format!("{}ms {free}", ms(start + blocked))];
    let commands: Vec<String> = starts.flat_map(both).collect();
    let commands: Vec<&str> = commands.iter().map(String::as_str).collect();
    let switches =
        ["confirmations", "health", "buddy"].map(|part| (part, if parts_on.contains(&part) { "on" } else { "off" }));
    let knobs = [&switches[..], &[("suspicion-mult", "5")]].concat();
    let is_false = |belief: &&(_, _, NodeId, Belief, _)| belief.3 == Belief::Dead && belief.2.number() > 16;
    let runs = (1..=RUNS).map(|seed| run_until(cluster(128, seed, &knobs, &commands), 135.0));
    let counts = runs.map(|run| (run.observer().beliefs.iter().filter(is_false).count(), run.tally().sent));
    counts.fold((0, 0.0), |(sum, messages), (count, sent)| (sum + count, messages + sent as f64))
}

#[test]
#[ignore = "slow"]
fn lifeguard_components_reduce_false_positives_as_published() {
    // Each message takes 12 s to handle and blocks the inbox. Timers still fire, so slow nodes keep accusing others.
    let counts = CONFIGURATIONS.map(|parts| lifeguard(parts, ["slow 1-16 12s", "slow 1-16 0ms"], [12.0, 0.5]));
    let [(swim, swim_messages), (health, _), (confirmations, _), (buddy, _), (all, messages)] = counts;
    // The paper reports 68%, 3%, 94% and 1.5% of SWIM's false positives. Check only the directions and the factor of
    // ten.
    assert!(swim > 150 * RUNS as usize, "{counts:?}");
    assert!(health < swim && confirmations * 10 <= swim && all * 10 <= swim, "{counts:?}");
    assert!((0.7..=1.3).contains(&(buddy as f64 / swim as f64)), "{counts:?}");
    assert!(all <= confirmations && confirmations < health, "{counts:?}");
    // Each false positive costs two broadcasts, the declaration and its refutation, so plain SWIM sends more here.
    assert!((0.55..=0.85).contains(&(messages / swim_messages)), "{counts:?}");
}

#[test]
#[ignore = "slow"]
fn lifeguard_components_add_messages_as_published() {
    // The 16 nodes are paused for 32 s of every 48 s (the paper uses 32.8 s and 16.4 s), so they accuse few others. The
    // extra messages are nacks, and independent suspicions, which every node retransmits 12 times.
    let counts = CONFIGURATIONS.map(|parts| lifeguard(parts, ["freeze 1-16", "thaw 1-16"], [32.0, 16.0]));
    let share = |place: usize| 100.0 * counts[place].1 / counts[0].1;
    // The paper reports 98.46%, 111.31%, 100.07% and 110.59% over its whole parameter grid. This is one cell of it, so
    // check only the order and the magnitude: confirmations cause the extra messages.
    let [health, confirmations, buddy, all] = [1, 2, 3, 4].map(share);
    assert!(health < confirmations && buddy < confirmations, "{health}, {buddy} and {confirmations} %");
    assert!((105.0..=120.0).contains(&confirmations) && (105.0..=120.0).contains(&all), "{confirmations} and {all} %");
}

#[test]
#[ignore = "slow"]
fn a_smaller_multiplier_detects_crashes_sooner_as_published() {
    // For 128 nodes at α = 5, suspicion lasts 5 × log10(128) = 10.54 s, and detection takes 12.4 s in all. With α = 4,
    // memberlist's LAN default, full detection takes 84.5% as long (read from HashiCorp's chart, ±0.5%).
    let found = |multiplier: &str, detector: &str| {
        let knobs = [("suspicion-mult", multiplier), ("detector", detector)];
        let found: Vec<_> = (1..=40).map(|seed| crash(128, seed, 40.0, &knobs)).collect();
        let all = median(found.iter().map(|(_, all)| all.expect("all notice")).collect());
        (median(found.into_iter().map(|(first, _)| first).collect()), all)
    };
    let (lifeguard, swim, sooner) = (found("5", "lifeguard"), found("5", "suspicion"), found("4", "lifeguard"));
    assert!((12.0..=12.7).contains(&lifeguard.0) && (12.3..=13.1).contains(&lifeguard.1), "{lifeguard:?}");
    assert!(
        (lifeguard.0 / swim.0 - 1.0).abs() < 0.02,
        "{lifeguard:?} against {swim:?}: waiting for accusers costs nothing"
    );
    assert!((sooner.1 / lifeguard.1 - 0.845).abs() < 0.02, "{sooner:?} against {lifeguard:?}");
}
