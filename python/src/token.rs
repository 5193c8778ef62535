//! The lexer, which splits source text into names, literals, punctuation, line ends and changes of indentation.

use crate::fault::{BIG_INTEGER, Outcome, indentation, mixed_tabs, syntax, unsupported};
use crate::parse::MAX_NESTING;
use std::rc::Rc;

/// A token of Python source.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Token {
    Name(Rc<str>),
    /// A keyword, such as `if`.
    Keyword(&'static str),
    /// An operator or a delimiter, such as a bracket or a comma.
    Punct(&'static str),
    Int(i64),
    Float(f64),
    Text(Rc<str>),
    Bytes(Rc<str>),
    /// The contents of an f-string, with its escape sequences not yet decoded, and whether it is raw.
    Format(Rc<str>, bool),
    /// The end of a logical line that is not blank.
    Line,
    Indent,
    Dedent,
    End,
}

const KEYWORDS: [&str; 35] = [
    "and", "as", "assert", "async", "await", "break", "class", "continue", "def", "del", "elif", "else", "except",
    "finally", "for", "from", "global", "if", "import", "in", "is", "lambda", "nonlocal", "not", "or", "pass", "raise",
    "return", "try", "while", "with", "yield", "True", "False", "None",
];

/// Operators and delimiters. Longer ones come first, so that `**=` is not read as `**`.
const PUNCTUATION: [&str; 46] = [
    "**=", "//=", "<<=", ">>=", "...", "**", "//", "==", "!=", "<=", ">=", "+=", "-=", "*=", "/=", "%=", "|=", "&=",
    "^=", "->", ":=", "<<", ">>", "+", "-", "*", "/", "%", "(", ")", "[", "]", "{", "}", ",", ":", ".", "=", "<", ">",
    "|", "&", "^", "~", ";", "@",
];

/// The letters that may precede a string literal.
const PREFIXES: [&str; 11] = ["b", "br", "f", "fr", "r", "rb", "rf", "rt", "t", "tr", "u"];

struct Lexer<'a> {
    text: &'a str,
    at: usize,
    line: u32,
    /// How far each open block is indented.
    indents: Vec<Indent>,
    /// Each open bracket and its line. Newlines inside brackets are ignored.
    brackets: Vec<(&'static str, u32)>,
    tokens: Vec<(Token, u32)>,
}

/// A line's indentation, measured in two ways. Mixed tabs and spaces are valid only if both order the lines alike.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Indent {
    /// The width in columns, with tab stops every 8 columns.
    width: usize,
    /// The number of characters, counting a tab as one.
    length: usize,
}

impl Indent {
    fn extended(self, character: char) -> Self {
        match character {
            '\t' => Self { width: (self.width / 8 + 1) * 8, length: self.length + 1 },
            ' ' => Self { width: self.width + 1, length: self.length + 1 },
            _ => Self::default(),
        }
    }

    fn has_tab(self) -> bool {
        self.width > self.length
    }
}

/// Splits source text into tokens, each with its line number.
pub(crate) fn tokens(text: &str, first_line: u32) -> Outcome<Vec<(Token, u32)>> {
    let indents = vec![Indent::default()];
    let mut lexer = Lexer { text, at: 0, line: first_line, indents, brackets: Vec::new(), tokens: Vec::new() };
    let mut fresh = true;
    while lexer.at < text.len() {
        // After skipping a blank line, the lexer is still at the start of a line.
        if !fresh || lexer.indentation()? {
            fresh = lexer.next_token()?;
        }
    }
    if let Some((bracket, line)) = lexer.brackets.last() {
        return syntax(*line, format!("'{bracket}' was never closed"));
    }
    if lexer.tokens.last().is_some_and(|(last, _)| !matches!(last, Token::Line | Token::Dedent)) {
        lexer.push(Token::Line);
    }
    for _ in 1..lexer.indents.len() {
        lexer.push(Token::Dedent);
    }
    lexer.push(Token::End);
    Ok(lexer.tokens)
}

impl Lexer<'_> {
    fn push(&mut self, token: Token) {
        self.tokens.push((token, self.line));
    }

    fn rest(&self) -> &str {
        &self.text[self.at..]
    }

    fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    /// Consumes characters while `fits` holds, and returns them.
    fn take(&mut self, fits: impl Fn(char) -> bool) -> &str {
        let start = self.at;
        let rest = &self.text[start..];
        self.at += rest.find(|ch| !fits(ch)).unwrap_or(rest.len());
        &self.text[start..self.at]
    }

    /// Reads a line's indentation and emits `Indent` or `Dedent` tokens. Returns `false` for a blank or comment line.
    fn indentation(&mut self) -> Outcome<bool> {
        let whitespace = self.take(|ch| matches!(ch, ' ' | '\t' | '\u{c}'));
        let indent = whitespace.chars().fold(Indent::default(), Indent::extended);
        match self.peek() {
            None => return Ok(false),
            Some('#' | '\n' | '\r') => {
                self.take(|ch| ch != '\n');
                self.at = (self.at + 1).min(self.text.len());
                self.line += 1;
                return Ok(false);
            }
            _ => {}
        }
        let innermost = self.indents.last().copied().unwrap_or_default();
        if indent.width > innermost.width {
            if indent.length <= innermost.length {
                return mixed_tabs(self.line);
            }
            self.indents.push(indent);
            self.push(Token::Indent);
            return Ok(true);
        }
        while self.indents.pop_if(|open| indent.width < open.width).is_some() {
            self.push(Token::Dedent);
        }
        match self.indents.last() {
            Some(open) if open.width != indent.width => {
                let is_mixed = indent.has_tab() != innermost.has_tab();
                let hint = if is_mixed { ". This block is indented with both tabs and spaces" } else { "" };
                indentation(self.line, format!("unindent does not match any outer indentation level{hint}"))
            }
            Some(open) if *open != indent => mixed_tabs(self.line),
            _ => Ok(true),
        }
    }

    /// Reads one token, or skips whitespace or a comment. Returns `true` at the end of a logical line.
    fn next_token(&mut self) -> Outcome<bool> {
        let Some(ch) = self.peek() else { return Ok(false) };
        match ch {
            '\n' => {
                if self.brackets.is_empty() {
                    self.push(Token::Line);
                }
                self.line += 1;
                self.at += 1;
                return Ok(self.brackets.is_empty());
            }
            ' ' | '\t' | '\r' | '\u{c}' => self.at += 1,
            '#' => {
                self.take(|ch| ch != '\n');
            }
            '\\' if self.rest().starts_with("\\\n") || self.rest().starts_with("\\\r\n") => {
                self.take(|ch| ch != '\n');
                self.at += 1;
                self.line += 1;
            }
            '0'..='9' => self.number()?,
            '.' if self.rest()[1..].starts_with(|next: char| next.is_ascii_digit()) => self.number()?,
            '"' | '\'' => self.quoted("")?,
            _ if ch.is_alphabetic() || ch == '_' => self.name()?,
            _ => self.punct(ch)?,
        }
        Ok(false)
    }

    fn name(&mut self) -> Outcome<()> {
        let name: Rc<str> = self.take(|ch| ch.is_alphanumeric() || ch == '_').into();
        if matches!(self.peek(), Some('"' | '\'')) && PREFIXES.iter().any(|prefix| name.eq_ignore_ascii_case(prefix)) {
            return self.quoted(&name.to_ascii_lowercase());
        }
        let keyword = KEYWORDS.iter().find(|keyword| **keyword == &*name);
        self.push(keyword.map_or(Token::Name(name), |keyword| Token::Keyword(keyword)));
        Ok(())
    }

    fn punct(&mut self, ch: char) -> Outcome<()> {
        let Some(punct) = PUNCTUATION.iter().find(|punct| self.rest().starts_with(**punct)) else {
            let hint = match ch {
                '“' | '”' | '„' | '‘' | '’' | '«' | '»' => ". Use straight quotes: \" or '",
                '&' | '|' | '!' => ". Python uses 'and', 'or' and 'not'",
                _ => "",
            };
            return syntax(self.line, format!("invalid character '{ch}' (U+{:04X}){hint}", u32::from(ch)));
        };
        match *punct {
            "(" | "[" | "{" => self.brackets.push((punct, self.line)),
            ")" | "]" | "}" => self.close(punct)?,
            _ => {}
        }
        self.at += punct.len();
        self.push(Token::Punct(punct));
        Ok(())
    }

    fn close(&mut self, punct: &str) -> Outcome<()> {
        let fits = |open: &str| matches!((open, punct), ("(", ")") | ("[", "]") | ("{", "}"));
        match self.brackets.pop() {
            Some((open, _)) if fits(open) => Ok(()),
            Some((open, line)) => syntax(
                self.line,
                format!("closing parenthesis '{punct}' does not match opening parenthesis '{open}' on line {line}"),
            ),
            None => syntax(self.line, format!("unmatched '{punct}'")),
        }
    }

    fn number(&mut self) -> Outcome<()> {
        let digit = |ch: char| ch.is_ascii_digit() || ch == '_';
        let start = self.at;
        let prefix = self.rest().get(..2).unwrap_or_default().to_ascii_lowercase();
        if let Some(radix) = [("0x", 16), ("0b", 2), ("0o", 8)].iter().find(|(name, _)| **name == prefix) {
            self.at += 2;
            let digits = self.take(|ch| ch.is_alphanumeric() || ch == '_').replace('_', "");
            return match i64::from_str_radix(&digits, radix.1) {
                Ok(number) => {
                    self.push(Token::Int(number));
                    Ok(())
                }
                Err(error) if *error.kind() == std::num::IntErrorKind::PosOverflow => {
                    unsupported(self.line, BIG_INTEGER, "")
                }
                Err(_) => syntax(self.line, format!("invalid integer literal '{prefix}{digits}'")),
            };
        }
        self.take(digit);
        let mut whole = true;
        if self.peek() == Some('.') {
            whole = false;
            self.at += 1;
            self.take(digit);
        }
        let exponent = self.rest().strip_prefix(['e', 'E']).map(|rest| rest.strip_prefix(['+', '-']).unwrap_or(rest));
        if exponent.is_some_and(|rest| rest.starts_with(|ch: char| ch.is_ascii_digit())) {
            whole = false;
            self.at += 2;
            self.take(digit);
        }
        let digits = self.text[start..self.at].replace('_', "");
        match self.peek() {
            Some('j' | 'J') => return unsupported(self.line, "a complex number", ""),
            // A keyword may follow without a space, as in `1if x else 2`.
            _ if ["and", "else", "for", "if", "in", "is", "not", "or"].iter().any(|it| self.rest().starts_with(it)) => {
            }
            Some(ch) if ch.is_alphabetic() => return syntax(self.line, "invalid decimal literal"),
            _ => {}
        }
        if whole && digits.len() > 1 && digits.starts_with('0') && digits.bytes().any(|digit| digit != b'0') {
            return syntax(self.line, "leading zeros in decimal integer literals are not permitted");
        }
        let read = if whole { digits.parse().map(Token::Int).ok() } else { digits.parse().map(Token::Float).ok() };
        match read {
            Some(token) => {
                self.push(token);
                Ok(())
            }
            None => unsupported(self.line, BIG_INTEGER, ""),
        }
    }

    /// Moves from the `{` of an f-string's field to its last character. A field may contain the string's own quotes,
    /// line breaks and comments.
    fn skip_field(&mut self) -> Outcome<()> {
        let rest = &self.text[self.at + 1..];
        let end = if rest.starts_with('{') { Some(0) } else { scan_field(rest, 0).map(|(_, end)| end) };
        let Some(end) = end else { return syntax(self.line, "f-string: expecting '}'") };
        self.line += rest[..end].matches('\n').count() as u32;
        self.at += end + 1;
        Ok(())
    }

    /// Reads a string literal, starting at its opening quote. `prefix` holds the letters before it, such as `f`.
    fn quoted(&mut self, prefix: &str) -> Outcome<()> {
        if prefix.contains('t') {
            return unsupported(self.line, "a t-string", "Use an f-string");
        }
        let (first, quote) = (self.line, &self.rest()[..1]);
        let triple = quote.repeat(3);
        let end = if self.rest().starts_with(&triple) { triple } else { quote.to_string() };
        self.at += end.len();
        let start = self.at;
        while !self.rest().starts_with(&end) {
            match self.peek() {
                Some('{') if prefix.contains('f') => self.skip_field()?,
                // A backslash does not escape a brace.
                Some('\\') if self.rest()[1..].starts_with('{') => {}
                None => return syntax(first, "unterminated string literal"),
                Some('\n') if end.len() == 1 => return syntax(first, "unterminated string literal"),
                Some('\n') => self.line += 1,
                Some('\\') => {
                    self.at += 1;
                    self.line += u32::from(self.peek() == Some('\n'));
                }
                _ => {}
            }
            self.at += self.peek().map_or(0, char::len_utf8);
        }
        let (text, line) = (&self.text[start..self.at], self.line);
        let raw = prefix.contains('r');
        let token = match prefix.contains('f') {
            true => Token::Format(text.into(), raw),
            false if prefix.contains('b') => {
                if !text.is_ascii() {
                    return syntax(line, "bytes can only contain ASCII literal characters");
                }
                Token::Bytes(if raw { text.into() } else { unescape(text, line, true)?.into() })
            }
            false if raw => Token::Text(text.into()),
            false => Token::Text(unescape(text, line, false)?.into()),
        };
        self.at += end.len();
        self.tokens.push((token, first));
        Ok(())
    }
}

/// Decodes the escape sequences in a string or bytes literal.
pub(crate) fn unescape(text: &str, line: u32, is_bytes: bool) -> Outcome<String> {
    if !text.contains('\\') {
        return Ok(text.into());
    }
    let mut read = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(ch) = chars.next() {
        if ch != '\\' {
            read.push(ch);
            continue;
        }
        let Some(next) = chars.next() else { return Ok(read + "\\") };
        match next {
            '\n' => {}
            'n' => read.push('\n'),
            't' => read.push('\t'),
            'r' => read.push('\r'),
            'a' => read.push('\x07'),
            'b' => read.push('\x08'),
            'f' => read.push('\x0c'),
            'v' => read.push('\x0b'),
            '0'..='7' => {
                let more = std::iter::from_fn(|| chars.next_if(|digit| digit.is_digit(8))).take(2);
                let code = more.fold(next as u32 - 48, |code, digit| code * 8 + digit as u32 - 48);
                read.extend(char::from_u32(if is_bytes { code % 256 } else { code }));
            }
            'u' | 'U' | 'N' if is_bytes => read.extend(['\\', next]),
            'N' => return unsupported(line, "the escape \\N{...}", "Type the character itself"),
            '\\' | '\'' | '"' => read.push(next),
            'x' | 'u' | 'U' => {
                let length = if next == 'x' {
                    2
                } else if next == 'u' {
                    4
                } else {
                    8
                };
                let code: String = chars.by_ref().take(length).collect();
                let meant =
                    u32::from_str_radix(&code, 16).ok().filter(|_| code.len() == length).and_then(char::from_u32);
                match meant {
                    Some(meant) => read.push(meant),
                    None => return syntax(line, format!("invalid escape sequence '\\{next}{code}'")),
                }
            }
            other => read.extend(['\\', other]),
        }
    }
    Ok(read)
}

/// Scans an f-string's field from after its `{`. Returns the offsets of the `:` before its format spec and of its `}`.
/// `nesting` counts the fields around this one.
pub(crate) fn scan_field(text: &str, nesting: u32) -> Option<(Option<usize>, usize)> {
    if nesting > MAX_NESTING {
        return None;
    }
    let (mut at, mut depth, mut colon) = (0, 0, None);
    loop {
        match (*text.as_bytes().get(at)?, colon) {
            (b'}', _) if depth == 0 => return Some((colon, at)),
            (b'{', Some(_)) => at += scan_field(&text[at + 1..], nesting + 1)?.1 + 1,
            (_, Some(_)) => {}
            (b'#', _) => at += text[at..].find('\n')?,
            (b'\'' | b'"', _) => at = string_end(text, at, nesting)?,
            (b'(' | b'[' | b'{', _) => depth += 1,
            (b')' | b']' | b'}', _) if depth > 0 => depth -= 1,
            (b':', _) if depth == 0 => colon = Some(at),
            _ => {}
        }
        at += 1;
    }
}

/// Returns the offset of the last quote of a string inside a field, given the offset of its first quote.
fn string_end(text: &str, start: usize, nesting: u32) -> Option<usize> {
    let prefix = text[..start].rsplit(|ch: char| !ch.is_alphanumeric()).next()?;
    let has_fields = ["f", "fr", "rf"].iter().any(|other| prefix.eq_ignore_ascii_case(other));
    let bytes = text.as_bytes();
    let triple = [bytes[start]; 3];
    let quotes = if bytes[start..].starts_with(&triple) { &triple[..] } else { &triple[..1] };
    let mut at = start + quotes.len();
    loop {
        match bytes.get(at..)? {
            rest if rest.starts_with(quotes) => return Some(at + quotes.len() - 1),
            [b'\n', ..] if quotes.len() == 1 => return None,
            [b'\\', b'{', ..] => {}
            [b'\\', ..] | [b'{', b'{', ..] => at += 1,
            [b'{', ..] if has_fields => at += scan_field(&text[at + 1..], nesting + 1)?.1 + 1,
            _ => {}
        }
        at += 1;
    }
}
