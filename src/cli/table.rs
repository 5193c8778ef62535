//! Formats text tables and numbers.

use comfy_table::{CellAlignment, ColumnConstraint, ContentArrangement, Table, presets};

/// The width at which text is wrapped, in characters.
pub const WIDTH: u16 = 100;

/// Formats `rows` as a table under `heading`. The columns whose indices are in `numbers` are right-aligned.
pub fn columns<const N: usize>(
    heading: [String; N],
    rows: impl IntoIterator<Item = [String; N]>,
    numbers: &[usize],
) -> String {
    render(&heading.each_ref().map(String::as_str), rows.into_iter().map(Vec::from), numbers, None)
}

/// Wraps text at [`WIDTH`].
pub fn paragraph(text: &str) -> String {
    render(&[], [vec![text.into()]], &[], Some(0))
}

/// Like [`columns`], but for any number of columns. The column `wrapped` shrinks to keep the table within [`WIDTH`].
pub fn render(
    heading: &[&str],
    rows: impl IntoIterator<Item = Vec<String>>,
    numbers: &[usize],
    wrapped: Option<usize>,
) -> String {
    let mut table = Table::new();
    table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Disabled);
    if wrapped.is_some() {
        table.set_content_arrangement(ContentArrangement::Dynamic).set_width(WIDTH);
    }
    if heading.iter().any(|word| !word.is_empty()) {
        table.set_header(heading);
    }
    table.add_rows(rows);
    for (index, column) in table.column_iter_mut().enumerate() {
        column.set_padding((0, 2));
        if wrapped != Some(index) {
            column.set_constraint(ColumnConstraint::ContentWidth);
        }
        if numbers.contains(&index) {
            column.set_cell_alignment(CellAlignment::Right);
        }
    }
    table.trim_fmt() + "\n"
}

/// Formats a range of two percentiles, either of which may fall among unfinished runs.
pub fn range(low: f64, high: f64) -> String {
    match (low.is_finite(), high.is_finite()) {
        (true, true) => format!("{}–{}", number(Some(low)), number(Some(high))),
        (true, false) => format!("from {}", number(Some(low))),
        (false, _) => number(None),
    }
}

/// Formats a number to about four significant digits, without ever dropping digits before the decimal point. A
/// statistic that depends on an unfinished run is infinite, and is shown as empty.
pub fn number(value: Option<f64>) -> String {
    match value.filter(|value| value.is_finite()) {
        None => "–".to_string(),
        Some(value) if value.fract() == 0.0 => format!("{value:.0}"),
        Some(value) => {
            let magnitude = value.abs().log10().floor();
            format!("{value:.*}", (3.0 - magnitude).clamp(1.0, 9.0) as usize)
        }
    }
}
