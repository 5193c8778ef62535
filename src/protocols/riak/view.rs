//! A node's details for the inspector, and its memory use.

use super::Node;
use crate::kit::shop;
use crate::kit::siblings::Siblings;
use crate::report::Fact;

impl Node {
    /// Returns the details that the inspector shows for this node.
    pub(super) fn facts(&self) -> Vec<Fact> {
        let siblings = |versions: &Siblings| versions.values().map(shop::list).collect();
        let own = self.ring.owners.tokens().iter().filter(|(_, owner)| *owner == self.me).count();
        let links = self.trees.links(self.latest);
        let mut facts = vec![
            Fact::new("state", "State", self.ring.status(self.me)),
            Fact::number("partitions", "Partitions", own as u32),
            Fact::node_list("ring-unseen", "Ring not yet seen by", &self.ring.waits_for()),
            Fact::node_list("eager-peers", "Eager peers", &links.eager),
            Fact::node_list("lazy-peers", "Lazy peers", &links.lazy),
        ];
        let keys = self.data.iter().take(5);
        facts.extend(keys.map(|(key, held)| Fact::stored("key", format!("Key “{key}”"), key, siblings(held))));
        facts.extend(self.hints.iter().take(5).map(|(owner, key, held)| Fact::hint(owner, key, siblings(held))));
        facts
    }

    pub(super) fn size(&self) -> usize {
        // Estimated bytes per key: its name, and usually one version written by one or two nodes.
        const KEY: usize = 200;
        let keys = self.data.iter().len() + self.hints.iter().count();
        self.ring.size() + size_of_val(&*self.connections) + self.trees.size() + keys * KEY + self.metadata.heap()
    }
}
