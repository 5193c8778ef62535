//! The observer that records everything the page shows of a run, in bounded memory.

use super::accusations::Accusations;
use super::flights::{Attempt, Flight, Flights};
use super::series::{Sample, Series, spread};
use super::{Fate, NodeEvent, Observer, Tally};
use crate::protocol::{Belief, DeliveryResult, Means, NodeId, Update};
use crate::time::{Duration, Instant};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The number of recent updates whose spread is recorded per node.
const MAX_SPREADS: usize = 8;
/// The maximum number of lines kept in the log.
const MAX_LOG_LINES: usize = 1 << 13;
/// The largest cluster in which every message gets a line in the log.
const MAX_FULL_LOG_NODES: u32 = 120;
/// In a large cluster, the log lists only this many of the nodes that independently detect the same status change.
const MAX_LOGGED_DETECTORS: u8 = 3;

/// Records a run for the page.
#[derive(Clone, Debug)]
pub struct Recorder {
    nodes: u32,
    watch: Option<Update>,
    /// The update whose spread the page displays: `watch` if set, or else the latest. Cached because it is read for
    /// every message.
    watched: Option<Update>,
    spreads: VecDeque<UpdateSpread>,
    flights: Flights,
    /// The number of messages sent so far, by kind.
    kinds: Vec<u64>,
    series: Series,
    interval: Duration,
    period: Duration,
    next_sample: Instant,
    loads: Vec<Load>,
    /// Redundant messages whose delivery the simulator skipped, and that have yet to be added to their receivers'
    /// traffic. The first list arrives by the next sample, and the second after it.
    skipped: [Vec<Received>; 2],
    /// The next time at which the recorder has work to do: taking a sample, or counting a message in `skipped`.
    next_look: Instant,
    /// The bytes that each node has sent since the last sample. Kept apart from `loads`, because this is written when a
    /// message is sent, and `loads` when it arrives.
    sent: Vec<u32>,
    /// The longest inbox length at any node since the last sample.
    deepest: usize,
    log: VecDeque<Line>,
    lines: u64,
    accusations: Accusations,
    /// For each node, the latest status that another node's failure detector assigned to it, and how many detectors in
    /// a row have assigned that status. Allocated on first use.
    findings: Vec<(Belief, u8)>,
    /// For each node, the last time that any node changed its view of that node's status. A replay that explains the
    /// status can stop at that time.
    last_verdicts: Vec<Instant>,
    /// The nodes that are down because they left.
    departed: BTreeSet<NodeId>,
    /// Each node's last restart since the latest write.
    restarts: BTreeMap<NodeId, Restart>,
    /// The ID of the message that is being handled, and the number of the first log line that its handler can add.
    first_effect: Option<(u32, u64)>,
}

/// The record of how one update spread. Each vector is indexed by node.
#[derive(Clone, Debug)]
pub struct UpdateSpread {
    /// The update that this record describes.
    pub update: Update,
    /// When each node first learned the update, or [`Instant::NEVER`] if it has not.
    pub heard: Vec<Instant>,
    /// The node from which each node first learned the update. [`NodeId::NOBODY`] for the writer and uninformed nodes.
    pub parent: Vec<NodeId>,
    /// How many times each node received the update. Counted only while the page is displaying this update.
    pub times: Vec<u16>,
    /// Whether each node learned the update through anti-entropy.
    pub repaired: Vec<bool>,
}

/// A node's restart.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Restart {
    pub at: Instant,
    /// When and how the node learned the watched update after this restart, even if it had known it before.
    pub learned: Option<(Instant, Means)>,
}

/// The traffic that a node has received since the last sample.
#[derive(Clone, Copy, Debug, Default)]
struct Load {
    messages: u32,
    bytes: u32,
}

/// A received message: its receiver, its size in bytes, and whether it carries the update that the page displays.
type Received = (NodeId, u32, bool);

/// A line of the log.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The time of the event.
    pub at: Instant,
    /// The node at which the event happened. For a message, this is the receiver. For most commands, it is
    /// [`NodeId::NOBODY`].
    pub node: NodeId,
    /// The other node involved, such as a message's sender, or [`NodeId::NOBODY`].
    pub peer: NodeId,
    /// The event that the line reports.
    pub event: Event,
}

/// The event that a log line reports.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// The node wrote or learned an update.
    Learned(Update, Means),
    /// A message of this kind was delivered or failed.
    Message(u8, Fate, DeliveryResult),
    /// The node assigned this status to the line's peer. The `NodeId` is the node that reported the status, if any.
    Believed(Belief, NodeId),
    /// The node was the first to suspect the line's peer or declare it dead, based on its own failure detector.
    Accused(Belief),
    /// A node event occurred, such as a crash or a restart.
    Node(NodeEvent),
    /// The user or the scenario gave this command.
    ///
    /// If the line has a node, the command is waiting for that paused node. If the line's peer is that same node, the
    /// node has stopped and the command is lost.
    Command(String),
}

impl Recorder {
    /// Returns the record of how the watched update spread. See [`watch`](Self::watch).
    pub fn watched_spread(&self) -> Option<&UpdateSpread> {
        let watched = self.watched?;
        self.spreads.iter().find(|spread| spread.update == watched)
    }

    /// Selects the watched update, whose spread the page shows. `None` always selects the latest update.
    pub fn watch(&mut self, update: Option<Update>) {
        self.watch = update;
        self.set_watched();
    }

    fn set_watched(&mut self) {
        self.watched = self.watch.or_else(|| self.spreads.back().map(|spread| spread.update));
    }

    /// Returns the messages that are in flight or ended at or after `since`, in the order sent.
    pub fn flights(&self, since: Instant) -> impl Iterator<Item = &Flight> {
        self.flights.iter().filter(move |flight| flight.arrives >= since)
    }

    /// Returns the undelivered message with this number.
    pub(crate) fn pending_flight(&self, number: u32) -> Option<&Flight> {
        self.flights.pending(number)
    }

    /// Returns which TCP attempt `flight` represents. It must come from [`flights`](Self::flights).
    pub fn attempt(&self, flight: &Flight) -> Attempt {
        self.flights.attempt(flight)
    }

    /// Returns when the protocol wrote the message that left at `sent` and `matches`. Over TCP, that can be earlier,
    /// because of a handshake or a retransmission.
    pub(crate) fn written_at(&self, sent: Instant, matches: impl Fn(&Flight) -> bool) -> Instant {
        let flight = self.flights(sent).find(|flight| flight.sent == sent && matches(flight));
        flight.map_or(sent, |flight| self.attempt(flight).written)
    }

    /// Returns the record of which node first accused each node of having failed.
    pub fn accusations(&self) -> &Accusations {
        &self.accusations
    }

    /// Returns when any node last changed the membership status of `subject`.
    pub(crate) fn last_verdict_on(&self, subject: NodeId) -> Option<Instant> {
        self.last_verdicts.get(subject.index()).copied().filter(|at| *at != Instant::NEVER)
    }

    /// Returns whether a node is down because it left, whatever the other nodes believe.
    pub(crate) fn has_left(&self, node: NodeId) -> bool {
        self.departed.contains(&node)
    }

    /// Returns the time series sampled so far.
    pub fn series(&self) -> &Series {
        &self.series
    }

    /// Returns the number of the first returned line, and the log lines from number `from` on that are still kept.
    pub fn log(&self, from: u64) -> (u64, impl Iterator<Item = &Line>) {
        let first = self.lines - self.log.len() as u64;
        let skipped = from.saturating_sub(first) as usize;
        (first.max(from), self.log.iter().skip(skipped))
    }

    /// Returns each node's last restart since the latest write.
    pub(crate) fn restarts(&self) -> &BTreeMap<NodeId, Restart> {
        &self.restarts
    }

    /// Returns the approximate size of a clone, in bytes.
    pub fn size(&self) -> usize {
        let bytes_per_node = size_of::<Instant>() + size_of::<NodeId>() + 2 + 1;
        self.spreads.len() * bytes_per_node * self.nodes as usize
            + self.flights.size()
            + self.log.len() * size_of::<Line>()
            + self.loads.len() * (size_of::<Load>() + size_of::<u32>())
            + size_of_val(&*self.findings)
            + size_of_val(&*self.last_verdicts)
            + self.restarts.len() * size_of::<(NodeId, Restart)>()
            + self.series.size()
            + self.accusations.size()
    }

    fn watched_spread_mut(&mut self) -> Option<&mut UpdateSpread> {
        match self.watch {
            None => self.spreads.back_mut(),
            Some(watched) => self.spreads.iter_mut().find(|spread| spread.update == watched),
        }
    }

    /// Counts `messages` as received. The loops are kept short so that the cache misses of many counters overlap.
    #[inline(always)]
    fn receive(&mut self, messages: &[Received]) {
        let loads = &mut self.loads[..];
        for (to, bytes, _) in messages {
            let load = &mut loads[to.index()];
            *load = Load { messages: load.messages + 1, bytes: load.bytes.saturating_add(*bytes) };
        }
        let Some(times) = self.watched_spread_mut().map(|spread| &mut spread.times[..]) else { return };
        for (to, ..) in messages.iter().filter(|(.., carries)| *carries) {
            times[to.index()] = times[to.index()].saturating_add(1);
        }
    }

    /// Adds the redundant messages whose delivery was skipped to their receivers' traffic, and takes every sample that
    /// is due before `now`.
    #[inline(never)]
    fn catch_up(&mut self, now: Instant, tally: &Tally, waiting: &dyn Fn() -> usize) {
        loop {
            let mut heard = std::mem::take(&mut self.skipped[0]);
            self.receive(&heard);
            heard.clear();
            self.skipped[0] = heard;
            if now <= self.next_sample {
                break;
            }
            self.sample(tally, waiting());
            self.next_sample = self.next_sample + self.period;
            self.skipped.reverse();
        }
        self.next_look = self.next_sample;
    }

    /// Counts one more node that has itself detected `belief` about `subject`. Returns whether it is among the first
    /// `MAX_LOGGED_DETECTORS` in a row to do so.
    fn is_among_first(&mut self, subject: NodeId, belief: Belief) -> bool {
        self.findings.resize(self.nodes as usize, Default::default());
        let (found, finders) = &mut self.findings[subject.index()];
        (*found, *finders) = (belief, if *found == belief { finders.saturating_add(1) } else { 1 });
        *finders <= MAX_LOGGED_DETECTORS
    }

    /// Adds `bytes` to the traffic of `from`. Also counts one message of this `kind` if `is_new` is set.
    #[inline(always)]
    fn count_sent(&mut self, from: NodeId, kind: u8, bytes: u32, is_new: bool) {
        let (sent, kind) = (&mut self.sent[from.index()], usize::from(kind));
        *sent = sent.saturating_add(bytes);
        if kind >= self.kinds.len() {
            self.kinds.resize(kind + 1, 0);
        }
        self.kinds[kind] += u64::from(is_new);
    }

    fn push_line(&mut self, at: Instant, node: NodeId, peer: NodeId, event: Event) {
        if self.log.len() == MAX_LOG_LINES {
            self.log.pop_front();
        }
        self.log.push_back(Line { at, node, peer, event });
        self.lines += 1;
    }

    /// Moves the last log line, which reports the delivery of `flight`, before the lines that its handler caused.
    fn move_before_effects(&mut self, flight: u32) {
        let Some((_, first)) = self.first_effect.take_if(|(handled, _)| *handled == flight) else { return };
        for index in (1..self.log.len()).rev().take((self.lines - 1 - first) as usize) {
            self.log.swap(index - 1, index);
        }
    }

    /// Takes one sample and resets the per-period counters. `waiting` is the current length of the longest inbox.
    fn sample(&mut self, tally: &Tally, waiting: usize) {
        let mut sample = Sample::of(tally, self.skipped[1].len() as u64, self.nodes, self.next_sample);
        let rounds = self.period.micros() as f64 / self.interval.micros() as f64;
        let mut heard: Vec<u32> = self.loads.iter().map(|load| load.bytes).collect();
        [sample.bytes_in_mean, sample.bytes_in_p95, sample.bytes_in_max] = spread(&mut heard).map(|b| b / rounds);
        [sample.bytes_out_mean, sample.bytes_out_p95, sample.bytes_out_max] =
            spread(&mut self.sent).map(|bytes| bytes / rounds);
        let busiest = self.loads.iter().map(|load| load.messages).max().unwrap_or(0);
        sample.busiest = f64::from(busiest) / rounds;
        sample.deepest_inbox = self.deepest.max(waiting) as f64;
        self.loads.fill(Load::default());
        self.sent.fill(0);
        self.deepest = waiting;
        if self.series.push(&sample, &self.kinds) {
            self.period = self.period * 2;
        }
    }
}

impl UpdateSpread {
    fn new(update: Update, nodes: u32) -> Self {
        let nodes = nodes as usize;
        Self {
            update,
            heard: vec![Instant::NEVER; nodes],
            parent: vec![NodeId::NOBODY; nodes],
            times: vec![0; nodes],
            repaired: vec![false; nodes],
        }
    }
}

impl Observer for Recorder {
    const TRACEABLE: bool = true;

    fn new(nodes: u32, interval: Duration) -> Self {
        Self {
            nodes,
            watch: None,
            watched: None,
            spreads: VecDeque::new(),
            flights: Flights::default(),
            kinds: Vec::new(),
            series: Series::default(),
            interval,
            period: interval,
            next_sample: Instant::ZERO,
            loads: vec![Load::default(); nodes as usize],
            sent: vec![0; nodes as usize],
            skipped: Default::default(),
            next_look: Instant::ZERO,
            deepest: 0,
            log: VecDeque::new(),
            lines: 0,
            accusations: Accusations::default(),
            findings: Vec::new(),
            last_verdicts: Vec::new(),
            departed: BTreeSet::new(),
            restarts: BTreeMap::new(),
            first_effect: None,
        }
    }

    #[inline(always)]
    fn sent(&mut self, flight: &Flight) -> u32 {
        self.count_sent(flight.from, flight.kind, flight.bytes, true);
        // A message that will not arrive has no later event, so log it when it is sent.
        if flight.fate != Fate::Arrives && self.nodes <= MAX_FULL_LOG_NODES {
            let event = Event::Message(flight.kind, flight.fate, DeliveryResult::default());
            self.push_line(flight.sent, flight.to, flight.from, event);
        }
        self.flights.push(*flight)
    }

    fn attempted(&mut self, flight: &Flight, attempt: Attempt) -> u32 {
        self.count_sent(flight.from, flight.kind, flight.bytes, attempt.resends == 0);
        // `Fate::Down` is logged later, when the sender learns that the receiver is down.
        if matches!(flight.fate, Fate::Lost | Fate::Cut) && self.nodes <= MAX_FULL_LOG_NODES {
            let effect = if flight.fate == Fate::Cut { DeliveryResult::WAITS } else { DeliveryResult::default() };
            self.push_line(flight.sent, flight.to, flight.from, Event::Message(flight.kind, flight.fate, effect));
        }
        let number = self.flights.push(*flight);
        self.flights.note_attempt(number, flight.sent, attempt);
        number
    }

    fn abandoned(&mut self, end: &Flight, was_attempted: bool) {
        self.count_sent(end.from, end.kind, 0, !was_attempted);
        if self.nodes <= MAX_FULL_LOG_NODES {
            self.push_line(end.sent, end.to, end.from, Event::Message(end.kind, end.fate, DeliveryResult::CLOSED));
        }
    }

    fn overhead(&mut self, node: NodeId, bytes: u32) {
        self.sent[node.index()] = self.sent[node.index()].saturating_add(bytes);
    }

    fn written(&self, flight: u32) -> Option<Instant> {
        Some(self.attempt(self.flights.look(flight)?).written)
    }

    fn departure(&self, flight: u32) -> Option<Instant> {
        Some(self.flights.pending(flight)?.sent)
    }

    #[inline(always)]
    fn receiving(&mut self, flight: u32) {
        self.first_effect = Some((flight, self.lines));
    }

    #[inline(always)]
    fn ended(&mut self, number: u32, at: Instant, to: NodeId, fate: Fate, effect: DeliveryResult) {
        let Some((from, bytes, kind, carries)) = self.flights.end(number, fate, effect) else { return };
        if fate == Fate::Arrives {
            self.receive(&[(to, bytes, carries)]);
        }
        if self.nodes <= MAX_FULL_LOG_NODES {
            self.push_line(at, to, from, Event::Message(kind, fate, effect));
            self.move_before_effects(number);
        }
    }

    fn dropped(&mut self, number: u32, at: Instant) {
        if let Some(flight) = self.flights.lose(number) {
            self.push_line(
                at,
                flight.to,
                flight.from,
                Event::Message(flight.kind, Fate::Lost, DeliveryResult::default()),
            );
        }
    }

    #[inline(always)]
    fn on_skipped_send(&mut self, mut flight: Flight) {
        flight.end(Fate::Arrives, DeliveryResult::REDUNDANT);
        self.sent(&flight);
        let heard = (flight.to, flight.bytes, flight.carries());
        if flight.arrives > self.next_sample {
            self.skipped[1].push(heard);
        } else {
            self.skipped[0].push(heard);
            self.next_look = self.next_look.min(flight.arrives);
        }
    }

    /// Lets the simulator skip the delivery of redundant messages only in large clusters. Small clusters log every
    /// message, and the log must stay in order.
    #[inline(always)]
    fn skip_deadline(&self) -> Instant {
        if self.nodes > MAX_FULL_LOG_NODES { self.next_sample + self.period } else { Instant::ZERO }
    }

    fn learned(&mut self, at: Instant, node: NodeId, update: Update, held: u32, from: NodeId, means: Means) {
        if means == Means::Own {
            if self.spreads.len() == MAX_SPREADS {
                self.spreads.pop_front();
            }
            self.spreads.push_back(UpdateSpread::new(update, self.nodes));
            self.set_watched();
            self.restarts.clear();
        }
        if let Some(restart) = self.restarts.get_mut(&node)
            && self.watched == Some(update)
        {
            restart.learned = Some((at, means));
        }
        let newer = |spread: &&mut UpdateSpread| {
            let Update { subject, version } = spread.update;
            subject == update.subject && held < version && version <= update.version
        };
        for spread in self.spreads.iter_mut().filter(newer) {
            if spread.heard[node.index()] == Instant::NEVER {
                spread.heard[node.index()] = at;
                spread.parent[node.index()] = from;
                spread.repaired[node.index()] = means == Means::Repair;
            }
        }
        if means == Means::Own || self.nodes <= MAX_FULL_LOG_NODES {
            self.push_line(at, node, from, Event::Learned(update, means));
        }
    }

    fn on_status_change(&mut self, at: Instant, node: NodeId, subject: NodeId, belief: Belief, source: NodeId) {
        if self.last_verdicts.len() <= subject.index() {
            self.last_verdicts.resize(subject.index() + 1, Instant::NEVER);
        }
        self.last_verdicts[subject.index()] = at;
        if self.accusations.on_status_change(at, node, subject, belief, source) {
            self.push_line(at, node, subject, Event::Accused(belief));
        } else if self.nodes <= MAX_FULL_LOG_NODES || source == NodeId::NOBODY && self.is_among_first(subject, belief) {
            // A large cluster logs only the first few nodes to detect a change, since the rest would flood the log.
            self.push_line(at, node, subject, Event::Believed(belief, source));
        }
    }

    fn on_node_event(&mut self, at: Instant, node: NodeId, node_event: NodeEvent) {
        self.accusations.on_node_event(node, &node_event);
        if matches!(node_event, NodeEvent::Restarted | NodeEvent::Wiped) {
            self.restarts.insert(node, Restart { at, learned: None });
        }
        match node_event {
            NodeEvent::Left => _ = self.departed.insert(node),
            NodeEvent::Joined(_) | NodeEvent::Restarted | NodeEvent::Wiped => _ = self.departed.remove(&node),
            _ => {}
        }
        self.push_line(at, node, NodeId::NOBODY, Event::Node(node_event));
    }

    fn node_added(&mut self) {
        self.nodes += 1;
        self.loads.push(Load::default());
        self.sent.push(0);
        for spread in &mut self.spreads {
            spread.heard.push(Instant::NEVER);
            spread.parent.push(NodeId::NOBODY);
            spread.times.push(0);
            spread.repaired.push(false);
        }
    }

    fn command_refused(&mut self, at: Instant, reason: &str) {
        self.push_line(at, NodeId::NOBODY, NodeId::NOBODY, Event::Node(NodeEvent::Replied(reason.into())));
    }

    fn commanded(&mut self, at: Instant, text: String) {
        self.push_line(at, NodeId::NOBODY, NodeId::NOBODY, Event::Command(text));
    }

    fn command_waits(&mut self, at: Instant, node: NodeId, text: &str) {
        self.push_line(at, node, NodeId::NOBODY, Event::Command(text.into()));
    }

    fn command_lost(&mut self, at: Instant, node: NodeId, text: &str) {
        self.push_line(at, node, node, Event::Command(text.into()));
    }

    #[inline(always)]
    fn prefetch(&self, node: NodeId, flight: Option<u32>) -> u32 {
        let Some(flight) = flight.and_then(|number| self.flights.look(number)) else { return self.sent[node.index()] };
        let times = self.spreads.back().map_or(0, |spread| u32::from(spread.times[node.index()]));
        times ^ self.loads[node.index()].messages ^ flight.bytes
    }

    #[inline]
    fn watched(&self) -> Option<Update> {
        self.watched
    }

    #[inline]
    fn clock(&mut self, now: Instant, tally: &Tally, waiting: impl Fn() -> usize) {
        if now > self.next_look {
            self.catch_up(now, tally, &waiting);
        }
    }

    fn waits(&mut self, waiting: usize) {
        self.deepest = self.deepest.max(waiting);
    }
}

#[cfg(test)]
mod tests {
    use super::super::flights::Marks;
    use super::*;

    /// Returns a message from node 1 to node 2 that carries the watched update.
    fn flight(at: Instant, bytes: u32) -> Flight {
        let (from, to) = (NodeId::new(1), NodeId::new(2));
        Flight { sent: at, arrives: at, from, to, bytes, kind: 0, fate: Fate::Arrives, marks: Marks::leaving(true) }
    }

    /// Returns a recording in which node 1 sends 70 bytes to node 2 every second.
    fn chatter(seconds: u64) -> Recorder {
        let mut recorder = Recorder::new(3, Duration::from_secs(1));
        let to = NodeId::new(2);
        for second in 0..seconds {
            let at = Instant::from_micros(second * 1_000_000 + 500_000);
            recorder.clock(at, &Tally::new(3), || 0);
            let flight = recorder.sent(&flight(at, 70));
            recorder.ended(flight, at, to, Fate::Arrives, DeliveryResult::default());
        }
        recorder
    }

    #[test]
    fn inbound_and_outbound_traffic_are_counted_per_node() {
        let Recorder { series, .. } = chatter(4);
        assert_eq!(series.at, [0.0, 1.0, 2.0, 3.0]);
        for (mean, max) in
            [(&series.bytes_out_mean, &series.bytes_out_max), (&series.bytes_in_mean, &series.bytes_in_max)]
        {
            assert_eq!((&mean[1..], &max[1..]), (&[70.0 / 3.0; 3][..], &[70.0; 3][..]));
        }
        assert_eq!(series.busiest, [0.0, 1.0, 1.0, 1.0]);
    }

    #[test]
    fn deliveries_count_toward_the_watched_update() {
        let mut recorder = Recorder::new(2, Duration::from_secs(1));
        let (from, to) = (NodeId::new(1), NodeId::new(2));
        let written = [1, 2].map(|version| Update { subject: from, version });
        for update in written {
            recorder.learned(Instant::ZERO, from, update, update.version - 1, NodeId::NOBODY, Means::Own);
        }
        recorder.watch(Some(written[0]));
        let at = Instant::ZERO;
        let flight = recorder.sent(&flight(at, 1));
        recorder.ended(flight, at, to, Fate::Arrives, DeliveryResult::default());
        assert_eq!(recorder.spreads.iter().map(|spread| spread.times[1]).collect::<Vec<_>>(), [1, 0]);
    }

    #[test]
    fn downsampling_bounds_the_series_and_preserves_rates_per_round() {
        let Recorder { series, .. } = chatter(10_000);
        assert!((1_000..2_048).contains(&series.at.len()));
        assert!(series.at.windows(2).all(|pair| pair[0] < pair[1]));
        assert_eq!((series.bytes_out_max.last(), series.busiest.last()), (Some(&70.0), Some(&1.0)));
    }

    #[test]
    fn an_unchanged_inbox_keeps_its_depth_in_the_next_sample() {
        let mut recorder = Recorder::new(3, Duration::from_secs(1));
        let second = |second: u64| Instant::from_micros(second * 1_000_000);
        recorder.clock(second(1), &Tally::new(3), || 0);
        recorder.waits(5);
        recorder.clock(second(2), &Tally::new(3), || 4);
        recorder.clock(second(3), &Tally::new(3), || 0);
        recorder.clock(second(4), &Tally::new(3), || 0);
        assert_eq!(recorder.series.deepest_inbox, [0.0, 5.0, 4.0, 0.0]);
    }

    #[test]
    fn a_large_cluster_logs_only_the_first_detectors() {
        let mut recorder = Recorder::new(500, Duration::from_secs(1));
        for belief in [Belief::Suspect, Belief::Dead] {
            for finder in (2..=500).map(NodeId::new) {
                recorder.on_status_change(Instant::ZERO, finder, NodeId::new(1), belief, NodeId::NOBODY);
            }
        }
        assert_eq!(recorder.log(0).1.map(|line| line.node.number()).collect::<Vec<_>>(), [2, 3, 4, 5, 2, 3, 4]);
    }

    #[test]
    fn the_log_forgets_its_oldest_lines_and_keeps_their_numbers() {
        let mut recorder = Recorder::new(1, Duration::from_secs(1));
        for _ in 0..MAX_LOG_LINES + 10 {
            recorder.on_node_event(Instant::ZERO, NodeId::new(1), NodeEvent::Killed);
        }
        assert_eq!(recorder.log(0).0, 10);
        assert_eq!(recorder.log(MAX_LOG_LINES as u64).1.count(), 10);
    }
}
