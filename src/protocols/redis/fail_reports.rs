//! Recent failure reports from masters: Redis's `fail_reports`.
//!
//! Redis keeps a list per unreachable node. With a third of 2,000 nodes down, that is about 200,000 reports on every
//! node, too many to simulate in one process. So the model stores the list of names from each packet, shared by all its
//! receivers, and keeps only a count per node.

use super::Millis;
use super::message::{Name, Names};
use super::node_set::NodeSet;
use crate::kit::capacity::{reserve_one, shrink};
use crate::protocol::NodeId;
use std::ops::Range;
use std::rc::Rc;

/// The failure reports that one node has received.
#[derive(Clone, Debug, Default)]
pub struct Reports {
    /// The reports, sorted by reporting master. No two reports from the same master name the same node.
    all: Vec<Report>,
    counts: Counts,
    /// A superset of the masters that have a report in `all`. It avoids searching for those that have none.
    reporters: NodeSet,
    /// A lower bound on the time of the oldest report.
    oldest: Millis,
}

/// The nodes that a master has reported as unreachable, and when it last did so.
#[derive(Clone, Debug)]
struct Report {
    by: NodeId,
    at: Millis,
    missed: Names,
}

/// The number of reports about each node, by node index, and the set of nodes with at least one.
#[derive(Clone, Debug, Default)]
struct Counts {
    each: Vec<u16>,
    named: NodeSet,
}

impl Counts {
    fn add(&mut self, node: NodeId) {
        if node.index() >= self.each.len() {
            self.each.reserve_exact(node.index() + 1 - self.each.len());
            self.each.resize(node.index() + 1, 0);
        }
        self.each[node.index()] += 1;
        if self.each[node.index()] == 1 {
            self.named.insert(node);
        }
    }

    fn take(&mut self, node: NodeId) {
        self.each[node.index()] -= 1;
        if self.each[node.index()] == 0 {
            self.named.remove(node);
        }
    }
}

impl Reports {
    /// Returns the number of masters that report `of` as unreachable.
    pub fn count(&self, of: NodeId) -> u32 {
        self.counts.each.get(of.index()).map_or(0, |count| u32::from(*count))
    }

    /// Returns the masters that have reported a node.
    pub fn reporters(&self, of: NodeId) -> impl Iterator<Item = NodeId> {
        let names = move |report: &&Report| report.missed.iter().any(|name| name.node() == of);
        self.all.iter().filter(names).map(|report| report.by)
    }

    /// Returns an upper bound on [`count`](Self::count) for any node.
    pub fn max_count(&self) -> u32 {
        self.all.len() as u32
    }

    /// Returns the nodes that at least one master reports as unreachable.
    pub fn named(&self) -> &NodeSet {
        &self.counts.named
    }

    /// Adds or refreshes master `by`'s reports that the nodes in `missed` are unreachable.
    pub fn add(&mut self, by: NodeId, missed: &Names, at: Millis) {
        self.oldest = self.oldest.min(at);
        let said = self.said(by);
        if let Some(same) = self.all[said.clone()].iter_mut().find(|report| report.missed == *missed) {
            same.at = at;
            return;
        }
        missed.iter().for_each(|name| self.counts.add(name.node()));
        self.strike(said.clone(), || missed.iter().map(|name| name.node()).collect());
        self.reporters.insert(by);
        reserve_one(&mut self.all);
        self.all.insert(said.start, Report { by, at, missed: missed.clone() });
    }

    /// Withdraws master `by`'s reports about the nodes that `well` returns.
    pub fn take_back(&mut self, by: NodeId, well: impl FnOnce() -> NodeSet) {
        if self.reporters.contains(by) {
            self.strike(self.said(by), well);
        }
    }

    /// Removes all reports about `node`.
    pub fn forget(&mut self, node: NodeId) {
        self.strike(0..self.all.len(), || NodeSet::from_iter([node]));
    }

    /// Removes the reports that were last refreshed before `before`.
    pub fn expire(&mut self, before: Millis) {
        if self.oldest < before {
            for report in self.all.extract_if(.., |report| report.at < before) {
                report.missed.iter().for_each(|name| self.counts.take(name.node()));
            }
            self.oldest = self.all.iter().map(|report| report.at).min().unwrap_or(Millis::MAX);
            shrink(&mut self.all);
        }
    }

    /// Returns the index range of `by`'s reports in `all`. If there are none, the range is empty and starts at the
    /// insertion point.
    fn said(&self, by: NodeId) -> Range<usize> {
        let first = self.all.partition_point(|report| report.by < by);
        first..first + self.all[first..].iter().take_while(|report| report.by == by).count()
    }

    /// Removes `nodes` from the reports in the index range `among`, and drops the reports that become empty.
    fn strike(&mut self, among: Range<usize>, nodes: impl FnOnce() -> NodeSet) {
        if among.is_empty() {
            return;
        }
        let nodes = nodes() & self.counts.named;
        if nodes.is_empty() {
            return;
        }
        let is_struck = |name: &&Name| nodes.contains(name.node());
        let is_void = |report: &mut Report| {
            let struck = report.missed.iter().filter(is_struck).inspect(|name| self.counts.take(name.node())).count();
            let left = report.missed.len() - struck;
            if struck > 0 && left > 0 {
                Rc::make_mut(&mut report.missed).retain(|name| !is_struck(&name));
            }
            left == 0
        };
        self.all.extract_if(among, is_void).for_each(drop);
    }

    /// Returns the approximate heap size in bytes. A shared list is divided among its owners.
    pub fn size(&self) -> usize {
        let share = |report: &Report| size_of_val(&**report.missed) / Rc::strong_count(&report.missed);
        size_of_val(&*self.all) + size_of_val(&*self.counts.each) + self.all.iter().map(share).sum::<usize>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    proptest! {
        #[test]
        fn counts_match_a_table_of_reports_per_pair(
            packets in prop::collection::vec((0u8..6, 1u32..5, prop::collection::btree_set(1u32..7, 1..5)), 1..60),
        ) {
            let (mut reports, mut pairs) = (Reports::default(), BTreeMap::new());
            for (now, (what, by, named)) in (10..).zip(packets) {
                let nodes = named.iter().copied().map(NodeId::new);
                match what {
                    0 => nodes.for_each(|node| reports.forget(node)),
                    1 => reports.take_back(NodeId::new(by), || nodes.collect()),
                    _ => reports.add(NodeId::new(by), &Rc::new(nodes.map(|node| Name::new(node, 0)).collect()), now),
                }
                match what {
                    0 | 1 => pairs.retain(|(of, source), _| !named.contains(of) || what == 1 && *source != by),
                    _ => pairs.extend(named.iter().map(|of| ((*of, by), now))),
                }
                reports.expire(now - 10);
                pairs.retain(|_, at| *at >= now - 10);
                for node in 1..7 {
                    let count = pairs.keys().filter(|(of, _)| *of == node).count() as u32;
                    prop_assert_eq!(reports.count(NodeId::new(node)), count);
                    prop_assert_eq!(reports.named().contains(NodeId::new(node)), count > 0);
                    prop_assert!(count <= reports.max_count());
                }
            }
        }
    }
}
