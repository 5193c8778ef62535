//! Finds the failed tests in the output of the test runners, so that the table of results can name them.

/// The maximum number of failed tests to list. More would push the rest of the table off the screen.
const MAX_LISTED: usize = 5;

/// Returns the test that a line reports as failed. Understands libtest, Node's `spec` reporter and
/// `tests/page/browser/exceptions-reporter.js`.
pub fn parse(line: &str) -> Option<String> {
    let line = line.trim();
    let test = match line.strip_prefix("test ") {
        Some(rest) => rest.split_once(" ... FAILED")?.0,
        None => line.strip_prefix("✖ ").filter(|&rest| rest != "failing tests:")?,
    };
    Some(test.into())
}

/// Appends the failed tests to a command's error, one per line.
pub fn describe(error: String, tests: impl IntoIterator<Item = String>) -> String {
    let mut unique = Vec::new();
    // Node reports each failure twice.
    for test in tests {
        if !unique.contains(&test) {
            unique.push(test);
        }
    }
    if unique.len() > MAX_LISTED {
        let unlisted = unique.split_off(MAX_LISTED).len();
        unique.push(format!("and {unlisted} more"));
    }
    unique.iter().fold(error, |text, test| format!("{text}\n  {test}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_failed_test_is_named_once() {
        let output = "
            test papers::karp ... ok <1.500s>
            test papers::demers ... FAILED <12.000s>
            test result: FAILED. 1 passed; 1 failed; finished in 13.50s
            ✔ a link opens (2500.25ms)
            ✖ a file opens (3ms)
            ✖ failing tests:
            ✖ a file opens (3ms)
            ✖ lab.spec.js:9 [page] a sweep: Error: no table";
        let expected =
            "failed\n  papers::demers\n  a file opens (3ms)\n  lab.spec.js:9 [page] a sweep: Error: no table";
        assert_eq!(describe("failed".into(), output.lines().filter_map(parse)), expected);
    }

    #[test]
    fn a_long_list_is_cut_short() {
        let tests = (1..=7).map(|number| number.to_string());
        assert_eq!(describe("failed".into(), tests), "failed\n  1\n  2\n  3\n  4\n  5\n  and 2 more");
    }
}
