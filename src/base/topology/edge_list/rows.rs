//! Splits an edge list into rows and fields. A CSV parser would not do: networkx separates fields by spaces, and
//! writes tuples and dictionaries without quotes.

use super::{at_line, other_formats};
use crate::knob::Problem;

/// The maximum number of rows. Repeated links do not count toward the link limit, so rows need their own.
const MAX_ROWS: usize = 1_000_000;
const MAX_COLUMNS: usize = 1_000;
const MAX_LINE_BYTES: usize = 1 << 20;
/// The number of rows that decide the delimiter.
const SAMPLE_ROWS: usize = 100;

pub struct Row<'a> {
    pub line: usize,
    /// The row's fields, unquoted and without trailing empty ones.
    pub fields: Vec<&'a str>,
    pub has_delimiter: bool,
    text: &'a str,
}

impl<'a> Row<'a> {
    /// Returns a field, which is empty if the row ends before it.
    pub fn field(&self, column: usize) -> &'a str {
        self.fields.get(column).copied().unwrap_or("")
    }

    /// Returns whether the file has one of this row's fields in double quotes.
    pub fn is_quoted(&self, field: &str) -> bool {
        self.text.contains(&format!("\"{field}\""))
    }
}

pub struct Table<'a> {
    pub rows: Vec<Row<'a>>,
    /// The field delimiter. A space stands for any run of whitespace.
    pub delimiter: char,
    pub comments: usize,
    /// Whether the file starts with KONECT's `% bip`, which means that each column numbers its own set of nodes.
    pub is_bipartite: bool,
}

/// Why a line cannot be split.
#[derive(PartialEq)]
enum SplitError {
    OpenQuote,
    /// A bracket is never closed, and a delimiter follows it.
    OpenBracket,
    TooManyColumns,
}

impl SplitError {
    fn message(&self) -> String {
        match self {
            Self::OpenQuote => "A quotation mark is not closed.".into(),
            Self::OpenBracket => "A bracket is not closed. Close it, or put its field in double quotes.".into(),
            Self::TooManyColumns => format!("An edge list can have at most {MAX_COLUMNS} columns."),
        }
    }
}

impl<'a> Table<'a> {
    pub fn read(text: &'a str) -> Result<Self, Problem> {
        other_formats::check_start(text)?;
        if let Some(index) = text.lines().position(|line| line.len() > MAX_LINE_BYTES) {
            let cause = format!("This line is longer than {} MiB. List one link per line.", MAX_LINE_BYTES >> 20);
            return Err(at_line(index + 1, &cause));
        }
        let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty() && !is_comment(line));
        let sample = Vec::from_iter(lines.clone().take(SAMPLE_ROWS).map(|(_, line)| line));
        let delimiter = delimiter_of(&sample);
        let width = sample.iter().flat_map(|line| split(line, delimiter)).map(|fields| fields.len()).max().unwrap_or(0);
        let mut rows: Vec<Row<'a>> = Vec::new();
        for (line, text) in lines {
            let mut fields = split(text, delimiter).map_err(|error| at_line(line, &error.message()))?;
            // The row would fit the others if its brackets were parts of names, which networkx's attributes never are.
            let is_short = fields.len() < width && !text.contains("{'");
            if is_short && split_outside(text, delimiter, &[]).is_ok_and(|plain| plain.len() == width) {
                let cause = "Brackets enclose a separator, so the columns are unclear. Put each name in double quotes.";
                return Err(at_line(line, cause));
            }
            let has_delimiter = fields.len() > 1;
            while fields.pop_if(|field| field.is_empty()).is_some() {}
            rows.extend((!fields.is_empty()).then_some(Row { line, fields, has_delimiter, text }));
            if rows.len() > MAX_ROWS {
                return Err(at_line(line, &format!("An edge list can have at most {MAX_ROWS} rows.")));
            }
        }
        // A spreadsheet's table need not start in its first column.
        let margin = rows.iter().filter_map(|row| row.fields.iter().position(|field| !field.is_empty())).min();
        rows.iter_mut().for_each(|row| drop(row.fields.drain(..margin.unwrap_or(0))));
        let comments = text.lines().filter(|line| is_comment(line)).count();
        let mut preamble = text.lines().take_while(|line| is_comment(line) || line.trim().is_empty());
        let is_bipartite = preamble.any(declares_bipartite);
        Ok(Self { rows, delimiter, comments, is_bipartite })
    }
}

fn declares_bipartite(line: &str) -> bool {
    let Some(comment) = line.trim_start().strip_prefix('%') else { return false };
    comment.trim_start().split(|character: char| !character.is_alphanumeric()).next() == Some("bip")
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
    let splits = |line: &str, delimiter| match split(line.trim(), delimiter) {
        Ok(fields) => fields.len() > 1,
        // Any error but an unclosed quote shows that the line contains this delimiter.
        Err(error) => error != SplitError::OpenQuote,
    };
    let count = |delimiter: &char| lines.iter().filter(|line| splits(line, *delimiter)).count();
    // The last delimiter wins a tie, because a comma next to another one is part of a name or a number.
    let best = [',', '|', ';', '\t'].into_iter().max_by_key(count).filter(|best| 2 * count(best) > lines.len());
    let has_names = || lines.iter().any(|line| line.contains(char::is_alphabetic));
    // Hand-typed numbers often mix tabs and spaces, so split them on any whitespace unless every line has a tab.
    best.filter(|best| *best != '\t' || count(best) == lines.len() || has_names()).unwrap_or(' ')
}

/// Splits a line outside quotes and brackets, up to a comment.
fn split(line: &str, delimiter: char) -> Result<Vec<&str>, SplitError> {
    split_outside(line, delimiter, &['(', '{', '['])
}

/// Like [`split`], but only the characters in `brackets` open a bracket.
fn split_outside<'a>(line: &'a str, delimiter: char, brackets: &[char]) -> Result<Vec<&'a str>, SplitError> {
    let is_delimiter = |character: char| character == delimiter || delimiter == ' ' && character.is_whitespace();
    let ends_field = |rest: &str| rest.starts_with(is_delimiter) || rest.trim_start().starts_with(delimiter);
    let (mut fields, mut start, mut end) = (Vec::new(), 0, line.len());
    let (mut first, mut is_quoted, mut depth) = (None, false, 0u32);
    for (index, character) in line.char_indices() {
        first = first.or(Some(character).filter(|character| !character.is_whitespace()));
        match character {
            '"' if first == Some('"') => is_quoted = !is_quoted,
            _ if is_quoted => {}
            // A bracket at the end of a name, as in “Ann :(”, opens nothing.
            '(' | '{' | '[' if depth == 0 && first != Some(character) && ends_field(&line[index + 1..]) => {}
            _ if brackets.contains(&character) => depth += 1,
            ')' | '}' | ']' => depth = depth.saturating_sub(1),
            _ if depth > 0 => {}
            '#' if line[..index].ends_with([' ', '\t']) && (delimiter == ' ' || line[index..].starts_with("# ")) => {
                end = index;
                break;
            }
            _ if is_delimiter(character) => {
                push_field(&mut fields, &line[start..index], delimiter)?;
                (start, first) = (index + character.len_utf8(), None);
            }
            _ => {}
        }
    }
    let last = &line[start..end];
    if is_quoted {
        return Err(SplitError::OpenQuote);
    }
    // An open bracket does no harm if it hides no delimiter, or is in one of networkx's attributes.
    if depth > 0 && last.trim_end().contains(is_delimiter) && !last.trim_start().starts_with("{'") {
        let is_in_first_two = fields.len() < 2;
        // With a delimiter other than space, the bracket is part of a name such as “Al [cut”, unless it starts a tuple.
        let starts_tuple = is_in_first_two && last.trim_start().starts_with(brackets);
        if delimiter != ' ' && !starts_tuple {
            return split_outside(line, delimiter, &[]);
        }
        if is_in_first_two {
            return Err(SplitError::OpenBracket);
        }
    }
    push_field(&mut fields, last, delimiter)?;
    Ok(fields)
}

/// Adds a field to a row, without the quotes around it.
fn push_field<'a>(fields: &mut Vec<&'a str>, field: &'a str, delimiter: char) -> Result<(), SplitError> {
    let is_full = fields.len() == MAX_COLUMNS;
    // A run of spaces is one delimiter, and a spreadsheet may write thousands of empty columns.
    if field.is_empty() && (delimiter == ' ' || is_full) {
        return Ok(());
    }
    if is_full {
        return Err(SplitError::TooManyColumns);
    }
    let field = field.trim();
    fields.push(field.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).map_or(field, str::trim));
    Ok(())
}
