//! Parses and resolves the node arguments of commands.

use crate::dice::Dice;
use crate::ids::NodeId;
use crate::knob::Problem;
use rand::seq::SliceRandom;

/// The nodes that a command applies to.
#[derive(Clone, Debug, PartialEq)]
pub enum Selection {
    /// Every node.
    All,
    /// One random node, chosen from those to which the command can apply.
    Random,
    /// A random sample whose size is this percentage of all nodes, and at least one node.
    Percent(f64),
    /// The nodes of one zone. Zones are numbered from 1.
    Zone(u32),
    /// Inclusive ranges of node numbers.
    Numbers(Vec<(u32, u32)>),
}

impl From<NodeId> for Selection {
    fn from(node: NodeId) -> Self {
        Self::Numbers(vec![(node.number(), node.number())])
    }
}

impl Selection {
    /// Returns the node, if the selection names exactly one by its number.
    pub(super) fn single(&self) -> Option<NodeId> {
        let Self::Numbers(ranges) = self else { return None };
        match ranges[..] {
            [(first, last)] if first == last => Some(NodeId::new(first)),
            _ => None,
        }
    }

    /// Parses a selection such as `1-3,9`, `zone 2`, `30%`, `random` or `all`.
    pub fn parse(text: &str) -> Option<Self> {
        match text {
            "all" => return Some(Self::All),
            "random" => return Some(Self::Random),
            _ => {}
        }
        if let Some(percent) = text.strip_suffix('%') {
            let share = percent.trim().parse::<f64>().ok().filter(|p| (0.0..=100.0).contains(p))?;
            return Some(Self::Percent(share));
        }
        if let Some(zone) = text.strip_prefix("zone ") {
            return zone.trim().parse().ok().filter(|zone| *zone > 0).map(Self::Zone);
        }
        let range = |part: &str| {
            let (first, last) = part.split_once('-').unwrap_or((part, part));
            let (first, last): (u32, u32) = (first.trim().parse().ok()?, last.trim().parse().ok()?);
            (0 < first && first <= last).then_some((first, last))
        };
        text.split(',').map(range).collect::<Option<_>>().map(Self::Numbers)
    }

    /// Returns an error if the selection names a node or a zone that does not exist.
    pub fn check(&self, nodes: u32, zones: u32) -> Result<(), Problem> {
        let message = match self {
            Self::Zone(zone) if *zone > zones => format!("There is no zone {zone}; zones are numbered 1 to {zones}."),
            Self::Numbers(ranges) => match ranges.iter().find(|(_, last)| *last > nodes) {
                Some((_, last)) => format!("There is no node {last}; nodes are numbered 1 to {nodes}."),
                None => return Ok(()),
            },
            _ => return Ok(()),
        };
        Err(Problem::new("command", message))
    }

    /// Returns the selected nodes for which `fits` is true, in ascending order. `all` is the size of the cluster.
    pub fn nodes(
        &self,
        all: u32,
        zone_of: &dyn Fn(NodeId) -> u32,
        fits: &dyn Fn(NodeId) -> bool,
        dice: &mut Dice,
    ) -> Vec<NodeId> {
        let fitting = || (1..=all).map(NodeId::new).filter(|node| fits(*node));
        match self {
            Self::All => fitting().collect(),
            Self::Random => {
                let candidates: Vec<_> = fitting().collect();
                let count = candidates.len() as u32;
                if count == 0 { candidates } else { vec![candidates[dice.below(count) as usize]] }
            }
            Self::Percent(percent) => {
                let mut candidates: Vec<_> = fitting().collect();
                candidates.shuffle(dice);
                candidates.truncate(((percent * f64::from(all) / 100.0) as usize).max(1));
                candidates.sort_unstable();
                candidates
            }
            Self::Zone(zone) => fitting().filter(|node| zone_of(*node) == *zone).collect(),
            Self::Numbers(ranges) => {
                let mut ranges = ranges.clone();
                ranges.sort_unstable();
                // Ranges may overlap, so start each one after the highest node already covered.
                let mut next = 1;
                let unseen = ranges.into_iter().flat_map(|(first, last)| {
                    let first = first.max(next);
                    next = next.max(last + 1);
                    // A range can exceed the cluster if an earlier `add-node` failed.
                    first..=last.min(all)
                });
                unseen.map(NodeId::new).filter(|node| fits(*node)).collect()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dice::Purpose;

    #[test]
    fn a_selection_resolves_to_existing_nodes_that_pass_the_filter() {
        let mut dice = Dice::new(1, Purpose::Command, 0);
        let mut nodes = |text: &str| {
            let zone_of = |node: NodeId| 1 + (node.number() > 5) as u32;
            let selection = Selection::parse(text).unwrap();
            let meant = selection.nodes(10, &zone_of, &|node| node.number() != 2, &mut dice);
            meant.into_iter().map(NodeId::number).collect::<Vec<_>>()
        };
        assert_eq!(nodes("1-3,9"), [1, 3, 9]);
        assert_eq!(nodes("zone 2"), [6, 7, 8, 9, 10]);
        assert_eq!(nodes("30%").len(), 3);
        assert_eq!(nodes("random").len(), 1);
        assert!(Selection::parse("11").unwrap().check(10, 1).is_err());
        assert!(Selection::parse("zone 3").unwrap().check(10, 2).is_err());
    }
}
