//! The manual's commands, scenarios and node limits are current.

use super::Lab;
use gossip_workshop::sim::scenario;
use gossip_workshop::{catalog, registry};

const LAB: &str = include_str!("../../../docs/lab.md");
const WHAT_IF: &str = include_str!("../../../docs/what-if.md");
const SCENARIOS: &str = include_str!("../../../docs/scenarios.md");
const PROTOCOLS: &str = include_str!("../../../docs/protocols.md");
const LIMITS: &str = include_str!("../../../docs/limits.md");

/// Returns a page's code blocks in one language.
fn blocks<'a>(page: &'a str, language: &str) -> Vec<&'a str> {
    let blocks: Vec<_> =
        page.split("```").skip(1).step_by(2).filter_map(|block| block.strip_prefix(language)).collect();
    assert!(!blocks.is_empty());
    blocks
}

#[test]
#[ignore = "slow"]
fn the_lab_examples_run() {
    let lab = Lab::new("examples");
    let script = blocks(LAB, "sh").concat().replace("\\\n", "");
    for line in script.lines().filter_map(|line| line.strip_prefix("gossip-lab ")) {
        // Two seeds are enough to check a command.
        let mut words: Vec<_> = line.split(' ').collect();
        if let Some(flag) = words.iter().position(|word| *word == "--runs") {
            words[flag + 1] = "2";
        }
        lab.text(&words.join(" "));
    }
    for block in [LAB, WHAT_IF].into_iter().flat_map(|page| blocks(page, "console\n$ gossip-lab ")) {
        let (line, output) = block.split_once('\n').unwrap();
        assert_eq!(lab.text(line), output);
    }
}

#[test]
#[ignore = "slow"]
fn the_scenario_examples_run_and_every_command_is_documented() {
    let lab = Lab::new("scenarios");
    for block in blocks(SCENARIOS, "text") {
        lab.write("example.gossip", block);
        assert_eq!(lab.exits(0, "replay example.gossip --until 30s").1, "");
    }
    let (page, catalog) = (SCENARIOS.replace("\\|", "|"), catalog::of_registry(&registry::BUILTIN));
    for command in &catalog.commands {
        assert!(page.contains(&format!("`{}`", command.label)), "{}", command.name);
    }
    for entry in &catalog.protocols {
        let section = PROTOCOLS.split("\n## ").find(|section| section.lines().next() == Some(entry.name)).unwrap();
        for deed in entry.names.deeds.iter() {
            assert!(section.contains(&format!("`{}`", deed.usage)), "{} {}", entry.name, deed.name);
        }
    }
    let items = page.split_once("fixed list of 16 items:").unwrap().1.split_once('.').unwrap().0;
    assert!(gossip_workshop::kit::shop::ITEMS.iter().all(|item| items.contains(item)));
}

#[test]
fn every_protocol_refuses_more_nodes_than_its_documented_limit() {
    for name in registry::REGISTRY.iter().map(|entry| entry.info.name) {
        let row = LIMITS.lines().find(|line| line.contains("Nodes: ") && line.contains(&format!("`{name}`")));
        let limit: u32 = row.expect(name).split('|').nth(3).unwrap().trim().replace(',', "").parse().unwrap();
        let setup = scenario::read(&format!("gossip 8; protocol {name}; nodes {}", limit + 1)).unwrap();
        let message = registry::BUILTIN.check(&setup).unwrap_err().problems[0].message.replace(',', "");
        assert!(message.contains(&limit.to_string()), "{name}: {message}");
    }
}
