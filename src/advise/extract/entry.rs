//! One setting of the input, and the patterns that schemas match it with.

use crate::advise::parse::{Format, UNRESOLVED};

/// Where a setting comes from, in order of precedence: a later layer overrides an earlier one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Layer {
    #[default]
    File,
    /// Helm values that a chart merges over its configuration file.
    Overlay,
    /// Helm's `--set`, which overrides every values file.
    Override,
    Environment,
    Flag,
}

/// The context in which a setting was found.
#[derive(Clone, Copy, Debug, Default)]
pub struct Origin {
    pub format: Format,
    pub layer: Layer,
    /// The program that receives the setting, known from an image or a command.
    pub program: Option<&'static str>,
    /// The product that an enclosing file, resource or key is named after.
    pub named_after: Option<&'static str>,
    /// Identifies the innermost document or subchart.
    pub document: usize,
    /// The index of the innermost container or command, among the input's sites.
    pub site: Option<usize>,
}

#[derive(Clone, Debug)]
pub struct Entry {
    /// The names that lead to the setting, as written.
    pub path: Vec<String>,
    /// The setting's dotted path from each point where a product's configuration may start. Flags have one dash.
    pub keys: Vec<String>,
    pub value: String,
    pub origin: Origin,
    /// The entry's place in the order in which the product reads them: an included file stands where its `include` is.
    pub position: usize,
}

impl Entry {
    pub fn name(&self) -> &str {
        self.path.last().map_or("", String::as_str)
    }

    /// Whether the value depends on a variable or template that the input does not define, on a command's output, or on
    /// an argument of `printf`.
    pub fn is_unresolved(&self) -> bool {
        self.value.contains(UNRESOLVED) || self.value.contains('$') || self.value.starts_with(['`', '%'])
    }
}

/// A key path, which also matches the keys below it. It may start or end with `*`, and may end with `=value`.
#[derive(Clone, Copy, Debug)]
pub struct Pattern<'a> {
    pub text: &'a str,
    path: &'a [u8],
    value: Option<&'a str>,
    ignores_case: bool,
}

impl<'a> Pattern<'a> {
    pub fn new(text: &'a str, ignores_case: bool) -> Self {
        let (path, value) = text.split_once('=').map_or((text, None), |(path, value)| (path, Some(value)));
        let path = if path.starts_with("--") { &path[1..] } else { path };
        Self { text, path: path.as_bytes(), value, ignores_case }
    }

    /// Parses patterns that are separated by white space.
    pub fn list(text: &'a str, ignores_case: bool) -> Vec<Self> {
        text.split_whitespace().map(|pattern| Self::new(pattern, ignores_case)).collect()
    }

    pub fn matches(&self, entry: &Entry) -> bool {
        self.value.is_none_or(|value| value.eq_ignore_ascii_case(&entry.value))
            && entry.keys.iter().any(|key| self.matches_key(key))
    }

    pub fn matches_key(&self, key: &str) -> bool {
        let key = key.as_bytes();
        let same = |part: Option<&[u8]>, path: &[u8]| {
            part.is_some_and(|part| if self.ignores_case { part.eq_ignore_ascii_case(path) } else { part == path })
        };
        match self.path {
            [b'*', suffix @ ..] => same(key.get(key.len().saturating_sub(suffix.len())..), suffix),
            [prefix @ .., b'*'] => same(key.get(..prefix.len()), prefix),
            path => {
                let ends_here = key.get(path.len()).is_none_or(|next| *next == b'.' && self.value.is_none());
                ends_here && same(key.get(..path.len()), path)
            }
        }
    }
}
