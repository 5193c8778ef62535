//! Models the machines that nodes run on: clock skew, pauses, processing time, bounded inboxes and limited bandwidth.
//!
//! A message leaves through the sender's link, crosses the network, enters through the receiver's link, waits in the
//! inbox, and is handled. Overload arises here: when messages come faster than a link or a node can take them, they
//! queue up and delay later ones. This model costs nothing until a setting or a command enables it.
//!
//! ```text
//!            inbox, oldest first        what a protocol defers, newest first
//!   link ──▶ ░░░░░░░░░░░░░░░░░ ─ read ─▶ high   ░░░░░  ─▶ handled when the inbox is empty
//!                                 │      normal ░░░░░  ─▶ handled when no high-priority part is left
//!                                 └─▶ the rest is handled at once
//! ```
//!
//! Reading a message from the inbox takes one processing time, and so does handling each deferred part. The
//! `inbox` setting is the capacity of each of the three queues.

use crate::knob::{Kind, Knob, Zero};
use crate::protocol::{NodeId, Priority, Wire};
use crate::settings::Settings;
use crate::time::{Duration, Instant};
use std::collections::VecDeque;

/// Returns what zero stands for in one of [`KNOBS`], or `None` if it is taken literally.
pub(crate) fn zero_meaning(name: &str) -> Option<Zero> {
    (name == "capacity").then_some(Zero::NoLimit)
}

/// The settings that apply to all machines.
#[doc(alias = "SETTINGS")]
pub const KNOBS: &[Knob] = &[
    Knob {
        name: "handling",
        label: "Processing time",
        help: "How long a node takes to process each message or deferred task while the others wait; 0ms means no \
               delay.",
        source: "0ms: simulator default; raise it to see queues build up",
        default: "0ms",
        kind: Kind::Time(Duration::ZERO, Duration::from_secs(60)),
        group: "machine",
        live: true,
    },
    Knob {
        name: "inbox",
        label: "Inbox size",
        help: "The capacity of a node's inbox and of each of its queues of deferred tasks. A full queue drops \
               messages.",
        source: "1024: memberlist's HandoffQueueDepth (config.go), and roughly what its 2 MB socket buffer holds",

        default: "1024",
        kind: Kind::Int(1, 1_000_000),
        group: "machine",
        live: true,
    },
    Knob {
        name: "drop",
        label: "Inbox drop policy",
        help: "Which message a full inbox drops. newest: the incoming message. oldest: the message that has waited \
               longest.",
        source: "newest: what a full socket buffer does",
        default: "newest",
        kind: Kind::Choice(&["newest", "oldest"]),
        group: "machine",
        live: true,
    },
    Knob {
        name: "capacity",
        label: "Link capacity",
        help: "The bandwidth of each node's link in bytes per second, in each direction; 0 means no limit.",
        source: "no limit; a gigabit link carries 125000000",
        default: "0",
        kind: Kind::Int(0, 1_000_000_000_000),
        group: "machine",
        live: true,
    },
    Knob {
        name: "buffer",
        label: "Link buffer",
        help: "The number of bytes that can queue for a node's link in each direction. Datagrams that do not fit are \
               dropped.",
        source: "262144: a typical socket buffer",
        default: "262144",
        kind: Kind::Int(1, 1_000_000_000_000),
        group: "machine",
        live: true,
    },
];

/// The machines of all nodes in a run. `T` is the timer type, and `M` the type of a deferred message part.
#[derive(Clone)]
pub struct Machines<T, M> {
    handling: Duration,
    inbox: usize,
    drop_oldest: bool,
    capacity: u64,
    buffer: u64,
    machines: Vec<Machine<T, M>>,
}

#[derive(Clone)]
struct Machine<T, M> {
    clock: WallClock,
    frozen: bool,
    /// This machine's processing time, if a `slow` command has overridden the `handling` setting.
    handling: Option<Duration>,
    waiting: VecDeque<Waiting<T, M>>,
    /// The number of timers in `waiting`. They do not count toward the inbox's capacity.
    timers: usize,
    /// The deferred message parts with their senders, as one stack per priority.
    deferred: [Vec<(NodeId, M)>; 2],
    /// Whether the event that ends the current processing time is in the event queue.
    busy: bool,
    out_free: Instant,
    in_free: Instant,
}

/// A clock with an offset and drift. At simulated time `set` it read `shown`, and it has run `drift` parts per million
/// fast since then.
#[derive(Clone, Copy, Debug, Default)]
struct WallClock {
    set: Instant,
    shown: Instant,
    drift: i64,
    /// The sum of all jumps applied to the clock, in microseconds.
    moved: i64,
}

/// An item that is waiting for a node to handle it.
#[derive(Clone, Debug)]
pub enum Waiting<T, M> {
    /// An unread message, identified by its slot among the messages in flight.
    Message(u32),
    /// A deferred part of a message, with its sender.
    DeferredPart(NodeId, M),
    /// A timer that came due while the process was paused. The number is how many times the node had stopped when it
    /// set the timer.
    Timer(u16, T),
}

/// The result of offering a message to a node's inbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// The message bypasses the inbox, and the caller should deliver it at once.
    Handled,
    /// The message was queued, because the node is busy or paused.
    Waits,
    /// The message was queued at an idle node. The caller should handle it after this processing time.
    Begins(Duration),
    /// The inbox is full, and the caller should drop the message in this slot: the new one or the oldest.
    Drops(u32),
}

/// Returns whether the settings need the machine model, because they set a processing time or a link capacity.
pub fn wanted(settings: &Settings) -> bool {
    settings.time("handling") > Duration::ZERO || settings.whole("capacity") > 0
}

impl<T: Copy, M: Clone> Machines<T, M> {
    /// Creates idle machines for `nodes` nodes.
    pub fn new(nodes: u32, settings: &Settings) -> Self {
        let machines = vec![Machine::idle(); nodes as usize];
        let (handling, inbox, drop_oldest, capacity, buffer) = (Duration::ZERO, 1, false, 0, 0);
        let mut all = Self { handling, inbox, drop_oldest, capacity, buffer, machines };
        all.configure(settings);
        all
    }

    pub(super) fn add_node(&mut self) {
        self.machines.push(Machine::idle());
    }

    /// Applies changed settings.
    pub fn configure(&mut self, settings: &Settings) {
        self.handling = settings.time("handling");
        self.inbox = settings.int("inbox") as usize;
        self.drop_oldest = settings.choice("drop") == "oldest";
        self.capacity = settings.whole("capacity");
        self.buffer = settings.whole("buffer");
    }

    /// Queues a message on the sender's link. Returns the time until it has left, or `None` if the buffer is full.
    ///
    /// A stream message is never dropped. Backpressure makes it wait longer instead.
    #[inline(never)]
    pub fn depart(&mut self, from: NodeId, wire: Wire, now: Instant) -> Option<Duration> {
        let buffer = if wire.stream { u64::MAX } else { self.buffer };
        pass(&mut self.machines[from.index()].out_free, self.capacity, buffer, wire.bytes(), now)
    }

    /// Like [`depart`](Self::depart), but for the receiver's incoming link.
    pub fn receive(&mut self, to: NodeId, wire: Wire, now: Instant) -> Option<Duration> {
        let buffer = if wire.stream { u64::MAX } else { self.buffer };
        pass(&mut self.machines[to.index()].in_free, self.capacity, buffer, wire.bytes(), now)
    }

    /// Returns how long a message would wait at `now` in the longer of a node's two link queues.
    pub(crate) fn link_wait(&self, node: NodeId, now: Instant) -> Duration {
        let machine = &self.machines[node.index()];
        machine.out_free.max(machine.in_free).since(now)
    }

    /// Offers the message in the given slot to the inbox of `to`.
    pub fn admit(&mut self, to: NodeId, slot: u32) -> Admission {
        let (inbox, drop_oldest) = (self.inbox, self.drop_oldest);
        let handling = self.handling_of(to);
        let machine = &mut self.machines[to.index()];
        if !machine.frozen && !machine.busy && handling == Duration::ZERO {
            return Admission::Handled;
        }
        let mut dropped = None;
        if machine.waiting.len() - machine.timers >= inbox {
            let is_message = |waiting: &Waiting<T, M>| matches!(waiting, Waiting::Message(_));
            let oldest = if drop_oldest { machine.waiting.iter().position(is_message) } else { None };
            match oldest.and_then(|index| machine.waiting.remove(index)) {
                Some(Waiting::Message(oldest)) => dropped = Some(oldest),
                _ => return Admission::Drops(slot),
            }
        }
        machine.waiting.push_back(Waiting::Message(slot));
        if let Some(dropped) = dropped {
            return Admission::Drops(dropped);
        }
        if machine.frozen || machine.busy {
            return Admission::Waits;
        }
        machine.busy = true;
        Admission::Begins(handling)
    }

    /// Queues a timer for later if the node is paused. Returns whether it did.
    pub fn postpones(&mut self, node: NodeId, process_epoch: u16, timer: T) -> bool {
        let machine = &mut self.machines[node.index()];
        if machine.frozen {
            machine.waiting.push_back(Waiting::Timer(process_epoch, timer));
            machine.timers += 1;
        }
        machine.frozen
    }

    /// Returns whether `node` has a nonzero processing time.
    pub fn takes_time(&self, node: NodeId) -> bool {
        self.handling_of(node) > Duration::ZERO
    }

    /// Defers a part of a message from `from`. Returns `false`, and drops the part, if its queue is full.
    pub fn defer(&mut self, node: NodeId, priority: Priority, from: NodeId, part: M) -> bool {
        let heap = &mut self.machines[node.index()].deferred[priority as usize];
        let has_capacity = heap.len() < self.inbox;
        if has_capacity {
            heap.push((from, part));
        }
        has_capacity
    }

    /// Removes and returns the next item for `node` to handle, and marks the node as idle. Returns `None` if the node
    /// is paused or nothing is waiting.
    pub fn next(&mut self, node: NodeId) -> Option<Waiting<T, M>> {
        let machine = &mut self.machines[node.index()];
        machine.busy = false;
        if machine.frozen {
            return None;
        }
        let part = |heap: &mut Vec<_>| heap.pop().map(|(from, part)| Waiting::DeferredPart(from, part));
        let next = machine.waiting.pop_front().or_else(|| machine.deferred.iter_mut().find_map(part));
        machine.timers -= usize::from(matches!(next, Some(Waiting::Timer(..))));
        next
    }

    /// Starts work on the next waiting item, and returns its processing time. The caller must call [`next`](Self::next)
    /// after that time.
    ///
    /// Returns `None` if nothing is waiting, or if the node is paused or already busy.
    pub fn resume(&mut self, node: NodeId) -> Option<Duration> {
        let handling = self.handling_of(node);
        let machine = &mut self.machines[node.index()];
        if machine.frozen || machine.busy || machine.timers + machine.depth() == 0 {
            return None;
        }
        machine.busy = true;
        Some(if matches!(machine.waiting.front(), Some(Waiting::Timer(..))) { Duration::ZERO } else { handling })
    }

    /// Pauses the node's process. It runs no handlers, but messages still reach its inbox.
    #[doc(alias = "pause")]
    pub fn freeze(&mut self, node: NodeId) {
        self.machines[node.index()].frozen = true;
    }

    /// Resumes the node's paused process.
    #[doc(alias = "unpause")]
    pub fn thaw(&mut self, node: NodeId) {
        self.machines[node.index()].frozen = false;
    }

    /// Overrides the processing time of one node.
    pub fn slow(&mut self, node: NodeId, handling: Duration) {
        self.machines[node.index()].handling = Some(handling);
    }

    /// Returns whether a `slow` command makes a node take longer per message than the `handling` setting says.
    pub(crate) fn is_slow(&self, node: NodeId) -> bool {
        self.handling_of(node) > self.handling
    }

    /// Resets the machine after its process has stopped. Returns the messages and timers that were waiting, and
    /// discards deferred parts.
    pub fn crash(&mut self, node: NodeId) -> VecDeque<Waiting<T, M>> {
        let machine = &mut self.machines[node.index()];
        machine.frozen = false;
        machine.busy = false;
        machine.timers = 0;
        machine.deferred.iter_mut().for_each(Vec::clear);
        std::mem::take(&mut machine.waiting)
    }

    /// Moves a node's wall clock by `offset` microseconds.
    pub fn set_clock(&mut self, node: NodeId, offset: i64, now: Instant) {
        let clock = &mut self.machines[node.index()].clock;
        let shown = clock.show(now);
        // Cap the reading, so that repeated jumps leave room for a protocol to add durations without overflow.
        let latest = Duration::LONGEST.micros() * 1_000;
        let moved = shown.micros().saturating_add_signed(offset).min(latest.max(shown.micros()));
        let moved_now = moved as i64 - shown.micros() as i64;
        let (shown, moved) = (Instant::from_micros(moved), clock.moved + moved_now);
        *clock = WallClock { set: now, shown, drift: clock.drift, moved };
    }

    /// Makes a node's clock run fast by `millionths` parts per million, or slow if that is negative.
    pub fn set_drift(&mut self, node: NodeId, millionths: i64, now: Instant) {
        let clock = &mut self.machines[node.index()].clock;
        *clock = WallClock { set: now, shown: clock.show(now), drift: millionths, moved: clock.moved };
    }

    /// Returns the reading of a node's wall clock at simulated time `now`.
    pub fn local(&self, node: NodeId, now: Instant) -> Instant {
        self.machines[node.index()].clock.show(now)
    }

    /// Returns the reading of a node's monotonic clock, which drifts like the wall clock but ignores its jumps.
    #[doc(alias = "monotonic")]
    pub fn steady(&self, node: NodeId, now: Instant) -> Instant {
        let clock = self.machines[node.index()].clock;
        Instant::from_micros(clock.show(now).micros().saturating_add_signed(-clock.moved))
    }

    /// Converts a duration on a node's drifting clock to simulated time.
    ///
    /// A nonzero duration never becomes zero, since a repeating timer could then fire forever in one instant.
    pub fn real(&self, node: NodeId, after: Duration) -> Duration {
        let drift = self.machines[node.index()].clock.drift;
        let real = i128::from(after.micros()) * 1_000_000 / i128::from(1_000_000 + drift);
        Duration::from_micros(u64::try_from(real).unwrap_or(u64::MAX / 2).max(after.micros().min(1)))
    }

    /// Returns the total number of unread messages in all inboxes.
    pub fn message_count(&self) -> usize {
        self.machines.iter().map(|machine| machine.waiting.len() - machine.timers).sum()
    }

    /// Returns the number of unread messages and deferred parts waiting at `node`.
    pub fn depth(&self, node: NodeId) -> usize {
        self.machines[node.index()].depth()
    }

    /// Returns how many unread messages and overdue timers wait at a node.
    pub(super) fn backlog(&self, node: NodeId) -> usize {
        self.machines[node.index()].waiting.len()
    }

    /// Returns the largest [`depth`](Self::depth) of any node.
    pub fn deepest(&self) -> usize {
        self.machines.iter().map(Machine::depth).max().unwrap_or(0)
    }

    /// Returns whether `node` is paused.
    #[doc(alias = "is_paused")]
    pub fn is_frozen(&self, node: NodeId) -> bool {
        self.machines[node.index()].frozen
    }

    fn handling_of(&self, node: NodeId) -> Duration {
        self.machines[node.index()].handling.unwrap_or(self.handling)
    }
}

impl<T, M> Machine<T, M> {
    fn idle() -> Self {
        Self {
            clock: WallClock::default(),
            frozen: false,
            handling: None,
            waiting: VecDeque::new(),
            timers: 0,
            deferred: [const { Vec::new() }; 2],
            busy: false,
            out_free: Instant::ZERO,
            in_free: Instant::ZERO,
        }
    }

    fn depth(&self) -> usize {
        self.waiting.len() - self.timers + self.deferred.iter().map(Vec::len).sum::<usize>()
    }
}

impl WallClock {
    fn show(self, now: Instant) -> Instant {
        let elapsed = i128::from(now.since(self.set).micros());
        let shown = i128::from(self.shown.micros()) + elapsed + elapsed * i128::from(self.drift) / 1_000_000;
        Instant::from_micros(u64::try_from(shown).unwrap_or(0))
    }
}

/// Queues `bytes` on a link that is busy until `free`, and updates `free`. `capacity` is in bytes per second, and 0
/// means unlimited. Returns the time until the bytes are through, or `None` if more than `buffer` bytes are already
/// queued.
fn pass(free: &mut Instant, capacity: u64, buffer: u64, bytes: u32, now: Instant) -> Option<Duration> {
    if capacity == 0 {
        return Some(Duration::ZERO);
    }
    let waits = free.since(now);
    let queued = u128::from(waits.micros()) * u128::from(capacity) / 1_000_000;
    if queued > u128::from(buffer) {
        return None;
    }
    let takes = Duration::from_micros(u64::from(bytes) * 1_000_000 / capacity);
    *free = now + waits + takes;
    Some(waits + takes)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    #[test]
    fn a_link_carries_its_capacity_and_no_more() {
        let mut free = Instant::ZERO;
        let now = Instant::ZERO;
        assert_eq!(pass(&mut free, 1_000, 1_500, 1_000, now), Some(SECOND));
        assert_eq!(pass(&mut free, 1_000, 1_500, 1_000, now), Some(SECOND * 2));
        assert_eq!(pass(&mut free, 1_000, 1_500, 1_000, now), None, "2,000 bytes wait already");
        assert_eq!(pass(&mut free, 1_000, 1_500, 1_000, now + SECOND), Some(SECOND * 2));
        assert_eq!(pass(&mut free, 0, 1_500, 1_000, now), Some(Duration::ZERO), "no limit");
    }

    #[test]
    fn deferred_parts_follow_the_inbox_by_priority_then_newest_first() {
        let node = NodeId::new(1);
        let mut machines = Machines::<(), &str> {
            handling: Duration::ZERO,
            inbox: 2,
            drop_oldest: false,
            capacity: 0,
            buffer: 0,
            machines: vec![Machine::idle()],
        };
        let mut put = |priority, part| machines.defer(node, priority, node, part);
        assert!(put(Priority::Normal, "dead") && put(Priority::High, "alive") && put(Priority::High, "alive later"));
        assert!(!put(Priority::High, "too many"));
        machines.freeze(node);
        assert_eq!(machines.admit(node, 7), Admission::Waits);
        machines.thaw(node);
        let mut taken = Vec::new();
        while machines.resume(node).is_some() {
            taken.push(match machines.next(node) {
                Some(Waiting::DeferredPart(_, part)) => part,
                _ => "a message",
            });
        }
        assert_eq!(taken, ["a message", "alive later", "alive", "dead"]);
    }

    #[test]
    fn clocks_jump_and_drift() {
        let mut clock = WallClock { set: Instant::ZERO, shown: Instant::from_micros(5_000_000), drift: 0, moved: 0 };
        assert_eq!(clock.show(Instant::ZERO + SECOND), Instant::from_micros(6_000_000));
        clock.drift = 100_000;
        assert_eq!(clock.show(Instant::ZERO + SECOND * 10), Instant::from_micros(16_000_000));
        clock.drift = -1_000_000;
        assert_eq!(clock.show(Instant::ZERO + SECOND * 10), Instant::from_micros(5_000_000));
    }
}
