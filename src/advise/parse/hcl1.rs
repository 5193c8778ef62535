//! HCL 1, the language of Consul's and Nomad's agent files, which `hcl-edit` does not implement.
//!
//! Unlike HCL 2 it allows commas between items, several items on a line, quoted and repeated keys, and blocks inside
//! objects. After a syntax error, parsing resumes on the next line.
//!
//! ```text
//! item  = key { key } "{" { item } "}" | key "=" value
//! value = word | string | heredoc | "[" { value } "]" | "{" { item } "}"
//! ```

use super::tree::{Fault, MAX_DEPTH, Tree};

/// Returns the tree and the first syntax error.
pub fn parse(text: &str) -> Result<(Tree, Option<Fault>), Fault> {
    let mut parser = Parser { rest: text.trim_end(), unread_at_error: None, is_too_deep: false };
    let tree = parser.items(0);
    let line = |unread: usize| text[..text.trim_end().len() - unread].matches('\n').count() + 1;
    let fault = parser.unread_at_error.map(|unread| Fault::Syntax(line(unread), "HCL"));
    if parser.is_too_deep { Err(Fault::TooDeep) } else { Ok((tree, fault)) }
}

/// Skips leading white space and `#`, `//` and `/* */` comments.
pub fn skip_comments(mut text: &str) -> &str {
    loop {
        text = text.trim_start();
        let end = match text.as_bytes() {
            [b'#', ..] | [b'/', b'/', ..] => "\n",
            [b'/', b'*', ..] => "*/",
            _ => return text,
        };
        text = text.split_once(end).map_or("", |(_, rest)| rest);
    }
}

struct Parser<'a> {
    rest: &'a str,
    /// The length of `rest` at the first syntax error.
    unread_at_error: Option<usize>,
    is_too_deep: bool,
}

impl<'a> Parser<'a> {
    /// Consumes `token` if it comes next.
    fn eat(&mut self, token: &str) -> bool {
        skip_comments(self.rest).strip_prefix(token).map(|rest| self.rest = rest).is_some()
    }

    fn line(&mut self) -> &'a str {
        let (line, rest) = self.rest.split_once('\n').unwrap_or((self.rest, ""));
        self.rest = rest;
        line
    }

    fn items(&mut self, depth: usize) -> Tree {
        let mut entries = Vec::new();
        while !(depth > 0 && self.eat("}")) {
            self.rest = skip_comments(self.rest);
            if self.rest.is_empty() {
                self.unread_at_error = self.unread_at_error.or((depth > 0).then_some(0));
                break;
            }
            if let Some(entry) = self.item(depth) {
                entries.push(entry);
                self.eat(",");
            } else {
                self.unread_at_error.get_or_insert(self.rest.len());
                self.line();
            }
        }
        Tree::Map(entries)
    }

    fn item(&mut self, depth: usize) -> Option<(String, Tree)> {
        let key = self.scalar()?;
        let labels: Vec<String> = std::iter::from_fn(|| self.scalar()).collect();
        if !(skip_comments(self.rest).starts_with('{') || labels.is_empty() && self.eat("=")) {
            return None;
        }
        Some((key, self.value(depth + 1 + labels.len())?.under(labels.into_iter())))
    }

    fn value(&mut self, depth: usize) -> Option<Tree> {
        if depth > MAX_DEPTH {
            (self.is_too_deep, self.rest) = (true, "");
        }
        if self.eat("{") {
            return Some(self.items(depth));
        }
        if self.eat("<<") {
            let end = self.line().trim().trim_start_matches('-');
            let lines = std::iter::from_fn(|| (!self.rest.is_empty()).then(|| self.line()));
            let body = lines.take_while(|line| line.trim() != end).flat_map(|line| [line, "\n"]);
            return Some(Tree::Scalar(body.collect()));
        }
        if !self.eat("[") {
            return self.scalar().map(Tree::Scalar);
        }
        let mut items = Vec::new();
        while !self.eat("]") {
            self.rest = skip_comments(self.rest);
            items.push(self.value(depth + 1)?);
            self.eat(",");
        }
        Some(Tree::List(items))
    }

    /// Reads a word or a quoted string on the current line.
    fn scalar(&mut self) -> Option<String> {
        let start = self.rest.trim_start_matches([' ', '\t']);
        let Some(quoted) = start.strip_prefix('"') else {
            self.rest = start.trim_start_matches(|c: char| c.is_alphanumeric() || "_-+.$".contains(c));
            return Some(start[..start.len() - self.rest.len()].to_string()).filter(|word| !word.is_empty());
        };
        let (mut text, mut characters) = (String::new(), quoted.chars());
        loop {
            match characters.next()? {
                '"' => break,
                '\n' => return None,
                '\\' => text.push(characters.next().map(|c| if c == 'n' { '\n' } else { c })?),
                character => text.push(character),
            }
        }
        self.rest = characters.as_str();
        Some(text)
    }
}
