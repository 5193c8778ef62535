//! Reports Cassandra's state and messages for display.

use super::client::NOT_STARTED;
use super::message::Message;
use super::state::Digest;
use super::streaming::SHAPE;
use super::{Cassandra, Commons, Node, Phase, listing};
use crate::kit::cards::{self, StoredRows};
use crate::kit::phi::ArrivalWindow;
use crate::kit::ring::position;
use crate::kit::shop::ITEMS;
use crate::kit::versioned;
use crate::protocol::{Belief, NodeId, Reporter, Update};
use crate::report::Measure::{FailedRequests, Messages, OutOfDateTime};
use crate::report::Trend::{Falls, Rises, Varies};
use crate::report::listing::Listing;
use crate::report::{
    Cap, Card, ClientRequest, Clients, Clocks, Detector, Fact, Holding, Impact, Item, Mechanisms, MembershipChanges,
    Merkle, Placement, Progress, Quorums, Reading, Reason, ReplyKind, Row, Schedule, TradeOff, Version, Victims, Wait,
    common,
};
use crate::settings::Settings;
use crate::time::Duration;

const TRADE_OFFS: &[TradeOff] = &[
    common::DETECTION_NODES,
    common::DETECTION_LOSS,
    common::DETECTION_LATENCY,
    TradeOff::new("phi-convict-threshold", common::TIMEOUT).under(Schedule::PauseCrash),
    // Two replicas fail more requests than one, because a quorum of two needs both.
    TradeOff::new("replication-factor", &[Impact::gain(FailedRequests, Varies), Impact::cost(Messages, Rises)])
        .capped_at(Cap::Setting("nodes"))
        .under(Schedule::WriteCrashRead)
        .hitting(Victims::HalfOfSmallerValue),
    TradeOff::new("consistency", common::QUORUM).under(Schedule::IsolateWriteHealRead),
    TradeOff::new("hinted-handoff-enabled", common::REPAIR).under(Schedule::CrashWriteRestart),
    TradeOff::new(
        "read-repair",
        &[Impact::gain(OutOfDateTime, Rises), Impact::cost(Messages, Falls).unless(Reason::DiskNotModeled)],
    )
    .under(Schedule::CrashWriteRestartRead)
    .with_settings(&[("hinted-handoff-enabled", "false")]),
    common::REQUEST_NODES,
    common::REQUEST_LOSS,
    common::REQUEST_LATENCY,
    common::SPREAD_NODES,
    common::SPREAD_LOSS,
    common::SPREAD_LATENCY,
];

impl Reporter<Self> for Cassandra {
    fn membership_changes<'a>(&self, node: &'a Node) -> Option<&'a dyn MembershipChanges> {
        Some(node)
    }

    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        Mechanisms {
            gossip_interval: Some(super::gossip::INTERVAL),
            detector: Some(Detector::Phi(self.config.threshold)),
            seeds: Some(self.config.seeds().collect()),
            quorums: Some(Quorums::new(self.config.needed(), self.config.needed(), false)),
            ..Mechanisms::new(settings)
        }
    }

    fn facts(&self, node: &Node) -> Vec<Fact> {
        node.typed_facts()
    }

    fn state(&self, node: &Node) -> Option<Card> {
        let updates = node.heard.iter().map(|&(subject, version)| Row::update(Update { subject, version }));
        let data = cards::stored(&node.storage.data, &node.storage.hints, None);
        let details = [Row::detail("Generation", node.generation), Row::detail("Version", node.version)];
        Some(Card::new(updates).with(data).with(details))
    }

    fn contents(&self, _: NodeId, message: &Message) -> Option<Card> {
        let member = |node, digest: &Digest| Row::member(node, Belief::Unknown, Some(digest.version));
        Some(match message {
            Message::Syn(digests, _) if digests.is_empty() => Card::titled("Send me everything you have."),
            Message::Syn(digests, _) => {
                let known = (1..).map(NodeId::new).zip(digests.iter()).filter(|(_, digest)| digest.is_known());
                Card::titled("I have these versions.").with(known.map(|(node, digest)| member(node, digest)))
            }
            Message::Ack(answer) | Message::Ack2(answer) if answer.deltas.is_empty() && answer.requests.is_empty() => {
                Card::titled("No updates.")
            }
            Message::Ack(answer) | Message::Ack2(answer) => {
                let request = |(node, digest): &(NodeId, Digest)| Row {
                    key: format!("request:{node}"),
                    items: vec![Item::new("send newer")],
                    id: "request".into(),
                    belief: None,
                    ..member(*node, digest)
                };
                Card::new(answer.news.iter().copied().map(Row::update))
                    .with(answer.deltas.iter().map(|delta| member(delta.subject, &delta.digest)))
                    .with(answer.requests.iter().map(request))
            }
            Message::Echo(_) => Card::titled("Are you alive?"),
            Message::EchoReply(_) => Card::titled("I am alive."),
            Message::Shutdown => Card::titled("I am shutting down."),
            Message::Schema(version) => Card::new([Row::update(Update { subject: NodeId::NOBODY, version: *version })]),
            Message::AskSchema => Card::titled("Send me your schema."),
            Message::Found(_, entry) if entry.1.get().is_none() => Card::titled("I have no entries."),
            Message::Write(_, entry) | Message::Found(_, entry) => Card::new(entry.1.rows(&entry.0)),
            Message::Written(_, entry) => cards::key(&entry.0),
            Message::Read(_, key) => cards::key(key),
            Message::AskShare => Card::titled("Send me the data for my token ranges."),
            Message::Share(entries) => cards::entries(entries),
            Message::Compare(comparison) => cards::comparison(comparison, 0),
        })
    }

    fn liveness_counter(&self, _: NodeId, node: &Node, _: &Commons, member: NodeId) -> Option<(&'static str, u32)> {
        node.digests.get(member.index()).map(|digest| ("heartbeat", digest.version))
    }

    fn generation(&self, me: NodeId, node: &Node, member: NodeId) -> Option<u32> {
        Some(if member == me { node.generation } else { node.digests.get(member.index())?.generation })
    }

    /// Classifies the reply to a command. Replies to ring changes are always errors.
    fn reply_kind(&self, command: &str, reply: &str) -> ReplyKind {
        match command {
            "decommission" | "drain" | "removenode" | "assassinate" => ReplyKind::Refusal,
            // A repair that succeeds has no reply, so the node's next message may be about something else.
            "repair" if reply.starts_with("Repair failed") || reply == NOT_STARTED => ReplyKind::Refusal,
            _ => ReplyKind::Answer,
        }
    }

    fn lists_as_joining(&self, node: &Node, commons: &Commons, member: NodeId) -> bool {
        let peer = node.peers.get(member.index());
        peer.is_some_and(|peer| commons.pool.get(peer.values).status == super::state::Status::Boot)
    }

    fn reading(&self, node: &Node, subject: NodeId, clocks: Clocks) -> Option<Reading> {
        let peer = node.peers.get(subject.index()).filter(|peer| peer.arrival_window.mean().micros() > 0)?;
        Some(peer.arrival_window.reading(clocks.steady, ArrivalWindow::exponential))
    }

    fn heartbeat_age(&self, node: &Node, subject: NodeId, clocks: Clocks) -> Option<Duration> {
        let peer = node.peers.get(subject.index()).filter(|peer| peer.arrival_window.mean().micros() > 0)?;
        Some(peer.arrival_window.silence(clocks.steady))
    }

    fn progress(&self, node: &Node, clocks: Clocks) -> Progress {
        let mut progress = node.storage.progress(node.me, clocks.steady);
        progress.waits.extend(node.live.iter().map(|peer| {
            let arrival_window = node.peers[peer.index()].arrival_window;
            let limit = arrival_window.exponential_limit(self.config.threshold);
            Wait::running("phi threshold", *peer, limit, arrival_window.silence(clocks.steady))
        }));
        progress
    }

    fn keys(&self, node: &Node) -> Vec<String> {
        cards::keys(&node.storage.data)
    }

    fn copies(&self, node: &Node, key: &str) -> Vec<Row> {
        cards::stored(&node.storage.data, &node.storage.hints, Some(key))
    }

    fn placement(&self, _: NodeId, node: &Node, commons: &Commons, key: &str) -> Option<Placement> {
        // A node that is down or still starting has no gossip state, only the peers saved on its disk.
        let has_tokens = |other: &NodeId| match node.peers.get(other.index()).filter(|_| node.phase == Phase::Gossips) {
            Some(_) if node.digests[other.index()] == Digest::SAVED => true,
            Some(peer) => commons.pool.get(peer.values).status.has_tokens(),
            None => *other == node.me || node.saved.contains(other),
        };
        Some(Placement::new(self.config.ring.from(position(key)).filter(has_tokens), self.config.copies))
    }

    fn merkle(&self, node: &Node, commons: &Commons, peer: NodeId, _: &str) -> Option<Merkle> {
        let both_store = |key: &str| {
            let placement = self.placement(node.me, node, commons, key);
            placement.is_some_and(|placement| [node.me, peer].iter().all(|end| placement.owners().contains(end)))
        };
        Some(node.storage.data.report(SHAPE, 0, &both_store))
    }

    fn listings(&self) -> &'static [Listing] {
        listing::LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }

    fn accepts_clients(&self, node: &Node) -> bool {
        self.has_client_port(node)
    }

    fn clients(&self) -> Option<Clients> {
        Some(
            Clients::new("put", "get", "key", 2 * self.config.needed() > self.config.copies)
                .with_values("item", &ITEMS),
        )
    }

    fn requests<'a>(&self, node: &'a Node) -> &'a [ClientRequest] {
        node.storage.requests.requests()
    }

    fn versions<'a>(&self, node: &'a Node, client: NodeId, id: u32) -> &'a [Version] {
        node.storage.requests.versions(client, id)
    }

    fn holding(&self, node: &Node, key: &str, hint_for: Option<NodeId>, write: &[Version]) -> Option<Holding> {
        Some(versioned::holding(&node.storage.data, &node.storage.hints, key, hint_for, write))
    }
}

impl MembershipChanges for Node {
    fn missing_source(&self) -> Option<NodeId> {
        self.storage.missing_source.filter(|source| self.storage.sources.contains(source))
    }
}
