//! No subcommand reports a crashed program, or a run with nothing to measure, as a valid result.

use super::Lab;
use serde_json::Value;

const TYPO: &str = "\
known = {}
def on_write(key, value):
    known[key] = value
def on_tick():
    for peer in random_peers(1):
        send(peer, known)
def on_message(sender, message):
    known.update(mesage)
";
const ERROR: &str = "line 8: NameError: name 'mesage' is not defined";

#[test]
#[ignore = "slow"]
fn what_if_and_find_failure_report_a_crash() {
    let lab = Lab::new("hidden-crash");
    lab.write("typo.py", TYPO);
    for line in ["what-if --program typo.py --change loss=20%", "find-failure --program typo.py --runs 3"] {
        assert!(lab.exits(1, line).1.contains(ERROR), "{line}");
        let report: Value = serde_json::from_str(&lab.exits(1, &format!("{line} --json")).0).unwrap();
        assert!(report["error"]["message"].as_str().unwrap().contains(ERROR));
    }
    lab.write("found.gossip", lab.exits(1, "find-failure typo.py").0);
    assert!(lab.exits(1, "replay found.gossip").1.contains(ERROR));
    lab.write("fixed.py", TYPO.replace("mesage", "message"));
    lab.text("what-if fixed.py --change loss=20% --runs 3");
}

#[test]
#[ignore = "slow"]
fn a_closed_pipe_keeps_the_exit_status() {
    let lab = Lab::new("closed-pipe");
    lab.write("typo.py", TYPO);
    for line in
        ["grade typo.py silent.py --runs 1", "grade typo.py --runs 1 --csv", "run typo.py", "find-failure typo.py"]
    {
        let (_, writer) = std::io::pipe().unwrap();
        assert_eq!(lab.command(line).stdout(writer).output().unwrap().status.code(), Some(1), "{line}");
    }
}

#[test]
fn a_search_without_a_successful_read_says_so() {
    let lab = Lab::new("no-reads");
    let line = "find-failure cassandra --runs 3 --faults crash";
    assert!(lab.exits(0, &format!("{line} --set loss=100%")).1.contains("no read succeeded"));
    assert_eq!(lab.json(line)["is_tested"], true);
}

#[test]
fn what_if_explains_a_missing_verdict() {
    let text = Lab::new("one-seed").text("what-if --change fanout=2 --runs 1");
    assert!(text.contains("1 seed;") && text.contains("Try --runs 20"), "{text}");
}

#[test]
fn a_run_says_why_it_ended() {
    let lab = Lab::new("endings");
    assert!(lab.text("run swim -n 6 --at '10s kill 3'").contains("had declared every crashed node dead"));
    lab.write("kill.gossip", "gossip 6; at 1s kill 2");
    for task in ["run", "replay", "sweep --runs 2"] {
        let (out, err) = lab.exits(0, &format!("{task} kill.gossip --until detected --cap 9s"));
        assert!(out.contains("no failure detector") && !err.contains("--cap"), "{out}{err}");
    }
}

#[test]
fn the_rules_of_members_name_the_window_that_is_checked() {
    let rules = Lab::new("window").text("grade --challenge members --rules");
    assert!(rules.contains("From the crash until 30 s after") && !rules.contains("At all times"), "{rules}");
}
