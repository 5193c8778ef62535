//! Lets a [`Monitor`] inspect the run after each handler and command.
//!
//! Unlike an [`Observer`], a monitor can read node state. It is cloned with the run, so each checkpoint and branch has
//! its own.

use crate::observe::Observer;
use crate::protocol::{CommandReply, CurrentCommand, NodeId, Note, Protocol};
use crate::sim::Simulation;
use crate::time::Instant;
use std::any::Any;
use std::borrow::Cow;
#[cfg(feature = "cli")]
use std::rc::Rc;

/// A read-only watcher of a run of type `S`.
pub(crate) trait Monitor<S>: Any {
    /// Called just before a command runs.
    fn before_command(&mut self, run: &S);
    /// Called after a command, or after a handler that reported an event or replied to a user. Returns `true` to be
    /// called after every other handler as well.
    fn observe(&mut self, run: &S, activity: &Activity<'_>) -> bool;
    fn boxed_clone(&self) -> Box<dyn Monitor<S>>;
    /// Returns the approximate size of a clone, in bytes.
    fn size(&self) -> usize;
}

/// A handler or a command that has just run.
pub(crate) struct Activity<'a> {
    /// The node whose handler ran, or `NodeId::NOBODY` for a command.
    pub node: NodeId,
    /// Whether only the state of `node` can have changed. `false` after a command, or if a node has stopped.
    pub is_local: bool,
    /// The node that a step of a rolling restart has just stopped or started. No other node's state has changed.
    pub rolling_node: Option<NodeId>,
    pub notes: &'a [(NodeId, Note)],
    pub replies: &'a [(NodeId, CommandReply)],
    /// The command that a node has handled, if any.
    pub command: CurrentCommand,
    /// The nodes that were given the command. A node is listed once for each member that the command is about.
    pub executors: &'a [NodeId],
    /// Returns the event that triggered the activity. A timer is identified by its label.
    pub input: &'a dyn Fn() -> Input<Cow<'a, str>>,
}

/// The event that triggered a handler.
#[derive(Clone, Copy)]
pub(crate) enum Input<Timer, Message = Envelope> {
    Message(Message),
    Timer(Timer),
    /// The connection to this peer was refused or reset, or has timed out.
    Disconnect(NodeId),
    /// The command with this index in the run's command list.
    Command(usize),
}

/// Identifies a message.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Envelope {
    pub from: NodeId,
    pub kind: u8,
    /// When the delivered transmission left its sender, or time zero if the observer does not record flights.
    pub sent: Instant,
}

/// A message that has been handled.
#[derive(Clone, Copy)]
pub(in crate::sim) enum Received {
    /// A whole message, identified by its index among the messages in flight.
    InFlight(u32),
    /// A part of a message, which a busy node had deferred.
    DeferredPart(Envelope),
}

/// A node's reply to a command.
#[cfg(feature = "cli")]
pub(crate) struct LoggedReply {
    pub at: Instant,
    pub node: NodeId,
    pub text: Rc<str>,
    /// The number of commands that had run before the reply.
    pub commands_before: usize,
}

/// A monitor, with the events and replies that have not been passed to it yet.
pub(in crate::sim) struct Monitoring<S> {
    monitor: Box<dyn Monitor<S>>,
    pub notes: Vec<(NodeId, Note)>,
    pub replies: Vec<(NodeId, CommandReply)>,
    pub command: CurrentCommand,
    pub executors: Vec<NodeId>,
    pub has_node_stopped: bool,
    rolling_node: Option<NodeId>,
    wants_every_handler: bool,
    /// Every reply so far, if `log_replies` was called. Clones of the run do not inherit the log.
    #[cfg(feature = "cli")]
    reply_log: Option<Vec<LoggedReply>>,
}

impl<S: 'static> Monitoring<S> {
    fn new(monitor: Box<dyn Monitor<S>>, wants_every_handler: bool) -> Self {
        Self {
            monitor,
            notes: Vec::new(),
            replies: Vec::new(),
            command: CurrentCommand::default(),
            executors: Vec::new(),
            has_node_stopped: false,
            rolling_node: None,
            wants_every_handler,
            #[cfg(feature = "cli")]
            reply_log: None,
        }
    }

    #[inline(always)]
    fn is_due(&self) -> bool {
        self.wants_every_handler || !self.notes.is_empty() || !self.replies.is_empty() || self.has_node_stopped
    }
}

impl<S: 'static> Clone for Monitoring<S> {
    fn clone(&self) -> Self {
        Self::new(self.monitor.boxed_clone(), self.wants_every_handler)
    }
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    pub(crate) fn set_monitor(&mut self, monitor: Option<Box<dyn Monitor<Self>>>) {
        self.monitoring = monitor.map(|monitor| Box::new(Monitoring::new(monitor, true)));
    }

    pub(crate) fn monitor(&self) -> Option<&dyn Monitor<Self>> {
        Some(&*self.monitoring.as_ref()?.monitor)
    }

    /// Starts logging the nodes' replies. Does nothing if the run has no monitor.
    #[cfg(feature = "cli")]
    pub(crate) fn log_replies(&mut self) {
        if let Some(monitoring) = &mut self.monitoring {
            monitoring.reply_log = Some(Vec::new());
        }
    }

    /// Stops logging replies, and returns the log.
    #[cfg(feature = "cli")]
    pub(crate) fn take_replies(&mut self) -> Vec<LoggedReply> {
        self.monitoring.as_mut().and_then(|monitoring| monitoring.reply_log.take()).unwrap_or_default()
    }

    pub(in crate::sim) fn before_command(&mut self) {
        if let Some(mut monitoring) = self.monitoring.take() {
            monitoring.monitor.before_command(self);
            self.monitoring = Some(monitoring);
        }
    }

    /// Notifies the monitor that a command, or a postponed part of it, has taken effect.
    pub(in crate::sim) fn after_command(&mut self, command: usize) {
        self.notify_monitor(NodeId::NOBODY, Input::Command(command));
    }

    /// Notifies the monitor that the rolling restart with the index `command` has stopped or started `node`.
    pub(in crate::sim) fn after_rolling_step(&mut self, node: NodeId, command: usize) {
        if let Some(monitoring) = &mut self.monitoring {
            monitoring.rolling_node = Some(node);
        }
        self.after_command(command);
    }

    /// Notifies the monitor that a handler has run. Call this after the handler's effects have been applied.
    #[inline(always)]
    pub(in crate::sim) fn after_handler(&mut self, node: NodeId, input: Input<P::Timer, Received>) {
        if self.monitoring.as_ref().is_some_and(|monitoring| monitoring.is_due()) {
            self.notify_monitor(node, input);
        }
    }

    #[inline(never)]
    fn notify_monitor(&mut self, node: NodeId, input: Input<P::Timer, Received>) {
        let Some(mut monitoring) = self.monitoring.take() else { return };
        #[cfg(feature = "cli")]
        if let Some(log) = &mut monitoring.reply_log {
            for (node, CommandReply { text, .. }) in &monitoring.replies {
                log.push(LoggedReply {
                    at: self.now,
                    node: *node,
                    text: text.clone(),
                    commands_before: self.executed(),
                });
            }
        }
        let command = std::mem::take(&mut monitoring.command);
        let rolling_node = monitoring.rolling_node.take();
        let Monitoring { monitor, notes, replies, executors, has_node_stopped, wants_every_handler, .. } =
            &mut *monitoring;
        let run = &*self;
        let input = || match input {
            Input::Message(Received::InFlight(slot)) => Input::Message(run.envelope_of(slot)),
            Input::Message(Received::DeferredPart(envelope)) => Input::Message(envelope),
            Input::Timer(timer) => Input::Timer(run.protocol.alarm(timer).label),
            Input::Disconnect(peer) => Input::Disconnect(peer),
            Input::Command(command) => Input::Command(command),
        };
        let is_local = !std::mem::take(has_node_stopped) && node != NodeId::NOBODY;
        let activity = Activity { node, is_local, rolling_node, notes, replies, command, executors, input: &input };
        *wants_every_handler = monitor.observe(run, &activity);
        notes.clear();
        replies.clear();
        executors.clear();
        self.monitoring = Some(monitoring);
    }

    pub(in crate::sim) fn envelope_of(&self, slot: u32) -> Envelope {
        let in_flight = &self.messages[slot as usize];
        let sent = self.observer.departure(in_flight.flight).unwrap_or_default();
        Envelope { from: in_flight.from, kind: self.protocol.wire(&in_flight.message).kind, sent }
    }
}
