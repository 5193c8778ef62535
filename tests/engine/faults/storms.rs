//! Generates storms: random sequences of faults, for every protocol, with settings under which it should converge.

use gossip_workshop::registry::{self, REGISTRY};
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::scenario;
use proptest::prelude::*;

/// A cluster setup and a sequence of faults, applied one per second.
#[derive(Clone, Debug)]
pub struct Storm {
    pub protocol: &'static str,
    pub nodes: u32,
    pub seed: u32,
    pub topology: &'static str,
    pub knobs: Knobs,
    pub faults: Vec<String>,
}

type Knobs = Vec<(&'static str, &'static str)>;

/// The state that the cluster must reach after a storm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Promise {
    /// All nodes hold the same data.
    SameTables,
    /// Every node considers every other node alive, once an operator has rejoined them.
    AllAlive,
    /// No convergence is required. Only the invariants are checked.
    Nothing,
}

/// The recovery phase: commands that undo every fault and then write an update. A node that was told to leave while
/// paused takes some seconds to leave after it resumes, so `restart all` comes late.
const CALM: [&str; 13] = [
    "heal",
    "thaw all",
    "set loss 0",
    "set duplication 0",
    "set capacity 0",
    "set handling 0ms",
    "slow all 0ms",
    "set inbox 1024",
    "set drop newest",
    "set latency 10ms..100ms",
    "drift all +0%",
    "restart all",
    "inject random",
];

/// The commands that rejoin a node; a protocol has at most one. Members that declared each other dead, or lost their
/// disks, do not reconnect on their own.
const INTRODUCE: [&str; 2] = ["join", "meet"];

impl Storm {
    /// Returns the state that the cluster must reach after this storm.
    pub fn promise(&self) -> Promise {
        match self.protocol {
            // Polling nodes do not send the master the data that it has lost.
            "central" if self.loses_disks() || self.may_be_poisoned() => Promise::Nothing,
            "rumor" | "anti-entropy" | "mail" | "central" => Promise::SameTables,
            "redis" if self.loses_disks() || self.renames() => Promise::Nothing,
            "cassandra" if self.sends_away() || self.loses_disks() && self.turns_clocks() => Promise::Nothing,
            // A Riak node leaves once it has handed off its keys, which may be after the recovery phase. In Dynamo, the
            // removed node may be node 1, through which the others rejoin.
            "dynamo" | "riak" if self.sends_away() => Promise::Nothing,
            _ if self.believes() => Promise::AllAlive,
            // In push-sum, a lost message's share of the sum is gone for good. A user program guarantees nothing.
            _ => Promise::Nothing,
        }
    }

    /// Returns whether the protocol has a failure detector.
    fn believes(&self) -> bool {
        registry::BUILTIN.begin(&self.setup()).expect("a storm that can begin").status().believes
    }

    /// Returns whether the protocol's state survives a crash. Replicas are on disk, but membership is only in memory.
    pub fn is_durable(&self) -> bool {
        ["rumor", "anti-entropy", "mail", "central", "push-sum"].contains(&self.protocol)
    }

    /// Returns whether undetected corruption may produce a version that no node wrote.
    pub fn may_be_poisoned(&self) -> bool {
        self.knobs.contains(&("checksum", "false")) && self.faults.iter().any(|fault| fault.starts_with("corrupt"))
    }

    /// Returns whether a node may lose its disk. Such a node may reuse a version number for a new value, which nodes
    /// with the old value never request.
    pub fn loses_disks(&self) -> bool {
        self.faults.iter().any(|fault| fault.ends_with("empty"))
    }

    /// Returns whether nodes may agree on each writer's highest version but never on the values. This can follow a lost
    /// disk, or a corrupted version in a digest that covers several keys.
    pub fn may_hide_values(&self) -> bool {
        let has_keys = self.knobs.iter().any(|(knob, keys)| *knob == "keys" && *keys != "1");
        self.loses_disks() || self.may_be_poisoned() && has_keys && self.knobs.contains(&("compare", "versions"))
    }

    /// Returns whether a Redis node may be forgotten, or may get a new ID by joining through `meet` without its
    /// `nodes.conf`. In the second case, the others keep waiting for the old ID.
    fn renames(&self) -> bool {
        self.faults.iter().any(|fault| fault.starts_with("meet") || fault.starts_with("forget"))
    }

    /// Returns whether an operator permanently removes database nodes. A wrongly removed node cannot refute its
    /// removal.
    fn sends_away(&self) -> bool {
        ["removenode", "assassinate", "decommission", "leave", "remove-node", "force-remove"]
            .iter()
            .any(|deed| self.faults.iter().any(|fault| fault.starts_with(deed)))
    }

    /// Returns whether a fault sets a clock. Cassandra derives a node's generation from its clock, so a node that loses
    /// its disk after its clock was set back looks outdated.
    fn turns_clocks(&self) -> bool {
        self.faults.iter().any(|fault| fault.starts_with("clock"))
    }

    /// Returns the commands with their times in seconds: one fault per second, then the recovery phase. Recovery starts
    /// after the last rolling restart, which takes 6 s.
    pub fn commands(&self) -> Vec<(u64, String)> {
        let calm = self.faults.len() as u64 + 8;
        let entry = registry::BUILTIN.find(self.protocol).expect("a protocol of the registry");
        let word = entry.info.deeds.iter().find(|deed| INTRODUCE.contains(&deed.name));
        // A Riak node whose join failed forms its own cluster, which members of another cluster may not join.
        let has_joined = |node: &u32| self.faults.iter().any(|fault| fault.starts_with(&format!("join {node} ")));
        let seed_node = (1..=self.nodes).find(|node| self.protocol != "riak" || !has_joined(node)).unwrap_or(1);
        let others: Vec<_> = (1..=self.nodes).filter(|node| *node != seed_node).map(|node| node.to_string()).collect();
        let introduced = word.map(|deed| format!("{} {} via {seed_node}", deed.name, others.join(",")));
        let clock = |command: &&&str| self.has_timers() || !needs_timers(command);
        let calming = CALM.iter().filter(clock).map(ToString::to_string).chain(introduced);
        (1..).zip(self.faults.iter().cloned()).chain((calm..).zip(calming)).collect()
    }

    /// Returns how many of the nodes exist at the start.
    pub fn initial_nodes(&self) -> u32 {
        self.nodes - self.faults.iter().filter(|fault| *fault == "add-node").count() as u32
    }

    /// Returns this storm with its last two nodes added during the run, or `None` if the cluster cannot grow. Drops the
    /// faults that name a node before it is added.
    pub fn growing(mut self) -> Option<Self> {
        let faults = std::mem::replace(
            &mut self.faults,
            ["restart 1", "add-node"].repeat(2).into_iter().map(String::from).collect(),
        );
        registry::BUILTIN.check(&self.setup()).ok()?;
        for (index, fault) in faults.iter().enumerate() {
            let additions_left = 2 - 3 * index / faults.len();
            let position = self.faults.len() - 2 * additions_left;
            self.faults.insert(position, fault.clone());
            if registry::BUILTIN.check(&self.setup()).is_err() {
                self.faults.remove(position);
            }
        }
        Some(self)
    }

    fn has_timers(&self) -> bool {
        !self.knobs.iter().any(|(knob, value)| *knob == "clock" && ["rounds", "sweep"].contains(value))
    }

    pub fn setup(&self) -> Setup {
        Setup {
            protocol: self.protocol.into(),
            nodes: self.initial_nodes().to_string(),
            seed: self.seed.to_string(),
            topology: self.topology.into(),
            knobs: self.knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
            commands: self.commands().into_iter().map(|(second, command)| format!("{second}s {command}")).collect(),
            ..Setup::default()
        }
    }

    pub fn text(&self) -> String {
        scenario::write(&self.setup())
    }
}

/// Returns whether `command` requires a timer-based clock. Round-based clocks reject such commands.
fn needs_timers(command: &str) -> bool {
    ["set latency", "set duplication", "set capacity", "set handling", "set inbox", "set drop", "slow", "delay"]
        .iter()
        .any(|start| command.starts_with(start))
}

/// Generates storms for all protocols, with extra weight on rumor mongering and anti-entropy.
pub fn storms() -> impl Strategy<Value = Storm> {
    let names: Vec<_> = REGISTRY.iter().map(|entry| entry.info.name).collect();
    let often = ["rumor", "rumor", "rumor", "anti-entropy"];
    prop::sample::select([names, often.to_vec()].concat()).prop_flat_map(storms_over)
}

/// Rumor settings that guarantee convergence: either nodes never stop spreading, or anti-entropy is on.
const RUMOR: [&[(&str, &str)]; 4] = [
    &[("stop", "never")],
    &[("stop", "counter"), ("k", "1"), ("anti-entropy", "on"), ("repair-interval", "2s")],
    &[("stop", "sends"), ("k", "2"), ("anti-entropy", "on"), ("repair-interval", "1s"), ("repair-mode", "pull")],
    &[("stop", "coin"), ("anti-entropy", "on"), ("repair-interval", "2s"), ("repair-mode", "push")],
];

const ANTI_ENTROPY: [&[(&str, &str)]; 6] = [
    &[("compare", "full"), ("mode", "push")],
    &[("compare", "full"), ("budget", "2")],
    &[("compare", "versions"), ("mode", "pull"), ("budget", "2"), ("order", "scuttle-depth")],
    &[("compare", "versions"), ("keys", "4"), ("budget", "1"), ("order", "precise-oldest")],
    &[("compare", "versions"), ("keys", "4"), ("budget", "2"), ("order", "scuttle-breadth"), ("preload", "true")],
    &[("compare", "merkle"), ("keys", "4"), ("merkle-fanout", "4")],
];

/// Direct mail sends each update once, so it needs anti-entropy to converge.
const MAIL: [&[(&str, &str)]; 2] = [
    &[("anti-entropy", "on"), ("repair-interval", "2s"), ("compare", "versions")],
    &[("anti-entropy", "on"), ("repair-interval", "1s"), ("compare", "merkle"), ("repair-mode", "pull")],
];

const MEMBERS: [&[(&str, &str)]; 3] =
    [&[], &[("detector", "suspicion")], &[("detector", "plain"), ("tcp-fallback", "false")]];

const PLAIN: [&[(&str, &str)]; 1] = [&[]];

/// The merge rules. Tombstones get a long grace period, because an expired one lets deleted data reappear.
const MERGES: [&[(&str, &str)]; 7] = [
    &[("merge", "newest")],
    &[("merge", "last-writer")],
    &[("merge", "union")],
    &[("merge", "counter")],
    &[("merge", "or-set")],
    &[("merge", "siblings")],
    &[("merge", "tombstones"), ("grace", "24h")],
];

fn storms_over(protocol: &'static str) -> impl Strategy<Value = Storm> {
    let (own, merges): (Vec<_>, Vec<_>) = match protocol {
        "rumor" => (RUMOR.to_vec(), MERGES.to_vec()),
        "anti-entropy" => (ANTI_ENTROPY.to_vec(), MERGES.to_vec()),
        "mail" => (MAIL.to_vec(), MERGES.to_vec()),
        "swim" | "serf" | "consul" => (MEMBERS.to_vec(), PLAIN.to_vec()),
        _ => (PLAIN.to_vec(), PLAIN.to_vec()),
    };
    let clocks = match protocol {
        "rumor" | "anti-entropy" => vec!["timers", "poisson", "rounds", "sweep"],
        _ => vec!["timers"],
    };
    let machines: Vec<&[(&str, &str)]> = vec![&[], &[], &[("checksum", "false")], &[("zones", "2")]];
    // Consul treats zones as datacenters, whose nodes are in separate gossip pools.
    let machines =
        machines.into_iter().filter(|knobs| protocol != "consul" || *knobs != [("zones", "2")]).collect::<Vec<_>>();
    let any = (4u32..=25, prop::sample::select(clocks), prop::sample::select(own), prop::sample::select(merges));
    (any, prop::sample::select(machines), spread(protocol)).prop_flat_map(
        move |((nodes, clock, own, merge), machine, spread)| {
            let removes = ["counter", "or-set", "tombstones"].iter().any(|rule| merge.contains(&("merge", rule)));
            let faults = prop::collection::vec(fault(nodes, protocol, clock, removes), 1..30);
            (any_seed(), faults).prop_map(move |(seed, faults)| {
                let (topology, spread) = spread.clone();
                let clocked: Knobs =
                    if ["rumor", "anti-entropy"].contains(&protocol) { vec![("clock", clock)] } else { vec![] };
                let knobs = [&clocked[..], own, merge, machine, &spread].concat();
                Storm { protocol, nodes, seed, topology, knobs, faults }
            })
        },
    )
}

fn any_seed() -> impl Strategy<Value = u32> {
    any::<u32>().no_shrink()
}

/// Generates a topology and spreading settings. Only the rumor protocol varies them; the others use a mesh.
fn spread(protocol: &'static str) -> BoxedStrategy<(&'static str, Knobs)> {
    if protocol != "rumor" {
        return Just(("mesh", Vec::new())).boxed();
    }
    let topology = prop::sample::select(vec!["mesh", "mesh", "random 2", "ring", "line", "grid", "star", "tree"]);
    let mode = prop::sample::select(vec!["push", "pull", "push-pull"]);
    let fanout = prop::sample::select(vec!["1", "2", "3"]);
    let limit = prop::sample::select(vec!["0", "0", "1"]);
    let drawn = (topology, mode, fanout, limit).prop_map(|(topology, mode, fanout, limit)| {
        // In sparse topologies, a connection limit can starve a node that always calls second.
        let limit = if topology == "mesh" { limit } else { "0" };
        (topology, vec![("mode", mode), ("fanout", fanout), ("limit", limit)])
    });
    drawn.boxed()
}

/// Generates one command: a network, process, machine or message fault, a write, or an operator's command.
fn fault(nodes: u32, protocol: &'static str, clock: &'static str, removes: bool) -> BoxedStrategy<String> {
    let deeds = registry::BUILTIN.find(protocol).expect("a protocol of the registry").info.deeds;
    let numbers = (1..=nodes, 1..=nodes, 2..=nodes, 0..90u32);
    let drawn = numbers.prop_flat_map(move |(a, b, split, percent)| {
        let (left, right) = (format!("1-{}", split - 1), format!("{split}-{nodes}"));
        let network = vec![
            format!("partition {left} | {right}"),
            format!("cut {a} > {b}"),
            format!("block-udp {a}"),
            format!("cut {left} > {right}"),
            format!("isolate {a}"),
            "heal".to_string(),
            format!("set loss {percent}%"),
            format!("set duplication {percent}%"),
            format!("delay {a} > {b} {percent}0ms"),
            "set latency exp(700ms)".to_string(),
            "set latency lognormal(100ms,1)".to_string(),
        ];
        let processes = vec![
            format!("kill {a}"),
            "kill 40%".to_string(),
            format!("restart {a}"),
            format!("restart {a} empty"),
            "restart random empty".to_string(),
            "restart all".to_string(),
            // Fractions of a second keep the batches from coinciding with the next fault, which is on a whole second.
            "rolling all 2 333ms 1111ms".to_string(),
            "rolling all 3 333ms 777ms empty".to_string(),
        ];
        let machines = vec![
            format!("freeze {a}"),
            format!("thaw {b}"),
            format!("slow {a} {percent}ms"),
            "set handling 30ms".to_string(),
            "set inbox 2".to_string(),
            "set drop oldest".to_string(),
            format!("set capacity {}", 2_000 + 500 * percent),
            format!("clock {a} +{percent}s"),
            format!("clock {a} -{percent}s"),
            format!("drift {a} -{percent}ppm"),
            format!("drift {a} +{}%", percent / 4),
            format!("corrupt {a}"),
        ];
        let writes = ["inject all".to_string(), "inject random".to_string(), format!("inject {a}")];
        let own = deeds.iter().map(|deed| {
            let preposition =
                ["at", "via"].into_iter().find(|preposition| deed.usage.contains(&format!("[{preposition} ")));
            format!(
                "{} {a}{}",
                deed.name,
                preposition.map_or_else(String::new, |preposition| format!(" {preposition} {b}"))
            )
        });
        let removal = removes.then(|| format!("remove {b}"));
        let people: Vec<_> = writes.into_iter().chain(own).chain(removal).collect();
        let fits = |fault: &String| !needs_timers(fault) || ["timers", "poisson"].contains(&clock);
        prop::sample::select(
            [network, processes, machines, people].concat().into_iter().filter(fits).collect::<Vec<_>>(),
        )
    });
    drawn.boxed()
}
