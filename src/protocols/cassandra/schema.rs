//! What all nodes share and none owns: the schema (`schema/MigrationManager.java`). A change is sent to all who are up. Gossip carries only its
//! version, and who sees a newer one for a minute asks for it.

use super::message::Message;
use super::state::Key;
use super::{Ctx, Node, Phase, Timer};
use crate::protocol::{Means, NodeId, Note, Update};
use crate::time::Duration;

/// `MigrationManager.MIGRATION_DELAY_IN_MS`: most changes come by themselves within that.
const MIGRATION_DELAY: Duration = Duration::from_secs(60);

/// Somebody changes the schema here.
pub fn change(node: &mut Node, ctx: &mut Ctx<'_>, version: u32) {
    adopt(node, ctx, version, NodeId::NOBODY);
    for other in node.live.clone() {
        ctx.send(other, Message::Schema(version));
    }
}

/// Takes over a schema, if it is newer, and says in gossip which one this node has now.
pub fn adopt(node: &mut Node, ctx: &mut Ctx<'_>, version: u32, from: NodeId) {
    let (held, update) = (node.heard_of(NodeId::NOBODY), Update { subject: NodeId::NOBODY, version });
    if version <= held {
        return if version > 0 {
            ctx.knew_it()
        };
    }
    node.hear(update);
    let means = if from == NodeId::NOBODY { Means::Own } else { Means::Rumor };
    ctx.note(Note::Learned { update, held, from, means });
    if from != NodeId::NOBODY {
        ctx.note(Note::Needed(update));
    }
    if node.phase == Phase::Gossips {
        node.change(ctx, Key::Schema, |values| values.schema = version);
    }
}

/// `other` has a newer schema. Who has just started asks for it at once.
pub fn plan_pull(node: &Node, ctx: &mut Ctx<'_>, other: NodeId) {
    let is_new = node.began.is_some_and(|began| ctx.steady.since(began) < MIGRATION_DELAY);
    ctx.set_timer(if is_new { Duration::ZERO } else { MIGRATION_DELAY }, Timer::PullSchema(other));
}

/// It has not come by itself.
pub fn pull(node: &Node, ctx: &mut Ctx<'_>, other: NodeId) {
    if is_behind(node, ctx, other) && node.live.contains(&other) {
        ctx.send(other, Message::AskSchema);
    }
}

/// Returns whether gossip says that `other` has a newer schema.
pub fn is_behind(node: &Node, ctx: &Ctx<'_>, other: NodeId) -> bool {
    ctx.commons.pool.get(node.peers[other.index()].values).schema > node.heard_of(NodeId::NOBODY)
}
