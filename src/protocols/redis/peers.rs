//! When a node last heard of each other one, and since when it waits for an answer: Redis' `pong_received`, `ping_sent`, `data_received`.
//!
//! There are four million pairs among 2,000 nodes. Only the first is kept for each; the others matter while an answer is awaited.

use super::Millis;
use super::node_set::NodeSet;
use crate::fingerprint::Fingerprint;
use crate::kit::snug::give_back;
use crate::protocol::NodeId;
use std::hint::select_unpredictable;

/// The pong of a node that is not known, and one's own: no ping is ever due.
pub const NEVER_DUE: Millis = Millis::MAX;

/// One node's times of all.
#[derive(Clone, Debug, Default)]
pub struct Peers {
    pongs: Vec<Millis>,
    /// Nobody whose answer is not awaited has an older pong: most crons need not look.
    oldest: Millis,
    /// Whose answers are awaited; and the same in order, each with its times.
    awaited: NodeSet,
    /// In blocks of 64 nodes, so that an insertion stays cheap when a restarted node pings all others.
    pings: Vec<Vec<Ping>>,
}

/// A ping that has not been answered.
#[derive(Clone, Copy, Debug)]
struct Ping {
    sent: Millis,
    /// That, or when something else has come from its target since.
    silent: Millis,
}

impl Peers {
    /// With these pongs, by node, and no ping under way.
    pub fn new(pongs: Vec<Millis>) -> Self {
        Self { pings: vec![Vec::new(); pongs.len() / 64 + 1], pongs, ..Self::default() }
    }

    /// When the last pong of a node came, here or elsewhere.
    #[inline]
    pub fn pong(&self, of: NodeId) -> Millis {
        self.pongs[of.index()]
    }

    /// Somebody else had a pong of a node then.
    #[inline]
    pub fn hear_of(&mut self, of: NodeId, at: Millis) {
        let pong = &mut self.pongs[of.index()];
        *pong = at.max(*pong);
    }

    /// The last pong of a node counts as having come then, and no other is awaited.
    pub fn reset(&mut self, of: NodeId, pong: Millis) {
        self.pongs[of.index()] = pong;
        self.oldest = self.oldest.min(pong);
        if self.awaited.remove(of) {
            let (block, place) = self.awaited.rank_in_block(of);
            self.pings[block].remove(place);
        }
    }

    /// Whose answers are awaited.
    pub fn awaited(&self) -> &NodeSet {
        &self.awaited
    }

    /// From now on an answer is awaited.
    pub fn ping(&mut self, to: NodeId, now: Millis) {
        let ((block, place), ping) = (self.awaited.rank_in_block(to), Ping { sent: now, silent: now });
        if self.awaited.contains(to) {
            self.pings[block][place] = ping;
        } else {
            self.pings[block].insert(place, ping);
            self.awaited.insert(to);
        }
    }

    /// Whatever comes from a node counts as a sign of life.
    pub fn hear_from(&mut self, from: NodeId, now: Millis) {
        if self.awaited.contains(from) {
            let (block, place) = self.awaited.rank_in_block(from);
            let ping = &mut self.pings[block][place];
            ping.silent = ping.sent.max(now);
        }
    }

    /// Returns since when a node has been silent, if a ping to it is unanswered.
    pub(super) fn silent_since(&self, node: NodeId) -> Option<Millis> {
        let (block, place) = self.awaited.rank_in_block(node);
        self.awaited.contains(node).then(|| self.pings[block][place].silent)
    }

    /// Who of these owes an answer and has been silent since before then.
    pub fn silent(&self, among: NodeSet, before: Millis) -> NodeSet {
        if among.is_empty() {
            return among;
        }
        let pings = self.awaited.iter().zip(self.pings.iter().flatten());
        among & pings.filter(|(_, ping)| ping.silent < before).map(|(to, _)| to).collect()
    }

    /// Who owes none, and whose last pong came before then.
    pub fn stale(&mut self, before: Millis) -> NodeSet {
        let mut stale = NodeSet::default();
        if self.oldest < before {
            self.pings.iter_mut().for_each(give_back);
            let mut oldest = NEVER_DUE;
            for (place, pong) in self.pongs.iter().enumerate() {
                let pong = select_unpredictable(self.awaited.contains(NodeId::at(place)), NEVER_DUE, *pong);
                oldest = oldest.min(pong);
                if pong < before {
                    stale.insert(NodeId::at(place));
                }
            }
            self.oldest = oldest;
        }
        stale
    }

    /// Adds them to a run's digest.
    pub fn fingerprint(&self, print: &mut Fingerprint) {
        let mut pings = self.awaited.iter().zip(self.pings.iter().flatten()).peekable();
        for (place, pong) in self.pongs.iter().enumerate() {
            let sent = pings.next_if(|(to, _)| to.index() == place).map_or(0, |(_, ping)| ping.sent);
            print.add(u64::from(*pong) << 32 | u64::from(sent));
        }
    }

    /// Roughly how many bytes they take.
    pub fn size(&self) -> usize {
        size_of_val(&*self.pongs) + size_of_val(&*self.pings) + self.awaited.count() as usize * size_of::<Ping>()
    }
}
