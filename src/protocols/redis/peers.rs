//! A node's timestamps for each peer: Redis's `pong_received`, `ping_sent` and `data_received`.
//!
//! 2,000 nodes make four million pairs, so only `pong_received` is stored for every pair. The other two are stored only
//! while a ping is outstanding.

use super::Millis;
use super::node_set::NodeSet;
use crate::fingerprint::Fingerprint;
use crate::kit::capacity::shrink;
use crate::protocol::NodeId;
use std::hint::select_unpredictable;

/// The pong time of unknown nodes and of the node itself. With this value, a ping is never due.
pub const NEVER_DUE: Millis = Millis::MAX;

/// The minimum cluster size for grouping gossip entries. Smaller clusters send too few entries to benefit.
const MIN_NODES_TO_GROUP: usize = 320;
/// How many gossip sections a node receives between two checks of whether most pongs came in the same second. See
/// [`Recent`].
const SECTIONS_PER_SCAN: u8 = 64;

/// One node's ping and pong times for all its peers.
#[derive(Clone, Debug, Default)]
pub struct Peers {
    pongs: Vec<Millis>,
    /// The peers whose last pong came in one particular second, if most peers' did. It may omit peers, but never
    /// includes a wrong one.
    recent: Option<Recent>,
    sections_until_scan: u8,
    /// A lower bound on the pong times of peers without an outstanding ping. It lets most cron runs skip the scan.
    oldest: Millis,
    /// The peers with an outstanding ping.
    awaited: NodeSet,
    /// The outstanding pings, sorted by peer. Blocks of 64 peers keep insertion cheap when a restarted node pings them
    /// all.
    pings: Vec<Vec<Ping>>,
}

/// The nodes whose last pong arrived during one given second. Gossip reports pong times only in whole seconds.
#[derive(Clone, Copy, Debug)]
pub struct Recent {
    /// The start of that second.
    pub second: Millis,
    pub nodes: NodeSet,
}

/// A ping that has not been answered.
#[derive(Clone, Copy, Debug)]
struct Ping {
    sent: Millis,
    /// When the target's silence began: `sent`, or the time of the last packet from the target since then.
    silent: Millis,
}

impl Recent {
    #[inline]
    fn update(&mut self, node: NodeId, pong: Millis) {
        self.nodes.set(node, pong.wrapping_sub(self.second) < 1_000);
    }
}

impl Peers {
    /// Creates a table with the given pong time for each node, and no outstanding pings.
    pub fn new(pongs: Vec<Millis>) -> Self {
        Self { pings: vec![Vec::new(); pongs.len() / 64 + 1], pongs, ..Self::default() }
    }

    /// Makes room for an unknown node. A process that has not started has no table yet.
    pub fn add_node(&mut self) {
        if !self.pongs.is_empty() {
            self.pongs.push(NEVER_DUE);
            self.pings.resize(self.pongs.len() / 64 + 1, Vec::new());
        }
    }

    /// Returns the time of the last pong from `of`, seen directly or through gossip.
    #[inline]
    pub fn pong(&self, of: NodeId) -> Millis {
        self.pongs[of.index()]
    }

    /// Merges pong times from gossip, keeping the later time for each node. A time of 0 changes nothing.
    #[inline]
    pub fn merge_pong_times(&mut self, times: impl Iterator<Item = (NodeId, Millis)>) {
        let pongs = &mut self.pongs[..];
        let raise = |(node, at): (NodeId, Millis)| {
            let pong = &mut pongs[node.index()];
            *pong = at.max(*pong);
            (node, *pong)
        };
        match &mut self.recent {
            Some(recent) => {
                times.filter(|(_, at)| *at > 0).map(raise).for_each(|(node, pong)| recent.update(node, pong))
            }
            None => times.map(raise).for_each(drop),
        }
    }

    /// Merges one gossiped pong time for a whole group of nodes. Skips the nodes whose stored pong time is already
    /// known to be at least as late.
    pub fn merge_group_pong_time(&mut self, group: Recent) {
        let news = match &self.recent {
            Some(recent) if recent.second >= group.second => group.nodes - recent.nodes,
            _ => group.nodes,
        };
        if !news.is_empty() {
            self.merge_pong_times(news.iter().map(|node| (node, group.second)));
        }
    }

    /// Returns the peers whose last pong came in one particular second, or `None` if most peers do not share a second.
    pub fn recent(&self) -> Option<&Recent> {
        self.recent.as_ref()
    }

    /// Counts a received gossip section, and occasionally checks whether most pongs came in the current second.
    pub fn refresh_recent(&mut self, now: Millis) {
        let second = now / 1_000 * 1_000;
        if self.pongs.len() < MIN_NODES_TO_GROUP || self.recent().is_some_and(|recent| recent.second == second) {
            return;
        }
        if self.sections_until_scan == 0 {
            self.sections_until_scan = SECTIONS_PER_SCAN;
            let is_recent = |pong: &Millis| pong.wrapping_sub(second) < 1_000;
            let is_majority = self.pongs.iter().copied().filter(is_recent).count() > self.pongs.len() / 2;
            let nodes = (0..self.pongs.len()).filter(|index| is_recent(&self.pongs[*index])).map(NodeId::at);
            self.recent = is_majority.then(|| Recent { second, nodes: nodes.collect() });
        }
        self.sections_until_scan -= 1;
    }

    /// Sets the time of the last pong from `of`, and clears any outstanding ping to it.
    pub fn reset(&mut self, of: NodeId, pong: Millis) {
        self.pongs[of.index()] = pong;
        if let Some(recent) = &mut self.recent {
            recent.update(of, pong);
        }
        self.oldest = self.oldest.min(pong);
        if self.awaited.remove(of) {
            let (block, position) = self.awaited.rank_in_block(of);
            self.pings[block].remove(position);
        }
    }

    /// Returns the peers with an outstanding ping.
    pub fn awaited(&self) -> &NodeSet {
        &self.awaited
    }

    /// Records an outstanding ping to `to`, replacing any earlier one.
    pub fn ping(&mut self, to: NodeId, now: Millis) {
        let ((block, index), ping) = (self.awaited.rank_in_block(to), Ping { sent: now, silent: now });
        if self.awaited.contains(to) {
            self.pings[block][index] = ping;
        } else {
            self.pings[block].insert(index, ping);
            self.awaited.insert(to);
        }
    }

    /// Records a packet from `from`. Any packet restarts the timeout of an outstanding ping.
    pub fn record_packet(&mut self, from: NodeId, now: Millis) {
        if self.awaited.contains(from) {
            let (block, index) = self.awaited.rank_in_block(from);
            let ping = &mut self.pings[block][index];
            ping.silent = ping.sent.max(now);
        }
    }

    /// Returns the time at which `node`'s silence began, or `None` if no ping to it is outstanding.
    pub(super) fn silent_since(&self, node: NodeId) -> Option<Millis> {
        let (block, index) = self.awaited.rank_in_block(node);
        self.awaited.contains(node).then(|| self.pings[block][index].silent)
    }

    /// Returns each node with an outstanding ping, in ascending order, and the time at which its silence began.
    pub fn silences(&self) -> impl Iterator<Item = (NodeId, Millis)> {
        self.pings.iter().flatten().zip(self.awaited.iter()).map(|(ping, to)| (to, ping.silent))
    }

    /// Calls `visit` with each node that has no outstanding ping and whose last pong came before `before`.
    pub fn visit_stale(&mut self, before: Millis, mut visit: impl FnMut(NodeId)) {
        if self.oldest >= before {
            return;
        }
        self.pings.iter_mut().for_each(shrink);
        let mut oldest = NEVER_DUE;
        for (index, pong) in self.pongs.iter().enumerate() {
            let pong = select_unpredictable(self.awaited.contains(NodeId::at(index)), NEVER_DUE, *pong);
            oldest = oldest.min(pong);
            if pong < before {
                visit(NodeId::at(index));
            }
        }
        self.oldest = oldest;
    }

    /// Adds the ping and pong times to the run's digest.
    pub fn fingerprint(&self, hasher: &mut Fingerprint) {
        let mut pings = self.awaited.iter().zip(self.pings.iter().flatten()).peekable();
        for (position, pong) in self.pongs.iter().enumerate() {
            let sent = pings.next_if(|(to, _)| to.index() == position).map_or(0, |(_, ping)| ping.sent);
            hasher.add(u64::from(*pong) << 32 | u64::from(sent));
        }
    }

    /// Returns the approximate heap size in bytes.
    pub fn size(&self) -> usize {
        size_of_val(&*self.pongs) + size_of_val(&*self.pings) + self.awaited.count() as usize * size_of::<Ping>()
    }
}
