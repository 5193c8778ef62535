//! Replica migration: a master that has lost all its replicas gets one from another master
//! (`clusterHandleSlaveMigration`).

use super::{Ctx, Millis, Node, Redis, flags, table_entry};
use crate::protocol::{Belief, NodeId};

/// How long a master must be without replicas before one migrates to it (`CLUSTER_SLAVE_MIGRATION_DELAY`). After a
/// failover, the remaining replicas need time to announce their new master.
const DELAY: Millis = 5_000;

/// The cached result of counting each master's replicas. Redis counts in every cron run, and the model only after a
/// change.
#[derive(Clone, Debug, Default)]
pub struct Survey {
    /// The value of `Flags::changes` when the replicas were counted.
    after: u32,
    /// The masters without a working replica, sorted by ID, each with the time when that was first seen.
    pub orphans: Vec<(NodeId, Millis)>,
    /// The number of working replicas that this node's master has, if this node is next to migrate. Otherwise 0.
    spare: u32,
}

impl Redis {
    /// Moves this replica to a master without replicas, if there is one and this replica is next to migrate.
    pub fn migrate(&self, node: &mut Node, ctx: &mut Ctx<'_>, now: Millis) {
        let own = table_entry(ctx, ctx.me);
        // Only a crash, or a failover after one, leaves a master without replicas.
        if own.is_master() || !node.state.accepts || node.failed.is_empty() && node.survey.orphans.is_empty() {
            return;
        }
        if node.survey.after != flags(ctx).changes {
            node.survey = self.survey(&node.survey, ctx, now);
        }
        // `clusterCron` never moves a master's only replica, even with a barrier of 0.
        if node.survey.spare > self.config.barrier.max(1)
            && let Some(&(master, since)) = node.survey.orphans.iter().find(|(master, _)| node.slots.serves(*master))
            && now.saturating_sub(since) > DELAY
        {
            node.offset = 0;
            self.follow(node, ctx, master);
        }
    }

    fn survey(&self, last: &Survey, ctx: &Ctx<'_>, now: Millis) -> Survey {
        let copies = self.copies(ctx);
        let is_orphan = |master: &NodeId| {
            let peer_entry = table_entry(ctx, *master);
            let is_there = !matches!(peer_entry.belief, Belief::Unknown | Belief::Dead);
            is_there && peer_entry.is_master() && copies[master.index()] == 0 && self.config.had_replicas(*master)
        };
        let since = |master: NodeId| {
            let position = last.orphans.binary_search_by_key(&master, |(orphan, _)| *orphan);
            position.map_or((master, now), |position| last.orphans[position])
        };
        let max_copies = copies.iter().copied().max().unwrap_or(0);
        Survey {
            after: flags(ctx).changes,
            orphans: self.everybody().filter(is_orphan).map(since).collect(),
            spare: if self.is_first(ctx, &copies, max_copies) { max_copies } else { 0 },
        }
    }

    /// Returns the number of replicas not marked FAIL for each master, by node index.
    fn copies(&self, ctx: &Ctx<'_>) -> Vec<u32> {
        let mut copies = vec![0; self.config.nodes as usize];
        for other in self.everybody() {
            let peer_entry = table_entry(ctx, other);
            if !peer_entry.is_master() && !matches!(peer_entry.belief, Belief::Unknown | Belief::Dead) {
                copies[peer_entry.master().index()] += 1;
            }
        }
        copies
    }

    /// Returns whether this node has the smallest ID among the replicas of masters that have `max_copies` working
    /// replicas.
    fn is_first(&self, ctx: &Ctx<'_>, copies: &[u32], max_copies: u32) -> bool {
        let is_rival = |other: &NodeId| {
            let peer_entry = table_entry(ctx, *other);
            peer_entry.belief != Belief::Unknown
                && !peer_entry.is_master()
                && copies[peer_entry.master().index()] == max_copies
        };
        self.everybody().find(is_rival) == Some(ctx.me)
    }
}
