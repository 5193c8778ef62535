//! Stage 2 of the reader: finds the settings inside Kubernetes manifests, Helm values, Compose files, Nomad jobs,
//! scripts and other containers, and lists them as [`Entry`]s.

mod commands;
mod entry;
mod overrides;
mod programs;
mod references;
mod scripts;
mod tools;
mod walker;

pub use entry::{Entry, Layer, Origin, Pattern};
pub use overrides::JSON_FLAG;
pub use programs::{Launch, Program, Version};
pub use tools::Tool;
pub use walker::Input;

use super::messages::{self, fill};
use super::parse::{Fault, MAX_DEPTH, MAX_EXPANDED_BYTES, UNRESOLVED, Variables, expand, unread_language};
use crate::text::normalize;
use serde::Deserialize;
use walker::Walker;

/// The largest input, in bytes of UTF-8, summed over its files.
pub const MAX_INPUT_BYTES: usize = 1_000_000;
/// The longest variable value that is substituted, in bytes. This bounds the growth of the text.
const MAX_VARIABLE_BYTES: usize = 48;
const TEMPLATE_SUFFIXES: &str = "template tmpl tpl tftpl gotmpl ctmpl j2 jinja jinja2 erb";

/// One file of a configuration.
#[derive(Clone, Debug, Deserialize)]
pub struct File {
    name: String,
    text: String,
    #[serde(default)]
    skipped: bool,
}

impl File {
    /// Creates a file. `name` excludes the directory, and is empty for pasted text.
    pub fn new(name: &str, text: &str) -> Self {
        Self { name: name.to_string(), text: text.to_string(), skipped: false }
    }

    /// Creates a placeholder for a skipped directory entry, for a warning. A subdirectory's name ends in `/`.
    pub fn skipped(name: &str) -> Self {
        Self { skipped: true, ..Self::new(name, "") }
    }

    pub(super) fn text(&self) -> &str {
        &self.text
    }

    pub(super) fn with_text(&self, text: String) -> Self {
        Self { name: self.name.clone(), text, skipped: self.skipped }
    }

    /// Returns the name of the file that a template generates, or any other name as it is.
    pub(crate) fn rendered_name(name: &str) -> &str {
        let is_template = |(_, suffix): &(&str, &str)| TEMPLATE_SUFFIXES.split(' ').any(|known| known == *suffix);
        name.rsplit_once('.').filter(is_template).map_or(name, |(rendered, _)| rendered)
    }
}

/// Returns the files that were read, and the names of the others.
pub fn split_skipped(files: &[File]) -> (Vec<File>, Vec<&str>) {
    let (skipped, read): (Vec<_>, Vec<_>) = files.iter().partition(|file| file.skipped);
    // Do not report a file as skipped if the user also passed it explicitly.
    let names = skipped.iter().map(|file| file.name.as_str()).filter(|name| read.iter().all(|file| file.name != *name));
    let names = names.collect();
    (read.into_iter().cloned().collect(), names)
}

/// Extracts the settings from `files`, in order. Returns a message for the user if they exceed a limit or cannot be
/// read.
pub fn extract(files: &[File], programs: &[Program]) -> Result<Input, String> {
    if files.iter().map(|file| file.text.len()).sum::<usize>() > MAX_INPUT_BYTES {
        return Err(messages::TOO_LARGE.to_string());
    }
    if let Some(language) = files.iter().find_map(|file| unread_language(&file.name, &normalize(&file.text))) {
        return Err(fill(messages::UNREAD_LANGUAGE, &[language]));
    }
    let pass = |variables: &Variables| {
        let mut walker = Walker::new(programs);
        for file in files {
            // Text copied from a web page has no-break spaces.
            let text = normalize(&file.text).replace('\u{a0}', " ");
            walker.input.tools.extend(tools::from_file(&file.name, &text));
            let expanded = expand(&text, variables);
            walker.file(&file.name, text, expanded).map_err(describe)?;
        }
        Ok::<_, String>(walker.input)
    };
    // Use two passes, because a variable may be defined after its use or in another file.
    let input = pass(&Variables::new())?;
    let variables = variables(&input);
    let is_final = variables.is_empty() || !files.iter().any(|file| file.text.contains('$'));
    let input = if is_final { input } else { pass(&variables)? };
    Ok(Input { lacks_file: references::lacks_file(&input, files), ..input })
}

/// Collects the environment. A variable counts as unresolved unless it has one value, and that is a plain word.
fn variables(input: &Input) -> Variables {
    let is_plain = |value: &str| {
        value.len() <= MAX_VARIABLE_BYTES && value.chars().all(|c| c.is_alphanumeric() || "._-/:".contains(c))
    };
    let mut variables = Variables::new();
    let environment = input.entries.iter().filter(|entry| entry.origin.layer == Layer::Environment);
    let environment = environment.map(|entry| (entry.name(), entry.value.as_str()));
    let others = input.definitions.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    for (name, written) in environment.chain(others).filter(|(_, value)| !value.is_empty()) {
        let value = variables.entry(name.to_string()).or_insert_with(|| written.to_string());
        if *value != written || !is_plain(value) {
            *value = UNRESOLVED.to_string();
        }
    }
    variables
}

/// Explains a fault to the user.
pub fn describe(fault: Fault) -> String {
    match fault {
        Fault::Syntax(line, format) => fill(messages::SYNTAX, &[&line.to_string(), format]),
        Fault::Tab(line) => fill(messages::TAB, &[&line.to_string()]),
        Fault::Toml => messages::TOML.to_string(),
        Fault::TooDeep => fill(messages::TOO_DEEP, &[&MAX_DEPTH.to_string()]),
        Fault::TooExpanded => fill(messages::TOO_EXPANDED, &[&(MAX_EXPANDED_BYTES / 1_000_000).to_string()]),
    }
}
