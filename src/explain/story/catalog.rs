//! Finds the moments at which a leader turns gossip's verdict into a change of the service catalog.

use super::lines::Lines;
use crate::protocol::NodeId;
use crate::sim::query::World;
use std::collections::BTreeMap;

#[derive(Clone, Default)]
pub(super) struct CatalogChanges {
    /// How many of each server's changes have been reported.
    reported: BTreeMap<NodeId, usize>,
}

impl CatalogChanges {
    /// Reports the agents that `node` has marked critical since the last call.
    pub fn observe(&mut self, world: &dyn World, node: NodeId, lines: &mut Lines) {
        let agents = world.catalog(node).map_or(&[][..], |catalog| catalog.marked_critical());
        if agents.is_empty() {
            // A server that restarts without its disk counts from zero again.
            self.reported.remove(&node);
            return;
        }
        let reported = self.reported.insert(node, agents.len()).unwrap_or_default();
        for &agent in agents.iter().skip(reported) {
            lines.add_critical(world, node, agent);
        }
    }
}
