//! Push-sum: every node estimates the average of all nodes' readings, using only push messages.
//!
//! Each node holds a sum and a weight, initially its own reading and 1. In each interval, it keeps half of both and
//! sends the other half to a random neighbor, which adds them to its own. The totals are conserved, so `sum / weight`
//! converges to the average at every node.
//!
//! ```text
//!   node     Half { sum, weight } ───▶ a random neighbor       every interval
//! ```
//!
//! This is also the example in `docs/extending.md`: the smallest protocol with its own setting, command and node
//! groups.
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

/// The push-sum protocol and its settings.
#[derive(Clone, Debug)]
pub struct PushSum {
    interval: Duration,
    /// The largest relative change at which an estimate still counts as unchanged.
    slack: f64,
    /// The least magnitude that `slack` is multiplied by: `1 / nodes`, the smallest nonzero average of integers.
    floor: f64,
}

/// The state of one node.
#[derive(Clone, Debug)]
pub struct Node {
    reading: f64,
    /// This node's share of the sum of all readings.
    pub sum: f64,
    /// This node's share of the total weight, to which each node initially contributes 1.
    pub weight: f64,
    /// The number of consecutive messages that left the estimate unchanged.
    still: u32,
    /// The number of changed readings that this node knows of. `found` is the value that `heard` had when the node last
    /// converged or changed its own reading.
    heard: u32,
    found: u32,
}

/// A message with half of the sender's sum and weight, and the number of new readings that the sender knows of.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Half {
    sum: f64,
    weight: f64,
    heard: u32,
}

/// The timer that makes a node send half of its sum and weight.
#[derive(Clone, Copy, Debug)]
pub struct Turn;

/// A node has converged once this many consecutive messages leave its estimate unchanged, as in many course
/// assignments.
const STILL: u32 = 3;
/// Bytes of a message on the wire: the sum, the weight and the count of new readings.
const BYTES: u32 = 20;

/// A command that starts a convergence to measure without changing the average: node 1's reading is 1 already.
pub(crate) const DEFAULT_WRITE: &str = "0ms read 1 1";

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
        main_settings: &["nodes", "loss", "topology"],
        ..Info::PLAIN
    };

    const CAN_ADD_NODES: bool = true;

    type Node = Node;
    type Message = Half;
    type Timer = Turn;
    type Commons = ();

    fn new(settings: &Settings) -> Result<Self, Problem> {
        let slack = (0..settings.int("digits")).fold(1.0, |slack, _| slack / 10.0);
        Ok(Self { interval: settings.time("interval"), slack, floor: 1.0 / f64::from(settings.initial_nodes()) })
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
        // Without a floor, the tolerance would vanish with an average of 0.
        let is_still = (node.estimate() - before).abs() <= self.slack * before.abs().max(self.floor);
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
            Order::Do(request) if request.words.iter().all(|word| parse_reading(word).is_some()) => return Ok(()),
            Order::Inject => return Ok(()),
            Order::Do(_) => "Expected an integer, as in “read 3 500”.",
            Order::Tell(_) | Order::Remove => "Push-sum averages numbers. Use read, or inject without a value.",
        };
        Err(Problem::new("command", message))
    }

    /// Replaces this node's reading, which starts a new convergence toward the average.
    fn order(&self, node: &mut Node, ctx: &mut Context<'_, Self>, order: Order<'_>) {
        let number = match order {
            Order::Do(request) => request.words.first().and_then(|word| parse_reading(word)),
            _ => None,
        };
        let reading = number.unwrap_or_else(|| f64::from(ctx.dice.below(1_000)));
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

    fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
        [node.reading, node.sum, node.weight].iter().for_each(|number| hasher.add(number.to_bits()));
        [node.still, node.heard, node.found].iter().for_each(|count| hasher.add(u64::from(*count)));
    }

    fn heap<'a>(&self, _: impl Iterator<Item = &'a Node>, (): &()) -> usize {
        0
    }
}

impl Portable for PushSum {
    fn is_plausible(&self, half: &Half, _: NodeId, _: u32) -> bool {
        half.sum.is_finite() && half.weight.is_finite() && half.weight >= 0.0 && half.heard < Update::CORRUPT_BIT
    }
}

impl Node {
    /// Returns `sum / weight`, or 0 if the weight has underflowed after about 1,000 rounds without a message.
    pub fn estimate(&self) -> f64 {
        if self.weight > 0.0 { self.sum / self.weight } else { 0.0 }
    }

    /// Reports that this node has found the average for all the new readings that it knows of.
    fn find(&mut self, ctx: &mut Context<'_, PushSum>, from: NodeId, means: Means) {
        let held = std::mem::replace(&mut self.found, self.heard);
        ctx.note(Note::Learned { update: average(self.heard), held, from, means });
    }
}

/// Parses an integer whose magnitude fits in 32 bits.
fn parse_reading(word: &str) -> Option<f64> {
    let number: i64 = word.parse().ok()?;
    u32::try_from(number.unsigned_abs()).is_ok().then_some(number as f64)
}

/// Returns the update that stands for the average after `readings` new readings. It has no single writer.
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
