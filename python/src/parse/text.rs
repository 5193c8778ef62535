//! Parses string and bytes literals, including the replacement fields of f-strings.

use super::Parser;
use crate::fault::{Outcome, syntax};
use crate::token::{Token, field_end, tokens, unescape};
use crate::tree::{Expr, Piece};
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
        if matches!(self.peek(), Token::Text(_) | Token::Format(_)) {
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
                Token::Format(text) => self.format(&text, line, &mut plain, &mut pieces)?,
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

    fn format(&mut self, text: &str, line: u32, plain: &mut String, pieces: &mut Vec<Piece>) -> Outcome<()> {
        let mut rest = text;
        while let Some(brace) = rest.find(['{', '}']) {
            *plain += &unescape(&rest[..brace], line, false)?;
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
            let Some((colon, end)) = field_end(rest) else { return syntax(line, "f-string: expecting '}'") };
            let mut code = &rest[..colon.unwrap_or(end)];
            let mut conversion = None;
            if let Some((before, letter @ ("r" | "s" | "a"))) = code.rsplit_once('!') {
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
                self.format(&rest[colon + 1..end], line, plain, &mut style)?;
                settle(plain, &mut style);
                self.depth -= 1;
            }
            pieces.push(Piece { value, conversion, style });
            rest = &rest[end + 1..];
        }
        *plain += &unescape(rest, line, false)?;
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
