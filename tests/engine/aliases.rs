//! `crash`, `pause` and `resume` stand for `kill`, `freeze` and `thaw`.

use gossip_workshop::grade::Assignment;
use gossip_workshop::registry;
use gossip_workshop::sim::command::Command;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

fn released(text: &str) -> String {
    text.replace("crash", "kill").replace("pause", "freeze").replace("resume", "thaw")
}

#[test]
fn aliases_give_the_same_run_and_are_saved_as_the_released_words() {
    let text =
        "gossip 6; protocol swim; at 1s pause 3; at 9s resume 3; at 10s crash 2; branch 5s seen 8s; at 6s crash 1";
    let play = |text: &str, command: &str| {
        let mut run = registry::BUILTIN.begin(&scenario::read(text).unwrap()).unwrap();
        run.advance(Instant::from_micros(12_000_000), u64::MAX);
        run.command(command).unwrap();
        (run.status().up, run.digest(), scenario::write(&run.setup()))
    };
    let result = play(text, "crash 4");
    assert_eq!(result.0, 2);
    assert_eq!(result, play(&released(text), "kill 4"));
}

#[test]
fn pause_on_is_parsed_as_a_setting_and_not_as_an_alias() {
    assert_eq!(Command::parse("pause on"), Ok(Command::Set("pause".into(), "on".into())));
}

#[test]
fn a_challenge_file_takes_aliases() {
    let text = include_str!("../../examples/sensor-ring.yaml");
    let rules = |text: &str| {
        let assignment = Assignment::parse(text).unwrap();
        Vec::from_iter(assignment.describe().tests.into_iter().map(|test| test.conditions))
    };
    assert!(text.contains(" kill "));
    assert_eq!(rules(&text.replace(" kill ", " crash ")), rules(text));
}
