//! Leader election among the servers of a datacenter, as in hashicorp/raft 1.1 (`raft.go`), without pre-vote.
//!
//! A follower checks every 5 to 10 s whether it has heard from its leader within the last 5 s, and denies its vote
//! until that check fails. So the first candidate after a crash loses, the second usually splits the vote with it, and
//! a leader emerges one election timeout later.
//!
//! There is no log: a leader that is in contact with a quorum applies a write immediately and then replicates it.

use super::datacenters::Pool;
use super::rpc::jitter;
use super::{Consul, Ctx, Message, Node, Timer};
use crate::fingerprint::Fingerprint;
use crate::protocol::{Belief, NodeId, Note, Order, Protocol, Update};
use crate::report::{Count, Wait};
use crate::time::{Duration, Instant};

/// A message between servers, sent along with the sender's term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RaftMessage {
    /// The leader is alive, and its catalog is at `index`.
    Heartbeat {
        index: u32,
        voters: ServerSet,
    },
    /// The reply to a heartbeat.
    Ack,
    /// Requests a vote. `progress` is the term and index of the candidate's catalog.
    RequestVote {
        progress: (u32, u32),
    },
    Vote {
        granted: bool,
    },
}

/// A bit set of one datacenter's servers. There are at most 255 with consecutive IDs, so the low byte identifies each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServerSet([u8; 32]);

impl ServerSet {
    fn new(servers: &[NodeId]) -> Self {
        let mut bits = [0; 32];
        servers.iter().for_each(|server| bits[server.index() % 256 / 8] |= 1 << (server.index() % 8));
        Self(bits)
    }

    fn contains(&self, server: NodeId) -> bool {
        self.0[server.index() % 256 / 8] & 1 << (server.index() % 8) != 0
    }
}

/// One server's election state. The terms, the vote and the voters survive a restart.
#[derive(Clone, Debug)]
pub struct Raft {
    pub term: u32,
    /// The term of the leader that this server's catalog came from.
    pub(super) catalog_term: u32,
    voted_for: Option<NodeId>,
    /// The servers that count toward the quorum. Empty on a server that has not joined yet.
    pub voters: Vec<NodeId>,
    pub leader: Option<NodeId>,
    /// The most recent leader known to this server. Used only to report when another server takes over.
    last_leader: NodeId,
    /// The votes for this server. Empty unless it is a candidate.
    votes: Vec<NodeId>,
    /// The servers that granted or denied their vote in this server's latest candidacy, for display. Cleared when it
    /// follows a leader.
    pub(super) ballots: Vec<(NodeId, bool)>,
    /// When the election timer was last restarted.
    restarted_at: Instant,
    deadline: Instant,
    /// When this server last heard from a leader or granted a vote.
    heard_at: Option<Instant>,
    /// On the leader: each follower that has answered within the lease, and when it last did.
    pub followers: Vec<(NodeId, Instant)>,
}

impl Raft {
    /// Returns the state of a server in an established cluster of `voters`, led by the first.
    pub fn new(voters: Vec<NodeId>) -> Self {
        let term = u32::from(!voters.is_empty());
        Self {
            term,
            catalog_term: term,
            voted_for: None,
            leader: voters.first().copied(),
            last_leader: voters.first().copied().unwrap_or_default(),
            followers: voters.iter().skip(1).map(|voter| (*voter, Instant::ZERO)).collect(),
            voters,
            votes: Vec::new(),
            ballots: Vec::new(),
            restarted_at: Instant::ZERO,
            deadline: Instant::ZERO,
            heard_at: (term > 0).then_some(Instant::ZERO),
        }
    }

    /// Becomes a follower without a leader.
    pub fn step_down(&mut self) {
        (self.leader, self.heard_at) = (None, None);
        self.votes.clear();
        self.followers.clear();
    }

    /// Returns whether `me` is the leader and in contact with a quorum.
    pub fn can_write(&self, me: NodeId) -> bool {
        self.leader == Some(me) && self.is_quorum(self.followers.iter().map(|(follower, _)| *follower).chain([me]))
    }

    /// Returns whether these servers are a majority of the voters.
    fn is_quorum(&self, servers: impl Iterator<Item = NodeId>) -> bool {
        2 * servers.filter(|server| self.voters.contains(server)).count() > self.voters.len()
    }

    /// Restarts the election timer.
    pub fn reset_timer(&mut self, ctx: &mut Ctx<'_>, timeout: Duration) {
        self.deadline = ctx.steady + timeout + jitter(ctx, timeout);
        self.restarted_at = ctx.steady;
    }

    /// Returns a voter's election timeout for display: the wait from its last leader contact or candidacy to its next
    /// candidacy. If the next check is too early to start an election, assumes the latest possible time for the one
    /// after it.
    pub(super) fn election_timeout(&self, me: NodeId, now: Instant, timeout: Duration) -> Option<Wait> {
        let start = self.heard_at.unwrap_or(self.restarted_at);
        let end = if self.deadline.since(start) < timeout { self.deadline + timeout * 2 } else { self.deadline };
        let wait = Wait::new("election timeout", self.leader.unwrap_or_default(), end.since(start), end.since(now));
        (self.leader != Some(me) && self.voters.contains(&me)).then_some(wait)
    }

    /// Returns the granted and denied votes of the latest candidacy, each with the count that would decide the
    /// election.
    pub(super) fn tallies(&self) -> impl Iterator<Item = Count> {
        let voters = self.voters.len() as u32;
        let cast = |granted| self.ballots.iter().filter(|ballot| ballot.1 == granted).map(|ballot| ballot.0).collect();
        let votes = Count::new("votes", "Votes", cast(true), voters / 2 + 1);
        let refusals = Count::new("refusals", "Refusals", cast(false), voters.div_ceil(2));
        [votes, refusals].into_iter().filter(|tally| !tally.nodes.is_empty())
    }

    fn send(&self, ctx: &mut Ctx<'_>, to: NodeId, message: RaftMessage) {
        if to != ctx.me {
            ctx.send(to, Message::Raft { term: self.term, message });
        }
    }

    /// Adds the election state to the run's state hash.
    pub fn fingerprint(&self, hasher: &mut Fingerprint) {
        hasher.add(u64::from(self.term) << 32 | u64::from(self.leader.map_or(0, NodeId::number)));
        hasher.add(self.deadline.micros());
        self.voters.iter().chain(&self.voted_for).for_each(|server| hasher.add(server.number().into()));
    }
}

impl Consul {
    /// Runs a server's periodic Raft work: the leader sends heartbeats, and the others check their election timers.
    pub(super) fn raft_tick(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let Some(server) = &mut node.server else { return };
        let (raft, now, timeout) = (&mut server.raft, ctx.steady, self.raft_timeout);
        // The leader's lease is half the timeout.
        raft.followers.retain(|(_, answered)| now.since(*answered) * 2 <= timeout);
        let is_due = raft.deadline <= now;
        if is_due || raft.leader == Some(ctx.me) {
            raft.reset_timer(ctx, timeout);
        }
        // Heartbeats are one to two tenths of the timeout apart (`replication.go`).
        let tenth = Duration::from_micros(timeout.micros() / 10);
        let wait = (tenth + jitter(ctx, tenth)).min(raft.deadline.since(now));
        ctx.set_timer(wait, Timer::Lead);
        if raft.can_write(ctx.me) {
            self.run_autopilot(node, ctx);
            self.send_heartbeats(node, ctx);
        } else if raft.leader == Some(ctx.me) {
            raft.step_down();
        } else if is_due && raft.heard_at.is_none_or(|heard| now.since(heard) >= timeout) {
            self.campaign(node, ctx);
        }
    }

    /// Sends a heartbeat to the voters and to any other server in the LAN pool.
    pub(super) fn send_heartbeats(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let Some(server) = &mut node.server else { return };
        server.contact = Some(ctx.steady);
        let raft = &server.raft;
        for other in self.datacenters.servers(self.datacenters.of(ctx.me)) {
            if raft.voters.contains(&other) || self.is_there(ctx, other) {
                raft.send(
                    ctx,
                    other,
                    RaftMessage::Heartbeat { index: server.index, voters: ServerSet::new(&raft.voters) },
                );
            }
        }
    }

    fn campaign(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let Some(server) = &mut node.server else { return };
        let raft = &mut server.raft;
        raft.step_down();
        // As with `bootstrap_expect`, a new cluster forms once all of its servers have found each other.
        let servers = || self.datacenters.servers(self.datacenters.of(node.me));
        if raft.voters.is_empty() && servers().all(|other| self.belief(ctx.commons, ctx.me, other) == Belief::Alive) {
            raft.voters = servers().collect();
        }
        if raft.voters.contains(&ctx.me) {
            raft.term += 1;
            raft.ballots.clear();
            raft.voted_for = Some(ctx.me);
            for voter in &raft.voters {
                raft.send(ctx, *voter, RaftMessage::RequestVote { progress: (raft.catalog_term, server.index) });
            }
            self.count_vote(node, ctx, ctx.me);
        }
    }

    fn count_vote(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId) {
        let Some(server) = &mut node.server else { return };
        let raft = &mut server.raft;
        raft.votes.push(from);
        raft.ballots.retain(|(voter, _)| *voter != from);
        raft.ballots.push((from, true));
        if !raft.is_quorum(raft.votes.iter().copied()) {
            return;
        }
        let votes = raft.votes.iter().filter(|voter| raft.voters.contains(voter)).count() as u32;
        ctx.note(Note::TookOver { from: raft.last_leader, votes, of: raft.voters.len() as u32, range: None });
        raft.last_leader = ctx.me;
        (raft.leader, raft.catalog_term) = (Some(ctx.me), raft.term);
        raft.followers =
            raft.votes.drain(..).filter(|voter| *voter != ctx.me).map(|voter| (voter, ctx.steady)).collect();
        server.autopilot = super::autopilot::Autopilot::new(ctx.steady);
        // The `consul:new-leader` user event makes every agent sync its services.
        let event = Order::Tell(Update { subject: NodeId::NOBODY, version: raft.term });
        self.with_pool(node, ctx, Pool::Lan, |serf, member, ctx| serf.order(member, ctx, event));
        self.send_heartbeats(node, ctx);
        self.reconcile(node, ctx);
    }

    /// Handles a message from another server.
    pub(super) fn raft_message(
        &self,
        node: &mut Node,
        ctx: &mut Ctx<'_>,
        from: NodeId,
        term: u32,
        message: &RaftMessage,
    ) {
        let Some(server) = &mut node.server else { return ctx.refuse() };
        let raft = &mut server.raft;
        if matches!(message, RaftMessage::RequestVote { .. }) && raft.leader.is_some_and(|leader| leader != from) {
            return raft.send(ctx, from, RaftMessage::Vote { granted: false });
        }
        if term > raft.term {
            raft.step_down();
            (raft.term, raft.voted_for) = (term, None);
        }
        let is_current = term == raft.term;
        match message {
            RaftMessage::Heartbeat { .. } if !is_current => raft.send(ctx, from, RaftMessage::Ack),
            RaftMessage::Heartbeat { index, voters } => {
                raft.step_down();
                (raft.leader, raft.heard_at, server.contact) = (Some(from), Some(ctx.steady), Some(ctx.steady));
                raft.last_leader = from;
                raft.ballots.clear();
                raft.voters = self
                    .datacenters
                    .servers(self.datacenters.of(from))
                    .filter(|server| voters.contains(*server))
                    .collect();
                raft.send(ctx, from, RaftMessage::Ack);
                let is_new_leader = std::mem::replace(&mut raft.catalog_term, term) != term;
                if is_new_leader {
                    server.await_snapshot();
                }
                if is_new_leader || server.index < *index {
                    ctx.send(from, Message::Behind);
                }
            }
            RaftMessage::Ack if is_current && raft.leader == Some(ctx.me) => {
                raft.followers.retain(|(follower, _)| *follower != from);
                raft.followers.push((from, ctx.steady));
            }
            RaftMessage::RequestVote { progress } => {
                let granted = is_current && raft.voted_for.is_none() && *progress >= (raft.catalog_term, server.index);
                if granted {
                    (raft.voted_for, raft.heard_at) = (Some(from), Some(ctx.steady));
                }
                raft.send(ctx, from, RaftMessage::Vote { granted });
            }
            RaftMessage::Vote { granted: true } if is_current && !raft.votes.is_empty() => {
                self.count_vote(node, ctx, from);
            }
            RaftMessage::Vote { granted: false } if !raft.ballots.is_empty() => {
                if raft.ballots.iter().all(|(voter, _)| *voter != from) {
                    raft.ballots.push((from, false));
                }
            }
            RaftMessage::Ack | RaftMessage::Vote { .. } => {}
        }
    }
}
