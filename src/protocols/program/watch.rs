//! Records the variables of a few nodes before and after each call. This is slow, so the grader uses it only to replay
//! a failure.

use super::tap::Entry;
use super::{Ctx, Node, Program};
use crate::fingerprint::Fingerprint;
use crate::protocol::NodeId;
use small_python::{Data, Memory};

#[derive(Debug)]
pub(crate) struct Watch {
    nodes: Vec<NodeId>,
    variable: &'static str,
    /// The source lines whose execution is recorded.
    lines: Vec<u32>,
    /// One observation for each call on a watched node, in order.
    pub observations: Vec<Observation>,
}

#[derive(Debug)]
pub(crate) struct Observation {
    /// The call's position in [`Monitor::calls`](super::monitor::Monitor::calls).
    pub call: u32,
    /// Each watched line that ran, with the step at which it first did.
    pub lines: Vec<(u32, usize)>,
    /// The watched variable before and after the call.
    pub values: [Option<Data>; 2],
    /// The hash of all variables before and after the call.
    hashes: [u64; 2],
}

impl Observation {
    pub fn changed_any_variable(&self) -> bool {
        self.hashes[0] != self.hashes[1]
    }

    pub fn changed_watched_variable(&self) -> bool {
        self.values[0] != self.values[1]
    }
}

impl Watch {
    pub fn new(nodes: Vec<NodeId>, variable: &'static str, lines: Vec<u32>) -> Self {
        Self { nodes, variable, lines, observations: Vec::new() }
    }

    pub(super) fn before_call(&mut self, program: &Program, node: &Node, ctx: &mut Ctx<'_>, entry: Entry, call: u32) {
        if !self.nodes.contains(&ctx.me) {
            return;
        }
        let ran = if self.lines.is_empty() { Vec::new() } else { program.trace(node, ctx, entry, 0..0).lines };
        let lines = self.lines.iter().filter_map(|line| Some((*line, ran.iter().position(|other| other == line)?)));
        let (values, hashes) = ([program.read(node, self.variable), None], [hash(&node.memory), 0]);
        self.observations.push(Observation { call, lines: lines.collect(), values, hashes });
    }

    pub(super) fn after_call(&mut self, program: &Program, node: &Node, call: u32) {
        if let Some(observation) = self.observations.last_mut().filter(|last| last.call == call) {
            observation.values[1] = program.read(node, self.variable);
            observation.hashes[1] = hash(&node.memory);
        }
    }
}

fn hash(memory: &Memory) -> u64 {
    let mut hasher = Fingerprint::default();
    memory.fingerprint(&mut |word| hasher.add(word));
    hasher.value()
}
