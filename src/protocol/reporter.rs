//! The optional [`Reporter`] trait, by which a protocol describes itself to the page's views and to “What if”.

use super::{NodeId, Note, Protocol, Update};
use crate::belief::Countdown;
use crate::report::listing::Listing;
use crate::report::{
    Caption, Card, ClientRequest, Clients, Clocks, Estimate, ExchangeStep, ExpectedLookup, Fact, Holding, Intent,
    Leadership, LookupResult, Mechanisms, MembershipChanges, Merkle, Origin, Placement, Progress, Reading, ReplyKind,
    Row, Service, ServiceCatalog, Status, TradeOff, Unavailability, Version, common,
};
use crate::settings::Settings;
use crate::time::Duration;
use crate::topology::Topology;

/// Describes the nodes and messages of protocol `P`. It is called only on request, and cannot change a run.
#[allow(unused_variables)]
pub trait Reporter<P: Protocol> {
    /// Returns the facts about the protocol that hold until a setting or the cluster's size changes.
    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        Mechanisms::new(settings)
    }

    /// Returns a node's state for display, or `None` to show its [`view`](Protocol::view). The engine adds the node's
    /// membership table.
    fn state(&self, node: &P::Node) -> Option<Card> {
        None
    }

    /// Returns the inspector rows of the node's [`view`](Protocol::view), in the same order, each with a stable ID and
    /// typed values. A row that is missing here gets the [`default_id`](crate::report::default_id) of its label.
    fn facts(&self, node: &P::Node) -> Vec<Fact> {
        Vec::new()
    }

    /// Returns the display name of an update that was written without a text value. With `None`, updates are named A,
    /// B, C and so on.
    fn update_name(&self, update: Update) -> Option<String> {
        None
    }

    /// Returns a node's input and estimate, if the protocol computes an average.
    fn estimate(&self, node: &P::Node) -> Option<Estimate> {
        None
    }

    /// Returns a message's contents for display, or `None` to show the updates that it [`carries`](Protocol::carries).
    fn contents(&self, from: NodeId, message: &P::Message) -> Option<Card> {
        None
    }

    /// Returns the name ("incarnation" or "heartbeat") and value of `member`'s liveness counter, as known to node `me`.
    ///
    /// `member` may be `me`. Tracing calls this after every event.
    fn liveness_counter(
        &self,
        me: NodeId,
        node: &P::Node,
        commons: &P::Commons,
        member: NodeId,
    ) -> Option<(&'static str, u32)> {
        None
    }

    /// Returns the latest generation of `member` that `me` has heard of, if the protocol numbers each start of a
    /// process. A node that hears of a new generation is expected to mark the member down until it has answered.
    fn generation(&self, me: NodeId, node: &P::Node, member: NodeId) -> Option<u32> {
        None
    }

    /// Returns the captions that the page shows above the canvas. Without any, it shows generic ones.
    fn captions(&self) -> &'static [Caption] {
        &[]
    }

    /// Returns the state of a running node's failure detector for `subject`.
    fn reading(&self, node: &P::Node, subject: NodeId, clocks: Clocks) -> Option<Reading> {
        None
    }

    /// Returns the time since this node last saw a new heartbeat of `subject`, if its failure detector runs from that.
    fn heartbeat_age(&self, node: &P::Node, subject: NodeId, clocks: Clocks) -> Option<Duration> {
        None
    }

    /// Returns a running node's pending timeouts, and the replies or votes that it is counting.
    fn progress(&self, node: &P::Node, clocks: Clocks) -> Progress {
        Progress::default()
    }

    /// Returns the original cause of `note`, an event that the node's latest handler reported. Only a protocol that
    /// replays a recording needs this.
    fn note_origin(&self, node: &P::Node, note: &Note) -> Option<Origin> {
        None
    }

    /// Returns the suspicion timeouts that are running on `node`.
    fn countdowns(&self, node: &P::Node) -> Vec<Countdown> {
        Vec::new()
    }

    /// Returns the node's peers in a broadcast tree, with `true` for an eager link and `false` for a lazy one. Empty if
    /// the protocol builds no trees, or before the first broadcast.
    fn links(&self, node: &P::Node) -> Vec<(NodeId, bool)> {
        Vec::new()
    }

    /// Returns the correct result of the node's latest service lookup, for comparison with the result that it got.
    /// Returns `None` if no lookup has completed.
    fn expected_lookup(&self, node: &P::Node) -> Option<ExpectedLookup> {
        None
    }

    /// Returns the keys that a node stores for clients.
    fn keys(&self, node: &P::Node) -> Vec<String> {
        Vec::new()
    }

    /// Returns a node's copies of a key, including siblings and hints.
    fn copies(&self, node: &P::Node, key: &str) -> Vec<Row> {
        Vec::new()
    }

    /// Returns the replicas for which a node holds a hint of `key`. The default is slow if there are many siblings.
    fn hint_owners(&self, node: &P::Node, key: &str) -> Vec<NodeId> {
        let hints = self.copies(node, key).into_iter().filter(|row| row.status == Status::Hint);
        hints.map(|row| row.node).collect()
    }

    /// Returns the replicas of `key` according to node `me`'s view of the ring.
    fn placement(&self, me: NodeId, node: &P::Node, commons: &P::Commons, key: &str) -> Option<Placement> {
        None
    }

    /// Returns the Merkle tree that a node would compare with `peer` to repair `key`.
    fn merkle(&self, node: &P::Node, commons: &P::Commons, peer: NodeId, key: &str) -> Option<Merkle> {
        None
    }

    /// Returns whether any anti-entropy message may have been sent in this run. See
    /// [`exchange_step`](Self::exchange_step).
    fn has_exchanges(&self) -> bool {
        false
    }

    /// Describes a message of an anti-entropy exchange, and compares it with the state of a `receiver` that has not
    /// handled it yet. Returns `None` for other messages. A timer starts each exchange, and each reply continues it.
    fn exchange_step(&self, message: &P::Message, receiver: Option<&P::Node>) -> Option<ExchangeStep> {
        None
    }

    /// Returns how many times a node has sent each update that it holds, if the [`Mechanisms::stop_rule`] counts
    /// sends.
    fn send_counts(&self, node: &P::Node) -> Vec<(Update, u32)> {
        Vec::new()
    }

    /// Returns the protocol's rule as pseudocode, one listing for each mechanism, the most important first.
    fn listings(&self) -> &'static [Listing] {
        &[]
    }

    /// Returns the benefits and costs of each main setting. The default suits a protocol that spreads updates.
    fn trade_offs(&self) -> &'static [TradeOff] {
        common::SPREAD
    }

    /// Returns whether a write that a node has received is still part of its value, or `None` if the protocol does not
    /// report that. “What if” counts lost writes by it.
    fn retains(&self, node: &P::Node, write: Update) -> Option<bool> {
        None
    }

    /// Returns the result that `message` carries, if it is the reply to a service lookup.
    fn lookup_reply(&self, message: &P::Message) -> Option<LookupResult> {
        None
    }

    /// Returns a node's part in service discovery, if the protocol has that.
    fn catalog<'a>(&self, node: &'a P::Node) -> Option<&'a dyn ServiceCatalog> {
        None
    }

    /// Returns a node's view of the joins, leaves and failovers under way, if they take several steps.
    fn membership_changes<'a>(&self, node: &'a P::Node) -> Option<&'a dyn MembershipChanges> {
        None
    }

    /// Returns whether these running nodes can serve clients, or `None` if the protocol has no failover.
    fn service(&self, running: &[&P::Node]) -> Option<Service> {
        None
    }

    /// Returns whether a running node accepts requests for the [`ranges`](Protocol::ranges) that it serves.
    fn accepts_clients(&self, node: &P::Node) -> bool {
        true
    }

    /// Returns why a running node refuses clients. `None` if it accepts them, or is only starting or rejoining.
    fn unavailability(&self, node: &P::Node) -> Option<Unavailability> {
        None
    }

    /// Returns a node's leader election state, or `None` if it takes no part in elections.
    fn leadership(&self, node: &P::Node) -> Option<Leadership> {
        None
    }

    /// Returns whether `observer` is expected to track the membership status of `subject`.
    fn monitors(&self, observer: NodeId, subject: NodeId, topology: &Topology) -> bool {
        true
    }

    /// Returns whether a running node may still contact members that it has declared dead or forgotten.
    fn reconnects(&self, node: &P::Node) -> bool {
        true
    }

    /// Narrows [`reconnects`](Self::reconnects) to one peer: returns whether `node`, whose ID is `me`, may still
    /// contact `peer` although it does not list it as a live member.
    fn dials(&self, me: NodeId, node: &P::Node, commons: &P::Commons, peer: NodeId) -> bool {
        true
    }

    /// Returns whether `node` accepts gossip from `sender`, now or after an automatic handshake. Returns `None` if the
    /// protocol accepts gossip from unknown nodes.
    fn trusts_gossip(&self, node: &P::Node, sender: &P::Node, commons: &P::Commons) -> Option<bool> {
        None
    }

    /// Returns the purpose of the protocol-specific command with this name, such as a leave or a failover. Joins, reads
    /// and writes can return `None`.
    fn intent(&self, command: &str) -> Option<Intent> {
        Intent::from_name(command)
    }

    /// Returns what a node's `reply` to the protocol-specific `command` means.
    fn reply_kind(&self, command: &str, reply: &str) -> ReplyKind {
        ReplyKind::Answer
    }

    /// Returns whether `node` still considers `member` to be joining, if that keeps other nodes from joining.
    fn lists_as_joining(&self, node: &P::Node, commons: &P::Commons, member: NodeId) -> bool {
        false
    }

    /// If `message` forwards an operator's command to another node, returns the purpose of that command.
    fn forwards(&self, message: &P::Message) -> Option<Intent> {
        None
    }

    /// Returns how clients read and write, if the protocol is a store.
    fn clients(&self) -> Option<Clients> {
        None
    }

    /// Returns the reads and writes that clients have sent to a node.
    fn requests<'a>(&self, node: &'a P::Node) -> &'a [ClientRequest] {
        &[]
    }

    /// Returns the versions that a node has created or read as the coordinator of request `id` at node `client`.
    fn versions<'a>(&self, node: &'a P::Node, client: NodeId, id: u32) -> &'a [Version] {
        &[]
    }

    /// Returns whether a node's copy of `key`, or its hint for `hint_for`, reflects a write.
    ///
    /// `write` lists the write's versions: none until a coordinator accepts it, and several if it was retried. If this
    /// returns `None`, the engine compares [`copies`](Self::copies) instead.
    fn holding(&self, node: &P::Node, key: &str, hint_for: Option<NodeId>, write: &[Version]) -> Option<Holding> {
        None
    }
}

/// The reporter of a protocol that has none of its own.
pub(super) struct DefaultReporter;

impl<P: Protocol> Reporter<P> for DefaultReporter {}
