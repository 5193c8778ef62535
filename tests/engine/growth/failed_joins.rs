//! A failed join is reported together with the action that would fix it.

use super::{at, has_logged, run};
use gossip_workshop::engine::Engine;
use gossip_workshop::explain::{ActionQuestion, QuestionKind, QuestionState, Waiting};
use gossip_workshop::protocol::Belief;

const CUT_OFF: &str = "nodes 6; at 5s add-node via 1; at 5s cut 7 | 1; at 40s heal";

fn questions(run: &dyn Engine) -> Vec<ActionQuestion> {
    run.reports().unwrap().questions().questions
}

fn assert_needs_join(question: &ActionQuestion) {
    assert_eq!((question.state, question.waiting), (QuestionState::Stuck, Some(Waiting::Join)));
}

#[test]
fn a_half_finished_handshake_needs_a_meet_only_in_redis() {
    let half_met = "protocol redis; nodes 6; set latency 20ms; at 1s add-node via 1; at 1.2s kill 1; at 3s restart 1";
    let addition = |text: &str, seconds| {
        let all = questions(&*run(text, seconds));
        all.into_iter().find(|question| question.newcomer.is_some()).unwrap()
    };
    let stuck = addition(half_met, 60);
    assert_needs_join(&stuck);
    assert_eq!((stuck.yes, stuck.total), (0, 6));

    let repaired = run(&format!("{half_met}; at 60s meet 7 via 1"), 80);
    assert_eq!(questions(&*repaired)[0].state, QuestionState::Answered);

    let valkey = format!("set version valkey-9.1; {half_met}");
    assert_eq!(addition(&valkey, 3).state, QuestionState::Open);
    assert_eq!(addition(&valkey, 60).state, QuestionState::Answered);
}

/// A handshake expires after the node timeout, 15 s (`clusterNodeCronHandleReconnect`).
#[test]
fn a_heal_does_not_hide_an_expired_handshake() {
    let mut run = run(&format!("protocol redis; {CUT_OFF}; at 100s meet 7 via 1"), 19);
    let timeout = "Handshake with node 1 timed out.";
    assert!(!has_logged(&*run, timeout));
    run.advance(at(21), u64::MAX);
    assert!(has_logged(&*run, timeout));

    run.advance(at(99), u64::MAX);
    let heal = &questions(&*run)[0];
    assert_eq!((heal.kind, heal.yes, heal.total), (QuestionKind::Members, 0, 7));
    assert_needs_join(heal);

    run.advance(at(120), u64::MAX);
    assert_eq!(questions(&*run)[0].state, QuestionState::Answered);
}

/// A handshake with a paused contact stays pending until the node timeout, 15 s.
#[test]
fn a_handshake_with_a_paused_contact_needs_only_a_resume() {
    let paused = "protocol redis; nodes 6; at 1s pause 4; at 5s add-node via 4";
    assert_eq!(questions(&*run(paused, 17))[0].waiting, Some(Waiting::Resume));
    assert_needs_join(&questions(&*run(paused, 30))[0]);

    let resumed = run(&format!("{paused}; at 18s resume 4"), 60);
    assert!(questions(&*resumed).iter().all(|question| question.state == QuestionState::Answered));
}

#[test]
fn a_heal_that_ends_an_outage_does_not_hide_a_failed_join() {
    let text = "protocol redis; nodes 6; at 5s add-node via 1; at 5s partition 1 | 2-7; at 40s heal";
    assert_needs_join(&questions(&*run(text, 80))[0]);
}

/// Consul's join times out after 10 s, and is repeated 30 s later.
#[test]
fn after_a_heal_consul_waits_for_the_next_attempt_to_join() {
    let mut run = run(&format!("protocol consul; {CUT_OFF}"), 44);
    assert!(has_logged(&*run, "Join through node 1 failed"));
    let heal = &questions(&*run)[0];
    assert_eq!((heal.kind, heal.state), (QuestionKind::Members, QuestionState::Open));

    run.advance(at(60), u64::MAX);
    assert_eq!(questions(&*run)[0].state, QuestionState::Answered);
}

/// Serf's `snapshot.go` empties the snapshot on a leave, so the agent has only its configured contact, which is down.
#[test]
fn a_consul_agent_that_left_does_not_rejoin_from_its_snapshot() {
    for (history, rejoins) in [
        ("at 5s leave 6", false),
        ("at 5s leave 6; at 32s restart 6; at 35s kill 6", false),
        ("at 5s leave 6; at 15s restart 6; at 39s kill 6", true),
        ("at 5s kill 6", true),
    ] {
        let run =
            run(&format!("protocol consul; nodes 6; set contacts 1; {history}; at 30s kill 1; at 90s restart 6"), 95);
        assert_eq!(run.beliefs(&[6], &[2]) == [Belief::Alive as u8], rejoins, "{history}");
    }
}
