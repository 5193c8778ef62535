//! Snapshot tests of the stories that `gossip-lab replay` prints, in `tests/snapshots/story-lines.md`.

use std::path::Path;
use std::process::Command;

pub(super) fn gossip_lab(arguments: &[&str], scenario: &str, file: &str) -> String {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(file);
    std::fs::write(&path, scenario).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_gossip-lab")).args(arguments).arg(path).output().unwrap();
    assert!(output.status.success(), "{scenario}\n{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

/// Returns the lines under the heading "Story".
pub(super) fn story_of(output: &str) -> String {
    let lines = output.lines().skip_while(|line| *line != "Story").skip(1);
    lines.take_while(|line| !line.is_empty()).map(|line| format!("{line}\n")).collect()
}

/// Reruns a section's scenario, and returns the section with a fresh story. A section has a title and two fenced
/// blocks: the scenario and the story.
fn retold(section: &str) -> String {
    let parts: Vec<&str> = section.splitn(4, "```").collect();
    let [title, scenario, ..] = parts[..] else { panic!("no scenario in:\n{section}") };
    let story = story_of(&gossip_lab(&["replay"], scenario, "retold.gossip"));
    format!("{title}```{scenario}```\n\n```\n{story}```\n")
}

#[test]
#[ignore = "slow"]
fn each_story_matches_its_snapshot() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/snapshots/story-lines.md");
    let expected = std::fs::read_to_string(&path).unwrap();
    let (head, sections) = expected.split_once("\n## ").unwrap();
    let sections: Vec<String> = sections.split("\n## ").map(retold).collect();
    let actual = format!("{head}\n## {}", sections.join("\n## "));
    if std::env::var_os("REWRITE").is_some() {
        return std::fs::write(&path, actual).unwrap();
    }
    let changed = expected.lines().zip(actual.lines()).find(|(expected, actual)| expected != actual);
    assert!(expected == actual, "expected and actual: {changed:#?}\nRun `cargo xtask generate`, then review git diff");
}

#[test]
fn run_reports_a_failed_bootstrap_as_text_and_as_json() {
    let scenario = "gossip 7\nprotocol cassandra\nnodes 4\nat 5s add-node via 1\nat 5s cut 5 | 3\n";
    let text = story_of(&gossip_lab(&["run"], scenario, "bootstrap.gossip"));
    assert!(text.contains("node 5: Unable to bootstrap"), "{text}");

    let json: serde_json::Value =
        serde_json::from_str(&gossip_lab(&["run", "--json"], scenario, "bootstrap.gossip")).unwrap();
    let lines = json["story"].as_array().unwrap();
    assert_eq!(lines.len(), text.lines().count());
    let stop = lines.iter().find(|line| line["event"]["type"] == "stopped").unwrap();
    // The node stops after the shadow round (1 s), the wait for gossip to settle (8 s) and the ring delay (30 s).
    assert_eq!(stop["at"].as_f64().unwrap().round(), 44.0);
    assert!(text.contains(stop["text"].as_str().unwrap()));
}
