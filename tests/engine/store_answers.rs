//! Questions about data stores: whether a read is fresh, which replicas have a write, and whether each side of a
//! partition can read and write.

use RequestStatus::{Acknowledged, Failed, Fresh, Stale};
use gossip_workshop::explain::{ActionQuestion, StoreClient, Waiting};
use gossip_workshop::registry;
use gossip_workshop::report::{Reason, RequestStatus};
use gossip_workshop::sim::scenario::{self, VERSION};
use gossip_workshop::time::Instant;

const STORES: [&str; 3] = ["cassandra", "dynamo", "riak"];
/// A scenario that removes the item "tea" on one side of a partition.
const REMOVAL: &str = "dynamo; nodes 6; at 1s put 1 item tea; at 2s partition 1-3 | 4-6; at 10s take 1 item tea";

fn at(seconds: f64, scenario: &str) -> ActionQuestion {
    let mut run =
        registry::BUILTIN.begin(&scenario::read(&format!("gossip {VERSION}; protocol {scenario}")).unwrap()).unwrap();
    run.advance(Instant::from_micros((seconds * 1e6) as u64), u64::MAX);
    run.reports().unwrap().questions().questions.remove(0)
}

fn client(question: ActionQuestion) -> StoreClient {
    question.store.unwrap().client.unwrap()
}

#[test]
fn a_cart_that_lacks_any_acknowledged_item_is_stale() {
    let writes = "dynamo; nodes 6; at 2s partition 1-3 | 4-6; at 10s put 1 item soup; at 15s put 4 item pizza";
    let read = client(at(30.0, &format!("{writes}; at 20s get 4")));
    assert_eq!((read.verdict, read.values.concat(), read.missing.concat()), (Stale, "pizza".into(), "soup".into()));
    assert_eq!(client(at(90.0, &format!("{writes}; at 20s heal; at 80s get 4"))).verdict, Fresh);
}

#[test]
fn a_cart_that_keeps_a_removed_item_is_stale() {
    for removal in [REMOVAL, REMOVAL.trim_end_matches(" item tea")] {
        let question = at(30.0, &format!("{removal}; at 20s get 4"));
        assert_eq!(question.waiting, Some(Waiting::Heal));
        let read = client(question);
        assert_eq!((read.verdict, read.removed.concat(), read.is_resurrected), (Stale, "tea".into(), false));
        assert_eq!(client(at(30.0, &format!("{removal}; at 20s get 1"))).verdict, Fresh);
    }
}

#[test]
fn a_cart_with_a_removed_item_is_fresh_only_if_a_later_put_may_have_restored_it() {
    for (commands, verdict) in [
        ("at 15s put 1 item tea", Fresh),
        ("at 14s freeze 2; at 15s put 2 item tea", Fresh),
        ("at 8s freeze 2; at 9s put 2 item tea; at 9.5s kill 2", Fresh),
        ("at 14s freeze 2; at 15s put 2 item soup", Stale),
        ("at 14s freeze 2; at 15s take 2 item tea", Stale),
        ("at 15s put 1 item tea cart other", Stale),
    ] {
        assert_eq!(client(at(30.0, &format!("{REMOVAL}; {commands}; at 20s get 4"))).verdict, verdict, "{commands}");
    }
}

#[test]
fn merging_siblings_brings_a_removed_item_back() {
    let question = at(90.0, &format!("{REMOVAL}; at 8s put 4 item soup; at 20s heal; at 80s get 4"));
    assert_eq!((question.yes, question.total), (3, 3));
    assert!(question.store.as_ref().unwrap().is_resurrected);
    let read = client(question);
    assert_eq!((read.verdict, read.removed.concat(), read.is_resurrected), (Stale, "tea".into(), true));
}

#[test]
fn an_earlier_write_of_the_same_item_does_not_count() {
    let refused = at(50.0, "cassandra; nodes 3; at 1s put 1 item tea; at 2s isolate 1; at 40s put 1 item tea");
    assert_eq!((refused.yes, refused.end, refused.reason), (0, None, Some(Reason::NoAnswers)));
    for store in STORES {
        for node in 1..=6 {
            let question = at(9.0, &format!("{store}; nodes 6; at 1s put 1 item tea; at 5s put {node} item tea"));
            assert!(question.yes == 3 && question.end > Some(5e6), "{store}, node {node}: {question:?}");
        }
    }
}

#[test]
fn a_write_keeps_its_identity_when_its_coordinator_loses_its_disk() {
    for store in STORES {
        let commands = "at 1s put 1 item tea; at 2s isolate 1; at 3s kill 1; at 4s restart 1 empty; at 5s get 2";
        assert_eq!(at(5.0, &format!("{store}; nodes 3; {commands}")).yes, 2, "{store}");
    }
}

#[test]
#[ignore = "slow"]
fn a_handoff_is_timed_when_it_happens_and_not_by_a_later_read() {
    let restart = "cassandra; nodes 3; at 5s kill 2-3; at 6s put 1 item soup; at 10s restart 2-3";
    for read in [100, 200] {
        let question = at(210.0, &format!("{restart}; at {read}s get 2"));
        // Cassandra dispatches hints every 10 s, from the write's timeout at 8 s.
        assert!(question.start == 10e6 && (18e6..18.5e6).contains(&question.end.unwrap()), "{question:?}");
    }
}

#[test]
fn a_write_is_complete_once_a_dead_replica_has_been_replaced() {
    let write = "dynamo; nodes 3; at 1s kill 3; at 5s put 1 item tea";
    assert_eq!(at(60.0, write).waiting, Some(Waiting::Restart));
    let question = at(60.0, &format!("{write}; at 10s remove-node 3"));
    assert!(question.total == 2 && (10e6..20e6).contains(&question.end.unwrap()), "{question:?}");
}

#[test]
fn requests_may_hang_until_a_side_has_detected_the_partition() {
    let riak = "riak; nodes 6; at 1s put 4 item fish; at 2s partition 1-3 | 4-6";
    assert!(at(3.0, riak).sides[0].may_hang);
    assert!(at(100.0, riak).sides.iter().all(|side| !side.may_hang && side.can_read == Some(true)));
}

#[test]
#[ignore = "slow"]
fn a_firm_claim_about_a_side_holds_at_each_of_its_nodes() {
    let faults = ["1 | 2-6", "1-3 | 4-6", "1-2 | 3-6; at 90s partition 1,3,5 | 2,4,6", "1 | 2-6; at 1s cut 2 > 4-6"];
    for store in STORES {
        let mut tried = 0;
        for (fault, seconds) in faults.into_iter().flat_map(|fault| [(fault, 2.0), (fault, 91.0)]) {
            let scenario = format!("{store}; nodes 6; at 1s partition {fault}");
            let question = at(seconds, &scenario);
            for (node, index) in (1..).zip(&question.side_of) {
                let side = &question.sides[usize::from(*index)];
                for (verb, claim) in [("get", side.can_read), ("put", side.can_write)] {
                    let Some(claim) = claim.filter(|_| !side.may_hang) else { continue };
                    let trial = format!("{scenario}; at {seconds}s {verb} {node}");
                    let expected = if claim { &[Acknowledged, Fresh][..] } else { &[Failed] };
                    assert!(expected.contains(&client(at(seconds + 2.0, &trial)).verdict), "{trial}");
                    tried += 1;
                }
            }
        }
        assert!(tried >= 24, "{store}: {tried}");
    }
}

/// A Riak node hosts at most one of a key's vnodes for each partition that it owns (`riak_core_apl.erl`).
#[test]
#[ignore = "slow"]
fn a_lone_riak_node_can_write_if_it_owns_w_partitions() {
    for (partitions, can_write) in [(8, false), (16, true)] {
        let scenario = format!("riak; nodes 8; set ring-size {partitions}; at 1s partition 1 | 2-8");
        let question = at(99.0, &scenario);
        assert_eq!(question.sides[usize::from(question.side_of[0])].can_write, Some(can_write));
        let verdict = client(at(101.0, &format!("{scenario}; at 100s put 1"))).verdict;
        assert_eq!(verdict, if can_write { Acknowledged } else { Failed });
    }
}
