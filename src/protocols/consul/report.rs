//! Describes Consul for drawing.

use super::catalog::Health;
use super::datacentres::Pool;
use super::{Commons, Consul, Message, Node};
use crate::protocol::{NodeId, Reporter, Update};
use crate::report::{Card, Detector, Item, Row};

impl Reporter<Self> for Consul {
    fn contents(&self, from: NodeId, message: &Message) -> Option<Card> {
        Some(match message {
            Message::Lan(packet) => packet.card(&|node| self.global(Pool::Lan, from, node)),
            Message::Wan(packet) => packet.card(&|node| self.global(Pool::Wan, from, node)),
            Message::Register { agent, version, .. } => {
                Card::new([Row::update(Update { subject: *agent, version: *version })])
            }
            Message::Registered { version } => Card::new([Row::detail("Version", version)]),
            Message::Replicate { index, entries } => {
                let rows = entries.iter().map(|(agent, entry)| {
                    let health = match entry.health {
                        Health::Passing => "passing",
                        Health::Critical => "critical",
                        Health::Gone => "deregistered",
                    };
                    let row = Row::new(&format!("Service on node {agent}"), vec![Item::literal(health)]);
                    Row { version: Some(entry.version), ..row }
                });
                Card::new(rows).with([Row::detail("Catalog index", index)])
            }
            Message::Behind => Card::titled("Send me everything you have."),
            Message::Ask(asked) => {
                Card::new([Row::detail("Service", asked.service), Row::detail("Datacenter", asked.centre + 1)])
            }
            Message::Found(found) => Card::titled(found.in_words()),
        })
    }

    fn liveness_counter(
        &self,
        me: NodeId,
        node: &Node,
        commons: &Commons,
        member: NodeId,
    ) -> Option<(&'static str, u32)> {
        let datacenter = Some(self.centres.of(me)).filter(|own| *own == self.centres.of(member))?;
        let [me, member] = [me, member].map(|node| self.centres.local(node));
        self.lans[datacenter].liveness_counter(me, &node.lan, commons.lans.get(datacenter)?, member)
    }

    fn detector(&self) -> Option<Detector> {
        Some(Detector::Suspicion)
    }
}
