//! What all nodes share and none owns: the schema (`schema/MigrationCoordinator.java`). A change is sent to all who are up. Gossip carries only its
//! version, and who sees a newer one for a minute asks for it.

use super::knobs::Config;
use super::message::Message;
use super::state::Key;
use super::{Ctx, Node, Phase, Timer};
use crate::protocol::{Means, NodeId, Note, Update};
use crate::time::{Duration, Instant};

/// `MigrationCoordinator.MIGRATION_DELAY_IN_MS`: most changes come by themselves within that.
const MIGRATION_DELAY: Duration = Duration::from_secs(60);
/// `MigrationCoordinator.PULL_BACKOFF_INTERVAL_MS`.
const PULL_BACKOFF: Duration = Duration::from_secs(1);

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
    let delay = if has_just_started(node, ctx.steady) { Duration::ZERO } else { MIGRATION_DELAY };
    ctx.set_timer(delay, Timer::PullSchema(other));
}

/// Asks `other` for its schema if this node still lacks it, and plans the retry in case that fails.
pub fn pull(config: &Config, node: &Node, ctx: &mut Ctx<'_>, other: NodeId) {
    if !is_behind(node, ctx, other) {
        return;
    }
    // A pull from a peer that is marked down fails at once.
    let mut until_failure = Duration::ZERO;
    if node.live.contains(&other) {
        ctx.send(other, Message::AskSchema);
        until_failure = config.request_timeout;
    }
    if config.retries_schema_pull {
        let delay = if has_just_started(node, ctx.steady + until_failure) { PULL_BACKOFF } else { MIGRATION_DELAY };
        ctx.set_timer(until_failure + delay, Timer::PullSchema(other));
    }
}

/// `MigrationCoordinator.shouldPullImmediately`.
fn has_just_started(node: &Node, at: Instant) -> bool {
    node.began.is_some_and(|began| at.since(began) < MIGRATION_DELAY)
}

/// Returns whether gossip says that `other` has a newer schema.
fn is_behind(node: &Node, ctx: &Ctx<'_>, other: NodeId) -> bool {
    ctx.commons.pool.get(node.peers[other.index()].values).schema > node.heard_of(NodeId::NOBODY)
}
