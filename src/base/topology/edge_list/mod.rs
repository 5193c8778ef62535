//! Reads a graph from an edge list, as networkx, SNAP and spreadsheets write it.

mod columns;
mod other_formats;
mod rows;

use super::{Shape, node_names};
use crate::knob::Problem;
use crate::text;
use crate::text::counted;
use columns::Columns;
use rows::{Row, Table};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// The maximum number of links. In the `lists` format, they take less than 3 MiB of a scenario.
pub const MAX_LINKS: usize = 100_000;
/// The maximum file size in bytes.
pub const MAX_BYTES: usize = 32 << 20;
const MAX_NODES: usize = 2 * MAX_LINKS;
/// The maximum size of a topology with names, which leaves 1 MiB of a scenario for its commands.
const MAX_NAMED_BYTES: usize = 3 << 20;
/// The largest graph for which the summary lists every node's number.
const MAX_LISTED_NODES: usize = 15;

/// An undirected graph, converted to the node count and topology that a setup needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EdgeList {
    /// The number of nodes.
    pub nodes: u32,
    /// The links, as [`Shape::Lists`] writes them.
    pub topology: String,
    /// The topology for a setup: the links, then the nodes' names if the file has any and they fit in a scenario.
    pub named_topology: String,
    /// Tells the user the graph's size, how its nodes were numbered, and what was ignored.
    pub summary: String,
}

/// Reads one link per line. Numeric ids are numbered from 1 in ascending order, and names in order of appearance.
///
/// # Errors
///
/// If the text is ambiguous, is not an edge list, or exceeds a limit. The message names the line.
pub fn read(text: &str) -> Result<EdgeList, Problem> {
    if text.len() > MAX_BYTES {
        return Err(Problem::new("topology", format!("An edge list can have at most {} MiB.", MAX_BYTES >> 20)));
    }
    let text = text::normalize(text);
    let mut graph = parse(&text).map_err(|problem| other_formats::explain(&text, problem))?;
    graph.summary.extend(other_formats::lgl_warning(&text));
    Ok(graph)
}

/// Like [`read`], for the text of the file `name`.
///
/// # Errors
///
/// As for [`read`], or if the name ends in `.lgl`.
pub fn read_named(name: &str, text: &str) -> Result<EdgeList, Problem> {
    other_formats::check_name(name)?;
    read(text)
}

fn parse(text: &str) -> Result<EdgeList, Problem> {
    let table = Table::read(text)?;
    let empty = || Problem::new("topology", "This file has no links. List one per line, as in “1 2”.");
    table.rows.first().ok_or_else(empty)?;
    let Columns { header, ends, is_doubtful } = Columns::find(&table)?;
    let heading = header.map(|index| &table.rows[index]);
    let mut rows = Vec::from_iter(&table.rows[header.map_or(0, |index| index + 1)..]);
    rows.retain(|row| heading.is_none_or(|heading| heading.fields != row.fields));
    let graph = Graph::of(&rows, ends, table.is_bipartite)?;
    graph.links.first().ok_or_else(empty)?;

    let ignored = [
        (table.comments, "comment line"),
        (table.rows.len() - rows.len(), "header line"),
        (rows.iter().map(|row| row.fields.len() - 2).max().unwrap_or(0), "extra column"),
        (rows.len() - graph.loops - graph.links.len(), "repeated or reversed link"),
        (graph.loops, "self-loop"),
    ];
    let ignored = Vec::from_iter(ignored.iter().filter(|(count, _)| *count > 0).map(|(n, noun)| counted(*n, noun)));
    let order = graph.order();
    let mut summary = format!("{} nodes and {}", order.len(), counted(graph.links.len(), "two-way link"));
    if let Some(heading) = heading.filter(|heading| heading.fields.len() > 2) {
        let [from, to] = ends.map(|column| quoted(heading.field(column)));
        summary += &format!(", from the columns {from} and {to}");
    }
    summary += &format!(". {}", describe_numbering(&order));
    if !ignored.is_empty() {
        summary += &format!(" Ignored: {}.", ignored.join(", "));
    }
    summary.extend(spelling_warning(&order));
    if is_doubtful {
        summary += " Warning: the first two columns share few nodes, if any. If one is a time or a label, \
                    name the columns of nodes “source” and “target”.";
    }
    // networkx writes its attributes right after the two nodes, so the words in between may belong to names.
    let has_late_attributes = |row: &&Row<'_>| row.fields.iter().skip(3).any(|field| columns::is_attributes(field));
    if table.delimiter == ' ' && header.is_none() && rows.iter().any(has_late_attributes) {
        summary += " Warning: each line's first two words were read as its nodes. Put names with spaces in quotes.";
    }
    let topology = graph.shape(&order).to_string();
    let mut named_topology = topology.clone();
    if order.iter().any(Id::is_name) {
        let named = node_names::append(&topology, graph.spellings.iter().map(|name| unescaped(name)));
        if named.len() <= MAX_NAMED_BYTES {
            named_topology = named;
        } else {
            summary += " The names are too long to keep.";
        }
    }
    Ok(EdgeList { nodes: order.len() as u32, topology, named_topology, summary })
}

fn at_line(line: usize, cause: &str) -> Problem {
    Problem::new("topology", format!("Line {line}: {cause}"))
}

/// Returns a field's text. CSV doubles the quotation marks within a field.
fn unescaped(field: &str) -> String {
    field.replace("\"\"", "\"")
}

/// Quotes a field for use in a message to the user, and cuts it to 40 characters.
fn quoted(field: &str) -> String {
    format!("“{:.40}”", unescaped(field))
}

fn has_only_digits_and(field: &str, others: &str) -> bool {
    field.chars().all(|character| character.is_ascii_digit() || others.contains(character))
}

/// A node's ID as written in the file.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Id<'a> {
    Number(i128),
    /// A number in the second column of a bipartite graph, where each column counts from 1.
    SecondSet(i128),
    Name(&'a str),
}

impl<'a> Id<'a> {
    fn parse(field: &'a str) -> Result<Self, String> {
        if let Ok(number) = field.parse() {
            return Ok(Self::Number(number));
        }
        if field.is_empty() {
            return Err("A node is missing, because its column is empty. Fill it in, or delete the row.".into());
        }
        // Treat a field as a decimal only if it has a point or a sign: 12e3 is more likely a hash.
        let decimal = field.split_once(['.', '+', '-']).zip(field.parse::<f64>().ok());
        let is_several = has_only_digits_and(field, ",; \t") && field.contains([',', ';', '\t']);
        match decimal {
            // Accept pandas' 1.0 and R's 1e+05. Reject 1.000, which may mean 1000, and Excel's rounded 1.2E+11.
            Some(((_, decimals), value)) if decimals.len() != 3 && value.fract() == 0.0 && value.abs() < 1e9 => {
                Ok(Self::Number(value as i128))
            }
            None if !is_several && !rows::starts_with_error(field) => Ok(Self::Name(field)),
            _ => Err(format!("{} is not a node. Use a name, or a whole number without separators.", quoted(field))),
        }
    }

    fn is_name(&self) -> bool {
        matches!(self, Self::Name(_))
    }
}

impl fmt::Display for Id<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) | Self::SecondSet(number) => write!(f, "id {number}"),
            Self::Name(name) => f.write_str(&quoted(name)),
        }
    }
}

#[derive(Default)]
struct Graph<'a> {
    /// Each node's index, in order of appearance.
    indexes: BTreeMap<Id<'a>, usize>,
    /// How each node was first written, by index.
    spellings: Vec<&'a str>,
    /// Pairs of indexes, the lower one first.
    links: BTreeSet<(usize, usize)>,
    loops: usize,
}

impl<'a> Graph<'a> {
    fn of(rows: &[&Row<'a>], ends: [usize; 2], is_bipartite: bool) -> Result<Self, Problem> {
        let (mut graph, mut names) = (Self::default(), Vec::new());
        let has_words = rows.iter().any(|row| ends.iter().any(|&end| row.field(end).contains(char::is_alphabetic)));
        for row in rows {
            if !row.has_delimiter {
                let cause =
                    "Expected two nodes, separated by a space, tab, comma or semicolon. Start other text with #.";
                return Err(at_line(row.line, cause));
            }
            let [a, b] = ends.map(|column| Id::parse(row.field(column)).map_err(|cause| at_line(row.line, &cause)));
            let ids = match [a?, b?] {
                [first, Id::Number(second)] if is_bipartite => [first, Id::SecondSet(second)],
                ids => ids,
            };
            for id in ids {
                // Among numbers, “2 3” is more likely a list of neighbors or a wrong separator than a name.
                if let Id::Name(name) = id
                    && !has_words
                    && has_only_digits_and(name, " ")
                    && !row.is_quoted(name)
                {
                    let cause = format!("{id} could be a name or several numbers. Put a name in double quotes.");
                    return Err(at_line(row.line, &cause));
                }
            }
            names.extend(ids.into_iter().find(Id::is_name).map(|name| (row.line, name)));
            let [a, b] = [0, 1].map(|end| graph.index_of(ids[end], row.field(ends[end])));
            graph.loops += usize::from(a == b);
            graph.links.extend((a != b).then_some((a.min(b), a.max(b))));
            if graph.links.len() > MAX_LINKS || graph.indexes.len() > MAX_NODES {
                let cause = format!("An edge list can have at most {MAX_LINKS} links and {MAX_NODES} nodes.");
                return Err(at_line(row.line, &cause));
            }
        }
        // A rare word among numbers is more likely a total, a typo or a missing value than a node.
        match names.first().filter(|_| 2 * names.len() < rows.len()) {
            Some((line, name)) => Err(at_line(*line, &format!("{name} is not a number, but most other nodes are."))),
            None => Ok(graph),
        }
    }

    /// Returns a node's index, and adds the node if it is new.
    fn index_of(&mut self, id: Id<'a>, spelling: &'a str) -> usize {
        *self.indexes.entry(id).or_insert_with(|| {
            self.spellings.push(spelling);
            self.spellings.len() - 1
        })
    }

    /// Returns the ids of nodes 1, 2 and so on.
    fn order(&self) -> Vec<Id<'a>> {
        let mut ids: Vec<_> = self.indexes.keys().copied().collect();
        if ids.iter().any(Id::is_name) {
            self.indexes.iter().for_each(|(id, index)| ids[*index] = *id);
        }
        ids
    }

    fn shape(&self, order: &[Id<'a>]) -> Shape {
        let mut numbers = vec![0u32; order.len()];
        (1..).zip(order).for_each(|(number, id)| numbers[self.indexes[id]] = number);
        let both_ways = |&(a, b): &(usize, usize)| [(numbers[a], numbers[b]), (numbers[b], numbers[a])];
        let mut arcs: Vec<_> = self.links.iter().flat_map(both_ways).collect();
        arcs.sort_unstable();
        let lists = arcs.chunk_by(|a, b| a.0 == b.0).map(|arcs| (arcs[0].0, arcs.iter().map(|arc| arc.1).collect()));
        Shape::Lists(lists.collect())
    }
}

/// Warns about names that may be two spellings of one node. They are not merged, as real IDs may differ only in case.
fn spelling_warning(ids: &[Id<'_>]) -> Option<String> {
    let names = || ids.iter().filter_map(|id| if let Id::Name(name) = id { Some(*name) } else { None });
    let narrow = |letter: char| if ('！'..='～').contains(&letter) { (letter as u8 + 0x20) as char } else { letter };
    let mut spellings = BTreeMap::new();
    for name in names() {
        let is_significant = |letter: &char| *letter > ' ' && !letter.is_whitespace() && *letter != '"';
        let letters = name.trim_end_matches('.').chars().filter(is_significant).map(narrow);
        if let Some(other) = spellings.insert(String::from_iter(letters.flat_map(char::to_lowercase)), name) {
            return Some(format!(" Warning: {} and {} are different nodes.", quoted(other), quoted(name)));
        }
    }
    let with_any = |first, last| names().find(|name| name.chars().any(|letter| (first..=last).contains(&letter)));
    let (decomposed, _) = with_any('\u{300}', '\u{36f}').zip(with_any('À', 'ž'))?;
    Some(format!(" Warning: accents are encoded in two ways, so {} may appear as two nodes.", quoted(decomposed)))
}

fn describe_numbering(order: &[Id<'_>]) -> String {
    let count = order.len();
    let rule = match (order[0], order[count - 1]) {
        _ if order.iter().any(Id::is_name) => "order of appearance",
        (_, Id::SecondSet(_)) => {
            let first = order.partition_point(|id| matches!(id, Id::Number(_)));
            let next = first + 1;
            return format!("The columns are two sets, which became nodes 1 to {first} and {next} to {count}.");
        }
        (Id::Number(1), Id::Number(last)) if last == count as i128 => return "Nodes keep their numbers.".into(),
        (Id::Number(first), Id::Number(last)) if last.abs_diff(first) < count as u128 => {
            return format!("Ids {first} to {last} became nodes 1 to {count}.");
        }
        _ => "ascending order",
    };
    let (shown, end) = if count <= MAX_LISTED_NODES { (count, "") } else { (3, ", and so on") };
    let listed: Vec<_> = (1..=shown).zip(order).map(|(node, id)| format!("{node} is {id}")).collect();
    format!("Nodes are numbered in {rule}: {}{end}.", listed.join(", "))
}
