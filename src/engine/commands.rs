//! Commands as typed data, so that the page need not parse their text.

use crate::protocol::NodeId;
use crate::sim::command::operation::{Links, Operation};
use crate::sim::command::{Command, Selection};
use serde::Serialize;

/// A command's kind and target nodes. Durations and amounts are available only in the command's text.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum CommandView {
    /// Each node writes an update, with `word` as its value if one is given.
    Inject { nodes: SelectionView, word: Option<String> },
    /// Each node deletes what was written.
    Remove { nodes: SelectionView },
    /// The nodes crash.
    Kill { nodes: SelectionView },
    /// The nodes start again, without their disks if `empty`.
    Restart { nodes: SelectionView, empty: bool },
    /// A setting changes.
    Set { knob: String, value: String },
    /// All traffic between the groups is blocked.
    Partition { groups: Vec<SelectionView> },
    /// The links between two groups are blocked.
    Cut { from: SelectionView, to: SelectionView, one_way: bool },
    /// The links between two groups are restored.
    Restore { from: SelectionView, to: SelectionView, one_way: bool },
    /// Datagrams between two groups are blocked.
    BlockUdp { from: SelectionView, to: SelectionView, one_way: bool },
    /// The nodes are cut off from all others.
    Isolate { nodes: SelectionView },
    /// All links are restored.
    Heal,
    /// The latency from one group to another changes.
    Delay { from: SelectionView, to: SelectionView },
    /// One message in flight is lost.
    Drop { from: NodeId, to: NodeId },
    /// A new node joins, through `via` if the command names a contact.
    AddNode { via: Option<NodeId> },
    /// The nodes pause.
    Freeze { nodes: SelectionView },
    /// The nodes resume.
    Thaw { nodes: SelectionView },
    /// The time that the nodes need for a message changes.
    Slow { nodes: SelectionView },
    /// The nodes' clocks jump.
    Clock { nodes: SelectionView },
    /// The speed of the nodes' clocks changes.
    Drift { nodes: SelectionView },
    /// A bit flips in the next update that each node sends.
    Corrupt { nodes: SelectionView },
    /// The nodes restart in batches.
    Rolling { nodes: SelectionView },
    /// A protocol-specific command. `words` are the arguments after the nodes and any `at` or `via` clause.
    Own { name: String, nodes: SelectionView, words: Vec<String> },
}

/// The nodes that a command names.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum SelectionView {
    /// Every node.
    All,
    /// One node at random.
    Random,
    /// This percentage of all nodes, at random.
    Percent { percent: f64 },
    /// The nodes of one zone, counted from 1.
    Zone { zone: u32 },
    /// The first and last node of each range, as written. Ranges may overlap.
    Numbers { ranges: Vec<(u32, u32)> },
}

impl From<&Command> for CommandView {
    fn from(command: &Command) -> Self {
        match command.decode() {
            Operation::Inject(nodes, word) => Self::Inject { nodes: nodes.into(), word: word.map(ToString::to_string) },
            Operation::Remove(nodes) => Self::Remove { nodes: nodes.into() },
            Operation::Kill(nodes) => Self::Kill { nodes: nodes.into() },
            Operation::Restart(nodes, empty) => Self::Restart { nodes: nodes.into(), empty },
            Operation::Set(knob, value) => Self::Set { knob: knob.into(), value: value.into() },
            Operation::Partition(groups) => Self::Partition { groups: groups.iter().map(Into::into).collect() },
            Operation::Cut(Links { from, to, is_one_way }) => {
                Self::Cut { from: from.into(), to: to.into(), one_way: is_one_way }
            }
            Operation::Restore(Links { from, to, is_one_way }) => {
                Self::Restore { from: from.into(), to: to.into(), one_way: is_one_way }
            }
            Operation::BlockUdp(Links { from, to, is_one_way }) => {
                Self::BlockUdp { from: from.into(), to: to.into(), one_way: is_one_way }
            }
            Operation::Isolate(nodes) => Self::Isolate { nodes: nodes.into() },
            Operation::Heal => Self::Heal,
            Operation::Delay(from, to, _) => Self::Delay { from: from.into(), to: to.into() },
            Operation::Drop(target) => Self::Drop { from: target.from, to: target.to },
            Operation::AddNode(via) => Self::AddNode { via },
            Operation::Freeze(nodes) => Self::Freeze { nodes: nodes.into() },
            Operation::Thaw(nodes) => Self::Thaw { nodes: nodes.into() },
            Operation::Slow(nodes, _) => Self::Slow { nodes: nodes.into() },
            Operation::Clock(nodes, _) => Self::Clock { nodes: nodes.into() },
            Operation::Drift(nodes, _) => Self::Drift { nodes: nodes.into() },
            Operation::Corrupt(nodes) => Self::Corrupt { nodes: nodes.into() },
            Operation::Rolling(rolling) => Self::Rolling { nodes: SelectionView::from(&rolling.nodes) },
            Operation::Own(own) => {
                Self::Own { name: own.deed.clone(), nodes: SelectionView::from(&own.nodes), words: own.words.clone() }
            }
        }
    }
}

impl From<&Selection> for SelectionView {
    fn from(selection: &Selection) -> Self {
        match selection {
            Selection::All => Self::All,
            Selection::Random => Self::Random,
            Selection::Percent(percent) => Self::Percent { percent: *percent },
            Selection::Zone(zone) => Self::Zone { zone: *zone },
            Selection::Numbers(ranges) => Self::Numbers { ranges: ranges.clone() },
        }
    }
}
