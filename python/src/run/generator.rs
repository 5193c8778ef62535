//! Generators.
//!
//! A `yield` unwinds the interpreter's stack, and each enclosing statement records where it was in `Run::path`: a block
//! the index of its statement, an `if` or `match` its branch, a `for` loop its iterator. Resuming retraces that path.

use super::call::complete_frame;
use super::{Flow, Frame, Iter, Outcome, Run, Source};
use crate::tree::{Expr, Kind, Statement};
use crate::value::Value;

/// The branch index of an `else` block.
pub(super) const ELSE: usize = u32::MAX as usize;

fn branch(index: usize) -> Iter {
    Iter { at: index, ..Iter::new(Source::Branch, Value::Unset) }
}

impl Run<'_> {
    #[inline(never)]
    pub fn generator(&mut self, code: u16, frame: Frame, path: Vec<Iter>) -> Outcome<Value> {
        self.iterator(
            "types.generator",
            Iter { values: frame, inner: path, ..Iter::new(Source::Generator(code), Value::Unset) },
        )
    }

    /// Creates the generator for a generator expression. It starts suspended at the end of its loop's body, so resuming
    /// it fetches the first item of `source`.
    #[inline(never)]
    pub fn generator_expression(&mut self, code: u16, source: &Expr, outer: &mut Frame) -> Outcome<Value> {
        let (iter, shared, mut frame) = (self.evaluate_iterable(source, outer)?, self.share(code, outer)?, Vec::new());
        complete_frame(&mut frame, self.code(code), &shared);
        self.generator(code, frame, vec![branch(1), iter, branch(0)])
    }

    /// Appends the statement or branch `index` to the resume path if `flow` is a `yield`. Returns `flow`.
    pub(super) fn mark(&mut self, flow: Flow, index: usize) -> Flow {
        if matches!(flow, Flow::Yield(_)) {
            self.path.push(branch(index));
        }
        flow
    }

    /// Runs a generator to its next `yield`. Given a `sink`, runs it to the end and collects its values there.
    pub fn resume(&mut self, code: u16, iter: &mut Iter, sink: &mut Option<Vec<Value>>) -> Outcome<Option<Value>> {
        let body = &self.code(code).body;
        std::mem::swap(&mut self.sink, sink);
        let flow = self.within(code, &mut iter.values, |run, frame| run.resume_block(body, frame, &mut iter.inner));
        std::mem::swap(&mut self.sink, sink);
        if let Ok(Flow::Yield(value)) = flow {
            iter.inner.append(&mut self.path);
            return Ok(Some(value));
        }
        *iter = Iter::default();
        match self.rescue(flow, "StopIteration")? {
            Some(flow) => {
                self.generator_result = if let Flow::Return(value) = flow { value } else { Value::None };
                Ok(None)
            }
            None => self.fail("RuntimeError", "generator raised StopIteration"),
        }
    }

    fn resume_block(&mut self, body: &[Statement], frame: &mut Frame, path: &mut Vec<Iter>) -> Outcome<Flow> {
        let Some(Iter { at, .. }) = path.pop() else { return self.block(body, frame) };
        let Some(statement) = body.get(at) else { return Ok(Flow::Next) };
        self.set_line(statement.line);
        match self.nested(|run| run.resume_statement(&statement.kind, frame, path))? {
            Flow::Next => self.block_from(body, at + 1, frame),
            flow => Ok(self.mark(flow, at)),
        }
    }

    fn resume_statement(&mut self, kind: &Kind, frame: &mut Frame, path: &mut Vec<Iter>) -> Outcome<Flow> {
        // An empty path means that this statement is the `yield` itself, so continue after it.
        let Some(mut step) = path.pop() else { return Ok(Flow::Next) };
        let (line, in_else) = (self.line, matches!(step.source, Source::Branch) && step.at == ELSE);
        let body = match kind {
            Kind::If(_, otherwise) | Kind::While(.., otherwise) | Kind::For(.., otherwise) if in_else => otherwise,
            Kind::If(branches, _) => &branches[step.at].1,
            Kind::Match(_, cases) => &cases[step.at].body,
            Kind::While(_, body, _) | Kind::For(_, _, body, _) => body,
            _ => return Ok(Flow::Next),
        };
        let flow = self.resume_block(body, frame, path)?;
        self.line = line;
        if matches!(kind, Kind::While(..) | Kind::For(..)) && !in_else {
            self.loop_back(line, &flow, frame);
        }
        match kind {
            Kind::While(condition, _, otherwise) if !in_else => {
                self.continue_while(flow, condition, [body, otherwise], frame)
            }
            Kind::For(target, _, _, otherwise) if !in_else => {
                self.continue_for(flow, target, &mut step, [body, otherwise], frame)
            }
            _ => Ok(self.mark(flow, step.at)),
        }
    }
}
