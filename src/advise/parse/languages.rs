//! Recognizes configuration languages that would have to be evaluated, so that the error can name the language.

use super::hcl1::skip_comments;

const EXTENSIONS: [(&str, &str); 6] = [
    (".nix", "Nix"),
    (".jsonnet", "Jsonnet"),
    (".libsonnet", "Jsonnet"),
    (".cue", "CUE"),
    (".dhall", "Dhall"),
    (".pp", "Puppet"),
];

/// Returns the file's language if it is an unsupported one. `name` is empty for pasted text.
pub fn unread_language(name: &str, text: &str) -> Option<&'static str> {
    let named = EXTENSIONS.iter().find(|(extension, _)| name.ends_with(extension));
    named.map(|(_, language)| *language).or(is_nix(text).then_some("Nix"))
}

/// Whether `text` starts as a Nix expression does, and binds a name with `name = value;`.
fn is_nix(text: &str) -> bool {
    const STARTS: [&str; 7] = ["{", "let", "with ", "rec {", "_:", "services.", "config = "];
    let unfenced = text.trim_start().strip_prefix("```").and_then(|rest| rest.split_once('\n'));
    let code = skip_comments(unfenced.map_or(text, |(_, rest)| rest));
    let head = code.lines().next().unwrap_or_default();
    let is_template = ["{{", "{%", "{#"].iter().any(|action| head.starts_with(action));
    let has_parameter = head.split_once('@').is_some_and(|(_, rest)| rest.trim_start().starts_with('{'));
    // Skip JSON members, which can have `;` and `=` inside a string.
    let is_binding = |line: &str| line.contains(';') && line.contains('=') && !line.contains("\":");
    let ends_binding = |line: &str| is_binding(line) && line.trim_end().ends_with([';', '}']) || line.trim() == "};";
    (STARTS.iter().any(|start| head.starts_with(start)) || has_parameter)
        && !is_template
        && code.contains(" = ")
        && code.lines().any(ends_binding)
}
