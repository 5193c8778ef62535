//! Implements the interpreter's [`Host`] on top of the handler context, so that a program can send, print and read the
//! clock.

use super::storm::StormGuard;
use super::{Ctx, Message, PRINTED, Program, one_line};
use crate::protocol::{MAX_PEERS, NodeId};
use small_python::{Data, Host};
use std::cmp::Ordering;
use std::rc::Rc;

/// The maximum length of a stored line of output, in characters.
const MAX_LINE_CHARS: usize = 200;
/// How many lines of one call reach the log or the terminal.
const MAX_LINES_PER_CALL: u32 = 100;

pub(super) struct Port<'a, 'b> {
    pub ctx: &'a mut Ctx<'b>,
    pub program: &'a Program,
    pub printed: &'a mut Vec<Rc<str>>,
    /// The [`Message::depth`] of the messages that this call sends.
    pub depth: u8,
    /// Whether this is a trial run of the call for the debugger's trace, which the grader must not record.
    pub is_dry_run: bool,
    pub usage: Usage,
}

/// The resources that one call has used.
#[derive(Clone, Copy, Default)]
pub(super) struct Usage {
    pub steps: u64,
    /// The total [weight](StormGuard::weight) of the messages sent.
    pub sent: u32,
    pub sent_after_first: u32,
    lines: u32,
}

impl Host for Port<'_, '_> {
    fn me(&self) -> i64 {
        self.program.ids.of(self.ctx.me)
    }

    fn send(&mut self, to: i64, data: Data) -> Result<(), String> {
        let receiver = self.program.ids.node(to)?;
        if receiver == self.ctx.me {
            return Err(format!("node {to} cannot send to itself: use random_peers() to pick another node"));
        }
        let mut message = Message { depth: self.depth, ..Message::new(data) };
        if !self.is_dry_run
            && let Some(mut monitor) = self.program.monitor_mut()
        {
            if monitor.halt.is_some() {
                return Ok(());
            }
            monitor.record_send(self.program, self.ctx, receiver, &mut message);
        }
        if self.usage.sent > 0 {
            self.usage.sent_after_first += StormGuard::weight(&message);
        }
        self.usage.sent += StormGuard::weight(&message);
        self.ctx.send(receiver, message);
        Ok(())
    }

    fn peers(&mut self, count: usize) -> Vec<i64> {
        let number = |node: &NodeId| self.program.ids.of(*node);
        let degree = self.ctx.topology.degree(self.ctx.me) as usize;
        if count <= MAX_PEERS && count < degree {
            return self.ctx.choose(count as u32).iter().map(number).collect();
        }
        let mut peers: Vec<_> = self.ctx.topology.neighbours(self.ctx.me).collect();
        for index in 0..count.min(degree) {
            let other = index + self.ctx.dice.below((degree - index) as u32) as usize;
            peers.swap(index, other);
        }
        peers.iter().take(count).map(number).collect()
    }

    fn random(&mut self) -> u64 {
        self.ctx.dice.bits()
    }

    fn now(&self, steady: bool) -> f64 {
        if steady { self.ctx.steady.seconds() } else { self.ctx.now.seconds() }
    }

    fn print(&mut self, line: &str) {
        if self.printed.len() == PRINTED {
            self.printed.remove(0);
        }
        self.printed.push(line.chars().take(MAX_LINE_CHARS).collect::<String>().into());
        if self.program.monitor.is_some() {
            return;
        }
        for line in line.split('\n') {
            match self.usage.lines.cmp(&MAX_LINES_PER_CALL) {
                Ordering::Less => self.ctx.reply(one_line(line)),
                Ordering::Equal => self.ctx.reply("(further output of this call omitted)"),
                Ordering::Greater => return,
            }
            self.usage.lines += 1;
        }
    }

    fn spent(&mut self, steps: u64) {
        self.usage.steps += steps;
    }
}
