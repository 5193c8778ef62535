//! The most used methods of lists, dicts and sets. The others are in `stdlib/primitives.py`.
//!
//! Each function returns `None` for a name or for arguments that it does not handle.

use super::{Args, Outcome, Run, iteration};
use crate::tree::{Comparison, Operator};
use crate::value::{Dict, Instance, Object, Value};

impl Run<'_> {
    pub fn native_method(&mut self, object: &Value, name: &str, args: &Args) -> Outcome<Option<Value>> {
        if !args.named.is_empty() && !matches!(name, "sort" | "update" | "format") {
            return Ok(None);
        }
        match (object, self.memory.object(object)) {
            (Value::Text(text), _) => self.text_method(text, name, args),
            (Value::Object(place), Some(Object::Dict(_))) => self.dict_method(*place, name, args),
            (_, Some(Object::List(_))) => self.list_method(object, name, args),
            (_, Some(Object::Set(_))) if args.named.is_empty() => self.set_method(object, name, args),
            (Value::Tuple(_), _) if matches!(name, "count" | "index") => self.list_method(object, name, args),
            _ => Ok(None),
        }
    }

    #[inline(never)]
    fn list_method(&mut self, list: &Value, name: &str, args: &Args) -> Outcome<Option<Value>> {
        let length = self.length(list)?;
        match (name, &args[..]) {
            ("append", [value]) => self.append(list, value.clone())?,
            ("clear", []) => self.list_mut(list)?.clear(),
            ("reverse", []) => {
                self.list_mut(list)?.reverse();
                self.charge_steps(length as u64 / 16)?;
            }
            ("copy", []) => return self.copied(list).map(Some),
            ("extend", [more]) => self.extend(list, more)?,
            ("insert", [index, value]) => {
                let index = self.require_int(index)?;
                let index = if index < 0 { index + length } else { index }.clamp(0, length);
                self.list_mut(list)?.insert(index as usize, value.clone());
                self.charge_memory(value.weight() + length as u32 / 16)?;
            }
            ("pop", [] | [_]) => {
                let index = args.first().map_or(Ok(-1), |index| self.require_int(index))?;
                if length == 0 {
                    return self.fail("IndexError", "pop from empty list");
                }
                return self.take_item(list, &Value::Int(index), "pop").map(Some);
            }
            ("sort", []) if args.named.iter().all(|(name, _)| matches!(&**name, "key" | "reverse")) => {
                *self.list_mut(list)? = self.sorted(list, args)?;
            }
            ("count" | "index" | "remove", [value]) => return self.search(list, name, value).map(Some),
            _ => return Ok(None),
        }
        Ok(Some(Value::None))
    }

    /// A shortcut for the most used methods of a `Counter` and of an unbounded `deque`.
    #[inline(never)]
    pub fn collection_method(&mut self, object: &Value, name: &str, args: &Args) -> Outcome<Option<Value>> {
        let Some(Instance { class: Value::Builtin(id), base, attributes, exposed: None }) =
            self.memory.instance(object)
        else {
            return Ok(None);
        };
        let base = base.clone();
        let has_items = matches!(self.memory.object(&base), Some(Object::List(items)) if !items.is_empty());
        match (&*self.library.item(*id).class.name, name) {
            _ if !attributes.is_empty() || !args.named.is_empty() => Ok(None),
            ("collections.Counter", "get" | "items" | "keys" | "values")
            | ("collections.deque", "append" | "extend") => self.native_method(&base, name, args),
            ("collections.deque", "pop" | "popleft") if has_items && args.is_empty() => {
                self.take_item(&base, &Value::Int(if name == "pop" { -1 } else { 0 }), "").map(Some)
            }
            _ => Ok(None),
        }
    }

    fn append(&mut self, list: &Value, value: Value) -> Outcome<()> {
        self.charge_memory(value.weight())?;
        self.list_mut(list).map(|values| values.push(value))
    }

    pub fn extend(&mut self, list: &Value, more: &Value) -> Outcome<()> {
        // Append one value at a time, because a generator may read the list as it grows.
        if matches!(self.memory.object(more), Some(Object::Iterator(..))) {
            return self.each(more, &mut |run, value| run.append(list, value));
        }
        let more = self.items(more)?;
        self.charge_memory(more.len() as u32)?;
        self.list_mut(list).map(|values| values.extend(more))
    }

    fn search(&mut self, object: &Value, name: &str, value: &Value) -> Outcome<Value> {
        let (mut count, mut index) = (0, -1);
        let found = self.exists(object, &mut |run, other| {
            index += 1;
            count += i64::from(run.equal(&other, value)?);
            Ok(count > 0 && name != "count")
        })?;
        match (name, found) {
            ("count", _) => Ok(Value::Int(count)),
            ("index", true) => Ok(Value::Int(index)),
            (_, true) => self.remove_entry(object, &Value::Int(index)).map(|_| Value::None),
            _ => self.fail("ValueError", format!("{0}.{name}(x): x not in {0}", self.type_name(object))),
        }
    }

    #[inline(never)]
    fn dict_method(&mut self, place: u32, name: &str, args: &Args) -> Outcome<Option<Value>> {
        let dict = &Value::Object(place);
        let default = || args.get(1).cloned().unwrap_or(Value::None);
        Ok(Some(match (name, &args[..]) {
            ("get", [key] | [key, _]) => self.find_entry(dict, key)?.unwrap_or_else(default),
            (_, []) if let Some(part) = iteration::part(name) => self.new_object(Object::View(place, part))?,
            ("update", [] | [_]) => self.fill(dict, args.first(), args).map(|()| Value::None)?,
            ("pop", [key]) => self.remove_entry(dict, key)?,
            ("pop", [key, _]) => self.take_entry(dict, key)?.unwrap_or_else(default),
            ("setdefault", [key] | [key, _]) => match self.find_entry(dict, key)? {
                Some(value) => value,
                None => self.insert(dict, key.clone(), default()).map(|()| default())?,
            },
            ("popitem", []) => match self.memory.entries_mut(dict).and_then(|entries| entries.pop()) {
                Some((key, value)) => self.tuple(vec![key.value(), value])?,
                None => self.no_key(&"popitem(): dictionary is empty".into())?,
            },
            ("clear", []) => self.clear(dict),
            ("copy", []) => self.copied(dict)?,
            _ => return Ok(None),
        }))
    }

    fn clear(&mut self, object: &Value) -> Value {
        if let Some(dict) = self.memory.entries_mut(object) {
            dict.entries = Default::default();
        }
        Value::None
    }

    /// Adds `source` and the keyword arguments to a dict.
    pub fn fill(&mut self, dict: &Value, source: Option<&Value>, args: &Args) -> Outcome<()> {
        source.map_or(Ok(()), |source| self.update(dict, source))?;
        args.named.iter().try_for_each(|(name, value)| self.insert(dict, Value::Text(name.clone()), value.clone()))
    }

    /// Adds a mapping, or an iterable of pairs, to a dict.
    pub fn update(&mut self, dict: &Value, source: &Value) -> Outcome<()> {
        if matches!(self.memory.object(source), Some(Object::Dict(_))) || self.is_mapping(source) {
            let more = self.dict_of(source)?.entries;
            self.charge_memory(more.len() as u32 * 3)?;
            match self.memory.entries_mut(dict) {
                Some(dict) if dict.is_empty() => dict.entries = more,
                Some(dict) => dict.extend(more),
                None => {}
            }
            return Ok(());
        }
        let mut index = -1;
        self.each(source, &mut |run, pair| {
            index += 1;
            let element = "dictionary update sequence element";
            if !run.is_iterable(&pair) {
                return run.fail("TypeError", "object is not iterable");
            }
            match <[Value; 2]>::try_from(run.items(&pair)?) {
                Ok([key, value]) => run.insert(dict, key, value),
                Err(parts) => {
                    run.fail("ValueError", format!("{element} #{index} has length {}; 2 is required", parts.len()))
                }
            }
        })
    }

    fn is_mapping(&self, value: &Value) -> bool {
        self.memory.instance(value).is_some_and(|instance| self.lookup(&instance.class, "keys").is_some())
    }

    /// Returns a copy of a mapping's entries.
    pub fn dict_of(&mut self, source: &Value) -> Outcome<Dict> {
        if let Some(Object::Dict(entries)) = self.memory.object(&self.memory.unwrapped(source)) {
            let entries = Dict { missing: Value::Unset, ..entries.clone() };
            return self.charge_steps(entries.len() as u64 / 8).map(|()| entries);
        }
        if !self.is_mapping(source) {
            return self.type_error("'{}' object is not a mapping", &[source]);
        }
        let (keys, mut dict) = (self.method(source, "keys", Args::default())?, Dict::default());
        for key in self.items(&keys)? {
            dict.insert(self.key(key.clone())?, self.entry(source, &key)?);
        }
        Ok(dict)
    }

    #[inline(never)]
    fn set_method(&mut self, set: &Value, name: &str, args: &[Value]) -> Outcome<Option<Value>> {
        Ok(Some(match (name, args) {
            ("add", [value]) => self.insert(set, value.clone(), Value::None).map(|()| Value::None)?,
            ("discard" | "remove", [value]) if matches!(self.memory.object(value), Some(Object::Set(_))) => {
                let frozen = self.call_library("frozenset", &[value])?;
                return self.set_method(set, name, &[frozen]);
            }
            ("discard", [value]) => self.take_entry(set, value).map(|_| Value::None)?,
            ("remove", [value]) => self.take_entry(set, value)?.map_or_else(|| self.no_key(value), Ok)?,
            ("pop", []) => match self.memory.entries_mut(set).and_then(|entries| entries.pop()) {
                Some((key, _)) => key.value(),
                None => self.no_key(&"pop from an empty set".into())?,
            },
            ("clear", []) => self.clear(set),
            ("copy" | "union" | "intersection" | "difference", []) => self.copied(set)?,
            ("update", _) => args.iter().try_for_each(|more| self.add_all(set, more)).map(|()| Value::None)?,
            ("union", _) => self.combine(Operator::BitOr, set, args)?,
            ("intersection", _) => self.combine(Operator::BitAnd, set, args)?,
            ("difference", _) => self.combine(Operator::Subtract, set, args)?,
            ("symmetric_difference", [_]) => self.combine(Operator::BitXor, set, args)?,
            ("issubset", [other]) => {
                let other = self.set_from(other)?;
                Value::Bool(self.compare(Comparison::LessOrEqual, set, &other)?)
            }
            ("issuperset" | "isdisjoint", [other]) => {
                let violates =
                    &mut |run: &mut Self, value| Ok(run.find_entry(set, &value)?.is_some() == (name == "isdisjoint"));
                Value::Bool(!self.exists(other, violates)?)
            }
            _ => return Ok(None),
        }))
    }

    fn combine(&mut self, operator: Operator, set: &Value, others: &[Value]) -> Outcome<Value> {
        others.iter().try_fold(set.clone(), |result, other| {
            let other = self.set_from(other)?;
            self.operate(operator, result, other)
        })
    }

    pub fn add_all(&mut self, set: &Value, source: &Value) -> Outcome<()> {
        self.each(source, &mut |run, value| run.insert(set, value, Value::None))
    }

    pub fn set_from(&mut self, source: &Value) -> Outcome<Value> {
        let values = self.items(source)?;
        self.set_of(values)
    }

    pub fn set_of(&mut self, values: Vec<Value>) -> Outcome<Value> {
        let mut set = Dict::default();
        set.reserve(values.len().min(64));
        for value in values {
            set.insert(self.key_in(true, value)?, Value::None);
        }
        self.new_object(Object::Set(set))
    }
}
