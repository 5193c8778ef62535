//! Iterators and iteration.

use super::{Args, Frame, Outcome, Run};
use crate::tree::{Expr, Operator, Target, Trailer};
use crate::value::{Key, Object, Value};

/// The state of an iterator. The default is an exhausted iterator.
#[derive(Clone, Debug, Default)]
pub(crate) struct Iter {
    pub source: Source,
    /// How many values the iterator has produced.
    pub at: usize,
    pub subject: Value,
    pub values: Vec<Value>,
    pub inner: Vec<Iter>,
}

/// Where an [`Iter`] gets its values.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) enum Source {
    /// Yields the items stored in the iterator's own `values`.
    #[default]
    Values,
    /// Iterates over the list in `subject`, which may change during the iteration.
    List,
    /// Iterates backward over the list in `subject`, which had this length at the start.
    Reversed(usize),
    /// Iterates over a deque, whose list is in `subject`. Fails if the list's length or first item (saved in `values`)
    /// changes.
    Deque(usize),
    /// Iterates over the dict or set in `subject`, which had this size at the start. Fails if the size changes.
    Dict(usize, Part),
    ReversedDict(usize, Part),
    Range(Range),
    /// Advances the iterator in `subject`, which other code may advance too.
    Shared,
    /// Calls `__next__()` on the object in `subject`.
    Custom,
    Zip,
    /// Applies the function in `subject` to the values of the `inner` iterators.
    Map,
    Filter,
    /// Numbers the values of the `inner` iterator, starting at the integer in `subject`.
    Enumerate,
    /// The generator with this code index. Its frame is in `values`, and the path to its `yield` in `inner`.
    Generator(u16),
    /// One step of a generator's resume path: the statement or branch number `at`.
    Branch,
    /// A placeholder that takes an iterator's place while that iterator is being advanced.
    Running,
    Exhausted,
}

/// The part of each dict entry that an iterator or view yields.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Part {
    Key,
    Value,
    Both,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Range {
    pub start: i64,
    pub stop: i64,
    /// The difference between consecutive items. Never 0.
    pub step: i64,
}

impl Range {
    pub fn len(self) -> u64 {
        let is_empty = (self.step > 0) != (self.start < self.stop);
        if is_empty { 0 } else { self.start.abs_diff(self.stop).div_ceil(self.step.unsigned_abs()) }
    }

    /// Returns the item at `index`, which must be less than the length.
    pub fn at(self, index: u64) -> i64 {
        self.start.wrapping_add(self.step.wrapping_mul(index as i64))
    }

    pub fn values(self) -> impl Iterator<Item = Value> {
        (0..self.len()).map(move |index| Value::Int(self.at(index)))
    }
}

impl Iter {
    pub fn new(source: Source, subject: Value) -> Self {
        Self { source, subject, ..Self::default() }
    }

    pub fn over(values: Vec<Value>) -> Self {
        Self { values, ..Self::default() }
    }

    /// Returns the iterator's size in values, for the memory limit.
    pub fn weight(&self) -> u32 {
        self.values.iter().map(Value::weight).chain(self.inner.iter().map(Self::weight)).fold(4, u32::saturating_add)
    }
}

impl Run<'_> {
    /// Evaluates `source` and returns an iterator over the result.
    #[inline(never)]
    pub fn evaluate_iterable(&mut self, source: &Expr, frame: &mut Frame) -> Outcome<Iter> {
        // For `keys()`, `values()` and `items()`, iterate over the dict directly, without allocating a view.
        if let Expr::Postfix(object, trailers) = source
            && let [Trailer::Method(name, arguments, line)] = &trailers[..]
            && let Some(part) = part(name)
            && arguments.plain.is_empty()
            && arguments.named.is_empty()
        {
            let dict = self.expression(object, frame)?;
            self.set_line(*line);
            if let Some(Object::Dict(entries)) = self.memory.object(&dict) {
                return Ok(Iter::new(Source::Dict(entries.len(), part), dict));
            }
            let values = self.nested(|run| run.method(&dict, name, Args::default()))?;
            return self.iterate(&values);
        }
        let values = self.expression(source, frame)?;
        self.iterate(&values)
    }

    pub fn iterate(&mut self, values: &Value) -> Outcome<Iter> {
        let source = match (values, self.memory.object(values)) {
            (_, Some(Object::List(_))) => Source::List,
            (_, Some(Object::Dict(entries) | Object::Set(entries))) => Source::Dict(entries.len(), Part::Key),
            (_, Some(Object::Range(range))) => Source::Range(*range),
            (_, Some(Object::Iterator(..))) => Source::Shared,
            (_, Some(&Object::View(dict, part))) => {
                let dict = Value::Object(dict);
                return Ok(Iter::new(Source::Dict(self.length(&dict)? as usize, part), dict));
            }
            (Value::Tuple(_) | Value::Text(_) | Value::Bytes(_), _) => return self.items(values).map(Iter::over),
            _ => return self.iterate_instance(values),
        };
        Ok(Iter::new(source, values.clone()))
    }

    fn iterate_instance(&mut self, value: &Value) -> Outcome<Iter> {
        if let Some(iterator) = self.call_special(value, "__iter__", &[])? {
            return self.wrap_iterator(&iterator, "iter() returned non-iterator of type '{}'");
        }
        if let Some(base) = self.memory.base(value) {
            return match self.memory.object(&base) {
                Some(Object::List(items)) if self.is_a(value, "collections.deque") => Ok(Iter {
                    values: items.iter().take(1).cloned().collect(),
                    ..Iter::new(Source::Deque(items.len()), base)
                }),
                _ => self.iterate(&base),
            };
        }
        if self.as_class(value).is_none() && self.special(value, "__getitem__").is_some() {
            return Ok(Iter::new(Source::Shared, self.call_library("_by_index", &[value])?));
        }
        let hint = match self.type_name(value) {
            "int" => "Use range(n) to count",
            "function" | "method" | "builtin_function_or_method" => "Did you forget the parentheses to call it?",
            _ => "",
        };
        self.type_error(&format!("'{{}}' object is not iterable\n{hint}"), &[value])
    }

    /// Wraps an existing iterator. Raises a `TypeError` with the message `complaint` for any other value.
    pub fn wrap_iterator(&mut self, iterator: &Value, complaint: &str) -> Outcome<Iter> {
        match self.memory.object(iterator) {
            Some(Object::Iterator(..)) => Ok(Iter::new(Source::Shared, iterator.clone())),
            _ if self.special(iterator, "__next__").is_some() => Ok(Iter::new(Source::Custom, iterator.clone())),
            _ => self.type_error(complaint, &[iterator]),
        }
    }

    /// Returns `iter` as an instance of the library class `class`.
    pub fn iterator(&mut self, class: &'static str, iter: Iter) -> Outcome<Value> {
        match iter.source {
            Source::Shared | Source::Custom => Ok(iter.subject),
            _ => self.new_object(Object::Iterator(class, Box::new(iter))),
        }
    }

    /// Creates a `zip`, `map`, `filter` or `enumerate` over `iterables`.
    pub fn adapter(
        &mut self,
        class: &'static str,
        source: Source,
        subject: &Value,
        iterables: &[Value],
    ) -> Outcome<Value> {
        let mut iter = Iter::new(source, subject.clone());
        for iterable in iterables {
            iter.inner.push(self.iterate(iterable)?);
        }
        self.iterator(class, iter)
    }

    /// Assigns the iterator's next value to `target`. Returns `false` if the iterator is exhausted.
    pub fn next_into(&mut self, iter: &mut Iter, target: &Target, frame: &mut Frame) -> Outcome<bool> {
        // `for key, value in ...items()` needs no tuple.
        if let (Source::Dict(size, Part::Both), Target::Several(names)) = (&iter.source, target)
            && let [Target::Name(first), Target::Name(second)] = names[..]
        {
            let Some((key, value)) = self.entry_at(iter, *size)? else { return Ok(false) };
            let (key, value) = (key.value(), value.clone());
            iter.at += 1;
            self.write(first, key, frame);
            self.write(second, value, frame);
            return Ok(true);
        }
        let Some(value) = self.advance(iter)? else { return Ok(false) };
        self.assign(target, value, frame)?;
        Ok(true)
    }

    fn entry_at(&self, iter: &Iter, size: usize) -> Outcome<Option<(&Key, &Value)>> {
        let index = if matches!(iter.source, Source::Dict(..)) { iter.at } else { size.wrapping_sub(iter.at + 1) };
        match self.memory.entries(&iter.subject) {
            Some(entries) if entries.len() == size => Ok(entries.get_index(index)),
            _ => {
                let kind = if self.is_a(&iter.subject, "set") { "Set" } else { "dictionary" };
                self.fail("RuntimeError", format!("{kind} changed size during iteration\nLoop over a copy: list(...)"))
            }
        }
    }

    /// Returns the iterator's next value to a builtin, charging one step for every 8 values.
    pub fn pull(&mut self, iter: &mut Iter) -> Outcome<Option<Value>> {
        self.charge_steps(u64::from(iter.at % 8 == 7))?;
        self.advance(iter)
    }

    fn advance(&mut self, iter: &mut Iter) -> Outcome<Option<Value>> {
        let list = if let Some(Object::List(values)) = self.memory.object(&iter.subject) { &values[..] } else { &[] };
        let value = match iter.source {
            Source::Values => iter.values.get(iter.at).cloned(),
            Source::Deque(length)
                if length != list.len() || length > 0 && !super::compare::is(&list[0], &iter.values[0]) =>
            {
                return self.fail("RuntimeError", "deque mutated during iteration");
            }
            Source::List | Source::Deque(_) => list.get(iter.at).cloned(),
            Source::Reversed(length) => length.checked_sub(iter.at + 1).and_then(|index| list.get(index)).cloned(),
            Source::Range(range) => {
                Some(iter.at as u64).filter(|at| *at < range.len()).map(|at| Value::Int(range.at(at)))
            }
            Source::Dict(size, part) | Source::ReversedDict(size, part) => match (self.entry_at(iter, size)?, part) {
                (None, _) => None,
                (Some((key, _)), Part::Key) => Some(key.value()),
                (Some((_, value)), Part::Value) => Some(value.clone()),
                (Some((key, value)), Part::Both) => Some(self.tuple(vec![key.value(), value.clone()])?),
            },
            _ => self.nested(|run| run.advance_lazy(iter))?,
        };
        match value {
            Some(_) => iter.at += 1,
            None => iter.source = Source::Exhausted,
        }
        Ok(value)
    }

    #[inline(never)]
    fn advance_lazy(&mut self, iter: &mut Iter) -> Outcome<Option<Value>> {
        match iter.source {
            Source::Shared => self.advance_shared(&iter.subject, &mut None),
            Source::Custom => {
                let next = self.call_special(&iter.subject, "__next__", &[]);
                Ok(self.rescue(next, "StopIteration")?.flatten())
            }
            Source::Filter => {
                while let Some(value) = self.pull(&mut iter.inner[0])? {
                    let keep = self.apply(&iter.subject, &value)?;
                    if self.truth(&keep)? {
                        return Ok(Some(value));
                    }
                }
                Ok(None)
            }
            Source::Zip | Source::Map | Source::Enumerate if !iter.inner.is_empty() => {
                let mut plain = Vec::with_capacity(2);
                if matches!(iter.source, Source::Enumerate) {
                    plain.push(self.operate(Operator::Add, iter.subject.clone(), Value::Int(iter.at as i64))?);
                }
                for inner in &mut iter.inner {
                    let Some(value) = self.pull(inner)? else { return Ok(None) };
                    plain.push(value);
                }
                if !matches!(iter.source, Source::Map) {
                    return self.tuple(plain).map(Some);
                }
                self.charge_steps(1)?;
                self.call(&iter.subject, Args { plain, named: Vec::new() }).map(Some)
            }
            Source::Running => self.fail("ValueError", "generator already executing"),
            _ => Ok(None),
        }
    }

    /// Advances an iterator on the heap. A generator runs to its end if there is a `sink` for its values.
    fn advance_shared(&mut self, iterator: &Value, sink: &mut Option<Vec<Value>>) -> Outcome<Option<Value>> {
        let mut iter = Iter::new(Source::Running, Value::Unset);
        self.swap_state(iterator, &mut iter);
        let next = match iter.source {
            Source::Generator(code) => self.resume(code, &mut iter, sink),
            _ => self.advance(&mut iter),
        };
        self.swap_state(iterator, &mut iter);
        next
    }

    pub fn swap_state(&mut self, iterator: &Value, iter: &mut Iter) {
        if let Some(Object::Iterator(_, state)) = self.memory.object_mut(iterator) {
            std::mem::swap(&mut **state, iter);
        }
    }

    /// Calls `function` with one value. `None` stands for the identity.
    pub fn apply(&mut self, function: &Value, value: &Value) -> Outcome<Value> {
        if matches!(function, Value::None) {
            return Ok(value.clone());
        }
        self.charge_steps(1)?;
        self.call(function, Args::of(&[value]))
    }

    /// Whether `test` holds for any value of `source`. Stops at the first.
    pub fn exists(&mut self, source: &Value, test: &mut dyn FnMut(&mut Self, Value) -> Outcome<bool>) -> Outcome<bool> {
        let mut iter = self.iterate(source)?;
        while let Some(value) = self.pull(&mut iter)? {
            if test(self, value)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Calls `visit` with each value of `source` as soon as it is produced.
    pub fn each(&mut self, source: &Value, visit: &mut dyn FnMut(&mut Self, Value) -> Outcome<()>) -> Outcome<()> {
        self.exists(source, &mut |run, value| visit(run, value).map(|()| false)).map(drop)
    }

    /// Applies `map` to each of `values`. This counts as one level toward the recursion limit.
    pub fn map_values(
        &mut self,
        values: &[Value],
        map: &mut dyn FnMut(&mut Self, &Value) -> Outcome<Value>,
    ) -> Outcome<Vec<Value>> {
        self.charge_steps(values.len() as u64 / 8)?;
        self.nested(|run| values.iter().map(|value| map(run, value)).collect())
    }

    /// Collects all values of an iterable.
    pub fn items(&mut self, source: &Value) -> Outcome<Vec<Value>> {
        let values = match (source, self.memory.object(source)) {
            (Value::Tuple(tuple), _) => tuple.values.clone(),
            (Value::Text(text), _) => {
                self.charge_memory(text.len() as u32)?;
                text.chars().map(|ch| Value::Text(ch.encode_utf8(&mut [0; 4]).into())).collect()
            }
            (Value::Bytes(bytes), _) => {
                self.charge_memory(bytes.len() as u32)?;
                bytes.chars().map(|byte| Value::Int(byte as i64)).collect()
            }
            (_, Some(Object::List(values))) => values.clone(),
            (_, Some(Object::Dict(entries) | Object::Set(entries))) => entries.keys().map(Key::value).collect(),
            (_, Some(Object::Iterator(_, iter))) if matches!(iter.source, Source::Generator(_)) => {
                let mut sink = Some(Vec::new());
                self.nested(|run| run.advance_shared(source, &mut sink))?;
                sink.unwrap_or_default()
            }
            _ => {
                let (mut iter, mut values) = (self.iterate(source)?, Vec::new());
                while let Some(value) = self.pull(&mut iter)? {
                    values.push(value);
                }
                return Ok(values);
            }
        };
        self.charge_steps(values.len() as u64 / 8)?;
        Ok(values)
    }
}

/// Returns the part of each entry that the dict method `keys`, `values` or `items` yields.
pub(super) fn part(method: &str) -> Option<Part> {
    Some(match method {
        "keys" => Part::Key,
        "values" => Part::Value,
        "items" => Part::Both,
        _ => return None,
    })
}
