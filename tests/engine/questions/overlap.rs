//! The questions raised when an action comes before the previous action's question is answered.

use super::{begin, latest, micros, report};
use gossip_workshop::engine::Engine;
use gossip_workshop::explain::{ActionQuestion, NarrativeStep, NarrativeStepId, QuestionKind as Kind, QuestionState};
use gossip_workshop::protocol::{Belief, NodeId};
use gossip_workshop::report::RequestStatus;

const THREE_KILLS: &str = "swim; nodes 12; at 1s kill 3; at 2s kill 7; at 3s kill 10";

fn run_for(seconds: f64, scenario: &str) -> Box<dyn Engine> {
    let mut run = begin(&format!("nodes 6; protocol {scenario}"));
    run.advance(micros((seconds * 1e6).round()), u64::MAX);
    run
}

fn at(seconds: f64, scenario: &str) -> ActionQuestion {
    latest(&*run_for(seconds, scenario))
}

fn steps(run: &dyn Engine) -> Vec<NarrativeStep> {
    run.reports().unwrap().narrative(latest(run).id).unwrap().steps
}

fn written(question: &ActionQuestion) -> Vec<&str> {
    question.writes.iter().filter_map(|write| write.value.as_deref()).chain(question.value.as_deref()).collect()
}

/// Returns whether each replica's own copy lists all of these items.
fn replicas_hold(question: ActionQuestion, items: &[&str]) -> bool {
    let store = question.store.unwrap();
    let mut copies = store.copies.iter().filter(|copy| store.replicas.contains(&copy.node));
    copies.all(|copy| items.iter().all(|item| copy.values.iter().any(|value| value == item)))
}

#[test]
fn quick_kills_make_one_question_with_a_verdict_on_each() {
    let run = run_for(60.0, THREE_KILLS);
    let [question] = &report(&*run).questions[..] else { panic!("there is an earlier question") };
    assert_eq!((question.id, question.start, &*question.command), (2, 3e6, "kill 10"));
    assert_eq!((question.kind, question.yes, question.total), (Kind::Dead, 9, 9));
    assert_eq!(question.subjects, [3, 7, 10].map(NodeId::new));
    assert!(question.series.iter().map(|kill| kill.at).eq([1e6, 2e6, 3e6]));
    let verdicts = steps(&*run).into_iter().filter(|step| step.id == NarrativeStepId::SuspicionExpired);
    let mut dead = Vec::from_iter(verdicts.filter(|step| step.belief == Some(Belief::Dead)).map(|step| step.peer));
    dead.sort_unstable();
    assert_eq!(dead, question.subjects);
}

#[test]
#[ignore = "slow"]
fn only_similar_actions_before_the_answer_share_a_question() {
    for (scenario, kind, subjects) in [
        ("swim; at 1s kill 3; at 40s kill 5", Kind::Dead, &[5][..]),
        ("swim; at 1s kill 3; at 2s inject 1; at 3s kill 5", Kind::Dead, &[5]),
        ("swim; at 1s kill 3,5; at 40s restart 3; at 40.01s restart 5", Kind::Back, &[3, 5]),
        ("rumor; at 1s inject 1; at 1.1s kill 3; at 1.2s kill 5", Kind::Update, &[3, 5]),
        ("redis; at 1s kill 1; at 2s kill 5", Kind::Service, &[1, 5]),
        ("redis; at 1s kill 5; at 2s kill 1", Kind::Service, &[1, 5]),
        ("consul; at 1s kill 1; at 2s kill 5", Kind::Leader, &[1, 5]),
    ] {
        let question = at(41.0, scenario);
        assert_eq!(question.kind, kind, "{scenario}");
        assert_eq!(question.subjects, Vec::from_iter(subjects.iter().map(|node| NodeId::new(*node))), "{scenario}");
    }
}

#[test]
fn a_restarted_node_drops_out_of_the_question_about_the_dead() {
    let earlier = report(&*run_for(60.0, &format!("{THREE_KILLS}; at 4s restart 7"))).questions.remove(1);
    assert_eq!(earlier.subjects, [3, 10].map(NodeId::new));
    assert_eq!((earlier.kind, earlier.total), (Kind::Dead, 10));
}

#[test]
fn a_rewind_splits_a_series_again() {
    let mut run = run_for(60.0, THREE_KILLS);
    run.seek(micros(2.5e6));
    assert_eq!(report(&*run), report(&*run_for(2.5, "swim; nodes 12; at 1s kill 3; at 2s kill 7")));
}

#[test]
#[ignore = "slow"]
fn no_step_mentions_the_return_of_an_unrelated_node() {
    for scenario in [
        "swim; at 1s kill 3,5; at 20s restart 3; at 20s freeze 6; at 20.01s restart 5",
        "redis; at 1s kill 1; at 40s restart 1; at 40s kill 5",
    ] {
        for step in steps(&*run_for(70.0, scenario)) {
            let is_return = matches!(step.id, NarrativeStepId::Refuted | NarrativeStepId::Demoted);
            assert!(!is_return || step.node == NodeId::new(5), "{scenario}: {step:?}");
        }
    }
}

#[test]
fn a_spreading_update_outlasts_kills() {
    for protocol in ["heartbeats", "swim", "serf", "consul", "cassandra", "dynamo", "riak"] {
        let scenario = format!("{protocol}; at 1s inject 4; at 1.001s kill 5; at 1.002s kill 6");
        let questions = report(&*run_for(1.002, &scenario)).questions;
        assert!(questions[0].interrupts, "{protocol}");
        assert_eq!((questions[1].kind, questions[1].state), (Kind::Update, QuestionState::Open), "{protocol}");
    }
    assert!(!at(30.0, "swim; at 1s inject 1; at 30s kill 5").interrupts);
    assert!(!at(2.0, "consul; at 1s inject 4; at 1.001s kill 1").interrupts, "an outage comes first");
}

#[test]
fn a_refused_write_does_not_hide_a_missed_one() {
    let start = "cassandra; nodes 3; at 1s put 1 item tea; at 2s isolate 3; at 30s put 1 item rice";
    let question = at(100.0, &format!("{start}; at 35s put 3 item cake; at 60s heal"));
    assert_eq!((question.kind, written(&question), question.yes), (Kind::Replicas, vec!["rice"], 3));
    assert_eq!(question.end, at(100.0, &format!("{start}; at 60s heal")).end);
}

#[test]
#[ignore = "slow"]
fn a_heal_ends_when_every_replica_has_the_writes_of_both_sides() {
    for (protocol, first, second) in [("riak", 1, 6), ("riak", 6, 1), ("dynamo", 1, 6), ("dynamo", 6, 1)] {
        let writes = format!("at 90s put {first} item rice; at 95s put {second} item cake");
        let scenario = format!("{protocol}; at 1s partition 1-3 | 4-6; {writes}; at 100s heal");
        let question = at(300.0, &scenario);
        assert_eq!(question.kind, Kind::Replicas, "{scenario}");
        let end = question.end.unwrap();
        assert!(replicas_hold(at(end / 1e6, &scenario), &["rice", "cake"]), "{scenario}");
        assert!(!replicas_hold(at((end - 1.0) / 1e6, &scenario), &["rice", "cake"]), "{scenario}");
        assert!(protocol != "dynamo" || written(&question) == ["rice", "cake"], "{scenario}");
    }
}

#[test]
fn a_heal_follows_each_key_but_no_overwritten_value() {
    let writes = "at 30s put 1 item tea; at 31s put 1 item rice; at 32s put 1 item cake key dinner";
    let question = at(100.0, &format!("cassandra; nodes 3; at 2s isolate 3; {writes}; at 60s heal"));
    assert_eq!((written(&question), question.state), (vec!["rice", "cake"], QuestionState::Answered));
}

#[test]
fn a_read_names_the_writes_that_it_overlaps() {
    for (time, expected) in [("5.001s", &["rice"][..]), ("9s", &[])] {
        let scenario = format!("dynamo; at 1s put 1 item tea; at 5s put 1 item rice; at {time} get 2");
        let client = at(20.0, &scenario).store.unwrap().client.unwrap();
        assert_eq!(client.verdict, RequestStatus::Fresh);
        assert_eq!(Vec::from_iter(client.overlapping.iter().filter_map(|write| write.value.as_deref())), expected);
    }
}
