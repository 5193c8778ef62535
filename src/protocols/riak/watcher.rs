//! Who can be reached: each node finds out by itself, from its connections. Every two nodes have one. If a process ends, its machine closes them,
//! and all know at once. If a machine falls silent, it takes four ticks without a word: 45 to 75 s (Erlang/OTP: `dist_util.erl: send_tick`).
//!
//! A connection is not enough to serve requests: a node says that it does, to all, once a minute and when it starts (`riak_core:
//! riak_core_node_watcher.erl`). So after a cut has healed, a minute may pass until others send it requests again.

use super::message::Message;
use super::{Ctx, Node, Riak, Timer};
use crate::protocol::{Belief, Connection, NodeId, Note};
use crate::report::Wait;
use crate::time::{Duration, Instant};

/// After so many ticks without a word a connection is closed (`net_kernel`: `net_tickintensity`).
pub const TICKS: u8 = 4;

/// Erlang's connection between two nodes. Opening it may take 7 s (`net_kernel`: `net_setuptime`).
pub const DISTRIBUTION: Connection =
    Connection::PERSISTENT.shared().connect_timeout(Duration::from_secs(7)).user_timeout(Connection::LINUX_TIMEOUT);

/// The connection to another node.
#[derive(Clone, Copy, Debug, Default)]
pub struct Line {
    is_open: bool,
    /// Whether anything was said or heard since the last tick, and how many ticks ago something was heard.
    said: bool,
    heard: bool,
    silence: u8,
}

impl Line {
    /// One over which both have just spoken.
    pub const OPEN: Self = Self { is_open: true, said: false, heard: true, silence: 0 };
}

impl Node {
    /// Sends a message, over the connection.
    pub(super) fn tell(&mut self, ctx: &mut Ctx<'_>, to: NodeId, message: Message) {
        self.lines[to.index()].said = true;
        ctx.send(to, message);
    }

    /// Something has come.
    pub(super) fn hear(&mut self, from: NodeId) {
        let line = &mut self.lines[from.index()];
        (line.is_open, line.heard) = (true, true);
    }
}

/// Takes another for up, down or gone.
pub fn judge(ctx: &mut Ctx<'_>, subject: NodeId, belief: Belief) {
    if subject != ctx.me && ctx.commons.get(ctx.me, subject).0 != belief {
        ctx.commons.set(ctx.me, subject, super::Verdict(belief));
        ctx.note(Note::Believes { subject, belief, source: NodeId::NOBODY });
    }
}

/// Whether a node serves requests, as far as this one knows.
pub fn is_up(ctx: &Ctx<'_>, node: NodeId) -> bool {
    node == ctx.me || ctx.commons.get(ctx.me, node).0 == Belief::Alive
}

impl Riak {
    /// Says something to whom it has said nothing for a while, and gives up those that have said nothing for long.
    pub(super) fn tick(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        for place in 0..node.lines.len() {
            let (other, line) = (NodeId::at(place), &mut node.lines[place]);
            if !line.is_open {
                continue;
            }
            line.silence = if line.heard { 0 } else { line.silence + 1 };
            let is_mute = !line.said;
            (line.said, line.heard) = (false, false);
            if line.silence == TICKS {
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

    /// Returns when each open connection closes if it stays silent, counted from the tick before its last message.
    pub(super) fn tick_timeouts(&self, node: &Node, now: Instant) -> impl Iterator<Item = Wait> {
        let tick = self.config.tick();
        (1..).map(NodeId::new).zip(&node.lines).filter(|(_, line)| line.is_open).map(move |(peer, line)| {
            let more_ticks = if line.heard { TICKS } else { TICKS - 1 - line.silence };
            let left = node.next_tick.since(now) + tick * u64::from(more_ticks);
            Wait::new("tick timeout", peer, tick * u64::from(TICKS + 1), left)
        })
    }

    /// The connection to another is gone.
    pub(super) fn lose(&self, node: &mut Node, ctx: &mut Ctx<'_>, other: NodeId) {
        node.lines[other.index()] = Line::default();
        ctx.disconnect(other, DISTRIBUTION);
        // Under `tcp resend`, each direction is a connection of its own.
        ctx.disconnect(other, DISTRIBUTION.reply());
        if ctx.commons.get(ctx.me, other).0 == Belief::Alive {
            ctx.mark("down").about(other);
            judge(ctx, other, Belief::Dead);
        }
    }

    /// Tells these that this node serves requests. The next time is a minute later.
    pub(super) fn report(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: &[NodeId]) {
        let me = ctx.me;
        for other in to.iter().filter(|other| **other != me) {
            ctx.mark("announce");
            node.tell(ctx, *other, Message::Up);
        }
        node.reports = node.reports.wrapping_add(1);
        ctx.set_timer(self.config.gossip_interval, Timer::Report(node.reports));
    }

    /// There are new members.
    pub(super) fn meet(&self, node: &mut Node, ctx: &mut Ctx<'_>, came: &[NodeId]) {
        if came.iter().any(|other| *other != ctx.me) {
            self.report(node, ctx, came);
        }
    }

    /// Another serves requests. If that is new here, it may not know the same of this node.
    pub(super) fn welcome(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId) {
        let is_back = !is_up(ctx, from) && node.ring.all().contains(&from);
        ctx.mark("up").holds(is_back);
        if is_back {
            judge(ctx, from, Belief::Alive);
            self.report(node, ctx, &[from]);
        }
    }
}
