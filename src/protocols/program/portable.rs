//! Serializes a program's messages for real nodes. A value is flattened into a sequence in which each container records
//! its length. The reader limits the nesting depth, so a hostile message cannot overflow its stack.

use super::{Message, Node, Program};
use crate::protocol::{NodeId, Portable, Update};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use small_python::Data;
use std::rc::Rc;

/// The maximum nesting depth of a received value. It matches what a program may send.
const DEEPEST: u32 = 50;

#[derive(Serialize, Deserialize)]
enum Part {
    None,
    Bool(bool),
    Int(i64),
    Float(f64),
    Text(Rc<str>),
    Tuple(u32),
    List(u32),
    Set(u32),
    Dict(u32),
}

impl Portable for Program {
    /// Accepts every message that can be decoded, since a program may send any value.
    fn is_plausible(&self, _: &Message, _: NodeId, _: u32) -> bool {
        true
    }

    /// Encodes the updates as a dict with the same form as `known`.
    fn foreign_gossip(&self, updates: Vec<Update>) -> Option<Message> {
        let entry = |update: Update| (Data::Text(super::key(update.subject).into()), Data::Int(update.version.into()));
        Some(Message::new(Data::Dict(updates.into_iter().map(entry).collect())))
    }

    fn recall(&self, node: &mut Node, writes: u32) {
        node.written = writes;
    }
}

impl Serialize for Message {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let mut parts = Vec::new();
        write(&self.data, &mut parts);
        parts.serialize(to)
    }
}

impl<'de> Deserialize<'de> for Message {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let mut parts = Vec::deserialize(from)?.into_iter();
        let data = read(&mut parts, 0).filter(|_| parts.next().is_none());
        data.map(Self::new).ok_or_else(|| D::Error::custom("unsupported value in a message"))
    }
}

fn write(data: &Data, parts: &mut Vec<Part>) {
    let (head, inside) = match data {
        Data::None => (Part::None, None),
        Data::Bool(truth) => (Part::Bool(*truth), None),
        Data::Int(number) => (Part::Int(*number), None),
        Data::Float(number) => (Part::Float(*number), None),
        Data::Text(text) => (Part::Text(text.clone()), None),
        Data::Tuple(inside) => (Part::Tuple(inside.len() as u32), Some(inside)),
        Data::List(inside) => (Part::List(inside.len() as u32), Some(inside)),
        Data::Set(inside) => (Part::Set(inside.len() as u32), Some(inside)),
        Data::Dict(entries) => {
            parts.push(Part::Dict(entries.len() as u32));
            return entries
                .iter()
                .for_each(|(key, value)| [key, value].into_iter().for_each(|data| write(data, parts)));
        }
    };
    parts.push(head);
    inside.into_iter().flat_map(|inside| inside.iter()).for_each(|data| write(data, parts));
}

fn read(parts: &mut dyn Iterator<Item = Part>, depth: u32) -> Option<Data> {
    let part = parts.next().filter(|_| depth <= DEEPEST)?;
    let mut inside = |count: u32| (0..count).map(|_| read(parts, depth + 1)).collect::<Option<Rc<[Data]>>>();
    Some(match part {
        Part::None => Data::None,
        Part::Bool(truth) => Data::Bool(truth),
        Part::Int(number) => Data::Int(number),
        Part::Float(number) => Data::Float(number),
        Part::Text(text) => Data::Text(text),
        Part::Tuple(count) => Data::Tuple(inside(count)?),
        Part::List(count) => Data::List(inside(count)?),
        Part::Set(count) => Data::Set(inside(count).filter(|inside| inside.iter().all(is_key))?),
        Part::Dict(count) => {
            let entry = |_| Some((read(parts, depth + 1).filter(is_key)?, read(parts, depth + 1)?));
            Data::Dict((0..count).map(entry).collect::<Option<_>>()?)
        }
    })
}

/// Returns whether `data` can be a dict key or set element. Python requires those to be immutable.
fn is_key(data: &Data) -> bool {
    match data {
        Data::Tuple(inside) => inside.iter().all(is_key),
        Data::List(_) | Data::Set(_) | Data::Dict(_) => false,
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn data_round_trips_and_deep_nesting_is_rejected() {
        let text = |text: &str| Data::Text(text.into());
        let row = Data::List([Data::Float(0.5), Data::None, Data::Set([Data::Int(-7)].into())].into());
        let dict = Data::Dict([(text("x1"), row), (Data::Tuple([Data::Bool(true)].into()), text("ü"))].into());
        let mut parts = Vec::new();
        write(&dict, &mut parts);
        assert_eq!(read(&mut parts.into_iter(), 0), Some(dict));
        let tower = std::iter::repeat_with(|| Part::List(1)).take(100_000);
        assert_eq!(read(&mut tower.chain([Part::None]), 0), None);
        assert_eq!(read(&mut [Part::Set(1), Part::List(0)].into_iter(), 0), None, "no list is a key");
    }
}
