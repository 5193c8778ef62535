//! Reads each test's duration from the output of the test runners, and lists the slowest tests.

use crate::failures;
use crate::shell::{Result, Shell, run_and_read};
use std::process::Command;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::channel;

const LISTED_PER_RUNNER: usize = 10;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Runner {
    Rust,
    Node,
    Playwright,
}

#[derive(Debug, PartialEq)]
struct Timing {
    runner: Runner,
    test: String,
    seconds: f64,
}

/// The test durations recorded so far, shared by both threads that run steps.
static TIMINGS: Mutex<Vec<Timing>> = Mutex::new(Vec::new());
static SLOW_TESTS_IGNORED: AtomicUsize = AtomicUsize::new(0);

/// Runs a test command, and records the durations that it prints. The error names the tests that failed.
pub fn run_timed(shell: &Shell, command: &mut Command) -> Result {
    let (sender, output) = channel();
    let result = run_and_read(shell, command, move |line| {
        TIMINGS.lock().expect("no holder panics").extend(parse(line));
        if line.trim_end().ends_with(" ... ignored, slow") {
            SLOW_TESTS_IGNORED.fetch_add(1, Ordering::Relaxed);
        }
        let _ = sender.send(line.to_owned());
    });
    result.map_err(|error| failures::describe(error, failures::find(&Vec::from_iter(output.try_iter()))))
}

/// Returns how many Rust tests have been left out so far because they are marked as slow.
pub fn slow_tests_ignored() -> usize {
    SLOW_TESTS_IGNORED.load(Ordering::Relaxed)
}

/// Prints the slowest tests of each runner that has run.
pub fn print() {
    print!("{}", list(&TIMINGS.lock().expect("no holder panics")));
}

fn list(timings: &[Timing]) -> String {
    let mut text = String::new();
    for runner in [Runner::Rust, Runner::Node, Runner::Playwright] {
        let mut own: Vec<_> = timings.iter().filter(|timing| timing.runner == runner).collect();
        if own.is_empty() {
            continue;
        }
        own.sort_by(|a, b| b.seconds.total_cmp(&a.seconds));
        let total: f64 = own.iter().map(|timing| timing.seconds).sum();
        text += &format!("\nSlowest {runner:?} tests (all {} add up to {total:.0} s):\n", own.len());
        for Timing { test, seconds, .. } in own.into_iter().take(LISTED_PER_RUNNER) {
            text += &format!("{seconds:7.1} s  {test}\n");
        }
    }
    text
}

/// Understands libtest's `--report-time`, Node's `spec` reporter and Playwright's `list` reporter.
fn parse(line: &str) -> Option<Timing> {
    let (start, duration) = line.trim().rsplit_once(' ')?;
    let (runner, test) = if let Some(rest) = start.strip_prefix("test ") {
        (Runner::Rust, rest.split_once(" ... ")?.0)
    } else if let Some(test) = start.strip_prefix("✔ ") {
        (Runner::Node, test)
    } else {
        (Runner::Playwright, start.get(start.find('[')?..).filter(|test| test.contains("] › "))?)
    };
    let duration = duration.strip_prefix(['<', '('])?.strip_suffix(['>', ')'])?;
    let seconds = [("ms", 0.001), ("s", 1.0), ("m", 60.0)]
        .into_iter()
        .find_map(|(unit, factor)| Some(duration.strip_suffix(unit)?.parse::<f64>().ok()? * factor))?;
    Some(Timing { runner, test: test.into(), seconds })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_runner_is_listed_slowest_first_without_its_summary_lines() {
        let output = "
            test papers::karp ... ok <1.500s>
            test papers::demers ... FAILED <12.000s>
            test soak ... ignored, runs for a long time
            test result: ok. 2 passed; 0 failed; finished in 13.50s
            ✔ a link opens (2500.25ms)
              ✓  7 [page] › lab.spec.js:3:1 › a sweep (of two) (1.5m)
              ✓  8 [disk] › share.spec.js:9:1 › a link (600ms)
              2 passed (1.6m)";
        let timings: Vec<_> = output.lines().filter_map(parse).collect();
        let expected = [
            "\nSlowest Rust tests (all 2 add up to 14 s):",
            "   12.0 s  papers::demers",
            "    1.5 s  papers::karp",
            "\nSlowest Node tests (all 1 add up to 3 s):",
            "    2.5 s  a link opens",
            "\nSlowest Playwright tests (all 2 add up to 91 s):",
            "   90.0 s  [page] › lab.spec.js:3:1 › a sweep (of two)",
            "    0.6 s  [disk] › share.spec.js:9:1 › a link\n",
        ];
        assert_eq!(list(&timings), expected.join("\n"));
    }
}
