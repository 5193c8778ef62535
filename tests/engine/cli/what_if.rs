//! `gossip-lab what-if` draws no conclusion from too few seeds.

use super::Lab;

/// Loss delays detection by about an eighth here, which the first 20 seeds do not establish.
const CLOSE_CALL: &str = "what-if --protocol serf --nodes 12 --seed 5000 --at '5s kill 4' --change loss=35%";

#[test]
#[ignore = "slow"]
fn seeds_are_added_until_the_test_decides() {
    let report = Lab::new("what-if-seeds").json(CLOSE_CALL);
    let seeds: Vec<_> = report["after"]["samples"].as_array().unwrap().iter().map(|one| one["seed"].clone()).collect();
    assert!(seeds.len() > 20);
    assert_eq!(seeds, Vec::from_iter(5000..5000 + seeds.len()));
    assert_eq!(report["measures"][0]["comparison"]["verdict"], "more");
}

#[test]
#[ignore = "slow"]
fn an_undecided_test_gives_no_reason() {
    let text = Lab::new("what-if-undecided").text(&format!("{CLOSE_CALL} --runs 20"));
    let row = text.lines().find(|line| line.starts_with("Time to detect")).unwrap();
    assert!(text.contains("medians of 20 seeds") && row.ends_with("undecided"), "{text}");
}

#[test]
fn a_quorum_without_a_gain_is_explained() {
    let text = Lab::new("what-if-overlap").text("what-if --protocol riak --nodes 6 --change w=3 --runs 8");
    assert!(text.contains("Stale reads: R + W > N with both values"), "{text}");
}

#[test]
fn a_later_command_within_a_measured_time_gets_a_warning() {
    let lab = Lab::new("what-if-later-command");
    let ask = |kill: &str| {
        let commands = format!("--at '0s inject 1' --at '{kill} kill 3'");
        lab.exits(0, &format!("what-if anti-entropy -n 20 {commands} --change interval=2s --runs 2 --json"))
    };
    let (out, err) = ask("500ms");
    assert!(err.contains("“500ms kill 3” falls within “Time to reach everyone” in 4 of 4 runs"), "{err}");
    let report: serde_json::Value = serde_json::from_str(&out).unwrap();
    assert_eq!(report["after"]["commands"], serde_json::json!(["0s inject 1", "500ms kill 3"]));
    // By then, the spread has ended.
    let (_, err) = ask("60s");
    assert!(!err.contains("falls within"), "{err}");
}
