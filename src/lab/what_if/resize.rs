//! Adapts a scenario's commands to another cluster size.
//!
//! Commands that divide the whole cluster are resized, because new nodes would otherwise form a side of their own.
//! Nodes from `add-node` are renumbered to follow the initial nodes.

use super::faults::node_list;
use crate::sim::command::growth::is_add_node;
use crate::sim::command::{Command, Links, Selection, Timed};
use std::collections::BTreeSet;

/// Adapts `commands` from a cluster of `from` nodes to one of `to` nodes. Unaffected commands keep their text.
pub fn resized(commands: &[String], from: u32, to: u32) -> Vec<String> {
    let parsed: Vec<_> = commands.iter().map(|text| Timed::parse(text).ok()).collect();
    let others = parsed.iter().flatten().filter(|timed| division(&timed.command).is_none());
    let first_selections = others.filter_map(|timed| timed.command.selections().into_iter().next());
    let named: BTreeSet<_> = first_selections.flat_map(|selection| numbers(&selection, from)).collect();
    let added = parsed.iter().flatten().filter(|timed| is_add_node(&timed.command)).count() as u32;
    let renumbering = Renumbering { from, to, added };
    let fitted = |timed: &Timed| {
        let (verb, separator) = division(&timed.command).filter(|_| from != to)?;
        let sides: Vec<_> = timed.command.selections().iter().map(|side| numbers(side, from)).collect();
        if BTreeSet::from_iter(sides.iter().flatten()).len() != from as usize {
            return None;
        }
        let mut sides = match &sides[..] {
            [a, b] if a.len().abs_diff(b.len()) <= 1 => halves([a, b], to, &named),
            _ => with_largest_resized(&sides, from, to),
        };
        for (side, written) in sides.iter_mut().zip(timed.command.selections()) {
            side.extend(numbers(&written, from + added).range(from + 1..).map(|node| renumbering.node(*node)));
        }
        let lists = sides.iter().map(|side| (!side.is_empty()).then(|| node_list(side))).collect::<Option<Vec<_>>>()?;
        Some(format!("{} {verb} {}", timed.at, lists.join(separator)))
    };
    let fitted = |timed: &Timed| {
        fitted(timed).or_else(|| renumbering.rolling_restart(timed)).or_else(|| renumbering.command(timed))
    };
    commands.iter().zip(&parsed).map(|(text, timed)| timed.as_ref().and_then(fitted).unwrap_or(text.clone())).collect()
}

/// Maps node numbers when the number of initial nodes changes in a run that adds nodes.
struct Renumbering {
    from: u32,
    to: u32,
    added: u32,
}

impl Renumbering {
    fn node(&self, node: u32) -> u32 {
        if node > self.from {
            node - self.from + self.to
        } else if (self.to + 1..=self.to + self.added).contains(&node) {
            // This initial node no longer exists. Its commands must become invalid, and not affect an added node.
            node + self.added
        } else {
            node
        }
    }

    /// If the command is a rolling restart up to the last node, returns one that ends at the new last node.
    fn rolling_restart(&self, timed: &Timed) -> Option<String> {
        let Command::Rolling(rolling) = &timed.command else { return None };
        let Selection::Numbers(ranges) = &rolling.nodes else { return None };
        let [(first, last)] = ranges[..] else { return None };
        if last != self.from || last == self.to || first > self.to {
            return None;
        }
        let (before, after) = split_around(timed.text(), &rolling.nodes)?;
        Some(format!("{} {before}{first}-{}{after}", timed.at, self.to))
    }

    /// Returns the command with its nodes renumbered, or `None` to leave it unchanged.
    fn command(&self, timed: &Timed) -> Option<String> {
        if self.added == 0 {
            return None;
        }
        let is_gone = |node: u32| (self.to + 1..=self.from).contains(&node);
        if matches!(&timed.command, Command::AddNode(Some(contact)) if is_gone(contact.number())) {
            return Some(format!("{} add-node", timed.at));
        }
        let (mut text, mut rest) = (format!("{} ", timed.at), timed.text());
        for selection in timed.command.selections().iter().filter(|one| matches!(one, Selection::Numbers(_))) {
            let (before, after) = split_around(rest, selection)?;
            let nodes =
                Vec::from_iter(numbers(selection, self.from + self.added).into_iter().map(|node| self.node(node)));
            text += before;
            text += &node_list(&nodes);
            rest = after;
        }
        Some(text + rest)
    }
}

/// Returns the text before and after the first occurrence of `selection`.
fn split_around<'a>(text: &'a str, selection: &Selection) -> Option<(&'a str, &'a str)> {
    let separators = || text.match_indices([' ', '|', '>']).map(|(index, _)| index);
    separators().map(|index| index + 1).filter(|start| !text[*start..].starts_with(' ')).find_map(|start| {
        let mut ends = separators().chain([text.len()]).filter(|end| *end > start);
        let end = ends.find(|end| Selection::parse(&text[start..*end]).as_ref() == Some(selection))?;
        Some((&text[..start], &text[end..]))
    })
}

/// Returns the verb of a command that divides the cluster, and the separator between its sides.
fn division(command: &Command) -> Option<(&'static str, &'static str)> {
    let separator = |links: &Links| if links.is_one_way { " > " } else { " | " };
    match command {
        Command::Partition(_) => Some(("partition", " | ")),
        Command::Cut(links) => Some(("cut", separator(links))),
        Command::Restore(links) => Some(("heal", separator(links))),
        _ => None,
    }
}

/// Returns the existing nodes that a selection names by number.
fn numbers(selection: &Selection, nodes: u32) -> BTreeSet<u32> {
    match selection {
        Selection::Numbers(ranges) => ranges.iter().flat_map(|(first, last)| *first..=nodes.min(*last)).collect(),
        _ => BTreeSet::new(),
    }
}

/// Splits `size` nodes into two halves. The `named` nodes, which other commands refer to, stay on their original side.
fn halves(sides: [&BTreeSet<u32>; 2], size: u32, named: &BTreeSet<u32>) -> Vec<Vec<u32>> {
    let lower = usize::from(!sides[0].contains(&1));
    let mut half: BTreeSet<_> = sides[lower].intersection(named).copied().filter(|node| *node <= size).collect();
    let missing = (size as usize / 2).saturating_sub(half.len());
    half.extend((1..=size).filter(|node| !named.contains(node)).take(missing));
    let (inside, outside) = (1..=size).partition(|node| half.contains(node));
    if lower == 0 { vec![inside, outside] } else { vec![outside, inside] }
}

/// Leaves out the nodes that are gone, and adds new ones to the largest side.
fn with_largest_resized(sides: &[BTreeSet<u32>], from: u32, to: u32) -> Vec<Vec<u32>> {
    let mut fitted: Vec<Vec<_>> = sides.iter().map(|side| side.range(..=to).copied().collect()).collect();
    if let Some(largest) = (0..sides.len()).max_by_key(|index| sides[*index].len()) {
        fitted[largest].extend(from + 1..=to);
    }
    fitted
}
