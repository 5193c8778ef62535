//! Terminal output: tables, control characters and closed pipes.

use super::Lab;

const ON_MESSAGE: &str = "def on_message(sender, message): pass\n";

/// Returns the metric rows of a table, with single spaces.
fn metrics(text: &str) -> Vec<String> {
    let rows = text.lines().filter(|line| line.starts_with("  ") && !line.starts_with("   "));
    rows.map(|row| row.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
}

#[test]
#[ignore = "slow"]
fn tables_start_with_the_relevant_metrics_and_omit_the_rest() {
    let lab = Lab::new("relevant");
    for (line, first, absent) in [
        ("run --nodes 10", "rounds_to_all 2.990 s", "false_positives"),
        ("run --set loss=100% --until 5s", "rounds_to_all not reached", "delay_mean"),
        ("run --protocol swim", "false_positives 0 nodes", "detect_all"),
        ("run --protocol swim --at '1s kill 2' --until 1s", "detect_all not reached", "takeover"),
        ("run --scenario redis.gossip", "suspect_first", "deepest_inbox"),
        ("sweep --runs 3 --set clock=rounds", "rounds_to_all rounds 3", "lost"),
    ] {
        let rows = metrics(&lab.text(line));
        assert!(rows[0].starts_with(first) && !rows.iter().any(|row| row.starts_with(absent)), "{line}: {rows:#?}");
        assert!(lab.json(line).get(absent).is_some());
    }
}

#[test]
fn list_shows_one_protocol() {
    let lab = Lab::new("list");
    let text = lab.text("list swim");
    assert!(text.starts_with("swim: ") && text.contains("probe-interval=") && !text.contains("node-timeout="));
    assert_eq!(lab.json("list redis")["protocols"].as_array().unwrap().len(), 1);
    assert!(lab.json("list swim")["protocols"][0]["default_nodes"].is_u64());
    lab.refuses("list swimm", "“swim”");
}

#[test]
#[ignore = "slow"]
fn control_characters_never_reach_the_terminal() {
    const CONTROLS: [char; 3] = ['\x1b', '\u{9b}', '\u{202e}'];
    let lab = Lab::new("controls");
    let word = "a\x1b[2K\u{9b}\u{202e}φ";
    lab.write("word.gossip", format!("gossip 8\nat 1s inject 1 {word}"));
    lab.write("word.csv", lab.read("sweep.csv").replace("all,44", &format!("all,{word}")));
    lab.write(
        "word.py",
        format!("def on_write(key, value):\n    print('{word}')\n    raise ValueError('{word}')\n") + ON_MESSAGE,
    );
    for (status, line) in [
        (0, "replay word.gossip"),
        (0, "run --scenario word.gossip --json"),
        (1, "run --program word.py --until 1s"),
        (2, "summarize word.csv"),
        (2, "run --set WORD=WORD"),
        (2, "run --protocol WORD"),
        (2, "advise WORD"),
        (2, "list WORD"),
    ] {
        let (out, err) = lab.exits(status, &line.replace("WORD", word));
        let all = out + &err;
        assert!(all.contains('φ') && !all.contains(CONTROLS), "{line}: {all:?}");
    }
    assert_eq!(lab.json("run --scenario word.gossip")["commands"][0], format!("1s inject 1 {word}"));
}

#[test]
#[ignore = "slow"]
fn a_closed_pipe_is_not_an_error() {
    let lab = Lab::new("pipe");
    for line in ["run --until 300s --series", "sweep --nodes 2,3,4,5,6,7,8,9 --runs 2 --csv", "list --json", "list"] {
        let (_, writer) = std::io::pipe().unwrap();
        let output = lab.command(line).stdout(writer).output().unwrap();
        assert!(output.status.success() && output.stderr.is_empty(), "{line}: {output:?}");
    }
}

#[test]
#[ignore = "slow"]
fn a_sweep_reports_a_crashing_program() {
    let lab = Lab::new("crashing");
    lab.write(
        "typo.py",
        "def on_write(key, value):\n    print('hello')\n    knwon[key] = value\n".to_string() + ON_MESSAGE,
    );
    let line = "sweep --program typo.py --runs 3 --seed 5 --until 2s";
    let (out, err) = lab.exits(1, line);
    assert!(out.contains("3 of the runs failed. With seed 5") && err.contains("line 3: NameError"), "{out}{err}");
    assert!(!err.contains("hello"));
    let report: serde_json::Value = serde_json::from_str(&lab.exits(1, &format!("{line} --json")).0).unwrap();
    assert_eq!(report["error"]["runs"], 3);
}

#[test]
fn a_sweep_of_one_run_says_so_in_the_singular() {
    let (out, _) = Lab::new("one-run").exits(0, "sweep --nodes 5 --runs 1");
    assert!(out.contains(", 1 run\n"), "{out}");
}
