//! The table of results that `test` and `release` end with.

use crate::shell::Result;
use std::time::Instant;

pub enum Outcome {
    Passed,
    /// No test failed, but these were skipped.
    PassedExcept(Vec<Exception>),
    /// The step did not run, for this reason.
    Skipped(&'static str),
}

pub fn passed(result: Result) -> Result<Outcome> {
    result.map(|()| Outcome::Passed)
}

/// A test that neither passed nor failed, with its status, such as `skipped`.
pub struct Exception {
    pub status: String,
    pub test: String,
}

pub struct Record {
    pub name: &'static str,
    pub seconds: f64,
    pub result: Result<Outcome>,
}

impl Record {
    /// Runs and times a step.
    pub fn of(name: &'static str, step: impl FnOnce() -> Result<Outcome>) -> Self {
        let start = Instant::now();
        let result = step();
        if let Err(problem) = &result {
            println!("{problem}");
        }
        Self { name, seconds: start.elapsed().as_secs_f64(), result }
    }
}

/// Prints the table. Returns false if a step failed.
pub fn report(records: &[Record]) -> bool {
    println!("\n{}", table(records));
    records.iter().all(|record| record.result.is_ok())
}

/// Formats the table. Other tools parse its last line, which counts the passed and failed steps.
fn table(records: &[Record]) -> String {
    let (mut table, mut passed, mut failed) = (String::new(), 0, 0);
    for Record { name, seconds, result } in records {
        let mut row = |status: &str, detail: &str| table += &format!("{status:8} {name:11} {detail}\n");
        match result {
            Ok(Outcome::Skipped(reason)) => row("skipped", reason),
            Ok(_) => {
                passed += 1;
                row("passed", &format!("{seconds:6.1} s"));
            }
            Err(problem) => {
                failed += 1;
                row("FAILED", problem);
            }
        }
        if let Ok(Outcome::PassedExcept(exceptions)) = result {
            exceptions.iter().for_each(|exception| row(&exception.status, &exception.test));
        }
    }
    format!("{table}\n{passed} passed, {failed} failed")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_skipped_is_listed_and_not_counted_as_passed() {
        let partly = Outcome::PassedExcept(vec![Exception { status: "skipped".into(), test: "opens".into() }]);
        let steps = [("browser", partly), ("firefox", Outcome::Skipped("not found"))];
        let table = table(&steps.map(|(name, outcome)| Record { name, seconds: 1.0, result: Ok(outcome) }));
        assert!(table.ends_with("skipped  browser     opens\nskipped  firefox     not found\n\n1 passed, 0 failed"));
    }
}
