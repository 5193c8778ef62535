//! Runs a student's Python program as a protocol.

use gossip_workshop::engine::Engine;
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry;
use gossip_workshop::settings::Setup;
use gossip_workshop::time::Instant;

fn begin(program: &str, nodes: u32, commands: &[&str]) -> Box<dyn Engine> {
    let setup = Setup {
        protocol: "program".into(),
        nodes: nodes.to_string(),
        seed: "1".into(),
        commands: commands.iter().map(ToString::to_string).collect(),
        program: program.into(),
        ..Setup::default()
    };
    registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{problems:?}"))
}

fn after(seconds: u64, program: &str, nodes: u32, commands: &[&str]) -> Box<dyn Engine> {
    let mut run = begin(program, nodes, commands);
    run.advance(Instant::from_micros(seconds * 1_000_000), u64::MAX);
    run
}

const REST: &str =
    "def on_write(key, value):\n    known[key] = value\ndef on_message(sender, message):\n    known.update(message)\n";

#[test]
fn the_starter_spreads_updates_and_a_restart_clears_its_state() {
    let run = after(5, "", 20, &["1s inject 3", "2s inject 1 pizza"]);
    assert!(run.status().knows > 15, "{:?}", run.status());
    let view = run.inspect(NodeId::new(3)).unwrap();
    assert!(view.known.iter().any(|known| known.origin.number() == 3 && known.version == 1), "{view:?}");
    assert!(view.facts.contains(&("known".into(), "{'x3': 1, 'lunch': 1}".into())), "{:?}", view.facts);
    let run = after(9, "", 20, &["1s inject 3", "5s kill 4", "6s restart 4"]);
    assert!(run.inspect(NodeId::new(4)).unwrap().known.is_empty());
}

#[test]
fn a_mistake_crashes_the_node_and_says_where() {
    let run = after(3, &format!("known = {{}}\ndef on_tick():\n    send(9, knwon)\n{REST}"), 2, &[]);
    assert_eq!(run.status().up, 0);
    let fault = run.inspect(NodeId::new(1)).unwrap().fault;
    assert!(fault.as_ref().is_some_and(|fault| fault.starts_with("line 3: NameError: ")), "{fault:?}");
    assert!(run.log(0, 10).iter().any(|line| line.text.contains("knwon")), "{:?}", run.log(0, 10));
}

#[test]
fn a_name_from_the_openings_rule_gets_a_hint() {
    for (name, hint) in [("reconcile", "send(peer, known)"), ("from_repair", "pseudocode"), ("spreading", "pseudocode")]
    {
        let run = after(3, &format!("known = {{}}\ndef on_tick():\n    print({name})\n{REST}"), 2, &[]);
        let fault = run.inspect(NodeId::new(1)).unwrap().fault.unwrap();
        assert!(fault.contains(&format!("NameError: name '{name}' is not defined. ")), "{fault}");
        assert!(fault.contains(hint), "{fault}");
    }
}

#[test]
fn a_handler_with_too_few_parameters_is_reported_with_its_line() {
    let run = after(
        3,
        "known = {}\ndef on_write(key, value): send(2, key)\ndef on_message(message): pass",
        2,
        &["1s inject 1"],
    );
    let fault = run.inspect(NodeId::new(2)).unwrap().fault.unwrap_or_default();
    assert!(fault.starts_with("line 3: TypeError: on_message() takes 1 "), "{fault}");
}

#[test]
fn an_invalid_program_is_refused_before_the_run_starts() {
    let refusal = |program: &str| {
        let setup = Setup {
            protocol: "program".into(),
            nodes: "4".into(),
            seed: "1".into(),
            program: program.into(),
            ..Setup::default()
        };
        registry::BUILTIN.check(&setup).unwrap_err().problems[0].message.clone()
    };
    assert!(refusal("def on_write(key value): pass").starts_with("line 1: SyntaxError: "));
    assert!(refusal("def on_write(key, value): pass").contains("def on_message(sender, message):"));
    let slip =
        |line: u32, wanted: &str, name: &str| format!("line {line}: the workshop calls {wanted}(), not {name}().");
    assert_eq!(refusal("def on_mesage(sender, message): pass"), slip(1, "on_message", "on_mesage"));
    assert_eq!(refusal(&format!("{REST}def On_Tick(): pass")), slip(5, "on_tick", "On_Tick"));
}

/// The metrics stay consistent whatever a program does with `known`.
#[test]
#[ignore = "slow"]
fn unusual_programs_do_not_corrupt_the_metrics() {
    let ignores = after(
        20,
        "def on_write(key, value): pass\ndef on_message(a, b): pass\ndef on_tick(): pass",
        3,
        &["1s inject 1", "2s inject 1"],
    );
    assert_eq!((ignores.status().knows, ignores.status().updates), (0, 2));
    let odd = "
known = {'x2': 7, 'x03': 1, 'x999': 4, 'x': 1, 3: 4, 'lunch': (2, 'a')}
def on_write(key, value):
    known[key] = value
def on_message(sender, message):
    global known
    known = dict(message)
def on_tick():
    for peer in random_peers(2):
        send(peer, {f'x{randint(1, 9)}': randint(0, 5)})
    if random() < 0.3:
        known.clear()
";
    let commands = ["1s inject all", "5s kill random", "8s inject all", "9s restart all", "15s inject 1 tea"];
    let run = after(60, odd, 9, &commands);
    let (status, frame) = (run.status(), run.frame(Instant::ZERO));
    assert!(status.knows <= 9 && status.up == 9 && frame.state.len() == 9);
}

#[test]
fn random_peer_picks_one_neighbor_unless_the_program_defines_it() {
    let run = |rest: &str, nodes| after(30, &format!("known = {{}}\n{REST}{rest}"), nodes, &["1s inject 1"]);
    let tick = "def on_tick():\n    send(random_peer(), known)\n";
    let (builtin, listed) = (run(tick, 8), run(&tick.replace("random_peer()", "random_peers(1)[0]"), 8));
    assert_eq!(builtin.status().knows, 8);
    assert_eq!(format!("{:?}", builtin.status()), format!("{:?}", listed.status()));
    let own = run(&format!("{tick}def random_peer():\n    return 2 if me == 1 else 1\n"), 8);
    assert_eq!(own.status().knows, 2);
    let fault = run(tick, 1).inspect(NodeId::new(1)).unwrap().fault.unwrap();
    assert!(fault.to_string().contains("line 7: IndexError: random_peer() has no neighbor"), "{fault}");
}

#[test]
fn a_version_that_a_program_makes_up_is_named_by_its_key() {
    let program = "known = {}\ndef on_write(key, value):\n    known[key] = value + 6\n    send(2, known)\n\
                   def on_message(sender, message):\n    known.update(message)\n";
    let log = after(2, program, 2, &["1s inject 1 pizza"]).log(0, usize::MAX);
    assert!(log.iter().any(|line| line.text.contains("lunch = 7")), "{log:?}");
}
