//! Conversions to numbers, and the functions on numbers that are written in Rust.

use super::{Args, Outcome, Run, numbers, string_repr};
use crate::fault::BIG_INTEGER;
use crate::value::{Value, number, whole};

/// Removes underscores; `None` unless each stands between two digits.
fn without_underscores(text: &str, radix: u32) -> Option<String> {
    let is_digit = |ch: char| ch.is_digit(radix);
    let is_valid =
        text.match_indices('_').all(|(at, _)| text[..at].ends_with(is_digit) && text[at + 1..].starts_with(is_digit));
    is_valid.then(|| text.replace('_', ""))
}

impl Run<'_> {
    /// Returns an argument that must be a real number.
    pub fn require_float(&mut self, value: &Value) -> Outcome<f64> {
        let converted = self.call_special(value, "__float__", &[])?.unwrap_or_else(|| self.memory.unwrapped(value));
        number(&converted).map_or_else(|| self.type_error("must be real number, not {}", &[value]), Ok)
    }

    /// Returns an argument that must be an integer.
    pub fn require_int(&self, value: &Value) -> Outcome<i64> {
        let integer = whole(value).or_else(|| whole(&self.memory.base(value)?));
        integer.map_or_else(|| self.type_error("'{}' object cannot be interpreted as an integer", &[value]), Ok)
    }

    pub fn float_of(&mut self, value: &Value) -> Outcome<Value> {
        match self.call_special(value, "__float__", &[])?.unwrap_or_else(|| self.memory.unwrapped(value)) {
            Value::Text(text) | Value::Bytes(text) => {
                self.charge_steps(text.len() as u64 / 16)?;
                self.require_ascii_digits(&text)?;
                match without_underscores(text.trim(), 10).and_then(|digits| digits.parse().ok()) {
                    Some(number) => Ok(Value::Float(number)),
                    None => {
                        self.fail("ValueError", format!("could not convert string to float: {}", string_repr(&text)))
                    }
                }
            }
            other if let Some(number) = number(&other) => Ok(Value::Float(number)),
            _ => self.type_error("float() argument must be a string or a real number, not '{}'", &[value]),
        }
    }

    pub fn int(&mut self, value: &Value) -> Outcome<Value> {
        match self.call_special(value, "__int__", &[])?.unwrap_or_else(|| self.memory.unwrapped(value)) {
            Value::Text(_) | Value::Bytes(_) => self.parse_int(value, 10),
            Value::Float(number) if number.is_nan() => self.fail("ValueError", "cannot convert float NaN to integer"),
            Value::Float(number) if number.is_infinite() => {
                self.fail("OverflowError", "cannot convert float infinity to integer")
            }
            Value::Float(number) if number.abs() >= i64::MAX as f64 => self.overflow(),
            Value::Float(number) => Ok(Value::Int(number as i64)),
            other if let Some(number) = whole(&other) => Ok(Value::Int(number)),
            _ => self.type_error(
                "int() argument must be a string, a bytes-like object or a real number, not '{}'",
                &[value],
            ),
        }
    }

    pub fn parse_int(&mut self, value: &Value, base: i64) -> Outcome<Value> {
        let (Value::Text(text) | Value::Bytes(text)) = self.memory.unwrapped(value) else {
            return self.fail("TypeError", "int() can't convert non-string with explicit base");
        };
        let Ok(radix @ 2..=36) = u32::try_from(base) else {
            return self.unsupported(&format!("int() with base {base}"), "");
        };
        self.charge_steps(text.len() as u64 / 16)?;
        self.require_ascii_digits(&text)?;
        let lower = text.trim().to_ascii_lowercase();
        let (sign, digits) = lower.split_at(usize::from(lower.starts_with(['+', '-'])));
        let digits = match (radix, digits.get(..2)) {
            (16, Some("0x")) | (8, Some("0o")) | (2, Some("0b")) => &digits[2..],
            _ => digits,
        };
        let is_valid = |digits: &String| !digits.is_empty() && digits.chars().all(|digit| digit.is_digit(radix));
        let Some(digits) = without_underscores(digits, radix).filter(is_valid) else {
            let text = self.repr(value)?;
            return self.fail("ValueError", format!("invalid literal for int() with base {base}: {text}"));
        };
        let advice = if radix == 16 { "Convert at most 15 hex digits: int(digest[:15], 16)" } else { "" };
        i64::from_str_radix(&[sign, &digits].concat(), radix)
            .map(Value::Int)
            .or_else(|_| self.unsupported(BIG_INTEGER, advice))
    }

    pub fn absolute(&mut self, value: &Value) -> Outcome<Value> {
        match (self.call_special(value, "__abs__", &[])?, self.memory.unwrapped(value)) {
            (Some(result), _) => Ok(result),
            (_, Value::Float(number)) => Ok(Value::Float(number.abs())),
            (_, other) if let Some(number) = whole(&other) => self.unary(if number < 0 { '-' } else { '+' }, &other),
            _ => self.type_error("bad operand type for abs(): '{}'", &[value]),
        }
    }

    pub fn round(&mut self, args: &Args) -> Outcome<Value> {
        let places = args.argument(1, "ndigits").filter(|places| !matches!(places, Value::None));
        if let Some(result) = self.call_special(&args[0], "__round__", places.as_slice())? {
            return Ok(result);
        }
        match (self.memory.unwrapped(&args[0]), places.map(|places| self.require_int(places)).transpose()?) {
            (Value::Float(number), Some(places)) => Ok(Value::Float(numbers::rounded(number, places.max(-308)))),
            (Value::Float(number), None) => self.int(&Value::Float(number.round_ties_even())),
            (other, _) if whole(&other).is_none() => {
                self.type_error("type {} doesn't define __round__ method", &[&args[0]])
            }
            (integer, Some(places @ ..0)) => self.call_library("_round_integer", &[&integer, &Value::Int(places)]),
            (integer, _) => self.int(&integer),
        }
    }

    /// Implements `math.floor`, `math.ceil` and `math.trunc`.
    pub fn integral(&mut self, value: &Value, round: fn(f64) -> f64) -> Outcome<Value> {
        let rounded = Value::Float(round(self.require_float(value)?));
        self.int(if whole(value).is_some() { value } else { &rounded })
    }

    /// Applies a function of `math`, with its domain and range errors.
    pub fn math(&mut self, value: &Value, function: fn(f64) -> f64) -> Outcome<Value> {
        let argument = self.require_float(value)?;
        match function(argument) {
            // Only the logarithms and `sqrt` have a limited domain.
            result if result.is_nan() && !argument.is_nan() || result == f64::NEG_INFINITY => {
                let got = format!(", got {}", numbers::float_repr(argument));
                let says = match (function(0.0).is_finite(), whole(value)) {
                    (true, _) => format!("expected a nonnegative input{got}"),
                    (false, None) => format!("expected a positive input{got}"),
                    (false, Some(_)) => "expected a positive input".into(),
                };
                self.fail("ValueError", says)
            }
            f64::INFINITY if argument.is_finite() => self.fail("OverflowError", "math range error"),
            result => Ok(Value::Float(result)),
        }
    }
}
