//! Describes push-sum for drawing.

use super::{Half, Node, PushSum, listing};
use crate::protocol::{NodeId, Reporter, Update};
use crate::report::Measure::{EstimateError, EstimateTime, Messages};
use crate::report::Trend::{Falls, Flat, Ranked, Rises};
use crate::report::listing::Listing;
use crate::report::{Caption, Card, Estimate, Fact, Impact, Item, Reason, Row, TradeOff, common};

const TRADE_OFFS: &[TradeOff] = &[
    TradeOff::new("nodes", &[Impact::gain(EstimateTime, Rises), Impact::cost(Messages, Rises)]),
    TradeOff::new("loss", &[Impact::cost(EstimateError, Rises), Impact::cost(EstimateTime, Rises)]),
    TradeOff::new(
        "latency",
        &[
            Impact::cost(EstimateTime, Rises).unless(Reason::TimersDominate),
            Impact::cost(Messages, Flat).unless(Reason::SameSchedule),
        ],
    ),
    TradeOff::new(
        "topology",
        &[
            Impact::gain(EstimateTime, Ranked(common::DIAMETERS)),
            Impact::cost(Messages, Flat).unless(Reason::SameSchedule),
        ],
    ),
    TradeOff::new("interval", &[Impact::gain(EstimateTime, Rises), Impact::cost(Messages, Falls)]),
];

impl Reporter<Self> for PushSum {
    fn facts(&self, node: &Node) -> Vec<Fact> {
        let fact = |id, label: &str, value: f64| Fact::new(id, label, Estimate::format(value, 4)).with_numbers([value]);
        vec![
            fact("own-value", "Own value", node.reading),
            fact("estimate", "Estimate", node.estimate()),
            fact("sum", "Sum", node.sum),
            fact("weight", "Weight", node.weight),
        ]
    }

    fn estimate(&self, node: &Node) -> Option<Estimate> {
        Some(Estimate { input: node.reading, value: node.estimate() })
    }

    fn update_name(&self, _: Update) -> Option<String> {
        Some("average".into())
    }

    fn captions(&self) -> &'static [Caption] {
        const CAPTIONS: &[Caption] = &[
            Caption::opening("Each node holds one number. How can they all learn the average?"),
            Caption::spreading("Each round, running nodes pass on half their sum and weight."),
        ];
        CAPTIONS
    }

    fn state(&self, node: &Node) -> Option<Card> {
        let shares = [row("Sum", node.sum), row("Weight", node.weight)];
        Some(Card::new([row("Own value", node.reading), row("Estimate", node.estimate())]).with(shares))
    }

    fn contents(&self, _: NodeId, half: &Half) -> Option<Card> {
        Some(Card::new([row("Sum", half.sum), row("Weight", half.weight)]))
    }

    fn listings(&self) -> &'static [Listing] {
        listing::LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }
}

fn row(label: &str, value: f64) -> Row {
    Row::new(label, vec![Item::new(Estimate::format(value, 3))])
}
