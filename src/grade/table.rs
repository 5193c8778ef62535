//! The table of a class's grades, which the command line prints and the page saves.

use super::{Assignment, TestResult};
use crate::text::{escape_controls, text_cell};
use serde::Deserialize;

/// The columns before and after those of the tests.
const FIRST_COLUMNS: [&str; 5] = ["file", "challenge", "passed", "score", "max_score"];
const LAST_COLUMN: &str = "feedback";

/// One submission, which becomes one row.
#[derive(Deserialize)]
pub struct Entry {
    /// The program's path, or the student's name.
    pub name: String,
    /// Why there is no program that can run.
    pub problem: Option<String>,
    /// The outcome of each test, in the challenge's order. A test without one earns no points.
    pub results: Vec<Outcome>,
    /// The student's cells in a form's export, which follow the grade's.
    #[serde(default)]
    pub exported: Vec<String>,
}

/// The fields of a serialized [`TestResult`] that the table shows.
#[derive(Deserialize)]
pub struct Outcome {
    score: u32,
    says: Option<String>,
    seed: Option<u32>,
    nodes: Option<u32>,
}

impl From<&TestResult> for Outcome {
    fn from(result: &TestResult) -> Self {
        let failure = result.failure.as_ref();
        Self {
            score: result.score,
            says: failure.map(|failure| failure.says.clone()),
            seed: result.seed,
            nodes: failure.map(|failure| failure.nodes),
        }
    }
}

impl Outcome {
    /// Returns why the test failed, with the run that shows it.
    pub fn explanation(&self) -> Option<String> {
        Some(format!("{} (seed {}, {} nodes)", self.says.as_ref()?, self.seed?, self.nodes?))
    }
}

/// Returns a test's column name, which must differ from the fixed ones. No test has a colon in its name.
pub fn column(test: &str) -> String {
    let is_taken = FIRST_COLUMNS.iter().chain(&[LAST_COLUMN]).any(|fixed| fixed.eq_ignore_ascii_case(test));
    if is_taken { format!("test:{test}") } else { test.into() }
}

/// Returns the table as CSV, with a header. No cell can be taken for a formula, or control a terminal.
///
/// `headings` are those of the entries' [exported](Entry::exported) cells, and may be empty or too few.
pub fn csv(assignment: &Assignment, entries: &[Entry], headings: &[String]) -> String {
    let mut header = Vec::from(FIRST_COLUMNS.map(String::from));
    header.extend(assignment.tests.iter().map(|test| column(&test.name)));
    header.push(LAST_COLUMN.into());
    let width = entries.iter().map(|entry| entry.exported.len()).fold(headings.len(), usize::max);
    let exported: Vec<_> = (0..width).map(|index| exported_column(headings, index, &header)).collect();
    header.extend(exported);
    let mut table = line(&header);
    for entry in entries {
        let mut row = cells(assignment, entry);
        row.extend_from_slice(&entry.exported);
        row.resize(header.len(), String::new());
        table += &line(&row);
    }
    table
}

/// Returns the name of an export's column, which must differ from those of the `grades`.
fn exported_column(headings: &[String], index: usize, grades: &[String]) -> String {
    match headings.get(index).filter(|heading| !heading.is_empty()) {
        None => format!("export:{}", index + 1),
        Some(heading) if grades.iter().any(|taken| taken.eq_ignore_ascii_case(heading)) => format!("export:{heading}"),
        Some(heading) => heading.clone(),
    }
}

fn cells(assignment: &Assignment, entry: &Entry) -> Vec<String> {
    let tests = &assignment.tests;
    let mut scores = vec![0; tests.len()];
    let mut feedback = entry.problem.clone();
    for ((test, outcome), score) in tests.iter().zip(&entry.results).zip(&mut scores) {
        *score = outcome.score;
        if feedback.is_none() {
            feedback = outcome.explanation().map(|explanation| format!("{}: {explanation}", test.label));
        }
    }
    let has_passed = feedback.is_none() && entry.results.len() == tests.len();
    let mut cells = vec![
        entry.name.clone(),
        assignment.name.clone(),
        has_passed.to_string(),
        scores.iter().sum::<u32>().to_string(),
        tests.iter().map(|test| test.points).sum::<u32>().to_string(),
    ];
    cells.extend(scores.iter().map(u32::to_string));
    cells.push(feedback.unwrap_or_default());
    cells
}

/// Joins cells as RFC 4180 does. The `csv` crate is not part of the page.
fn line(cells: &[String]) -> String {
    let mut line = String::new();
    for (index, cell) in cells.iter().enumerate() {
        let cell = escape_controls(&text_cell(cell));
        line += &if cell.contains([',', '"', '\n']) { format!("\"{}\"", cell.replace('"', "\"\"")) } else { cell };
        line.push(if index + 1 < cells.len() { ',' } else { '\n' });
    }
    line
}
