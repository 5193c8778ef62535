//! Implements [`World`] for every protocol's simulation.

use super::SendVisitor;
use crate::belief::Countdown;
use crate::observe::event::Event;
use crate::observe::tracer::Tracer;
use crate::observe::{Observer, Stall, Tally};
use crate::protocol::{Alarm, Deed, MessageKind, NodeId, Note, Protocol, Update, View};
use crate::report::listing::Listing;
use crate::report::{
    Caption, Card, Fact, Intent, Leadership, LookupResult, MembershipChanges, Merkle, Origin, Progress, Reading,
    ReplyKind, Row, ServiceCatalog, Unavailability,
};
use crate::sim::Simulation;
use crate::sim::command::{Selection, Target, Timed};
use crate::sim::inspect::exchanges::ExchangeSteps;
use crate::sim::query::{DetectionTime, Ending, Sent, Truth, Until, World, ending_for};
use crate::time::{Duration, Instant};
use crate::topology::Topology;
use std::any::Any;
use std::borrow::Cow;
use std::rc::Rc;

impl<P: Protocol, O: Observer> World for Simulation<P, O> {
    // The protocol's fixed properties.

    fn kinds(&self) -> Cow<'_, [MessageKind<'_>]> {
        self.protocol().messages()
    }

    fn deeds(&self) -> &'static [Deed<'static>] {
        self.protocol().info().deeds
    }

    fn captions(&self) -> &'static [Caption] {
        self.protocol().reporter().captions()
    }

    fn listings(&self) -> &'static [Listing] {
        self.protocol().reporter().listings()
    }

    // Commands.

    fn commands(&self) -> &[Timed] {
        self.commands()
    }

    fn executed(&self) -> usize {
        self.executed()
    }

    fn selected(&self, selection: &Selection, only_up: bool) -> Vec<NodeId> {
        self.selected(selection, only_up)
    }

    fn intent(&self, command: &str) -> Option<Intent> {
        self.protocol().reporter().intent(command)
    }

    fn reply_kind(&self, command: &str, reply: &str) -> ReplyKind {
        self.protocol().reporter().reply_kind(command, reply)
    }

    fn forwarded_command(&self, intent: Intent) -> Option<(NodeId, NodeId)> {
        self.forwarded_command(intent)
    }

    fn may_drop(&self, target: &Target) -> bool {
        self.may_drop(target)
    }

    // One node's process and state.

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

    fn has_held_input(&self, node: NodeId) -> bool {
        self.has_held_input(node)
    }

    fn wall_clock(&self, node: NodeId) -> Instant {
        self.clocks(node).wall
    }

    fn alarms(&self, node: NodeId) -> Vec<(Instant, Alarm<'_>)> {
        self.timers(node)
    }

    fn progress(&self, node: NodeId) -> Progress {
        self.protocol().reporter().progress(self.node(node), self.clocks(node))
    }

    fn state(&self, node: NodeId) -> Card {
        let (protocol, node) = (self.protocol(), self.node(node));
        protocol.reporter().state(node).unwrap_or_else(|| default_state(protocol.view(node)))
    }

    fn facts(&self, node: NodeId) -> Vec<Fact> {
        self.protocol().reporter().facts(self.node(node))
    }

    fn group(&self, node: NodeId) -> usize {
        self.group(node)
    }

    fn leadership(&self, node: NodeId) -> Option<Leadership> {
        self.protocol().reporter().leadership(self.node(node))
    }

    // The network, and the messages in it.

    fn topology(&self) -> &Topology {
        self.topology()
    }

    fn udp_blocks(&self) -> &[(Vec<NodeId>, Vec<NodeId>)] {
        self.udp_blocks()
    }

    fn is_slow(&self, node: NodeId) -> bool {
        self.machines.as_ref().is_some_and(|machines| machines.is_slow(node))
    }

    fn link_wait(&self, node: NodeId) -> Duration {
        self.link_wait(node)
    }

    fn loses_everything(&self) -> bool {
        self.loses_everything()
    }

    fn stalls(&self, limit: usize) -> Vec<Stall> {
        self.stalls(limit)
    }

    fn is_arriving(&self, counts: &dyn Fn(NodeId, NodeId) -> bool) -> bool {
        self.is_arriving(counts)
    }

    fn is_undelivered(&self, counts: &dyn Fn(NodeId, NodeId, bool) -> bool) -> bool {
        self.is_undelivered(counts)
    }

    fn undelivered_flights(&self) -> Vec<u32> {
        self.undelivered_messages().map(|(flight, ..)| flight).collect()
    }

    fn flight_contents(&self, flight: u32) -> Option<Card> {
        let (_, from, message) = self.undelivered_messages().find(|(number, ..)| *number == flight)?;
        self.protocol().reporter().contents(from, message)
    }

    fn is_queued(&self, from: NodeId, to: NodeId, sent: Instant, kind: u8) -> bool {
        self.is_queued(from, to, sent, kind)
    }

    // Updates, and how they spread.

    fn short_name(&self, update: Update) -> Option<String> {
        self.short_name(update)
    }

    fn is_removal(&self, update: Update) -> bool {
        self.is_removal(update)
    }

    fn is_silence_final(&self) -> bool {
        self.protocol().silence().is_final
    }

    fn send_counts(&self, node: NodeId) -> Vec<(Update, u32)> {
        self.protocol().reporter().send_counts(self.node(node))
    }

    fn links(&self, node: NodeId) -> Vec<(NodeId, bool)> {
        self.links(node)
    }

    // Failure detection.

    fn detection_time(&self) -> Duration {
        DetectionTime::of(self.mechanisms(), self.settings()).all
    }

    fn heartbeat_age(&self, observer: NodeId, subject: NodeId) -> Option<Duration> {
        self.protocol().reporter().heartbeat_age(self.node(observer), subject, self.clocks(observer))
    }

    fn reading(&self, observer: NodeId, subject: NodeId) -> Option<Reading> {
        self.protocol().reporter().reading(self.node(observer), subject, self.clocks(observer))
    }

    fn countdowns(&self, observer: NodeId) -> Vec<Countdown> {
        self.countdowns(observer)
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

    // Joining, leaving and reconnecting.

    fn contact_of(&self, node: NodeId) -> Option<NodeId> {
        self.contact_of(node)
    }

    fn membership_changes(&self, node: NodeId) -> &dyn MembershipChanges {
        self.protocol().reporter().membership_changes(self.node(node)).unwrap_or(&())
    }

    fn lists_as_joining(&self, node: NodeId, member: NodeId) -> bool {
        self.protocol().reporter().lists_as_joining(self.node(node), self.commons(), member)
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

    // Stored data and clients.

    fn keys(&self, node: NodeId) -> Vec<String> {
        self.protocol().reporter().keys(self.node(node))
    }

    fn unavailability(&self) -> Vec<Unavailability> {
        let world: &dyn World = self;
        // Only sharded clusters report a reason, so others are spared a scan in every frame.
        if !world.has_shards() {
            return Vec::new();
        }
        let reporter = self.protocol().reporter();
        let running = world.nodes().filter(|node| world.is_running(*node));
        let mut reasons = Vec::new();
        for reason in running.filter_map(|node| reporter.unavailability(self.node(node))) {
            if !reasons.contains(&reason) {
                reasons.push(reason);
            }
        }
        reasons
    }

    fn catalog(&self, node: NodeId) -> Option<&dyn ServiceCatalog> {
        self.protocol().reporter().catalog(self.node(node))
    }

    fn lookup_replies(&self) -> Vec<LookupResult> {
        self.lookup_replies()
    }

    fn merkle(&self, node: NodeId, peer: NodeId, key: &str) -> Option<Merkle> {
        self.protocol().reporter().merkle(self.node(node), self.commons(), peer, key)
    }

    // Advancing a run.

    fn plan(&mut self, commands: &[Timed]) {
        self.plan(commands.to_vec());
    }

    fn advance(&mut self, until: Instant, max_events: u64) -> u64 {
        self.advance(until, max_events)
    }

    fn run_next(&mut self, until: Instant) -> bool {
        self.run_next(until)
    }

    fn ending(&self, until: Until) -> Option<Ending> {
        ending_for(self, until, self.observer().watched().unwrap_or_default())
    }

    // Observing and tracing a run.

    fn observer(&self) -> &dyn Any {
        self.observer()
    }

    fn monitor(&self) -> Option<&dyn Any> {
        self.monitor().map(|monitor| monitor as &dyn Any)
    }

    fn tracer(&self) -> Option<&Tracer> {
        self.tracer()
    }

    fn note_origin(&self, node: NodeId, note: &Note) -> Option<Origin> {
        self.protocol().reporter().note_origin(self.node(node), note)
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
