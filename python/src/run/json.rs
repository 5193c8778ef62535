//! `json.dumps` and `json.loads`. serde_json parses and escapes; the layout and the error messages are CPython's.

use super::{Outcome, Run, numbers};
use crate::Data;
use crate::value::{Object, Value, same};
use serde_core::de::{Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};
use std::rc::Rc;

struct Encoder<'a, 'b> {
    run: &'a mut Run<'b>,
    indent: Option<&'a str>,
    item_separator: Rc<str>,
    key_separator: Rc<str>,
    sort_keys: bool,
    ensure_ascii: bool,
    allow_nan: bool,
    /// Converts a value that JSON has no type for.
    default: &'a Value,
    /// The values being encoded, outermost first.
    open: Vec<Value>,
    text: String,
}

impl Encoder<'_, '_> {
    fn value(&mut self, value: &Value, level: usize) -> Outcome<()> {
        self.run.charge_steps(1)?;
        let primitive = self.run.memory.unwrapped(value);
        if let Value::Text(text) = &primitive {
            return self.string(text);
        }
        if let Some(text) = self.scalar(&primitive)? {
            return self.push(&text);
        }
        if matches!(value, Value::Object(_)) && self.open.iter().any(|outer| same(outer, value)) {
            return self.run.fail("ValueError", "Circular reference detected");
        }
        self.run.deeper()?;
        self.open.push(value.clone());
        let outcome = match (&primitive, self.run.memory.object(&primitive)) {
            (_, Some(Object::Dict(_))) => self.container(&primitive, true, level),
            (Value::Tuple(_), _) | (_, Some(Object::List(_))) if !self.run.is_a(value, "collections.deque") => {
                self.container(&primitive, false, level)
            }
            _ => self.run.apply(self.default, value).and_then(|converted| self.value(&converted, level)),
        };
        self.open.pop();
        self.run.depth -= 1;
        outcome
    }

    fn scalar(&self, value: &Value) -> Outcome<Option<String>> {
        Ok(Some(match value {
            Value::None => "null".into(),
            Value::Bool(truth) => truth.to_string(),
            Value::Int(number) => number.to_string(),
            Value::Float(number) if number.is_finite() => numbers::float_repr(*number),
            Value::Float(number) if self.allow_nan => {
                numbers::float_repr(*number).replace("inf", "Infinity").replace("nan", "NaN")
            }
            Value::Float(number) => {
                let says =
                    format!("Out of range float values are not JSON compliant: {}", numbers::float_repr(*number));
                return self.run.fail("ValueError", says);
            }
            _ => return Ok(None),
        }))
    }

    fn container(&mut self, container: &Value, is_dict: bool, level: usize) -> Outcome<()> {
        let items = if is_dict && self.sort_keys {
            self.run.sorted(container, &Default::default())
        } else {
            self.run.items(container)
        }?;
        self.text.push(if is_dict { '{' } else { '[' });
        for (index, item) in items.iter().enumerate() {
            if index > 0 {
                self.push(&self.item_separator.clone())?;
            }
            self.new_line(level + 1)?;
            let value =
                if is_dict { self.key(item).and_then(|()| self.run.entry(container, item))? } else { item.clone() };
            self.value(&value, level + 1)?;
        }
        if !items.is_empty() {
            self.new_line(level)?;
        }
        self.push(if is_dict { "}" } else { "]" })
    }

    fn key(&mut self, key: &Value) -> Outcome<()> {
        let primitive = self.run.memory.unwrapped(key);
        match self.scalar(&primitive)?.as_deref().or(primitive.as_str()) {
            Some(text) => self.string(text)?,
            None => return self.run.type_error("keys must be str, int, float, bool or None, not {}", &[key]),
        }
        self.push(&self.key_separator.clone())
    }

    fn new_line(&mut self, level: usize) -> Outcome<()> {
        let Some(indent) = self.indent else { return Ok(()) };
        self.text.push('\n');
        (0..level).try_for_each(|_| self.push(indent))
    }

    fn string(&mut self, text: &str) -> Outcome<()> {
        self.run.charge_steps(text.len() as u64 / 16)?;
        for ch in serde_json::to_string(text).unwrap_or_default().chars() {
            if ch <= '~' || !self.ensure_ascii {
                self.text.push(ch);
            } else {
                ch.encode_utf16(&mut [0; 2]).iter().for_each(|unit| self.text += &format!("\\u{unit:04x}"));
            }
        }
        Ok(())
    }

    fn push(&mut self, text: &str) -> Outcome<()> {
        self.text += text;
        self.run.charge_steps(text.len() as u64 / 16)
    }
}

/// A parsed document. Unlike `serde_json::Value`, it keeps the order of keys.
struct Json(Data);

impl<'de> Deserialize<'de> for Json {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(JsonVisitor).map(Self)
    }
}

struct JsonVisitor;

impl<'de> Visitor<'de> for JsonVisitor {
    type Value = Data;

    fn expecting(&self, formatter: &mut std::fmt::Formatter) -> std::fmt::Result {
        formatter.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Data, E> {
        Ok(Data::None)
    }

    fn visit_bool<E>(self, truth: bool) -> Result<Data, E> {
        Ok(Data::Bool(truth))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Data, E> {
        Ok(Data::Int(number))
    }

    /// [`foreign_number`] has ruled out numbers that do not fit.
    fn visit_u64<E>(self, number: u64) -> Result<Data, E> {
        Ok(Data::Int(number as i64))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Data, E> {
        Ok(Data::Float(number))
    }

    fn visit_str<E>(self, text: &str) -> Result<Data, E> {
        Ok(Data::Text(text.into()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut sequence: A) -> Result<Data, A::Error> {
        let mut items = Vec::new();
        while let Some(Json(item)) = sequence.next_element()? {
            items.push(item);
        }
        Ok(Data::List(items.into()))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Data, A::Error> {
        let mut entries = Vec::new();
        while let Some((Json(key), Json(value))) = map.next_entry()? {
            entries.push((key, value));
        }
        Ok(Data::Dict(entries.into()))
    }
}

/// Finds a number that serde_json would read differently from CPython.
fn foreign_number(text: &str) -> Option<&str> {
    let (mut in_string, mut escaped) = (false, false);
    let separates = |ch: char| {
        in_string ^= ch == '"' && !escaped;
        escaped = in_string && ch == '\\' && !escaped;
        in_string || !(ch.is_ascii_alphanumeric() || matches!(ch, '+' | '-' | '.'))
    };
    text.split(separates).find(|word| {
        let is_long_integer = word.len() > 18 && word.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-');
        matches!(*word, "NaN" | "Infinity" | "-Infinity" | "-0") || is_long_integer && word.parse::<i64>().is_err()
    })
}

/// Returns CPython's message and character offset for a syntax error; `None` if CPython might accept the text.
fn translate(error: &serde_json::Error, text: &str) -> Option<(&'static str, usize)> {
    const NAME: &str = "Expecting property name enclosed in double quotes";
    let line_start: usize = text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
    let offset = if error.is_eof() { text.len() } else { (line_start + error.column()).saturating_sub(1) };
    let (before, after) = text.split_at(text.floor_char_boundary(offset));
    let (message, before) = match error.to_string().split(" at line").next()? {
        "trailing characters" => ("Extra data", before),
        "key must be a string" => (NAME, before),
        "trailing comma" if after.starts_with('}') => {
            ("Illegal trailing comma before end of object", before.rsplit_once(',')?.0)
        }
        "trailing comma" => ("Illegal trailing comma before end of array", before.rsplit_once(',')?.0),
        "EOF while parsing an object" if before.trim_end().ends_with('{') => (NAME, before),
        "EOF while parsing a list" if before.trim_end().ends_with('[') => ("Expecting value", before),
        "expected `:`" => ("Expecting ':' delimiter", before),
        "expected `,` or `]`" | "expected `,` or `}`" | "EOF while parsing a list" | "EOF while parsing an object" => {
            ("Expecting ',' delimiter", before)
        }
        "EOF while parsing a string" => ("Unterminated string starting at", before.rsplit_once('"')?.0),
        "invalid escape" => ("Invalid \\escape", before.rsplit_once('\\')?.0),
        "expected value" | "expected ident" | "invalid number" | "EOF while parsing a value" => {
            ("Expecting value", before.trim_end_matches(|ch: char| ch.is_ascii_alphabetic() || ch == '-'))
        }
        other if other.starts_with("control character") => ("Invalid control character at", before),
        _ => return None,
    };
    Some((message, before.chars().count()))
}

impl Run<'_> {
    /// Implements `json.dumps`. `args` holds the value, and then the options in the order of [`Encoder`]'s fields.
    pub fn json_dumps(&mut self, args: &[Value]) -> Outcome<Value> {
        let mut encoder = Encoder {
            indent: args[1].as_str(),
            item_separator: self.string(&args[2])?,
            key_separator: self.string(&args[3])?,
            sort_keys: self.truth(&args[4])?,
            ensure_ascii: self.truth(&args[5])?,
            allow_nan: self.truth(&args[6])?,
            default: &args[7],
            open: Vec::new(),
            text: String::new(),
            run: self,
        };
        encoder.value(&args[0], 0)?;
        encoder.run.text(encoder.text)
    }

    pub fn json_loads(&mut self, document: &Value) -> Outcome<Value> {
        let text = self.string(document)?;
        self.charge_steps(text.len() as u64 / 4)?;
        if let Some(number) = foreign_number(&text) {
            return self.unsupported(&format!("the number {number} in json.loads()"), "");
        }
        match serde_json::from_str(&text) {
            Ok(Json(data)) => self.copy_in(&data),
            Err(error) => match translate(&error, &text) {
                Some((message, at)) => {
                    self.call_library("json._fail", &[&message.into(), document, &Value::Int(at as i64)])
                }
                None => self.unsupported(&format!("this JSON document ({error})"), ""),
            },
        }
    }
}
