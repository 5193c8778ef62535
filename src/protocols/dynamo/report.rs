//! Describes Dynamo for drawing.

use super::cart::CartOp;
use super::handover::SHAPE;
use super::{Dynamo, MemberState, Message, Node, listing};
use crate::kit::cards::{self, StoredRows};
use crate::kit::ring::position;
use crate::kit::shop::ITEMS;
use crate::kit::table::Keys;
use crate::kit::views::Views;
use crate::kit::{quorum, versioned};
use crate::protocol::{Belief, NodeId, Reporter};
use crate::report::listing::Listing;
use crate::report::{
    Card, ClientRequest, Clients, Clocks, Fact, Holding, Item, Mechanisms, Merkle, Placement, Progress, Quorums, Row,
    Schedule, Section, TradeOff, Version, Victims, common, short_hash,
};
use crate::settings::Settings;

const TRADE_OFFS: &[TradeOff] = &[
    common::REQUEST_NODES,
    common::REQUEST_LOSS,
    common::REQUEST_LATENCY,
    common::sloppy_replicas("n"),
    common::sloppy_quorum("r", "n"),
    common::sloppy_quorum("w", "n"),
    // Hints also let other nodes accept a write. With one node down, two of three replicas are enough without them.
    TradeOff::new("hinted-handoff", common::REPAIR).under(Schedule::CrashWriteRestart).hitting(Victims::Two),
    TradeOff::new("read-repair", common::REPAIR)
        .under(Schedule::CrashWriteRestartRead)
        .with_settings(&[("hinted-handoff", "false")]),
    common::SPREAD_NODES,
    common::SPREAD_LOSS,
    common::SPREAD_LATENCY,
];

impl Reporter<Self> for Dynamo {
    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        Mechanisms {
            gossip_interval: Some(settings.time("gossip-interval")),
            quorums: Some(Quorums::new(self.config.reads, self.config.writes, self.config.hinted_handoff)),
            ..Mechanisms::new(settings)
        }
    }

    fn facts(&self, node: &Node) -> Vec<Fact> {
        node.facts()
    }

    fn state(&self, node: &Node) -> Option<Card> {
        Some(cards::table(&node.notes, Keys::ONE).with(cards::stored(&node.carts, &node.hints, None)))
    }

    fn contents(&self, _: NodeId, message: &Message) -> Option<Card> {
        Some(match message {
            Message::Offer(hash) | Message::Same(hash) => Card::new([Row::detail("Hash", short_hash(*hash))]),
            Message::History(history) | Message::Rest(history) => {
                let members =
                    (1..=self.config.nodes).map(NodeId::new).filter(|node| is_member(history.member_state(*node)));
                let members = Row::new("Ring members", members.map(Item::new).collect());
                cards::updates(&history.notes, Keys::ONE).with([Row { section: Section::Members, ..members }])
            }
            Message::Order(_, task) => cards::key(&task.cart).with(match task.cart_op {
                CartOp::Look => None,
                CartOp::Put(items) => Some(Row::new("Add", cards::shop_items(items))),
                CartOp::Take(items) => Some(Row::new("Remove", cards::shop_items(items))),
            }),
            Message::Answer(_, answer) => {
                Card::new([Row::new("Value", cards::shop_items(answer.holds)), Row::detail("Replies", answer.answers)])
            }
            Message::Read(_, cart) | Message::Written(_, cart, _) => cards::key(cart),
            Message::Found(_, versions) => cards::read_result(versions),
            Message::Write(_, owner, cart) => {
                Card::new(cart.1.rows(&cart.0)).with([Row::detail("Owner", format!("node {owner}"))])
            }
            Message::Compare(token, comparison) => cards::comparison(comparison, *token),
        })
    }

    fn progress(&self, node: &Node, _: Clocks) -> Progress {
        Progress::new([], quorum::tallies(node.last_request, node.last_read.as_ref(), node.last_write.as_ref()))
    }

    fn keys(&self, node: &Node) -> Vec<String> {
        cards::keys(&node.carts)
    }

    fn copies(&self, node: &Node, key: &str) -> Vec<Row> {
        cards::stored(&node.carts, &node.hints, Some(key))
    }

    fn hint_owners(&self, node: &Node, key: &str) -> Vec<NodeId> {
        node.hints.owners(key)
    }

    fn placement(&self, me: NodeId, node: &Node, commons: &Views<MemberState>, key: &str) -> Option<Placement> {
        // A node that is down has its view only on disk.
        let lists = |other: &NodeId| match &node.saved {
            Some(saved) => saved.get(other.index()).copied().is_some_and(is_member),
            None => is_member(commons.get(me, *other)),
        };
        let members = self.config.ring.from(position(key)).filter(lists);
        Some(Placement::new(members, self.config.copies))
    }

    fn merkle(&self, node: &Node, _: &Views<MemberState>, _: NodeId, key: &str) -> Option<Merkle> {
        let token = self.config.ring.token(position(key));
        Some(node.carts.report(SHAPE, token, &self.in_range_of(token)))
    }

    fn listings(&self) -> &'static [Listing] {
        listing::LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }

    fn clients(&self) -> Option<Clients> {
        // `false` says that a read may miss an acknowledged write: sloppy quorums need not overlap, however large they
        // are.
        Some(Clients::new("put", "get", "cart", false).with_values("item", &ITEMS).with_removal("take"))
    }

    fn requests<'a>(&self, node: &'a Node) -> &'a [ClientRequest] {
        node.requests.requests()
    }

    fn versions<'a>(&self, node: &'a Node, client: NodeId, id: u32) -> &'a [Version] {
        node.requests.versions(client, id)
    }

    fn holding(&self, node: &Node, key: &str, hint_for: Option<NodeId>, write: &[Version]) -> Option<Holding> {
        Some(versioned::holding(&node.carts, &node.hints, key, hint_for, write))
    }
}

fn is_member(member_state: MemberState) -> bool {
    matches!(member_state.belief, Belief::Alive | Belief::Dead)
}
