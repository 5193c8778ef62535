//! A command that a newcomer might guess either works or suggests the correct command.

use super::Lab;

#[test]
#[ignore = "slow"]
fn short_forms_mean_the_same_as_long_ones() {
    let lab = Lab::new("short-forms");
    lab.write("words.gossip", "gossip 6\nprotocol swim\nat 1s pause 3\nat 9s resume 3\nat 10s crash 2\n");
    for (short, long) in [
        ("run swim -n 10", "run --protocol swim --nodes 10"),
        ("run --protocol SWIM", "run --protocol swim"),
        ("run words.gossip", "run --protocol swim --at '1s freeze 3' --at '9s thaw 3' --at '10s kill 2'"),
        ("run my_node.py --until 2s", "run --program my_node.py --until 2s"),
        ("run --nodes 1.5k --until 1ms", "run --nodes 1500 --until 1ms"),
        ("sweep --runs 1 --set fanout=1..3", "sweep --runs 1 --set fanout=1,2,3"),
        ("sweep --runs 1 --at '1s crash 2'", "sweep --runs 1 --at '1s kill 2'"),
        ("what-if --runs 1 --change protocol=Mail", "what-if --runs 1 --change protocol=mail"),
        ("find-failure --runs 1 --faults kill,freeze", "find-failure --runs 1 --faults crash,pause"),
        ("list SWIM", "list swim"),
    ] {
        assert_eq!(lab.json(short), lab.json(long), "{short}");
    }
    assert!(lab.json("sweep -n 3 --runs 1 --set latency=10ms..20ms --topology 'lists 1:2,3 2:1 3:1'").is_object());
}

#[test]
#[ignore = "slow"]
fn a_near_miss_gets_a_command_that_works() {
    let lab = Lab::new("near-misses");
    lab.write("saved.gossip", "gossip 6; nodes 3");
    for (guess, right) in [
        ("run --fanout 3 --loss=5%", "run --set fanout=3 --set loss=5%"),
        ("run loss=0.1", "run --set loss=0.1"),
        ("run swim nodes=5 --crash 3", "run swim --nodes 5 --at '10s crash 3'"),
        ("run --set fanout=1..3", "sweep --set fanout=1..3"),
        ("run rumor,mail", "sweep rumor,mail"),
        ("run swim 5 --duration 9s --at 5s kill 3", "run swim -n 5 --until 9s --at '5s kill 3'"),
        ("run --runs 2", "sweep --runs 2"),
        ("swim -n 5", "run swim -n 5"),
        ("run gossip", "run rumor"),
        ("run --protocol memberlist", "run --protocol swim"),
        ("run valkey", "run redis --set version=valkey-9.1"),
        ("compare swim serf --runs 2", "sweep swim,serf --runs 2"),
        ("help swim", "list swim"),
        ("saved.gossip", "replay saved.gossip"),
        ("saved.gossip --seed 2", "run saved.gossip --seed 2"),
        ("what-if fanout=2", "what-if --change fanout=2"),
    ] {
        let (_, err) = lab.exits(2, guess);
        let advice = shlex::split(err.split_once("Try: ").expect(&err).1).unwrap();
        assert_eq!(advice[1..], shlex::split(right).unwrap());
        lab.text(right);
    }
}

#[test]
#[ignore = "slow"]
fn errors_name_the_cause() {
    let lab = Lab::new("causes");
    let nested = "[".repeat(5_000) + &"]".repeat(5_000);
    lab.write("deep.json", &nested);
    lab.write("deep.yaml", format!("key: {nested}"));
    for (line, cause) in [
        ("run swimm", "Did you mean “swim”?"),
        ("run missing.gossip", "cannot be read"),
        ("run swim --protocol serf", "Leave out one"),
        ("run --at '1s kil 0'", "Did you mean “kill”?"),
        ("run --set nodes=10", "--nodes 10"),
        ("run -n 10,000", "not “10,000”"),
        ("run -n 1.2345k", "not “1.2345k”"),
        ("sweep --set fanout=3..1", "write “1..3”, not “3..1”"),
        ("sweep -n 1..1000000", "more than 100000 values"),
        ("run gossip", "Did you mean “rumor”?"),
        ("list valkey", "Did you mean “redis”?"),
        ("advise deep.json", "64 levels"),
        ("advise deep.yaml", "64 levels"),
        ("sweep rumor,swim --set fanout=2", "fanout in swim"),
        ("run --set loss=10", "Did you mean “10%”?"),
        ("run --at '1s kill 0'", "numbered from 1"),
        ("run swim --at '1s leave 0-2'", "numbered from 1"),
        ("run --at '1s pause 3 5s'", "“pause NODES”"),
        ("run --at '1s resum 3'", "Did you mean “resume”?"),
        ("run dynamo --at '1s put 1 item milk'", "fixed list"),
        ("run redis --at '1s kill master'", "Masters and servers have the lowest numbers"),
        ("sweep swim --metric bandwidth", "list metrics"),
        ("list comands", "Did you mean “commands”?"),
        ("find-failure redis -n 6 --promise delivery", "only once"),
    ] {
        lab.refuses(line, cause);
    }
}

#[test]
fn a_loss_of_1_gets_a_note_that_it_means_100_percent() {
    let lab = Lab::new("whole-share");
    let notes = |line| lab.exits(0, line).1.matches("=1 means 100%").count();
    assert_eq!(notes("run --until 1s --set loss=1"), 1);
    assert_eq!(notes("sweep -n 3,4 --runs 1 --until 1s --set loss=0,1,5%"), 1);
    assert_eq!(notes("what-if --runs 1 --change loss=1"), 1);
    assert_eq!(notes("run --set loss=1% --set fanout=1"), 0);
}

#[test]
fn list_has_topics() {
    let lab = Lab::new("topics");
    assert!(lab.text("list protocols").lines().count() < 24);
    assert!(lab.text("list swim --full").contains("kill NODES"));
    for (topic, entry) in
        [("commands", "kill NODES"), ("settings", "loss"), ("topologies", "ring"), ("metrics", "residue")]
    {
        let text = lab.text(&format!("list {topic}"));
        assert!(text.contains(entry) && text.lines().all(|line| line.chars().count() <= 100), "{text}");
    }
}

#[test]
#[cfg(unix)]
fn bash_completes_flags_protocols_and_topics() {
    let script = Lab::new("completions").text("completions bash");
    for (words, expected) in [("run --topo", "--topology"), ("what-if --protocol sw", "swim"), ("list com", "commands")]
    {
        let press_tab = r#"
            COMP_WORDS=(gossip-lab $1); COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            spec=$(complete -p gossip-lab); spec=${spec##*-F }
            ${spec%% *} gossip-lab "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD - 1]}"
            echo "${COMPREPLY[*]}""#;
        let output =
            std::process::Command::new("bash").args(["-c", &(script.clone() + press_tab), "-", words]).output();
        assert_eq!(String::from_utf8(output.unwrap().stdout).unwrap().trim(), expected);
    }
}
