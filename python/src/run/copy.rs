//! Python's `copy` module.

use super::{Outcome, Run};
use crate::value::{Dict, Key, Object, Value};

impl Run<'_> {
    /// Implements `copy.copy(value)`, a shallow copy.
    pub fn copied(&mut self, value: &Value) -> Outcome<Value> {
        self.call_special(value, "__copy__", &[])?.map_or_else(|| self.shallow_copy(value), Ok)
    }

    fn shallow_copy(&mut self, value: &Value) -> Outcome<Value> {
        match self.memory.object(value) {
            Some(object @ (Object::List(_) | Object::Dict(_) | Object::Set(_) | Object::Method(..))) => {
                self.new_object(object.clone())
            }
            Some(Object::Instance(instance)) => {
                let mut copy = instance.clone();
                if copy.exposed.take().is_some() {
                    copy.attributes = self.memory.attributes(value).cloned().unwrap_or_default();
                }
                copy.base = self.shallow_copy(&copy.base)?;
                self.new_object(Object::Instance(copy))
            }
            Some(Object::View(..)) => self.type_error("cannot pickle '{}' object", &[value]),
            Some(Object::Iterator(..)) => self.unsupported("copying an iterator", ""),
            _ => Ok(value.clone()),
        }
    }

    /// `copy.deepcopy(value)`. `memo` maps each object to its copy, which preserves sharing and cycles.
    pub fn deep_copy(&mut self, value: &Value, memo: &mut Dict) -> Outcome<Value> {
        let original = match value {
            Value::Tuple(tuple) if !value.is_key() => {
                let parts = self.map_values(&tuple.values, &mut |run, part| run.deep_copy(part, memo))?;
                return self.tuple(parts);
            }
            Value::Object(place) => *place,
            _ => return Ok(value.clone()),
        };
        if let Some(copy) = memo.get(&Key(value.clone())) {
            return Ok(copy.clone());
        }
        if self.special(value, "__deepcopy__").is_some() {
            let scratch = self.new_object(Object::Dict(Dict::default()))?;
            let copy = self.call_special(value, "__deepcopy__", &[&scratch])?.unwrap_or_default();
            memo.insert(Key(value.clone()), copy.clone());
            return Ok(copy);
        }
        let copy = self.shallow_copy(value)?;
        if let Value::Object(place) = copy
            && place != original
        {
            memo.insert(Key(value.clone()), copy.clone());
            let mut object = self.memory.heap[place as usize].clone();
            self.nested(|run| run.copy_contents(&mut object, memo))?;
            self.memory.heap[place as usize] = object;
        }
        Ok(copy)
    }

    fn copy_contents(&mut self, object: &mut Object, memo: &mut Dict) -> Outcome<()> {
        match object {
            Object::List(values) => *values = self.map_values(values, &mut |run, item| run.deep_copy(item, memo))?,
            Object::Dict(entries) | Object::Set(entries) => self.copy_entries(entries, memo)?,
            Object::Instance(instance) => {
                instance.base = self.deep_copy(&instance.base, memo)?;
                self.copy_entries(&mut instance.attributes, memo)?;
            }
            Object::Method(receiver, ..) => *receiver = self.deep_copy(receiver, memo)?,
            _ => {}
        }
        Ok(())
    }

    fn copy_entries(&mut self, dict: &mut Dict, memo: &mut Dict) -> Outcome<()> {
        self.charge_steps(1 + dict.len() as u64 / 4)?;
        if dict.iter().all(|(key, value)| key.value().is_key() && value.is_key()) {
            return Ok(());
        }
        for (key, value) in std::mem::take(&mut dict.entries) {
            let key = self.deep_copy(&key.value(), memo)?;
            dict.insert(self.key(key)?, self.deep_copy(&value, memo)?);
        }
        Ok(())
    }
}
