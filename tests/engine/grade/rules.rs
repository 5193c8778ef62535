//! A challenge's generated rules match what its tests check.

use super::{assignment, result};
use gossip_workshop::grade::{Assignment, challenges};

/// Returns the challenge's general rules and those of `test`, as one string.
fn rules(assignment: &Assignment, test: &str) -> String {
    let description = assignment.describe();
    let test = description.tests.iter().find(|other| other.test.name == test).expect(test);
    [&description.rules[..], &test.conditions, &test.requirements, &test.budgets].concat().join(" ")
}

#[test]
fn deadlines_loss_rates_budgets_and_variables_are_stated() {
    for (challenge, test, expected) in [
        ("quiet", "lost-messages", &["33% of messages are lost", "Starting 300 s after the last write or fault"][..]),
        ("members", "join", &["list or set “alive”", "At 12 s: every node’s “alive”"]),
        ("members", "restart", &["restart with empty memory", "wrong for 20 s"]),
        ("push-sum", "line", &["number “average”", "topology “line”", "At 300 s", "within 1%", "at most 200 bytes"]),
        ("only-pull", "fifty", &["without entries of “known”", "120 messages, 8000 bytes"]),
        ("anti-entropy", "byte-budget", &["At 110 s: the average node may have sent at most 12000 bytes"]),
        ("anti-entropy", "random-faults", &["Up to 24% of messages", "Within 90 s", "one direction", "partitioned"]),
        ("anti-entropy", "late-writes", &["write during the first 1801 s"]),
    ] {
        let rules = rules(&assignment(challenge), test);
        assert!(expected.iter().all(|part| rules.contains(part)), "{challenge} {test}: {rules}");
    }
}

#[test]
fn the_rules_of_a_file_follow_its_values() {
    let example = include_str!("../../../examples/sensor-ring.yaml");
    let edited = example.replace("25%", "12.5%").replace("by 120s", "by 2m").replace("messages: 20", "messages: 7");
    let rules = rules(&Assignment::parse(&edited).unwrap(), "lossy-links");
    for part in ["12.5% of messages", "By 120 s", "second: 7 messages", "first 10 s", "only to its neighbors"] {
        assert!(rules.contains(part), "{part}: {rules}");
    }
}

#[test]
fn silence_is_stated_from_the_first_check() {
    let scenario = "{name: calm, nodes: 4, events: [1s inject 1], require: [during 30s..60s silent-for 10s]}";
    let file = format!("gossip-challenge: 1\nname: own\ntask: Any.\nscenarios: [{scenario}]");
    let rules = rules(&Assignment::parse(&file).unwrap(), "calm");
    assert!(rules.contains("From 20 s on"), "{rules}");
}

/// This program fails only when a message overtakes one of an earlier tick.
const DETECTS_REORDERING: &str = "
known, latest, ticks = {}, {}, 0
def on_write(key, value): known[key] = value
def on_message(sender, message):
    assert message >= latest.get(sender, 0), 'reordered'
    latest[sender] = message
def on_tick():
    global ticks
    ticks += 1
    for peer in random_peers(3): send(peer, ticks)
";

#[test]
fn every_test_that_claims_reordering_reorders() {
    let mut claims = Vec::new();
    for challenge in challenges::ALL {
        let assignment = Assignment::from(challenge);
        for described in assignment.describe().tests {
            if described.conditions.iter().any(|sentence| sentence.contains("overtake")) {
                let failure = result(challenge.name, &described.test.name, DETECTS_REORDERING, 1).failure;
                assert!(failure.is_some_and(|failure| failure.says.contains("reordered")), "{}", challenge.name);
                claims.push(challenge.name);
            }
        }
    }
    assert_eq!(claims, ["anti-entropy", "quiet"]);
}

#[test]
#[ignore = "slow"]
fn a_test_that_an_empty_program_passes_gets_a_warning() {
    let warnings = |events: &str, require: &str| {
        let scenario = format!("{{name: easy, nodes: 4, events: [{events}], require: [{require}]}}");
        let file = format!("gossip-challenge: 1\nname: own\ntask: Any.\nscenarios: [{scenario}]");
        Assignment::parse(&file).unwrap().warnings().concat()
    };
    for (events, require) in [
        ("1s kill 1, 2s inject 1", "by 30s converged"),
        ("1s..60s inject random", "by 2s converged, at 60s nothing-invented"),
        ("1s inject 1", "at 30s silent-for 10s, at 30s only-pull"),
    ] {
        assert!(warnings(events, require).contains("of 20 runs of the test “easy”"), "{events}");
    }
    assert_eq!(warnings("1s inject 1", "by 30s converged"), "");
    assert!(challenges::ALL.iter().all(|challenge| {
        Assignment::from(challenge).warnings().iter().all(|warning| warning.contains("“nothing-invented”"))
    }));
}
