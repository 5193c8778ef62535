//! Topology names, and the messages shown when a topology keeps a run from finishing.

use super::Lab;

#[test]
fn course_project_names_are_aliases_for_topologies() {
    let lab = Lab::new("shape-names");
    assert_eq!(
        lab.text("sweep -n 27 --runs 2 --topology full,2D,3d,imp2D,imp3D"),
        lab.text("sweep -n 27 --runs 2 --topology 'mesh,grid,cube,imperfect grid,imperfect cube'")
    );
    lab.write("cube.gossip", "gossip 6\nnodes 27\ntopology 3D");
    assert_eq!(lab.json("run cube.gossip")["topology"], "cube");
    assert_eq!(lab.json("run --topology full")["topology"], "mesh");
    assert!(!lab.exits(2, "run --topology torus").1.contains("Did you mean"));
}

#[test]
fn a_stuck_run_reports_the_correct_reason() {
    let lab = Lab::new("gaps");
    for (lines, reason) in [
        ("nodes 6; topology lists 1:2 2:1,3 3:2 4:5 5:4,6 6:5; at 0s inject 1", "no link leads to nodes 4, 5 and 6"),
        ("nodes 5; topology lists 1:2,3 2:3 3:4 4:5; at 0s inject 4", "one-way, and none leads to nodes 1, 2 and 3"),
        ("protocol heartbeat; nodes 5; topology lists 1:2 2:3 3:4 4:5 5:1; at 1s inject 1", "Waiting cannot help"),
        ("nodes 4; topology line; at 0s kill 3; at 1s inject 1", "only path onward goes through node 3, which is dead"),
        ("nodes 50; topology star; set stop sends; set k 2; at 0s inject 1", "no node passes the update on"),
    ] {
        lab.write("stuck.gossip", format!("gossip 6; {lines}"));
        for task in ["run", "replay"] {
            let text = lab.text(&format!("{task} stuck.gossip --cap 60s"));
            assert!(text.contains(reason) && !text.contains("--cap"), "{text}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_run_that_no_cap_can_finish_says_so_and_marks_its_traffic() {
    let lab = Lab::new("endless");
    let cube = "-n 64 --topology cube --set stop=heard --set k=10";
    for task in ["run", "sweep --runs 2"] {
        let text = lab.text(&format!("{task} {cube} --cap 200s"));
        assert!(text.contains("no time limit is enough") && text.contains("traffic *"), "{text}");
        assert!(!text.contains("--cap") && !text.contains("rounds_to_all *"), "{text}");
        assert!(!lab.text(&format!("{task} {cube} --until all")).contains('*'));
        assert!(lab.text(&format!("{task} {cube} --cap 3s")).contains("raise it with --cap"));
    }
    // Release 0.2.3 reports 2,039 messages per node.
    assert_eq!(lab.json(&format!("run {cube}"))["traffic"].as_f64().map(f64::round), Some(2039.0));
}

#[test]
#[ignore = "slow"]
fn a_run_is_called_endless_exactly_if_a_far_higher_cap_is_reached_too() {
    let lab = Lab::new("endless-seeds");
    for rule in ["heard", "heard --set mode=push-pull", "counter --at '2s kill 2'"] {
        for seed in 1..=6 {
            let run = |cap| {
                lab.json(&format!("run -n 3 --topology line --set k=3 --set stop={rule} --seed {seed} --cap {cap}s"))
            };
            let is_endless = run(1000)["ended"] == "cap";
            assert_eq!(run(50)["cannot_finish"] == true, is_endless, "{rule}, seed {seed}");
            assert!(is_endless || run(3)["cannot_finish"].is_null(), "{rule}, seed {seed}");
        }
    }
}

#[test]
fn a_system_whose_nodes_contact_each_other_directly_refuses_a_topology() {
    let lab = Lab::new("refused-topology");
    for protocol in ["central", "swim", "serf", "consul", "redis", "dynamo", "cassandra", "riak"] {
        lab.refuses(&format!("run {protocol} -n 12 --topology line"), "requires the mesh topology");
    }
    lab.refuses("sweep central --runs 1 --topology mesh,ring", "requires the mesh topology");
    lab.exits(0, "run central --topology full");
}

/// The digests are from release 0.2.12.
#[test]
fn a_stored_run_with_an_ignored_topology_opens_as_a_mesh() {
    let lab = Lab::new("ignored-topology");
    for (statements, digest) in [
        ("protocol cassandra; nodes 6; topology ring; at 1s inject 1", "4e1cba3bd6927615"),
        (
            "protocol central; nodes 3; topology lists 1:2 2:1,3 3:2 names Ann Bob Cy; at 1s inject 2",
            "be6f9839be6b6fea",
        ),
    ] {
        lab.write("stored.gossip", format!("gossip 8; {statements}"));
        let (out, err) = lab.exits(0, "replay stored.gossip --until 10s");
        assert!(out.lines().next().unwrap().contains("nodes, mesh, seed"), "{out}");
        assert!(err.contains("topology was left out") && err.lines().count() == 1, "{err}");
        assert!(out.ends_with(&format!("digest {digest}\n")), "{out}");
    }
    assert_eq!(lab.json("run stored.gossip --at '2s kill Cy'")["commands"][1], "2s kill 3");
}

#[test]
fn a_stored_sweep_over_ignored_topologies_keeps_its_rows_apart() {
    let lab = Lab::new("ignored-topologies");
    lab.write("runs.csv", include_str!("../../fixtures/cases/inputs/ignored-topologies.csv"));
    let summary = lab.json("summarize runs.csv");
    let topologies: Vec<_> = summary.as_array().unwrap().iter().map(|cell| &cell["topology"]).collect();
    assert_eq!(topologies, ["mesh", "ring"]);
}

#[test]
fn injecting_one_value_at_several_nodes_is_reported_as_competing_writes() {
    let lab = Lab::new("competing-writes");
    for (nodes, competes) in [("1-10", true), ("1", false), ("random", false)] {
        let flags = format!("-n 100 --set clock=rounds --at '0s inject {nodes} exam'");
        assert_eq!(lab.text(&format!("run {flags}")).contains("competing writes"), competes);
        assert_eq!(lab.exits(0, &format!("sweep --runs 2 {flags}")).1.contains("competing writes"), competes);
    }
}

#[test]
fn a_node_that_could_not_be_added_is_reported() {
    let lab = Lab::new("failed-addition");
    let notes = |contact| lab.exits(0, &format!("run --at '1s kill 2' --at '2s add-node via {contact}'")).1;
    assert!(notes(2).contains("1 node could not be added") && notes(1).is_empty());
}
