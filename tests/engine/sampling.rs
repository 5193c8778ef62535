//! Fixed samples of a test's seeds or rows. `cargo xtask release` sets `EXHAUSTIVE`, and runs the tests that match a
//! line of `sampled.txt` in full.

/// Returns whether the running test takes all of its cases.
///
/// # Panics
///
/// If the test is not in `sampled.txt`, so that nothing would ever run its other cases.
fn is_exhaustive() -> bool {
    // A test's thread is named after it, unless the tests run one at a time.
    if let Some(test) = std::thread::current().name().filter(|name| *name != "main") {
        let is_listed = include_str!("sampled.txt").lines().any(|filter| test.contains(filter));
        assert!(is_listed, "add {test} to tests/engine/sampled.txt");
    }
    std::env::var_os("EXHAUSTIVE").is_some()
}

/// Returns how many of `all` seeded repetitions to run: a quarter.
pub fn repetitions(all: u32) -> u32 {
    if is_exhaustive() { all } else { all / 4 }
}

/// Keeps one case in `step`, starting with the first.
pub fn every_nth<T>(step: usize, cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(if step == 1 || is_exhaustive() { 1 } else { step })
}

/// Keeps the rows at `indexes`, which count from zero and must exist.
pub fn only_rows<T>(indexes: &[usize], rows: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    let (rows, keeps_all) = (Vec::from_iter(rows), is_exhaustive());
    assert!(indexes.iter().all(|index| *index < rows.len()), "{indexes:?} of {} rows", rows.len());
    (0..).zip(rows).filter(move |(index, _)| keeps_all || indexes.contains(index)).map(|(_, row)| row)
}
