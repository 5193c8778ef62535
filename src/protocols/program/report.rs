//! Describes a student's program for display: its global variables, and the values that it sends.

use super::{Message, Node, Program, key};
use crate::protocol::{NodeId, Reporter, Update};
use crate::report::{Card, Fact, Item, Mechanisms, Row};
use crate::settings::Settings;
use small_python::Data;

impl Reporter<Self> for Program {
    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        Mechanisms { is_reactive: self.code.is_stub("on_tick"), ..Mechanisms::new(settings) }
    }

    fn facts(&self, node: &Node) -> Vec<Fact> {
        let variables = self.code.variables(&node.memory).into_iter();
        let variables = variables.map(|(name, data)| Fact::new("variable", &*name, data).with_key(&name));
        variables.chain(node.printed.iter().map(|line| Fact::new("printed", "printed", line))).collect()
    }

    fn update_name(&self, update: Update) -> Option<String> {
        Some(format!("{} = {}", key(update.subject), update.version))
    }

    fn state(&self, node: &Node) -> Option<Card> {
        let variables = self.code.variables(&node.memory);
        let updates = node.known.iter().copied().map(Row::update);
        Some(Card::new(updates).with(variables.iter().map(|(name, data)| Row::named(name, items(data)))))
    }

    fn contents(&self, _: NodeId, message: &Message) -> Option<Card> {
        let field = |(key, value): &(Data, Data)| match key {
            Data::Text(name) => Row::named(name, items(value)),
            _ => Row::named(&key.to_string(), items(value)),
        };
        Some(match &message.data {
            Data::Dict(fields) if !fields.is_empty() => Card::new(fields.iter().map(field)),
            data => Card::new([Row::named("", items(data))]),
        })
    }
}

/// Returns one display item per element of a collection, so that a change highlights only that element.
fn items(data: &Data) -> Vec<Item> {
    match data {
        Data::Tuple(parts) | Data::List(parts) | Data::Set(parts) if !parts.is_empty() => {
            parts.iter().map(Item::literal).collect()
        }
        Data::Dict(pairs) if !pairs.is_empty() => {
            pairs.iter().map(|(key, value)| Item::literal(format!("{key}: {value}"))).collect()
        }
        _ => vec![Item::literal(data)],
    }
}
