//! Reads the file of `sweep --each` by column name, also after a spreadsheet, R or pandas has saved it again.

use super::{EARLY_METRICS, ERROR, Sweep, number};
use crate::cli::console::ProgramError;
use crate::cli::relevant::index;
use crate::lab::Outcome;
use crate::lab::grid::Cell;
use crate::lab::metrics::{METRICS, Values};
use crate::protocol::NodeId;
use crate::protocols::program::one_line;
use crate::sim::query::Ending;
use crate::sim::{migration, scenario};
use crate::time::Instant;
use csv::{ReaderBuilder, StringRecord};
use serde::Deserialize;
use serde::de::value::{Error, StrDeserializer};
use std::collections::BTreeMap;

/// The columns that every file must have. Metrics are optional, so that adding one does not invalidate older files.
const REQUIRED: [&str; 9] = ["seed", "ended", "delays_in", "digest", "scenario", "run", "runs", "shards", "sweep"];
const DELIMITERS: [u8; 4] = *b",;\t|";
/// How many rows are searched for the header.
const MAX_TITLE_ROWS: usize = 100;
const MAX_QUOTED_CHARS: usize = 40;

/// A file's text and layout.
pub struct Table<'a> {
    text: &'a str,
    delimiter: u8,
    header: StringRecord,
    /// The header's names, [normalized](normalize).
    names: Vec<String>,
    /// Each column's index, by name. If a setting shares its name with a later column, this holds the later one.
    columns: BTreeMap<String, usize>,
    decimal_mark: Option<char>,
}

/// One run, parsed from a row.
pub struct Run {
    pub sweep: Sweep,
    /// The run's position in the whole sweep, from 1.
    pub number: u64,
    pub seed: u32,
    pub outcome: Outcome,
}

/// A row that has not been parsed yet. Its errors name the line.
pub struct Row<'a> {
    table: &'a Table<'a>,
    record: StringRecord,
}

/// Undoes what tools do to column names: R writes `a-b` as `a.b`, and R and pandas number a duplicate as `a.1`.
fn normalize(name: &str) -> String {
    let name = name.trim();
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    let name = if stem.ends_with('.') { stem.trim_end_matches('.') } else { name };
    name.to_lowercase().replace(['-', '.', ' '], "_")
}

fn records(text: &str, delimiter: u8) -> impl Iterator<Item = StringRecord> {
    let mut builder = ReaderBuilder::new();
    builder.delimiter(delimiter).has_headers(false).flexible(true);
    builder.from_reader(text.as_bytes()).into_records().map(|record| record.expect("any text is flexible CSV"))
}

/// Returns the delimiter, and the first row that names several of the required columns.
fn find_header(text: &str) -> Option<(u8, StringRecord)> {
    let is_header = |row: &StringRecord| row.iter().filter(|name| REQUIRED.contains(&&*normalize(name))).count() >= 3;
    let find = |delimiter| Some((delimiter, records(text, delimiter).take(MAX_TITLE_ROWS).find(is_header)?));
    DELIMITERS.into_iter().find_map(find)
}

impl<'a> Table<'a> {
    pub fn new(text: &'a str) -> Result<Self, String> {
        let (delimiter, header) = find_header(text).ok_or(
            "No header row names the columns seed, run and sweep. \
             Use a file written by `sweep --each`; the output of `--csv` is already a summary.",
        )?;
        let names: Vec<_> = header.iter().map(normalize).collect();
        let columns: BTreeMap<_, _> = names.iter().cloned().zip(0..).collect();
        let missing: Vec<_> = REQUIRED.into_iter().filter(|name| !columns.contains_key(*name)).collect();
        if !missing.is_empty() {
            return Err(format!("Required columns are missing: {}.", missing.join(", ")));
        }
        let table = Self { text, delimiter, header, names, columns, decimal_mark: None };
        let mark = |row: Row<'_>| METRICS.iter().find_map(|metric| number::decimal_mark(row.get(metric.name)));
        let decimal_mark = table.rows().find_map(mark).or((delimiter == b',').then_some('.'));
        Ok(Self { decimal_mark, ..table })
    }

    pub fn missing_metrics(&self) -> impl Iterator<Item = &'static str> {
        METRICS[..EARLY_METRICS].iter().map(|metric| metric.name).filter(|name| !self.columns.contains_key(*name))
    }

    /// Returns whether the file has the columns for a program's crashes. Files from earlier releases do not.
    pub fn has_errors(&self) -> bool {
        ERROR.iter().all(|name| self.columns.contains_key(*name))
    }

    /// Returns the data rows, skipping title rows, blank rows, and the repeated headers of concatenated files.
    pub fn rows(&self) -> impl Iterator<Item = Row<'_>> {
        records(self.text, self.delimiter)
            .skip_while(|record| *record != self.header)
            .filter(|record| *record != self.header && !record.as_slice().trim().is_empty())
            .map(|record| Row { table: self, record })
    }
}

impl Row<'_> {
    pub fn run(&self) -> Result<Run, String> {
        let (found, expected) = (self.record.len(), self.table.names.len());
        let is_short = self.table.names.iter().skip(found).any(|name| is_parsed(name));
        if is_short || self.record.iter().skip(expected).any(|cell| !cell.trim().is_empty()) {
            let hint = if is_short { "It was cut off or edited" } else { "Save it with quotes and without row names" };
            return Err(self.error(&format!("The header has {expected} cells, but this row has {found}. {hint}.")));
        }
        if self.get("ended").is_empty() && self.get("digest").is_empty() {
            return Err(self.error("This row is not a run. Remove rows of totals and notes."));
        }
        let runs = self.integer("runs", 1, 1 << f64::MANTISSA_DIGITS)?;
        let shards = self.integer("shards", 1, u32::MAX.into())? as u32;
        Ok(Run {
            sweep: Sweep { runs, shards, hash: self.digest("sweep")? },
            number: self.integer("run", 1, runs)?,
            seed: self.integer("seed", 0, u32::MAX.into())? as u32,
            outcome: self.outcome()?,
        })
    }

    /// Returns the run's combination. Its values come from the scenario, because spreadsheets reformat `5%` or `true`.
    pub fn cell(&self) -> Result<Cell, String> {
        let invalid = || self.invalid("scenario", "a complete scenario. Do not split it at its semicolons");
        let mut setup = scenario::read(self.get("scenario")).map_err(|_| invalid())?;
        let is_complete = self.get("scenario").contains("seed");
        if !is_complete || [&setup.nodes, &setup.seed].iter().any(|number| number.parse::<u32>().is_err()) {
            return Err(invalid());
        }
        let mut chosen = Vec::new();
        for (column, name) in self.table.names.iter().enumerate() {
            match setup.knobs.iter().find(|(knob, _)| normalize(knob) == *name) {
                _ if is_parsed(name) && self.table.columns[name] == column => {}
                Some((knob, value)) => chosen.push((knob.clone(), value.clone())),
                None if is_parsed(name) => return Err(format!("Two columns are named {name}. Rename or remove one.")),
                None if name == "topology" => {
                    // The migration has dropped an ignored topology, but it still tells the rows apart.
                    if migration::once_ignored_topology(&setup.protocol) {
                        setup.topology = self.get(name).into();
                    }
                    chosen.push((name.clone(), setup.topology.clone()));
                }
                // The migration has dropped this setting, but it still tells the rows apart.
                None if migration::is_retired(&setup.protocol, name, self.get(name)) => {
                    setup.knobs.insert(name.clone(), self.get(name).into());
                    chosen.push((name.clone(), self.get(name).into()));
                }
                None => {}
            }
        }
        Ok(Cell { setup, chosen })
    }

    /// Returns whether the run was measured on a model that has since been replaced.
    pub fn has_replaced_model(&self) -> bool {
        scenario::has_replaced_model(self.get("scenario"))
    }

    /// Returns why the program crashed, if it did. Requires [`Table::has_errors`].
    pub fn program_error(&self) -> Result<Option<ProgramError>, String> {
        let [count, node, seconds, message] = ERROR;
        // Tools often fill empty cells with 0, so all zeros also means no crash.
        if ERROR.iter().all(|name| self.metric(name).is_ok_and(|number| number.unwrap_or(0.0) == 0.0)) {
            return Ok(None);
        }
        Ok(Some(ProgramError {
            message: one_line(self.get(message)),
            node: NodeId::new(self.integer(node, 1, u32::MAX.into())? as u32),
            seconds: self.metric(seconds)?.ok_or_else(|| self.invalid(seconds, "the time of the crash"))?,
            crashed_nodes: self.integer(count, 1, u32::MAX.into())? as usize,
        }))
    }

    fn outcome(&self) -> Result<Outcome, String> {
        let mut values: Values = [None; _];
        for (value, metric) in values.iter_mut().zip(METRICS) {
            *value = self.metric(metric.name)?;
        }
        let ending = Ending::deserialize(StrDeserializer::<Error>::new(&self.get("ended").to_lowercase()))
            .map_err(|_| self.invalid("ended", "all, quiet, detected, time or cap"))?;
        let in_rounds = match &*self.get("delays_in").to_lowercase() {
            "rounds" => true,
            "seconds" => false,
            _ => return Err(self.invalid("delays_in", "rounds or seconds")),
        };
        let at = Instant::from_micros((values[index("seconds")].unwrap_or_default() * 1e6).round() as u64);
        Ok(Outcome { ending, at, in_rounds, values, digest: self.digest("digest")? })
    }

    fn get(&self, name: &str) -> &str {
        self.table.columns.get(name).and_then(|column| self.record.get(*column)).unwrap_or_default().trim()
    }

    fn metric(&self, name: &str) -> Result<Option<f64>, String> {
        let (cell, mark) = (self.get(name), self.table.decimal_mark);
        match (number::parse(cell, mark), mark) {
            (number, _) if number.is_some() || number::is_missing(cell) => Ok(number),
            (_, Some(mark)) => Err(self.invalid(name, &format!("a non-negative number such as 1234{mark}5"))),
            (_, None) => Err(self.invalid(name, "a number with an unambiguous decimal mark, such as 1.5 or 1.2340")),
        }
    }

    fn integer(&self, name: &str, min: u64, max: u64) -> Result<u64, String> {
        let number = number::parse(self.get(name), self.table.decimal_mark).filter(|number| number.fract() == 0.0);
        let integer = number.map(|number| number as u64).filter(|integer| (min..=max).contains(integer));
        integer.ok_or_else(|| self.invalid(name, &format!("a whole number from {min} to {max}")))
    }

    fn digest(&self, name: &str) -> Result<u64, String> {
        let cell = self.get(name);
        let expected = "16 hexadecimal digits. Either the file was cut off, or a spreadsheet converted the cell to a \
                        number (import this column as text)";
        u64::from_str_radix(cell, 16).ok().filter(|_| cell.len() == 16).ok_or_else(|| self.invalid(name, expected))
    }

    fn invalid(&self, name: &str, expected: &str) -> String {
        self.error(&format!("Column {name} has “{:.MAX_QUOTED_CHARS$}”; expected {expected}.", self.get(name)))
    }

    pub fn error(&self, message: &str) -> String {
        let position = self.record.position().expect("the record was read");
        // A record's position includes the blank lines before it.
        let blank = self.table.text.bytes().skip(position.byte() as usize).take_while(|byte| *byte == b'\n').count();
        format!("Line {}: {message}", position.line() + blank as u64)
    }
}

fn is_parsed(column: &str) -> bool {
    REQUIRED.contains(&column)
        || ERROR.contains(&column)
        || METRICS[..EARLY_METRICS].iter().any(|metric| metric.name == column)
}
