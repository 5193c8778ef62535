//! Checks Riak against its source (`riak_core`, `riak_kv`): the cost of ring changes, what blocks them, broadcast
//! trees, and the durability of acknowledged writes.

use super::cluster::{Run, System, advance, believes, facts, measure, said, stress};
use crate::sampling::{every_nth, only_rows};
use gossip_workshop::protocol::{Belief, NodeId};
use gossip_workshop::time::Instant;
use std::collections::BTreeSet;

const RIAK: System = System("riak");
/// The latency within one rack, including the time to process a ring.
const NEAR: (&str, &str) = ("latency", "2ms");

/// Returns the sender, receiver and time in seconds of each message sent since second `from`. `kind` is an index into
/// the protocol's message kinds.
fn sent(run: &Run, kind: u8, from: u64) -> Vec<(u32, u32, f64)> {
    let frame = run.frame(Instant::from_micros(from * 1_000_000));
    let all = frame.from.iter().zip(&frame.to).zip(&frame.sent_at).zip(&frame.kind);
    let of_kind = all.filter(|((_, at), found)| **found == kind && **at >= from as f64 * 1e6);
    of_kind.map(|(((from, to), at), _)| (*from, *to, at / 1e6)).collect()
}

const RING: u8 = 0;
const NEWS: u8 = 5;

/// Returns whether the claimant knows that all members have seen the ring.
fn has_converged(run: &Run) -> bool {
    facts(run, 1, "Ring not yet seen by")[0].2 == "none"
}

/// A minimal model of ring gossip needs about 280 pushes for 16 nodes and 1,070 for 32, and converges within 0.1 s.
/// With 64 nodes, the gossip tokens run out first, so convergence takes further 10 s periods.
#[test]
#[ignore = "slow"]
fn a_ring_change_takes_hundreds_of_pushes_and_is_throttled_at_64_nodes() {
    // Crash an extra node and mark it down. This changes the ring without causing any transfers.
    let change = |nodes: u32, seed| {
        let (kill, down) = (format!("1s kill {}", nodes + 1), format!("2s down {} at 1", nodes + 1));
        RIAK.run(nodes + 1, seed, &[NEAR], &[&kill, &down], 3)
    };
    for (nodes, min, max) in [(16, 200, 360), (32, 850, 1_300)] {
        for seed in 1..=5 {
            let run = change(nodes, seed);
            let pushes = sent(&run, RING, 2).len();
            assert!((min..max).contains(&pushes), "{nodes} nodes, seed {seed}: {pushes} pushes");
            assert!(has_converged(&run), "{nodes} nodes, seed {seed}");
        }
    }
    for seed in 1..=3 {
        let mut run = change(64, seed);
        assert!(!has_converged(&run), "seed {seed}: tokens have not run out");
        advance(&mut run, 90);
        assert!(has_converged(&run), "seed {seed}: not even after 88 s");
    }
}

#[test]
#[ignore = "slow"]
fn a_crash_is_detected_at_once_and_a_partition_in_about_a_minute() {
    let first_and_last = |command: &str| {
        let setup = RIAK.setup(10, 1, &[("latency", "0.2ms..1ms")], &[command]);
        let [first, last] = ["detect_first", "detect_all"].map(|name| measure(&setup, 20, name));
        (first[0], last[19])
    };
    let (_, slowest) = first_and_last("100s kill 3");
    assert!(slowest < 0.01, "all know after {slowest} s");
    for seed in 1..=10 {
        let silent = |seconds| {
            let run = RIAK.run(10, seed, &[("latency", "0.2ms..1ms")], &["100s isolate 3"], seconds);
            believes(&run, 10, Belief::Dead).iter().filter(|(_, subject)| *subject == 3).count()
        };
        assert_eq!([silent(144), silent(176)], [0, 9], "seed {seed}");
    }
}

/// A ring change needs every member to have seen the ring, so a crashed member blocks it until it is marked down.
#[test]
#[ignore = "slow"]
fn a_crashed_member_blocks_ring_changes_until_it_is_marked_down() {
    for seed in 1..=10 {
        let commands = [
            "1s kill 5",
            "2s leave 4",
            "3s commit 1",
            "60s leave 6",
            "61s commit 2",
            "300s down 5 at 2",
            "700s restart 5",
        ];
        let mut run = RIAK.run(6, seed, &[], &commands, 299);
        let told = said(&run);
        assert!(told[1].starts_with("Plan committed: 51 of 64 partitions will move"), "seed {seed}: {told:?}");
        assert!(told[3].ends_with("have seen the ring: 5."), "seed {seed}: {told:?}");
        assert_eq!(facts(&run, 6, "Partitions")[3].2, "11", "seed {seed}: nothing moves yet");
        advance(&mut run, 900);
        let states: Vec<_> = facts(&run, 6, "State").into_iter().map(|(.., state)| state).collect();
        assert_eq!((&*states[4], run.inspect(NodeId::new(4)).expect("a node").up), ("valid", false), "seed {seed}");
        let owned: u32 = facts(&run, 6, "Partitions")
            .iter()
            .filter(|(node, ..)| *node != 4)
            .map(|(.., own)| own.parse::<u32>().expect("a number"))
            .sum();
        assert_eq!(owned, 64, "seed {seed}: all partitions belong to those who stayed");
    }
}

#[test]
#[ignore = "slow"]
fn a_joining_node_gets_its_share_of_partitions_and_their_keys() {
    for seed in 1..=10 {
        let puts: Vec<_> = (0..20).map(|key| format!("1s put {} key k{key}", key % 5 + 1)).collect();
        let orders = ["5s join 6 via 2", "30s commit 3"].map(String::from);
        let gets: Vec<_> = (0..20).map(|key| format!("299s get {} key k{key}", key % 6 + 1)).collect();
        let commands = [puts, orders.to_vec(), gets].concat();
        let run = RIAK.run(6, seed, &[("absent", "1")], &commands.iter().map(String::as_str).collect::<Vec<_>>(), 300);
        let own: u32 = facts(&run, 6, "Partitions")[5].2.parse().expect("a number");
        assert!((9..=12).contains(&own), "seed {seed}: node 6 has {own} of 64 partitions");
        let said = said(&run);
        assert_eq!(said.iter().filter(|said| said.starts_with("Value of “k")).count(), 20, "seed {seed}: {said:?}");
        assert!(!facts(&run, 6, "Key “k").iter().any(|(node, ..)| *node == 7));
    }
}

/// Each node starts with five eager links and one lazy link. After pruning, a broadcast takes n - 1 messages.
#[test]
#[ignore = "slow"]
fn broadcasts_prune_eager_links_to_a_tree_and_lazy_links_repair_it() {
    for seed in 1..=10 {
        let mut run = RIAK.run(50, seed, &[NEAR], &["1s inject 1", "4s inject 1", "7s inject 1"], 8);
        let of = |run: &Run, from, to| sent(run, NEWS, from).iter().filter(|(.., at)| *at < f64::from(to)).count();
        assert!(of(&run, 1, 4) > 150, "seed {seed}: at first there are more links than a tree needs");
        assert_eq!(of(&run, 7, 8), 49, "seed {seed}");
        let inner = sent(&run, NEWS, 7).iter().map(|(from, ..)| *from).find(|from| *from != 1).expect("a branch");
        for command in [format!("kill {inner}"), "inject 1".into()] {
            run.command(&command).expect("a node");
        }
        let at = |run: &mut Run, millis: u64| {
            run.advance(Instant::from_micros(8_000_000 + 1_000 * millis), u64::MAX);
            run.status().knows
        };
        let (soon, later) = (at(&mut run, 20), at(&mut run, 3_100));
        assert!(soon < 49 && later == 49, "seed {seed}: {soon} know at once, {later} after three seconds");
    }
}

/// Returns the nodes that store `key` as a replica.
fn copies(run: &Run, nodes: u32, key: &str) -> Vec<u32> {
    facts(run, nodes, &format!("Key “{key}”")).into_iter().map(|(node, ..)| node).collect()
}

#[test]
#[ignore = "slow"]
fn a_fallback_hands_off_within_two_minutes_and_a_lost_disk_is_repaired() {
    for seed in every_nth(5, 1..=10) {
        let targets = copies(&RIAK.run(8, seed, &[], &["1s put 1"], 5), 8, "lunch");
        assert_eq!(targets.len(), 3);
        let victim = targets[seed as usize % 3];
        let writer = (1..=8).find(|node| *node != victim).expect("another");
        let commands =
            [format!("1s kill {victim}"), format!("2s put {writer} item soup"), format!("10s restart {victim}")];
        let after = |seconds| {
            let run = RIAK.run(8, seed, &[], &commands.each_ref().map(String::as_str), seconds);
            (copies(&run, 8, "lunch").len(), facts(&run, 8, "Hint “lunch” for node").len())
        };
        assert_eq!([after(60), after(123)], [(2, 1), (3, 0)], "seed {seed}");
        let loss = ["1s put 1".to_string(), format!("5s kill {victim}"), format!("6s restart {victim} empty")];
        let lost = |seconds| copies(&RIAK.run(8, seed, &[], &loss.each_ref().map(String::as_str), seconds), 8, "lunch");
        assert_eq!((lost(10).len(), lost(1_200)), (2, targets), "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn nothing_that_was_acknowledged_is_lost_while_disks_are_kept() {
    let quorums: [[(&str, &str); 3]; 4] = [
        [("n-val", "3"), ("r", "2"), ("w", "2")],
        [("n-val", "3"), ("r", "1"), ("w", "3")],
        [("n-val", "3"), ("r", "3"), ("w", "1")],
        [("n-val", "5"), ("r", "2"), ("w", "4")],
    ];
    let runs = crate::repetitions(100);
    let mut stored = 0;
    for seed in 1..=runs {
        let commands = stress(seed, "key", 260);
        let commands: Vec<_> = commands.iter().map(String::as_str).collect();
        let said = said(&RIAK.run(9, seed, &quorums[seed as usize % 4], &commands, 265));
        let all = |begins: &str| -> BTreeSet<(String, String)> {
            let of = said.iter().filter_map(|said| said.strip_prefix(begins)?.split_once('”'));
            let items = of.flat_map(|(key, rest)| {
                let items = rest.split_once(": ").map_or("", |(_, items)| items).split(", ");
                items.map(|item| (key.to_string(), item.to_string())).collect::<Vec<_>>()
            });
            items.collect()
        };
        let (put, found) = (all("Stored under “"), all("Value of “"));
        stored += put.len();
        let lost: Vec<_> = put.difference(&found).collect();
        assert!(lost.is_empty(), "seed {seed}: {lost:?} of {} lost: {}", put.len(), commands.join("; "));
    }
    assert!(stored > 20 * runs as usize, "only {stored} writes were acknowledged in {runs} runs");
}

/// The expected counts come from running riak_core's own claim functions on 64 partitions.
#[test]
#[ignore = "slow"]
fn a_leave_or_join_moves_as_many_partitions_as_in_riak() {
    let real = [(3, 32, 21), (4, 46, 12), (5, 48, 10), (6, 50, 9), (8, 55, 7), (10, 51, 5), (11, 6, 5), (12, 5, 4)];
    for (nodes, leave, join) in only_rows(&[0, 3, 6], real) {
        for (command, moved, members) in
            [(format!("1s leave {nodes}"), leave, nodes - 1), (format!("1s join {} via 1", nodes + 1), join, nodes + 1)]
        {
            let run = RIAK.run(nodes + 1, 1, &[NEAR, ("absent", "1")], &[&command, "30s commit 1"], 600);
            assert!(
                said(&run).iter().any(|line| line.contains(&format!(" {moved} of 64 "))),
                "{command}: {:?}",
                said(&run)
            );
            let owned: Vec<u32> =
                facts(&run, members, "Partitions").iter().map(|fact| fact.2.parse().unwrap()).collect();
            assert!(
                owned.iter().sum::<u32>() == 64 && owned.iter().all(|count| *count >= 64 / members),
                "{command}: {owned:?}"
            );
        }
    }
}

#[test]
fn handoff_waits_for_a_ready_ring_and_starts_at_most_eight_transfers() {
    let handoffs = |commands: &[&str], seconds| {
        let run = RIAK.run(10, 1, &[NEAR, ("ring-size", "256")], commands, seconds);
        let kind = run.describe().messages.iter().position(|kind| kind.name == "handoff").unwrap();
        let mut times: Vec<_> = sent(&run, kind as u8, 0).into_iter().map(|(.., at)| at).collect();
        times.sort_by(f64::total_cmp);
        times
    };
    assert_eq!(handoffs(&["1s kill 5", "2s leave 9,10", "3s commit 1"], 100).len(), 0);
    // The next batch needs a reply and a new ring, which takes at least three messages of 2 ms.
    let times = handoffs(&["2s leave 7-10", "3s commit 1"], 30);
    assert!(times.len() > 8 && times[8] - times[0] >= 0.006, "{times:?}");
}
