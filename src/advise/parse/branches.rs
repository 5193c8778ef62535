//! Finds the conditions of a template (Go, Jinja, ERB, Terraform, Handlebars) or of a shell script, and renders it
//! with chosen branches.
//!
//! No condition is evaluated, so any combination of branches counts as possible.

use super::template::{Action, action};
use std::ops::Range;

/// A condition. All ranges are byte positions in the template.
pub struct Condition {
    /// From the start of the first action to the end of the last.
    pub span: Range<usize>,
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

/// Assembles conditions from the keywords that delimit them.
#[derive(Default)]
struct Nesting {
    open: Vec<Open>,
    found: Vec<Condition>,
}

impl Nesting {
    fn add(&mut self, control: Control, keyword: Range<usize>) {
        match control {
            Control::If | Control::Case | Control::Block => {
                let Range { start, end: body } = keyword;
                self.open.push(Open { opener: control, start, body, branches: Vec::new(), has_else: false });
            }
            Control::End => self.found.extend(self.open.pop().and_then(|block| block.close(keyword))),
            Control::ElseIf | Control::Else => {
                let Some(block) = self.open.last_mut() else { return };
                block.branches.push(block.body..keyword.start);
                block.body = keyword.end;
                block.has_else = control == Control::Else;
            }
        }
    }
}

/// Returns the conditions of a template, each after those that are nested in it.
pub fn conditions(text: &str) -> Vec<Condition> {
    let mut nesting = Nesting::default();
    let mut position = 0;
    while let Some(offset) = text[position..].find(['{', '<', '%']) {
        let start = position + offset;
        let Some(action) = action(&text[start..]) else {
            position = start + 1;
            continue;
        };
        position = start + action.length;
        match control(&action) {
            Some(control) => nesting.add(control, start..position),
            None if action.prints() => nesting.found.extend(expression(&action, start)),
            None => {}
        }
    }
    nesting.found
}

/// Returns the conditions of the shell scripts in `text`, each after those that are nested in it.
///
/// A keyword stays in the branch that it begins, so that a script inside YAML keeps its indentation.
pub fn shell_conditions(text: &str) -> Vec<Condition> {
    /// Words that can precede a keyword in the same statement.
    const PREFIXES: [&str; 7] = ["\\", "&&", "RUN", "then", "do", "sh", "-c"];
    let mut nesting = Nesting::default();
    let mut position = 0;
    let mut is_comment = false;
    let mut follows_arm = false;
    for statement in text.split_inclusive(['\n', ';']) {
        let start = position;
        position += statement.len();
        is_comment |= statement.trim_start().starts_with('#');
        let words = statement.split(|c: char| c.is_whitespace() || ";\"'".contains(c));
        let word = words.filter(|word| !word.is_empty()).find(|word| !PREFIXES.contains(word));
        let is_guarded = statement.contains(" && ") || statement.contains(" || ");
        let control = match word.filter(|_| !is_comment) {
            Some("if" | "case") => Some(Control::If),
            Some("[" | "[[" | "test") if is_guarded => Some(Control::If),
            Some("elif") => Some(Control::ElseIf),
            Some("else" | "*)") => Some(Control::Else),
            Some("fi" | "esac") => Some(Control::End),
            Some(_) if follows_arm => Some(Control::ElseIf),
            _ => None,
        };
        if let Some(control) = control {
            // A later branch keeps its own indentation if it begins a line, and otherwise gets that of the first.
            let keeps_indentation = control != Control::If && text[..start].ends_with('\n');
            let start = if keeps_indentation { start } else { position - statement.trim_start().len() };
            nesting.add(control, start..start);
            follows_arm = false;
            // `[ test ] && command` ends with its statement.
            if control == Control::If && !matches!(word, Some("if" | "case")) {
                let end = position - usize::from(statement.ends_with(['\n', ';']));
                nesting.add(Control::End, end..end);
            }
        }
        follows_arm |= !is_comment && text[..position].ends_with(";;");
        is_comment &= !statement.ends_with('\n');
    }
    nesting.found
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
