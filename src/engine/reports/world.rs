//! A simulation with its protocol's type erased, so that the reports are compiled once and not for every protocol.

use super::Truth;
use crate::belief::Countdown;
use crate::lab::cluster::Cluster;
use crate::lab::{self, DetectionTime, Ending, Until};
use crate::observe::Stall;
use crate::observe::event::Event;
use crate::observe::recorder::Recorder;
use crate::observe::tracer::Tracer;
use crate::observe::{Flight, Observer, Tally};
use crate::protocol::{Alarm, Deed, Knowledge, MessageKind, Needs, NodeId, Note, Protocol, Ring, Update, View, Wire};
use crate::report::listing::Listing;
use crate::report::{Caption, Card, Detector, Fact, Merkle, Progress, Reading, Row};
use crate::report::{CommandPhase, Direction, Intent, Leadership, Origin, PendingLeave, ReplyKind};
use crate::sim::Simulation;
use crate::sim::command::dropping::Target;
use crate::sim::command::{Selection, Timed};
use crate::sim::inspect::exchanges::ExchangeSteps;
use crate::time::{Duration, Instant};
use crate::topology::Topology;
use std::any::Any;
use std::borrow::Cow;
use std::rc::Rc;

/// A message sent during a replay.
#[derive(Clone, Copy)]
pub(crate) struct Sent {
    pub at: Instant,
    pub from: NodeId,
    pub to: NodeId,
    pub wire: Wire,
}

impl Sent {
    pub fn is(&self, flight: &Flight) -> bool {
        (self.at, self.from, self.to, self.wire.kind) == (flight.sent, flight.from, flight.to, flight.kind)
    }
}

/// A callback that receives a sent message, and a function that builds the message's card.
type SendVisitor<'a> = dyn FnMut(Sent, &dyn Fn() -> Card) + 'a;

/// The methods of [`Simulation`] and [`Reporter`](crate::protocol::Reporter) that reports use.
pub(crate) trait World: Cluster {
    fn interval(&self) -> Duration;
    fn topology(&self) -> &Topology;
    fn observer(&self) -> &dyn Any;
    fn monitor(&self) -> Option<&dyn Any>;
    fn detection_time(&self) -> Duration;
    fn gossip_interval(&self) -> Option<Duration>;
    fn group(&self, node: NodeId) -> usize;
    fn is_arriving(&self, counts: &dyn Fn(NodeId, NodeId) -> bool) -> bool;
    fn commands(&self) -> &[Timed];
    fn acted(&self) -> usize;
    fn udp_blocks(&self) -> &[(Vec<NodeId>, Vec<NodeId>)];
    fn stalls(&self, limit: usize) -> Vec<Stall>;
    fn is_queued(&self, from: NodeId, to: NodeId, sent: Instant, kind: u8) -> bool;
    fn ending(&self, until: Until) -> Option<Ending>;
    fn kinds(&self) -> Cow<'_, [MessageKind<'_>]>;
    fn short_name(&self, update: Update) -> Option<String>;
    fn facts(&self, node: NodeId) -> Vec<Fact>;
    fn truth(&self, node: NodeId) -> Truth;
    fn fault(&self, node: NodeId) -> Option<&str>;
    fn wall_clock(&self, node: NodeId) -> Instant;
    fn countdowns(&self, observer: NodeId) -> Vec<Countdown>;
    fn alarms(&self, node: NodeId) -> Vec<(Instant, Alarm<'_>)>;
    fn progress(&self, node: NodeId) -> Progress;
    fn note_origin(&self, node: NodeId, note: &Note) -> Option<Origin>;
    fn links(&self, node: NodeId) -> Vec<(NodeId, bool)>;
    fn state(&self, node: NodeId) -> Card;
    fn member_version(&self, node: NodeId, member: NodeId) -> Option<u32>;
    fn generation(&self, node: NodeId, member: NodeId) -> Option<u32>;
    fn captions(&self) -> &'static [Caption];
    fn detector(&self) -> Option<Detector>;
    fn reading(&self, observer: NodeId, subject: NodeId) -> Option<Reading>;
    fn keys(&self, node: NodeId) -> Vec<String>;
    fn merkle(&self, node: NodeId, peer: NodeId, key: &str) -> Option<Merkle>;
    fn tree_repairs(&self) -> &'static [&'static str];
    fn listings(&self) -> &'static [Listing];
    fn loses_everything(&self) -> bool;
    fn deeds(&self) -> Cow<'_, [Deed<'_>]>;
    fn selected(&self, selection: &Selection, only_up: bool) -> Vec<NodeId>;
    fn leadership(&self, node: NodeId) -> Option<Leadership>;
    fn noun(&self) -> &'static str;
    fn hub(&self) -> Option<NodeId>;
    fn is_undelivered(&self, counts: &dyn Fn(NodeId, NodeId, bool) -> bool) -> bool;
    fn command_phase(&self, node: NodeId, intent: Intent, subject: NodeId) -> Option<CommandPhase>;
    fn pending_leave(&self, node: NodeId, subject: NodeId) -> Option<PendingLeave>;
    fn missing_source(&self, node: NodeId) -> Option<NodeId>;
    fn lists_as_joining(&self, node: NodeId, member: NodeId) -> bool;
    fn reply_kind(&self, command: &str, reply: &str) -> ReplyKind;
    fn may_drop(&self, target: &Target<'_>) -> bool;
    fn is_removal(&self, update: Update) -> bool;
    fn transfer_blockers(&self, node: NodeId) -> Vec<NodeId>;
    fn forwarded_command(&self, intent: Intent) -> Option<(NodeId, NodeId)>;
    fn has_held_input(&self, node: NodeId) -> bool;
    fn is_reactive(&self) -> bool;
    fn relays(&self) -> bool;
    fn needs_live_writer(&self) -> bool;
    fn is_infective(&self, node: NodeId, update: Update) -> bool;
    fn direction(&self) -> Direction;
    fn ring(&self) -> Option<Ring>;
    fn contact_of(&self, node: NodeId) -> Option<NodeId>;
    fn is_silence_final(&self) -> bool;
    fn reconnects(&self, node: NodeId) -> bool;
    fn dials(&self, node: NodeId, peer: NodeId) -> bool;
    fn trusts_gossip(&self, node: NodeId, sender: NodeId) -> Option<bool>;
    #[cfg(feature = "cli")]
    fn has_pending_query(&self, node: NodeId) -> bool;
    fn intent(&self, command: &str) -> Option<Intent>;
    fn plan(&mut self, commands: &[Timed]);
    fn advance(&mut self, until: Instant, max_events: u64) -> u64;
    fn happen(&mut self, until: Instant) -> bool;
    fn tracer(&self) -> Option<&Tracer>;
    fn can_trace_exchanges(&self) -> bool;
    fn trace_exchanges(&mut self);
    fn take_exchange_trace(&mut self) -> (Vec<Rc<Event>>, ExchangeSteps);
    fn capture_sends(&mut self);
    fn drain_sends(&mut self, visit: &mut SendVisitor<'_>);
}

impl dyn World + '_ {
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.settings().nodes).map(NodeId::new)
    }

    /// Returns whether this copy of a run is an earlier state of `present`, on the same branch of its history.
    pub fn leads_to(&self, present: &dyn World) -> bool {
        let (reached, acted) = (self.now(), self.acted());
        reached <= present.now()
            && present.commands().starts_with(&self.commands()[..acted])
            && present.commands().get(acted).is_none_or(|next| next.at >= reached)
    }

    /// Returns an update's name, or its writer and version if nobody wrote it during the run.
    pub fn update_name(&self, update: Update) -> String {
        self.short_name(update).unwrap_or_else(|| format!("{}:{}", update.subject, update.version))
    }

    /// Returns whether a node is neither down nor paused.
    pub fn is_running(&self, node: NodeId) -> bool {
        self.truth(node) == Truth::Running
    }

    /// Returns whether the protocol-specific command with this name makes nodes join the cluster.
    pub fn is_join(&self, command: &str) -> bool {
        self.deeds().iter().any(|deed| deed.name == command && deed.needs == Needs::Newcomers)
    }

    /// Returns the run's recorder.
    ///
    /// # Panics
    ///
    /// Panics in a command-line run, which tracks questions but has no recorder.
    pub fn recorder(&self) -> &Recorder {
        self.observer().downcast_ref().expect("the run is recorded")
    }

    /// Returns the first running node, or node 1 if there is none.
    pub fn first_running(&self) -> NodeId {
        self.nodes().find(|node| self.truth(*node) == Truth::Running).unwrap_or(NodeId::new(1))
    }

    /// Returns the first node that had the watched update, which is the one that the page displays.
    pub fn origin(&self) -> Option<NodeId> {
        let story = self.recorder().watched_story()?;
        self.nodes().min_by_key(|node| (story.heard[node.index()], story.parent[node.index()]))
    }
}

impl<P: Protocol, O: Observer> World for Simulation<P, O> {
    fn interval(&self) -> Duration {
        self.interval()
    }

    fn topology(&self) -> &Topology {
        self.topology()
    }

    fn observer(&self) -> &dyn Any {
        self.observer()
    }

    fn monitor(&self) -> Option<&dyn Any> {
        self.monitor().map(|monitor| monitor as &dyn Any)
    }

    fn detection_time(&self) -> Duration {
        DetectionTime::of(self.protocol().reporter(), self.settings()).all
    }

    fn gossip_interval(&self) -> Option<Duration> {
        self.protocol().reporter().gossip_interval(self.settings())
    }

    fn group(&self, node: NodeId) -> usize {
        self.group(node)
    }

    fn is_arriving(&self, counts: &dyn Fn(NodeId, NodeId) -> bool) -> bool {
        self.is_arriving(counts)
    }

    fn commands(&self) -> &[Timed] {
        self.commands()
    }

    fn udp_blocks(&self) -> &[(Vec<NodeId>, Vec<NodeId>)] {
        self.udp_blocks()
    }

    fn stalls(&self, limit: usize) -> Vec<Stall> {
        self.stalls(limit)
    }

    fn is_queued(&self, from: NodeId, to: NodeId, sent: Instant, kind: u8) -> bool {
        self.is_queued(from, to, sent, kind)
    }

    fn acted(&self) -> usize {
        self.acted()
    }

    fn ending(&self, until: Until) -> Option<Ending> {
        lab::ending_for(self, until, self.observer().watched().unwrap_or_default())
    }

    fn kinds(&self) -> Cow<'_, [MessageKind<'_>]> {
        self.protocol().messages()
    }

    fn short_name(&self, update: Update) -> Option<String> {
        self.short_name(update)
    }

    fn facts(&self, node: NodeId) -> Vec<Fact> {
        self.protocol().reporter().facts(self.node(node))
    }

    fn truth(&self, node: NodeId) -> Truth {
        match (self.is_up(node), self.is_frozen(node)) {
            (false, _) => Truth::Crashed,
            (true, true) => Truth::Paused,
            (true, false) => Truth::Running,
        }
    }

    fn fault(&self, node: NodeId) -> Option<&str> {
        self.fault(node)
    }

    fn wall_clock(&self, node: NodeId) -> Instant {
        self.clocks(node).wall
    }

    fn countdowns(&self, observer: NodeId) -> Vec<Countdown> {
        self.countdowns(observer)
    }

    fn alarms(&self, node: NodeId) -> Vec<(Instant, Alarm<'_>)> {
        self.timers(node)
    }

    fn note_origin(&self, node: NodeId, note: &Note) -> Option<Origin> {
        self.protocol().reporter().note_origin(self.node(node), note)
    }

    fn progress(&self, node: NodeId) -> Progress {
        self.protocol().reporter().progress(self.node(node), self.clocks(node))
    }

    fn links(&self, node: NodeId) -> Vec<(NodeId, bool)> {
        self.links(node)
    }

    fn state(&self, node: NodeId) -> Card {
        let (protocol, node) = (self.protocol(), self.node(node));
        protocol.reporter().state(node).unwrap_or_else(|| default_state(protocol.view(node)))
    }

    fn member_version(&self, node: NodeId, member: NodeId) -> Option<u32> {
        self.protocol()
            .reporter()
            .liveness_counter(node, self.node(node), self.commons(), member)
            .map(|counter| counter.1)
    }

    fn generation(&self, node: NodeId, member: NodeId) -> Option<u32> {
        self.protocol().reporter().generation(node, self.node(node), member)
    }

    fn captions(&self) -> &'static [Caption] {
        self.protocol().reporter().captions()
    }

    fn detector(&self) -> Option<Detector> {
        self.protocol().reporter().detector()
    }

    fn reading(&self, observer: NodeId, subject: NodeId) -> Option<Reading> {
        self.protocol().reporter().reading(self.node(observer), subject, self.clocks(observer))
    }

    fn keys(&self, node: NodeId) -> Vec<String> {
        self.protocol().reporter().keys(self.node(node))
    }

    fn merkle(&self, node: NodeId, peer: NodeId, key: &str) -> Option<Merkle> {
        self.protocol().reporter().merkle(self.node(node), self.commons(), peer, key)
    }

    fn tree_repairs(&self) -> &'static [&'static str] {
        self.protocol().reporter().tree_repairs()
    }

    fn listings(&self) -> &'static [Listing] {
        self.protocol().reporter().listings()
    }

    fn loses_everything(&self) -> bool {
        self.loses_everything()
    }

    fn deeds(&self) -> Cow<'_, [Deed<'_>]> {
        self.protocol().deeds()
    }

    fn selected(&self, selection: &Selection, only_up: bool) -> Vec<NodeId> {
        self.selected(selection, only_up)
    }

    fn leadership(&self, node: NodeId) -> Option<Leadership> {
        self.protocol().reporter().leadership(self.node(node))
    }

    fn is_undelivered(&self, counts: &dyn Fn(NodeId, NodeId, bool) -> bool) -> bool {
        self.is_undelivered(counts)
    }

    fn command_phase(&self, node: NodeId, intent: Intent, subject: NodeId) -> Option<CommandPhase> {
        self.protocol().reporter().command_phase(self.node(node), intent, subject)
    }

    fn pending_leave(&self, node: NodeId, subject: NodeId) -> Option<PendingLeave> {
        self.protocol().reporter().pending_leave(self.node(node), subject)
    }

    fn missing_source(&self, node: NodeId) -> Option<NodeId> {
        self.protocol().reporter().missing_source(self.node(node))
    }

    fn lists_as_joining(&self, node: NodeId, member: NodeId) -> bool {
        self.protocol().reporter().lists_as_joining(self.node(node), self.commons(), member)
    }

    fn reply_kind(&self, command: &str, reply: &str) -> ReplyKind {
        self.protocol().reporter().reply_kind(command, reply)
    }

    fn may_drop(&self, target: &Target<'_>) -> bool {
        self.may_drop(target)
    }

    fn is_removal(&self, update: Update) -> bool {
        self.is_removal(update)
    }

    fn transfer_blockers(&self, node: NodeId) -> Vec<NodeId> {
        self.protocol().reporter().transfer_blockers(self.node(node))
    }

    fn forwarded_command(&self, intent: Intent) -> Option<(NodeId, NodeId)> {
        self.forwarded_command(intent)
    }

    fn has_held_input(&self, node: NodeId) -> bool {
        self.has_held_input(node)
    }

    fn is_reactive(&self) -> bool {
        self.protocol().reporter().is_reactive()
    }

    fn relays(&self) -> bool {
        self.protocol().reporter().relays()
    }

    fn needs_live_writer(&self) -> bool {
        self.protocol().reporter().needs_live_writer()
    }

    fn is_infective(&self, node: NodeId, update: Update) -> bool {
        self.knowledge(node, update) == Knowledge::Infective
    }

    fn direction(&self) -> Direction {
        self.protocol().reporter().direction(self.settings())
    }

    fn ring(&self) -> Option<Ring> {
        self.protocol().ring()
    }

    fn contact_of(&self, node: NodeId) -> Option<NodeId> {
        self.contact_of(node)
    }

    fn is_silence_final(&self) -> bool {
        self.protocol().silence().is_final
    }

    fn hub(&self) -> Option<NodeId> {
        self.protocol().reporter().hub()
    }

    fn noun(&self) -> &'static str {
        self.protocol().reporter().noun()
    }

    #[cfg(feature = "cli")]
    fn has_pending_query(&self, node: NodeId) -> bool {
        self.protocol().reporter().has_pending_query(self.node(node))
    }

    fn reconnects(&self, node: NodeId) -> bool {
        self.protocol().reporter().reconnects(self.node(node))
    }

    fn dials(&self, node: NodeId, peer: NodeId) -> bool {
        self.protocol().reporter().dials(node, self.node(node), self.commons(), peer)
    }

    fn trusts_gossip(&self, node: NodeId, sender: NodeId) -> Option<bool> {
        self.protocol().reporter().trusts_gossip(self.node(node), self.node(sender), self.commons())
    }

    fn intent(&self, command: &str) -> Option<Intent> {
        self.protocol().reporter().intent(command)
    }

    fn plan(&mut self, commands: &[Timed]) {
        self.plan(commands.to_vec());
    }

    fn advance(&mut self, until: Instant, max_events: u64) -> u64 {
        self.advance(until, max_events)
    }

    fn happen(&mut self, until: Instant) -> bool {
        self.happen(until)
    }

    fn tracer(&self) -> Option<&Tracer> {
        self.tracer()
    }

    fn can_trace_exchanges(&self) -> bool {
        self.can_trace_exchanges()
    }

    fn trace_exchanges(&mut self) {
        self.trace_exchanges();
    }

    fn take_exchange_trace(&mut self) -> (Vec<Rc<Event>>, ExchangeSteps) {
        self.take_exchange_trace()
    }

    fn capture_sends(&mut self) {
        self.capture_sends();
    }

    fn drain_sends(&mut self, visit: &mut SendVisitor<'_>) {
        for (at, from, to, message) in self.take_sends() {
            let protocol = self.protocol();
            let carried = || default_contents(self.tally(), &|update| protocol.carries(&message, update));
            let card = || protocol.reporter().contents(from, &message).unwrap_or_else(carried);
            visit(Sent { at, from, to, wire: protocol.wire(&message) }, &card);
        }
    }
}

fn default_state(view: View) -> Card {
    let updates = view.known.iter().map(|known| Row::update(Update { subject: known.origin, version: known.version }));
    Card::new(updates).with(view.facts.iter().map(|(label, value)| Row::detail(label, value)))
}

/// Returns a card that lists, for each writer, the latest update that a message carries.
fn default_contents(tally: &Tally, carries: &dyn Fn(Update) -> bool) -> Card {
    let writers = tally.updates().chunk_by(|a, b| a.update.subject == b.update.subject);
    let latest = writers.filter_map(|entries| entries.iter().rfind(|entry| carries(entry.update)));
    Card::new(latest.map(|entry| Row::update(entry.update)))
}
