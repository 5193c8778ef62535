//! `add-node` acts as an operator at the new node, who runs `cluster join`, waits for the ring to be ready, and runs
//! `cluster commit`. A step that is blocked reports why, and is retried every ten seconds.

use super::message::AdminCommand;
use super::ring::{Document, Status};
use super::watcher::{PeerConnection, is_up};
use super::{Ctx, Node, Riak};
use crate::protocol::NodeId;
use std::rc::Rc;

/// The progress of an added node whose join is not committed yet.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Admission {
    pub contact: NodeId,
    has_requested_commit: bool,
}

impl Riak {
    /// Extends every node's ring and connection table for an added node. Consecutive nodes that shared a ring still do.
    pub(super) fn extend_tables(&self, nodes: &mut dyn Iterator<Item = &mut Node>) {
        let mut previous: Option<(Rc<Document>, Rc<Document>)> = None;
        for node in nodes {
            let padded = match previous {
                Some((old, padded)) if Rc::ptr_eq(&old, &node.ring) => padded,
                _ => Rc::new(node.ring.padded(self.config.nodes).into_owned()),
            };
            previous = Some((std::mem::replace(&mut node.ring, padded.clone()), padded));
            node.connections.resize(self.config.nodes as usize, PeerConnection::default());
            if node.me.number() == self.config.nodes {
                node.admission = Some(Admission::default());
            }
        }
    }

    /// Requests the commit as soon as every member has seen the staged join.
    #[cold]
    pub(super) fn commit_when_ready(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let Some(admission) = node.admission.as_mut().filter(|_| node.ring.cluster != ctx.me) else { return };
        let claimant = node.ring.claimant;
        if node.ring.status(ctx.me) != Status::Joining {
            node.admission = None;
        } else if !admission.has_requested_commit && node.ring.waits_for().is_empty() && is_up(ctx, claimant) {
            admission.has_requested_commit = true;
            // Push the ring before the commit, because the claimant may not know yet that every member has seen it.
            self.push(node, ctx, claimant);
            self.forward(node, ctx, AdminCommand::Commit);
        }
    }

    pub(super) fn retry_admission(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let Some(Admission { contact, .. }) = node.admission else { return };
        if node.ring.status(ctx.me) == Status::Joining {
            // If an unreachable member blocks the commit, report that member from here. The claimant's own error would
            // also list the live nodes whose gossip passes through it.
            match node.ring.waits_for().into_iter().find(|member| !is_up(ctx, *member)) {
                Some(member) => ctx.warn(format!("Cannot commit until node {member} is reachable or marked as down.")),
                None => self.forward(node, ctx, AdminCommand::Commit),
            }
        } else if node.ring.all().len() == 1 {
            ctx.warn(format!("Cannot join until node {contact} answers."));
            self.join(node, ctx, contact);
        }
    }
}
