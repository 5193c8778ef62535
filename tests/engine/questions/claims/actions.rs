//! Chooses clusters and actions at random.

use super::clients::Clients;
use super::cluster::Cluster;
use gossip_workshop::dice::Dice;
use gossip_workshop::registry;
use gossip_workshop::sim::scenario::{self, VERSION};

const TOPOLOGIES: [&str; 8] = ["mesh", "ring", "mesh", "line", "mesh", "star", "mesh", "grid"];

pub fn pick<T: Clone>(dice: &mut Dice, choices: &[T]) -> Option<T> {
    (!choices.is_empty()).then(|| choices[dice.below(choices.len() as u32) as usize].clone())
}

/// Starts a cluster whose topology depends on `seed`, or a mesh if the protocol rejects that topology.
pub fn start(protocol: &str, seed: u32, dice: &mut Dice) -> Cluster {
    let mesh = format!("protocol {protocol}; nodes {}; seed {seed}", 6 + dice.below(2));
    let shaped = format!("{mesh}; topology {}", TOPOLOGIES[seed as usize % TOPOLOGIES.len()]);
    let is_valid = registry::BUILTIN.check(&scenario::read(&format!("gossip {VERSION}; {shaped}")).unwrap()).is_ok();
    Cluster::new(if is_valid { &shaped } else { &mesh })
}

pub fn choose(cluster: &Cluster, clients: &Clients, dice: &mut Dice) -> String {
    loop {
        let is_request = cluster.has_command("put") && dice.chance(0.5);
        if let Some(command) = if is_request { request(cluster, clients, dice) } else { action(cluster, dice) } {
            return command;
        }
    }
}

fn request(cluster: &Cluster, clients: &Clients, dice: &mut Dice) -> Option<String> {
    let node = pick(dice, &cluster.state().running()).filter(|node| clients.is_idle(*node))?;
    Some(match dice.below(6) {
        0 | 1 => format!("put {node} item {}", clients.unused_item()),
        2 if cluster.has_command("take") => format!("take {node} item {}", pick(dice, &clients.used_items())?),
        _ => format!("get {node}"),
    })
}

/// Returns a command that cuts or heals a link, drops a message, injects a text value or adds a node, depending on
/// `turn`. The protocol may reject it.
pub fn choose_pointed(cluster: &Cluster, dice: &mut Dice, turn: usize) -> Option<String> {
    let running = cluster.state().running();
    let node = pick(dice, &running)?;
    let other = pick(dice, &Vec::from_iter(running.into_iter().filter(|other| *other != node)))?;
    Some(match turn % 5 {
        0 => format!("cut {node} {} {other}", pick(dice, &["|", "|", ">"])?),
        1 => format!("inject {node},{other} \"期末 exam\""),
        2 => {
            let (from, to) = pick(dice, &cluster.run.cuts().one_way)?;
            format!("heal {} {} {}", pick(dice, &from)?, pick(dice, &["|", "|", ">"])?, pick(dice, &to)?)
        }
        3 => format!("add-node via {node}"),
        _ => {
            let (now, kinds) = (cluster.run.now(), cluster.run.describe().messages);
            let frame = cluster.run.frame(now);
            let index = frame.arrives_at.iter().position(|at| *at > now.micros() as f64)?;
            let name = &kinds[usize::from(frame.kind[index])].name;
            format!("drop {} > {} {name} {}us", frame.from[index], frame.to[index], frame.arrives_at[index])
        }
    })
}

/// Returns a random command, or `None` if the chosen kind does not apply in the current state.
fn action(cluster: &Cluster, dice: &mut Dice) -> Option<String> {
    let (state, last) = (cluster.state(), cluster.size());
    let [running, paused, down] = [state.running(), state.paused(), state.down()].map(|nodes| pick(dice, &nodes));
    let border = 1 + dice.below(last - 1);
    Some(match dice.below(32) {
        0..=4 if cluster.run.status().cut => "heal".into(),
        0..=2 => format!("partition 1-{border} | {}-{last}", border + 1),
        3 | 5 => format!("isolate {}", running?),
        4 if dice.chance(0.5) => format!("cut {border} > {}", border + 1),
        4 => format!("cut 1-{border} > {}-{last}", border + 1),
        6..=8 => format!("kill {}", running?),
        9 => running.map(|_| "kill 40%")?.into(),
        10..=14 => format!("restart {}", down?),
        15 => format!("restart {} empty", down?),
        16 => format!("freeze {}", running?),
        17..=20 => format!("thaw {}", paused?),
        21 if cluster.has_command("leave") => format!("leave {}", running?),
        22 if cluster.has_command("join") => format!("join {} via {}", down?, running?),
        21 | 22 if cluster.has_command("failover") => format!("failover {}", running?),
        23 => format!("set loss {}%", if cluster.has_loss() { 0 } else { 10 }),
        24 | 25 => format!("inject {}", running?),
        26.. if !cluster.run.status().believes => format!("inject {}", running?),
        _ => return None,
    })
}
