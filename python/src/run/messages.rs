//! Copies messages into and out of a node's memory, so that nodes share no mutable state.

use super::{Args, Iter, Outcome, Run};
use crate::export::{Export, NoCopy, Purpose};
use crate::value::{Dict, Object, Value};
use crate::{Data, hash};

/// The maximum size of a message, in values.
const MAX_MESSAGE_VALUES: u32 = 20_000;

impl Run<'_> {
    /// Copies a value out of the interpreter's heap, so that it can be sent in a message.
    pub fn copy_out(&mut self, value: &Value) -> Outcome<Data> {
        self.export(|export| export.copy(value, 0))
    }

    /// Implements `checksum(value)`, which accepts what a message can hold.
    pub fn checksum(&mut self, value: &Value) -> Outcome<Value> {
        self.export(|export| export.hash(value, 0)).map(|hash| Value::Int(hash::checksum(hash).into()))
    }

    /// Calls `read` under the limits of a message. Calls it again after running each iterator that it stops at.
    fn export<T>(&mut self, read: impl Fn(&mut Export) -> Result<T, NoCopy>) -> Outcome<T> {
        loop {
            let mut export = Export {
                memory: self.memory,
                library: self.library,
                purpose: Purpose::Message,
                left: MAX_MESSAGE_VALUES,
            };
            let copy = read(&mut export);
            self.charge_steps(u64::from(MAX_MESSAGE_VALUES - export.left) / 8)?;
            match copy {
                Ok(data) => return Ok(data),
                Err(NoCopy::Pending(iterator)) => {
                    let values = self.items(&iterator)?;
                    self.reserve(values.len() as u64)?;
                    self.swap_state(&iterator, &mut Iter::over(values));
                }
                Err(NoCopy::TooLong) => {
                    return self
                        .abort("ValueError", &format!("message too long: the limit is {MAX_MESSAGE_VALUES} values"));
                }
                Err(NoCopy::TooDeep) => return self.abort("ValueError", "message too deeply nested, or circular"),
                Err(NoCopy::Opaque(part)) => {
                    let feature = format!("a '{}' object in a message or checksum", self.type_name(&part));
                    return self.unsupported(&feature, "Use plain data, or instances of top-level classes");
                }
            }
        }
    }

    /// Rebuilds an instance from this node's class of the same name. Like `pickle`, it does not call `__init__`.
    fn rebuild(&mut self, name: &str, base: &Data, attributes: &[[Data; 2]]) -> Outcome<Value> {
        if let ("bytes", Data::Text(bytes)) = (name, base) {
            return self.bytes(&bytes.chars().map(|byte| byte as u8).collect::<Vec<_>>());
        }
        let (class, base) = (self.library.find_class(self.memory, name), self.copy_in(base)?);
        if self.lookup(&class, "__members__").is_some() {
            return self.call(&class, Args::of(&[&base]));
        }
        if matches!(class, Value::Unset) || self.has_specials(&base) {
            return self.fail("NameError", format!("the message contains a {name}, which this node does not define"));
        }
        let instance = self.new_instance(class, if matches!(base, Value::None) { Value::Unset } else { base })?;
        for [name, value] in attributes {
            let (name, value) = (self.copy_in(name)?, self.copy_in(value)?);
            self.store_attribute(&instance, &self.string(&name)?, value)?;
        }
        Ok(instance)
    }

    /// Copies data into the memory.
    #[inline(always)]
    pub fn copy_in(&mut self, data: &Data) -> Outcome<Value> {
        match data {
            Data::Int(number) => Ok(Value::Int(*number)),
            Data::Text(text) => self.text(text.clone()),
            _ => self.copy_other_in(data),
        }
    }

    #[inline(never)]
    fn copy_other_in(&mut self, data: &Data) -> Outcome<Value> {
        match data {
            Data::Int(_) | Data::Text(_) => self.copy_in(data),
            Data::None => Ok(Value::None),
            Data::Bool(truth) => Ok(Value::Bool(*truth)),
            Data::Float(number) => Ok(Value::Float(*number)),
            Data::Tuple(_) if let Some((class, base, attributes)) = data.as_instance() => {
                self.rebuild(class, base, attributes)
            }
            Data::Tuple(parts) => {
                let parts = self.copy_all_in(parts)?;
                self.tuple(parts)
            }
            Data::List(parts) => {
                let parts = self.copy_all_in(parts)?;
                self.list(parts)
            }
            Data::Set(parts) => {
                let parts = self.copy_all_in(parts)?;
                self.set_of(parts)
            }
            Data::Dict(entries) => {
                let mut dict = Dict::default();
                dict.reserve(entries.len());
                for (key, value) in entries.iter() {
                    let key = self.copy_in(key)?;
                    dict.insert(self.key(key)?, self.copy_in(value)?);
                }
                self.new_object(Object::Dict(dict))
            }
        }
    }

    fn copy_all_in(&mut self, parts: &[Data]) -> Outcome<Vec<Value>> {
        parts.iter().map(|part| self.copy_in(part)).collect()
    }
}
