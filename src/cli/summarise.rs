//! `gossip-lab summarise`: what one machine would have printed, from the runs of many.

use super::Failure;
use super::args::Summarise;
use super::each::{self, Row, Shard, Sweep};
use super::sweep;
use crate::knob::Problem;
use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::Path;

/// `gossip-lab summarise`.
pub fn summarise(args: &Summarise, out: &mut impl Write) -> Result<(), Failure> {
    let rows = gather(&args.files).map_err(|problem| vec![problem])?;
    // A cell's seeds follow one another.
    let cells = rows.chunk_by(|one, next| one.seed < next.seed);
    let parts = cells.map(|rows| Ok((rows[0].cell()?, rows.iter().map(|row| (row.seed, row.outcome)).collect())));
    let (cells, outcomes): (Vec<_>, Vec<_>) =
        parts.collect::<Result<Vec<_>, Problem>>().map_err(|problem| vec![problem])?.into_iter().unzip();
    sweep::tell(&cells, &outcomes, &args.form, out)
}

/// All runs of one sweep, in their order.
fn gather(files: &[impl AsRef<Path>]) -> Result<Vec<Row>, Problem> {
    let mut found: Option<(Sweep, &Path)> = None;
    let mut rows = BTreeMap::new();
    for file in files.iter().map(AsRef::as_ref) {
        for (sweep, row) in each::read(file)? {
            let (first, beside) = found.get_or_insert_with(|| (sweep.clone(), file));
            // A shard that was run twice came out the same.
            let fits = *first == sweep && rows.get(&row.run).is_none_or(|other| *other == row);
            if !fits {
                let [one, other] = [&**beside, file].map(Path::display);
                let message = format!("{one} and {other} are not of the same sweep, split and run in the same way.");
                return Err(Problem::new("file", message));
            }
            rows.insert(row.run, row);
        }
    }
    let (sweep, _) = found.ok_or_else(|| Problem::new("file", "There is no run in what was given."))?;
    let missing = (1..=sweep.runs).filter(|run| !rows.contains_key(run)).map(|run| Shard::of_run(run, sweep.shards));
    match missing.collect::<BTreeSet<_>>() {
        none if none.is_empty() => Ok(rows.into_values().collect()),
        some => Err(Problem::new(
            "shards",
            format!(
                "Missing, wholly or in part: {} of {}. Run them, then summarise again.",
                ranges(&some),
                sweep.shards
            ),
        )),
    }
}

/// Numbers as Slurm's `--array` takes them: `3,17,40-52`.
fn ranges(numbers: &BTreeSet<u32>) -> String {
    let numbers: Vec<_> = numbers.iter().copied().collect();
    let range = |range: &[u32]| match range {
        [only] => only.to_string(),
        _ => format!("{}-{}", range[0], range[range.len() - 1]),
    };
    numbers.chunk_by(|one, next| one + 1 == *next).map(range).collect::<Vec<_>>().join(",")
}
