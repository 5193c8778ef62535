//! Expands `*` and `?` in file arguments, which the shells of Windows leave to the program.

use std::path::{Component, Path, PathBuf};

/// Returns whether `path` has wildcards and is not the name of an existing file.
pub fn is_pattern(path: &Path) -> bool {
    path.components().any(|component| wildcard_name(component).is_some()) && !path.exists()
}

/// Replaces each pattern with its matches. As in a Unix shell, one without matches stays as it is.
pub fn expand_all(paths: &mut Vec<PathBuf>) {
    let expand = |path: &PathBuf| {
        let found = if is_pattern(path) { find(path) } else { Vec::new() };
        if found.is_empty() { vec![path.clone()] } else { found }
    };
    *paths = paths.iter().flat_map(expand).collect();
}

/// Returns the existing paths that match `pattern`, in lexical order.
pub fn find(pattern: &Path) -> Vec<PathBuf> {
    let mut paths = vec![PathBuf::new()];
    for component in pattern.components() {
        paths = match wildcard_name(component) {
            Some(name) => paths.iter().flat_map(|directory| matching_children(directory, name)).collect(),
            None => paths.iter().map(|directory| directory.join(component)).collect(),
        };
    }
    paths.retain(|path| path.exists());
    paths.sort();
    paths
}

/// Returns the component's name if it contains a wildcard. The `?` in a Windows prefix such as `\\?\C:` is not one.
fn wildcard_name(component: Component<'_>) -> Option<&str> {
    let Component::Normal(name) = component else { return None };
    name.to_str().filter(|name| name.contains(['*', '?']))
}

fn matching_children(directory: &Path, pattern: &str) -> Vec<PathBuf> {
    let entries = Path::new(".").join(directory).read_dir().into_iter().flatten().flatten();
    let names = entries.map(|entry| entry.file_name());
    names.filter(|name| matches(pattern, &name.to_string_lossy())).map(|name| directory.join(name)).collect()
}

/// Matches one name. Hidden files need a pattern that starts with a dot, and Windows ignores case.
fn matches(pattern: &str, name: &str) -> bool {
    let fold = |text: &str| if cfg!(windows) { text.to_lowercase() } else { text.to_string() };
    let characters: Vec<char> = fold(name).chars().collect();
    // The lengths of the name's prefixes that match the pattern so far, in ascending order.
    let mut lengths = vec![0];
    for symbol in fold(pattern).chars() {
        let fits = |length: &usize| characters.get(*length).is_some_and(|next| symbol == '?' || symbol == *next);
        lengths = match (symbol, lengths.first()) {
            ('*', Some(&shortest)) => (shortest..=characters.len()).collect(),
            _ => lengths.into_iter().filter(fits).map(|length| length + 1).collect(),
        };
    }
    lengths.contains(&characters.len()) && (pattern.starts_with('.') || !name.starts_with('.'))
}
