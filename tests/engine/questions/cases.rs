//! Examples of the question that each action raises, and of how that question ends.

use super::{begin, latest, micros, report};
use gossip_workshop::engine::Engine;
use gossip_workshop::explain::{
    ActionQuestion, NodeAnswer, QuestionKind as Kind, QuestionOutcome, QuestionState, StepId, Waiting,
};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry;
use gossip_workshop::report::{Reason, RequestStatus};

fn run_for(seconds: f64, scenario: &str) -> Box<dyn Engine> {
    let mut run = begin(&format!("nodes 6; protocol {scenario}"));
    run.advance(micros(seconds * 1e6), u64::MAX);
    run
}

fn at(seconds: f64, scenario: &str) -> ActionQuestion {
    latest(&*run_for(seconds, scenario))
}

fn counts(question: &ActionQuestion) -> Vec<(u32, u32)> {
    question.sides.iter().map(|side| (side.yes, side.total)).collect()
}

#[test]
#[ignore = "slow"]
fn each_action_asks_what_the_protocol_can_answer() {
    let table = [
        ("rumor; at 1s inject 1 pizza; at 2s kill 3", Kind::Update, 5, "nodes"),
        ("program; at 1s inject 1; at 2s kill 3", Kind::Update, 5, "nodes"),
        ("push-sum", Kind::Average, 6, "nodes"),
        ("heartbeats; at 1s inject 1; at 9s kill 3,4", Kind::Dead, 4, "nodes"),
        ("heartbeat; topology ring; at 1s kill 3", Kind::Dead, 2, "nodes"),
        ("swim; at 1s freeze 3", Kind::Dead, 5, "nodes"),
        ("swim; at 1s kill 3; at 20s restart 3", Kind::Back, 5, "nodes"),
        ("swim; at 1s inject 1; at 9s kill 3; at 20s restart 3", Kind::Back, 5, "nodes"),
        ("swim; at 1s kill 3; at 9s inject 1; at 20s restart 3", Kind::Update, 6, "nodes"),
        ("cassandra; at 1s kill 1; at 40s put 2; at 50s restart 1", Kind::Replicas, 3, "replicas"),
        ("serf; at 1s leave 3", Kind::Left, 5, "nodes"),
        ("serf; set absent 1; at 1s join 6", Kind::Back, 5, "nodes"),
        ("serf; at 1s isolate 3", Kind::Split, 6, "nodes"),
        ("serf; at 1s partition 1-3 | 4-6; at 40s heal", Kind::Members, 6, "nodes"),
        ("serf; at 1s rolling all 2 10s 2s", Kind::Members, 6, "nodes"),
        ("consul; at 1s inject 5", Kind::Update, 3, "servers"),
        ("consul; at 1s kill 1", Kind::Leader, 2, "servers"),
        ("consul; at 1s kill 2", Kind::Dead, 5, "nodes"),
        ("redis; at 1s kill 1", Kind::Service, 3, "shards"),
        ("redis; at 1s kill 4", Kind::Dead, 5, "nodes"),
        ("redis; at 1s kill 1; at 40s restart 1", Kind::Back, 5, "nodes"),
        ("redis; at 1s partition 1-3 | 4-6", Kind::Service, 3, "shards"),
        ("redis; at 1s failover 4", Kind::Service, 3, "shards"),
        ("redis; at 1s partition 1 | 2-6; at 40s heal", Kind::Service, 3, "shards"),
        ("cassandra; at 1s put 1", Kind::Replicas, 3, "replicas"),
        ("dynamo; at 1s put 1; at 5s take 2", Kind::Replicas, 3, "replicas"),
        ("riak; at 1s kill 3", Kind::Dead, 5, "nodes"),
    ];
    for (scenario, kind, total, noun) in table {
        let question = at(200.0, scenario);
        let expected = (kind, total, total, noun, QuestionState::Answered);
        assert_eq!(
            (question.kind, question.yes, question.total, question.noun, question.state),
            expected,
            "{scenario}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_question_without_an_answer_says_why() {
    let table = [
        ("rumor; at 1s kill 3", Some(Reason::NoUpdate), None),
        ("rumor; at 1s inject 3; at 1s kill 3", Some(Reason::UpdateLost), None),
        ("push-sum; at 0s kill 6", Some(Reason::MassLost), None),
        ("redis; at 1s kill 1,4", Some(Reason::NoReplica), None),
        ("redis; at 1s kill 1,2", Some(Reason::NoMajority), None),
        ("consul; at 1s kill 1,2", Some(Reason::NoMajority), None),
        ("anti-entropy; at 1s partition 1-3 | 4-6; at 2s inject 1", None, Some(Waiting::Heal)),
        ("anti-entropy; at 1s freeze 2; at 2s inject 1", None, Some(Waiting::Resume)),
        ("anti-entropy; at 1s freeze 2; at 2s inject 2", None, Some(Waiting::Resume)),
        ("swim; at 1s partition 1-3 | 4-6; at 60s heal", None, Some(Waiting::Join)),
        ("central; at 1s kill 1; at 2s inject 2", None, Some(Waiting::Restart)),
        ("redis; at 1s kill 4; at 30s restart 4 empty", None, Some(Waiting::Join)),
        ("redis; at 1s kill 1,2; at 40s kill 6", Some(Reason::NoMajority), None),
        ("redis; at 1s partition 1-3 | 4-6; at 40s kill 5", None, Some(Waiting::Heal)),
        ("push-sum; at 1s partition 1-3 | 4-6; at 2s read 1 500", Some(Reason::MassLost), None),
        ("redis; at 1s isolate 6; at 90s inject 2", Some(Reason::SpreadStopped), None),
        ("swim; at 1s freeze all", None, Some(Waiting::Resume)),
        ("serf; at 1s freeze 3; at 2s leave 3", None, Some(Waiting::Resume)),
        ("riak; at 1s leave 3", None, Some(Waiting::Commit)),
        ("consul; at 1s kill 1; at 2s kill 3; at 30s inject 2", Some(Reason::NoMajority), None),
        ("redis; at 1s kill 1; at 2s restart 1 empty", Some(Reason::MasterReplaced), None),
        ("rumor; at 1s cut 1 > 2-6; at 2s inject 1", None, Some(Waiting::Heal)),
        ("heartbeat; topology ring; at 1s inject 1", Some(Reason::SpreadStopped), None),
        ("heartbeats; topology line; at 1s kill 3,5; at 50s restart 5", None, Some(Waiting::Restart)),
        ("anti-entropy; set loss 100%; at 1s inject 1", None, Some(Waiting::Loss)),
        ("anti-entropy; topology line; at 1s kill 3; at 2s inject 1", None, Some(Waiting::Restart)),
        ("anti-entropy; topology line; at 1s kill 3; at 1s freeze 6; at 2s inject 1", None, Some(Waiting::Restart)),
        ("anti-entropy; topology ring; at 1s freeze 2,5; at 2s inject 1", None, Some(Waiting::Resume)),
    ];
    for (scenario, reason, waiting) in table {
        let question = at(100.0, scenario);
        let expected = (QuestionState::Stuck, reason, waiting);
        assert_eq!((question.state, question.reason, question.waiting), expected, "{scenario}");
    }
    let joined = at(200.0, "swim; at 1s partition 1-3 | 4-6; at 60s heal; at 100s join 4 via 1");
    assert_eq!((joined.kind, joined.state), (Kind::Members, QuestionState::Answered));
}

#[test]
#[ignore = "slow"]
fn a_committed_riak_leave_is_stuck_until_the_fault_ends() {
    for (fault, waiting, remedy) in [
        ("kill 5", Waiting::Restart, "restart 5"),
        ("freeze 1", Waiting::Resume, "thaw 1"),
        ("isolate 5", Waiting::Heal, "heal"),
        ("isolate 3", Waiting::Heal, "heal"),
        ("set loss 100%", Waiting::Loss, "set loss 0%"),
    ] {
        let scenario = format!("riak; at 1s leave 3; at 2s commit 1; at 4s {fault}; at 300s {remedy}");
        let [stuck, done] = [299.0, 700.0].map(|seconds| {
            report(&*run_for(seconds, &scenario)).questions.into_iter().find(|one| one.kind == Kind::Left).unwrap()
        });
        assert_eq!((stuck.waiting, stuck.yes), (Some(waiting), 0), "{fault}");
        assert_eq!((done.state, done.yes), (QuestionState::Answered, 5), "{fault}");
    }
}

#[test]
fn the_question_about_an_average_names_the_new_number() {
    let question = at(2.0, "push-sum; at 1s read 1 500");
    assert_eq!((question.kind, question.value.as_deref()), (Kind::Average, Some("500")));
    assert_eq!(at(2.0, "push-sum; at 0.5s freeze 1; at 1s inject 1").value, None);
}

#[test]
fn an_action_ends_the_question_that_it_undoes_and_other_commands_change_nothing() {
    let commands = |scenario| {
        let questions = report(&*run_for(30.0, scenario)).questions;
        questions.into_iter().map(|question| question.command).collect::<Vec<_>>()
    };
    assert_eq!(commands("swim; at 1s inject 1; at 9s kill 3; at 10s set loss 1%"), ["kill 3", "inject 1"]);
    assert_eq!(commands("swim; at 1s inject 1; at 9s kill 3; at 20s restart 3"), ["restart 3", "inject 1"]);
    assert_eq!(commands("swim; at 1s kill 3; at 9s isolate 1; at 12s heal; at 13s kill 3"), ["heal", "kill 3"]);
    assert_eq!(commands("swim; at 1s kill 3; at 9s restart 3; at 12s isolate 1"), ["isolate 1"]);
}

#[test]
fn a_reply_lasts_until_the_next_command() {
    let scenario = "redis; at 1s kill 1,2; at 30s get 3; at 40s restart 1,2";
    assert!(report(&*run_for(35.0, scenario)).replies[0].text.starts_with("CLUSTERDOWN"));
    assert_eq!(report(&*run_for(40.0, scenario)).replies, []);
}

#[test]
fn a_cut_off_master_or_leader_stops_and_the_majority_replaces_it() {
    let scenario = "redis; at 1s partition 1 | 2-6";
    assert_eq!(counts(&at(1.0, scenario)), [(1, 3), (2, 3)]);
    let run = run_for(60.0, scenario);
    let redis = latest(&*run);
    assert_eq!((counts(&redis), redis.answers[0]), (vec![(0, 3), (3, 3)], NodeAnswer::No));
    let last_change = run.log(0, usize::MAX).into_iter().rfind(|line| ["serves", "takeover"].contains(&line.kind));
    assert_eq!(redis.end, Some(last_change.unwrap().at_us));
    assert!(redis.steps.iter().any(|step| step.id == StepId::TookOver && step.node == NodeId::new(4)));

    let run = run_for(60.0, "consul; at 1s isolate 1");
    let consul = latest(&*run);
    assert_eq!((counts(&consul), consul.state), (vec![(0, 1), (2, 2)], QuestionState::Answered));
    let elected = consul.steps.iter().find(|step| step.id == StepId::Elected).unwrap();
    assert_eq!((report(&*run).leaders, elected.votes), (vec![elected.node], Some([2, 3])));
}

#[test]
fn a_write_at_a_server_without_a_leader_does_not_count() {
    let question = at(60.0, "consul; at 1s isolate 1; at 40s inject 1");
    assert_eq!((question.yes, question.answers[0], question.waiting), (0, NodeAnswer::Doubt, Some(Waiting::Heal)));
}

#[test]
fn a_follower_trusts_its_dead_leader_until_its_timeout() {
    let questions = report(&*run_for(1.04, "consul; at 1s kill 1"));
    let ActionQuestion { yes, doubt, total, .. } = questions.questions[0];
    assert_eq!((yes, doubt, total), (0, 0, 2));
    assert_eq!(questions.followers, [[2, 1], [3, 1]].map(|pair| pair.map(NodeId::new)));
}

#[test]
#[ignore = "slow"]
fn a_shard_that_no_node_claims_still_counts() {
    for wiped in ["1", "1,4"] {
        let question = at(100.0, &format!("redis; at 1s kill {wiped}; at 2s restart {wiped} empty"));
        assert_eq!((question.yes, question.total, question.state), (2, 3, QuestionState::Stuck), "{wiped}");
    }
}

/// `CLUSTER_MF_TIMEOUT` is 5 s, and the cron that checks it runs every 0.1 s.
#[test]
fn a_manual_failover_is_awaited_only_until_it_times_out() {
    let question = at(50.0, "redis; at 10s failover 4; at 18s failover 1; at 26s failover 4");
    assert_eq!(question.outcome, Some(QuestionOutcome::TimedOut));
    assert!((31e6..31.11e6).contains(&question.end.unwrap()), "{question:?}");
}

#[test]
#[ignore = "slow"]
fn a_read_is_checked_against_the_latest_write() {
    let scenario = "dynamo; at 1s put 1 item curry; at 5s partition 1-3 | 4-6; at 20s put 6 item bread; at 40s get 2";
    let questions = report(&*run_for(60.0, scenario)).questions;
    let (write, store) = (&questions[0], questions[0].store.as_ref().unwrap());
    assert_eq!((write.id, write.start, write.value.as_deref()), (3, 20e6, Some("bread")));
    assert_eq!((write.yes, write.total, write.waiting), (2, 3, Some(Waiting::Heal)));
    assert_eq!(questions[1].kind, Kind::Split);
    let client = store.client.as_ref().unwrap();
    assert_eq!(
        (client.verdict, client.values.concat(), client.missing.concat()),
        (RequestStatus::Stale, "curry".into(), "bread".into())
    );
    assert!(store.copies.iter().flat_map(|copy| &copy.hints).any(|hint| hint.owner == NodeId::new(1)));

    let healed = at(200.0, &format!("{scenario}; at 60s heal"));
    assert_eq!((healed.kind, healed.yes, healed.store.unwrap().client), (Kind::Replicas, 3, None));
}

#[test]
fn a_later_action_keeps_the_value_and_result_of_a_request() {
    let removal = at(90.0, "dynamo; at 1s put 2 item tea; at 2s isolate 1; at 25s take 2 item tea; at 30s heal");
    assert_eq!((removal.value.as_deref(), removal.is_removal, removal.yes), (Some("tea"), true, 3));
    for (scenario, verdict) in [
        ("cassandra; at 1s isolate 1; at 1.1s put 1 item tea; at 1.5s heal", RequestStatus::Acknowledged),
        ("dynamo; at 1s put 1 item tea; at 2s freeze 2; at 3s get 2; at 5s thaw 2", RequestStatus::Fresh),
        (
            "cassandra; at 1s freeze 1; at 2s put 1 item tea; at 3s put 2 item soup; at 4s thaw 1",
            RequestStatus::Acknowledged,
        ),
    ] {
        let question = at(30.0, scenario);
        assert_eq!((question.value.as_deref(), question.yes), (Some("tea"), 3), "{scenario}");
        assert_eq!(question.store.unwrap().client.unwrap().verdict, verdict, "{scenario}");
    }
}

#[test]
fn an_update_that_waits_at_a_paused_node_is_not_mistaken_for_another() {
    let scenario = "rumor; at 1s freeze 1; at 2s inject 1 pizza; at 3s inject 2 soup; at 20s thaw 1";
    let held = report(&*run_for(15.0, scenario)).questions.remove(1);
    assert_eq!((held.yes, held.value, held.waiting), (0, None, Some(Waiting::Resume)));
    let written = at(60.0, scenario);
    assert_eq!((written.yes, written.value.as_deref()), (6, Some("pizza")));
}

#[test]
#[ignore = "slow"]
fn a_side_can_read_and_write_if_its_requests_succeed() {
    for protocol in ["cassandra", "dynamo", "riak"] {
        for (partition, node) in [("1 | 2-6", 1), ("1 | 2-6", 2), ("1-3 | 4-6", 1), ("1-3 | 4-6", 4)] {
            let scenario = format!("{protocol}; at 1s partition {partition}; at 100s put {node}; at 130s get {node}");
            for (seconds, is_write) in [(129.0, true), (160.0, false)] {
                let question = at(seconds, &scenario);
                let side = &question.sides[usize::from(question.side_of[node - 1])];
                let has_failed =
                    question.store.as_ref().unwrap().client.as_ref().unwrap().verdict == RequestStatus::Failed;
                assert_eq!(if is_write { side.can_write } else { side.can_read }, Some(!has_failed), "{scenario}");
            }
        }
    }
}

#[test]
fn a_branch_has_its_own_questions() {
    let mut run = run_for(30.0, "swim; at 1s kill 3");
    let first = report(&*run);
    run.seek(micros(2e6));
    run.command("freeze 5").unwrap();
    run.advance(micros(30e6), u64::MAX);
    let mut link = registry::BUILTIN.begin(&run.setup()).unwrap();
    link.advance(micros(30e6), u64::MAX);
    assert_eq!(report(&*run), report(&*link));
    assert_eq!(report(&*run).questions[1].waiting, Some(Waiting::Resume));
    run.enter(0).unwrap();
    run.seek(micros(30e6));
    assert_eq!(report(&*run), first);
}

#[test]
fn the_end_does_not_depend_on_how_time_is_sliced() {
    for scenario in ["push-sum; at 1s read 2 90", "rumor; set clock rounds; at 1s inject 1", "consul; at 1s kill 1"] {
        let mut run = run_for(0.0, scenario);
        while run.advance(micros(40e6), 3) > 0 {
            report(&*run);
        }
        let whole = at(40.0, scenario);
        assert!(whole.end.is_some() && latest(&*run) == whole, "{scenario}");
    }
}
