//! Parses simple statements, which have no block.

use super::Parser;
use crate::fault::{Outcome, did_you_mean, syntax, unsupported};
use crate::token::Token;
use crate::tree::{Expr, Kind, OPERATORS, Place, Statement, Target, Trailer};
use crate::value::Value;

impl Parser<'_> {
    /// Reads a line of statements that have no block, with `;` between them.
    pub(super) fn line_of_statements(&mut self, body: &mut Vec<Statement>) -> Outcome<()> {
        loop {
            let line = self.line();
            // An import has no side effects here, so a lazy one is the same.
            if self.is_name("lazy") && matches!(self.ahead(1), Token::Keyword("import" | "from")) {
                self.advance();
            }
            if self.is("import") || self.is("from") {
                self.import_statement(body)?;
            } else {
                body.push(Statement { line, kind: self.simple()? });
            }
            if self.eat(";") && *self.peek() != Token::Line {
                continue;
            }
            if *self.peek() == Token::Line {
                self.advance();
                return Ok(());
            }
            return self.unexpected_token();
        }
    }

    /// Returns a syntax error for the unexpected current token, with a hint for common mistakes.
    pub(super) fn unexpected_token<T>(&self) -> Outcome<T> {
        let before = self.at.checked_sub(1).map(|at| &self.tokens[at].0);
        let says = match (before, self.peek()) {
            (Some(Token::Name(name)), Token::Name(_) | Token::Text(_) | Token::Int(_)) if &**name == "print" => {
                "Missing parentheses in call to 'print'. Did you mean print(...)?".into()
            }
            (Some(Token::Punct("+")), Token::Line | Token::Punct(_))
                if self.at > 1 && self.tokens[self.at - 2].0 == Token::Punct("+") =>
            {
                "invalid syntax. Use '+= 1' instead of '++'".into()
            }
            (Some(Token::Punct("&" | "|")), Token::Punct("&" | "|")) => {
                "invalid syntax. Use 'and' and 'or' instead of '&&' and '||'".into()
            }
            (_, Token::Punct("@")) => return unsupported(self.line(), "the '@' operator", ""),
            (_, Token::Keyword("yield")) => {
                return unsupported(self.line(), "'yield' as an expression", "Put it on a line of its own");
            }
            (_, Token::Keyword(word @ ("async" | "await"))) => {
                let advice = "Send a message; on_message() is called when the reply arrives";
                return unsupported(self.line(), &format!("'{word}'"), advice);
            }
            (Some(Token::Name(name)), Token::Name(_)) => {
                let hint = did_you_mean(name, ["def", "for", "while", "return", "if", "global", "import"].into_iter());
                format!("invalid syntax after '{name}'. {hint}").trim_end().into()
            }
            (_, Token::Punct("=")) => "invalid syntax. Maybe you meant '==' instead of '='?".into(),
            (_, Token::Punct(text) | Token::Keyword(text)) => format!("invalid syntax at '{text}'"),
            (_, Token::Name(name)) => {
                format!("invalid syntax. Perhaps you forgot a comma or an operator before '{name}'?")
            }
            (_, Token::Line | Token::End | Token::Dedent | Token::Indent) => {
                "invalid syntax: unexpected end of line".into()
            }
            _ => "invalid syntax. Perhaps you forgot a comma or an operator?".into(),
        };
        let ended = matches!(self.peek(), Token::Line | Token::End | Token::Dedent | Token::Indent);
        syntax(if ended { self.last_line() } else { self.line() }, says)
    }

    fn simple(&mut self) -> Outcome<Kind> {
        let word = match self.peek() {
            Token::Keyword(word) => *word,
            _ => "",
        };
        let line = self.line();
        if self.is_name("type") && matches!(self.ahead(1), Token::Name(_)) {
            return self.type_alias();
        }
        match word {
            "pass" | "break" | "continue" | "return" | "del" | "global" | "nonlocal" | "raise" | "assert" | "yield" => {
                self.advance()
            }
            _ => return self.assignment(),
        }
        match word {
            "pass" => Ok(Kind::Pass),
            "break" | "continue" if self.loops == 0 => syntax(line, format!("'{word}' outside loop")),
            "break" => Ok(Kind::Break),
            "continue" => Ok(Kind::Continue),
            "return" | "yield" if self.open.len() == 1 || self.code().is_class => {
                syntax(line, format!("'{word}' outside function"))
            }
            "yield" => self.yield_statement(line),
            "return" if matches!(self.peek(), Token::Line | Token::Punct(";")) => Ok(Kind::Return(None)),
            "return" => Ok(Kind::Return(Some(self.expression_list()?))),
            "del" => {
                let expression = self.expression_list()?;
                match self.target(expression)? {
                    Target::Several(targets) => Ok(Kind::Delete(targets)),
                    target => Ok(Kind::Delete(vec![target])),
                }
            }
            "global" | "nonlocal" => self.declare(word),
            "raise" => self.raise(),
            _ => {
                let condition = self.expression()?;
                let says = if self.eat(",") { Some(self.expression()?) } else { None };
                Ok(Kind::Assert(condition, says))
            }
        }
    }

    fn declare(&mut self, word: &str) -> Outcome<Kind> {
        loop {
            let name = self.name(&format!("after {word}"))?;
            let (text, code) = (self.names[usize::from(name)].clone(), self.code());
            if code.parameters.contains(&name) {
                return syntax(self.last_line(), format!("name '{text}' is parameter and {word}"));
            }
            if code.bound.contains(&name) && !code.globals.contains(&name) && !code.outer.contains(&name) {
                return syntax(self.last_line(), format!("name '{text}' is assigned to before {word} declaration"));
            }
            if word == "global" {
                code.globals.push(name)
            } else {
                code.outer.push(name)
            }
            if !self.eat(",") {
                return Ok(Kind::Pass);
            }
        }
    }

    fn raise(&mut self) -> Outcome<Kind> {
        let mut parts = Vec::new();
        if !matches!(self.peek(), Token::Line | Token::Punct(";")) {
            parts.push(self.expression()?);
            if self.eat("from") {
                parts.push(self.expression()?);
            }
        }
        Ok(Kind::Raise(parts))
    }

    fn yield_statement(&mut self, line: u32) -> Outcome<Kind> {
        // Reject `yield` inside `try` or `with`. CPython runs their cleanup when it frees an unfinished generator,
        // which would need reference counting.
        if self.guards > 0 {
            return unsupported(line, "'yield' inside 'try' or 'with'", "");
        }
        self.code().is_generator = true;
        if self.eat("from") {
            let item = self.intern_name(&"<item>".into())?;
            let item = self.bind(item);
            let body = vec![Statement { line, kind: Kind::Yield(Expr::Name(item)) }];
            return Ok(Kind::For(Target::Name(item), self.expression()?, body, Vec::new()));
        }
        let is_bare = matches!(self.peek(), Token::Line | Token::Punct(";"));
        Ok(Kind::Yield(if is_bare { Expr::Constant(Value::None) } else { self.expression_list()? }))
    }

    fn assignment(&mut self) -> Outcome<Kind> {
        let first = self.expression_list()?;
        if self.eat(":") {
            self.annotation(&first)?;
            if !self.is("=") {
                return Ok(Kind::Pass);
            }
        }
        if self.is("=") {
            let (mut targets, mut value) = (Vec::new(), first);
            while self.eat("=") {
                targets.push(self.target(value)?);
                value = self.expression_list()?;
            }
            return Ok(Kind::Assign(targets, value));
        }
        let changed = match self.peek() {
            Token::Punct(punct) => punct.strip_suffix('='),
            _ => None,
        };
        let operator = OPERATORS.iter().find(|(punct, ..)| changed == Some(*punct));
        match operator {
            Some((_, operator, _)) => {
                self.advance();
                let target = self.target(first)?;
                if matches!(target, Target::Several(_)) {
                    return syntax(self.line(), "illegal expression for augmented assignment");
                }
                Ok(Kind::Change(target, *operator, self.expression_list()?))
            }
            None => Ok(Kind::Expression(first)),
        }
    }

    /// Converts a parsed expression into an assignment target.
    pub(super) fn target(&mut self, expression: Expr) -> Outcome<Target> {
        match expression {
            Expr::Name(Place::Named(name)) => Ok(Target::Name(self.bind(name))),
            Expr::Tuple(parts) | Expr::List(parts) => {
                if parts.iter().filter(|part| matches!(part, Expr::Spread(_))).count() > 1 {
                    return syntax(self.last_line(), "multiple starred expressions in assignment");
                }
                parts.into_iter().map(|part| self.target(part)).collect::<Outcome<_>>().map(Target::Several)
            }
            Expr::Postfix(object, mut trailers) => match trailers.pop() {
                Some(Trailer::Index(index)) => Ok(Target::Index(rest(object, trailers), index)),
                Some(Trailer::Call(..) | Trailer::Method(..)) => {
                    syntax(self.last_line(), "cannot assign to function call. Maybe you meant '==' instead of '='?")
                }
                Some(Trailer::Attribute(name)) => Ok(Target::Attribute(rest(object, trailers), name)),
                Some(Trailer::Slice(parts)) => Ok(Target::Slice(rest(object, trailers), parts)),
                None => syntax(self.last_line(), "cannot assign to expression"),
            },
            Expr::Spread(several) => Ok(Target::Rest(Box::new(self.target(*several)?))),
            _ => syntax(self.last_line(), "cannot assign to expression. Maybe you meant '==' instead of '='?"),
        }
    }
}

/// Rebuilds a postfix expression from `object` and its remaining trailers, after the last one was removed.
fn rest(object: Box<Expr>, trailers: Vec<Trailer>) -> Expr {
    if trailers.is_empty() { *object } else { Expr::Postfix(object, trailers) }
}
