//! The grammar of redis.conf, which Valkey shares.
//!
//! Checked against `src/config.c` and `sdssplitargs` of redis/redis 8.12.2 (048c952b) and valkey-io/valkey 9.2.2
//! (c9494773).

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The prefix of all cluster settings.
const CLUSTER_PREFIX: &str = "cluster-";
/// A shorter directive, such as `timeout`, may as well be a shell's command or variable.
const MIN_DISTINCTIVE: usize = 9;

/// What follows the name of a directive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Syntax {
    /// `yes` or `no`.
    Switch,
    /// A whole number that is not negative.
    Count,
    /// A number of bytes, with an optional unit.
    Size,
    /// Any one value. This includes a choice among names, to which later releases often add.
    Word,
    /// Any number of values.
    List,
}

/// The directives of both products, except hidden ones outside the cluster. Where the two differ, the looser syntax.
const TABLE: [(Syntax, &str); 5] = [
    (
        Syntax::Switch,
        "activedefrag activerehashing always-show-logo aof-load-truncated aof-rewrite-incremental-fsync
        aof-timestamp-enabled aof-use-rdb-preamble appendonly bitmap-default-roaring
        cluster-allow-pubsubshard-when-down cluster-allow-reads-when-down cluster-allow-replica-migration
        cluster-bus-port-protected-mode cluster-enabled cluster-require-full-coverage crash-log-enabled
        crash-memcheck-enabled daemonize disable-thp dual-channel-replication-enabled dynamic-hz
        extended-redis-compatibility forkless-infrastructure-enabled hide-user-data-from-log import-mode
        jemalloc-bg-thread key-memory-histograms latency-tracking lazyfree-lazy-eviction lazyfree-lazy-expire
        lazyfree-lazy-server-del lazyfree-lazy-user-del lazyfree-lazy-user-flush mptcp no-appendfsync-on-rewrite
        off-cpu-tracking protected-mode rdb-del-sync-files rdb-save-incremental-fsync rdbchecksum
        repl-disable-tcp-nodelay repl-diskless-sync repl-mptcp repl-throttling-enabled replica-announced
        replica-ignore-disk-write-errors replica-ignore-maxmemory replica-lazy-flush replica-read-only
        replica-serve-stale-data set-proc-title stop-writes-on-bgsave-error stream-stats syslog-enabled tls-cluster
        tls-prefer-server-ciphers tls-replication tls-session-caching",
    ),
    (
        Syntax::Count,
        "acllog-max-len active-defrag-cycle-max active-defrag-cycle-min active-defrag-cycle-us
        active-defrag-max-scan-fields active-defrag-threshold-lower active-defrag-threshold-upper
        active-expire-effort aof-load-corrupt-tail-max-size array-sparse-kmax array-sparse-kmin
        auto-aof-rewrite-percentage backup-sealed-ttl busy-reply-threshold cluster-announce-bus-port
        cluster-announce-client-port cluster-announce-client-tls-port cluster-announce-port cluster-announce-tls-port
        cluster-blacklist-ttl cluster-compatibility-sample-ratio cluster-databases cluster-manual-failover-timeout
        cluster-message-gossip-perc cluster-migration-barrier cluster-node-timeout cluster-ping-interval cluster-port
        cluster-replica-priority cluster-replica-validity-factor cluster-slot-migration-log-max-len
        cluster-slot-migration-max-archived-tasks cluster-slot-migration-sync-buffer-drain-timeout
        cluster-slot-migration-write-pause-timeout commandlog-large-reply-max-len commandlog-large-request-max-len
        commandlog-slow-execution-max-len databases hash-max-listpack-entries hash-max-template-entries
        hash-min-template-entries hash-rdb-load-max-template-entries hash-rdb-load-min-template-entries
        hash-rdb-load-template-disassembly-threshold hotkeys-sampling-percentage hotkeys-top-k hotkeys-window-seconds
        hz io-threads latency-monitor-threshold lfu-decay-time lfu-log-factor list-compress-depth lookahead
        max-new-connections-per-cycle max-new-tls-connections-per-cycle maxclients maxclients-reserved
        maxmemory-eviction-tenacity maxmemory-samples min-replicas-max-lag min-replicas-to-write port
        prefetch-batch-max-size priority-preemptive-poll-interval-us rdma-port repl-backlog-ttl
        repl-compression-max-latency repl-diskless-sync-delay repl-diskless-sync-max-replicas
        repl-ping-replica-period repl-timeout replica-announce-port replica-priority set-max-intset-entries
        set-max-listpack-entries set-max-listpack-value shutdown-timeout slowlog-entry-max-argc
        slowlog-entry-max-string-len slowlog-max-len socket-mark-id stream-node-max-entries tcp-backlog tcp-keepalive
        timeout tls-auto-reload-interval tls-port tls-session-cache-size tls-session-cache-timeout
        tracking-table-max-keys zset-max-listpack-entries",
    ),
    (
        Syntax::Size,
        "active-defrag-ignore-bytes auto-aof-rewrite-min-size client-query-buffer-limit cluster-link-sendbuf-limit
        cluster-slot-migration-handoff-max-lag-bytes hash-max-listpack-value hll-sparse-max-bytes maxmemory
        proto-max-bulk-len repl-backlog-size replica-full-sync-buffer-limit stream-node-max-bytes
        zset-max-listpack-value",
    ),
    (
        Syntax::Word,
        "acl-pubsub-default aclfile aof-rewrite-cpulist appenddirname appendfilename appendfsync array-slice-size
        availability-zone backupdirname bgsave-cpulist bind-source-addr bio-cpulist cluster-announce-client-ipv4
        cluster-announce-client-ipv6 cluster-announce-hostname cluster-announce-human-nodename cluster-announce-ip
        cluster-config-file cluster-config-save-behavior cluster-preferred-endpoint-type cluster-replica-no-failover
        commandlog-execution-slower-than commandlog-reply-larger-than commandlog-request-larger-than dbfilename dir
        enable-debug-command enable-module-command enable-protected-configs forkless-policy hash-seed ignore-warnings
        include list-max-listpack-size locale-collate log-format log-timestamp-format logfile loglevel masterauth
        masteruser maxmemory-clients maxmemory-policy maxmemory-scripts notify-keyspace-events oom-score-adj pidfile
        preload-file primaryauth primaryuser priority-subnets proc-title-template propagation-error-behavior
        rdb-version-check rdbcompression rdma-completion-vector rdma-rx-size repl-compression repl-diskless-load
        replica-announce-ip requirepass sanitize-dump-payload server-cpulist slot-migration-max-failover-repl-bytes
        slowlog-log-slower-than stream-idmp-duration stream-idmp-maxsize supervised syslog-facility syslog-ident
        tls-alt-cert-file tls-alt-key-file tls-alt-key-file-pass tls-auth-clients tls-auth-clients-user
        tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-ciphers tls-ciphersuites tls-client-cert-file
        tls-client-key-file tls-client-key-file-pass tls-dh-params-file tls-expected-peer-name tls-groups
        tls-key-file tls-key-file-pass tls-protocols unixsocket unixsocketgroup unixsocketperm",
    ),
    (
        Syntax::List,
        "bind client-output-buffer-limit cluster-slot-stats-enabled io-threads-client-types
        latency-tracking-info-percentiles oom-score-adj-values rdma-bind rename-command replicaof save
        shutdown-on-sigint shutdown-on-sigterm",
    ),
];

/// The syntax of each known directive, by its name.
pub static DIRECTIVES: LazyLock<BTreeMap<&str, Syntax>> = LazyLock::new(|| {
    TABLE.iter().flat_map(|(syntax, names)| names.split_whitespace().map(|name| (name, *syntax))).collect()
});

/// A line of redis.conf, or a flag of the server, which stands for such a line.
#[derive(Clone, Debug)]
pub struct Directive {
    /// The name as written.
    pub name: String,
    pub values: Vec<String>,
    pub quotes: Quotes,
}

/// How a line's quotes end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quotes {
    Closed,
    /// Text follows a closing quote without a space. Only Valkey allows that.
    Joined,
    Unclosed,
}

impl Directive {
    /// Splits a line as Redis does: there are no trailing comments, and a backslash escapes only inside quotes.
    pub fn parse(line: &str) -> Self {
        let (name, rest) = line.trim().split_once(char::is_whitespace).unwrap_or((line.trim(), ""));
        let mut directive = Self { name: name.to_string(), values: Vec::new(), quotes: Quotes::Closed };
        let mut word: Option<String> = None;
        let mut quote = None;
        let mut characters = rest.chars().peekable();
        while let Some(character) = characters.next() {
            if quote.is_none() && character.is_whitespace() {
                directive.values.extend(word.take());
                continue;
            }
            let word = word.get_or_insert_default();
            match (quote, character) {
                (None, '"' | '\'') => quote = Some(character),
                (Some(open), '\\') => {
                    word.push(characters.next_if(|next| open == '"' || *next == open).unwrap_or('\\'))
                }
                (Some(open), _) if open == character => {
                    quote = None;
                    if characters.peek().is_some_and(|next| !next.is_whitespace()) {
                        directive.quotes = Quotes::Joined;
                    }
                }
                _ => word.push(character),
            }
        }
        directive.values.extend(word);
        if quote.is_some() {
            directive.quotes = Quotes::Unclosed;
        }
        directive
    }

    /// Returns the syntax of this directive, or `None` if it is unknown.
    pub fn syntax(&self) -> Option<Syntax> {
        DIRECTIVES.get(canonical(&self.name).as_str()).copied()
    }

    pub fn is_about_cluster(&self) -> bool {
        canonical(&self.name).starts_with(CLUSTER_PREFIX)
    }
}

/// Returns a directive's name in lowercase, and in its current spelling.
pub fn canonical(name: &str) -> String {
    let name = name.to_ascii_lowercase().replace("slave", "replica");
    if name.ends_with("_cpulist") { name.replace('_', "-") } else { name }
}

/// Whether a line that begins with the word `name` can only be a line of redis.conf.
pub fn is_distinctive(name: &str) -> bool {
    let name = canonical(name);
    let is_cluster_key = name.starts_with(CLUSTER_PREFIX) && name.chars().all(|c| c.is_alphanumeric() || c == '-');
    is_cluster_key || name.len() >= MIN_DISTINCTIVE && DIRECTIVES.contains_key(name.as_str())
}
