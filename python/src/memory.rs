//! All that a node holds: its variables, and the lists, dicts and sets that they point to.

use crate::Data;
use crate::value::{DEEPEST_DATA, Dict, Key, Object, Tuple, Value};
use std::rc::Rc;

/// A node's whole memory. To keep a moment, clone it: nothing in it is shared with another node.
#[derive(Clone, Debug, Default)]
pub struct Memory {
    pub(crate) globals: Vec<Value>,
    pub(crate) heap: Vec<Object>,
    /// Room that was taken since the last clean-up, and what was left then, in values.
    pub(crate) cells: u32,
    /// When to clean up next.
    pub(crate) full: u32,
}

impl Object {
    /// The room that it takes, in values.
    pub(crate) fn weight(&self) -> u32 {
        let sum = |sum: u32, value: &Value| sum.saturating_add(value.weight());
        match self {
            Self::List(values) | Self::Function(_, values, _) => values.iter().fold(2, sum),
            Self::Method(thing, _) => 2 + thing.weight(),
            Self::Dict(entries) | Self::Set(entries) | Self::Class(_, entries) | Self::Thing(_, entries) => {
                entries.iter().fold(2, |so_far, (key, value)| sum(sum(so_far, &key.0), value).saturating_add(1))
            }
            Self::Variable(value) => 2 + value.weight(),
        }
    }
}

impl Memory {
    /// Roughly how many bytes it takes.
    pub fn bytes(&self) -> usize {
        (self.globals.len() + self.cells as usize) * size_of::<Value>()
    }

    /// Returns how many values it holds, uncollected garbage included. The count is the same on every platform.
    pub fn cells(&self) -> u32 {
        self.cells
    }

    /// Tells `print` everything that can make a difference later, as numbers. What no variable leads to can't.
    pub fn fingerprint(&self, print: &mut dyn FnMut(u64)) {
        let mut held = self.clone();
        held.clean();
        held.globals.iter().for_each(|value| print_value(value, print));
        for object in &held.heap {
            match object {
                Object::List(values) => values.iter().for_each(|value| print_value(value, print)),
                Object::Function(code, values, shared) => {
                    print(u64::from(*code) + 1);
                    values.iter().for_each(|value| print_value(value, print));
                    shared.iter().for_each(|variable| print(u64::from(*variable)));
                }
                Object::Method(thing, name) => {
                    print_value(thing, print);
                    print_value(&Value::Text(name.clone()), print);
                }
                Object::Dict(entries)
                | Object::Set(entries)
                | Object::Class(_, entries)
                | Object::Thing(_, entries) => {
                    entries.iter().for_each(|(key, value)| {
                        print_value(&key.0, print);
                        print_value(value, print);
                    });
                }
                Object::Variable(value) => print_value(value, print),
            }
            print(12 << 50);
        }
    }

    /// Throws away what no variable leads to. Only between two calls: while the program runs it holds values elsewhere, too.
    pub(crate) fn clean(&mut self) {
        let old = std::mem::take(&mut self.heap).into_iter().map(Some).collect::<Vec<_>>();
        let mut mover = Mover { moved: vec![0; old.len()], old, kept: Vec::new() };
        self.globals.iter_mut().for_each(|value| mover.value(value));
        let mut at = 0;
        while at < mover.kept.len() {
            let mut object = std::mem::replace(&mut mover.kept[at], Object::List(Vec::new()));
            mover.inside(&mut object);
            mover.kept[at] = object;
            at += 1;
        }
        self.heap = mover.kept;
        let held = self.globals.iter().map(Value::weight).chain(self.heap.iter().map(Object::weight));
        self.cells = held.fold(0, u32::saturating_add);
        self.full = self.cells.saturating_mul(2).saturating_add(1_000);
    }
}

/// Why a value can't leave the memory.
#[derive(Clone, Copy, Debug)]
pub(crate) enum NoCopy {
    TooLong,
    TooDeep,
    Function,
    Thing,
}

impl Memory {
    /// Copies a value with all that is in it, at most `left` values.
    pub(crate) fn copy(&self, value: &Value, depth: u32, left: &mut u32) -> Result<Data, NoCopy> {
        if depth > DEEPEST_DATA {
            return Err(NoCopy::TooDeep);
        }
        *left = left.checked_sub(value.weight()).ok_or(NoCopy::TooLong)?;
        let mut row = |values: &[Value]| -> Result<Rc<[Data]>, NoCopy> {
            values.iter().map(|value| self.copy(value, depth + 1, left)).collect()
        };
        Ok(match value {
            Value::None => Data::None,
            Value::Bool(truth) => Data::Bool(*truth),
            Value::Int(number) => Data::Int(*number),
            Value::Float(number) => Data::Float(*number),
            Value::Text(text) => Data::Text(text.clone()),
            Value::Tuple(tuple) => Data::Tuple(row(&tuple.values)?),
            Value::Object(place) => match &self.heap[*place as usize] {
                Object::List(values) => Data::List(row(values)?),
                Object::Set(entries) => {
                    Data::Set(entries.keys().map(|key| self.copy(&key.0, depth + 1, left)).collect::<Result<_, _>>()?)
                }
                Object::Dict(entries) => {
                    let pair = |(key, value): (&Key, &Value)| {
                        Ok((self.copy(&key.0, depth + 1, left)?, self.copy(value, depth + 1, left)?))
                    };
                    Data::Dict(entries.iter().map(pair).collect::<Result<_, _>>()?)
                }
                Object::Thing(..) => return Err(NoCopy::Thing),
                _ => return Err(NoCopy::Function),
            },
            _ => return Err(NoCopy::Function),
        })
    }

    /// What a variable holds, if it holds anything.
    pub(crate) fn look(&self, variable: usize) -> Option<&Value> {
        self.globals.get(variable).filter(|value| !matches!(value, Value::Unset))
    }

    pub(crate) fn numbers(&self, dict: &Value, each: &mut dyn FnMut(&str, i64)) {
        let Value::Object(place) = dict else { return };
        let Some(Object::Dict(entries)) = self.heap.get(*place as usize) else { return };
        for (key, value) in entries.iter() {
            let first = match value {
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

/// Moves what is still needed to a new heap.
struct Mover {
    old: Vec<Option<Object>>,
    /// Where each object lies now, from 1; 0 if it has not been moved.
    moved: Vec<u32>,
    kept: Vec<Object>,
}

impl Mover {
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
            Value::Tuple(tuple) if leads_on(tuple) => {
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
    }

    fn inside(&mut self, object: &mut Object) {
        match object {
            Object::List(values) => values.iter_mut().for_each(|value| self.value(value)),
            Object::Function(_, values, shared) => {
                values.iter_mut().for_each(|value| self.value(value));
                shared.iter_mut().for_each(|place| self.place(place));
            }
            // Keys never lead on.
            Object::Dict(entries) | Object::Class(_, entries) => self.entries(entries),
            Object::Thing(class, entries) => {
                self.place(class);
                self.entries(entries);
            }
            Object::Set(_) => {}
            Object::Variable(value) | Object::Method(value, _) => self.value(value),
        }
    }
}

/// Whether a tuple holds an object somewhere.
fn leads_on(tuple: &Rc<Tuple>) -> bool {
    tuple.values.iter().any(|value| match value {
        Value::Object(_) | Value::Shared(_) => true,
        Value::Tuple(inner) => leads_on(inner),
        _ => false,
    })
}

fn print_value(value: &Value, print: &mut dyn FnMut(u64)) {
    match value {
        Value::Unset => print(1),
        Value::None => print(2),
        Value::Bool(truth) => print(3 + u64::from(*truth)),
        Value::Int(number) => print(*number as u64 ^ 5 << 60),
        Value::Float(number) => print(number.to_bits() ^ 6 << 40),
        Value::Text(text) => {
            print(text.len() as u64 ^ 7 << 50);
            for chunk in text.as_bytes().chunks(8) {
                print(chunk.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)));
            }
        }
        Value::Tuple(tuple) => {
            print(tuple.values.len() as u64 ^ 8 << 50);
            tuple.values.iter().for_each(|value| print_value(value, print));
        }
        Value::Object(place) | Value::Shared(place) => print(u64::from(*place) ^ 9 << 50),
        Value::Function(code) => print(u64::from(*code) ^ 10 << 50),
        Value::Builtin(place) => print(u64::from(*place) ^ 11 << 50),
    }
}
