//! Regression tests for extreme inputs, each of which once caused a panic, a hang or a wrong result.

use gossip_workshop::engine::Engine;
use gossip_workshop::observe::recorder::Recorder;
use gossip_workshop::protocol::NodeId;
use gossip_workshop::protocols::heartbeat::AllToAllHeartbeats;
use gossip_workshop::registry::{self, prepare};
use gossip_workshop::sim::{Simulation, scenario};
use gossip_workshop::time::Instant;

fn begin(text: &str) -> Box<dyn Engine> {
    let setup = scenario::read(text).expect("a scenario");
    registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{text}: {problems:?}"))
}

fn second(second: u64) -> Instant {
    Instant::from_micros(second * 1_000_000)
}

fn run(seconds: u64, text: &str) -> Box<dyn Engine> {
    let mut run = begin(text);
    run.advance(second(seconds), u64::MAX);
    run
}

fn refusal(text: &str) -> String {
    let setup = scenario::read(&format!("gossip 8; nodes 4; {text}")).expect("a scenario");
    let problems = registry::BUILTIN.check(&setup).expect_err(text).problems;
    problems.into_iter().map(|problem| problem.message).collect()
}

#[test]
#[ignore = "slow"]
fn a_full_inbox_drops_one_message_per_arrival() {
    let busy =
        "gossip 8; nodes 5; seed 1; set interval 100ms; set latency 1ms; set handling 1s; set inbox 3; at 0s inject 1";
    for (drop, waits) in [("newest", 15), ("oldest", 15)] {
        let status = run(1_000, &format!("{busy}; set drop {drop}")).status();
        assert_eq!(status.in_flight, waits, "{drop}: five inboxes of three");
        let handled = status.delivered;
        assert!(
            (4_900.0..=5_000.0).contains(&handled),
            "{drop}: {handled} handled, one a second at each of five nodes"
        );
    }
}

#[test]
fn a_full_inbox_follows_its_drop_policy() {
    // Node 2 is paused while two versions arrive. With `newest`, its inbox of one message keeps the first version.
    let text = |drop| {
        format!(
            "gossip 8; nodes 2; seed 1; set latency 1ms; set inbox 1; set drop {drop}; set mode push; set fanout 1; \
             at 0s freeze 2; at 0s inject 1; at 10s inject 1; at 30s kill 1; at 31s thaw 2"
        )
    };
    let version = |drop| run(40, &text(drop)).inspect(NodeId::new(2)).expect("a node").known[0].version;
    assert_eq!((version("newest"), version("oldest")), (1, 2));
}

#[test]
fn out_of_range_durations_in_commands_are_refused() {
    assert!(refusal("at 1s delay 1 > 2 18446744073709s").contains("up to 3600s"));
    assert!(refusal("at 1s delay 1 > 2 0ms..2h").contains("up to 3600s"));
    assert!(refusal("at 1s slow all 18446744073709s").contains("to 60s"));
    assert!(refusal("at 1s rolling all 1 18446744073709s 1s").contains("at most 86400s"));
    assert!(refusal("at 1s rolling all 1 1s 18446744073709s").contains("at most 86400s"));
    assert!(refusal("at 18446744073709s heal").contains("a hundred years"));
}

#[test]
#[ignore = "slow"]
fn a_clock_can_be_moved_again_and_again() {
    let century = "at 1s clock all +876000h; ".repeat(6_000);
    let run = run(20, &format!("gossip 8; protocol serf; nodes 3; {century} at 2s inject 1"));
    assert_eq!(run.status().up, 3);
}

#[test]
fn a_run_that_switches_anti_entropy_saves_as_a_valid_scenario() {
    for command in ["set anti-entropy true", "anti-entropy on", "set anti-entropy no"] {
        let run = run(2, &format!("gossip 8; nodes 4; at 1s {command}"));
        let written = scenario::write(&run.setup());
        assert_eq!(registry::BUILTIN.check(&scenario::read(&written).expect("a scenario")), Ok(()), "{written}");
    }
}

#[test]
fn belief_counts_stay_below_the_cluster_size() {
    let serf = "gossip 8; protocol serf; nodes 4; seed 1; at 1us force-leave random at all prune; at 2s cut all > 87%";
    let consul = "gossip 8; protocol consul; nodes 15; seed 1; at 8s force-leave 1-12 at all prune; at 40s kill 9";
    for (text, nodes) in [(serf, 4), (consul, 15)] {
        let mut run = begin(text);
        for at in 0..60 {
            run.advance(second(at), u64::MAX);
            let frame = run.frame(run.now());
            let max_count = frame.alive.iter().chain(&frame.suspect).chain(&frame.dead).max();
            assert!(max_count < Some(&nodes), "{max_count:?} of {nodes} at {at} s");
        }
    }
}

#[test]
fn a_branch_with_a_wrong_fork_time_can_still_be_entered() {
    let text = "gossip 8; nodes 18; seed 3; at 0s inject 1; branch 20s seen 1m; at 5s rolling 11 2 0ms 1h empty; at 20s anti-entropy on";
    let mut run = run(7, text);
    assert_eq!(run.branches()[0].forked_at, 5e6);
    run.enter(0).expect("a branch");
    run.advance(second(30), u64::MAX);
    let mut straight =
        begin("gossip 8; nodes 18; seed 3; at 0s inject 1; at 5s rolling 11 2 0ms 1h empty; at 20s anti-entropy on");
    straight.advance(second(30), u64::MAX);
    assert_eq!(run.digest(), straight.digest());
}

#[test]
#[ignore = "slow"]
fn the_degree_of_a_random_topology_is_limited_in_large_clusters() {
    let many = scenario::read("gossip 8; nodes 20000; topology random 19999").expect("a scenario");
    let problems = registry::BUILTIN.check(&many).expect_err("four hundred million roads").problems;
    assert!(problems[0].message.contains("from 1 to 100 for 20000 nodes"), "{problems:?}");
    // The worst case: picking all 999 neighbors by rejection sampling draws each about seven times.
    let all = begin("gossip 8; nodes 1000; topology random 999");
    assert_eq!(all.inspect(NodeId::new(1)).expect("a node").degree, 999);
}

#[test]
fn naming_all_nodes_ten_thousand_times_is_naming_them_once() {
    let names = vec!["1-20000"; 10_000].join(",");
    assert_eq!(run(1, &format!("gossip 8; nodes 20000; at 1s kill {names}")).status().up, 0);
}

#[test]
fn checkpoint_size_includes_per_peer_heartbeat_state() {
    let setup = scenario::read("gossip 8; protocol heartbeat; nodes 200").expect("a scenario");
    let (settings, commands) = prepare::<AllToAllHeartbeats>(&setup).expect("a run");
    let simulation = Simulation::<AllToAllHeartbeats, Recorder>::new(settings, commands).expect("a run");
    // A node stores an id, a version and a timestamp for each neighbor.
    assert!(simulation.size() > 200 * 199 * 16, "{} bytes", simulation.size());
}

#[test]
#[ignore = "slow"]
fn a_round_of_a_large_cluster_respects_the_event_budget() {
    let text = "gossip 8; protocol heartbeat; nodes 300; set clock sweep; at 0s inject 1; at 2s kill 7; at 2s inject 2";
    let mut slices = begin(text);
    loop {
        let events = slices.advance(second(4), 1_000);
        // A command or a checkpoint counts as one event per node and cannot be split, so a call may exceed its budget.
        assert!(events <= 1_600, "{events} events in one call, at {}", slices.now());
        if events < 1_000 {
            break;
        }
    }
    assert_eq!(slices.digest(), run(4, text).digest());
}

#[test]
fn a_command_between_two_simultaneous_commands_keeps_both() {
    let mut run = run(5, "gossip 8; nodes 4; at 2s kill 1; at 2s kill 2");
    run.seek(second(1));
    run.step();
    assert_eq!((run.now(), run.status().up), (second(2), 3));
    run.command("kill 3").expect("node 3 runs");
    run.advance(second(4), u64::MAX);
    run.seek(Instant::from_micros(2_500_000));
    assert_eq!((run.status().up, run.setup().commands.len()), (1, 3));
}

#[test]
fn rewinding_and_branching_work_after_a_step_through_an_idle_period() {
    let text = "gossip 8; nodes 1; at 0s rolling 1 1 0s 10.6s";
    let mut stepped = run(0, text);
    assert!(!stepped.step(), "nothing is to be seen for ten rounds");
    stepped.seek(second(3));
    stepped.command("restart 1").expect("node 1 is down");
    stepped.advance(second(5), u64::MAX);
    assert_eq!(stepped.digest(), run(5, &format!("{text}; at 3s restart 1")).digest());
}

#[test]
fn a_member_that_leaves_after_it_was_pruned_is_counted_right() {
    let mut run = begin(
        "gossip 8; protocol consul; nodes 2; seed 2533170518; at 16us force-leave random prune; \
         at 32802us set suspicion-mult 2; at 32802us force-leave all; at 1s slow 1-2 10s; at 2s leave 2",
    );
    for tenth in 1..100 {
        run.advance(Instant::from_micros(100_000 * tenth), u64::MAX);
        run.audit().expect("counts that add up");
    }
}

#[test]
#[ignore = "slow"]
fn messages_with_whole_tables_use_up_the_event_budget() {
    let text = "gossip 8; protocol anti-entropy; nodes 11; set keys 1024; set preload on";
    let mut sliced = begin(text);
    assert!(sliced.advance(second(2), 2_048) >= 2_048, "it says that there is more");
    assert!(sliced.status().delivered <= 1.0);
    while sliced.advance(second(2), 2_048) >= 2_048 {}
    assert_eq!(sliced.digest(), run(2, text).digest());
}

#[test]
fn a_node_that_stops_while_handling_a_message_defers_none_of_it() {
    let text =
        "gossip 8; protocol swim; nodes 9; seed 4197462917; set handling 3145us; at 18us leave all; at 2954us inject 1";
    run(10, text).audit().expect("counts that add up");
}

#[test]
fn a_writer_with_a_corrupted_version_counts_as_informed_of_its_writes() {
    let text = "gossip 8; protocol anti-entropy; nodes 6; seed 758322173; set checksum false; set keys 344; \
                at 1s inject 1 pizza; at 5s corrupt 1; at 30s inject 5 sushi";
    run(31, text).audit().expect("counts that add up");
}
