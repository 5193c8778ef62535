//! The search for a failure finds what theory predicts, and nothing that theory rules out.

use gossip_workshop::lab::failure::FaultKind::{self, Clock, Crash, Partition, Pause};
use gossip_workshop::lab::failure::Promise::{self, Delivery, FreshReads, NoFalseDeath};
use gossip_workshop::lab::failure::{Counterexample, Search, StepAction};
use gossip_workshop::registry::Registry;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

const REGISTRY: Registry = Registry::builtin();
const SEEDS: [u32; 3] = [1, 2_001, 4_001];
const RUMOR: &str = "protocol rumor; nodes 8; set stop counter; set k 4";
const SWIM: &str = "protocol swim; nodes 6";
const QUORUM: &str = "protocol cassandra; nodes 5; set consistency quorum";

fn setup(cluster: &str, seed: u32) -> Setup {
    scenario::read(&format!("gossip {}; {cluster}; seed {seed}", scenario::VERSION)).unwrap()
}

/// Returns a failure for each search seed, after checking that it is short, and that all of its faults end.
fn must_find(cluster: &str, promise: Promise, faults: &[FaultKind]) -> [Counterexample; 3] {
    SEEDS.map(|seed| {
        let found = REGISTRY.find_failure(&setup(cluster, seed), &Search::new(promise, faults), 0..1_000).unwrap();
        let found = found.unwrap_or_else(|| panic!("nothing found in {cluster}; seed {seed}"));
        let count = |action| found.steps.iter().filter(|step| step.action == action).count();
        assert!(found.steps.len() <= 6 && !found.schedule.is_rare, "{found:#?}");
        assert_eq!(count(StepAction::Begin), count(StepAction::End), "{found:#?}");
        found
    })
}

fn hits(found: &Counterexample, kind: FaultKind, node: u32) -> bool {
    found.steps.iter().any(|step| step.fault == Some(kind) && step.nodes.contains(&node))
}

#[test]
#[ignore = "slow"]
fn a_rumor_with_a_stop_rule_misses_a_node_that_was_down() {
    for found in must_find(RUMOR, Delivery, &[Crash]) {
        assert!(found.violation.nodes.iter().any(|node| hits(&found, Crash, *node)), "{found:#?}");
        let mut run = REGISTRY.begin(&found.setup).unwrap();
        run.seek(Instant::from_micros(1_000_000_000));
        assert_eq!((run.status().up, run.status().knows as usize), (8, 8 - found.violation.nodes.len()));
    }
}

#[test]
fn swim_declares_a_paused_node_dead() {
    for found in must_find(SWIM, NoFalseDeath, &[Crash, Pause]) {
        assert!(hits(&found, Pause, found.violation.nodes[0]) && found.violation.accuser.is_some(), "{found:#?}");
        assert_eq!(found.steps.len(), 2);
    }
}

#[test]
#[ignore = "slow"]
fn cassandra_at_one_and_a_sloppy_quorum_give_a_stale_read() {
    for cluster in ["protocol cassandra; nodes 5; set consistency one", "protocol dynamo; nodes 5"] {
        for found in must_find(cluster, FreshReads, &[Crash, Partition]) {
            assert_eq!(found.steps[found.violation.missed_write.unwrap()].action, StepAction::Write);
        }
    }
}

#[test]
#[ignore = "slow"]
fn cassandra_at_quorum_loses_a_write_to_a_clock_jump() {
    for found in must_find(QUORUM, FreshReads, FaultKind::ALL) {
        // An earlier write has the later timestamp.
        let earlier = &found.steps[..found.violation.missed_write.unwrap()];
        let mut writes = earlier.iter().filter(|step| step.action == StepAction::Write);
        assert!(writes.any(|write| hits(&found, Clock, write.nodes[0])), "{found:#?}");
    }
}

fn must_find_nothing(schedules: u32) {
    let cases = [
        (&format!("{RUMOR}; set anti-entropy true")[..], Search::new(Delivery, FaultKind::DEFAULT)),
        (SWIM, Search::new(NoFalseDeath, &[Crash])),
        (QUORUM, Search::new(FreshReads, FaultKind::DEFAULT)),
    ];
    for (cluster, search) in cases {
        for seed in SEEDS {
            assert_eq!(REGISTRY.find_failure(&setup(cluster, seed), &search, 0..schedules), Ok(None));
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_sample_of_schedules_breaks_no_guarantee() {
    must_find_nothing(30);
}

#[test]
#[ignore = "takes about a minute"]
fn a_thousand_schedules_break_no_guarantee() {
    must_find_nothing(1_000);
}

#[test]
fn the_search_shrinks_a_large_cluster_and_uses_its_final_settings() {
    let original = setup("protocol rumor; nodes 500; at 9s set fanout 3; at 2s set fanout 2; at 3s kill 400", 1);
    let plan = REGISTRY.plan_search(&original).unwrap();
    assert_eq!(plan.setup, setup("protocol rumor; nodes 8; set fanout 3", 1));
    assert_eq!(plan.searches, [Search::new(Delivery, FaultKind::DEFAULT)]);
}
