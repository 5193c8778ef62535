//! Snapshot tests of the event logs of the scenarios in `tests/snapshots/stories.md`.
//!
//! `cargo xtask generate` updates the snapshots. Review the changes with `git diff`.

use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::{Instant, parse_duration};
use std::path::Path;

/// Kinds of log lines about single messages, which the snapshots omit. Lost messages are still shown.
const SMALL_TALK: [&str; 4] = ["message", "useful", "redundant", "refused"];

/// Reruns a section's scenario, and returns the section with a fresh log. A section has a title, a line “Until TIME.”,
/// and two fenced blocks: the scenario and the log.
fn retold(story: &str) -> String {
    let parts: Vec<&str> = story.splitn(5, "```").collect();
    let [opening, scenario, between, ..] = parts[..] else { panic!("a story has a scenario and a log:\n{story}") };
    let until = opening.lines().find_map(|line| line.strip_prefix("Until ")?.strip_suffix('.'));
    let until = until.and_then(parse_duration).unwrap_or_else(|| panic!("a story says “Until TIME.”:\n{opening}"));
    let setup = scenario::read(scenario).unwrap_or_else(|problem| panic!("{problem:?}:\n{story}"));
    let mut run = registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{problems:?}:\n{story}"));
    run.advance(Instant::ZERO + until, u64::MAX);
    let told = run.log(0, usize::MAX).into_iter().filter(|line| !SMALL_TALK.contains(&line.kind));
    let log: String = told.map(|line| format!("{:7.3} s  {}\n", line.at_us / 1e6, line.text)).collect();
    format!("{opening}```{scenario}```{between}```\n{log}```\n")
}

#[test]
fn event_logs_match_the_snapshots() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/snapshots/stories.md");
    let told = std::fs::read_to_string(&path).expect("the stories");
    let (head, stories) = told.split_once("\n## ").expect("a story");
    let now: Vec<String> = stories.split("\n## ").map(retold).collect();
    let now = format!("{head}\n## {}", now.join("\n## "));
    if std::env::var_os("REWRITE").is_some() {
        return std::fs::write(&path, now).expect("stories that may be rewritten");
    }
    let changed = told.lines().zip(now.lines()).find(|(told, now)| told != now);
    assert!(told == now, "told and now: {changed:#?}\nRun `cargo xtask generate`, then review git diff");
}
