//! Finds the number of replicas per primary. It is chosen when the cluster is created, and is not in redis.conf.
//!
//! Checked against `clusterManagerCommandCreate` in redis-cli, and `GetReplicaCounts` in OT-CONTAINER-KIT/redis-operator.

use crate::advise::extract::Tool;
use crate::advise::messages::{self, fill};
use crate::advise::schema::matcher::{Dependency, Matcher};

/// The flag that stands for the replica count in answers and links.
pub const REPLICAS_FLAG: &str = "--cluster-replicas";
/// The minimum number of primaries with which redis-cli creates a cluster.
const MIN_PRIMARIES: u32 = 3;

/// The keys that hold the replica count in Helm charts, images, Ansible roles and operators.
const PATHS: &str = "cluster.replicas spec.clusterReplicas ValkeyCluster:spec.replicas
    RedisCluster:spec.replicationFactor SLAVES_PER_MASTER REDIS_CLUSTER_REPLICAS VALKEY_CLUSTER_REPLICAS";
/// Commands that attach one replica to a running cluster.
const ATTACHING: [&str; 4] = ["--cluster-slave", "--cluster-replica", "--slave", "replicate"];

/// Returns why a cluster of `nodes` cannot be created with this many replicas per primary.
pub fn size_problem(replicas: u32, nodes: u32) -> Option<String> {
    let needed = MIN_PRIMARIES * (replicas + 1);
    let numbers = [replicas, needed, nodes].map(|number| number.to_string());
    (nodes < needed).then(|| fill(messages::TOO_FEW_NODES, &numbers.each_ref().map(String::as_str)))
}

pub fn apply(matcher: &mut Matcher) {
    let words: Vec<String> = matcher.words().map(str::to_ascii_lowercase).collect();
    let has = |wanted: &[&str]| words.iter().any(|word| wanted.contains(&word.rsplit('/').next().unwrap_or(word)));
    let uses_trib = has(&["redis-trib.rb", "redis-trib"]) && has(&["create"]);
    let paths = format!("{PATHS} {} {REPLICAS_FLAG}", if uses_trib { "--replicas" } else { "" });
    let knob = matcher.reading.product.knob("replicas");
    let parse = |value: &str| {
        let count = knob.parse(value).ok().and_then(|_| value.parse::<u32>().ok());
        count.ok_or_else(|| fill(messages::OUT_OF_RANGE, &[&knob.kind.to_string()]))
    };
    let written = matcher.take(&paths, "replicas", &parse).map(|count| (count, None));
    matcher.share(&paths);
    let creates = uses_trib || creation(&words).is_some() || has(&["addslots", "addslotsrange"]);
    let is_omitted = creates && !matcher.has(&paths) && !has(&[REPLICAS_FLAG]);
    let count = written.or_else(|| followers(matcher)).or(is_omitted.then_some((0, Some(messages::CREATED_WITHOUT))));
    let Some((count, why)) = count.filter(|(count, _)| *count > 0 || !has(&ATTACHING)) else {
        matcher.settings.remove(REPLICAS_FLAG);
        matcher.depend(Dependency::new(REPLICAS_FLAG, "1", false).because(messages::PER_PRIMARY).decisive());
        matcher.notes.push(messages::ONE_REPLICA);
        if !has(&ATTACHING) {
            check_nodes(matcher, 1, &words);
            check_workloads(matcher);
        }
        return;
    };
    let dependency = Dependency::new(REPLICAS_FLAG, &count.to_string(), true);
    matcher.depend(dependency.because(why.unwrap_or(messages::PER_PRIMARY)).decisive());
    matcher.keep(&format!("{REPLICAS_FLAG}={count}"));
    if count != 1 {
        matcher.set("replicas", &count.to_string());
        matcher.set("masters", "0");
    }
    check_nodes(matcher, count, &words);
}

/// Derives the replicas per primary from the Opstree operator's leader and follower counts. The operator assigns
/// followers to leaders round-robin.
fn followers(matcher: &mut Matcher) -> Option<(u32, Option<&'static str>)> {
    const FOLLOWERS: &str = "spec.redisFollower.replicas redisCluster.follower.replicas";
    let number = |paths| matcher.find(paths).last().and_then(|entry| entry.value.parse::<u32>().ok());
    let size = number("spec.clusterSize");
    let leaders = number("spec.redisLeader.replicas redisCluster.leader.replicas").or(size);
    let followers = if matcher.has(FOLLOWERS) { number(FOLLOWERS) } else { size };
    let Some(followers) = followers else {
        matcher.reject(FOLLOWERS, messages::UNRESOLVED);
        return None;
    };
    let count = followers / leaders.unwrap_or(MIN_PRIMARIES).max(1);
    if count == 0 && followers > 0 {
        matcher.warn(messages::SOME_REPLICAS, &[]);
    }
    matcher.reading.product.knob("replicas").parse(&count.to_string()).ok()?;
    Some((count, Some(messages::FOLLOWERS)))
}

/// Returns the words after `--cluster create`.
fn creation(words: &[String]) -> Option<&[String]> {
    words.windows(2).position(|pair| pair == ["--cluster", "create"]).map(|index| &words[index + 2..])
}

/// Warns if a StatefulSet or a Compose file runs just enough nodes for the primaries.
fn check_workloads(matcher: &mut Matcher) {
    let pods = matcher.find("StatefulSet:spec.replicas");
    let pods: Option<u32> = pods.iter().map(|count| count.value.parse::<u8>().ok().map(u32::from)).sum();
    let services = matcher.launches().filter(|launch| launch.is_image).count() as u32;
    if pods == Some(MIN_PRIMARIES) || services == MIN_PRIMARIES && matcher.has("services") {
        matcher.warn(messages::THREE_NODES, &[]);
    }
}

/// Warns if the input itself lists too few nodes for its replicas.
fn check_nodes(matcher: &mut Matcher, replicas: u32, words: &[String]) {
    let is_address = |word: &&String| word.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
    let is_option = |word: &&String| word.starts_with('-') || word.parse::<u8>().is_ok();
    let arguments = creation(words).unwrap_or_default().iter().filter(|word| !is_option(word));
    // With fewer than three addresses, assume that a variable or a loop supplies the rest.
    let addresses = Some(arguments.take_while(is_address).count() as u32).filter(|count| *count >= MIN_PRIMARIES);
    let values = matcher.find("cluster.nodes").last().and_then(|entry| entry.value.parse().ok());
    let nodes = values.filter(|_| matcher.is_for(Tool::Helm)).or(addresses.filter(|_| matcher.has(REPLICAS_FLAG)));
    if let Some(problem) = nodes.and_then(|nodes| size_problem(replicas, nodes)) {
        matcher.warn(messages::LISTS_TOO_FEW, &[&problem]);
    }
}
