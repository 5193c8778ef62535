//! Mutation testing of the challenges: every mutant of a model solution fails, unless it is listed as still correct.

use super::{SOLUTIONS, assignment, first_failure};

const REPLACEMENTS: [(&str, &str); 17] = [
    (" > ", " < "),
    (" > ", " >= "),
    (" > ", " != "),
    (" < ", " > "),
    (" < ", " <= "),
    (" <= ", " < "),
    (" == ", " != "),
    (" != ", " == "),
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

/// Returns the mutations of one line: a condition that always or never holds, a deleted statement, a wrong operator.
fn mutations(statement: &str) -> Vec<String> {
    let structural: &[&str] = match statement {
        _ if statement.starts_with("if ") => &["if True:", "if False:"],
        _ if statement.is_empty() || statement.ends_with(':') => &[],
        _ => &["pass"],
    };
    let applicable = REPLACEMENTS.iter().filter(|(old, _)| statement.contains(old));
    let replaced = applicable.map(|(old, new)| statement.replacen(old, new, 1));
    structural.iter().map(ToString::to_string).chain(replaced).collect()
}

#[test]
fn every_mutant_that_breaks_the_property_fails() {
    let listed = include_str!("../challenges/correct-mutants.txt").lines();
    let mut correct: Vec<_> = listed.filter(|line| !line.is_empty() && !line.starts_with('#')).collect();
    let (mut killed, mut wrong) = (0, Vec::new());
    for (challenge, solution) in SOLUTIONS {
        let (assignment, lines) = (assignment(challenge), solution.lines().collect::<Vec<_>>());
        for (index, line) in lines.iter().enumerate() {
            let statement = line.split('#').next().unwrap().trim();
            for mutation in mutations(statement) {
                let name = format!("{challenge}:{}: {mutation}", index + 1);
                let changed = line.replacen(statement, &mutation, 1);
                let mutant = [&lines[..index], &[&changed], &lines[index + 1..]].concat().join("\n");
                let fails = |runs| first_failure(&assignment, &mutant, runs);
                if correct.contains(&name.as_str()) {
                    correct.retain(|other| *other != name);
                    wrong.extend(fails(1).map(|says| format!("{name} is correct but failed {says}")));
                } else if fails(1).or_else(|| fails(20)).is_some() {
                    killed += 1;
                } else {
                    wrong.push(format!("{name} survived"));
                }
            }
        }
    }
    assert!(wrong.is_empty() && killed > 100, "{killed} killed\n{}", wrong.join("\n"));
    assert!(correct.is_empty(), "no such mutants: {correct:?}");
}
