//! Mutation testing of the challenges: every mutant of a model solution fails, unless it is listed as still correct.
//! Each explanation must be true, and the stepper must usually open in the mutated function.

use super::{SOLUTIONS, assignment, claims, first_failure};
use gossip_workshop::grade::stepper::Call;
use gossip_workshop::grade::{Assignment, TestResult};

/// Flipped or dropped comparisons. They count as common student mistakes, as does a dropped `global`, send or reply.
const COMPARISONS: [(&str, &str); 9] = [
    (" > ", " < "),
    (" > ", " != "),
    (" < ", " > "),
    (" <= ", " > "),
    (" == ", " != "),
    (" != ", " == "),
    ("\" in ", "\" not in "),
    (" and heard < 10", ""),
    ("silent[node] < 10 and ", ""),
];

const OTHER_REPLACEMENTS: [(&str, &str); 12] = [
    (" > ", " >= "),
    (" < ", " <= "),
    (" <= ", " < "),
    (" += ", " = "),
    (" and ", " or "),
    ("] = value", "] = 1"),
    ("total / 2", "total / 3"),
    ("< 10", "< 1"),
    ("< 10", "< 25"),
    ("checksum(known)", "len(known)"),
    ("random_peers(1)", "[1 if me > 1 else 2]"),
    ("random_peers(3)", "[1 if me > 1 else 2]"),
];

/// Returns the mutations of one line, each with whether it is one of the common mistakes.
fn mutations(statement: &str) -> Vec<(String, bool)> {
    let mut mutations = match statement {
        _ if statement.starts_with("if ") => vec![("if True:".into(), true), ("if False:".into(), true)],
        _ if statement.is_empty() || statement.ends_with(':') => Vec::new(),
        _ => vec![("pass".into(), statement.starts_with("global ") || statement.starts_with("send("))],
    };
    if let Some((kept, _)) = statement.rsplit_once(", ").filter(|_| statement.starts_with("global ")) {
        mutations.push((kept.into(), true));
    }
    for (replacements, is_common) in [(&COMPARISONS[..], true), (&OTHER_REPLACEMENTS[..], false)] {
        let applicable = replacements.iter().filter(|(old, _)| statement.contains(old));
        mutations.extend(applicable.map(|(old, new)| (statement.replacen(old, new, 1), is_common)));
    }
    mutations
}

fn failed_test(assignment: &Assignment, program: &str, runs: u32) -> Option<TestResult> {
    let mut results = assignment.tests.iter().map(|test| test.grade(program, runs, super::SEED).expect(program));
    results.find(|result| result.failure.is_some())
}

/// Counts how often the stepper opened at or near the mutation, for one class of mutants.
#[derive(Debug, Default)]
struct Score {
    failed: u32,
    at_line: u32,
    /// Failures that opened in a handler call that runs the mutated function. Includes `at_line`.
    in_handler: u32,
}

impl Score {
    /// Records a failed mutant of the line at `index`. Returns whether the opened call runs the mutated function.
    fn add(&mut self, lines: &[&str], index: usize, call: &Call) -> bool {
        let definition = lines[..=index].iter().rposition(|line| !line.starts_with(' ') && !line.is_empty()).unwrap();
        let is_in_handler = call.lines.contains(&(definition as u32 + 1));
        self.failed += 1;
        self.at_line += u32::from(call.lines[call.step] == index as u32 + 1);
        self.in_handler += u32::from(is_in_handler);
        is_in_handler
    }
}

/// Run with `--nocapture` to see the scores, and each common mistake for which the stepper opens elsewhere.
#[test]
#[ignore = "slow"]
fn every_mutant_that_breaks_the_property_fails_with_a_true_explanation() {
    let listed = include_str!("../../fixtures/challenges/correct-mutants.txt").lines();
    let mut correct: Vec<_> = listed.filter(|line| !line.is_empty() && !line.starts_with('#')).collect();
    let (mut common, mut others, mut wrong) = (Score::default(), Score::default(), Vec::new());
    for (challenge, solution) in SOLUTIONS {
        let (assignment, lines) = (assignment(challenge), solution.lines().collect::<Vec<_>>());
        for (index, line) in lines.iter().enumerate() {
            let statement = line.split('#').next().unwrap().trim();
            for (mutation, is_common) in mutations(statement) {
                let name = format!("{challenge}:{}: {mutation}", index + 1);
                let changed = line.replacen(statement, &mutation, 1);
                let mutant = [&lines[..index], &[&changed], &lines[index + 1..]].concat().join("\n");
                if correct.contains(&name.as_str()) {
                    correct.retain(|other| *other != name);
                    let failure = first_failure(&assignment, &mutant, 1);
                    wrong.extend(failure.map(|says| format!("{name} is correct but failed {says}")));
                    continue;
                }
                let Some(result) = [1, 20].into_iter().find_map(|runs| failed_test(&assignment, &mutant, runs)) else {
                    wrong.push(format!("{name} survived"));
                    continue;
                };
                match claims::verify(&result) {
                    Ok(call) if !is_common => _ = others.add(&lines, index, &call),
                    Ok(call) if common.add(&lines, index, &call) => {}
                    Ok(call) => println!("{name} opens at {}: {}", call.lines[call.step], result.failure.unwrap().says),
                    Err(untrue) => wrong.push(format!("{name}: {untrue}")),
                }
            }
        }
    }
    println!("common mistakes: {common:?}\nother mutations: {others:?}");
    assert!(wrong.is_empty() && common.failed + others.failed > 100, "{}", wrong.join("\n"));
    assert!(correct.is_empty(), "no such mutants: {correct:?}");
    assert!(common.in_handler * 100 >= common.failed * 80, "{common:?}");
}
