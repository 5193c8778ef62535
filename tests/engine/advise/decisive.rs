//! The reader gives no answer for a decisive value that is invalid or unresolved, or that differs between a template's branches.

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
    assert!(read("cluster-ping-interval soon", Some("redis")).is_ok());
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
        assert_refused(&template(second), product, &format!("{first} in one branch of this template and {second} in"));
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
    assert_refused(&template(5_000), "redis", "5000 in one branch of this template and 15000 in another");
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
