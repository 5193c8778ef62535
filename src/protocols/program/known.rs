//! Finds out whether the simulator can read a program's `known`, which is how it sees who has an update.
//!
//! The program is tried outside any run, so that runs and their digests do not depend on the answer: node 1 takes a
//! write, and node 2 receives what it sends.

use super::{key, news};
use crate::dice::{Dice, Purpose};
use crate::knob::Problem;
use crate::protocol::NodeId;
use crate::settings::Setup;
use small_python::{Data, Host, Memory, Program as Code};

/// How many times `on_tick` is called after the write or the message, in case the program only queued it.
const TICKS: usize = 3;
/// The size of the cluster in which the program is tried.
const NODES: i64 = 4;

/// Returns an error if `setup` runs a program whose `known` cannot be read. A program that does not compile or that
/// crashes is accepted, because it gets its own error.
pub(crate) fn check(setup: &Setup) -> Result<(), Problem> {
    if setup.protocol != "program" {
        return Ok(());
    }
    let Some(node) = super::read(&setup.program).ok().and_then(|code| unreadable_node(&code)) else { return Ok(()) };
    Err(Problem::new("program", format!("Node {node} needs a global dict named known that maps keys to numbers.")))
}

fn unreadable_node(code: &Code) -> Option<i64> {
    let mut writer = Sandbox::new(1);
    let mut memory = code.begin(&mut writer).ok()?;
    let write = [Data::Text(key(NodeId::new(1)).into()), Data::Int(1)];
    code.call(&mut memory, &mut writer, "on_write", &write).ok()?;
    if !is_readable(code, &mut memory, &mut writer)? {
        return Some(writer.me);
    }

    let mut receiver = Sandbox::new(2);
    let mut memory = code.begin(&mut receiver).ok()?;
    code.call(&mut memory, &mut receiver, "on_message", &[Data::Int(writer.me), writer.sent?]).ok()?;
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

/// A host whose clock stands still, which keeps the first message that the program sends.
struct Sandbox {
    me: i64,
    dice: Dice,
    sent: Option<Data>,
}

impl Sandbox {
    fn new(me: i64) -> Self {
        Self { me, dice: Dice::new(0, Purpose::Order, me as u64), sent: None }
    }
}

impl Host for Sandbox {
    fn me(&self) -> i64 {
        self.me
    }

    fn send(&mut self, _: i64, message: Data) -> Result<(), String> {
        self.sent.get_or_insert(message);
        Ok(())
    }

    fn peers(&mut self, count: usize) -> Vec<i64> {
        (1..=NODES).filter(|peer| *peer != self.me).take(count).collect()
    }

    fn random(&mut self) -> u64 {
        self.dice.bits()
    }

    fn now(&self, _: bool) -> f64 {
        0.0
    }

    fn print(&mut self, _: &str) {}
}
