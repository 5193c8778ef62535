//! Recognizes other graph formats, so that they are refused by name instead of being misread.

use super::at_line;
use super::rows::Row;
use crate::knob::Problem;
use std::collections::BTreeSet;

const GML_OR_DOT: &str = "a GML or DOT file";
/// Each format, with the lowercase prefixes that identify its files.
const PREFIXES: [(&str, &[&str]); 7] = [
    ("a Matrix Market matrix", &["%%matrixmarket"]),
    ("a Pajek file", &["*vertices", "*network"]),
    (GML_OR_DOT, &["graph [", "graph {", "digraph ", "strict "]),
    ("a LEDA file", &["leda.graph"]),
    ("a DIMACS file", &["c created by ", "p edge ", "p max "]),
    ("XML", &["<?xml", "<graphml", "<gexf"]),
    ("JSON", &["{", "[[", "[{", "[\n"]),
];
/// The number of lines in which to look for the start of a GML or DOT graph.
const MAX_PREAMBLE_LINES: usize = 100;

/// Refuses a file that starts like another format.
pub fn check_start(text: &str) -> Result<(), Problem> {
    let start = text.trim_start().chars().take(20).collect::<String>().to_lowercase();
    let format = match PREFIXES.iter().find(|(_, all)| all.iter().any(|prefix| start.starts_with(prefix))) {
        Some((format, _)) => *format,
        None if opens_graph_block(text) => GML_OR_DOT,
        None => return Ok(()),
    };
    Err(at_line(1, &format!("This is {format}. Save it as an edge list, with one link per line.")))
}

/// Finds a line such as `graph G {`, which may follow comments or GML's `Creator`. The bracket may be on the next line.
fn opens_graph_block(text: &str) -> bool {
    let lines = Vec::from_iter(text.lines().take(MAX_PREAMBLE_LINES).map(str::trim));
    lines.windows(2).any(|pair| {
        let keyword = pair[0].split([' ', '{', '[']).next();
        let has_bracket = pair[0].ends_with(['{', '[']) || matches!(pair[1], "{" | "[");
        matches!(keyword, Some("graph" | "digraph" | "strict")) && has_bracket
    })
}

/// Refuses LGL, in which a line `# node` is followed by that node's neighbors, each with an optional weight.
///
/// With weights, it looks like an edge list with comments.
pub fn check_lgl(text: &str, rows: &[Row<'_>]) -> Result<(), Problem> {
    let is_number = |word: &str| word.parse::<f64>().is_ok();
    let is_neighbor = |row: &Row<'_>| row.fields.len() == 1 || row.fields.len() == 2 && is_number(row.field(1));
    if rows.is_empty() || !text.trim_start().starts_with("# ") || !rows.iter().all(is_neighbor) {
        return Ok(());
    }
    let mut headings = text.lines().filter_map(|line| line.trim().strip_prefix("# "));
    if headings.clone().any(|heading| heading.contains(char::is_whitespace)) {
        return Ok(());
    }
    // LGL lists each neighbor of a node once. So a single heading above repeated ids is only a comment.
    let neighbors = BTreeSet::from_iter(rows.iter().map(|row| row.field(0)));
    if headings.clone().count() == 1 && neighbors.len() < rows.len() {
        return Ok(());
    }
    // Words above rows of numbers, such as `# friends`, are comments rather than nodes.
    let named_rows = rows.iter().filter(|row| !is_number(row.field(0))).count();
    if !headings.any(is_number) && 2 * named_rows < rows.len() {
        return Ok(());
    }
    let cause = "This looks like an LGL file, which lists each node's neighbors under its name. \
                 Save it as an edge list, or delete its comments if it is one.";
    Err(at_line(1, cause))
}
