//! Parses tokens into a syntax tree. Compound statements are here, one-line statements in [`simple`], and expressions
//! in [`expression`].

mod definition;
mod expression;
mod import;
mod pattern;
mod simple;
mod text;

use crate::fault::{Outcome, indentation, syntax, unsupported};
use crate::stdlib::Library;
use crate::token::{Token, tokens};
use crate::tree::{Code, Expr, Handler, Kind, Place, Statement, Try};
use crate::value::Value;
use import::ImportGuard;
use std::rc::Rc;

/// The maximum nesting of brackets and blocks. The parser and the interpreter recurse once per level.
pub(crate) const MAX_NESTING: u32 = 40;
/// The maximum length of a program, in bytes.
const MAX_SOURCE_BYTES: usize = 100_000;

/// The parser's output: the code of the top level and then of each function and class, and the table of names.
pub(crate) struct Parsed {
    pub codes: Vec<Code>,
    pub names: Vec<Rc<str>>,
    /// Type parameters, and names imported from `typing`. They act as builtins, so they take no room in a node's memory.
    pub type_names: Vec<(Rc<str>, Value)>,
    pub has_star_import: bool,
}

/// The first line number, function index and constant index of a source file. Library modules come after any program.
#[derive(Clone, Copy, Default)]
pub(crate) struct Origin {
    pub line: u32,
    pub code: u16,
    /// The index of a library module's first constant, or `None` for a program.
    pub constant: Option<u16>,
}

struct Parser<'a> {
    library: &'a Library,
    origin: Origin,
    type_names: Vec<(Rc<str>, Value)>,
    has_star_import: bool,
    /// How many `try` and `with` statements are open in the innermost function.
    guards: u32,
    /// How the enclosing `try` and `with` statements handle a failed import.
    import_guard: ImportGuard,
    tokens: Vec<(Token, u32)>,
    at: usize,
    depth: u32,
    codes: Vec<Code>,
    /// The indices in `codes` of the functions being parsed, innermost last.
    open: Vec<usize>,
    /// How many loops are open in the innermost function.
    loops: u32,
    names: Vec<Rc<str>>,
}

/// Parses the source of a program or library module.
pub(crate) fn parse(text: &str, library: &Library, origin: Origin) -> Outcome<Parsed> {
    if text.len() > MAX_SOURCE_BYTES {
        return syntax(0, format!("this program is longer than {MAX_SOURCE_BYTES} bytes"));
    }
    let mut parser = Parser {
        library,
        origin,
        type_names: Vec::new(),
        has_star_import: false,
        guards: 0,
        import_guard: ImportGuard::None,
        tokens: tokens(text, origin.line + 1)?,
        at: 0,
        depth: 0,
        codes: vec![Code { name: "<module>".into(), ..Code::default() }],
        open: vec![0],
        loops: 0,
        names: Vec::new(),
    };
    let mut body = Vec::new();
    while *parser.peek() != Token::End {
        parser.statement(&mut body)?;
    }
    text::dedent_docstring(&mut body);
    parser.codes[0].body = body;
    Ok(Parsed {
        codes: parser.codes,
        names: parser.names,
        type_names: parser.type_names,
        has_star_import: parser.has_star_import,
    })
}

impl Parser<'_> {
    fn peek(&self) -> &Token {
        &self.tokens[self.at].0
    }

    /// Returns the token `distance` places after the current one.
    fn ahead(&self, distance: usize) -> &Token {
        self.tokens.get(self.at + distance).map_or(&Token::End, |(token, _)| token)
    }

    /// Whether the current token is the soft keyword `word`.
    fn is_name(&self, word: &str) -> bool {
        matches!(self.peek(), Token::Name(name) if **name == *word)
    }

    fn line(&self) -> u32 {
        self.tokens[self.at].1
    }

    /// Returns the line of the previous token, which is where a missing token is reported.
    fn last_line(&self) -> u32 {
        self.tokens[self.at.saturating_sub(1)].1
    }

    fn advance(&mut self) {
        self.at = (self.at + 1).min(self.tokens.len() - 1);
    }

    fn is(&self, text: &str) -> bool {
        matches!(self.peek(), Token::Punct(spelling) | Token::Keyword(spelling) if *spelling == text)
    }

    fn eat(&mut self, text: &str) -> bool {
        let found = self.is(text);
        if found {
            self.advance();
        }
        found
    }

    fn expect(&mut self, text: &str, place: &str) -> Outcome<()> {
        if self.eat(text) {
            return Ok(());
        }
        if self.is("@") || self.is("async") {
            return self.unexpected_token();
        }
        if text == ":" && self.is("=") {
            return syntax(self.line(), "invalid syntax. Maybe you meant '==' instead of '='?");
        }
        if let (")" | "]" | "}", Token::Name(name)) = (text, self.peek()) {
            return syntax(self.line(), format!("invalid syntax. Perhaps you forgot a comma before '{name}'?"));
        }
        syntax(self.last_line(), format!("expected '{text}' {place}"))
    }

    /// Enters one more level of nesting, or fails at the limit. The caller must restore [`Self::depth`].
    fn deeper(&mut self) -> Outcome<()> {
        self.depth += 1;
        if self.depth > MAX_NESTING { unsupported(self.line(), "nesting deeper than 40 levels", "") } else { Ok(()) }
    }

    fn name(&mut self, place: &str) -> Outcome<u16> {
        match self.peek().clone() {
            Token::Name(name) => {
                self.advance();
                self.intern_name(&name)
            }
            Token::Keyword(word) => syntax(self.line(), format!("'{word}' is a keyword and cannot be used as a name")),
            _ => syntax(self.last_line(), format!("expected a name {place}")),
        }
    }

    /// Returns the index of `name` in the table of names, adding it if it is new.
    fn intern_name(&mut self, name: &Rc<str>) -> Outcome<u16> {
        let name = &self.mangled(name);
        if let Some(known) = self.names.iter().position(|other| other == name) {
            return Ok(known as u16);
        }
        if self.names.len() == 2_000 {
            return syntax(self.line(), "this program has more than 2,000 names");
        }
        self.names.push(name.clone());
        Ok(self.names.len() as u16 - 1)
    }

    fn code(&mut self) -> &mut Code {
        let innermost = self.open.last().copied().unwrap_or_default();
        &mut self.codes[innermost]
    }

    /// Records that the innermost function assigns to `name`.
    fn bind(&mut self, name: u16) -> Place {
        let (line, code) = (self.last_line(), self.code());
        if !code.bound.contains(&name) {
            code.bound.push(name);
            code.bound_at.push(line);
        }
        Place::Named(name)
    }

    fn block(&mut self, after: &str) -> Outcome<Vec<Statement>> {
        self.expect(":", &format!("after {after}"))?;
        let mut body = Vec::new();
        if *self.peek() != Token::Line {
            self.line_of_statements(&mut body)?;
            return Ok(body);
        }
        self.advance();
        if *self.peek() != Token::Indent {
            return indentation(self.last_line(), format!("expected an indented block after {after}"));
        }
        self.advance();
        let depth = self.depth;
        self.deeper()?;
        while *self.peek() != Token::Dedent {
            self.statement(&mut body)?;
        }
        self.advance();
        self.depth = depth;
        Ok(body)
    }

    fn loop_block(&mut self, after: &str) -> Outcome<(Vec<Statement>, Vec<Statement>)> {
        self.loops += 1;
        let body = self.block(after)?;
        self.loops -= 1;
        Ok((body, if self.eat("else") { self.block("else")? } else { Vec::new() }))
    }

    fn statement(&mut self, body: &mut Vec<Statement>) -> Outcome<()> {
        let line = self.line();
        let kind = match self.peek().clone() {
            Token::Indent => return indentation(line, "unexpected indent"),
            Token::Punct("@") => self.decorated()?,
            Token::Name(_) if self.is_match() => self.match_statement()?,
            Token::Keyword(word @ ("def" | "class" | "if" | "while" | "for" | "try" | "with")) => {
                self.advance();
                match word {
                    "def" => self.define()?,
                    "class" => self.class()?,
                    "if" => self.branches()?,
                    "while" => {
                        let condition = self.expression()?;
                        let (body, otherwise) = self.loop_block("the condition of 'while'")?;
                        Kind::While(condition, body, otherwise)
                    }
                    "for" => {
                        let target = self.loop_target(true)?;
                        self.expect("in", "after the name in 'for'")?;
                        let source = self.expression_list()?;
                        let (body, otherwise) = self.loop_block("'for' statement")?;
                        Kind::For(target, source, body, otherwise)
                    }
                    _ => {
                        self.guards += 1;
                        let kind = if word == "try" { self.try_statement()? } else { self.with()? };
                        self.guards -= 1;
                        kind
                    }
                }
            }
            Token::Keyword(word @ ("else" | "elif" | "except" | "finally")) => {
                return syntax(line, format!("'{word}' has no matching statement. Check its indentation"));
            }
            _ => return self.line_of_statements(body),
        };
        body.push(Statement { line, kind });
        Ok(())
    }

    fn branches(&mut self) -> Outcome<Kind> {
        let mut branches = Vec::new();
        loop {
            let (line, condition) = (self.line(), self.expression()?);
            branches.push((condition, self.block("the condition of 'if'")?, line));
            if self.eat("else") {
                return Ok(Kind::If(branches, self.block("else")?));
            }
            if !self.eat("elif") {
                return Ok(Kind::If(branches, Vec::new()));
            }
        }
    }

    /// Reads a `with` statement. Several context managers become nested statements.
    fn with(&mut self) -> Outcome<Kind> {
        let parenthesized = self.is("(") && *self.ahead(self.bracket_length()) == Token::Punct(":") && self.eat("(");
        let (depth, guard, mut managers) = (self.depth, self.suppress_guard(), Vec::new());
        loop {
            self.deeper()?;
            let (line, manager) = (self.line(), self.expression()?);
            let target = if self.eat("as") { Some(self.expression()?) } else { None };
            managers.push((line, manager, target.map(|target| self.target(target)).transpose()?));
            if !self.eat(",") || self.is(")") {
                break;
            }
        }
        if parenthesized {
            self.expect(")", "after the context managers")?;
        }
        let mut body = self.guarded_block(guard, "'with' statement")?;
        self.depth = depth;
        for (line, manager, target) in managers.into_iter().rev() {
            body = vec![Statement { line, kind: Kind::With(manager, target, body) }];
        }
        Ok(body.remove(0).kind)
    }

    /// Counts the tokens from the current opening bracket through its closing one.
    fn bracket_length(&self) -> usize {
        let mut depth = 0;
        let closes = |(token, _): &(Token, u32)| {
            depth += i32::from(matches!(token, Token::Punct("(" | "[" | "{")));
            depth -= i32::from(matches!(token, Token::Punct(")" | "]" | "}")));
            depth == 0
        };
        self.tokens[self.at..].iter().position(closes).map_or(0, |last| last + 1)
    }

    fn try_statement(&mut self) -> Outcome<Kind> {
        let body = self.guarded_block(self.handlers_guard(), "'try'")?;
        let mut handlers = Vec::new();
        while self.eat("except") {
            let line = self.line();
            if self.is("*") {
                return unsupported(line, "'except*'", "");
            }
            let is_parenthesized = self.is("(") && *self.ahead(self.bracket_length()) == Token::Keyword("as");
            let catches = if self.is(":") { None } else { Some(self.expression_list()?) };
            if self.is("as") && matches!(catches, Some(Expr::Tuple(_))) && !is_parenthesized {
                return syntax(line, "multiple exception types must be parenthesized when using 'as'");
            }
            let name = if self.eat("as") { Some(self.name("after 'as'")?) } else { None };
            let name = name.map(|name| self.bind(name));
            handlers.push(Handler { catches, line, name, body: self.block("'except'")? });
        }
        let otherwise = if self.eat("else") { self.block("else")? } else { Vec::new() };
        let finally = if self.eat("finally") { self.block("finally")? } else { Vec::new() };
        if handlers.is_empty() && finally.is_empty() {
            return syntax(self.last_line(), "expected 'except' or 'finally' block");
        }
        Ok(Kind::Try(Box::new(Try { body, handlers, otherwise, finally })))
    }
}
