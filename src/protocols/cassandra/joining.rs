//! How a node comes and goes: `service/StorageService.java: prepareToJoin, joinTokenRing, decommission, removeNode`;
//! `Gossiper.doShadowRound, maybeFinishShadowRound, stop, advertiseRemoving, assassinateEndpoint`.
//!
//! ```text
//!   shadow round      no status            BOOT                      NORMAL           LEAVING        LEFT
//!   who is there? ──▶ settles, 8 s ──▶ takes over data, 30 s ──▶ serves its keys ──▶ hands over, 30 s ──▶ 30 s, then it stops
//! ```

use super::gossip::INTERVAL;
use super::message::{Answer, Message};
use super::state::{Digest, Key, Status, Values};
use super::warmup::History;
use super::{Cassandra, Ctx, Node, Peer, Phase, Timer};
use crate::kit::phi::Rhythm;
use crate::protocol::{Belief, NodeId, Start};
use crate::time::Duration;

/// The cluster was started one hour before the run, by a clock that counts seconds since shortly before.
const FOUNDED: u32 = 10;
const HOUR: u32 = 3_600;
/// `LoadBroadcaster.BROADCAST_INTERVAL`.
pub const LOAD_INTERVAL: Duration = Duration::from_secs(60);
/// After so many seconds without an answer the seeds are asked again (CASSANDRA-8072).
const ASKS_AGAIN: u64 = 5;
/// The shortest `Gossiper.waitToSettle`: five seconds, and then three polls a second apart.
const SETTLE_TIME: Duration = Duration::from_secs(8);

/// A node that has not begun to gossip: it asks who is there, so that it does not take a place that is not its own.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Asking {
    /// For how many seconds.
    waited: u64,
    answered: bool,
    /// Seeds that have not started either.
    alike: Vec<NodeId>,
    /// What the others have of a node at its address.
    predecessor: Status,
    /// The other members of the ring, by the answer.
    members: Vec<NodeId>,
    /// Another node that is joining or leaving, by the answer.
    conflict: Option<(NodeId, Status)>,
}

/// An operator's order to remove a node, and what was known of it then.
#[derive(Clone, Copy, Debug)]
pub struct Removal {
    pub subject: NodeId,
    digest: Digest,
    assassinates: bool,
}

impl Cassandra {
    /// Seconds of a node's wall clock, which number its starts.
    pub fn wall_clock(&self, ctx: &Ctx<'_>) -> u32 {
        FOUNDED + HOUR + (ctx.now.micros() / 1_000_000) as u32
    }

    /// A node of a cluster that was running before the run.
    pub fn found(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let present = self.config.present as usize;
        let mut values = Values { status: Status::Normal, ..Values::default() }.at(Key::Fixed, 1).at(Key::Status, 2);
        if self.config.measured {
            values = values.at(Key::Schema, 3).at(Key::Load, 4);
        }
        let History { mean_gap, gaps, transit } = self.config.history;
        let rhythm = Rhythm::new(ctx.steady, mean_gap, Duration::ZERO).settled(gaps);
        let peer = Peer { rhythm, heartbeat: HOUR, values: ctx.commons.pool.keep(values) };
        (node.generation, node.version, node.phase) = (FOUNDED, HOUR, Phase::Gossips);
        node.has_joined = true;
        node.warm_until = ctx.steady + transit;
        node.peers[..present].fill(peer);
        node.digests[..present].fill(Digest { generation: FOUNDED, version: HOUR });
        node.live = (0..present).map(NodeId::at).filter(|other| *other != ctx.me).collect();
        // Processes started at different moments.
        for (period, timer) in [(INTERVAL, Timer::Gossip), (LOAD_INTERVAL, Timer::Load)] {
            let wait = Duration::from_micros(ctx.dice.bits() % period.micros());
            ctx.set_timer(wait, timer);
        }
    }

    /// Stands in for the heartbeats that would have been in flight when the run began. Without them, a slow network
    /// would look like a silence.
    pub(super) fn receive_earlier_heartbeats(&self, node: &mut Node, ctx: &Ctx<'_>) {
        if ctx.steady >= node.warm_until {
            return;
        }
        for subject in &node.live {
            if node.digests[subject.index()] == (Digest { generation: FOUNDED, version: HOUR }) {
                node.peers[subject.index()].rhythm.end_silence(ctx.steady);
            }
        }
    }

    /// A process starts, and asks before it says anything of itself.
    pub fn boot(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        if let Start::Joining(door) = how {
            node.door = door;
            node.has_joined = false;
            node.saved.clear();
        }
        node.generation = self.wall_clock(ctx).max(node.generation + 1);
        node.began = Some(ctx.steady);
        node.storage.asked = node.generation << 10;
        node.phase = Phase::Asks(Asking::default());
        if self.seeds_of(node).is_empty() && node.saved.is_empty() {
            return self.begin(node, ctx, Status::None);
        }
        self.ask_around(node, ctx, false);
        ctx.set_timer(INTERVAL, Timer::Shadow);
    }

    /// An empty SYN to all seeds; the second time also to all others that the disk knows of.
    fn ask_around(&self, node: &Node, ctx: &mut Ctx<'_>, others: bool) {
        let seeds = self.seeds_of(node);
        let others = node.saved.iter().filter(|other| others && !seeds.contains(other));
        for other in seeds.iter().chain(others) {
            ctx.send(*other, Message::Syn([].into(), 0));
        }
    }

    /// An answer to that. If all seeds are only starting, there is nobody to ask.
    pub fn hear_first(&self, node: &mut Node, ctx: &Ctx<'_>, from: NodeId, ack: &Answer) {
        let seeds = self.seeds_of(node);
        let Phase::Asks(asking) = &mut node.phase else { return };
        if !ack.deltas.is_empty() {
            let own = ack.deltas.iter().find(|delta| delta.subject == ctx.me);
            asking.answered = true;
            asking.predecessor = own.map_or(Status::None, |own| ctx.commons.pool.get(own.values).status);
            let others = ack.deltas.iter().filter(|delta| delta.subject != ctx.me);
            let mut statuses = others.clone().map(|delta| (delta.subject, ctx.commons.pool.get(delta.values).status));
            asking.conflict = statuses.find(|(_, status)| matches!(status, Status::Boot | Status::Leaving));
            let members = others.filter(|delta| ctx.commons.pool.get(delta.values).status.has_tokens());
            asking.members = members.map(|delta| delta.subject).collect();
        } else if !asking.alike.contains(&from) {
            asking.alike.push(from);
            asking.answered |= seeds.iter().all(|seed| asking.alike.contains(seed));
        }
    }

    /// A second later. A seed begins without an answer after thirty seconds, anybody else gives up after a minute.
    pub fn look_for_answers(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let is_seed = self.config.seeds().any(|seed| seed == ctx.me);
        let Phase::Asks(asking) = &mut node.phase else { return };
        if asking.answered {
            let predecessor = asking.predecessor;
            return self.begin(node, ctx, predecessor);
        }
        asking.waited += 1;
        let (waited, patience) = (asking.waited, self.config.ring_delay * if is_seed { 1 } else { 2 });
        if Duration::from_secs(waited) > patience {
            return match is_seed {
                true => self.begin(node, ctx, Status::None),
                false => ctx.fail("Unable to gossip with any peers"),
            };
        }
        if waited % ASKS_AGAIN == 0 {
            self.ask_around(node, ctx, true);
        }
        ctx.set_timer(INTERVAL, Timer::Shadow);
    }

    /// Begins to gossip. Who has lost its disk, and is still expected, takes its own place again; who is new takes over a share first, unless it
    /// is a seed.
    fn begin(&self, node: &mut Node, ctx: &mut Ctx<'_>, predecessor: Status) {
        let is_seed = self.config.seeds().any(|seed| seed == ctx.me);
        let status = match predecessor {
            _ if node.has_joined => Status::Normal,
            Status::Normal | Status::Leaving | Status::Shutdown | Status::Hibernate => Status::Hibernate,
            _ if is_seed => Status::Normal,
            _ => Status::Boot,
        };
        // `checkForEndpointCollision`, which a node that replaces itself skips.
        if self.config.checks_join
            && status == Status::Boot
            && let Phase::Asks(Asking { conflict: Some(conflict), .. }) = node.phase
        {
            return refuse_bootstrap(ctx, conflict);
        }
        // Nobody gossips to a node that hibernates, so it learns only of the members that it asks about.
        if let (Phase::Asks(asking), Status::Hibernate) = (std::mem::replace(&mut node.phase, Phase::Gossips), status) {
            node.saved = asking.members;
        }
        node.checked = ctx.steady;
        node.has_joined = status == Status::Normal;
        for other in std::mem::take(&mut node.saved) {
            node.digests[other.index()] = Digest::SAVED;
            node.unreachable.push(other);
        }
        node.digests[ctx.me.index()].generation = node.generation;
        let (schema, written) = (node.heard_of(NodeId::NOBODY), node.heard_of(ctx.me));
        node.change(ctx, Key::Fixed, |values| *values = Values { schema, written, ..Values::default() });
        node.change(ctx, Key::Written, |_| ());
        node.change(ctx, Key::Schema, |_| ());
        node.is_settling = self.config.checks_join && !node.has_joined;
        // A new node has no status until gossip has settled.
        let status = if node.is_settling && status == Status::Boot { Status::None } else { status };
        node.change(ctx, Key::Status, |values| values.status = status);
        if node.is_settling {
            ctx.set_timer(SETTLE_TIME, Timer::Joined);
        } else if !node.has_joined {
            ctx.set_timer(self.config.ring_delay, Timer::Joined);
        }
        ctx.set_timer(INTERVAL, Timer::Gossip);
        ctx.set_timer(INTERVAL * 2, Timer::Load);
        node.dispatch(ctx);
    }

    /// Gossip has settled. The node stops if it has learned of another ring change (`prepareForBootstrap`), and
    /// otherwise gives the others a ring delay to learn of its own.
    pub(super) fn announce_bootstrap(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        node.is_settling = false;
        let others = (0..node.peers.len()).map(NodeId::at).filter(|other| *other != ctx.me);
        let mut statuses = others.map(|other| (other, node.values_of(ctx, other).status));
        let conflict = statuses.find(|(_, status)| matches!(status, Status::Boot | Status::Leaving | Status::Removing));
        if let Some(conflict) = conflict {
            return refuse_bootstrap(ctx, conflict);
        }
        // A node that replaces itself goes on hibernating.
        if node.status(ctx) == Status::None {
            node.change(ctx, Key::Status, |values| values.status = Status::Boot);
        }
        ctx.set_timer(self.config.ring_delay, Timer::Joined);
    }

    /// From now on it answers for its share.
    pub fn join_ring(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        node.has_joined = true;
        node.change(ctx, Key::Status, |values| values.status = Status::Normal);
    }

    /// `nodetool decommission`, `drain`: what comes after a wait.
    pub fn depart(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.status(ctx) == Status::Leaving {
            self.hand_on(node, ctx, ctx.me);
            ctx.set_timer(INTERVAL, Timer::HandedOn);
        } else {
            ctx.quit();
        }
    }

    /// It leaves when all have confirmed that they have what it kept for them.
    pub fn leave(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if !node.storage.hints.is_empty() {
            node.deliver(ctx);
            return ctx.set_timer(INTERVAL, Timer::HandedOn);
        }
        node.change(ctx, Key::Status, |values| values.status = Status::Left);
        ctx.set_timer(self.config.ring_delay, Timer::Depart);
    }

    /// `nodetool drain`, as before an upgrade: all who are up hear of it, then the process ends.
    pub fn drain(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        node.change(ctx, Key::Status, |values| values.status = Status::Shutdown);
        for other in node.live.clone() {
            ctx.send(other, Message::Shutdown);
        }
        ctx.set_timer(self.config.shutdown_announce, Timer::Depart);
    }

    /// `nodetool removenode` and `assassinate`. The answer is why not.
    pub fn order_removal(
        &self,
        node: &mut Node,
        ctx: &mut Ctx<'_>,
        subject: NodeId,
        assassinates: bool,
    ) -> Option<String> {
        let digest = node.digests[subject.index()];
        if !digest.is_known() {
            return Some(format!("Host ID not found: node {subject} is not a known member."));
        }
        if subject == ctx.me || !assassinates && node.live.contains(&subject) {
            return Some(format!("Node {subject} is alive. Use decommission to remove it from the ring."));
        }
        node.removals.retain(|removal| removal.subject != subject);
        node.removals.push(Removal { subject, digest, assassinates });
        if assassinates {
            self.block_stage(node, ctx);
        }
        ctx.set_timer(self.config.ring_delay, Timer::Remove(subject));
        None
    }

    /// The wait is over. If nothing was heard of the node meanwhile, a later start of it is made up, and its status with it.
    pub fn remove(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId) {
        let Some(place) = node.removals.iter().position(|removal| removal.subject == subject) else { return };
        let Removal { digest, assassinates, .. } = node.removals[place];
        let held = node.digests[subject.index()];
        let was_removing = node.values_of(ctx, subject).status == Status::Removing;
        if !was_removing && held.generation != digest.generation {
            node.removals.swap_remove(place);
            return ctx.say(format!("Node {subject} is still alive: its heartbeat changed during the removal."));
        }
        let status = match (assassinates, was_removing) {
            (true, _) => Status::Left,
            (false, false) => Status::Removing,
            (false, true) => Status::Removed,
        };
        let version = node.next_version();
        let mut values = node.values_of(ctx, subject).at(Key::Status, version);
        values.status = status;
        let peer = &mut node.peers[subject.index()];
        peer.values = ctx.commons.pool.keep(values);
        node.digests[subject.index()] =
            Digest { generation: held.generation + 1, version: version.max(peer.heartbeat) };
        if status == Status::Removing {
            self.mark_down(node, ctx, subject, Belief::Dead, NodeId::NOBODY);
            self.hand_on(node, ctx, subject);
            ctx.set_timer(INTERVAL * 2, Timer::Remove(subject));
        } else {
            node.removals.swap_remove(place);
            self.excise(node, ctx, subject, NodeId::NOBODY);
        }
    }
}

/// Stops a node that may not bootstrap during another ring change (`cassandra.consistent.rangemovement`).
fn refuse_bootstrap(ctx: &mut Ctx<'_>, (other, status): (NodeId, Status)) {
    let change = if status == Status::Boot { "joining" } else { "leaving" };
    let remedy = "Restart this node once that node has finished or is removed";
    ctx.fail(&format!("Unable to bootstrap while node {other} is {change}. {remedy}"));
}
