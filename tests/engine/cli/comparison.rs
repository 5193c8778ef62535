//! A sweep as one table, and over protocols and topologies.

use super::Lab;

#[test]
fn protocols_are_compared_by_detection_and_rates() {
    let lab = Lab::new("compare-protocols");
    let flags = "-n 6 --runs 5 --at '3s kill 2'";
    let text = lab.text(&format!("sweep swim,heartbeat {flags} --brief"));
    for protocol in ["swim", "heartbeat"] {
        let alone = lab.json(&format!("sweep {protocol} {flags}"));
        let row: Vec<_> = text.lines().find(|line| line.starts_with(protocol)).unwrap().split_whitespace().collect();
        assert_eq!(row[1], "5/5");
        for (shown, exact) in [(row[2], &alone["detect_all"]["p50"]), (row[7], &alone["bytes_rate"]["mean"])] {
            assert!((shown.parse::<f64>().unwrap() / exact.as_f64().unwrap() - 1.0).abs() < 1e-3, "{text}");
        }
    }
}

#[test]
fn many_settings_fit_within_100_columns() {
    let text = Lab::new("compare-wide").text(
        "sweep swim,serf --runs 1 --brief --set 'latency=20ms,lognormal(20ms,0.5)' --set push-pull-interval=10s,20s \
         --set suspicion-max-mult=4,6",
    );
    assert_eq!(text.matches("1/1").count(), 16, "{text}");
    assert!(text.lines().all(|line| line.chars().count() <= 100), "{text}");
}

#[test]
#[ignore = "slow"]
fn saved_runs_keep_their_protocols_and_topologies() {
    let lab = Lab::new("compare-saved");
    let line = "sweep rumor,program --program my_node.py --topology ring,mesh --runs 2 --until 5s --each runs.csv";
    for form in ["--csv", "--brief"] {
        let text = lab.text(&format!("{line} {form}"));
        assert!(["rumor", "program", "ring", "mesh"].iter().all(|word| text.contains(word)), "{text}");
        assert_eq!(lab.text(&format!("summarize runs.csv {form}")), text);
    }
}
