//! The configuration reader's messages. `#` is a placeholder, as in the page's translations
//! (`www/words/*/cluster-engine.js`).

/// Replaces each `#` in `message` with the next of `values`.
pub fn fill(message: &str, values: &[&str]) -> String {
    let values = values.iter().copied().chain(std::iter::repeat(""));
    message.split('#').zip(values).flat_map(|(text, value)| [text, value]).collect()
}

/// Joins the first `limit` of `items`, and counts the rest.
pub fn list(items: &[String], limit: usize) -> String {
    let (named, rest) = items.split_at(limit.min(items.len()));
    if rest.is_empty() { named.join(", ") } else { fill(AND_MORE, &[&named.join(", "), &rest.len().to_string()]) }
}

const AND_MORE: &str = "# and # more";

// Input that cannot be read.
pub const TOO_LARGE: &str =
    "The input is larger than the limit of 1,000,000 bytes. Provide only the part that configures the cluster.";
pub const TOO_DEEP: &str = "The input is nested deeper than the limit of # levels.";
pub const TOO_EXPANDED: &str = "With its aliases and embedded files expanded, the input exceeds the limit of # MB.";
pub const SYNTAX: &str = "Line # is not valid #.";
pub const TAB: &str = "Line # is indented with a tab, which YAML does not allow.";
pub const TOML: &str = "This is TOML, which none of the supported products reads.";
pub const UNREAD_LANGUAGE: &str = "# is not read. Provide the configuration file or command line that it generates.";
pub const PARTLY_READ: &str = "# Some settings may be missing from the answer as a result.";
pub const MORE_SYNTAX_ERRORS: &str = "Further files with syntax errors: #.";
pub const SKIPPED: &str =
    "Not read from the directory: #. If any of these configure the cluster, add them to the input by name.";
pub const IN_FILE: &str = "In the file named #: #";
pub const IN_EMBEDDED_FILE: &str = "In an embedded file: #";
pub const BRANCHES_DIFFER: &str = "The answer depends on #, which is # in one branch and # in another. Provide one \
    node’s file or command line, as it is deployed.";
pub const NODES_DIFFER: &str =
    "The answer depends on #, which is # for one node and # for another. Provide one node’s file or command line.";
pub const OFF_IN_BRANCH: &str = "Gossip is on in only some branches of this template. Render the template first.";
pub const INVALID: &str = "The answer depends on #, whose value cannot be used: #.";
pub const FILE_MISSING: &str =
    "The input refers to a configuration file that it does not contain. Settings in that file were not applied.";
pub const INCLUDE_MISSING: &str =
    "Included, but not in the input: #. Settings there were not applied, and may override those above the include.";
pub const SCRIPT_MISSING: &str = "The container starts with the script #, which the input does not contain. Flags and \
    settings in that script were not applied.";
pub const UNREAD_ASSUMED: &str =
    "Line # was not fully understood: “#”. The answer assumes that # is #; check whether that line sets another value.";
pub const UNREAD_SET: &str =
    "Line # was not fully understood: “#”. The answer takes # to be #, as set elsewhere; that line may change it.";

// Why Redis or Valkey rejects a line.
pub const NOT_STARTED: &str = "# would not start because of “#”: #.";
pub const BAD_COMMENT: &str = "a comment needs a line of its own that begins with a hash sign";
pub const BAD_QUOTES: &str = "a quote is not closed, or text follows it without a space";
pub const BAD_NAME: &str = "the input misspells this key";
pub const ONE_VALUE: &str = "expected a space and exactly one value after the key";
pub const NOT_IN_CLUSTER: &str = "it is not allowed in cluster mode";
pub const A_COUNT: &str = "a whole number without a sign or leading zeros";
pub const A_SIZE: &str = "a size such as 100mb";

// Input that a deployment tool still has to turn into a configuration.
pub const NOT_FINAL_HELM: &str = "This is input for Helm, not the final configuration: the chart adds its own \
    settings. For an exact answer, use the output of helm template or helm get manifest.";
pub const NOT_FINAL_TERRAFORM: &str = "This is Terraform code, not the final configuration: its variables, modules \
    and charts add settings. For an exact answer, use the deployed files or the output of helm get manifest.";
pub const NOT_FINAL_ANSIBLE: &str = "This is input for Ansible, not the final configuration: roles and other \
    variables add settings. For an exact answer, use the configuration file and service unit from a host.";
pub const NOT_FINAL_KUSTOMIZE: &str = "This is input for Kustomize, not the final configuration: its bases and \
    patches add settings. For an exact answer, use the output of kubectl kustomize.";
pub const NOT_FINAL_OPERATOR: &str = "This is a custom resource, not the final configuration: the operator and its \
    image add settings. For an exact answer, use the running workload and its ConfigMap, from kubectl get -o yaml.";
pub const OR_LIVE: &str = "# A running node also reports its settings: #.";

// Where the value of a setting comes from.
pub const SET_BY_IMAGE: &str = "set by the # image";
pub const SET_BY_CHART: &str = "the chart’s default";
pub const FOLLOWS: &str = "follows from #";
pub const IF_EDITED: &str = "if the edit on line # succeeds";
pub const OMITTED: &str = "omitted from config.json";
pub const NO_TOKENS: &str = "omitted from cassandra.yaml";
pub const SHIPPED: &str = "as in this version’s cassandra.yaml";
pub const NO_MAX_INTERVAL: &str = "no limit in 5.0.0 to 5.0.6, because of the bug CASSANDRA-21025";
pub const LOCKED: &str = "hard-coded in this version";
pub const MODELED_AS: &str = "modeled as version #, whose timing may differ";
pub const PER_PRIMARY: &str = "replicas per primary";
pub const FOLLOWERS: &str = "followers per leader";
pub const CREATED_WITHOUT: &str = "the cluster is created without replicas";

// Identification.
pub const UNRECOGNIZED: &str = "No supported product could be identified in this input.";
pub const AMBIGUOUS: &str = "This input fits more than one product: #.";
pub const NO_SUCH_PRODUCT: &str = "Unknown product. The supported products are: #.";
pub const LOOKS_LIKE: &str = "This input looks like a configuration for #, not #.";
pub const BY_IMAGE: &str = "the # image or chart";
pub const BY_COMMAND: &str = "the # command line";
pub const BY_NAME: &str = "# under the name #";
pub const SCYLLA: &str = "ScyllaDB is not supported. Unlike Cassandra, it does not use phi: it marks a node down \
    after about 2 s plus failure_detector_timeout_in_ms.";
pub const NO_GOSSIP: &str = "# is not supported: it does not detect failures by cluster gossip.";
pub(crate) const ONLY_SIMULATED: &str =
    "# is not supported: it can be simulated, but its configuration cannot be read.";
pub const UNSUPPORTED: &str = "# is not supported: its gossip settings and defaults are not modeled.";

// Gossip that is turned off.
pub const HYPOTHETICAL: &str = "# The figures below do not describe this configuration: they show what would \
    happen in a cluster that relies on gossip.";
pub const UNLESS_ELSEWHERE: &str = "# The figures below apply only if a file that is not in the input changes that.";
pub const BEFORE_MEMBERLIST: &str = "The input pins a version of # that does not use memberlist, which came with #.";
pub const OFF: &str = "Gossip is off in # because of #.";
pub const CLUSTER_MODE_OFF: &str =
    "Cluster mode is off, so # does not gossip: the input does not set cluster-enabled yes.";
pub const CLUSTER_MODE_ASSUMED: &str = "The input does not set cluster-enabled yes. Unless it is set elsewhere, \
    cluster mode is off and nothing gossips.";
pub const NOMAD_CLIENT: &str =
    "This Nomad agent is not a server. Clients do not gossip: they send heartbeats to the servers.";
pub const METALLB_UNBOUND: &str = "Gossip is off: without METALLB_ML_BIND_ADDR, the speaker does not start memberlist.";
pub const RING_IN_MEMORY: &str = "Gossip is off for the ring: this # keeps it in memory.";
pub const RING_IN_STORE: &str = "Gossip is off for the ring: this # keeps it in an external store (#).";
pub const TEMPO_SINGLE: &str = "Gossip is off: with no target and no memberlist block, Tempo is a single binary \
    that keeps its ring in memory.";
pub const MEMBERLIST_ASSUMED: &str = "The input sets neither memberlist.join_members nor a store for the ring. Unless that is done elsewhere, Loki \
    keeps its ring in Consul and nothing gossips.";
pub const LOKI_COMMON_RING: &str = "Gossip is off for the ring: with # but no common.ring.kvstore.store, Loki keeps \
    it in Consul, even if join_members is set.";
pub const LOKI_ROLE: &str =
    "Gossip is off for the ring: the input does not set loki_common, and the Ansible role keeps the ring in memory.";
pub const TEMPO_CHART: &str = "Gossip is off: the tempo chart and TempoMonolithic run a single binary that keeps \
    its ring in memory. The chart for a cluster is tempo-distributed.";
pub const ALERTMANAGER_ROLE: &str =
    "Gossip is off: the input does not set alertmanager_cluster, and the Ansible role turns clustering off.";
pub const ONE_REPLICA_BY_DEFAULT: &str = "Gossip is off: the input does not set Alertmanager’s replicas, and the \
    charts and the operator default to one, which has no peer.";
pub const METALLB_BGP: &str = "Gossip does not decide failover in BGP mode: the routers do, by the BGP hold time or \
    BFD. The input has no layer 2 advertisement.";
pub const SINGLE_REPLICA: &str = "The input asks for a single replica, which has no peer to gossip with.";

// Why a setting that could change the answer was not applied.
pub const NOT_APPLIED: &str = "Not applied: # — #.";
pub const UNKNOWN_KEY: &str = "not a known # key";
pub const MISSPELLED: &str = "unknown key, probably meant to be #";
pub const MISPLACED: &str = "not in a section that # is known to read";
pub const NOT_RELEASED: &str = "no release has this key; it is proposed in #";
pub const NOT_MODELED: &str = "its effect is not modeled";
pub const UNRESOLVED: &str = "the value comes from a variable or template that the input does not resolve";
pub const NOT_A_VALUE: &str = "expected a value, not a block";
pub const NOT_A_DURATION: &str = "expected a duration such as 500ms or 1m30s";
pub const NOT_MILLISECONDS: &str = "expected a whole number of milliseconds";
pub const OUT_OF_RANGE: &str = "the value must be #";
pub const YES_OR_NO: &str = "yes or no";
pub const ZERO: &str = "a value of 0 cannot be simulated";
pub const OVERRIDDEN: &str = "the input also sets it to #, which was used";
pub const OTHER_VALUES: &str = "the input sets it to # different values, and only the last, #, was used";
pub const NEEDS_SWITCH: &str = "it has no effect without #";
pub const OTHER_POOL: &str = "it configures Consul’s other gossip pool; to simulate that pool, choose #";
pub const OTHER_RING: &str = "it does not control the ring that this answer is about";
pub const METALLB_VARIABLES: &str =
    "no MetalLB release reads MEMBERLIST_ variables; 0.16 reads /etc/metallb/memberlist/config.json";
pub const SERF_PROFILE_ONLY: &str = "Serf has no such key and rejects the file; its only timing setting is profile";
pub const NOT_IN_VERSION: &str = "the version that the input pins has no such setting";
pub const HARD_CODED: &str = "this product has no such setting";

// Why a setting does not matter for the answer.
pub const NAME: &str = "a name or an address";
pub const JOINING: &str = "only affects joining or rejoining";
pub const LEAVING: &str = "only affects leaving";
pub const SECRET: &str = "a credential or TLS option";
pub const CLIENTS: &str = "only affects clients";
pub const OVERLOAD: &str = "only matters under overload";
pub const HEAVY_LOSS: &str = "it matters only under heavier packet loss than this answer assumes";
pub const UNRELATED: &str = "does not affect failure detection";
pub const SWITCH: &str = "turns gossip on or off";
pub const EMPTY: &str = "empty, so the default applies";

// Other warnings.
pub const PROBE_TIMEOUT: &str = "The probe timeout (#) is not below its interval (#). memberlist abandons a \
    probe after one interval, so indirect probes have no time to answer.";
pub const CONSUL_DEV: &str = "Development mode (-dev) probes every 100 ms, much faster than a production agent.";
pub const CONSUL_WAN: &str = "This answer is for the WAN pool, the only one that the input tunes. For the LAN \
    pool, choose the product consul.";
pub const ALERTMANAGER_FILE: &str =
    "alertmanager.yml has no gossip settings. They are --cluster flags, and the input contains none.";
pub const ALERTMANAGER_MOUNT: &str = "The input refers to a configuration file that it does not contain. If that is \
    alertmanager.yml, the answer is unaffected: gossip settings are --cluster flags.";
pub const METALLB_DURATIONS: &str = "The speaker rejects a config.json without all seven durations, and does not \
    start. The figures assume defaults for everything that is missing. Add: #.";
pub const METALLB_ZEROS: &str = "MetalLB uses 0 or false, not the default, for fields that config.json omits: #.";
pub const RING_FLAPS: &str =
    "heartbeat_period is 0 or at least heartbeat_timeout, so running instances are marked unhealthy too.";
pub const NO_QUORUM: &str = "One crash makes writes fail: with a replication factor of #, a write needs # of its \
    ingesters, and the crash can leave it #.";
pub const MIMIR_CHART: &str = "The mimir-distributed chart sets heartbeat_period to 2m and heartbeat_timeout to \
    10m unless you override them. Charts before 5.3 keep 15s and 1m.";
pub const TEMPO_VERSION: &str = "The input does not show the Tempo version. heartbeat_timeout defaults to 1m for \
    the live-stores of Tempo 3, assumed here, and to 5m for the ingesters of Tempo 2.";
pub const IMAGE_VARIABLE: &str = "# was applied, but neither the product nor its common images and Ansible roles \
    are known to read it. Check that yours passes it on.";
pub const OTHER_IMAGE: &str =
    "The image may set its own cluster-node-timeout, as # does (5000). Check it with CONFIG GET.";
pub const TOO_FEW_NODES: &str = "Redis needs three primaries, so with # as the number of replicas per primary, at \
    least # nodes are required, not #.";
pub const LISTS_TOO_FEW: &str = "The input lists too few nodes to create its cluster. #";
pub const THREE_NODES: &str =
    "The input runs only three nodes, which must all be primaries. Without more nodes, there is no failover.";
pub const SOME_REPLICAS: &str = "There are fewer followers than leaders, so some primaries have no replica. The \
    answer is for a cluster in which none has.";
pub const METALLB_BOTH_MODES: &str =
    "The figures apply only to addresses in layer 2 mode. Gossip does not decide failover in BGP mode.";
pub const UNKNOWN_VERSION: &str = "# is not a known version of #, so it may be a vendor’s own number. It was ignored.";
pub const OLD_VERSION: &str = "The image is older than any modeled version, so the real timing may differ.";

// Notes on the scope and validation of an answer.
pub const VALIDATED: &str = "Validated against a real cluster of #.";
pub const LIBRARY_VALIDATED: &str =
    "Not validated against a real cluster of #; only its gossip library, memberlist, was measured.";
pub const NOT_VALIDATED: &str = "Not validated against a real cluster of #; the model follows its source code.";
pub const WITHOUT_RAFT: &str = "The traffic figure is gossip only: it leaves out Raft and RPC.";
pub const WITHOUT_SILENCES: &str = "The traffic figure leaves out silences and the notification log.";
pub const WITHOUT_RING: &str =
    "The traffic figure leaves out the ring’s heartbeats and state, which can be a thousand times larger.";
pub const ONE_REPLICA: &str =
    "The simulated cluster has at least three primaries, each with one replica if there are enough nodes.";
pub const METALLB_OUTAGE: &str =
    "Detection is only the start of a failover: an address can stay unreachable for minutes longer.";
pub const METALLB_FILE: &str = "Timing settings need MetalLB 0.16 or later, and a file that you mount at \
    /etc/metallb/memberlist/config.json and that lists every field.";
pub const MAYBE_VALKEY: &str =
    "Valkey reads the same settings but has different timing. If you run it, choose the product valkey.";
pub const FAILOVER_DISABLED: &str =
    "No replica takes over when a primary crashes: cluster-replica-no-failover disables automatic failover.";
pub const NO_REPLICAS: &str =
    "No replica takes over when a primary crashes: this cluster has only primaries, so there is no failover.";
pub const NO_FAILOVER_SEEN: &str =
    "No replica takes over when a primary crashes: none of the simulated crashes led to a failover.";
pub const NOMAD_SERVERS: &str = "Only Nomad’s servers gossip, so count only them as members.";
