//! Finds the first thing that went wrong in a failed run, and the handler call to open the stepper on.
//!
//! A check reports a symptom, as a [`Violation`]. [`diagnose`] replays the run with more instruments and adds its
//! [`Cause`]. Every sentence states a recorded fact. Each starts with a capital, because the page translates sentence
//! by sentence.

mod budget;
mod global;
mod send;
mod update;
mod variable;

pub(super) use budget::{halt, heaviest};
pub(super) use variable::{estimate, members};

use super::Plan;
use super::run::Run;
use super::violation::{Symptom, Violation};
use crate::grade::stepper::{CallQuery, Focus};
use crate::protocol::NodeId;
use crate::protocols::program::monitor::{Call, Monitor, Sent, Trigger};
use crate::protocols::program::probe::Probe;
use crate::protocols::program::watch::Watch;
use crate::registry::Problems;
use crate::time::Instant;

/// Why a check failed.
struct Cause {
    sentences: Vec<String>,
    /// The node and the moment to show in the replay, if they are not those of the symptom.
    scene: Option<(NodeId, Instant)>,
    /// The call to show, if there is a better one than the symptom's.
    call: Option<CallQuery>,
    /// Whether `call` opens at the line that did the damage; see [`Violation::blames_line`].
    blames_line: bool,
}

impl Cause {
    /// Creates a cause that blames no line, and shows the moment of the symptom.
    fn new(sentences: Vec<String>, call: Option<CallQuery>) -> Self {
        Self { sentences, scene: None, call, blames_line: false }
    }

    /// Creates a cause that shows one handler call.
    fn in_call(sentence: String, call: &Call, focus: Focus) -> Self {
        Self { scene: Some((call.node, call.at)), ..Self::new(vec![sentence], Some(query(call, focus))) }
    }
}

/// Replays a run that ended with `violation` at `ended`. Returns the violation with its cause, and what its node last
/// printed.
pub(super) fn diagnose(
    plan: &Plan,
    violation: Violation,
    ended: Instant,
) -> Result<(Violation, Option<Vec<String>>), Problems> {
    if let Some(replaced) = send::replaced(&plan.setup.program) {
        return Ok((replaced, Some(Vec::new())));
    }
    let Some(variable) = violation.symptom.variable() else { return Ok((violation, None)) };
    let mut run = Run::start(plan)?;
    let suspects = global::suspects(run.program().code(), variable);
    let watched = [violation.node].into_iter().chain(violation.news.map(|update| update.subject)).collect();
    run.watch(Watch::new(watched, variable, suspects.iter().map(|suspect| suspect.line).collect()));
    if let Some(update) = violation.news {
        run.install(Probe::targeting(violation.node, update));
    }
    run.advance(if let Symptom::Late(deadline) = violation.symptom { deadline } else { ended });
    let (cause, is_not_stored) = match (violation.news, violation.symptom) {
        (Some(update), _) => update::cause(&run, violation.node, update),
        (None, Symptom::Repeated(message)) => (variable::ignored_reply(&run, message), false),
        (None, symptom) => (variable::cause(&run, violation.node, symptom), true),
    };
    let cause = global::revise(&run, &suspects, cause, is_not_stored);
    let (node, at) = cause.scene.map_or((violation.node, violation.at), |(node, at)| (node, Some(at)));
    let says = [vec![violation.says.clone()], cause.sentences].concat().join(" ");
    let call = cause.call.or(violation.call.clone());
    Ok((Violation { node, at, says, call, blames_line: cause.blames_line, ..violation }, Some(run.printed(node))))
}

/// Builds a stepper query that selects exactly this handler call.
pub(super) fn query(call: &Call, focus: Focus) -> CallQuery {
    CallQuery { index: Some(call.index as usize), ..CallQuery::latest(call.node, call.at, focus) }
}

/// Builds a stepper query for the line that sent `message`.
pub(super) fn sending(monitor: &Monitor, message: &Sent) -> CallQuery {
    query(&monitor.call(message.call), Focus::Send { to: message.to })
}

/// Builds a stepper query that opens this handler call at the condition where it stopped.
fn deciding(call: &Call) -> CallQuery {
    query(call, Focus::Condition { key: None })
}

/// Returns a node's last call of `on_tick`, unless that handler is empty.
fn last_tick(run: &Run, node: NodeId) -> Option<Call> {
    let is_tick = |call: &&Call| call.node == node && call.trigger == Trigger::Tick;
    run.monitor().calls.iter().rfind(is_tick).copied().filter(|_| !run.program().code().is_stub("on_tick"))
}
