//! A node's global variables and heap, and the garbage collector.

use crate::run::Iter;
use crate::stdlib::{has_stable_id, released_code, released_item};
use crate::value::{Dict, Instance, Key, Object, Tuple, Value};
use std::rc::Rc;

/// A node's entire Python state. Nodes share no mutable state, so a clone is a checkpoint.
#[derive(Clone, Debug, Default)]
pub struct Memory {
    pub(crate) globals: Vec<Value>,
    pub(crate) heap: Vec<Object>,
    /// The dict in which the library keeps its state, such as loggers; unset until it is needed.
    pub(crate) state: Value,
    /// The hash and address of each distinct key that defines `__eq__`, sorted by hash. These references are weak.
    pub(crate) interned: Vec<(i64, u32)>,
    /// Memory in use, in values: those that survived the last garbage collection, plus those allocated since.
    pub(crate) cells: u32,
    /// The value of `cells` above which garbage is collected next.
    pub(crate) gc_threshold: u32,
}

impl Object {
    /// Returns the object's size in values, for the memory limit.
    pub(crate) fn weight(&self) -> u32 {
        let sum = |sum: u32, value: &Value| sum.saturating_add(value.weight());
        let all = |entries: &Dict| {
            entries.iter().fold(2, |so_far, (key, value)| sum(sum(so_far, &key.0), value).saturating_add(1))
        };
        match self {
            Self::List(values) | Self::Function(_, values, ..) => values.iter().fold(2, sum),
            Self::Method(receiver, ..) => 2 + receiver.weight(),
            Self::Dict(entries) | Self::Set(entries) => all(entries),
            Self::Class(class) => class.ancestors.iter().fold(all(&class.members), sum),
            Self::Instance(instance) => sum(all(&instance.attributes), &instance.base),
            Self::Super(..) | Self::View(..) | Self::Range(_) => 3,
            Self::Iterator(_, iter) => iter.weight(),
            Self::Variable(value) => 2 + value.weight(),
        }
    }
}

impl Memory {
    /// Returns the approximate size of this memory in bytes.
    pub fn bytes(&self) -> usize {
        (self.globals.len() + self.cells as usize) * size_of::<Value>()
    }

    /// Returns how many values this memory holds, including uncollected garbage. The count is the same on every
    /// platform.
    pub fn cells(&self) -> u32 {
        self.cells
    }

    /// Feeds the globals and all reachable objects to the function `hash`, as 64-bit words.
    #[doc(alias = "hash")]
    pub fn fingerprint(&self, hash: &mut dyn FnMut(u64)) {
        let mut held = self.clone();
        // To keep saved digests valid, hash a `Counter` or an unbounded `deque` as its underlying dict or list.
        for object in &mut held.heap {
            if let Object::Instance(instance) = object
                && has_stable_id(&instance.class)
                && instance.attributes.is_empty()
                && let Some(base) = self.object(&instance.base)
            {
                *object = base.clone();
            }
        }
        held.collect_garbage();
        held.globals.iter().for_each(|value| hash_value(value, hash));
        for object in &held.heap {
            hash_object(object, hash);
            hash(12 << 50);
        }
    }

    /// Collects garbage. Call this only between calls, because a running program also holds references on the stack.
    pub(crate) fn collect_garbage(&mut self) {
        let old = std::mem::take(&mut self.heap).into_iter().map(Some).collect::<Vec<_>>();
        // The heap will grow to about the same length again before the next collection.
        let mut collector = Collector { moved: vec![0; old.len()], kept: Vec::with_capacity(old.len()), old };
        self.globals.iter_mut().for_each(|value| collector.value(value));
        collector.value(&mut self.state);
        let mut at = 0;
        while at < collector.kept.len() {
            let mut object = std::mem::replace(&mut collector.kept[at], Object::List(Vec::new()));
            collector.inside(&mut object);
            collector.kept[at] = object;
            at += 1;
        }
        self.interned.retain(|(_, place)| collector.moved[*place as usize] > 0);
        self.interned.iter_mut().for_each(|(_, place)| collector.place(place));
        self.heap = collector.kept;
        let held = self.globals.iter().map(Value::weight).chain(self.heap.iter().map(Object::weight));
        self.cells = held.fold(0, u32::saturating_add);
        self.gc_threshold = self.cells.saturating_mul(2).saturating_add(1_000);
    }

    #[inline]
    pub(crate) fn object(&self, value: &Value) -> Option<&Object> {
        if let Value::Object(place) = value { self.heap.get(*place as usize) } else { None }
    }

    pub(crate) fn object_mut(&mut self, value: &Value) -> Option<&mut Object> {
        if let Value::Object(place) = value { self.heap.get_mut(*place as usize) } else { None }
    }

    #[inline]
    pub(crate) fn instance(&self, value: &Value) -> Option<&Instance> {
        if let Object::Instance(instance) = self.object(value)? { Some(instance) } else { None }
    }

    /// Returns the primitive value that an instance extends.
    pub(crate) fn base(&self, value: &Value) -> Option<Value> {
        Some(self.instance(value)?.base.clone()).filter(|base| !matches!(base, Value::Unset))
    }

    /// Returns the primitive value that `value` extends, or else `value` itself.
    pub(crate) fn unwrapped(&self, value: &Value) -> Value {
        self.base(value).unwrap_or_else(|| value.clone())
    }

    /// Returns the entries of a dict or a set.
    #[inline]
    pub(crate) fn entries(&self, value: &Value) -> Option<&Dict> {
        if let Object::Dict(entries) | Object::Set(entries) = self.object(value)? { Some(entries) } else { None }
    }

    pub(crate) fn entries_mut(&mut self, value: &Value) -> Option<&mut Dict> {
        if let Object::Dict(entries) | Object::Set(entries) = self.object_mut(value)? { Some(entries) } else { None }
    }

    /// Returns an instance's own attributes.
    pub(crate) fn attributes(&self, value: &Value) -> Option<&Dict> {
        let instance = self.instance(value)?;
        instance.exposed.map_or(Some(&instance.attributes), |place| self.entries(&Value::Object(place)))
    }

    /// Returns the value of the global with index `variable`, or `None` if it is unset.
    pub(crate) fn global(&self, variable: usize) -> Option<&Value> {
        self.globals.get(variable).filter(|value| !matches!(value, Value::Unset))
    }

    pub(crate) fn dict_len(&self, dict: &Value) -> Option<usize> {
        let Some(Object::Dict(entries)) = self.object(&self.unwrapped(dict)) else { return None };
        Some(entries.iter().count())
    }

    pub(crate) fn numbers(&self, dict: &Value, each: &mut dyn FnMut(&str, i64)) {
        let Some(Object::Dict(entries)) = self.object(&self.unwrapped(dict)) else { return };
        for (key, value) in entries.iter() {
            let first = match self.instance(value).map_or(value, |instance| &instance.base) {
                Value::Tuple(tuple) => tuple.values.first(),
                Value::Object(place) => match &self.heap[*place as usize] {
                    Object::List(values) => values.first(),
                    _ => None,
                },
                value => Some(value),
            };
            if let (Value::Text(key), Some(Value::Int(number))) = (&key.0, first) {
                each(key, *number);
            }
        }
    }
}

/// A copying garbage collector, which moves reachable objects to a new heap.
struct Collector {
    old: Vec<Option<Object>>,
    /// Each old object's new address plus 1, or 0 if it has not been moved.
    moved: Vec<u32>,
    kept: Vec<Object>,
}

impl Collector {
    fn place(&mut self, place: &mut u32) {
        let old = *place as usize;
        if let Some(object) = self.old[old].take() {
            self.kept.push(object);
            self.moved[old] = self.kept.len() as u32;
        }
        *place = self.moved[old] - 1;
    }

    fn value(&mut self, value: &mut Value) {
        match value {
            Value::Object(place) | Value::Shared(place) => self.place(place),
            Value::Keyed(pair) => Rc::make_mut(pair).iter_mut().for_each(|value| self.value(value)),
            Value::Tuple(tuple) if has_heap_references(tuple) => {
                let mut values = tuple.values.clone();
                values.iter_mut().for_each(|value| self.value(value));
                if let Some(tuple) = Tuple::of(values) {
                    *value = tuple;
                }
            }
            _ => {}
        }
    }

    fn entries(&mut self, entries: &mut Dict) {
        self.value(&mut entries.missing);
        entries.values_mut().for_each(|value| self.value(value));
        // Objects are hashed by address, so moving one means rehashing.
        if entries.keys().any(|key| matches!(key.0, Value::Keyed(_))) {
            for (Key(mut key), value) in std::mem::take(&mut entries.entries) {
                self.value(&mut key);
                entries.insert(Key(key), value);
            }
        }
    }

    fn iterator(&mut self, iter: &mut Iter) {
        self.value(&mut iter.subject);
        iter.values.iter_mut().for_each(|value| self.value(value));
        iter.inner.iter_mut().for_each(|inner| self.iterator(inner));
    }

    fn inside(&mut self, object: &mut Object) {
        match object {
            Object::List(values) => values.iter_mut().for_each(|value| self.value(value)),
            Object::Function(_, values, shared, attributes) => {
                self.value(attributes);
                values.iter_mut().for_each(|value| self.value(value));
                shared.iter_mut().for_each(|place| self.place(place));
            }
            Object::Dict(entries) | Object::Set(entries) => self.entries(entries),
            Object::Class(class) => {
                class.ancestors.iter_mut().for_each(|value| self.value(value));
                self.entries(&mut class.members);
            }
            Object::Instance(instance) => {
                self.value(&mut instance.class);
                self.value(&mut instance.base);
                self.entries(&mut instance.attributes);
                instance.exposed.iter_mut().for_each(|place| self.place(place));
            }
            Object::Method(first, _, second) | Object::Super(first, second) => {
                self.value(first);
                self.value(second);
            }
            Object::View(dict, _) => self.place(dict),
            Object::Iterator(_, iter) => self.iterator(iter),
            Object::Variable(value) => self.value(value),
            Object::Range(_) => {}
        }
    }
}

/// Returns whether a tuple contains a heap reference at any depth.
fn has_heap_references(tuple: &Rc<Tuple>) -> bool {
    tuple.values.iter().any(|value| match value {
        Value::Object(_) | Value::Shared(_) => true,
        Value::Tuple(inner) => has_heap_references(inner),
        _ => false,
    })
}

fn hash_object(object: &Object, hash: &mut dyn FnMut(u64)) {
    match object {
        Object::List(values) => values.iter().for_each(|value| hash_value(value, hash)),
        Object::Function(code, values, shared, _) => {
            hash(released_code(*code).map_or(0, |code| u64::from(code) + 1));
            values.iter().for_each(|value| hash_value(value, hash));
            shared.iter().for_each(|variable| hash(u64::from(*variable)));
        }
        Object::Method(receiver, name, _) => {
            hash_value(receiver, hash);
            hash_value(&Value::Text(name.clone()), hash);
        }
        Object::Dict(entries) | Object::Set(entries) => hash_entries(entries, hash),
        Object::Class(class) => hash_entries(&class.members, hash),
        Object::Instance(instance) => {
            hash_entries(&instance.attributes, hash);
            if !matches!(instance.base, Value::Unset) {
                hash_value(&instance.base, hash);
            }
        }
        Object::Variable(value) | Object::Super(_, value) => hash_value(value, hash),
        Object::View(dict, part) => hash(u64::from(*dict) << 2 | *part as u64),
        // To keep saved digests valid, hash a range as the list of its values.
        Object::Range(range) if range.len() <= 100_000 => range.values().for_each(|value| hash_value(&value, hash)),
        Object::Range(range) => [range.start, range.stop, range.step].iter().for_each(|part| hash(*part as u64)),
        Object::Iterator(_, iter) => hash_iter(iter, hash),
    }
}

fn hash_entries(entries: &Dict, hash: &mut dyn FnMut(u64)) {
    for (key, value) in entries.iter() {
        hash_value(&key.0, hash);
        hash_value(value, hash);
    }
}

fn hash_iter(iter: &Iter, hash: &mut dyn FnMut(u64)) {
    hash(iter.at as u64);
    hash_value(&iter.subject, hash);
    iter.values.iter().for_each(|value| hash_value(value, hash));
    iter.inner.iter().for_each(|inner| hash_iter(inner, hash));
}

fn hash_value(value: &Value, hash: &mut dyn FnMut(u64)) {
    match value {
        Value::Unset | Value::Missing(_) => hash(1),
        Value::Keyed(pair) => hash_value(&pair[1], hash),
        Value::Bytes(bytes) => {
            hash(13 << 50);
            hash_value(&Value::Text(bytes.clone()), hash);
        }
        Value::None => hash(2),
        Value::Bool(truth) => hash(3 + u64::from(*truth)),
        Value::Int(number) => hash(*number as u64 ^ 5 << 60),
        Value::Float(number) => hash(number.to_bits() ^ 6 << 40),
        Value::Text(text) => {
            hash(text.len() as u64 ^ 7 << 50);
            for chunk in text.as_bytes().chunks(8) {
                hash(chunk.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)));
            }
        }
        Value::Tuple(tuple) => {
            hash(tuple.values.len() as u64 ^ 8 << 50);
            tuple.values.iter().for_each(|value| hash_value(value, hash));
        }
        Value::Object(place) | Value::Shared(place) => hash(u64::from(*place) ^ 9 << 50),
        // A definition that was added to the library hashes as it did when it was missing.
        Value::Function(code) => hash(released_code(*code).map_or(1, |code| u64::from(code) ^ 10 << 50)),
        Value::Builtin(id) => hash(released_item(*id).map_or(1, |id| u64::from(id) ^ 11 << 50)),
    }
}
