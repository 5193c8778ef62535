//! Records a call line by line. In an untraced call, each hook is one test of a null pointer.
//!
//! A step is a function's `def` line, a statement, an `elif`, `case` or `except` line, the return to the head of a loop,
//! or the return from a function to a line that uses its result. Lambdas, comprehensions, class bodies and the library
//! count as part of the line that runs them.

use super::compare::spelling;
use super::snapshot::{Variables, differences};
use super::{Flow, Frame, Outcome, Run};
use crate::stdlib::FIRST_CODE;
use crate::trace::{Step, Trace};
use crate::tree::{Comparison, Expr};
use crate::value::{Object, Value};
use std::ops::Range;

/// The state of a trace in progress.
#[derive(Default)]
pub(crate) struct Tracer {
    trace: Trace,
    /// The steps that are recorded in full.
    window: Range<usize>,
    /// The program's running functions, the innermost last.
    scopes: Vec<Scope>,
    /// The current step's scope index, and the locals and globals before the step. Kept until its changes are computed.
    pending: Option<(usize, [Variables; 2])>,
    last_comparison: Option<(Value, Comparison, Value)>,
}

struct Scope {
    code: u16,
    /// A copy of the function's variables, as last seen. Its heap addresses stay valid, because no garbage is collected
    /// during a call.
    frame: Frame,
    line: u32,
    /// Whether the current line is an expression whose value is not used.
    discards_result: bool,
}

impl Tracer {
    pub fn new(window: Range<usize>) -> Box<Self> {
        Box::new(Self { window, ..Self::default() })
    }

    /// Returns the current step, if it is in the window.
    pub(super) fn current(&mut self) -> Option<&mut Step> {
        let index = self.trace.lines.len().checked_sub(1)?;
        self.trace.steps.last_mut().filter(|_| self.window.contains(&index))
    }

    /// Notes the operands of a comparison that has just been evaluated.
    #[cold]
    pub(super) fn compared(&mut self, left: &Value, comparison: Comparison, right: &Value) {
        self.last_comparison = Some((left.clone(), comparison, right.clone()));
    }
}

impl Run<'_> {
    /// Starts a step at the current line, if the call is traced.
    #[inline]
    pub(super) fn trace_line(&mut self, frame: &Frame, discards_result: bool) {
        if self.tracer.is_some() {
            self.record_line(frame, discards_result);
        }
    }

    #[cold]
    #[inline(never)]
    fn record_line(&mut self, frame: &Frame, discards_result: bool) {
        self.in_program(&|run, tracer| {
            if let Some(scope) = tracer.scopes.last_mut() {
                *scope = Scope { code: scope.code, frame: frame.clone(), line: run.line, discards_result };
            }
            run.start_step(tracer, run.line);
        });
    }

    /// Records that the function `self.inside` starts or resumes.
    #[cold]
    #[inline(never)]
    pub(super) fn trace_enter(&mut self, frame: &Frame) {
        self.in_program(&|run, tracer| {
            let code = run.code(run.inside);
            tracer.scopes.push(Scope {
                code: run.inside,
                frame: frame.clone(),
                line: code.line,
                discards_result: true,
            });
            if run.inside > 0 && !code.is_generator {
                run.start_step(tracer, code.line);
            }
        });
    }

    /// Records that the function `self.inside` ends or yields.
    #[cold]
    #[inline(never)]
    pub(super) fn trace_leave(&mut self, frame: &Frame, flow: &Outcome<Flow>) {
        self.in_program(&|run, tracer| {
            if let Some(scope) = tracer.scopes.last_mut() {
                scope.frame.clone_from(frame);
            }
            run.finish_step(tracer);
            // Keep the outermost scope, so that the last step can show its variables.
            let [.., caller, _] = &tracer.scopes[..] else { return };
            let (line, discards_result) = (caller.line, caller.discards_result);
            tracer.scopes.pop();
            let result = match flow {
                Ok(Flow::Return(value) | Flow::Yield(value)) => value,
                Ok(_) => &Value::None,
                Err(_) => return,
            };
            if !discards_result || !matches!(result, Value::None) {
                run.start_step(tracer, line);
                if let Some(step) = tracer.current() {
                    step.returned = Some((run.code(run.inside).name.to_string(), run.preview(result)));
                }
            }
        });
    }

    /// Records the outcome of a statement's condition.
    #[cold]
    #[inline(never)]
    pub(super) fn trace_condition(&mut self, condition: &Expr, holds: bool) {
        self.in_program(&|run, tracer| {
            let is_comparison = matches!(condition, Expr::Compare(_, links) if links.len() == 1);
            let operands = tracer.last_comparison.take().filter(|_| is_comparison);
            if let Some(step) = tracer.current() {
                step.condition = Some(holds);
                step.comparison = operands.map(|(left, comparison, right)| {
                    format!("{} {} {}", run.preview(&left), spelling(comparison).0, run.preview(&right))
                });
            }
        });
    }

    /// Adds the last step, and returns the trace without its fault.
    pub fn finish_trace(&mut self) -> Trace {
        let mut tracer = self.tracer.take().unwrap_or_default();
        self.start_step(&mut tracer, 0);
        tracer.trace
    }

    /// Calls `hook` if the call is traced and is not in library code, a class body or an anonymous function.
    fn in_program(&mut self, hook: &dyn Fn(&Self, &mut Tracer)) {
        let code = self.code(self.inside);
        let is_anonymous = self.inside > 0 && code.name.starts_with('<');
        if self.inside < FIRST_CODE
            && !code.is_class
            && !is_anonymous
            && let Some(mut tracer) = self.tracer.take()
        {
            hook(self, &mut tracer);
            self.tracer = Some(tracer);
        }
    }

    fn start_step(&self, tracer: &mut Tracer, line: u32) {
        self.finish_step(tracer);
        let index = tracer.trace.lines.len();
        tracer.trace.lines.push(line);
        if !tracer.window.contains(&index) {
            return;
        }
        let scope = tracer.scopes.last();
        let variables = self.variables(scope);
        let [locals, globals] = variables
            .each_ref()
            .map(|variables| variables.iter().map(|(name, value)| (name.clone(), value.text.clone())).collect());
        let function = scope.map(|scope| self.code(scope.code).qualified.to_string()).unwrap_or_default();
        tracer.trace.steps.push(Step { function, locals, globals, ..Step::default() });
        tracer.pending = Some((tracer.scopes.len().saturating_sub(1), variables));
    }

    /// Works out what the current step has changed.
    fn finish_step(&self, tracer: &mut Tracer) {
        let Some((depth, before)) = tracer.pending.take() else { return };
        let after = self.variables(tracer.scopes.get(depth));
        if let Some(step) = tracer.trace.steps.last_mut() {
            before.iter().zip(&after).for_each(|(before, after)| differences(before, after, &mut step.changes));
        }
    }

    /// Returns the locals of `scope` and the globals, without functions, classes and modules.
    fn variables(&self, scope: Option<&Scope>) -> [Variables; 2] {
        let describe = |(name, value): (&std::rc::Rc<str>, &Value)| {
            let value = match value {
                Value::Shared(address) if let Object::Variable(value) = &self.memory.heap[*address as usize] => value,
                value => value,
            };
            let is_code = matches!(value, Value::Function(_) | Value::Builtin(_) | Value::Missing(_))
                || matches!(self.memory.object(value), Some(Object::Function(..) | Object::Class(_)));
            let is_internal = name.is_empty() || name.starts_with('<') || &**name == "__name__";
            let is_shown = !is_code && !is_internal && !matches!(value, Value::Unset);
            is_shown.then(|| (name.to_string(), self.snapshot(value)))
        };
        let locals = scope.into_iter().flat_map(|scope| self.code(scope.code).local_names.iter().zip(&scope.frame));
        let globals = self.program.names.iter().zip(&self.memory.globals);
        [locals.filter_map(describe).collect(), globals.filter_map(describe).collect()]
    }
}
