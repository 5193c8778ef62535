//! Cassandra's data path: where keys are stored, and that overlapping quorums lose no write as long as disks survive.

use super::cluster::{Run, System, advance, facts, said, stress};
use std::collections::BTreeSet;

const CASSANDRA: System = System("cassandra");

/// Returns the nodes that store `key` as a replica, and not as a hint.
fn owners(run: &Run, nodes: u32, key: &str) -> Vec<u32> {
    facts(run, nodes, &format!("Key “{key}”")).into_iter().map(|(node, ..)| node).collect()
}

fn strings(commands: &[String]) -> Vec<&str> {
    commands.iter().map(String::as_str).collect()
}

/// Each write has its own key, so that no later write overwrites it.
#[test]
#[ignore = "slow"]
fn nothing_that_was_acknowledged_is_lost_while_disks_are_kept() {
    let runs = crate::repetitions(100);
    let mut stored = 0;
    for seed in 1..=runs {
        let (copies, writes, reads) =
            [("3", "quorum", "quorum"), ("3", "all", "one"), ("5", "quorum", "quorum")][seed as usize % 3];
        let own_key = |command: String| match command.split_once(" item ") {
            Some((put, rest)) => {
                let item = rest.split(' ').next().expect("an item");
                format!("{put} item {item} key {item}-{}", rest.rsplit(' ').next().expect("a name"))
            }
            None => command,
        };
        let mut commands: Vec<_> = stress(seed, "key", 120).into_iter().map(own_key).collect();
        commands.retain(|command| !command.starts_with("120s"));
        commands.push(format!("100s set consistency {reads}"));
        let keys: BTreeSet<_> =
            commands.iter().filter_map(|command| command.split_once(" key ")).map(|(_, key)| key.to_string()).collect();
        commands.extend((0..).zip(&keys).map(|(place, key)| format!("120s get {} key {key}", place % 9 + 1)));
        let knobs = [("replication-factor", copies), ("consistency", writes)];
        let said = said(&CASSANDRA.run(9, seed, &knobs, &strings(&commands), 130));
        let all =
            |begins: &str| -> BTreeSet<&str> { said.iter().filter_map(|said| said.strip_prefix(begins)).collect() };
        let put = all("Stored under “");
        let found = all("Value of “");
        stored += put.len();
        let lost: Vec<_> = put.difference(&found).collect();
        assert!(lost.is_empty(), "seed {seed}: {lost:?} of {} lost: {}", put.len(), commands.join("; "));
    }
    assert!(stored > 15 * runs as usize, "only {stored} writes were acknowledged in {runs} runs");
}

#[test]
#[ignore = "slow"]
fn a_replica_gets_missed_writes_from_a_hint_or_else_from_a_repair() {
    for seed in 1..=10 {
        let targets = owners(&CASSANDRA.run(8, seed, &[], &["1s put 1"], 5), 8, "lunch");
        assert_eq!(targets.len(), 3);
        let victim = targets[seed as usize % 3];
        let writer = (4..=8).find(|node| !targets.contains(node)).expect("another");
        let mut commands =
            vec![format!("1s kill {victim}"), format!("40s put {writer} item soup"), format!("50s restart {victim}")];
        let copies = |commands: &[String], seconds| {
            let run = CASSANDRA.run(8, seed, &[], &strings(commands), seconds);
            (owners(&run, 8, "lunch").len(), facts(&run, 8, "Hint “lunch” for node").len())
        };
        assert_eq!([copies(&commands, 49), copies(&commands, 75)], [(2, 1), (3, 0)], "seed {seed}");
        commands.extend([format!("42s kill {writer}"), format!("43s restart {writer} empty")]);
        assert_eq!(copies(&commands, 100), (2, 0), "seed {seed}");
        commands.push(format!("100s repair {victim}"));
        assert_eq!(copies(&commands, 105), (3, 0), "seed {seed}");
    }
}

/// Every key stays readable when a node joins, leaves, is removed or loses its disk.
#[test]
#[ignore = "slow"]
fn keys_move_with_the_ring() {
    let puts = (0..20).map(|key| format!("1s put {} key k{key}", key % 5 + 1));
    let gets = (0..20).map(|key| format!("150s get {} key k{key}", key % 5 + 1));
    let reads: Vec<_> = puts.chain(gets).collect();
    for seed in 1..=crate::repetitions(10) {
        for (absent, change) in [
            ("1", vec!["5s join 8 via 2"]),
            ("0", vec!["5s decommission 8"]),
            ("0", vec!["5s kill 8", "40s removenode 8 at 1"]),
            ("0", vec!["5s kill 7", "6s restart 7 empty"]),
        ] {
            let changes = change.iter().map(ToString::to_string);
            let commands: Vec<_> = reads.iter().cloned().chain(changes).collect();
            let mut run = CASSANDRA.run(8, seed, &[("absent", absent)], &strings(&commands), 149);
            let at =
                |run: &Run, node: u32| (0..20).filter(|key| owners(run, 8, &format!("k{key}")).contains(&node)).count();
            let moved = if absent == "1" { at(&run, 8) } else { 1 };
            assert!(moved > 0, "seed {seed}: the newcomer has nothing");
            advance(&mut run, 160);
            let found = said(&run).iter().filter(|said| said.starts_with("Value of “k")).count();
            assert_eq!(found, 20, "seed {seed}, {change:?}: {:?}", said(&run));
        }
    }
}

#[test]
fn the_last_write_wins_by_the_clock_of_its_coordinator() {
    let commands = ["1s put 1 item pizza", "2s put 2 item soup", "3s get 3", "4s clock 1 +60s", "5s put 1 item fish"];
    let commands = [&commands[..], &["6s put 2 item rice", "7s get 3", "8s kill 4-8", "40s get 1"]].concat();
    let said = said(&CASSANDRA.run(8, 1, &[("replication-factor", "8")], &commands, 41));
    let read: Vec<_> = said.iter().filter(|said| !said.starts_with("Stored")).collect();
    assert_eq!(
        read,
        [
            "Value of “lunch”: soup",
            "Value of “lunch”: fish",
            "Cannot achieve consistency level QUORUM (replicas alive: 3, required: 5)"
        ]
    );
}
