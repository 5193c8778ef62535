//! Walks a tree, descending into the files and command lines that its values contain.

use super::commands::{self, Argument, is_flag, is_variable};
use super::entry::{Entry, Layer, Origin};
use super::overrides::{JSON_FLAG, Overrides};
use super::programs::{self, Launch, Program};
use super::scripts;
use super::sites::{self, Site, Sites};
use super::tools::{self, Tool};
use crate::advise::parse::redis_conf::{Directive, Quotes};
use crate::advise::parse::{Budget, Fault, Format, MAX_DEPTH, Tree, UNRESOLVED, parse};
use std::collections::{BTreeMap, BTreeSet};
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
/// The keys with which Ansible names a task or searches a file. Their values can look like lines of redis.conf.
const QUOTING_KEYS: [&str; 6] = ["name", "regexp", "regex", "search_string", "insertafter", "insertbefore"];
/// Kubernetes bookkeeping, which repeats or describes settings without setting them.
const SKIPPED_KEYS: [&str; 4] = ["annotations", "managedFields", "openAPIV3Schema", "description"];

/// Everything that was found in the input.
#[derive(Clone, Debug, Default)]
pub struct Input {
    /// The settings that were found, in source order.
    pub entries: Vec<Entry>,
    pub launches: Vec<Launch>,
    /// The name and first syntax error of each broken file.
    pub faults: Vec<(String, Fault)>,
    /// The entries and first syntax error of each broken embedded file.
    pub embedded_faults: Vec<(Range<usize>, Fault)>,
    pub sites: Sites,
    /// The files, embedded or not, that have one command or directive per line.
    pub texts: Vec<NamedText>,
    /// The lines of each redis.conf, and the cluster flags that Redis or Valkey is started with.
    pub directives: Vec<Directive>,
    /// The entries that each `include` stands for. All are indexes into `entries`.
    pub includes: BTreeMap<usize, Vec<usize>>,
    /// The path in each `include` whose file is not in the input.
    pub missing_includes: Vec<String>,
    /// The deployment tools that the input is written for.
    pub tools: BTreeSet<Tool>,
    /// The names of the input's ConfigMaps and Secrets.
    pub resources: BTreeSet<String>,
    /// The Kubernetes volume at each mount path.
    pub mounted_volumes: BTreeMap<String, String>,
    /// The ConfigMap behind each Kubernetes volume that has one.
    pub config_maps: BTreeMap<String, String>,
    /// The names and values of variables that are recognized by context, such as an `env` block, not by spelling.
    pub definitions: Vec<(String, String)>,
    /// The files and resources that Helm releases take values from.
    pub references: Vec<String>,
    /// The path of each script that a command starts, and where that command is.
    pub scripts: Vec<(String, Origin)>,
    /// Whether a deployment tool would load settings from a file that is not part of the input.
    pub lacks_file: bool,
    /// The text of all files.
    pub text: String,
    pub sources: Vec<SourceText>,
}

/// A file of the input, or one that is embedded in it under a name, as in a ConfigMap or a heredoc.
#[derive(Clone, Debug)]
pub struct NamedText {
    pub name: String,
    pub entries: Range<usize>,
    pub is_embedded: bool,
}

/// The text of one file, as written and as expanded. Line numbers are the same in both.
#[derive(Clone, Debug)]
pub struct SourceText {
    pub name: String,
    pub written: String,
    /// The text with its variables and template actions replaced.
    pub expanded: String,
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
    /// Whether this is inside a Dockerfile's build step or health check.
    is_side_instruction: bool,
    /// The name of the enclosing Kubernetes resource.
    resource: &'a str,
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

    fn key(&self) -> &str {
        self.path.last().copied().unwrap_or_default()
    }

    fn key_ends_with(&self, endings: &[&str]) -> bool {
        let key = self.key();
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
    pub fn file(&mut self, name: &str, written: String, expanded: String) -> Result<(), Fault> {
        // Stock configuration files start with a title comment, which identifies them even when pasted.
        let title = expanded.lines().next().filter(|line| line.starts_with('#') && line.contains(" config"));
        let mut scope = Scope::default();
        scope.origin.named_after =
            [name, title.unwrap_or_default()].iter().find_map(|name| programs::mentioned(self.programs, name));
        let start = self.input.entries.len();
        self.input.sites.start_file();
        let fault = self.text(name, &expanded, &scope)?;
        // An environment file with lowercase names may have been parsed as HCL, so record its variables here.
        if name.ends_with(".env") {
            let assignments = self.input.entries[start..].iter().filter(|entry| entry.path.len() == 1);
            self.input.definitions.extend(assignments.map(|entry| (entry.name().to_string(), entry.value.clone())));
        }
        self.input.faults.extend(fault.map(|fault| (name.to_string(), fault)));
        self.input.text += &expanded;
        self.input.sources.push(SourceText { name: name.to_string(), written, expanded });
        Ok(())
    }

    /// Parses and walks a text. Returns its first syntax error.
    fn text(&mut self, name: &str, text: &str, scope: &Scope) -> Result<Option<Fault>, Fault> {
        let parsed = parse(text, &mut self.budget)?;
        let start = self.input.entries.len();
        for document in &parsed.documents {
            if scope.depth == 0 {
                self.input.tools.extend(tools::from_document(self.programs, parsed.format, document));
            }
            let mut scope = scope.clone().rooted();
            scope.origin.format = parsed.format;
            scope.origin.document = self.next_document();
            self.walk(document, scope)?;
        }
        let is_file = text.contains('\n');
        if parsed.format == Format::Lines {
            let entries = start..self.input.entries.len();
            self.input.texts.push(NamedText {
                name: name.to_string(),
                entries,
                is_embedded: is_file && scope.depth > 0,
            });
        }
        // A string of one line may be a script's message that only begins like a directive.
        let is_meant = |directive: &Directive| is_file || directive.is_about_cluster() && directive.values.len() == 1;
        self.input.directives.extend(parsed.directives.into_iter().filter(is_meant));
        Ok(parsed.fault)
    }

    fn next_document(&mut self) -> usize {
        self.documents += 1;
        self.documents
    }

    fn walk<'t>(&mut self, tree: &'t Tree, mut scope: Scope<'t>) -> Result<(), Fault> {
        scope.depth += 1;
        match tree {
            _ if scope.depth > MAX_DEPTH => Err(Fault::TooDeep),
            Tree::Scalar(text) => self.scalar(text, &scope),
            Tree::List(items) => self.list(items, &scope),
            Tree::Command(words) => self.command(words, &scope),
            Tree::Map(entries) if entries.is_empty() => self.push("", &scope),
            Tree::Map(entries) => self.map(tree, entries, scope),
        }
    }

    fn map<'t>(&mut self, tree: &'t Tree, entries: &[(String, Tree)], mut scope: Scope<'t>) -> Result<(), Fault> {
        let field = |name| tree.get(name).and_then(Tree::text);
        self.container(tree, &mut scope);
        if let Some(name) = tree.get("metadata").and_then(|metadata| metadata.get("name")?.text()) {
            scope.resource = name;
            scope.origin.named_after = programs::mentioned(self.programs, name).or(scope.origin.named_after);
            if let Some("ConfigMap" | "Secret") = field("kind") {
                self.input.resources.insert(name.to_string());
            }
            // A resource inside a list, a chart's values or a Terraform block is a document of its own.
            if field("kind").is_some() && !scope.path.is_empty() {
                self.input.tools.extend(tools::from_resource(self.programs, tree));
                scope = scope.rooted();
                scope.origin.document = self.next_document();
            }
        }
        // Flux takes a single value if there is a target path, and otherwise a whole file.
        if scope.key() == "valuesFrom" && field("targetPath").is_none() {
            self.input.references.extend(field("name").map(String::from));
        }
        self.volume(tree);
        // Kubernetes writes a variable or an argument as a name and a value.
        if let (Some(name), Some(value)) = (field("name"), field("value").or(tree.get("valueFrom").map(|_| UNRESOLVED)))
        {
            self.define(name, value, &scope);
            let scope = if scope.key_ends_with(&["args"]) { scope } else { scope.detached() };
            return self.field(name, &Tree::Scalar(value.to_string()), &scope);
        }
        let mut overrides = Overrides::default();
        let is_release = scope.key() == "helm" || ["chart", "chart_ref"].iter().any(|key| tree.get(key).is_some());
        // Terraform can generate overrides from a variable.
        if is_release && (field("set").is_some() || tree.get("dynamic").is_some()) {
            self.input.references.push(UNRESOLVED.to_string());
        }
        // Compose ignores extension fields. They hold anchors, which count where their aliases are.
        let is_compose = tree.get("services").is_some();
        let is_skipped = |key: &str| SKIPPED_KEYS.contains(&key) || is_compose && key.starts_with("x-");
        for (key, value) in entries.iter().filter(|(key, _)| !is_skipped(key)) {
            if !(is_release && overrides.take_field(scope.key(), key, value)) {
                self.field(key, value, &scope)?;
            }
        }
        self.overrides(overrides, &scope)
    }

    /// Enters the map `tree` if it is a container or a Helm release.
    fn container(&mut self, tree: &Tree, scope: &mut Scope) {
        let launch = programs::from_container(self.programs, scope.key(), tree);
        let is_container = matches!(scope.path[..], [.., "services", _] | [.., "containers"]);
        if is_container || launch.is_some() {
            let name = tree.get("name").and_then(Tree::text).unwrap_or_default();
            let name = format!("{} {} {name}", scope.resource, scope.path.join("."));
            let server = launch.filter(|_| is_container && sites::keeps_entrypoint(tree)).map(|launch| launch.program);
            scope.origin.site = Some(self.input.sites.enter(&name, Site { parent: scope.origin.site, server }));
        }
        self.launch(launch, scope);
    }

    /// Enters the command `words` if it runs a product.
    fn executable(&mut self, words: &[String], scope: &mut Scope) {
        let launch = programs::from_command(self.programs, words);
        // Only a server takes this flag, even if a variable or a wrapper hides its name.
        if launch.is_none() && !words.iter().any(|word| word == "--cluster-enabled") {
            return;
        }
        let parent = scope.origin.site;
        // A later file can override the command of a container, but any other command is a launch of its own.
        let name = if parent.is_some() { String::new() } else { scope.origin.document.to_string() };
        let server = launch.filter(|launch| sites::starts_server(launch, words) && !scope.is_side_instruction);
        let server = server.map(|launch| scope.origin.program.unwrap_or(launch.program));
        scope.origin.site = Some(self.input.sites.enter(&name, Site { parent, server }));
        self.launch(launch, scope);
    }

    /// Records a Kubernetes volume or its mount.
    fn volume(&mut self, tree: &Tree) {
        let Some(name) = tree.get("name").and_then(Tree::text) else { return };
        if let Some(path) = tree.get("mountPath").and_then(Tree::text) {
            self.input.mounted_volumes.insert(path.trim_end_matches('/').to_string(), name.to_string());
        }
        if let Some(config_map) = tree.get("configMap").and_then(|source| source.get("name")?.text()) {
            self.input.config_maps.insert(name.to_string(), config_map.to_string());
        }
    }

    /// Records a variable, if `scope` is a container's environment.
    fn define(&mut self, name: &str, value: &str, scope: &Scope) {
        if ["env", "environment"].contains(&scope.key()) {
            self.input.definitions.push((name.to_string(), value.to_string()));
        }
    }

    fn overrides(&mut self, overrides: Overrides, scope: &Scope) -> Result<(), Fault> {
        if overrides.is_empty() {
            return Ok(());
        }
        self.input.tools.insert(Tool::Helm);
        let mut scope = scope.detached();
        (scope.origin.format, scope.origin.layer) = (Format::Yaml, Layer::Override);
        self.walk(&overrides.into_tree(), scope)
    }

    fn launch(&mut self, launch: Option<Launch>, scope: &mut Scope) {
        // An image takes precedence over the command that it runs: Valkey's image also has a `redis-server`.
        if let Some(launch) = launch.filter(|launch| launch.is_image || scope.origin.program.is_none()) {
            scope.origin.program = Some(launch.program);
            if launch.is_chart {
                // A chart's values are YAML, even where Terraform writes them.
                scope.origin.format = Format::Yaml;
                self.input.tools.insert(Tool::Helm);
            }
            self.input.launches.push(Launch { site: scope.origin.site, ..launch });
        }
    }

    fn field(&mut self, key: &str, value: &Tree, parent: &Scope) -> Result<(), Fault> {
        let mut scope = parent.clone();
        if let Some(value) = value.text() {
            self.define(key, value, parent);
        }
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
            scope.origin.layer = scope.origin.layer.max(Layer::Overlay);
        }
        // In HCL, a block named after another product configures a client of that product.
        let is_subchart = product.is_some() && scope.origin.format != Format::Hcl;
        self.walk(value, if is_mount || is_subchart { scope.rooted() } else { scope })
    }

    fn list(&mut self, items: &[Tree], scope: &Scope) -> Result<(), Fault> {
        let words: Vec<String> = items.iter().filter_map(Tree::text).map(String::from).collect();
        self.input.launches.extend(words.iter().find_map(|word| programs::from_manifest_url(self.programs, word)));
        if words.iter().any(|word| is_flag(word)) || scope.key_ends_with(&["command", "entrypoint", "args"]) {
            self.command(&words, scope)?;
        } else if words.iter().any(|word| commands::is_embedded(word) || commands::assignment(word).is_some()) {
            words.iter().try_for_each(|word| self.argument(commands::operand(word), scope))?;
        } else if !words.is_empty() {
            self.push(&words.join(", "), scope)?;
        }
        let mut follows_side_instruction = false;
        for item in items.iter().filter(|item| item.text().is_none()) {
            let mut scope = scope.clone();
            // A heredoc follows its command. Without a target file, as in `RUN <<EOF`, it is part of that command.
            scope.is_side_instruction |= follows_side_instruction && item.get("").is_some();
            follows_side_instruction = matches!(item, Tree::Command(words) if scripts::is_side_instruction(words));
            self.walk(item, scope)?;
        }
        Ok(())
    }

    fn scalar(&mut self, text: &str, scope: &Scope) -> Result<(), Fault> {
        let before = self.input.entries.len();
        // A document that is just one string has been parsed already.
        let is_value = !scope.path.is_empty();
        let is_command = scope.key_ends_with(&["command", "entrypoint"]);
        if is_command {
            self.note_scripts(&text.split_whitespace().map(String::from).collect::<Vec<_>>(), scope);
        }
        let is_quoted = text.starts_with("cluster-") && QUOTING_KEYS.contains(&scope.key());
        if is_value && !is_quoted && (is_command || commands::is_embedded(text)) {
            self.embedded(text, scope)?;
        }
        if self.input.entries.len() == before { self.push(text, scope) } else { Ok(()) }
    }

    fn embedded(&mut self, text: &str, scope: &Scope) -> Result<(), Fault> {
        // Limit the recursion, because prose can parse as the same embedded text again and again.
        if scope.depth > MAX_DEPTH / 2 {
            return Ok(());
        }
        let start = self.input.entries.len();
        let fault = self.text(scope.key(), text, scope)?;
        self.input.embedded_faults.extend(fault.map(|fault| (start..self.input.entries.len(), fault)));
        Ok(())
    }

    fn command(&mut self, words: &[String], scope: &Scope) -> Result<(), Fault> {
        let is_side_instruction = scope.is_side_instruction || scripts::is_side_instruction(words);
        for words in words.split(|word| ["&&", "||", ";", "|", "&"].contains(&word.as_str())) {
            let mut scope = Scope { is_side_instruction, ..scope.clone() };
            self.executable(words, &mut scope);
            self.input.launches.extend(words.iter().find_map(|word| programs::from_manifest_url(self.programs, word)));
            self.note_scripts(words, &scope);
            let definitions = commands::definitions(words).map(|(name, value)| (name.to_string(), value.to_string()));
            self.input.definitions.extend(definitions);
            let mut overrides = Overrides::default();
            let others = programs::is_helm(words).then(|| overrides.take_flags(words, &mut self.budget)).transpose()?;
            if others.is_some() {
                self.input.references.extend(programs::flag_values(words, "-f").map(String::from));
            }
            let arguments = commands::arguments(others.as_deref().unwrap_or(words));
            arguments.into_iter().try_for_each(|argument| self.argument(argument, &scope))?;
            self.input.faults.extend(overrides.fault.map(|fault| (JSON_FLAG.into(), fault)));
            self.overrides(overrides, &scope)?;
        }
        Ok(())
    }

    fn note_scripts(&mut self, words: &[String], scope: &Scope) {
        if scope.is_side_instruction {
            return;
        }
        let paths = scripts::started(words, &scope.path);
        self.input.scripts.extend(paths.into_iter().map(|path| (path.to_string(), scope.origin)));
    }

    fn argument(&mut self, argument: Argument, scope: &Scope) -> Result<(), Fault> {
        match argument {
            Argument::Flag(name, value) => self.flag(name, value, scope),
            Argument::Assignment(name, value) => {
                self.define(name, value, scope);
                if name.eq_ignore_ascii_case("image") {
                    self.input.launches.extend(programs::from_image(self.programs, value));
                }
                self.field(name, &Tree::Scalar(value.to_string()), &scope.detached())
            }
            Argument::Directive(name, value) => self.push(&value, &Scope { path: vec![name], ..scope.detached() }),
            Argument::Text(text) if text.contains('{') => self.embedded(text, scope),
            // Expand `\n`, as `printf` and `echo -e` would.
            Argument::Text(text) => self.embedded(&text.replace("\\n", "\n"), scope),
            Argument::Other => Ok(()),
        }
    }

    fn flag(&mut self, name: &str, value: &str, scope: &Scope) -> Result<(), Fault> {
        let mut scope = Scope { path: vec![name], ..scope.detached() };
        scope.origin.layer = Layer::Flag;
        let value = value.trim_matches(['"', '\'']);
        if let (Some("redis" | "valkey"), Some(name)) = (scope.origin.program, name.strip_prefix("--")) {
            let directive =
                Directive { name: name.to_string(), values: vec![value.trim().into()], quotes: Quotes::Closed };
            // Other flags may be those of a client in the same container.
            self.input.directives.extend(directive.is_about_cluster().then_some(directive));
        }
        self.push(value, &scope)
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
            let (value, position) = (value.trim().to_string(), self.input.entries.len());
            self.input.entries.push(Entry { path, keys, value, origin: scope.origin, position });
        }
        Ok(())
    }
}
