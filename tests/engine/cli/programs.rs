//! Results come from the user's program, and report when that program crashes.

use super::Lab;
use gossip_workshop::grade::challenges;

const TYPO: &str = include_str!("../../fixtures/cases/programs/wrong-typo-a.py");
const WITHOUT_KNOWN: &str = include_str!("../../fixtures/cases/inputs/missing-known-called-stuck.py");
const NEEDS_KNOWN: &str = "needs a global dict named known that maps keys to numbers.";

fn scenario(statements: &str, program: &str) -> String {
    statements.replace("; ", "\n") + &program.lines().flat_map(|line| ["\n| ", line]).collect::<String>()
}

/// Removes the columns that earlier releases did not write, and `others`.
fn without_errors(table: &str, others: &[&str]) -> Vec<u8> {
    let rows = csv::ReaderBuilder::new().has_headers(false).from_reader(table.as_bytes()).into_records();
    let rows: Vec<_> = rows.map(Result::unwrap).collect();
    let is_kept = |name: &str| !name.starts_with("error") && name != "crashed_nodes" && !others.contains(&name);
    let mut kept = csv::Writer::from_writer(Vec::new());
    for row in &rows {
        kept.write_record(row.iter().zip(&rows[0]).filter(|(_, name)| is_kept(name)).map(|(cell, _)| cell)).unwrap();
    }
    kept.into_inner().unwrap()
}

#[test]
#[ignore = "slow"]
fn summarize_reports_crashes_as_the_sweep_did() {
    let lab = Lab::new("summarize-crashes");
    let sometimes = format!("{}assert me > 1 or random() < 0.5\n", lab.read("my_node.py"));
    for (program, flags) in [(TYPO, ""), (&sometimes, "--nodes 2,3 --until 3s --at '2s restart 1'")] {
        lab.write("node.py", program);
        lab.write("runs.csv", "");
        for form in ["", "--json"] {
            let sweep = lab.exits(1, &format!("sweep --program node.py --runs 6 --each runs.csv {flags} {form}"));
            assert!(sweep.0.contains("Error") && !sweep.0.contains("had every update"), "{}", sweep.0);
            assert_eq!(lab.exits(1, &format!("summarize runs.csv {form}")), sweep);
            lab.write("old.csv", without_errors(&lab.read("runs.csv"), &[]));
            assert_eq!(lab.exits(1, &format!("summarize old.csv {form}")).0, sweep.0);
        }
    }
}

#[test]
fn summarize_reads_an_old_file_without_seconds_and_says_what_it_cannot_check() {
    let lab = Lab::new("summarize-no-seconds");
    lab.exits(0, "sweep --program my_node.py --runs 2 --until 3s --at '1s kill 2' --each runs.csv");
    lab.write("old.csv", without_errors(&lab.read("runs.csv"), &["seconds"]));
    let (out, err) = lab.exits(0, "summarize old.csv");
    assert!(out.contains("2 runs") && err.contains("may have crashed in 2 of the runs"), "{out}{err}");
}

#[test]
fn replay_reports_a_crash() {
    let lab = Lab::new("replay-crash");
    lab.write("crash.gossip", scenario("gossip 8; protocol program; at 1s inject 1", TYPO));
    for flags in ["", "--until 5s"] {
        let (out, err) = lab.exits(1, &format!("replay crash.gossip {flags}"));
        assert!(out.contains(": the program crashed on 4 nodes") && err.contains("NameError"), "{out}{err}");
    }
}

#[test]
fn a_cluster_without_live_nodes_has_not_converged() {
    let lab = Lab::new("all-down");
    for task in ["run", "sweep --runs 2"] {
        assert!(lab.text(&format!("{task} --at '1ms kill all'")).contains("every node was down"), "{task}");
    }
}

#[test]
#[ignore = "slow"]
fn an_empty_or_unused_program_is_refused() {
    let lab = Lab::new("unused");
    let program = lab.read("my_node.py");
    lab.write("blank.py", " \n\t\n");
    lab.write("unnamed.gossip", scenario("gossip 8; at 1s inject 1", &program));
    for task in ["run", "sweep --runs 1"] {
        lab.refuses(&format!("{task} --program blank.py"), "blank.py is empty");
        lab.refuses(&format!("{task} --protocol swim --program my_node.py"), "does not run programs");
    }
    lab.write("named.gossip", include_str!("../../fixtures/cases/inputs/program-ignored.gossip"));
    lab.write("rumor.gossip", include_str!("../../fixtures/cases/inputs/program-ignored-2.gossip"));
    lab.write("empty.gossip", scenario("gossip 8; protocol program", " "));
    for task in ["run --scenario", "sweep --runs 1 --scenario", "replay"] {
        lab.refuses(&format!("{task} named.gossip"), "no function on_message");
        lab.refuses(&format!("{task} rumor.gossip"), "Line 3: “rumor” does not run programs");
        lab.refuses(&format!("{task} empty.gossip"), "No program was given");
    }
    lab.refuses("run program", "Name its file with --program");
    for line in ["run unnamed.gossip --protocol program", "run empty.gossip --at '1s inject 1' --program my_node.py"] {
        assert_eq!(lab.exits(0, line).1, "", "{line}");
    }
}

/// The digests are from release 0.2.12.
#[test]
fn a_saved_run_opens_whatever_its_program() {
    let lab = Lab::new("saved-programs");
    for (protocol, program, digest) in [
        ("program", "", "4d4a8b38b5aeef66"),
        ("rumor", "x = 1", "91e4313a93754a4a"),
        ("program", WITHOUT_KNOWN, "1cae7af1d702bf06"),
    ] {
        let text = scenario(&format!("gossip 8; protocol {protocol}; at 1s inject 1"), program);
        lab.write("saved.gossip", format!("{text}\n# stands at 10000000 us, digest {digest}\n"));
        let (out, err) = lab.exits(0, "replay saved.gossip");
        assert!(out.contains("matches the saved run"), "{out}");
        assert_eq!(err.contains("The program was left out"), protocol == "rumor", "{err}");
        assert_eq!(out.contains(NEEDS_KNOWN), program == WITHOUT_KNOWN, "{out}");
    }
}

#[test]
fn a_program_whose_known_cannot_be_read_is_told_so() {
    let lab = Lab::new("unreadable-known");
    let node = |known: &str, write: &str, receive: &str| {
        format!(
            "from collections import defaultdict\nknown = {known}\n\
             def on_write(key, value):\n    {write}\n    send(2, {{key: value}})\n\
             def on_message(sender, message):\n    global known\n    {receive}\n"
        )
    };
    for program in [
        WITHOUT_KNOWN.to_string(),
        node("set()", "known.add(key)", "pass"),
        node("{}", "known[key] = str(value)", "pass"),
        node("{}", "known[key] = value", "known = list(message)"),
    ] {
        lab.write("node.py", program);
        for task in ["run", "sweep --runs 1", "what-if --at '0s inject 1' --change loss=10%"] {
            lab.refuses(&format!("{task} node.py -n 4"), NEEDS_KNOWN);
        }
    }
    // Two of the four nodes store the update.
    lab.write("node.py", node("defaultdict(int)", "known[key] = value", "known.update(message)"));
    assert_eq!(lab.json("run node.py -n 4 --until 5s")["residue"], 0.5);
}

#[test]
fn a_program_whose_writer_never_stores_in_known_is_not_measured() {
    let lab = Lab::new("unused-known");
    let elsewhere = include_str!("../../fixtures/cases/inputs/stores-elsewhere.py");
    let stub = "known = {}\ndef on_write(key, value): pass\ndef on_message(sender, message): pass\n";
    for program in [elsewhere, stub] {
        lab.write("node.py", program);
        for task in ["run", "sweep --runs 1"] {
            lab.refuses(&format!("{task} node.py --cap 60s"), "on_write() never stores its value in known");
        }
    }
    let late =
        elsewhere.replace("    if store:", "    if time.time() > 20:\n        known.update(store)\n    if store:");
    lab.write("late.py", format!("import time\n{late}"));
    assert_eq!(lab.json("run late.py --until 30s")["informed"], 1.0);
    let quorum = "known, acks = {}, []\n\
        def on_write(key, value):\n    for peer in random_peers(4): send(peer, (key, value))\n\
        def on_message(sender, message):\n    if len(message) == 2: return send(sender, (*message, 'ack'))\n    \
        acks.append(message)\n    if acks.count(message) >= 4: known[message[0]] = message[1]\n";
    lab.write("quorum.py", quorum);
    lab.exits(0, "run quorum.py -n 5 --until 5s");
    lab.refuses("run quorum.py -n 4 --until 5s", "on_write() never stores its value in known");
    // The writer needs 120 peers. Above 1,000 nodes, the trial is skipped and the program is accepted.
    lab.write("quorum.py", quorum.replace('4', "120"));
    lab.refuses("run quorum.py -n 120 --until 5s", "on_write() never stores its value in known");
    for nodes in [121, 1_001] {
        assert!(lab.json(&format!("run quorum.py -n {nodes} --until 5s"))["informed"].as_f64().unwrap() > 0.0);
    }
    // This program stores its write after 110 s, if it has four peers. With five nodes, the trial reaches its message
    // limit before then.
    let busy = "import time\nknown, written = {}, {}\ndef on_write(key, value): written[key] = value\n\
        def on_message(sender, message): pass\ndef on_tick():\n    for peer in random_peers(4) * 3: send(peer, 0)\n    \
        if time.time() > 110 and len(random_peers(4)) == 4: known.update(written)\n";
    lab.write("busy.py", busy);
    lab.exits(0, "run busy.py -n 5 --until 5s");
    lab.refuses("run busy.py -n 4 --until 5s", "on_write() never stores its value in known");
    lab.write("no-writes.py", stub.replace("def on_write(key, value): pass\n", ""));
    lab.exits(0, "run no-writes.py --until 5s");
}

#[test]
#[ignore = "slow"]
fn every_starter_runs() {
    let lab = Lab::new("starters");
    for challenge in challenges::ALL {
        lab.write("starter.py", challenge.starter);
        let run = lab.json("run --program starter.py --cap 100s");
        let takes_writes = challenge.starter.contains("on_write");
        assert_eq!(run["commands"].as_array().unwrap().len(), usize::from(takes_writes), "{}", challenge.name);
        assert!(takes_writes || run["seconds"] == 60.0, "{}", challenge.name);
    }
}

const ENCODED: &str = include_str!("../../fixtures/cases/encoded-messages.py");
const UPDATE_MESSAGE_METRICS: [&str; 4] = ["traffic", "redundant", "times_heard", "delay_needed"];

#[test]
#[ignore = "slow"]
fn update_messages_are_not_measured_if_the_simulator_cannot_trace_them() {
    let lab = Lab::new("untraced-updates");
    let plain = ENCODED.replace("json.loads(message)", "message").replace("json.dumps(known)", "known");
    let deferred = plain
        .replace("known = {}", "known = {}\ninbox = {}")
        .replace("known.update(message)", "inbox.update(message)")
        .replace("def on_tick():", "def on_tick():\n    known.update(inbox)");
    let flags = "--program node.py --nodes 50 --until 60s";

    lab.write("node.py", &plain);
    let metrics = lab.json(&format!("run {flags}"));
    assert!(UPDATE_MESSAGE_METRICS.iter().all(|name| metrics[name].is_number()), "{metrics}");
    assert!((metrics["redundant"].as_f64().unwrap() - 0.982).abs() < 0.001, "{metrics}");

    for program in [ENCODED, &deferred] {
        lab.write("node.py", program);
        let tables = lab.text(&format!("run {flags}")) + &lab.text(&format!("sweep {flags} --runs 2"));
        let (run, sweep) = (lab.json(&format!("run {flags}")), lab.json(&format!("sweep {flags} --runs 2")));
        assert_eq!(run["informed"], 1.0);
        for name in UPDATE_MESSAGE_METRICS {
            assert!(!tables.contains(name), "{name}: {tables}");
            assert!(run.get(name).unwrap().is_null(), "{name}");
            assert!(sweep.get(name).unwrap().is_null(), "{name}");
        }

        let series = lab.text(&format!("run {flags} --series"));
        let mut series = csv::Reader::from_reader(series.as_bytes());
        let columns = series.headers().unwrap().clone();
        for row in series.records().map(Result::unwrap) {
            let empty = columns.iter().zip(&row).filter(|(_, cell)| cell.is_empty());
            assert_eq!(Vec::from_iter(empty.map(|(name, _)| name)), ["redundant", "times_heard"]);
        }
    }
}

#[test]
fn a_write_to_the_shared_key_in_on_tick_is_measured_unless_peers_apply_it_later() {
    const PROGRAM: &str = "import json
known = {}
inbox = {}
def on_tick():
    known.update(inbox)
    if me == 1:
        known['lunch'] = 1
    for peer in random_peers(1):
        send(peer, known)
def on_message(sender, message):
    known.update(message)
def on_write(key, value):
    known[key] = value
";
    let lab = Lab::new("shared-key-in-tick");
    let measure = |program: &str, command: &str| {
        lab.write("node.py", program);
        let metrics = lab.json(&format!("run node.py --at '0s {command}' --until 10s"));
        UPDATE_MESSAGE_METRICS.map(|name| metrics[name].as_f64())
    };
    let shared = measure(PROGRAM, "inject 2");
    assert!(shared.contains(&Some(9.25)), "{shared:?}");
    assert_eq!(shared, measure(&PROGRAM.replace("lunch", "x1"), "inject 2"));
    for (old, new) in [("me == 1", "True"), ("] = 1", "] = known.get('lunch', 0) + 1")] {
        assert!(!measure(&PROGRAM.replace(old, new), "inject 2").contains(&None), "{new}");
    }

    let deferred = PROGRAM.replace("known.update(message)", "inbox.update(message)");
    let encoded = deferred.replace("(message)", "(json.loads(message))").replace(", known)", ", json.dumps(known))");
    for program in [deferred, encoded] {
        assert_eq!(measure(&program, "inject 2 pizza"), [None; 4], "{program}");
    }
}

#[test]
fn known_is_refused_only_for_what_it_holds() {
    let lab = Lab::new("known-entries");
    let program = |stored: &str| {
        format!(
            "known = {{'beat': 0}}\npending = {{}}\n\
             def on_write(key, value):\n    pending[key] = value\n\
             def on_message(sender, message):\n    for key, value in message.items():\n        known[key] = {stored}\n\
             def on_tick():\n    for peer in random_peers(1):\n        send(peer, {{**known, **pending}})\n"
        )
    };
    // The write reaches its own node's `known` only when a peer echoes it.
    lab.write("echo.py", program("value"));
    assert!(lab.text("run echo.py").contains("had every update"));
    lab.write("text.py", program("str(value)"));
    lab.refuses("run text.py", &format!("Node 2 {NEEDS_KNOWN}"));
}
