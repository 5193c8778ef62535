//! Truth values, comparisons and membership tests.

use super::{Outcome, Part, Run};
use crate::tree::Comparison;
use crate::value::{Object, PlainKey, Value, number, numeric_order, same};
use std::cmp::Ordering;

impl Run<'_> {
    #[inline]
    pub fn truth(&mut self, value: &Value) -> Outcome<bool> {
        if let Value::Bool(truth) = value { Ok(*truth) } else { self.other_truth(value) }
    }

    #[inline(never)]
    fn other_truth(&mut self, value: &Value) -> Outcome<bool> {
        Ok(match value {
            Value::Unset | Value::None => false,
            Value::Text(text) | Value::Bytes(text) => !text.is_empty(),
            Value::Tuple(tuple) => !tuple.values.is_empty(),
            Value::Object(_) => return self.object_truth(value),
            Value::Builtin(_) if same(value, &self.library.get("NotImplemented")) => {
                return self.fail("TypeError", "NotImplemented should not be used in a boolean context");
            }
            value => number(value).is_none_or(|number| number != 0.0),
        })
    }

    fn object_truth(&mut self, value: &Value) -> Outcome<bool> {
        match self.memory.object(value) {
            Some(Object::List(_) | Object::Dict(_) | Object::Set(_) | Object::View(..) | Object::Range(_)) => {
                Ok(self.length(value)? > 0)
            }
            Some(Object::Instance(_)) => match self.call_special(value, "__bool__", &[])? {
                Some(Value::Bool(truth)) => Ok(truth),
                Some(other) => self.type_error("{}.__bool__() must return a bool, not {}", &[value, &other]),
                None if self.special(value, "__len__").is_some() => Ok(self.length(value)? > 0),
                None => self.memory.base(value).map_or(Ok(true), |base| self.truth(&base)),
            },
            _ => Ok(true),
        }
    }

    pub fn compare(&mut self, comparison: Comparison, a: &Value, b: &Value) -> Outcome<bool> {
        let result = self.rich_compare(comparison, a, b)?;
        self.truth(&result)
    }

    /// Returns the value of a comparison. A special method such as `__eq__` may return anything.
    #[inline]
    pub fn rich_compare(&mut self, comparison: Comparison, a: &Value, b: &Value) -> Outcome<Value> {
        let is_ordering =
            !matches!(comparison, Comparison::In | Comparison::NotIn | Comparison::Is | Comparison::IsNot);
        match (a, b) {
            (Value::Int(a), Value::Int(b)) if is_ordering => Ok(Value::Bool(holds(comparison, Some(a.cmp(b))))),
            _ => self.compare_other(comparison, a, b),
        }
    }

    #[inline(never)]
    fn compare_other(&mut self, comparison: Comparison, a: &Value, b: &Value) -> Outcome<Value> {
        Ok(Value::Bool(match (comparison, a, b) {
            (Comparison::In | Comparison::NotIn, ..) => self.contains(b, a)? == (comparison == Comparison::In),
            (Comparison::Is | Comparison::IsNot, ..) => is(a, b) == (comparison == Comparison::Is),
            (_, Value::Text(a), Value::Text(b)) | (_, Value::Bytes(a), Value::Bytes(b)) => {
                self.charge_steps(a.len().min(b.len()) as u64 / 512)?;
                holds(comparison, Some(a.cmp(b)))
            }
            _ if number(a).is_some() && number(b).is_some() => holds(comparison, numeric_order(a, b)),
            _ => return self.nested(|run| run.compare_objects(comparison, a, b)),
        }))
    }

    /// Tests equality as Python's containers do, where an object always equals itself.
    pub fn equal(&mut self, a: &Value, b: &Value) -> Outcome<bool> {
        match (a, b) {
            (Value::Object(a), Value::Object(b)) if a == b => Ok(true),
            _ => self.compare(Comparison::Equal, a, b),
        }
    }

    #[inline(never)]
    fn compare_objects(&mut self, comparison: Comparison, a: &Value, b: &Value) -> Outcome<Value> {
        let (sign, method, reflected) = spelling(comparison);
        if self.has_specials(a) || self.has_specials(b) {
            let mut attempts = [(a, method, b), (b, reflected, a)];
            if self.is_more_derived(b, a) {
                attempts.reverse();
            }
            for (receiver, method, other) in attempts {
                let negates = method == "__ne__" && self.special(receiver, method).is_none();
                if let Some(result) = self.call_operator(receiver, if negates { "__eq__" } else { method }, other)? {
                    return Ok(if negates { Value::Bool(!self.truth(&result)?) } else { result });
                }
            }
            if self.memory.base(a).or(self.memory.base(b)).is_some() {
                return self.rich_compare(comparison, &self.memory.unwrapped(a), &self.memory.unwrapped(b));
            }
        }
        let result = match (a, b, self.memory.object(a), self.memory.object(b)) {
            (Value::Tuple(a), Value::Tuple(b), ..) => self.compare_rows(comparison, &a.values, &b.values),
            (.., Some(Object::List(a)), Some(Object::List(b))) => self.compare_rows(comparison, &a.clone(), &b.clone()),
            _ if self.is_set_like(a) && self.is_set_like(b) => {
                let order = self.length(a)?.cmp(&self.length(b)?);
                let (small, large) = if order.is_le() { (a, b) } else { (b, a) };
                let has_extra = self.exists(small, &mut |run, value| Ok(!run.contains(large, &value)?))?;
                Ok(holds(comparison, (!has_extra).then_some(order)))
            }
            _ if is_equality(comparison) => Ok(self.equal_objects(a, b)? == (comparison == Comparison::Equal)),
            _ => {
                let has_none = matches!((a, b), (Value::None, _) | (_, Value::None));
                let hint = if has_none { "If a key may be missing, use get(key, 0)" } else { "" };
                self.type_error(
                    &format!("'{sign}' not supported between instances of '{{}}' and '{{}}'\n{hint}"),
                    &[a, b],
                )
            }
        };
        result.map(Value::Bool)
    }

    /// Whether the class of `a` is a proper subclass of that of `b`, which gives its operators priority.
    pub fn is_more_derived(&self, a: &Value, b: &Value) -> bool {
        let (a, b) = (self.type_of(a), self.type_of(b));
        !same(&a, &b) && self.derives(&a, &b)
    }

    pub fn is_set_like(&self, value: &Value) -> bool {
        matches!(self.memory.object(value), Some(Object::Set(_) | Object::View(_, Part::Key | Part::Both)))
    }

    fn equal_objects(&mut self, a: &Value, b: &Value) -> Outcome<bool> {
        Ok(match (self.memory.object(a), self.memory.object(b)) {
            (Some(Object::Dict(a)), Some(Object::Dict(b))) if a.len() == b.len() => {
                let first: Vec<_> = a.values().cloned().collect();
                let second: Vec<_> = a.keys().map_while(|key| b.get(key).cloned()).collect();
                self.compare_rows(Comparison::Equal, &first, &second)?
            }
            (Some(Object::Range(a)), Some(Object::Range(b))) => {
                a.len() == b.len() && (0..a.len().min(2)).all(|index| a.at(index) == b.at(index))
            }
            (Some(Object::Method(a, _, first)), Some(Object::Method(b, _, second))) => is(a, b) && is(first, second),
            _ => same(a, b),
        })
    }

    fn compare_rows(&mut self, comparison: Comparison, a: &[Value], b: &[Value]) -> Outcome<bool> {
        self.charge_steps((a.len() + b.len()) as u64 / 8 + 1)?;
        if a.len() == b.len() || !is_equality(comparison) {
            for (a, b) in a.iter().zip(b) {
                if !self.equal(a, b)? {
                    return if is_equality(comparison) {
                        Ok(holds(comparison, None))
                    } else {
                        self.compare(comparison, a, b)
                    };
                }
            }
        }
        Ok(holds(comparison, Some(a.len().cmp(&b.len()))))
    }

    pub fn contains(&mut self, all: &Value, one: &Value) -> Outcome<bool> {
        match self.memory.object(all) {
            Some(Object::Set(_)) if matches!(self.memory.object(one), Some(Object::Set(_))) => {
                let frozen = self.call_library("frozenset", &[one])?;
                self.contains(all, &frozen)
            }
            Some(Object::Dict(_) | Object::Set(_)) => Ok(self.find_entry(all, one)?.is_some()),
            Some(&Object::View(dict, Part::Key)) => self.contains(&Value::Object(dict), one),
            Some(&Object::View(dict, Part::Both)) => match self.memory.unwrapped(one) {
                Value::Tuple(pair) if pair.values.len() == 2 => {
                    let found = self.find_entry(&Value::Object(dict), &pair.values[0])?;
                    found.map_or(Ok(false), |value| self.equal(&value, &pair.values[1]))
                }
                _ => Ok(false),
            },
            Some(Object::Range(range)) if let Value::Int(number) = one => {
                let index = number.abs_diff(range.start) / range.step.unsigned_abs();
                Ok(index < range.len() && range.at(index) == *number)
            }
            _ => self.scan(all, one),
        }
    }

    fn scan(&mut self, all: &Value, one: &Value) -> Outcome<bool> {
        if let Some(result) = self.call_special(all, "__contains__", &[one])? {
            return self.truth(&result);
        }
        if let Some(base) = self.memory.base(all) {
            return self.contains(&base, one);
        }
        match (all, &self.memory.unwrapped(one)) {
            (Value::Text(text), Value::Text(part)) | (Value::Bytes(text), Value::Bytes(part)) => {
                self.charge_steps(text.len() as u64 / 64)?;
                Ok(text.contains(&**part))
            }
            (Value::Text(_), _) => self.type_error("'in <string>' requires string as left operand, not {}", &[one]),
            (Value::Bytes(_), Value::Int(..0 | 256..)) => self.fail("ValueError", "byte must be in range(0, 256)"),
            (Value::Bytes(_), part) if !matches!(part, Value::Int(_) | Value::Bool(_)) => {
                self.type_error("a bytes-like object is required, not '{}'", &[one])
            }
            _ if !self.is_iterable(all) => {
                self.type_error("argument of type '{}' is not a container or iterable", &[all])
            }
            _ => self.exists(all, &mut |run, value| run.equal(&value, one)),
        }
    }

    pub fn is_iterable(&self, value: &Value) -> bool {
        matches!((value, self.memory.object(value)), (Value::Tuple(_), _) | (_, Some(Object::List(_))))
            || ["__iter__", "__getitem__"].iter().any(|method| self.lookup(&self.type_of(value), method).is_some())
    }

    /// Looks up `key` in a dict or a set.
    pub fn find_entry(&mut self, dict: &Value, key: &Value) -> Outcome<Option<Value>> {
        if key.is_key() {
            self.charge_steps(u64::from(key.weight() / 4))?;
            return Ok(self.memory.entries(dict).and_then(|entries| entries.get(&PlainKey(key))).cloned());
        }
        let key = self.key_for(dict, key.clone())?;
        Ok(self.memory.entries(dict).and_then(|entries| entries.get(&key)).cloned())
    }
}

/// Python's `is`. Equal numbers, strings and tuples count as one object.
pub(super) fn is(a: &Value, b: &Value) -> bool {
    match (a, b) {
        (Value::Float(a), Value::Float(b)) => a.to_bits() == b.to_bits() || a.is_nan() && b.is_nan(),
        _ => std::mem::discriminant(a) == std::mem::discriminant(b) && same(a, b),
    }
}

fn is_equality(comparison: Comparison) -> bool {
    matches!(comparison, Comparison::Equal | Comparison::Unequal)
}

fn holds(comparison: Comparison, order: Option<Ordering>) -> bool {
    let Some(order) = order else { return comparison == Comparison::Unequal };
    match comparison {
        Comparison::Equal => order.is_eq(),
        Comparison::Unequal => order.is_ne(),
        Comparison::Less => order.is_lt(),
        Comparison::LessOrEqual => order.is_le(),
        Comparison::Greater => order.is_gt(),
        _ => order.is_ge(),
    }
}

/// Returns a comparison's symbol, special method and reflected method. The methods are empty for `in` and `is`.
pub(super) fn spelling(comparison: Comparison) -> (&'static str, &'static str, &'static str) {
    match comparison {
        Comparison::Equal => ("==", "__eq__", "__eq__"),
        Comparison::Unequal => ("!=", "__ne__", "__ne__"),
        Comparison::Less => ("<", "__lt__", "__gt__"),
        Comparison::LessOrEqual => ("<=", "__le__", "__ge__"),
        Comparison::Greater => (">", "__gt__", "__lt__"),
        Comparison::GreaterOrEqual => (">=", "__ge__", "__le__"),
        Comparison::In => ("in", "", ""),
        Comparison::NotIn => ("not in", "", ""),
        Comparison::Is => ("is", "", ""),
        Comparison::IsNot => ("is not", "", ""),
    }
}
