//! Parsing and grading of challenge files that teachers write.

use super::{SOLUTIONS, assignment, first_failure};
use gossip_workshop::grade::Assignment;

const EXAMPLE: &str = include_str!("../../../examples/sensor-ring.yaml");
const SUMMARY: &str = include_str!("../../fixtures/challenges/styles/summary.py");

fn with_scenario(fields: &str) -> Assignment {
    let scenario = format!("{{name: only, nodes: 6, events: [1s..3s inject $a 3 times], {fields}}}");
    Assignment::parse(&format!("gossip-challenge: 1\nname: own\ntask: Any.\nscenarios: [{scenario}]")).unwrap()
}

#[test]
#[ignore = "slow"]
fn the_example_awards_its_points() {
    let example = Assignment::parse(EXAMPLE).unwrap();
    let scores =
        |program| example.tests.iter().map(|test| test.grade(program, 5, None).unwrap().score).collect::<Vec<_>>();
    assert_eq!(scores(SUMMARY), [4, 4, 2]);
    assert_eq!(scores(include_str!("../../fixtures/challenges/styles/objects.py")), [4, 4, 0]);
    assert_eq!(scores(include_str!("../../fixtures/cases/programs/wrong-restart-write-a.py")), [4, 0, 2]);
    assert_eq!(scores(&example.starter), [0, 0, 0]);
}

#[test]
#[ignore = "slow"]
fn each_property_and_budget_can_pass_and_fail() {
    let [_, pull, quiet, rumor, push_sum, members, _] = SOLUTIONS.map(|(_, solution)| solution);
    let [push_sum, members] = [push_sum, members].map(|program| format!("{program}def on_write(key, value): pass\n"));
    let hoards = format!("{pull}table = [0] * 5000\n");
    for (program, fields, passing, failing) in [
        (pull, "require: [by # converged]", "30s", "3s"),
        (pull, "require: [during #..40s converged]", "30s", "1s"),
        (pull, "require: [by 40s max-latency #]", "30s", "100ms"),
        (pull, "require: [by 30s max-bytes-per-node #]", "5000", "500"),
        (pull, "require: [at 30s messages-per-write-below #]", "200", "20"),
        (pull, "require: [at 30s max-message-size #]", "13", "12"),
        (quiet, "require: [at 30s silent-for #]", "20s", "29s"),
        (quiet, "require: [at 30s #]", "nothing-invented", "only-pull"),
        (rumor, "require: [at 60s stops-after #]", "10", "5"),
        (&push_sum, "require: [by # average 1%]", "60s", "3s"),
        (&members, "settings: {loss: #}, require: [at 30s membership 20s]", "0", "100%"),
        (pull, "budgets: {messages: #}, require: [at 30s converged]", "3", "1"),
        (pull, "budgets: {bytes: #}, require: [at 30s converged]", "50", "10"),
        (pull, "budgets: {steps: #}, require: [at 30s converged]", "500", "2"),
        (&hoards, "budgets: {memory: #}, require: [at 30s converged]", "50000", "4000"),
    ] {
        assert_eq!(first_failure(&with_scenario(&fields.replace('#', passing)), program, 3), None, "{fields}");
        assert_ne!(first_failure(&with_scenario(&fields.replace('#', failing)), program, 3), None, "{fields}");
    }
}

#[test]
fn the_seed_of_a_file_applies_unless_another_is_given() {
    let (seeded, starter) = (Assignment::parse(&format!("{EXAMPLE}seed: 8\n")).unwrap(), assignment("rumor").starter);
    let [own, same, other] =
        [None, Some(8), Some(7)].map(|seed| seeded.tests[0].grade(&starter, 1, seed).unwrap().seed);
    assert!(own == same && own != other);
}

#[test]
fn a_no_break_space_in_prose_is_not_blamed() {
    let file = EXAMPLE.replace("two neighbors.", "two\u{a0}neighbors.");
    assert!(Assignment::parse(&file).is_ok());
    assert!(Assignment::parse(&file.replace("points: 2", "pionts: 2")).err().unwrap().message.contains("pionts"));
}

#[test]
fn a_mistake_is_reported_at_its_line() {
    for (old, new, expected) in [
        ("challenge: 1", "challenge: 2", "format version 2"),
        ("gossip-challenge: 1", "version: 1", "not a challenge file"),
        ("name: sensor-ring", "name: quiet", "built-in"),
        ("name: failures", "name: lossy-links", "Two scenarios"),
        ("points: 4", "points:\u{a0}4", "a no-break space (U+00A0)"),
        ("    nodes: 10", "\u{a0}   nodes: 10", "a no-break space (U+00A0)"),
        ("topology: ring", "topology\u{200b}: ring", "an invisible character (U+200B)"),
        ("- name: battery", "-\u{2003}name: battery", "a special space (U+2003)"),
        ("points: 4", "pionts: 4", "Did you mean “points”?"),
        ("points: 4", "points: 2.5", "whole number"),
        ("min-nodes: 3", "nodes: 3", "appears twice"),
        ("loss: 25%", "loss: lots", "lots"),
        ("messages: 20", "messages: -1", "-1"),
        ("topology: ring", "topology: rng", "rng"),
        ("1s inject $b", "1s inject 9", "node 9"),
        ("1s inject $b", "1s inject $d", "Random nodes"),
        ("20s..30s kill", "30s..20s kill", "ends before it begins"),
        ("6 times", "99999 times", "more than 2000 events"),
        ("6 times", "99999999999 times", "more than 2000 events"),
        ("6 times", "0 times", "Expected a count"),
        ("6 times", "six times", "Expected a count"),
        ("by 120s converged", "by 120 converged", "Expected a time"),
        ("by 120s converged", "by 120s converges", "Did you mean “converged”?"),
        ("by 120s converged", "by 500ms converged", "Every program would pass"),
    ] {
        let line = 1 + EXAMPLE.lines().position(|line| line.contains(old)).expect(old);
        let message = Assignment::parse(&EXAMPLE.replacen(old, new, 1)).err().expect(new).message;
        assert!(message.starts_with(&format!("Line {line}: ")) && message.contains(expected), "{new}: {message}");
    }
    assert!(["", "[", &"- ".repeat(50_000), "a: &x 1\nb: *x"].iter().all(|file| Assignment::parse(file).is_err()));
}

#[test]
fn one_event_too_many_is_blamed_on_the_limit_alone() {
    let message = Assignment::parse(include_str!("too-many-events.yaml")).err().unwrap().message;
    assert_eq!(message, "Line 9: This scenario has more than 2000 events, counting repetitions.");
}
