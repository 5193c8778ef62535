//! Parses expressions. The functions are ordered from lowest to highest precedence.

use super::Parser;
use crate::fault::{Outcome, syntax, unsupported};
use crate::token::Token;
use crate::tree::{
    Arguments, Clause, Comparison, Comprehension, Expr, OPERATORS, Operator, Place, Shape, Target, Trailer,
};
use crate::value::Value;

/// The precedence of unary `-`, `+` and `~`. It is below that of `**`, so `-2 ** 2` is `-(2 ** 2)`.
const SIGN: u8 = 7;

impl Parser<'_> {
    /// Parses one expression, or a comma-separated list of expressions as a tuple.
    pub(super) fn expression_list(&mut self) -> Outcome<Expr> {
        let first = self.item()?;
        if !self.is(",") {
            return match first {
                // A starred subscript is a tuple, as in `tuple[*Ts]`.
                Expr::Spread(_) if self.is("]") => Ok(Expr::Tuple(vec![first])),
                Expr::Spread(_) if !self.is("for") => self.unexpected_token(),
                _ => Ok(first),
            };
        }
        let mut parts = vec![first];
        while self.eat(",") {
            let ends = matches!(self.peek(), Token::Line | Token::Punct("=" | ")" | "]" | ":" | ";"));
            if ends {
                break;
            }
            parts.push(self.item()?);
        }
        Ok(Expr::Tuple(parts))
    }

    /// Parses an expression that may be starred, as in `*list`.
    pub(super) fn item(&mut self) -> Outcome<Expr> {
        if self.eat("*") { Ok(Expr::Spread(Box::new(self.expression()?))) } else { self.expression() }
    }

    pub(super) fn expression(&mut self) -> Outcome<Expr> {
        let depth = self.depth;
        self.deeper()?;
        let expression = self.conditional()?;
        self.depth = depth;
        Ok(expression)
    }

    fn conditional(&mut self) -> Outcome<Expr> {
        if self.eat("lambda") {
            return self.function("<lambda>".into(), ":");
        }
        if let (Token::Name(name), Some((Token::Punct(":="), _))) = (self.peek().clone(), self.tokens.get(self.at + 1))
        {
            self.advance();
            self.advance();
            let name = self.intern_name(&name)?;
            return Ok(Expr::Named(self.bind(name), Box::new(self.expression()?)));
        }
        let value = self.or_expression()?;
        if !self.eat("if") {
            return Ok(value);
        }
        let condition = self.or_expression()?;
        self.expect("else", "after 'if' expression")?;
        Ok(Expr::If(Box::new([condition, value, self.expression()?])))
    }

    pub(super) fn or_expression(&mut self) -> Outcome<Expr> {
        self.joined("or", Self::and_expression, Expr::Or)
    }

    fn and_expression(&mut self) -> Outcome<Expr> {
        self.joined("and", Self::negation, Expr::And)
    }

    fn joined(
        &mut self,
        word: &str,
        part: fn(&mut Self) -> Outcome<Expr>,
        join: fn(Vec<Expr>) -> Expr,
    ) -> Outcome<Expr> {
        let first = part(self)?;
        if !self.is(word) {
            return Ok(first);
        }
        let mut parts = vec![first];
        while self.eat(word) {
            parts.push(part(self)?);
        }
        Ok(join(parts))
    }

    fn negation(&mut self) -> Outcome<Expr> {
        if !self.eat("not") {
            return self.comparison();
        }
        let depth = self.depth;
        self.deeper()?;
        let negated = self.negation()?;
        self.depth = depth;
        Ok(Expr::Not(Box::new(negated)))
    }

    fn comparison(&mut self) -> Outcome<Expr> {
        let first = self.chain(1)?;
        let mut others = Vec::new();
        while let Some(comparison) = self.comparing()? {
            others.push((comparison, self.chain(1)?));
        }
        Ok(if others.is_empty() { first } else { Expr::Compare(Box::new(first), others) })
    }

    fn comparing(&mut self) -> Outcome<Option<Comparison>> {
        let comparison = match self.peek() {
            Token::Punct("==") => Comparison::Equal,
            Token::Punct("!=") => Comparison::Unequal,
            Token::Punct("<") => Comparison::Less,
            Token::Punct("<=") => Comparison::LessOrEqual,
            Token::Punct(">") => Comparison::Greater,
            Token::Punct(">=") => Comparison::GreaterOrEqual,
            Token::Keyword("in") => Comparison::In,
            Token::Keyword("not") => {
                self.advance();
                return if self.is("in") {
                    self.advance();
                    Ok(Some(Comparison::NotIn))
                } else {
                    self.unexpected_token()
                };
            }
            Token::Keyword("is") => {
                self.advance();
                return Ok(Some(if self.eat("not") { Comparison::IsNot } else { Comparison::Is }));
            }
            _ => return Ok(None),
        };
        self.advance();
        Ok(Some(comparison))
    }

    /// Parses a chain of binary operators whose precedence is `least` or higher.
    fn chain(&mut self, least: u8) -> Outcome<Expr> {
        let first = self.signed()?;
        let mut links: Vec<(Operator, Expr)> = Vec::new();
        let mut chain = first;
        let mut strength = 0;
        while let Token::Punct(punct) = *self.peek() {
            let Some((_, operator, binds)) = OPERATORS.iter().find(|(other, ..)| *other == punct) else { break };
            if *binds < least {
                break;
            }
            // An operator of lower precedence takes the whole chain so far as its left operand.
            if *binds < strength && !links.is_empty() {
                chain = Expr::Chain(Box::new(chain), std::mem::take(&mut links));
            }
            strength = *binds;
            self.advance();
            let depth = self.depth;
            self.deeper()?;
            // `**` is right-associative.
            let right = self.chain(if *operator == Operator::Power { SIGN } else { binds + 1 })?;
            self.depth = depth;
            links.push((*operator, right));
        }
        Ok(if links.is_empty() { chain } else { Expr::Chain(Box::new(chain), links) })
    }

    pub(super) fn signed(&mut self) -> Outcome<Expr> {
        let sign = match self.peek() {
            Token::Punct("-") => '-',
            Token::Punct("+") => '+',
            Token::Punct("~") => '~',
            _ => return self.postfix(),
        };
        self.advance();
        let depth = self.depth;
        self.deeper()?;
        let value = self.chain(SIGN)?;
        self.depth = depth;
        Ok(match value {
            Expr::Constant(Value::Int(number)) if sign == '-' => Expr::Constant(Value::Int(number.wrapping_neg())),
            value => Expr::Unary(sign, Box::new(value)),
        })
    }

    /// Parses an atom followed by any calls, attribute accesses and subscripts.
    fn postfix(&mut self) -> Outcome<Expr> {
        let object = self.atom()?;
        let mut trailers = Vec::new();
        loop {
            let line = self.line();
            if self.eat("(") {
                trailers.push(Trailer::Call(self.arguments()?, line));
            } else if self.eat(".") {
                let Token::Name(name) = self.peek().clone() else { return self.unexpected_token() };
                self.advance();
                let (name, called) = (self.mangled(&name), self.eat("("));
                trailers.push(if called {
                    Trailer::Method(name, self.arguments()?, line)
                } else {
                    Trailer::Attribute(name)
                });
            } else if self.eat("[") {
                trailers.push(self.index()?);
            } else {
                return Ok(if trailers.is_empty() { object } else { Expr::Postfix(Box::new(object), trailers) });
            }
        }
    }

    pub(super) fn arguments(&mut self) -> Outcome<Arguments> {
        let mut arguments = Arguments::default();
        while !self.is(")") {
            let named = matches!(self.tokens.get(self.at + 1), Some((Token::Punct("="), _)));
            if self.eat("**") {
                arguments.named.push(("".into(), self.expression()?));
            } else if let (Token::Name(name), true) = (self.peek().clone(), named) {
                self.advance();
                self.advance();
                if arguments.named.iter().any(|(other, _)| *other == name) {
                    return syntax(self.line(), format!("keyword argument repeated: {name}"));
                }
                arguments.named.push((name, self.expression()?));
            } else {
                let value = self.item()?;
                if !arguments.named.is_empty() && !matches!(value, Expr::Spread(_)) {
                    return syntax(self.last_line(), "positional argument follows keyword argument");
                }
                let list = self.is("for");
                arguments.plain.push(if list { self.comprehension(Shape::Generator, value, None)? } else { value });
            }
            if !self.eat(",") {
                break;
            }
        }
        self.expect(")", "to close the call")?;
        Ok(arguments)
    }

    /// Whether the subscript that starts here is a tuple with a slice in it, as in `grid[1:2, 4]`.
    fn is_tuple_of_slices(&self) -> bool {
        let (mut depth, mut has_comma, mut has_colon) = (0, false, false);
        for (token, _) in &self.tokens[self.at..] {
            match (token, depth) {
                (Token::Punct("]") | Token::Keyword("lambda"), 0) | (Token::Line, _) => break,
                (Token::Punct("(" | "[" | "{"), _) => depth += 1,
                (Token::Punct(")" | "]" | "}"), _) => depth -= 1,
                (Token::Punct(","), 0) => has_comma = true,
                (Token::Punct(":"), 0) => has_colon = true,
                _ => {}
            }
        }
        has_comma && has_colon
    }

    fn index(&mut self) -> Outcome<Trailer> {
        if self.is_tuple_of_slices() {
            return unsupported(self.line(), "a slice inside a tuple, as in a[1:2, 3],", "");
        }
        let mut parts = [None, None, None];
        let mut part = 0;
        while !self.is("]") {
            if self.eat(":") {
                part += 1;
                if part > 2 {
                    return self.unexpected_token();
                }
            } else if parts[part].is_none() {
                parts[part] = Some(if part == 0 { self.expression_list()? } else { self.expression()? });
            } else {
                return self.unexpected_token();
            }
        }
        self.expect("]", "after the key")?;
        match parts {
            [Some(index), None, None] if part == 0 => Ok(Trailer::Index(index)),
            _ if part == 0 => syntax(self.last_line(), "expected an index or a key between '[' and ']'"),
            parts => Ok(Trailer::Slice(Box::new(parts))),
        }
    }

    fn atom(&mut self) -> Outcome<Expr> {
        let token = self.peek().clone();
        let constant = match token {
            Token::Int(number) => Value::Int(number),
            Token::Float(number) => Value::Float(number),
            Token::Keyword("True") => Value::Bool(true),
            Token::Keyword("False") => Value::Bool(false),
            Token::Keyword("None") => Value::None,
            Token::Punct("...") => self.library.get("Ellipsis"),
            Token::Bytes(_) => return self.bytes(),
            Token::Name(name)
                if *name == *"super" && *self.ahead(1) == Token::Punct("(") && *self.ahead(2) == Token::Punct(")") =>
            {
                self.at += 3;
                return Ok(Expr::Super);
            }
            Token::Text(_) | Token::Format(..) => return self.text(),
            Token::Name(name) => {
                self.advance();
                return Ok(Expr::Name(Place::Named(self.intern_name(&name)?)));
            }
            Token::Punct(punct @ ("(" | "[" | "{")) => {
                self.advance();
                return match punct {
                    "(" => self.bracket(),
                    "[" => self.list(),
                    _ => self.braces(),
                };
            }
            _ => return self.unexpected_token(),
        };
        self.advance();
        Ok(Expr::Constant(constant))
    }

    fn bracket(&mut self) -> Outcome<Expr> {
        if self.eat(")") {
            return Ok(Expr::Tuple(Vec::new()));
        }
        let value = self.expression_list()?;
        let value = if self.is("for") { self.comprehension(Shape::Generator, value, None)? } else { value };
        self.expect(")", "to close the parenthesis")?;
        Ok(value)
    }

    fn list(&mut self) -> Outcome<Expr> {
        let mut parts = Vec::new();
        while !self.is("]") {
            let part = self.item()?;
            if self.is("for") && parts.is_empty() {
                let list = self.comprehension(Shape::List, part, None)?;
                self.expect("]", "to close the list")?;
                return Ok(list);
            }
            parts.push(part);
            if !self.eat(",") {
                break;
            }
        }
        self.expect("]", "to close the list, or ',' before its next value")?;
        Ok(Expr::List(parts))
    }

    /// Parses a dict or set literal or comprehension, after its `{`.
    fn braces(&mut self) -> Outcome<Expr> {
        let (mut entries, mut values) = (Vec::new(), Vec::new());
        while !self.is("}") {
            let spread = self.eat("**");
            let key = if spread { Expr::Spread(Box::new(self.expression()?)) } else { self.item()? };
            let value = if spread {
                Some(Expr::Tuple(Vec::new()))
            } else if self.eat(":") {
                Some(self.expression()?)
            } else {
                None
            };
            if self.is("for") && entries.is_empty() && values.is_empty() {
                let shape = if value.is_some() { Shape::Dict } else { Shape::Set };
                let made = self.comprehension(shape, key, value)?;
                self.expect("}", "to close the comprehension")?;
                return Ok(made);
            }
            match value {
                Some(value) => entries.push((key, value)),
                None => values.push(key),
            }
            if !self.eat(",") {
                break;
            }
        }
        self.expect("}", "or ',' after an entry")?;
        match (entries.is_empty(), values.is_empty()) {
            (false, false) => syntax(self.last_line(), "':' expected after dictionary key"),
            (_, true) => Ok(Expr::Dict(entries)),
            _ => Ok(Expr::Set(values)),
        }
    }

    /// Parses a comprehension, starting at its first `for`.
    fn comprehension(&mut self, shape: Shape, mut item: Expr, mut value: Option<Expr>) -> Outcome<Expr> {
        let (depth, mut clauses) = (self.depth, Vec::new());
        while self.eat("for") {
            self.deeper()?;
            let target = self.loop_target(false)?;
            self.expect("in", "after the name in 'for'")?;
            let source = self.or_expression()?;
            let mut conditions = Vec::new();
            while self.eat("if") {
                conditions.push(self.or_expression()?);
            }
            clauses.push(Clause { target, source, conditions });
        }
        // Unpacking is one more `for` clause: over the iterable for `*`, and over the mapping's items for `**`.
        if let Expr::Spread(unpacked) = item {
            let key = Place::Named(self.intern_name(&"<item>".into())?);
            let (mut target, mut source) = (Target::Name(key), *unpacked);
            if let Some(placeholder) = value {
                let entry = Place::Named(self.intern_name(&"<value>".into())?);
                let dict = Expr::Dict(vec![(Expr::Spread(Box::new(source)), placeholder)]);
                let items = Trailer::Method("items".into(), Arguments::default(), self.line());
                source = Expr::Postfix(Box::new(dict), vec![items]);
                target = Target::Several(vec![target, Target::Name(entry)]);
                value = Some(Expr::Name(entry));
            }
            item = Expr::Name(key);
            clauses.push(Clause { target, source, conditions: Vec::new() });
        }
        self.depth = depth;
        Ok(Expr::Comprehension(Box::new(Comprehension { shape, item, value, clauses, own: Vec::new() })))
    }

    /// Parses the target after `for`. `binds` is false in a comprehension, whose variables are hidden from the
    /// function.
    pub(super) fn loop_target(&mut self, binds: bool) -> Outcome<Target> {
        let mut parts = Vec::new();
        let mut several = false;
        loop {
            let rest = self.eat("*");
            let close = if self.is("[") { "]" } else { ")" };
            if self.eat("(") || self.eat("[") {
                let depth = self.depth;
                self.deeper()?;
                parts.push(match self.loop_target(binds)? {
                    only @ Target::Name(_) if close == "]" => Target::Several(vec![only]),
                    target => target,
                });
                self.depth = depth;
                self.expect(close, "after the names")?;
            } else if matches!(self.ahead(1), Token::Punct("." | "[")) {
                let place = self.postfix()?;
                let place = self.target(place)?;
                parts.push(if rest { Target::Rest(Box::new(place)) } else { place });
            } else {
                let name = self.name("after 'for'")?;
                let name = Target::Name(if binds { self.bind(name) } else { Place::Named(name) });
                parts.push(if rest { Target::Rest(Box::new(name)) } else { name });
            }
            if !self.eat(",") {
                break;
            }
            several = true;
            if self.is("in") || self.is(")") {
                break;
            }
        }
        Ok(match parts.pop() {
            Some(only) if !several => only,
            last => {
                parts.extend(last);
                Target::Several(parts)
            }
        })
    }
}
