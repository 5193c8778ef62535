//! The most used methods of strings, in their simplest forms. The others are in `stdlib/strings.py`.

use super::{Args, Outcome, Run};
use crate::value::Value;
use std::rc::Rc;

fn is_space(ch: char) -> bool {
    ch.is_whitespace() || ('\x1c'..='\x1f').contains(&ch)
}

impl Run<'_> {
    /// Calls the string method `name`. Returns `None` if the method or these arguments are not implemented natively.
    #[inline(never)]
    pub fn text_method(&mut self, text: &str, name: &str, args: &Args) -> Outcome<Option<Value>> {
        use Value::{Bool, Int, Text};
        self.charge_steps(text.len() as u64 / 32)?;
        let all = |test: fn(char) -> bool| Bool(!text.is_empty() && text.chars().all(test));
        let offset = |found: Option<usize>| Int(found.map_or(-1, |at| text[..at].chars().count() as i64));
        Ok(Some(match (name, &args[..]) {
            ("upper", []) => self.text(text.to_uppercase())?,
            ("lower", []) => self.text(text.to_lowercase())?,
            ("strip" | "lstrip" | "rstrip", [] | [_]) => {
                let chars = args.first().filter(|chars| !matches!(chars, Value::None));
                let chars = chars.map(|chars| self.string(chars)).transpose()?;
                let strips = |ch| chars.as_ref().map_or(is_space(ch), |chars| chars.contains(ch));
                let text = if name == "rstrip" { text } else { text.trim_start_matches(strips) };
                self.text(if name == "lstrip" { text } else { text.trim_end_matches(strips) })?
            }
            ("replace", [old, new] | [old, new, _]) => {
                let (old, new) = (self.string(old)?, self.string(new)?);
                let limit = args.get(2).map_or(Ok(-1), |limit| self.require_int(limit))?;
                let count = text.matches(&*old).count().min(usize::try_from(limit).unwrap_or(usize::MAX));
                self.reserve(count as u64 * new.len() as u64 / 16)?;
                self.text(text.replacen(&*old, &new, count))?
            }
            ("startswith", [Text(part)]) => Bool(text.starts_with(&**part)),
            ("endswith", [Text(part)]) => Bool(text.ends_with(&**part)),
            ("count", [Text(part)]) => Int(text.matches(&**part).count() as i64),
            ("find", [Text(part)]) => offset(text.find(&**part)),
            ("rfind", [Text(part)]) => offset(text.rfind(&**part)),
            ("isdigit" | "isdecimal" | "isnumeric", []) => {
                self.require_ascii_digits(text)?;
                all(|ch| ch.is_ascii_digit())
            }
            ("isalpha", []) => all(char::is_alphabetic),
            ("isalnum", []) => all(char::is_alphanumeric),
            ("isspace", []) => all(is_space),
            ("isascii", []) => Bool(text.is_ascii()),
            ("encode", []) => self.bytes(text.as_bytes())?,
            ("split", []) => {
                self.list(text.split(is_space).filter(|part| !part.is_empty()).map(Value::from).collect())?
            }
            ("split", [Text(separator)] | [Text(separator), Int(_)]) if !separator.is_empty() => {
                let limit = args.get(1).map_or(Ok(-1), |limit| self.require_int(limit))?;
                let parts = usize::try_from(limit).unwrap_or(usize::MAX).saturating_add(1);
                self.list(text.splitn(parts, &**separator).map(Value::from).collect())?
            }
            ("join", [parts]) => self.join(text, parts)?,
            ("format", _) => {
                let text = self.format_method(text, args, &mut 0)?;
                self.text(text)?
            }
            _ => return Ok(None),
        }))
    }

    pub fn require_ascii_digits(&self, text: &str) -> Outcome<()> {
        if text.chars().any(|ch| ch.is_numeric() && !ch.is_ascii()) {
            return self.unsupported("a digit other than 0 to 9", "");
        }
        Ok(())
    }

    fn join(&mut self, between: &str, parts: &Value) -> Outcome<Value> {
        let mut joined = String::new();
        for (place, part) in self.items(parts)?.iter().enumerate() {
            let Value::Text(part) = self.memory.unwrapped(part) else {
                return self.type_error(&format!("sequence item {place}: expected str instance, {{}} found"), &[part]);
            };
            if place > 0 {
                joined += between;
            }
            joined += &part;
            self.charge_memory((part.len() + between.len()) as u32 / 16)?;
        }
        self.text(joined)
    }

    /// Returns an argument that must be a string.
    pub fn string(&self, value: &Value) -> Outcome<Rc<str>> {
        match self.memory.unwrapped(value) {
            Value::Text(text) => Ok(text),
            _ => self.type_error("must be str, not {}", &[value]),
        }
    }

    /// Returns an argument that must be `bytes`.
    pub fn buffer(&mut self, value: &Value) -> Outcome<Vec<u8>> {
        let Value::Bytes(bytes) = value else {
            return self.type_error("a bytes-like object is required, not '{}'", &[value]);
        };
        self.charge_steps(bytes.len() as u64 / 16)?;
        Ok(bytes.chars().map(|byte| byte as u8).collect())
    }

    pub fn bytes(&mut self, bytes: &[u8]) -> Outcome<Value> {
        self.reserve(bytes.len() as u64 / 16)?;
        Ok(Value::Bytes(bytes.iter().map(|byte| char::from(*byte)).collect::<String>().into()))
    }

    /// Returns `text` as `bytes` if `model` is `bytes`, and otherwise as a string.
    pub fn text_like(&mut self, model: &Value, text: &str) -> Outcome<Value> {
        self.reserve(text.len() as u64 / 16)?;
        Ok(if matches!(model, Value::Bytes(_)) { Value::Bytes(text.into()) } else { text.into() })
    }
}
