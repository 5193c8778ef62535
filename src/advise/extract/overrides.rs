//! Helm's `--set a.b[0].c=value`, and the forms that Terraform, Argo CD, Helmfile and Ansible give it.

use super::commands::assignment;
use crate::advise::parse::{Budget, Fault, MAX_DEPTH, Tree, parse};
use std::collections::BTreeMap;

/// The fields of a Helm release that list overrides.
const FIELDS: [&str; 5] = ["set", "set_string", "set_sensitive", "setString", "set_values"];
const FLAGS: [&str; 3] = ["--set", "--set-string", "--set-literal"];
pub const JSON_FLAG: &str = "--set-json";

/// The merged overrides of a Helm release. A later override replaces an earlier one.
#[derive(Default)]
pub struct Overrides {
    value: String,
    children: BTreeMap<String, Overrides>,
    /// The first syntax error in JSON.
    pub fault: Option<Fault>,
}

impl Overrides {
    /// Applies the overrides in the field `key` of the map called `parent`. Returns whether the field holds any.
    pub fn take_field(&mut self, parent: &str, key: &str, value: &Tree) -> bool {
        (FIELDS.contains(&key) || (parent, key) == ("helm", "parameters")) && self.take_tree(value)
    }

    fn take_tree(&mut self, tree: &Tree) -> bool {
        let field = |name| tree.get(name).and_then(Tree::text);
        match (tree, field("name"), field("value")) {
            (Tree::List(items), ..) => return items.iter().filter(|item| self.take_tree(item)).count() > 0,
            (_, Some(name), Some(value)) => self.set(name, value),
            (_, None, Some(assignments)) => self.set_all(assignments),
            (Tree::Map(entries), None, None) if entries.iter().all(|(_, value)| value.text().is_some()) => {
                entries.iter().for_each(|(name, value)| self.set(name, value.text().unwrap_or_default()));
            }
            _ => return false,
        }
        true
    }

    /// Applies the `--set` flags of a `helm` command. Returns the other words.
    pub fn take_flags(&mut self, words: &[String], budget: &mut Budget) -> Result<Vec<String>, Fault> {
        let (mut others, mut plain) = (Vec::new(), Vec::new());
        let mut words = words.iter();
        while let Some(word) = words.next() {
            let (flag, attached) =
                word.split_once('=').map_or((word.as_str(), None), |(flag, rest)| (flag, Some(rest)));
            let mut value = || attached.or_else(|| words.next().map(String::as_str)).unwrap_or_default();
            if flag == JSON_FLAG {
                self.set_json(value(), budget)?;
            } else if FLAGS.contains(&flag) {
                plain.push(value());
            } else {
                others.push(word.clone());
            }
        }
        // Helm applies plain `--set` flags after `--set-json`, regardless of their order.
        plain.into_iter().for_each(|assignments| self.set_all(assignments));
        Ok(others)
    }

    /// Applies `a={"b":1},c=[2,3]`, or a whole object.
    fn set_json(&mut self, text: &str, budget: &mut Budget) -> Result<(), Fault> {
        for part in split_json(text).into_iter().map(str::trim) {
            let assignment = part.split_once('=').filter(|_| !part.starts_with('{'));
            let json = assignment.map_or(part, |(_, json)| json);
            let parsed = parse(&format!("{{\"value\": {json}}}"), budget)?;
            self.fault = self.fault.or(parsed.fault);
            if let Some(value) = parsed.documents.first().and_then(|document| document.get("value")) {
                match assignment {
                    Some((path, _)) => self.cleared(path).merge(value),
                    None => self.merge(value),
                }
            }
        }
        Ok(())
    }

    fn merge(&mut self, tree: &Tree) {
        match tree {
            Tree::Map(entries) => {
                for (name, child) in entries {
                    self.children.entry(name.clone()).or_default().merge(child);
                }
            }
            Tree::List(items) => {
                self.children.clear();
                for (index, item) in items.iter().enumerate() {
                    self.children.entry(format!("[{index}]")).or_default().merge(item);
                }
            }
            _ => self.value = tree.text().unwrap_or_default().to_string(),
        }
    }

    /// Applies `a=1,b={2,3}`.
    fn set_all(&mut self, assignments: &str) {
        for part in split(assignments, ',') {
            if let Some((path, value)) = part.split_once('=') {
                self.set(path, value);
            }
        }
    }

    fn set(&mut self, path: &str, value: &str) {
        self.cleared(path).value = value.to_string();
    }

    fn cleared(&mut self, path: &str) -> &mut Self {
        let names = split(&path.replace('[', ".["), '.');
        let leaf = names.into_iter().take(MAX_DEPTH).fold(self, |node, name| node.children.entry(name).or_default());
        *leaf = Self::default();
        leaf
    }

    pub fn is_empty(&self) -> bool {
        self.children.is_empty()
    }

    pub fn into_tree(self) -> Tree {
        if self.is_empty() {
            let items = self.value.strip_prefix('{').and_then(|list| list.strip_suffix('}'));
            // A value in braces is a list, unless it is a JSON or HCL object.
            let items = items.filter(|items| !items.contains('"') && assignment(items.trim()).is_none());
            let list = items.map(|items| Tree::List(items.split(',').map(|item| Tree::Scalar(item.into())).collect()));
            list.unwrap_or(Tree::Scalar(self.value))
        } else if self.children.keys().all(|name| name.starts_with('[')) {
            let mut items = Vec::from_iter(self.children);
            items.sort_by_key(|(index, _)| index.len());
            Tree::List(items.into_iter().map(|(_, item)| item.into_tree()).collect())
        } else {
            Tree::Map(self.children.into_iter().map(|(name, child)| (name, child.into_tree())).collect())
        }
    }
}

/// Splits `text` at each `separator` that is neither escaped with a backslash nor inside braces.
fn split(text: &str, separator: char) -> Vec<String> {
    let (mut parts, mut part, mut depth) = (Vec::new(), String::new(), 0);
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        depth += i32::from(character == '{') - i32::from(character == '}');
        if character == separator && depth == 0 {
            parts.push(std::mem::take(&mut part));
        } else {
            part.push(characters.next_if(|next| character == '\\' && *next == separator).unwrap_or(character));
        }
    }
    parts.push(part);
    parts
}

/// Splits `text` at each comma outside JSON's strings, arrays and objects.
fn split_json(text: &str) -> Vec<&str> {
    let (mut depth, mut in_string, mut is_escaped) = (0, false, false);
    let separates = |character| {
        match character {
            _ if is_escaped => {
                is_escaped = false;
                return false;
            }
            '\\' => is_escaped = true,
            '"' => in_string = !in_string,
            '{' | '[' if !in_string => depth += 1,
            '}' | ']' if !in_string => depth -= 1,
            _ => {}
        }
        character == ',' && depth == 0 && !in_string
    };
    text.split(separates).collect()
}
