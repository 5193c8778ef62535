//! Pasted text, whatever its format, as a list of settings: a path of names, and a value.
//!
//! YAML and JSON are read by `saphyr-parser` (JSON is a part of YAML), HCL by `hcl-edit`, command lines and `NAME=value` by
//! `shlex`; Redis' own form, a name and a value a line, needs no parser. Both parsers were chosen by weight: `serde-saphyr` and
//! `hcl-rs` bring 310 and 210 kB into the page, packed, these two 49 and 130.

use super::mended::{DEEPEST, one_a_line, readable, straightened, toml_as_blocks, uncommented, untabbed};
use crate::knob::Problem;
use hcl_edit::expr::{Expression, ObjectKey};
use hcl_edit::structure::{Body, Structure};
use saphyr_parser::{Event, Parser, ScanError};

/// More is no configuration, or holds much else.
const MOST_BYTES: usize = 1_000_000;

/// One thing that is set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The names that lead to it, from the outside in.
    pub path: Vec<String>,
    /// What it is set to.
    pub value: String,
}

impl Setting {
    /// Its own name.
    pub fn key(&self) -> &str {
        self.path.last().map_or("", String::as_str)
    }
}

/// What a text sets, as far as it can be read, and what is wrong with the rest.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Settings {
    /// In the order of the text.
    pub found: Vec<Setting>,
    /// Where reading ended before the text did.
    pub problem: Option<Problem>,
}

/// Reads a text. What cannot be read to its end is read as far as it can be.
pub fn read(text: &str) -> Settings {
    if text.len() > MOST_BYTES {
        let message = format!("This text has {} bytes. Paste only the part about gossip.", text.len());
        return Settings { found: Vec::new(), problem: Some(Problem::new("file", message)) };
    }
    if let Some(found) = directives(text) {
        return Settings { found, problem: None };
    }
    let (tree, problem) = document(text, 0);
    let mut found = Vec::new();
    if !matches!(tree, Tree::Scalar(_)) {
        collect(&tree, &mut Vec::new(), &mut found);
    }
    // No document then, but a command line, variables, or a script with either.
    let has_structure = !found.is_empty();
    if !has_structure {
        words(text, &mut found);
    }
    Settings { problem: problem.filter(|_| has_structure || found.is_empty()), found }
}

/// A text as the tree that it means, and the first thing that is wrong with it.
fn document(text: &str, depth: usize) -> (Tree, Option<Problem>) {
    if depth > DEEPEST {
        return (Tree::List(Vec::new()), None);
    }
    if let Some(blocks) = toml_as_blocks(text) {
        let message =
            "This is TOML, which none of these programs reads: write a block as name { … } or name: instead of [name].";
        return (read_hcl(&blocks).0, Some(Problem::new("file", message)));
    }
    if looks_like_hcl(text) {
        return read_hcl(text);
    }
    let is_json = text.trim_start().starts_with(['{', '/']);
    // JSON may have tabs, and what is meant by them in YAML is clear, too.
    let blanks = untabbed(&if is_json { uncommented(text) } else { text.to_string() });
    match read_yaml(if is_json { &blanks } else { text }) {
        (tree, None) => (tree, None),
        (_, Some(error)) => {
            let wrong = |text: &str| read_yaml(text).1.map(|error| error.marker().line());
            // All of it may stand in one line.
            let lines = if is_json { blanks.replace(',', ",\n") } else { straightened(&blanks) };
            (read_yaml(&readable(&lines, wrong)).0, Some(unreadable_yaml(text, &error)))
        }
    }
}

/// A document, stripped to names and values.
#[derive(Clone, Debug)]
enum Tree {
    Scalar(String),
    List(Vec<Tree>),
    Map(Vec<(String, Tree)>),
}

/// Whether the first line that says something opens a block or gives a name its value, as HCL does. `NAME=value` without blanks
/// is what a shell takes.
fn looks_like_hcl(text: &str) -> bool {
    let says = |line: &&str| !line.is_empty() && !["#", "//", "/*"].iter().any(|mark| line.starts_with(mark));
    let Some(line) = text.lines().map(str::trim).find(says) else { return false };
    let rest = line.trim_start_matches(|c: char| c.is_alphanumeric() || "_-".contains(c));
    rest.len() < line.len() && [" = ", " {", "{"].iter().any(|mark| rest.starts_with(mark)) && !line.starts_with('{')
}

fn read_hcl(text: &str) -> (Tree, Option<Problem>) {
    let wrong = |text: &str| hcl_edit::parser::parse_body(text).err().map(|error| error.location().line());
    // The older HCL, which Consul reads, takes a block with several settings in one line.
    let spread = one_a_line(text);
    let line = wrong(text).filter(|_| wrong(&spread).is_some());
    let is_in_one = !text.trim().contains('\n');
    let text = if wrong(text).is_some() && (is_in_one || line.is_none()) { &spread } else { text };
    let body = hcl_edit::parser::parse_body(&readable(text, wrong));
    let tree = body.map_or(Tree::List(Vec::new()), |body| of_body(&body, 0));
    (tree, line.map(|line| Problem::new("file", format!("Line {line} does not read as HCL."))))
}

fn of_body(body: &Body, depth: usize) -> Tree {
    if depth > DEEPEST {
        return Tree::List(Vec::new());
    }
    let entry = |structure: &Structure| match structure {
        Structure::Attribute(attribute) => (attribute.key.to_string(), of_expression(&attribute.value, depth + 1)),
        Structure::Block(block) => (block.ident.to_string(), of_body(&block.body, depth + 1)),
    };
    Tree::Map(body.iter().map(entry).map(|(key, tree)| (key.trim().to_string(), tree)).collect())
}

fn of_expression(expression: &Expression, depth: usize) -> Tree {
    match expression {
        _ if depth > DEEPEST => Tree::List(Vec::new()),
        Expression::String(text) => Tree::Scalar(text.to_string()),
        Expression::Array(array) => Tree::List(array.iter().map(|item| of_expression(item, depth + 1)).collect()),
        Expression::Object(object) => {
            let name = |key: &ObjectKey| match key {
                ObjectKey::Ident(name) => name.to_string(),
                ObjectKey::Expression(name) => name.as_str().unwrap_or_default().to_string(),
            };
            let entry = |(key, value): (&ObjectKey, &hcl_edit::expr::ObjectValue)| {
                (name(key).trim().to_string(), of_expression(value.expr(), depth + 1))
            };
            Tree::Map(object.iter().map(entry).collect())
        }
        other => Tree::Scalar(other.to_string().trim().to_string()),
    }
}

/// What has been opened and not closed yet.
enum Open {
    List(Vec<Tree>),
    Map(Vec<(String, Tree)>, Option<String>),
}

impl Open {
    fn take(&mut self, tree: Tree) {
        match self {
            Self::List(items) => items.push(tree),
            Self::Map(entries, key) => match (key.take(), tree) {
                (Some(key), tree) => entries.push((key, tree)),
                (None, Tree::Scalar(name)) => *key = Some(name),
                // A list or a mapping as a name: no file about gossip has that.
                (None, _) => *key = Some(String::new()),
            },
        }
    }

    fn close(self) -> Tree {
        match self {
            Self::List(items) => Tree::List(items),
            Self::Map(entries, _) => Tree::Map(entries),
        }
    }
}

/// Reads all documents, as far as they can be read. Aliases stay empty, so that no small text can grow large.
fn read_yaml(text: &str) -> (Tree, Option<ScanError>) {
    let mut open = vec![Open::List(Vec::new())];
    let mut problem = None;
    for event in Parser::new_from_str(text) {
        let put = |open: &mut Vec<Open>, tree| open.last_mut().expect("the outermost list stays").take(tree);
        match event {
            Err(error) => {
                problem = Some(error);
                break;
            }
            Ok((Event::Scalar(value, ..), _)) => put(&mut open, Tree::Scalar(value.to_string())),
            Ok((Event::Alias(_), _)) => put(&mut open, Tree::Scalar(String::new())),
            Ok((Event::SequenceStart(..), _)) => open.push(Open::List(Vec::new())),
            Ok((Event::MappingStart(..), _)) => open.push(Open::Map(Vec::new(), None)),
            Ok((Event::SequenceEnd | Event::MappingEnd, _)) => {
                let tree = open.pop().expect("what ends has begun").close();
                put(&mut open, tree);
            }
            Ok(_) => {}
        }
        if open.len() > DEEPEST {
            break;
        }
    }
    while open.len() > 1 {
        let tree = open.pop().expect("there are two").close();
        open.last_mut().expect("there was another").take(tree);
    }
    match open.pop().map(Open::close) {
        Some(Tree::List(mut documents)) if documents.len() == 1 => (documents.remove(0), problem),
        Some(Tree::List(documents)) if !documents.is_empty() => (Tree::List(documents), problem),
        _ => (Tree::Scalar(String::new()), problem),
    }
}

/// Which line cannot be read. A tab makes the parser stumble over the line before it.
fn unreadable_yaml(text: &str, error: &ScanError) -> Problem {
    let begins_with_tab = |line: &str| line.trim_start_matches(' ').starts_with('\t');
    let is_json = text.trim_start().starts_with('{');
    let message = match text.lines().position(begins_with_tab) {
        Some(index) if !is_json => {
            let cause = "YAML takes no tabs at the beginning of a line: write blanks";
            format!("Line {} cannot be read: {cause}.", index + 1)
        }
        _ if error.marker().index() >= text.trim_end().chars().count() => "The text ends too early.".to_string(),
        _ => format!("Line {} does not read as {}.", error.marker().line(), if is_json { "JSON" } else { "YAML" }),
    };
    Problem::new("file", message)
}

/// Every scalar with the names that lead to it. Kubernetes writes a variable as `name` and `value`, and a flag as an item of a list.
fn collect(tree: &Tree, path: &mut Vec<String>, found: &mut Vec<Setting>) {
    match tree {
        Tree::Scalar(text) if has_flags(text) => words(text, found),
        // A file inside of the file, as a ConfigMap and many a Helm chart have it.
        Tree::Scalar(text) if text.contains(['\n', '{']) && path.len() < DEEPEST => {
            match document(text, path.len()).0 {
                inner @ Tree::Map(_) => collect(&inner, path, found),
                _ => found.push(Setting { path: path.clone(), value: text.clone() }),
            }
        }
        Tree::Scalar(text) => found.push(Setting { path: path.clone(), value: text.clone() }),
        Tree::List(items) => {
            let scalars =
                items.iter().filter_map(|item| if let Tree::Scalar(text) = item { Some(text.as_str()) } else { None });
            let scalars: Vec<_> = scalars.collect();
            if scalars.iter().any(|text| has_flags(text)) {
                let line: Vec<_> = scalars
                    .iter()
                    .map(
                        |text| if text.contains(char::is_whitespace) { words_of(text) } else { vec![text.to_string()] },
                    )
                    .collect();
                flags(line.concat().iter().map(String::as_str), found);
            } else if !scalars.is_empty() && scalars.iter().all(|text| is_variable(text)) {
                found.extend(variables(scalars.into_iter()));
            } else if !scalars.is_empty() && !path.is_empty() {
                found.push(Setting { path: path.clone(), value: scalars.join(", ") });
            }
            for item in items.iter().filter(|item| !matches!(item, Tree::Scalar(_))) {
                collect(item, path, found);
            }
        }
        Tree::Map(entries) => {
            let named = |wanted| entries.iter().find(|(name, _)| name == wanted).map(|(_, tree)| tree);
            if let (Some(Tree::Scalar(name)), Some(Tree::Scalar(value))) = (named("name"), named("value")) {
                found.push(Setting { path: vec![name.clone()], value: value.clone() });
                return;
            }
            for (name, tree) in entries {
                // What has no name is a template's place (`{{ … }}`).
                path.extend((!name.is_empty()).then(|| name.clone()));
                collect(tree, path, found);
                path.truncate(path.len() - usize::from(!name.is_empty()));
            }
        }
    }
}

/// What `redis.conf` consists of: a line is a name, blanks, and its value.
fn directives(text: &str) -> Option<Vec<Setting>> {
    let is_name = |name: &str| name.chars().all(|c| c.is_ascii_lowercase() || c == '-') && !name.starts_with('-');
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    let parts = lines.filter_map(|line| line.split_once(char::is_whitespace)).filter(|(name, _)| is_name(name));
    let setting = |(name, value): (&str, &str)| Setting {
        path: vec![name.to_string()],
        value: value.trim().trim_matches('"').to_string(),
    };
    let found: Vec<Setting> = parts.map(setting).collect();
    let tells = |setting: &Setting| setting.key().starts_with("cluster-") || setting.key() == "appendonly";
    found.iter().any(tells).then_some(found)
}

/// A command line, or variables as a shell takes them. Its lines may end in a backslash.
fn words(text: &str, found: &mut Vec<Setting>) {
    let words = words_of(text);
    flags(words.iter().map(String::as_str), found);
    found.extend(variables(words.iter().map(String::as_str).filter(|word| !word.starts_with('-'))));
}

/// The words of a command line; those of one that a shell gets as a word (`sh -c "…"`) as well.
fn words_of(text: &str) -> Vec<String> {
    let words = shlex::split(&text.replace("\\\n", " "));
    let words = words.unwrap_or_else(|| text.split_whitespace().map(str::to_string).collect());
    let inner = |word: String| {
        if word.len() < text.len() && has_flags(&word) && word.contains(char::is_whitespace) {
            words_of(&word)
        } else {
            vec![word]
        }
    };
    words.into_iter().flat_map(inner).collect()
}

/// Whether one of its words begins as a flag does. The lines around a certificate have more dashes.
fn has_flags(text: &str) -> bool {
    let is_flag = |word: &str| {
        let name = word.strip_prefix("--").or_else(|| word.strip_prefix('-'));
        name.is_some_and(|name| name.len() > 1 && name.starts_with(|c: char| c.is_ascii_lowercase()))
    };
    text.split_whitespace().any(is_flag)
}

/// `NAME=value`, where the name is all capitals.
fn is_variable(word: &str) -> bool {
    let is_name =
        |name: &str| !name.is_empty() && name.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_');
    word.split_once('=').is_some_and(|(name, _)| is_name(name))
}

fn variables<'a>(words: impl Iterator<Item = &'a str>) -> impl Iterator<Item = Setting> {
    let setting = |(name, value): (&str, &str)| Setting { path: vec![name.to_string()], value: value.to_string() };
    words.filter_map(|word| word.split_once('=')).map(setting)
}

/// `--name=value`, or `--name` and then `value`.
fn flags<'a>(words: impl Iterator<Item = &'a str>, found: &mut Vec<Setting>) {
    let mut waiting: Option<&str> = None;
    let mut keep =
        |name: &str, value: &str| found.push(Setting { path: vec![name.to_string()], value: value.to_string() });
    for word in words {
        match (waiting.take(), word.starts_with('-')) {
            (Some(name), false) => keep(name, word),
            (before, true) => {
                if let Some(name) = before {
                    keep(name, "true");
                }
                match word.split_once('=') {
                    Some((name, value)) => keep(name, value),
                    None => waiting = Some(word),
                }
            }
            (None, false) => {}
        }
    }
    if let Some(name) = waiting {
        keep(name, "true");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pairs(text: &str) -> Vec<(String, String)> {
        let settings = read(text);
        assert_eq!(settings.problem, None, "{text}");
        settings.found.into_iter().map(|setting| (setting.path.join("."), setting.value)).collect()
    }

    #[test]
    fn every_format_gives_names_and_values() {
        let wanted = [("gossip_lan.probe_interval".to_string(), "5s".to_string())];
        assert_eq!(pairs("gossip_lan {\n  probe_interval = \"5s\"\n}"), wanted);
        assert_eq!(pairs("gossip_lan = { probe_interval = \"5s\" }"), wanted);
        assert_eq!(pairs("{\"gossip_lan\": {\"probe_interval\": \"5s\"}}"), wanted);
        assert_eq!(pairs("gossip_lan:\n  probe_interval: 5s"), wanted);
    }

    #[test]
    fn flags_and_variables_are_read_wherever_they_stand() {
        let interval = |name: &str| [(name.to_string(), "2s".to_string())];
        assert_eq!(pairs("alertmanager \\\n  --cluster.probe-interval=2s"), interval("--cluster.probe-interval"));
        assert_eq!(pairs("args:\n  - --cluster.probe-interval\n  - 2s"), interval("--cluster.probe-interval"));
        assert_eq!(pairs("MEMBERLIST_PROBE_INTERVAL=2s"), interval("MEMBERLIST_PROBE_INTERVAL"));
        assert_eq!(
            pairs("env:\n- name: MEMBERLIST_PROBE_INTERVAL\n  value: 2s"),
            interval("MEMBERLIST_PROBE_INTERVAL")
        );
    }

    #[test]
    fn redis_writes_a_name_and_a_value_a_line() {
        let text = "# Redis\nport 6379\nrequirepass a=b\n\ncluster-enabled yes\ncluster-node-timeout  5000\n";
        let wanted =
            [("port", "6379"), ("requirepass", "a=b"), ("cluster-enabled", "yes"), ("cluster-node-timeout", "5000")];
        assert_eq!(pairs(text), wanted.map(|(name, value)| (name.to_string(), value.to_string())));
        // The file that comes with Redis has everything about clusters commented out.
        assert_eq!(pairs("port 6379\nappendonly no\n# cluster-enabled yes").len(), 2);
    }

    #[test]
    fn tabs_are_read_as_they_are_meant() {
        assert_eq!(pairs("{\n\t\"gossip_lan\": {\n\t\t\"gossip_nodes\": 5\n\t}\n}").len(), 1);
        let Settings { found, problem } = read("memberlist:\n\tgossip_nodes: 5\n\tgossip_interval: 200ms");
        assert_eq!(found.len(), 2);
        assert!(problem.unwrap().message.starts_with("Line 2 cannot be read: YAML takes no tabs"));
    }

    #[test]
    fn what_stands_in_a_text_inside_of_a_file_is_read_too() {
        let interval = |path: &str| [(path.to_string(), "2s".to_string())];
        let map = "data:\n  config.json: |\n    {\n      \"ProbeInterval\": \"2s\"\n    }";
        assert_eq!(pairs(map), interval("data.config.json.ProbeInterval"));
        let chart = "server:\n  extraConfig: |\n    {\"gossip_lan\": {\"probe_interval\": \"2s\"}}";
        assert_eq!(pairs(chart), interval("server.extraConfig.gossip_lan.probe_interval"));
        assert_eq!(pairs("command: [alertmanager, --a.b=2s]"), interval("--a.b"));
        assert_eq!(
            pairs("command: sh -c 'exec alertmanager --a.b=2s'"),
            [("-c".into(), "exec".into()), ("--a.b".into(), "2s".into())]
        );
        assert_eq!(pairs("environment:\n  - MEMBERLIST_A=2s"), interval("MEMBERLIST_A"));
        assert_eq!(pairs("kind: A\n---\nspec: {a: 2s}")[1..], interval("spec.a"));
        assert_eq!(pairs("a:\n  b: {{ .Values.b }}\n  c: 2s")[1..], interval("a.c"));
        let certificate = "key: |\n  -----BEGIN KEY-----\n  s3cret=\n  -----END KEY-----";
        assert_eq!(pairs(certificate).len(), 1);
    }

    #[test]
    fn json_may_have_comments() {
        let text = "// mine\n{\n  \"a\": \"http://b\", /* c */\n  \"d\": \"\\\"//e\", // f\n}";
        assert_eq!(pairs(text), [("a", "http://b"), ("d", "\"//e")].map(|(name, value)| (name.into(), value.into())));
    }

    #[test]
    fn one_mistake_leaves_the_rest_readable() {
        for (text, rest) in [
            ("memberlist:\n  gossip_nodes: 5\n  what is this\n  gossip_interval: 1s", 2),
            ("gossip_lan {\n  gossip_nodes = 5\n  what is this\n  gossip_interval = \"1s\"\n}", 2),
            ("a = 1\n[gossip_lan]\ngossip_nodes = 5\n\n[telemetry]\nb = true", 3),
            // As it stands in metallb pull request 2956.
            ("- name: MEMBERLIST_A\n   value: \"50ms\"\n- name: MEMBERLIST_B\n   value: \"100ms\"", 2),
        ] {
            let Settings { found, problem } = read(text);
            assert!(found.len() == rest && problem.is_some(), "{text}: {found:?} {problem:?}");
        }
    }

    #[test]
    fn half_a_file_is_read_as_far_as_it_goes() {
        for text in [
            "{\"gossip_lan\": {\n  \"probe_interval\": \"5s\",\n  \"probe_timeout\": \"1",
            "{\"gossip_lan\": {\"probe_interval\": \"5s\",",
            "{\"gossip_lan\": {\"probe_interval\": \"5s\"",
            "{\"gossip_lan\": {\"probe_interval\": \"5s\", \"probe_timeout\": \"1",
            "gossip_lan { probe_interval = \"5s\"",
            "gossip_lan {\n  probe_interval = \"5s\"\n  probe_timeout = \"1",
            "gossip_lan:\n  probe_interval: 5s\n\tprobe_timeout: 1s",
        ] {
            let Settings { found, problem } = read(text);
            assert!(
                found.iter().any(|setting| setting.key() == "probe_interval" && setting.value == "5s"),
                "{text}: {found:?}"
            );
            assert!(problem.is_some(), "{text}");
        }
    }
}
