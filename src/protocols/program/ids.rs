//! The node IDs that a program sees in `me`, `sender` and the results of `random_peers()`.

use crate::dice::{Dice, Purpose};
use crate::knob::{Kind, Knob};
use crate::protocol::NodeId;
use crate::settings::Settings;

pub(super) const RANDOM_IDS: Knob = Knob {
    name: "random-ids",
    label: "Random IDs",
    help: "Gives each node a random ID that ends in its node number: on node 3, me might be 47003.",
    source: "simulator default",
    default: "false",
    kind: Kind::Switch,
    group: "protocol",
    live: false,
};

/// Maps nodes to IDs and back.
#[derive(Clone, Copy, Debug)]
pub(super) struct Ids {
    nodes: u32,
    /// The seed from which random IDs are drawn, or `None` if each node's ID is its number.
    seed: Option<u32>,
}

impl Ids {
    pub fn new(settings: &Settings) -> Self {
        let is_random = settings.has(RANDOM_IDS.name) && settings.on(RANDOM_IDS.name);
        Self { nodes: settings.nodes, seed: is_random.then_some(settings.seed) }
    }

    pub fn of(self, node: NodeId) -> i64 {
        let number = i64::from(node.number());
        let Some(seed) = self.seed else { return number };
        // Squaring skews the IDs, so that neither their median nor their midrange is close to their mean.
        let root = i64::from(Dice::new(u64::from(seed), Purpose::Order, u64::from(node.number())).below(1_000));
        (1 + root * root / 1_000) * self.stride() + number
    }

    /// Returns the node with this ID, or an error message for the program's author.
    pub fn node(self, id: i64) -> Result<NodeId, String> {
        let number = if self.seed.is_some() { id % self.stride() } else { id };
        let number = u32::try_from(number).ok().filter(|number| (1..=self.nodes).contains(number));
        number.map(NodeId::new).filter(|node| self.of(*node) == id).ok_or_else(|| match self.seed {
            Some(_) => format!("there is no node {id}: IDs are random here, so use sender or random_peers()"),
            None => format!("there is no node {id}: they are numbered 1 to {}", self.nodes),
        })
    }

    /// Returns a power of ten that is greater than every node number, and at least 1,000.
    fn stride(self) -> i64 {
        10_i64.pow(self.nodes.ilog10().max(2) + 1)
    }
}
