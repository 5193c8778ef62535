//! # Writing a protocol
//!
//! A protocol is the state machine of one node. The simulator calls its handlers, and they respond through a
//! [`Context`]: they send messages, set timers and report what the node has learned. They must not read the system
//! clock, use other random numbers than `ctx.dice`, or iterate over a `HashMap`, because rewinding replays the run.
//!
//! ## A flood
//!
//! Each node forwards each new update to its neighbors, once. That takes the required methods of [`Protocol`], and two
//! optional ones that let the simulator follow an update: `knowledge` and `carries`.
//!
//! ```
//! use gossip_workshop::protocol::*;
//! use gossip_workshop::registry::{Entry, Registry};
//! use gossip_workshop::{fingerprint::Fingerprint, knob::Problem, settings::Settings, sim::scenario, time::Instant};
//! use std::{collections::BTreeMap, convert::Infallible};
//!
//! /// The protocol's own value holds its settings. A flood has none.
//! #[derive(Clone)]
//! struct Flood;
//!
//! /// One node's state: the latest version that it has of each subject.
//! type Versions = BTreeMap<NodeId, u32>;
//!
//! fn version(node: &Versions, subject: NodeId) -> u32 {
//!     node.get(&subject).copied().unwrap_or(0)
//! }
//!
//! fn spread(node: &mut Versions, ctx: &mut Context<'_, Flood>, update: Update, from: NodeId, means: Means) {
//!     let held = node.insert(update.subject, update.version).unwrap_or(0);
//!     // The metrics and the event log are built from notes.
//!     ctx.note(Note::Learned { update, held, from, means });
//!     for peer in ctx.topology.neighbours(ctx.me).filter(|peer| *peer != from) {
//!         ctx.send(peer, update);
//!     }
//! }
//!
//! impl Protocol for Flood {
//!     // 1. Name the protocol, its messages and its types.
//!     const INFO: Info = Info {
//!         name: "flood",
//!         label: "Flooding",
//!         help: "Each node forwards each new update to its neighbors.",
//!         messages: &[MessageKind { name: "update", label: "update", shape: Shape::Push }],
//!         ..Info::PLAIN
//!     };
//!     type Node = Versions;
//!     type Message = Update;
//!     type Timer = Infallible; // A flood sets no timers,
//!     type Commons = (); // and its nodes share no storage.
//!
//!     fn new(_: &Settings) -> Result<Self, Problem> {
//!         Ok(Self)
//!     }
//!     fn node(&self, _: NodeId) -> Versions {
//!         Versions::new()
//!     }
//!
//!     // 2. Handle the four inputs: a start, a timer, a user's command and a message.
//!     fn start(&self, _: &mut Versions, _: &mut Context<'_, Self>, _: Start) {}
//!     fn timer(&self, _: &mut Versions, _: &mut Context<'_, Self>, _: Infallible) {}
//!     fn order(&self, node: &mut Versions, ctx: &mut Context<'_, Self>, order: Order<'_>) {
//!         let update = match order {
//!             Order::Tell(update) => update, // "inject 1 pizza"
//!             _ => Update { subject: ctx.me, version: version(node, ctx.me) + 1 }, // "inject 1"
//!         };
//!         spread(node, ctx, update, NodeId::NOBODY, Means::Own);
//!     }
//!     fn message(&self, node: &mut Versions, ctx: &mut Context<'_, Self>, from: NodeId, update: &Update) {
//!         if version(node, update.subject) >= update.version {
//!             return ctx.knew_it(); // Counts the message as redundant.
//!         }
//!         spread(node, ctx, *update, from, Means::Rumor);
//!         ctx.note(Note::Needed(*update));
//!     }
//!
//!     // 3. Describe timers, messages and nodes, for the network and the display.
//!     fn alarm(&self, timer: Infallible) -> Alarm<'_> {
//!         match timer {}
//!     }
//!     fn wire(&self, _: &Update) -> Wire {
//!         Wire { kind: 0, payload: 8, tells: true, opens: true, stream: false }
//!     }
//!     fn view(&self, node: &Versions) -> View {
//!         let known = node.iter().map(|(&subject, &version)| Known::new(Update { subject, version }, false));
//!         View { known: known.collect(), ..View::default() }
//!     }
//!
//!     // 4. Hash the state for the run's digest, and estimate its size for checkpoints.
//!     fn fingerprint(&self, node: &Versions, hasher: &mut Fingerprint) {
//!         for (subject, &version) in node {
//!             hasher.add(subject.number().into());
//!             hasher.add(version.into());
//!         }
//!     }
//!     fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Versions>, (): &()) -> usize {
//!         nodes.map(|node| node.len() * size_of::<Update>()).sum()
//!     }
//!
//!     // 5. Say which nodes and messages have an update. As in an epidemic, "removed" means no longer spreading it.
//!     fn knowledge(&self, node: &Versions, update: Update) -> Knowledge {
//!         if version(node, update.subject) >= update.version { Knowledge::Removed } else { Knowledge::Susceptible }
//!     }
//!     fn carries(&self, message: &Update, update: Update) -> bool {
//!         message.covers(update)
//!     }
//! }
//!
//! let setup = scenario::read("gossip 8; protocol flood; nodes 20; topology ring; at 0s inject 1")?;
//! let mut run = Registry::empty().with(Entry::of::<Flood>()).begin(&setup)?;
//! run.seek(Instant::from_micros(10_000_000));
//! assert_eq!(run.status().knows, 20);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! ## What to add next
//!
//! Every other method has a default.
//!
//! | To | Use |
//! | --- | --- |
//! | Gossip in rounds | [`Context::tick`] in `start` and `timer`, and [`Context::choose`] for random peers |
//! | Have settings | [`Info::knobs`], read in `new`; [`Protocol::adapt`] to react to a change during a run |
//! | Have commands | [`Info::deeds`], validated in [`Protocol::check`] and handled in `order` |
//! | Lose memory in a crash | [`Protocol::crashed`]; by default, a node keeps all of its state |
//! | Stop spreading | [`Protocol::spreading`] and [`Protocol::silence`], with [`Note::Spreading`] |
//! | Detect failures | [`Protocol::belief`] and [`Protocol::census`], with [`Note::Believes`] |
//! | Use TCP | [`Wire::stream`], [`Protocol::connection`], [`Protocol::refused`] and [`Protocol::timed_out`] |
//! | Accept `add-node` | [`Protocol::CAN_ADD_NODES`], and [`Protocol::grow`] for tables with a row per node |
//! | Show roles | [`Info::groups`] and [`Protocol::group`] |
//! | Show state and pseudocode | [`Protocol::reporter`], with [`Reporter::state`] and [`Reporter::listings`] |
//! | Run as real processes | [`Portable`] |
//!
//! [`contract_tests!`](crate::contract_tests) checks a protocol for determinism and consistent reports.
//! `examples/flood.rs` adds those tests, pseudocode and a search for failures to this flood.

#[cfg(doc)]
use crate::protocol::{Context, Info, Note, Portable, Protocol, Reporter, Wire};
