//! Which settings a run lists, and the experiments for the send limit and the grace period.

use super::offers::setup;
use super::{answer, medians, row};
use gossip_workshop::catalog;
use gossip_workshop::registry::Registry;

#[test]
fn a_run_lists_a_trade_off_only_if_it_uses_the_setting() {
    let registry = Registry::builtin();
    for (statements, setting, is_listed) in [
        ("protocol rumor", "anti-entropy", true),
        ("protocol rumor", "interval", true),
        ("protocol rumor", "k", false),
        ("protocol rumor; set stop sends", "k", true),
        ("protocol rumor; at 5s set stop coin", "k", true),
        ("protocol rumor", "grace", false),
        ("protocol rumor; set merge tombstones", "grace", true),
        ("protocol anti-entropy; set merge or-set", "grace", false),
        ("protocol mail; set merge tombstones", "grace", true),
        ("protocol mail", "interval", false),
    ] {
        let run = registry.begin(&setup(statements)).unwrap();
        let listed = catalog::of_run(&registry, &*run).unwrap().names.trade_offs;
        assert_eq!(listed.contains(&setting), is_listed, "{statements}: {setting}");
    }
}

/// Each of 12 nodes sends k times.
#[test]
fn a_send_limit_is_charged_with_its_total_even_in_a_run_with_anti_entropy() {
    let answer = answer("--preset classroom -n 12 --set anti-entropy=true --change k=30 --runs 8");
    assert_eq!(medians(&answer, "total-messages"), [12.0 * 8.0, 12.0 * 30.0]);
    assert_eq!(row(&answer, "messages")["is_hidden"], true);
}

#[test]
fn a_send_limit_keeps_its_rate_where_a_later_command_leaves_no_total() {
    let answer = answer("--preset classroom -n 12 --at '0s inject 1' --at '5s kill 3' --change k=2 --runs 2");
    assert_eq!(row(&answer, "messages")["is_hidden"], false);
}

#[test]
fn a_deleted_value_comes_back_only_if_a_node_is_down_for_longer_than_the_grace_period() {
    let history = "--at '0s inject 1' --at '20s kill 4' --at '21s remove 1' --at '51s restart 4'";
    for (grace, expected) in [("10s", 1.0), ("29s", 1.0), ("50s", 0.0), ("720h", 0.0)] {
        let run = format!("--protocol anti-entropy -n 4 --set merge=tombstones {history}");
        let answer = answer(&format!("{run} --change grace={grace} --runs 2"));
        assert_eq!(medians(&answer, "resurrected-values"), [0.0, expected], "{grace}");
    }
}

#[test]
fn a_users_own_crash_and_restart_keep_their_node_at_another_size() {
    let run = setup("nodes 4; at 1s kill 4; at 2s inject 1; at 9s restart 4");
    assert_eq!(Registry::builtin().with_setting(&run, "nodes", "8").unwrap().commands, run.commands);
}
