//! An answer says which of its settings come from the input, and which are assumed.

use gossip_workshop::advise::products::PRODUCTS;
use gossip_workshop::advise::reading::Fate;
use gossip_workshop::advise::{Config, File, Source, Tool};

fn read(text: &str) -> Config {
    Config::read(&[File::new("", text)], None).unwrap()
}

#[test]
fn every_key_of_every_product_is_listed_once() {
    for product in PRODUCTS {
        let config = Config::read(&[], Some(product.name)).unwrap();
        let listed = &config.basis.depends_on;
        assert!(listed.iter().all(|dependency| dependency.source == Source::Assumed), "{listed:?}");
        for (key, _) in product.configurable().filter(|key| (product.name, key.1) != ("redis", "ping-gossip")) {
            assert_eq!(listed.iter().filter(|dependency| dependency.setting == key).count(), 1, "{key}");
        }
    }
}

#[test]
fn a_value_is_from_the_file_only_if_it_is_written_there_and_was_applied() {
    use Source::{Assumed, File};
    let opstree = include_str!("../../fixtures/configs/image-a.yaml");
    for (text, setting, value, source) in [
        ("gossip_lan { probe_interval = \"3s\" }", "probe_interval", "3s", File),
        ("gossip_lan { gossip_interval = \"soon\" }", "gossip_interval", "200ms", Assumed),
        ("gossip_wan { gossip_nodes = 5 }", "suspicion_mult", "6", Assumed),
        ("consul agent -dev", "probe_interval", "100ms", Assumed),
        ("consul_version: 1.20.1\nconsul_node_role: server", "version", "1.20.1", File),
        (opstree, "cluster-node-timeout", "5000", Assumed),
        (opstree, "--cluster-replicas", "1", File),
        ("cluster-enabled yes", "--cluster-replicas", "1", Assumed),
        ("cluster-node-timeout 2000", "cluster-enabled", "yes", Assumed),
        ("blocks_storage: {}", "ingester.ring.kvstore.store", "memberlist", Assumed),
        ("mimir: {structuredConfig: {}}", "ingester.ring.heartbeat_timeout", "600s", Assumed),
        (include_str!("../../fixtures/configs/dotted-a.tf"), "ingester.lifecycler.ring.heartbeat_timeout", "10m", File),
        (include_str!("../../fixtures/configs/version-a.yaml"), "version", "0.14.9", File),
    ] {
        let listed = read(text).basis.depends_on;
        let found = listed.iter().find(|dependency| dependency.setting == setting);
        assert_eq!(found.map(|found| (found.value.as_str(), found.source)), Some((value, source)), "{text}");
    }
}

#[test]
fn the_switch_that_turns_gossip_on_is_not_listed_as_ignored() {
    for (text, key) in [
        ("cluster-enabled yes", "cluster-enabled"),
        ("redis-server --cluster-enabled yes", "cluster-enabled"),
        ("blocks_storage: {}\ningester: {ring: {kvstore: {store: memberlist}}}", "store"),
    ] {
        let lines = read(text).reading.lines;
        let line = lines.iter().find(|line| line.key.ends_with(key));
        assert_eq!(line.map(|line| &line.fate), Some(&Fate::Used { knob: "gossip" }), "{text}");
    }
}

#[test]
fn input_for_a_deployment_tool_is_told_apart_from_a_final_configuration() {
    for (text, tool) in [
        ("global: {name: consul}", Some(Tool::Helm)),
        ("- hosts: all\n  vars: {consul_node_role: server}", Some(Tool::Ansible)),
        ("all: {vars: {consul_node_role: server}}", Some(Tool::Ansible)),
        (
            "kind: Kustomization\nresources: ['github.com/metallb/metallb/config/native?ref=v0.14.9']",
            Some(Tool::Kustomize),
        ),
        ("kind: K8ssandraCluster", Some(Tool::Operator)),
        (include_str!("../../fixtures/configs/elsewhere-a.tf"), Some(Tool::Terraform)),
        ("blocks_storage: {}\nalertmanager: {data_dir: a}\nalertmanager_storage: {}", None),
        ("services: {consul_1: {image: consul}}", None),
        (include_str!("../../fixtures/configs/embedded-c.hcl"), None),
        (include_str!("../../fixtures/configs/embedded-e.yaml"), None),
    ] {
        let config = read(text);
        assert_eq!(config.basis.tool, tool, "{text}");
        let first = config.reading.remarks.first();
        assert_eq!(first.is_some_and(|first| first.contains("not the final configuration")), tool.is_some(), "{text}");
    }
}

#[test]
fn a_file_that_is_provided_is_not_missing() {
    let release = File::new("main.tf", include_str!("../../fixtures/configs/elsewhere-a.tf"));
    let values = File::new("shards-values.yaml", "redis:\n  configmap: |\n    cluster-node-timeout 5000");
    let reading = Config::read(&[release, values], None).unwrap().reading;
    assert_eq!((reading.knobs["node-timeout"].as_str(), reading.remarks.len()), ("5s", 1));
}

#[test]
fn only_a_version_outside_the_modeled_range_gets_a_caveat() {
    for (tag, has_caveat) in [("1.10.4", true), ("1.11.3", false), ("2.0", false), ("2.0.5", false), ("2.1.0", true)] {
        let listed = read(&format!("docker run hashicorp/nomad:{tag}")).basis.depends_on;
        let version = listed.iter().find(|dependency| dependency.setting == "version").unwrap();
        assert_eq!((version.value.as_str(), version.why.is_some()), (tag, has_caveat));
    }
}

#[test]
fn the_cassandra_releases_without_a_maximum_interval_say_so() {
    for (tag, limit, validated) in [("5.0.2", "∞", true), ("5.0.4", "∞", false), ("5.0.7", "2000", true)] {
        let basis = read(&format!("docker run cassandra:{tag}")).basis;
        let find = |setting| basis.depends_on.iter().find(|dependency| dependency.setting == setting).unwrap();
        assert_eq!((find("-Dcassandra.fd_max_interval_ms").value.as_str(), basis.validated), (limit, validated));
        assert_eq!((find("version").value.as_str(), &find("version").why), (tag, &None));
    }
}
