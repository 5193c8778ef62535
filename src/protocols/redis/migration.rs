//! A master whose last replica is gone gets one of another's: `clusterHandleSlaveMigration`.

use super::{Ctx, Millis, Node, Redis, flags, held};
use crate::protocol::{Belief, NodeId};

/// A master must have been without replicas for so long (`CLUSTER_SLAVE_MIGRATION_DELAY`): after a failover the others say late whom they
/// follow now.
const DELAY: Millis = 5_000;

/// What a replica found when it last counted the replicas of all. Redis counts in every cron; here only when something has changed.
#[derive(Clone, Debug, Default)]
pub struct Survey {
    /// After how many changes of what it has of the others.
    after: u32,
    /// Masters without a replica, in order, and since when.
    pub orphans: Vec<(NodeId, Millis)>,
    /// How many replicas its own master has, if it is the one that would move; else 0.
    spare: u32,
}

impl Redis {
    /// Looks for a master without replicas, and follows it if that is this replica's turn.
    pub fn migrate(&self, node: &mut Node, ctx: &mut Ctx<'_>, now: Millis) {
        let own = held(ctx, ctx.me);
        // Only a crash, or a takeover after one, leaves a master alone.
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
            let standing = held(ctx, *master);
            let is_there = !matches!(standing.belief, Belief::Unknown | Belief::Dead);
            is_there && standing.is_master() && copies[master.index()] == 0 && self.config.had_replicas(*master)
        };
        let since = |master: NodeId| {
            let place = last.orphans.binary_search_by_key(&master, |(orphan, _)| *orphan);
            place.map_or((master, now), |place| last.orphans[place])
        };
        let most = copies.iter().copied().max().unwrap_or(0);
        Survey {
            after: flags(ctx).changes,
            orphans: self.everybody().filter(is_orphan).map(since).collect(),
            spare: if self.is_first(ctx, &copies, most) { most } else { 0 },
        }
    }

    /// How many replicas each master has that have not failed.
    fn copies(&self, ctx: &Ctx<'_>) -> Vec<u32> {
        let mut copies = vec![0; self.config.nodes as usize];
        for other in self.everybody() {
            let standing = held(ctx, other);
            if !standing.is_master() && !matches!(standing.belief, Belief::Unknown | Belief::Dead) {
                copies[standing.master().index()] += 1;
            }
        }
        copies
    }

    /// Whether no replica of a master that has as many has a smaller name.
    fn is_first(&self, ctx: &Ctx<'_>, copies: &[u32], most: u32) -> bool {
        let is_rival = |other: &NodeId| {
            let standing = held(ctx, *other);
            standing.belief != Belief::Unknown && !standing.is_master() && copies[standing.master().index()] == most
        };
        self.everybody().find(is_rival) == Some(ctx.me)
    }
}
