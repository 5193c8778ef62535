//! Immutable data that nodes exchange in messages.

use crate::hash::{self, Container};
use crate::run::{bytes_repr, float_repr, string_repr};
use crate::value::short_name;
use std::convert::Infallible;
use std::fmt::{self, Write};
use std::rc::Rc;

/// The prefix of the string that marks a tuple as an encoded class instance. That string is the tuple's first item.
pub(crate) const INSTANCE_TAG: &str = "\0class ";

/// An immutable Python value outside any node's memory, such as a message or an argument from the host.
///
/// `bytes` and instances of classes are encoded as tuples: a tag with the class's name, the primitive value that the
/// instance extends or `None`, and then a name and a value for each attribute. The methods here decode them.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs)]
pub enum Data {
    None,
    Bool(bool),
    Int(i64),
    Float(f64),
    Text(Rc<str>),
    Tuple(Rc<[Data]>),
    List(Rc<[Data]>),
    Set(Rc<[Data]>),
    Dict(Rc<[(Data, Data)]>),
}

impl Data {
    /// Decodes an instance into its class's name, its primitive value and its attributes.
    pub(crate) fn as_instance(&self) -> Option<(&str, &Self, &[[Self; 2]])> {
        let Self::Tuple(parts) = self else { return None };
        let [Self::Text(tag), base, attributes @ ..] = &parts[..] else { return None };
        Some((tag.strip_prefix(INSTANCE_TAG)?, base, attributes.as_chunks().0))
    }

    /// Returns the primitive value of an instance that has no attributes, such as a named tuple, or else `self`.
    fn primitive(&self) -> &Self {
        if let Some((_, base, [])) = self.as_instance() { base } else { self }
    }

    /// Returns an instance's contents as plain data, or `None` if `self` is not an instance.
    fn contents(&self) -> Option<Self> {
        let (_, base, attributes) = self.as_instance()?;
        let dict = || Self::Dict(attributes.iter().map(|[name, value]| (name.clone(), value.clone())).collect());
        Some(match base {
            Self::None => dict(),
            _ if attributes.is_empty() => base.clone(),
            _ => Self::List([base.clone(), dict()].into()),
        })
    }

    /// Returns the size of this data in bytes, as JSON without whitespace.
    #[inline]
    pub fn bytes(&self) -> u32 {
        match self {
            Self::Int(number) => digits(*number),
            Self::Text(text) => text.len() as u32 + 2,
            _ => self.other_bytes(),
        }
    }

    #[inline(never)]
    fn other_bytes(&self) -> u32 {
        if let Some(("bytes", Self::Text(bytes), [])) = self.as_instance() {
            return bytes.chars().count() as u32 + 2;
        }
        if let Some(contents) = self.contents() {
            return contents.bytes();
        }
        let inside = |parts: &Rc<[Self]>| parts.iter().map(|part| part.bytes() + 1).sum::<u32>().max(1) + 1;
        match self {
            Self::None | Self::Bool(true) => 4,
            Self::Bool(false) => 5,
            Self::Int(_) | Self::Text(_) => self.bytes(),
            Self::Float(number) => {
                let mut length = Length(0);
                // Writing to a `Length` cannot fail.
                let _ = write!(length, "{number}");
                length.0
            }
            Self::Tuple(parts) | Self::List(parts) | Self::Set(parts) => inside(parts),
            Self::Dict(entries) => {
                let entry = |(key, value): &(Self, Self)| {
                    // JSON keys are strings, so other keys need two quotes.
                    let quotes = if matches!(key, Self::Text(_)) { 0 } else { 2 };
                    key.bytes() + quotes + 1 + value.bytes() + 1
                };
                entries.iter().map(entry).sum::<u32>().max(1) + 1
            }
        }
    }

    /// Returns a 32-bit hash that is the same for equal data. The order of dict and set entries does not affect it.
    pub fn checksum(&self) -> u32 {
        hash::checksum(self.mixed())
    }

    pub(crate) fn mixed(&self) -> u64 {
        if let Some(contents) = self.contents() {
            return contents.mixed();
        }
        let all = |kind: Container, parts: &[Self]| kind.hash::<Infallible>(parts.iter().map(|part| Ok(part.mixed())));
        let Ok(hash) = match self {
            Self::None => Ok(1),
            Self::Bool(truth) => Ok(hash::of_number(f64::from(u8::from(*truth)))),
            Self::Int(number) => Ok(hash::of_number(*number as f64)),
            Self::Float(number) => Ok(hash::of_number(*number)),
            Self::Text(text) => Ok(hash::of_text(text)),
            Self::Tuple(parts) => all(Container::Tuple, parts),
            Self::List(parts) => all(Container::List, parts),
            Self::Set(parts) => all(Container::Set, parts),
            Self::Dict(entries) => {
                Container::Dict.hash(entries.iter().map(|(key, value)| Ok(hash::mix(key.mixed(), value.mixed()))))
            }
        };
        hash
    }

    /// Calls `each` for every string key and its integer value, in dicts and pairs at any depth. A tuple or list value
    /// counts if its first item is an integer.
    pub fn numbers(&self, each: &mut dyn FnMut(&str, i64)) {
        if let Some(contents) = self.contents() {
            return contents.numbers(each);
        }
        let pair = |key: &Self, value: &Self, each: &mut dyn FnMut(&str, i64)| match (key, value.primitive()) {
            (Self::Text(key), Self::Int(number)) => each(key, *number),
            (_, Self::Int(_)) => {}
            (Self::Text(key), Self::Tuple(parts) | Self::List(parts)) => match parts.first() {
                Some(Self::Int(number)) => each(key, *number),
                _ => value.numbers(each),
            },
            _ => value.numbers(each),
        };
        match self {
            Self::Dict(entries) => entries.iter().for_each(|(key, value)| pair(key, value, each)),
            Self::Tuple(parts) | Self::List(parts) | Self::Set(parts) => match &parts[..] {
                [key @ Self::Text(_), value] => pair(key, value, each),
                parts => parts.iter().for_each(|part| part.numbers(each)),
            },
            _ => {}
        }
    }
}

/// Formats the data in Python syntax.
impl fmt::Display for Data {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.as_instance(), self.contents()) {
            (Some(("bytes", Self::Text(bytes), _)), _) => return f.write_str(&bytes_repr(bytes)),
            (Some((class, ..)), Some(contents)) => return write!(f, "{}({contents})", short_name(class)),
            _ => {}
        }
        let row = |f: &mut fmt::Formatter<'_>, parts: &[Self], open: &str, close: &str| {
            f.write_str(open)?;
            for (place, part) in parts.iter().enumerate() {
                write!(f, "{}{part}", if place > 0 { ", " } else { "" })?;
            }
            f.write_str(close)
        };
        match self {
            Self::None => f.write_str("None"),
            Self::Bool(truth) => f.write_str(if *truth { "True" } else { "False" }),
            Self::Int(number) => number.fmt(f),
            Self::Float(number) => f.write_str(&float_repr(*number)),
            Self::Text(text) => f.write_str(&string_repr(text)),
            Self::Tuple(parts) => row(f, parts, "(", if parts.len() == 1 { ",)" } else { ")" }),
            Self::List(parts) => row(f, parts, "[", "]"),
            Self::Set(parts) if parts.is_empty() => f.write_str("set()"),
            Self::Set(parts) => row(f, parts, "{", "}"),
            Self::Dict(entries) => {
                f.write_str("{")?;
                for (place, (key, value)) in entries.iter().enumerate() {
                    write!(f, "{}{key}: {value}", if place > 0 { ", " } else { "" })?;
                }
                f.write_str("}")
            }
        }
    }
}

/// Returns the length of `number` in decimal, including a minus sign.
fn digits(number: i64) -> u32 {
    number.unsigned_abs().checked_ilog10().map_or(1, |tens| tens + 1) + u32::from(number < 0)
}

/// A writer that only counts bytes.
struct Length(u32);

impl Write for Length {
    fn write_str(&mut self, text: &str) -> std::fmt::Result {
        self.0 += text.len() as u32;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_is_as_long_as_its_json() {
        let text = |text: &str| Data::Text(text.into());
        let dict = Data::Dict([(text("x1"), Data::Int(-12)), (Data::Int(3), Data::None)].into());
        let all = [dict, Data::Bool(false), Data::Float(0.5), Data::List([].into()), Data::Dict([].into())];
        let lengths = all.each_ref().map(Data::bytes);
        assert_eq!(lengths, [r#"{"x1":-12,"3":null}"#, "false", "0.5", "[]", "{}"].map(|json| json.len() as u32));
        assert_eq!(Data::List(all[1..3].into()).bytes(), 11);
        let other_way = Data::Dict([(Data::Int(3), Data::None), (text("x1"), Data::Float(-12.0))].into());
        assert_eq!(other_way.checksum(), all[0].checksum());
        assert_ne!(
            Data::List([all[1].clone(), all[2].clone()].into()).checksum(),
            Data::List([all[2].clone(), all[1].clone()].into()).checksum()
        );
        assert_eq!(all[0].to_string(), "{'x1': -12, 3: None}");
    }
}
