//! What a node makes of what it is told: `Gossiper.notifyFailureDetector`, `applyStateLocally`, `handleMajorStateChange`, `markAlive`,
//! `markDead`, `removeEndpoint`; and of silence: `doStatusCheck` and `gms/FailureDetector.java`.

use super::message::{Answer, Delta, Message};
use super::state::{Digest, Key, Status};
use super::{Cassandra, Ctx, Node, Peer, Verdict, schema};
use crate::kit::phi::Rhythm;
use crate::protocol::{Belief, Means, NodeId, Note, Update};
use crate::time::{Duration, Instant};

/// Newer starts than this, in seconds from now, are not believed: `Gossiper.MAX_GENERATION_DIFFERENCE`.
const FARTHEST: u32 = 365 * 86_400;
/// How long the others remember that a node has left (`cassandra.very_long_time_ms`).
const VERY_LONG: Duration = Duration::from_secs(3 * 86_400);
/// The version of one who has said goodbye: no heartbeat of that life comes after it (`forceHighestPossibleVersionUnsafe`).
const LAST_VERSION: u32 = i32::MAX as u32;

impl Cassandra {
    /// Takes what is new in an ACK or ACK2.
    pub fn take(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, answer: &Answer) {
        ctx.mark("apply");
        let heard = node.heard.clone();
        for delta in &answer.deltas {
            if delta.subject != ctx.me {
                self.report(node, ctx, delta);
                self.apply(node, ctx, from, delta);
            }
        }
        if !answer.news.is_empty() && heard == node.heard {
            ctx.knew_it();
        }
    }

    /// A newer heartbeat is a sign of life, whoever brings it.
    fn report(&self, node: &mut Node, ctx: &mut Ctx<'_>, delta: &Delta) {
        let (place, held) = (delta.subject.index(), node.digests[delta.subject.index()]);
        let rhythm = &mut node.peers[place].rhythm;
        let mut is_newer = true;
        if !held.is_known() || delta.digest.generation > held.generation && !is_up(ctx, delta.subject) {
            *rhythm = Rhythm::new(ctx.steady, self.config.first_interval, Duration::ZERO);
        } else if delta.digest.generation > held.generation
            || delta.digest.generation == held.generation && delta.heartbeat > held.version
        {
            rhythm.beat(ctx.steady, self.config.longest_interval);
        } else {
            is_newer = false;
        }
        let mark = ctx.mark("arrival").holds(is_newer).about(delta.subject);
        if delta.digest.generation == held.generation {
            mark.numbers(delta.heartbeat, held.version);
        } else {
            mark.numbers(delta.digest.generation, held.generation);
        }
    }

    /// The later start counts; of the same, the greater version. What a node hears about itself does not: nothing can be refuted.
    fn apply(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, delta: &Delta) {
        let (subject, told) = (delta.subject, delta.digest);
        let held = node.digests[subject.index()];
        let is_absurd = held.is_known() && told.generation > self.wall_clock(ctx) + FARTHEST;
        if node.ignores(subject) || is_absurd || told.generation < held.generation {
            return;
        }
        let before = ctx.commons.pool.get(node.peers[subject.index()].values).status;
        let restarted = told.generation > held.generation;
        if restarted || told.version > held.version {
            ctx.mark("apply").about(subject);
            let peer = &mut node.peers[subject.index()];
            *peer = Peer { heartbeat: delta.heartbeat, values: delta.values, ..*peer };
            node.digests[subject.index()] = told;
            let known = if restarted { 0 } else { held.version };
            self.learn(node, ctx, from, subject, known);
        }
        let status = ctx.commons.pool.get(node.peers[subject.index()].values).status;
        match status {
            Status::Left | Status::Removed if restarted || before != status => {
                self.excise(node, ctx, subject, from);
            }
            Status::Shutdown if restarted => self.say_goodbye(node, ctx, subject, from),
            _ if status.is_dead() && restarted => {
                self.mark_down(node, ctx, subject, Belief::Dead, from);
                if status == Status::Removing {
                    self.hand_on(node, ctx, subject);
                }
            }
            _ if status.is_dead() => {}
            _ if restarted || !is_up(ctx, subject) || node.asked.iter().any(|(other, _)| *other == subject) => {
                // `StorageService.onRestart`: a peer that restarts before it is convicted is reported down, then up.
                if restarted && is_up(ctx, subject) {
                    ctx.mark("restarted").about(subject);
                    self.mark_down(node, ctx, subject, Belief::Dead, from);
                }
                self.ask_for_life(node, ctx, subject, restarted);
            }
            _ => {}
        }
    }

    /// Takes note of what users have written at `subject` since version `known` of it, and of its schema.
    fn learn(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, subject: NodeId, known: u32) {
        let values = *ctx.commons.pool.get(node.peers[subject.index()].values);
        let (held, update) = (node.heard_of(subject), Update { subject, version: values.written });
        if update.version > held {
            ctx.mark("apply").newer(update, held);
            node.hear(update);
            ctx.note(Note::Learned { update, held, from, means: Means::Rumor });
            ctx.note(Note::Needed(update));
        }
        if values.has_changed(Key::Schema, known) && values.schema > node.heard_of(NodeId::NOBODY) {
            schema::plan_pull(node, ctx, subject);
        }
    }

    /// Before a node counts as up, it must answer. Since 5.0.7, only one echo per generation of a peer is in flight
    /// (`Gossiper.inflightEcho`).
    fn ask_for_life(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId, restarted: bool) {
        match node.asked.iter_mut().find(|(other, _)| *other == subject) {
            Some((_, sent)) if self.config.single_echo && !restarted && !self.has_expired(ctx, *sent) => return,
            Some((_, sent)) => *sent = ctx.steady,
            None => node.asked.push((subject, ctx.steady)),
        }
        ctx.mark("echo");
        ctx.send(subject, Message::Echo(ctx.steady));
    }

    /// Returns whether the reply to an echo that this node sent at `sent` is no longer awaited (`net/RequestCallbacks`).
    pub(super) fn has_expired(&self, ctx: &Ctx<'_>, sent: Instant) -> bool {
        self.config.measured && ctx.steady.since(sent) > self.config.request_timeout
    }

    /// It has answered.
    pub fn mark_up(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId) {
        let asked = node.asked.len();
        node.asked.retain(|(other, _)| *other != subject);
        if node.asked.len() < asked {
            node.unreachable.retain(|other| *other != subject);
            node.graves.retain(|(other, _)| *other != subject);
            ctx.mark("up").about(subject);
            judge(node, ctx, subject, Belief::Alive, NodeId::NOBODY);
        }
    }

    /// From now on a node counts as down.
    pub fn mark_down(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId, belief: Belief, from: NodeId) {
        if !node.unreachable.contains(&subject) {
            node.unreachable.push(subject);
        }
        node.asked.retain(|(other, _)| *other != subject);
        self.config.connections.interrupt(ctx, subject);
        judge(node, ctx, subject, belief, from);
    }

    /// A node has said that it stops; or nobody has heard of it since, and its last status was that.
    pub fn say_goodbye(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId, from: NodeId) {
        let place = subject.index();
        if !node.digests[place].is_known() {
            return;
        }
        let mut values = ctx.commons.pool.get(node.peers[place].values).at(Key::Status, LAST_VERSION);
        values.status = Status::Shutdown;
        node.peers[place].values = ctx.commons.pool.keep(values);
        node.peers[place].heartbeat = LAST_VERSION;
        node.digests[place].version = LAST_VERSION;
        self.mark_down(node, ctx, subject, Belief::Left, from);
    }

    /// A node is no longer a member. For a while nothing is believed about it, because others have not heard of that yet.
    pub fn excise(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId, from: NodeId) {
        node.unreachable.retain(|other| *other != subject);
        node.asked.retain(|(other, _)| *other != subject);
        node.storage.hints.take(|owner| owner == subject);
        self.quarantine(node, ctx, subject);
        node.graves.push((subject, ctx.steady + VERY_LONG));
        judge(node, ctx, subject, Belief::Left, from);
    }

    fn quarantine(&self, node: &mut Node, ctx: &Ctx<'_>, subject: NodeId) {
        node.quarantined.retain(|(other, _)| *other != subject);
        node.quarantined.push((subject, ctx.steady + self.config.ring_delay * 2));
    }

    /// Looks who has been silent for improbably long, and whom to forget.
    pub fn check_all(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let now = ctx.steady;
        node.quarantined.retain(|(_, until)| *until > now);
        let gone = |node: &Node| node.graves.iter().find(|(_, until)| *until <= now).map(|(subject, _)| *subject);
        while let Some(subject) = gone(node) {
            self.evict(node, ctx, subject);
        }
        if self.has_paused(node, now) {
            return;
        }
        let is_silent = |subject: &&NodeId| node.peers[subject.index()].rhythm.exponential(now) > self.config.threshold;
        let convicted: Vec<_> = node.live.iter().filter(is_silent).copied().collect();
        for subject in convicted {
            let phi = node.peers[subject.index()].rhythm.exponential(now);
            ctx.mark("convict").about(subject).numbers(phi, self.config.threshold);
            match ctx.commons.pool.get(node.peers[subject.index()].values).status {
                Status::Shutdown => self.say_goodbye(node, ctx, subject, NodeId::NOBODY),
                _ => self.mark_down(node, ctx, subject, Belief::Dead, NodeId::NOBODY),
            }
        }
        self.forget_strangers(node, ctx);
    }

    /// Who has stood still itself has no right to judge: not now, and not for as long as it takes for a pause.
    fn has_paused(&self, node: &mut Node, now: Instant) -> bool {
        let longest = self.config.longest_pause;
        if now.since(node.checked) > longest {
            node.paused = Some(now);
        }
        node.checked = now;
        node.paused.is_some_and(|paused| now.since(paused) < longest)
    }

    /// Who never came to own anything, and is silent, is forgotten: to Cassandra, a “fat client”.
    fn forget_strangers(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let is_stranger = |subject: &&NodeId| {
            let peer = &node.peers[subject.index()];
            let timeout = match ctx.commons.pool.get(peer.values).status {
                Status::None => self.config.ring_delay,
                Status::Boot => self.config.failed_bootstrap_timeout,
                _ => return false,
            };
            peer.rhythm.silence(ctx.steady) > timeout && node.digests[subject.index()] != Digest::SAVED
        };
        let strangers: Vec<_> = node.live.iter().chain(&node.unreachable).filter(is_stranger).copied().collect();
        strangers.into_iter().for_each(|subject| self.evict(node, ctx, subject));
    }

    /// Forgets all about a node.
    fn evict(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId) {
        node.unreachable.retain(|other| *other != subject);
        node.asked.retain(|(other, _)| *other != subject);
        node.graves.retain(|(other, _)| *other != subject);
        node.digests[subject.index()] = Digest::default();
        node.peers[subject.index()] = Peer::default();
        self.quarantine(node, ctx, subject);
        judge(node, ctx, subject, Belief::Unknown, NodeId::NOBODY);
    }
}

fn is_up(ctx: &Ctx<'_>, subject: NodeId) -> bool {
    ctx.commons.views.get(ctx.me, subject).0 == Belief::Alive
}

/// Changes what this node takes another for, and says so.
fn judge(node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId, belief: Belief, source: NodeId) {
    let Verdict(before) = ctx.commons.views.get(ctx.me, subject);
    if before == belief {
        return;
    }
    if before == Belief::Alive {
        node.live.retain(|other| *other != subject);
    } else if belief == Belief::Alive {
        node.live.push(subject);
    }
    ctx.commons.views.set(ctx.me, subject, Verdict(belief));
    ctx.note(Note::Believes { subject, belief, source });
}
