//! What a program pays for the library, in steps.

mod common;

use common::{begin, printed};

/// Returns the steps that `statement` takes after the top level `setup`.
fn steps(setup: &str, statement: &str) -> u64 {
    let (program, mut memory, mut world) = begin(&format!("{setup}\ndef measured(): {statement}")).unwrap();
    program.call(&mut memory, &mut world, "measured", &[]).unwrap()
}

#[test]
fn a_dataclass_costs_no_more_than_the_same_class_written_by_hand() {
    for count in [1, 3, 12] {
        let each = |pattern: &str| (0..count).map(|at| pattern.replace('#', &format!("f{at}"))).collect::<String>();
        let generated = format!("from dataclasses import dataclass\n@dataclass\nclass C:\n{}", each("  #: int\n"));
        let by_hand = format!(
            "class C:\n  def __init__(self, {}):\n{}  def __eq__(self, other):\n    \
             return isinstance(other, C) and ({}) == ({})\n",
            each("#, "),
            each("    self.# = #\n"),
            each("self.#, "),
            each("other.#, ")
        );
        let (positional, named) = (format!("C({})", each("1, ")), format!("C({})", each("#=1, ")));
        for statement in [&positional, &named, &format!("{positional} == {positional}")] {
            let [generated, by_hand] = [&generated, &by_hand].map(|class| steps(class, statement));
            assert!(generated <= by_hand, "{statement}: {generated} steps, and {by_hand} by hand");
        }
    }
}

#[test]
fn a_short_library_function_costs_what_a_native_one_does() {
    let setup = "import heapq, logging, threading\nlog, lock = logging.getLogger(), threading.Lock()";
    for statement in ["log.debug('a')", "lock.acquire()", "heapq.heappush([1, 2], 0)", "'1'.zfill(3)", "divmod(7, 2)"] {
        assert_eq!(steps(setup, statement), steps(setup, "abs(1)"), "{statement}");
    }
}

#[test]
fn library_work_costs_in_proportion_to_its_input() {
    for statement in ["heapq.heapify(items)", "dict.fromkeys(items)", "functools.reduce(max, items)"] {
        let [small, large] =
            [400, 4_000].map(|size| steps(&format!("import functools, heapq\nitems = list(range({size}))"), statement));
        assert!(small >= 400 / 8 && (9 * small..11 * small).contains(&large), "{statement}: {small} and {large}");
    }
}

#[test]
#[ignore = "slow"]
fn endless_work_in_the_library_reaches_the_step_limit() {
    for statement in
        ["math.prod(repeat(1))", "next(islice(count(), 10 ** 15, None))", "list(chain.from_iterable(repeat(())))"]
    {
        let fault = printed(&format!("from itertools import *\n{statement}")).1.expect(statement);
        assert_eq!((fault.name, fault.line), ("TimeoutError", 2), "{statement}");
    }
}
