//! Validates subsets of a run's commands, to find the invalid ones.

use super::{Problems, Registry};
use crate::settings::Setup;
use crate::sim::command::Timed;
use crate::sim::command::growth::is_add_node;
use std::collections::BTreeSet;
use std::ops::Range;

pub(super) struct Subsets<'a> {
    registry: &'a Registry,
    bare: Setup,
    commands: &'a [String],
    /// The indexes of the valid `add-node` commands. Every subset includes them, as other commands may refer to the
    /// added nodes.
    additions: Vec<usize>,
}

impl<'a> Subsets<'a> {
    /// Prepares to validate subsets of `commands`, which replace the setup's own.
    pub fn new(registry: &'a Registry, setup: &Setup, commands: &'a [String]) -> Self {
        let bare = Setup { commands: Vec::new(), branches: Vec::new(), ..setup.clone() };
        let mut subsets = Self { registry, bare, commands, additions: Vec::new() };
        let addition = |(index, text): (usize, &String)| {
            Timed::parse(text).ok().filter(|timed| is_add_node(&timed.command)).map(|timed| (timed.at, index))
        };
        let in_order: BTreeSet<_> = commands.iter().enumerate().filter_map(addition).collect();
        subsets.additions = in_order.into_iter().map(|(_, index)| index).collect();
        if subsets.additions.is_empty() || subsets.problems(0..0).is_empty() {
            return subsets;
        }
        for index in std::mem::take(&mut subsets.additions) {
            if subsets.problems(index..index + 1).is_empty() {
                subsets.additions.push(index);
            }
        }
        subsets
    }

    /// Returns the problems of the setup with only the commands at these indexes.
    pub fn problems(&self, range: Range<usize>) -> Problems {
        let indexes: BTreeSet<_> = range.chain(self.additions.iter().copied()).collect();
        let commands = indexes.into_iter().map(|index| self.commands[index].clone()).collect();
        self.registry.check(&Setup { commands, ..self.bare.clone() }).err().map(Problems::from).unwrap_or_default()
    }
}
