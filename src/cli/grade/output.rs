//! Writes grades for a terminal, a spreadsheet or Gradescope. The engine has already escaped the programs' text.

use super::Submission;
use crate::cli::Failure;
use crate::cli::output::{note, text_cell, write_json};
use crate::grade::{Assignment, Description, TestDescription, TestResult};
use serde_json::json;
use std::io::{self, Write};

/// The CSV columns before and after those of the tests.
const FIRST_COLUMNS: [&str; 5] = ["file", "challenge", "passed", "score", "max_score"];
const LAST_COLUMN: &str = "feedback";

/// Returns the lines that explain a failed test.
fn feedback(result: &TestResult) -> Vec<String> {
    let (Some(failure), Some(seed)) = (&result.failure, result.seed) else { return Vec::new() };
    let explanation = format!("{} (seed {seed}, {} nodes)", failure.says, failure.nodes);
    let printed = result.printed.iter().map(|line| format!("Node {} printed: {line}", failure.node));
    std::iter::once(explanation).chain(printed).collect()
}

fn run_count(TestResult { passed, of, skipped, .. }: &TestResult) -> String {
    if *skipped == 0 { format!("{passed} of {of}") } else { format!("{passed} of {of} ({skipped} skipped)") }
}

/// Writes one program's results as text. With `is_class`, adds a heading and lists only the failed tests.
pub fn text(submission: &Submission, is_class: bool, out: &mut impl Write) -> io::Result<()> {
    let Submission { file, score, max_score, problem, rows, .. } = submission;
    if is_class {
        writeln!(out, "== {file}")?;
    }
    if let Some(problem) = problem {
        writeln!(out, "This program can't run: {problem}")?;
    } else {
        let width = rows.iter().map(|row| row.label.chars().count()).max().unwrap_or_default();
        for row in rows.iter().filter(|row| !is_class || row.passed < row.of) {
            let mark = if row.passed == row.of { "passed" } else { "FAILED" };
            writeln!(out, "{mark}  {:width$}  {}", row.label, run_count(row))?;
            feedback(row).iter().try_for_each(|line| writeln!(out, "        {line}"))?;
        }
    }
    writeln!(out, "Score: {score} of {max_score}{}", if is_class { "\n" } else { "" })
}

pub fn rules(challenge: &Description, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "{}\n\n{}\n\n{}", challenge.label, challenge.task, challenge.rules.join("\n"))?;
    for TestDescription { test, conditions, requirements, budgets } in &challenge.tests {
        let points = if test.points == 1 { "point" } else { "points" };
        writeln!(out, "\n{} ({}, {} {points})", test.label, test.name, test.points)?;
        for (heading, sentences) in [("Conditions", conditions), ("Required", requirements), ("Budgets", budgets)] {
            writeln!(out, "  {heading:12}{}", sentences.join(&format!("\n{:14}", "")))?;
        }
    }
    Ok(())
}

/// Returns a test's column name, which must differ from the fixed ones. No test has a colon in its name.
fn column(test: &str) -> String {
    if !FIRST_COLUMNS.iter().chain(&[LAST_COLUMN]).any(|fixed| fixed.eq_ignore_ascii_case(test)) {
        return test.into();
    }
    note(format!("The table already has a column “{test}”, so the test of that name is in “test:{test}”."));
    format!("test:{test}")
}

pub fn csv(assignment: &Assignment, submissions: &[Submission], out: &mut impl Write) -> io::Result<()> {
    let mut table = csv::Writer::from_writer(Vec::new());
    let tests = assignment.tests.iter().map(|test| column(&test.name));
    let header = FIRST_COLUMNS.map(String::from).into_iter().chain(tests).chain([LAST_COLUMN.into()]);
    table.write_record(header.map(|name| text_cell(&name)))?;
    for Submission { file, challenge, passed, score, max_score, problem, rows } in submissions {
        let first_failure = rows.iter().find_map(|row| Some(format!("{}: {}", row.label, feedback(row).first()?)));
        let mut record = vec![text_cell(file), text_cell(challenge), passed.to_string()];
        record.extend([score, max_score].into_iter().chain(rows.iter().map(|row| &row.score)).map(u32::to_string));
        record.push(text_cell(&problem.clone().or(first_failure).unwrap_or_default()));
        table.write_record(record)?;
    }
    table.flush()?;
    out.write_all(table.get_ref())
}

pub fn gradescope(submission: &Submission, out: &mut impl Write) -> Result<(), Failure> {
    let test = |row: &TestResult| {
        let lines = [vec![format!("Runs passed: {}", run_count(row))], feedback(row)].concat();
        json!({
            "name": row.label,
            "score": row.score,
            "max_score": row.max_score,
            "status": if row.passed == row.of { "passed" } else { "failed" },
            "output": lines.join("\n"),
            "output_format": "text",
        })
    };
    let output = submission.problem.as_ref().map(|problem| format!("This program can't run: {problem}"));
    let results = json!({
        "score": submission.score,
        "output": output.unwrap_or_default(),
        "output_format": "text",
        "tests": submission.rows.iter().map(test).collect::<Vec<_>>(),
    });
    write_json(&results, out)
}

/// Tells a student why nothing was graded.
pub fn gradescope_error(message: &str, out: &mut impl Write) -> Result<(), Failure> {
    write_json(&json!({ "score": 0, "output": message, "output_format": "text" }), out)
}
