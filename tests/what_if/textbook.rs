//! What the papers and the products' manuals expect of every main setting. None of it is read from the protocols'
//! declarations. Each row starts from the page's default run, and accepts the offer.

use super::{answer, comparison, row};
use gossip_workshop::registry::Registry;

const DEMERS: &str = "Demers et al. 1987, Epidemic Algorithms for Replicated Database Maintenance, section 1";
const PITTEL: &str = "Pittel 1987, On Spreading a Rumor: rounds grow with log n";
const KARP: &str = "Karp et al. 2000, Randomized Rumor Spreading";
const DIAMETER: &str = "An update needs at least as many hops as the farthest node is away";
const POLLING: &str = "A client that polls every T seconds waits T/2 on average, and sends 1/T requests a second";
const KEMPE: &str = "Kempe et al. 2003, Gossip-Based Computation of Aggregate Information: mass conservation";
const RENESSE: &str = "van Renesse et al. 1998, A Gossip-Style Failure Detection Service";
const CHEN: &str = "Chen et al. 2002, On the Quality of Service of Failure Detectors: speed against accuracy";
const PHI: &str = "Hayashibara et al. 2004, The φ Accrual Failure Detector";
const SWIM: &str = "Das et al. 2002, SWIM: constant load for each member; suspicion reduces false positives";
const MEMBERLIST: &str = "hashicorp/memberlist, config.go: IndirectChecks, SuspicionMult, DefaultWANConfig";
const RAFT: &str = "Ongaro and Ousterhout 2014, Raft: five servers tolerate two failures, and three tolerate one";
const REDIS: &str = "Redis cluster specification: Availability, Failure detection, Heartbeat packets";
const DYNAMO: &str = "DeCandia et al. 2007, Dynamo, sections 4.3 to 4.7, 5 and 6";
const CASSANDRA: &str = "Apache Cassandra documentation: Dynamo (replication, tunable consistency), Hints, Read repair";
const RIAK: &str = "Riak KV documentation: Replication Properties, Handoff";

/// The protocol, the change, what it does to the measures, and the source.
///
/// `+` is more, and `-` is less. `~` marks a cost that the model leaves out: it must either show, or the answer must say so.
const TABLE: &[(&str, &str, &str, &str)] = &[
    ("rumor", "nodes=20", "+spread-time +messages", PITTEL),
    ("rumor", "fanout=3", "-spread-time +messages", DEMERS),
    ("rumor", "loss=50%", "+spread-time", KARP),
    ("rumor", "mode=push-pull", "-spread-time +messages", KARP),
    ("rumor", "topology=line", "+spread-time", DIAMETER),
    ("anti-entropy", "nodes=20", "+spread-time +messages", DEMERS),
    ("anti-entropy", "loss=50%", "+spread-time", DEMERS),
    ("anti-entropy", "mode=push", "+spread-time -bytes", DEMERS),
    ("anti-entropy", "compare=merkle", "-bytes ~spread-time", DYNAMO),
    ("anti-entropy", "topology=line", "+spread-time", DIAMETER),
    ("mail", "nodes=20", "+messages", DEMERS),
    ("mail", "loss=30%", "+missed", DEMERS),
    ("mail", "anti-entropy=true", "-missed +messages", DEMERS),
    ("central", "nodes=20", "+messages", POLLING),
    ("central", "loss=50%", "+spread-time", POLLING),
    ("central", "interval=5s", "+spread-time -bytes", POLLING),
    ("push-sum", "nodes=20", "+estimate-time +messages", KEMPE),
    ("push-sum", "loss=30%", "+estimate-error", KEMPE),
    ("push-sum", "topology=line", "+estimate-time", DIAMETER),
    ("heartbeat", "nodes=20", "+detection-time +messages", RENESSE),
    ("heartbeat", "loss=70%", "+believed-dead", RENESSE),
    ("heartbeat", "timeout=2s", "-detection-time +believed-dead", RENESSE),
    ("heartbeat", "interval=5s", "-bytes +believed-dead", RENESSE),
    ("heartbeats", "nodes=10", "+messages", CHEN),
    ("heartbeats", "loss=90%", "+believed-dead", CHEN),
    ("heartbeats", "timeout=15s", "-detection-time +believed-dead", CHEN),
    ("heartbeats", "detector=normal", "-detection-time +false-alarms", PHI),
    ("swim", "nodes=20", "+detection-time +messages", SWIM),
    ("swim", "loss=70%", "+believed-dead", SWIM),
    ("swim", "suspicion=false", "-detection-time +false-alarms", SWIM),
    ("swim", "indirect=false", "+false-alarms -messages", MEMBERLIST),
    ("swim", "profile=wan", "+detection-time -believed-dead -messages", MEMBERLIST),
    ("swim", "profile=local", "-detection-time +believed-dead", MEMBERLIST),
    ("serf", "nodes=20", "+detection-time +messages", SWIM),
    ("serf", "loss=70%", "+believed-dead", SWIM),
    ("serf", "detector=plain", "-detection-time +false-alarms", SWIM),
    ("serf", "profile=wan", "+detection-time -believed-dead -messages", MEMBERLIST),
    ("consul", "nodes=20", "+detection-time +messages", SWIM),
    ("consul", "loss=70%", "+believed-dead", SWIM),
    ("consul", "servers=5", "-outage-time +messages", RAFT),
    ("consul", "profile=wan", "+detection-time -believed-dead", MEMBERLIST),
    ("redis", "nodes=10", "+messages", REDIS),
    ("redis", "loss=50%", "+detection-time", REDIS),
    ("redis", "replicas=0", "+outage-time -standby-nodes", REDIS),
    ("redis", "replicas=2", "-outage-time +standby-nodes", REDIS),
    ("redis", "node-timeout=5s", "-detection-time +believed-dead +messages", REDIS),
    ("dynamo", "nodes=20", "+messages", DYNAMO),
    ("dynamo", "loss=30%", "+request-latency", DYNAMO),
    ("dynamo", "n=1", "+stale-reads -messages", DYNAMO),
    ("dynamo", "n=5", "-stale-reads +messages", DYNAMO),
    ("dynamo", "r=1", "+stale-reads -failed-requests -request-latency", DYNAMO),
    ("dynamo", "r=3", "-stale-reads +failed-requests +request-latency", DYNAMO),
    ("dynamo", "w=1", "+stale-reads -failed-requests -request-latency", DYNAMO),
    ("dynamo", "w=3", "-stale-reads +failed-requests +request-latency", DYNAMO),
    ("dynamo", "hinted-handoff=false", "+out-of-date-time ~messages", DYNAMO),
    ("dynamo", "read-repair=false", "+out-of-date-time ~messages", DYNAMO),
    ("cassandra", "nodes=20", "+messages", CASSANDRA),
    ("cassandra", "loss=70%", "+believed-dead", PHI),
    ("cassandra", "phi-convict-threshold=5", "-detection-time +believed-dead", PHI),
    ("cassandra", "replication-factor=1", "+failed-requests -messages", CASSANDRA),
    ("cassandra", "replication-factor=5", "-failed-requests +messages", CASSANDRA),
    ("cassandra", "consistency=one", "+stale-reads -failed-requests -request-latency", CASSANDRA),
    ("cassandra", "consistency=all", "+failed-requests +request-latency", CASSANDRA),
    ("cassandra", "hinted-handoff-enabled=false", "+out-of-date-time ~messages", CASSANDRA),
    ("cassandra", "read-repair=none", "+out-of-date-time ~messages", CASSANDRA),
    ("riak", "nodes=20", "+messages", RIAK),
    ("riak", "loss=30%", "+request-latency", RIAK),
    ("riak", "n-val=1", "+stale-reads -messages", RIAK),
    ("riak", "n-val=2", "+stale-reads -messages", RIAK),
    ("riak", "n-val=4", "-stale-reads +messages", RIAK),
    ("riak", "r=1", "+stale-reads -request-latency", RIAK),
    ("riak", "w=3", "-stale-reads +request-latency", RIAK),
    ("riak", "handoff-outbound=false", "+out-of-date-time ~messages", RIAK),
];

fn failures(&(protocol, change, expected, source): &(&str, &str, &str, &str)) -> Vec<String> {
    let nodes = Registry::builtin().find(protocol).unwrap().default_nodes;
    let answer = answer(&format!("--protocol {protocol} --nodes {nodes} --change {change}"));
    let check = |effect: &str| {
        let (sign, measure) = effect.split_at(1);
        let (comparison, row) = (comparison(&answer, measure), row(&answer, measure));
        let holds = match (sign, comparison["verdict"].as_str().unwrap()) {
            ("~", "same") => row["reason"].as_str().is_some_and(|reason| reason.ends_with("not-modeled")),
            ("~", verdict) => row["expected"] == verdict,
            (sign, verdict) => [("+", "more"), ("-", "less")].contains(&(sign, verdict)),
        };
        (!holds).then(|| format!("{protocol} {change}: expected {effect} ({source}), got {comparison}"))
    };
    expected.split(' ').filter_map(check).collect()
}

#[test]
fn every_setting_does_what_its_source_expects() {
    let failures: Vec<_> = TABLE.iter().flat_map(failures).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn the_table_has_every_main_setting() {
    for entry in Registry::builtin().entries().iter().filter(|entry| entry.info.name != "program") {
        for setting in entry.main_settings {
            let mut changes = TABLE.iter().filter(|row| row.0 == entry.info.name).map(|row| row.1);
            assert!(changes.any(|change| change.starts_with(&format!("{setting}="))), "{} {setting}", entry.info.name);
        }
    }
}
