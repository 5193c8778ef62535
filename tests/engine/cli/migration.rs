//! Whatever a release has stored opens on today's models, and says so if its result has changed.

use super::Lab;
use super::released::fixture;
use std::fs;

const MODEL_CHANGED: &str = "older model of TCP";
const CORRECTED: &str = "a release has corrected its model";

/// The stored runs that no longer give their digest, each with words from the reason.
const CHANGED: [(&str, &str); 21] = [
    ("b83e716/cassandra", MODEL_CHANGED),
    ("b83e716/consul", MODEL_CHANGED),
    ("b83e716/dynamo", MODEL_CHANGED),
    ("b83e716/redis", MODEL_CHANGED),
    ("b83e716/riak", MODEL_CHANGED),
    ("b83e716/serf", MODEL_CHANGED),
    ("b83e716/swim", MODEL_CHANGED),
    ("b83e716/swim-early", MODEL_CHANGED),
    ("4931014/cassandra-partition", MODEL_CHANGED),
    ("4931014/redis-loss", MODEL_CHANGED),
    ("4931014/serf-loss", MODEL_CHANGED),
    ("4931014/swim-udp-blocked", MODEL_CHANGED),
    ("782aa22/cassandra-partition", MODEL_CHANGED),
    ("782aa22/consul-restart", MODEL_CHANGED),
    ("782aa22/dynamo-partition", MODEL_CHANGED),
    ("782aa22/redis-loss-and-isolation", MODEL_CHANGED),
    ("782aa22/riak-partition", MODEL_CHANGED),
    ("782aa22/serf-cut", MODEL_CHANGED),
    ("782aa22/swim-udp-blocked", MODEL_CHANGED),
    ("612d7fb/consul-restart-under-loss", CORRECTED),
    ("612d7fb/riak-pause-and-isolation", CORRECTED),
];

/// Returns the release and the name, without its extension, of every stored scenario file.
fn stored_runs() -> Vec<(String, String)> {
    let list = |folder: &str| {
        let entries = fs::read_dir(format!("{}/tests/fixtures/released/{folder}", env!("CARGO_MANIFEST_DIR")));
        entries.into_iter().flatten().map(|entry| entry.unwrap().file_name().into_string().unwrap())
    };
    let mut runs = Vec::new();
    for release in list("") {
        let files = list(&release).filter(|file| !file.starts_with('.'));
        runs.extend(files.filter_map(|file| Some((release.clone(), file.strip_suffix(".gossip")?.to_string()))));
    }
    runs
}

#[test]
#[ignore = "slow"]
fn every_stored_run_gives_its_digest_or_says_why_not() {
    let lab = Lab::new("stored-runs");
    let runs = stored_runs();
    assert!(runs.len() > 75);
    let mut wrong = Vec::new();
    for (release, name) in runs {
        lab.write("run.gossip", fixture(&release, &format!("{name}.gossip")));
        let (out, err) = lab.exits(0, "replay run.gossip");
        let matches = out.contains("matches the saved run");
        let is_right = match CHANGED.iter().find(|(run, _)| *run == format!("{release}/{name}")) {
            Some((_, reason)) => !matches && err.contains(reason),
            None => matches && !err.contains("changed"),
        };
        wrong.extend((!is_right).then(|| format!("{release}/{name}: {err}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The figures are those that release 0.2.12 gave for the same scenarios under “gossip 8”.
#[test]
#[ignore = "slow"]
fn an_old_header_gives_the_current_results_and_says_so_once() {
    let lab = Lab::new("old-header");
    for (text, until, metric, expected) in [
        ("gossip 1; protocol swim; nodes 20; at 5s kill 3", "60s", "bytes_rate", 276.0),
        ("gossip 4; protocol redis; nodes 6; set node-timeout 5s; set loss 60%", "120s", "false_verdicts", 94.0),
    ] {
        lab.write("old.gossip", text);
        let (out, err) = lab.exits(0, &format!("run old.gossip --until {until} --json"));
        let report: serde_json::Value = serde_json::from_str(&out).unwrap();
        assert_eq!(report[metric].as_f64().map(f64::round), Some(expected), "{text}");
        assert_eq!(err.matches(MODEL_CHANGED).count(), 1, "{err}");
    }
}

#[test]
fn an_old_file_without_tcp_gets_no_note_even_with_another_protocol() {
    let lab = Lab::new("old-rumor");
    let run = |format: u32| {
        lab.write("run.gossip", format!("gossip {format}; protocol rumor; nodes 5"));
        lab.exits(0, "run run.gossip --protocol cassandra --until 5s")
    };
    assert_eq!(run(1), run(8));
}

#[test]
fn a_sweep_over_the_old_tcp_models_keeps_its_rows_apart() {
    let lab = Lab::new("old-sweep");
    lab.write("each.csv", fixture("7597f9e", "each-tcp-models.csv"));
    let (out, err) = lab.exits(0, "summarize each.csv --csv");
    assert!(out.starts_with("protocol,nodes,tcp,"), "{out}");
    assert!(["swim,5,full,", "swim,5,ideal,"].iter().all(|row| out.contains(row)), "{out}");
    assert_eq!(err.matches(MODEL_CHANGED).count(), 1, "{err}");
    for form in ["--brief", "--full", "--json"] {
        assert!(lab.text(&format!("summarize each.csv {form}")).contains("ideal"), "{form}");
    }
}

#[test]
#[ignore = "slow"]
fn a_challenge_file_that_names_a_tcp_model_grades_as_without_it() {
    let lab = Lab::new("old-challenge");
    let challenge = fixture("2bcfa64", "challenge.yaml");
    let with_model = challenge.replace("      loss: 25%\n", "      loss: 25%\n      tcp: ideal\n");
    assert_ne!(challenge, with_model);
    let [plain, migrated] = [challenge, with_model].map(|text| {
        lab.write("challenge.yaml", text);
        lab.exits(1, "grade silent.py --challenge challenge.yaml --runs 1 --seed 7").0
    });
    assert_eq!(plain, migrated);
}

/// Release 0.2.12 gave this digest. At time zero, the models do not differ yet.
#[test]
fn a_run_that_was_saved_at_its_start_still_says_that_its_model_has_changed() {
    let lab = Lab::new("old-start");
    let run = "gossip 4; protocol redis; nodes 6; set node-timeout 5s; set loss 60%";
    lab.write("old.gossip", format!("{run}\n# stands at 0 us, digest a7db53dfbcf748cc\n"));
    assert!(lab.text("replay old.gossip").contains("matches the saved run"));
    for command in ["run", "replay", "sweep --runs 1"] {
        let (_, err) = lab.exits(0, &format!("{command} old.gossip --until 2s"));
        assert_eq!(err.matches(MODEL_CHANGED).count(), 1, "{command}: {err}");
    }
}

#[test]
fn a_flag_for_a_removed_setting_says_to_leave_it_out() {
    let lab = Lab::new("old-flags");
    let advice = "This setting has been removed, because only one model remains. Leave it out.";
    for flag in ["tcp=ideal", "tcp=full", "model=measured"] {
        lab.refuses(&format!("run swim --set {flag}"), advice);
    }
}
