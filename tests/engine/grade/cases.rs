//! The programs in `tests/fixtures/cases/programs`, against their model-labelled verdicts in `expected.tsv`.

use super::{SEED, assignment, first_failure};
use crate::sampling::every_nth;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/cases/programs");

/// Runs `check` on every `step`th case, if it has this verdict. `check` gets the program, challenge, test and expected
/// text, and returns any mismatch.
fn check_all(verdict: &str, step: usize, check: impl Fn(&str, &str, &str, &str) -> Option<String>) {
    let (mut checked, mut wrong) = (0, Vec::new());
    for line in every_nth(step, include_str!("../../fixtures/cases/programs/expected.tsv").lines().skip(1)) {
        let mut cells = line.split('\t');
        let [file, challenge, expected, test, text] = std::array::from_fn(|_| cells.next().unwrap_or_default());
        assert!(["pass", "fail", "pass-or-refuse"].contains(&expected), "{line}");
        if expected == verdict {
            let program = std::fs::read_to_string(format!("{FOLDER}/{file}")).expect(file);
            wrong.extend(check(&program, challenge, test, text).map(|says| format!("{file}: {says}")));
            checked += 1;
        }
    }
    assert!(checked > 0 && wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow"]
fn correct_programs_pass() {
    check_all("pass", 4, |program, challenge, _, _| first_failure(&assignment(challenge), program, 2));
}

#[test]
#[ignore = "slow"]
fn unsupported_python_is_refused_by_name_at_its_line() {
    check_all("pass-or-refuse", 1, |program, challenge, _, feature| {
        first_failure(&assignment(challenge), program, 2)
            .filter(|says| !(says.contains("line ") && says.contains(feature)))
    });
}

#[test]
#[ignore = "slow"]
fn wrong_programs_fail_for_their_real_reason() {
    check_all("fail", 1, |program, challenge, test, reason| {
        let test = assignment(challenge).tests.into_iter().find(|other| other.name == test).expect(test);
        let says = [2, 20].into_iter().find_map(|runs| match test.grade(program, runs, SEED) {
            Ok(result) => result.failure.map(|failure| failure.says),
            Err(problems) => Some(problems[0].message.clone()),
        });
        Some(says.unwrap_or("passed".into())).filter(|says| !says.contains(reason))
    });
}

/// The first two send all that they know in every message, which exceeds the byte budget however it is written.
#[test]
#[ignore = "slow"]
fn a_score_depends_on_neither_the_version_of_python_nor_the_style() {
    for (name, expected) in
        [("new-syntax-called-invalid", 11), ("new-library-called-mistake", 11), ("dataclass-costs-steps", 12)]
    {
        let program = std::fs::read_to_string(format!("{FOLDER}/../python/{name}.py")).expect(name);
        let results = assignment("anti-entropy").tests.into_iter().map(|test| test.grade(&program, 2, SEED));
        let passed = results.filter(|result| result.as_ref().is_ok_and(|result| result.failure.is_none()));
        assert_eq!(passed.count(), expected, "{name}");
    }
}
