//! The table of builtin functions that are written in Rust.

use super::{Given, Outcome, Range, Run, Source, Walk};
use crate::tree::{Comparison, Operator};
use crate::value::{Dict, Object, Value};

/// A builtin function that is written in Rust.
pub(crate) struct Builtin {
    pub name: &'static str,
    /// The accepted number of positional arguments.
    pub takes: std::ops::RangeInclusive<usize>,
    /// The accepted keyword arguments. `**` accepts any.
    pub keywords: &'static [&'static str],
    pub run: fn(&mut Run, &Given) -> Outcome<Value>,
}

impl Builtin {
    pub fn accepts(&self, given: &Given) -> bool {
        self.takes.contains(&given.len())
            && given.named.iter().all(|(name, _)| self.keywords == ["**"] || self.keywords.contains(&&**name))
    }
}

macro_rules! builtins {
    ($($name:literal $($keyword:literal)*, $takes:expr, $run:expr;)*) => {
        &[$(Builtin { name: $name, takes: $takes, keywords: &[$($keyword),*], run: $run }),*]
    };
}
pub(super) use builtins;

const MANY: usize = usize::MAX;

pub(crate) fn natives() -> impl Iterator<Item = &'static Builtin> {
    BUILTINS.iter().chain(super::intrinsics::INTRINSICS)
}

#[rustfmt::skip]
const BUILTINS: &[Builtin] = builtins! {
    "abs", 1..=1, |run, given| run.absolute(&given[0]);
    "all", 1..=1, |run, given| run.any(&given[0], false);
    "any", 1..=1, |run, given| run.any(&given[0], true);
    "ascii", 1..=1, |run, given| run.convert(&given[0], Some('a'));
    "bool", 0..=1, |run, given| run.truth(given.first().unwrap_or(&Value::None)).map(Value::Bool);
    "checksum", 1..=1, |run, given| run.outward(&given[0]).map(|data| Value::Int(i64::from(data.checksum())));
    "callable", 1..=1, |run, given| Ok(Value::Bool(run.is_callable(&given[0])));
    "choice", 1..=1, |run, given| run.choice(&given[0]);
    "choices" "k", 1..=1, |run, given| run.choices(given);
    "chr", 1..=1, |run, given| run.letter(&given[0]);
    "collections.defaultdict" "**", 0..=2, |run, given| run.default_dict(given);
    "copy.copy", 1..=1, |run, given| run.copied(&given[0]);
    "copy.deepcopy", 1..=2, |run, given| run.deep_copy(&given[0], &mut Dict::default());
    "delattr", 2..=2, |run, given| run.setattr(given);
    "dict" "**", 0..=1, |run, given| run.dict(Value::Unset, given.first(), given);
    "enumerate" "start", 1..=2, |run, given| run.enumerate(given);
    "filter", 2..=2, |run, given| run.adapter("filter", Source::Filter, &given[0], &given[1..]);
    "float", 0..=1, |run, given| run.float_of(given.first().unwrap_or(&Value::Int(0)));
    "getattr", 2..=3, |run, given| run.getattr(given);
    "hash", 1..=1, |run, given| run.hash(&given[0]).map(Value::Int);
    "int" "base", 0..=2, |run, given| run.int_of(given);
    "isinstance", 2..=2, |run, given| run.is_instance(&given[0], &given[1]).map(Value::Bool);
    "issubclass", 2..=2, |run, given| run.is_subclass(&given[0], &given[1]).map(Value::Bool);
    "iter", 1..=1, |run, given| run.walk_through(&given[0]).and_then(|walk| run.iterator("types.iterator", walk));
    "len", 1..=1, |run, given| run.length(&given[0]).map(Value::Int);
    "list", 0..=1, |run, given| run.optional(given).and_then(|values| run.list(values));
    "map", 2..=MANY, |run, given| run.adapter("map", Source::Map, &given[0], &given[1..]);
    "math.ceil", 1..=1, |run, given| run.integral(&given[0], f64::ceil);
    "math.erf", 1..=1, |run, given| run.math(&given[0], libm::erf);
    "math.erfc", 1..=1, |run, given| run.math(&given[0], libm::erfc);
    "math.exp", 1..=1, |run, given| run.math(&given[0], libm::exp);
    "math.floor", 1..=1, |run, given| run.integral(&given[0], f64::floor);
    "math.log", 1..=1, |run, given| run.math(&given[0], libm::log);
    "math.log10", 1..=1, |run, given| run.math(&given[0], libm::log10);
    "math.log2", 1..=1, |run, given| run.math(&given[0], libm::log2);
    "math.sqrt", 1..=1, |run, given| run.math(&given[0], f64::sqrt);
    "math.trunc", 1..=1, |run, given| run.integral(&given[0], f64::trunc);
    "max" "key" "default", 1..=MANY, |run, given| run.extreme(given, "max", Comparison::Greater);
    "min" "key" "default", 1..=MANY, |run, given| run.extreme(given, "min", Comparison::Less);
    "next", 1..=2, |run, given| run.next(given);
    "ord", 1..=1, |run, given| run.code_point(&given[0]);
    "print" "sep" "end" "file" "flush", 0..=MANY, |run, given| run.print(given);
    "randint", 2..=2, |run, given| run.randint(given);
    "random", 0..=0, |run, _| Ok(Value::Float((run.host.random() >> 11) as f64 / (1_u64 << 53) as f64));
    "random_peers", 1..=1, |run, given| run.random_peers(&given[0]);
    "randrange", 1..=3, |run, given| run.range(given).and_then(|range| run.randrange(range));
    "range", 1..=3, |run, given| run.range(given).and_then(|range| run.new_object(Object::Range(range)));
    "repr", 1..=1, |run, given| run.convert(&given[0], Some('r'));
    "reversed", 1..=1, |run, given| run.reversed(&given[0]);
    "round" "ndigits", 1..=2, |run, given| run.round(given);
    "sample" "k", 1..=2, |run, given| run.sample(given);
    "send", 2..=2, |run, given| run.send(given);
    "set", 0..=1, |run, given| run.optional(given).and_then(|values| run.set_of(values));
    "setattr", 3..=3, |run, given| run.setattr(given);
    "shuffle", 1..=1, |run, given| run.shuffle(&given[0]);
    "sorted" "key" "reverse", 1..=1, |run, given| run.sorted(&given[0], given).and_then(|values| run.list(values));
    "str", 1..=1, |run, given| run.convert(&given[0], Some('s'));
    "sum" "start", 1..=2, |run, given| run.sum(given);
    "super", 2..=2, |run, given| run.new_super(&given[0], &given[1]);
    "time.monotonic", 0..=0, |run, _| Ok(Value::Float(run.host.now(true)));
    "time.time", 0..=0, |run, _| Ok(Value::Float(run.host.now(false)));
    "tuple", 0..=1, |run, given| run.optional(given).and_then(|values| run.tuple(values));
    "type", 1..=1, |run, given| Ok(run.type_of(&given[0]));
    "uniform", 2..=2, |run, given| run.uniform(given);
    "zip", 0..=MANY, |run, given| run.adapter("zip", Source::Zip, &Value::None, given);
};

impl Run<'_> {
    fn optional(&mut self, given: &[Value]) -> Outcome<Vec<Value>> {
        given.first().map_or(Ok(Vec::new()), |value| self.items(value))
    }

    fn any(&mut self, values: &Value, wanted: bool) -> Outcome<Value> {
        Ok(Value::Bool(self.exists(values, &mut |run, value| Ok(run.truth(&value)? == wanted))? == wanted))
    }

    fn dict(&mut self, missing: Value, source: Option<&Value>, given: &Given) -> Outcome<Value> {
        let dict = self.new_object(Object::Dict(Dict { missing, ..Dict::default() }))?;
        self.fill(&dict, source, given).map(|()| dict)
    }

    fn default_dict(&mut self, given: &Given) -> Outcome<Value> {
        let factory = given.first().unwrap_or(&Value::None);
        if !matches!(factory, Value::None) && !self.is_callable(factory) {
            return self.fail("TypeError", "first argument must be callable or None");
        }
        self.dict(factory.clone(), given.get(1), given)
    }

    pub fn is_callable(&self, value: &Value) -> bool {
        matches!(value, Value::Builtin(id) if self.library.item(*id).native.is_some())
            || self.as_class(value).is_some()
            || self.lookup(&self.type_of(value), "__call__").is_some()
    }

    fn enumerate(&mut self, given: &Given) -> Outcome<Value> {
        let start = given.argument(1, "start").map_or(Ok(0), |start| self.count(start))?;
        self.adapter("enumerate", Source::Enumerate, &Value::Int(start), &given[..1])
    }

    fn getattr(&mut self, given: &[Value]) -> Outcome<Value> {
        let name = self.string(&given[1])?;
        match given.get(2) {
            Some(default) => Ok(self.optional_attribute(&given[0], &name)?.unwrap_or_else(|| default.clone())),
            None => self.attribute(&given[0], &name),
        }
    }

    fn setattr(&mut self, given: &[Value]) -> Outcome<Value> {
        self.set_attribute(&given[0], &self.string(&given[1])?, given.get(2).cloned().unwrap_or_default())?;
        Ok(Value::None)
    }

    fn int_of(&mut self, given: &Given) -> Outcome<Value> {
        let value = given.first().unwrap_or(&Value::Int(0));
        match given.argument(1, "base") {
            Some(base) => self.parse_int(value, self.count(base)?),
            None => self.int(value),
        }
    }

    fn next(&mut self, given: &[Value]) -> Outcome<Value> {
        let mut walk = self.walk_iterator(&given[0], "'{}' object is not an iterator")?;
        if matches!(walk.source, Source::Custom) && given.len() == 1 {
            // Let the iterator's own `StopIteration` propagate, with its arguments.
            return Ok(self.nested(|run| run.call_special(&given[0], "__next__", &[]))?.unwrap_or(Value::None));
        }
        self.generator_result = Value::None;
        match self.pull(&mut walk)?.or_else(|| given.get(1).cloned()) {
            Some(value) => Ok(value),
            None => self.stop_iteration(self.generator_result.clone()),
        }
    }

    fn reversed(&mut self, value: &Value) -> Outcome<Value> {
        if let Some(iterator) = self.call_special(value, "__reversed__", &[])? {
            return Ok(iterator);
        }
        let base = self.memory.unwrapped(value);
        let walk = match (&base, self.memory.object(&base)) {
            (_, Some(Object::List(values))) => Walk::new(Source::Reversed(values.len()), base),
            (Value::Text(_) | Value::Bytes(_) | Value::Tuple(_), _) | (_, Some(Object::Range(_))) => {
                let backward = self.slice(&base, &[Value::None, Value::None, Value::Int(-1)])?;
                self.walk_through(&backward)?
            }
            (_, Some(Object::Dict(_) | Object::View(..))) => {
                let mut walk = self.walk_through(&base)?;
                if let Source::Dict(size, part) = walk.source {
                    walk.source = Source::ReversedDict(size, part);
                }
                walk
            }
            _ => return self.call_library("_reversed", &[value]),
        };
        self.iterator("reversed", walk)
    }

    fn letter(&mut self, code: &Value) -> Outcome<Value> {
        match u32::try_from(self.count(code)?) {
            Ok(code) if let Some(letter) = char::from_u32(code) => self.text(letter.to_string()),
            Ok(0xd800..0xe000) => self.unsupported("a surrogate code point", ""),
            _ => self.fail("ValueError", "chr() arg not in range(0x110000)"),
        }
    }

    fn code_point(&mut self, letter: &Value) -> Outcome<Value> {
        let (Value::Text(text) | Value::Bytes(text)) = self.memory.unwrapped(letter) else {
            return self.type_error("ord() expected string of length 1, but {} found", &[letter]);
        };
        match self.length(letter)? {
            1 => Ok(Value::Int(text.chars().next().map_or(0, u32::from).into())),
            length => {
                self.fail("TypeError", format!("ord() expected a character, but string of length {length} found"))
            }
        }
    }

    fn range(&mut self, given: &[Value]) -> Outcome<Range> {
        let first = self.count(&given[0])?;
        let (start, stop) = if given.len() == 1 { (0, first) } else { (first, self.count(&given[1])?) };
        match given.get(2).map_or(Ok(1), |step| self.count(step))? {
            0 => self.fail("ValueError", "range() arg 3 must not be zero"),
            step => Ok(Range { start, stop, step }),
        }
    }

    fn sum(&mut self, given: &Given) -> Outcome<Value> {
        let start = given.argument(1, "start").cloned().unwrap_or(Value::Int(0));
        if matches!(start, Value::Text(_) | Value::Bytes(_)) {
            return self.fail("TypeError", "sum() can't sum strings [use ''.join(seq) instead]");
        }
        self.items(&given[0])?.into_iter().try_fold(start, |sum, value| self.operate(Operator::Add, sum, value))
    }
}
