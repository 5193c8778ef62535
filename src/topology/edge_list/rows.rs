//! Splits an edge list into rows and fields. A CSV parser would not do: networkx separates fields by spaces, and
//! writes tuples and dictionaries without quotes.

use super::at_line;
use crate::knob::Problem;

/// Repeated links do not count as links, so rows need a limit of their own.
const MAX_ROWS: usize = 1_000_000;
/// The number of rows that decide the delimiter.
const SAMPLE_ROWS: usize = 100;
/// How the files of other graph formats begin, in lowercase.
const OTHER_FORMATS: [(&str, &[&str]); 5] = [
    ("a Matrix Market matrix", &["%%matrixmarket"]),
    ("a Pajek file", &["*vertices", "*network"]),
    ("a GML or DOT file", &["graph [", "graph {", "digraph ", "strict "]),
    ("XML", &["<?xml", "<graphml", "<gexf"]),
    ("JSON", &["{", "[[", "[{", "[\n"]),
];

pub struct Row<'a> {
    pub line: usize,
    /// Without quotes, and without the empty fields at the end.
    pub fields: Vec<&'a str>,
}

impl<'a> Row<'a> {
    /// Returns a field, which is empty if the row ends before it.
    pub fn field(&self, column: usize) -> &'a str {
        self.fields.get(column).copied().unwrap_or("")
    }
}

pub struct Table<'a> {
    pub rows: Vec<Row<'a>>,
    /// A space stands for any run of whitespace.
    pub delimiter: char,
    pub comments: usize,
}

impl<'a> Table<'a> {
    pub fn read(text: &'a str) -> Result<Self, Problem> {
        let start = text.trim_start().chars().take(20).collect::<String>().to_lowercase();
        if let Some((format, _)) = OTHER_FORMATS.iter().find(|(_, all)| all.iter().any(|one| start.starts_with(one))) {
            return Err(at_line(1, &format!("This is {format}. Save it as an edge list, with one link per line.")));
        }
        let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty() && !is_comment(line));
        let delimiter = delimiter_of(&Vec::from_iter(lines.clone().take(SAMPLE_ROWS).map(|(_, line)| line)));
        let mut rows: Vec<Row<'a>> = Vec::new();
        for (line, text) in lines {
            let mut fields = split(text, delimiter).ok_or_else(|| at_line(line, "A quotation mark is not closed."))?;
            while fields.pop_if(|field| field.is_empty()).is_some() {}
            rows.extend((!fields.is_empty()).then_some(Row { line, fields }));
            if rows.len() > MAX_ROWS {
                return Err(at_line(line, &format!("An edge list can have at most {MAX_ROWS} rows.")));
            }
        }
        // A spreadsheet's table need not start in its first column.
        let margin = rows.iter().filter_map(|row| row.fields.iter().position(|field| !field.is_empty())).min();
        rows.iter_mut().for_each(|row| drop(row.fields.drain(..margin.unwrap_or(0))));
        Ok(Self { rows, delimiter, comments: text.lines().filter(|line| is_comment(line)).count() })
    }
}

fn is_comment(line: &str) -> bool {
    ["#", "%", "//", "sep="].iter().any(|sign| line.trim_start().starts_with(sign)) && !starts_with_error(line)
}

/// Recognizes what a spreadsheet writes for a failed formula.
pub fn starts_with_error(text: &str) -> bool {
    ["#N/A", "#REF!", "#VALUE!", "#DIV/0!", "#NAME?", "#NUM!"].iter().any(|error| text.starts_with(error))
}

/// Returns the delimiter that splits the most lines, or a space if none splits more than half.
fn delimiter_of(lines: &[&str]) -> char {
    let splits = |line: &str, delimiter| split(line.trim(), delimiter).is_some_and(|fields| fields.len() > 1);
    let count = |delimiter: &char| lines.iter().filter(|line| splits(line, *delimiter)).count();
    // The last one wins a tie: beside the others, a comma is part of a name or a number.
    let best = [',', '|', ';', '\t'].into_iter().max_by_key(count).filter(|best| 2 * count(best) > lines.len());
    let has_names = || lines.iter().any(|line| line.contains(char::is_alphabetic));
    // Typed numbers often have a mix of tabs and spaces between them.
    best.filter(|best| *best != '\t' || count(best) == lines.len() || has_names()).unwrap_or(' ')
}

/// Splits a line outside quotes and brackets, up to a comment. Returns `None` if a quoted field does not end.
fn split(line: &str, delimiter: char) -> Option<Vec<&str>> {
    let (mut fields, mut start, mut end) = (Vec::new(), 0, line.len());
    let (mut first, mut is_quoted, mut depth) = (None, false, 0u32);
    for (index, character) in line.char_indices() {
        first = first.or(Some(character).filter(|character| !character.is_whitespace()));
        match character {
            '"' if first == Some('"') => is_quoted = !is_quoted,
            _ if is_quoted => {}
            '(' | '{' | '[' => depth += 1,
            ')' | '}' | ']' => depth = depth.saturating_sub(1),
            _ if depth > 0 => {}
            '#' if line[..index].ends_with([' ', '\t']) && (delimiter == ' ' || line[index..].starts_with("# ")) => {
                end = index;
                break;
            }
            _ if character == delimiter || delimiter == ' ' && character.is_whitespace() => {
                fields.push(&line[start..index]);
                (start, first) = (index + character.len_utf8(), None);
            }
            _ => {}
        }
    }
    fields.push(&line[start..end]);
    fields.retain(|field| delimiter != ' ' || !field.is_empty());
    (!is_quoted).then(|| fields.into_iter().map(|field| field.trim().trim_matches('"').trim()).collect())
}
