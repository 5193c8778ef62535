//! A redis.conf is read as Redis and Valkey read it.

use gossip_workshop::advise::{Config, File};

fn read(line: &str, product: &str) -> Result<Config, String> {
    let files = [File::new("", &format!("cluster-enabled yes\n{line}\n"))];
    Config::read(&files, Some(product)).map_err(|refusal| refusal.problem.message)
}

/// Redis 8.8.0 and Valkey 9.1.0 exit on each of these lines.
#[test]
fn a_line_that_the_server_rejects_is_refused_with_its_cause() {
    for (line, cause) in [
        ("cluster-enabled true", "“cluster-enabled”: the value must be yes or no"),
        ("cluster-replica-no-failover 1", "yes or no"),
        ("cluster-slave-no-failover off", "yes or no"),
        ("appendonly TRUE", "“appendonly”: the value must be yes or no"),
        ("cluster-node-timeout 5000 # five seconds", "a comment needs a line of its own"),
        ("save 900 1 #snapshots", "a comment needs a line of its own"),
        ("; cluster-node-timeout 5000", "a comment needs a line of its own"),
        ("cluster-node-timeout", "exactly one value"),
        ("cluster-node-timeout = 5000", "exactly one value"),
        ("cluster-node-timeout=5000", "exactly one value"),
        ("cluster-node-timeout: 5000", "exactly one value"),
        ("maxmemory 1 gb", "exactly one value"),
        ("maxmemory 1.5gb", "a size such as"),
        ("cluster-node-timeout +5000", "a whole number"),
        ("cluster-node-timeout 05000", "a whole number"),
        ("cluster-node-timeout 2s\ncluster-node-timeout 5000", "a whole number"),
        ("cluster-ping-interval soon", "a whole number"),
        ("cluster-migration-barrier -1", "a whole number"),
        ("replicaof 127.0.0.1 27311", "not allowed in cluster mode"),
        ("requirepass it's", "a quote is not closed"),
        ("cluster-node-timout 5000", "“cluster-node-timeout”: the input misspells"),
        ("cluster_node_timeout 5000", "misspells"),
        ("apendonly yes", "“appendonly”: the input misspells"),
    ] {
        for product in ["redis", "valkey"] {
            let message = read(line, product).map(|config| config.reading.knobs).expect_err(line);
            assert!(message.contains(cause), "{line}: {message}");
        }
    }
}

/// Redis 8.8.0 and Valkey 9.1.0 start with each of these lines.
#[test]
fn a_line_that_the_server_accepts_leaves_the_next_one_alone() {
    for line in [
        "CLUSTER-REQUIRE-FULL-COVERAGE No",
        "\tappendonly\t\"yes\"  ",
        "  # it's a comment",
        "requirepass #abc",
        "requirepass abc\\",
        "requirepass a<<b",
        "requirepass \"a \\\" b\"",
        "requirepass 'it\\'s'",
        "save \"\"",
        "save 900 1 300 10",
        "maxmemory 2GB",
        "slave-read-only yes",
        "server_cpulist 0",
    ] {
        let reading = read(&format!("{line}\ncluster-node-timeout '2000'"), "redis").expect(line).reading;
        assert_eq!((reading.knobs["node-timeout"].as_str(), reading.remarks), ("2s", Vec::new()), "{line}");
    }
    assert!(read("requirepass \"a\"b", "valkey").is_ok() && read("requirepass \"a\"b", "redis").is_err());
}

#[test]
fn placeholders_and_pasted_commands_are_not_refused() {
    for line in [
        "port {{ port }}",
        "port ${PORT}",
        "port PORT",
        "cluster-announce-port @port@",
        "cluster-announce-bus-port 1PORT",
        "requirepass <your password>",
        "requirepass ${PASSWORD:-}",
        "requirepass {% if password %}{{ password }}{% endif %}",
        "maxmemory #{node['redis']['memory']}",
        "{% if primary %}\nreplicaof {{ primary }} 6379\n{% endif %}",
        "timeout -s KILL 5 redis-cli ping",
        "cluster-announce-ip $(hostname -i)",
        "redis-cli --cluster create a b c d e f \\\n  --cluster-replicas 1 # once",
    ] {
        read(line, "redis").expect(line);
    }
}

#[test]
fn a_running_node_lists_replicaof() {
    for primary in ["", "10.0.0.1 6379"] {
        for reply in [
            format!("cluster-enabled\nyes\nslaveof\n{primary}\ncluster-node-timeout\n2000\n"),
            format!(
                "1) \"cluster-enabled\"\n2) \"yes\"\n3) \"slaveof\"\n4) \"{primary}\"\n\
                 5) \"cluster-node-timeout\"\n6) \"2000\"\n"
            ),
        ] {
            let config = Config::read(&[File::new("", &reply)], None).expect(&reply);
            assert_eq!(config.reading.knobs["node-timeout"], "2s");
        }
    }
}

#[test]
fn an_embedded_file_and_a_flag_have_the_same_grammar() {
    for text in [
        "data:\n  redis.conf: |\n    cluster-enabled yes\n    port 7000 # first",
        "#!/bin/sh\ncat > redis.conf <<EOF\ncluster-enabled true\nEOF",
        "#!/bin/sh\necho 'cluster-enabled true' >> redis.conf",
        "services: {a: {image: redis, command: --cluster-enabled true}}",
        "redis-server --cluster-enabled yes --cluster-node-timout 5000",
    ] {
        let refusal = Config::read(&[File::new("", text)], None).map(|config| config.reading.knobs).expect_err(text);
        assert!(refusal.problem.message.starts_with("Redis would not start"), "{text}: {refusal:?}");
    }
    // An Ansible role translates its variables.
    assert!(Config::read(&[File::new("", "redis_cluster_enabled: true")], None).is_ok());
}

#[test]
fn the_newest_keys_are_known_and_a_later_one_gets_a_warning() {
    for (product, line) in [
        ("redis", "cluster-bus-port-protected-mode no"),
        ("redis", "cluster-slot-stats-enabled cpu net"),
        ("valkey", "cluster-replica-priority 5"),
    ] {
        assert_eq!(read(line, product).unwrap().reading.remarks, [""; 0], "{line}");
    }
    let if_empty = "cluster-replica-no-failover if-empty";
    assert_eq!(read(if_empty, "valkey").unwrap().reading.knobs["no-failover"], "false");
    assert!(read(if_empty, "redis").is_err() && read(&format!("{if_empty}\nFROM valkey:9.1"), "valkey").is_err());
    assert!(read("cluster-heartbeat-jitter 5", "redis").unwrap().reading.remarks[0].contains("not a known Redis key"));
}

/// Reads files with `#` for `cluster-node-timeout`, in both orders. Returns the timeout and the warnings.
fn timeout_in(files: &[(&str, &str)]) -> (String, String) {
    let file = |(name, text): &(&str, &str)| File::new(name, &text.replace('#', "cluster-node-timeout"));
    let read = |files: Vec<File>| Config::read(&files, None).unwrap().reading;
    let (forward, backward) = (read(files.iter().map(file).collect()), read(files.iter().rev().map(file).collect()));
    assert_eq!(forward.knobs, backward.knobs, "{files:?}");
    (forward.knobs["node-timeout"].clone(), forward.remarks.concat())
}

#[test]
fn an_included_file_is_read_in_its_place() {
    let local = ("local.conf", "# 30000");
    for (files, timeout) in [
        (&[("redis.conf", "# 5000\ninclude /etc/redis/local.conf"), local][..], "30s"),
        (&[("redis.conf", "include /etc/redis/local.conf\n# 5000"), local], "5s"),
        (&[("redis.conf", "include local.conf\n# 5000\nINCLUDE \"local.conf\""), local], "30s"),
        (&[("redis.conf", "# 5000\ninclude a.conf"), ("a.conf", "# 1000\ninclude local.conf"), local], "30s"),
        (&[("redis.conf", "# 5000\ninclude conf.d/*.conf"), ("a.conf", "# 1000"), local], "30s"),
        (&[("redis.conf.j2", "# 5000\ninclude {{ dir }}/local.conf"), ("local.conf.j2", "# 30000")], "30s"),
        (&[("map.yaml", "data:\n  a.conf: \"# 30000\\n\"\n  redis.conf: \"# 5000\\ninclude /etc/a.conf\"")], "30s"),
    ] {
        let (found, remarks) = timeout_in(files);
        assert!(found == timeout && !remarks.contains("not in the input"), "{files:?}: {found} {remarks}");
    }
    let off = [File::new("a.conf", "cluster-enabled no"), File::new("b.conf", "cluster-enabled yes\ninclude a.conf")];
    assert!(Config::read(&off, None).unwrap_err().off);
    let cycle = [("a.conf", "# 1000\ninclude b.conf"), ("b.conf", "include a.conf")];
    assert_eq!(timeout_in(&cycle).0, "1s");
}

#[test]
fn an_included_file_that_is_not_given_is_named_and_never_opened() {
    let on_disk = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/configs/folder-include/local.conf");
    for path in [on_disk, "/usr/share/redis.conf", "conf.d/*.conf"] {
        let (timeout, remarks) = timeout_in(&[("redis.conf", &format!("# 5000\ninclude '{path}'"))]);
        assert!(timeout == "5s" && remarks.contains(&format!("not in the input: {path}.")), "{remarks}");
    }
}
