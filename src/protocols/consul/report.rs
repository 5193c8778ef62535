//! Reports Consul's state and messages for display.

use super::catalog::{Entry, Health};
use super::datacenters::Pool;
use super::lookups::ASK;
use super::raft::RaftMessage;
use super::{Commons, Consul, FORCE_LEAVE, Message, Node, listing};
use crate::belief::Countdown;
use crate::protocol::{NodeId, Protocol, Reporter, Update};
use crate::report::Measure::{Messages, OutageTime};
use crate::report::Trend::{Rises, Varies};
use crate::report::listing::Listing;
use crate::report::{
    Cap, Caption, Card, Clocks, Detector, ExpectedLookup, Fact, Impact, Item, Leadership, LookupResult, Mechanisms,
    Progress, Reason, ReplyKind, Row, Schedule, Service, ServiceCatalog, Services, TradeOff, Victims, common,
};
use crate::settings::Settings;
use crate::topology::Topology;

const TRADE_OFFS: &[TradeOff] = &[
    common::DETECTION_NODES,
    common::DETECTION_LOSS,
    common::DETECTION_LATENCY,
    common::ROLLING_NODES,
    common::ROLLING_LOSS,
    common::ROLLING_LATENCY,
    common::CAPACITY,
    common::PROFILE,
    TradeOff::new("servers", &[Impact::gain(OutageTime, Varies), Impact::cost(Messages, Rises)])
        .capped_at(Cap::Setting("nodes"))
        .under(Schedule::CrashServers)
        .hitting(Victims::HalfOfSmallerValue),
    common::SPREAD_NODES,
    common::SPREAD_LOSS,
    common::SPREAD_LATENCY,
];

impl Reporter<Self> for Consul {
    fn catalog<'a>(&self, node: &'a Node) -> Option<&'a dyn ServiceCatalog> {
        Some(node)
    }

    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        // A registration is not gossiped, so only the pools' failure detection applies.
        let pools = Vec::from_iter(self.lans.iter().map(|lan| lan.mechanisms(settings)));
        // The largest pool has the highest limit.
        let largest = pools.iter().max_by_key(|pool| pool.retransmit_limit).expect("there is a datacenter");
        Mechanisms {
            detector: Some(Detector::Suspicion),
            suspicion_timeout: pools[0].suspicion_timeout,
            probe_deadline: pools[0].probe_deadline,
            retransmit_limit: largest.retransmit_limit,
            has_confirmations: largest.has_confirmations,
            services: Some(Services::new(self.services, ASK.name, "ask", "found")),
            noun: "servers",
            ..Mechanisms::new(settings)
        }
    }

    fn expected_lookup(&self, node: &Node) -> Option<ExpectedLookup> {
        let found = node.found.last()?;
        let all =
            self.datacenters.nodes(found.asked.datacenter).filter(|agent| self.service(*agent) == found.asked.service);
        Some(ExpectedLookup { right: all.collect(), at: found.at })
    }

    /// Returns the suspicion countdowns of both pools. For a server in the same datacenter, only the LAN pool's counts.
    fn countdowns(&self, node: &Node) -> Vec<Countdown> {
        let in_pool = |pool: Pool, countdowns: Vec<Countdown>| {
            let global = move |one: Countdown| Countdown { subject: self.global(pool, node.me, one.subject), ..one };
            countdowns.into_iter().map(global).collect::<Vec<_>>()
        };
        let datacenter = self.datacenters.of(node.me);
        let mut all = in_pool(Pool::Lan, self.lans[datacenter].countdowns(&node.lan));
        let wan = node.wan.iter().flat_map(|wan| in_pool(Pool::Wan, self.wan.countdowns(wan)));
        all.extend(wan.filter(|one| self.datacenters.of(one.subject) != datacenter));
        all
    }

    fn facts(&self, node: &Node) -> Vec<Fact> {
        let role = Self::INFO.groups[self.group(node)].label;
        let state = if node.registered { "in the catalog" } else { "not in the catalog yet" };
        let mut facts = vec![
            Fact::new(
                "consul-agent",
                "Consul agent",
                format!("{role} in datacenter {}", self.datacenters.of(node.me) + 1),
            ),
            Fact::new(
                "service",
                "Service",
                format!("{}, registration {}: {state}", self.service(node.me), node.version),
            ),
        ];
        facts.extend(node.server.as_ref().map(|server| Fact::new("catalog", "Catalog", server.in_words(node.me))));
        facts.extend(node.found.last().map(|found| found.fact()));
        let pools = [("LAN", Some(&node.lan)), ("WAN", node.wan.as_deref())];
        for (pool, member) in pools {
            facts.extend(member.into_iter().flat_map(|member| self.wan.facts(member)).map(|fact| {
                let id = format!("{}-{}", pool.to_ascii_lowercase(), fact.id);
                Fact { id, label: format!("{pool}: {}", fact.label), ..fact }
            }));
        }
        facts
    }

    fn captions(&self) -> &'static [Caption] {
        const CAPTIONS: &[Caption] =
            &[Caption::spreading("Only this datacenter’s servers store it. Other nodes must ask.")];
        CAPTIONS
    }

    fn state(&self, node: &Node) -> Option<Card> {
        let datacenter = self.datacenters.of(node.me);
        let details = [
            Row::detail("Role", if node.server.is_some() { "server" } else { "client" }),
            Row::detail("Datacenter", datacenter + 1),
            Row::detail("Service", self.service(node.me)),
        ];
        let catalog = node.server.iter().flat_map(|server| &server.catalog).map(|(agent, entry)| entry.row(*agent));
        let card = Card::new(node.heard.rows().iter().map(|row| Row::update(row.update)));
        Some(card.with(catalog).with(details).with(self.lans[datacenter].state(&node.lan)?.rows))
    }

    fn contents(&self, from: NodeId, message: &Message) -> Option<Card> {
        Some(match message {
            Message::Lan(packet) => packet.card(&|node| self.global(Pool::Lan, from, node)),
            Message::Wan(packet) => packet.card(&|node| self.global(Pool::Wan, from, node)),
            Message::Register { agent, version, .. } => {
                Card::new([Row::update(Update { subject: *agent, version: *version })])
            }
            Message::Registered { version } => Card::new([Row::detail("Version", version)]),
            Message::Replicate { index, entries } => {
                let rows = entries.iter().map(|(agent, entry)| entry.row(*agent));
                Card::new(rows).with([Row::detail("Catalog index", index)])
            }
            Message::Behind => Card::titled("Send me everything you have."),
            Message::Raft { term, message } => Card::new([Row::detail("Term", term)]).with(match message {
                RaftMessage::Heartbeat { index, .. } | RaftMessage::RequestVote { progress: (_, index) } => {
                    Some(Row::detail("Catalog index", index))
                }
                RaftMessage::Vote { granted } => Some(Row::detail("Vote granted", granted)),
                RaftMessage::Ack => None,
            }),
            Message::Ask(asked) => {
                Card::new([Row::detail("Service", asked.service), Row::detail("Datacenter", asked.datacenter + 1)])
            }
            Message::LookupOutcome(found) => {
                let nodes = found.named.iter().map(|named| Item::new(named.subject));
                Card::new([Row::new("Healthy nodes", nodes.collect()), Row::detail("Service", found.asked.service)])
            }
        })
    }

    fn liveness_counter(
        &self,
        me: NodeId,
        node: &Node,
        commons: &Commons,
        member: NodeId,
    ) -> Option<(&'static str, u32)> {
        let datacenter = Some(self.datacenters.of(me)).filter(|own| *own == self.datacenters.of(member))?;
        let [me, member] = [me, member].map(|node| self.datacenters.local(node));
        self.lans[datacenter].liveness_counter(me, &node.lan, commons.lans.get(datacenter)?, member)
    }

    /// An agent's view of its own datacenter depends on the LAN pool. Other datacenters are assumed to stay in reach.
    fn dials(&self, me: NodeId, node: &Node, commons: &Commons, peer: NodeId) -> bool {
        let Some(peer) = self.local(Pool::Lan, me, peer) else { return true };
        let datacenter = self.datacenters.of(me);
        self.lans[datacenter].dials(self.datacenters.local(me), &node.lan, &commons.lans[datacenter], peer)
    }

    fn progress(&self, node: &Node, clocks: Clocks) -> Progress {
        let mut progress = self.lans[self.datacenters.of(node.me)].progress(&node.lan, clocks);
        let counted = progress.tallies.iter_mut().flat_map(|tally| tally.nodes.iter_mut().chain([&mut tally.subject]));
        for member in progress.waits.iter_mut().map(|wait| &mut wait.subject).chain(counted) {
            *member = self.global(Pool::Lan, node.me, *member);
        }
        if let Some(server) = &node.server {
            progress.waits.extend(server.raft.election_timeout(node.me, clocks.steady, self.raft_timeout));
            progress.tallies.extend(server.raft.tallies());
        }
        progress
    }

    fn listings(&self) -> &'static [Listing] {
        listing::LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }

    fn leadership(&self, node: &Node) -> Option<Leadership> {
        let server = node.server.as_ref()?;
        let raft = &server.raft;
        Some(Leadership::new(raft.leader, raft.voters.clone(), (raft.catalog_term, server.index)))
    }

    fn lookup_reply(&self, message: &Message) -> Option<LookupResult> {
        let Message::LookupOutcome(found) = message else { return None };
        Some(found.result())
    }

    /// An agent replies to `force-leave` only if it does not know the member.
    fn reply_kind(&self, command: &str, _: &str) -> ReplyKind {
        if command == FORCE_LEAVE.name { ReplyKind::Refusal } else { ReplyKind::Answer }
    }

    /// Returns whether `observer` tracks the health of `subject`: both are in one datacenter, or both are servers.
    fn monitors(&self, observer: NodeId, subject: NodeId, _: &Topology) -> bool {
        let datacenters = &self.datacenters;
        datacenters.of(observer) == datacenters.of(subject)
            || datacenters.is_server(observer) && datacenters.is_server(subject)
    }

    /// Returns whether the cluster can accept registrations, which needs a leader in each datacenter.
    fn service(&self, running: &[&Node]) -> Option<Service> {
        let mut service = Service::Up;
        for datacenter in
            (0..self.datacenters.count()).filter(|datacenter| self.datacenters.present(*datacenter).next().is_some())
        {
            let members = running.iter().filter(|node| self.datacenters.of(node.me) == datacenter);
            let servers: Vec<_> = members.filter_map(|node| Some((node.me, self.leadership(node)?))).collect();
            if servers.iter().all(|(id, server)| !server.voters.is_empty() && !server.is_electable(*id, &servers)) {
                return Some(Service::Lost(Reason::NoMajority));
            }
            let mut leaders = servers.iter().filter_map(|(_, server)| server.acting_leader(&servers));
            if !leaders.any(|(id, leader)| leader.is_electable(*id, &servers)) {
                service = Service::Down;
            }
        }
        Some(service)
    }
}

impl ServiceCatalog for Node {
    fn is_passing(&self, agent: NodeId) -> Option<bool> {
        let health = self.server.as_ref()?.catalog.get(&agent)?.health;
        (health != Health::Gone).then_some(health == Health::Passing)
    }

    fn marked_critical(&self) -> &[NodeId] {
        self.server.as_ref().map_or(&[], |server| &server.marked_critical)
    }

    fn lookup_result(&self, reply: &str) -> Option<LookupResult> {
        Some(self.found.iter().rfind(|found| found.in_words() == reply)?.result())
    }

    fn has_pending_query(&self) -> bool {
        self.calls.has_lookup()
    }
}

impl Entry {
    fn row(&self, agent: NodeId) -> Row {
        let health = match self.health {
            Health::Passing => "passing",
            Health::Critical => "critical",
            Health::Gone => "deregistered",
        };
        let row = Row::new(&format!("Service on node {agent}"), vec![Item::literal(health)]);
        Row { version: Some(self.version), ..row.with_id("catalog").about(agent) }
    }
}
