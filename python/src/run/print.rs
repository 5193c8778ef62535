//! Values as text: `str()`, `repr()` and `print()`.

use super::{Args, Outcome, Run, numbers};
use crate::stdlib::ItemKind;
use crate::value::{Object, Value, short_name};

impl Run<'_> {
    /// Returns `str(value)`.
    pub fn str_of(&mut self, value: &Value) -> Outcome<String> {
        match (self.call_text_method(value, "__str__", &[])?, self.memory.unwrapped(value)) {
            (Some(text), _) => Ok(text),
            (_, Value::Text(text)) => self.charge_steps(text.len() as u64 / 256).map(|()| text.to_string()),
            _ => self.repr(value),
        }
    }

    /// Calls a special method that must return a string, if `value` has it.
    pub fn call_text_method(&mut self, value: &Value, method: &str, arguments: &[&Value]) -> Outcome<Option<String>> {
        match self.call_special(value, method, arguments)?.map(|text| self.memory.unwrapped(&text)) {
            None => Ok(None),
            Some(Value::Text(text)) => self.charge_steps(text.len() as u64 / 128).map(|()| Some(text.to_string())),
            Some(other) => self.type_error(&format!("{{}}.{method}() must return a str, not {{}}"), &[value, &other]),
        }
    }

    /// Returns `repr(value)`.
    pub fn repr(&mut self, value: &Value) -> Outcome<String> {
        self.charge_steps(1 + u64::from(value.weight()) / 8)?;
        Ok(match value {
            Value::Bool(truth) => if *truth { "True" } else { "False" }.into(),
            Value::Int(number) => number.to_string(),
            Value::Float(number) => numbers::float_repr(*number),
            Value::Text(string) => string_repr(string),
            Value::Bytes(bytes) => bytes_repr(bytes),
            Value::Tuple(tuple) => self.write_row(value, "(", if tuple.values.len() == 1 { ",)" } else { ")" })?,
            Value::Object(place) if self.printing.contains(place) => match self.memory.object(value) {
                Some(Object::List(_)) => "[...]".into(),
                Some(Object::Dict(_)) => "{...}".into(),
                _ if self.lookup(&self.type_of(value), "__dataclass_fields__").is_some() => "...".into(),
                _ => self.write_object(value)?,
            },
            Value::Object(place) => {
                self.printing.push(*place);
                let text = self.write_object(value);
                self.printing.pop();
                text?
            }
            Value::Function(_) | Value::Builtin(_) => self.write_object(value)?,
            _ => "None".into(),
        })
    }

    fn write_object(&mut self, value: &Value) -> Outcome<String> {
        if let Some(text) = self.call_text_method(value, "__repr__", &[])? {
            return Ok(text);
        }
        let base = self.memory.unwrapped(value);
        let name = self.type_name(value).to_string();
        match self.memory.object(&base) {
            Some(Object::List(_)) => self.write_row(&base, "[", "]"),
            Some(Object::Set(entries)) if entries.is_empty() => Ok(name + "()"),
            Some(Object::Set(_)) if name == "set" => self.write_row(&base, "{", "}"),
            Some(Object::Set(_)) => self.write_row(&base, &(name + "({"), "})"),
            Some(Object::View(..)) => self.write_row(&base, &(name + "(["), "])"),
            Some(Object::Dict(entries)) => {
                let (entries, mut parts) = (entries.clone(), Vec::new());
                for (key, value) in entries.iter() {
                    parts.push(self.nested(|run| Ok(run.repr(&key.value())? + ": " + &run.repr(value)?))?);
                }
                Ok(match &entries.missing {
                    Value::Unset => format!("{{{}}}", parts.join(", ")),
                    factory => format!("{name}({}, {{{}}})", self.repr(factory)?, parts.join(", ")),
                })
            }
            None if matches!(value, Value::Object(_)) => self.repr(&base),
            _ => Ok(self.describe(value)),
        }
    }

    /// Returns the default `repr()`, which lacks CPython's memory address.
    pub fn describe(&self, value: &Value) -> String {
        let full_name = |class| self.as_class(class).map(|class| class.name.trim_start_matches("types."));
        let class = self.type_of(value);
        match (value, self.memory.object(value)) {
            _ if let Some(name) = full_name(value) => format!("<class '{name}'>"),
            _ if let Some(code) = self.function_code(value) => format!("<function {}>", self.code(code).qualified),
            (Value::Builtin(id), _) => match self.library.item(*id) {
                item if item.kind == ItemKind::Module => format!("<module '{}'>", item.class.name),
                item if item.kind == ItemKind::Singleton => item.class.name.to_string(),
                item => format!("<built-in function {}>", short_name(&item.class.name)),
            },
            (_, Some(Object::Range(range))) if range.step == 1 => format!("range({}, {})", range.start, range.stop),
            (_, Some(Object::Range(range))) => format!("range({}, {}, {})", range.start, range.stop, range.step),
            (_, Some(Object::Method(_, name, _))) => format!("<bound method {name}>"),
            _ => format!("<{} object>", full_name(&class).unwrap_or_default()),
        }
    }

    fn write_row(&mut self, values: &Value, open: &str, close: &str) -> Outcome<String> {
        let mut text = String::from(open);
        for (place, value) in self.items(values)?.iter().enumerate() {
            if place > 0 {
                text += ", ";
            }
            text += &self.nested(|run| run.repr(value))?;
        }
        Ok(text + close)
    }

    pub fn print(&mut self, args: &Args) -> Outcome<Value> {
        let option = |name| args.keyword(name).filter(|value| !matches!(value, Value::None));
        let [separator, end] = ["sep", "end"].map(|name| option(name).map(|text| self.string(text)).transpose());
        let (separator, end, mut line) = (separator?, end?, String::new());
        for (place, value) in args.iter().enumerate() {
            let before = line.len();
            if place > 0 {
                line += separator.as_deref().unwrap_or(" ");
            }
            line += &self.str_of(value)?;
            self.charge_steps((line.len() - before) as u64 / 256)?;
        }
        line += end.as_deref().unwrap_or("\n");
        match option("file") {
            Some(file) => self.method(file, "write", Args::of(&[&line.as_str().into()])).map(|_| Value::None),
            None => self.output(&line),
        }
    }

    /// Writes to the node's output, which reaches the host when it ends with a newline.
    pub fn output(&mut self, text: &str) -> Outcome<Value> {
        self.charge_steps(text.len() as u64 / 256)?;
        self.pending_output += text;
        if text.ends_with('\n') {
            self.flush();
        }
        Ok(Value::None)
    }

    pub fn flush(&mut self) {
        if !self.pending_output.is_empty() {
            let line = self.pending_output.strip_suffix('\n').unwrap_or(&self.pending_output);
            self.host.print(line);
            if let Some(step) = self.tracer.as_mut().and_then(|tracer| tracer.current()) {
                step.printed.push(line.into());
            }
            self.pending_output.clear();
        }
    }
}

/// Returns a string as a quoted and escaped Python literal.
pub(crate) fn string_repr(string: &str) -> String {
    let quote = if string.contains('\'') && !string.contains('"') { '"' } else { '\'' };
    let mut text = String::from(quote);
    for ch in string.chars() {
        match ch {
            '\n' => text += "\\n",
            '\t' => text += "\\t",
            '\r' => text += "\\r",
            ch if ch == quote || ch == '\\' => text.extend(['\\', ch]),
            ' '..='~' => text.push(ch),
            '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{feff}' => text += &escape(ch),
            ch if ch.is_control() || ch.is_whitespace() => text += &escape(ch),
            ch => text.push(ch),
        }
    }
    text.push(quote);
    text
}

pub(crate) fn bytes_repr(bytes: &str) -> String {
    format!("b{}", ascii(&string_repr(bytes)))
}

/// Escapes every character outside ASCII.
pub(super) fn ascii(text: &str) -> String {
    text.chars().map(|ch| if ch.is_ascii() { ch.into() } else { escape(ch) }).collect()
}

fn escape(ch: char) -> String {
    match u32::from(ch) {
        code @ ..0x100 => format!("\\x{code:02x}"),
        code @ 0x100..0x10000 => format!("\\u{code:04x}"),
        code => format!("\\U{code:08x}"),
    }
}
