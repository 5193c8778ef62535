//! Stepping through the handler calls of a Python program.

use gossip_workshop::engine::Engine;
use gossip_workshop::grade::stepper::{Call, CallQuery, Direction, Focus, Step, find_call};
use gossip_workshop::grade::{self, Assignment};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

const GOSSIP: &str = "known = {}
def on_write(key, value):
    known[key] = value
def on_message(sender, message):
    for key, value in message.items():
        if value > known.get(key, 0):
            known[key] = value
def on_tick():
    for peer in random_peers(1):
        send(peer, known)
";

fn seconds(seconds: u64) -> Instant {
    Instant::from_micros(seconds * 1_000_000)
}

fn play(program: &str, rest: &str) -> Box<dyn Engine> {
    let setup = scenario::read(&format!("gossip 8; protocol program; nodes 3; seed 1; {rest}")).unwrap();
    let mut run = registry::BUILTIN.begin(&Setup { program: program.into(), ..setup }).unwrap();
    run.seek(seconds(6));
    run
}

fn latest(run: &dyn Engine, node: u32, at: Instant) -> Call {
    find_call(run, &CallQuery::latest(NodeId::new(node), at, Focus::Any)).unwrap().unwrap()
}

fn from(call: &Call, direction: Direction) -> CallQuery {
    let mut query = CallQuery::default();
    (query.node, query.at, query.index, query.direction) = (call.node, call.at, Some(call.index), direction);
    query
}

fn current(call: &Call) -> (u32, &Step) {
    (call.lines[call.step], &call.steps[call.step - call.first_step])
}

/// Returns a node's calls in the first six seconds.
fn all_calls(run: &dyn Engine, node: u32) -> Vec<Call> {
    let mut first = CallQuery::latest(NodeId::new(node), Instant::ZERO, Focus::Any);
    first.index = Some(0);
    let next = |call: &Call| find_call(run, &from(call, Direction::Next)).unwrap();
    std::iter::successors(find_call(run, &first).unwrap(), next).take_while(|call| call.at <= 6e6).collect()
}

#[test]
#[ignore = "slow"]
fn the_calls_add_up_to_the_run_and_leave_it_untouched() {
    for network in ["", "; set latency 0ms"] {
        let run = play(GOSSIP, &format!("at 0s inject 1; at 2s inject 2; at 2s inject 2{network}"));
        let digest = run.digest();
        let calls = [1, 2, 3].map(|node| all_calls(&*run, node));
        let count = |name| calls.iter().flatten().filter(|call| call.handler.as_deref() == name).count();
        assert_eq!([count(None), count(Some("on_write"))], [3, 3]);
        assert_eq!(count(Some("on_message")) as f64, run.status().delivered);
        let sent = calls.iter().flatten().flat_map(|call| &call.steps).flat_map(|step| &step.sent);
        assert_eq!(sent.count() as f64, run.status().sent);
        for calls in &calls {
            let last = calls.last().unwrap();
            assert_eq!(last.steps.last().unwrap().globals, run.inspect(last.node).unwrap().facts);
            let previous = |call| find_call(&*run, &from(call, Direction::Previous)).unwrap();
            assert!(previous(&calls[0]).is_none());
            for pair in calls.windows(2) {
                assert_eq!(previous(&pair[1]).map(|call| (call.at, call.index)), Some((pair[0].at, pair[0].index)));
            }
        }
        assert_eq!((run.digest(), run.now()), (digest, seconds(6)));
    }
}

#[test]
fn a_traced_call_draws_the_same_random_peers_as_the_run() {
    let run = play(GOSSIP, "at 0s inject 1");
    let ticks = all_calls(&*run, 1).into_iter().filter(|call| call.at < 5e6);
    let sent: Vec<_> = ticks.flat_map(|call| call.steps).flat_map(|step| step.sent).collect();
    assert_eq!(sent.len(), 5);
    for node in [2, 3] {
        let expected = sent.iter().filter(|(to, _)| to.number() == node).map(|(_, message)| message.clone());
        let received =
            all_calls(&*run, node).into_iter().filter(|call| call.arguments.first().is_some_and(|id| id == "1"));
        let received: Vec<_> = received.map(|call| call.arguments[1].clone()).collect();
        assert!(received.starts_with(&expected.collect::<Vec<_>>()), "{sent:?} {received:?}");
    }
}

#[test]
#[ignore = "slow"]
fn a_crash_opens_at_its_line() {
    for (from, to, line, error) in [
        ("known = {}", "known = {}\nprint(1 / 0)", 2, "ZeroDivisionError"),
        ("send(peer, known)", "send(peer,\n            known.pop('x'))", 10, "KeyError"),
        ("def on_tick():", "def on_tick(extra):", 0, "TypeError"),
        ("send(peer, known)", "while True: peer += 1", 10, "TimeoutError"),
    ] {
        let run = play(&GOSSIP.replace(from, to), "");
        let call = latest(&*run, 2, run.now());
        assert_eq!((current(&call).0, call.error_step), (line, Some(call.step)), "{to}");
        assert_eq!(call.error, run.inspect(call.node).unwrap().fault);
        assert!(call.error.as_ref().unwrap().contains(error), "{:?}", call.error);
    }
}

#[test]
fn any_step_of_a_long_call_can_be_opened() {
    let run = play(&GOSSIP.replace("def on_tick():", "def on_tick():\n    for i in range(500):\n        pass"), "");
    let mut query = CallQuery::latest(NodeId::new(1), run.now(), Focus::Handler { name: "on_tick".into() });
    query.step = Some(802);
    let call = find_call(&*run, &query).unwrap().unwrap();
    assert_eq!((current(&call).0, &current(&call).1.locals), (10, &vec![("i".into(), "400".into())]));
}

#[test]
fn other_protocols_and_missing_nodes_have_no_calls() {
    let rumor = registry::BUILTIN.begin(&scenario::read("gossip 8; protocol rumor; nodes 3; seed 1").unwrap()).unwrap();
    assert!(find_call(&*rumor, &CallQuery::default()).unwrap_err().message.contains("Python"));
    let query = CallQuery::latest(NodeId::new(9), seconds(1), Focus::Any);
    assert!(find_call(&*play(GOSSIP, ""), &query).unwrap().is_none());
}

/// Grades a program until a test fails. Returns its explanation and the call that it blames.
fn blamed(challenge: &str, program: &str) -> (String, Call) {
    let tests = Assignment::from(grade::find(challenge).unwrap()).tests;
    let mut results = tests.iter().map(|test| test.grade(program, 3, Some(1)).unwrap());
    let result = results.find(|result| result.failure.is_some()).expect("a test fails");
    let failure = result.failure.unwrap();
    let run = registry::BUILTIN.begin(&scenario::read(&failure.scenario).unwrap()).unwrap();
    (failure.says, find_call(&*run, &result.call.unwrap()).unwrap().unwrap())
}

#[test]
fn a_failed_test_opens_at_the_call_that_it_blames() {
    let shrinks = "known[key] = value\n        else:\n            known[key] = 0\ndef on_tick";
    for (challenge, from, to, says, handler, line) in [
        (
            "anti-entropy",
            "    known[key] = value\ndef on_message",
            "    pass\ndef on_message",
            "did not store that",
            "on_write",
            3,
        ),
        ("anti-entropy", "value > known", "value < known", "but did not store it", "on_message", 6),
        ("anti-entropy", "known[key] = value\ndef on_tick", shrinks, "not a version number", "on_message", 9),
        ("anti-entropy", "message.items()", "message.itmes()", "crashed", "on_message", 5),
        ("anti-entropy", "send(peer, known)", "pass", "No node sent", "on_tick", 9),
        ("only-pull", "", "", "without an open request", "on_tick", 10),
    ] {
        let (explanation, call) = blamed(challenge, &GOSSIP.replace(from, to));
        assert!(explanation.contains(says), "{explanation}");
        assert_eq!((call.handler.as_deref(), current(&call).0), (Some(handler), line), "{explanation}");
    }
}

#[test]
fn a_lost_update_opens_at_the_line_that_sent_it() {
    let (explanation, call) = blamed("anti-entropy", grade::find("anti-entropy").unwrap().starter);
    let (to, _) = &current(&call).1.sent[0];
    assert!(explanation.contains(&format!("node {to} is missing")), "{explanation}");
    assert!(explanation.contains(&format!("Node {} sent it", call.node)), "{explanation}");
}
