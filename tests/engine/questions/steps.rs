//! A narrative's steps describe only events that happened and that belong to its action.

use super::{begin, latest, micros};
use gossip_workshop::explain::{Narrative, NarrativeStep, NarrativeStepId as Id};
use gossip_workshop::protocol::Belief;

fn narrative_at(seconds: f64, scenario: &str) -> Narrative {
    let mut run = begin(&format!("nodes 6; seed 1; protocol {scenario}"));
    run.advance(micros(seconds * 1e6), u64::MAX);
    run.reports().unwrap().narrative(latest(&*run).id).unwrap()
}

fn ids(narrative: &Narrative) -> Vec<Id> {
    narrative.steps.iter().map(|step| step.id).collect()
}

#[test]
#[ignore = "slow"]
fn a_fail_flag_loaded_from_disk_is_not_narrated_as_a_quorum() {
    let scenario = "redis; at 3.309655s kill 1; at 32.048768s kill 4; at 63.520425s restart 4";
    assert!(ids(&narrative_at(30.0, scenario)).contains(&Id::Reported));
    assert_eq!(ids(&narrative_at(95.0, scenario)), [Id::Action, Id::Settled]);
}

#[test]
fn a_pulled_update_names_its_request() {
    let request = |protocol: &str| {
        let narrative = narrative_at(20.0, &format!("{protocol}; at 0.760931s inject 1"));
        narrative.steps.iter().find(|step| step.id == Id::FirstTold).unwrap().request
    };
    // A poll is message kind 0 of the central protocol.
    assert_eq!(request("central"), Some(0));
    assert!(request("rumor; set mode pull").is_some());
    assert_eq!(request("rumor; set mode push"), None);
}

#[test]
fn a_graceful_leave_is_no_death_unless_nodes_time_out() {
    let is_death = |step: &NarrativeStep| step.belief == Some(Belief::Dead);
    // Node 3 marks node 2 dead at 0.707 s, and as left 50 ms later.
    let heard = narrative_at(1.4, "serf; at 0.330046s leave 2");
    assert_eq!(ids(&heard), [Id::Action, Id::Noticed, Id::Settled]);
    assert!(!heard.steps.iter().any(is_death));
    assert!(narrative_at(30.0, "serf; at 0.3s isolate 2; at 0.33s leave 2").steps.iter().any(is_death));
}

#[test]
fn the_narrative_of_a_cut_omits_an_earlier_restart() {
    let scenario = "heartbeats; at 0.327763s kill 3; at 26.556905s restart 3; at 27.767571s cut 1 | 2";
    assert_eq!(ids(&narrative_at(33.0, scenario)), [Id::Action, Id::Blocked]);
}

#[test]
fn only_the_larger_side_gets_a_write_to_a_majority() {
    let scenario = "consul; at 0.295657s partition 1 | 2-6; at 16.858366s inject 1; at 17.522995s inject 5";
    assert_eq!(narrative_at(17.5, scenario).majority_at, None);
    // At this time node 2 gets the write, as the second of three servers.
    assert_eq!(narrative_at(18.9, scenario).majority_at, Some(17_646_148.0));
}
