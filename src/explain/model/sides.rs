//! The sides of a partition: groups of nodes between which no message can pass in either direction.

use crate::explain::output::QuestionSide;
use crate::protocol::NodeId;
use crate::sim::network::Cuts;
use crate::sim::query::World;

/// Assigns each node to a side of the network partition. Sides are numbered in the order of their lowest nodes.
#[derive(Clone, Default)]
pub(crate) struct Sides {
    /// The index of each node's side. Empty unless the network is partitioned.
    column: Vec<u16>,
    /// The number of sides minus one, so zero if there is no partition.
    others: usize,
    /// A class number for each node. Every cut treats the nodes of one class alike. Empty without cuts.
    classes: Vec<usize>,
}

impl Sides {
    pub fn of(world: &dyn World) -> Self {
        Self::joined_by(world, |there, back| there || back)
    }

    /// Groups the nodes using only links that are open in both directions, so that requests can get their replies.
    pub fn two_way(world: &dyn World) -> Self {
        Self::joined_by(world, |there, back| there && back)
    }

    /// Groups the nodes into sides. `joins` gets whether each direction of a link is open, and decides if it connects
    /// them.
    fn joined_by(world: &dyn World, joins: fn(bool, bool) -> bool) -> Self {
        let Some(cuts) = world.cuts() else { return Self::default() };
        let classes = classes(cuts, world.settings().nodes as usize);
        let mut members: Vec<NodeId> = Vec::new();
        for (index, class) in classes.iter().enumerate() {
            members.extend((*class == members.len()).then_some(NodeId::at(index)));
        }
        let mut groups: Vec<usize> = (0..members.len()).collect();
        for (a, one) in members.iter().enumerate() {
            for (b, other) in members[..a].iter().enumerate() {
                let (old, new) = (groups[a], groups[b]);
                if old != new && joins(!cuts.closes(*one, *other), !cuts.closes(*other, *one)) {
                    groups.iter_mut().filter(|group| **group == old).for_each(|group| *group = new);
                }
            }
        }
        let column = renumber(classes.iter().map(|class| groups[*class]));
        let others = column.iter().copied().max().unwrap_or_default();
        Self { column: column.iter().filter(|_| others > 0).map(|side| *side as u16).collect(), others, classes }
    }

    /// Returns whether no cut blocks messages from `from` to `to`. Always true for `Sides::default()`.
    pub fn is_open(&self, world: &dyn World, from: NodeId, to: NodeId) -> bool {
        self.classes.is_empty() || world.cuts().is_none_or(|cuts| !cuts.closes(from, to))
    }

    /// Returns the first node that satisfies `is_wanted` in each class of nodes that all cuts treat alike.
    pub fn representatives(&self, world: &dyn World, is_wanted: &dyn Fn(NodeId) -> bool) -> Vec<NodeId> {
        let mut found = vec![false; self.classes.iter().max().map_or(1, |last| last + 1)];
        let count = found.len();
        let is_first = |node: &NodeId| {
            let found = &mut found[self.classes.get(node.index()).copied().unwrap_or_default()];
            !*found && is_wanted(*node) && !std::mem::replace(found, true)
        };
        world.nodes().filter(is_first).take(count).collect()
    }

    /// Returns whether some messages are blocked between running nodes of one side.
    pub fn has_inner_cut(&self, world: &dyn World) -> bool {
        let nodes = self.representatives(world, &|node| world.is_running(node));
        let is_cut = |a: NodeId, b: NodeId| self.side(a) == self.side(b) && !self.is_open(world, a, b);
        !world.udp_blocks().is_empty() || nodes.iter().any(|a| nodes.iter().any(|b| is_cut(*a, *b)))
    }

    pub fn is_split(&self) -> bool {
        self.others > 0
    }

    pub fn count(&self) -> usize {
        self.others + 1
    }

    pub fn side(&self, node: NodeId) -> usize {
        self.column.get(node.index()).map_or(0, |side| usize::from(*side))
    }

    /// Returns whether a message that left before the partition will still arrive on another side.
    pub fn is_being_crossed(&self, world: &dyn World) -> bool {
        world.is_arriving(&|from, to| self.side(from) != self.side(to))
    }

    pub fn column(&self) -> &[u16] {
        &self.column
    }

    /// Fills in the ranges of node numbers that belong to each of `sides`.
    pub fn label(&self, mut sides: Vec<QuestionSide>) -> Vec<QuestionSide> {
        let mut first = 0;
        for run in self.column.chunk_by(|a, b| a == b) {
            sides[usize::from(run[0])].nodes.push([NodeId::at(first), NodeId::at(first + run.len() - 1)]);
            first += run.len();
        }
        sides
    }
}

/// Returns a number for each node, which it shares with the nodes that every cut treats alike.
fn classes(cuts: &Cuts, nodes: usize) -> Vec<usize> {
    let mut classes = renumber((0..nodes).map(|index| cuts.sides.get(index).map_or(0, |side| usize::from(*side))));
    for list in cuts.one_way.iter().flat_map(|(from, to)| [from, to]) {
        classes.iter_mut().for_each(|class| *class *= 2);
        list.iter().for_each(|node| classes[node.index()] |= 1);
        classes = renumber(classes.into_iter());
    }
    classes
}

/// Replaces labels by 0, 1, 2 and so on, in the order in which they first appear.
fn renumber(labels: impl Iterator<Item = usize>) -> Vec<usize> {
    let (mut numbers, mut count) = (Vec::new(), 0);
    let number = |label: usize| {
        numbers.resize(numbers.len().max(label + 1), None);
        let number = *numbers[label].get_or_insert(count);
        count += usize::from(number == count);
        number
    };
    labels.map(number).collect()
}
