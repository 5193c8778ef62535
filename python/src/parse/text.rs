//! Parses string and bytes literals, including the replacement fields of f-strings.

use super::Parser;
use crate::fault::{Outcome, syntax};
use crate::token::{Token, scan_field, tokens, unescape};
use crate::tree::{Expr, Kind, Piece, Statement};
use crate::value::Value;

const MIXED_LITERALS: &str = "cannot mix bytes and nonbytes literals";

impl Parser<'_> {
    /// Reads adjacent bytes literals as one.
    pub(super) fn bytes(&mut self) -> Outcome<Expr> {
        let mut joined = String::new();
        while let Token::Bytes(bytes) = self.peek() {
            joined += bytes;
            self.advance();
        }
        if matches!(self.peek(), Token::Text(_) | Token::Format(..)) {
            return syntax(self.line(), MIXED_LITERALS);
        }
        Ok(Expr::Constant(Value::Bytes(joined.into())))
    }

    /// Parses adjacent string literals as one.
    pub(super) fn text(&mut self) -> Outcome<Expr> {
        let mut plain = String::new();
        let mut pieces: Vec<Piece> = Vec::new();
        loop {
            let line = self.line();
            match self.peek().clone() {
                Token::Text(text) => plain += &text,
                Token::Format(text, is_raw) => self.format(&text, is_raw, line, &mut plain, &mut pieces)?,
                Token::Bytes(_) => return syntax(line, MIXED_LITERALS),
                _ => break,
            }
            self.advance();
        }
        if pieces.is_empty() {
            return Ok(Expr::Constant(Value::Text(plain.into())));
        }
        settle(&mut plain, &mut pieces);
        Ok(Expr::Format(pieces))
    }

    fn format(
        &mut self,
        text: &str,
        is_raw: bool,
        line: u32,
        plain: &mut String,
        pieces: &mut Vec<Piece>,
    ) -> Outcome<()> {
        let decode = |literal: &str| if is_raw { Ok(literal.into()) } else { unescape(literal, line, false) };
        let mut rest = text;
        while let Some(brace) = rest.find(['{', '}']) {
            *plain += &decode(&rest[..brace])?;
            let (doubled, opens) =
                (rest[brace + 1..].starts_with(&rest[brace..=brace]), rest[brace..].starts_with('{'));
            if doubled {
                plain.push(if opens { '{' } else { '}' });
                rest = &rest[brace + 2..];
                continue;
            }
            if !opens {
                return syntax(line, "f-string: single '}' is not allowed");
            }
            rest = &rest[brace + 1..];
            let Some((colon, end)) = scan_field(rest, 0) else { return syntax(line, "f-string: expecting '}'") };
            let mut code = &rest[..colon.unwrap_or(end)];
            let mut conversion = None;
            if let Some((before, letter @ ("r" | "s" | "a"))) = code.trim_end().rsplit_once('!') {
                (code, conversion) = (before, letter.chars().next());
            }
            if let Some(shown) = code.trim_end().strip_suffix('=') {
                *plain += code;
                code = shown;
                conversion = conversion.or(colon.is_none().then_some('r'));
            }
            settle(plain, pieces);
            let (value, mut style) = (self.inner(code, line)?, Vec::new());
            if let Some(colon) = colon {
                self.deeper()?;
                self.format(&rest[colon + 1..end], is_raw, line, plain, &mut style)?;
                settle(plain, &mut style);
                self.depth -= 1;
            }
            pieces.push(Piece { value, conversion, style });
            rest = &rest[end + 1..];
        }
        *plain += &decode(rest)?;
        Ok(())
    }

    /// Reads the expression inside a pair of braces.
    fn inner(&mut self, code: &str, line: u32) -> Outcome<Expr> {
        if code.trim().is_empty() {
            return syntax(line, "f-string: empty expression not allowed");
        }
        let inner = tokens(&format!("({code})"), line)?;
        let (outside, at) = (std::mem::replace(&mut self.tokens, inner), std::mem::take(&mut self.at));
        let value = self.expression_list();
        let ended = matches!(self.peek(), Token::Line | Token::End);
        let value = if ended { value } else { value.and_then(|_| self.unexpected_token()) };
        (self.tokens, self.at) = (outside, at);
        value
    }
}

/// Moves the pending literal text from `plain` to the end of `pieces`.
fn settle(plain: &mut String, pieces: &mut Vec<Piece>) {
    if !plain.is_empty() {
        let value = Expr::Constant(Value::Text(std::mem::take(plain).into()));
        pieces.push(Piece { value, conversion: None, style: Vec::new() });
    }
}

/// Removes the indentation of the docstring that starts `body`, if there is one, as CPython's compiler does.
pub(super) fn dedent_docstring(body: &mut [Statement]) {
    let Some(Statement { kind: Kind::Expression(Expr::Constant(Value::Text(text))), .. }) = body.first_mut() else {
        return;
    };
    let expand_tabs = |line: &str| {
        let mut expanded = Vec::new();
        for ch in line.chars() {
            if ch == '\t' { expanded.resize(expanded.len() / 8 * 8 + 8, ' ') } else { expanded.push(ch) }
        }
        String::from_iter(expanded)
    };
    let mut lines: Vec<_> = text.split('\n').map(expand_tabs).collect();
    let margin = lines[1..].iter().filter_map(|line| line.find(|ch| ch != ' ')).min().unwrap_or_default();
    for (index, line) in lines.iter_mut().enumerate() {
        let indent = line.find(|ch| ch != ' ').unwrap_or(line.len());
        line.drain(..if index == 0 { indent } else { indent.min(margin) });
    }
    *text = lines.join("\n").into();
}
