//! A minimal protocol: each node forwards each new update, once, to all of its neighbors.
//!
//! Run it with `cargo run --example flood`, and test it with `cargo test --example flood`.

use gossip_workshop::fingerprint::Fingerprint;
use gossip_workshop::knob::Problem;
use gossip_workshop::lab::failure::{Counterexample, FaultKind, Promise, Search};
use gossip_workshop::protocol::*;
use gossip_workshop::registry::{Entry, Registry};
use gossip_workshop::report::listing::{Line, Listing, Trigger};
use gossip_workshop::settings::Settings;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;
use std::collections::BTreeMap;
use std::convert::Infallible;

/// The protocol itself. It would hold the settings, but flooding has none.
#[derive(Clone)]
struct Flood;

/// A node's state: the latest version that it has of each subject. A subject identifies a value, such as a node's own.
type Versions = BTreeMap<NodeId, u32>;

fn version(node: &Versions, subject: NodeId) -> u32 {
    node.get(&subject).copied().unwrap_or(0)
}

/// Stores a new update, and sends it to every neighbor except `from`. `means` says how the node got the update.
fn store_and_forward(node: &mut Versions, ctx: &mut Context<'_, Flood>, update: Update, from: NodeId, means: Means) {
    let held = node.insert(update.subject, update.version).unwrap_or(0);
    // A note reports an event to the simulator, which uses it for the metrics, the node colors and the event log.
    ctx.note(Note::Learned { update, held, from, means });
    // A mark highlights the matching line of the pseudocode in `listings` below.
    ctx.mark("newer").newer(update, held);
    for peer in ctx.topology.neighbours(ctx.me).filter(|peer| *peer != from) {
        ctx.mark("forward");
        ctx.send(peer, update);
    }
}

impl Protocol for Flood {
    const INFO: Info = Info {
        name: "flood",
        label: "Flooding",
        help: "Each node forwards each new update to all of its neighbors.",
        messages: &[MessageKind { name: "update", label: "update", shape: Shape::Push }],
        ..Info::PLAIN
    };

    type Node = Versions;
    type Message = Update;
    // Flooding needs no timers, and no storage that is shared between nodes.
    type Timer = Infallible;
    type Commons = ();

    fn new(_: &Settings) -> Result<Self, Problem> {
        Ok(Self)
    }

    fn node(&self, _: NodeId) -> Versions {
        Versions::new()
    }

    fn start(&self, _: &mut Versions, _: &mut Context<'_, Self>, _: Start) {}

    /// Handles a user's `inject` command by writing an update.
    fn order(&self, node: &mut Versions, ctx: &mut Context<'_, Self>, order: Order<'_>) {
        let update = match order {
            Order::Tell(update) => update,
            _ => Update { subject: ctx.me, version: version(node, ctx.me) + 1 },
        };
        store_and_forward(node, ctx, update, NodeId::NOBODY, Means::Own);
    }

    /// Forwards an update if it is new, and otherwise counts the message as redundant.
    fn message(&self, node: &mut Versions, ctx: &mut Context<'_, Self>, from: NodeId, update: &Update) {
        let held = version(node, update.subject);
        if held >= update.version {
            ctx.mark("newer").not_newer(*update, || held);
            return ctx.knew_it();
        }
        store_and_forward(node, ctx, *update, from, Means::Rumor);
        ctx.note(Note::Needed(*update));
    }

    fn timer(&self, _: &mut Versions, _: &mut Context<'_, Self>, _: Infallible) {}

    fn alarm(&self, timer: Infallible) -> Alarm<'_> {
        match timer {}
    }

    /// Describes a message to the network model: an 8-byte datagram that carries an update.
    fn wire(&self, _: &Update) -> Wire {
        Wire { kind: 0, payload: 8, tells: true, opens: true, stream: false }
    }

    fn carries(&self, message: &Update, update: Update) -> bool {
        message.covers(update)
    }

    /// Returns whether a node has `update`. It forwards at once, so it is never still spreading (`Infective`).
    fn knowledge(&self, node: &Versions, update: Update) -> Knowledge {
        if version(node, update.subject) >= update.version { Knowledge::Removed } else { Knowledge::Susceptible }
    }

    fn view(&self, node: &Versions) -> View {
        let known = node.iter().map(|(&subject, &version)| Known::new(Update { subject, version }, false));
        View { known: known.collect(), ..View::default() }
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    /// Hashes a node's state into the run's digest, which shows whether a replay is identical.
    fn fingerprint(&self, node: &Versions, hasher: &mut Fingerprint) {
        for (subject, &version) in node {
            hasher.add(subject.number().into());
            hasher.add(version.into());
        }
    }

    /// Estimates the nodes' heap memory in bytes, for the checkpoint budget.
    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Versions>, (): &()) -> usize {
        nodes.map(|node| node.len() * size_of::<Update>()).sum()
    }
}

/// Optional: describes the protocol as pseudocode, which the web page's Code view highlights as it runs.
impl Reporter<Self> for Flood {
    fn listings(&self) -> &'static [Listing] {
        const LINES: &[Line] = &[
            Line::block("receive", "on write or receive(news):").on(&[Trigger::Command, Trigger::Message("update")]),
            Line::new("    if news is newer:").tests("newer"),
            Line::new("        value = news").runs("newer"),
            Line::new("        send(other neighbors, news)").runs("forward").sends(&["update"]),
        ];
        const { &[Listing::new("flood", "Flooding", LINES)] }
    }
}

fn registry() -> Registry {
    Registry::empty().with(Entry::of::<Flood>())
}

/// Searches for a crash schedule that breaks delivery. Flooding never resends, so a node that is down misses the
/// update.
fn find_failure() -> Result<Option<Counterexample>, Box<dyn std::error::Error>> {
    let setup = scenario::read("gossip 8; protocol flood; nodes 5")?;
    Ok(registry().find_failure(&setup, &Search::new(Promise::Delivery, &[FaultKind::Crash]), 0..1_000)?)
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut run = registry().begin(&scenario::read("gossip 8; protocol flood; nodes 20; at 0s inject 1")?)?;
    run.seek(Instant::from_micros(5_000_000));
    let status = run.status();
    println!("{} of {} nodes have the update after {} messages", status.knows, status.nodes, status.sent);
    if let Some(found) = find_failure()? {
        println!("Nodes {:?} miss the update after: {}", found.violation.nodes, found.setup.commands.join("; "));
    }
    Ok(())
}

#[test]
fn a_crash_breaks_delivery() {
    let found = find_failure().unwrap().unwrap();
    let verbs: Vec<_> = found.setup.commands.iter().filter_map(|command| command.split(' ').nth(1)).collect();
    assert_eq!(verbs, ["kill", "inject", "restart"]);
    assert_eq!(found.violation.nodes, found.steps[0].nodes);
}

#[cfg(test)]
gossip_workshop::contract_tests!(registry());
