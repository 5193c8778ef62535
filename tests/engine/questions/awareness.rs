//! Distinguishes nodes that have learned of an event from nodes whose view is right only by coincidence.

use super::{begin, latest, micros};
use gossip_workshop::explain::Awareness::{Partial, Presumes, Verifying};
use gossip_workshop::explain::{ActionQuestion, QuestionOutcome, QuestionState};

fn at(seconds: f64, scenario: &str) -> ActionQuestion {
    let mut run = begin(&format!("nodes 6; protocol {scenario}"));
    run.advance(micros(seconds * 1e6), u64::MAX);
    latest(&*run)
}

/// Returns the latest question as it stands after each event from `from` to `until`, in seconds.
fn between(from: f64, until: f64, scenario: &str) -> Vec<ActionQuestion> {
    let mut run = begin(&format!("nodes 6; protocol {scenario}"));
    run.advance(micros(from * 1e6), u64::MAX);
    std::iter::from_fn(|| (run.advance(micros(until * 1e6), 1) > 0).then(|| latest(&*run))).collect()
}

#[test]
fn nodes_behind_a_partition_know_of_no_leave_or_crash() {
    for action in ["30s leave 3", "30s kill 3", "1.5s kill 3"] {
        let question = at(90.0, &format!("swim; at 1s partition 1-3 | 4-6; at {action}"));
        assert_eq!((question.state, question.yes, question.informed), (QuestionState::Answered, 5, 2), "{action}");
    }
    // By 120 s, the other side has removed node 3 from its member list.
    for seconds in [31.0, 120.0] {
        let question = at(seconds, "swim; at 1s partition 1-3 | 4-6; at 30s leave 3");
        assert_eq!(question.awareness, [None, None, None, Some(Presumes), Some(Presumes), Some(Presumes)]);
    }
}

#[test]
fn nobody_hears_an_isolated_node_leave() {
    for (protocol, leave) in [("cassandra", "decommission"), ("dynamo", "leave")] {
        let question = at(110.0, &format!("{protocol}; at 1s isolate 3; at 100s {leave} 3"));
        assert_eq!((question.informed, question.outcome), (0, Some(QuestionOutcome::Unaffected)), "{protocol}");
    }
}

#[test]
fn a_quick_cassandra_restart_is_answered_once_when_all_have_heard() {
    let history = between(2.0, 15.0, "cassandra; at 1s kill 3; at 2s restart 3");
    assert!(history.is_sorted_by_key(|question| question.informed));
    assert_eq!((history[0].yes, history[0].informed, history.last().unwrap().informed), (5, 0, 5));
    assert!(history.iter().all(|question| question.end.is_some() == (question.informed == 5)));
    let first = history.iter().find(|question| question.yes == 4).unwrap();
    assert!(first.awareness.contains(&Some(Verifying)));
}

#[test]
fn a_node_that_knows_of_one_crash_of_two_is_partly_aware() {
    let history = between(2.0, 40.0, "swim; at 1s kill 3; at 2s kill 5");
    assert!(history.iter().any(|question| question.awareness.contains(&Some(Partial))));
    assert_eq!(history.last().unwrap().informed, 4);
}

#[test]
fn right_after_a_heal_nodes_still_see_only_their_own_side() {
    let question = at(101.0, "swim; at 1s partition 1-2 | 3-6; at 100s heal");
    assert_eq!(question.sees, [[2, 6], [2, 6], [4, 6], [4, 6], [4, 6], [4, 6]]);
}

#[test]
fn a_refused_write_says_how_many_replicas_it_reached() {
    let mut run = begin("protocol cassandra; nodes 3; at 1s isolate 3; at 40s put 3");
    run.advance(micros(45e6), u64::MAX);
    assert_eq!(latest(&*run).store.unwrap().client.unwrap().shortfall, Some([1, 2]));
}

#[test]
fn a_restarted_node_is_not_informed_of_a_paused_node_that_it_has_not_met() {
    let mut run = begin("nodes 6; protocol swim; at 1s kill 3; at 1.1s pause 5; at 1.5s restart 3");
    run.advance(micros(1.5e6), u64::MAX);
    let pause = &super::report(&*run).questions[1];
    assert_eq!((pause.yes, pause.informed), (1, 0));
}
