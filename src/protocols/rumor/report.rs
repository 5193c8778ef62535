//! Describes rumor mongering for drawing.

use super::{Message, Node, RumorOf, Stop, listing};
use crate::kit::content::Payload;
use crate::kit::table::Keys;
use crate::kit::{cards, writes};
use crate::protocol::{NodeId, Reporter, Update};
use crate::report::Measure::{BusiestNode, Messages, Missed, SpreadTime, TotalMessages};
use crate::report::Trend::{Falls, Ranked, Rises, Varies};
use crate::report::listing::Listing;
use crate::report::{
    Cap, Caption, Card, Direction, ExchangeStep, Fact, Impact, Item, Mechanisms, Merkle, Row, Schedule, Section,
    StopRule, TradeOff, common,
};
use crate::settings::Settings;

const TRADE_OFFS: &[TradeOff] = &[
    common::SPREAD_NODES,
    common::SPREAD_LOSS,
    common::SPREAD_LATENCY,
    common::SPREAD_TOPOLOGY,
    // A higher fanout sends the same messages in a shorter burst, which the average rate over a window does not show.
    TradeOff::new(
        "fanout",
        &[
            Impact::gain(SpreadTime, Falls),
            Impact::cost(Messages, Rises).hidden(),
            Impact::cost(TotalMessages, Varies),
            Impact::cost(BusiestNode, Rises),
        ],
    )
    .capped_at(Cap::Peers),
    TradeOff::new(
        "mode",
        &[Impact::gain(SpreadTime, Ranked(common::MODES)), Impact::cost(Messages, Ranked(&["push", "push-pull"]))],
    ),
    // A rumor that has stopped never reaches a node that was down meanwhile.
    TradeOff::new("anti-entropy", &[Impact::gain(Missed, Falls), Impact::cost(Messages, Rises)])
        .under(Schedule::CrashUpdateRestart),
    TradeOff::new(
        "k",
        &[
            Impact::gain(Missed, Falls),
            Impact::gain(SpreadTime, Varies),
            Impact::cost(Messages, Varies),
            Impact::cost(TotalMessages, Rises),
        ],
    )
    // Anti-entropy would reach the nodes that the rumor misses, and its messages never end.
    .with_settings(&[("anti-entropy", "false")]),
    TradeOff::new(
        "interval",
        &[Impact::gain(SpreadTime, Rises), Impact::cost(Messages, Falls), Impact::cost(TotalMessages, Varies)],
    ),
    common::GRACE,
];

impl<V: Payload> RumorOf<V> {
    /// Returns how many times a node sends an update, if the stop rule counts every send.
    fn send_limit(&self) -> Option<u32> {
        match self.stop {
            Stop::Sends(limit) | Stop::Counter(limit) if self.is_blind() => Some(limit),
            _ => None,
        }
    }

    /// Returns "Sent 3 of 7" for the shared value, and for each other update that the node is spreading.
    fn send_facts(&self, node: &Node<V>) -> Vec<Fact> {
        let Some(limit) = self.send_limit() else { return Vec::new() };
        let rows = node.table.rows().iter().filter(|row| row.state.hot || row.update.subject == NodeId::NOBODY);
        let facts = rows.map(|row| {
            let sent = row.state.count;
            let fact = Fact::new("sent", "Sent", format!("{sent} of {limit}"));
            fact.with_numbers([f64::from(sent), f64::from(limit)]).about(row.update.subject)
        });
        facts.collect()
    }
}

impl<V: Payload> Reporter<Self> for RumorOf<V> {
    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        // Under a connection limit, peers refuse requests, and a node may then ask others.
        let pulls = self.mode != Direction::Push && self.limit == 0;
        let repair_interval = self.repairing.then_some(self.repair_interval);
        Mechanisms {
            direction: Direction::new(settings, "mode").with_repair(settings),
            pull_fanout: pulls.then_some(self.fanout),
            is_push_pull: self.mode == Direction::PushPull,
            stop_rule: (self.stop != Stop::Never)
                .then_some(StopRule { send_limit: self.send_limit(), repair_interval }),
            ..Mechanisms::new(settings)
        }
    }

    fn facts(&self, node: &Node<V>) -> Vec<Fact> {
        let rows = node.table.rows().iter();
        let value = writes::value_text(&node.table).map(|value| Fact::new("value", "Value", value));
        let counters = rows.filter(|row| row.state.hot && self.stop != Stop::Never).map(|row| {
            let label = format!("Stop counter for {}:{}", row.update.subject, row.update.version);
            Fact::number("stop-counter", &label, row.state.count).about(row.update.subject)
        });
        value.into_iter().chain(counters).chain(self.send_facts(node)).collect()
    }

    fn send_counts(&self, node: &Node<V>) -> Vec<(Update, u32)> {
        node.table.rows().iter().map(|row| (row.update, u32::from(row.state.count))).collect()
    }

    fn captions(&self) -> &'static [Caption] {
        const CAPTIONS: &[Caption] = &[
            Caption::spreading("Once a round, every node that knows tells one other, at random.")
                .when(&[("mode", "push"), ("fanout", "1")]),
            Caption::spreading("Once a round, every node that knows tells others, at random.")
                .when(&[("mode", "push")]),
            Caption::spreading("Each node asks random peers whether they have news.").when(&[("mode", "pull")]),
            Caption::spreading("Each node calls random peers, and both share their news.")
                .when(&[("mode", "push-pull")]),
            Caption::neighbors("Once a round, every node that knows tells a neighbor, at random.")
                .when(&[("mode", "push"), ("fanout", "1")]),
            Caption::neighbors("Once a round, every node that knows tells neighbors, at random.")
                .when(&[("mode", "push")]),
            Caption::neighbors("Each node asks random neighbors whether they have news.").when(&[("mode", "pull")]),
            Caption::neighbors("Each node calls random neighbors, and both share their news.")
                .when(&[("mode", "push-pull")]),
        ];
        CAPTIONS
    }

    fn state(&self, node: &Node<V>) -> Option<Card> {
        let hot = node.table.rows().iter().filter(|row| row.state.hot);
        let items: Vec<_> = hot.map(|row| Item::write(row.update)).collect();
        let spreading = (!items.is_empty()).then(|| Row { section: Section::Details, ..Row::new("Spreading", items) });
        Some(cards::table(&node.table, Keys::ONE).with(spreading))
    }

    fn contents(&self, _: NodeId, message: &Message<V>) -> Option<Card> {
        Some(match message {
            Message::Repair(repair) => self.repair.card(repair),
            Message::Request => Card::titled("Send me your updates."),
            Message::Busy => Card::titled("I am at my connection limit."),
            Message::Feedback { feedback, .. } => Card::new(feedback.iter().map(|item| {
                let label = if item.needed { "New to me" } else { "Already known" };
                Row::new(label, vec![Item::write(item.update)])
            })),
            _ if message.updates().is_empty() => Card::titled("No updates."),
            _ => cards::updates(message.updates(), Keys::ONE),
        })
    }

    fn has_exchanges(&self) -> bool {
        self.repair_armed
    }

    fn exchange_step(&self, message: &Message<V>, receiver: Option<&Node<V>>) -> Option<ExchangeStep> {
        let Message::Repair(message) = message else { return None };
        Some(self.repair.describe(message, receiver.map(|node| &node.table)))
    }

    fn merkle(&self, node: &Node<V>, (): &(), _: NodeId, _: &str) -> Option<Merkle> {
        self.repair.merkle(&node.table)
    }

    fn listings(&self) -> &'static [Listing] {
        listing::LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }
}
