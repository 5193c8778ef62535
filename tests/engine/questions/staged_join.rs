//! A staged join stops Riak's committed transfers, as in <https://github.com/basho/riak_core/issues/996>.

use super::{begin, latest, micros};
use gossip_workshop::explain::{QuestionState, Waiting};

const COMMITTED: &str = "protocol riak; nodes 6; set absent 5; at 1s join 2-4 via 1; at 10s commit 1";

#[test]
#[ignore = "slow"]
fn a_join_that_stalls_transfers_is_stuck_until_a_commit() {
    for committer in [1, 3] {
        let mut run = begin(&format!("{COMMITTED}; at 12s join 5-6 via 1"));
        run.advance(micros(20e6), u64::MAX);
        let owners = run.frame(run.now()).range_node;
        run.advance(micros(400e6), u64::MAX);
        let question = latest(&*run);
        assert_eq!((question.state, question.waiting), (QuestionState::Stuck, Some(Waiting::Commit)));
        assert_eq!((question.yes, question.total, question.end), (4, 4, None));
        assert_eq!(run.frame(run.now()).range_node, owners, "no partition has changed hands");

        run.command(&format!("commit {committer}")).unwrap();
        run.advance(run.now(), u64::MAX);
        assert_eq!(latest(&*run).state, QuestionState::Answered);
        run.advance(micros(1200e6), u64::MAX);
        assert!(run.frame(run.now()).range_node.contains(&6));
    }
}

/// `riak_core_claimant:maybe_commit_staged` refuses until the ring is ready.
#[test]
fn stalled_transfers_first_need_the_restart_of_a_crashed_member() {
    let mut run = begin(&format!("{COMMITTED}; at 11s kill 3; at 12s join 5 via 1"));
    run.advance(micros(200e6), u64::MAX);
    assert_eq!(latest(&*run).waiting, Some(Waiting::Restart));
}

#[test]
#[ignore = "slow"]
fn a_join_that_stalls_no_transfer_is_not_stuck() {
    // The transfers are over by then, or the added node commits by itself.
    for (command, seconds) in [("join 5 via 1", 600), ("add-node via 1", 12)] {
        let mut run = begin(&format!("{COMMITTED}; at {seconds}s {command}"));
        for tenths in 0..100 {
            run.advance(micros(f64::from(10 * seconds + tenths) * 1e5), u64::MAX);
            assert_ne!(latest(&*run).waiting, Some(Waiting::Commit), "{command}");
        }
        assert_eq!(latest(&*run).state, QuestionState::Answered, "{command}");
    }
}
