//! Holds commands and connection events for a paused process until it resumes.
//!
//! They wait as they would in a socket, in arrival order with the node's messages and timers. A crash discards them.

use super::command::Command;
use super::{RareEvent, Simulation};
use crate::ids::CommandId;
use crate::observe::Observer;
use crate::observe::event::Event;
use crate::protocol::{NodeId, Order, Protocol, Request, Update};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// The commands and connection events that wait for each paused node, oldest first. Empty queues are removed.
pub(super) type HeldInputs = BTreeMap<NodeId, VecDeque<Held>>;

/// A command as it applies to one node.
#[derive(Clone)]
pub(super) enum Instruction {
    Inject,
    Tell(Update),
    Remove,
    /// Writes this value. Its version is assigned only when the node executes the write.
    Write(Rc<str>),
    /// A protocol-specific command, with the second node that it refers to.
    Custom(NodeId),
}

#[derive(Clone)]
pub(super) struct Held {
    /// The number of messages and timers that the node must handle before this input.
    ahead: usize,
    input: Input,
}

#[derive(Clone)]
enum Input {
    /// `command` is an index into the run's commands, and `cause` is its event if the run is traced.
    Command {
        command: usize,
        instruction: Instruction,
        cause: Option<Rc<Event>>,
    },
    RareEvent(RareEvent),
}

impl From<Order<'_>> for Instruction {
    fn from(order: Order<'_>) -> Self {
        match order {
            Order::Inject => Self::Inject,
            Order::Tell(update) => Self::Tell(update),
            Order::Remove => Self::Remove,
            Order::Do(request) => Self::Custom(request.other),
        }
    }
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Passes the current command to a running node. Holds it instead if the node is paused, or still has held inputs.
    pub(super) fn instruct(&mut self, node: NodeId, instruction: Instruction) {
        let command = self.next_command - 1;
        if let Some(monitoring) = &mut self.monitoring {
            monitoring.executors.push(node);
        }
        if self.is_frozen(node) {
            self.observer.command_waits(self.now, node, self.commands[command].text());
        } else if !self.held.contains_key(&node) {
            return self.execute(node, command, instruction);
        }
        let cause = self.tracer.as_ref().and_then(|tracer| tracer.acting_command());
        self.record_held(node, command);
        self.hold(node, Input::Command { command, instruction, cause });
    }

    /// Returns whether `node` still has commands or connection events that were held while it was paused.
    pub(crate) fn has_held_input(&self, node: NodeId) -> bool {
        self.held.contains_key(&node)
    }

    /// Holds a connection event for a paused node.
    pub(super) fn hold_rare_event(&mut self, node: NodeId, rare_event: RareEvent) {
        self.hold(node, Input::RareEvent(rare_event));
    }

    fn hold(&mut self, node: NodeId, input: Input) {
        let ahead = self.machines.as_ref().map_or(0, |machines| machines.backlog(node));
        self.held.entry(node).or_default().push_back(Held { ahead, input });
    }

    fn execute(&mut self, node: NodeId, command: usize, instruction: Instruction) {
        let given = self.commands[command].command.clone();
        let order = match (instruction, &given) {
            (Instruction::Inject, _) => Order::Inject,
            (Instruction::Tell(update), _) => Order::Tell(update),
            (Instruction::Remove, _) => Order::Remove,
            (Instruction::Write(word), _) => {
                let merged = self.protocol.next_merged_write(node, self.node(node));
                self.injected_text.add(&word, merged)
            }
            (Instruction::Custom(other), Command::Custom(custom)) => {
                Order::Do(Request { deed: &custom.deed, other, words: &custom.words })
            }
            (Instruction::Custom(_), _) => unreachable!("only a protocol's own command gives this instruction"),
        };
        if let Some(monitoring) = &mut self.monitoring {
            monitoring.command.id = CommandId(Some(command));
        }
        if order == Order::Remove { self.serve_removal(node, command) } else { self.serve(node, command, order) }
    }

    /// Runs `remove` at a node, and records the updates that it writes as removals.
    fn serve_removal(&mut self, node: NodeId, command: usize) {
        let earlier_removals = self.injected_text.removals.len();
        let written = self.tally.order().len();
        let before = self.writes_in_value(node);
        // A trace names the removal while its handler is still running.
        self.injected_text.removals.extend(self.protocol.next_merged_write(node, self.node(node)));
        self.serve(node, command, Order::Remove);
        // A node that has nothing to delete may write nothing.
        self.injected_text.removals.truncate(earlier_removals);
        let after = self.writes_in_value(node);
        let deleted = Vec::from_iter(before.into_iter().filter(|write| !after.contains(write)));
        for &removal in &self.tally.order()[written..] {
            self.injected_text.removals.push(removal);
            self.injected_text.deleted.insert(removal, deleted.clone());
        }
    }

    /// Returns the writes that a node's value consists of under a merge rule.
    fn writes_in_value(&self, node: NodeId) -> Vec<Update> {
        let rows = self.protocol.reporter().state(self.node(node)).into_iter().flat_map(|card| card.rows);
        rows.filter(|row| row.id == "value").flat_map(|row| row.items).filter_map(|item| item.write).collect()
    }

    /// Runs the commands and connection events that waited while `node` was paused and are now next in line. `handled`
    /// is the number of messages and timers that the node has processed since the last call.
    #[inline]
    pub(super) fn release_held(&mut self, node: NodeId, handled: usize) {
        if self.held.is_empty() || self.is_frozen(node) {
            return;
        }
        let backlog = self.machines.as_ref().map_or(0, |machines| machines.backlog(node));
        for held in self.held.get_mut(&node).into_iter().flatten() {
            // A full inbox may have dropped some of the messages ahead.
            held.ahead = held.ahead.saturating_sub(handled).min(backlog);
        }
        while let Some(input) = self.take_due(node) {
            self.release(node, input);
        }
    }

    fn take_due(&mut self, node: NodeId) -> Option<Input> {
        let queue = self.held.get_mut(&node)?;
        let due = queue.pop_front_if(|held| held.ahead == 0)?;
        if queue.is_empty() {
            self.held.remove(&node);
        }
        Some(due.input)
    }

    #[cold]
    fn release(&mut self, node: NodeId, input: Input) {
        match input {
            Input::RareEvent(rare_event) => self.schedule_rare_event(self.now, rare_event),
            Input::Command { command, instruction, cause } => {
                if let Some(tracer) = &mut self.tracer {
                    let timed = &self.commands[command];
                    tracer.resume_command(cause, timed.at, timed.text(), timed.command.is_defined_by_protocol());
                }
                self.execute(node, command, instruction);
                self.after_command(command);
                self.deliver_immediate();
            }
        }
    }

    /// Discards the commands and connection events that were waiting for a node that has just stopped, and reports the
    /// commands as lost.
    pub(super) fn discard_held(&mut self, node: NodeId) {
        for held in self.held.remove(&node).unwrap_or_default() {
            if let Input::Command { command, .. } = held.input {
                self.observer.command_lost(self.now, node, self.commands[command].text());
                self.record_unserved(node, command);
            }
        }
    }

    /// Returns the node and the command index of every held command.
    fn held_commands(&self) -> impl Iterator<Item = (NodeId, usize)> {
        self.held.iter().flat_map(|(node, queue)| {
            queue.iter().filter_map(|held| match held.input {
                Input::Command { command, .. } => Some((*node, command)),
                Input::RareEvent(_) => None,
            })
        })
    }

    /// Returns whether any node is no longer paused, but has yet to run a command that arrived during its pause.
    #[inline]
    pub(super) fn has_commands_due(&self) -> bool {
        !self.held.is_empty() && self.held_commands().any(|(node, _)| !self.is_frozen(node))
    }
}
