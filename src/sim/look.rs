//! What may be asked of a run. Nothing here changes it.

use super::Happening;
use super::command::Timed;
use super::{Gate, Host, Letter, Simulation, interval};
use crate::belief::{Census, Countdown};
use crate::fingerprint::Fingerprint;
use crate::observe::shards::Shards;
use crate::observe::{Observer, Tally};
use crate::protocol::{Alarm, Belief, Effect, Knowledge, Means, NodeId, Note, Protocol, Range, Update};
use crate::report::Clocks;
use crate::settings::Settings;
use crate::sim::clock::Turn;
use crate::sim::network::Cuts;
use crate::time::{Duration, Instant};
use crate::topology::Topology;
use std::borrow::Cow;

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Where the run stands.
    pub fn now(&self) -> Instant {
        self.now
    }

    /// The settings as they are now, live knobs included.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// All commands: those that have acted, and those to come.
    pub fn commands(&self) -> &[Timed] {
        &self.commands
    }

    /// The counters.
    pub fn tally(&self) -> &Tally {
        &self.tally
    }

    /// The observer.
    pub fn observer(&self) -> &O {
        &self.observer
    }

    /// The protocol as configured.
    pub fn protocol(&self) -> &P {
        &self.protocol
    }

    /// One node's state.
    pub fn node(&self, node: NodeId) -> &P::Node {
        &self.nodes[node.index()].state
    }

    /// Returns the storage that nodes share.
    pub(crate) fn commons(&self) -> &P::Commons {
        &self.commons
    }

    /// Returns the time on a node's own clocks.
    pub(crate) fn clocks(&self, node: NodeId) -> Clocks {
        match &self.machines {
            Some(machines) => Clocks { wall: machines.local(node, self.now), steady: machines.steady(node, self.now) },
            None => Clocks { wall: self.now, steady: self.now },
        }
    }

    /// Whether a node is up.
    pub fn is_up(&self, node: NodeId) -> bool {
        self.nodes[node.index()].body.up
    }

    /// Why a node is down that crashed by its own fault.
    pub fn fault(&self, node: NodeId) -> Option<&str> {
        self.faults.get(&node).map(|why| &**why)
    }

    /// How often a node has crashed.
    pub fn life(&self, node: NodeId) -> u16 {
        self.nodes[node.index()].body.life
    }

    /// A node's zone, from 1.
    pub fn zone(&self, node: NodeId) -> u32 {
        super::network::zone(node, self.settings.int("zones"), self.settings.nodes)
    }

    /// The neighbour lists.
    pub fn topology(&self) -> &Topology {
        &self.topology
    }

    /// Whether a command is still to act, or to finish acting.
    pub fn awaits_commands(&self) -> bool {
        self.next_command < self.commands.len() || self.starts_due > 0 || self.has_commands_due()
    }

    /// How many commands have acted.
    pub fn acted(&self) -> usize {
        self.next_command
    }

    /// How many messages wait at a node.
    pub fn inbox(&self, node: NodeId) -> usize {
        self.machines.as_ref().map_or(0, |machines| machines.depth(node))
    }

    /// How many messages wait at the node where most do.
    pub fn deepest_inbox(&self) -> usize {
        self.machines.as_ref().map_or(0, |machines| machines.deepest())
    }

    /// Whether a node's process is frozen.
    pub fn is_frozen(&self, node: NodeId) -> bool {
        self.machines.as_ref().is_some_and(|machines| machines.is_frozen(node))
    }

    /// Whether any road is closed.
    pub fn is_cut(&self) -> bool {
        self.network.is_cut()
    }

    /// The closed roads, if there are any.
    pub fn cuts(&self) -> Option<&Cuts> {
        self.network.cuts()
    }

    /// Returns whether the loss is 100%, and no TCP model that ignores loss is in use.
    pub(crate) fn loses_everything(&self) -> bool {
        self.network.is_loss_total() && self.tcp.model != super::network::Model::Ideal
    }

    /// Returns the groups of senders and receivers between which UDP is blocked.
    pub fn udp_blocks(&self) -> &[(Vec<NodeId>, Vec<NodeId>)] {
        self.network.udp_blocks()
    }

    /// Roughly how many bytes a copy takes, the observer's share excepted.
    pub fn size(&self) -> usize {
        let node = size_of::<Host<P::Node>>() + size_of::<Turn<P::Timer>>();
        let heap = self.protocol.heap(self.nodes.iter().map(|host| &host.state), &self.commons);
        let letters = self.letters.len() * size_of::<Letter<P::Message>>();
        let monitor = self.monitor().map_or(0, |monitor| monitor.size());
        self.nodes.len() * node + heap + monitor + self.queue.size() + letters + self.tcp.size()
    }

    /// How many messages are on their way.
    pub fn in_flight(&self) -> usize {
        self.letters.len()
    }

    /// Whether a message on its way carries an update.
    pub fn telling_in_flight(&self) -> bool {
        self.letters.iter().any(|(_, letter)| self.protocol.wire(&letter.message).tells)
    }

    /// Like [`is_arriving`](Self::is_arriving), but includes messages that wait in a connection or an inbox.
    /// `counts` also learns whether a message carries an update.
    pub(crate) fn is_undelivered(&self, counts: &dyn Fn(NodeId, NodeId, bool) -> bool) -> bool {
        self.letters.iter().any(|(_, letter)| counts(letter.from, letter.to, self.protocol.wire(&letter.message).tells))
    }

    /// Returns the sender and receiver of an undelivered message that passes on an operator's command.
    pub(crate) fn forwarded_command(&self, intent: crate::report::Intent) -> Option<(NodeId, NodeId)> {
        let mut letters = self.letters.iter().map(|(_, letter)| letter);
        let letter = letters.find(|letter| self.protocol.reporter().forwards(&letter.message) == Some(intent))?;
        Some((letter.from, letter.to))
    }

    /// Returns whether the network is about to deliver a message whose sender and receiver `counts` accepts.
    pub(crate) fn is_arriving(&self, counts: &dyn Fn(NodeId, NodeId) -> bool) -> bool {
        let is_wanted = |letter: &Letter<_>| letter.gate != Gate::Dropped && counts(letter.from, letter.to);
        let mut found = false;
        if self.letters.iter().any(|(_, letter)| is_wanted(letter)) {
            self.queue.each(&mut |_, happening| {
                if let Happening::Arrival(slot) | Happening::Landed(slot) = *happening {
                    found = found || is_wanted(&self.letters[slot as usize]);
                }
            });
        }
        found
    }

    /// The round that the run is in: `now` divided by `interval`, where the protocol has one, else by a second.
    pub fn round(&self) -> f64 {
        self.now.seconds() / self.interval().seconds()
    }

    /// The length of a round.
    pub fn interval(&self) -> Duration {
        interval(&self.settings)
    }

    /// What one node believes of another.
    pub fn belief(&self, observer: NodeId, subject: NodeId) -> Belief {
        self.protocol.belief(&self.commons, observer, subject)
    }

    /// How many running nodes believe what of each; `None` if the protocol does not tell the living from the dead.
    pub fn census(&self) -> Option<Cow<'_, Census>> {
        self.protocol.census(&self.commons)
    }

    /// An observer's suspicions that run out, by the clock of the run.
    pub fn countdowns(&self, observer: NodeId) -> Vec<Countdown> {
        let mut countdowns = self.protocol.countdowns(&self.nodes[observer.index()].state);
        for countdown in &mut countdowns {
            countdown.ends = match &self.machines {
                Some(machines) => {
                    let left = countdown.ends.since(machines.steady(observer, self.now));
                    self.now + machines.real(observer, left)
                }
                None => countdown.ends,
            };
        }
        countdowns
    }

    /// The timers of a running node, in no order.
    pub fn timers(&self, node: NodeId) -> Vec<(Instant, Alarm<'_>)> {
        let here = self.life(node);
        let mut timers = Vec::new();
        self.queue.each(&mut |at, happening| match happening {
            Happening::Timer { node: whose, life, timer } if *whose == node && *life == here => {
                timers.push((at, self.protocol.alarm(*timer)));
            }
            _ => {}
        });
        if let Some(period) = self.clock.period() {
            for turn in self.due.iter().chain(&self.turns).filter(|turn| turn.node == node && turn.life == here) {
                timers.push((Instant::ZERO + period * turn.round, self.protocol.alarm(turn.timer)));
            }
        }
        timers
    }

    /// When each running node takes its next turn, and how far apart its turns are; `None` for who takes none. In order of the
    /// nodes. Looks at every event that waits.
    pub fn next_turns(&self) -> Vec<Option<(Instant, Duration)>> {
        let mut next: Vec<Option<(Instant, Duration)>> = vec![None; self.nodes.len()];
        let mut note = |at: Instant, node: NodeId, life: u16, timer: P::Timer| {
            let body = &self.nodes[node.index()].body;
            let Some(every) = self.protocol.alarm(timer).every.filter(|_| body.up && body.life == life) else { return };
            let first = &mut next[node.index()];
            if first.is_none_or(|(earliest, _)| at < earliest) {
                *first = Some((at, every));
            }
        };
        self.queue.each(&mut |at, happening| {
            if let Happening::Timer { node, life, timer } = happening {
                note(at, *node, *life, *timer);
            }
        });
        if let Some(period) = self.clock.period() {
            for Turn { round, node, life, timer } in self.due.iter().chain(&self.turns) {
                note(Instant::ZERO + period * *round, *node, *life, *timer);
            }
        }
        next
    }

    /// The words of a piece of news that has any. A flipped bit of its version does not change them.
    pub fn word(&self, news: Update) -> Option<&str> {
        self.words.get(news)
    }

    /// Returns an update's injected text, its protocol's name for it, or else A, B, … Z, A2, B2 … by its position among
    /// all writes. Returns `None` if nobody wrote it during the run.
    pub(crate) fn short_name(&self, update: Update) -> Option<String> {
        let given = self.word(update).map(String::from).or_else(|| self.protocol.reporter().update_name(update));
        given.or_else(|| update.letter_among(self.tally.order(), &self.pending_writes()))
    }

    /// Returns the writes of the handler that has just run. A trace sees them before the tally does.
    pub(super) fn pending_writes(&self) -> Vec<Update> {
        let mut writes = Vec::new();
        for effect in &self.effects {
            if let Effect::Note(Note::Learned { update, means: Means::Own, .. }) = effect {
                writes.push(*update);
            }
        }
        writes
    }

    /// Like [`short_name`](Self::short_name), but a corrupt version without a word has none: its number shows the fault.
    pub(super) fn intact_name(&self, update: Update) -> Option<String> {
        if update.version & Update::POISON != 0 && self.word(update).is_none() { None } else { self.short_name(update) }
    }

    /// Returns an update's name for a sentence: in quotes, or else its writer and version.
    pub fn name(&self, news: Update) -> String {
        match (self.intact_name(news), news.subject) {
            (Some(name), _) => format!("“{name}”"),
            (None, NodeId::NOBODY) => format!("update {}", news.version),
            (None, writer) => format!("{writer}:{}", news.version),
        }
    }

    /// Which of the protocol's groups a node belongs to.
    pub fn group(&self, node: NodeId) -> usize {
        self.protocol.group(&self.nodes[node.index()].state)
    }

    /// The parts of the protocol's ring that a node has, and whether it answers for each.
    pub fn ranges(&self, node: NodeId) -> Vec<(Range, bool)> {
        self.protocol.ranges(node, &self.nodes[node.index()].state, &self.commons)
    }

    /// How its shards stand, if the protocol has any.
    pub fn shards(&self) -> Option<Shards> {
        let ring = self.protocol.ring().filter(|ring| ring.has_shards)?;
        Some(Shards::on_ring(ring, &mut self.ids().map(|node| (self.is_up(node), self.ranges(node)))))
    }

    /// To whom a node passes news on, at once or only if asked.
    pub fn links(&self, node: NodeId) -> Vec<(NodeId, bool)> {
        self.protocol.links(&self.nodes[node.index()].state)
    }

    /// How a node stands to an update.
    pub fn knowledge(&self, node: NodeId, update: Update) -> Knowledge {
        self.protocol.knowledge(&self.nodes[node.index()].state, update)
    }

    /// One number that two runs share only if they are the same: time, counters, and every node's state.
    pub fn digest(&self) -> u64 {
        let mut print = Fingerprint::default();
        print.add(self.now.micros());
        self.tally.fingerprint(&mut print);
        for Host { body, state } in &self.nodes {
            print.add(u64::from(body.up) << 63 | u64::from(body.life));
            print.add(body.dice.state());
            self.protocol.fingerprint(state, &mut print);
        }
        self.protocol.fingerprint_commons(&self.commons, &mut print);
        self.words.fingerprint(&mut print);
        print.value()
    }
}
