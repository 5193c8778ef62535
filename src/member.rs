//! A node outside the simulator, of any protocol that can be a process, behind one face: bytes in, bytes out.

use crate::host::{Host, Times};
use crate::knob::Problem;
use crate::protocol::{Belief, Effect, Effectiveness, Info, NodeId, Note, Order, Portable, Start, Update, View, Wire};
use crate::registry::{Problems, prepare};
use crate::settings::{ABSENT, Settings, Setup};
use std::rc::Rc;

/// A protocol behind one face.
#[derive(Clone, Copy)]
pub struct Entry {
    /// What is fixed about it.
    pub info: Info,
    open: fn(&Setup, NodeId, u64) -> Opened,
}

/// A node that has not started, and the settings as they were read; or what is wrong with them.
pub type Opened = Result<(Settings, Box<dyn Member>), Problems>;

impl Entry {
    pub const fn of<P: Portable>() -> Self {
        Self { info: P::INFO, open: open::<P> }
    }

    /// Whether members come and go by saying so, and know nobody before.
    pub fn has_members(&self) -> bool {
        self.info.knobs.iter().any(|knob| knob.name == ABSENT.name)
    }

    pub fn open(&self, setup: &Setup, me: NodeId, luck: u64) -> Opened {
        (self.open)(setup, me, luck)
    }
}

/// What a node wants done.
pub enum Wish {
    /// Carry this to that node. The updates are those of its own that it tells.
    Send { to: NodeId, bytes: Vec<u8>, wire: Wire, tells: Vec<Update> },
    /// Tell who watches.
    Note(Note),
    /// Answer who has ordered something.
    Say(Rc<str>),
    /// End the process, in good order.
    Quit,
    /// End it by a fault of its own.
    Fault(Rc<str>),
}

/// One running node.
pub trait Member {
    /// Another that stands where this one does.
    fn copy(&self) -> Box<dyn Member>;
    /// The process starts.
    fn start(&mut self, now: Times, how: Start);
    /// Something has come; the answer is what it did. `None`: it was no message that a node of this cluster could send, and changed
    /// nothing.
    fn hear(&mut self, now: Times, from: NodeId, bytes: &[u8]) -> Option<Effectiveness>;
    /// Somebody who speaks no more than JSON tells these updates; `None` if this protocol has no message for that.
    fn listen(&mut self, now: Times, from: NodeId, updates: Vec<Update>) -> Option<Effectiveness>;
    /// So many nodes have come so far, and each knows all of them.
    fn meet(&mut self, nodes: u32);
    /// Another remembers so many writes of this node.
    fn recall(&mut self, now: Times, from: NodeId, writes: u32);
    /// Nothing listens at `to`.
    fn refused(&mut self, now: Times, to: NodeId);
    /// Somebody wants something.
    fn order(&mut self, now: Times, order: Order<'_>) -> Result<(), Problem>;
    /// Fires the timers that are due.
    fn wake(&mut self, now: Times);
    /// When that is wanted next, in microseconds of the steady clock.
    fn due(&self) -> Option<u64>;
    /// What it wants done, in order.
    fn wishes(&mut self) -> Vec<Wish>;
    /// What it holds.
    fn view(&self) -> View;
    /// What it believes of another.
    fn belief(&self, subject: NodeId) -> Belief;
    /// Whether its protocol tells the living from the dead.
    fn believes(&self) -> bool;
}

#[derive(Clone)]
struct Real<P: Portable> {
    host: Host<P>,
    me: NodeId,
    nodes: u32,
}

fn open<P: Portable>(setup: &Setup, me: NodeId, luck: u64) -> Opened {
    let (settings, _) = prepare::<P>(setup)?;
    if settings.has("merge") && settings.choice("merge") != "newest" {
        let message = "Real nodes support only merge=newest. Use the simulation for other merge rules.";
        return Err(vec![Problem::new("merge", message)]);
    }
    let host = Host::<P>::new(&settings, me, luck).map_err(|problem| vec![problem])?;
    let nodes = settings.nodes;
    Ok((settings, Box::new(Real { host, me, nodes })))
}

impl<P: Portable> Member for Real<P> {
    fn copy(&self) -> Box<dyn Member> {
        Box::new(self.clone())
    }

    fn start(&mut self, now: Times, how: Start) {
        self.host.start(now, how);
    }

    fn hear(&mut self, now: Times, from: NodeId, bytes: &[u8]) -> Option<Effectiveness> {
        let message: P::Message = postcard::from_bytes(bytes).ok()?;
        let is_plausible = self.host.protocol().is_plausible(&message, self.me, self.nodes);
        is_plausible.then(|| self.host.message(now, from, &message))
    }

    fn listen(&mut self, now: Times, from: NodeId, updates: Vec<Update>) -> Option<Effectiveness> {
        let message = self.host.protocol().foreign_gossip(updates)?;
        let is_plausible = self.host.protocol().is_plausible(&message, self.me, self.nodes);
        is_plausible.then(|| self.host.message(now, from, &message))
    }

    fn meet(&mut self, nodes: u32) {
        self.host.meet(nodes.min(self.nodes));
    }

    fn recall(&mut self, now: Times, from: NodeId, writes: u32) {
        self.host.recall(now, from, writes);
    }

    fn refused(&mut self, now: Times, to: NodeId) {
        self.host.refused(now, to);
    }

    fn order(&mut self, now: Times, order: Order<'_>) -> Result<(), Problem> {
        self.host.order(now, order)
    }

    fn wake(&mut self, now: Times) {
        self.host.wake(now);
    }

    fn due(&self) -> Option<u64> {
        self.host.due().map(|at| at.micros())
    }

    fn wishes(&mut self) -> Vec<Wish> {
        let wishes = self.host.wishes();
        let protocol = self.host.protocol();
        let known =
            || self.host.view().known.into_iter().map(|row| Update { subject: row.origin, version: row.version });
        let wish = |effect| match effect {
            Effect::Send(to, message) => {
                let wire = protocol.wire(&message);
                let tells =
                    if wire.tells { known().filter(|own| protocol.carries(&message, *own)).collect() } else { vec![] };
                let bytes = postcard::to_stdvec(&message).expect("our own messages can be written");
                Wish::Send { to, bytes, wire, tells }
            }
            Effect::Note(note) => Wish::Note(note),
            Effect::Say(answer) => Wish::Say(answer),
            Effect::Quit => Wish::Quit,
            Effect::Fault(why) => Wish::Fault(why),
            Effect::Timer(..) | Effect::Tick(..) | Effect::Again(_) => unreachable!("a host sees to these itself"),
        };
        wishes.into_iter().map(wish).collect()
    }

    fn view(&self) -> View {
        self.host.view()
    }

    fn belief(&self, subject: NodeId) -> Belief {
        self.host.belief(subject)
    }

    fn believes(&self) -> bool {
        self.host.believes()
    }
}
