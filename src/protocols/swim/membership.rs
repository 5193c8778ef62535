//! How a member comes and goes: memberlist's `memberlist.go: Join, Leave`.
//!
//! ```text
//!   newcomer ── push/pull ──▶ seed          it knows all now, and they gossip that it is alive
//!   leaver   ── dead, by itself ──▶ some    passed on until sent often enough; then the process stops
//! ```

use super::message::{Body, Fact};
use super::standing::{Standing, State};
use super::{Ctx, Node, Swim, Timer, standing};
use crate::protocol::{Deed, Needs, NodeId};
use crate::time::Duration;

/// How long a leaver waits for its goodbye to go out (Serf: `config.go: BroadcastTimeout`; in memberlist the caller says).
const GOODBYE: Duration = Duration::from_secs(5);

/// How many addresses a process tries before it waits: Consul's `retry_join` usually names its three servers.
const ADDRESSES: u32 = 3;

/// How long it waits then: `retry_interval` of Consul's agents (reference, "Join parameters") and of Serf's
/// (`cmd/serf/command/agent/config.go: RetryInterval`). memberlist leaves that to the caller.
pub(super) const RETRY_INTERVAL: Duration = Duration::from_secs(30);

/// The command with which nodes come.
pub const JOIN: Deed = Deed {
    name: "join",
    label: "Join",
    usage: "join NODES [via NODE]",
    help: "These nodes join the cluster through the given node. Nodes that are not running are started first.",
    needs: Needs::Newcomers,
};

/// The command with which they go.
pub const LEAVE: Deed = Deed {
    name: "leave",
    label: "Leave",
    usage: "leave NODES",
    help: "These nodes announce that they are leaving and then stop. Peers mark them as left instead of dead.",
    needs: Needs::Running,
};

impl Swim {
    /// Tries to join through somebody, unless somebody is known already. Who does not answer in time, or on whose machine no
    /// process runs, is followed by another; after a few it waits. Only for real nodes and formats 1 to 5.
    pub(super) fn join(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.members > 1 || node.leaving {
            return;
        }
        if node.tries == 0 {
            return self.try_again(node, ctx, RETRY_INTERVAL);
        }
        if let Some(seed) = self.seed(node, ctx) {
            node.tries -= 1;
            node.asked = seed;
            self.contact(node, ctx, seed);
            self.expect_answer(node, ctx, self.config.tcp_timeout);
        }
    }

    /// Begins anew with all addresses, after this time.
    pub(super) fn try_again(&self, node: &mut Node, ctx: &mut Ctx<'_>, after: Duration) {
        node.tries = ADDRESSES;
        node.asked = NodeId::NOBODY;
        self.expect_answer(node, ctx, after);
    }

    /// Goes on after this time, unless it has gone on before.
    fn expect_answer(&self, node: &mut Node, ctx: &mut Ctx<'_>, within: Duration) {
        node.attempts += 1;
        ctx.set_timer(within, Timer::Join(node.attempts));
    }

    /// Whom to join through: the one that was named; else node 1 while the cluster forms, and afterwards any whose address is
    /// known.
    fn seed(&self, node: &Node, ctx: &mut Ctx<'_>) -> Option<NodeId> {
        if node.seed != NodeId::NOBODY {
            return Some(node.seed);
        }
        let known = if node.knows_addresses { self.config.nodes } else { self.contacts() };
        match ctx.me.number() {
            me if me > known => Some(NodeId::new(1 + ctx.dice.below(known))),
            me if known > 1 => Some(NodeId::new(ctx.dice.other(me, known))),
            _ => None,
        }
    }

    /// Returns how many nodes, starting from node 1, are configured as join addresses.
    pub(super) fn contacts(&self) -> u32 {
        match (self.config.formed, self.config.contacts) {
            (true, 0) => self.config.nodes,
            (true, contacts) => contacts.min(self.config.nodes),
            (false, _) => 1,
        }
    }

    /// A push and pull with somebody who may not be known.
    pub fn contact(&self, node: &Node, ctx: &mut Ctx<'_>, seed: NodeId) {
        self.send_state(node, ctx, seed, Body::Sync);
    }

    /// Says goodbye: dead, by its own word. The process goes on until that is said, so that it still answers probes.
    pub fn leave(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.leaving {
            return;
        }
        node.leaving = true;
        ctx.commons.set(ctx.me, ctx.me, Standing::new(State::Left, node.incarnation));
        node.facts.push_lazily(Fact::dead(ctx.me, node.incarnation, ctx.me, &self.config.format));
        ctx.set_timer(GOODBYE, Timer::Quit);
    }

    /// memberlist is told when the goodbye goes out for the last time (`queue.go: Finished`), and doesn't wait for a tick.
    #[inline]
    pub(super) fn quit_at_once(&self, node: &Node, ctx: &mut Ctx<'_>) {
        if node.leaving && self.config.measured {
            self.quit_when_said(node, ctx);
        }
    }

    /// Stops once the goodbye has been sent as often as any broadcast, or if there is nobody to hear it.
    #[cold]
    pub(super) fn quit_when_said(&self, node: &Node, ctx: &mut Ctx<'_>) {
        let is_said = || !node.facts.iter().any(|fact| fact.subject() == ctx.me);
        let is_heard = || (1..=self.config.nodes).map(NodeId::new).any(|other| standing(ctx, other).is_alive());
        if is_said() || !is_heard() {
            ctx.quit();
        }
    }
}
