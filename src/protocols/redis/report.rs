//! Describes Redis Cluster's nodes, messages and trade-offs for display.

use super::links::State;
use super::message::{Header, Message};
use super::slots::Claim;
use super::{Commons, Millis, Node, Redis, listing};
use crate::protocol::{Belief, NodeId, Reporter, Update};
use crate::report::Measure::{BelievedDead, DetectionTime, FalseAlarms, Messages, OutageTime, StandbyNodes};
use crate::report::Trend::{Falls, Rises, Varies};
use crate::report::listing::Listing;
use crate::report::{
    Cap, Caption, Card, Clocks, CommandPhase, Detector, Fact, Impact, Intent, Item, Mechanisms, MembershipChanges,
    Progress, Reading, Reason, ReplyKind, Row, Schedule, Service, TradeOff, Unavailability, common,
};
use crate::settings::Settings;
use crate::time::Duration;

const TRADE_OFFS: &[TradeOff] = &[
    // FAIL needs a majority of the masters, which neither a tiny cluster nor one with extreme loss can gather.
    TradeOff::new(
        "nodes",
        &[Impact::gain(DetectionTime, Varies).unless(Reason::TimersDominate), Impact::cost(Messages, Rises)],
    ),
    TradeOff::new(
        "loss",
        &[Impact::cost(DetectionTime, Rises).unless(Reason::TimersDominate), Impact::cost(BelievedDead, Varies)],
    ),
    common::DETECTION_LATENCY,
    // Where the number of nodes is fixed, as in a sweep, more replicas leave fewer masters to vote.
    TradeOff::new("replicas", &[Impact::gain(OutageTime, Varies), Impact::cost(StandbyNodes, Rises)])
        .capped_at(Cap::Peers)
        .keeping("masters")
        .under(Schedule::CrashSeries),
    TradeOff::new(
        "node-timeout",
        &[
            Impact::gain(OutageTime, Rises),
            Impact::gain(DetectionTime, Rises),
            Impact::cost(FalseAlarms, Falls),
            Impact::cost(Messages, Falls),
        ],
    )
    .under(Schedule::PauseCrashMaster),
];

impl Reporter<Self> for Redis {
    fn membership_changes<'a>(&self, node: &'a Node) -> Option<&'a dyn MembershipChanges> {
        Some(node)
    }

    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        let timeout = Duration::from_millis(self.config.timeout.into());
        Mechanisms { detector: Some(Detector::Timeout(timeout)), ..Mechanisms::new(settings) }
    }

    fn captions(&self) -> &'static [Caption] {
        const CAPTIONS: &[Caption] = &[Caption::delivered("It was published as a message. No key was stored.")];
        CAPTIONS
    }

    fn facts(&self, node: &Node) -> Vec<Fact> {
        node.typed_facts()
    }

    fn state(&self, node: &Node) -> Option<Card> {
        let (role, owner) = match node.master {
            NodeId::NOBODY => ("master".into(), node.me),
            master => (format!("replica of node {master}"), master),
        };
        let updates = node.heard.iter().map(|&(subject, version)| Row::update(Update { subject, version }));
        Some(Card::new(updates).with([
            Row::new("Role", vec![Item::new(role)]).about(node.master),
            slots(&node.slots.claim(owner)),
            Row::detail("Epoch", node.epoch),
            Row::detail("Voted in epoch", node.voted).with_id("voted-epoch"),
            Row::detail("Replication offset", node.offset),
        ]))
    }

    fn contents(&self, _: NodeId, message: &Message) -> Option<Card> {
        let member = |node, belief| Row::member(node, belief, None);
        Some(match message {
            Message::Connect | Message::Accept => Card::titled("TCP handshake"),
            Message::Heartbeat(_, header, gossip) => {
                let suspects = gossip.suspects.iter().map(|name| member(name.node(), Belief::Suspect));
                let others = gossip.rumors.iter().map(|rumor| member(rumor.name.node(), rumor.belief()));
                header.card().with(suspects.chain(others))
            }
            Message::Fail(header, nodes) => header.card().with(nodes.iter().map(|node| member(*node, Belief::Dead))),
            Message::AskVote(header, _) | Message::Vote(header) | Message::StartHandover(header) => header.card(),
            Message::Update(_, owner, epoch) => {
                Card::new([Row::detail("Owner", format!("node {owner}")), Row::detail("Config epoch", epoch)])
            }
            Message::Query(slot, ..) => Card::new([Row::detail("Hash slot", slot)]),
            Message::Stream(offset) => Card::new([Row::detail("Replication offset", offset)]),
            Message::Publish(_, update) => Card::new([Row::update(*update)]),
        })
    }

    /// Returns how long `subject` has been silent, for display. Redis counts silence only while a ping is unanswered.
    fn reading(&self, node: &Node, subject: NodeId, clocks: Clocks) -> Option<Reading> {
        let heartbeat = node.peers.pong(subject).into();
        let Some(since) = node.peers.silent_since(subject) else {
            return Some(Reading { heartbeat, value_after: Box::new(|_| 0.0) });
        };
        let silence = self.millis(clocks.wall).saturating_sub(since);
        Some(Reading::silence(heartbeat, Duration::from_millis(silence.into())))
    }

    fn progress(&self, node: &Node, clocks: Clocks) -> Progress {
        self.progress_at(node, self.millis(clocks.wall))
    }

    fn listings(&self) -> &'static [Listing] {
        listing::LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }

    /// Returns whether `node` can reconnect by itself. A node that knows no peers needs a `CLUSTER MEET`.
    fn reconnects(&self, node: &Node) -> bool {
        node.known > 1
    }

    /// Returns whether `node` accepts gossip from `sender`, which it must know. A handshake in progress counts too,
    /// because it will introduce both nodes unless it times out.
    fn trusts_gossip(&self, node: &Node, sender: &Node, commons: &Commons) -> Option<bool> {
        let knows = |node: &Node, other: &Node| {
            let peer_entry = commons.peer_table.views().get(node.me, other.me);
            peer_entry.belief != Belief::Unknown && peer_entry.birth == other.birth
        };
        let is_meeting = node.has_handshake(sender.me) || sender.has_handshake(node.me);
        Some(knows(node, sender) || is_meeting || self.config.repeats_meet() && knows(sender, node))
    }

    /// Classifies the reply to a command. As in Redis's own protocol, the first word of an error is its code.
    fn reply_kind(&self, _: &str, reply: &str) -> ReplyKind {
        match reply.split(' ').collect::<Vec<_>>()[..] {
            ["MOVED", .., owner] => owner.parse().map_or(ReplyKind::Answer, |id| ReplyKind::Redirect(NodeId::new(id))),
            ["ERR" | "CLUSTERDOWN", ..] => ReplyKind::Refusal,
            _ => ReplyKind::Answer,
        }
    }

    fn accepts_clients(&self, node: &Node) -> bool {
        node.state.accepts
    }

    fn unavailability(&self, node: &Node) -> Option<Unavailability> {
        // A node that has accepted clients from the start has never counted the masters within its reach.
        if self.accepts_clients(node) {
            return None;
        }
        node.state.fault()
    }

    /// Returns whether the cluster can serve clients. A failover needs the votes of a majority of all masters,
    /// including those that are down.
    fn service(&self, running: &[&Node]) -> Option<Service> {
        let masters = running.iter().map(|node| node.slots.masters().count()).max().unwrap_or_default();
        let voters = running.iter().filter(|node| node.slots.serves(node.me)).count();
        let reason = if masters < 3 { Reason::TooFewMasters } else { Reason::NoMajority };
        // Estimate the current time from the latest replication ping. Masters send them regularly.
        let now = running.iter().map(|node| node.last_replicated).max().unwrap_or_default();
        if 2 * voters <= masters as usize {
            return Some(Service::Lost(reason));
        }
        Some(match running.iter().filter_map(|node| self.why_stranded(node, running, now)).min() {
            Some(reason) => Service::Lost(reason),
            None if running.iter().any(|node| is_abandoned(node, running)) => Service::Lost(Reason::MasterReplaced),
            None => Service::Up,
        })
    }
}

impl MembershipChanges for Node {
    fn command_phase(&self, intent: Intent, subject: NodeId) -> Option<CommandPhase> {
        let is_active =
            self.manual_failover.is_some_and(|manual_failover| [self.me, manual_failover.with].contains(&subject));
        (intent == Intent::Failover).then_some(if is_active { CommandPhase::Active } else { CommandPhase::Absent })
    }
}

impl Redis {
    /// If `node` is a replica whose shard has no running master, returns why none of its replicas may take over.
    fn why_stranded(&self, node: &Node, running: &[&Node], now: Millis) -> Option<Reason> {
        let may_stand = |replica: &Node| !self.config.no_failover && !self.is_stale(replica, now);
        if node.master == NodeId::NOBODY || may_stand(node) {
            return None;
        }
        let (slot, _) = node.slots.of(node.master).next()?;
        let owner = |other: &Node| if other.master == NodeId::NOBODY { other.me } else { other.master };
        let shard = || running.iter().filter(|other| other.slots.owner(slot) == owner(other));
        if shard().any(|other| other.master == NodeId::NOBODY || may_stand(other)) {
            None
        } else if shard().all(|replica| replica.sync_pending_since.is_some()) {
            Some(Reason::ReplicaNotSynced)
        } else {
            Some(if self.config.no_failover { Reason::FailoverDisabled } else { Reason::ReplicaTooOld })
        }
    }
}

/// Returns whether `node` is a replica whose master's address now belongs to a new node. Nobody pings that master any
/// more, so it is never marked FAIL unless it was before.
fn is_abandoned(node: &Node, running: &[&Node]) -> bool {
    let master = node.master;
    master != NodeId::NOBODY
        && node.links.state(master) == State::Lost
        && running.iter().all(|other| other.known <= 1 || other.me == master || other.slots.serves(master))
        && !running
            .iter()
            .any(|other| other.master == master && other.failed.iter().any(|(failed, _)| *failed == master))
}

impl Header {
    fn card(&self) -> Card {
        let epochs = [Row::detail("Epoch", self.epoch), Row::detail("Config epoch", self.claimed)];
        Card::new([slots(&self.slots)]).with(epochs)
    }
}

fn slots(claim: &Claim) -> Row {
    Row::new("Slots", claim.iter().map(|(first, last)| Item::literal(format!("{first}–{last}"))).collect())
}
