//! Unary, binary and augmented operators.

use super::{Outcome, Part, Run, numbers};
use crate::tree::{OPERATORS, Operator};
use crate::value::{Dict, Object, Value, number, same, whole};

/// The name of each [`Operator`]'s special method without its underscores, such as `add` for `__add__`.
const METHODS: [&str; 12] =
    ["add", "sub", "mul", "truediv", "floordiv", "mod", "pow", "or", "xor", "and", "lshift", "rshift"];

fn method_name(prefix: &str, operator: Operator) -> String {
    ["__", prefix, METHODS[operator as usize], "__"].concat()
}

impl Run<'_> {
    pub fn operate(&mut self, operator: Operator, a: Value, b: Value) -> Outcome<Value> {
        if let (Some(first), Some(second)) = (whole(&a), whole(&b)) {
            return self.whole(operator, first, second, matches!((&a, &b), (Value::Bool(_), Value::Bool(_))));
        }
        self.binary(operator, &a, &b)?.map_or_else(|| self.refuse(operator, "", &a, &b), Ok)
    }

    /// Applies an operator. Returns `None` if the operands do not support it.
    #[inline(never)]
    fn binary(&mut self, operator: Operator, a: &Value, b: &Value) -> Outcome<Option<Value>> {
        let is_formatting = operator == Operator::Remainder && matches!(a, Value::Text(_));
        if is_formatting || !self.has_specials(a) && !self.has_specials(b) {
            return self.primitive(operator, a, b);
        }
        let (method, reflected) = (method_name("", operator), method_name("r", operator));
        let mut attempts = vec![(a, &method, b)];
        if !same(&self.type_of(a), &self.type_of(b)) {
            let [inherited, own] = [a, b].map(|value| self.special(value, &reflected).unwrap_or_default());
            let goes_first = self.is_more_derived(b, a) && !same(&inherited, &own);
            attempts.insert(usize::from(!goes_first), (b, &reflected, a));
        }
        for (receiver, method, other) in attempts {
            if let Some(result) = self.call_operator(receiver, method, other)? {
                return Ok(Some(result));
            }
        }
        self.primitive(operator, &self.memory.unwrapped(a), &self.memory.unwrapped(b))
    }

    fn primitive(&mut self, operator: Operator, a: &Value, b: &Value) -> Outcome<Option<Value>> {
        use Operator::{Add, BitAnd, BitOr, BitXor, Multiply, Remainder, ShiftLeft, ShiftRight, Subtract};
        if let (Some(first), Some(second)) = (number(a), number(b)) {
            return match operator {
                _ if whole(a).and(whole(b)).is_some() => self.operate(operator, a.clone(), b.clone()).map(Some),
                BitOr | BitAnd | BitXor | ShiftLeft | ShiftRight => Ok(None),
                _ => self.float(operator, first, second).map(Some),
            };
        }
        let result = match (operator, a, b, self.memory.object(a), self.memory.object(b)) {
            (Add, Value::Text(first), Value::Text(second), ..) => self.text([&**first, second].concat()),
            (Add, Value::Bytes(first), Value::Bytes(second), ..) => self.text_like(a, &[&**first, second].concat()),
            (Add, Value::Tuple(first), Value::Tuple(second), ..) => {
                self.tuple([&first.values[..], &second.values].concat())
            }
            (Add, .., Some(Object::List(first)), Some(Object::List(second))) => {
                self.list([&first[..], second].concat())
            }
            (Multiply, ..) => return self.repeated(a, b),
            (Remainder, Value::Text(pattern), ..) => self.percent(pattern, b),
            (Remainder, Value::Bytes(_), ..) => self.unsupported("'%' on bytes", "Format a str and encode it"),
            (BitOr, .., Some(Object::Dict(first)), Some(Object::Dict(second))) => {
                let mut both = first.clone();
                both.extend(second.entries.clone());
                if matches!(both.missing, Value::Unset) {
                    both.missing = second.missing.clone();
                }
                self.new_object(Object::Dict(both))
            }
            (BitOr | BitAnd | BitXor | Subtract, .., first, second) => match (first, second) {
                (Some(Object::Set(first)), Some(Object::Set(second))) => {
                    let (cost, set) = ((first.len() + second.len()) as u64 / 8, sets(operator, first, second));
                    self.charge_steps(cost).and_then(|()| self.new_object(Object::Set(set)))
                }
                (Some(Object::View(_, part)), _) | (_, Some(Object::View(_, part))) if *part != Part::Value => {
                    self.combine_view(operator, a, b)
                }
                _ => return Ok(None),
            },
            _ => return Ok(None),
        };
        result.map(Some)
    }

    /// Applies a set operator to a dict view and any iterable.
    fn combine_view(&mut self, operator: Operator, a: &Value, b: &Value) -> Outcome<Value> {
        let has_items = |value| matches!(self.memory.object(value), Some(Object::View(_, Part::Both)));
        let (view, other) = if has_items(b) { (b, a) } else { (a, b) };
        // For `&` and `^` on `items()`, test each item for membership instead of building sets, because only the items
        // in the result need to be hashable.
        let passes = match operator {
            Operator::BitAnd if has_items(view) => vec![(other, view)],
            Operator::BitXor if has_items(a) && has_items(b) => vec![(a, b), (b, a)],
            _ => {
                let (first, second) = (self.set_from(a)?, self.set_from(b)?);
                return self.operate(operator, first, second);
            }
        };
        let mut kept = Vec::new();
        for (source, filter) in passes {
            for item in self.items(source)? {
                if self.contains(filter, &item)? == (operator == Operator::BitAnd) {
                    kept.push(item);
                }
            }
        }
        self.set_of(kept)
    }

    /// Applies an augmented operator such as `a += b`. Lists, dicts and sets change in place.
    pub fn change_by(&mut self, operator: Operator, a: Value, b: Value) -> Outcome<Value> {
        if let (Value::Int(first), Value::Int(second)) = (&a, &b) {
            return self.whole(operator, *first, *second, false);
        }
        let mut target = a.clone();
        if self.has_specials(&a) {
            if let Some(result) = self.call_operator(&a, &method_name("i", operator), &b)? {
                return Ok(result);
            }
            if ["list", "dict", "set"].iter().any(|class| self.is_a(&a, class)) {
                target = self.memory.unwrapped(&a);
            }
        }
        match (operator, self.memory.object(&target), self.memory.object(&self.memory.unwrapped(&b))) {
            (Operator::Add, Some(Object::List(_)), _) => self.extend(&target, &b)?,
            (Operator::BitOr, Some(Object::Dict(_)), _) => self.update(&target, &b)?,
            (Operator::BitOr, Some(Object::Set(_)), Some(Object::Set(_))) => self.add_all(&target, &b)?,
            (Operator::Multiply, Some(Object::List(_)), _) | (_, Some(Object::Set(_)), Some(Object::Set(_))) => {
                let result = self.operate(operator, target.clone(), self.memory.unwrapped(&b))?;
                match (target, result) {
                    (Value::Object(old), Value::Object(new)) if !self.has_specials(&self.memory.unwrapped(&b)) => {
                        self.memory.heap.swap(old as usize, new as usize);
                    }
                    (_, result) => return Ok(result),
                }
            }
            _ => return self.binary(operator, &a, &b)?.map_or_else(|| self.refuse(operator, "=", &a, &b), Ok),
        }
        Ok(a)
    }

    #[cold]
    fn refuse(&self, operator: Operator, suffix: &str, a: &Value, b: &Value) -> Outcome<Value> {
        let sign = OPERATORS.iter().find(|(_, other, _)| *other == operator).map_or("", |(sign, ..)| *sign);
        let is_sequence = |value| ["str", "list", "tuple", "bytes"].iter().any(|class| self.is_a(value, class));
        match operator {
            Operator::Add if matches!(a, Value::Bytes(_)) => self.type_error("can't concat {} to bytes", &[b]),
            Operator::Add if is_sequence(a) => {
                self.type_error("can only concatenate {} (not \"{}\") to {}", &[a, b, a])
            }
            Operator::Multiply if is_sequence(a) || is_sequence(b) => self
                .type_error("can't multiply sequence by non-int of type '{}'", &[if is_sequence(a) { b } else { a }]),
            _ => {
                let suffix = if operator == Operator::Power && suffix.is_empty() { " or pow()" } else { suffix };
                self.type_error(&format!("unsupported operand type(s) for {sign}{suffix}: '{{}}' and '{{}}'"), &[a, b])
            }
        }
    }

    fn whole(&mut self, operator: Operator, a: i64, b: i64, truths: bool) -> Outcome<Value> {
        match (operator, b) {
            (Operator::FloorDivide | Operator::Remainder, 0) => self.fail("ZeroDivisionError", "division by zero"),
            (Operator::Divide, _) | (Operator::Power, ..0) => self.float(operator, a as f64, b as f64),
            (Operator::ShiftLeft | Operator::ShiftRight, ..0) => self.fail("ValueError", "negative shift count"),
            _ => match numbers::whole(operator, a, b) {
                Some(number) if truths && matches!(operator, Operator::BitAnd | Operator::BitOr | Operator::BitXor) => {
                    Ok(Value::Bool(number == 1))
                }
                Some(number) => Ok(Value::Int(number)),
                None => self.overflow(),
            },
        }
    }

    fn float(&mut self, operator: Operator, a: f64, b: f64) -> Outcome<Value> {
        match (numbers::floats(operator, a, b), operator) {
            (Some(number), Operator::Power) if number.is_nan() && !a.is_nan() && !b.is_nan() => {
                self.unsupported("a complex number", "")
            }
            (Some(number), Operator::Power) if number.is_infinite() && a.is_finite() && b.is_finite() => {
                self.fail("OverflowError", "(34, 'Numerical result out of range')")
            }
            (Some(number), _) => Ok(Value::Float(number)),
            (None, Operator::Power) => self.fail("ZeroDivisionError", "zero to a negative power"),
            (None, _) => self.fail("ZeroDivisionError", "division by zero"),
        }
    }

    /// Applies `-`, `+` or `~`.
    #[inline(never)]
    pub fn unary(&mut self, sign: char, value: &Value) -> Outcome<Value> {
        let method = match sign {
            '-' => "__neg__",
            '+' => "__pos__",
            _ => "__invert__",
        };
        if let Some(result) = self.call_special(value, method, &[])? {
            return Ok(result);
        }
        let operand = self.memory.unwrapped(value);
        match (sign, whole(&operand), operand) {
            ('-', Some(number), _) => self.whole(Operator::Subtract, 0, number, false),
            (_, Some(number), _) => Ok(Value::Int(if sign == '~' { !number } else { number })),
            ('-' | '+', _, Value::Float(number)) => Ok(Value::Float(if sign == '-' { -number } else { number })),
            _ => self.type_error(&format!("bad operand type for unary {sign}: '{{}}'"), &[value]),
        }
    }

    fn repeated(&mut self, a: &Value, b: &Value) -> Outcome<Option<Value>> {
        let (object, times) = match (whole(a), whole(b)) {
            (Some(times), None) => (b, times),
            (None, Some(times)) => (a, times),
            _ => return Ok(None),
        };
        let times = times.clamp(0, 100_000_000) as u64;
        let values = match (object, self.memory.object(object)) {
            (Value::Text(text) | Value::Bytes(text), _) => {
                self.reserve(text.len() as u64 * times / 16)?;
                return self.text_like(object, &text.repeat(times as usize)).map(Some);
            }
            (Value::Tuple(_), _) | (_, Some(Object::List(_))) => self.items(object)?,
            _ => return Ok(None),
        };
        self.reserve(values.len() as u64 * times)?;
        let values = values.iter().cycle().take(values.len() * times as usize).cloned().collect();
        if matches!(object, Value::Tuple(_)) { self.tuple(values) } else { self.list(values) }.map(Some)
    }
}

fn sets(operator: Operator, a: &Dict, b: &Dict) -> Dict {
    let mut result = Dict::default();
    let mut take = |from: &Dict, keeps: &dyn Fn(bool) -> bool, other: &Dict| {
        for key in from.keys().filter(|key| keeps(other.contains_key(*key))) {
            result.insert(key.clone(), Value::None);
        }
    };
    take(a, &|in_both| operator == Operator::BitOr || in_both == (operator == Operator::BitAnd), b);
    if matches!(operator, Operator::BitOr | Operator::BitXor) {
        take(b, &|in_both| !in_both, a);
    }
    result
}
