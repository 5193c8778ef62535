//! Push-sum: all nodes find the average of what each has read, and nobody asks anybody.
//!
//! Each holds a sum and a weight, at first its own reading and 1. Every interval it keeps half of both, and sends the other half to a
//! random neighbour, who adds them to its own. Nothing is made and nothing vanishes, so that sum by weight comes ever closer to the
//! average everywhere.
//!
//! ```text
//!   node     Half { sum, weight } ───▶ a random neighbour      every interval
//! ```
//!
//! This is also the example of `docs/extending.md`: the smallest protocol that has a knob, a command and groups of its own.
//!
//! Source: Kempe, Dobra, Gehrke 2003, *Gossip-based computation of aggregate information*, section 2.

mod listing;
mod report;

use crate::fingerprint::Fingerprint;
use crate::knob::{Kind, Knob, Problem};
use crate::protocol::{
    Alarm, Context, Deed, Group, Info, Knowledge, Known, Means, MessageKind, Needs, NodeId, Note, Order, Portable,
    Protocol, Reporter, Shape, Start, Update, View, Wire,
};
use crate::settings::Settings;
use crate::time::Duration;
use serde::{Deserialize, Serialize};

/// The protocol with its settings.
#[derive(Clone, Debug)]
pub struct PushSum {
    interval: Duration,
    /// By which part an estimate may change and count as still.
    slack: f64,
}

/// What one node holds.
#[derive(Clone, Debug)]
pub struct Node {
    reading: f64,
    /// What it has of everybody's readings, and of everybody.
    pub sum: f64,
    /// See `sum`.
    pub weight: f64,
    /// How many messages in a row have not changed its estimate.
    still: u32,
    /// How many new readings it has heard of, and for how many of them it has found the average.
    heard: u32,
    found: u32,
}

/// Half of what a node has, and of how many new readings it has heard.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Half {
    sum: f64,
    weight: f64,
    heard: u32,
}

/// Time to share.
#[derive(Clone, Copy, Debug)]
pub struct Turn;

/// An estimate that so many messages in a row have not changed is the average (the rule of many assignments).
const STILL: u32 = 3;
/// A number, its weight, and a count.
const BYTES: u32 = 20;

const READ: Deed = Deed {
    name: "read",
    label: "Set reading",
    usage: "read NODES [NUMBER]",
    help: "Sets the local value of these nodes to the given number, or to a random number from 0 to 999.",
    needs: Needs::Running,
};

impl Protocol for PushSum {
    const INFO: Info = Info {
        name: "push-sum",
        label: "Push-sum",
        help: "Nodes compute the average of their values by repeatedly sending half of their sum and weight to a \
               random peer (Kempe et al. 2003).",
        knobs: KNOBS,
        messages: &[MessageKind { name: "half", label: "sum and weight", shape: Shape::Push }],
        ticks_by_clock: true,
        deeds: &[READ],
        groups: &[Group { name: "moving", label: "still converging" }, Group { name: "still", label: "converged" }],
        ..Info::PLAIN
    };

    const MAIN_SETTINGS: &'static [&'static str] = &["nodes", "loss", "topology"];
    const CAN_ADD_NODES: bool = true;

    type Node = Node;
    type Message = Half;
    type Timer = Turn;
    type Commons = ();

    fn new(settings: &Settings) -> Result<Self, Problem> {
        let slack = (0..settings.int("digits")).fold(1.0, |slack, _| slack / 10.0);
        Ok(Self { interval: settings.time("interval"), slack })
    }

    fn node(&self, me: NodeId) -> Node {
        let reading = f64::from(me.number());
        Node { reading, sum: reading, weight: 1.0, still: 0, heard: 0, found: 0 }
    }

    fn start(&self, _: &mut Node, ctx: &mut Context<'_, Self>, _: Start) {
        ctx.tick(self.interval, Turn);
    }

    fn timer(&self, node: &mut Node, ctx: &mut Context<'_, Self>, Turn: Turn) {
        if let Some(peer) = ctx.choose(1).first() {
            ctx.mark("sum").change(node.sum, node.sum / 2.0);
            node.sum /= 2.0;
            ctx.mark("weight").change(node.weight, node.weight / 2.0);
            node.weight /= 2.0;
            ctx.mark("send");
            ctx.send(*peer, Half { sum: node.sum, weight: node.weight, heard: node.heard });
        }
        ctx.tick(self.interval, Turn);
    }

    fn alarm(&self, Turn: Turn) -> Alarm<'_> {
        Alarm::turn("gossip", self.interval)
    }

    fn message(&self, node: &mut Node, ctx: &mut Context<'_, Self>, from: NodeId, half: &Half) {
        let before = node.estimate();
        ctx.mark("sum").change(node.sum, node.sum + half.sum);
        node.sum += half.sum;
        ctx.mark("weight").change(node.weight, node.weight + half.weight);
        node.weight += half.weight;
        ctx.mark("estimate").change(before, node.estimate());
        let is_still = (node.estimate() - before).abs() <= self.slack * before.abs();
        node.still = if is_still && half.heard <= node.heard { node.still + 1 } else { 0 };
        node.heard = node.heard.max(half.heard);
        if node.still >= STILL && node.found < node.heard {
            node.find(ctx, from, Means::Rumor);
            ctx.note(Note::Needed(average(node.heard)));
        } else if is_still {
            ctx.knew_it();
        }
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        let message = match order {
            Order::Do(request) if request.words.iter().all(|word| word.parse::<u32>().is_ok()) => return Ok(()),
            Order::Inject => return Ok(()),
            Order::Do(_) => "Expected a nonnegative integer, as in “read 3 500”.",
            Order::Tell(_) | Order::Remove => "Push-sum averages numbers. Use read, or inject without a value.",
        };
        Err(Problem::new("command", message))
    }

    /// Whoever reads something new begins a new search for the average.
    fn order(&self, node: &mut Node, ctx: &mut Context<'_, Self>, order: Order<'_>) {
        let number = match order {
            Order::Do(request) => request.words.first().and_then(|word| word.parse().ok()),
            _ => None,
        };
        let reading = f64::from(number.unwrap_or_else(|| ctx.dice.below(1_000)));
        node.sum += reading - node.reading;
        node.reading = reading;
        node.heard += 1;
        node.find(ctx, NodeId::NOBODY, Means::Own);
    }

    fn wire(&self, _: &Half) -> Wire {
        Wire { kind: 0, payload: BYTES, tells: true, opens: true, stream: false }
    }

    fn carries(&self, half: &Half, update: Update) -> bool {
        half.heard >= update.version
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        if node.found >= update.version { Knowledge::Removed } else { Knowledge::Susceptible }
    }

    fn group(&self, node: &Node) -> usize {
        usize::from(node.still >= STILL)
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node) -> View {
        let known = (node.found > 0).then(|| Known::new(average(node.found), false));
        View { known: known.into_iter().collect(), facts: crate::report::Fact::pairs(self.facts(node)) }
    }

    fn fingerprint(&self, node: &Node, print: &mut Fingerprint) {
        [node.reading, node.sum, node.weight].iter().for_each(|number| print.add(number.to_bits()));
        [node.still, node.heard, node.found].iter().for_each(|count| print.add(u64::from(*count)));
    }

    fn heap<'a>(&self, _: impl Iterator<Item = &'a Node>, (): &()) -> usize {
        0
    }
}

impl Portable for PushSum {
    fn is_plausible(&self, half: &Half, _: NodeId, _: u32) -> bool {
        half.sum.is_finite() && half.weight.is_finite() && half.weight >= 0.0 && half.heard < Update::POISON
    }
}

impl Node {
    /// Sum by weight. Who has given away all but nothing, and heard nothing for a thousand turns, has none.
    pub fn estimate(&self) -> f64 {
        if self.weight > 0.0 { self.sum / self.weight } else { 0.0 }
    }

    /// The node has the average after all new readings that it has heard of.
    fn find(&mut self, ctx: &mut Context<'_, PushSum>, from: NodeId, means: Means) {
        let held = std::mem::replace(&mut self.found, self.heard);
        ctx.note(Note::Learned { update: average(self.heard), held, from, means });
    }
}

/// The name of the average after so many new readings: it is everybody's.
fn average(readings: u32) -> Update {
    Update { subject: NodeId::NOBODY, version: readings }
}

const KNOBS: &[Knob] = &[Knob {
    name: "digits",
    label: "Digits",
    help: "A node has converged when three consecutive messages leave this many digits of its estimate unchanged. More \
           digits take proportionally longer.",
    source: "3: short enough for a lesson; course assignments often require 10",
    default: "3",
    kind: Kind::Int(1, 12),
    group: "stop",
    live: true,
}];
