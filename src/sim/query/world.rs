//! A simulation with its protocol's type erased, so that the reports are compiled once and not for every protocol.

mod simulation;

use crate::belief::Countdown;
use crate::observe::event::Event;
use crate::observe::recorder::Recorder;
use crate::observe::tracer::Tracer;
use crate::observe::{Flight, Stall};
use crate::protocol::{Alarm, Deed, MessageKind, Needs, NodeId, Note, Update, Wire};
use crate::report::listing::Listing;
use crate::report::{
    Caption, Card, Fact, Intent, Leadership, LookupResult, MembershipChanges, Merkle, Origin, Progress, Reading,
    ReplyKind, ServiceCatalog, Unavailability,
};
use crate::sim;
use crate::sim::command::{Selection, Target, Timed};
use crate::sim::inspect::exchanges::ExchangeSteps;
use crate::sim::query::{Cluster, Ending, Until};
use crate::time::{Duration, Instant};
use crate::topology::Topology;
use serde::Serialize;
use std::any::Any;
use std::borrow::Cow;
use std::rc::Rc;

/// A node's actual process state, regardless of what other nodes believe.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Truth {
    #[default]
    Running,
    Paused,
    Crashed,
}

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

/// The methods of [`Simulation`](sim::Simulation) and [`Reporter`](crate::protocol::Reporter) that reports use. Those that the lab
/// needs too are in [`Cluster`].
pub(crate) trait World: Cluster {
    // The protocol's fixed properties.

    fn kinds(&self) -> Cow<'_, [MessageKind<'_>]>;
    /// Returns the protocol-specific commands.
    fn deeds(&self) -> &'static [Deed<'static>];
    fn captions(&self) -> &'static [Caption];
    /// Returns the protocol's pseudocode.
    fn listings(&self) -> &'static [Listing];

    // Commands.

    /// Returns all commands, both executed and pending.
    fn commands(&self) -> &[Timed];
    /// Returns how many of the commands have run.
    fn executed(&self) -> usize;
    /// Returns the nodes in `selection`, using the same random draws as the latest command.
    fn selected(&self, selection: &Selection, only_up: bool) -> Vec<NodeId>;
    /// Returns the purpose of a protocol-specific command, such as a leave or a failover.
    fn intent(&self, command: &str) -> Option<Intent>;
    /// Returns what a node's `reply` to a protocol-specific command means.
    fn reply_kind(&self, command: &str, reply: &str) -> ReplyKind;
    /// Returns the sender and receiver of an undelivered message that forwards a command with this purpose.
    fn forwarded_command(&self, intent: Intent) -> Option<(NodeId, NodeId)>;
    /// Returns whether a `drop` command may match a message.
    fn may_drop(&self, target: &Target) -> bool;

    // One node's process and state.

    /// Returns whether a node is running, paused or crashed.
    fn truth(&self, node: NodeId) -> Truth;
    /// Returns the error message of a node that crashed itself.
    fn fault(&self, node: NodeId) -> Option<&str>;
    /// Returns whether a node still has commands or connection events that were held while it was paused.
    fn has_held_input(&self, node: NodeId) -> bool;
    fn wall_clock(&self, node: NodeId) -> Instant;
    /// Returns a node's pending timers with their due times. Searches the whole event queue.
    fn alarms(&self, node: NodeId) -> Vec<(Instant, Alarm<'_>)>;
    /// Returns the timeouts that a node is waiting for, and the replies or votes that it is counting.
    fn progress(&self, node: NodeId) -> Progress;
    fn state(&self, node: NodeId) -> Card;
    /// Returns a node's rows in the inspector.
    fn facts(&self, node: NodeId) -> Vec<Fact>;
    /// Returns the index of the protocol-defined group that a node belongs to.
    fn group(&self, node: NodeId) -> usize;
    /// Returns a node's election state, or `None` if it takes no part in elections.
    fn leadership(&self, node: NodeId) -> Option<Leadership>;

    // The network, and the messages in it.

    fn topology(&self) -> &Topology;
    /// Returns the groups of senders and receivers between which UDP is blocked.
    fn udp_blocks(&self) -> &[(Vec<NodeId>, Vec<NodeId>)];
    /// Returns whether the network loses every packet.
    fn loses_everything(&self) -> bool;
    /// Returns how long a message would wait in the longer of a node's two link queues.
    fn link_wait(&self, node: NodeId) -> Duration;
    /// Returns whether a `slow` command makes a node take longer per message than the rest.
    fn is_slow(&self, node: NodeId) -> bool;
    /// Returns up to `limit` connections whose messages are waiting because of a blocked link.
    fn stalls(&self, limit: usize) -> Vec<Stall>;
    /// Returns whether a message that satisfies `counts(sender, receiver)` is scheduled to arrive.
    fn is_arriving(&self, counts: &dyn Fn(NodeId, NodeId) -> bool) -> bool;
    /// Returns whether any undelivered message satisfies `counts(sender, receiver, carries_update)`, even one that
    /// waits in a TCP connection or an inbox.
    fn is_undelivered(&self, counts: &dyn Fn(NodeId, NodeId, bool) -> bool) -> bool;
    /// Returns the numbers that the recorder has given to the undelivered messages.
    fn undelivered_flights(&self) -> Vec<u32>;
    /// Returns the contents of the undelivered message with this number.
    fn flight_contents(&self, flight: u32) -> Option<Card>;
    /// Returns whether a TCP stream still holds this particular message.
    fn is_queued(&self, from: NodeId, to: NodeId, sent: Instant, kind: u8) -> bool;

    // Updates, and how they spread.

    /// Returns an update's text, name or letter, or `None` if it has no name and was not written in this run.
    fn short_name(&self, update: Update) -> Option<String>;
    fn is_removal(&self, update: Update) -> bool;
    /// Returns whether a node that lacks an update when spreading stops will never get it.
    fn is_silence_final(&self) -> bool;
    /// Returns how many times a node has sent each update that it holds, if the stop rule counts sends.
    fn send_counts(&self, node: NodeId) -> Vec<(Update, u32)>;
    /// Returns a node's peers in the broadcast tree, each with `true` for eager push.
    fn links(&self, node: NodeId) -> Vec<(NodeId, bool)>;

    // Failure detection.

    /// Returns an estimated upper bound on the time until all nodes notice a fault.
    fn detection_time(&self) -> Duration;
    /// Returns the state of `observer`'s failure detector for `subject`.
    fn reading(&self, observer: NodeId, subject: NodeId) -> Option<Reading>;
    fn heartbeat_age(&self, observer: NodeId, subject: NodeId) -> Option<Duration>;
    /// Returns a node's pending suspicion timeouts.
    fn countdowns(&self, observer: NodeId) -> Vec<Countdown>;
    /// Returns `member`'s incarnation or heartbeat counter, as known to `node`.
    fn member_version(&self, node: NodeId, member: NodeId) -> Option<u32>;
    /// Returns the latest start of `member` that `node` has heard of, if the protocol numbers each start.
    fn generation(&self, node: NodeId, member: NodeId) -> Option<u32>;

    // Joining, leaving and reconnecting.

    /// Returns the node through which an added node joined.
    fn contact_of(&self, node: NodeId) -> Option<NodeId>;
    fn membership_changes(&self, node: NodeId) -> &dyn MembershipChanges;
    /// Returns whether `node` still considers `member` to be joining, if that keeps other nodes from joining.
    fn lists_as_joining(&self, node: NodeId, member: NodeId) -> bool;
    /// Returns whether a node may still contact members that it has declared dead or forgotten.
    fn reconnects(&self, node: NodeId) -> bool;
    /// Returns whether a node that [`reconnects`](Self::reconnects) may contact this particular peer.
    fn dials(&self, node: NodeId, peer: NodeId) -> bool;
    /// Returns whether `node` accepts gossip from `sender`, or `None` if the protocol accepts it from unknown nodes.
    fn trusts_gossip(&self, node: NodeId, sender: NodeId) -> Option<bool>;

    // Stored data and clients.

    fn keys(&self, node: NodeId) -> Vec<String>;
    /// Returns the distinct reasons for which running nodes refuse clients.
    fn unavailability(&self) -> Vec<Unavailability>;
    fn catalog(&self, node: NodeId) -> Option<&dyn ServiceCatalog>;
    fn lookup_replies(&self) -> Vec<LookupResult>;
    /// Returns the Merkle tree that `node` would compare with `peer` to repair `key`.
    fn merkle(&self, node: NodeId, peer: NodeId, key: &str) -> Option<Merkle>;

    // Advancing a run.

    /// Replaces the list of commands. The new list must start with those that have already run.
    fn plan(&mut self, commands: &[Timed]);
    /// Advances to `until`, stopping early after about `max_events`. Returns the number of events processed.
    fn advance(&mut self, until: Instant, max_events: u64) -> u64;
    /// Runs the next event or command that is due by `until`. Returns `false` if there is none.
    fn run_next(&mut self, until: Instant) -> bool;
    /// Returns why the run could end now under the condition `until`, ignoring any commands still to come.
    fn ending(&self, until: Until) -> Option<Ending>;

    // Observing and tracing a run.

    fn observer(&self) -> &dyn Any;
    fn monitor(&self) -> Option<&dyn Any>;
    fn tracer(&self) -> Option<&Tracer>;
    /// Returns the original cause of a `note` from the node's latest handler, in a recording of real nodes.
    fn note_origin(&self, node: NodeId, note: &Note) -> Option<Origin>;
    /// Returns whether the run may have anti-entropy exchanges, and is small enough to trace them.
    fn can_trace_exchanges(&self) -> bool;
    fn trace_exchanges(&mut self);
    /// Returns the events and exchange messages since the last call.
    fn take_exchange_trace(&mut self) -> (Vec<Rc<Event>>, ExchangeSteps);
    /// Keeps a copy of every message sent from now on, including those that will be lost.
    fn capture_sends(&mut self);
    /// Passes each captured message to `visit`, and then discards it.
    fn drain_sends(&mut self, visit: &mut SendVisitor<'_>);
}

impl dyn World + '_ {
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.settings().nodes).map(NodeId::new)
    }

    /// Returns the `interval` setting, or 1 second if the protocol has none.
    pub fn interval(&self) -> Duration {
        sim::interval(self.settings())
    }

    /// Returns whether this copy of a run is an earlier state of `present`, on the same branch of its history.
    pub fn leads_to(&self, present: &dyn World) -> bool {
        let (reached, executed) = (self.now(), self.executed());
        reached <= present.now()
            && present.commands().starts_with(&self.commands()[..executed])
            && present.commands().get(executed).is_none_or(|next| next.at >= reached)
    }

    /// Returns an update's name, or its writer and version if nobody wrote it during the run.
    pub fn update_name(&self, update: Update) -> String {
        self.short_name(update).unwrap_or_else(|| format!("{}:{}", update.subject, update.version))
    }

    /// Returns whether an update deletes something. A counter's removal is only a decrement.
    pub fn is_deletion(&self, update: Update) -> bool {
        self.is_removal(update) && self.settings().text("merge").as_deref() != Some("counter")
    }

    /// Returns whether a node is neither down nor paused.
    pub fn is_running(&self, node: NodeId) -> bool {
        self.truth(node) == Truth::Running
    }

    /// Returns whether the protocol-specific command with this name makes nodes join the cluster.
    pub fn is_join(&self, command: &str) -> bool {
        self.deeds().iter().any(|deed| deed.name == command && deed.needs == Needs::Newcomers)
    }

    /// Returns whether the run has a [`Recorder`], as every run that is drawn does.
    pub fn is_recorded(&self) -> bool {
        self.observer().is::<Recorder>()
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
        let spread = self.recorder().watched_spread()?;
        self.nodes().min_by_key(|node| (spread.heard[node.index()], spread.parent[node.index()]))
    }
}
