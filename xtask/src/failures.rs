//! Finds the failed tests in the output of the test runners, so that the table of results can name them.

/// The maximum number of failed tests to list. More would push the rest of the table off the screen.
const MAX_LISTED: usize = 5;
/// Longer panic messages are truncated, because `assert_eq!` prints both values in full.
const MAX_MESSAGE_CHARS: usize = 200;

/// Returns the failed tests in a runner's `output`. Each Rust test includes its panic message, because a truncated CI
/// log may show only the table of results.
pub fn find(output: &[String]) -> impl Iterator<Item = String> {
    output.iter().filter_map(|line| parse(line)).map(|test| match panic_message(output, &test) {
        Some(message) => format!("{test}: {message:.MAX_MESSAGE_CHARS$}"),
        None => test,
    })
}

/// Returns the panic message of `test`, joined into one line. libtest names each thread after its test.
fn panic_message(output: &[String], test: &str) -> Option<String> {
    let thread = format!("thread '{test}' ");
    let start = output.iter().position(|line| line.starts_with(&thread) && line.contains("panicked at"))?;
    let is_end = |line: &str| line.is_empty() || line.starts_with("note: ") || line == "stack backtrace:";
    let lines = output[start + 1..].iter().map(|line| line.trim()).take_while(|line| !is_end(line));
    Some(Vec::from_iter(lines).join(" "))
}

/// Returns the test that a line reports as failed. Understands libtest, Node's `spec` reporter and
/// `tests/page/browser/exceptions-reporter.js`.
fn parse(line: &str) -> Option<String> {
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

    fn summarize(output: &str) -> String {
        describe("failed".into(), find(&Vec::from_iter(output.lines().map(String::from))))
    }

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
        assert_eq!(summarize(output), expected);
    }

    #[test]
    fn a_rust_test_is_listed_with_its_panic_message() {
        let output = "\
test http::serves_the_page ... FAILED <0.102s>
test http::serves ... FAILED <60.004s>

---- http::serves_the_page stdout ----

thread 'http::serves_the_page' (4711) panicked at node/tests/real/http.rs:31:5:
assertion `left == right` failed
  left: 404
 right: 200
stack backtrace:
   0: __rustc::rust_begin_unwind

---- http::serves stdout ----

thread 'http::serves' (4712) panicked at node/tests/real/cluster.rs:52:9:
waited for a minute until it listens
note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace";
        let expected = "\
failed
  http::serves_the_page: assertion `left == right` failed left: 404 right: 200
  http::serves: waited for a minute until it listens";
        assert_eq!(summarize(output), expected);
    }

    #[test]
    fn a_long_list_is_cut_short() {
        let tests = (1..=7).map(|number| number.to_string());
        assert_eq!(describe("failed".into(), tests), "failed\n  1\n  2\n  3\n  4\n  5\n  and 2 more");
    }
}
