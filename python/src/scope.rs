//! Resolves each name to a local, captured or global variable.
//!
//! The rules are Python's. A name that a function assigns to is local, unless it is declared `global` or `nonlocal`.
//! Any other name is captured by reference from the nearest enclosing function that has it, or else is global. The
//! variables of a comprehension are local to it.

use crate::fault::{Outcome, syntax};
use crate::parse::{Origin, Parsed};
use crate::tree::{
    Arguments, Code, Comprehension, Expr, Kind, Pattern, Piece, Place, Shape, Statement, Target, Trailer,
};
use crate::value::Value;
use std::rc::Rc;

/// Marks a frame slot that cannot be looked up by name.
const NAMELESS: u16 = u16::MAX;

struct Scopes<'a> {
    codes: &'a mut Vec<Code>,
    names: &'a [Rc<str>],
    origin: Origin,
    line: u32,
    open: Vec<Scope>,
}

/// A function or class body whose names are being resolved.
struct Scope {
    code: Code,
    /// The name and frame slot of each variable of the comprehensions that are open in this scope.
    aliases: Vec<(u16, u16)>,
}

/// Replaces every name in the program with the location of its variable.
pub(crate) fn resolve(parsed: &mut Parsed, origin: Origin) -> Outcome<()> {
    let mut scopes = Scopes { codes: &mut parsed.codes, names: &parsed.names, origin, line: 0, open: Vec::new() };
    scopes.enter(origin.code)
}

impl Scopes<'_> {
    fn enter(&mut self, position: u16) -> Outcome<()> {
        let position = position - self.origin.code;
        let mut code = std::mem::take(&mut self.codes[usize::from(position)]);
        if position > 0 {
            let elsewhere = |name: &u16| code.globals.contains(name) || code.outer.contains(name);
            code.locals = code.bound.iter().copied().filter(|name| !elsewhere(name)).collect();
        }
        let mut body = std::mem::take(&mut code.body);
        let line = body.first().map_or(0, |first| first.line);
        self.open.push(Scope { code, aliases: Vec::new() });
        let level = self.open.len() - 1;
        for name in self.open[level].code.outer.clone() {
            if level == 0 || self.local(level, name).is_none() {
                return syntax(line, format!("no binding for nonlocal '{}' found", self.names[usize::from(name)]));
            }
        }
        self.block(&mut body)?;
        if let Some(Scope { mut code, .. }) = self.open.pop() {
            code.body = body;
            let text = |name: &u16| self.names.get(usize::from(*name)).cloned().unwrap_or_default();
            code.local_names = code.locals.iter().map(text).collect();
            self.codes[usize::from(position)] = code;
        }
        Ok(())
    }

    /// Returns the slot of `name` in the frame at `level`, capturing it if necessary. Returns `None` for a global.
    fn local(&mut self, level: usize, name: u16) -> Option<u16> {
        let scope = &self.open[level];
        if let Some((_, place)) = scope.aliases.iter().rev().find(|(alias, _)| *alias == name) {
            return Some(*place);
        }
        if scope.code.globals.contains(&name) {
            return None;
        }
        if let Some(place) = scope.code.locals.iter().position(|local| *local == name) {
            return Some(place as u16);
        }
        self.capture(level, name)
    }

    /// Gives the scope at `level` a slot that shares `name` with an enclosing function, if one has it.
    fn capture(&mut self, level: usize, name: u16) -> Option<u16> {
        let enclosing = &self.open[level.checked_sub(1)?];
        // Methods do not see the names of their class body, which only passes outer variables through.
        let is_hidden = enclosing.code.is_class && enclosing.aliases.iter().all(|(alias, _)| *alias != name);
        let outside = if is_hidden { self.capture(level - 1, name)? } else { self.local(level - 1, name)? };
        let code = &mut self.open[level].code;
        code.locals.push(if code.is_class { NAMELESS } else { name });
        let place = code.locals.len() as u16 - 1;
        code.shared.push((outside, place));
        Some(place)
    }

    fn place(&mut self, place: &mut Place) {
        if let Place::Named(name) = *place {
            let global = self.origin.constant.map_or(Place::Global(name), |first| Place::Library(first + name));
            *place = self.local(self.open.len() - 1, name).map_or(global, Place::Local);
        }
    }

    fn record_read(&mut self, name: u16) {
        for scope in self.open.iter_mut().filter(|scope| !scope.code.reads.contains(&name)) {
            scope.code.reads.push(name);
        }
    }

    fn record_assignment(&mut self, targets: &[Target]) {
        let mut names = Vec::new();
        targets.iter().for_each(|target| collect_names(target, &mut names));
        if let Some(scope) = self.open.last_mut() {
            scope.code.assignments.extend(names.into_iter().map(|name| (name, self.line)));
        }
    }

    fn block(&mut self, body: &mut [Statement]) -> Outcome<()> {
        body.iter_mut().try_for_each(|statement| {
            self.line = statement.line;
            self.statement(&mut statement.kind)
        })
    }

    fn statement(&mut self, kind: &mut Kind) -> Outcome<()> {
        match kind {
            Kind::Expression(value) | Kind::Return(Some(value)) | Kind::Yield(value) => self.expression(value),
            Kind::Assign(targets, value) => {
                if !matches!(value, Expr::Function(..) | Expr::Class(..) | Expr::Decorated(..)) {
                    self.record_assignment(targets);
                }
                self.expression(value)?;
                self.targets(targets)
            }
            Kind::Change(target, _, value) => {
                self.expression(value)?;
                self.target(target)
            }
            Kind::If(branches, otherwise) => {
                for (condition, body, line) in branches {
                    self.line = *line;
                    self.expression(condition)?;
                    self.block(body)?;
                }
                self.block(otherwise)
            }
            Kind::While(condition, body, otherwise) => {
                self.expression(condition)?;
                self.block(body)?;
                self.block(otherwise)
            }
            Kind::For(target, source, body, otherwise) => {
                self.expression(source)?;
                self.target(target)?;
                self.block(body)?;
                self.block(otherwise)
            }
            Kind::Delete(targets) => self.targets(targets),
            Kind::Try(attempt) => {
                self.block(&mut attempt.body)?;
                for handler in &mut attempt.handlers {
                    self.all(handler.catches.as_mut_slice())?;
                    handler.name.iter_mut().for_each(|name| self.place(name));
                    self.block(&mut handler.body)?;
                }
                self.block(&mut attempt.otherwise)?;
                self.block(&mut attempt.finally)
            }
            Kind::Raise(parts) => self.all(parts),
            Kind::With(manager, target, body) => {
                self.expression(manager)?;
                self.targets(target.as_mut_slice())?;
                self.block(body)
            }
            Kind::Match(subject, cases) => {
                self.expression(subject)?;
                cases.iter_mut().try_for_each(|case| {
                    self.pattern(&mut case.pattern)?;
                    self.all(case.guard.as_mut_slice())?;
                    self.block(&mut case.body)
                })
            }
            Kind::Assert(condition, says) => {
                self.expression(condition)?;
                says.iter_mut().try_for_each(|says| self.expression(says))
            }
            Kind::Return(None) | Kind::Break | Kind::Continue | Kind::Pass => Ok(()),
        }
    }

    fn targets(&mut self, targets: &mut [Target]) -> Outcome<()> {
        targets.iter_mut().try_for_each(|target| self.target(target))
    }

    fn target(&mut self, target: &mut Target) -> Outcome<()> {
        match target {
            Target::Name(place) => {
                self.place(place);
                Ok(())
            }
            Target::Index(object, index) => {
                self.expression(object)?;
                self.expression(index)
            }
            Target::Attribute(object, _) => self.expression(object),
            Target::Slice(object, parts) => {
                self.expression(object)?;
                parts.iter_mut().flatten().try_for_each(|part| self.expression(part))
            }
            Target::Several(targets) => self.targets(targets),
            Target::Rest(rest) => self.target(rest),
        }
    }

    fn all(&mut self, expressions: &mut [Expr]) -> Outcome<()> {
        expressions.iter_mut().try_for_each(|expression| self.expression(expression))
    }

    fn expression(&mut self, expression: &mut Expr) -> Outcome<()> {
        match expression {
            Expr::Constant(_) | Expr::Super | Expr::Generator(..) => Ok(()),
            Expr::Name(place) => {
                if let Place::Named(name) = *place {
                    self.record_read(name);
                }
                self.place(place);
                Ok(())
            }
            Expr::Chain(first, links) => {
                self.expression(first)?;
                links.iter_mut().try_for_each(|(_, link)| self.expression(link))
            }
            Expr::Compare(first, others) => {
                self.expression(first)?;
                others.iter_mut().try_for_each(|(_, other)| self.expression(other))
            }
            Expr::And(parts) | Expr::Or(parts) | Expr::List(parts) | Expr::Tuple(parts) | Expr::Set(parts) => {
                self.all(parts)
            }
            Expr::Not(value) | Expr::Unary(_, value) | Expr::Spread(value) => self.expression(value),
            Expr::If(parts) => self.all(&mut parts[..]),
            Expr::Postfix(object, trailers) => {
                self.expression(object)?;
                trailers.iter_mut().try_for_each(|trailer| self.trailer(trailer))
            }
            Expr::Dict(entries) => entries.iter_mut().try_for_each(|(key, value)| {
                self.expression(key)?;
                self.expression(value)
            }),
            Expr::Comprehension(comprehension) if comprehension.shape == Shape::Generator => {
                *expression = self.generator(comprehension)?;
                Ok(())
            }
            Expr::Comprehension(comprehension) => self.comprehension(comprehension),
            Expr::Function(code, defaults) => {
                self.all(defaults)?;
                self.enter(*code)
            }
            Expr::Class(code, bases) => {
                self.arguments(bases)?;
                self.enter(*code)
            }
            Expr::Decorated(decorators, definition) => {
                decorators.iter_mut().try_for_each(|(decorator, _)| self.expression(decorator))?;
                self.expression(definition)
            }
            Expr::Named(place, value) => {
                self.place(place);
                self.expression(value)
            }
            Expr::Format(pieces) => self.pieces(pieces),
        }
    }

    fn pieces(&mut self, pieces: &mut [Piece]) -> Outcome<()> {
        pieces.iter_mut().try_for_each(|piece| {
            self.expression(&mut piece.value)?;
            self.pieces(&mut piece.style)
        })
    }

    fn arguments(&mut self, Arguments { plain, named }: &mut Arguments) -> Outcome<()> {
        self.all(plain)?;
        named.iter_mut().try_for_each(|(_, value)| self.expression(value))
    }

    fn pattern(&mut self, pattern: &mut Pattern) -> Outcome<()> {
        match pattern {
            Pattern::Wildcard => Ok(()),
            Pattern::Capture(inner, place) => {
                self.place(place);
                self.pattern(inner)
            }
            Pattern::Value(value) => self.expression(value),
            Pattern::Or(parts) | Pattern::Sequence(parts, _) => {
                parts.iter_mut().try_for_each(|part| self.pattern(part))
            }
            Pattern::Mapping(entries, rest) => {
                rest.iter_mut().for_each(|place| self.place(place));
                entries.iter_mut().try_for_each(|(key, value)| self.expression(key).and_then(|()| self.pattern(value)))
            }
            Pattern::Class(class, attributes) => {
                self.expression(class)?;
                attributes.iter_mut().try_for_each(|(_, value)| self.pattern(value))
            }
        }
    }

    /// Rewrites a generator expression as a generator function. Its first iterable belongs to the enclosing scope.
    fn generator(&mut self, comprehension: &mut Comprehension) -> Outcome<Expr> {
        let take = |expression: &mut Expr| std::mem::replace(expression, Expr::Constant(Value::None));
        let mut source = take(&mut comprehension.clauses[0].source);
        self.expression(&mut source)?;
        let block = |kind| vec![Statement { line: self.line, kind }];
        let (mut body, mut bound) = (block(Kind::Yield(take(&mut comprehension.item))), Vec::new());
        while let Some(mut clause) = comprehension.clauses.pop() {
            if clause.conditions.len() > 1 {
                clause.conditions = vec![Expr::And(clause.conditions)];
            }
            if let Some(condition) = clause.conditions.pop() {
                body = block(Kind::If(vec![(condition, body, self.line)], Vec::new()));
            }
            collect_names(&clause.target, &mut bound);
            body = block(Kind::For(clause.target, clause.source, body, Vec::new()));
        }
        let position = self.origin.code + self.codes.len() as u16;
        let qualified = format!("{}.<genexpr>", self.open[self.open.len() - 1].code.qualified).into();
        self.codes.push(Code {
            name: "<genexpr>".into(),
            qualified,
            body,
            bound,
            is_generator: true,
            ..Code::default()
        });
        self.enter(position)?;
        Ok(Expr::Generator(position, Box::new(source)))
    }

    fn trailer(&mut self, trailer: &mut Trailer) -> Outcome<()> {
        match trailer {
            Trailer::Call(arguments, _) | Trailer::Method(_, arguments, _) => self.arguments(arguments),
            Trailer::Attribute(_) => Ok(()),
            Trailer::Index(index) => self.expression(index),
            Trailer::Slice(parts) => parts.iter_mut().flatten().try_for_each(|part| self.expression(part)),
        }
    }

    fn comprehension(&mut self, comprehension: &mut Comprehension) -> Outcome<()> {
        let level = self.open.len() - 1;
        let before = self.open[level].aliases.len();
        for clause in &mut comprehension.clauses {
            self.expression(&mut clause.source)?;
            self.own(&clause.target, &mut comprehension.own);
            self.target(&mut clause.target)?;
            self.all(&mut clause.conditions)?;
        }
        self.expression(&mut comprehension.item)?;
        comprehension.value.iter_mut().try_for_each(|value| self.expression(value))?;
        self.open[level].aliases.truncate(before);
        Ok(())
    }

    /// Allocates a new frame slot for each variable in a comprehension's `target`, and appends the slots to `own`.
    fn own(&mut self, target: &Target, own: &mut Vec<u16>) {
        match target {
            Target::Name(Place::Named(name)) => {
                if let Some(scope) = self.open.last_mut() {
                    scope.code.locals.push(NAMELESS);
                    let place = scope.code.locals.len() as u16 - 1;
                    scope.aliases.push((*name, place));
                    own.push(place);
                }
            }
            Target::Several(targets) => targets.iter().for_each(|target| self.own(target, own)),
            Target::Rest(rest) => self.own(rest, own),
            _ => {}
        }
    }
}

fn collect_names(target: &Target, names: &mut Vec<u16>) {
    match target {
        Target::Name(Place::Named(name)) => names.push(*name),
        Target::Several(targets) => targets.iter().for_each(|target| collect_names(target, names)),
        Target::Rest(rest) => collect_names(rest, names),
        _ => {}
    }
}
