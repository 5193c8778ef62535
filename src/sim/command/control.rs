//! The primitive operations from which commands are built.
//!
//! Only these are compiled once per protocol. [`apply_command`](super::apply_command) calls them through a trait
//! object.

use super::Command;
use super::dropping::Target;
use crate::observe::event::Process;
use crate::observe::{NodeEvent, Observer};
use crate::protocol::{Deed, Knowledge, NodeId, Order, Protocol, Start};
use crate::settings::Settings;
use crate::sim::machine::{self, Machines, Waiting};
use crate::sim::network::Network;
use crate::sim::paused::Instruction;
use crate::sim::{Cause, DeferredPart, RareEvent, Simulation};
use crate::time::Instant;
use std::rc::Rc;

/// A simulation with the types of its protocol and observer erased.
pub(in crate::sim) trait Control {
    fn now(&self) -> Instant;
    fn settings(&self) -> &Settings;
    fn executed(&self) -> usize;
    fn is_up(&self, node: NodeId) -> bool;
    fn deeds(&self) -> &'static [Deed<'static>];
    fn network(&mut self) -> &mut Network;
    fn start(&mut self, node: NodeId, how: Start);
    fn add_node(&mut self, contact: Option<NodeId>);
    fn kill(&mut self, node: NodeId);
    /// Schedules the stop and the start of one node in a rolling restart.
    fn schedule_restart(&mut self, node: NodeId, stop_at: Instant, start_at: Instant, how: Start);
    /// Passes the current command to one running node. A paused node handles it after it resumes.
    fn order(&mut self, node: NodeId, order: Order<'_>);
    /// Makes a running node write the value `word`.
    fn write(&mut self, node: NodeId, word: &Rc<str>);
    /// Applies a command to a node's machine: pause, resume, processing time, clock offset or clock drift.
    fn apply_to_machine(&mut self, node: NodeId, command: &Command);
    /// Flips a bit in the next update that each of these nodes sends.
    fn corrupt_next(&mut self, nodes: Vec<NodeId>);
    fn drop_in_flight(&mut self, target: &Target);
    fn set(&mut self, knob: &str, value: &str);
}

impl<P: Protocol, O: Observer> Control for Simulation<P, O> {
    fn now(&self) -> Instant {
        self.now
    }

    fn settings(&self) -> &Settings {
        &self.settings
    }

    fn executed(&self) -> usize {
        self.next_command
    }

    fn is_up(&self, node: NodeId) -> bool {
        self.is_up(node)
    }

    fn deeds(&self) -> &'static [Deed<'static>] {
        self.protocol.info().deeds
    }

    fn network(&mut self) -> &mut Network {
        &mut self.network
    }

    fn start(&mut self, node: NodeId, how: Start) {
        self.start(node, how);
    }

    fn add_node(&mut self, contact: Option<NodeId>) {
        self.add_node(contact);
    }

    fn kill(&mut self, node: NodeId) {
        self.stop(node, NodeEvent::Killed);
    }

    fn schedule_restart(&mut self, node: NodeId, stop_at: Instant, start_at: Instant, how: Start) {
        let command = self.next_command - 1;
        for (at, rare_event) in
            [(stop_at, RareEvent::Stop(node, command)), (start_at, RareEvent::Start(node, how, command))]
        {
            self.schedule_rare_event(at, rare_event);
        }
        self.starts_due += 1;
    }

    fn order(&mut self, node: NodeId, order: Order<'_>) {
        self.instruct(node, order.into());
    }

    fn write(&mut self, node: NodeId, word: &Rc<str>) {
        self.instruct(node, Instruction::Write(word.clone()));
    }

    fn apply_to_machine(&mut self, node: NodeId, command: &Command) {
        match command {
            Command::Drift(..) => self.copy_outcomes(node),
            Command::Thaw(_) if self.held.contains_key(&node) => {
                self.schedule_rare_event(self.now, RareEvent::Resume(node))
            }
            _ => {}
        }
        let now = self.now;
        let machines = self.machines();
        match command {
            Command::Freeze(_) => machines.freeze(node),
            Command::Thaw(_) => machines.thaw(node),
            Command::Slow(_, handling) => machines.slow(node, *handling),
            Command::Clock(_, offset) => machines.set_clock(node, offset.micros(), now),
            Command::Drift(_, drift) => machines.set_drift(node, drift.millionths(), now),
            _ => {}
        }
        match command {
            Command::Freeze(_) => self.trace(|tracer, now| tracer.process(now, node, Process::Pause)),
            Command::Thaw(_) => self.trace(|tracer, now| tracer.process(now, node, Process::Resume)),
            _ => {}
        }
        self.schedule_next_item(node);
    }

    fn corrupt_next(&mut self, nodes: Vec<NodeId>) {
        self.corrupting = nodes;
    }

    fn drop_in_flight(&mut self, target: &Target) {
        self.drop_in_flight(target);
    }

    fn set(&mut self, knob: &str, value: &str) {
        let mut settings = self.settings.clone();
        let reconfigured = settings.set(knob, value).and_then(|()| self.protocol.reconfigured(&settings));
        let Ok(protocol) = reconfigured else { return };
        let before = std::mem::replace(&mut self.protocol, protocol);
        self.settings = settings;
        self.mechanisms.take();
        self.network.configure(&self.settings);
        match &mut self.machines {
            Some(machines) => machines.configure(&self.settings),
            None if machine::wanted(&self.settings) => _ = self.machines(),
            None => {}
        }
        for node in self.ids() {
            if self.is_up(node) {
                self.run_handler(node, Cause::Start, &|protocol, state, ctx| protocol.adapt(&before, state, ctx));
            }
        }
    }
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Returns the model of the nodes' machines, creating it on first use. Until then, nodes have no pauses, processing
    /// time, bandwidth limit or clock skew.
    #[inline(never)]
    fn machines(&mut self) -> &mut Machines<P::Timer, DeferredPart<P>> {
        let fresh = || Box::new(Machines::new(self.settings.nodes, &self.settings));
        self.machines.get_or_insert_with(fresh)
    }

    /// Stops a node's process, by a crash or a graceful leave. Does nothing if the node is already down.
    #[inline(never)]
    pub(in crate::sim) fn stop(&mut self, node: NodeId, node_event: NodeEvent) {
        let meta = &mut self.nodes[node.index()].meta;
        if !meta.up {
            return;
        }
        meta.up = false;
        meta.process_epoch = meta.process_epoch.wrapping_add(1);
        self.update_tally(node, false);
        self.trace(|tracer, now| tracer.process(now, node, Process::of(&node_event)));
        let waiting = self.machines.as_mut().map(|machines| machines.crash(node)).unwrap_or_default();
        for waiting in waiting {
            if let Waiting::Message(slot) = waiting {
                self.deliver(slot);
            }
        }
        self.end_connections(node);
        self.copy_outcomes(node);
        self.protocol.crashed(node, &mut self.nodes[node.index()].state, &mut self.commons);
        match &node_event {
            NodeEvent::Left => {}
            NodeEvent::Failed(why) => {
                self.faults.insert(node, why.clone());
                self.tally.crashed(node, self.now);
            }
            _ => self.tally.crashed(node, self.now),
        }
        self.recount_crashes(node);
        self.observer.on_node_event(self.now, node, node_event);
        self.discard_held(node);
        if let Some(monitoring) = &mut self.monitoring {
            monitoring.has_node_stopped = true;
        }
    }

    /// Starts a node's process, either as a restart or for the first time. Does nothing if the node is already up.
    #[inline(never)]
    pub(in crate::sim) fn start(&mut self, node: NodeId, how: Start) {
        if self.is_up(node) {
            return;
        }
        self.nodes[node.index()].meta.up = true;
        self.faults.remove(&node);
        let node_event = match how {
            Start::Wiped => NodeEvent::Wiped,
            Start::Joining(seed) => NodeEvent::Joined(seed),
            Start::First | Start::Recovered => NodeEvent::Restarted,
        };
        if how == Start::Wiped {
            self.nodes[node.index()].state = self.protocol.wiped(node);
        }
        self.update_tally(node, true);
        self.tally.returned(node);
        self.trace(|tracer, now| tracer.process(now, node, Process::of(&node_event)));
        self.observer.on_node_event(self.now, node, node_event);
        self.run_handler(node, Cause::Start, &|protocol, state, ctx| protocol.start(state, ctx, how));
        self.recount_crashes(node);
    }

    /// Updates the tally for a node that is about to start (`up`) or has just stopped.
    fn update_tally(&mut self, node: NodeId, up: bool) {
        let (protocol, state) = (&self.protocol, &self.nodes[node.index()].state);
        let hot = u64::from(protocol.spreading(state));
        self.tally.came_or_went(up, self.now, |update| protocol.knowledge(state, update) != Knowledge::Susceptible);
        match up {
            true => self.tally.spreading += hot,
            false => self.tally.spreading -= hot,
        }
        self.recount_recipients(&|_| true);
    }
}
