//! Tests that have no CPython equivalent: unsupported features, messages between nodes, checkpoints and digests.

mod common;

use common::{World, begin, printed};
use small_python::{Data, Memory, Program};

const TYPED: &str = include_str!("programs/typed.py");

fn digest(memory: &Memory) -> u64 {
    let mut digest = 1_u64;
    memory.fingerprint(&mut |word| digest = digest.rotate_left(7).wrapping_mul(31) ^ word);
    digest
}

#[test]
fn except_cannot_catch_unsupported_features_or_exceeded_limits() {
    for (statement, named) in [
        ("import uuid; uuid.uuid4()", "'uuid.uuid4' is not supported"),
        ("from datetime import datetime as d; d.now()", "'datetime.datetime.now'"),
        ("import threading; threading.Thread()", "'threading.Thread'"),
        ("import threading; l = threading.Lock(); l.acquire(); l.acquire()", "deadlock"),
        ("import logging; logging.basicConfig(filename='a')", "basicConfig(filename=...)"),
        ("import json; json.loads('[18446744073709551616]')", "the number 18446744073709551616"),
        ("import json; json.loads('NaN')", "the number NaN"),
        ("import time; time.sleep(1)", "time.sleep()"),
        ("random.seed(1)", "'random.seed'"),
        ("from math import *; sin(1)", "'sin'"),
        ("2 ** 64", "64 bits"),
        ("int('f' * 32, 16)", "15 hex digits"),
        ("hash('a')", "hash()"),
        ("open('a')", "'open'"),
        ("hasattr('', 'translate')", "'str.translate'"),
        ("'ü'.encode('utf-16')", "'utf-16'"),
        ("f'{1:n}'", "format spec 'n'"),
        ("send(1, [lambda: 0])", "a 'function' object"),
        ("class Meta(type): pass", "inheriting from 'type'"),
        ("class A: __del__ = None", "__del__"),
        ("[][1:2, 4:5]", "a slice inside a tuple"),
        ("[][1, :]", "a slice inside a tuple"),
        ("t'{me}'", "a t-string"),
        ("print(me @ me)", "'@'"),
        ("{}[1:]", "a slice as a dict key"),
        ("f'{1.5:.6_}'", "format spec '.6_'"),
        ("frozendict()", "'frozendict'"),
        ("map(abs, [], strict=True)", "map(strict=...)"),
        ("''.replace('a', 'b', count=1)", "replace(count=...)"),
        ("import copy; copy.replace", "'copy.replace'"),
        ("import json; json.loads('[]', array_hook=tuple)", "array_hook"),
        ("import logging, copy; l = logging.getLogger(); l.addFilter(copy.copy); l.error(1)", "replaces the record"),
        ("async def f(): pass", "'async'"),
        ("def f(): x = yield", "'yield'"),
        ("while True: pass", "step limit"),
        ("max(range(10 ** 18))", "step limit"),
        ("'a' * 10 ** 12", "memory limit"),
        ("f = lambda: f(); f()", "recursion"),
    ] {
        let (lines, fault) = printed(&format!(
            "import contextlib\ntry:\n  with contextlib.suppress(BaseException):\n    {statement}\n\
             except: print('caught')\nfinally: print('finally')"
        ));
        let fault = fault.expect(statement);
        assert!(lines.is_empty() && fault.line == 4 && fault.says.contains(named), "{statement}: {fault}");
    }
}

#[test]
fn objects_arrive_as_instances_of_the_receivers_classes() {
    let source = format!(
        "{TYPED}\nsample = [Message(Kind.PUSH, 1, Counter('a')), Entry(b'\\xff', deque([1], 2)), {{frozenset([1])}}]\n\
         send(2, sample)\ndef check(m): print(m == sample, repr(m) == repr(sample), m[0].kind is Kind.PUSH)"
    );
    let (program, _, sender) = begin(&source).unwrap();
    let mut receiver = World::default();
    let mut memory = program.begin(&mut receiver).unwrap();
    program.call(&mut memory, &mut receiver, "check", &[sender.sent[0].1.clone()]).unwrap();
    assert_eq!(receiver.lines, ["True True True"]);
}

#[test]
fn an_object_in_a_message_counts_as_its_contents() {
    for (object, contents) in [
        ("Message(Kind.PUSH, 5, Counter(x1=2))", "{'kind': 1, 'serial': 5, 'body': {'x1': 2}}"),
        ("{'x1': Entry(3, b'ab')}", "{'x1': (3, 'ab')}"),
        ("[zip(['x1'], range(9)), {'a': 1}.items()]", "[[('x1', 0)], {('a', 1)}]"),
    ] {
        let (.., world) = begin(&format!("{TYPED}\nsend(2, {object})\nsend(2, {contents})")).unwrap();
        let measure = |data: &Data| {
            let mut numbers = Vec::new();
            data.numbers(&mut |key, number| numbers.push((key.to_string(), number)));
            (data.bytes(), data.checksum(), numbers)
        };
        assert_eq!(measure(&world.sent[0].1), measure(&world.sent[1].1), "{object}");
    }
}

#[test]
fn a_checkpoint_replays_across_garbage_collections() {
    let (program, mut memory, mut world) = begin(TYPED).unwrap();
    program.call(&mut memory, &mut world, "on_write", &[Data::Text("x1".into()), Data::Int(4)]).unwrap();
    let play = |memory: &mut Memory| {
        let mut world = World::default();
        for _ in 0..100 {
            program.call(memory, &mut world, "on_tick", &[]).unwrap();
        }
        (world.lines, world.sent, digest(memory))
    };
    play(&mut memory);
    let mut checkpoint = memory.clone();
    let first = play(&mut memory);
    assert_eq!(first, play(&mut checkpoint));
    assert!(first.0[99].starts_with("INFO:root:[67, 67, 66] dict_keys(['x1'])"), "{}", first.0[99]);
    assert!(memory.cells() < 5_000, "garbage was not collected");
    assert_eq!(program.read(&memory, "known").unwrap().to_string(), "{'x1': (4, 7)}");
    let mut known = Vec::new();
    program.numbers(&memory, "known", &mut |key, number| known.push(format!("{key}={number}")));
    assert_eq!(known, ["x1=4"]);
}

#[test]
fn a_program_keeps_the_digest_that_release_b83e716_gave_it() {
    assert_eq!(digest(&begin(include_str!("programs/legacy.py")).unwrap().1), 3012232874591609918);
}

#[test]
fn a_byte_order_mark_and_crlf_change_nothing() {
    assert_eq!(printed("\u{feff}print(repr('''a\r\nb'''))\r\n"), (vec![r"'a\nb'".into()], None));
}

#[test]
fn log_records_show_the_nodes_clock_and_the_failing_line() {
    let source = "import logging, time\nlogging.basicConfig(format='%(asctime)s %(message)s')\n\
                  try: {}[1]\nexcept KeyError: logging.exception(time.strftime('%d %H:%M:%S'))";
    let expected = "1970-01-01 00:00:12,500 01 00:00:12\nTraceback (most recent call last):\n  line 3\nKeyError: 1";
    assert_eq!(printed(source), (vec![expected.into()], None));
}

#[test]
fn a_handler_is_found_however_it_is_assigned() {
    let program = Program::new("@traced\ndef on_write(): pass\nif True:\n  on_message, on_tick = a, b").unwrap();
    assert_eq!(["on_write", "on_tick"].map(|name| program.defines(name)), [Some(2), Some(4)]);
}
