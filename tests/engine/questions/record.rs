//! The history of the nodes' answers to a question, and the question's duration. Expected values come from the logs.

use super::{begin, latest, micros};
use gossip_workshop::engine::Engine;
use gossip_workshop::engine::message::Name;
use gossip_workshop::explain::{AnswerRecord, NodeAnswer, QuestionOutcome, QuestionState, Trigger};
use gossip_workshop::protocol::{Belief, NodeId};

fn played(scenario: &str, seconds: f64) -> Box<dyn Engine> {
    let mut run = begin(scenario);
    run.advance(micros(seconds * 1e6), u64::MAX);
    run
}

fn record(run: &dyn Engine) -> AnswerRecord {
    run.reports().unwrap().answer_record(latest(run).id, 0).unwrap()
}

fn last_logged(run: &dyn Engine, text: &str) -> f64 {
    run.log(0, usize::MAX).iter().rfind(|line| line.text.contains(text)).expect(text).at_us
}

#[test]
#[ignore = "slow"]
fn an_outage_that_follows_a_heal_keeps_the_stopwatch_running() {
    for (scenario, until, recovery) in [
        ("protocol redis; nodes 6; at 1s partition 1 | 2-6; at 19s heal", 60.0, "accepts client requests"),
        ("protocol riak; nodes 6; at 1s isolate 5; at 47s heal", 300.0, " alive"),
    ] {
        let run = played(scenario, until);
        let question = latest(&*run);
        assert_eq!((question.end, question.outcome), (Some(last_logged(&*run, recovery)), None), "{scenario}");
        assert!(question.end > Some(question.start + 2e6));
    }
}

#[test]
fn a_late_relapse_is_reported_without_changing_the_end_time() {
    let scenario =
        "protocol heartbeat; nodes 4; at 1s kill 3; at 20s restart 3; at 60s set loss 100%; at 80s set loss 0%";
    let [before, during, after] = [50.0, 79.0, 99.0].map(|seconds| latest(&*played(scenario, seconds)));
    assert!(before.end.is_some() && before.relapses.is_empty());
    assert_eq!((during.end, during.relapses[0].end), (None, None));
    assert_eq!((after.end, after.relapses.len()), (before.end, 1));
    assert!(after.relapses[0].start > 60e6 && after.relapses[0].end > Some(80e6));
}

#[test]
fn on_a_ring_each_node_is_asked_only_about_its_neighbors() {
    let run = played("protocol heartbeat; nodes 8; topology ring; at 10s kill 2,6", 60.0);
    let question = latest(&*run);
    assert_eq!((question.yes, question.total, question.end), (4, 4, Some(last_logged(&*run, "declares"))));

    let question = latest(&*played("protocol heartbeat; nodes 8; topology ring; at 10s kill 3-5", 60.0));
    assert_eq!((question.state, question.unwatched), (QuestionState::Stuck, vec![NodeId::new(4)]));
}

#[test]
fn a_restart_that_nobody_noticed_says_so() {
    let outcome =
        |at| latest(&*played(&format!("protocol swim; nodes 6; at 1s kill 3; at {at} restart 3"), 60.0)).outcome;
    assert_eq!([outcome("1001ms"), outcome("20s")], [Some(QuestionOutcome::Unnoticed), None]);
}

#[test]
fn a_trigger_names_the_message_that_arrived_and_not_the_first_accuser() {
    let run = played("protocol serf; nodes 12; at 1s kill 3", 15.0);
    let AnswerRecord { changes, .. } = record(&*run);
    assert!(matches!(changes[0].trigger, Trigger::Timer { .. }));
    assert_eq!((changes[0].subject, changes[0].belief), (Some(NodeId::new(3)), Some(Belief::Suspect)));
    let mut relayed = 0;
    for change in &changes {
        let Trigger::Message { from, kind, sent, .. } = change.trigger else { continue };
        let message = run.message(&Name { from: from.number(), to: change.node.number(), kind, sent: micros(sent) });
        let message = message.unwrap();
        assert_eq!(message.ended_at, Some(change.at));
        relayed += usize::from(!message.caused[0].text.contains(&format!("by node {from})")));
    }
    assert!(relayed > 0);
}

#[test]
#[ignore = "slow"]
fn the_record_is_the_same_in_slices_after_a_rewind_and_in_a_branch() {
    for scenario in [
        "protocol rumor; nodes 40; set clock rounds; at 1s inject 1",
        "protocol rumor; nodes 400; at 1s inject 1",
        "protocol swim; nodes 12; at 0s slow 1-6 5ms; at 1s kill 3",
        "protocol consul; nodes 6; at 1s kill 1",
        "protocol cassandra; nodes 3; at 1s kill 2; at 2s put 1; at 9s restart 2",
    ] {
        let (whole, end) = (record(&*played(scenario, 30.0)), micros(30e6));
        assert!(whole.counts.len() > 1, "{scenario}");
        let mut run = begin(scenario);
        while run.advance(end, 7) >= 7 {}
        assert_eq!(record(&*run), whole, "{scenario}");
        run.seek(micros(1.5e6));
        run.command("isolate 2").unwrap();
        run.advance(end, u64::MAX);
        run.enter(0).unwrap();
        run.seek(end);
        assert_eq!(record(&*run), whole, "{scenario}");
    }
}

#[test]
fn a_large_cluster_has_the_count_of_each_round_and_an_exact_end() {
    let mut run = begin("protocol rumor; nodes 1000; at 0s inject 1");
    for round in 1..=30 {
        run.advance(micros(f64::from(round) * 1e6), u64::MAX);
        assert_eq!(record(&*run).counts.last().unwrap().yes, run.status().knows);
    }
    let last_heard = run.frame(run.now()).heard_at.into_iter().reduce(f64::max);
    assert_eq!((latest(&*run).end, record(&*run).changes), (last_heard, Vec::new()));
}

#[test]
fn the_record_of_an_update_outlasts_a_kill_and_can_be_read_in_parts() {
    let run = played("protocol rumor; nodes 6; at 1s inject 1; at 30s kill 2", 31.0);
    let whole = record(&*run);
    assert_eq!((whole.start, whole.changes.len()), (1e6, 6));
    let rest = run.reports().unwrap().answer_record(1, 5).unwrap();
    assert_eq!((rest.skipped, rest.initial), (5, vec![NodeAnswer::Yes; 6]));
    assert!(matches!(rest.changes[0].trigger, Trigger::Command { index: 1, .. }));
}

#[test]
fn a_record_by_round_has_the_count_at_the_end_of_each_round() {
    let mut run = begin("protocol rumor; nodes 50; set interval 1s; at 0s inject 1");
    let mut informed = Vec::from_iter((0..30).map(|round| {
        run.advance(micros(f64::from(round) * 1e6), u64::MAX);
        latest(&*run).yes
    }));
    informed.dedup();
    let record = run.reports().unwrap().answer_record(0, 0).unwrap().by_round();
    assert!(informed.len() > 3 && record.initial.is_empty() && record.changes.is_empty());
    assert_eq!(Vec::from_iter(record.counts.iter().map(|count| count.yes)), informed);
}
