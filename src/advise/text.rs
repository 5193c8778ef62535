//! Lists the settings in a text of any supported format, without identifying a product (stages 1 and 2 of the reader).

use super::extract::{File, describe, extract};
use crate::knob::Problem;

/// One key and its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The key's path, outermost name first.
    pub path: Vec<String>,
    /// The value, as text.
    pub value: String,
}

impl Setting {
    /// Returns the last name in the path.
    pub fn key(&self) -> &str {
        self.path.last().map_or("", String::as_str)
    }
}

/// The settings that could be read from a text, and the first error.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Settings {
    /// The settings, in source order.
    pub found: Vec<Setting>,
    /// The first error, if the text could not be read completely.
    pub problem: Option<Problem>,
}

/// Reads the settings in `text`, recovering from syntax errors where possible.
pub fn read(text: &str) -> Settings {
    let (entries, message) = match extract(&[File::new("", text)], &[]) {
        Ok(input) => (input.entries, input.faults.first().map(|(_, fault)| describe(*fault))),
        Err(message) => (Vec::new(), Some(message)),
    };
    let found = entries.into_iter().map(|entry| Setting { path: entry.path, value: entry.value }).collect();
    Settings { found, problem: message.map(|message| Problem::new("file", message)) }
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
        let Settings { found, problem } = read("memberlist:\n\tgossip_nodes: 5\n\tgossip_interval: 200ms");
        assert_eq!(found.len(), 2);
        assert!(problem.unwrap().message.starts_with("Line 2 is indented with a tab"));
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
            let Settings { found, problem } = read(text);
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
            let Settings { found, problem } = read(text);
            assert!(
                found.iter().any(|setting| setting.key() == "probe_interval" && setting.value == "5s"),
                "{text}: {found:?}"
            );
            assert!(problem.is_some(), "{text}");
        }
    }
}
