//! Snapshot tests of the pseudocode lines that one node highlights in short runs (`listings.md`).
//!
//! `cargo xtask generate` updates the snapshots.

use super::{begin, follow, views};
use gossip_workshop::engine::reports::code::{LineValue, LineView};
use gossip_workshop::registry::contract::check_conditions;
use gossip_workshop::time::{Duration, Instant, parse_duration};
use std::path::Path;

fn describe_value(LineValue { kind, nodes, texts, numbers, .. }: &LineValue) -> String {
    let nodes: Vec<_> = nodes.iter().map(ToString::to_string).collect();
    let nodes = if nodes.is_empty() { String::new() } else { format!("node {}", nodes.join(", ")) };
    let number = |number: &f64| match *kind {
        "durations" | "elapsed" => Duration::from_micros(*number as u64).to_string(),
        _ => ((number * 1e3).round() / 1e3).to_string(),
    };
    let numbers: Vec<_> = numbers.iter().map(number).collect();
    let parts = match *kind {
        "from" | "to" => [texts.concat(), format!("{kind} {nodes}")],
        "numbers" | "durations" => [nodes, format!("({})", numbers.join(&format!(" {} ", texts[0])))],
        "newer" | "known" => [texts[0].clone(), format!("(v{})", numbers.join(" > v"))],
        "share" => [nodes, format!("({})", numbers.join(" of "))],
        "change" | "elapsed" => [nodes, numbers.join(" → ")],
        _ => [nodes, texts.iter().rev().cloned().collect::<Vec<_>>().join(" → ")],
    };
    parts.join(" ").trim().to_string()
}

fn describe(line: &LineView) -> String {
    let outcome = line.holds.map_or("", |holds| if holds { "yes " } else { "no " });
    let value = line.value.as_ref().map(describe_value).unwrap_or_default();
    format!("    {:44}{outcome}{value}", line.text).trim_end().to_string() + "\n"
}

/// Reads a sentence such as “Node 2, listing probe, from 1s until 3s.”
fn parse_window(line: &str) -> Option<(u32, &str, Instant, Instant)> {
    let (node, rest) = line.strip_prefix("Node ")?.strip_suffix('.')?.split_once(", listing ")?;
    let (listing, rest) = rest.split_once(", from ")?;
    let (from, until) = rest.split_once(" until ")?;
    Some((node.parse().ok()?, listing, Instant::ZERO + parse_duration(from)?, Instant::ZERO + parse_duration(until)?))
}

/// Reruns a section's scenario, and returns the section with fresh output. Omits a handler call that highlights the
/// same lines as the previous one.
fn rewrite(section: &str) -> String {
    let parts: Vec<&str> = section.splitn(5, "```").collect();
    let [opening, scenario, between, ..] = parts[..] else { panic!("no scenario and output in:\n{section}") };
    let window = opening.lines().find_map(parse_window);
    let (node, listing, from, until) = window.unwrap_or_else(|| panic!("no node, listing and times in:\n{opening}"));
    let mut run = begin(scenario);
    let mut trace = follow(&*run, node);
    let (mut output, mut previous) = (String::new(), Vec::new());
    while run.now() < until {
        run.advance(until, 1);
        let view = views(&mut trace, &*run).into_iter().find(|view| view.id == listing).expect("a known listing");
        assert_eq!(check_conditions(&view), Ok(()), "{opening}");
        let lit = || view.lines.iter().filter(|line| line.lit);
        let path: Vec<_> = lit().map(|line| (line.index, line.holds, line.holds.and(line.value.clone()))).collect();
        if let Some(at) = view.at.filter(|at| *at >= from.micros() as f64 && path != previous) {
            output += &format!("{:.3} s\n{}", at / 1e6, lit().map(describe).collect::<String>());
            previous = path;
        }
    }
    assert!(!output.is_empty(), "nothing is lit in:\n{opening}");
    format!("{opening}```{scenario}```{between}```\n{output}```\n")
}

#[test]
fn highlighted_lines_match_the_snapshots() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/snapshots/listings.md");
    let expected = std::fs::read_to_string(&path).expect("the snapshots");
    let (head, sections) = expected.split_once("\n## ").expect("a section");
    let sections: Vec<String> = sections.split("\n## ").map(rewrite).collect();
    let actual = format!("{head}\n## {}", sections.join("\n## "));
    if std::env::var_os("REWRITE").is_some() {
        return std::fs::write(&path, actual).expect("a writable file");
    }
    let changed = expected.lines().zip(actual.lines()).find(|(expected, actual)| expected != actual);
    assert!(expected == actual, "expected and actual: {changed:#?}\nRun `cargo xtask generate`, then review git diff");
}
