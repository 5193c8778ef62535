//! Tracks which members are alive, leaving, left or failed (Serf's `serf.go: handleNodeJoin, handleNodeLeave,
//! handleNodeJoinIntent, handleNodeLeaveIntent, forceLeave, reconnect, reap`).

use super::{Ctx, Node, REAP_INTERVAL, Serf, Timer};
use crate::kit::broadcast_queue::Broadcast;
use crate::protocol::{Belief, NodeId, Note};
use crate::time::{Duration, Instant};
use serde::{Deserialize, Serialize};
use std::fmt;

/// How long an agent waits for its own broadcast to be sent (`config.go: BroadcastTimeout`).
pub const BROADCAST_TIMEOUT: Duration = Duration::from_secs(5);
/// How long intents about unknown members are kept (`config.go: RecentIntentTimeout`).
const RECENT_INTENT: Duration = Duration::from_secs(300);

/// The length to which the intent and event queues are periodically trimmed (`config.go: MaxQueueDepth`).
pub const MAX_QUEUE_DEPTH: usize = 4_096;

/// A member's status in Serf (`serf.go: MemberStatus`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// Unknown, or erased from the member list.
    None,
    /// Up, as far as this agent knows.
    Alive,
    /// Still up, but has announced that it will leave.
    Leaving,
    /// Left gracefully, or was forced to leave.
    Left,
    /// Declared dead by memberlist, without having announced that it would leave.
    Failed,
}

/// A member's status, and the Lamport time of the last intent about it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record(u32);

/// The number of low bits in a [`Record`] that hold the status.
const STATUS_BITS: u32 = 3;

impl Record {
    /// The record of a live member for which no intent has been received.
    pub const ALIVE: Self = Self::new(Status::Alive, 0);

    const fn new(status: Status, ltime: u32) -> Self {
        Self(ltime << STATUS_BITS | status as u32)
    }

    /// Returns the member's status.
    pub fn status(self) -> Status {
        match self.0 & ((1 << STATUS_BITS) - 1) {
            0 => Status::None,
            1 => Status::Alive,
            2 => Status::Leaving,
            3 => Status::Left,
            _ => Status::Failed,
        }
    }

    /// Returns the Lamport time of the last intent, or 0 if there was none.
    pub fn ltime(self) -> u32 {
        self.0 >> STATUS_BITS
    }
}

impl From<Record> for Belief {
    #[inline]
    fn from(record: Record) -> Self {
        match record.status() {
            Status::None => Self::Unknown,
            Status::Alive | Status::Leaving => Self::Alive,
            Status::Left => Self::Left,
            Status::Failed => Self::Dead,
        }
    }
}

impl From<Record> for u32 {
    fn from(record: Record) -> Self {
        record.0
    }
}

/// A broadcast announcing that a member is joining or leaving.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Intent {
    /// The Lamport time at which the intent was issued.
    pub ltime: u32,
    /// The member that is joining or leaving. For a forced leave, this is not the sender.
    pub subject: NodeId,
    /// Whether this is a join or a leave.
    pub kind: Kind,
}

/// The type of an [`Intent`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    /// The member is joining, or refuting a leave intent.
    Join,
    /// The member is leaving.
    Leave,
    /// The member is leaving, and must be erased from the member list.
    Prune,
}

impl Broadcast for Intent {
    /// Returns `None`, because Serf's broadcasts never replace each other (`broadcast.go: Invalidates`).
    fn topic(&self) -> Option<u16> {
        None
    }

    /// Returns the MessagePack size of `messageJoin` or `messageLeave` (`messages.go`). Excludes the subject's name,
    /// whose length is a setting.
    fn bytes(&self) -> u32 {
        if self.kind == Kind::Join { 16 } else { 23 }
    }
}

/// A member that has failed or left, and when this agent learned of it.
#[derive(Clone, Copy, Debug)]
pub struct Departed {
    subject: NodeId,
    since: Instant,
    failed: bool,
}

impl Departed {
    /// Packs the fields into one number for the run's state hash.
    pub fn fingerprint(&self) -> u64 {
        self.since.micros() << 20 ^ u64::from(self.subject.number()) << 1 | u64::from(self.failed)
    }
}

/// An intent about an unknown member, and when it was received.
#[derive(Clone, Copy, Debug)]
pub struct BufferedIntent {
    intent: Intent,
    at: Instant,
}

impl BufferedIntent {
    /// Packs the intent into one number for the run's state hash.
    pub fn fingerprint(&self) -> u64 {
        u64::from(self.intent.ltime) << 32 | u64::from(self.intent.subject.number()) << 2 | self.intent.kind as u64
    }
}

impl Node {
    /// Formats the number of members in each status, including this node.
    pub(super) fn census(&self) -> String {
        let failed = self.gone.iter().filter(|gone| gone.failed).count();
        let left = self.gone.len() - failed;
        let alive = self.known as usize - self.gone.len() - self.leaving as usize;
        format!("{alive} alive, {} leaving, {left} left, {failed} failed", self.leaving)
    }

    /// Restores the addresses of all members from the snapshot on disk (`snapshot.go`; optional in Serf's own agent).
    pub fn read_snapshot(&mut self) {
        self.member.know_all_addresses();
    }

    pub(super) fn failed(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.gone.iter().filter(|gone| gone.failed).map(|gone| gone.subject)
    }
}

/// An agent's progress through a graceful leave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// Not leaving.
    Alive,
    /// Broadcasting its leave intent.
    Intends,
    /// Waiting for memberlist to broadcast its leave message.
    Leaves,
    /// Waiting for the leave to spread before shutting down.
    Lingers,
}

impl fmt::Display for Phase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Alive => "alive",
            Self::Intends => "leaving: broadcasting its intent",
            Self::Leaves => "leaving: notifying memberlist",
            Self::Lingers => "left: waiting to shut down",
        })
    }
}

impl Serf {
    /// Handles memberlist's report that `subject` is alive. Does nothing if `subject` was only suspected.
    pub(super) fn joined(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId) {
        let record = ctx.commons.records.get(ctx.me, subject);
        let status = match record.status() {
            Status::Alive | Status::Leaving => return,
            Status::None => return self.meet(node, ctx, subject),
            Status::Left | Status::Failed => Status::Alive,
        };
        node.gone.retain(|gone| gone.subject != subject);
        ctx.commons.records.set(ctx.me, subject, Record::new(status, record.ltime()));
    }

    /// Adds a previously unknown member, and applies any intent about it that arrived earlier.
    fn meet(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId) {
        node.known += 1;
        let said = node.heard_intents.iter().find(|heard| heard.intent.subject == subject).map(|heard| heard.intent);
        let record = match said {
            None => Record::ALIVE,
            Some(Intent { ltime, kind: Kind::Join, .. }) => Record::new(Status::Alive, ltime),
            Some(Intent { ltime, .. }) => {
                node.leaving += 1;
                Record::new(Status::Leaving, ltime)
            }
        };
        ctx.commons.records.set(ctx.me, subject, record);
    }

    /// Handles memberlist's report that `subject` is gone: it has left if a leave intent came first, and failed
    /// otherwise. Returns the new belief, or `None` if nothing changed.
    pub(super) fn lost(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId) -> Option<Belief> {
        let record = ctx.commons.records.get(ctx.me, subject);
        let (status, belief) = match record.status() {
            Status::Leaving => (Status::Left, Belief::Left),
            Status::Alive => (Status::Failed, Belief::Dead),
            Status::None | Status::Left | Status::Failed => return None,
        };
        node.leaving -= u32::from(status == Status::Left);
        node.gone.push(Departed { subject, since: ctx.steady, failed: status == Status::Failed });
        ctx.commons.records.set(ctx.me, subject, Record::new(status, record.ltime()));
        Some(belief)
    }

    /// Applies a join or leave intent. Returns `true` if it is new and should be rebroadcast.
    pub(super) fn take_intent(&self, node: &mut Node, ctx: &mut Ctx<'_>, intent: Intent) -> bool {
        node.clock.witness(intent.ltime);
        let record = ctx.commons.records.get(ctx.me, intent.subject);
        match (record.status(), intent.kind) {
            (Status::None, _) => remember(node, ctx, intent),
            _ if intent.ltime <= record.ltime() => false,
            (status, Kind::Join) => {
                let back = status == Status::Leaving;
                node.leaving -= u32::from(back);
                let status = if back { Status::Alive } else { status };
                ctx.commons.records.set(ctx.me, intent.subject, Record::new(status, intent.ltime));
                true
            }
            _ if intent.subject == ctx.me && node.phase == Phase::Alive => {
                // Refute a leave intent about this node, which came from its previous process or from an operator.
                self.announce(node, ctx);
                false
            }
            (status, _) => {
                self.take_leave(node, ctx, intent, status);
                true
            }
        }
    }

    fn take_leave(&self, node: &mut Node, ctx: &mut Ctx<'_>, intent: Intent, status: Status) {
        let Intent { ltime, subject, kind } = intent;
        let status = match status {
            Status::Alive => {
                node.leaving += 1;
                Status::Leaving
            }
            Status::Failed => {
                node.gone.iter_mut().filter(|gone| gone.subject == subject).for_each(|gone| gone.failed = false);
                ctx.note(Note::Believes { subject, belief: Belief::Left, source: NodeId::NOBODY });
                Status::Left
            }
            other => other,
        };
        ctx.commons.records.set(ctx.me, subject, Record::new(status, ltime));
        if kind == Kind::Prune && status == Status::Leaving {
            ctx.set_timer(BROADCAST_TIMEOUT + self.lingers, Timer::Prune(subject));
        } else if kind == Kind::Prune {
            self.erase(node, ctx, subject);
        }
    }

    /// Removes `subject` from the member list.
    pub(super) fn erase(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId) {
        let status = ctx.commons.records.get(ctx.me, subject).status();
        if status == Status::None || subject == ctx.me {
            return;
        }
        ctx.commons.erased.insert(subject);
        node.known -= 1;
        node.leaving -= u32::from(status == Status::Leaving);
        node.gone.retain(|gone| gone.subject != subject);
        ctx.commons.records.set(ctx.me, subject, Record::default());
        ctx.note(Note::Believes { subject, belief: Belief::Unknown, source: NodeId::NOBODY });
    }

    /// Broadcasts a join intent for this node.
    pub(super) fn announce(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let intent = Intent { ltime: node.clock.time(), subject: ctx.me, kind: Kind::Join };
        self.take_intent(node, ctx, intent);
        node.intents.push(intent);
    }

    /// Broadcasts a leave intent on behalf of `subject`. With `prune`, members also erase it from their lists.
    pub(super) fn force_leave(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId, prune: bool) {
        let kind = if prune { Kind::Prune } else { Kind::Leave };
        let intent = Intent { ltime: node.clock.tick(), subject, kind };
        self.take_intent(node, ctx, intent);
        node.intents.push(intent);
    }

    /// Erases expired failed and left members, drops old intents about unknown members, and trims the queues.
    pub(super) fn reap(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        ctx.set_timer(REAP_INTERVAL, Timer::Reap);
        let now = ctx.steady;
        let keep = |gone: &Departed| if gone.failed { self.reconnect_timeout } else { self.tombstone_timeout };
        let is_old = |gone: &&Departed| now.since(gone.since) > keep(gone);
        let old: Vec<NodeId> = node.gone.iter().filter(is_old).map(|gone| gone.subject).collect();
        old.into_iter().for_each(|subject| self.erase(node, ctx, subject));
        node.heard_intents.retain(|heard| now.since(heard.at) <= RECENT_INTENT);
        node.intents.prune(MAX_QUEUE_DEPTH);
        self.shorten_events(node, ctx);
    }
}

/// Stores an intent about an unknown member, unless one at least as recent is stored. Returns `true` if it did.
fn remember(node: &mut Node, ctx: &Ctx<'_>, intent: Intent) -> bool {
    let heard = BufferedIntent { intent, at: ctx.steady };
    match node.heard_intents.iter_mut().find(|heard| heard.intent.subject == intent.subject) {
        Some(known) if intent.ltime <= known.intent.ltime => return false,
        Some(known) => *known = heard,
        None => node.heard_intents.push(heard),
    }
    true
}
