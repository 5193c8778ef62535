//! Reads a file of runs that a spreadsheet or another tool may have saved again.

use crate::lab::metrics::METRICS;
use csv::{ReaderBuilder, StringRecord, Trim};

/// Returns the header, in lowercase, and the rows. Skips title rows, blank rows and unnamed columns.
///
/// Errors are sentences without their subject, the file.
pub fn read(text: &str) -> Result<(StringRecord, impl Iterator<Item = Result<StringRecord, String>>), String> {
    let records = |delimiter| {
        let mut builder = ReaderBuilder::new();
        builder.delimiter(delimiter).has_headers(false).flexible(true).trim(Trim::All);
        builder.from_reader(text.as_bytes()).into_records().map_while(Result::ok)
    };
    let is_header = |record: &StringRecord| record.iter().any(|name| name.eq_ignore_ascii_case("protocol"));
    let (header, rows) = (b",;\t|".iter().map(|delimiter| records(*delimiter)))
        .find_map(|mut rows| Some((rows.find(is_header)?, rows)))
        .ok_or("doesn't have the columns that `gossip-lab sweep --each` writes: no header row names protocol.")?;
    let named = header.iter().map(str::to_lowercase).enumerate().filter(|(_, name)| !name.is_empty());
    let is_metric = |name: &str| METRICS.iter().any(|metric| metric.name == name);
    let mut columns: Vec<_> = named.map(|(index, name)| (index, is_metric(&name), name)).collect();
    // The columns before the seed are knobs, which may share a name with a metric.
    columns.iter_mut().take_while(|(.., name)| name != "seed").for_each(|(_, is_metric, _)| *is_metric = false);
    let names = columns.iter().map(|(.., name)| name).collect();
    let rows =
        rows.filter(move |row| !row.as_slice().is_empty() && *row != header).zip(1..).map(move |(row, number)| {
            let cell = |(index, is_metric, name): &(usize, bool, String)| match row.get(*index).unwrap_or_default() {
                text if *is_metric => {
                    metric(text).map_err(|what| format!("has {what} in column {name} of run {number}."))
                }
                text if ["seed", "run", "runs", "shards"].contains(&name.as_str()) => {
                    Ok(text.trim_end_matches(".0").into())
                }
                text => Ok(text.to_string()),
            };
            columns.iter().map(cell).collect()
        });
    Ok((names, rows))
}

/// Checks a metric's cell. The usual spellings of a missing value become empty.
fn metric(text: &str) -> Result<String, &'static str> {
    if ["", "nan", "na", "n/a", "#n/a", "null", "none"].iter().any(|missing| text.eq_ignore_ascii_case(missing)) {
        return Ok(String::new());
    }
    match text.parse::<f64>() {
        Ok(number) if number.is_finite() => Ok(text.to_string()),
        // 1,960 could be either.
        _ if text.contains(',') => Err("a decimal comma or a thousands separator (write numbers as 1234.5)"),
        _ => Err("something other than a finite number"),
    }
}
