//! A real node that reaches the others only through a relay, such as a student's phone in class.
//!
//! The node and the relay exchange lines of text:
//!
//! ```text
//!             3 1734433201000000 00a1f2…            a message: sender, send time, bytes in hex
//!             write / recount / refused 5           write an update / report all state / node 5 is unreachable
//!             room 12                               12 nodes have joined so far
//!   relay ─────────────────────────────────▶ phone
//!         ◀─────────────────────────────────
//!             sends 5 0 24 1:1|00b3c4…              a line for the recording, then | and a datagram's bytes
//!             sends 5 3 24=00b3c4… 5c0001…          the same for TCP, with = and the message's `StreamTerms`
//!             hears 3 1734433201000000 useful learned:1:1
//!             does suspect:4
//!             fails line 3: there is no …           the node's program has crashed
//! ```

use crate::host::erased::{Entry, HostEffect, Member};
use crate::protocol::{Belief, NodeId, Note, Order, Start};
#[cfg(feature = "python")]
use crate::protocols::program::Program;
use crate::protocols::recorded::report;
use crate::protocols::swim::Swim;
use crate::registry::Problems;
use crate::report::Clocks;
use crate::settings::Setup;
use crate::sim::transit::StreamTerms;

/// The protocols that phones can run: SWIM with piggybacked updates, and a user's Python program.
const PROTOCOLS: &[Entry] = &[
    Entry::of::<Swim>(),
    #[cfg(feature = "python")]
    Entry::of::<Program>(),
];

/// Returns the protocol that a setup names, or SWIM if phones cannot run that one.
pub fn protocol(setup: &Setup) -> &'static Entry {
    PROTOCOLS.iter().find(|entry| entry.info.name == setup.protocol).unwrap_or(&PROTOCOLS[0])
}

/// A node that exchanges lines of text with a relay.
pub struct Relayed {
    node: Box<dyn Member>,
    nodes: u32,
    said: String,
}

impl Relayed {
    /// Creates a node that has not started yet. `rng_seed` must differ for each process.
    pub fn new(setup: &Setup, me: u32, rng_seed: u64) -> Result<Self, Problems> {
        let (settings, node) = protocol(setup).open(setup, NodeId::new(me), rng_seed)?;
        Ok(Self { node, nodes: settings.nodes, said: String::new() })
    }

    /// Starts the node. `contact` is the seed node to join through, or 0 for none.
    pub fn start(&mut self, now: Clocks, contact: u32) {
        self.node.start(now, if contact == 0 { Start::Recovered } else { Start::Joining(NodeId::new(contact)) });
        self.flush_outputs(report::does);
    }

    /// Handles a line from the relay, ignoring it if it is invalid. Then fires the timers that are due.
    pub fn receive(&mut self, now: Clocks, line: &str) {
        match line.split_once(' ').unwrap_or((line, "")) {
            // Both protocols that phones run (SWIM and Python programs) accept writes, so the result can be ignored.
            ("write", _) => _ = self.node.order(now, Order::Inject),
            ("refused", by) => self.node.refused(now, NodeId::new(by.parse().unwrap_or(0))),
            ("recount", _) => self.report_state(),
            ("room", nodes) => self.node.meet(nodes.parse().unwrap_or(1)),
            (from, letter) => _ = self.receive_message(now, from, letter),
        }
        self.node.wake(now);
        self.flush_outputs(report::does);
    }

    fn receive_message(&mut self, now: Clocks, from: &str, letter: &str) -> Option<()> {
        let (sent, bytes) = letter.split_once(' ')?;
        let (from, sent): (u32, u64) = (from.parse().ok()?, sent.parse().ok()?);
        let effect = self.node.receive(now, NodeId::new(from), &from_hex(bytes)?)?;
        self.flush_outputs(|notes| Some(report::hears(from, sent, effect, notes)));
        Some(())
    }

    /// Returns when to call [`receive`](Self::receive) next to fire timers, in microseconds on the monotonic clock.
    pub fn due(&self) -> Option<u64> {
        self.node.due()
    }

    /// Takes the lines that the node has produced for the relay since the last call.
    #[doc(alias = "take output")]
    pub fn said(&mut self) -> String {
        std::mem::take(&mut self.said)
    }

    /// Returns the number of keys of which this node has a version. Each writer has one key.
    #[doc(alias = "update count")]
    pub fn news(&self) -> u32 {
        self.node.view().known.iter().filter(|known| known.version > 0).count() as u32
    }

    /// Returns whether the protocol detects failures.
    pub fn believes(&self) -> bool {
        self.node.believes()
    }

    /// Reports all of the node's updates and membership states, so that the relay can catch up after missing lines.
    fn report_state(&mut self) {
        let learned = self.node.view().known.into_iter().filter(|known| known.version > 0);
        let learned = learned.map(|known| format!(" learned:{}:{}", known.origin, known.version)).collect::<String>();
        let believed = (1..=self.nodes).map(|node| (node, self.node.belief(NodeId::new(node))));
        let believed = believed.filter(|(_, belief)| *belief != Belief::Unknown);
        let believed = believed.map(|(node, belief)| format!(" {}:{node}", report::belief_word(belief)));
        self.said += &format!("does{learned}{}\n", believed.collect::<String>());
    }

    /// Appends the node's pending outputs to the text for the relay: first one line for its events, which `found`
    /// formats, then a line for each message.
    fn flush_outputs(&mut self, found: impl Fn(&[Note]) -> Option<String>) {
        let (mut notes, mut sends) = (Vec::new(), String::new());
        for host_effect in self.node.take_effects() {
            match host_effect {
                HostEffect::Note(note) => notes.push(note),
                HostEffect::Send { to, bytes, wire, stream, tells } => {
                    let line = report::sends(to, (wire.kind, bytes.len() as u32), &tells);
                    sends += &match stream {
                        Some(terms) => format!("{line}={} {}\n", to_hex(&bytes), write_terms(terms)),
                        None => format!("{line}|{}\n", to_hex(&bytes)),
                    };
                }
                HostEffect::Fault(why) => sends += &format!("fails {}\n", why.replace('\n', " ")),
                HostEffect::Reply(_) | HostEffect::Quit => {}
            }
        }
        self.said.extend(found(&notes).map(|line| line + "\n"));
        self.said += &sends;
    }
}

/// Splits a node's line into the part for the recording and, if it sends a message, the message's bytes in hex and its
/// terms. A datagram has no terms.
pub fn split_line(line: &str) -> (&str, Option<(&str, Option<StreamTerms>)>) {
    if let Some((event, rest)) = line.split_once('=') {
        let (bytes, terms) = rest.split_once(' ').unwrap_or((rest, ""));
        return (event, Some((bytes, Some(read_terms(terms).unwrap_or_default()))));
    }
    match line.split_once('|') {
        Some((event, bytes)) => (event, Some((bytes, None))),
        None => (line, None),
    }
}

fn write_terms(terms: StreamTerms) -> String {
    to_hex(&postcard::to_vec(&terms).expect("numbers can be written"))
}

fn read_terms(text: &str) -> Option<StreamTerms> {
    postcard::from_bytes(&from_hex(text)?).ok()
}

fn to_hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

fn from_hex(text: &str) -> Option<Vec<u8>> {
    let digits = text.as_bytes().chunks(2);
    digits.map(|two| u8::from_str_radix(std::str::from_utf8(two).ok()?, 16).ok()).collect()
}
