//! `gossip-lab advise` and `summarize` on the files in `tests/fixtures/configs/`.

use super::Case;
use crate::sampling::every_nth;
use gossip_workshop::advise::reading;
use serde_json::Value;
use std::process::Command;

const CONFIGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/configs");

/// Runs `gossip-lab`. Returns its output, or its error message if it rejects the input.
fn lab(line: &str) -> Result<String, String> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_gossip-lab"));
    let output = command.args(shlex::split(line).unwrap()).current_dir(CONFIGS).output().unwrap();
    let [out, error] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert!(matches!(output.status.code(), Some(0 | 2)), "{line}: {error}");
    if output.status.success() { Ok(out) } else { Err(error) }
}

fn advise(arguments: &str) -> Result<String, String> {
    lab(&format!("advise {arguments} --nodes 6 --runs 10"))
}

fn json(arguments: &str) -> Result<Value, String> {
    advise(&format!("{arguments} --json")).map(|text| serde_json::from_str(&text).unwrap())
}

#[test]
#[ignore = "slow"]
fn every_case_is_read_correctly() {
    let rows = include_str!("../../fixtures/configs/expected.txt").lines().filter(|row| !row.starts_with('#'));
    let mismatch = |case: Case| match json(case.input) {
        Ok(report) => {
            let knobs = shlex::split(report["command"].as_str().unwrap()).unwrap();
            let remarks: String = report["remarks"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
            case.mismatch(report["product"].as_str().unwrap(), &knobs, &remarks)
        }
        Err(message) => case.mismatch("refused", &[], &message),
    };
    let wrong: Vec<_> = every_nth(4, rows).map(Case::parse).filter_map(mismatch).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow"]
fn product_version_evidence_and_warnings_come_before_the_answer() {
    let text = advise("pool-a.hcl").unwrap();
    let lines: Vec<_> = text.lines().collect();
    assert_eq!(lines[0], "Consul, modeled on version 1.x (evidence: gossip_lan, gossip_wan)");
    assert!(lines[1].starts_with("warning: Not applied: gossip_wan.probe_interval"), "{text}");
    assert_eq!(lines[2], "assumed: suspicion_mult = 4");
    assert!(lines[4].starts_with("All 6 members") && text.contains("Validated against"), "{text}");
}

#[test]
fn an_ambiguous_file_names_its_candidates() {
    assert!(advise("secret.yaml").unwrap_err().contains("--product: mimir, loki, tempo."));
    assert!(!advise("secret.yaml --product mimir").unwrap().contains("NOT-A-REAL-KEY"));
}

#[test]
fn the_answer_for_a_ring_starts_with_its_timeout() {
    let text = advise("ring-a.yaml").unwrap();
    assert!(text.lines().nth(2).unwrap().contains("unhealthy after 585 to 600 s"), "{text}");
    for part in [
        "from your file  ingester.lifecycler.ring.heartbeat_timeout = 10m",
        "leaves out the ring’s heartbeats",
        "Not validated",
    ] {
        assert!(text.contains(part), "{text}");
    }
}

#[test]
#[ignore = "slow"]
fn redis_reports_the_failover_first_and_the_printed_sweep_reproduces_it() {
    let report = json("spelling-a.conf").unwrap();
    let answer = &report["answer"];
    assert_eq!(answer["takeover"]["count"], 10);
    assert!(answer["takeover"]["p50"].as_f64() > answer["detect_all"]["p50"].as_f64());
    let sweep = lab(&(report["command"].as_str().unwrap().replace("gossip-lab ", "") + " --json")).unwrap();
    assert_eq!(serde_json::from_str::<Value>(&sweep).unwrap()["takeover"]["p50"], answer["takeover"]["p50"]);
    let lead = |text: Result<String, String>| text.unwrap().split("\n\n").nth(1).unwrap().to_string();
    assert!(lead(advise("spelling-a.conf --product valkey")).starts_with("Failover: if the primary has a replica"));
    assert!(lead(advise("replicas-a.sh")).starts_with("No replica takes over"));
    assert!(lead(advise("takeover-a.conf")).starts_with("No replica takes over"));
    assert!(lead(lab("advise spelling-a.conf --nodes 3 --runs 10")).contains("only primaries"));
}

#[test]
#[ignore = "slow"]
fn crashes_end_and_are_summarized_as_in_a_sweep() {
    // The first fails over late. In the second, some runs never do.
    for input in ["slow-ping.conf --nodes 12", "short-timeout.conf --nodes 6 --where continents"] {
        let parse = |line: String| serde_json::from_str::<Value>(&lab(&(line + " --json")).unwrap()).unwrap();
        let report = parse(format!("advise {input} --runs 10"));
        let printed = report["command"].as_str().unwrap().replace("gossip-lab ", "");
        let uncut = parse(printed.replace(" --until failover", ""));
        let printed = parse(printed);
        for metric in ["takeover", "detect_all"] {
            assert_eq!([&printed[metric], &uncut[metric]], [&report["answer"][metric]; 2], "{input}: {metric}");
        }
        assert!(printed["seconds"]["min"].as_f64() < uncut["seconds"]["min"].as_f64(), "{input}");
    }
}

#[test]
fn a_lost_quorum_is_among_the_warnings() {
    let text = advise("no-quorum.yaml").unwrap();
    assert!(text.contains("warning: One crash makes writes fail: with a replication factor of 2,"), "{text}");
}

#[test]
fn advice_for_serf_names_no_key_that_serf_lacks() {
    assert_eq!(json("no-such-key-c.json").unwrap()["advice"], Value::Null);
}

#[test]
#[ignore = "slow"]
fn advice_names_only_keys_that_the_pinned_version_supports() {
    let pinned = json("version-a.yaml").unwrap();
    assert_eq!((&pinned["advice"], &pinned["fixed"]["knob"]), (&Value::Null, &"probe-interval".into()));
    assert_eq!(json("invented-a.yml").unwrap()["advice"]["key"], "probe_interval");
}

#[test]
#[ignore = "slow"]
fn writing_out_the_assumed_values_changes_no_figure() {
    let directory = std::env::temp_dir().join(format!("gossip-lab-assumed-{}", std::process::id()));
    std::fs::create_dir_all(&directory).unwrap();
    let path = directory.join("settings");
    for product in ["consul-wan", "tempo", "alertmanager", "metallb", "valkey", "cassandra", "serf"] {
        let report = |text: &str| {
            std::fs::write(&path, text).unwrap();
            json(&format!("{} --product {product}", shlex::try_quote(path.to_str().unwrap()).unwrap())).unwrap()
        };
        let assumed = report("");
        let keys: Vec<_> = reading::find(product).unwrap().configurable().map(|(key, _)| key).collect();
        let rows = assumed["depends_on"].as_array().unwrap().iter();
        let rows = rows.map(|row| ["setting", "value"].map(|field| row[field].as_str().unwrap()));
        let written =
            report(&String::from_iter(rows.filter(|row| keys.contains(&row[0])).map(|row| row.join("=") + "\n")));
        assert_eq!(written["keys"].as_array().unwrap().iter().filter(|key| key["fate"] == "used").count(), keys.len());
        assert_eq!(written["answer"], assumed["answer"], "{product}");
    }
    std::fs::remove_dir_all(directory).unwrap();
}

#[test]
#[ignore = "slow"]
fn two_files_are_compared_unless_they_are_merged() {
    assert_eq!(json("hcl-a.hcl range-a.hcl").unwrap().as_array().unwrap().len(), 2);
    for arguments in ["hcl-a.hcl range-a.hcl --merge", "folder-a range-a.hcl hcl-a.hcl"] {
        let settings = &json(arguments).unwrap()["settings"];
        assert_eq!(settings.to_string(), r#"["gossip_lan.probe_interval=4s","gossip_lan.suspicion_mult=10"]"#);
    }
}

#[test]
fn runs_that_a_spreadsheet_saved_are_summarized() {
    let summary = |file| serde_json::from_str::<Value>(&lab(&format!("summarize {file} --json")).unwrap()).unwrap();
    assert_eq!(summary("csv-saved-a.csv")["messages"]["mean"], 22.75);
    assert_eq!(summary("csv-nan-a.csv")["messages"]["mean"], 22.75);
}

#[test]
#[ignore = "slow"]
fn a_skipped_file_can_be_added_by_name() {
    let text = advise("folder-mixed folder-mixed/node.cfg --merge").unwrap();
    assert!(text.contains("cluster-node-timeout = 8000") && text.contains("directory: old/, redis.conf.j2."), "{text}");
}

#[test]
fn the_error_for_an_unsupported_product_suggests_the_product_flag() {
    assert!(advise("foreign-a.yaml").unwrap_err().contains("name it with --product"));
}

/// No shell runs these commands, so the patterns arrive as they do on Windows.
#[test]
#[ignore = "slow"]
fn wildcards_in_file_arguments_are_expanded() {
    assert_eq!(advise("h?l-*.hcl").unwrap(), advise("hcl-a.hcl hcl-c.hcl").unwrap());
    assert_eq!(advise("folder-m*/*.cfg").unwrap(), advise("folder-mixed/node.cfg").unwrap());
    assert_eq!(lab("summarize csv-s*.csv").unwrap(), lab("summarize csv-saved-a.csv").unwrap());
    assert!(lab("summarize runs-*.csv").unwrap_err().contains("No file matches runs-*.csv."));
    assert!(lab("replay hcl-*.hcl").unwrap_err().contains("matches 2 files"));
    assert!(lab("replay ../released/b83e716/push-s*.gossip").is_ok());
}
