//! Finds out whether the simulator can read a program's `known`, which is how it sees who has an update.
//!
//! The program is tried outside any run, so that runs and their digests do not depend on the answer.

use super::sandbox::{NODES, Sandbox};
use super::{SHARED, key, news};
use crate::knob::Problem;
use crate::protocol::NodeId;
use crate::settings::Setup;
use small_python::{Data, Memory, Program as Code};
use std::collections::VecDeque;

/// How many times `on_tick` is called after the write or the message, in case the program only queued it.
const TICKS: usize = 3;
/// How long a writer has to store its own write, and how large and busy the cluster may be meanwhile.
const TRIAL_SECONDS: u32 = 120;
const MAX_TRIAL_NODES: i64 = 1_000;
const MAX_MESSAGES_PER_NODE: usize = 1_250;
const MAX_STEPS_PER_NODE: u64 = 250_000;

/// Returns an error if `setup` runs a program whose `known` cannot be read, or never holds what a client wrote. A
/// program that does not compile or that crashes is accepted, because it gets its own error. So is a program that
/// needs more work or more nodes than a trial allows.
pub(crate) fn check(setup: &Setup) -> Result<(), Problem> {
    if setup.protocol != "program" {
        return Ok(());
    }
    let Ok(code) = super::read(&setup.program) else { return Ok(()) };
    // A program may need more peers than the small cluster has, as for a quorum.
    let own_size = setup.nodes.trim().parse().unwrap_or(NODES);
    let never_stores = |size| stores_own_write(&code, size) == Some(false);
    let message = if let Some(node) = unreadable_node(&code) {
        format!("Node {node} needs a global dict named known that maps keys to numbers.")
    } else if never_stores(NODES) && (own_size <= NODES || never_stores(own_size)) {
        "on_write() never stores its value in known, where the simulator looks for it. Add known[key] = value.".into()
    } else {
        return Ok(());
    };
    Err(Problem::new("program", message))
}

/// Has node 1 take a write, and node 2 receive what it sends. Returns the first whose `known` cannot be read.
fn unreadable_node(code: &Code) -> Option<i64> {
    let mut writer = Sandbox::new(1);
    let mut memory = code.begin(&mut writer).ok()?;
    let write = [Data::Text(own_key(1).into()), Data::Int(1)];
    code.call(&mut memory, &mut writer, "on_write", &write).ok()?;
    if !is_readable(code, &mut memory, &mut writer)? {
        return Some(writer.me);
    }

    let (_, message) = writer.sent.into_iter().next()?;
    let mut receiver = Sandbox::new(2);
    let mut memory = code.begin(&mut receiver).ok()?;
    code.call(&mut memory, &mut receiver, "on_message", &[Data::Int(writer.me), message]).ok()?;
    (!is_readable(code, &mut memory, &mut receiver)?).then_some(receiver.me)
}

/// Lets a node tick, and returns whether its `known` shows the update, or else maps only strings to integers. Such a
/// node has dropped the update, or still holds it back. Returns `None` if the program crashes.
fn is_readable(code: &Code, memory: &mut Memory, host: &mut Sandbox) -> Option<bool> {
    let ticks = if code.defines("on_tick").is_some() { TICKS } else { 0 };
    let mut has_update = false;
    let mut readable_entries = 0;
    for tick in 0..=ticks {
        if tick > 0 {
            code.call(memory, host, "on_tick", &[]).ok()?;
        }
        readable_entries = 0;
        code.numbers(memory, "known", &mut |key, version| {
            has_update |= news(key, version).is_some();
            readable_entries += 1;
        });
    }
    Some(has_update || code.dict_len(memory, "known") == Some(readable_entries))
}

/// Writes on the first nodes of a cluster and on its last, and returns whether any writer ever has its own write in
/// `known`. That may happen on a later tick, or once a peer has answered.
///
/// Returns `None` if the trial cannot tell: the cluster is too large, or the program has no `on_write`, crashes, sends
/// to a node outside the cluster, or needs too much work.
fn stores_own_write(code: &Code, size: i64) -> Option<bool> {
    if size > MAX_TRIAL_NODES {
        return None;
    }
    let mut cluster = Cluster { code, nodes: Vec::new(), messages: 0, steps: 0 };
    for me in 1..=size {
        let mut host = Sandbox::among(me, size);
        cluster.nodes.push((code.begin(&mut host).ok()?, host));
    }
    // With a key for every node, messages would grow with the cluster.
    let own_writes = (1..NODES).chain([size]).map(|me| (me, own_key(me)));
    for (writer, key) in own_writes.chain([(1, key(NodeId::NOBODY))]) {
        if cluster.run(writer, "on_write", vec![Data::Text(key.into()), Data::Int(1)])? {
            return Some(true);
        }
    }
    let seconds = if code.defines("on_tick").is_some() { TRIAL_SECONDS } else { 0 };
    for second in 1..=seconds {
        cluster.nodes.iter_mut().for_each(|(_, host)| host.now = f64::from(second));
        for me in 1..=size {
            if cluster.run(me, "on_tick", Vec::new())? {
                return Some(true);
            }
        }
    }
    Some(false)
}

fn own_key(me: i64) -> String {
    key(NodeId::new(me as u32))
}

/// The nodes of a trial, whose messages arrive at once.
struct Cluster<'a> {
    code: &'a Code,
    nodes: Vec<(Memory, Sandbox)>,
    messages: usize,
    steps: u64,
}

impl Cluster<'_> {
    /// Calls a handler, and delivers all messages that follow from it. Returns `Some(true)` as soon as a node has its
    /// own write, and `None` if the trial cannot go on.
    fn run(&mut self, node: i64, handler: &str, arguments: Vec<Data>) -> Option<bool> {
        let size = self.nodes.len();
        let mut queue = VecDeque::from([(node, handler, arguments)]);
        while let Some((me, handler, arguments)) = queue.pop_front() {
            let (memory, host) = self.nodes.get_mut(usize::try_from(me).ok()?.checked_sub(1)?)?;
            self.steps += self.code.call(memory, host, handler, &arguments).ok()?;
            let mut has_own_write = false;
            self.code.numbers(memory, "known", &mut |key, version| {
                has_own_write |= news(key, version).is_some() && (key == own_key(me) || me == 1 && key == SHARED);
            });
            if has_own_write {
                return Some(true);
            }
            self.messages += host.sent.len();
            if self.messages > size * MAX_MESSAGES_PER_NODE || self.steps > size as u64 * MAX_STEPS_PER_NODE {
                return None;
            }
            queue.extend(host.sent.drain(..).map(|(to, message)| (to, "on_message", vec![Data::Int(me), message])));
        }
        Some(false)
    }
}
