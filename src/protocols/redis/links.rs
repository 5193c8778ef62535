//! The connections that a node has opened: one to every other node it knows.
//!
//! ```text
//!            cron               accepted
//!   down ───────────▶ opening ───────────▶ up
//!     ▲                 │ refused           │ refused; or silent for half a timeout,
//!     └─────────────────┴───────────────────┘ if it is older than a timeout
//! ```
//!
//! An unanswered SYN is repeated here, on TCP's schedule, until Redis gives the connection up. Dropping a link
//! closes its connection, so a pong that is still on its way is lost.

use super::Millis;
use super::node_set::NodeSet;
use super::send_buffer::SendBuffers;
use super::valkey::Throttle;
use crate::kit::snug::give_back;
use crate::protocol::{Connection, NodeId};
use crate::time::Duration;

/// How a connection stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// There is none: the next cron opens one.
    Down,
    /// The same, because nobody listens there.
    Refused,
    Opening,
    Up,
    /// Another node answers at its address: it is not tried again.
    Lost,
}

/// A connection that is being made, or was made lately.
#[derive(Clone, Copy, Debug)]
struct Link {
    to: u16,
    /// How often TCP has asked for it.
    tries: u8,
    /// When it was made.
    since: Millis,
}

impl Link {
    fn to(&self) -> NodeId {
        NodeId::new(u32::from(self.to))
    }
}

/// Redis knocks in every cron wherever it was refused. Of more than so many, here each is asked in turn, else a third of a large cluster that is gone
/// would keep the rest of this program busy; who is back connects to the others, and is asked at once.
const MOST_ASKED: u32 = 20;

/// All connections of one node. Those that have been up for long are not written down.
#[derive(Clone, Debug, Default)]
pub struct Links {
    /// In the order of the nodes.
    young: Vec<Link>,
    /// The young ones that are not up yet. Every packet asks for this, and searching the list would be slow.
    opening: NodeSet,
    /// To whom there is none, for whatever reason; and for which, where it has one.
    missing: NodeSet,
    refused: NodeSet,
    lost: NodeSet,
    pub throttle: Throttle,
    pub buffers: SendBuffers,
}

impl Links {
    /// Where the connection to a node stands among the young ones, or would.
    fn place(&self, to: NodeId) -> Result<usize, usize> {
        self.young.binary_search_by_key(&to, Link::to)
    }

    /// How the connection to a node stands.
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

    /// Returns whether the current cron has a link to queue a ping on, even one that is about to be refused.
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

    /// Those of these nodes whose connection was made before then, and is not about to be made anew.
    pub fn older(&self, nodes: NodeSet, before: Millis) -> NodeSet {
        nodes
            - (self.missing - self.lost)
            - self.young.iter().filter(|link| link.since >= before).map(Link::to).collect()
    }

    /// Who is not worth gossip: it has no address, or neither a connection nor, as `masters` have, slots.
    pub fn hushed(&self, masters: NodeSet) -> NodeSet {
        (self.missing - masters) | self.lost
    }

    /// Notes how the connection to a node stands from `since` on.
    pub fn set(&mut self, to: NodeId, state: State, since: Millis) {
        let link = Link { to: to.number() as u16, tries: 1, since };
        let is_there = matches!(state, State::Opening | State::Up);
        match (self.place(to), is_there) {
            (Ok(place), true) => self.young[place] = link,
            (Err(place), true) => self.young.insert(place, link),
            (Ok(place), false) => _ = self.young.remove(place),
            (Err(_), false) => {}
        }
        self.buffers.drain(to, |_| {});
        self.opening.set(to, state == State::Opening);
        self.missing.set(to, !is_there);
        self.refused.set(to, state == State::Refused);
        self.lost.set(to, state == State::Lost);
    }

    /// The connection is gone.
    pub fn drop(&mut self, to: NodeId) {
        self.set(to, State::Down, 0);
    }

    /// Nobody listens there.
    pub fn refuse(&mut self, to: NodeId) {
        self.set(to, State::Refused, 0);
    }

    /// Somebody there has connected to this node.
    pub fn heard(&mut self, from: NodeId) {
        self.refused.remove(from);
    }

    /// The node is no longer known.
    pub fn forget(&mut self, to: NodeId) {
        self.set(to, State::Up, 0);
    }

    /// Returns whether so many connections were refused that [`reopen`](Self::reopen) tries only some of them.
    pub(super) fn reopens_in_turns(&self) -> bool {
        self.refused.count() > MOST_ASKED
    }

    /// Makes every missing connection anew, and repeats what TCP repeats. `ask` is called for each packet that leaves.
    pub fn reopen(&mut self, now: Millis, turn: u32, timeout: Millis, ask: impl FnMut(NodeId)) {
        self.young.retain(|link| self.opening.contains(link.to()) || now.saturating_sub(link.since) <= timeout);
        if self.young.is_empty() && self.missing.is_empty() {
            self.young.shrink_to_fit();
            return;
        }
        let turns = self.refused.count().div_ceil(MOST_ASKED).max(1);
        let in_turn = self.refused.iter().skip((turns - 1 - turn % turns) as usize).step_by(turns as usize);
        let mut asked =
            (self.missing - self.refused - self.lost) | (in_turn.collect::<NodeSet>() - self.throttle.skipped);
        asked.iter().for_each(|to| self.set(to, State::Opening, now));
        for link in &mut self.young {
            let waited = Duration::from_millis(now.saturating_sub(link.since).into());
            if self.opening.contains(link.to()) && waited >= Connection::next_syn(link.tries) {
                link.tries += 1;
                asked.insert(link.to());
            }
        }
        give_back(&mut self.young);
        asked.iter().for_each(ask);
    }

    /// Roughly how many bytes they take.
    pub fn size(&self) -> usize {
        size_of_val(&*self.young) + self.throttle.size() + self.buffers.size()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn where_nobody_listens_many_are_asked_in_turn_and_who_is_back_at_once() {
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
