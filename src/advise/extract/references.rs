//! Finds the files that a deployment tool would load, and that the input does not include.

use super::entry::Entry;
use super::walker::Input;
use super::{File, Tool};
use crate::advise::parse::{FILE_TEXT, UNRESOLVED};

/// Functions of Terraform, Nomad and Ansible whose next argument is a file.
const CALLS: [&str; 7] = [
    "file(",
    "templatefile(",
    "filebase64(",
    "lookup('file',",
    "lookup('template',",
    "lookup('ansible.builtin.file',",
    "lookup('ansible.builtin.template',",
];
/// The ends of key paths whose values name files or Kubernetes objects with settings.
const KEYS: [&str; 21] = [
    "valueFiles",
    "valuesFiles",
    "valuesFile",
    "additionalValuesFiles",
    "values_files",
    "fileParameters.path",
    "configMapGenerator.files",
    "secretGenerator.files",
    "patches.path",
    "vars_files",
    "include_vars",
    "include_vars.file",
    "template.src",
    "copy.src",
    "existingConfigmap",
    "existingConfigMap",
    "existingSecretForConfig",
    "externalConfigSecretName",
    "--values",
    "env_file",
    "EnvironmentFile",
];
/// A file with one of these in its name holds no gossip settings.
const UNRELATED: [&str; 9] = [".pub", ".pem", ".crt", ".key", "id_rsa", "id_ed25519", ".ssh/", "kubeconfig", ".txt"];

/// Whether `input` loads settings from a file that is not one of `files`.
pub fn lacks_file(input: &Input, files: &[File]) -> bool {
    let is_missing = |path: &str| {
        let name = path.rsplit(['/', '=']).next().unwrap_or(path);
        let is_given =
            files.iter().any(|file| !file.name.is_empty() && file.name == name) || input.resources.contains(name);
        !path.is_empty() && !is_given && !UNRELATED.iter().any(|part| path.contains(part))
    };
    let lines = files.iter().flat_map(|file| file.text.lines());
    let code = lines.filter(|line| !line.trim_start().starts_with(['#', '/']));
    let listed = input.entries.iter().filter(|entry| names_files(input, entry));
    code.flat_map(call_arguments)
        .chain(listed.flat_map(|entry| entry.value.split(", ")))
        .chain(input.references.iter().map(String::as_str))
        .any(is_missing)
}

fn names_files(input: &Input, entry: &Entry) -> bool {
    let path = entry.path[entry.path.len().saturating_sub(2)..].join(".");
    // A release's `values` are normally a map or an embedded file. A plain value is a file name or a variable.
    let is_values = entry.name() == "values"
        && !path.starts_with("match")
        && [UNRESOLVED, ".yaml", ".yml"].iter().any(|part| entry.value.replace(FILE_TEXT, "").contains(part));
    is_values && input.tools.contains(&Tool::Helm) || KEYS.iter().any(|key| path.ends_with(key))
}

/// Returns the path that each of the [`CALLS`] in `line` reads, or the expression that stands for it.
fn call_arguments(line: &str) -> impl Iterator<Item = &str> {
    let calls = CALLS.iter().flat_map(move |call| line.match_indices(call));
    calls.filter(move |(at, _)| !line[..*at].ends_with(|c: char| c.is_alphanumeric() || "_.".contains(c))).map(
        move |(at, call)| {
            let rest = line[at + call.len()..].trim_start().trim_start_matches(['"', '\'']);
            // If the argument is on the next line, return the call itself, so that the file counts as missing.
            rest.split(['"', '\'', ')', ',']).next().filter(|path| !path.is_empty()).unwrap_or(call)
        },
    )
}
