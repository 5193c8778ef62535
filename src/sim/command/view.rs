//! Commands as typed data, so that the page need not parse their text.

use crate::protocol::NodeId;
use crate::sim::command::{Command, Links, Selection};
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
    #[serde(rename = "own")]
    Custom { name: String, nodes: SelectionView, words: Vec<String> },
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
        match command {
            Command::Inject(nodes, word) => {
                Self::Inject { nodes: nodes.into(), word: word.as_deref().map(String::from) }
            }
            Command::Remove(nodes) => Self::Remove { nodes: nodes.into() },
            Command::Kill(nodes) => Self::Kill { nodes: nodes.into() },
            Command::Restart(nodes, empty) => Self::Restart { nodes: nodes.into(), empty: *empty },
            Command::Set(knob, value) => Self::Set { knob: knob.into(), value: value.into() },
            Command::Partition(groups) => Self::Partition { groups: groups.iter().map(Into::into).collect() },
            Command::Cut(Links { from, to, is_one_way }) => {
                Self::Cut { from: from.into(), to: to.into(), one_way: *is_one_way }
            }
            Command::Restore(Links { from, to, is_one_way }) => {
                Self::Restore { from: from.into(), to: to.into(), one_way: *is_one_way }
            }
            Command::BlockUdp(Links { from, to, is_one_way }) => {
                Self::BlockUdp { from: from.into(), to: to.into(), one_way: *is_one_way }
            }
            Command::Isolate(nodes) => Self::Isolate { nodes: nodes.into() },
            Command::Heal => Self::Heal,
            Command::Delay(from, to, _) => Self::Delay { from: from.into(), to: to.into() },
            Command::Drop(target) => Self::Drop { from: target.from, to: target.to },
            Command::AddNode(via) => Self::AddNode { via: *via },
            Command::Freeze(nodes) => Self::Freeze { nodes: nodes.into() },
            Command::Thaw(nodes) => Self::Thaw { nodes: nodes.into() },
            Command::Slow(nodes, _) => Self::Slow { nodes: nodes.into() },
            Command::Clock(nodes, _) => Self::Clock { nodes: nodes.into() },
            Command::Drift(nodes, _) => Self::Drift { nodes: nodes.into() },
            Command::Corrupt(nodes) => Self::Corrupt { nodes: nodes.into() },
            Command::Rolling(rolling) => Self::Rolling { nodes: SelectionView::from(&rolling.nodes) },
            Command::Custom(custom) => Self::Custom {
                name: custom.deed.clone(),
                nodes: SelectionView::from(&custom.nodes),
                words: custom.words.clone(),
            },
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
