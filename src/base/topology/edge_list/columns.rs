//! Finds an edge list's header and its two node columns, and rejects ambiguous tables.

use super::rows::{Row, Table};
use super::{at_line, quoted};
use crate::knob::Problem;
use std::collections::BTreeSet;

/// The usual headings of the two node columns, after removing "node", "id" and "name" from them.
const HEADINGS: [[&str; 2]; 6] = [
    ["source", "target"],
    ["source", "destination"],
    ["from", "to"],
    ["src", "dst"],
    ["src", "dest"],
    ["sender", "receiver"],
];
/// Headings which suggest that the first column only numbers the rows.
const INDEX_HEADINGS: [&str; 6] = ["id", "index", "edge", "link", "edge_id", "no"];
const MAX_TITLE_ROWS: usize = 10;
/// A square table of numbers with more rows than this is treated as a matrix, whatever its values.
const MAX_SQUARE_LIST: usize = 5;
const ADD_HEADER: &str = "add a header with the columns “source” and “target”";

pub struct Columns {
    /// The index of the header's row. Any rows above it are a title.
    pub header: Option<usize>,
    pub ends: [usize; 2],
    /// Whether the first two of several columns were assumed to be the nodes, but share almost no IDs.
    pub is_doubtful: bool,
}

impl Columns {
    /// Finds the header and the node columns. The table must have at least one row.
    pub fn find(Table { rows, delimiter, is_bipartite, .. }: &Table<'_>) -> Result<Self, Problem> {
        let mut top = rows.iter().take(MAX_TITLE_ROWS).take_while(|row| !has_numbers(row)).enumerate();
        let named =
            top.find_map(|(index, row)| Some(Self { header: Some(index), ends: named_ends(row)?, is_doubtful: false }));
        if named.is_none() && is_matrix(rows) {
            return Err(at_line(
                rows[0].line,
                "This looks like a matrix. List one link per line instead, as in “1 2”.",
            ));
        }
        let columns = match named {
            Some(columns) => columns.unless_link(rows)?,
            None if has_header(rows)? => {
                if rows[0].fields.len() > 2 && INDEX_HEADINGS.contains(&&*rows[0].field(0).to_lowercase()) {
                    let cause = "It is unclear which columns are the nodes. Name them “source” and “target”.";
                    return Err(at_line(rows[0].line, cause));
                }
                let has_index = rows[0].field(0).is_empty();
                let is_doubtful = !has_index && check_first_columns(&rows[1..], rows[0].line)?;
                Self { header: Some(0), ends: if has_index { [1, 2] } else { [0, 1] }, is_doubtful }
            }
            None => {
                check_without_header(rows, *delimiter)?;
                // In a bipartite KONECT file, the first two columns are always the nodes.
                let is_doubtful = !is_bipartite && check_first_columns(rows, rows[0].line)?;
                return Ok(Self { header: None, ends: [0, 1], is_doubtful });
            }
        };
        let rows = &rows[columns.header.unwrap_or(0)..];
        match rows.iter().find(|row| row.fields.len() > rows[0].fields.len()) {
            Some(row) => Err(at_line(row.line, "This row has more columns than the header. Name every column.")),
            None => Ok(columns),
        }
    }

    /// Rejects a header such as `src,dst` if a node has one of these names, since the row could then be a link.
    fn unless_link(self, rows: &[Row<'_>]) -> Result<Self, Problem> {
        let header = &rows[self.header.unwrap_or(0)];
        let headings = self.ends.map(|column| header.field(column));
        let others = rows.iter().filter(|row| row.fields != header.fields);
        let mut nodes = others.flat_map(|row| self.ends.map(|column| row.field(column)));
        let Some(name) = nodes.find(|node| headings.contains(node)) else { return Ok(self) };
        let advice = "Start the file with a header whose names no node has, such as “from” and “to”.";
        Err(at_line(
            header.line,
            &format!("This could be a header or a link: {} is also a node. {advice}", quoted(name)),
        ))
    }
}

fn number(field: &str) -> Option<f64> {
    field.replace(',', ".").parse().ok().filter(|number: &f64| number.is_finite())
}

fn has_numbers(row: &Row<'_>) -> bool {
    (0..2).all(|column| number(row.field(column)).is_some())
}

fn named_ends(row: &Row<'_>) -> Option<[usize; 2]> {
    let stem = |field: &&str| {
        let letters = field.to_lowercase().replace(|character: char| !character.is_alphanumeric(), "");
        ["node", "id", "name"].iter().fold(letters, |rest, word| rest.replace(word, ""))
    };
    let stems: Vec<_> = row.fields.iter().map(stem).collect();
    let column = |heading: &str| stems.iter().position(|stem| stem == heading);
    HEADINGS.iter().find_map(|[from, to]| Some([column(from)?, column(to)?]))
}

/// Returns whether the first row is a header, although it lacks the usual names.
fn has_header(rows: &[Row<'_>]) -> Result<bool, Problem> {
    let (first, rest) = (&rows[0], &rows[1..]);
    let [a, b] = [first.field(0), first.field(1)];
    if a.is_empty() && first.fields.len() > 2 {
        return Ok(true);
    }
    let recurs = rest.iter().any(|row| row.fields.iter().take(2).any(|field| [a, b].contains(field)));
    if b.is_empty() || recurs || number(a).or(number(b)).is_some() {
        return Ok(false);
    }
    let heads_numbers =
        |column| number(first.field(column)).is_none() && rest.iter().all(|row| number(row.field(column)).is_some());
    // “person1,person2” is a header, unless “person3” follows.
    let stem = a.strip_suffix(['1', 'a', 'A']).filter(|stem| Some(*stem) == b.strip_suffix(['2', 'b', 'B']));
    let is_numbered_pair = stem.is_some_and(|stem| !rest.iter().any(|row| row.field(0).starts_with(stem)));
    if !rest.is_empty() && (is_numbered_pair || (0..first.fields.len()).any(heads_numbers)) {
        return Ok(true);
    }
    let advice = format!("Start a header with #; above a link, {ADD_HEADER}.");
    Err(at_line(first.line, &format!("{} and {} could be a header or a link. {advice}", quoted(a), quoted(b))))
}

/// Recognizes a matrix with or without labels on its rows and columns.
fn is_matrix(rows: &[Row<'_>]) -> bool {
    let labels: Vec<_> = rows[1..].iter().map(|row| row.field(0)).collect();
    let has_labels = labels.len() > 2
        && rows[0].fields.ends_with(&labels)
        && (rows[1].fields.len() > labels.len() || rows[0].field(0).is_empty());
    let is_square_from = |top: usize, left: usize| {
        let (rows, size) = (&rows[top..], rows.len() - top);
        let cell = |row: usize, column: usize| number(rows[row].field(left + column));
        let all = |holds: &dyn Fn(usize, usize) -> bool| (0..size).all(|i| (0..size).all(|j| holds(i, j)));
        size > 2
            && rows.iter().all(|row| row.fields.len() == left + size)
            && all(&|i, j| cell(i, j).is_some())
            && (size > MAX_SQUARE_LIST || all(&|i, _| cell(i, i) == Some(0.0)) || all(&|i, j| cell(i, j) == cell(j, i)))
    };
    let is_binary =
        |row: &Row<'_>| row.fields.len() > 2 && row.fields.iter().all(|field| matches!(number(field), Some(0.0 | 1.0)));
    let is_square = is_square_from(0, 0) || is_square_from(0, 1) || !has_numbers(&rows[0]) && is_square_from(1, 0);
    has_labels || is_square || rows.len() > 2 && rows.iter().all(is_binary)
}

/// Checks the assumption that the first two columns are the nodes, and returns `true` if they share almost no IDs.
///
/// Returns an error if another pair of columns shares far more IDs, as in “time person person”.
fn check_first_columns(rows: &[Row<'_>], line: usize) -> Result<bool, Problem> {
    if rows.iter().any(|row| row.fields.len() < 3) {
        return Ok(false);
    }
    let ids = [0, 1, 2].map(|column| BTreeSet::from_iter(rows.iter().map(|row| row.field(column))));
    // The first column has only one ID, as in a star graph, so the overlap of the columns says nothing.
    if ids[0].len() < 2 {
        return Ok(false);
    }
    // The percentage of IDs that two columns share (their Jaccard index).
    let overlap = |a: usize, b: usize| 100 * ids[a].intersection(&ids[b]).count() / ids[a].union(&ids[b]).count();
    let assumed = overlap(0, 1);
    let is_ascending = rows.iter().map(|row| (number(row.field(0)), row.field(0))).is_sorted();
    let (nodes, other) = if is_ascending && overlap(1, 2) > 4 * assumed {
        (2, 1)
    } else if ids[0].len() > 2 && overlap(0, 2) > (4 * assumed).max(40) {
        // The nodes are in columns 1 and 3, as in Cytoscape's “node interaction node” format.
        (1, 2)
    } else {
        return Ok(assumed == 0);
    };
    let cause = format!(
        "Columns {nodes} and 3 share their ids, so column {other} may be a time or a label. \
         In a header, name the columns of nodes “source” and “target”."
    );
    Err(at_line(line, &cause))
}

/// Recognizes the dictionary in which networkx writes a link's attributes.
pub fn is_attributes(field: &str) -> bool {
    field == "{}" || field.starts_with("{'")
}

/// Returns whether a row is a link with at most a weight, which cannot be mistaken for a further neighbor.
fn is_plain_link(row: &Row<'_>) -> bool {
    match row.fields[..] {
        [_, _, third] => is_attributes(third) || number(third).is_some_and(|weight| weight.fract() != 0.0),
        _ => row.fields.len() < 3,
    }
}

/// Refuses adjacency lists, unquoted names with spaces, and a first line with the graph's size.
fn check_without_header(rows: &[Row<'_>], delimiter: char) -> Result<(), Problem> {
    let (first, rest) = (&rows[0], &rows[1..]);
    if let Some(row) = rows.iter().find(|row| is_attributes(row.field(1))) {
        let cause = "This has one node and its attributes, as in a multiline adjacency list. List one link per line.";
        return Err(at_line(row.line, cause));
    }
    let has_only_links = rows.iter().all(is_plain_link);
    // A row without two nodes is refused later, with a plainer message.
    for row in rows.iter().take_while(|row| row.fields.len() > 1) {
        let has_third_name = row.field(2).starts_with(char::is_alphabetic) && !has_numbers(row);
        let is_arrow = row.field(1).chars().all(|character| "<->=→".contains(character));
        let cause = if delimiter == ' ' && (has_third_name || is_arrow || row.field(0).ends_with(':')) {
            "It is unclear which words are the two nodes. Write only those, with a comma between them.".into()
        } else if row.fields.len() != first.fields.len() && !has_only_links {
            let (found, line, expected) = (row.fields.len(), first.line, first.fields.len());
            format!(
                "This row has {found} columns and line {line} has {expected}, as in an adjacency list or with missing \
                 weights. List one link per line, under a header such as “source”, “target” and “weight”."
            )
        } else {
            continue;
        };
        return Err(at_line(row.line, &cause));
    }
    // Names beside numbers suggest a wrong split, as in “1:2,4”, or “a b 0,5” with a decimal comma.
    if rows.iter().all(|row| number(row.field(0)).is_none() && number(row.field(1)).is_some()) {
        let cause = format!("One column has names and the other numbers. If both are nodes, {ADD_HEADER}.");
        return Err(at_line(first.line, &cause));
    }
    let nodes = || BTreeSet::from_iter(rest.iter().flat_map(|row| [row.field(0), row.field(1)])).len();
    if !rest.is_empty() && first.field(1).parse() == Ok(rest.len()) && first.field(0).parse() == Ok(nodes()) {
        let advice = format!("Start counts with #; above a link, {ADD_HEADER}.");
        return Err(at_line(first.line, &format!("This could be a link, or the counts of nodes and links. {advice}")));
    }
    Ok(())
}
