//! String formatting: format specs, f-strings, `str.format` and `%`.

use super::{Args, Frame, Outcome, Run, numbers, print};
use crate::tree::Piece;
use crate::value::{Value, number, whole};

/// A parsed format spec, such as `>8.2f`.
#[derive(Default)]
struct Spec {
    fill: Option<char>,
    align: Option<char>,
    sign: Option<char>,
    alternate: bool,
    zero: bool,
    width: usize,
    grouping: Option<char>,
    precision: Option<usize>,
    kind: Option<char>,
}

/// Consumes the next character if it is one of `chars`.
fn eat(rest: &mut &str, chars: &str) -> Option<char> {
    let ch = rest.chars().next().filter(|ch| chars.contains(*ch))?;
    *rest = &rest[1..];
    Some(ch)
}

fn digits(rest: &mut &str) -> Option<usize> {
    let digits = std::iter::from_fn(|| eat(rest, "0123456789")).map(|digit| digit as usize - '0' as usize);
    digits.reduce(|number, digit| number.saturating_mul(10).saturating_add(digit))
}

impl Spec {
    fn parse(mut rest: &str) -> Option<Self> {
        let fill = rest.chars().next().filter(|_| matches!(rest.chars().nth(1), Some('<' | '>' | '^' | '=')));
        rest = &rest[fill.map_or(0, char::len_utf8)..];
        let spec = Self {
            fill,
            align: eat(&mut rest, "<>^="),
            sign: eat(&mut rest, "+- "),
            alternate: eat(&mut rest, "#").is_some(),
            zero: eat(&mut rest, "0").is_some(),
            width: digits(&mut rest).unwrap_or_default(),
            grouping: eat(&mut rest, ",_"),
            precision: if eat(&mut rest, ".").is_some() { Some(digits(&mut rest)?) } else { None },
            kind: rest.chars().next(),
        };
        (rest.chars().count() <= 1).then_some(spec)
    }

    /// Consumes a printf-style spec, starting after its `%` and optional mapping key.
    fn parse_percent(rest: &mut &str) -> Self {
        let flags: String = std::iter::from_fn(|| eat(rest, "-+ #0")).collect();
        let width = digits(rest).unwrap_or_default();
        let precision = eat(rest, ".").map(|_| digits(rest).unwrap_or_default());
        eat(rest, "hlL");
        let kind = rest.chars().next();
        *rest = &rest[kind.map_or(0, char::len_utf8)..];
        let is_number = !matches!(kind, Some('s' | 'r' | 'a'));
        let has = |flag| is_number && flags.contains(flag);
        let zero = has('0') && !has('-');
        let align = (!zero).then_some(if flags.contains('-') { '<' } else { '>' });
        let sign = ['+', ' '].into_iter().find(|sign| has(*sign));
        Self { align, sign, alternate: has('#'), zero, width, precision, kind, ..Self::default() }
    }

    fn pad(&self, prefix: &str, body: &str, default_align: char) -> String {
        let missing = self.width.saturating_sub(prefix.len() + body.chars().count());
        let fill = |count: usize| String::from(self.fill.unwrap_or(if self.zero { '0' } else { ' ' })).repeat(count);
        match self.align.unwrap_or(default_align) {
            '<' => [prefix, body, &fill(missing)].concat(),
            '^' => [&fill(missing / 2), prefix, body, &fill(missing - missing / 2)].concat(),
            '=' => [prefix, &fill(missing), body].concat(),
            _ => [&fill(missing), prefix, body].concat(),
        }
    }

    /// Formats a number; `None` if the format code does not apply to it.
    fn number(&self, value: &Value) -> Option<String> {
        let (real, kind) = (number(value)?, self.kind.map(|kind| kind.to_ascii_lowercase()));
        let (radix, mut body) = match (self.kind, whole(value).map(i64::unsigned_abs)) {
            (None | Some('d'), Some(number)) => ("", number.to_string()),
            (Some('x' | 'X'), Some(number)) => ("0x", format!("{number:x}")),
            (Some('o'), Some(number)) => ("0o", format!("{number:o}")),
            (Some('b'), Some(number)) => ("0b", format!("{number:b}")),
            _ => ("", float(real.abs(), kind, self.precision)?),
        };
        if let Some(separator) = self.grouping {
            let end = body.find(|ch: char| radix.is_empty() && !ch.is_ascii_digit()).unwrap_or(body.len());
            for at in (1..=end).rev().step_by(if radix.is_empty() { 3 } else { 4 }).skip(1) {
                body.insert(at, separator);
            }
        }
        let sign =
            if real.is_sign_negative() && !real.is_nan() { Some('-') } else { self.sign.filter(|sign| *sign != '-') };
        let mut prefix = sign.map(String::from).unwrap_or_default() + if self.alternate { radix } else { "" };
        if kind != self.kind {
            prefix.make_ascii_uppercase();
            body.make_ascii_uppercase();
        }
        Some(self.pad(&prefix, &body, if self.zero && self.fill.is_none() { '=' } else { '>' }))
    }
}

/// Scans a field of `str.format` from after its `{`. Returns the offsets of the `:` before its format spec and of its `}`.
fn field_end(text: &str) -> Option<(Option<usize>, usize)> {
    let (mut depth, mut quote, mut colon) = (0, None, None);
    for (at, ch) in text.char_indices() {
        match (quote, ch) {
            (Some(open), _) if open == ch => quote = None,
            (Some(_), _) => {}
            (None, '\'' | '"') if colon.is_none() => quote = Some(ch),
            (None, '(' | '[' | '{') => depth += 1,
            (None, ')' | ']' | '}') if depth > 0 => depth -= 1,
            (None, ':') if depth == 0 && colon.is_none() => colon = Some(at),
            (None, '}') => return Some((colon, at)),
            _ => {}
        }
    }
    None
}

/// Formats a float that is not negative.
fn float(number: f64, kind: Option<char>, precision: Option<usize>) -> Option<String> {
    let places = precision.unwrap_or(6);
    let scientific = |places: usize| {
        let text = format!("{number:.places$e}");
        let (mantissa, exponent) = text.split_once('e')?;
        Some((mantissa.to_string(), exponent.parse::<i32>().ok()?))
    };
    let trim =
        |text: String| if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.').into() } else { text };
    Some(match kind {
        Some('%') => float(number * 100.0, Some('f'), precision)? + "%",
        None | Some('e' | 'f' | 'g') if !number.is_finite() => numbers::float_repr(number),
        None if precision.is_none() => numbers::float_repr(number),
        Some('f') => format!("{number:.places$}"),
        Some('e') => scientific(places).map(|(mantissa, exponent)| format!("{mantissa}e{exponent:+03}"))?,
        None | Some('g') => {
            let significant = places.max(1) as i32;
            let (mantissa, exponent) = scientific(significant as usize - 1)?;
            if !(-4..significant - i32::from(kind.is_none())).contains(&exponent) {
                return Some(format!("{}e{exponent:+03}", trim(mantissa)));
            }
            let text = trim(format!("{number:.*}", (significant - 1 - exponent) as usize));
            if kind.is_none() && !text.contains('.') { text + ".0" } else { text }
        }
        _ => return None,
    })
}

impl Run<'_> {
    /// Formats `value` with the format spec `style`, like Python's `format()`.
    pub fn styled(&mut self, value: &Value, style: &str) -> Outcome<String> {
        if self.has_specials(value)
            && let Some(text) = self.call_text_method(value, "__format__", &[&style.into()])?
        {
            return Ok(text);
        }
        if style.is_empty() {
            return self.str_of(value);
        }
        let primitive = self.memory.unwrapped(value);
        if number(&primitive).is_none() && primitive.as_str().is_none() {
            return self.type_error("unsupported format string passed to {}.__format__", &[value]);
        }
        match Spec::parse(style) {
            Some(spec) => self.apply_spec(&primitive, &spec, style),
            None => self.unsupported(&format!("the format spec '{style}'"), ""),
        }
    }

    fn apply_spec(&mut self, value: &Value, spec: &Spec, source: &str) -> Outcome<String> {
        let has_radix = matches!(spec.kind, Some('x' | 'X' | 'o' | 'b'));
        let is_exotic = matches!(spec.kind, Some('c' | 'n' | 'z' | ',' | '_'))
            || spec.alternate && !has_radix
            || spec.grouping.is_some() && (spec.zero || spec.fill == Some('0'))
            || spec.grouping == Some(',') && has_radix;
        if is_exotic || spec.width > 10_000 || spec.precision > Some(300) {
            return self.unsupported(&format!("the format spec '{source}'"), "");
        }
        self.charge_steps((spec.width + spec.precision.unwrap_or_default()) as u64 / 32)?;
        if let (Value::Text(text), None | Some('s')) = (value, spec.kind) {
            if spec.sign.is_some() || spec.grouping.is_some() || spec.align == Some('=') {
                return self
                    .fail("ValueError", format!("Invalid format specifier '{source}' for object of type 'str'"));
            }
            return Ok(spec.pad("", &text.chars().take(spec.precision.unwrap_or(usize::MAX)).collect::<String>(), '<'));
        }
        if whole(value).is_some() && spec.precision.is_some() && (has_radix || matches!(spec.kind, None | Some('d'))) {
            return self.fail("ValueError", "Precision not allowed in integer format specifier");
        }
        let Some(text) = spec.number(value) else {
            let (code, class) = (spec.kind.unwrap_or_default(), self.type_name(value));
            return self.fail("ValueError", format!("Unknown format code '{code}' for object of type '{class}'"));
        };
        Ok(text)
    }

    /// Applies `!r`, `!s` or `!a`.
    pub fn convert(&mut self, value: &Value, conversion: Option<char>) -> Outcome<Value> {
        let text = match conversion {
            None => return Ok(value.clone()),
            Some('s') => self.str_of(value)?,
            Some('r') => self.repr(value)?,
            Some('a') => print::ascii(&self.repr(value)?),
            Some(other) => return self.fail("ValueError", format!("Unknown conversion specifier {other}")),
        };
        self.text(text)
    }

    /// Evaluates an f-string.
    #[inline(never)]
    pub fn format(&mut self, pieces: &[Piece], frame: &mut Frame) -> Outcome<String> {
        let mut text = String::new();
        for piece in pieces {
            let value = self.expression(&piece.value, frame)?;
            let style = self.nested(|run| run.format(&piece.style, frame))?;
            let value = self.convert(&value, piece.conversion)?;
            text += &self.styled(&value, &style)?;
        }
        Ok(text)
    }

    /// Implements `str.format`. `next` is the index for the next automatically numbered field.
    pub fn format_method(&mut self, pattern: &str, args: &Args, next: &mut usize) -> Outcome<String> {
        let (mut text, mut rest) = (String::new(), pattern);
        while let Some(brace) = rest.find(['{', '}']) {
            text += &rest[..brace];
            let sign = &rest[brace..=brace];
            rest = &rest[brace + 1..];
            if eat(&mut rest, sign).is_some() {
                text += sign;
                continue;
            }
            let Some((colon, end)) = field_end(rest).filter(|_| sign == "{") else {
                return self.fail("ValueError", format!("Single '{sign}' encountered in format string"));
            };
            let field = &rest[..colon.unwrap_or(end)];
            let (field, conversion) = field.split_once('!').unwrap_or((field, ""));
            let value = self.format_field(field, args, next)?;
            let value = self.convert(&value, conversion.chars().next())?;
            let style =
                self.nested(|run| run.format_method(colon.map_or("", |colon| &rest[colon + 1..end]), args, next))?;
            text += &self.styled(&value, &style)?;
            rest = &rest[end + 1..];
        }
        Ok(text + rest)
    }

    /// Evaluates a field name such as `0`, `node.id` or `message[kind]`.
    fn format_field(&mut self, field: &str, args: &Args, next: &mut usize) -> Outcome<Value> {
        let mut steps = field.split(['.', '[']);
        let name = steps.next().unwrap_or_default();
        let mut value = match if name.is_empty() { Ok(std::mem::replace(next, *next + 1)) } else { name.parse() } {
            Ok(index) if index < args.len() => args[index].clone(),
            Ok(index) => {
                self.fail("IndexError", format!("Replacement index {index} out of range for positional args tuple"))?
            }
            Err(_) => args.keyword(name).cloned().map_or_else(|| self.no_key(&name.into()), Ok)?,
        };
        for step in steps {
            value = match step.strip_suffix(']') {
                Some(key) => {
                    self.entry(&value, &key.parse().map_or(key.into(), |index: u32| Value::Int(index.into())))?
                }
                None => self.attribute(&value, step)?,
            };
        }
        Ok(value)
    }

    /// Implements printf-style formatting, as in `"%s has %d" % (name, 3)`.
    pub fn percent(&mut self, pattern: &str, operand: &Value) -> Outcome<Value> {
        self.charge_steps(pattern.len() as u64 / 16)?;
        let is_tuple = self.is_a(operand, "tuple");
        let mut values = if is_tuple { self.items(operand)? } else { vec![operand.clone()] }.into_iter();
        let given = values.len();
        let (mut text, mut rest) = (String::new(), pattern);
        while let Some((before, after)) = rest.split_once('%') {
            text += before;
            rest = after;
            if eat(&mut rest, "%").is_some() {
                text.push('%');
                continue;
            }
            let mut value = values.next();
            let mut argument = if is_tuple { format!(" {}", given - values.len()) } else { String::new() };
            if let Some((key, after)) = rest.strip_prefix('(').and_then(|rest| rest.split_once(')')) {
                (value, rest) = (Some(self.entry(operand, &key.into())?), after);
                argument = format!(" '{key}'");
            }
            let spec = Spec::parse_percent(&mut rest);
            text += &match value {
                _ if spec.kind.is_none() => self.fail("ValueError", "incomplete format"),
                Some(value) => {
                    self.percent_field(&value, spec, &format!("%{}", &after[..after.len() - rest.len()]), &argument)
                }
                None => self.fail("TypeError", format!("not enough arguments for format string (got {given})")),
            }?;
        }
        // Leftover arguments are an error, unless the operand might be a mapping.
        if values.len() > 0
            && (is_tuple || self.is_a(operand, "str") || self.lookup(&self.type_of(operand), "__getitem__").is_none())
        {
            let counts = format!("required {}, got {given}", given - values.len());
            return self.fail("TypeError", format!("not all arguments converted during string formatting ({counts})"));
        }
        self.text(text + rest)
    }

    /// Formats one value. `argument` is its position or key, for an error message.
    fn percent_field(&mut self, value: &Value, mut spec: Spec, source: &str, argument: &str) -> Outcome<String> {
        let primitive = self.memory.unwrapped(value);
        let value = match spec.kind.unwrap_or_default() {
            's' | 'r' | 'a' => self.convert(value, spec.kind.take())?,
            'e' | 'E' | 'f' | 'F' | 'g' | 'G' => Value::Float(self.require_float(value)?),
            kind @ ('d' | 'i' | 'u') if number(&primitive).is_none() && self.special(value, "__int__").is_none() => {
                let says = format!("format argument{argument}: %{kind} requires a real number, not {{}}");
                return self.type_error(&says, &[value]);
            }
            'd' | 'i' | 'u' if spec.precision.is_none() => {
                spec.kind = None;
                self.int(if whole(&primitive).is_some() { &primitive } else { value })?
            }
            'x' | 'X' | 'o' if spec.precision.is_none() => Value::Int(self.require_int(value)?),
            _ => return self.unsupported(&format!("the format spec '{source}'"), ""),
        };
        self.apply_spec(&value, &spec, source)
    }
}
