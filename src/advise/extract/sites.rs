//! Tracks the containers and commands that settings belong to, so that the settings of two nodes can be compared.

use super::commands::is_flag;
use super::programs::Launch;
use crate::advise::parse::Tree;
use std::collections::BTreeMap;

/// A product's command with one of these words does something else than run a node.
const OTHER_TASKS: [&str; 9] =
    ["-v", "-version", "--version", "-h", "-help", "--help", "-verify-config", "--cluster", "create"];

/// A container, a Helm release, or a command that runs a product.
#[derive(Clone, Debug)]
pub struct Site {
    /// The index of the site around this one, such as a command's container.
    pub parent: Option<usize>,
    /// The program of which this site is known to run a node.
    pub server: Option<&'static str>,
}

/// The sites of an input.
#[derive(Clone, Debug, Default)]
pub struct Sites {
    pub list: Vec<Site>,
    /// The index of each site, by its name and by how many sites of that name precede it in its file.
    indexes: BTreeMap<(String, usize), usize>,
    /// How many sites of each name the current file has had.
    counts: BTreeMap<String, usize>,
}

impl Sites {
    pub(super) fn start_file(&mut self) {
        self.counts.clear();
    }

    /// Returns the index of a site. One that an earlier file has too is the same site, which this file overrides.
    pub(super) fn enter(&mut self, name: &str, site: Site) -> usize {
        let name = format!("{:?} {name}", site.parent);
        let count = self.counts.entry(name.clone()).or_default();
        *count += 1;
        let index = *self.indexes.entry((name, *count)).or_insert(self.list.len());
        if index == self.list.len() {
            self.list.push(site);
        }
        index
    }

    /// Returns `site` and the sites around it, innermost first.
    pub fn around(&self, site: Option<usize>) -> impl Iterator<Item = usize> {
        std::iter::successors(site, |site| self.list[*site].parent)
    }
}

/// Whether a container leaves its image to start the server, because it passes nothing or only the server's arguments.
pub fn keeps_entrypoint(container: &Tree) -> bool {
    let first = match container.get("command").or(container.get("args")) {
        Some(Tree::List(words)) => words.first().and_then(Tree::text),
        command => command.and_then(Tree::text).and_then(|text| text.split_whitespace().next()),
    };
    container.get("entrypoint").is_none() && first.is_none_or(|word| is_flag(word) || word == "agent")
}

/// Whether the command `words`, which is recognized as `launch`, starts a server.
pub fn starts_server(launch: &Launch, words: &[String]) -> bool {
    !launch.is_image && !words.iter().any(|word| OTHER_TASKS.contains(&word.as_str()))
}
