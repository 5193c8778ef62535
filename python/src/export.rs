//! Copies values out of a node's memory as [`Data`].

use crate::data::INSTANCE_TAG;
use crate::hash::{self, Container};
use crate::run::{Part, Source};
use crate::stdlib::Library;
use crate::value::{Dict, Instance, Key, MAX_DATA_DEPTH, Object, Value, same};
use crate::{Data, Memory};
use std::rc::Rc;

/// Why a value cannot be copied out of a node's memory.
pub(crate) enum NoCopy {
    TooLong,
    TooDeep,
    /// This iterator has to be run to its end first.
    Pending(Value),
    /// This value is not data, or the receiver could not find its class by name.
    Opaque(Value),
}

#[derive(PartialEq)]
pub(crate) enum Purpose {
    /// Copying for a message. Instances are tagged with their class, so that the receiver can rebuild them.
    Message,
    /// Copying for inspection. Instances become the plain data that they hold.
    Inspection,
}

pub(crate) struct Export<'a> {
    pub memory: &'a Memory,
    pub library: &'a Library,
    pub purpose: Purpose,
    /// How many more values may be copied.
    pub left: u32,
}

impl Export<'_> {
    /// Counts `value`, but not its items, against the limits on size and depth.
    #[inline]
    fn admit(&mut self, value: &Value, depth: u32) -> Result<(), NoCopy> {
        if depth > MAX_DATA_DEPTH {
            return Err(NoCopy::TooDeep);
        }
        self.left = self.left.checked_sub(value.weight()).ok_or(NoCopy::TooLong)?;
        Ok(())
    }

    /// Returns the hash of `value`'s [copy](Self::copy), under the same limits. Plain data is hashed in place.
    #[inline(always)]
    pub fn hash(&mut self, value: &Value, depth: u32) -> Result<u64, NoCopy> {
        match value {
            Value::Int(number) => self.admit(value, depth).map(|()| hash::of_number(*number as f64)),
            Value::Text(text) if is_plain(text) => self.admit(value, depth).map(|()| hash::of_text(text)),
            _ => self.hash_other(value, depth),
        }
    }

    #[inline(never)]
    fn hash_other(&mut self, value: &Value, depth: u32) -> Result<u64, NoCopy> {
        let memory = self.memory;
        let (kind, items) =
            match (value, memory.object(value)) {
                (Value::Tuple(tuple), _) => (Container::Tuple, &tuple.values),
                (_, Some(Object::List(values))) => (Container::List, values),
                (_, Some(Object::Dict(entries))) => {
                    self.admit(value, depth)?;
                    return Container::Dict.hash(entries.iter().map(|(key, value)| {
                        Ok(hash::mix(self.hash(&key.0, depth + 1)?, self.hash(value, depth + 1)?))
                    }));
                }
                _ => return self.copy_other(value, depth).map(|copy| copy.mixed()),
            };
        self.admit(value, depth)?;
        kind.hash(items.iter().map(|item| self.hash(item, depth + 1)))
    }

    #[inline(always)]
    pub fn copy(&mut self, value: &Value, depth: u32) -> Result<Data, NoCopy> {
        match value {
            Value::Int(number) => self.admit(value, depth).map(|()| Data::Int(*number)),
            Value::Text(text) if is_plain(text) => self.admit(value, depth).map(|()| Data::Text(text.clone())),
            _ => self.copy_other(value, depth),
        }
    }

    #[inline(never)]
    fn copy_other(&mut self, value: &Value, depth: u32) -> Result<Data, NoCopy> {
        self.admit(value, depth)?;
        let memory = self.memory;
        Ok(match value {
            Value::None => Data::None,
            Value::Bool(truth) => Data::Bool(*truth),
            Value::Float(number) => Data::Float(*number),
            Value::Bytes(bytes) => Data::Tuple([tag("bytes"), Data::Text(bytes.clone())].into()),
            Value::Tuple(tuple) => Data::Tuple(self.all(&mut tuple.values.iter().cloned(), depth)?),
            Value::Keyed(pair) => self.copy(&pair[1], depth)?,
            _ => match memory.object(value) {
                Some(Object::List(values)) => Data::List(self.all(&mut values.iter().cloned(), depth)?),
                Some(Object::Set(entries)) => self.view(entries, Part::Key, depth)?,
                Some(Object::Dict(entries)) => Data::Dict(self.pairs(entries, depth)?.into()),
                Some(Object::Range(range)) => Data::List(self.all(&mut range.values(), depth)?),
                Some(Object::View(dict, part)) => match memory.entries(&Value::Object(*dict)) {
                    Some(entries) => self.view(entries, *part, depth)?,
                    None => Data::None,
                },
                Some(Object::Iterator(_, iter)) if matches!(iter.source, Source::Values) => {
                    Data::List(self.all(&mut iter.values.iter().skip(iter.at).cloned(), depth)?)
                }
                Some(Object::Iterator(..)) => return Err(NoCopy::Pending(value.clone())),
                Some(Object::Instance(instance)) => self.instance(value, instance, depth)?,
                _ => return Err(NoCopy::Opaque(value.clone())),
            },
        })
    }

    fn all(&mut self, values: &mut dyn Iterator<Item = Value>, depth: u32) -> Result<Rc<[Data]>, NoCopy> {
        values.map(|value| self.copy(&value, depth + 1)).collect()
    }

    fn pairs(&mut self, entries: &Dict, depth: u32) -> Result<Vec<(Data, Data)>, NoCopy> {
        let mut pairs = Vec::with_capacity(entries.len());
        for (key, value) in entries.iter() {
            pairs.push((self.copy(&key.0, depth + 1)?, self.copy(value, depth + 1)?));
        }
        Ok(pairs)
    }

    /// Copies a dict view. Values become a list. Keys become a set, and so do items if they are hashable.
    fn view(&mut self, entries: &Dict, part: Part, depth: u32) -> Result<Data, NoCopy> {
        Ok(match part {
            Part::Key => Data::Set(self.all(&mut entries.keys().map(Key::value), depth)?),
            Part::Value => Data::List(self.all(&mut entries.values().cloned(), depth)?),
            Part::Both => {
                let pairs = self.pairs(entries, depth + 1)?.into_iter();
                let items = pairs.map(|(key, value)| Data::Tuple([key, value].into())).collect();
                if entries.values().all(Value::is_key) { Data::Set(items) } else { Data::List(items) }
            }
        })
    }

    fn instance(&mut self, value: &Value, instance: &Instance, depth: u32) -> Result<Data, NoCopy> {
        let (memory, opaque) = (self.memory, || NoCopy::Opaque(value.clone()));
        let class = self.library.class(memory, &instance.class).ok_or_else(opaque)?;
        let attributes = memory.attributes(value).ok_or_else(opaque)?;
        // An enum member is sent as its value, without its attributes.
        let member = class.members.named("__members__").and(attributes.named("_value_"));
        let base =
            member.cloned().or_else(|| memory.base(value)).map(|base| self.copy(&base, depth + 1)).transpose()?;
        if self.purpose == Purpose::Inspection {
            return match base {
                Some(base) => Ok(base),
                None if matches!(instance.class, Value::Builtin(_)) => Err(opaque()),
                None => Ok(Data::Dict(self.pairs(attributes, depth)?.into())),
            };
        }
        if class.name.contains('<') || !same(&self.library.find_class(memory, &class.name), &instance.class) {
            return Err(opaque());
        }
        let mut parts = vec![tag(&class.name), base.unwrap_or(Data::None)];
        if member.is_none() {
            self.pairs(attributes, depth)?.into_iter().for_each(|(name, value)| parts.extend([name, value]));
        }
        Ok(Data::Tuple(parts.into()))
    }
}

/// Whether a string can be copied. One that imitates an instance tag could smuggle bytes past the message size count.
#[inline]
fn is_plain(text: &str) -> bool {
    !text.starts_with(INSTANCE_TAG)
}

fn tag(class: &str) -> Data {
    Data::Text([INSTANCE_TAG, class].concat().into())
}
