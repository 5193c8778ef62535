//! Tests of the config reader that run no simulation.

use super::Case;
use gossip_workshop::advise::products::PRODUCTS;
use gossip_workshop::advise::{Config, File, MAX_INPUT_BYTES, NETWORK_PROFILES, Question, Refusal, Study, reading};
use gossip_workshop::registry;
use gossip_workshop::time::Duration;

fn read(text: &str, product: Option<&str>) -> Result<Config, Refusal> {
    Config::read(&[File::new("", text)], product)
}

fn snippets() -> impl Iterator<Item = (Case<'static>, &'static str)> {
    let sections = include_str!("../../fixtures/configs/snippets.txt").split("\n===").skip(1);
    sections.map(|section| section.split_once('\n').unwrap()).map(|(heading, text)| (Case::parse(heading), text))
}

fn knobs(config: &Config) -> Vec<String> {
    config.reading.all_knobs(6).iter().map(|(knob, value)| format!("{knob}={value}")).collect()
}

#[test]
#[ignore = "slow"]
fn every_snippet_is_read_correctly_with_and_without_bom_and_crlf() {
    let mut wrong = Vec::new();
    for (case, text) in snippets() {
        let saved = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        wrong.extend([text, &saved].iter().find_map(|text| match read(text, None) {
            Ok(config) => {
                case.mismatch(config.reading.product.name, &knobs(&config), &config.reading.remarks.join(" "))
            }
            Err(refusal) => case.mismatch("refused", &[], &refusal.problem.message),
        }));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow"]
fn the_settings_in_a_link_give_the_same_cluster() {
    for (case, text) in snippets().filter(|(case, _)| case.product != "refused") {
        let config = read(text, Some(case.product)).unwrap();
        for separator in ["\n", " "] {
            let again = read(&config.basis.settings.join(separator), Some(case.product)).unwrap();
            assert_eq!((knobs(&again), again.basis.version), (knobs(&config), config.basis.version), "{}", case.input);
            assert_eq!(again.ring.map(|ring| ring.earliest), config.ring.map(|ring| ring.earliest), "{}", case.input);
        }
    }
}

#[test]
fn the_settings_in_released_links_still_apply() {
    for (product, settings, knob, value) in [
        ("consul", "probe_interval=2s\ngossip_nodes=4", "probe-interval", "2s"),
        ("consul-wan", "suspicion_mult=5", "suspicion-mult", "5"),
        ("consul", "ProbeInterval=2s", "probe-interval", "2s"),
        ("loki", "gossip_nodes=5 -memberlist.gossip-interval=1s", "gossip-nodes", "5"),
        ("mimir", "-memberlist.gossip-interval=1s", "gossip-interval", "1s"),
        ("alertmanager", "clusterGossipInterval=1s", "gossip-interval", "1s"),
        ("metallb", "ProbeInterval=800ms", "probe-interval", "800ms"),
        ("redis", "cluster-slave-no-failover=yes\ncluster-node-timeout=5000", "no-failover", "true"),
        ("redis", "cluster-message-gossip-perc=20", "ping-gossip", "20"),
        ("cassandra", "phi_convict_threshold=12.0", "phi-convict-threshold", "12"),
        ("serf", "profile=local", "profile", "local"),
    ] {
        let reading = reading::read(settings, Some(product)).unwrap();
        assert_eq!(reading.knobs.get(knob).map(String::as_str), Some(value), "{settings}");
    }
}

#[test]
fn every_product_runs_and_is_advised_only_keys_that_it_has() {
    for product in PRODUCTS {
        assert_eq!(reading::find(product.name).unwrap().label, product.label);
        product.configurable().for_each(|(_, knob)| assert_eq!(product.knob(knob).name, knob));
        let reading = reading::read("", Some(product.name)).unwrap();
        let question =
            Question { reading: &reading, members: 100, place: &NETWORK_PROFILES[2], pause: Duration::from_secs(1) };
        for change in question.changes() {
            registry::BUILTIN.check(&question.crash(Some(&change))).unwrap();
            assert!(change.fixed || product.configurable().any(|(key, _)| key == change.key), "{change:?}");
        }
    }
}

#[test]
fn ring_timeouts_follow_the_defaults_and_precedence_of_the_product() {
    for (text, earliest, latest) in [
        ("blocks_storage: {}", 45.0, 60.0),
        ("mimir -ingester.ring.heartbeat-timeout=2m", 105.0, 120.0),
        ("mimir: {structuredConfig: {limits: {}}}", 480.0, 600.0),
        ("limits_config: {}\nmemberlist: {}", 55.0, 60.0),
        (
            "ingester: {lifecycler: {ring: {heartbeat_timeout: 30s}}}\n\
             common: {ring: {heartbeat_timeout: 9m, kvstore: {store: memberlist}}}",
            15.0,
            30.0,
        ),
        ("ingester: {max_block_duration: 5m}\nmemberlist: {}", 295.0, 300.0),
        ("live_store: {}\nmemberlist: {}", 55.0, 60.0),
        (include_str!("../../fixtures/configs/dotted-a.tf"), 595.0, 600.0),
        ("helm install a grafana/mimir-distributed --version 5.1.4", 45.0, 60.0),
        ("dependencies: [{name: mimir-distributed, version: ^5.1.4}]", 480.0, 600.0),
        ("dependencies: [{name: tempo-distributed, version: 2.26.2}]", 295.0, 300.0),
    ] {
        let ring = read(text, None).unwrap().ring.unwrap();
        assert_eq!((ring.earliest, ring.heartbeat_timeout), (earliest, latest), "{text}");
    }
}

/// dskit's `Filter` needs `replication_factor / 2 + 1` healthy instances for each key.
#[test]
fn a_ring_that_one_crash_leaves_without_a_quorum_gets_a_warning() {
    let loki = |factor| format!("memberlist: {{}}\ncommon: {{path_prefix: /loki, replication_factor: {factor}}}");
    for (text, members, has_warning) in [
        (loki(1).as_str(), 10, true),
        (&loki(2), 10, true),
        (&loki(3), 3, false),
        (&loki(3), 2, true),
        (&loki(4), 4, false),
        (&loki(4), 3, true),
        ("blocks_storage: {}\nstore_gateway: {sharding_ring: {replication_factor: 1}}", 3, false),
        ("mimir -ingester.ring.replication-factor=2", 3, true),
        ("mimir -ingester.ring.replication-factor=2 -ingest-storage.enabled=true", 3, false),
        ("ingester: {max_block_duration: 5m}\nmemberlist: {}", 3, true),
        ("helm install a grafana/tempo-distributed --version 1.9.0", 3, false),
        ("live_store: {}\nmemberlist: {}", 2, false),
    ] {
        let config = read(text, None).unwrap();
        let linked = read(&config.basis.settings.join("\n"), Some(config.reading.product.name)).unwrap();
        for config in [config, linked] {
            let question =
                Question { reading: &config.reading, members, place: &NETWORK_PROFILES[0], pause: Duration::ZERO };
            let warning = Study::new(&config, &question, 1).findings().no_quorum;
            assert_eq!(warning.is_some(), has_warning, "{text} with {members}");
            assert!(!config.reading.remarks.concat().contains("replication"), "{text}");
        }
    }
}

#[test]
fn a_chosen_product_gets_only_its_own_settings() {
    let text = "loki: {structuredConfig: {memberlist: {gossip_nodes: 5}}}\ntempo: {memberlist: {gossip_nodes: 7}}";
    assert_eq!(read(text, None).unwrap_err().candidates, ["loki", "tempo"]);
    for (product, nodes) in [("loki", "5"), ("tempo", "7")] {
        assert_eq!(read(text, Some(product)).unwrap().reading.knobs["gossip-nodes"], nodes);
    }
    assert!(read(text, Some("nomad")).unwrap().reading.remarks.concat().contains("looks like"));
    assert!(read("cluster-enabled no", Some("redis")).unwrap().reading.remarks[0].contains("Cluster mode is off"));
}

#[test]
fn aliases_read_like_the_written_out_file() {
    for text in
        [include_str!("../../fixtures/configs/alias.yaml"), include_str!("../../fixtures/configs/merge-key.yaml")]
    {
        let reading = read(text, Some("mimir")).unwrap().reading;
        assert_eq!((reading.knobs["gossip-interval"].as_str(), reading.remarks), ("5s", Vec::new()));
    }
}

#[test]
#[ignore = "slow"]
fn input_beyond_a_limit_is_refused_with_the_limit() {
    let levels = (1..30).map(|level| format!("a{level}: &a{level} [*a{0}, *a{0}, *a{0}]\n", level - 1));
    for (input, limit) in [
        ("#".repeat(MAX_INPUT_BYTES + 1), "1,000,000 bytes"),
        (format!("a0: &a0 x\n{}", levels.collect::<String>()), "32 MB"),
        ("a {\n".repeat(20_000), "64 levels"),
        (format!("a: {}{}", "[".repeat(100), "]".repeat(100)), "64 levels"),
    ] {
        assert!(read(&input, Some("consul")).unwrap_err().problem.message.contains(limit), "{limit}");
    }
}

#[test]
#[ignore = "slow"]
fn secrets_and_terminal_escapes_are_never_echoed() {
    for text in [
        "memberlist: {gossip_interval: 1s, secret_key:hunter}",
        "memberlist: {password: a,hunter, cluster_label: hunter}",
        "memberlist:\n  gossip_interval: 1s secret_key:hunter\n  secret_keyhunter: 1",
        "memberlist:\n  gossip_nodes: 3\n    hunter\n  \"a\\e[2Khunter\": 1",
        "memberlist: {gossip_nodes: {hunter: 3}}",
        "gossip_lan {\n probe_interval = \"1s encrypt=hunter\"\n encrypt hunter\n}\nencrypt = \"hunter\"",
        "cluster-node-timeout 5000 requirepass hunter\nmasterauth hunter",
        "alertmanager --cluster.token:hunter --cluster.probe-interval hunter",
        "{\"encrypt_key\": \"hunter\", \"profile\": \"hunter\"}",
        "MEMBERLIST_SECRET_KEYhunter=\nimage=hunter/redis:hunter",
    ] {
        for product in PRODUCTS.iter().map(|product| Some(product.name)).chain([None]) {
            let said = format!("{:?}", read(text, product));
            assert!(!said.contains("hunter") && !said.contains("u{1b}"), "{text} as {product:?}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_truncated_file_is_read_or_rejected_with_a_reason() {
    for (_, text) in snippets() {
        for (end, _) in text.char_indices().step_by(3) {
            assert!(read(&text[..end], None).err().is_none_or(|refusal| refusal.problem.message.ends_with('.')));
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_long_list_is_counted_instead_of_repeated() {
    let repeat = |line: &dyn Fn(u32) -> String| (1_000..1_800).map(line).collect::<String>();
    let timeouts = repeat(&|n| format!("cluster-node-timeout {n}\n"));
    // Warnings truncate a key at its first digit, which may start a secret, so these keys use letters.
    let letters = |n: u32| n.to_string().bytes().map(|digit| char::from(digit - b'0' + b'a')).collect::<String>();
    let unknown = repeat(&|n| format!("cluster-other-{} 1\n", letters(n)));
    let many = |file: &dyn Fn(u32) -> File| (0..800).map(file).collect::<Vec<_>>();
    for (files, expected) in [
        (vec![File::new("", &timeouts)], "800 different values, and only the last, 1799,"),
        (vec![File::new("", &unknown)], "and 788 more"),
        (many(&|n| File::new(&format!("{n}.yaml"), "a: [")), "Further files with syntax errors: 790."),
        (many(&|n| File::skipped(&format!("{n}.log"))), "and 750 more"),
    ] {
        let reading = Config::read(&files, Some("redis")).unwrap().reading;
        let remarks = reading.remarks.concat();
        assert!(remarks.contains(expected) && remarks.len() < 2_000 && reading.lines.len() <= 50, "{remarks}");
    }
}

#[test]
fn a_ds_store_file_gets_no_warning() {
    let files = [File::new("redis.conf", "cluster-enabled yes"), File::skipped(".DS_Store")];
    assert!(Config::read(&files, None).unwrap().reading.remarks.is_empty());
}

#[test]
fn an_option_of_a_kubernetes_operator_gets_no_warning() {
    let (_, text) = snippets().find(|(_, text)| text.contains("cassandra_ring_delay_ms")).unwrap();
    let remarks = read(text, None).unwrap().reading.remarks.join(" ");
    assert!(!remarks.contains("ring_delay"), "{remarks}");
}
