//! Each of an operator's commands has its own result.

use super::cases::{lines_of, output, replay_until};

#[test]
fn a_failed_removal_is_not_the_result_of_a_later_repair() {
    let removal = "protocol cassandra; nodes 5; at 1s kill 5; at 40s removenode 5; at 45s restart 5";
    let lines = replay_until("100s", &format!("{removal}; at 60s repair 1"));
    let failure = "Ordered “Remove node” for node 5 at node 1: node 1 refused with “Node 5 is still alive";
    assert!(lines[1].starts_with(failure), "{lines:?}");
    assert_eq!(lines.last().unwrap(), "Ordered “Repair” for node 1");
    assert_eq!(replay_until("100s", removal)[1], lines[1]);
}

#[test]
fn overlapping_commands_at_one_node_get_their_own_replies() {
    let lines = replay_until("3s", "protocol riak; nodes 6; at 1s force-remove 5 at 2; at 1s commit 2");
    assert!(lines[0].contains("Staged: node 5") && lines[1].contains("Plan committed"), "{lines:?}");

    let lines = replay_until("3s", "protocol consul; nodes 6; at 1s ask 5 1; at 1s ask 5 2");
    for (line, service) in lines.iter().zip(["service 1", "service 2"]) {
        assert!(line.to_lowercase().contains(service), "{lines:?}");
    }
}

#[test]
fn a_command_that_waited_for_a_paused_node_gets_its_reply() {
    let lines = replay_until("4s", "protocol redis; nodes 6; at 1s freeze 2; at 2s get 2; at 3s thaw 2");
    assert!(lines[1].ends_with("node 2 replied “OK, slot 8058 is served here”"), "{lines:?}");
}

#[test]
fn a_failed_handshake_is_not_the_result_of_a_later_command() {
    let lines = replay_until("20s", "protocol redis; nodes 6; at 1s kill 4; at 2s meet 2 via 4; at 3s move-slots 2");
    assert_eq!(lines[2], "Ordered “Move slots here” for node 2");
}

#[test]
fn force_leave_says_where_it_ran_and_what_came_of_it() {
    for (commands, result) in [
        ("at 2s force-leave 3 at 1", "node 1: it is running and stays a member"),
        ("at 2s force-leave 3 at 2 prune", "node 2: 2 of 2 nodes had removed it after #"),
        ("at 1s kill 3; at 20s force-leave 3", "node 1: 2 of 2 nodes had removed it after #"),
        ("at 1s kill 1; at 20s force-leave 3 at 1", "node 1: refused, not running"),
    ] {
        let lines = replay_until("30s", &format!("protocol serf; nodes 3; {commands}"));
        let option = if commands.ends_with("prune") { " (prune)" } else { "" };
        assert_eq!(*lines.last().unwrap(), format!("Ordered “Force leave”{option} for node 3 at {result}"));
    }
}

#[test]
fn forget_says_whether_the_node_stays_out() {
    for (version, end, result) in [
        ("redis-7.0", "80s", "1 of 5 nodes had removed it after #"),
        ("redis-7.0", "200s", "1 of 5 nodes had removed it, but listed it again after #"),
        ("valkey-9.1", "200s", "5 of 5 nodes had removed it after #"),
    ] {
        let scenario = format!("protocol redis; nodes 6; set version {version}; at 1s kill 6; at 30s forget 6 at 1");
        assert_eq!(replay_until(end, &scenario)[1], format!("Ordered “Forget” for node 6 at node 1: {result}"));
    }
}

#[test]
fn run_waits_for_a_removal_from_the_ring() {
    for (protocol, command) in [("cassandra", "removenode"), ("dynamo", "remove-node")] {
        let lines =
            lines_of(&output(&["run"], &format!("protocol {protocol}; nodes 5; at 1s kill 5; at 40s {command} 5")));
        assert!(lines.last().unwrap().ends_with("at node 1: 4 of 4 nodes had removed it after #"), "{lines:?}");
    }
}

#[test]
fn a_removal_from_a_cart_names_the_item_that_it_took() {
    let lines =
        replay_until("6s", "protocol dynamo; nodes 8; at 1s put 6 item bread; at 3s put 6 item soup; at 5s take 1");
    assert_eq!(lines[2], "Removed “soup” at node 1: acknowledged");
}

#[test]
fn a_command_that_names_a_missing_node_says_so() {
    let lines = replay_until("5s", "at 1s kill 2; at 2s add-node via 2; at 3s heal 5 | 1; at 4s partition 5 | 1");
    assert!(lines[2].ends_with("refused, node 5 does not exist"), "{lines:?}");
    assert_eq!(lines[3], "Split node 1 from nodes 2-4 (node 5 does not exist)");
}

#[test]
fn a_removal_of_several_nodes_keeps_its_refusal() {
    let lines = replay_until("5s", "protocol redis; nodes 6; at 2s forget 1,6 at 4");
    assert!(lines[0].contains("forget my master"), "{lines:?}");
}

#[test]
fn a_removal_takes_no_credit_for_a_later_leave() {
    let lines = replay_until("30s", "protocol serf; nodes 4; at 2s force-leave 3 at 1; at 3s leave 3");
    assert!(!lines[0].contains("3 of 3"), "{lines:?}");
}

#[test]
fn a_removal_ends_when_its_node_restarts() {
    let script = "at 1s kill 5; at 40s removenode 5; at 45s kill 1; at 46s restart 1";
    let lines = replay_until("200s", &format!("protocol cassandra; nodes 5; {script}"));
    assert!(!lines[1].contains("no result yet"), "{lines:?}");
}

#[test]
fn a_refused_command_does_not_supersede_a_removal() {
    let removal = "protocol consul; nodes 8; set zones 2; at 1s kill 5; at 20s force-leave 5 at 1";
    // Node 4 refuses the first command, and the simulator the second.
    for command in ["force-leave 5 at 4", "leave 5"] {
        let lines = replay_until("60s", &format!("{removal}; at 21s {command}"));
        assert!(lines[2].ends_with("6 of 6 nodes had removed it after #"), "{lines:?}");
        assert!(lines[3].contains("refused"), "{lines:?}");
    }
}
