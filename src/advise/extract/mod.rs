//! Stage 2 of the reader: finds the settings inside Kubernetes manifests, Helm values, Compose files, Nomad jobs,
//! scripts and other containers, and lists them as [`Entry`]s.

mod commands;
mod entry;
mod includes;
mod overrides;
mod programs;
mod references;
mod scripts;
mod sites;
mod tools;
mod walker;

pub use commands::is_variable;
pub use entry::{Entry, Layer, Origin, Pattern};
pub use overrides::JSON_FLAG;
pub use programs::{Launch, Program, Version};
pub use tools::Tool;
pub use walker::Input;

use super::messages::{self, fill};
use super::parse::{Fault, MAX_DEPTH, MAX_EXPANDED_BYTES, UNRESOLVED, Variables, expand, unread_language};
use crate::text::normalize;
use serde::Deserialize;
use walker::Walker;

/// The largest input, in bytes of UTF-8, summed over its files.
pub const MAX_INPUT_BYTES: usize = 1_000_000;
/// The longest variable value that is substituted, in bytes. This bounds the growth of the text.
const MAX_VARIABLE_BYTES: usize = 48;
const TEMPLATE_SUFFIXES: &str = "template tmpl tpl tftpl gotmpl ctmpl j2 jinja jinja2 erb";

/// One file of a configuration.
#[derive(Clone, Debug, Deserialize)]
pub struct File {
    name: String,
    text: String,
    #[serde(default)]
    skipped: bool,
}

impl File {
    /// Creates a file. `name` excludes the directory, and is empty for pasted text.
    pub fn new(name: &str, text: &str) -> Self {
        Self { name: name.to_string(), text: text.to_string(), skipped: false }
    }

    /// Creates a placeholder for a skipped directory entry, for a warning. A subdirectory's name ends in `/`.
    pub fn skipped(name: &str) -> Self {
        Self { skipped: true, ..Self::new(name, "") }
    }

    pub(super) fn text(&self) -> &str {
        &self.text
    }

    pub(super) fn with_text(&self, text: String) -> Self {
        Self { name: self.name.clone(), text, skipped: self.skipped }
    }

    /// Returns the name of the file that a template generates, or any other name as it is.
    pub(crate) fn rendered_name(name: &str) -> &str {
        let is_template = |(_, suffix): &(&str, &str)| TEMPLATE_SUFFIXES.split(' ').any(|known| known == *suffix);
        name.rsplit_once('.').filter(is_template).map_or(name, |(rendered, _)| rendered)
    }
}

/// Returns the files that were read, and the names of the others.
pub fn split_skipped(files: &[File]) -> (Vec<File>, Vec<&str>) {
    let (skipped, read): (Vec<_>, Vec<_>) = files.iter().partition(|file| file.skipped);
    // Do not report a file as skipped if the user also passed it explicitly.
    let names = skipped.iter().map(|file| file.name.as_str()).filter(|name| read.iter().all(|file| file.name != *name));
    let names = names.collect();
    (read.into_iter().cloned().collect(), names)
}

/// Extracts the settings from `files`, in order. Returns a message for the user if they exceed a limit or cannot be
/// read.
pub fn extract(files: &[File], programs: &[Program]) -> Result<Input, String> {
    if files.iter().map(|file| file.text.len()).sum::<usize>() > MAX_INPUT_BYTES {
        return Err(messages::TOO_LARGE.to_string());
    }
    if let Some(language) = files.iter().find_map(|file| unread_language(&file.name, &normalize(&file.text))) {
        return Err(fill(messages::UNREAD_LANGUAGE, &[language]));
    }
    let pass = |variables: &Variables| {
        let mut walker = Walker::new(programs);
        for file in files {
            // Text copied from a web page has no-break spaces.
            let text = normalize(&file.text).replace('\u{a0}', " ");
            walker.input.tools.extend(tools::from_file(&file.name, &text));
            let expanded = expand(&text, variables);
            walker.file(&file.name, text, expanded).map_err(describe)?;
        }
        Ok::<_, String>(walker.input)
    };
    // Use two passes, because a variable may be defined after its use or in another file.
    let input = pass(&Variables::new())?;
    let variables = variables(&input);
    let is_final = variables.is_empty() || !files.iter().any(|file| file.text.contains('$'));
    let mut input = if is_final { input } else { pass(&variables)? };
    includes::follow(&mut input);
    Ok(Input { lacks_file: references::lacks_file(&input, files), ..input })
}

/// Collects the environment. A variable counts as unresolved unless it has one value, and that is a plain word.
fn variables(input: &Input) -> Variables {
    let is_plain = |value: &str| {
        value.len() <= MAX_VARIABLE_BYTES && value.chars().all(|c| c.is_alphanumeric() || "._-/:".contains(c))
    };
    let mut variables = Variables::new();
    let environment = input.entries.iter().filter(|entry| entry.origin.layer == Layer::Environment);
    let environment = environment.map(|entry| (entry.name(), entry.value.as_str()));
    let others = input.definitions.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    for (name, written) in environment.chain(others).filter(|(_, value)| !value.is_empty()) {
        let value = variables.entry(name.to_string()).or_insert_with(|| written.to_string());
        if *value != written || !is_plain(value) {
            *value = UNRESOLVED.to_string();
        }
    }
    variables
}

/// Explains a fault to the user.
pub fn describe(fault: Fault) -> String {
    match fault {
        Fault::Syntax(line, format) => fill(messages::SYNTAX, &[&line.to_string(), format]),
        Fault::Tab(line) => fill(messages::TAB, &[&line.to_string()]),
        Fault::Toml => messages::TOML.to_string(),
        Fault::TooDeep => fill(messages::TOO_DEEP, &[&MAX_DEPTH.to_string()]),
        Fault::TooExpanded => fill(messages::TOO_EXPANDED, &[&(MAX_EXPANDED_BYTES / 1_000_000).to_string()]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the settings in `text`, and the first error.
    fn read(text: &str) -> (Vec<Entry>, Option<String>) {
        let input = extract(&[File::new("", text)], &[]).unwrap();
        (input.entries, input.faults.first().map(|(_, fault)| describe(*fault)))
    }

    fn pairs(text: &str) -> Vec<(String, String)> {
        let (found, problem) = read(text);
        assert_eq!(problem, None, "{text}");
        found.into_iter().map(|setting| (setting.path.join("."), setting.value)).collect()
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
    fn flags_and_variables_are_read_from_commands_and_manifests() {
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
    fn a_redis_config_has_one_name_and_value_per_line() {
        let text = "# Redis\nport 6379\nrequirepass a=b\n\ncluster-enabled yes\ncluster-node-timeout  5000\n";
        let wanted =
            [("port", "6379"), ("requirepass", "a=b"), ("cluster-enabled", "yes"), ("cluster-node-timeout", "5000")];
        assert_eq!(pairs(text), wanted.map(|(name, value)| (name.to_string(), value.to_string())));
        // The stock redis.conf has all cluster settings commented out.
        assert_eq!(pairs("port 6379\nappendonly no\n# cluster-enabled yes").len(), 2);
    }

    #[test]
    fn tab_indentation_is_read_and_reported_in_yaml() {
        assert_eq!(pairs("{\n\t\"gossip_lan\": {\n\t\t\"gossip_nodes\": 5\n\t}\n}").len(), 1);
        let (found, problem) = read("memberlist:\n\tgossip_nodes: 5\n\tgossip_interval: 200ms");
        assert_eq!(found.len(), 2);
        assert!(problem.unwrap().starts_with("Line 2 is indented with a tab"));
    }

    #[test]
    fn embedded_files_and_commands_are_read() {
        let interval = |path: &str| [(path.to_string(), "2s".to_string())];
        let map = "data:\n  config.json: |\n    {\n      \"ProbeInterval\": \"2s\"\n    }";
        assert_eq!(pairs(map), interval("data.config.json.ProbeInterval"));
        let chart = "server:\n  extraConfig: |\n    {\"gossip_lan\": {\"probe_interval\": \"2s\"}}";
        assert_eq!(pairs(chart), interval("server.extraConfig.gossip_lan.probe_interval"));
        assert_eq!(pairs("command: [alertmanager, --a.b=2s]"), interval("--a.b"));
        assert_eq!(
            pairs("command: sh -c 'exec alertmanager --a.b=2s'"),
            [("-c".into(), "exec alertmanager --a.b=2s".into()), ("--a.b".into(), "2s".into())]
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
            // The indentation error from MetalLB pull request 2956.
            ("- name: MEMBERLIST_A\n   value: \"50ms\"\n- name: MEMBERLIST_B\n   value: \"100ms\"", 2),
        ] {
            let (found, problem) = read(text);
            assert!(found.len() == rest && problem.is_some(), "{text}: {found:?} {problem:?}");
        }
    }

    #[test]
    fn a_truncated_file_is_read_up_to_the_cut() {
        for text in [
            "{\"gossip_lan\": {\n  \"probe_interval\": \"5s\",\n  \"probe_timeout\": \"1",
            "{\"gossip_lan\": {\"probe_interval\": \"5s\",",
            "{\"gossip_lan\": {\"probe_interval\": \"5s\"",
            "{\"gossip_lan\": {\"probe_interval\": \"5s\", \"probe_timeout\": \"1",
            "gossip_lan { probe_interval = \"5s\"",
            "gossip_lan {\n  probe_interval = \"5s\"\n  probe_timeout = \"1",
            "gossip_lan:\n  probe_interval: 5s\n\tprobe_timeout: 1s",
        ] {
            let (found, problem) = read(text);
            assert!(
                found
                    .iter()
                    .any(|setting| setting.path.last().is_some_and(|key| key == "probe_interval")
                        && setting.value == "5s"),
                "{text}: {found:?}"
            );
            assert!(problem.is_some(), "{text}");
        }
    }
}
