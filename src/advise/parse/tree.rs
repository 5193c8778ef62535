//! The tree that every parser produces.

/// The deepest nesting that is read. It bounds every recursion over a tree.
pub const MAX_DEPTH: usize = 64;

/// A document, reduced to names and values.
#[derive(Clone, Debug)]
pub enum Tree {
    /// A value as text; null is empty.
    Scalar(String),
    List(Vec<Tree>),
    /// Entries in source order. Names may repeat.
    Map(Vec<(String, Tree)>),
    /// The words of a shell command or of a redis.conf line.
    Command(Vec<String>),
}

impl Tree {
    pub fn text(&self) -> Option<&str> {
        if let Self::Scalar(text) = self { Some(text) } else { None }
    }

    /// Returns the first child called `name`, if this is a map.
    pub fn get(&self, name: &str) -> Option<&Tree> {
        let Self::Map(entries) = self else { return None };
        entries.iter().find(|(key, _)| key == name).map(|(_, child)| child)
    }

    /// Wraps this tree in one map per name, outermost first.
    pub fn under(self, names: impl DoubleEndedIterator<Item = String>) -> Self {
        names.rev().take(MAX_DEPTH).fold(self, |tree, name| Self::Map(vec![(name, tree)]))
    }
}

/// Why a text was not read completely. Holds no part of the text, which may contain secrets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The first invalid line, counted from 1, and the format's name.
    Syntax(usize, &'static str),
    /// A line of YAML is indented with a tab.
    Tab(usize),
    Toml,
    TooDeep,
    TooExpanded,
}

/// The memory that aliases and embedded files may expand to, in bytes.
pub const MAX_EXPANDED_BYTES: usize = 32_000_000;

/// How much of [`MAX_EXPANDED_BYTES`] one input has used.
#[derive(Default)]
pub struct Budget(usize);

impl Budget {
    /// Charges for one tree node with `bytes` of text. Fails once the total exceeds the limit.
    pub fn spend(&mut self, bytes: usize) -> Result<(), Fault> {
        const NODE_BYTES: usize = 64;
        self.0 = self.0.saturating_add(NODE_BYTES + bytes);
        if self.0 > MAX_EXPANDED_BYTES { Err(Fault::TooExpanded) } else { Ok(()) }
    }
}
