//! `what-if` compares runs under equal conditions, and judges their outcomes as the questions and the lab do.

use super::offers::{accepted, setup};
use super::{answer, comparison, medians, row};
use gossip_workshop::lab::Plan;
use gossip_workshop::registry;
use gossip_workshop::sim::query::{Ending, Until};
use gossip_workshop::time::Duration;

#[test]
#[ignore = "slow"]
fn more_replicas_fail_no_requests_and_show_their_gain() {
    let answer = answer("--scenario what-if-more-replicas-fail.gossip --change n=5");
    assert_eq!(medians(&answer, "failed-requests"), [0.0, 0.0]);
    assert_eq!(comparison(&answer, "stale-reads")["verdict"], "less");
    // The offered cluster must still have five nodes after three crashes, or after two if a majority is needed.
    assert_eq!(accepted("protocol riak; nodes 4", "n-val", "5").after.nodes, "8");
    assert_eq!(accepted("protocol cassandra; nodes 4", "replication-factor", "5").after.nodes, "7");
}

#[test]
#[ignore = "slow"]
fn hints_help_whichever_node_was_down() {
    let answer = answer("--scenario what-if-out-of-date-node-1.gossip --change hinted-handoff-enabled=false --runs 8");
    let time = comparison(&answer, "out-of-date-time");
    assert!((1.0..30.0).contains(&time["before"]["value"].as_f64().unwrap()), "{time}");
    assert_eq!(time["after"]["kind"], "not-within");
}

/// Push takes about n ln n messages at any fanout, and twice the fanout sends them in little more than half the time.
#[test]
#[ignore = "slow"]
fn twice_the_fanout_costs_about_twice_the_message_rate() {
    let [one, two] = medians(&answer("--scenario fanout-cost.gossip --change fanout=2 --runs 5"), "messages");
    assert!((1.5..2.5).contains(&(two / one)), "{one} and {two}");
}

/// On a ring, only nodes 3 and 5 watch node 4.
#[test]
fn a_crash_that_no_live_node_watches_is_never_detected() {
    let answer = answer("--protocol heartbeat --nodes 8 --at '10s kill 3-5' --change topology=ring");
    let time = comparison(&answer, "detection-time");
    assert_eq!([&time["after"]["kind"], &time["after"]["reason"], &time["verdict"]], ["never", "unwatched", "more"]);

    let outcome = |commands: &str, until| {
        let ring = setup(&format!("protocol heartbeat; nodes 8; topology ring; {commands}"));
        let (plan, mut outcomes) = (Plan { until, cap: Some(Duration::from_secs(60)), ..Plan::default() }, Vec::new());
        registry::BUILTIN.trials(&ring, plan, &mut (1..2), &mut |_, outcome| outcomes.push(outcome)).unwrap();
        outcomes[0]
    };
    let missed = outcome("at 10s kill 3-5", Some(Until::Detected));
    assert_eq!((missed.ending, missed.metric("detect_first"), missed.metric("detect_all")), (Ending::Cap, None, None));
    assert_ne!(outcome("at 10s kill 3-5", None).ending, Ending::Cap);
    assert_eq!(outcome("at 10s kill 3-5; at 20s restart 3", Some(Until::Detected)).ending, Ending::Detected);
    assert_eq!(outcome("at 10s kill 4; at 20s kill 3,5", Some(Until::Detected)).ending, Ending::Detected);
}

#[test]
fn only_its_neighbors_must_notice_a_node_that_is_cut_off_from_a_ring() {
    let answer = answer("--protocol heartbeat --nodes 8 --at '10s isolate 3' --change topology=ring --runs 8");
    // The timeout is 5 s, and nodes check it once a second.
    assert!(medians(&answer, "detection-time").iter().all(|time| (4.0..6.2).contains(time)));
}

#[test]
#[ignore = "slow"]
fn a_measure_says_when_it_counts_only_the_largest_group() {
    for (fault, expected) in [("partition 1 | 2-6", true), ("kill 1", false)] {
        for (change, measure) in [("node-timeout=5s", "detection-time"), ("replicas=0", "outage-time")] {
            let answer = answer(&format!("--protocol redis --nodes 6 --at '3s {fault}' --change {change} --runs 1"));
            assert_eq!(row(&answer, measure)["is_largest_group"], expected, "{fault}: {measure}");
        }
    }
}
