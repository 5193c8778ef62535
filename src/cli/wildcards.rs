//! Expands `*` and `?` in file arguments, which the shells of Windows leave to the program.

use glob::{MatchOptions, Pattern};
use std::ffi::OsStr;
use std::path::{Component, Path, PathBuf};

/// Returns whether `path` has wildcards and is not the name of an existing file.
pub fn is_pattern(path: &Path) -> bool {
    // The `?` in a Windows prefix such as `\\?\C:` is not a wildcard.
    let has_wildcard = |part| matches!(part, Component::Normal(name) if name.to_string_lossy().contains(['*', '?']));
    path.components().any(has_wildcard) && !path.exists()
}

/// Replaces each pattern with its matches. As in a Unix shell, one without matches stays as it is.
pub fn expand_all(paths: &mut Vec<PathBuf>) {
    let expand = |path: &PathBuf| {
        let found = if is_pattern(path) { find(path) } else { Vec::new() };
        if found.is_empty() { vec![path.clone()] } else { found }
    };
    *paths = paths.iter().flat_map(expand).collect();
}

/// Returns the existing paths that match `pattern`, in lexical order. Windows ignores case.
pub fn find(pattern: &Path) -> Vec<PathBuf> {
    // Brackets are common in the names of folders, so they only match themselves.
    let mut escaped = Pattern::escape(&pattern.to_string_lossy()).replace("[*]", "*").replace("[?]", "?");
    // `glob` gives `**` a meaning of its own.
    while escaped.contains("**") {
        escaped = escaped.replace("**", "*");
    }
    let options = MatchOptions { case_sensitive: !cfg!(windows), ..MatchOptions::new() };
    let matches = glob::glob_with(&escaped, options).into_iter().flatten().flatten();
    // `glob` lets `.*` match the folders `.` and `..`, which do not count as names.
    let names = |path: &Path| path.components().filter(|part| matches!(part, Component::Normal(_))).count();
    matches.filter(|path| names(path) == names(pattern) && !is_hidden(path, pattern)).collect()
}

/// Returns whether a part of `path` starts with a dot where `pattern` has none. `glob` has an option for this, but it
/// panics in a folder with a name that is not UTF-8.
fn is_hidden(path: &Path, pattern: &Path) -> bool {
    let has_dot = |name: &OsStr| name.as_encoded_bytes().starts_with(b".");
    path.iter().rev().zip(pattern.iter().rev()).any(|(name, wanted)| has_dot(name) && !has_dot(wanted))
}
