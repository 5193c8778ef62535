//! The reader gives no answer for a decisive value that is invalid or unresolved, or for any value that differs between
//! branches or nodes.

use gossip_workshop::advise::{Config, File, Refusal};

fn read(text: &str, product: Option<&str>) -> Result<Config, Refusal> {
    Config::read(&[File::new("", text)], product)
}

#[track_caller]
fn assert_refused(text: &str, product: &str, cause: &str) {
    let message = read(text, Some(product)).map(|config| config.reading.knobs).expect_err(text).problem.message;
    assert!(message.contains(cause), "{text}\n{message}");
}

/// A decisive setting of each product that has one, with `#` for its value, and two valid values.
const SETTINGS: [(&str, &str, [&str; 2]); 12] = [
    ("consul", "gossip_lan { probe_interval = \"#\" }", ["2s", "3s"]),
    ("consul-wan", "gossip_wan { suspicion_mult = # }", ["5", "7"]),
    ("serf", "{\"profile\": \"#\"}", ["wan", "local"]),
    ("alertmanager", "alertmanager --cluster.peer=a --cluster.probe-interval=#", ["2s", "3s"]),
    ("metallb", "{\"ProbeInterval\": \"#\"}", ["2s", "3s"]),
    ("cassandra", "phi_convict_threshold: #", ["10", "12"]),
    ("redis", "cluster-node-timeout #", ["2000", "3000"]),
    ("redis", "redis-cli --cluster create a b c d e f g h i --cluster-replicas #", ["1", "2"]),
    ("valkey", "cluster-node-timeout #", ["2000", "3000"]),
    ("mimir", "ingester: {ring: {heartbeat_timeout: #}}", ["2m", "3m"]),
    ("loki", "ingester: {lifecycler: {ring: {heartbeat_timeout: #}}}\nmemberlist: {}", ["2m", "3m"]),
    ("tempo", "ingester: {lifecycler: {ring: {heartbeat_timeout: #}}}\nmemberlist: {}", ["2m", "3m"]),
];

#[test]
fn an_invalid_decisive_value_is_refused_in_every_product() {
    for (product, line, [valid, _]) in SETTINGS {
        assert!(read(&line.replace('#', valid), Some(product)).is_ok(), "{line}");
        assert_refused(&line.replace('#', "soon"), product, "whose value cannot be used");
    }
    assert_refused("cluster-enabled yes\ncluster-node-timeout 2*1000", "redis", "whose value cannot be used");
    assert_refused("cluster-enabled maybe", "redis", "cluster-enabled, whose value cannot be used");
    assert_refused("cluster-enabled maybe", "redis", "the value must be yes or no");
    assert_refused(
        "{% if a %}\ncluster-node-timeout 2s\n{% else %}\ncluster-node-timeout 15000\n{% endif %}",
        "redis",
        "whose",
    );
    assert!(read("gossip_lan { gossip_interval = \"soon\" }", None).is_ok());
}

#[test]
fn a_script_that_edits_or_mentions_a_value_is_not_refused() {
    for line in [
        "sed -i 's/--cluster-node-timeout .*/--cluster-node-timeout 5000/' start.sh",
        "redis-server --cluster-node-timeout 5000\necho \"Use --cluster-node-timeout to change it\"",
    ] {
        assert!(read(&format!("#!/bin/sh\n{line}"), Some("redis")).is_ok(), "{line}");
    }
    assert_refused("cluster-node-timeout 5000\ncluster-node-timeout 2s", "redis", "whose value cannot be used");
}

#[test]
fn branches_must_agree_in_every_product() {
    for (product, line, [first, second]) in SETTINGS {
        let template = |other| line.replace('#', &format!("{{% if a %}}{first}{{% else %}}{other}{{% endif %}}"));
        assert_refused(&template(second), product, &format!("{first} in one branch and {second} in"));
        let knobs = |text: &str| read(text, Some(product)).unwrap().reading.knobs;
        assert_eq!(knobs(&template(first)), knobs(&line.replace('#', first)), "{line}");
    }
}

#[test]
fn branches_must_agree_in_every_template_language() {
    for template in [
        "{% if a %}\nKEY 1000\n{% elif b %}\nKEY OTHER\n{% else %}\nKEY 1000\n{% endif %}",
        "{%- if a -%}\n{% for b in c %}\nport 1\n{% endfor %}\nKEY OTHER\n{%- else -%}\nKEY 1000\n{%- endif -%}",
        "{% if a %}\n{% if b %}\nKEY 1000\n{% else %}\nKEY OTHER\n{% endif %}\n{% else %}\nKEY 1000\n{% endif %}",
        "KEY 1000\n{% if a %}\nKEY OTHER\n{% endif %}\n{% if b %}\nKEY 1000\n{% endif %}",
        "{{- if .a }}\n{{ range .b }}\nport 1\n{{ end }}\nKEY OTHER\n{{- else }}\nKEY 1000\n{{- end }}",
        "{{ with .a }}\nKEY 1000\n{{ else if .b }}\nKEY OTHER\n{{ else }}\nKEY 1000\n{{ end }}",
        "<% unless @a -%>\n<% @b.each do |c| %>\nport 1\n<% end %>\nKEY OTHER\n<% else -%>\nKEY 1000\n<% end -%>",
        "<% case @a %>\n<% when 1 %>\nKEY OTHER\n<% else %>\nKEY 1000\n<% end %>",
        "<% if $a { %>\nKEY OTHER\n<% } else { %>\nKEY 1000\n<% } %>",
        "%{ if a ~}\nKEY OTHER\n%{ else ~}\nKEY 1000\n%{ endif ~}",
        "{{#if a}}\nKEY OTHER\n{{else}}\nKEY 1000\n{{/if}}",
        "KEY {{ OTHER if a else 1000 }}",
        "KEY {{ a | ternary('OTHER', '1000') }}",
        "KEY {{ ternary OTHER 1000 .a }}",
        "KEY <%= @a ? OTHER : 1000 %>",
    ] {
        let text = |other| {
            format!("cluster-enabled yes\n{template}").replace("KEY", "cluster-node-timeout").replace("OTHER", other)
        };
        assert_refused(&text("30000"), "redis", "in one branch");
        assert_eq!(read(&text("1000"), None).expect(template).reading.knobs["node-timeout"], "1s", "{template}");
    }
}

#[test]
fn a_branch_that_leaves_a_setting_out_has_its_default() {
    let template =
        |timeout| format!("cluster-enabled yes\n{{% if a %}}\ncluster-node-timeout {timeout}\n{{% endif %}}");
    assert_refused(&template(5_000), "redis", "5000 in one branch and 15000 in another");
    assert!(read(&template(15_000), None).is_ok());
}

#[test]
fn conditions_that_decide_nothing_are_accepted() {
    for text in [
        "{{- if .Values.enabled }}\ncluster-enabled yes\ncluster-node-timeout 5000\n{{- end }}",
        "cluster-enabled yes\ncluster-node-timeout 5000\n{% if a %}\nport 1\n{% else %}\nport 2\n{% endif %}",
        "{% if a %}\ncluster-node-timeout 1000\n{% endif %}\ncluster-node-timeout 5000\n{% else %}{% endif %}{% if b %}",
    ] {
        assert_eq!(read(text, None).expect(text).reading.knobs["node-timeout"], "5s");
    }
}

#[test]
fn gossip_that_only_some_branches_turn_on_needs_the_product_to_be_chosen() {
    for rest in ["appendonly yes", "port 6379"] {
        let text = format!("{{% if a %}}\ncluster-enabled yes\ncluster-node-timeout 5000\n{{% endif %}}\n{rest}");
        let refusal = read(&text, None).unwrap_err();
        assert!(refusal.off && refusal.problem.message.contains("only some branches"), "{refusal:?}");
        assert_eq!(read(&text, Some("redis")).unwrap().reading.knobs["node-timeout"], "5s");
    }
}

#[test]
fn an_unresolved_decisive_value_is_refused_unless_it_has_a_default() {
    for text in [
        "cluster-node-timeout {{ t }}",
        "cluster-node-timeout $T",
        "cluster-node-timeout 5000\ncluster-node-timeout $T",
        "{% if a %}\ncluster-node-timeout 5000\n{% else %}\ncluster-node-timeout {{ t }}\n{% endif %}",
        "#!/bin/sh\nredis-server --cluster-node-timeout `cat timeout`",
        "#!/bin/sh\nprintf 'cluster-node-timeout %d\\n' 5000",
    ] {
        assert_refused(text, "redis", "does not resolve");
    }
    for text in ["cluster-node-timeout ${T:-5000}", "cluster-node-timeout 5000\ncluster-ping-interval $T"] {
        assert_eq!(read(text, Some("redis")).expect(text).reading.knobs["node-timeout"], "5s");
    }
}

#[test]
fn branches_must_agree_on_every_setting_that_the_answer_uses() {
    for (product, before, line, setting) in [
        ("redis", "cluster-enabled yes", "cluster-replica-no-failover yes", "cluster-replica-no-failover"),
        ("valkey", "cluster-enabled yes", "cluster-ping-interval 30000", "cluster-ping-interval"),
        ("consul", "server = true", "gossip_lan { gossip_nodes = 5 }", "gossip_nodes"),
        ("consul", "server = true", "encrypt = \"a\"", "encrypt"),
        ("mimir", "memberlist:\n  gossip_nodes: 4", "  cluster_label: a", "memberlist.cluster_label"),
        ("mimir", "blocks_storage: {}", "ingester: {ring: {heartbeat_period: 5s}}", "ingester.ring.heartbeat_period"),
    ] {
        let text = format!("{before}\n{{% if a %}}\n{line}\n{{% endif %}}\n");
        assert_refused(&text, product, &format!("depends on {setting}, which is"));
    }
}

#[test]
fn the_branches_of_a_script_must_agree() {
    for script in [
        "if [ \"$ENV\" = production ]; then\n  START OTHER\nelse\n  START 1000\nfi",
        "if a; then\n  START 1000\nelif b; then\n  START OTHER\nelse\n  echo no\nfi",
        "case $ENV in\n  dev)\n    START 1000\n    ;;\n  # or else\n  prod) START OTHER ;;\n  stop) kill 1 ;;\nesac",
        "if a; then echo 'KEY OTHER' >> r.conf; else echo 'KEY 1000' >> r.conf; fi\nredis-server r.conf",
        "echo 'KEY 1000' > r.conf\n[ -n \"$A\" ] && echo 'KEY OTHER' >> r.conf\nredis-server r.conf",
        "echo 'KEY 1000' > r.conf\nif a; then\n  echo 'KEY OTHER' >> r.conf\nfi\nredis-server r.conf",
    ] {
        let script = script.replace("START", "redis-server --cluster-enabled yes --KEY");
        let script = script.replace("KEY", "cluster-node-timeout");
        let embedded = format!("data:\n  start.sh: |\n    {}", script.replace('\n', "\n    "));
        for text in [format!("#!/bin/sh\n{script}"), embedded] {
            assert_refused(&text.replace("OTHER", "30000"), "redis", "Provide one node’s file");
            assert_eq!(read(&text.replace("OTHER", "1000"), None).expect(&text).reading.knobs["node-timeout"], "1s");
        }
    }
}

#[test]
fn a_branch_of_a_script_that_configures_no_node_is_not_compared() {
    for script in [
        "if [ $1 = start ]; then\n  redis-server --cluster-enabled yes --cluster-node-timeout 2000\nfi\n\
         if [ $1 = create ]; then\n  redis-cli --cluster create $HOSTS --cluster-replicas 2\nfi",
        "if [ ! -f r.conf ]; then\ncat > r.conf <<EOF\ncluster-enabled yes\ncluster-node-timeout 2000\nEOF\nfi\n\
         redis-server r.conf",
        "if [ -z \"$T\" ]; then\n  T=2000\nfi\nredis-server --cluster-enabled yes --cluster-node-timeout $T",
    ] {
        assert_eq!(read(&format!("#!/bin/sh\n{script}"), None).expect(script).reading.knobs["node-timeout"], "2s");
    }
}

#[test]
fn nodes_must_agree_however_they_are_launched() {
    for nodes in [
        "redis-server ON --KEY 1000\nredis-server ON --KEY OTHER",
        "$SERVER ON --KEY 1000\n$SERVER ON --KEY OTHER",
        "docker run redis ON --KEY OTHER\ndocker run redis ON --KEY 1000",
        "services: {a: {image: redis, command: ON --KEY 1000}, b: {image: redis, command: ON --KEY OTHER}}",
        "services: {a: {command: ON --KEY 1000}, b: {command: ON --KEY OTHER}, c: {command: ON --KEY 1000}}",
        "services: {a: {image: redis, command: 'redis-server ON --KEY OTHER & redis-server ON --KEY 1000'}}",
        "containers: [{image: redis, command: [redis-server], args: [ON, --KEY, OTHER]}]\n---\n\
         containers: [{image: redis, command: [redis-server], args: [ON, --KEY, 1000]}]",
        "data:\n  a.conf: \"cluster-enabled yes\\nKEY OTHER\"\n  b.conf: \"cluster-enabled yes\\nKEY 1000\"",
    ] {
        let nodes = nodes.replace("[ON", "[--cluster-enabled, yes").replace("ON", "--cluster-enabled yes");
        let text = |other| nodes.replace("KEY", "cluster-node-timeout").replace("OTHER", other);
        assert_refused(&text("30000"), "redis", "for one node and");
        assert_eq!(read(&text("1000"), None).expect(&nodes).reading.knobs["node-timeout"], "1s");
    }
}

/// Redis reads an included file in the place of its `include`, and the last line with a name wins.
#[test]
fn each_node_reads_a_file_that_several_include() {
    let timeout = |common: &str, a: &str, b: &str| {
        let text = format!("data:\n  common.conf: \"{common}\"\n  a.conf: \"{a}\"\n  b.conf: \"{b}\"")
            .replace("ON", "cluster-enabled yes\\n")
            .replace("INCLUDE", "include /conf/common.conf\\n")
            .replace("KEY", "cluster-node-timeout");
        let config = read(&text, None).map_err(|refusal| refusal.problem.message)?;
        Ok::<_, String>(config.reading.knobs["node-timeout"].clone())
    };
    assert_eq!(timeout("port 1\\nKEY 5000", "INCLUDE ON", "INCLUDE ON").unwrap(), "5s");
    assert_eq!(timeout("ON KEY 5000", "KEY 2000\\nINCLUDE", "INCLUDE port 2").unwrap(), "5s");
    assert_eq!(timeout("ON KEY 5000", "INCLUDE KEY 2000", "INCLUDE KEY 2000").unwrap(), "2s");
    for (a, b) in [("INCLUDE KEY 2000", "INCLUDE port 2"), ("INCLUDE port 2", "INCLUDE KEY 2000")] {
        assert!(timeout("ON KEY 5000", a, b).unwrap_err().contains("for one node and"), "{a} {b}");
    }
}

#[test]
fn a_task_s_name_or_search_pattern_is_no_directive() {
    for (key, value) in [
        ("name", "cluster-enabled setting"),
        ("regexp", "cluster-node-timeout .*"),
        ("regexp", r"'cluster-node-timeout\s+[[:digit:]]{1,3}'"),
    ] {
        let text = format!("- {{line: cluster-node-timeout 5000, {key}: {value}}}\n- line: cluster-enabled yes");
        assert_eq!(read(&text, Some("redis")).expect(&text).reading.knobs["node-timeout"], "5s");
    }
}

#[test]
fn a_node_that_leaves_a_setting_out_has_its_default() {
    let redis = |flag| format!("redis-server --cluster-enabled yes {flag}\nredis-server --cluster-enabled yes");
    assert_refused(&redis("--cluster-replica-no-failover yes"), "redis", "yes for one node and no for another");
    assert!(read(&redis("--cluster-replica-no-failover no"), None).is_ok());
    let consul = "services: {a: {image: consul, command: agent -dev}, b: {image: consul, command: agent}}";
    assert_refused(consul, "consul", "for one node and");
    let cassandra = "services: {a: {image: 'cassandra:4.1.3'}, b: {image: 'cassandra:5.0.9'}}";
    assert_refused(cassandra, "cassandra", "depends on version");
}

#[test]
fn containers_that_are_no_nodes_and_settings_of_the_whole_cluster_are_not_compared() {
    const NODE: &str = "image: redis, command: redis-server --cluster-enabled yes --cluster-node-timeout 2000";
    for other in [
        "image: redis, command: redis-cli --cluster create a b c --cluster-replicas 1 --cluster-yes",
        "image: redis",
        &format!("{NODE} --cluster-announce-ip b, environment: [REDIS_CLUSTER_REPLICAS=2]"),
    ] {
        let text = format!("services: {{a: {{{NODE}}}, b: {{{other}}}}}");
        assert_eq!(read(&text, None).expect(&text).reading.knobs["node-timeout"], "2s");
    }
    let mimir = "mimir -target=query-scheduler\nmimir -target=compactor JOIN\n\
        mimir -target=ingester -ingester.ring.heartbeat-timeout=10m JOIN";
    let mimir = mimir.replace("JOIN", "-memberlist.join=a -memberlist.cluster-label=b");
    assert_eq!(read(&mimir, None).unwrap().ring.unwrap().heartbeat_timeout, 600.0);
}

#[test]
fn a_distributor_judges_the_ring_by_its_own_timeout() {
    let compose = |target: &str| {
        let node = |flags| format!("{{image: grafana/mimir, command: -memberlist.join=a {flags}}}");
        let ingester = node("-target=ingester -ingester.ring.heartbeat-timeout=10m");
        format!("services: {{a: {ingester}, b: {}}}", node(target))
    };
    assert_refused(&compose("-target=distributor"), "mimir", "for one node and");
    let script =
        "mimir -memberlist.join=a\nmimir -target=ingester -memberlist.join=a -ingester.ring.heartbeat-timeout=10m";
    assert_refused(script, "mimir", "for one node and");
    assert_eq!(read(&compose("-target=compactor"), None).unwrap().ring.unwrap().heartbeat_timeout, 600.0);
}

#[test]
fn a_later_file_overrides_the_same_service() {
    let file = |name, image, timeout| {
        let command = format!("redis-server --cluster-enabled yes --cluster-node-timeout {timeout}");
        File::new(name, &format!("services:\n  a:\n    {image}\n    command: {command}"))
    };
    let files = [file("compose.yaml", "image: redis", 1_000), file("compose.prod.yaml", "", 2_000)];
    assert_eq!(Config::read(&files, None).unwrap().reading.knobs["node-timeout"], "2s");
}

#[test]
fn a_compose_anchor_is_no_node() {
    let compose = |services: &str| {
        let anchor = "x-node: &node\n  image: redis:7.2\n  command: --cluster-enabled yes --cluster-node-timeout 4000";
        let services: String = services.split(' ').map(|name| format!("  {name}: {{<<: *node}}\n")).collect();
        read(&format!("{anchor}\nservices:\n{services}"), None).unwrap().reading.remarks.concat()
    };
    assert!(compose("a b c").starts_with("The input runs only three nodes"));
    assert_eq!(compose("a b"), "");
}
