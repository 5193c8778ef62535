//! The gossip stage: the single thread that handles gossip messages.
//!
//! `Gossiper.assassinateEndpoint` sleeps on this thread for the ring delay and four more rounds. Meanwhile no heartbeat
//! gets in or out, so its check that the target is silent always passes, and the peers mark the sleeping node down.

use super::gossip::INTERVAL;
use super::message::Message;
use super::{Cassandra, Ctx, Node};
use crate::protocol::{NodeId, Protocol};
use crate::time::Instant;

/// A blocked gossip stage and the messages that are waiting for it.
#[derive(Clone, Debug)]
pub struct BlockedStage {
    until: Instant,
    backlog: Vec<(NodeId, Message)>,
}

impl Node {
    /// Queues a gossip message if the stage is blocked. Returns whether it did.
    pub(super) fn defer(&mut self, from: NodeId, message: &Message) -> bool {
        let Some(stage) = self.blocked.as_mut().filter(|_| message.is_gossip()) else { return false };
        stage.backlog.push((from, message.clone()));
        true
    }
}

impl Cassandra {
    /// Blocks the stage for the duration of an assassination.
    pub(super) fn block_stage(&self, node: &mut Node, ctx: &Ctx<'_>) {
        let backlog = node.blocked.take().map_or_else(Vec::new, |stage| stage.backlog);
        node.blocked = Some(BlockedStage { until: ctx.steady + self.config.ring_delay + INTERVAL * 4, backlog });
    }

    /// Unblocks the gossip stage and handles its backlog, if the assassination's sleep has ended.
    pub(super) fn resume_stage(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if let Some(stage) = node.blocked.take_if(|stage| stage.until <= ctx.steady) {
            stage.backlog.iter().for_each(|(from, message)| self.message(node, ctx, *from, message));
        }
    }
}
