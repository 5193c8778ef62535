//! The fast path for push gossip with per-node timers. Events keep their exact order, to the microsecond.
//!
//! Timers need no queue, because they fire in the order of their phases in every round. In-flight messages take four
//! bytes each in a timing wheel, whose slots are sorted when they come due. Once every node is informed, arrival order
//! no longer matters, and the remaining messages are only counted.
//!
//! Within one microsecond, timers fire before messages arrive. The latency is below the interval, so the timers were
//! set before the messages were sent.

use super::super::Rumor;
use crate::dice::{self, Dice, Purpose};
use crate::fingerprint::Fingerprint;
use crate::latency::Latency;
use crate::protocol::{FastPath, FastPathResult, MAX_PEERS, NodeId, Protocol, RunLimits, Update};
use crate::report::Direction;
use crate::settings::{MAX_NODES, Settings};
use crate::time::{Duration, Instant};

/// Log2 of a wheel slot's length in microseconds. No message may arrive in the slot in which it is sent.
const SLOT_BITS: u32 = 10;
/// The number of slots in the wheel. Every message must arrive within one revolution.
const SLOTS: usize = 1_024;
/// The number of bits in a zero-based node index.
const NODE_BITS: u32 = 20;
const NODE: u32 = (1 << NODE_BITS) - 1;
const _: () = assert!(MAX_NODES <= 1 << NODE_BITS && NODE_BITS + SLOT_BITS <= u32::BITS);

/// The state of a fast-path run with per-node timers. Its buffers are reused across runs.
pub struct Timers {
    rumor: Rumor,
    nodes: u32,
    network: NetworkModel,
    /// The timers in firing order, each packed as `phase << NODE_BITS | node index`.
    turns: Vec<u64>,
    /// Each node's RNG, in the order of `turns`. `sent` counts each node's messages, in the same order.
    dice: Vec<Dice>,
    sent: Vec<u32>,
    /// Bit set of the informed nodes.
    knows: Vec<u64>,
    /// In-flight messages by arrival slot, each packed as `microsecond in the slot << NODE_BITS | target index`.
    wheel: Vec<Vec<u32>>,
    on_their_way: usize,
    /// The index in `turns` of the next timer to fire. `round` is the start of its round, in microseconds.
    next: usize,
    round: u64,
    writer: NodeId,
}

/// The fanout and network parameters for sending a node's messages. Mirrors the model in `sim::network`.
#[derive(Clone, Copy)]
struct NetworkModel {
    fanout: usize,
    others: u32,
    /// The minimum delay in microseconds. Delays are uniform in `shortest..shortest + span`.
    shortest: u64,
    span: u64,
    /// The loss probability, scaled to 2^32.
    loss: u64,
    /// The key of the network's RNG streams.
    key: u64,
}

impl Timers {
    /// Creates the fast path, or returns `None` if it does not apply.
    ///
    /// It needs push mode, a fanout below the number of peers, and a constant or uniform latency that is shorter than
    /// the interval and fits the wheel.
    pub(super) fn new(rumor: Rumor, settings: &Settings) -> Option<Self> {
        let (shortest, longest) = match settings.latency("latency") {
            Latency::Constant(delay) => (delay, delay),
            Latency::Uniform(low, high) => (low, high),
            Latency::Exponential(_) | Latency::LogNormal(..) => return None,
        };
        let slot = Duration::from_micros(1 << SLOT_BITS);
        let fits = shortest >= slot && longest < rumor.interval && longest < slot * (SLOTS as u64 - 1);
        let others = settings.nodes - 1;
        let pushes = rumor.mode == Direction::Push && rumor.fanout < others;
        let network = NetworkModel {
            fanout: rumor.fanout as usize,
            others,
            shortest: shortest.micros(),
            span: longest.micros() - shortest.micros() + 1,
            loss: (settings.share("loss") * 4_294_967_296.0) as u64,
            key: 0,
        };
        (fits && pushes).then(|| Self {
            turns: Vec::with_capacity(settings.nodes as usize),
            dice: Vec::with_capacity(settings.nodes as usize),
            sent: vec![0; settings.nodes as usize],
            knows: vec![0; settings.nodes.div_ceil(64) as usize],
            wheel: vec![Vec::new(); SLOTS],
            on_their_way: 0,
            next: 0,
            round: 0,
            writer: NodeId::NOBODY,
            nodes: settings.nodes,
            rumor,
            network,
        })
    }

    fn begin(&mut self, seed: u32, writer: NodeId) {
        let key = |purpose| dice::key(u64::from(seed), purpose);
        let (clock, own) = (key(Purpose::Clock), key(Purpose::Protocol));
        let interval = self.rumor.interval.micros() as f64;
        let phase = |index: u32| (Dice::from_key(clock, u64::from(index) + 1).unit() * interval) as u64;
        self.turns.clear();
        self.turns.extend((0..self.nodes).map(|index| phase(index) << NODE_BITS | u64::from(index)));
        self.turns.sort_unstable();
        self.dice.clear();
        self.dice.extend(self.turns.iter().map(|turn| Dice::from_key(own, u64::from(node_of(*turn)) + 1)));
        self.sent.fill(0);
        self.knows.fill(0);
        self.wheel.iter_mut().for_each(Vec::clear);
        (self.on_their_way, self.next, self.round, self.writer) = (0, 0, 0, writer);
        self.network.key = key(Purpose::Network);
    }

    /// Marks the node at `index` as informed. Returns `true` if it was informed already.
    fn learn(&mut self, index: u32) -> bool {
        let word = &mut self.knows[index as usize >> 6];
        let knew = *word >> (index & 63) & 1 == 1;
        *word |= 1 << (index & 63);
        knew
    }

    /// Returns the time at which the next timer fires, in microseconds.
    fn next_turn(&self) -> u64 {
        self.round + (self.turns[self.next] >> NODE_BITS)
    }

    fn turn_over(&mut self) {
        self.next += 1;
        if self.next == self.turns.len() {
            self.next = 0;
            self.round += self.rumor.interval.micros();
        }
    }

    /// Fires all timers due by `until`, and adds the informed nodes' messages to the wheel.
    fn ring(&mut self, until: u64, count: &mut Count) {
        while self.next_turn() <= until {
            let (at, node) = (self.next_turn(), node_of(self.turns[self.next]));
            count.turns += 1;
            if self.knows[node as usize >> 6] >> (node & 63) & 1 == 1 {
                let (wheel, mut arrive) = (&mut self.wheel, 0);
                let dice = &mut self.dice[self.next];
                count.lost += self.network.tell(node, dice, &mut self.sent[self.next], |delay, target| {
                    let due = at + delay;
                    let within = due as u32 & ((1 << SLOT_BITS) - 1);
                    wheel[(due >> SLOT_BITS) as usize % SLOTS].push(within << NODE_BITS | target);
                    arrive += 1;
                });
                self.on_their_way += arrive;
                count.sent += self.network.fanout as u64;
            }
            self.turn_over();
        }
    }

    /// Processes wheel slots until every node is informed or `end` is reached. Returns the next unprocessed slot.
    ///
    /// With `ends_when_all_know`, sets `end` to the time at which the last node is informed.
    fn spread(&mut self, end: &mut u64, ends_when_all_know: bool, count: &mut Count) -> u64 {
        let mut slot = 0;
        while count.heard + 1 < u64::from(self.nodes) {
            if self.on_their_way == 0 {
                slot = slot.max(self.next_turn() >> SLOT_BITS);
            }
            if slot << SLOT_BITS > *end {
                break;
            }
            let index = slot as usize % SLOTS;
            let mut arrivals = std::mem::take(&mut self.wheel[index]);
            self.on_their_way -= arrivals.len();
            arrivals.sort_unstable();
            for arrival in arrivals.drain(..) {
                let at = slot << SLOT_BITS | u64::from(arrival >> NODE_BITS);
                self.ring(at.min(*end), count);
                if at > *end {
                    break;
                }
                count.delivered += 1;
                if !self.learn(arrival & NODE) {
                    count.heard += 1;
                    count.delays += at;
                    count.last = at;
                    if ends_when_all_know && count.heard + 1 == u64::from(self.nodes) {
                        *end = at;
                    }
                }
            }
            self.wheel[index] = arrivals;
            slot += 1;
            self.ring(((slot << SLOT_BITS) - 1).min(*end), count);
        }
        slot
    }

    /// Finishes a run in which every node is informed, by counting the messages that arrive by `end`.
    fn saturate(&mut self, slot: u64, end: u64, count: &mut Count) {
        for slot in slot..slot + SLOTS as u64 {
            let in_time = |arrival: &&u32| slot << SLOT_BITS | u64::from(**arrival >> NODE_BITS) <= end;
            count.delivered += self.wheel[slot as usize % SLOTS].iter().filter(in_time).count() as u64;
        }
        while self.next_turn() <= end {
            let at = self.next_turn();
            let (node, dice) = (node_of(self.turns[self.next]), &mut self.dice[self.next]);
            let mut arrive = 0;
            count.lost += self.network.tell(node, dice, &mut self.sent[self.next], |delay, _| {
                arrive += u64::from(at + delay <= end);
            });
            count.delivered += arrive;
            count.turns += 1;
            count.sent += self.network.fanout as u64;
            self.turn_over();
        }
    }
}

/// Unpacks the node index from an entry of `Timers::turns`.
fn node_of(turn: u64) -> u32 {
    turn as u32 & NODE
}

impl NetworkModel {
    /// Sends one node's messages for a round, and returns the number lost.
    ///
    /// Calls `arrives` with the delay and target of each message that is not lost.
    #[inline(always)]
    fn tell(&self, node: u32, dice: &mut Dice, sent: &mut u32, mut arrives: impl FnMut(u64, u32)) -> u64 {
        let mut picks = [u32::MAX; MAX_PEERS];
        let mut picked = 0;
        while picked < self.fanout {
            let pick = dice.below(self.others);
            let fresh = !picks[..picked].contains(&pick);
            picks[picked] = pick;
            picked += usize::from(fresh);
        }
        let mut lost = 0;
        for pick in &picks[..picked] {
            *sent = sent.wrapping_add(1);
            let number = (u64::from(node) + 1) << 32 | u64::from(*sent);
            let word = Dice::at(self.key, number).bits();
            let delay = self.shortest + (((word >> 32) * self.span) >> 32);
            if word & 0xffff_ffff < self.loss {
                lost += 1;
            } else {
                arrives(delay, pick + u32::from(*pick >= node));
            }
        }
        lost
    }
}

/// The counters of one run.
#[derive(Default)]
struct Count {
    turns: u64,
    sent: u64,
    lost: u64,
    delivered: u64,
    heard: u64,
    /// The sum of the times at which nodes were first informed, in microseconds. `last` is the latest of them.
    delays: u64,
    last: u64,
}

impl FastPath for Timers {
    fn run(&mut self, seed: u32, writer: NodeId, limits: RunLimits) -> FastPathResult {
        self.begin(seed, writer);
        let (mut count, mut end) = (Count::default(), limits.latest.micros());
        // Timers due at time zero fire before the update is written.
        self.ring(0, &mut count);
        self.learn(writer.index() as u32);
        let slot = self.spread(&mut end, limits.ends_when_all_know, &mut count);
        if count.heard + 1 == u64::from(self.nodes) {
            self.saturate(slot, end, &mut count);
        }
        let Count { turns, sent, lost, delivered, heard, delays, last } = count;
        FastPathResult {
            update: Update { subject: writer, version: 1 },
            at: Instant::from_micros(end),
            events: turns + delivered,
            sent,
            delivered,
            lost,
            bytes: sent * u64::from(self.rumor.wire_of(1).bytes()),
            telling: sent,
            useful: heard,
            redundant: delivered - heard,
            knowing: heard + 1,
            heard,
            delay_sum: Duration::from_micros(delays),
            last: Instant::from_micros(last),
            needed: heard,
            needed_sum: Duration::from_micros(delays),
        }
    }

    fn fingerprint(&self, hasher: &mut Fingerprint) {
        let mut dice = vec![0; self.nodes as usize];
        for (turn, own) in self.turns.iter().zip(&self.dice) {
            dice[node_of(*turn) as usize] = own.state();
        }
        let (ignorant, knowing) = self.rumor.plain_nodes(self.writer);
        for (index, dice) in dice.into_iter().enumerate() {
            let knows = self.knows[index >> 6] >> (index & 63) & 1 == 1;
            hasher.add(1 << 63);
            hasher.add(dice);
            self.rumor.fingerprint(if knows { &knowing } else { &ignorant }, hasher);
        }
    }
}
