//! The grader: correct programs pass, and wrong ones fail for their real reason.

mod cases;
mod claims;
#[cfg(feature = "cli")]
mod cli;
mod diagnosis;
mod files;
mod margins;
mod mutants;
mod rules;
mod table;

use gossip_workshop::engine::log::LogLine;
use gossip_workshop::grade::{self, Assignment, TestResult, challenges};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

const SEED: Option<u32> = Some(1);

/// The model solution of each challenge. These are not shipped with the web page.
const SOLUTIONS: [(&str, &str); 7] = [
    ("anti-entropy", include_str!("../../fixtures/challenges/anti_entropy.py")),
    ("only-pull", include_str!("../../fixtures/challenges/only_pull.py")),
    ("quiet", include_str!("../../fixtures/challenges/quiet.py")),
    ("rumor", include_str!("../../fixtures/challenges/rumor.py")),
    ("push-sum", include_str!("../../fixtures/challenges/push_sum.py")),
    ("members", include_str!("../../fixtures/challenges/members.py")),
    ("broadcast", include_str!("../../fixtures/challenges/broadcast.py")),
];

fn assignment(challenge: &str) -> Assignment {
    grade::find(challenge).expect(challenge).into()
}

fn result(challenge: &str, test: &str, program: &str, runs: u32) -> TestResult {
    let test = assignment(challenge).tests.into_iter().find(|other| other.name == test).expect(test);
    test.grade(program, runs, SEED).expect("a program that runs")
}

/// Returns the name of the first test that a program fails, with the explanation.
fn first_failure(assignment: &Assignment, program: &str, runs: u32) -> Option<String> {
    assignment.tests.iter().find_map(|test| match test.grade(program, runs, SEED) {
        Ok(result) => result.failure.map(|failure| format!("{}: {}", test.name, failure.says)),
        Err(problems) => Some(problems[0].message.clone()),
    })
}

#[track_caller]
fn assert_explains(test: &str, program: &str, expected: &str) -> grade::Failure {
    let failure = result("anti-entropy", test, program, 20).failure.expect("it fails");
    assert!(failure.says.contains(expected), "{}", failure.says);
    failure
}

#[test]
#[ignore = "slow"]
fn every_challenge_has_a_solution_and_begins_unsolved() {
    assert_eq!(SOLUTIONS.map(|(name, _)| name).to_vec(), challenges::ALL.iter().map(|c| c.name).collect::<Vec<_>>());
    for (challenge, solution) in SOLUTIONS {
        let assignment = assignment(challenge);
        assert_eq!(first_failure(&assignment, solution, crate::repetitions(20)), None, "{challenge}");
        assert_ne!(first_failure(&assignment, &assignment.starter, 2), None, "{challenge} is solved from the start");
    }
}

/// Sending the whole table is too expensive, even if it is sent rarely.
#[test]
#[ignore = "slow"]
fn the_byte_budget_rejects_sending_the_whole_table() {
    let solved = include_str!("../../../python/tests/programs/solved.py");
    for program in [solved, include_str!("../../fixtures/challenges/styles/objects.py")] {
        let says = first_failure(&assignment("anti-entropy"), program, 5).unwrap();
        assert!(says.starts_with("byte-budget") && says.contains("checksum(known)"), "{says}");
    }
    for share in ["0.33", "0.25", "0.2"] {
        let seldom = solved.replace("random_peers(1):", &format!("random_peers(1) if random() < {share} else []:"));
        assert_eq!(result("anti-entropy", "byte-budget", &seldom, 3).passed, 0, "{share}");
    }
}

#[test]
#[ignore = "slow"]
fn invented_overwritten_and_removed_entries_are_named() {
    assert_explains(
        "four-nodes",
        include_str!("../../fixtures/challenges/styles/overwrites.py"),
        "overwrote the update with the older",
    );
    let invents = include_str!("../../fixtures/challenges/styles/invents.py");
    assert_eq!(result("anti-entropy", "four-nodes", invents, 5).passed, 0);
    let inflates = "known = {}\ndef on_write(key, value): known[key] = 99\ndef on_message(sender, message): pass\n";
    assert_explains("nothing-invented", inflates, "= 99 in known, which no client wrote.");
    let forgets = format!("{inflates}def on_tick(): known.clear()\n");
    assert_eq!(result("anti-entropy", "four-nodes", &forgets, 5).passed, 0);
    let expires = format!("{}def on_tick(): known.clear()\n", assignment("anti-entropy").starter);
    assert_explains("four-nodes", &expires, "removed it from known");
}

/// With two nodes, this program would fail for another reason: there is no node 3.
#[test]
#[ignore = "slow"]
fn a_shrunk_run_fails_for_the_same_reason_as_the_original() {
    let four = assignment("quiet").starter.replace("random_peers(1)", "{1, 2, 3, 4} - {me}");
    assert_eq!(result("anti-entropy", "four-nodes", &four, 20).passed, 20);
    assert_eq!(assert_explains("lost-messages", &four, "No message reached node 5 after that.").nodes, 5);
}

#[test]
#[ignore = "slow"]
fn a_failure_is_shrunk_and_its_replay_shows_it() {
    let starter = assignment("anti-entropy").starter;
    for (test, cause) in [
        ("lost-messages", "the message was lost"),
        ("restart", "when it crashed"),
        ("partition", "a partition blocked"),
    ] {
        let failure = assert_explains(test, &starter, cause);
        assert_eq!(failure.nodes, 2);
        let mut replay = registry::BUILTIN.begin(&scenario::read(&failure.scenario).unwrap()).unwrap();
        replay.advance(Instant::from_micros(300_000_000), u64::MAX);
        let is_at_cause = |line: &LogLine| line.at_us == failure.at && line.node.number() == failure.node;
        assert!(replay.log(0, usize::MAX).iter().any(is_at_cause), "{test}");
        let node = replay.inspect(NodeId::new(failure.node)).unwrap();
        assert_ne!(node.known.iter().map(|known| (known.origin, known.version)).collect::<Vec<_>>(), node.truth);
    }
}

#[test]
#[ignore = "slow"]
fn a_storm_stops_the_test_and_grows_in_its_replay_until_nodes_crash() {
    let storm = result("anti-entropy", "partition", include_str!("../../fixtures/cases/programs/wrong-storm-a.py"), 20);
    let failure = storm.failure.unwrap();
    assert_eq!((storm.skipped, failure.nodes), (19, 4));
    let mut replay = registry::BUILTIN.begin(&scenario::read(&failure.scenario).unwrap()).unwrap();
    let [before, during, _] = [storm.onset.unwrap(), failure.at, 5e6].map(|at| {
        assert!(replay.advance(Instant::from_micros(at as u64), 200_000) < 200_000);
        replay.status().in_flight
    });
    assert!(before < 10 && during > 500, "{before} then {during}");
    assert!(replay.status().up < 4);
}

#[test]
#[ignore = "slow"]
fn the_default_seed_is_7_whatever_the_programs_text() {
    let challenge = grade::find("anti-entropy").unwrap();
    let test = &assignment("anti-entropy").tests[2];
    let seed = |program: &str, seed| test.grade(program, 5, seed).unwrap().seed.unwrap();
    let (plain, commented) = (challenge.starter, &format!("{}# again\n", challenge.starter));
    assert_eq!(seed(plain, None), seed(&format!("\u{feff}{}", plain.replace('\n', "\r\n")), None));
    assert_eq!(seed(plain, Some(7)), seed(commented, Some(7)));
    assert_ne!(seed(plain, Some(7)), seed(plain, Some(8)));
    assert_eq!([seed(plain, None), seed(commented, None)], [seed(plain, Some(7)); 2]);
}
