//! How Valkey repairs one-sided membership: it repeats its MEET. PR numbers refer to valkey-io/valkey.
//!
//! A real node notices when a peer has no connection to it. The model has no inbound links, so a flag in the peer's
//! PONG reports this instead.

use super::links::State;
use super::message::PingKind;
use super::{Ctx, Millis, Node, Redis};
use crate::protocol::NodeId;

/// The known peers that may not know this node. Always empty in Redis.
#[derive(Clone, Debug, Default)]
pub(super) struct MeetRetries {
    /// Peers that have sent nothing since the handshake's PONG. A new link to one of them opens with a MEET (PR 461).
    pub unconfirmed: Vec<NodeId>,
    /// Peers with no link to this node, each with the time when that was noticed or a MEET was last sent (PRs 1307,
    /// 1441).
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
            self.send_ping(node, ctx, peer, PingKind::Meet);
        }
    }
}
