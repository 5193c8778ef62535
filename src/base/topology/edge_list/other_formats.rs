//! Recognizes other graph formats, so that they are refused by name instead of being misread.

use super::at_line;
use crate::knob::Problem;

const GML_OR_DOT: &str = "a GML or DOT file";
/// Each format, with the lowercase prefixes that identify its files.
const PREFIXES: [(&str, &[&str]); 5] = [
    ("a Matrix Market matrix", &["%%matrixmarket"]),
    ("a Pajek file", &["*vertices", "*network"]),
    (GML_OR_DOT, &["graph [", "graph {", "digraph ", "strict "]),
    ("XML", &["<?xml", "<graphml", "<gexf"]),
    ("JSON", &["{", "[[", "[{", "[\n"]),
];
/// Like [`PREFIXES`], but an edge list may start the same way.
const AMBIGUOUS_PREFIXES: [(&str, &[&str]); 1] = [("a LEDA file", &["leda.graph"])];
/// The number of lines in which to look for the start of a GML or DOT graph.
const MAX_PREAMBLE_LINES: usize = 100;
const LGL_WARNING: &str = " Warning: if the comments name nodes, this is an LGL file. Save it as an edge list instead.";

/// Refuses LGL by its extension, because its text may also be a valid edge list.
pub fn check_name(name: &str) -> Result<(), Problem> {
    if name.to_lowercase().ends_with(".lgl") { Err(refusal("an LGL file")) } else { Ok(()) }
}

/// Refuses a file that starts like another format.
pub fn check_start(text: &str) -> Result<(), Problem> {
    if has_dimacs_header(text) {
        return Err(refusal("a DIMACS file"));
    }
    format_by_prefix(text, &PREFIXES).map_or(Ok(()), |format| Err(refusal(format)))
}

/// Finds the line `p edge NODES LINKS` after any `c` comments. Read as an edge list, each link would start at “e” or “a”.
fn has_dimacs_header(text: &str) -> bool {
    let mut lines = text.lines().map(|line| Vec::from_iter(line.split_whitespace()));
    let header = lines.find(|words| !matches!(words[..], [] | ["c", ..])).unwrap_or_default();
    let ["p", "edge" | "edges" | "max" | "sp" | "col", nodes, links] = header[..] else { return false };
    nodes.parse::<u32>().is_ok() && links.parse::<u32>().is_ok()
}

/// Names the likely format of a text that was refused with `problem`.
pub fn explain(text: &str, mut problem: Problem) -> Problem {
    if let Some(format) = format_by_prefix(text, &AMBIGUOUS_PREFIXES) {
        return refusal(format);
    }
    if opens_graph_block(text) {
        return refusal(GML_OR_DOT);
    }
    // It may also be an edge list with one broken line, so the message keeps that line.
    problem.message.extend(lgl_warning(text));
    problem
}

fn refusal(format: &str) -> Problem {
    at_line(1, &format!("This is {format}. Save it as an edge list, with one link per line."))
}

fn format_by_prefix(text: &str, formats: &[(&'static str, &[&str])]) -> Option<&'static str> {
    let start = text.trim_start().chars().take(20).collect::<String>().to_lowercase();
    let (format, _) = formats.iter().find(|(_, all)| all.iter().any(|prefix| start.starts_with(prefix)))?;
    Some(format)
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

/// Warns if the text is valid LGL: a line `# node`, then that node's neighbors, each with an optional weight.
pub fn lgl_warning(text: &str) -> Option<&'static str> {
    let is_lgl = |line: &str| {
        if let Some(heading) = line.trim_start().strip_prefix('#') {
            return heading.split_whitespace().count() == 1;
        }
        let mut after_name = line.split_whitespace().skip(1);
        let is_weight = after_name.next().is_none_or(|word| word.parse::<f64>().is_ok());
        is_weight && after_name.next().is_none() && !line.contains([',', ';', '|'])
    };
    (text.trim_start().starts_with('#') && text.lines().all(is_lgl)).then_some(LGL_WARNING)
}
