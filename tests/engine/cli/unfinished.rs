//! What `run` says when a join, or the default update, cannot finish.

use super::Lab;

#[test]
fn a_refused_cassandra_join_is_reported_with_its_remedy() {
    let lab = Lab::new("refused-join");
    for (flags, line) in [
        ("-n 3 --at '5s add-node' --at '20s add-node'", "node 5: Unable to bootstrap while node 4 is joining"),
        ("-n 5 --at '1s decommission 5' --at '10s add-node'", "node 6: Unable to bootstrap while node 5 is leaving"),
    ] {
        let text = lab.text(&format!("run cassandra {flags}"));
        assert!(text.contains(&format!("Stopped without being told to, {line}. Restart this node once")), "{text}");
        let question = &lab.json(&format!("run cassandra {flags}"))["question"];
        assert_eq!([&question["state"], &question["waiting"]], ["stuck", "restart"]);
    }
}

#[test]
#[ignore = "slow"]
fn a_cassandra_bootstrap_that_loses_its_source_is_reported_and_resumes() {
    let lab = Lab::new("stalled-join");
    let line = "Node 5 cannot finish joining until it reaches node 3";
    for (fault, repair) in [("kill 3", "restart 3"), ("cut 5 | 3", "heal")] {
        let stalled = format!("run cassandra -n 4 --at '5s add-node' --at '40s {fault}'");
        let text = lab.text(&stalled);
        assert_eq!(text.matches(line).count(), 1, "{text}");

        let text = lab.text(&format!("{stalled} --at '200s {repair}' --at '300s put 5'"));
        assert_eq!(text.matches(line).count(), 1, "{text}");
        assert!(!text.contains("still joining"), "{text}");
    }
    assert!(!lab.text("run cassandra -n 4 --at '5s add-node' --until 200s").contains("cannot finish"));
}

#[test]
fn stalled_riak_transfers_are_reported_with_their_remedy() {
    let lab = Lab::new("frozen-transfers");
    let run = "run riak -n 6 --set absent=5 --at '1s join 2-4 via 1' --at '10s commit 1' --at '12s join 5-6 via 1'";
    let text = lab.text(run);
    assert!(text.contains("The ring cannot change until the next “commit”."), "{text}");
    assert!(text.contains("a ring with nodes 5 and 6; stuck, needs a commit"), "{text}");
    assert_eq!(lab.json(run)["question"]["waiting"], "commit");
}

#[test]
#[ignore = "slow"]
fn a_heartbeat_run_outside_a_mesh_ends_when_the_crash_is_detected() {
    let lab = Lab::new("heartbeat-end");
    lab.write("path.txt", "1 2\n2 3\n3 4\n4 5\n5 6\n6 7\n7 8\n");
    for topology in ["ring", "grid", "cube", "path.txt"] {
        // Node 1 writes the default update, and may crash before it has sent it.
        for kill in ["5s kill 3", "0s kill 1"] {
            let run = format!("run heartbeat -n 8 --topology {topology} --at '{kill}'");
            let (by_default, detected) = (lab.json(&run), lab.json(&format!("{run} --until detected")));
            assert_eq!(by_default["ended"], "quiet", "{run}");
            assert_eq!(by_default["seconds"], detected["seconds"], "{run}");
        }
    }
}

#[test]
fn a_heartbeat_run_without_a_crash_ends_when_the_writers_neighbors_have_the_update() {
    let lab = Lab::new("heartbeat-neighbors");
    let report = lab.json("run heartbeat -n 8 --topology ring");
    assert_eq!(report["ended"], "quiet");
    assert_eq!(report["question"]["yes"], 3);
    assert!(!lab.text("sweep heartbeat -n 8 --topology ring,mesh --runs 2").contains("time limit"));
}

/// `StorageService.joinTokenRing` only logs “Use nodetool to check bootstrap state and resume”.
#[test]
fn a_failed_cassandra_stream_says_that_it_needs_an_operator() {
    let text = Lab::new("failed-stream").text("run cassandra -n 4 --at '5s add-node' --at '40s kill 3' --until 120s");
    assert!(text.contains("an operator must run “nodetool bootstrap resume”"), "{text}");
}

#[test]
fn a_decommissioned_cassandra_node_needs_a_join_and_not_another_restart() {
    let text = Lab::new("decommissioned").text("run cassandra -n 5 --at '10s decommission 5' --at '200s restart 5'");
    assert!(text.contains("node 5: This node was decommissioned and will not rejoin the ring. Use “join”"), "{text}");
}

/// Three real Serf agents were still apart 130 s after the restart. See also hashicorp/serf issue 231.
#[test]
#[ignore = "slow"]
fn a_serf_node_that_left_and_has_nobody_to_contact_needs_a_join() {
    let lab = Lab::new("left-seed");
    for (flags, node) in [
        ("-n 3 --at '10s leave 1' --at '30s restart 1'", 1),
        // Reconnecting to a failed member does not bring back another that has left.
        ("-n 4 --at '5s kill 4' --at '30s leave 1' --at '50s restart 1'", 1),
        // The only contact is down.
        ("-n 4 --at '5s kill 1' --at '30s leave 4' --at '50s restart 4'", 4),
    ] {
        let run = format!("run serf --set contacts=1 {flags}");
        let text = lab.text(&run);
        assert!(!text.contains("--cap") && !text.contains("waiting for a repair"), "{text}");
        for until in ["", "--until 1000s"] {
            let question = &lab.json(&format!("{run} {until}"))["question"];
            assert_eq!([&question["state"], &question["waiting"]], ["stuck", "join"], "{flags} {until}");
        }
        assert_eq!(lab.json(&format!("{run} --at '100s join {node} via 2'"))["question"]["state"], "answered");
    }
    // The others do reconnect to a node that has crashed.
    let crashed = lab.json("run serf --set contacts=1 -n 3 --at '10s kill 1' --at '90s restart 1' --until 90.1s");
    assert_eq!(crashed["question"]["waiting"], "reconnect");
}

#[test]
fn a_memberlist_node_without_a_running_contact_needs_a_join_in_swim_and_consul_too() {
    let lab = Lab::new("no-contact");
    for scenario in [
        "swim; nodes 4; at 5s kill 1; at 30s leave 4; at 50s restart 4",
        "consul; nodes 6; at 10s leave 1; at 40s restart 1 empty",
    ] {
        lab.write("run.gossip", format!("gossip 7; set contacts 1; protocol {scenario}"));
        let text = lab.text("replay run.gossip --until 100s");
        assert!(text.contains("stuck, needs a new join"), "{scenario}");
    }
}

#[test]
fn the_note_on_starred_totals_does_not_say_that_they_would_grow() {
    let lab = Lab::new("final-totals");
    lab.write(
        "quiet.py",
        "known = {}\ndef on_write(key, value): known[key] = value\ndef on_message(sender, message): pass\n",
    );
    let text = lab.text("run quiet.py -n 4 --cap 10s");
    assert!(text.contains("messages *") && text.contains("* Counted until the time limit.\n"), "{text}");
}
