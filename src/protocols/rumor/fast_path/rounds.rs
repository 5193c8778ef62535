//! The fast path for synchronous rounds with fanout 1.
//!
//! A node is two bits: informed at the start of the round, and informed now. A round is one pass over the nodes.

use super::super::Rumor;
use crate::dice::{self, Dice, GAMMA, Purpose, mix, scale};
use crate::fingerprint::Fingerprint;
use crate::protocol::{FastPath, FastPathResult, NodeId, Protocol, RunLimits, Update};
use crate::report::Direction;
use crate::settings::Settings;
use crate::time::Instant;

/// The state of a fast-path run in synchronous rounds. Its buffers are reused across runs.
pub struct Rounds {
    rumor: Rumor,
    nodes: u32,
    /// Two bits per node, 32 nodes per word. A word's low half marks the nodes informed at the start of the round, and
    /// its high half those informed now.
    words: Vec<u64>,
    /// Each node's initial RNG state. In push mode these are in the order of `informed`, and otherwise in node order.
    starts: Vec<u64>,
    /// In push mode, the informed nodes' indices, in the order they learned. `begins` holds each round's offset.
    informed: Vec<u32>,
    begins: Vec<usize>,
    writer: NodeId,
    rounds: u64,
    key: u64,
}

/// The counters of one round.
#[derive(Default)]
struct Count {
    /// Nodes that were informed at the start of the round.
    knew: u64,
    /// Contacts whose target was informed at the start of the round.
    target_knew: u64,
    /// Contacts whose caller and target were both informed at the start of the round.
    both_knew: u64,
}

impl Rounds {
    /// Creates the fast path, or returns `None` unless the fanout is 1 and there is no packet loss.
    pub(super) fn new(rumor: Rumor, settings: &Settings) -> Option<Self> {
        let nodes = settings.nodes;
        let words = vec![0; nodes.div_ceil(32) as usize];
        let listed = if rumor.mode == Direction::Push { nodes as usize + 1 } else { 0 };
        (rumor.fanout == 1 && settings.share("loss") == 0.0).then(|| Self {
            starts: vec![0; nodes as usize + 1],
            informed: vec![0; listed],
            begins: Vec::with_capacity(64),
            writer: NodeId::NOBODY,
            rounds: 0,
            key: 0,
            rumor,
            nodes,
            words,
        })
    }

    fn begin(&mut self, seed: u32, writer: NodeId) {
        self.key = dice::key(u64::from(seed), Purpose::Protocol);
        self.rounds = 0;
        self.writer = writer;
        self.words.fill(0);
        let index = writer.index();
        self.words[index / 32] = 1 << (index % 32) | 1 << (32 + index % 32);
        self.begins.clear();
        if self.rumor.mode == Direction::Push {
            self.begins.extend([0, 1]);
            self.informed[0] = index as u32;
            self.starts[0] = self.start_of(index as u32);
        } else {
            for index in 0..self.nodes {
                self.starts[index as usize] = self.start_of(index);
            }
        }
    }

    fn start_of(&self, index: u32) -> u64 {
        Dice::from_key(self.key, u64::from(index) + 1).state()
    }

    /// Runs a push round, in which each informed node sends to one random peer.
    fn push(&mut self) -> Count {
        let others = self.nodes - 1;
        let senders = self.informed_count();
        let mut end = senders;
        let mut count = Count { knew: senders as u64, ..Count::default() };
        for learned in 0..self.begins.len() - 1 {
            let draws = (self.rounds - learned as u64).wrapping_mul(GAMMA);
            for index in self.begins[learned]..self.begins[learned + 1] {
                let bits = mix(self.starts[index].wrapping_add(draws)) >> 32;
                let pick = scale(bits, others);
                let target = pick + u32::from(pick >= self.informed[index]);
                let word = &mut self.words[target as usize >> 5];
                let known = *word >> (target & 31);
                *word |= 1 << (32 + (target & 31));
                // Branchless append: always write the target, but advance `end` only if it is newly informed.
                self.informed[end] = target;
                end += usize::from(known >> 32 & 1 == 0);
                count.target_knew += known & 1;
            }
        }
        count.both_knew = count.target_knew;
        for index in senders..end {
            self.starts[index] = self.start_of(self.informed[index]);
        }
        self.begins.push(end);
        count
    }

    /// Runs a pull or push-pull round, in which every node contacts one random peer.
    fn exchange(&mut self) -> Count {
        let others = self.nodes - 1;
        let draws = self.rounds.wrapping_mul(GAMMA);
        let tells = u64::from(self.rumor.mode == Direction::PushPull);
        let mut count = Count::default();
        for index in 0..self.words.len() {
            let base = index as u32 * 32;
            let knew = self.words[index];
            let mut heard = 0;
            for bit in 0..(self.nodes - base).min(32) {
                let caller = base + bit;
                let bits = mix(self.starts[caller as usize].wrapping_add(draws)) >> 32;
                let pick = scale(bits, others);
                let target = pick + u32::from(pick >= caller);
                let caller_knew = knew >> bit & 1;
                let word = &mut self.words[target as usize >> 5];
                let target_knew = *word >> (target & 31) & 1;
                *word |= (caller_knew & tells) << (32 + (target & 31));
                heard |= target_knew << bit;
                count.target_knew += target_knew;
                count.both_knew += caller_knew & target_knew;
            }
            self.words[index] |= heard << 32;
            count.knew += u64::from((knew as u32).count_ones());
        }
        count
    }

    /// Copies the current bits to the start-of-round bits for the next round. Returns the number of informed nodes.
    fn turn_over(&mut self) -> u64 {
        let mut known = 0;
        for word in &mut self.words {
            let now = *word >> 32;
            known += u64::from(now.count_ones());
            *word = now | now << 32;
        }
        known
    }

    fn informed_count(&self) -> usize {
        self.begins[self.begins.len() - 1]
    }

    fn now(&self) -> Instant {
        Instant::ZERO + self.rumor.interval * self.rounds
    }

    fn bytes(&self, tells: bool) -> u64 {
        u64::from(self.rumor.wire_of(u32::from(tells)).bytes())
    }

    /// Adds one round to the run's totals.
    fn add(&self, total: &mut FastPathResult, count: &Count, known: u64) {
        let Count { knew, target_knew, both_knew } = *count;
        let contacts = if self.rumor.mode == Direction::Push { knew } else { u64::from(self.nodes) };
        let pushes = if self.rumor.mode == Direction::Pull { 0 } else { knew };
        let replies = if self.rumor.mode == Direction::Push { 0 } else { target_knew };
        let needed_pushes = pushes - if pushes > 0 { both_knew } else { 0 };
        let needed = needed_pushes + if replies > 0 { replies - both_knew } else { 0 };
        let now = self.now();
        let learned = known - knew;
        total.events += u64::from(self.nodes) + contacts + replies;
        total.sent += contacts + replies;
        total.delivered += contacts + replies;
        total.telling += pushes + replies;
        total.bytes += (pushes + replies) * self.bytes(true) + (contacts - pushes) * self.bytes(false);
        total.useful += needed;
        total.redundant += pushes + replies - needed;
        total.needed += needed;
        total.needed_sum = total.needed_sum + now.since(Instant::ZERO) * needed;
        total.heard += learned;
        total.delay_sum = total.delay_sum + now.since(Instant::ZERO) * learned;
        if learned > 0 {
            total.last = now;
        }
    }
}

impl FastPath for Rounds {
    fn run(&mut self, seed: u32, writer: NodeId, limits: RunLimits) -> FastPathResult {
        self.begin(seed, writer);
        let mut total =
            FastPathResult { update: Update { subject: writer, version: 1 }, knowing: 1, ..FastPathResult::default() };
        let max_rounds = limits.latest.micros() / self.rumor.interval.micros();
        let nodes = u64::from(self.nodes);
        let goes_on = |knowing| knowing < nodes || !limits.ends_when_all_know;
        while goes_on(total.knowing) && self.rounds < max_rounds {
            self.rounds += 1;
            let count = match self.rumor.mode {
                Direction::Push => self.push(),
                Direction::Pull | Direction::PushPull => self.exchange(),
            };
            let known = self.turn_over();
            self.add(&mut total, &count, known);
            total.knowing = known;
        }
        total.at = if goes_on(total.knowing) { limits.latest } else { self.now() };
        total
    }

    fn fingerprint(&self, hasher: &mut Fingerprint) {
        let pushes = self.rumor.mode == Direction::Push;
        let mut drawn = vec![if pushes { 0 } else { self.rounds }; self.nodes as usize];
        for (learned, ends) in self.begins.windows(2).enumerate() {
            for index in &self.informed[ends[0]..ends[1]] {
                drawn[*index as usize] = self.rounds - learned as u64;
            }
        }
        let (ignorant, knowing) = self.rumor.plain_nodes(self.writer);
        for index in 0..self.nodes {
            let knows = self.words[index as usize / 32] >> (index % 32) & 1 == 1;
            let dice = self.start_of(index).wrapping_add(drawn[index as usize].wrapping_mul(GAMMA));
            hasher.add(1 << 63);
            hasher.add(dice);
            self.rumor.fingerprint(if knows { &knowing } else { &ignorant }, hasher);
        }
    }
}
