//! The expected effect of every main setting, from a source or from our own reasoning. None of it is read from the
//! protocols' declarations. Each row starts from the page's default run, and accepts the offer.

use super::{answer, comparison, row};
use crate::sampling::every_nth;
use gossip_workshop::registry::Registry;

const DYNAMO: &str = "DeCandia et al. 2007, Dynamo, sections 4.5 and 6: R and W set latency, availability, consistency";
const LEVELS: &str = "Apache Cassandra documentation, Dynamo: Picking Consistency Levels";
const INDIRECT: &str = "hashicorp/memberlist, config.go: IndirectChecks helps probes at the expense of bandwidth";
const SUSPICION: &str = "hashicorp/memberlist, config.go: SuspicionMult delays a verdict, and gives time to refute";
const PROFILES: &str = "hashicorp/memberlist, config.go: the timers of DefaultWANConfig and DefaultLocalConfig";
const DEMERS: &str = "Demers et al. 1987, section 1: direct mail is timely and efficient, but not entirely reliable";
const SWIM: &str = "Das et al. 2002, SWIM, section 1: all-to-all heartbeats impose a quadratic load, SWIM a linear one";
const GOSSIP: &str = "Van Renesse et al. 1998: a gossip-style detector sends one message per node, and detects later";
const FAILOVER: &str = "Redis Cluster specification: an election needs FAIL, and the votes of a majority of masters";
const HINTS: &str = "DeCandia et al. 2007, Dynamo, section 4.6: hinted handoff keeps writes from failing";

const BACKUP: &str = "Demers et al. 1987, section 1.5: anti-entropy backs up a rumor, which can fail to reach a site";
const RESIDUE: &str =
    "Demers et al. 1987, section 1.4, tables 1 and 2: a higher k lowers the residue, and adds traffic";
const DEATH: &str = "Demers et al. 1987, section 2: items older than a discarded death certificate can be resurrected";
const RATE: &str = "Van Renesse et al. 1998: less frequent gossip saves bandwidth, and needs a longer timeout";
const ENTRIES: &str = "Van Renesse et al. 1998: each message lists every member, so its size grows with the cluster";

const ROUNDS: &str = "Our reasoning: the number of rounds does not depend on their length, nor do a round's messages";
const SERVER: &str = "Our reasoning: a server is one hop from everyone, and takes part in every exchange";
const DELAY: &str = "Our reasoning: each hop takes longer, and a reply after its deadline counts as none";
const SIZE: &str = "Our reasoning: more nodes send more, and the last of them learns later";
const CONTACTS: &str = "Our reasoning: more contacts or replies in a round inform more nodes, and add traffic";
const LOSS: &str = "Our reasoning: what is lost arrives only with a later attempt, if there is one";
const DIAMETER: &str = "Our reasoning: an update needs at least as many hops as the farthest node is away";
const MERKLE: &str = "Our reasoning: a tree of hashes skips equal keys, and takes a round trip for each level";
const MERGE: &str = "Our reasoning: a set keeps both of two concurrent writes, so there is more to send";
const QUEUES: &str = "Our reasoning: acks wait behind state transfers, and each suspicion adds gossip";
const POLLING: &str = "Our reasoning: polling every T seconds waits T/2 on average, and sends 1/T requests a second";
const MASS: &str = "Our reasoning: a lost message takes its share of the sum with it";
const SILENCE: &str = "Our reasoning: the fewer heartbeats or acks arrive, the likelier a timeout is";
const TIMEOUT: &str = "Our reasoning: a detector that gives up sooner does so on live nodes too";
const PINGS: &str = "Our reasoning: a shorter timeout suspects live nodes too, and needs more frequent pings";
const MAJORITY: &str = "Our reasoning: a majority of five survives two crashes, one of three or four only one";
const COPIES: &str = "Our reasoning: each further copy survives more crashes, and must be stored and sent";
const QUORUM: &str = "Our reasoning: a larger quorum asks more copies, and waits for the slowest";
const REPAIR: &str = "Our reasoning: a repair takes messages, and without it a node that missed data stays behind";

/// Each row has a protocol, a change, the expected effects on the measures, and their source.
///
/// A change may be followed by further arguments. `+` means an increase, `-` a decrease, and `=` no difference. A
/// trailing `?` marks a cost that is mostly not modeled: if it does not appear, the answer must say so.
const TABLE: &[(&str, &str, &str, &str)] = &[
    ("rumor", "nodes=20", "+spread-time +messages", SIZE),
    ("rumor", "fanout=3", "-spread-time +messages +busiest-node", CONTACTS),
    ("rumor", "loss=50%", "+spread-time", LOSS),
    ("rumor", "mode=push-pull", "-spread-time +messages", CONTACTS),
    ("rumor", "topology=line", "+spread-time", DIAMETER),
    ("rumor", "latency=1s", "+spread-time", DELAY),
    ("rumor", "protocol=central", "-spread-time +busiest-node", SERVER),
    ("rumor", "protocol=mail", "+missed -messages", DEMERS),
    ("rumor", "anti-entropy=true --preset classroom", "-missed +messages", BACKUP),
    ("rumor", "k=2 --preset classroom", "+missed -total-messages", RESIDUE),
    ("rumor", "k=30 --preset classroom", "+total-messages", RESIDUE),
    ("rumor", "k=4 --set stop=counter --set k=1", "-missed +total-messages", RESIDUE),
    ("rumor", "interval=2s", "+spread-time -messages", ROUNDS),
    ("rumor", "interval=2s --preset classroom", "+last-delivery -messages =total-messages", ROUNDS),
    ("rumor", "grace=25s --preset classroom --set merge=tombstones", "+resurrected-values -bytes?", DEATH),
    ("anti-entropy", "interval=500ms", "-spread-time +messages", ROUNDS),
    ("anti-entropy", "grace=2m --set merge=tombstones", "-resurrected-values +bytes?", DEATH),
    ("anti-entropy", "latency=1s", "+spread-time", DELAY),
    ("anti-entropy", "nodes=20", "+spread-time +messages", SIZE),
    ("anti-entropy", "loss=50%", "+spread-time", LOSS),
    ("anti-entropy", "mode=push", "+spread-time -bytes", CONTACTS),
    ("anti-entropy", "compare=merkle", "-bytes +spread-time?", MERKLE),
    ("anti-entropy", "merge=union", "-lost-writes +bytes", MERGE),
    ("anti-entropy", "topology=line", "+spread-time", DIAMETER),
    ("mail", "nodes=20", "+messages", SIZE),
    ("mail", "loss=30%", "+missed", LOSS),
    ("mail", "anti-entropy=true", "-missed +messages", REPAIR),
    ("mail", "grace=25s --set merge=tombstones", "+resurrected-values -bytes?", DEATH),
    ("mail", "latency=1s", "+last-delivery =missed", DELAY),
    ("mail", "protocol=anti-entropy", "-missed +messages", DEMERS),
    ("central", "protocol=rumor", "+spread-time -busiest-node", SERVER),
    ("central", "latency=1s", "+spread-time", DELAY),
    ("central", "nodes=20", "+messages +busiest-node", SERVER),
    ("central", "loss=50%", "+spread-time", LOSS),
    ("central", "interval=5s", "+spread-time -bytes", POLLING),
    ("push-sum", "nodes=20", "+estimate-time +messages", SIZE),
    ("push-sum", "loss=30%", "+estimate-error", MASS),
    ("push-sum", "topology=line", "+estimate-time", DIAMETER),
    ("push-sum", "interval=2s", "+estimate-time -messages", ROUNDS),
    ("push-sum", "latency=1s", "+estimate-time =messages", DELAY),
    ("heartbeat", "latency=1s", "+detection-time", DELAY),
    ("heartbeat", "loss=50% --at '3s inject 1'", "+spread-time +false-alarms", SILENCE),
    ("heartbeat", "protocol=swim --suggested", "-messages", SWIM),
    ("heartbeat", "protocol=heartbeats --suggested", "+detection-time -messages", GOSSIP),
    ("heartbeat", "nodes=20", "+detection-time +messages", SIZE),
    ("heartbeat", "loss=70%", "+believed-dead", SILENCE),
    ("heartbeat", "timeout=2s", "-detection-time +believed-dead", TIMEOUT),
    ("heartbeat", "interval=5s", "-bytes +believed-dead", SILENCE),
    ("heartbeats", "nodes=10", "+messages", SIZE),
    ("heartbeats", "nodes=40", "=messages-per-node +bytes-per-node", ENTRIES),
    ("heartbeats", "interval=10s", "-bytes +believed-dead", RATE),
    ("heartbeats", "loss=90%", "+believed-dead", SILENCE),
    ("heartbeats", "timeout=15s", "-detection-time +believed-dead", TIMEOUT),
    ("heartbeats", "detector=normal", "-detection-time +false-alarms", TIMEOUT),
    ("swim", "nodes=20", "+detection-time +messages", SIZE),
    ("swim", "loss=70%", "+believed-dead", SILENCE),
    ("swim", "suspicion=false", "-detection-time +false-alarms", SUSPICION),
    ("swim", "detector=plain", "-detection-time +false-alarms", SUSPICION),
    ("swim", "indirect=false", "+false-alarms -messages", INDIRECT),
    ("swim", "capacity=8000", "+false-deaths +bytes", QUEUES),
    ("swim", "profile=wan", "+detection-time -believed-dead -messages", PROFILES),
    ("swim", "profile=local", "-detection-time +believed-dead", PROFILES),
    ("swim", "latency=1s", "+detection-time", DELAY),
    ("swim", "loss=50% --at '3s inject 1'", "+spread-time +false-alarms", SILENCE),
    ("swim", "loss=50% --at '3s rolling 4-6 1 2s 1s'", "+false-deaths", SILENCE),
    ("swim", "protocol=heartbeat --suggested", "+messages", SWIM),
    ("serf", "loss=50% --at '3s inject 1'", "+spread-time +false-alarms", SILENCE),
    ("serf", "nodes=20", "+detection-time +messages", SIZE),
    ("serf", "loss=70%", "+believed-dead", SILENCE),
    ("serf", "detector=plain", "-detection-time +false-alarms", SUSPICION),
    ("serf", "capacity=8000", "+false-deaths +bytes", QUEUES),
    ("serf", "profile=wan", "+detection-time -believed-dead -messages", PROFILES),
    ("consul", "nodes=20", "+detection-time +messages", SIZE),
    ("consul", "loss=70%", "+believed-dead", SILENCE),
    ("consul", "servers=5", "-outage-time +messages", MAJORITY),
    ("consul", "capacity=8000", "+false-deaths +bytes", QUEUES),
    ("consul", "profile=wan", "+detection-time -believed-dead", PROFILES),
    ("consul", "servers=4", "=outage-time +messages", MAJORITY),
    ("consul", "latency=1s", "+detection-time +outage-time", DELAY),
    ("consul", "loss=50% --at '3s inject 1'", "+spread-time +false-alarms", SILENCE),
    ("redis", "nodes=5", "+outage-time", FAILOVER),
    ("redis", "latency=1s", "+outage-time", DELAY),
    ("redis", "node-timeout=25s", "+outage-time +detection-time -believed-dead", FAILOVER),
    ("redis", "nodes=10", "+messages", SIZE),
    ("redis", "loss=50%", "+detection-time +outage-time", LOSS),
    ("redis", "replicas=0", "+outage-time -standby-nodes", COPIES),
    ("redis", "replicas=2", "-outage-time +standby-nodes", COPIES),
    ("redis", "node-timeout=5s", "-outage-time -detection-time +believed-dead +messages", PINGS),
    ("dynamo", "nodes=20", "+messages", SIZE),
    ("dynamo", "loss=30%", "+request-latency", LOSS),
    ("dynamo", "n=1", "+stale-reads -messages", COPIES),
    ("dynamo", "n=5", "-stale-reads +messages", COPIES),
    ("dynamo", "r=1", "+stale-reads -failed-requests -request-latency", DYNAMO),
    ("dynamo", "r=3", "-stale-reads +failed-requests +request-latency", DYNAMO),
    ("dynamo", "w=1", "+stale-reads -failed-requests -request-latency", DYNAMO),
    ("dynamo", "w=3", "-stale-reads +failed-requests +request-latency", DYNAMO),
    ("dynamo", "hinted-handoff=false", "+out-of-date-time -messages?", REPAIR),
    ("dynamo", "hinted-handoff=false", "+failed-requests", HINTS),
    ("dynamo", "latency=1s", "+request-latency +failed-requests", DELAY),
    ("dynamo", "read-repair=false", "+out-of-date-time -messages?", REPAIR),
    ("cassandra", "nodes=20", "+messages", SIZE),
    ("cassandra", "loss=70%", "+believed-dead", SILENCE),
    ("cassandra", "phi-convict-threshold=5", "-detection-time +believed-dead", TIMEOUT),
    ("cassandra", "replication-factor=1", "+failed-requests -messages", COPIES),
    ("cassandra", "replication-factor=5", "-failed-requests +messages", COPIES),
    ("cassandra", "consistency=one", "+stale-reads -failed-requests -request-latency", LEVELS),
    ("cassandra", "consistency=all", "+failed-requests +request-latency", LEVELS),
    ("cassandra", "hinted-handoff-enabled=false", "+out-of-date-time -messages?", REPAIR),
    ("cassandra", "read-repair=none", "+out-of-date-time -messages?", REPAIR),
    ("riak", "latency=1s", "+request-latency", DELAY),
    ("riak", "nodes=20", "+messages", SIZE),
    ("riak", "loss=30%", "+request-latency", LOSS),
    ("riak", "n-val=1", "+stale-reads -messages", COPIES),
    ("riak", "n-val=2", "+stale-reads -messages", COPIES),
    ("riak", "n-val=4", "-stale-reads +messages", COPIES),
    ("riak", "r=1", "+stale-reads -request-latency", QUORUM),
    ("riak", "w=1", "+stale-reads", QUORUM),
    // Without fallbacks, the default quorums overlap already.
    ("riak", "w=3", "+request-latency", QUORUM),
    ("riak", "handoff-outbound=false", "+out-of-date-time -messages?", REPAIR),
];

fn failures(&(protocol, change, expected, source): &(&str, &str, &str, &str)) -> Vec<String> {
    let nodes = Registry::builtin().find(protocol).unwrap().default_nodes;
    let answer = answer(&format!("--protocol {protocol} --nodes {nodes} --change {change}"));
    let check = |effect: &str| {
        let (sign, measure) = effect.trim_end_matches('?').split_at(1);
        let (comparison, row) = (comparison(&answer, measure), row(&answer, measure));
        let holds = match (sign, comparison["verdict"].as_str().unwrap()) {
            (_, "same") if effect.ends_with('?') => {
                row["reason"].as_str().is_some_and(|reason| reason.ends_with("not-modeled"))
            }
            (sign, verdict) => [("+", "more"), ("-", "less"), ("=", "same")].contains(&(sign, verdict)),
        };
        (!holds).then(|| format!("{protocol} {change}: expected {effect} ({source}), got {comparison}"))
    };
    expected.split(' ').filter_map(check).collect()
}

#[test]
#[ignore = "slow"]
fn every_setting_does_what_is_expected_of_it() {
    let failures: Vec<_> = every_nth(5, TABLE).flat_map(failures).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// The usual event budget allows only 8 seeds here, which leave the gain undecided.
#[test]
#[ignore = "slow"]
fn a_second_redis_replica_gets_enough_seeds_to_show_its_gain() {
    assert_eq!(failures(&("redis", "replicas=2", "-outage-time", COPIES)), [""; 0]);
}

#[test]
fn the_table_has_every_main_setting() {
    for entry in Registry::builtin().entries().iter().filter(|entry| entry.info.name != "program") {
        for setting in entry.info.main_settings {
            let mut changes = TABLE.iter().filter(|row| row.0 == entry.info.name).map(|row| row.1);
            assert!(changes.any(|change| change.starts_with(&format!("{setting}="))), "{} {setting}", entry.info.name);
        }
    }
}
