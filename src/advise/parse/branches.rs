//! Finds the conditions of a template (Go, Jinja, ERB, Terraform, Handlebars), and renders it with chosen branches.
//!
//! No condition is evaluated, so any combination of branches counts as possible.

use super::template::{Action, action};
use std::ops::Range;

/// A condition. All ranges are byte positions in the template.
pub struct Condition {
    /// From the start of the first action to the end of the last.
    span: Range<usize>,
    /// The text of each branch. A missing `else` is an empty branch.
    branches: Vec<Range<usize>>,
}

impl Condition {
    pub fn branch_count(&self) -> usize {
        self.branches.len()
    }

    /// Returns the index of the branch in which `inner` is nested.
    pub fn branch_around(&self, inner: &Self) -> Option<usize> {
        self.branches.iter().position(|branch| branch.start <= inner.span.start && inner.span.end <= branch.end)
    }
}

/// What an action does to the structure of a template.
#[derive(Clone, Copy, PartialEq)]
enum Control {
    If,
    /// Ruby's `case`, whose first branch starts only at `when`.
    Case,
    /// A loop or a definition, which has branches only if it has an `else`.
    Block,
    ElseIf,
    Else,
    End,
}

/// A block whose end has not been reached.
struct Open {
    opener: Control,
    start: usize,
    /// Where the current branch starts.
    body: usize,
    branches: Vec<Range<usize>>,
    has_else: bool,
}

impl Open {
    fn close(mut self, end: Range<usize>) -> Option<Condition> {
        self.branches.push(self.body..end.start);
        match self.opener {
            Control::Block if self.branches.len() == 1 => return None,
            Control::Case => drop(self.branches.remove(0)),
            _ => {}
        }
        if !self.has_else {
            self.branches.push(end.start..end.start);
        }
        Some(Condition { span: self.start..end.end, branches: self.branches })
    }
}

/// Returns the conditions of `text`, each after those that are nested in it.
pub fn conditions(text: &str) -> Vec<Condition> {
    let (mut found, mut open) = (Vec::new(), Vec::<Open>::new());
    let mut position = 0;
    while let Some(offset) = text[position..].find(['{', '<', '%']) {
        let start = position + offset;
        let Some(action) = action(&text[start..]) else {
            position = start + 1;
            continue;
        };
        position = start + action.length;
        match control(&action) {
            Some(opener @ (Control::If | Control::Case | Control::Block)) => {
                open.push(Open { opener, start, body: position, branches: Vec::new(), has_else: false });
            }
            Some(Control::End) => found.extend(open.pop().and_then(|block| block.close(start..position))),
            Some(divider) => {
                let Some(block) = open.last_mut() else { continue };
                block.branches.push(block.body..start);
                block.body = position;
                block.has_else = divider == Control::Else;
            }
            None if action.prints() => found.extend(expression(&action, start)),
            None => {}
        }
    }
    found
}

fn control(action: &Action) -> Option<Control> {
    let code = action.inside.trim_matches(['-', '~', '+']).trim();
    // Puppet's templates close a branch with a brace, as in `} else {`.
    let is_embedded = action.open == "<%";
    let words = if is_embedded { code.trim_start_matches(['}', ' ']) } else { code };
    let (keyword, rest) = words.split_at(words.find([' ', '\t', '\n', '(']).unwrap_or(words.len()));
    match (action.open, keyword) {
        ("{#", _) => None,
        (_, "if" | "unless") | ("{{", "with" | "#if" | "#unless") => Some(Control::If),
        (_, "elif" | "elsif" | "elseif") | ("<%", "when") => Some(Control::ElseIf),
        (_, "else") if rest.trim_matches([' ', '{']).is_empty() => Some(Control::Else),
        (_, "else") => Some(Control::ElseIf),
        (_, "end" | "endif" | "endfor") | ("{{", "/if" | "/unless") => Some(Control::End),
        ("<%", "case") => Some(Control::Case),
        ("<%", "") if !code.is_empty() => Some(Control::End),
        (_, "for") | ("{{", "range" | "define" | "block") => Some(Control::Block),
        _ if is_embedded && opens_block(code) => Some(Control::Block),
        _ => None,
    }
}

/// Whether Ruby code ends like `hosts.each do |host|` or `hosts.each { |host|`.
fn opens_block(code: &str) -> bool {
    let without_parameters = code.strip_suffix('|').and_then(|code| code.rsplit_once('|'));
    let code = without_parameters.map_or(code, |(code, _)| code).trim_end();
    code.ends_with(" do") || code.ends_with('{')
}

/// Reads an action that prints one of two values: `A if X else B`, `X ? A : B` or `ternary A B X`.
fn expression(action: &Action, start: usize) -> Option<Condition> {
    let code = action.inside.trim_matches(['-', '~', '=']);
    let jinja = || Some([code.split_once(" if ")?.0, code.rsplit_once(" else ")?.1]);
    let ruby = || code.split_once(" ? ")?.1.split_once(" : ").map(<[_; 2]>::from);
    let function = || {
        let arguments = code.split_once("ternary")?.1.split([' ', '(', ',', ')']);
        let mut arguments = arguments.filter(|word| !word.is_empty());
        Some([arguments.next()?, arguments.next()?])
    };
    let span = start..start + action.length;
    let branch = |value: &str| {
        let bare = value.trim().trim_matches(['"', '\'']);
        let is_literal = value.trim() != bare || bare.starts_with(|first: char| first.is_ascii_digit());
        if !is_literal || bare.contains([' ', '"', '\'', '|']) {
            // The action stays in the text, as a value that the input does not resolve.
            return span.clone();
        }
        let offset = start + action.open.len() + (bare.as_ptr().addr() - action.inside.as_ptr().addr());
        offset..offset + bare.len()
    };
    let branches = jinja().or_else(ruby).or_else(function)?.map(branch).into();
    Some(Condition { span, branches })
}

/// Returns `text` with only the chosen branch of each condition. Line numbers are unchanged.
///
/// `choose` gets a condition's index, and returns that of a branch. A larger number stands for the last branch.
pub fn render(text: &str, conditions: &[Condition], choose: &dyn Fn(usize) -> usize) -> String {
    let mut removed = Vec::new();
    for (index, Condition { span, branches }) in conditions.iter().enumerate() {
        let kept = &branches[choose(index).min(branches.len() - 1)];
        removed.extend([span.start..kept.start, kept.end..span.end]);
    }
    removed.sort_by_key(|range| range.start);
    let (mut rendered, mut position) = (String::new(), 0);
    for range in removed {
        let (start, end) = (range.start.max(position), range.end.max(position));
        rendered += &text[position..start];
        rendered.extend(text[start..end].matches('\n'));
        position = end;
    }
    rendered + &text[position..]
}
