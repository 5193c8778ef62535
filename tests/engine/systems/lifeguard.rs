//! Dadgar, Phillips, Currey 2018: what Lifeguard's parts do to false verdicts, and what they cost.

use super::{Belief, NodeId, cluster, crash, median, run_until};

/// Lifeguard's parts, each alone and all together, as the paper names them: none, LHA-Probe, LHA-Suspicion, Buddy, all.
const CONFIGURATIONS: [&[&str]; 5] =
    [&[], &["health"], &["confirmations"], &["buddy"], &["health", "confirmations", "buddy"]];

const RUNS: u32 = 4;

/// How often healthy members were taken for dead, by anybody, and how many messages were sent, when 16 of 128 are again and
/// again blocked for so many seconds, then left alone for so many. `block` and `free` are commands.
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
fn lifeguard_s_parts_reduce_false_positives_as_published() {
    // Timers run, but messages wait: one that takes 12 s blocks all after it. So the blocked go on accusing.
    let counts = CONFIGURATIONS.map(|parts| lifeguard(parts, ["slow 1-16 12s", "slow 1-16 0ms"], [12.0, 0.5]));
    let [(swim, swim_messages), (health, _), (confirmations, _), (buddy, _), (all, messages)] = counts;
    // Published, of SWIM's: 68 %, 3 %, 94 %, 1.5 %. Directions and the factor ten are asked for.
    assert!(swim > 150 * RUNS as usize, "{counts:?}");
    assert!(health < swim && confirmations * 10 <= swim && all * 10 <= swim, "{counts:?}");
    assert!((0.7..=1.3).contains(&(buddy as f64 / swim as f64)), "{counts:?}");
    assert!(all <= confirmations && confirmations < health, "{counts:?}");
    // Every false verdict costs a verdict's and a refutation's broadcast: where plain SWIM makes so many, it sends more.
    assert!((0.55..=0.85).contains(&(messages / swim_messages)), "{counts:?}");
}

#[test]
fn lifeguard_s_parts_cost_messages_as_published() {
    // The blocked are stopped as a whole, sending included, 32 s of 48 (32.8 and 16.4 in the paper's grid): they accuse few, and
    // what differs is that each independent accuser is passed on, twelve times by each, and that helpers send nacks.
    let counts = CONFIGURATIONS.map(|parts| lifeguard(parts, ["freeze 1-16", "thaw 1-16"], [32.0, 16.0]));
    let share = |place: usize| 100.0 * counts[place].1 / counts[0].1;
    // Published, over all of the paper's grid: 98.46, 111.31, 100.07, 110.59 %. Here is one cell of it, so that only the order and the size
    // are asked for: it is confirmations that cost, alone or with the others.
    let [health, confirmations, buddy, all] = [1, 2, 3, 4].map(share);
    assert!(health < confirmations && buddy < confirmations, "{health}, {buddy} and {confirmations} %");
    assert!((105.0..=120.0).contains(&confirmations) && (105.0..=120.0).contains(&all), "{confirmations} and {all} %");
}

#[test]
fn a_smaller_multiplier_finds_the_dead_sooner_as_published() {
    // The paper's cluster of 128 at α = 5: 5 × log10(128) = 10.54 s of suspicion after the first failed probe, 12.4 s in all. Of that
    // α = 4, memberlist's LAN today, takes 84.5 % until all know (HashiCorp's chart, read to half a per cent).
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
