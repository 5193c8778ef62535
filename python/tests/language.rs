//! Tests typical beginners' programs and their error messages.

mod common;

use common::{begin, printed};
use small_python::{Data, Program, STEPS};

fn text(text: &str) -> Data {
    Data::Text(text.into())
}

/// Asserts that `program` prints the `expected` lines and ends without a fault.
#[track_caller]
fn prints(program: &str, expected: &[&str]) {
    let (lines, fault) = printed(program);
    assert_eq!(
        (lines, fault.map(|fault| fault.to_string())),
        (expected.iter().map(ToString::to_string).collect(), None)
    );
}

/// Returns the message of the fault that ends `program`.
#[track_caller]
fn says(program: &str) -> String {
    printed(program).1.expect("a mistake").to_string()
}

#[test]
fn the_starter_and_the_solution_forward_updates() {
    for (source, tells_all) in
        [(include_str!("programs/starter.py"), false), (include_str!("programs/solved.py"), true)]
    {
        let (program, mut memory, mut world) = begin(source).unwrap();
        program.call(&mut memory, &mut world, "on_write", &[text("x1"), Data::Int(1)]).unwrap();
        assert_eq!(world.sent.len(), 3);
        let news = Data::Dict([(text("x1"), Data::Int(1)), (text("x2"), Data::Int(5))].into());
        program.call(&mut memory, &mut world, "on_message", &[Data::Int(2), news.clone()]).unwrap();
        assert_eq!(world.sent.len(), 6);
        assert_eq!(world.sent[5].1, Data::Dict([(text("x2"), Data::Int(5))].into()));
        program.call(&mut memory, &mut world, "on_message", &[Data::Int(3), news.clone()]).unwrap();
        assert_eq!(world.sent.len(), 6, "what was known is not passed on");
        program.call(&mut memory, &mut world, "on_tick", &[]).unwrap();
        assert_eq!(world.sent.get(6).map(|(_, message)| message == &news), tells_all.then_some(true));
        let mut known = Vec::new();
        program.numbers(&memory, "known", &mut |key, number| known.push((key.to_string(), number)));
        assert_eq!(known, [("x1".to_string(), 1), ("x2".to_string(), 5)]);
    }
}

#[test]
fn closures_and_scopes_work_as_in_cpython() {
    prints(
        "def counter():\n    count = 0\n    def more(by=1):\n        nonlocal count\n        count += by\n        return count\n    return more\na = counter()\nb = counter()\na(); a(5); b()\nprint(a(), b())\n",
        &["7 2"],
    );
    prints("fs = [lambda: i for i in range(3)]\nprint([f() for f in fs])\n", &["[2, 2, 2]"]);
    prints("def f(x, seen=[]):\n    seen.append(x)\n    return seen\nf(1)\nprint(f(2))\n", &["[1, 2]"]);
    prints("def down(n):\n    return 0 if n == 0 else 1 + down(n - 1)\nprint(down(40))\n", &["40"]);
    prints("def later(): ...\nprint(later())\n", &["None"]);
    prints("x = 5\nprint([x for x in range(3)], x)\n", &["[0, 1, 2] 5"]);
    prints(
        "def a():\n    def fact(n):\n        return 1 if n < 2 else n * fact(n - 1)\n    return fact(5)\nprint(a())\n",
        &["120"],
    );
}

#[test]
fn changing_a_dict_during_iteration_raises_an_error() {
    let program = "known = {'a': 1, 'b': 2}\nfor key in known:\n    del known[key]\n";
    assert!(says(program).starts_with("line 2: RuntimeError: dictionary changed size"), "{}", says(program));
}

#[test]
fn common_mistakes_get_helpful_error_messages() {
    let told = [
        ("known = {}\nknwon.update({})", "line 2: NameError: name 'knwon' is not defined. Did you mean: 'known'?"),
        ("json.dumps(1)", "line 1: NameError: name 'json' is not defined. Did you forget to import 'json'?"),
        ("news = 1\nif news\n    pass", "line 2: SyntaxError: expected ':' after the condition of 'if'"),
        ("if news = 1:\n    pass", "line 1: SyntaxError: invalid syntax. Maybe you meant '==' instead of '='?"),
        (
            "count = 0\ndef on_tick():\n    count += 1\non_tick()",
            "line 3: UnboundLocalError: cannot access local variable 'count' where it is not associated with a value. \
             To assign to the global variable, add 'global count' to this function",
        ),
        ("while True:\n    pass", "line 1: TimeoutError: step limit exceeded. Is there an infinite loop?"),
        (
            "def f(): f()\nf()",
            "line 1: RecursionError: maximum recursion depth exceeded. The limit here is about 60 calls",
        ),
        ("def f(a b): pass", "line 1: SyntaxError: invalid syntax. Perhaps you forgot a comma before 'b'?"),
        ("send(peer news)", "line 1: SyntaxError: invalid syntax. Perhaps you forgot a comma before 'news'?"),
        ("print 'x'", "line 1: SyntaxError: Missing parentheses in call to 'print'. Did you mean print(...)?"),
        ("def f(x):\nreturn x", "line 1: IndentationError: expected an indented block after function definition"),
        ("if 1:\n    x = 1\n\ty = 2", "line 3: TabError: inconsistent use of tabs and spaces in indentation"),
        ("if 1:\n\tx = 1\n        y = 2", "line 3: TabError: inconsistent use of tabs and spaces in indentation"),
        (
            "if 1:\n\tif 1:\n\t\tx = 1\n        y = 2",
            "line 4: TabError: inconsistent use of tabs and spaces in indentation",
        ),
        (
            "if 1:\n\tx = 1\n    y = 2",
            "line 3: IndentationError: unindent does not match any outer indentation level. \
             This block is indented with both tabs and spaces",
        ),
        ("if 1:\n\tx = 1\nif 1:\n    if 1:\n    \tx = 1 / 0", "line 5: ZeroDivisionError: division by zero"),
        ("x = [1, 2\ny = 3", "line 1: SyntaxError: '[' was never closed"),
        ("x = f'{me'\ny = '}'", "line 1: SyntaxError: f-string: expecting '}'"),
        ("x = f'{\nme\n}'\n1 / 0", "line 4: ZeroDivisionError: division by zero"),
        (
            "try: pass\nexcept KeyError, OSError as error: pass",
            "line 2: SyntaxError: multiple exception types must be parenthesized when using 'as'",
        ),
        ("x = 'abc", "line 1: SyntaxError: unterminated string literal"),
        ("[].apend(1)", "line 1: AttributeError: 'list' object has no attribute 'apend'. Did you mean: 'append'?"),
        ("if 0: pass\nelif {}['a']: pass", "line 2: KeyError: 'a'"),
        ("print('a' + 1)", "line 1: TypeError: can only concatenate str (not \"int\") to str"),
        (
            "class Node:\n    def tell():\n        pass\nNode().tell()",
            "line 4: TypeError: Node.tell() takes 0 positional arguments but 1 was given. \
             Did you forget 'self' in the method's definition?",
        ),
        ("{'kind': 1}.kind", "line 1: AttributeError: 'dict' object has no attribute 'kind'. Did you mean: ['kind']?"),
        ("x = 1\nx++", "line 2: SyntaxError: invalid syntax. Use '+= 1' instead of '++'"),
        ("x = [0] * 10000000", "line 1: MemoryError: memory limit exceeded: a node can hold one million values"),
        ("print(“x”)", "line 1: SyntaxError: invalid character '“' (U+201C). Use straight quotes: \" or '"),
        ("class Stale(ValueError): pass\nraise Stale('x1')", "line 2: ValueError: Stale: x1"),
        ("import hashlib\n\nhashlib.md5('a')", "line 3: TypeError: Strings must be encoded before hashing"),
        (
            "match 1:\n    case PUSH: pass\n    case PULL: pass",
            "line 2: SyntaxError: name capture 'PUSH' makes remaining patterns unreachable",
        ),
    ];
    for (program, expected) in told {
        assert_eq!(says(program), expected);
    }
}

/// A typical handler uses under 1% of the step limit, and fewer steps for updates that it already has.
#[test]
fn steps_are_counted() {
    let (program, mut memory, mut world) = begin(include_str!("programs/starter.py")).unwrap();
    let message = Data::Dict((0..20).map(|key| (text(&format!("x{key}")), Data::Int(1))).collect());
    let mut steps = || program.call(&mut memory, &mut world, "on_message", &[Data::Int(2), message.clone()]).unwrap();
    let (new, known) = (steps(), steps());
    assert!(known < new && new < STEPS / 100, "{new} and {known}");
}

#[test]
fn garbage_is_collected_and_live_values_survive() {
    let source =
        "kept = {'a': [1, 2], 'b': {3}}\nboth = (kept, 1)\ndef on_tick():\n    waste = [[] for i in range(1000)]\n";
    let (program, mut memory, mut world) = begin(source).unwrap();
    let before = memory.bytes();
    for _ in 0..200 {
        program.call(&mut memory, &mut world, "on_tick", &[]).unwrap();
    }
    assert!(memory.bytes() < 100 * before.max(1_000), "{}", memory.bytes());
    let inside = Data::Dict(
        [(text("a"), Data::List([Data::Int(1), Data::Int(2)].into())), (text("b"), Data::Set([Data::Int(3)].into()))]
            .into(),
    );
    assert_eq!(program.read(&memory, "both"), Some(Data::Tuple([inside, Data::Int(1)].into())));
}

/// Deeply nested or recursive programs must not overflow a stack half as large as a browser's.
#[test]
// Unoptimized stack frames are too large.
#[ignore = "slow"]
fn the_deepest_program_runs_on_a_small_stack() {
    let brackets = |count: usize| format!("x = {}{}", "[".repeat(count), "]".repeat(count));
    let programs = [
        "def f(n):\n    return [f(n + 1) for x in [1] if f(n + 1)]\nf(0)".to_string(),
        "def f(n):\n    if n:\n        for x in [1]:\n            while True:\n                try:\n                    return sorted([1, 2], key=lambda a: f(n + 1))\n                except KeyError:\n                    pass\nf(1)".to_string(),
        "x = []\nfor i in range(1000):\n    x = [x]\nprint(x)\nprint(x == x[0])\nsend(1, x)".to_string(),
        "x = ()\nfor i in range(1000):\n    x = (x,)".to_string(),
        "x = [1]\nfor i in range(60):\n    x = [x, x]\nprint(x)".to_string(),
        "x = (1,)\nfor i in range(60):\n    x = (x, x)".to_string(),
        "x = []\nx.append(x)\ny = [x]\nprint(x == y, x < y)".to_string(),
        "def f():\n    return f\nfor i in range(5000):\n    f = lambda g=f: g".to_string(),
        "x = [1]\nfor i in range(1000):\n    x = map(abs, x)\nlist(x)".into(),
        "x = [1]\nfor i in range(1000):\n    x = (y for y in x)\nnext(x)".into(),
        "def f():\n    yield from f()\nlist(f())".into(),
        "class A: pass\nA.__call__ = A()\nA()()".into(),
        "class A: pass\nA.__init__ = A\nA()".into(),
        "class A:\n    def __getattr__(self, name): return self.x\nA().x".into(),
        "class A:\n    def __hash__(self): return {(self,)}\n    def __eq__(self, o): pass\n{A()}".into(),
        "def f():\n    class A(f()): pass\nf()".into(),
        "import json\ndef f():\n    json.loads('[' * 120 + ']' * 120)\n    f()\nf()".into(),
        "import json\njson.dumps({1}, default=lambda x: {2})".into(),
        "import copy\nx = []\nfor i in range(1000):\n    x = {1: x}\ncopy.deepcopy(x)".into(),
        brackets(39),
        brackets(20_000),
        format!("x = {}1", "-".repeat(20_000)),
        format!("x = {}1", "not ".repeat(20_000)),
        format!("x = 1{}", " + 1".repeat(20_000)),
        format!("x = 1{}", " ** 1".repeat(10_000)),
        format!("x = 0{}", " if x else 1".repeat(8_000)),
        format!("x = {}1", "lambda: ".repeat(5_000)),
        format!("x = []\nx{}", "[0]".repeat(20_000)),
        "class A:\n    def __repr__(self): return f'{[self]}'\nprint(A())".into(),
        "class A:\n    def __init__(self): self.x = [A() for x in [1] if 1]\nA()".into(),
        "from collections import defaultdict\nd = defaultdict(lambda: d[len(d) + 1.5])\nd[0]".into(),
        "def f(*a, **b): return max([1, 2], key=lambda x: f(*a, **b))\nf(1)".into(),
        "x = []\nfor i in range(1000):\n    x = x.append\n    x = [x]".into(),
        (0..400).map(|depth| format!("{}if 1:\n", " ".repeat(depth))).collect(),
        format!("x = {}", "f'{".repeat(1_000)),
    ];
    let all = move || programs.iter().for_each(|program| drop(printed(program)));
    std::thread::Builder::new().stack_size(1 << 19).spawn(all).unwrap().join().unwrap();
}

#[test]
fn defines_finds_only_top_level_functions() {
    let program = Program::new("\ndef on_tick():\n    def on_write(): pass\n").unwrap();
    assert_eq!((program.defines("on_tick"), program.defines("on_write")), (Some(2), None));
}

#[test]
fn the_root_logger_and_the_error_function_work_as_in_cpython() {
    let logging = include_str!("programs/private-name-hint.py");
    prints(&format!("{logging}print(logging.root is logging.getLogger(), logging.root.level)"), &["True 20"]);
    prints(&format!("{}on_tick()", include_str!("programs/normal-distribution.py")), &["0.1587"]);
    prints("from math import *\nprint(round(erf(1), 9), erfc(-inf), erfc(40))", &["0.842700793 2.0 0.0"]);
}

#[test]
fn hints_suggest_only_what_a_program_can_use() {
    for name in ["logging._root", "logging.LEVELS", "logging.Formatter().braces", "logging.root.removeFiltr"] {
        let message = says(&format!("import logging\n{name}"));
        assert!(!message.contains("Did you mean"), "{message}");
    }
    for (program, hint) in [
        ("class Node:\n    _peers = []\nNode().peers", "Did you mean: '_peers'?"),
        ("from logging import root\nroot.level", "logging.getLogger()"),
        ("import statistics\nstatistics.stdev([1, 2])", "math.sqrt"),
        ("from statistics import NormalDist\nNormalDist()", "math.erfc"),
        ("math.fsum([1])", "sum()"),
    ] {
        assert!(says(program).contains(hint), "{}", says(program));
    }
}

#[test]
fn advice_is_about_the_unsupported_function_and_not_its_module() {
    for program in ["from statistics import median\nmedian([])", "import statistics\nstatistics.median([])"] {
        let message = says(program);
        assert!(message.contains("'statistics.median' is not supported. Sort the values"), "{message}");
        let formula = message.split_once(" use ").unwrap().1;
        prints(&format!("for xs in [1.0, 1.1, 9.0], [1, 2, 4, 9]: print({formula})"), &["1.1", "3.0"]);
    }
    for name in ["statistics.mode", "threading.local", "numpy.zeros"] {
        let message = says(&format!("import numpy, statistics, threading\n{name}()"));
        assert_eq!(message, format!("line 2: UnsupportedFeature: '{name}' is not supported"));
    }
}
