//! Writes grades for a terminal, a spreadsheet or Gradescope. The engine has already escaped the programs' text.

use super::Submission;
use crate::cli::Failure;
use crate::cli::output::{note, write_json};
use crate::grade::table::{self, Entry, Outcome};
use crate::grade::{Assignment, Description, TestDescription, TestResult};
use serde_json::json;
use std::io::{self, Write};

/// Returns the lines that explain a failed test.
fn feedback(result: &TestResult) -> Vec<String> {
    let (Some(failure), Some(explanation)) = (&result.failure, Outcome::from(result).explanation()) else {
        return Vec::new();
    };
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

pub fn csv(assignment: &Assignment, submissions: &[Submission], out: &mut impl Write) -> io::Result<()> {
    for test in &assignment.tests {
        let (name, column) = (&test.name, table::column(&test.name));
        if column != *name {
            note(format!("The table already has a column “{name}”, so the test of that name is in “{column}”."));
        }
    }
    let entry = |submission: &Submission| Entry {
        name: submission.file.clone(),
        problem: submission.problem.clone(),
        results: submission.rows.iter().map(Outcome::from).collect(),
        exported: Vec::new(),
    };
    let entries: Vec<_> = submissions.iter().map(entry).collect();
    out.write_all(table::csv(assignment, &entries, &[]).as_bytes())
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
