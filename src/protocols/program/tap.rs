//! The debugger's hook into a replay: a [`Tap`] lists the handler calls, and traces one of them line by line.

use super::port::{Port, Usage};
use super::{Ctx, Node, Program};
use crate::protocol::{Effect, NodeId};
use serde::{Deserialize, Serialize};
use small_python::{Data, Step, Trace};
use std::cell::RefMut;
use std::ops::Range;
use std::rc::Rc;

/// How many consecutive steps of a call are returned in full.
const WINDOW: usize = 100;
/// The maximum number of a call's steps to search for the one that a [`Focus`] selects.
const MAX_SEARCHED_STEPS: usize = 2_000;

/// Selects which handler call the debugger looks for, and at which step it opens the call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "lowercase")]
#[non_exhaustive]
pub enum Focus {
    /// Selects any call, and opens it at its first step.
    #[default]
    Any,
    /// Selects a call of the named handler, and opens it at its first step.
    Handler {
        /// The handler's name, such as `on_write`.
        name: String,
    },
    /// Selects a call that sends a message, and opens it at the first line that sends one.
    Send {
        /// The receiver; 0 for any.
        to: NodeId,
    },
    /// Selects a call that changes a global variable, and opens it at the last line that changes the variable.
    Change {
        /// The variable's name.
        variable: String,
        /// If the variable is a dict, the key of the entry that must change.
        key: Option<String>,
    },
    /// Selects any call, and opens it at the last condition tested, which probably explains why the call did no more.
    Condition {
        /// A key of `known`. If set, the debugger prefers the first condition that fails while a local variable holds
        /// this key.
        key: Option<String>,
    },
}

impl Focus {
    pub(crate) fn change(variable: &str, key: Option<String>) -> Self {
        Self::Change { variable: variable.into(), key }
    }
}

/// A handler and its arguments. `None` stands for the program's top level.
pub(super) type Entry<'a> = (Option<&'a str>, &'a [Data]);

/// Records the handler calls of one node, or of all nodes.
#[derive(Debug, Default)]
pub(crate) struct Tap {
    /// The node to watch, or `NOBODY` to watch all.
    node: NodeId,
    focus: Focus,
    /// For each call since this list was last cleared: its node, and whether it matches `focus`.
    pub calls: Vec<(NodeId, bool)>,
    /// The call to trace, as its position in `calls`.
    target: Option<usize>,
    /// The step at which to open the traced call, instead of the one that `focus` selects.
    step: Option<usize>,
    pub traced: Option<TracedCall>,
    /// The value of the variable that `focus` names, before the current call.
    before: Option<Data>,
}

#[derive(Debug)]
pub(crate) struct TracedCall {
    pub handler: Option<String>,
    pub arguments: Vec<Data>,
    pub trace: Trace,
    /// The number of the first step in `trace`.
    pub first_step: usize,
    /// The step to open the call at.
    pub step: usize,
    /// The step that raised the call's error.
    pub error_step: Option<usize>,
    /// Why the node crashed.
    pub error: Option<String>,
}

impl Program {
    pub(crate) fn with_tap(&self, tap: Tap) -> Self {
        Self { tap: Some(Rc::new(tap.into())), ..self.clone() }
    }

    /// Returns the tap of a replay.
    ///
    /// # Panics
    ///
    /// If the program has no tap.
    pub(crate) fn tap(&self) -> RefMut<'_, Tap> {
        self.tap.as_ref().expect("a replay has a tap").borrow_mut()
    }

    /// Traces a call that is about to run. This is a dry run: it sends nothing and restores the RNG.
    pub(super) fn trace(&self, node: &Node, ctx: &mut Ctx<'_>, entry: Entry<'_>, window: Range<usize>) -> Trace {
        let (dice, effects) = (*ctx.dice, ctx.effects.len());
        let printed = &mut Vec::new();
        let mut port = Port { ctx, program: self, printed, depth: 0, is_dry_run: true, usage: Usage::default() };
        let trace = self.code.trace(&node.memory, &mut port, entry.0, entry.1, window);
        *ctx.dice = dice;
        ctx.effects.truncate(effects);
        trace
    }

    /// Returns the node on which `me` is `id`.
    pub(crate) fn node_with_id(&self, id: i64) -> Option<NodeId> {
        self.ids.node(id).ok()
    }
}

impl Tap {
    pub fn new(node: NodeId, focus: Focus) -> Self {
        Self { node, focus, ..Self::default() }
    }

    /// Makes the tap trace the call with index `target`, and open it at `step` if that is given.
    pub fn tracing(self, target: usize, step: Option<usize>) -> Self {
        Self { target: Some(target), step, ..self }
    }

    fn watches(&self, node: NodeId) -> bool {
        [NodeId::NOBODY, node].contains(&self.node)
    }

    pub(super) fn before_call(&mut self, program: &Program, node: &Node, ctx: &mut Ctx<'_>, entry: Entry<'_>) {
        if self.watches(ctx.me) {
            self.before = self.focused_value(program, node);
            if self.target == Some(self.calls.len()) {
                self.traced = Some(self.trace(program, node, ctx, entry));
            }
        }
    }

    /// Records a finished call, and whether it matches `focus`. Must run before the call's effects are applied.
    pub(super) fn after_call(
        &mut self,
        program: &Program,
        node: &Node,
        ctx: &Ctx<'_>,
        handler: Option<&str>,
        error: Option<&str>,
    ) {
        if !self.watches(ctx.me) {
            return;
        }
        if let Some(traced) = self.traced.as_mut().filter(|_| self.target == Some(self.calls.len())) {
            traced.error = error.map(String::from);
        }
        let fits = match &self.focus {
            Focus::Any | Focus::Condition { .. } => true,
            Focus::Handler { name } => handler == Some(name),
            Focus::Send { to } => ctx.effects.iter().any(|effect| {
                matches!(effect, Effect::Send(peer, _) | Effect::Again(peer) if [NodeId::NOBODY, *peer].contains(to))
            }),
            Focus::Change { .. } => self.focused_value(program, node) != self.before,
        };
        self.calls.push((ctx.me, fits));
    }

    fn focused_value(&self, program: &Program, node: &Node) -> Option<Data> {
        let Focus::Change { variable, key } = &self.focus else { return None };
        match (program.read(node, variable)?, key) {
            (Data::Dict(entries), Some(key)) => {
                let key = Data::Text(key.as_str().into());
                entries.iter().find(|(other, _)| *other == key).map(|(_, value)| value.clone())
            }
            (value, _) => Some(value),
        }
    }

    /// Traces a call that is about to run: once to choose the step, and once for the steps around it.
    fn trace(&self, program: &Program, node: &Node, ctx: &mut Ctx<'_>, (handler, arguments): Entry<'_>) -> TracedCall {
        let mut run = |window| program.trace(node, ctx, (handler, arguments), window);
        let searches = self.step.is_none() && !matches!(self.focus, Focus::Any | Focus::Handler { .. });
        let survey = run(0..if searches { MAX_SEARCHED_STEPS } else { 0 });
        let error_step = error_step(&survey);
        let step = self.step.or(error_step).or_else(|| self.focused_step(program, &survey.steps)).unwrap_or(0);
        let step = step.min(survey.lines.len() - 1);
        let first_step = step - step % WINDOW;
        let trace = run(first_step..first_step + WINDOW);
        let (handler, arguments) = (handler.map(String::from), arguments.to_vec());
        TracedCall { handler, arguments, trace, first_step, step, error_step, error: None }
    }

    fn focused_step(&self, program: &Program, steps: &[Step]) -> Option<usize> {
        match &self.focus {
            Focus::Send { to } => {
                let fits = |(id, _): &(i64, Data)| *to == NodeId::NOBODY || *id == program.id(*to);
                steps.iter().position(|step| step.sent.iter().any(fits))
            }
            Focus::Change { variable, key } => {
                let entry = key.as_deref().map_or_else(String::new, |key| format!("[{}]", Data::Text(key.into())));
                let fits = |path: &str| path.is_empty() || path.starts_with(&entry);
                let changes = |step: &Step| step.changes.iter().any(|it| it.variable == *variable && fits(&it.path));
                steps.iter().rposition(changes)
            }
            Focus::Condition { key } => Some(deciding_step(steps, key.as_deref())),
            _ => None,
        }
    }
}

/// Returns the step for [`Focus::Condition`]. Without any condition, that is the handler's first statement.
fn deciding_step(steps: &[Step], key: Option<&str>) -> usize {
    let key = key.map(|key| Data::Text(key.into()).to_string());
    let has_key = |step: &Step| step.locals.iter().any(|(_, value)| Some(value) == key.as_ref());
    let fails = |step: &Step| step.condition == Some(false);
    (steps.iter().position(|step| fails(step) && has_key(step)))
        .or_else(|| steps.iter().rposition(|step| step.condition.is_some() && has_key(step)))
        .or_else(|| steps.iter().rposition(|step| step.condition.is_some()))
        .unwrap_or(1)
}

/// Returns the index of the step that raised the trace's error: the last step at the error's line. An error inside a
/// multi-line statement belongs to the statement's first line.
fn error_step(trace: &Trace) -> Option<usize> {
    let line = trace.fault.as_ref()?.line;
    let nearest = trace.lines.iter().filter(|other| (1..=line).contains(*other)).max();
    Some(trace.lines.iter().rposition(|other| Some(other) == nearest).unwrap_or(trace.lines.len() - 1))
}
