//! A question is timed from the action that caused or unblocked it.

use super::begin;
use gossip_workshop::explain::{ActionQuestion, QuestionAction, QuestionKind};
use gossip_workshop::time::{Duration, Instant};

fn latest_question(scenario: &str, seconds: u64) -> ActionQuestion {
    let mut run = begin(scenario);
    run.advance(Instant::ZERO + Duration::from_secs(seconds), u64::MAX);
    run.reports().unwrap().questions().questions.remove(0)
}

#[test]
fn an_outage_keeps_its_cause_after_later_actions() {
    let scenario = "protocol consul; nodes 6; seed 1; at 1s kill 1; at 2s inject 4; at 3s inject 5; at 9s kill 6";
    let question = latest_question(scenario, 40);
    let cause = question.outage_cause.unwrap();
    assert_eq!(question.kind, QuestionKind::Leader);
    assert_eq!((cause.action, cause.start), (QuestionAction::Kill, 1e6));
}

const MISSED_RUMOR: &str = "protocol rumor; nodes 6; seed 1; set stop sends; set k 8; \
    at 1s kill 3; at 2s inject 1 sushi; at 30s restart 3";

#[test]
fn a_setting_that_unblocks_an_update_restarts_its_question() {
    let question = latest_question(&format!("{MISSED_RUMOR}; at 100s anti-entropy on"), 200);
    assert_eq!((question.action, question.start), (QuestionAction::Set, 100e6));
    assert_eq!((question.yes, question.total), (6, 6));
}

#[test]
fn a_setting_that_unblocks_nothing_leaves_the_question_unchanged() {
    let question = latest_question(&format!("{MISSED_RUMOR}; at 100s set loss 10%"), 200);
    assert_eq!((question.action, question.start), (QuestionAction::Restart, 30e6));
    assert_eq!((question.yes, question.total), (5, 6));
}

#[test]
fn a_leave_is_not_blamed_for_a_leader_that_packet_loss_deposes() {
    let scenario = "protocol consul; nodes 6; at 1s pause 3; at 2s leave 3; at 20s set loss 100%; at 35s set loss 0%";
    assert_eq!(latest_question(scenario, 50).kind, QuestionKind::Left);
}
