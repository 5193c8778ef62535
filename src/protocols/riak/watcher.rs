//! Failure detection. Every pair of nodes has a connection, and each node judges its peers only by those.
//!
//! If a process dies, its machine closes its connections, and all peers notice at once. If a machine goes silent,
//! detection takes four silent ticks: 45 to 75 s by default (Erlang/OTP: `dist_util.erl: send_tick`).
//!
//! A connected peer counts as up only after it announces that it serves requests, which it does at startup and once a
//! minute (`riak_core: riak_core_node_watcher.erl`). So after a network partition heals, a node may get no requests for
//! up to a minute.

use super::message::Message;
use super::{Ctx, Node, Riak, Timer};
use crate::protocol::{Belief, Connection, NodeId, Note};
use crate::report::Wait;
use crate::time::{Duration, Instant};

/// The number of silent ticks after which a connection is closed (`net_kernel`: `net_tickintensity`).
pub const TICKS: u8 = 4;

/// Erlang's connection between two nodes. Opening it may take 7 s (`net_kernel`: `net_setuptime`).
pub const DISTRIBUTION: Connection =
    Connection::PERSISTENT.shared().connect_timeout(Duration::from_secs(7)).user_timeout(Connection::LINUX_TIMEOUT);

/// The state of the connection to one peer.
#[derive(Clone, Copy, Debug, Default)]
pub struct PeerConnection {
    is_open: bool,
    /// Whether anything was sent since the last tick. `heard` is the same for receiving, and `silence` counts
    /// consecutive ticks with nothing received.
    said: bool,
    heard: bool,
    silence: u8,
}

impl PeerConnection {
    /// An open connection on which a message has just arrived.
    pub const OPEN: Self = Self { is_open: true, said: false, heard: true, silence: 0 };
}

impl Node {
    /// Sends `message`, and records that the connection needs no keepalive at the next tick.
    pub(super) fn send(&mut self, ctx: &mut Ctx<'_>, to: NodeId, message: Message) {
        self.connections[to.index()].said = true;
        ctx.send(to, message);
    }

    /// Records that a message has arrived from `from`, so the connection is open.
    pub(super) fn receive(&mut self, from: NodeId) {
        let connection = &mut self.connections[from.index()];
        (connection.is_open, connection.heard) = (true, true);
    }
}

/// Sets this node's view of `subject` to `belief`, and reports an event if that is a change.
pub fn set_status(ctx: &mut Ctx<'_>, subject: NodeId, belief: Belief) {
    if subject != ctx.me && ctx.commons.get(ctx.me, subject) != belief {
        ctx.commons.set(ctx.me, subject, belief);
        ctx.note(Note::Believes { subject, belief, source: NodeId::NOBODY });
    }
}

/// Returns whether this node believes that `node` serves requests.
pub fn is_up(ctx: &Ctx<'_>, node: NodeId) -> bool {
    node == ctx.me || ctx.commons.get(ctx.me, node) == Belief::Alive
}

impl Riak {
    /// Sends a keepalive on each idle connection, and closes those that have been silent for `TICKS` ticks.
    pub(super) fn tick(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        for index in 0..node.connections.len() {
            let (other, connection) = (NodeId::at(index), &mut node.connections[index]);
            if !connection.is_open {
                continue;
            }
            connection.silence = if connection.heard { 0 } else { connection.silence + 1 };
            let is_mute = !connection.said;
            (connection.said, connection.heard) = (false, false);
            if connection.silence == TICKS {
                ctx.send(other, Message::Closed);
                self.lose(node, ctx, other);
            } else if is_mute {
                ctx.mark("tick");
                ctx.send(other, Message::Tick);
            }
        }
        ctx.set_timer(self.config.tick(), Timer::Tick);
        node.next_tick = ctx.steady + self.config.tick();
    }

    /// Returns the time left until each open connection is closed for silence, for display. The full wait starts at the
    /// keepalive tick before the connection's last message.
    pub(super) fn tick_timeouts(&self, node: &Node, now: Instant) -> impl Iterator<Item = Wait> {
        let tick = self.config.tick();
        (1..).map(NodeId::new).zip(&node.connections).filter(|(_, connection)| connection.is_open).map(
            move |(peer, connection)| {
                let more_ticks = if connection.heard { TICKS } else { TICKS - 1 - connection.silence };
                let left = node.next_tick.since(now) + tick * u64::from(more_ticks);
                Wait::new("tick timeout", peer, tick * u64::from(TICKS + 1), left)
            },
        )
    }

    /// Closes the connection to `other`, and marks that peer as unreachable.
    pub(super) fn lose(&self, node: &mut Node, ctx: &mut Ctx<'_>, other: NodeId) {
        node.connections[other.index()] = PeerConnection::default();
        node.forwarded.retain(|(claimant, _)| *claimant != other);
        ctx.disconnect(other, DISTRIBUTION);
        if ctx.commons.get(ctx.me, other) == Belief::Alive {
            ctx.mark("down").about(other);
            set_status(ctx, other, Belief::Dead);
        }
    }

    /// Announces to the nodes in `to` that this node serves requests, and restarts the announcement timer.
    pub(super) fn report(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: &[NodeId]) {
        let me = ctx.me;
        for other in to.iter().filter(|other| **other != me) {
            ctx.mark("announce");
            node.send(ctx, *other, Message::Up);
        }
        node.reports = node.reports.wrapping_add(1);
        ctx.set_timer(self.config.gossip_interval, Timer::Report(node.reports));
    }

    /// Announces this node to the new members in `came`.
    pub(super) fn meet(&self, node: &mut Node, ctx: &mut Ctx<'_>, came: &[NodeId]) {
        if came.iter().any(|other| *other != ctx.me) {
            self.report(node, ctx, came);
        }
    }

    /// Handles a service announcement. If the sender is a member that was not seen as up, marks it up and announces
    /// this node in return.
    pub(super) fn welcome(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId) {
        let is_back = !is_up(ctx, from) && node.ring.all().contains(&from);
        ctx.mark("up").holds(is_back);
        if is_back {
            set_status(ctx, from, Belief::Alive);
            self.report(node, ctx, &[from]);
        }
    }
}
