//! How Valkey repairs one-sided membership: it repeats its MEET. The numbers are pull requests of valkey-io/valkey.
//!
//! A real node notices that a peer has no connection to it. The model has no inbound links, so there a PONG says so.

use super::links::State;
use super::message::Greeting;
use super::{Ctx, Millis, Node, Redis};
use crate::protocol::NodeId;

/// The known peers that may not know this node. Always empty in Redis.
#[derive(Clone, Debug, Default)]
pub(super) struct MeetRetries {
    /// Peers that have sent nothing since the PONG that ended the handshake. A new link starts with a MEET (461).
    pub unconfirmed: Vec<NodeId>,
    /// Peers without a connection to this node, and when it noticed that or last sent them a MEET (1307, 1441).
    unlinked: Vec<(NodeId, Millis)>,
}

impl MeetRetries {
    /// Records a PING, PONG or MEET from a known peer.
    pub fn observe(&mut self, from: NodeId, has_link: bool, now: Millis) {
        self.unconfirmed.retain(|peer| *peer != from);
        if has_link {
            self.unlinked.retain(|(peer, _)| *peer != from);
        } else if !self.unlinked.iter().any(|(peer, _)| *peer == from) {
            self.unlinked.push((from, now));
        }
    }

    pub fn forget(&mut self, node: NodeId) {
        self.unconfirmed.retain(|peer| *peer != node);
        self.unlinked.retain(|(peer, _)| *peer != node);
    }
}

impl Redis {
    /// Sends a MEET to each peer that has not connected to this node within the handshake timeout.
    pub(super) fn repeat_meets(&self, node: &mut Node, ctx: &mut Ctx<'_>, now: Millis) {
        let mut due = Vec::new();
        for (peer, since) in &mut node.meet_retries.unlinked {
            if now.saturating_sub(*since) > self.config.handshake_timeout() && node.links.state(*peer) == State::Up {
                *since = now;
                due.push(*peer);
            }
        }
        for peer in due {
            self.greet(node, ctx, peer, Greeting::Meet);
        }
    }
}
