//! `gossip-lab find-failure`.

use super::Lab;

#[test]
#[ignore = "slow"]
fn the_result_is_the_same_on_any_number_of_threads_and_replays() {
    let lab = Lab::new("find-failure");
    let line = "find-failure --protocol cassandra --nodes 5 --faults clock,crash";
    let (scenario, summary) = lab.exits(1, &format!("{line} --cores 1"));
    assert_eq!(lab.exits(1, &format!("{line} --cores 3")), (scenario.clone(), summary));
    lab.write("found.gossip", &scenario);
    assert!(lab.text("replay found.gossip").contains("The result matches the saved run."));
}

#[test]
fn a_search_that_finds_no_failure_reports_what_it_tried() {
    let lab = Lab::new("find-nothing");
    let line = "find-failure --protocol swim --nodes 50 --faults crash --runs 3";
    let (out, err) = lab.exits(0, line);
    assert_eq!(out, "");
    assert!(err.contains("8 nodes instead of 50") && err.contains("no-false-death in 3 schedules (faults: crash)"));
    let report = lab.json(line);
    assert!(report["failure"].is_null() && report["schedules"] == 3 && report["setup"]["nodes"] == "8");
}

#[test]
fn invalid_input_lists_what_is_possible() {
    let lab = Lab::new("find-invalid");
    lab.refuses("find-failure --promise fresh-reads", "Choose from: delivery.");
    lab.refuses("find-failure --protocol cassandra --promise speed", "Choose from: fresh-reads, no-false-death");
    lab.refuses("find-failure --protocol push-sum", "push-sum has no promise");
    lab.refuses("find-failure --faults crash,fire", "Choose from: crash, partition, loss, pause, clock.");
    lab.refuses("find-failure --nodes 2", "at least 3 nodes");
}
