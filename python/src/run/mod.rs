//! The tree-walking interpreter: its state, its statements, and its limits on steps, memory and recursion.

mod assign;
mod attributes;
mod builtins;
mod call;
mod classes;
mod compare;
mod convert;
mod copy;
mod exceptions;
mod expression;
mod format;
mod generator;
mod intrinsics;
mod iteration;
mod json;
mod keys;
mod messages;
mod methods;
mod numbers;
mod operators;
mod ordering_and_random;
mod pattern;
mod print;
mod snapshot;
mod strings;
mod subscript;
mod tracer;

use crate::fault::did_you_mean;
use crate::memory::Memory;
use crate::stdlib::{FIRST_CODE, FIRST_LINE, Library};
use crate::tree::{Code, Expr, Kind, Place, Statement, Target};
use crate::value::{Object, Tuple, Value};
use crate::{Host, Program, STEPS};
pub(crate) use builtins::{Builtin, natives};
pub(crate) use call::Args;
use exceptions::Error;
pub(crate) use exceptions::Outcome;
use generator::ELSE;
pub(crate) use iteration::{Iter, Part, Range, Source};
pub(crate) use numbers::float_repr;
pub(crate) use print::{bytes_repr, string_repr};
use std::rc::Rc;
pub(crate) use tracer::Tracer;

/// The maximum nesting of expressions and blocks under evaluation. This fits the stack of a browser's worker, and
/// allows about 60 recursive calls.
const MAX_DEPTH: u32 = 200;
/// The memory limit of one node, in values.
const MAX_VALUES: u32 = 1_000_000;
/// How many statements and calls the library runs for free after each of the program's own steps, and then for each
/// further step. This bounds the time that a step can take.
const LIBRARY_WORK_PER_STEP: u32 = 64;
/// The work of one round of a loop in the library. It gives the rate of the native builtins: 8 items for a step.
const LIBRARY_ROUND: u32 = LIBRARY_WORK_PER_STEP / 8;

/// The interpreter's state during one call into the program.
pub(crate) struct Run<'a> {
    pub program: &'a Program,
    pub memory: &'a mut Memory,
    pub host: &'a mut dyn Host,
    pub steps: u64,
    pub depth: u32,
    pub line: u32,
    /// The code index of the running function.
    pub inside: u16,
    /// The exception that an `except` block or `__exit__` method is handling.
    pub caught: Option<Box<Error>>,
    /// Records the call line by line. `None` unless the call is being traced.
    pub tracer: Option<Box<Tracer>>,
    library: &'a Library,
    /// The innermost running function that is not part of the library.
    caller: u16,
    /// The work that the library has done since it was last charged, or since the program's own last step.
    library_work: u32,
    /// The path to the `yield` that is suspending a generator, innermost step first.
    path: Vec<Iter>,
    /// Collects the values of a generator that runs to its end without being suspended.
    sink: Option<Vec<Value>>,
    /// The return value of the most recently finished generator, for the `StopIteration` that `next()` raises.
    generator_result: Value,
    /// The objects whose `repr()` is being computed, to detect cycles.
    printing: Vec<u32>,
    /// Whether a dict or a set is hashing a key.
    is_hashing: bool,
    /// Output that has not ended with a newline yet.
    pending_output: String,
}

/// The local variables of one function call.
type Frame = Vec<Value>;

/// How a statement ends.
enum Flow {
    Next,
    Break,
    Continue,
    Return(Value),
    Yield(Value),
}

impl<'a> Run<'a> {
    pub fn new(program: &'a Program, library: &'a Library, memory: &'a mut Memory, host: &'a mut dyn Host) -> Self {
        Self {
            program,
            library,
            memory,
            host,
            steps: STEPS,
            depth: 0,
            line: 0,
            inside: 0,
            caller: 0,
            library_work: 0,
            caught: None,
            path: Vec::new(),
            sink: None,
            generator_result: Value::None,
            tracer: None,
            printing: Vec::new(),
            is_hashing: false,
            pending_output: String::new(),
        }
    }

    fn code(&self, position: u16) -> &'a Code {
        match position.checked_sub(FIRST_CODE) {
            Some(index) => &self.library.codes[usize::from(index)],
            None => &self.program.codes[usize::from(position)],
        }
    }

    /// Sets the current line, unless `line` is in library code.
    #[inline]
    fn set_line(&mut self, line: u32) {
        if line < FIRST_LINE {
            self.line = line;
        }
    }

    /// Charges `steps` against the step limit, which ends an infinite loop at the same point on every machine.
    pub fn charge_steps(&mut self, steps: u64) -> Outcome<()> {
        if self.steps < steps {
            self.steps = 0;
            return self.abort("TimeoutError", "step limit exceeded. Is there an infinite loop?");
        }
        self.steps -= steps;
        Ok(())
    }

    /// Charges one step in the program's own code. In the library, it counts `work` instead, so that a grade does not
    /// depend on whether a feature is written in Rust, in the library's Python or by the student.
    #[inline]
    fn charge_step(&mut self, work: u32) -> Outcome<()> {
        if self.inside >= FIRST_CODE {
            self.library_work += work;
            if self.library_work < LIBRARY_WORK_PER_STEP {
                return Ok(());
            }
        }
        self.library_work = 0;
        self.charge_steps(1)
    }

    /// Charges `cells` values against the memory limit, and one step for every 16 of them.
    pub fn charge_memory(&mut self, cells: u32) -> Outcome<()> {
        self.memory.cells = self.memory.cells.saturating_add(cells);
        if self.memory.cells > MAX_VALUES {
            return self.abort("MemoryError", "memory limit exceeded: a node can hold one million values");
        }
        self.charge_steps(u64::from(cells / 16))
    }

    /// Charges a possibly huge value against the memory limit, before it is built.
    pub fn reserve(&mut self, cells: u64) -> Outcome<()> {
        self.charge_memory(u32::try_from(cells).unwrap_or(u32::MAX))
    }

    pub fn new_object(&mut self, object: Object) -> Outcome<Value> {
        self.charge_memory(object.weight())?;
        self.memory.heap.push(object);
        Ok(Value::Object(self.memory.heap.len() as u32 - 1))
    }

    pub fn list(&mut self, values: Vec<Value>) -> Outcome<Value> {
        self.new_object(Object::List(values))
    }

    pub fn tuple(&mut self, values: Vec<Value>) -> Outcome<Value> {
        let Some(tuple) = Tuple::of(values) else {
            return self.abort("MemoryError", "tuple too large or too deeply nested. Use a list");
        };
        self.charge_memory(tuple.weight())?;
        Ok(tuple)
    }

    pub fn text(&mut self, text: impl Into<Rc<str>>) -> Outcome<Value> {
        let text = Value::Text(text.into());
        if text.weight() > 1 {
            self.charge_memory(text.weight())?;
        }
        Ok(text)
    }

    /// Returns what a variable holds, which may be no usable value.
    #[inline(always)]
    fn variable<'s>(&'s self, place: Place, frame: &'s Frame) -> &'s Value {
        match place {
            Place::Local(local) => match &frame[usize::from(local)] {
                Value::Shared(variable) => match &self.memory.heap[*variable as usize] {
                    Object::Variable(value) => value,
                    _ => &Value::Unset,
                },
                value => value,
            },
            Place::Global(name) | Place::Named(name) => match &self.memory.globals[usize::from(name)] {
                Value::Unset => &self.program.builtins[usize::from(name)],
                value => value,
            },
            Place::Library(index) => &self.library.constants[usize::from(index)],
        }
    }

    fn read(&mut self, place: Place, frame: &Frame) -> Outcome<Value> {
        let value = self.variable(place, frame);
        match (value, place) {
            (Value::Unset, Place::Local(local)) => self.unset(local),
            (Value::Unset, Place::Global(name)) => self.unknown(name),
            (Value::Unset, _) => self.abort("SystemError", "the library uses a name that it does not define"),
            (Value::Missing(name), _) => self.unsupported_name(name),
            _ => Ok(value.clone()),
        }
    }

    #[cold]
    fn unset(&mut self, local: u16) -> Outcome<Value> {
        let code = self.code(self.inside);
        let name = &code.local_names[usize::from(local)];
        let hint = match self.program.name(name) {
            // In a class body, `known = known` reads the global.
            Some(global) if code.is_class => return self.read(Place::Global(global as u16), &Vec::new()),
            Some(global) if self.memory.global(global).is_some() => {
                format!("To assign to the global variable, add 'global {name}' to this function")
            }
            _ => String::new(),
        };
        let says = format!("cannot access local variable '{name}' where it is not associated with a value\n{hint}");
        self.fail("UnboundLocalError", says)
    }

    #[cold]
    fn unknown(&mut self, name: u16) -> Outcome<Value> {
        // Charge extra steps, because the search for a similar name to suggest is slow.
        self.charge_steps(500)?;
        let name = &self.program.names[usize::from(name)];
        let has_value = |(_, value): &(&Rc<str>, &Value)| !matches!(value, Value::Unset);
        let known = self.program.names.iter().zip(&self.memory.globals).filter(has_value).map(|(name, _)| &**name);
        let locals = self.code(self.inside).local_names.iter().map(|name| &**name);
        let hint = match self.library.module(name) {
            Value::Builtin(_) => format!("Did you forget to import '{name}'?"),
            _ => did_you_mean(
                name,
                locals.chain(known).chain(["True", "False", "None"]).chain(self.library.builtin_names()),
            ),
        };
        if self.program.has_star_import {
            let says = format!("name '{name}' is not defined, or comes from 'import *' and is not supported\n{hint}");
            return self.abort("NameError", &says);
        }
        self.fail("NameError", format!("name '{name}' is not defined\n{hint}"))
    }

    fn write(&mut self, place: Place, value: Value, frame: &mut Frame) {
        match place {
            Place::Local(local) => match &mut frame[usize::from(local)] {
                Value::Shared(variable) => self.memory.heap[*variable as usize] = Object::Variable(value),
                variable => *variable = value,
            },
            Place::Global(name) | Place::Named(name) => self.memory.globals[usize::from(name)] = value,
            Place::Library(_) => {}
        }
    }

    pub fn main(&mut self) -> Outcome<()> {
        let program = self.program;
        let mut frame = vec![Value::Unset; program.codes[0].locals.len()];
        self.within(0, &mut frame, |run, frame| run.block(&program.codes[0].body, frame)).map(|_| ())
    }

    /// Enters one more level of recursion, or fails at the limit. The caller must decrement `depth` afterward.
    fn deeper(&mut self) -> Outcome<()> {
        if self.depth == MAX_DEPTH {
            let says = "maximum recursion depth exceeded. The limit here is about 60 calls";
            return self.abort("RecursionError", says);
        }
        self.depth += 1;
        Ok(())
    }

    /// Runs `inner` one level deeper. Every recursion in the interpreter must be counted.
    #[inline]
    fn nested<T>(&mut self, inner: impl FnOnce(&mut Self) -> Outcome<T>) -> Outcome<T> {
        self.deeper()?;
        let outcome = inner(self);
        self.depth -= 1;
        outcome
    }

    fn block(&mut self, body: &[Statement], frame: &mut Frame) -> Outcome<Flow> {
        self.block_from(body, 0, frame)
    }

    fn block_from(&mut self, body: &[Statement], mut index: usize, frame: &mut Frame) -> Outcome<Flow> {
        self.deeper()?;
        while let Some(statement) = body.get(index) {
            self.set_line(statement.line);
            self.trace_line(frame, matches!(statement.kind, Kind::Expression(_)));
            let flow = self.charge_step(1).and_then(|()| self.statement(&statement.kind, frame));
            if !matches!(flow, Ok(Flow::Next)) {
                self.depth -= 1;
                return Ok(self.mark(flow?, index));
            }
            index += 1;
        }
        self.depth -= 1;
        Ok(Flow::Next)
    }

    /// Runs `body`, which is branch number `index` of its statement.
    fn branch(&mut self, body: &[Statement], index: usize, frame: &mut Frame) -> Outcome<Flow> {
        if body.is_empty() {
            return Ok(Flow::Next);
        }
        let flow = self.block(body, frame)?;
        Ok(self.mark(flow, index))
    }

    fn statement(&mut self, kind: &Kind, frame: &mut Frame) -> Outcome<Flow> {
        match kind {
            Kind::Expression(value) => {
                self.expression(value, frame)?;
            }
            Kind::Assign(targets, value) => {
                let value = self.expression(value, frame)?;
                if let [others @ .., last] = &targets[..] {
                    others.iter().try_for_each(|target| self.assign(target, value.clone(), frame))?;
                    self.assign(last, value, frame)?;
                }
            }
            Kind::Change(target, operator, value) => self.change(target, *operator, value, frame)?,
            Kind::Return(value) => {
                let value = value.as_ref().map_or(Ok(Value::None), |value| self.expression(value, frame))?;
                return Ok(Flow::Return(value));
            }
            Kind::If(branches, otherwise) => {
                for (index, (condition, body, line)) in branches.iter().enumerate() {
                    self.set_line(*line);
                    if index > 0 {
                        self.trace_line(frame, false);
                    }
                    if self.statement_condition(condition, frame)? {
                        return self.branch(body, index, frame);
                    }
                }
                return self.branch(otherwise, ELSE, frame);
            }
            Kind::While(condition, body, otherwise) => {
                return self.continue_while(Flow::Next, condition, [body, otherwise], frame);
            }
            Kind::For(target, source, body, otherwise) => {
                let mut iter = self.evaluate_iterable(source, frame)?;
                return self.continue_for(Flow::Next, target, &mut iter, [body, otherwise], frame);
            }
            Kind::Break => return Ok(Flow::Break),
            Kind::Continue => return Ok(Flow::Continue),
            Kind::Pass => {}
            Kind::Delete(targets) => {
                for target in targets {
                    self.delete(target, frame)?;
                }
            }
            Kind::Try(attempt) => return self.attempt(attempt, frame),
            Kind::With(manager, target, body) => return self.with(manager, target.as_ref(), body, frame),
            Kind::Match(subject, cases) => return self.match_statement(subject, cases, frame),
            Kind::Raise(parts) => return self.raise(parts, frame),
            Kind::Assert(condition, says) => {
                if !self.condition(condition, frame)? {
                    return self.failed_assertion(says.as_slice(), frame);
                }
            }
            Kind::Yield(value) => match (self.expression(value, frame)?, &mut self.sink) {
                (value, Some(sink)) => sink.push(value),
                (value, None) => return Ok(Flow::Yield(value)),
            },
        }
        Ok(Flow::Next)
    }

    fn condition(&mut self, condition: &Expr, frame: &mut Frame) -> Outcome<bool> {
        let value = self.expression(condition, frame)?;
        self.truth(&value)
    }

    /// Evaluates the condition of an `if`, `elif` or `while`.
    fn statement_condition(&mut self, condition: &Expr, frame: &mut Frame) -> Outcome<bool> {
        let holds = self.condition(condition, frame)?;
        if self.tracer.is_some() {
            self.trace_condition(condition, holds);
        }
        Ok(holds)
    }

    /// Returns to the head of a loop, at `line`, after its body has ended with `flow`.
    fn loop_back(&mut self, line: u32, flow: &Flow, frame: &Frame) {
        self.line = line;
        if matches!(flow, Flow::Next | Flow::Continue) {
            self.trace_line(frame, false);
        }
    }

    /// Continues a `while` loop whose body has ended with `flow`.
    fn continue_while(
        &mut self,
        mut flow: Flow,
        condition: &Expr,
        [body, otherwise]: [&[Statement]; 2],
        frame: &mut Frame,
    ) -> Outcome<Flow> {
        let line = self.line;
        while matches!(flow, Flow::Next | Flow::Continue) {
            if !self.statement_condition(condition, frame)? {
                return self.branch(otherwise, ELSE, frame);
            }
            flow = self.block(body, frame)?;
            self.loop_back(line, &flow, frame);
            self.charge_step(LIBRARY_ROUND)?;
        }
        Ok(if matches!(flow, Flow::Break) { Flow::Next } else { self.mark(flow, 0) })
    }

    /// Continues a `for` loop whose body has ended with `flow`.
    fn continue_for(
        &mut self,
        mut flow: Flow,
        target: &Target,
        iter: &mut Iter,
        [body, otherwise]: [&[Statement]; 2],
        frame: &mut Frame,
    ) -> Outcome<Flow> {
        let line = self.line;
        while matches!(flow, Flow::Next | Flow::Continue) {
            if !self.next_into(iter, target, frame)? {
                return self.branch(otherwise, ELSE, frame);
            }
            // The program's own loop pays with the statements of its body.
            if self.inside >= FIRST_CODE {
                self.charge_step(LIBRARY_ROUND)?;
            }
            flow = self.block(body, frame)?;
            self.loop_back(line, &flow, frame);
        }
        if matches!(flow, Flow::Yield(_)) {
            self.path.push(std::mem::take(iter));
        }
        Ok(if matches!(flow, Flow::Break) { Flow::Next } else { flow })
    }
}
