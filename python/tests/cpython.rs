//! Differential tests against CPython. Random expressions and programs must give the same output, or report an
//! unsupported feature or the memory limit. Tests that need `python3` are ignored by default.

mod common;

use common::printed;
use std::fmt::Write;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// Returns the number of random expressions to test. The number of programs is a third of that. To test more, run
/// `CASES=100000 cargo test -p small-python --test cpython -- --ignored`.
fn cases() -> usize {
    std::env::var("CASES").ok().and_then(|cases| cases.parse().ok()).unwrap_or(3_000)
}

/// A seeded generator of random Python source.
struct Generator(u64);

impl Generator {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        ((self.0 >> 33) as usize) % limit
    }

    fn one<'a>(&mut self, of: &[&'a str]) -> &'a str {
        of[self.below(of.len())]
    }

    fn atom(&mut self) -> String {
        const ATOMS: &[&str] = &[
            "0",
            "1",
            "2",
            "3",
            "-1",
            "7",
            "2.5",
            "0.1",
            "1e20",
            "-0.0",
            "'a'",
            "'ab c'",
            "''",
            "\"it's\"",
            "None",
            "True",
            "False",
            "[1, 2, 3]",
            "[]",
            "(1, 2)",
            "()",
            "{'a': 1, 'b': 2}",
            "{}",
            "{4}",
            "set()",
            "x",
            "y",
            "s",
            "d",
            "l",
            "[[1], [2, 3]]",
            "13",
            "c",
            "c.x",
            "C.kind",
        ];
        self.one(ATOMS).into()
    }

    fn expression(&mut self, depth: usize) -> String {
        if depth == 0 {
            return self.atom();
        }
        let (a, b, c) = (self.expression(depth - 1), self.expression(depth - 1), self.expression(depth - 1));
        match self.below(38) {
            0..=5 => format!("({a} {} {b})", self.one(&["+", "-", "*", "//", "%", "/", "+", "-", "&", "|", "^"])),
            // Use small exponents only, because CPython could take hours for a power of a power.
            6 => format!("({a} {})", self.one(&["** 2", "** 3", "** -1", "** 0.5", "<< 3", ">> 1"])),
            7..=9 => format!("({a} {} {b})", self.one(&["<", ">", "==", "!=", "<=", ">=", "in", "not in"])),
            10 => format!("({a} and {b} or {c})"),
            11 => format!("({a} < {b} <= {c})"),
            12 => format!("(not {a})"),
            13 => format!("({a} if {b} else {c})"),
            14..=16 => {
                let functions = [
                    "len", "sorted", "sum", "min", "max", "str", "int", "bool", "list", "abs", "any", "all", "tuple",
                    "repr", "float", "round", "-", "+",
                ];
                format!("{}({a})", self.one(&functions))
            }
            17 => format!("[{a}, *{b}]"),
            18 => format!("{{{a}: {b}}}"),
            19 | 20 => {
                format!("({a})[{}]", self.one(&["0", "1", "-1", ":2", "1:", "::-1", "0:1", "-2:", "5:1:-2", "'a'"]))
            }
            21 => format!("d.get({a}, {b})"),
            22 => format!("[k for k in {a} if {b}]"),
            23 => format!("({a}, 1)"),
            24 => format!("({a} {} {})", self.one(&["is", "is not"]), self.one(&["None", "True"])),
            25 => format!(
                "f\"{{{}}}:{{{}{}}}\"",
                a.replace('"', "'").replace("it's", "its"),
                self.one(&["x", "y", "s"]),
                self.one(&["", "!r", ":>6", ":d", ":.2f"])
            ),
            26 => format!(
                "({a}).{}",
                self.one(&[
                    "upper()",
                    "split()",
                    "copy()",
                    "count(1)",
                    "index(2)",
                    "strip('a')",
                    "replace('a', 'bc')",
                    "get('a')",
                    "pop()",
                    "isdisjoint({1})"
                ])
            ),
            27 => format!("round({a}, {})", self.one(&["0", "1", "2"])),
            28 => format!("{}({a}, key=lambda v: {b})", self.one(&["sorted", "max", "min"])),
            29 => format!("dict(zip({a}, {b}))"),
            30 => format!("len(d.{}() {} {{{a}}})", self.one(&["keys", "items"]), self.one(&["-", "&", "|", "^"])),
            31 => format!("({} := {a})", self.one(&["x", "y"])),
            32 => format!("{}(d, key=d.get)", self.one(&["sorted", "max", "min"])),
            33 => format!("g({a}, *{b}, **{{'q': {c}}})"),
            34 => format!("C({a}).{}", self.one(&["x", "kind", "own", "plus(1)", "plus(l)", "y"])),
            35 => format!("c.plus({a})"),
            36 => format!("next(iter({a}), {b})"),
            _ => format!("m[{a}]"),
        }
    }

    /// Generates a few statements that change the variables.
    fn block(&mut self, depth: usize, indent: &str) -> String {
        let mut text = String::new();
        for _ in 0..=self.below(3) {
            let (a, b) = (self.expression(1), self.expression(1));
            let inner = |generator: &mut Self| generator.block(depth.saturating_sub(1), &format!("{indent}    "));
            let _ = match self.below(if depth == 0 { 13 } else { 19 }) {
                0 => writeln!(text, "{indent}x = {a}"),
                1 => writeln!(text, "{indent}y {} {a}", self.one(&["+=", "-=", "*=", "="])),
                2 => writeln!(text, "{indent}d[{a}] = {b}"),
                3 => writeln!(text, "{indent}l.append({a})"),
                4 => writeln!(text, "{indent}x, y = {a}, {b}"),
                5 => writeln!(text, "{indent}d.update({a})"),
                6 => writeln!(text, "{indent}if l: x = l.pop()"),
                7 => writeln!(text, "{indent}c.{} {} {a}", self.one(&["x", "y"]), self.one(&["=", "+="])),
                8 => writeln!(text, "{indent}l[{}] = {a}", self.one(&["1:2", ":", "-1:", "2:1", "0"])),
                9 => writeln!(text, "{indent}x, *y = {a}"),
                10 => writeln!(text, "{indent}del l[{}]", self.one(&[":1", "1:", "-1", "::2"])),
                11 => writeln!(text, "{indent}m[{a}] += 1"),
                12 => writeln!(text, "{indent}C.kind = {a}"),
                13 => writeln!(text, "{indent}if {a}:\n{}{indent}elif {b}:\n{}", inner(self), inner(self)),
                14 => writeln!(text, "{indent}for k in {a}:\n{}", inner(self)),
                15 => writeln!(
                    text,
                    "{indent}for k, v in list(d.items()):\n{}{indent}    if {b}: {}",
                    inner(self),
                    self.one(&["break", "continue"])
                ),
                16 => writeln!(
                    text,
                    "{indent}try:\n{}{indent}except {}:\n{}",
                    inner(self),
                    self.one(&["TypeError", "KeyError", "Exception", "(ValueError, IndexError)"]),
                    inner(self)
                ),
                17 => writeln!(
                    text,
                    "{indent}def f(p, q={b}):\n{indent}    if p: return {a}\n{indent}    return q\n{indent}x = f({a})"
                ),
                _ => writeln!(text, "{indent}n = 0\n{indent}while n < 3:\n{indent}    n += 1\n{}", inner(self)),
            };
        }
        text
    }
}

const VARIABLES: &str = "from collections import defaultdict
x = 5
y = 2.0
s = 'hello'
d = {'a': 1, 2: 'z'}
l = [3, 1, 2]
m = defaultdict(int)
def g(p, *rest, q=0, **more): return (p, rest, q, more)
class C:
    kind = 'c'
    def __init__(self, x): self.x = self.own = x
    def plus(self, more): return self.x + more
    def __repr__(self): return 'C'
c = C(4)
";

/// Runs `program` in CPython and returns its output, or `None` if `python3` is not installed.
fn run_cpython(program: &str) -> Option<Vec<String>> {
    let mut python = Command::new("python3")
        .args(["-W", "ignore", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .ok()?;
    python.stdin.take()?.write_all(program.as_bytes()).ok()?;
    let output = python.wait_with_output().ok()?;
    assert!(output.status.success(), "Python refuses a program as a whole");
    Some(String::from_utf8_lossy(&output.stdout).lines().map(String::from).collect())
}

/// Asserts that each program prints the same here as in CPython. Any two errors count as equal.
fn compare(programs: &[String]) {
    let mut whole = String::new();
    // macOS rejects so small a memory limit, and Windows has no `resource` module.
    if cfg!(target_os = "linux") {
        whole.push_str("import resource\nresource.setrlimit(resource.RLIMIT_AS, (1 << 30, 1 << 30))\n");
    }
    for (number, program) in programs.iter().enumerate() {
        let _ = writeln!(
            whole,
            "try:\n    exec({program:?}, {{}})\nexcept Exception as e:\n    print('ERR')\nprint('--{number}')"
        );
    }
    let lines = run_cpython(&whole).expect("python3 runs");
    let (mut wrong, mut refusals) = (Vec::new(), 0);
    for (theirs, program) in lines.split(|line| line.starts_with("--")).zip(programs) {
        let (mut ours, fault) = printed(program);
        let refused = fault.as_ref().is_some_and(|fault| matches!(fault.name, "UnsupportedFeature" | "MemoryError"));
        refusals += usize::from(refused);
        ours.extend(fault.map(|_| "ERR".to_string()));
        if ours != theirs && !refused {
            wrong.push(format!("{program}\n  Python {theirs:?}\n  we     {ours:?}"));
        }
    }
    assert!(refusals * 20 < programs.len(), "{refusals} of {} are refused", programs.len());
    assert!(
        wrong.is_empty(),
        "{} of {} differ\n{}",
        wrong.len(),
        programs.len(),
        wrong[..wrong.len().min(12)].join("\n")
    );
}

#[test]
#[ignore = "needs python3"]
fn random_expressions_match_cpython() {
    let mut generator = Generator(1);
    let mut programs = Vec::new();
    for _ in 0..cases() {
        let depth = 1 + generator.below(3);
        programs.push(format!("{VARIABLES}print(repr({}))\n", generator.expression(depth)));
    }
    compare(&programs);
}

#[test]
#[ignore = "needs python3"]
fn random_programs_match_cpython() {
    let mut generator = Generator(2);
    let mut programs = Vec::new();
    for _ in 0..cases() / 3 {
        let program = generator.block(2, "");
        programs.push(format!("{VARIABLES}{program}print(repr(x), repr(y), repr(d), repr(l), dict(m), c.x)\n"));
    }
    compare(&programs);
}

#[test]
#[ignore = "needs python3"]
fn operations_on_library_types_match_cpython() {
    const PRELUDE: &str = "import copy, enum, json
from collections import Counter, deque, namedtuple
P = namedtuple('P', 'x y')
class I(enum.IntEnum): A = 1
class S(str, enum.Enum): A = 'a'
class D(dict): pass
class L(list): pass
";
    const VALUES: &str = "0; 2; None; 'a'; b'a'; []; [1, 2]; (1, 2); {'a': 1}; {1}; frozenset([1]); range(3); \
        deque([1, 2]); deque([1], 1); Counter('aab'); Counter(a=3); {'a': 1}.keys(); {'a': 1}.items(); P(1, 2); I.A; \
        S.A; D(a=2); L([1])";
    const OPERATIONS: &str = "r = a + b; r = a - b; r = a * b; r = a | b; r = a & b; r = a ^ b; r += b; r -= b; \
        r |= b; r &= b; r ^= b; r = a == b; r = a <= b; r = a in b; r = a[b]; r = a[b:]; a[b] = 1; r = {a: 1}.get(b); \
        a.update(b); a.extend(b); r = json.dumps([a, b]); r = copy.deepcopy([a, b]); r = list(zip(a, reversed(b))); \
        r = isinstance(a, type(b)); r = Counter(a) | Counter(b); r = max(a, b)";
    const SHOW: &str = "for x in r, a: print(type(x).__name__, sorted(map(repr, x)) if hasattr(x, 'union') else [x])";
    let [values, operations] = [VALUES, OPERATIONS].map(|list| list.split("; ").collect::<Vec<_>>());
    let mut generator = Generator(3);
    let mut programs = Vec::new();
    for _ in 0..cases() / 2 {
        let (a, b) = (generator.one(&values), generator.one(&values));
        let operation = generator.one(&operations);
        programs.push(format!("{PRELUDE}r = a = {a}\nb = {b}\n{operation}\n{SHOW}\n"));
    }
    compare(&programs);
}

/// A name that CPython has must not raise `AttributeError` or `NameError` here, because `except` could swallow that.
#[test]
#[ignore = "needs python3"]
fn every_public_name_works_or_is_refused() {
    const IMPORTS: &str = "import collections as c, hashlib, logging, sys, threading as t";
    const VALUES: &str = "1; 1.0; ''; b''; (); []; {}; set(); frozenset(); range(1); {}.keys(); (x for x in ''); \
        KeyError(); c.Counter(); c.deque(); c.defaultdict(); c.OrderedDict(); c.namedtuple('P', 'x')(1); sys.stderr; \
        hashlib.md5(); logging.getLogger(); logging.StreamHandler(); logging.Formatter(); t.Lock(); t.Event(); sys";
    let script = format!(
        "{IMPORTS}\nfor v in {VALUES:?}.split('; '): [print(f'({{v}}).{{n}}') for n in dir(eval(v)) if n[0] != '_']\n\
         [print(n) for n in dir(__builtins__) if n[0] != '_']"
    );
    let mut names = run_cpython(&script).expect("python3 runs");
    assert!(names.len() > 500);
    names.retain(|name| {
        printed(&format!("{IMPORTS}\n{name}")).1.is_some_and(|fault| fault.name != "UnsupportedFeature")
    });
    assert_eq!(names, [""; 0]);
}

/// Expands `? expression` and `! statement`, which print the value or the exception.
fn expand(line: &str) -> String {
    let (indent, rest) = line.split_at(line.len() - line.trim_start().len());
    let statement = match rest.split_once(' ') {
        Some(("?", expression)) => format!("print(repr(({expression})))"),
        Some(("!", statement)) => statement.into(),
        _ => return format!("{line}\n"),
    };
    format!(
        "{indent}try:\n{indent}    {statement}\n{indent}except Exception as error: print(type(error).__name__, error)\n"
    )
}

/// Returns the path of each `.out` file in `cases/`, and the program that prints it.
fn recorded_cases() -> impl Iterator<Item = (PathBuf, String)> {
    let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cases")).unwrap();
    let paths = folder.map(|entry| entry.unwrap().path()).filter(|path| path.extension() == Some("txt".as_ref()));
    paths.map(|path| (path.with_extension("out"), std::fs::read_to_string(path).unwrap().lines().map(expand).collect()))
}

fn assert_recorded(path: &Path, lines: &[String]) {
    let (recorded, output) = (std::fs::read_to_string(path).unwrap(), lines.join("\n"));
    output.lines().zip(recorded.lines()).for_each(|(line, expected)| assert_eq!(line, expected, "{path:?}"));
    assert_eq!(output.lines().count(), recorded.lines().count(), "{path:?}");
}

#[test]
fn cases_print_their_recorded_output() {
    for (path, program) in recorded_cases() {
        let (lines, fault) = printed(&program);
        assert_eq!(fault, None, "{path:?}");
        assert_recorded(&path, &lines);
    }
}

/// The recorded output includes error messages. `REWRITE=1` records it again.
#[test]
#[ignore = "needs python3"]
fn the_recorded_output_is_what_cpython_prints() {
    let version = run_cpython("import sys; print(*sys.version_info[:2], sep='.')").expect("python3 runs");
    assert_eq!(version, ["3.15"], "python3 is not the reference version");
    for (path, program) in recorded_cases() {
        let lines = run_cpython(&format!("import sys; sys.stderr = sys.stdout; {program}")).expect("python3 runs");
        if std::env::var("REWRITE").is_ok() {
            std::fs::write(&path, lines.join("\n") + "\n").unwrap();
        }
        assert_recorded(&path, &lines);
    }
}
