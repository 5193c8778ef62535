//! A member whose only road to the others is a relay: a phone in class. It hears and says lines of text.
//!
//! ```text
//!             3 1734433201000000 00a1f2…            from whom, when it was sent, the message
//!             write / recount / refused 5           an order; nobody is there
//!             room 12                               so many have come so far
//!   relay ─────────────────────────────────▶ phone
//!         ◀─────────────────────────────────
//!             sends 5 0 24 1:1|00b3c4…              what a recording tells of it, and the message; after = by a stream
//!             hears 3 1734433201000000 useful learned:1:1
//!             does suspect:4
//!             fails line 3: there is no …           its program ends by a fault
//! ```

use crate::host::Times;
use crate::member::{Entry, Member, Wish};
use crate::protocol::{Belief, NodeId, Note, Order, Start};
#[cfg(feature = "python")]
use crate::protocols::program::Program;
use crate::protocols::recorded::report;
use crate::protocols::swim::Swim;
use crate::registry::Problems;
use crate::settings::Setup;

/// What phones can speak: what tells the living from the dead and takes news along, and what somebody has written in class.
const PROTOCOLS: &[Entry] = &[
    Entry::of::<Swim>(),
    #[cfg(feature = "python")]
    Entry::of::<Program>(),
];

/// The one that a set-up names.
pub fn protocol(setup: &Setup) -> &'static Entry {
    PROTOCOLS.iter().find(|entry| entry.info.name == setup.protocol).unwrap_or(&PROTOCOLS[0])
}

/// One such member.
pub struct Relayed {
    node: Box<dyn Member>,
    nodes: u32,
    said: String,
}

impl Relayed {
    /// A node that has not started. `luck` must be fresh for each process.
    pub fn new(setup: &Setup, me: u32, luck: u64) -> Result<Self, Problems> {
        let (settings, node) = protocol(setup).open(setup, NodeId::new(me), luck)?;
        Ok(Self { node, nodes: settings.nodes, said: String::new() })
    }

    /// Its process starts, and knows one other; 0 = nobody.
    pub fn start(&mut self, now: Times, door: u32) {
        self.node.start(now, if door == 0 { Start::Recovered } else { Start::Joining(NodeId::new(door)) });
        self.tell(report::does);
    }

    /// A line has come from the relay; what is none changes nothing. Timers that are due fire in any case.
    pub fn hear(&mut self, now: Times, line: &str) {
        match line.split_once(' ').unwrap_or((line, "")) {
            // It may always write.
            ("write", _) => _ = self.node.order(now, Order::Inject),
            ("refused", by) => self.node.refused(now, NodeId::new(by.parse().unwrap_or(0))),
            ("recount", _) => self.recount(),
            ("room", nodes) => self.node.meet(nodes.parse().unwrap_or(1)),
            (from, letter) => _ = self.take_in(now, from, letter),
        }
        self.node.wake(now);
        self.tell(report::does);
    }

    fn take_in(&mut self, now: Times, from: &str, letter: &str) -> Option<()> {
        let (sent, bytes) = letter.split_once(' ')?;
        let (from, sent): (u32, u64) = (from.parse().ok()?, sent.parse().ok()?);
        let effect = self.node.hear(now, NodeId::new(from), &bytes_of(bytes)?)?;
        self.tell(|notes| Some(report::hears(from, sent, effect, notes)));
        Some(())
    }

    /// When [`hear`](Self::hear) is wanted next, if only to look at the time, in microseconds of the steady clock.
    pub fn due(&self) -> Option<u64> {
        self.node.due()
    }

    /// What it has said since this was last asked, a line each.
    pub fn said(&mut self) -> String {
        std::mem::take(&mut self.said)
    }

    /// About how many things it has news.
    pub fn news(&self) -> u32 {
        self.node.view().known.iter().filter(|known| known.version > 0).count() as u32
    }

    /// Whether its protocol tells the living from the dead.
    pub fn believes(&self) -> bool {
        self.node.believes()
    }

    /// Says all that it knows and believes, for who has lost sight of it.
    fn recount(&mut self) {
        let learned = self.node.view().known.into_iter().filter(|known| known.version > 0);
        let learned = learned.map(|known| format!(" learned:{}:{}", known.origin, known.version)).collect::<String>();
        let believed = (1..=self.nodes).map(|node| (node, self.node.belief(NodeId::new(node))));
        let believed = believed.filter(|(_, belief)| *belief != Belief::Unknown);
        let believed = believed.map(|(node, belief)| format!(" {}:{node}", report::belief_word(belief)));
        self.said += &format!("does{learned}{}\n", believed.collect::<String>());
    }

    /// Writes down what the node wants, and before that what it has found.
    fn tell(&mut self, found: impl Fn(&[Note]) -> Option<String>) {
        let (mut notes, mut sends) = (Vec::new(), String::new());
        for wish in self.node.wishes() {
            match wish {
                Wish::Note(note) => notes.push(note),
                Wish::Send { to, bytes, wire, tells } => {
                    let line = report::sends(to, (wire.kind, bytes.len() as u32), &tells);
                    let road = if wire.stream { '=' } else { '|' };
                    sends += &format!("{line}{road}{}\n", text_of(&bytes));
                }
                Wish::Fault(why) => sends += &format!("fails {}\n", why.replace('\n', " ")),
                Wish::Say(_) | Wish::Quit => {}
            }
        }
        self.said.extend(found(&notes).map(|line| line + "\n"));
        self.said += &sends;
    }
}

fn text_of(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

fn bytes_of(text: &str) -> Option<Vec<u8>> {
    let digits = text.as_bytes().chunks(2);
    digits.map(|two| u8::from_str_radix(std::str::from_utf8(two).ok()?, 16).ok()).collect()
}
