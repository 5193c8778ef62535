//! Read-only queries about a run.
//!
//! This file has those of [`Simulation`] itself. `cluster` and `world` offer them without the protocol's type, so that
//! the code above is compiled only once. `predicates` and `ending` decide what holds in a run, and whether it can end.

mod cluster;
mod detection_time;
mod ending;
pub(crate) mod predicates;
mod world;

pub(crate) use cluster::Cluster;
pub(crate) use detection_time::DetectionTime;
pub use ending::{Ending, Until};
pub(crate) use ending::{ending, ending_for, has_reached_neighbors, has_spread_ended, may_miss_nodes};
pub use world::Truth;
pub(crate) use world::{Sent, World};

use super::command::Timed;
use super::{DeliveryCondition, Host, InFlightMessage, QueuedEvent, Simulation, interval};
use crate::belief::{Census, Countdown};
use crate::fingerprint::Fingerprint;
use crate::observe::shards::Shards;
use crate::observe::{Observer, Tally};
use crate::protocol::{Alarm, Belief, Effect, Knowledge, Means, NodeId, Note, Protocol, Range, Update};
use crate::report::{Clocks, Mechanisms};
use crate::settings::Settings;
use crate::sim::clock::Turn;
use crate::sim::network::Cuts;
use crate::time::{Duration, Instant};
use crate::topology::Topology;
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::rc::Rc;

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Returns how the protocol works under the current settings.
    pub(crate) fn mechanisms(&self) -> &Mechanisms {
        self.mechanisms.get_or_init(|| Rc::new(self.protocol.reporter().mechanisms(&self.settings)))
    }

    /// Returns the current simulated time.
    pub fn now(&self) -> Instant {
        self.now
    }

    /// Returns the current settings, including changes made during the run.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns all commands, both executed and pending.
    pub fn commands(&self) -> &[Timed] {
        &self.commands
    }

    /// Returns the run's counters.
    #[doc(alias = "counters")]
    pub fn tally(&self) -> &Tally {
        &self.tally
    }

    /// Returns the observer.
    pub fn observer(&self) -> &O {
        &self.observer
    }

    /// Returns the protocol, configured with the current settings.
    pub fn protocol(&self) -> &P {
        &self.protocol
    }

    /// Returns the protocol state of `node`.
    pub fn node(&self, node: NodeId) -> &P::Node {
        &self.nodes[node.index()].state
    }

    /// Returns the storage that nodes share.
    pub(crate) fn commons(&self) -> &P::Commons {
        &self.commons
    }

    /// Returns the current readings of a node's wall clock and monotonic clock.
    pub(crate) fn clocks(&self, node: NodeId) -> Clocks {
        match &self.machines {
            Some(machines) => Clocks { wall: machines.local(node, self.now), steady: machines.steady(node, self.now) },
            None => Clocks { wall: self.now, steady: self.now },
        }
    }

    /// Returns whether `node` is up. A paused node counts as up.
    pub fn is_up(&self, node: NodeId) -> bool {
        self.nodes[node.index()].meta.up
    }

    /// Returns the error message of `node`, if it is down because it crashed itself.
    pub fn fault(&self, node: NodeId) -> Option<&str> {
        self.faults.get(&node).map(|why| &**why)
    }

    /// Returns the process generation of `node`: the number of times that it has crashed or left.
    pub fn process_epoch(&self, node: NodeId) -> u16 {
        self.nodes[node.index()].meta.process_epoch
    }

    /// Returns the zone of `node`. Zones are numbered from 1.
    pub fn zone(&self, node: NodeId) -> u32 {
        super::network::zone(node, self.settings.int("zones"), self.settings.nodes)
    }

    /// Returns the topology, which lists each node's neighbors.
    pub fn topology(&self) -> &Topology {
        &self.topology
    }

    /// Returns whether any command has yet to run or to finish, such as a rolling restart in progress.
    pub fn awaits_commands(&self) -> bool {
        self.next_command < self.commands.len() || self.starts_due > 0 || self.has_commands_due()
    }

    /// Returns the number of commands that have run.
    pub fn executed(&self) -> usize {
        self.next_command
    }

    /// Returns the number of messages and deferred message parts waiting at `node`.
    pub fn inbox(&self, node: NodeId) -> usize {
        self.machines.as_ref().map_or(0, |machines| machines.depth(node))
    }

    /// Returns how long a message would wait in the longer of a node's two link queues.
    pub(crate) fn link_wait(&self, node: NodeId) -> Duration {
        self.machines.as_ref().map_or(Duration::ZERO, |machines| machines.link_wait(node, self.now))
    }

    /// Returns each undelivered message, after the observer's ID for it and its sender.
    pub(crate) fn undelivered_messages(&self) -> impl Iterator<Item = (u32, NodeId, &P::Message)> {
        self.messages.iter().map(|(_, in_flight)| (in_flight.flight, in_flight.from, &in_flight.message))
    }

    /// Returns the results that undelivered replies to service lookups carry.
    pub(crate) fn lookup_replies(&self) -> Vec<crate::report::LookupResult> {
        let reporter = self.protocol.reporter();
        self.messages.iter().filter_map(|(_, in_flight)| reporter.lookup_reply(&in_flight.message)).collect()
    }

    /// Returns the largest [`inbox`](Self::inbox) length of any node.
    pub fn deepest_inbox(&self) -> usize {
        self.machines.as_ref().map_or(0, |machines| machines.deepest())
    }

    /// Returns whether the process of `node` is paused.
    #[doc(alias = "is_paused")]
    pub fn is_frozen(&self, node: NodeId) -> bool {
        self.machines.as_ref().is_some_and(|machines| machines.is_frozen(node))
    }

    /// Returns whether a partition or a cut is in effect.
    pub fn is_cut(&self) -> bool {
        self.network.is_cut()
    }

    /// Returns the partition and the cuts that are in effect, if any.
    pub fn cuts(&self) -> Option<&Cuts> {
        self.network.cuts()
    }

    /// Returns whether every packet is lost: the loss is 100%, and the clock is not round-based.
    pub(crate) fn loses_everything(&self) -> bool {
        self.network.is_loss_total() && self.tcp.is_on
    }

    /// Returns the groups of senders and receivers between which UDP is blocked.
    pub fn udp_blocks(&self) -> &[(Vec<NodeId>, Vec<NodeId>)] {
        self.network.udp_blocks()
    }

    /// Returns the approximate size of a clone in bytes, not counting the observer.
    pub fn size(&self) -> usize {
        let node = size_of::<Host<P::Node>>() + size_of::<Turn<P::Timer>>();
        let heap = self.protocol.heap(self.nodes.iter().map(|host| &host.state), &self.commons);
        let messages = self.messages.len() * size_of::<InFlightMessage<P::Message>>();
        let monitor = self.monitor().map_or(0, |monitor| monitor.size());
        self.nodes.len() * node + heap + monitor + self.queue.size() + messages + self.tcp.size()
    }

    /// Returns the number of messages in flight, including those waiting in an inbox or a TCP stream.
    pub fn in_flight(&self) -> usize {
        self.messages.len()
    }

    /// Returns whether any message in flight carries an update.
    #[doc(alias = "has_update_in_flight")]
    pub fn telling_in_flight(&self) -> bool {
        self.messages.iter().any(|(_, in_flight)| self.protocol.wire(&in_flight.message).tells)
    }

    /// Returns whether any undelivered message satisfies `counts(sender, receiver, carries_update)`. Unlike
    /// [`is_arriving`](Self::is_arriving), this includes messages that wait in a TCP connection or an inbox.
    pub(crate) fn is_undelivered(&self, counts: &dyn Fn(NodeId, NodeId, bool) -> bool) -> bool {
        self.messages
            .iter()
            .any(|(_, in_flight)| counts(in_flight.from, in_flight.to, self.protocol.wire(&in_flight.message).tells))
    }

    /// Returns the sender and receiver of an undelivered message that forwards an operator's command with this purpose,
    /// if there is one.
    pub(crate) fn forwarded_command(&self, intent: crate::report::Intent) -> Option<(NodeId, NodeId)> {
        let mut messages = self.messages.iter().map(|(_, in_flight)| in_flight);
        let in_flight =
            messages.find(|in_flight| self.protocol.reporter().forwards(&in_flight.message) == Some(intent))?;
        Some((in_flight.from, in_flight.to))
    }

    /// Returns whether a message is scheduled to arrive for which `counts(sender, receiver)` is true.
    pub(crate) fn is_arriving(&self, counts: &dyn Fn(NodeId, NodeId) -> bool) -> bool {
        let is_wanted = |in_flight: &InFlightMessage<_>| {
            in_flight.condition != DeliveryCondition::Dropped && counts(in_flight.from, in_flight.to)
        };
        let mut found = false;
        if self.messages.iter().any(|(_, in_flight)| is_wanted(in_flight)) {
            self.queue.each(&mut |_, queued| {
                if let QueuedEvent::Arrival(slot) | QueuedEvent::Landed(slot) = *queued {
                    found = found || is_wanted(&self.messages[slot as usize]);
                }
            });
        }
        found
    }

    /// Returns the current time in rounds: [`now`](Self::now) divided by [`interval`](Self::interval).
    pub fn round(&self) -> f64 {
        self.now.seconds() / self.interval().seconds()
    }

    /// Returns the length of a gossip round: the `interval` setting if the protocol has one, or else 1 second.
    pub fn interval(&self) -> Duration {
        interval(&self.settings)
    }

    /// Returns the membership status that `observer` assigns to `subject`.
    #[doc(alias = "member status")]
    pub fn belief(&self, observer: NodeId, subject: NodeId) -> Belief {
        self.protocol.belief(&self.commons, observer, subject)
    }

    /// Returns, for each node, how many running nodes assign it each membership status. Returns `None` if the protocol
    /// does not track membership.
    #[doc(alias = "status counts")]
    pub fn census(&self) -> Option<Cow<'_, Census>> {
        self.protocol.census(&self.commons)
    }

    /// Returns the pending suspicion timeouts of `observer`, with their end times converted to simulated time.
    pub fn countdowns(&self, observer: NodeId) -> Vec<Countdown> {
        let mut countdowns = self.protocol.reporter().countdowns(&self.nodes[observer.index()].state);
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

    /// Returns the due time and description of each pending timer of `node`, in no particular order.
    pub fn timers(&self, node: NodeId) -> Vec<(Instant, Alarm<'_>)> {
        let here = self.process_epoch(node);
        let mut timers = Vec::new();
        self.queue.each(&mut |at, queued| match queued {
            QueuedEvent::Timer { node: whose, process_epoch, timer } if *whose == node && *process_epoch == here => {
                timers.push((at, self.protocol.alarm(*timer)));
            }
            _ => {}
        });
        if let Some(period) = self.clock.period() {
            for turn in self
                .rounds
                .due
                .iter()
                .chain(&self.rounds.turns)
                .filter(|turn| turn.node == node && turn.process_epoch == here)
            {
                timers.push((Instant::ZERO + period * turn.round, self.protocol.alarm(turn.timer)));
            }
        }
        timers
    }

    /// Returns the time of each node's next gossip turn and the interval between its turns, indexed by node.
    ///
    /// The entry is `None` for a node that is down or has no periodic timer. This scans the whole event queue.
    pub fn next_turns(&self) -> Vec<Option<(Instant, Duration)>> {
        let mut next: Vec<Option<(Instant, Duration)>> = vec![None; self.nodes.len()];
        let mut note = |at: Instant, node: NodeId, process_epoch: u16, timer: P::Timer| {
            let meta = &self.nodes[node.index()].meta;
            let Some(every) =
                self.protocol.alarm(timer).every.filter(|_| meta.up && meta.process_epoch == process_epoch)
            else {
                return;
            };
            let first = &mut next[node.index()];
            if first.is_none_or(|(earliest, _)| at < earliest) {
                *first = Some((at, every));
            }
        };
        self.queue.each(&mut |at, queued| {
            if let QueuedEvent::Timer { node, process_epoch, timer } = queued {
                note(at, *node, *process_epoch, *timer);
            }
        });
        if let Some(period) = self.clock.period() {
            for Turn { round, node, process_epoch, timer } in self.rounds.due.iter().chain(&self.rounds.turns) {
                note(Instant::ZERO + period * *round, *node, *process_epoch, *timer);
            }
        }
        next
    }

    /// Returns the text value that `inject` wrote in an update, if any. A corrupted version has the same text.
    #[doc(alias = "value")]
    pub fn word(&self, news: Update) -> Option<&str> {
        self.injected_text.get(news)
    }

    /// Returns whether `remove` wrote an update.
    pub(crate) fn is_removal(&self, update: Update) -> bool {
        self.injected_text.removals.contains(&update)
    }

    /// Returns whether only `remove` wrote an update. A node that lost its disk can reuse the version for a value.
    fn is_only_removal(&self, update: Update) -> bool {
        let count = |updates: &[Update]| updates.iter().filter(|other| **other == update).count();
        self.is_removal(update) && count(self.tally.order()) <= count(&self.injected_text.removals)
    }

    /// Returns what a removal deleted, such as `“pear”`. Returns `None` for any other update, and for a decrement.
    pub(crate) fn deleted_by(&self, removal: Update) -> Option<String> {
        const MAX_NAMED: usize = 3;
        let writes =
            self.injected_text.deleted.get(&removal).filter(|_| !self.is_counter() && self.is_only_removal(removal))?;
        // Several writes can add the same element to a set.
        let names = BTreeSet::from_iter(writes.iter().map(|write| self.name(*write)));
        Some(match names.len() {
            0 => "nothing".into(),
            1..=MAX_NAMED => Vec::from_iter(names).join(", "),
            count => format!("{count} values"),
        })
    }

    /// Returns whether every write is an increment or a decrement, whatever its text.
    pub(super) fn is_counter(&self) -> bool {
        self.settings.has("merge") && self.settings.choice("merge") == "counter"
    }

    /// Returns a short name for an update: its injected text, the protocol's name for it, "removal", or else a letter
    /// (A to Z, then A2, B2 and so on) by its position among all writes. Returns `None` if it has no name and was not
    /// written in this run.
    pub(crate) fn short_name(&self, update: Update) -> Option<String> {
        if self.is_counter() && (self.tally.of(update).is_some() || self.pending_writes().contains(&update)) {
            return Some(if self.is_removal(update) { "-1" } else { "+1" }.into());
        }
        let given = self.word(update).map(String::from).or_else(|| self.protocol.reporter().update_name(update));
        let given = given.or_else(|| self.is_only_removal(update).then(|| "removal".into()));
        given.or_else(|| update.letter_among(self.tally.order(), &self.pending_writes()))
    }

    /// Returns the updates that the handler that just ran has written. Its effects have not been applied yet, so
    /// `tally` does not list them.
    pub(super) fn pending_writes(&self) -> Vec<Update> {
        let mut writes = Vec::new();
        for effect in &self.effects {
            if let Effect::Note(Note::Learned { update, means: Means::Own, .. }) = effect {
                writes.push(*update);
            }
        }
        writes
    }

    /// Like [`short_name`](Self::short_name), but returns `None` for a corrupted version without text, so that the
    /// caller shows the corrupted number instead.
    pub(super) fn intact_name(&self, update: Update) -> Option<String> {
        if update.version & Update::CORRUPT_BIT != 0 && self.word(update).is_none() {
            None
        } else {
            self.short_name(update)
        }
    }

    /// Returns an update's name for use in a sentence: its short name in quotes, or else its writer and version.
    pub fn name(&self, news: Update) -> String {
        match (self.intact_name(news), news.subject) {
            (Some(name), _) => format!("“{name}”"),
            (None, NodeId::NOBODY) => format!("update {}", news.version),
            (None, writer) => format!("{writer}:{}", news.version),
        }
    }

    /// Returns the index of the protocol-defined group that `node` belongs to.
    pub fn group(&self, node: NodeId) -> usize {
        self.protocol.group(&self.nodes[node.index()].state)
    }

    /// Returns the ranges of the key ring that `node` holds, each with `true` if it serves the range and `false` if it
    /// only keeps a replica.
    pub fn ranges(&self, node: NodeId) -> Vec<(Range, bool)> {
        self.protocol.ranges(node, &self.nodes[node.index()].state, &self.commons)
    }

    /// Returns the availability of the shards, or `None` if the protocol has no shards.
    pub fn shards(&self) -> Option<Shards> {
        let ring = self.protocol.ring().filter(|ring| ring.has_shards)?;
        Some(Shards::on_ring(ring, &mut self.ids().map(|node| (self.is_up(node), self.ranges(node)))))
    }

    /// Returns the peers of `node` in the broadcast tree, each with `true` for eager push and `false` for sending on
    /// request.
    pub fn links(&self, node: NodeId) -> Vec<(NodeId, bool)> {
        self.protocol.reporter().links(&self.nodes[node.index()].state)
    }

    /// Returns whether `node` lacks `update`, is spreading it, or has stopped spreading it.
    pub fn knowledge(&self, node: NodeId, update: Update) -> Knowledge {
        self.protocol.knowledge(&self.nodes[node.index()].state, update)
    }

    /// Returns a hash of the time, the counters and every node's state, for checking that two runs are identical.
    pub fn digest(&self) -> u64 {
        let mut hasher = Fingerprint::default();
        hasher.add(self.now.micros());
        self.tally.fingerprint(&mut hasher);
        for Host { meta, state } in &self.nodes {
            hasher.add(u64::from(meta.up) << 63 | u64::from(meta.process_epoch));
            hasher.add(meta.dice.state());
            self.protocol.fingerprint(state, &mut hasher);
        }
        self.protocol.fingerprint_commons(&self.commons, &mut hasher);
        self.injected_text.fingerprint(&mut hasher);
        hasher.value()
    }
}
