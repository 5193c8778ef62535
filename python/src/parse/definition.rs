//! Function and class definitions, decorators and annotations.

use super::Parser;
use crate::fault::{Outcome, syntax, unsupported};
use crate::token::Token;
use crate::tree::{Arguments, Binding, Code, Expr, Kind, Place, Statement, Target};
use std::rc::Rc;

/// Special methods that CPython would call and this interpreter would not.
const UNSUPPORTED_METHODS: &str = "__ceil__ __del__ __divmod__ __floor__ __getattribute__ __getnewargs__ __getstate__ \
    __index__ __instancecheck__ __mro_entries__ __rdivmod__ __reduce__ __reduce_ex__ __setstate__ __subclasscheck__ \
    __subclasshook__ __trunc__";

impl Parser<'_> {
    pub(super) fn decorated(&mut self) -> Outcome<Kind> {
        let mut decorators = Vec::new();
        while self.eat("@") {
            let line = self.line();
            decorators.push((self.expression()?, line));
            if *self.peek() != Token::Line {
                return self.unexpected_token();
            }
            self.advance();
        }
        let definition = if self.eat("def") {
            self.define()?
        } else if self.eat("class") {
            self.class()?
        } else {
            return self.unexpected_token();
        };
        let Kind::Assign(targets, value) = definition else { return Ok(definition) };
        Ok(Kind::Assign(targets, Expr::Decorated(decorators, Box::new(value))))
    }

    pub(super) fn define(&mut self) -> Outcome<Kind> {
        let name = self.name("after 'def'")?;
        let place = self.bind(name);
        self.skip_type_parameters();
        self.expect("(", "after the function's name")?;
        let function = self.function(self.names[usize::from(name)].clone(), ")")?;
        Ok(Kind::Assign(vec![Target::Name(place)], function))
    }

    /// Parses a function, starting at its first parameter. `end` is the token that closes the parameter list.
    pub(super) fn function(&mut self, name: Rc<str>, end: &str) -> Outcome<Expr> {
        let binding = match &*name {
            "__new__" => Binding::Static,
            "__init_subclass__" | "__class_getitem__" => Binding::Class,
            _ => Binding::Instance,
        };
        let mut code = Code { name, line: self.last_line(), binding, ..Code::default() };
        let defaults = self.parameters(&mut code, end)?;
        self.expect(end, "after the parameters")?;
        let position = self.body(code, &|parser| {
            if end == ":" {
                return Ok(vec![Statement { line: parser.line(), kind: Kind::Return(Some(parser.expression()?)) }]);
            }
            if parser.eat("->") {
                parser.expression()?;
            }
            parser.block("function definition")
        })?;
        Ok(Expr::Function(position, defaults))
    }

    /// Reads the parameters into `code`, and returns their defaults.
    fn parameters(&mut self, code: &mut Code, end: &str) -> Outcome<Vec<Expr>> {
        let (mut defaults, mut starred, mut keyword_only) = (Vec::new(), Vec::new(), false);
        while !self.is(end) && !code.takes_more[1] {
            if self.eat("/") {
                code.positional_only = code.positional;
            } else if self.eat("**") {
                code.takes_more[1] = true;
                starred.push(self.parameter(code, end)?);
            } else if !keyword_only && self.eat("*") {
                keyword_only = true;
                if !self.is(",") {
                    code.takes_more[0] = true;
                    starred.push(self.parameter(code, end)?);
                }
            } else {
                let parameter = self.parameter(code, end)?;
                if self.eat("=") {
                    code.optional.push(code.parameters.len());
                    defaults.push(self.expression()?);
                } else if !defaults.is_empty() && !keyword_only {
                    return syntax(self.line(), "non-default argument follows default argument");
                }
                code.parameters.push(parameter);
                code.positional += usize::from(!keyword_only);
            }
            if !self.eat(",") {
                break;
            }
        }
        code.bound = [&code.parameters[..], &starred].concat();
        code.bound_at = vec![self.line(); code.bound.len()];
        Ok(defaults)
    }

    fn parameter(&mut self, code: &mut Code, end: &str) -> Outcome<u16> {
        let name = self.name("in the parameter list")?;
        if code.bound.contains(&name) {
            let name = &self.names[usize::from(name)];
            return syntax(self.line(), format!("duplicate argument '{name}' in function definition"));
        }
        code.bound.push(name);
        if end == ")" && self.eat(":") {
            self.item()?;
        }
        Ok(name)
    }

    /// Registers `code`, parses its body in a new scope, and returns the function's index.
    fn body(&mut self, mut code: Code, read: &dyn Fn(&mut Self) -> Outcome<Vec<Statement>>) -> Outcome<u16> {
        let index = self.codes.len();
        if index > 1_000 {
            return syntax(self.line(), "this program has more than 1,000 functions");
        }
        code.owner = self.enclosing_class().map(|class| self.origin.code + class as u16);
        code.qualified = match (self.open.len(), self.code()) {
            (1, _) => code.name.clone(),
            (_, outer) if outer.is_class => format!("{}.{}", outer.qualified, code.name).into(),
            (_, outer) => format!("{}.<locals>.{}", outer.qualified, code.name).into(),
        };
        let saved = (self.depth, std::mem::take(&mut self.loops), std::mem::take(&mut self.guards));
        let import_guard = std::mem::take(&mut self.import_guard);
        self.deeper()?;
        self.codes.push(code);
        self.open.push(index);
        self.codes[index].body = read(self)?;
        super::text::dedent_docstring(&mut self.codes[index].body);
        self.open.pop();
        (self.depth, self.loops, self.guards) = saved;
        self.import_guard = import_guard;
        Ok(self.origin.code + index as u16)
    }

    pub(super) fn class(&mut self) -> Outcome<Kind> {
        let name = self.name("after 'class'")?;
        let target = Target::Name(self.bind(name));
        let is_generic = self.skip_type_parameters();
        let mut bases = Arguments::default();
        if self.eat("(") {
            if self.is_name("object") && *self.ahead(1) == Token::Punct(")") {
                self.advance();
            }
            bases = self.arguments()?;
        }
        bases.plain.extend(is_generic.then(|| Expr::Constant(self.library.get("typing.Generic"))));
        let code = Code { name: self.names[usize::from(name)].clone(), is_class: true, ..Code::default() };
        let position = self.body(code, &|parser| parser.block("class definition"))?;
        let code = &self.codes[usize::from(position - self.origin.code)];
        for (name, line) in code.bound.iter().zip(&code.bound_at) {
            let name = &*self.names[usize::from(*name)];
            if name.starts_with("__") && UNSUPPORTED_METHODS.split(' ').any(|method| method == name) {
                return unsupported(*line, &format!("the special method {name}"), "");
            }
        }
        Ok(Kind::Assign(vec![target], Expr::Class(position, Box::new(bases))))
    }

    fn enclosing_class(&self) -> Option<usize> {
        self.open.iter().rev().copied().find(|index| self.codes[*index].is_class)
    }

    /// Applies private name mangling: `__x` inside class `C` is `_C__x`.
    pub(super) fn mangled(&self, name: &Rc<str>) -> Rc<str> {
        match self.enclosing_class().filter(|_| name.starts_with("__") && !name.ends_with("__")) {
            Some(class) => format!("_{}{name}", self.codes[class].name.trim_start_matches('_')).into(),
            None => name.clone(),
        }
    }

    /// Parses the type annotation of `target`. Annotations are never evaluated, but a class records the annotated
    /// names.
    pub(super) fn annotation(&mut self, target: &Expr) -> Outcome<()> {
        let head = self.ahead(if *self.ahead(1) == Token::Punct(".") { 2 } else { 0 });
        let head = if let Token::Name(text) | Token::Text(text) = head { text.split('[').next() } else { None };
        let marker =
            ["ClassVar", "InitVar", "KW_ONLY"].into_iter().find(|marker| head == Some(marker)).unwrap_or_default();
        self.expression()?;
        if let Expr::Name(Place::Named(name)) = target {
            if self.code().is_class {
                let name = self.names[usize::from(*name)].clone();
                self.code().annotations.push((name, marker));
            } else if self.open.len() > 1 {
                self.bind(*name);
            }
        }
        Ok(())
    }

    /// Reads `type Name = ...`, whose value is never evaluated.
    pub(super) fn type_alias(&mut self) -> Outcome<Kind> {
        self.advance();
        let name = self.name("after 'type'")?;
        self.skip_type_parameters();
        self.expect("=", "after the name of the alias")?;
        self.expression()?;
        Ok(Kind::Assign(vec![Target::Name(self.bind(name))], Expr::Constant(self.library.get("typing.TypeAlias"))))
    }

    /// Skips `[T, U]` after a name, and lets each parameter stand for any type. Returns whether it was there.
    fn skip_type_parameters(&mut self) -> bool {
        let found = self.is("[");
        if found {
            let end = self.at + self.bracket_length();
            while self.at < end {
                let starts_parameter = self.is("[") || self.is(",") || self.is("*") || self.is("**");
                self.at += 1;
                if starts_parameter && let Token::Name(name) = self.peek() {
                    self.type_names.push((name.clone(), self.library.get("typing.Any")));
                }
                // Skip the brackets of a bound or a default.
                while self.at < end && (self.is("[") || self.is("(")) {
                    self.at += self.bracket_length();
                }
            }
        }
        found
    }
}
