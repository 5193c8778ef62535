//! The `match` statement and its patterns.

use super::Parser;
use crate::fault::{Outcome, indentation, syntax};
use crate::token::Token;
use crate::tree::{Case, Expr, Kind, Pattern, Place, Trailer};

impl Parser<'_> {
    /// Whether this line starts a `match` statement. Anywhere else, `match` is an ordinary name.
    pub(super) fn is_match(&self) -> bool {
        let line = self.tokens[self.at..].iter().take_while(|(token, _)| *token != Token::Line);
        self.is_name("match") && matches!(line.last(), Some((Token::Punct(":"), _)))
    }

    pub(super) fn match_statement(&mut self) -> Outcome<Kind> {
        self.advance();
        let subject = self.expression_list()?;
        self.expect(":", "after the subject of 'match'")?;
        if *self.ahead(1) != Token::Indent {
            return indentation(self.line(), "expected an indented block after 'match' statement");
        }
        self.at += 2;
        let mut cases: Vec<Case> = Vec::new();
        while *self.peek() != Token::Dedent {
            let line = self.line();
            if !self.is_name("case") {
                return syntax(line, "expected 'case'");
            }
            if let Some(previous) = cases.last().filter(|case| case.guard.is_none()) {
                self.require_refutable(&previous.pattern, previous.line)?;
            }
            self.advance();
            let pattern = self.sequence_pattern(":")?;
            let guard = if self.eat("if") { Some(self.expression()?) } else { None };
            cases.push(Case { line, pattern, guard, body: self.block("'case' statement")? });
        }
        self.advance();
        Ok(Kind::Match(subject, cases))
    }

    /// Rejects a pattern that matches everything, such as `case PUSH:`. Called for patterns that are not the last.
    fn require_refutable(&self, pattern: &Pattern, line: u32) -> Outcome<()> {
        match pattern {
            Pattern::Wildcard => syntax(line, "wildcard makes remaining patterns unreachable"),
            Pattern::Capture(inner, Place::Named(name)) if matches!(**inner, Pattern::Wildcard) => {
                let name = &self.names[usize::from(*name)];
                syntax(line, format!("name capture '{name}' makes remaining patterns unreachable"))
            }
            Pattern::Or(parts) => parts.iter().try_for_each(|part| self.require_refutable(part, line)),
            _ => Ok(()),
        }
    }

    /// Reads patterns up to `end`. One pattern without a comma is a sequence only in square brackets.
    fn sequence_pattern(&mut self, end: &str) -> Outcome<Pattern> {
        let (mut parts, mut star) = (Vec::new(), None);
        while !self.is(end) && !self.is("if") {
            if self.eat("*") && star.replace(parts.len()).is_some() {
                return syntax(self.line(), "multiple starred names in sequence pattern");
            }
            parts.push(self.pattern()?);
            if !self.eat(",") {
                if parts.len() == 1 && star.is_none() && end != "]" {
                    return Ok(parts.remove(0));
                }
                break;
            }
        }
        Ok(Pattern::Sequence(parts, star))
    }

    fn pattern(&mut self) -> Outcome<Pattern> {
        self.deeper()?;
        let mut parts = vec![self.closed_pattern()?];
        while self.eat("|") {
            self.require_refutable(&parts[parts.len() - 1], self.line())?;
            parts.push(self.closed_pattern()?);
        }
        self.depth -= 1;
        let pattern = if parts.len() == 1 { parts.remove(0) } else { Pattern::Or(parts) };
        Ok(if self.eat("as") { Pattern::Capture(Box::new(pattern), self.capture()?) } else { pattern })
    }

    fn capture(&mut self) -> Outcome<Place> {
        let name = self.name("in the pattern")?;
        Ok(self.bind(name))
    }

    fn closed_pattern(&mut self) -> Outcome<Pattern> {
        for (open, close) in [("(", ")"), ("[", "]"), ("{", "}")] {
            if self.eat(open) {
                let pattern = if open == "{" { self.mapping_pattern()? } else { self.sequence_pattern(close)? };
                self.expect(close, "to close the pattern")?;
                return Ok(pattern);
            }
        }
        if self.is_name("_") {
            self.advance();
            return Ok(Pattern::Wildcard);
        }
        if self.is_bare_name() {
            return Ok(Pattern::Capture(Box::new(Pattern::Wildcard), self.capture()?));
        }
        let value = self.pattern_value()?;
        if self.eat("(") { self.class_pattern(value) } else { Ok(Pattern::Value(value)) }
    }

    fn is_bare_name(&self) -> bool {
        matches!(self.peek(), Token::Name(_)) && !matches!(self.ahead(1), Token::Punct("." | "("))
    }

    /// Reads a literal or a dotted name.
    fn pattern_value(&mut self) -> Outcome<Expr> {
        if !matches!(self.peek(), Token::Name(_)) {
            return self.signed();
        }
        let (first, mut attributes) = (self.name("in the pattern")?, Vec::new());
        while self.eat(".") {
            attributes.push(Trailer::Attribute(self.identifier()?));
        }
        Ok(Expr::Postfix(Box::new(Expr::Name(Place::Named(first))), attributes))
    }

    fn mapping_pattern(&mut self) -> Outcome<Pattern> {
        let (mut entries, mut rest) = (Vec::new(), None);
        while !self.is("}") && rest.is_none() {
            if self.eat("**") {
                rest = Some(self.capture()?);
            } else if self.is_bare_name() {
                return syntax(self.line(), "mapping pattern keys may only match literals and attribute lookups");
            } else {
                let key = self.pattern_value()?;
                self.expect(":", "after the key")?;
                entries.push((key, self.pattern()?));
            }
            if !self.eat(",") {
                break;
            }
        }
        Ok(Pattern::Mapping(entries, rest))
    }

    fn class_pattern(&mut self, class: Expr) -> Outcome<Pattern> {
        let mut attributes = Vec::new();
        while !self.is(")") {
            let mut name = None;
            if *self.ahead(1) == Token::Punct("=") {
                name = Some(self.identifier()?);
                self.advance();
            } else if matches!(attributes.last(), Some((Some(_), _))) {
                return syntax(self.line(), "positional patterns follow keyword patterns");
            }
            attributes.push((name, self.pattern()?));
            if !self.eat(",") {
                break;
            }
        }
        self.expect(")", "to close the pattern")?;
        Ok(Pattern::Class(class, attributes))
    }
}
