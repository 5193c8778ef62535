use gossip_workshop::{protocol::Belief, registry::Registry, sim::scenario, time::Instant};
use std::process::Command;

gossip_workshop::contract_tests!(Registry::empty().with(gossip_foca::FOCA));

#[test]
fn a_crashed_node_is_suspected_then_declared_dead_and_rejoins() {
    let setup = scenario::read("gossip 8; protocol foca; nodes 6; at 5s kill 3; at 30s restart 3").unwrap();
    let mut run = gossip_foca::registry().begin(&setup).unwrap();
    let mut beliefs = Vec::new();
    for second in 0..40 {
        run.seek(Instant::from_micros(second * 1_000_000));
        run.audit().unwrap();
        beliefs.extend(run.beliefs(&[1], &[3]));
    }
    beliefs.dedup();
    assert_eq!(beliefs, [Belief::Alive, Belief::Suspect, Belief::Dead, Belief::Alive].map(|belief| belief as u8));
}

#[test]
fn a_sweep_measures_detection_in_both_presets() {
    let arguments = "sweep --protocol foca --nodes 10 --set preset=lan,wan --until detected --runs 20 --csv".split(' ');
    let lab =
        Command::new(env!("CARGO_BIN_EXE_foca-lab")).args(arguments).args(["--at", "5s kill 3"]).output().unwrap();
    assert!(lab.status.success(), "{lab:?}");
    let csv = String::from_utf8(lab.stdout).unwrap();
    let rows: Vec<Vec<_>> = csv.lines().map(|line| line.split(',').collect()).collect();
    let median = rows[0].iter().position(|name| *name == "p50").unwrap();
    // Detection takes the suspicion timeout, plus one to five probe periods.
    for (preset, expected) in [("lan", 5.0..9.0), ("wan", 35.0..55.0)] {
        let row = rows.iter().find(|row| row.contains(&preset) && row.contains(&"detect_all")).unwrap();
        assert!(expected.contains(&row[median].parse::<f64>().unwrap()), "{row:?}");
    }
}
