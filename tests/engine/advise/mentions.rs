//! A setting that the input mentions is either applied or reported. A vendor's image tag is not mistaken for a version.

use gossip_workshop::advise::products::PRODUCTS;
use gossip_workshop::advise::{Config, Dependency, File, Source};

fn read(text: &str, product: &str) -> Config {
    Config::read(&[File::new("", text)], Some(product)).unwrap()
}

fn unread(config: &Config) -> Vec<&String> {
    config.reading.remarks.iter().filter(|remark| remark.contains("not fully understood")).collect()
}

fn dependency<'a>(config: &'a Config, setting: &str) -> &'a Dependency {
    config.basis.depends_on.iter().find(|dependency| dependency.setting == setting).expect(setting)
}

#[test]
#[ignore = "slow"]
fn every_key_of_every_product_is_reported_whatever_tool_sets_it() {
    let tools = [
        "sed -i 's/^# KEY .*/KEY 7/' app.conf",
        "/usr/bin/sed -i -E 's#^(KEY).*#\\1 7#' app.conf",
        "*) perl -pi -e 's/# ?KEY.*/KEY: 7/' app.conf ;;",
        "yq -i '.KEY = 7' app.yaml",
        "awk '/KEY/ {$2 = 7} 1' app.conf > new.conf",
        "set_option app.conf KEY 7",
        "RUN crudini --set app.conf '' KEY 7",
    ];
    for product in PRODUCTS {
        let listed = read("", product.name).basis.depends_on;
        let keys = product.configurable().map(|(key, _)| key).filter(|key| listed.iter().any(|it| it.setting == *key));
        for (key, tool) in keys.flat_map(|key| tools.map(|tool| (key, tool))) {
            // A decisive key needs a valid value, or the input is refused.
            let value = match key {
                "profile" => "wan",
                "probe_interval" | "ProbeInterval" | "--cluster.probe-interval" => "7s",
                _ => "7",
            };
            let line = tool.replace('7', value).replace("KEY", key);
            let config = read(&format!("#!/bin/sh\n{line}\n"), product.name);
            let name = key.rsplit('.').next().unwrap();
            let is_reported = config.reading.remarks.iter().any(|remark| remark.contains(name));
            assert!(is_reported || dependency(&config, key).source == Source::File, "{}: {line}", product.name);
        }
    }
}

#[test]
fn a_line_that_is_not_understood_is_quoted_with_its_number() {
    for (product, text, expected) in [
        (
            "redis",
            "FROM redis:7\nRUN sed -i 's|# cluster-node-timeout 15000|cluster-node-timeout 4000|' r.conf",
            "Line 2 was not fully understood: “sed … cluster-node-timeout 15000|cluster-node-timeout 4000 …”. \
             The answer assumes that cluster-node-timeout is 4000;",
        ),
        ("redis", "sed -i '/cluster-slave-no-failover/s/no$/yes/' r.conf", "cluster-replica-no-failover is no"),
        ("redis", "cluster-node-timeout 9000\nsed -i '/cluster-node-timeout/d' r.conf", "to be 9000, as set elsewhere"),
        ("redis", "RUN set -e \\\n  ; perl -pi -e 's/cluster-node-timeout.*//' r.conf", "Line 2"),
        ("redis", "case $1 in\n/*) perl -pi -e 's/cluster-node-timeout.*//' r.conf ;;\nesac", "Line 2"),
        ("redis", "image: redis\nCLUSTER_NODE_TIMEOUT_IN_MILLIS: 4000", "Line 2"),
        ("redis", "--- a/r.conf\n+++ b/r.conf\n+cluster-node-timeout 4000", "Line 3"),
        ("cassandra", "- replace:\n    regexp: '^# phi_convict_threshold: \\d+'\n    replace: '\\1 12'", "Line 2"),
        ("consul", "jq '.gossip_lan.probe_interval = \"3s\"' a.json", "assumes that probe_interval is 1s"),
        ("consul", "jq --arg key \"$KEY\" '.encrypt = $key' a.json", "that encrypt is"),
        ("consul", "a: 1\n{{- $_ := set .Values.lan \"suspicion_mult\" 6 }}", "Line 2"),
        ("serf", "agent:\n  profile: wan", "Line 2"),
        ("serf", "jq '.profile = \"wan\"' serf.json", "assumes that profile is lan"),
        ("loki", "sed -i 's/heartbeat_timeout: 1m/heartbeat_timeout: 9m/' loki.yaml", "heartbeat_timeout"),
        ("mimir", "yq -i '.ingester.ring.kvstore.store = \"etcd\"' mimir.yaml", "kvstore.store is memberlist"),
    ] {
        let config = read(text, product);
        assert!(unread(&config).iter().any(|remark| remark.contains(expected)), "{text}\n{:?}", config.reading.remarks);
    }
    let files = [File::new("a.conf", "cluster-enabled yes"), File::new("b.sh", "awk '/cluster-node-timeout/' a.conf")];
    assert!(unread(&Config::read(&files, None).unwrap())[0].starts_with("In the file named b.sh: Line 1 "));
}

#[test]
fn comments_and_lines_that_were_read_get_no_warning() {
    for (product, text) in [
        ("redis", "# cluster-node-timeout 15000\nredis-server --cluster-enabled yes # not cluster-node-timeout"),
        ("redis", "#sed -i 's/# cluster-node-timeout 15000/cluster-node-timeout 1/' r.conf"),
        ("redis", "T=4000\necho \"cluster-node-timeout $T\" >> r.conf"),
        ("redis", "command:\n  - redis-server\n  - --cluster-node-timeout\n  - '4000'"),
        ("consul", "/*\n  probe_interval = \"9s\"\n*/\n// gossip_nodes = 9\nserver = true"),
        ("serf", "source /etc/profile\nserf agent"),
    ] {
        assert_eq!(unread(&read(text, product)), [""; 0], "{text}");
    }
}

#[test]
fn a_sed_edit_sets_the_assumed_value_only_if_its_replacement_is_literal() {
    for (script, value) in [
        ("s/^# cluster-node-timeout .*/cluster-node-timeout 4000/g", "4000"),
        ("s#cluster-node-timeout 15000#cluster-node-timeout 4000#", "4000"),
        ("/cluster-node-timeout/c\\cluster-node-timeout 4000", "4000"),
        ("s/cluster-node-timeout 4000/# cluster-node-timeout 4000/", "15000"),
        ("s/cluster-node-timeout 4000/#cluster-node-timeout 4000/", "15000"),
        ("s/cluster-node-timeout 4000//", "15000"),
        ("s/cluster-node-timeout 4000/cluster-node-timeout $TIMEOUT/", "15000"),
        ("/cluster-node-timeout 1000/d;/cluster-node-timeout 4000/d", "15000"),
    ] {
        let config = read(&format!("sed -i \"{script}\" r.conf"), "redis");
        let found = dependency(&config, "cluster-node-timeout");
        assert_eq!(
            (found.value.as_str(), found.source, unread(&config).len()),
            (value, Source::Assumed, 1),
            "{script}"
        );
    }
    let continued = "RUN sed -i \\\n  -e 's/# cluster-node-timeout .*/cluster-node-timeout 4000/' \\\n  r.conf";
    assert_eq!(read(continued, "redis").reading.knobs["node-timeout"], "4s");
    let config = read("sed -i 's/# phi_convict_threshold: 8/phi_convict_threshold: 12/' c.yaml", "cassandra");
    assert_eq!(config.reading.knobs["phi-convict-threshold"], "12");
}

#[test]
fn a_quoted_line_does_not_reveal_secrets() {
    for text in [
        "sed -i 's/x/requirepass hunter/;s/cluster-node-timeout.*/cluster-node-timeout hunter/' r.conf",
        "tool --password 7654321 hunter_cluster-node-timeout_hunter \u{1b}[2K 4000",
        "jq '.encrypt = \"7654321\"' hunter.json",
    ] {
        for product in ["redis", "consul"] {
            let said = read(text, product).reading.remarks.join(" ");
            assert!(!said.contains("hunter") && !said.contains("7654321") && !said.contains('\u{1b}'), "{said}");
        }
    }
}

#[test]
fn a_tag_is_a_version_only_if_the_product_has_such_a_version() {
    for (product, text, version, source) in [
        ("metallb", "image: example.org/metallb-speaker:v1.6.0", "0.16", Source::Assumed),
        ("metallb", "image: quay.io/metallb/speaker:v0.14.9", "0.14.9", Source::File),
        ("redis", "FROM example.org/redis:1.4.2", "7.0", Source::Assumed),
        ("redis", "FROM example.org/redis:5.7", "7.0", Source::Assumed),
        ("redis", "FROM redis:8-alpine", "8.x", Source::File),
        ("valkey", "image: example.org/valkey:2.1", "9.1", Source::Assumed),
        ("alertmanager", "image: example.org/alertmanager:v4.14", "0.34", Source::Assumed),
        ("tempo", "image: example.org/tempo:24.3", "3.0", Source::Assumed),
        ("consul", "image: hashicorp/consul:2.0.1", "2.0.1", Source::File),
    ] {
        let config = read(text, product);
        let found = dependency(&config, "version");
        let warns = config.reading.remarks.iter().any(|remark| remark.contains("is not a known version"));
        assert_eq!((found.value.as_str(), found.source, warns), (version, source, source == Source::Assumed), "{text}");
    }
}
