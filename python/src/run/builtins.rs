//! The table of builtin functions that are written in Rust.

use super::{Args, Iter, Outcome, Range, Run, Source, numbers};
use crate::tree::{Comparison, Operator};
use crate::value::{Dict, Object, Value, number};

/// A builtin function that is written in Rust.
pub(crate) struct Builtin {
    pub name: &'static str,
    /// The accepted number of positional arguments.
    pub takes: std::ops::RangeInclusive<usize>,
    /// The accepted keyword arguments. `**` accepts any.
    pub keywords: &'static [&'static str],
    pub run: fn(&mut Run, &Args) -> Outcome<Value>,
}

impl Builtin {
    pub fn accepts(&self, args: &Args) -> bool {
        self.takes.contains(&args.len())
            && args.named.iter().all(|(name, _)| self.keywords == ["**"] || self.keywords.contains(&&**name))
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
    "abs", 1..=1, |run, args| run.absolute(&args[0]);
    "all", 1..=1, |run, args| run.any(&args[0], false);
    "any", 1..=1, |run, args| run.any(&args[0], true);
    "ascii", 1..=1, |run, args| run.convert(&args[0], Some('a'));
    "bool", 0..=1, |run, args| run.truth(args.first().unwrap_or(&Value::None)).map(Value::Bool);
    "checksum", 1..=1, |run, args| run.checksum(&args[0]);
    "callable", 1..=1, |run, args| Ok(Value::Bool(run.is_callable(&args[0])));
    "choice", 1..=1, |run, args| run.choice(&args[0]);
    "choices" "k", 1..=1, |run, args| run.choices(args);
    "chr", 1..=1, |run, args| run.chr(&args[0]);
    "collections.defaultdict" "**", 0..=2, |run, args| run.default_dict(args);
    "copy.copy", 1..=1, |run, args| run.copied(&args[0]);
    "copy.deepcopy", 1..=2, |run, args| run.deep_copy(&args[0], &mut Dict::default());
    "delattr", 2..=2, |run, args| run.setattr(args);
    "dict" "**", 0..=1, |run, args| run.dict(Value::Unset, args.first(), args);
    "enumerate" "start", 1..=2, |run, args| run.enumerate(args);
    "filter", 2..=2, |run, args| run.adapter("filter", Source::Filter, &args[0], &args[1..]);
    "float", 0..=1, |run, args| run.float_of(args.first().unwrap_or(&Value::Int(0)));
    "getattr", 2..=3, |run, args| run.getattr(args);
    "hash", 1..=1, |run, args| run.hash(&args[0]).map(Value::Int);
    "int" "base", 0..=2, |run, args| run.int_of(args);
    "isinstance", 2..=2, |run, args| run.is_instance(&args[0], &args[1]).map(Value::Bool);
    "issubclass", 2..=2, |run, args| run.is_subclass(&args[0], &args[1]).map(Value::Bool);
    "iter", 1..=1, |run, args| run.iterate(&args[0]).and_then(|iter| run.iterator("types.iterator", iter));
    "len", 1..=1, |run, args| run.length(&args[0]).map(Value::Int);
    "list", 0..=1, |run, args| run.optional(args).and_then(|values| run.list(values));
    "map", 2..=MANY, |run, args| run.adapter("map", Source::Map, &args[0], &args[1..]);
    "math.ceil", 1..=1, |run, args| run.integral(&args[0], f64::ceil);
    "math.erf", 1..=1, |run, args| run.math(&args[0], libm::erf);
    "math.erfc", 1..=1, |run, args| run.math(&args[0], libm::erfc);
    "math.exp", 1..=1, |run, args| run.math(&args[0], libm::exp);
    "math.floor", 1..=1, |run, args| run.integral(&args[0], f64::floor);
    "math.log", 1..=1, |run, args| run.math(&args[0], libm::log);
    "math.log10", 1..=1, |run, args| run.math(&args[0], libm::log10);
    "math.log2", 1..=1, |run, args| run.math(&args[0], libm::log2);
    "math.sqrt", 1..=1, |run, args| run.math(&args[0], f64::sqrt);
    "math.trunc", 1..=1, |run, args| run.integral(&args[0], f64::trunc);
    "max" "key" "default", 1..=MANY, |run, args| run.extreme(args, "max", Comparison::Greater);
    "min" "key" "default", 1..=MANY, |run, args| run.extreme(args, "min", Comparison::Less);
    "next", 1..=2, |run, args| run.next(args);
    "ord", 1..=1, |run, args| run.code_point(&args[0]);
    "print" "sep" "end" "file" "flush", 0..=MANY, |run, args| run.print(args);
    "randint", 2..=2, |run, args| run.randint(args);
    "random", 0..=0, |run, _| Ok(Value::Float((run.host.random() >> 11) as f64 / (1_u64 << 53) as f64));
    "random_peers", 1..=1, |run, args| run.random_peers(&args[0]);
    "randrange", 1..=3, |run, args| run.range(args).and_then(|range| run.randrange(range));
    "range", 1..=3, |run, args| run.range(args).and_then(|range| run.new_object(Object::Range(range)));
    "repr", 1..=1, |run, args| run.convert(&args[0], Some('r'));
    "reversed", 1..=1, |run, args| run.reversed(&args[0]);
    "round" "ndigits", 1..=2, |run, args| run.round(args);
    "sample" "k", 1..=2, |run, args| run.sample(args);
    "send", 2..=2, |run, args| run.send(args);
    "set", 0..=1, |run, args| run.optional(args).and_then(|values| run.set_of(values));
    "setattr", 3..=3, |run, args| run.setattr(args);
    "shuffle", 1..=1, |run, args| run.shuffle(&args[0]);
    "sorted" "key" "reverse", 1..=1, |run, args| run.sorted(&args[0], args).and_then(|values| run.list(values));
    "str", 1..=1, |run, args| run.convert(&args[0], Some('s'));
    "sum" "start", 1..=2, |run, args| run.sum(args);
    "super", 2..=2, |run, args| run.new_super(&args[0], &args[1]);
    "time.monotonic", 0..=0, |run, _| Ok(Value::Float(run.host.now(true)));
    "time.time", 0..=0, |run, _| Ok(Value::Float(run.host.now(false)));
    "tuple", 0..=1, |run, args| run.optional(args).and_then(|values| run.tuple(values));
    "type", 1..=1, |run, args| Ok(run.type_of(&args[0]));
    "uniform", 2..=2, |run, args| run.uniform(args);
    "zip", 0..=MANY, |run, args| run.adapter("zip", Source::Zip, &Value::None, args);
};

impl Run<'_> {
    fn optional(&mut self, args: &[Value]) -> Outcome<Vec<Value>> {
        args.first().map_or(Ok(Vec::new()), |value| self.items(value))
    }

    fn any(&mut self, values: &Value, wanted: bool) -> Outcome<Value> {
        Ok(Value::Bool(self.exists(values, &mut |run, value| Ok(run.truth(&value)? == wanted))? == wanted))
    }

    fn dict(&mut self, missing: Value, source: Option<&Value>, args: &Args) -> Outcome<Value> {
        let dict = self.new_object(Object::Dict(Dict { missing, ..Dict::default() }))?;
        self.fill(&dict, source, args).map(|()| dict)
    }

    fn default_dict(&mut self, args: &Args) -> Outcome<Value> {
        let factory = args.first().unwrap_or(&Value::None);
        if !matches!(factory, Value::None) && !self.is_callable(factory) {
            return self.fail("TypeError", "first argument must be callable or None");
        }
        self.dict(factory.clone(), args.get(1), args)
    }

    pub fn is_callable(&self, value: &Value) -> bool {
        matches!(value, Value::Builtin(id) if self.library.item(*id).native.is_some())
            || self.as_class(value).is_some()
            || self.lookup(&self.type_of(value), "__call__").is_some()
    }

    fn enumerate(&mut self, args: &Args) -> Outcome<Value> {
        let start = args.argument(1, "start").map_or(Ok(0), |start| self.require_int(start))?;
        self.adapter("enumerate", Source::Enumerate, &Value::Int(start), &args[..1])
    }

    fn getattr(&mut self, args: &[Value]) -> Outcome<Value> {
        let name = self.string(&args[1])?;
        match args.get(2) {
            Some(default) => Ok(self.optional_attribute(&args[0], &name)?.unwrap_or_else(|| default.clone())),
            None => self.attribute(&args[0], &name),
        }
    }

    fn setattr(&mut self, args: &[Value]) -> Outcome<Value> {
        self.set_attribute(&args[0], &self.string(&args[1])?, args.get(2).cloned().unwrap_or_default())?;
        Ok(Value::None)
    }

    fn int_of(&mut self, args: &Args) -> Outcome<Value> {
        let value = args.first().unwrap_or(&Value::Int(0));
        match args.argument(1, "base") {
            Some(base) => self.parse_int(value, self.require_int(base)?),
            None => self.int(value),
        }
    }

    fn next(&mut self, args: &[Value]) -> Outcome<Value> {
        let mut iter = self.wrap_iterator(&args[0], "'{}' object is not an iterator")?;
        if matches!(iter.source, Source::Custom) && args.len() == 1 {
            // Let the iterator's own `StopIteration` propagate, with its arguments.
            return Ok(self.nested(|run| run.call_special(&args[0], "__next__", &[]))?.unwrap_or(Value::None));
        }
        self.generator_result = Value::None;
        match self.pull(&mut iter)?.or_else(|| args.get(1).cloned()) {
            Some(value) => Ok(value),
            None => self.stop_iteration(self.generator_result.clone()),
        }
    }

    fn reversed(&mut self, value: &Value) -> Outcome<Value> {
        if let Some(iterator) = self.call_special(value, "__reversed__", &[])? {
            return Ok(iterator);
        }
        let base = self.memory.unwrapped(value);
        let iter = match (&base, self.memory.object(&base)) {
            (_, Some(Object::List(values))) => Iter::new(Source::Reversed(values.len()), base),
            (Value::Text(_) | Value::Bytes(_) | Value::Tuple(_), _) | (_, Some(Object::Range(_))) => {
                let backward = self.slice(&base, &[Value::None, Value::None, Value::Int(-1)])?;
                self.iterate(&backward)?
            }
            (_, Some(Object::Dict(_) | Object::View(..))) => {
                let mut iter = self.iterate(&base)?;
                if let Source::Dict(size, part) = iter.source {
                    iter.source = Source::ReversedDict(size, part);
                }
                iter
            }
            _ => return self.call_library("_reversed", &[value]),
        };
        self.iterator("reversed", iter)
    }

    fn chr(&mut self, code: &Value) -> Outcome<Value> {
        match u32::try_from(self.require_int(code)?) {
            Ok(code) if let Some(ch) = char::from_u32(code) => self.text(ch.to_string()),
            Ok(0xd800..0xe000) => self.unsupported("a surrogate code point", ""),
            _ => self.fail("ValueError", "chr() arg not in range(0x110000)"),
        }
    }

    fn code_point(&mut self, value: &Value) -> Outcome<Value> {
        let (Value::Text(text) | Value::Bytes(text)) = self.memory.unwrapped(value) else {
            return self.type_error("ord() expected string of length 1, but {} found", &[value]);
        };
        match self.length(value)? {
            1 => Ok(Value::Int(text.chars().next().map_or(0, u32::from).into())),
            length => {
                self.fail("TypeError", format!("ord() expected a character, but string of length {length} found"))
            }
        }
    }

    fn range(&mut self, args: &[Value]) -> Outcome<Range> {
        let first = self.require_int(&args[0])?;
        let (start, stop) = if args.len() == 1 { (0, first) } else { (first, self.require_int(&args[1])?) };
        match args.get(2).map_or(Ok(1), |step| self.require_int(step))? {
            0 => self.fail("ValueError", "range() arg 3 must not be zero"),
            step => Ok(Range { start, stop, step }),
        }
    }

    fn sum(&mut self, args: &Args) -> Outcome<Value> {
        let start = args.argument(1, "start").cloned().unwrap_or(Value::Int(0));
        if matches!(start, Value::Text(_) | Value::Bytes(_)) {
            return self.fail("TypeError", "sum() can't sum strings [use ''.join(seq) instead]");
        }
        // Like CPython, add integers exactly, then floats with compensation, and whatever follows with `+`.
        let (mut sum, mut values) = (start, self.items(&args[0])?.into_iter().peekable());
        while matches!(sum, Value::Int(_))
            && let Some(value) = values.next()
        {
            sum = self.operate(Operator::Add, sum, value)?;
        }
        if let Value::Float(first) = sum {
            sum = Value::Float(numbers::compensated_sum(
                first,
                std::iter::from_fn(|| values.next_if_map_mut(|it| number(it))),
            ));
        }
        values.try_fold(sum, |sum, value| self.operate(Operator::Add, sum, value))
    }
}
