//! The leader keeps Raft's voters in step with the LAN pool (`agent/consul/autopilot/autopilot.go`).

use super::datacenters::Pool;
use super::{Consul, Ctx, FORCE_LEAVE, Node};
use crate::protocol::{Belief, NodeId, Order, Protocol, Request};
use crate::time::{Duration, Instant};

/// The default of both `AutopilotInterval` and `server_stabilization_time`.
const INTERVAL: Duration = Duration::from_secs(10);

/// The leader's state between two autopilot runs.
#[derive(Clone, Debug)]
pub struct Autopilot {
    last_run: Instant,
    /// The followers that were healthy at the last run.
    healthy: Vec<NodeId>,
}

impl Autopilot {
    /// Returns the state of a leader that was elected at `now`.
    pub fn new(now: Instant) -> Self {
        Self { last_run: now, healthy: Vec::new() }
    }
}

impl Consul {
    /// Promotes servers that have been healthy for two runs, and forces failed ones to leave if they are a minority.
    pub(super) fn run_autopilot(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let Some(server) = &mut node.server else { return };
        let (raft, autopilot) = (&mut server.raft, &mut server.autopilot);
        if ctx.steady.since(autopilot.last_run) < INTERVAL {
            return;
        }
        let followers = raft.followers.iter().map(|(follower, _)| *follower);
        let healthy: Vec<_> = followers.filter(|follower| self.is_there(ctx, *follower)).collect();
        raft.voters.extend(healthy.iter().filter(|follower| autopilot.healthy.contains(follower)));
        raft.voters.sort_unstable();
        raft.voters.dedup();
        *autopilot = Autopilot { last_run: ctx.steady, healthy };

        let servers = self.datacenters.servers(self.datacenters.of(ctx.me));
        let failed: Vec<_> = servers.filter(|other| self.belief(ctx.commons, ctx.me, *other) == Belief::Dead).collect();
        if self.cleanup_dead_servers && 2 * failed.len() < raft.voters.len() {
            for other in failed {
                let order =
                    Order::Do(Request { deed: FORCE_LEAVE.name, other: self.datacenters.local(other), words: &[] });
                self.with_pool(node, ctx, Pool::Lan, |serf, member, ctx| serf.order(member, ctx, order));
            }
        }
    }

    /// Removes a gracefully leaving leader from the voters, and makes it step down (`agent/consul/server.go: Leave`).
    pub(super) fn resign(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let Some(server) = &mut node.server else { return };
        if server.raft.can_write(ctx.me) && server.raft.voters.len() > 1 {
            server.raft.voters.retain(|voter| *voter != ctx.me);
            server.raft.step_down();
            self.send_heartbeats(node, ctx);
        }
    }
}
