//! A run has the same digest on every machine, in native and wasm builds, and across releases.
//!
//! The expected digests are in `tests/snapshots/golden.txt`. A commit that changes one must give the reason.
//! `tests/page/unit/digests.test.js` checks the wasm engine against the same digests.

use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::{Instant, parse_duration};

/// One scenario per paragraph. A paragraph's first line has the expected digest and the simulated seconds to run.
const GOLDEN: &str = include_str!("../snapshots/golden.txt");

fn cases(runs: &str) -> impl Iterator<Item = (&str, u64, &str)> {
    runs.split("\n\n").map(|paragraph| {
        let (head, text) = paragraph.trim().split_once('\n').expect("a head and a scenario");
        let (digest, seconds) = head.split_once(' ').expect("a digest and a number of seconds");
        (digest, seconds.parse().expect("whole seconds"), text)
    })
}

fn digest_after(seconds: u64, text: &str) -> String {
    let setup = scenario::read(text).expect(text);
    let mut run = registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{text}: {problems:?}"));
    run.advance(Instant::from_micros(seconds * 1_000_000), u64::MAX);
    format!("{:016x}", run.digest())
}

fn assert_digests_hold(runs: &str) {
    let found: Vec<_> =
        cases(runs).map(|(digest, seconds, text)| (digest, digest_after(seconds, text), text)).collect();
    let changed = found.iter().filter(|(expected, found, _)| expected != found);
    let report: Vec<_> = changed.map(|(expected, found, text)| format!("{expected} is now {found}:\n{text}")).collect();
    assert!(report.is_empty(), "{}", report.join("\n\n"));
    assert!(found.len() >= 6);
}

#[test]
fn golden_digests_hold() {
    assert_digests_hold(GOLDEN);
}

/// Each node holds its module's functions, objects and generators, whose IDs and variables are part of the digest.
#[test]
#[cfg(feature = "python")]
fn a_run_with_each_python_module_keeps_the_digest_of_release_0_2_13() {
    assert_digests_hold(include_str!("../fixtures/released/505d77e/python-modules.txt"));
}

#[test]
#[ignore = "slow"]
fn seeking_back_and_forth_ends_in_the_same_run() {
    for (digest, seconds, text) in cases(GOLDEN) {
        let setup = scenario::read(text).expect(text);
        let mut run = registry::BUILTIN.begin(&setup).expect("a golden scenario runs");
        let end = Instant::from_micros(seconds * 1_000_000);
        for at in [seconds, seconds / 3, seconds / 2, 0] {
            run.seek(Instant::from_micros(at * 1_000_000));
        }
        run.seek(end);
        assert_eq!(format!("{:016x}", run.digest()), digest, "{text}");
    }
}

#[test]
#[ignore = "slow"]
fn advancing_in_small_steps_gives_the_same_digest() {
    for (digest, seconds, text) in cases(GOLDEN) {
        let setup = scenario::read(text).expect(text);
        let mut run = registry::BUILTIN.begin(&setup).expect("a golden scenario runs");
        let end = Instant::from_micros(seconds * 1_000_000);
        while run.advance(end, 7) >= 7 {}
        assert_eq!(format!("{:016x}", run.digest()), digest, "{text}");
    }
}

/// Only large clusters group their gossip entries. The digest is from release 0.2.12.
#[test]
#[ignore = "slow"]
fn a_redis_restart_with_grouped_gossip_entries_keeps_its_digest() {
    let text = "gossip 8; protocol redis; nodes 330; seed 3; at 5s kill 1-40,280-330; at 12s clock 100-120 +700ms
                at 38s restart 1 empty; at 38100ms meet 1; at 39s restart all";
    assert_eq!(digest_after(41, text), "6a36195976417e41");
}

/// Release 0.2.12 gave these digests, for every protocol, topology, command and setting.
#[test]
#[ignore = "slow"]
fn the_digests_of_release_7597f9e_hold() {
    let rows = Vec::from_iter(include_str!("../fixtures/released/7597f9e/digests.tsv").lines().skip(1));
    assert_eq!(rows.len(), 303);
    for row in rows {
        let [until, digest, text] = Vec::from_iter(row.split('\t'))[..] else { panic!("{row}") };
        let mut run = registry::BUILTIN.begin(&scenario::read(text).expect(text)).expect(text);
        run.advance(Instant::ZERO + parse_duration(until).expect(until), u64::MAX);
        assert_eq!(format!("{:016x}", run.digest()), digest, "{text}");
    }
}
