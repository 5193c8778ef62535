//! When a recording of real nodes is replayed, finds its client writes, and what caused each recorded state change.

use crate::explain::action::spec::{QuestionSpec, spec};
use crate::explain::check::spread;
use crate::explain::model::goal::Goal;
use crate::explain::output::{QuestionAction, Trigger};
use crate::protocol::{Means, NodeId, Note};
use crate::report::Origin;
use crate::sim::inspect::monitor::Activity;
use crate::sim::query::World;
use crate::time::micros;

/// Returns what to track for a client's write that a handler has replayed, and an id that no command has.
pub(crate) fn write(world: &dyn World, activity: &Activity<'_>) -> Option<(i32, QuestionSpec)> {
    activity.notes.iter().rev().find_map(|(node, note)| {
        let Note::Learned { update, means: Means::Own, .. } = *note else { return None };
        (world.note_origin(*node, note)? == Origin::Client).then(|| {
            let spec = spec(world, QuestionAction::Inject, vec![*node], Goal::Updates(vec![update]));
            (-1 - world.tally().order().len() as i32, spec)
        })
    })
}

/// Returns the cause that the recording gives for a change at a node. `member` is the node whose status changed.
pub(crate) fn trigger(
    world: &dyn World,
    activity: &Activity<'_>,
    goal: &Goal,
    member: Option<NodeId>,
) -> Option<Trigger> {
    let is_decisive = |note: &Note| match *note {
        Note::Believes { subject, .. } => member == Some(subject),
        Note::Learned { update, held, .. } => {
            spread::written(goal, world).iter().any(|asked| update.covers(*asked) && held < asked.version)
        }
        _ => false,
    };
    let mut notes = activity.notes.iter().rev();
    Some(match notes.find_map(|(node, note)| world.note_origin(*node, note).filter(|_| is_decisive(note)))? {
        Origin::Message { from, kind, sent } => Trigger::Message { from, kind, sent: micros(sent) },
        Origin::Timer => Trigger::Timer { id: "recorded-event".into() },
        Origin::Client | Origin::Unknown => Trigger::Elsewhere,
    })
}
