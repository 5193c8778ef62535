//! Walks a tree, descending into the files and command lines that its values contain.

use super::commands::{self, Argument, is_flag, is_variable};
use super::entry::{Entry, Layer, Origin};
use super::programs::{self, Launch, Program};
use crate::advise::parse::{Budget, Expanded, Fault, Format, MAX_DEPTH, Tree, UNRESOLVED, parse};
use std::ops::Range;

/// A key with one of these endings holds a product's configuration or a chart's values.
const MOUNT_ENDINGS: [&str; 13] = [
    "config",
    "conf",
    "yaml",
    "yml",
    "values",
    "vars",
    "options",
    "settings",
    "custom",
    "configuration",
    "valuesobject",
    "valuesinline",
    "parameters",
];
/// Kubernetes bookkeeping, which repeats or describes settings without setting them.
const SKIPPED_KEYS: [&str; 4] = ["annotations", "managedFields", "openAPIV3Schema", "description"];

/// Everything that was found in the input.
#[derive(Debug, Default)]
pub struct Input {
    /// In source order.
    pub entries: Vec<Entry>,
    pub launches: Vec<Launch>,
    /// The name and first syntax error of each broken file.
    pub faults: Vec<(String, Fault)>,
    /// The entries and first syntax error of each broken embedded file.
    pub embedded_faults: Vec<(Range<usize>, Fault)>,
    /// Whether template conditions were left unevaluated.
    pub has_conditions: bool,
    /// The text of all files.
    pub text: String,
}

/// A position in the tree.
#[derive(Clone, Default)]
struct Scope<'a> {
    path: Vec<&'a str>,
    /// The indexes into `path` at which a configuration may start.
    roots: Vec<usize>,
    origin: Origin,
    /// The number of enclosing maps, lists and files.
    depth: usize,
}

impl Scope<'_> {
    fn rooted(mut self) -> Self {
        self.roots.push(self.path.len());
        self.roots.dedup();
        self
    }

    /// The scope of a flag or variable, whose name does not depend on where it is written.
    fn detached(&self) -> Self {
        Self { path: Vec::new(), roots: vec![0], ..*self }
    }

    fn key_ends_with(&self, endings: &[&str]) -> bool {
        let key = self.path.last().copied().unwrap_or_default();
        let tail = |length| key.get(key.len().saturating_sub(length)..);
        endings.iter().any(|ending| tail(ending.len()).is_some_and(|tail| tail.eq_ignore_ascii_case(ending)))
    }
}

pub struct Walker<'a> {
    pub input: Input,
    programs: &'a [Program],
    budget: Budget,
    documents: usize,
}

impl<'a> Walker<'a> {
    pub fn new(programs: &'a [Program]) -> Self {
        Self { input: Input::default(), programs, budget: Budget::default(), documents: 0 }
    }

    /// Adds the entries of one file. Fails if the input exceeds a limit.
    pub fn file(&mut self, name: &str, file: &Expanded) -> Result<(), Fault> {
        // The files that products ship with start with a title, which survives pasting.
        let title = file.text.lines().next().filter(|line| line.starts_with('#') && line.contains(" config"));
        let mut scope = Scope::default();
        scope.origin.named_after =
            [name, title.unwrap_or_default()].iter().find_map(|name| programs::mentioned(self.programs, name));
        let fault = self.text(&file.text, &scope)?;
        self.input.faults.extend(fault.map(|fault| (name.to_string(), fault)));
        self.input.has_conditions |= file.has_conditions;
        self.input.text += &file.text;
        Ok(())
    }

    /// Parses and walks a text. Returns its first syntax error.
    fn text(&mut self, text: &str, scope: &Scope) -> Result<Option<Fault>, Fault> {
        let parsed = parse(text, &mut self.budget)?;
        for document in &parsed.documents {
            let mut scope = scope.clone().rooted();
            scope.origin.format = parsed.format;
            scope.origin.document = self.next_document();
            self.walk(document, scope)?;
        }
        Ok(parsed.fault)
    }

    fn next_document(&mut self) -> usize {
        self.documents += 1;
        self.documents
    }

    fn walk(&mut self, tree: &Tree, mut scope: Scope) -> Result<(), Fault> {
        scope.depth += 1;
        match tree {
            _ if scope.depth > MAX_DEPTH => Err(Fault::TooDeep),
            Tree::Scalar(text) => self.scalar(text, &scope),
            Tree::List(items) => self.list(items, &scope),
            Tree::Command(words) => self.command(words, &scope),
            Tree::Map(entries) if entries.is_empty() => self.push("", &scope),
            Tree::Map(entries) => {
                self.launch(programs::from_container(self.programs, tree), &mut scope);
                let resource = tree.get("metadata").and_then(|metadata| metadata.get("name")?.text());
                let named_after = resource.and_then(|name| programs::mentioned(self.programs, name));
                scope.origin.named_after = named_after.or(scope.origin.named_after);
                // Kubernetes writes a variable or an argument as a name and a value.
                let referenced = tree.get("valueFrom").map(|_| UNRESOLVED);
                let value = tree.get("value").and_then(Tree::text).or(referenced);
                if let (Some(name), Some(value)) = (tree.get("name").and_then(Tree::text), value) {
                    let scope = if scope.key_ends_with(&["args"]) { scope } else { scope.detached() };
                    return self.field(name, &Tree::Scalar(value.to_string()), &scope);
                }
                let mut fields = entries.iter().filter(|(key, _)| !SKIPPED_KEYS.contains(&key.as_str()));
                fields.try_for_each(|(key, value)| self.field(key, value, &scope))
            }
        }
    }

    fn launch(&mut self, launch: Option<Launch>, scope: &mut Scope) {
        // An image decides over the command in it: Valkey's image also has a `redis-server`.
        if let Some(launch) = launch.filter(|launch| launch.is_image || scope.origin.program.is_none()) {
            scope.origin.program = Some(launch.program);
            self.input.launches.push(launch);
        }
    }

    fn field(&mut self, key: &str, value: &Tree, parent: &Scope) -> Result<(), Fault> {
        let mut scope = parent.clone();
        match value.text() {
            Some(_) if is_variable(key) => {
                scope = scope.rooted();
                scope.origin.layer = Layer::Environment;
            }
            Some(value) if is_flag(key) || parent.key_ends_with(&["args", "flags"]) => {
                return self.flag(&format!("--{}", key.trim_start_matches('-')), value, parent);
            }
            _ => {}
        }
        scope.path.push(key);
        let is_mount = scope.key_ends_with(&MOUNT_ENDINGS);
        let product = programs::mentioned(self.programs, key);
        if product.is_some() && product != scope.origin.named_after {
            scope.origin.named_after = product;
            scope.origin.document = self.next_document();
        }
        if scope.key_ends_with(&["structuredConfig", "extraMemberlistConfig", "overrideConfiguration"]) {
            scope.origin.layer = Layer::Overlay;
        }
        // In HCL, a block named after another product configures a client of that product.
        let is_subchart = product.is_some() && scope.origin.format != Format::Hcl;
        self.walk(value, if is_mount || is_subchart { scope.rooted() } else { scope })
    }

    fn list(&mut self, items: &[Tree], scope: &Scope) -> Result<(), Fault> {
        let words: Vec<String> = items.iter().filter_map(Tree::text).map(String::from).collect();
        if words.iter().any(|word| is_flag(word)) || scope.key_ends_with(&["command", "entrypoint", "args"]) {
            self.command(&words, scope)?;
        } else if words.iter().any(|word| commands::is_embedded(word) || commands::assignment(word).is_some()) {
            words.iter().try_for_each(|word| self.argument(commands::operand(word), scope))?;
        } else if !words.is_empty() {
            self.push(&words.join(", "), scope)?;
        }
        items.iter().filter(|item| item.text().is_none()).try_for_each(|item| self.walk(item, scope.clone()))
    }

    fn scalar(&mut self, text: &str, scope: &Scope) -> Result<(), Fault> {
        let before = self.input.entries.len();
        // A document that is just one string has been parsed already.
        let is_value = !scope.path.is_empty();
        if is_value && (commands::is_embedded(text) || scope.key_ends_with(&["command", "entrypoint"])) {
            self.embedded(text, scope)?;
        }
        if self.input.entries.len() == before { self.push(text, scope) } else { Ok(()) }
    }

    fn embedded(&mut self, text: &str, scope: &Scope) -> Result<(), Fault> {
        // Deeper than this, a text is prose that keeps parsing as itself.
        if scope.depth > MAX_DEPTH / 2 {
            return Ok(());
        }
        let start = self.input.entries.len();
        let fault = self.text(text, scope)?;
        self.input.embedded_faults.extend(fault.map(|fault| (start..self.input.entries.len(), fault)));
        Ok(())
    }

    fn command(&mut self, words: &[String], scope: &Scope) -> Result<(), Fault> {
        for words in words.split(|word| ["&&", "||", ";", "|", "&"].contains(&word.as_str())) {
            let mut scope = scope.clone();
            self.launch(programs::from_command(self.programs, words), &mut scope);
            commands::arguments(words).into_iter().try_for_each(|argument| self.argument(argument, &scope))?;
        }
        Ok(())
    }

    fn argument(&mut self, argument: Argument, scope: &Scope) -> Result<(), Fault> {
        match argument {
            Argument::Flag(name, value) => self.flag(name, value, scope),
            Argument::Assignment(name, value) => {
                if name.eq_ignore_ascii_case("image") {
                    self.input.launches.extend(programs::from_image(self.programs, value));
                }
                self.field(name, &Tree::Scalar(value.to_string()), &scope.detached())
            }
            Argument::Directive(name, value) => self.push(&value, &Scope { path: vec![name], ..scope.detached() }),
            Argument::Text(text) if text.contains('{') => self.embedded(text, scope),
            // `printf` and `echo -e` expand the escape.
            Argument::Text(text) => self.embedded(&text.replace("\\n", "\n"), scope),
            Argument::Other => Ok(()),
        }
    }

    fn flag(&mut self, name: &str, value: &str, scope: &Scope) -> Result<(), Fault> {
        let mut scope = Scope { path: vec![name], ..scope.detached() };
        scope.origin.layer = Layer::Flag;
        self.push(value.trim_matches(['"', '\'']), &scope)
    }

    fn push(&mut self, value: &str, scope: &Scope) -> Result<(), Fault> {
        let mut keys = Vec::new();
        for root in scope.roots.iter().filter(|root| **root < scope.path.len()) {
            let key = scope.path[*root..].join(".");
            self.budget.spend(2 * key.len())?;
            keys.push(if key.starts_with("--") { key[1..].to_string() } else { key });
        }
        if !keys.is_empty() {
            let path = scope.path.iter().map(|name| name.to_string()).collect();
            self.input.entries.push(Entry { path, keys, value: value.trim().to_string(), origin: scope.origin });
        }
        Ok(())
    }
}
