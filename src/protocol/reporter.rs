//! The optional [`Reporter`] trait, by which a protocol describes itself to the page's views and to “What if”.

use super::{NodeId, Note, Protocol, Update};
use crate::report::listing::{Listing, Variable};
use crate::report::{Caption, Card, Clocks, Detector, Estimate, Fact, Merkle, Placement, Progress, Reading, Row};
use crate::report::{
    ClientRequest, Clients, CommandPhase, Holding, Intent, Leadership, PendingLeave, Quorums, ReplyKind, Service,
    TradeOff, Version, common,
};
use crate::report::{
    Direction, ExchangeStep, JoinPlan, LookupResult, Mechanisms, Origin, Services, Status, StopRule, Unavailability,
};
use crate::settings::Settings;
use crate::time::Duration;
use crate::topology::Topology;

/// Describes the nodes and messages of protocol `P`. It is called only on request, and cannot change a run.
#[allow(unused_variables)]
pub trait Reporter<P: Protocol> {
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

    /// Returns the latest generation of `member` that `me` has heard of, if the protocol numbers each start of a process.
    /// A node that hears of a new generation is expected to mark the member down until it has answered.
    fn generation(&self, me: NodeId, node: &P::Node, member: NodeId) -> Option<u32> {
        None
    }

    /// Returns the captions that the page shows above the canvas. Without any, it shows generic ones.
    fn captions(&self) -> &'static [Caption] {
        &[]
    }

    /// Returns the kind of failure detector, if it can be charted.
    fn detector(&self) -> Option<Detector> {
        None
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

    /// Returns the mechanisms whose rules the page may state.
    fn mechanisms(&self) -> Mechanisms {
        Mechanisms::default()
    }

    /// Returns what the ring of `node` says about the join of `joiner`, if a claimant must commit each join.
    fn join_plan(&self, node: &P::Node, joiner: NodeId) -> Option<JoinPlan> {
        None
    }

    /// Returns the rule by which nodes stop spreading an update, if the page should show one.
    fn stop_rule(&self) -> Option<StopRule> {
        None
    }

    /// Returns how many times a node has sent each update that it holds, if the [`stop_rule`](Self::stop_rule) counts
    /// sends.
    fn send_counts(&self, node: &P::Node) -> Vec<(Update, u32)> {
        Vec::new()
    }

    /// Returns the names of the message kinds that repair a broadcast tree.
    fn tree_repairs(&self) -> &'static [&'static str] {
        &[]
    }

    /// Returns the protocol's rule as pseudocode, one listing for each mechanism, the most important first.
    fn listings(&self) -> &'static [Listing] {
        &[]
    }

    /// Returns the variables of a running node that its pseudocode listings refer to through
    /// [`Evidence`](crate::report::listing::Evidence). A protocol whose handlers call `Context::mark` needs none.
    fn variables(&self, me: NodeId, node: &P::Node, commons: &P::Commons) -> Vec<Variable> {
        Vec::new()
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

    /// Returns the minimum timeout of a [`Detector::Suspicion`], or, without a [`detector`](Self::detector), how long a
    /// node can be silent before it is declared dead. “What if” scales its measurements and faults by this time.
    fn suspicion_timeout(&self) -> Duration {
        Duration::ZERO
    }

    /// Returns how long a healthy node waits for any ack of a probe before it suspects the target, if nodes probe.
    fn probe_deadline(&self) -> Option<Duration> {
        None
    }

    /// Returns the services that nodes register and look up, if the protocol has any.
    fn services(&self) -> Option<Services> {
        None
    }

    /// Returns whether this node's catalog lists `agent` as passing rather than critical, or `None` if as neither.
    fn is_passing(&self, node: &P::Node, agent: NodeId) -> Option<bool> {
        None
    }

    /// Returns the agents that this node has marked critical in the catalog as its leader, oldest first.
    fn marked_critical<'a>(&self, node: &'a P::Node) -> &'a [NodeId] {
        &[]
    }

    /// Returns the result of the service lookup that this node has just reported as `reply`.
    fn lookup_result(&self, node: &P::Node, reply: &str) -> Option<LookupResult> {
        None
    }

    /// Returns the result that `message` carries, if it is the reply to a service lookup.
    fn lookup_reply(&self, message: &P::Message) -> Option<LookupResult> {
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

    /// Returns the plural noun, such as “servers”, that the page uses for an update's
    /// [`recipients`](Protocol::recipients) and for the voters in an election.
    fn noun(&self) -> &'static str {
        "nodes"
    }

    /// Returns the length of a round, if updates spread by periodic gossip. The page then charts the spread per round.
    fn gossip_interval(&self, settings: &Settings) -> Option<Duration> {
        settings.has("interval").then(|| settings.time("interval"))
    }

    /// Returns whether nodes pass on updates that others wrote.
    fn relays(&self) -> bool {
        true
    }

    /// Returns whether a node forwards an update only while it considers the writer alive.
    fn needs_live_writer(&self) -> bool {
        false
    }

    /// Returns which way updates travel when a node contacts a neighbor. It matters only where links are one-way.
    fn direction(&self, settings: &Settings) -> Direction {
        Direction::Both
    }

    /// Returns the node through which every update must pass, if there is one.
    fn hub(&self) -> Option<NodeId> {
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

    /// Returns whether a client is waiting for this node to answer a query. Reads and writes listed in
    /// [`requests`](Self::requests) do not count.
    fn has_pending_query(&self, node: &P::Node) -> bool {
        false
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

    /// Returns whether the ring that `node` holds includes `member`, if nodes learn of a join by gossiping their rings.
    fn ring_includes(&self, node: &P::Node, member: NodeId) -> Option<bool> {
        None
    }

    /// Returns whether `node` still considers `member` to be joining, if that keeps other nodes from joining.
    fn lists_as_joining(&self, node: &P::Node, commons: &P::Commons, member: NodeId) -> bool {
        false
    }

    /// Returns how far a staged leave or a manual failover of `subject` has progressed, as `node` sees it. Returns
    /// `None` if the protocol does not report that.
    fn command_phase(&self, node: &P::Node, intent: Intent, subject: NodeId) -> Option<CommandPhase> {
        None
    }

    /// Returns what the committed leave of `subject` is still waiting for, as `node` sees it. Only for protocols in
    /// which the members must agree to a leave.
    fn pending_leave(&self, node: &P::Node, subject: NodeId) -> Option<PendingLeave> {
        None
    }

    /// If `node` is joining and is stuck, returns the member from which it has requested data without success.
    fn missing_source(&self, node: &P::Node) -> Option<NodeId> {
        None
    }

    /// Returns the nodes whose joins are staged but not committed, and so hold up data transfers. Only the node that
    /// plans ring changes reports any.
    fn transfer_blockers(&self, node: &P::Node) -> Vec<NodeId> {
        Vec::new()
    }

    /// If `message` forwards an operator's command to another node, returns the purpose of that command.
    fn forwards(&self, message: &P::Message) -> Option<Intent> {
        None
    }

    /// Returns whether nodes send only in response to a message or a command, so that an empty network stays empty.
    fn is_reactive(&self) -> bool {
        false
    }

    /// Returns how many nodes must answer a request, if the protocol is a store.
    fn quorums(&self) -> Option<Quorums> {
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
