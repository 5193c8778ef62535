//! Python values. Immutable values are held directly, and mutable objects by their index in the node's heap.
//!
//! Only tuples nest by ownership, and their depth is limited, so dropping a value cannot overflow the stack.

use crate::hash::KeyHasher;
use crate::run::{Iter, Part, Range};
use indexmap::{Equivalent, IndexMap};
use std::hash::{BuildHasherDefault, Hash, Hasher};
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

/// A Python value.
#[derive(Clone, Debug, Default)]
pub enum Value {
    /// The state of a variable that has no value.
    #[default]
    Unset,
    /// Python's `None`.
    None,
    /// `True` or `False`.
    Bool(bool),
    /// An `int`, limited to 64 bits.
    Int(i64),
    /// A `float`.
    Float(f64),
    /// A `str`.
    Text(Rc<str>),
    /// A `tuple`.
    Tuple(Rc<Tuple>),
    /// The address of a list, dict, instance or other object in the heap of a [`crate::Memory`].
    Object(u32),
    /// The heap address of a variable that a closure has captured.
    Shared(u32),
    /// The code index of a function that needs no heap object.
    Function(u16),
    /// A function, class or module of the library.
    Builtin(u16),
    /// `bytes`, one character below 256 for each byte, so that they share the code for strings.
    Bytes(Rc<str>),
    /// The name of something unsupported. It can be imported, but reading it ends the program.
    Missing(Rc<str>),
    /// A [`Key`] that refers to objects: the canonical value for comparisons, and the program's original value.
    Keyed(Rc<[Value; 2]>),
}

/// An object in a node's heap.
#[derive(Clone, Debug)]
pub(crate) enum Object {
    List(Vec<Value>),
    Dict(Dict),
    /// A set, stored as a dict whose values are all `None`.
    Set(Dict),
    /// A function's code index, default arguments, captured variables, and attribute dict if it has one.
    Function(u16, Vec<Value>, Vec<u32>, Value),
    /// A bound method: the receiver, the name, and the function.
    Method(Value, Rc<str>, Value),
    Class(Box<Class>),
    Instance(Box<Instance>),
    /// `super()`: the class after which the lookup starts, and the receiver.
    Super(Value, Value),
    /// `keys()`, `values()` or `items()` of the dict at this address.
    View(u32, Part),
    Range(Range),
    /// An iterator, with the library name of its class.
    Iterator(&'static str, Box<Iter>),
    /// A variable that a closure has captured.
    Variable(Value),
}

/// A class of the program or of the library.
#[derive(Clone, Debug, Default)]
pub(crate) struct Class {
    /// The qualified name, which includes the module for a library class.
    pub name: Rc<str>,
    /// The code index of the class body, or 0 for a class that was built at run time.
    pub code: u16,
    /// The method resolution order, without the class itself.
    pub ancestors: Vec<Value>,
    pub members: Dict,
    /// Whether the interpreter implements its operators directly, as for `dict` and `int`.
    pub is_primitive: bool,
}

/// An instance of a class that is not primitive.
#[derive(Clone, Debug, Default)]
pub(crate) struct Instance {
    pub class: Value,
    /// The primitive value that it extends, such as the dict of a `Counter`; otherwise unset.
    pub base: Value,
    pub attributes: Dict,
    /// The heap address of the instance's `__dict__`, once the program has asked for it. That dict then holds the
    /// attributes instead of `attributes`.
    pub exposed: Option<u32>,
}

/// Returns the last part of a dotted name.
pub(crate) fn short_name(name: &str) -> &str {
    name.rsplit('.').next().unwrap_or(name)
}

/// A Python dict, which keeps its keys in insertion order.
#[derive(Clone, Debug, Default)]
pub(crate) struct Dict {
    pub entries: IndexMap<Key, Value, BuildHasherDefault<KeyHasher>>,
    /// The default factory of a `defaultdict`; unset for a plain dict.
    pub missing: Value,
}

impl Dict {
    /// Looks up a string key without allocating.
    pub fn named(&self, name: &str) -> Option<&Value> {
        // In a small dict, a linear search is faster than hashing the name.
        if self.len() <= 12 {
            return self.iter().find(|(key, _)| key.0.as_str() == Some(name)).map(|(_, value)| value);
        }
        self.entries.get(&Name(name))
    }

    pub fn define(&mut self, name: &str, value: Value) {
        self.entries.insert(Key(name.into()), value);
    }

    /// Returns the keys that are strings.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.keys().filter_map(|key| key.0.as_str())
    }
}

/// A borrowed string key.
struct Name<'a>(&'a str);

impl Hash for Name<'_> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write(self.0.as_bytes());
    }
}

impl Equivalent<Key> for Name<'_> {
    fn equivalent(&self, key: &Key) -> bool {
        key.0.as_str() == Some(self.0)
    }
}

/// A borrowed key that needs no conversion; see [`Value::is_key`].
pub(crate) struct PlainKey<'a>(pub &'a Value);

impl Hash for PlainKey<'_> {
    #[inline]
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self.0 {
            Value::Text(text) | Value::Bytes(text) => state.write(text.as_bytes()),
            // Equal numbers hash alike, whatever their type: 1, 1.0 and True.
            Value::Int(number) => state.write_u64((*number as f64).to_bits()),
            value => hash_other_key(value, state),
        }
    }
}

#[inline(never)]
fn hash_other_key(value: &Value, state: &mut impl Hasher) {
    match (value, number(value)) {
        (Value::Tuple(tuple), _) => tuple.values.iter().for_each(|value| PlainKey(value).hash(state)),
        (_, Some(number)) => state.write_u64(if number == 0.0 { 0 } else { number.to_bits() }),
        (Value::Function(code), _) => state.write_u64(1 + u64::from(*code)),
        (Value::Builtin(place), _) => state.write_u64(1 << 20 | u64::from(*place)),
        (Value::Object(place), _) => state.write_u64(1 << 32 | u64::from(*place)),
        _ => state.write_u64(1 << 21),
    }
}

impl Equivalent<Key> for PlainKey<'_> {
    #[inline]
    fn equivalent(&self, key: &Key) -> bool {
        same(self.0, key.canonical())
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.into())
    }
}

impl Deref for Dict {
    type Target = IndexMap<Key, Value, BuildHasherDefault<KeyHasher>>;

    fn deref(&self) -> &Self::Target {
        &self.entries
    }
}

impl DerefMut for Dict {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.entries
    }
}

impl FromIterator<(Key, Value)> for Dict {
    fn from_iter<I: IntoIterator<Item = (Key, Value)>>(entries: I) -> Self {
        Self { entries: entries.into_iter().collect(), ..Self::default() }
    }
}

/// The maximum nesting of data that is copied out of a node's memory, such as a message.
pub(crate) const MAX_DATA_DEPTH: u32 = 50;
/// The limit on the nesting of tuples.
const MAX_TUPLE_DEPTH: u8 = 50;
/// The limit on a tuple's size in values, including nested tuples.
const MAX_TUPLE_VALUES: u32 = 10_000;

/// The values of a tuple.
#[derive(Debug)]
pub struct Tuple {
    pub(crate) values: Vec<Value>,
    depth: u8,
    /// Whether every value [is a key](Value::is_key).
    is_key: bool,
    /// The size in values, including nested tuples. A tuple that appears twice counts twice.
    weight: u32,
}

impl Tuple {
    /// Creates a tuple. Returns `None` if it would be too deeply nested or too large.
    pub(crate) fn of(values: Vec<Value>) -> Option<Value> {
        let depth = |value: &Value| if let Value::Tuple(tuple) = value { tuple.depth + 1 } else { 0 };
        let depth = values.iter().map(depth).max().unwrap_or_default();
        let weight = values.iter().fold(1, |sum: u32, value| sum.saturating_add(value.weight()));
        let is_key = values.iter().all(Value::is_key);
        (depth < MAX_TUPLE_DEPTH && weight < MAX_TUPLE_VALUES)
            .then(|| Value::Tuple(Rc::new(Self { values, depth, is_key, weight })))
    }
}

impl Value {
    /// Returns the size for the memory limit, in values. A string counts one more for every 16 bytes.
    #[inline]
    pub(crate) fn weight(&self) -> u32 {
        let value = if let Self::Keyed(pair) = self { &pair[1] } else { self };
        match value {
            Self::Text(text) | Self::Bytes(text) => 1 + (text.len() / 16) as u32,
            Self::Tuple(tuple) => tuple.weight,
            _ => 1,
        }
    }

    pub(crate) fn as_str(&self) -> Option<&str> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }

    /// Returns whether this value can be a key without conversion, because it refers to no heap object.
    #[inline]
    pub(crate) fn is_key(&self) -> bool {
        match self {
            Self::Unset | Self::Object(_) | Self::Shared(_) => false,
            Self::Tuple(tuple) => tuple.is_key,
            _ => true,
        }
    }
}

/// An immutable dict or set key, which can be hashed and compared without running Python code.
#[derive(Clone, Debug)]
pub(crate) struct Key(pub Value);

impl Key {
    /// Returns the key as the program sees it.
    pub fn value(&self) -> Value {
        if let Value::Keyed(pair) = &self.0 { pair[1].clone() } else { self.0.clone() }
    }

    fn canonical(&self) -> &Value {
        if let Value::Keyed(pair) = &self.0 { &pair[0] } else { &self.0 }
    }
}

impl PartialEq for Key {
    fn eq(&self, other: &Self) -> bool {
        same(self.canonical(), other.canonical())
    }
}

impl Eq for Key {}

impl Hash for Key {
    #[inline]
    fn hash<H: Hasher>(&self, state: &mut H) {
        PlainKey(self.canonical()).hash(state);
    }
}

/// Compares two values without running Python code. Heap objects are compared by address.
#[inline]
pub(crate) fn same(a: &Value, b: &Value) -> bool {
    match (a, b) {
        (Value::Int(a), Value::Int(b)) => a == b,
        // Copies of a string share their bytes, even on different nodes.
        (Value::Text(a), Value::Text(b)) => Rc::ptr_eq(a, b) || a == b,
        _ => same_other(a, b),
    }
}

#[inline(never)]
fn same_other(a: &Value, b: &Value) -> bool {
    match (a, b) {
        (Value::Bytes(a), Value::Bytes(b)) => a == b,
        (Value::Tuple(a), Value::Tuple(b)) => {
            Rc::ptr_eq(a, b)
                || a.values.len() == b.values.len() && a.values.iter().zip(&b.values).all(|(a, b)| same(a, b))
        }
        (Value::None, Value::None) => true,
        (Value::Function(a), Value::Function(b)) => a == b,
        (Value::Builtin(a), Value::Builtin(b)) => a == b,
        (Value::Object(a), Value::Object(b)) => a == b,
        _ => numeric_order(a, b).is_some_and(|order| order.is_eq()),
    }
}

/// Orders two numbers exactly, even where a float cannot represent the integer. `None` for NaN and other types.
pub(crate) fn numeric_order(a: &Value, b: &Value) -> Option<std::cmp::Ordering> {
    let (first, second) = (number(a)?, number(b)?);
    let exact = |value: &Value| whole(value).map_or(first as i128, i128::from);
    Some(first.partial_cmp(&second)?.then_with(|| exact(a).cmp(&exact(b))))
}

/// Returns an `int`, `float` or `bool` as a float, and `None` for any other value.
pub(crate) fn number(value: &Value) -> Option<f64> {
    match value {
        Value::Int(number) => Some(*number as f64),
        Value::Float(number) => Some(*number),
        Value::Bool(truth) => Some(f64::from(u8::from(*truth))),
        _ => None,
    }
}

/// Returns an `int` or `bool` as an integer, and `None` for any other value.
pub(crate) fn whole(value: &Value) -> Option<i64> {
    match value {
        Value::Int(number) => Some(*number),
        Value::Bool(truth) => Some(i64::from(*truth)),
        _ => None,
    }
}
