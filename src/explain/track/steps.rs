//! Picks the milestones after an action, such as the first suspicion, from the notes that nodes emit.

use crate::explain::action::spec::QuestionSpec;
use crate::explain::output::{QuestionAction, QuestionKind, QuestionStep, StepId};
use crate::protocol::{Belief, NodeId, Note};
use crate::sim::query::World;
use crate::time::micros;

/// Adds a step for `note` if it is relevant to the action `spec`, and is the first of its kind.
pub(super) fn add(
    steps: &mut Vec<QuestionStep>,
    spec: &QuestionSpec,
    healed_sides: &[u16],
    world: &dyn World,
    node: NodeId,
    note: &Note,
) {
    use QuestionKind::{Back, Dead, Leader, Left, Members, Service, Split};
    let (id, peer, votes) = match (*note, spec.goal.kind()) {
        (Note::Believes { subject, belief, .. }, kind) if subject != node => {
            let id = match (belief, kind) {
                (Belief::Suspect, Dead | Left | Split | Service | Leader) => StepId::Suspected,
                (Belief::Dead, Dead | Left | Split | Service | Leader) => StepId::DeclaredDead,
                (Belief::Left, Left | Leader) => StepId::SeenLeaving,
                (Belief::Alive, Back | Members) => StepId::SeenAlive,
                _ => return,
            };
            (id, subject, None)
        }
        (Note::Serves(false), Service) => (StepId::Refused, NodeId::NOBODY, None),
        (Note::TookOver { from, votes, of, .. }, kind @ (Service | Leader)) => {
            (if kind == Leader { StepId::Elected } else { StepId::TookOver }, from, (votes > 0).then_some([votes, of]))
        }
        _ => return,
    };
    // The other side's accusations make nodes doubt their own side for a moment. The end of that is no reunion.
    let is_reunion = spec.goal.kind() == Members && matches!(spec.action, QuestionAction::Heal | QuestionAction::Join);
    let side = |node: NodeId| healed_sides.get(node.index());
    if is_reunion && side(node).is_some() && side(node) == side(peer) {
        return;
    }
    let is_subject = || match spec.goal.kind() {
        Split => world.is_up(peer) && !world.are_linked(node, peer),
        _ => spec.subjects.is_empty() || spec.subjects.binary_search(&peer).is_ok(),
    };
    if steps.iter().all(|step| step.id != id) && (!matches!(note, Note::Believes { .. }) || is_subject()) {
        steps.push(QuestionStep { id, at: micros(world.now()), node, peer, votes });
    }
}
