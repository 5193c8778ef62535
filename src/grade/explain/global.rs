//! Detects failures that are caused by a missing `global` statement.

use super::{Cause, query};
use crate::grade::run::Run;
use crate::grade::stepper::{CallQuery, Focus};
use crate::protocols::program::watch::Observation;
use small_python::Program as Code;

/// An assignment to a local variable that may have been meant for a global one.
pub struct Suspect {
    function: String,
    variable: String,
    pub line: u32,
    /// Whether the local variable has the name of the graded global. If not, it is suspect because it is never read,
    /// while a global of the same name is.
    is_graded: bool,
    /// Whether the variable is in a helper function that reads it, which suggests that it is local on purpose.
    is_used_by_helper: bool,
}

pub fn suspects(code: &Code, graded: &str) -> Vec<Suspect> {
    let assignments = code.local_assignments().into_iter();
    let suspects = assignments
        .filter(|it| it.variable == graded || it.shadows_global && !it.is_read && code.reads_global(it.variable));
    let own = |it: small_python::LocalAssignment| Suspect {
        function: it.function.into(),
        variable: it.variable.into(),
        line: it.line,
        is_graded: it.variable == graded,
        is_used_by_helper: it.is_read && !["on_write", "on_message", "on_tick"].contains(&it.function),
    };
    suspects.map(own).collect()
}

/// Revises `cause` to blame a suspect assignment that ran, if that explains the failure. Otherwise only mentions it.
///
/// `is_not_stored` says whether a value failed to get into the graded variable.
pub fn revise(run: &Run, suspects: &[Suspect], mut cause: Cause, is_not_stored: bool) -> Cause {
    let monitor = run.monitor();
    let observations = monitor.watch.as_ref().map_or(&[][..], |watch| &watch.observations);
    // If `cause` already blames an assignment that overwrote the value, keep it.
    let is_overwritten = !is_not_stored && matches!(cause.call, Some(CallQuery { focus: Focus::Change { .. }, .. }));
    let mut remark = None;
    for Suspect { function, variable, line, is_graded, is_used_by_helper } in suspects {
        let step = |observation: &Observation| Some(observation.lines.iter().find(|(other, _)| other == line)?.1);
        let calls: Vec<_> = observations.iter().filter_map(|it| Some((it, step(it)?))).collect();
        let Some((first, step)) = calls.first() else { continue };
        let fact = format!("Line {line} assigns to a local variable named {variable}, not to the global one.");
        // A handler that changes the global some other way uses the local on purpose.
        let is_deliberate = *is_used_by_helper || calls.iter().any(|(it, _)| it.changed_watched_variable());
        if is_overwritten || *is_graded && (!is_not_stored || is_deliberate) {
            remark = remark.or(Some(fact));
            continue;
        }
        let sentences = vec![fact, format!("Add “global {variable}” at the top of {function}().")];
        let call = Some(CallQuery { step: Some(*step), ..query(&monitor.call(first.call), Focus::Any) });
        return if *is_graded {
            Cause { sentences, call, blames_line: true, ..cause }
        } else {
            Cause { sentences: [cause.sentences, sentences].concat(), call, blames_line: true, ..cause }
        };
    }
    cause.sentences.extend(remark);
    cause
}
