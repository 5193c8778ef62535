//! Expands the short forms that only the command line accepts: `10k`, `1..3` and `SWIM`.

use crate::knob::Problem;
use crate::lab::grid::Axis;
use crate::registry::Registry;

/// The maximum number of values in a range. [`check_ranges`] rejects longer ones.
const MAX_RANGE: u64 = 100_000;

/// Expands `10k` and `1.5M`. Returns any other text unchanged.
pub fn count(text: &str) -> String {
    let expanded = [(['k', 'K'], 3), (['m', 'M'], 6)].into_iter().find_map(|(suffixes, zeros)| {
        let number = text.trim().strip_suffix(suffixes)?;
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        format!("{whole}{fraction:0<zeros$}")
            .parse::<u64>()
            .ok()
            .filter(|_| !whole.is_empty() && fraction.len() <= zeros)
    });
    expanded.map_or_else(|| text.into(), |number| number.to_string())
}

/// Reads a sweep's list of values. A range of whole numbers includes both ends; `10ms..20ms` is one latency.
pub fn axis(name: &str, text: &str) -> Axis {
    let range = |value: &str| {
        let (first, last) = range_ends(name, value)?;
        (last.checked_sub(first)? < MAX_RANGE).then(|| (first..=last).map(|number| number.to_string()).collect())
    };
    let listed = Axis::new(name, text);
    let values =
        listed.values.iter().flat_map(|value| range(value).unwrap_or_else(|| vec![expanded(name, value)])).collect();
    Axis { values, ..listed }
}

/// Rejects the ranges that [`axis`] could not expand.
pub fn check_ranges(Axis { name, values }: &Axis) -> Result<(), Problem> {
    let message = match values.iter().find_map(|value| Some((value, range_ends(name, value)?))) {
        None => return Ok(()),
        Some((range, (first, last))) if first > last => {
            format!("A range starts with its smaller end: write “{last}..{first}”, not “{range}”.")
        }
        Some((range, _)) => {
            format!("The range “{range}” has more than {MAX_RANGE} values. List a few instead, such as 10,100,1000.")
        }
    };
    Err(Problem::new(name, message))
}

fn range_ends(name: &str, value: &str) -> Option<(u64, u64)> {
    let (first, last) = value.split_once("..")?;
    Some((expanded(name, first).parse().ok()?, expanded(name, last).parse().ok()?))
}

fn expanded(name: &str, value: &str) -> String {
    if name == "nodes" { count(value) } else { value.into() }
}

/// Returns a protocol's registered name, whatever its case. Returns an unknown name unchanged.
pub fn protocol(registry: &Registry, name: &str) -> String {
    let similar = || registry.entries().iter().find(|entry| entry.info.name.eq_ignore_ascii_case(name));
    registry.find(name).ok().or_else(similar).map_or(name, |entry| entry.info.name).into()
}
