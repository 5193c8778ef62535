//! Subscripts, slices and lengths.

use super::{Args, Outcome, Range, Run};
use crate::value::{Object, Value, whole};

impl Run<'_> {
    pub fn length(&mut self, value: &Value) -> Outcome<i64> {
        Ok(match (value, self.memory.object(value)) {
            (Value::Text(text) | Value::Bytes(text), _) => {
                self.charge_steps(text.len() as u64 / 64)?;
                text.chars().count() as i64
            }
            (Value::Tuple(tuple), _) => tuple.values.len() as i64,
            (_, Some(Object::List(values))) => values.len() as i64,
            (_, Some(Object::Dict(entries) | Object::Set(entries))) => entries.len() as i64,
            (_, Some(Object::View(dict, _))) => self.length(&Value::Object(*dict))?,
            (_, Some(Object::Range(range))) => i64::try_from(range.len()).or_else(|_| self.overflow())?,
            _ => match (self.call_special(value, "__len__", &[])?, self.memory.base(value)) {
                (Some(Value::Int(..0)), _) => self.fail("ValueError", "__len__() should return >= 0")?,
                (Some(length), _) => self.require_int(&length)?,
                (_, Some(base)) => self.length(&base)?,
                _ => self.type_error("object of type '{}' has no len()", &[value])?,
            },
        })
    }

    /// Resolves a possibly negative `index` in a sequence of `length` items. `what` starts the `IndexError` message.
    pub fn position(&self, object: &Value, index: &Value, length: u64, what: &str) -> Outcome<u64> {
        let Some(index) = whole(index).or_else(|| whole(&self.memory.base(index)?)) else {
            return match object {
                Value::Text(_) => self.type_error("string indices must be integers, not '{}'", &[index]),
                _ => self.type_error("{} indices must be integers or slices, not {}", &[object, index]),
            };
        };
        match if index < 0 { length.checked_add_signed(index) } else { Some(index as u64) } {
            Some(position) if position < length => Ok(position),
            _ => self.fail("IndexError", format!("{what} index out of range").trim_start()),
        }
    }

    pub fn entry(&mut self, object: &Value, index: &Value) -> Outcome<Value> {
        let item = |values: &[Value], what| {
            Ok(values[self.position(object, index, values.len() as u64, what)? as usize].clone())
        };
        match (object, self.memory.object(object)) {
            (_, Some(Object::Dict(_))) => self.dict_entry(object, object, index),
            (_, Some(Object::List(values))) => item(values, "list"),
            (Value::Tuple(tuple), _) => item(&tuple.values, "tuple"),
            (_, Some(Object::Range(range))) => {
                Ok(Value::Int(range.at(self.position(object, index, range.len(), "range object")?)))
            }
            (Value::Text(text) | Value::Bytes(text), _) => {
                let (length, is_text) = (self.length(object)? as u64, matches!(object, Value::Text(_)));
                let position = self.position(object, index, length, if is_text { "string" } else { "" })?;
                let ch = text.chars().nth(position as usize).unwrap_or_default();
                if is_text { self.text(ch.to_string()) } else { Ok(Value::Int(ch as i64)) }
            }
            _ => self.call_special(object, "__getitem__", &[index])?.map_or_else(|| self.base_entry(object, index), Ok),
        }
    }

    /// Subscripts the primitive value that `object` extends.
    pub fn base_entry(&mut self, object: &Value, index: &Value) -> Outcome<Value> {
        match self.memory.base(object) {
            Some(base) if matches!(self.memory.object(&base), Some(Object::Dict(_))) => {
                self.dict_entry(object, &base, index)
            }
            Some(base) => self.entry(&base, index),
            None => self.type_error("'{}' object is not subscriptable", &[object]),
        }
    }

    fn dict_entry(&mut self, owner: &Value, dict: &Value, key: &Value) -> Outcome<Value> {
        if let Some(value) = self.find_entry(dict, key)? {
            return Ok(value);
        }
        if let Some(value) = self.call_special(owner, "__missing__", &[key])? {
            return Ok(value);
        }
        match self.memory.entries(dict).map(|entries| entries.missing.clone()).unwrap_or_default() {
            Value::Unset | Value::None => self.no_key(key),
            factory => {
                let value = self.call(&factory, Args::default())?;
                self.set_entry(owner, key.clone(), value.clone()).map(|()| value)
            }
        }
    }

    pub fn set_entry(&mut self, object: &Value, index: Value, value: Value) -> Outcome<()> {
        match self.memory.object(object) {
            Some(Object::Dict(_)) => self.insert(object, index, value),
            Some(Object::List(values)) => {
                let position = self.position(object, &index, values.len() as u64, "list assignment")?;
                self.list_mut(object)?[position as usize] = value;
                Ok(())
            }
            _ => match (self.call_special(object, "__setitem__", &[&index, &value])?, self.memory.base(object)) {
                (Some(_), _) => Ok(()),
                (_, Some(base @ Value::Object(_))) => self.set_entry(&base, index, value),
                _ => self.type_error("'{}' object does not support item assignment", &[object]),
            },
        }
    }

    /// Adds an entry to a dict or a set.
    pub fn insert(&mut self, dict: &Value, key: Value, value: Value) -> Outcome<()> {
        let key = self.key_for(dict, key)?;
        self.charge_memory(key.0.weight() + value.weight() + 1)?;
        if let Some(entries) = self.memory.entries_mut(dict) {
            entries.insert(key, value);
        }
        Ok(())
    }

    /// Removes an entry from a dict or a set, and returns its value.
    pub fn take_entry(&mut self, dict: &Value, key: &Value) -> Outcome<Option<Value>> {
        let key = self.key_for(dict, key.clone())?;
        let Some(entries) = self.memory.entries_mut(dict) else { return Ok(None) };
        let Some((index, _, value)) = entries.shift_remove_full(&key) else { return Ok(None) };
        let shifted = entries.len() - index;
        self.charge_steps(shifted as u64 / 64).map(|()| Some(value))
    }

    /// Removes an item from a list, and returns it.
    pub fn take_item(&mut self, list: &Value, index: &Value, what: &str) -> Outcome<Value> {
        let length = self.length(list)? as u64;
        let position = self.position(list, index, length, what)?;
        self.charge_steps((length - position) / 64)?;
        Ok(self.list_mut(list)?.remove(position as usize))
    }

    /// Runs `del object[index]`.
    pub fn remove_entry(&mut self, object: &Value, index: &Value) -> Outcome<Value> {
        match self.memory.object(object) {
            Some(Object::List(_)) => self.take_item(object, index, "list assignment"),
            Some(Object::Dict(_)) => self.take_entry(object, index)?.map_or_else(|| self.no_key(index), Ok),
            _ => match (self.call_special(object, "__delitem__", &[index])?, self.memory.base(object)) {
                (Some(result), _) => Ok(result),
                (_, Some(base @ Value::Object(_))) => self.remove_entry(&base, index),
                _ => self.type_error("'{}' object doesn't support item deletion", &[object]),
            },
        }
    }

    pub fn list_mut(&mut self, list: &Value) -> Outcome<&mut Vec<Value>> {
        if !matches!(self.memory.object(list), Some(Object::List(_))) {
            return self.type_error("'{}' object does not support item assignment", &[list]);
        }
        match self.memory.object_mut(list) {
            Some(Object::List(values)) => Ok(values),
            _ => unreachable!("checked above"),
        }
    }

    /// Returns the primitive sequence behind `object`, and the positions that a slice selects in it.
    fn select(&mut self, object: &Value, bounds: &[Value; 3], method: &str) -> Outcome<(Value, Range)> {
        if self.is_a(object, "collections.deque") {
            return self.fail("TypeError", "sequence index must be integer, not 'slice'\nSlice list(...) of the deque");
        }
        if self.special(object, method).is_some() {
            return self.unsupported(&format!("passing a slice to {method}"), "");
        }
        let sequence = self.memory.unwrapped(object);
        let length = match (&sequence, self.memory.object(&sequence)) {
            (Value::Text(_) | Value::Bytes(_) | Value::Tuple(_), _) | (_, Some(Object::List(_) | Object::Range(_))) => {
                self.length(&sequence)?
            }
            (_, Some(Object::Dict(_))) => {
                return self.unsupported("a slice as a dict key", "Slice list(...) of the dict");
            }
            _ => return self.type_error("'{}' object is not subscriptable", &[object]),
        };
        let numbers = bounds.each_ref().map(|bound| whole(&self.memory.unwrapped(bound)));
        if numbers.iter().zip(bounds).any(|(number, bound)| number.is_none() && !matches!(bound, Value::None)) {
            return self.fail("TypeError", "slice indices must be integers or have an __index__ method");
        }
        let step = numbers[2].unwrap_or(1);
        if step == 0 {
            return self.fail("ValueError", "slice step cannot be zero");
        }
        let (first, last) = if step > 0 { (0, length) } else { (length - 1, -1) };
        let clamp = |bound: i64| if bound < 0 { bound + length } else { bound }.clamp(first.min(last), first.max(last));
        Ok((sequence, Range { start: numbers[0].map_or(first, clamp), stop: numbers[1].map_or(last, clamp), step }))
    }

    /// Replaces a slice of a list with `values`, or deletes the slice if `values` is `None`.
    pub fn replace(&mut self, object: &Value, bounds: &[Value; 3], values: Option<Vec<Value>>) -> Outcome<()> {
        let (list, range) =
            self.select(object, bounds, if values.is_some() { "__setitem__" } else { "__delitem__" })?;
        let (length, count) = (self.length(&list)? as u64, values.as_ref().map_or(0, Vec::len) as u64);
        self.reserve(count)?;
        self.charge_steps(length / 64)?;
        let list = self.list_mut(&list)?;
        if range.step == 1 {
            list.splice(range.start as usize..range.stop.max(range.start) as usize, values.unwrap_or_default());
        } else if values.is_some() && count != range.len() {
            let size = range.len();
            return self.fail(
                "ValueError",
                format!("attempt to assign sequence of size {count} to extended slice of size {size}"),
            );
        } else {
            let mut values = values.into_iter().flatten();
            (0..range.len()).for_each(|index| list[range.at(index) as usize] = values.next().unwrap_or_default());
            list.retain(|value| !matches!(value, Value::Unset));
        }
        Ok(())
    }

    #[inline(never)]
    pub fn slice(&mut self, object: &Value, bounds: &[Value; 3]) -> Outcome<Value> {
        let (sequence, range) = self.select(object, bounds, "__getitem__")?;
        let positions = || (0..range.len()).map(|index| range.at(index) as usize);
        let pick = |values: &[Value]| positions().map(|at| values[at].clone()).collect();
        match (&sequence, self.memory.object(&sequence)) {
            (Value::Text(text) | Value::Bytes(text), _) => {
                let chars: Vec<_> = text.chars().collect();
                self.text_like(&sequence, &positions().map(|at| chars[at]).collect::<String>())
            }
            (Value::Tuple(tuple), _) => self.tuple(pick(&tuple.values)),
            (_, Some(Object::List(values))) => self.list(pick(values)),
            (_, Some(Object::Range(outer))) => {
                let at = |index: i64| outer.step.checked_mul(index)?.checked_add(outer.start);
                match (at(range.start), at(range.stop), outer.step.checked_mul(range.step)) {
                    (Some(start), Some(stop), Some(step)) => {
                        self.new_object(Object::Range(Range { start, stop, step }))
                    }
                    _ => self.overflow(),
                }
            }
            _ => Ok(sequence),
        }
    }
}
