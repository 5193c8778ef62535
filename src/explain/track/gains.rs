//! Records what each message adds to its receiver's value under a merge rule.

use crate::explain::check::merge::{merge_rule, value_of};
use crate::protocol::{NodeId, Note};
use crate::sim::inspect::monitor::{Activity, Envelope, Input};
use crate::sim::query::World;
use crate::time::micros;

/// A larger cluster has no arrows to label.
const MAX_NODES: u32 = 60;
/// Values grow with the number of writes, and each gain compares two of them.
const MAX_WRITES: usize = 32;
const MAX_GAINS: usize = 1_024;

/// A message that has changed its receiver's value.
#[derive(Clone)]
pub(crate) struct Gain {
    pub at: f64,
    pub node: NodeId,
    pub message: Envelope,
    /// The items that the receiver lacked, or the change of its counter, such as "+2".
    pub news: Vec<String>,
}

#[derive(Clone, Default)]
pub(crate) struct Gains {
    /// Each node's value. Empty if nothing is recorded.
    values: Vec<Vec<String>>,
    pub all: Vec<Gain>,
}

impl Gains {
    pub fn read_values(&mut self, world: &dyn World) {
        self.values.clear();
        let is_small = world.settings().nodes <= MAX_NODES && world.tally().order().len() <= MAX_WRITES;
        if world.is_recorded() && is_small && merge_rule(world).is_some() {
            self.values.extend(world.nodes().map(|node| value_of(world, node)));
        }
    }

    pub fn observe(&mut self, world: &dyn World, activity: &Activity<'_>) {
        if self.values.is_empty() || self.all.len() == MAX_GAINS {
            return;
        }
        if !activity.is_local {
            return self.read_values(world);
        }
        if !activity.notes.iter().any(|(_, note)| matches!(note, Note::Learned { .. } | Note::Forgot(_))) {
            return;
        }
        let node = activity.node;
        let before = std::mem::replace(&mut self.values[node.index()], value_of(world, node));
        let news = added(world, &before, &self.values[node.index()]);
        if let Input::Message(message) = (activity.input)()
            && !news.is_empty()
        {
            self.all.push(Gain { at: micros(world.now()), node, message, news });
        }
    }
}

fn added(world: &dyn World, before: &[String], after: &[String]) -> Vec<String> {
    if merge_rule(world) == Some("counter") {
        let total = |value: &[String]| value.first().and_then(|total| total.parse::<i64>().ok()).unwrap_or(0);
        let change = total(after) - total(before);
        return Vec::from_iter((change != 0).then(|| format!("{change:+}")));
    }
    let mut news = Vec::new();
    for item in after {
        if !before.contains(item) && !news.contains(item) {
            news.push(item.clone());
        }
    }
    news
}
