//! Bursts of related actions less than a second apart, as in a hurried live demonstration.

use super::actions::pick;
use super::cluster::Cluster;
use gossip_workshop::dice::Dice;

/// `A`, `B` and `C` are different nodes, and `L` is the last. `wait` lets the cluster settle.
const BURSTS: [&str; 8] = [
    "kill A; restart A; wait; kill B; kill C; restart B",
    "freeze A; inject B; wait; thaw A; freeze C; thaw C",
    "kill A; kill B; kill C; wait; restart A; restart B; restart C",
    "partition 1-3 | 4-L; wait; leave A; wait; kill B; heal",
    "inject A; kill A; kill B; wait; restart A; inject C",
    "isolate A; inject B; heal; isolate 1; heal",
    "kill 1; kill 2; wait; wait; wait; restart 2",
    "kill A; kill B; restart A; restart B; kill A",
];
const STORE_BURSTS: [&str; 3] = [
    "partition 1-3 | 4-L; wait; put 1; put L; wait; heal",
    "isolate A; wait; put B; put A; heal",
    "partition 1-3 | 4-L; put A; put B; get C; heal",
];

/// Returns the burst for `seed`, with random nodes filled in. For a data store, one of `STORE_BURSTS` comes first.
pub fn choose(cluster: &Cluster, seed: u32, dice: &mut Dice) -> Vec<String> {
    let mut script = format!("{}; wait", BURSTS[(seed as usize + cluster.protocol.len()) % BURSTS.len()]);
    if cluster.has_command("put") {
        script = format!("{}; wait; wait; {script}", STORE_BURSTS[seed as usize % STORE_BURSTS.len()]);
    }
    let mut nodes = Vec::from_iter(1..=cluster.size());
    for name in ['A', 'B', 'C'] {
        let node = pick(dice, &nodes).unwrap();
        nodes.retain(|other| *other != node);
        script = script.replace(name, &node.to_string());
    }
    let script = script.replace('L', &cluster.size().to_string());
    script
        .split("; ")
        .filter(|step| !step.starts_with("leave") || cluster.has_command("leave"))
        .map(String::from)
        .collect()
}
