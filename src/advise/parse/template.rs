//! Replaces variables and template actions (Go, Jinja, ERB, Terraform), so that the text around them can be parsed.

use std::collections::BTreeMap;

/// A placeholder for a value that the input does not determine. It parses as a plain word in every format.
pub const UNRESOLVED: &str = "__unresolved__";

/// A placeholder for the contents of a file that the input refers to.
pub const FILE_TEXT: &str = "__unresolved__file";

/// The environment variables that the input defines.
pub type Variables = BTreeMap<String, String>;

/// How far to look for the end of a template action such as `{{ … }}`, in bytes.
const MAX_ACTION: usize = 1_000;
const ACTIONS: [(&str, &str); 5] = [("{{", "}}"), ("{%", "%}"), ("{#", "#}"), ("<%", "%>"), ("%{", "}")];
const CONTROL_WORDS: [&str; 9] = ["if", "else", "end", "range", "with", "define", "/*", "endif", "endfor"];

/// Returns `source` without template syntax, and with all branches of its conditions. Line numbers are unchanged.
pub fn expand(source: &str, variables: &Variables) -> String {
    let mut text = String::new();
    let mut rest = source;
    while let Some(start) = rest.find(['$', '{', '<', '%']) {
        text += &rest[..start];
        rest = &rest[start..];
        let window = &rest[..rest.floor_char_boundary(MAX_ACTION)];
        let (length, replacement) = if let Some(action) = action(window) {
            (action.length, if action.prints() { UNRESOLVED } else { "" })
        } else {
            variable(window, variables).unwrap_or((1, &rest[..1]))
        };
        text += replacement;
        // Inside a YAML string, the following lines must stay indented.
        for line in rest[..length].split('\n').skip(1) {
            text.extend(["\n", &line[..line.len() - line.trim_start().len()]]);
        }
        rest = &rest[length..];
    }
    text += rest;
    // A template action alone on its line inserts unknown whole lines, so blank that line.
    let is_blank = |line: &str| line.split(UNRESOLVED).all(|part| part.trim().is_empty());
    text.lines().flat_map(|line| [if is_blank(line) { "" } else { line }, "\n"]).collect()
}

/// A template action, such as `{{ … }}`.
pub(super) struct Action<'a> {
    /// The opening delimiter.
    pub open: &'static str,
    /// The text between the delimiters.
    pub inside: &'a str,
    /// The length in bytes, with the delimiters.
    pub length: usize,
}

impl Action<'_> {
    fn keyword(&self) -> &str {
        self.inside.trim_matches(['-', '~']).split_whitespace().next().unwrap_or_default()
    }

    /// Whether the action prints a value.
    pub fn prints(&self) -> bool {
        let can_print = ["{{", "%{"].contains(&self.open) || self.open == "<%" && self.inside.starts_with('=');
        can_print && !CONTROL_WORDS.contains(&self.keyword())
    }
}

/// Returns the action that `text` starts with.
pub(super) fn action(text: &str) -> Option<Action<'_>> {
    let &(open, close) = ACTIONS.iter().find(|(open, _)| text.starts_with(open))?;
    let window = &text[open.len()..text.floor_char_boundary(MAX_ACTION)];
    let (inside, _) = window.split_once(close).filter(|(inside, _)| !inside.contains(open))?;
    Some(Action { open, inside, length: open.len() + inside.len() + close.len() })
}

/// Returns the length and value of the `$NAME`, `$(NAME)`, `${NAME}` or `${NAME:-default}` that `text` starts with.
fn variable<'a>(text: &'a str, variables: &'a Variables) -> Option<(usize, &'a str)> {
    // Compose and Terraform double the dollar sign to pass it on.
    let body = text.strip_prefix("$$").or_else(|| text.strip_prefix('$'))?;
    let named = body.strip_prefix(['{', '(']).unwrap_or(body);
    let after = named.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
    let defined = variables.get(&named[..named.len() - after.len()]).map(String::as_str);
    if !body.starts_with('{') {
        let rest = if body.starts_with('(') { after.strip_prefix(')')? } else { after };
        return Some((text.len() - rest.len(), defined?));
    }
    let mut depth = 1;
    let (modifier, rest) = after.split_once(|c| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        depth == 0
    })?;
    if modifier.contains('\n') {
        return None;
    }
    let value = match [":-", ":=", "-", "=", ":"].iter().find_map(|operator| modifier.strip_prefix(operator)) {
        Some(default) if !default.starts_with(['?', '+']) => defined.or_else(|| match variable(default, variables) {
            Some((length, value)) => (length == default.len()).then_some(value),
            None => Some(default.trim_matches(['"', '\''])).filter(|default| !default.contains('$')),
        }),
        _ => defined.filter(|_| modifier.is_empty() || modifier.starts_with(":?")),
    };
    Some((text.len() - rest.len(), value.unwrap_or(UNRESOLVED)))
}
