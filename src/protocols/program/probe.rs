//! Finds out whether a message contains an update, whatever its shape.
//!
//! Only the program knows its own message format. So the probe delivers the message to a fresh copy of the receiver,
//! outside the simulation, and checks what that copy puts into `known`.

use super::{Ctx, Message, Program, news};
use crate::dice::Dice;
use crate::protocol::{NodeId, Update};
use small_python::{Data, Host};
use std::collections::BTreeMap;

/// How many times `on_tick` is called after a trial delivery, in case the program only queued the message.
const TICKS: usize = 3;
/// The limits on trial deliveries, and on their interpreter steps, in one run. Beyond them, only updates in the form
/// `{key: version}` or `(key, version)` are recognized.
const MAX_EXPERIMENTS: usize = 600;
const MAX_STEPS: u64 = 200_000;

/// Detects updates in a program's messages. By default, it looks for any update in every message.
#[derive(Debug, Default)]
pub(crate) struct Probe {
    target: Option<(NodeId, Update)>,
    /// Cached results of trial deliveries, by the message's checksum and size.
    results: BTreeMap<u64, bool>,
    steps: u64,
}

impl Probe {
    /// Creates a probe that looks only for `update`, and makes trial deliveries only of messages to `node`.
    pub fn targeting(node: NodeId, update: Update) -> Self {
        Self { target: Some((node, update)), ..Self::default() }
    }

    fn wants(&self, key: &str, version: i64) -> bool {
        news(key, version).is_some_and(|update| self.target.is_none_or(|(_, wanted)| update == wanted))
    }

    pub(super) fn finds_update(&mut self, program: &Program, ctx: &Ctx<'_>, to: NodeId, message: &Message) -> bool {
        if message.tells {
            let mut found = false;
            message.data.numbers(&mut |key, version| found |= self.wants(key, version));
            return found;
        }
        if self.target.is_some_and(|(node, _)| node != to) {
            return false;
        }
        let key = u64::from(message.data.checksum()) << 32 | u64::from(message.payload);
        if !self.results.contains_key(&key) && self.results.len() < MAX_EXPERIMENTS && self.steps < MAX_STEPS {
            let mut sandbox = Sandbox { program, sender: ctx, me: to, dice: *ctx.dice, steps: 0 };
            let found = self.experiment(&mut sandbox, &message.data);
            self.steps += sandbox.steps;
            self.results.insert(key, found);
        }
        self.results.get(&key) == Some(&true)
    }

    fn experiment(&self, sandbox: &mut Sandbox<'_, '_>, message: &Data) -> bool {
        let Program { code, ids, .. } = sandbox.program;
        let Ok(mut memory) = code.begin(sandbox) else { return false };
        let arguments = [Data::Int(ids.of(sandbox.sender.me)), message.clone()];
        let ticks = std::iter::repeat_n(("on_tick", &arguments[..0]), TICKS);
        let mut found = false;
        for (handler, arguments) in std::iter::once(("on_message", &arguments[..])).chain(ticks) {
            let failed = code.call(&mut memory, sandbox, handler, arguments).is_err();
            code.numbers(&memory, "known", &mut |key, version| found |= self.wants(key, version));
            if found || failed {
                break;
            }
        }
        found
    }
}

/// A host that discards what the program sends and prints.
struct Sandbox<'a, 'b> {
    program: &'a Program,
    sender: &'a Ctx<'b>,
    me: NodeId,
    dice: Dice,
    steps: u64,
}

impl Host for Sandbox<'_, '_> {
    fn me(&self) -> i64 {
        self.program.ids.of(self.me)
    }

    fn send(&mut self, _: i64, _: Data) -> Result<(), String> {
        Ok(())
    }

    fn peers(&mut self, count: usize) -> Vec<i64> {
        self.sender.topology.neighbours(self.me).take(count).map(|peer| self.program.ids.of(peer)).collect()
    }

    fn random(&mut self) -> u64 {
        self.dice.bits()
    }

    fn now(&self, _: bool) -> f64 {
        self.sender.steady.seconds()
    }

    fn print(&mut self, _: &str) {}

    fn spent(&mut self, steps: u64) {
        self.steps += steps;
    }
}
