//! Checks Dynamo against its paper (DeCandia et al. 2007): replica placement, failure handling, and the durability of
//! acknowledged writes.

use super::cluster::{Run, System, believes, facts, measure, said, stress};
use gossip_workshop::protocol::{Belief, NodeId};
use std::collections::BTreeSet;

const DYNAMO: System = System("dynamo");

/// Returns the nodes that store `cart` as a replica, and not as a hint.
fn owners(run: &Run, nodes: u32, cart: &str) -> Vec<u32> {
    facts(run, nodes, &format!("Cart “{cart}”")).into_iter().map(|(node, ..)| node).collect()
}

/// A minimal model of one push-pull exchange per second takes 3.3 to 4.7 s for 100 nodes, and about 7 s for 1,000.
#[test]
#[ignore = "slow"]
fn a_gossiped_change_reaches_all_nodes_within_seconds() {
    let all_know = |nodes, runs| {
        let setup = DYNAMO.setup(nodes, 1, &[("latency", "1ms")], &["0s inject 1"]);
        measure(&setup, runs, "rounds_to_all")[runs as usize / 2]
    };
    let (hundred, thousand) = (all_know(100, 30), all_know(1_000, 5));
    assert!((3.3..4.7).contains(&hundred) && (5.5..7.5).contains(&thousand), "{hundred} s and {thousand} s");
}

#[test]
#[ignore = "slow"]
fn a_fallback_hands_off_its_hint_when_the_replica_returns() {
    for seed in 1..=10 {
        let put = |knobs| DYNAMO.run(8, seed, knobs, &["1s put 1"], 5);
        let targets = owners(&put(&[]), 8, "lunch");
        let four = owners(&put(&[("n", "4")]), 8, "lunch");
        assert_eq!((targets.len(), four.len()), (3, 4));
        let next = four.into_iter().find(|node| !targets.contains(node)).expect("a fourth");
        let victim = targets[seed as usize % 3];
        let writer = (1..=8).find(|node| *node != victim).expect("another");
        let kill = format!("1s kill {victim}");
        let put = format!("2s put {writer} item soup");
        let restart = format!("10s restart {victim}");
        let commands = [kill.as_str(), put.as_str(), restart.as_str()];
        let down = DYNAMO.run(8, seed, &[], &commands, 9);
        assert_eq!(said(&down), ["Added to cart “lunch”: soup"], "seed {seed}");
        let hints = facts(&down, 8, "Hint “lunch” for node");
        assert_eq!(hints, [(next, format!("Hint “lunch” for node {victim}"), "soup".to_string())], "seed {seed}");
        let back = DYNAMO.run(8, seed, &[], &commands, 31);
        assert_eq!((owners(&back, 8, "lunch"), facts(&back, 8, "Hint “lunch” for")), (targets, vec![]), "seed {seed}");
    }
}

/// Section 4.8.2: two rings that were started separately form a logical partition, unless a seed node connects them.
#[test]
fn separately_started_rings_merge_through_a_seed_node() {
    let commands = ["1s join 2 via 1", "1s restart 3 empty", "5s join 4 via 3"];
    let unknown_pairs = |seeds| {
        let knobs = [("seeds", seeds), ("absent", "3")];
        believes(&DYNAMO.run(4, 1, &knobs, &commands, 60), 4, Belief::Unknown)
    };
    assert_eq!(unknown_pairs("0"), [(1, 3), (1, 4), (2, 3), (2, 4), (3, 1), (3, 2), (4, 1), (4, 2)]);
    assert_eq!(unknown_pairs("1"), []);
}

/// The two nodes mark each other dead, because either the request or its reply is lost. All others reach both.
#[test]
#[ignore = "slow"]
fn a_one_way_cut_makes_only_its_two_ends_mark_each_other_dead() {
    let commands = ["1s cut 1 > 2", "200s heal"];
    assert_eq!(believes(&DYNAMO.run(10, 1, &[], &commands, 199), 10, Belief::Dead), [(1, 2), (2, 1)]);
    assert_eq!(believes(&DYNAMO.run(10, 1, &[], &commands, 212), 10, Belief::Dead), []);
}

/// No client reads the cart, so only Merkle tree anti-entropy can find that it is missing.
#[test]
#[ignore = "slow"]
fn a_node_that_lost_its_disk_gets_its_carts_back() {
    for seed in 1..=10 {
        let targets = owners(&DYNAMO.run(8, seed, &[], &["1s put 1"], 5), 8, "lunch");
        let (kill, restart) = (format!("5s kill {}", targets[0]), format!("6s restart {} empty", targets[0]));
        let after = |seconds| owners(&DYNAMO.run(8, seed, &[], &["1s put 1", &kill, &restart], seconds), 8, "lunch");
        assert_eq!((after(6), after(240)), (targets[1..].to_vec(), targets), "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn the_carts_of_a_node_that_leaves_or_is_removed_move_to_other_nodes() {
    for seed in 1..=10 {
        let targets = owners(&DYNAMO.run(8, seed, &[], &["1s put 1"], 5), 8, "lunch");
        let goer = targets[0];
        let (leave, kill, remove) =
            (format!("5s leave {goer}"), format!("5s kill {goer}"), format!("9s remove-node {goer}"));
        for commands in [vec!["1s put 1", &leave], vec!["1s put 1", &kill, &remove]] {
            let run = DYNAMO.run(8, seed, &[], &commands, 240);
            let others: Vec<_> = owners(&run, 8, "lunch").into_iter().filter(|node| *node != goer).collect();
            assert!(others.len() == 3 && others.contains(&targets[1]), "seed {seed}: {targets:?}, then {others:?}");
            assert!(!run.inspect(NodeId::new(goer)).expect("a node").up);
            let gone: Vec<_> = (1..=8).filter(|node| *node != goer).map(|node| (node, goer)).collect();
            assert_eq!(believes(&run, 8, Belief::Left), gone, "seed {seed}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn both_sides_of_a_partition_accept_writes_and_removed_items_may_reappear() {
    let commands = [
        "1s put 1 item pizza",
        "2s partition 1-4 | 5-8",
        "8s put 2 item soup",
        "8s take 7 item pizza",
        "12s heal",
        "30s get 3",
        "32s get 6",
    ];
    let mut back = 0;
    for seed in 1..=20 {
        let said = said(&DYNAMO.run(8, seed, &[], &commands, 40));
        assert!(said[1..3].contains(&"Added to cart “lunch”: soup".to_string()), "seed {seed}: {said:?}");
        // The pizza comes back only if the writer of the soup had seen it.
        let holds = said[3].split(" (").next().expect("a part");
        assert!(
            ["pizza, soup", "soup"].iter().any(|items| holds == format!("The cart “lunch” holds {items}")),
            "{holds}"
        );
        assert!(said.len() == 5 && said[4].starts_with(holds), "seed {seed}: {said:?}");
        back += usize::from(holds.contains("pizza"));
    }
    assert!((5..20).contains(&back), "pizza is back in {back} of 20 runs");
}

#[test]
#[ignore = "slow"]
fn nothing_that_was_acknowledged_is_lost_while_disks_are_kept() {
    let quorums: [[(&str, &str); 3]; 4] = [
        [("n", "3"), ("r", "2"), ("w", "2")],
        [("n", "3"), ("r", "1"), ("w", "3")],
        [("n", "3"), ("r", "3"), ("w", "1")],
        [("n", "5"), ("r", "2"), ("w", "4")],
    ];
    let runs = crate::repetitions(100);
    let mut bought = 0;
    for seed in 1..=runs {
        let commands = stress(seed, "cart", 119);
        let commands: Vec<_> = commands.iter().map(String::as_str).collect();
        let said = said(&DYNAMO.run(9, seed, &quorums[seed as usize % 4], &commands, 125));
        let all = |begins: &str| -> BTreeSet<(String, String)> {
            let of = said.iter().filter_map(|said| said.strip_prefix(begins)?.split_once('”'));
            let items = of.flat_map(|(cart, rest)| {
                let rest = rest.trim_start_matches(": ").trim_start_matches(" holds ");
                let items = rest.split(" (").next().unwrap_or_default().split(", ");
                items.map(|item| (cart.to_string(), item.to_string())).collect::<Vec<_>>()
            });
            items.collect()
        };
        let (put, found) = (all("Added to cart “"), all("The cart “"));
        bought += put.len();
        let lost: Vec<_> = put.difference(&found).collect();
        assert!(lost.is_empty(), "seed {seed}: {lost:?} of {} lost: {}", put.len(), commands.join("; "));
    }
    assert!(bought > 20 * runs as usize, "only {bought} orders were acknowledged in {runs} runs");
}
