//! A node's outbound connections (links), one to every other node that it knows.
//!
//! ```text
//!            cron               accepted
//!   down ───────────▶ opening ───────────▶ up
//!     ▲                 │ refused           │ refused; or silent for half a timeout,
//!     └─────────────────┴───────────────────┘ if it is older than a timeout
//! ```
//!
//! This module retransmits an unanswered SYN on TCP's schedule until Redis drops the link. Dropping a link closes its
//! connection, so a pong that is still in flight is lost.

use super::Millis;
use super::node_set::NodeSet;
use super::send_buffer::SendBuffers;
use super::valkey::Throttle;
use crate::kit::capacity::shrink;
use crate::protocol::{Connection, NodeId};
use crate::time::Duration;

/// The state of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// Not connected. The next cron run opens a connection.
    Down,
    /// Not connected, because the peer refused or closed the connection.
    Refused,
    Opening,
    Up,
    /// A node with a different ID answers at the peer's address, so the link is not reopened.
    Lost,
}

/// A link that is connecting, or was opened recently.
#[derive(Clone, Copy, Debug)]
struct Link {
    to: u16,
    /// The number of SYNs sent.
    tries: u8,
    /// When the link was created.
    since: Millis,
}

impl Link {
    fn to(&self) -> NodeId {
        NodeId::new(u32::from(self.to))
    }
}

/// The maximum number of refused links to retry per cron run.
///
/// Redis retries all of them every time, which is too slow to simulate when a third of a large cluster is down. Above
/// this limit, links take turns. A node that comes back connects to its peers, which then retry it at once.
const MAX_RETRIES_PER_CRON: u32 = 20;

/// All links of one node. A link that has been up for a long time is the default, and has no entry.
#[derive(Clone, Debug, Default)]
pub struct Links {
    /// The links that are connecting or were opened recently, sorted by node.
    young: Vec<Link>,
    /// The peers whose links are still connecting. Every packet checks this, and searching `young` would be slow.
    opening: NodeSet,
    /// The peers without a link. `refused` and `lost` are the subsets in those two states.
    missing: NodeSet,
    refused: NodeSet,
    lost: NodeSet,
    pub throttle: Throttle,
    pub buffers: SendBuffers,
}

impl Links {
    /// Returns the index in `young` of the link to `to`, or the index at which to insert it.
    fn index_of(&self, to: NodeId) -> Result<usize, usize> {
        self.young.binary_search_by_key(&to, Link::to)
    }

    /// Returns the state of the link to `to`.
    pub fn state(&self, to: NodeId) -> State {
        if !self.missing.contains(to) {
            if self.opening.contains(to) { State::Opening } else { State::Up }
        } else if self.refused.contains(to) {
            State::Refused
        } else if self.lost.contains(to) {
            State::Lost
        } else {
            State::Down
        }
    }

    /// Returns whether the current cron run can queue a ping to `to`. That needs a link, even one that is about to be
    /// refused.
    pub fn can_ping(&self, to: NodeId) -> bool {
        self.state(to) != State::Down && !self.throttle.skipped.contains(to)
    }

    /// Returns the nodes that refused the last connection attempt.
    pub fn refused(&self) -> NodeSet {
        self.refused
    }

    /// Returns the nodes to which a connection is being opened.
    pub fn opening(&self) -> NodeSet {
        self.opening
    }

    /// Marks a connection as up. Returns false if it was not being opened.
    pub fn establish(&mut self, to: NodeId) -> bool {
        self.opening.remove(to)
    }

    /// Returns whether the link to `to` was created before `before`. A link that is down or refused is not, because it
    /// is about to be reopened.
    pub fn is_older(&self, to: NodeId, before: Millis) -> bool {
        !matches!(self.state(to), State::Down | State::Refused)
            && !self.index_of(to).is_ok_and(|index| self.young[index].since >= before)
    }

    /// Returns the nodes to leave out of gossip: those without an address, and those with neither a link nor slots.
    /// `owners` are the nodes with slots.
    #[inline]
    pub fn excluded_from_gossip(&self, owners: &NodeSet) -> NodeSet {
        let mut excluded = self.missing;
        excluded -= owners;
        excluded |= &self.lost;
        excluded
    }

    /// Sets the state of the link to `to` as of time `since`, and discards its buffered messages.
    pub fn set(&mut self, to: NodeId, state: State, since: Millis) {
        let link = Link { to: to.number() as u16, tries: 1, since };
        let is_there = matches!(state, State::Opening | State::Up);
        match (self.index_of(to), is_there) {
            (Ok(index), true) => self.young[index] = link,
            (Err(index), true) => self.young.insert(index, link),
            (Ok(index), false) => _ = self.young.remove(index),
            (Err(_), false) => {}
        }
        self.buffers.drain(to, |_| {});
        self.opening.set(to, state == State::Opening);
        self.missing.set(to, !is_there);
        self.refused.set(to, state == State::Refused);
        self.lost.set(to, state == State::Lost);
    }

    /// Drops the link to `to`. The next cron run reopens it.
    pub fn drop(&mut self, to: NodeId) {
        self.set(to, State::Down, 0);
    }

    /// Records that `to` refused or closed the connection.
    pub fn refuse(&mut self, to: NodeId) {
        self.set(to, State::Refused, 0);
    }

    /// Records an inbound connection from `from`, so that a refused link to it is retried in the next cron run.
    pub fn heard(&mut self, from: NodeId) {
        self.refused.remove(from);
    }

    /// Removes all state for the link to `to`, so that it is not reopened.
    pub fn forget(&mut self, to: NodeId) {
        self.set(to, State::Up, 0);
    }

    /// Returns whether so many connections were refused that [`reopen`](Self::reopen) tries only some of them.
    pub(super) fn reopens_in_turns(&self) -> bool {
        self.refused.count() > MAX_RETRIES_PER_CRON
    }

    /// Reopens missing links and retransmits unanswered SYNs. Calls `ask` for each SYN to send.
    pub fn reopen(&mut self, now: Millis, turn: u32, timeout: Millis, mut ask: impl FnMut(NodeId)) {
        self.young.retain(|link| self.opening.contains(link.to()) || now.saturating_sub(link.since) <= timeout);
        if self.young.is_empty() && self.missing.is_empty() {
            self.young.shrink_to_fit();
            return;
        }
        let turns = self.refused.count().div_ceil(MAX_RETRIES_PER_CRON).max(1);
        let in_turn = self.refused.iter().skip((turns - 1 - turn % turns) as usize).step_by(turns as usize);
        let mut due = self.missing;
        due -= &self.refused;
        due -= &self.lost;
        in_turn.filter(|to| !self.throttle.skipped.contains(*to)).for_each(|to| due.insert(to));
        due.iter().for_each(|to| self.set(to, State::Opening, now));
        for link in &mut self.young {
            let waited = Duration::from_millis(now.saturating_sub(link.since).into());
            let is_retry_due = self.opening.contains(link.to()) && waited >= Connection::next_syn(link.tries);
            link.tries += u8::from(is_retry_due);
            if is_retry_due || due.contains(link.to()) {
                ask(link.to());
            }
        }
        shrink(&mut self.young);
    }

    /// Returns the approximate heap size in bytes.
    pub fn size(&self) -> usize {
        size_of_val(&*self.young) + self.throttle.size() + self.buffers.size()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refused_links_take_turns_unless_the_peer_connects_first() {
        let mut links = Links::default();
        (1..=60).for_each(|dead| links.refuse(NodeId::new(dead)));
        let mut ask = |turn: u32, back: u32| {
            links.heard(NodeId::new(back));
            let mut asked = Vec::new();
            links.reopen(100 * turn, turn, 2_000, |to| asked.push(to));
            asked.iter().for_each(|to| links.refuse(*to));
            asked
        };
        let mut all: Vec<_> = (0..3).flat_map(|turn| ask(turn, 99)).collect();
        all.sort_unstable();
        assert_eq!(all, (1..=60).map(NodeId::new).collect::<Vec<_>>());
        assert!((3..6).all(|turn| ask(turn, 7).contains(&NodeId::new(7))));
    }
}
