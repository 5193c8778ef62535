//! Recordings of real nodes: they play while lines are still being appended, and replay to the same digest.

use gossip_workshop::engine::Engine;
use gossip_workshop::engine::frame::bits;
use gossip_workshop::engine::why::Why;
use gossip_workshop::explain::QuestionAction;
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

const HEAD: &str = "since 1000\nbelieves\nmessage push push news\n";

fn setup(program: &str, commands: &[&str]) -> Setup {
    let commands = commands.iter().map(ToString::to_string).collect();
    let (nodes, seed) = ("3".to_string(), "1".to_string());
    Setup { protocol: "recorded".into(), nodes, seed, program: program.into(), commands, ..Setup::default() }
}

fn begin(setup: &Setup) -> Box<dyn Engine> {
    registry::BUILTIN.begin(setup).unwrap_or_else(|problems| panic!("{problems:?}"))
}

fn millis(millis: u64) -> Instant {
    Instant::from_micros(millis * 1_000)
}

/// Saves the run as text, replays it, and returns the replay's digest.
fn replayed(run: &dyn Engine) -> u64 {
    let text = scenario::write(&run.setup());
    let mut again = begin(&scenario::read(&text).expect("a scenario"));
    again.advance(run.now(), u64::MAX);
    again.digest()
}

#[test]
fn a_recording_plays_live_and_replays_to_the_same_digest() {
    let mut run = begin(&setup(HEAD, &[]));
    run.advance(millis(500), u64::MAX);
    let told = "1001000 1 does wrote:1:1 spreads\n1201000 1 sends 2 0 24 1:1\n\
                1201100 2 hears 1 1201000 useful learned:1:1\n1601000 2 does dead:3:1\n";
    run.append(&setup(told, &["1400ms kill 3"])).expect("lines of a recording");
    run.advance(millis(1_300), u64::MAX);
    let status = run.status();
    assert_eq!((status.knows, status.in_flight, status.up), (1, 1, 3), "the message is seen on its way");
    run.advance(millis(2_000), u64::MAX);
    let status = run.status();
    assert_eq!((status.knows, status.useful, status.up), (2, 1.0, 2));
    assert_eq!(run.frame(run.now()).heard_at[1], 1_500_000.0);
    assert_eq!(run.beliefs(&[1, 2], &[3]), [0, 3]);
    let digest = run.digest();
    assert_eq!(replayed(&*run), digest);
    run.seek(millis(100));
    assert_eq!(run.status().updates, 0);
    run.seek(millis(2_000));
    assert_eq!(run.digest(), digest);
}

#[test]
fn any_node_can_be_absent_from_the_start_of_a_recording() {
    let program = format!("absent 1\n{HEAD}2001000 1 does wrote:1:1\n");
    let mut run = begin(&setup(&program, &["1s joined 1 via 2"]));
    run.advance(millis(500), u64::MAX);
    assert_eq!(run.status().up, 2);
    let states = run.frame(run.now()).state;
    assert_eq!(Vec::from_iter(states.iter().map(|state| state & bits::ABSENT != 0)), [true, false, false]);
    run.advance(millis(3_000), u64::MAX);
    assert_eq!((run.status().up, run.status().knows), (3, 1));
    assert_eq!(replayed(&*run), run.digest());
}

#[test]
fn late_lines_apply_at_the_current_time_and_leave_the_past_unchanged() {
    let mut run = begin(&setup(HEAD, &[]));
    run.advance(millis(3_000), u64::MAX);
    run.append(&setup("1001000 1 does wrote:1:4\n", &["1s kill 2"])).expect("lines of a recording");
    assert_eq!((run.status().up, run.status().updates), (3, 0));
    run.advance(millis(3_100), u64::MAX);
    assert_eq!((run.status().up, run.status().updates), (2, 1));
    assert_eq!(run.inspect(NodeId::new(1)).expect("a node").known[0].version, 4);
    assert_eq!(replayed(&*run), run.digest());
}

#[test]
fn a_recording_rejects_commands_and_malformed_lines() {
    let mut run = begin(&setup(HEAD, &[]));
    assert!(
        ["inject 1", "kill 2", "joined 2 via 1", "set loss 10%"].iter().all(|command| run.command(command).is_err())
    );
    for wrong in ["hello", "5 1 dances", "5 0 does", "5 1 sends 2 0 24 1:0", "5 1 does dead:x"] {
        assert!(run.append(&setup(wrong, &[])).is_err(), "{wrong}");
        assert!(registry::BUILTIN.check(&setup(wrong, &[])).is_err(), "{wrong}");
    }
    // These lines name nodes, updates and message kinds that do not exist.
    let strange = "5 1 sends 9 0 24\n6 1 sends 2 7 24\n7 1 does learned:9:1 dead:9\n8 9 does wrote:9:1\n\
                   9 1 sends 2 0 24 9:1\n10 2 hears 1 9 useful learned:9:1\n";
    run.append(&setup(strange, &[])).expect("lines");
    run.advance(millis(1_000), u64::MAX);
    assert_eq!((run.status().sent, run.status().updates), (1.0, 0));
}

#[test]
fn a_node_that_starts_late_is_down_until_then() {
    let mut setup = setup(HEAD, &["1s restart 2"]);
    setup.knobs.insert("absent".into(), "2".into());
    let mut run = begin(&setup);
    assert_eq!(run.status().up, 1);
    run.advance(millis(1_500), u64::MAX);
    assert_eq!(run.status().up, 2);
}

#[test]
fn extra_whitespace_does_not_change_a_recording() {
    let events = "1001000 1 does wrote:1:1 spreads\n1201000 1 sends 2 0 24 1:1\n\
                  1201100 2 hears 1 1201000 useful learned:1:1\n";
    let text = format!("{HEAD}{events}");
    let result = |text: &str| {
        let mut run = begin(&setup(text, &[]));
        run.advance(millis(2_000), u64::MAX);
        (run.status().knows, run.digest())
    };
    let (_, digest) = result(&text);
    for (old, new) in [("\n", " \n"), ("\n", "\t\r\n"), ("\n", "\n  "), (" ", "  "), (" ", "\t")] {
        assert_eq!(result(&text.replace(old, new)), (2, digest), "{new:?}");
    }
}

#[test]
fn a_first_start_counts_as_a_join_and_replays_to_the_same_digest() {
    let mut first = setup(HEAD, &[]);
    first.knobs.insert("absent".into(), "2".into());
    let mut run = begin(&first);
    run.append(&setup("", &["1s joined 2 via 1"])).expect("a join");
    run.advance(millis(1_500), u64::MAX);
    assert_eq!(run.status().up, 2);
    assert_eq!(run.reports().unwrap().questions().questions[0].action, QuestionAction::Join);
    assert_eq!(replayed(&*run), run.digest());
}

/// Returns the chain of events behind the first belief of `node`, as each event's node and kind.
fn why(events: &str, node: u32) -> Vec<String> {
    let mut run = begin(&setup(&format!("since 0\nmessage push push news\n{events}"), &[]));
    run.advance(millis(5_000), u64::MAX);
    let mut why = Why::new(&*run, NodeId::new(node), None).expect("a belief");
    let explanation = std::iter::repeat_with(|| why.advance(&*run, 10_000)).flatten().next().unwrap();
    explanation.events.iter().map(|event| format!("{} {}", event.node, event.kind)).collect()
}

#[test]
fn why_starts_at_the_write_and_not_at_the_message_that_the_replay_waited_for() {
    let events = "1000000 3 sends 1 0 24\n1000100 1 hears 3 1000000 known\n1100000 1 does wrote:1:1\n\
                  1200000 1 sends 3 0 24 1:1\n1200100 3 hears 1 1200000 useful learned:1:1\n";
    assert_eq!(why(events, 1), ["1 write"]);
    assert_eq!(why(events, 3), ["1 write", "1 send", "3 receive", "3 learn"]);
}

#[test]
fn why_names_the_message_that_really_brought_an_update() {
    // Node 2 is 300 ms behind, so its push arrives last, and that handler also replays node 1's.
    let events = "500000 1 does wrote:1:1\n1000000 1 sends 2 0 24 1:1\n1000100 2 hears 1 1000000 useful learned:1:1\n\
                  1000200 2 sends 3 0 24\n1000300 3 hears 2 1000200 heard\n\
                  1100000 1 sends 3 0 24 1:1\n1100100 3 hears 1 1100000 useful learned:1:1\n";
    assert_eq!(why(events, 3), ["1 write", "1 send", "3 receive", "3 learn"]);
}
