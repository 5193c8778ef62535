//! Hashing: which values can be dict keys and set members.
//!
//! A [`Key`] is compared without running Python code. An object that defines `__eq__` is therefore replaced by the
//! first equal object that was used as a key, and compared by that one's address.

use super::{Outcome, Part, Run};
use crate::hash::Mixer;
use crate::value::{Key, Object, Value, number, whole};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

impl Run<'_> {
    /// Converts `value` into a dict key. Raises `TypeError` if it is unhashable.
    #[inline]
    pub fn key(&mut self, value: Value) -> Outcome<Key> {
        self.key_in(false, value)
    }

    /// Converts `value` into a key of the dict or set `container`.
    #[inline]
    pub fn key_for(&mut self, container: &Value, value: Value) -> Outcome<Key> {
        self.key_in(matches!(self.memory.object(container), Some(Object::Set(_))), value)
    }

    #[inline]
    pub fn key_in(&mut self, is_set: bool, value: Value) -> Outcome<Key> {
        self.charge_steps(u64::from(value.weight() / 4))?;
        if value.is_key() { Ok(Key(value)) } else { self.object_key(is_set, value) }
    }

    #[inline(never)]
    fn object_key(&mut self, is_set: bool, value: Value) -> Outcome<Key> {
        match self.canonical(&value) {
            Ok(canonical) => Ok(Key(Value::Keyed(Rc::new([canonical, value])))),
            Err(ref error) if let Some(reason) = error.type_error_message() => {
                let role = if is_set { "set element" } else { "dict key" };
                self.type_error(&format!("cannot use '{{}}' as a {role} ({reason})"), &[&value])
            }
            Err(error) => Err(error),
        }
    }

    fn canonical(&mut self, value: &Value) -> Outcome<Value> {
        if let Value::Tuple(tuple) = value {
            let parts = self.map_values(&tuple.values, &mut Self::canonical)?;
            return self.tuple(parts);
        }
        match self.memory.object(value) {
            Some(Object::List(_) | Object::Dict(_) | Object::Set(_) | Object::View(_, Part::Key | Part::Both)) => {
                self.unhashable(value)
            }
            Some(Object::Range(_)) => self.unsupported("a range as a key", ""),
            Some(Object::Method(receiver, _, function)) => self.tuple(vec![receiver.clone(), function.clone()]),
            Some(Object::Instance(_)) => match (self.special(value, "__hash__"), self.memory.base(value)) {
                (Some(Value::None), _) | (None, Some(Value::Object(_))) => self.unhashable(value),
                (Some(_), Some(Value::Object(_))) => self.intern(value),
                (Some(_), _) if self.special(value, "__eq__").is_some() => self.intern(value),
                (_, Some(base)) => self.canonical(&base),
                _ => Ok(value.clone()),
            },
            _ => Ok(value.clone()),
        }
    }

    fn unhashable(&self, value: &Value) -> Outcome<Value> {
        self.type_error("unhashable type: '{}'", &[value])
    }

    fn intern(&mut self, value: &Value) -> Outcome<Value> {
        let outer = std::mem::replace(&mut self.is_hashing, true);
        let hash = self.hash(value);
        self.is_hashing = outer;
        let hash = hash?;
        let first = self.memory.interned.partition_point(|(other, _)| *other < hash);
        let candidates = self.memory.interned[first..].iter().take_while(|(other, _)| *other == hash);
        for candidate in candidates.map(|(_, place)| Value::Object(*place)).collect::<Vec<_>>() {
            // All dicts share this table, so skip unrelated classes, whose `__eq__` may not expect each other.
            if self.are_related(&candidate, value) && self.equal(&candidate, value)? {
                return Ok(candidate);
            }
        }
        if let Value::Object(place) = value {
            let end = self.memory.interned.partition_point(|(other, _)| *other <= hash);
            self.memory.interned.insert(end, (hash, *place));
        }
        self.charge_steps(self.memory.interned.len() as u64 / 512).map(|()| value.clone())
    }

    /// Whether two instances share a class other than `object`.
    fn are_related(&self, a: &Value, b: &Value) -> bool {
        let (a, b) = (self.type_of(a), self.type_of(b));
        self.lineage(&a).filter(|class| self.derives(&b, class)).count() > 1
    }

    /// Implements `hash(value)`. Only numbers and objects with `__hash__` are supported outside a dict or set lookup,
    /// because CPython salts string hashes per process.
    pub fn hash(&mut self, value: &Value) -> Outcome<i64> {
        const MODULUS: i64 = (1 << 61) - 1;
        if self.special(value, "__hash__").is_some_and(|method| !matches!(method, Value::None)) {
            let hash = self.call_special(value, "__hash__", &[])?.as_ref().and_then(whole);
            return hash.map_or_else(|| self.fail("TypeError", "__hash__ method should return an integer"), Ok);
        }
        if matches!(value, Value::Object(_)) {
            self.canonical(value)?;
        }
        let value = self.memory.unwrapped(value);
        let integral = number(&value).filter(|number| number.fract() == 0.0 && number.abs() < 9e18);
        if let Some(integer) = whole(&value).or(integral.map(|number| number as i64)) {
            return Ok(if integer % MODULUS == -1 { -2 } else { integer % MODULUS });
        }
        if !self.is_hashing {
            let advice = "Its result can differ between processes; checksum(data) is the same on every node";
            return self.unsupported("hash() outside a dict or set lookup", advice);
        }
        let mut mixer = Mixer::default();
        match &value {
            Value::Tuple(tuple) => {
                for part in &tuple.values {
                    self.charge_steps(1)?;
                    mixer.write_u64(self.nested(|run| run.hash(part))? as u64);
                }
            }
            // Do not hash the address, which changes when garbage is collected.
            Value::Object(_) => {}
            _ => Key(value).hash(&mut mixer),
        }
        // Return only 32 bits, so that a program can multiply and add hashes without overflow.
        Ok((mixer.finish() >> 32) as i64)
    }
}
