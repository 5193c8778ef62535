//! Imports, which bind names to constants.
//!
//! An unsupported name is an error where it is used, not where it is imported. The import itself raises an exception
//! only under a handler that can catch it, so that the program's fallback runs.

use super::Parser;
use crate::fault::{Outcome, syntax, unsupported};
use crate::stdlib::{is_in_cpython, is_module};
use crate::token::Token;
use crate::tree::{Arguments, Expr, Kind, Statement, Target, Trailer};
use crate::value::Value;
use std::rc::Rc;

/// Names that `import *` binds only if the program mentions them. Binding more globals would change the state hashes of
/// saved runs.
const BOUND_ON_USE: [&str; 2] = ["erf", "erfc"];

/// Which unsupported imports raise an exception, according to the enclosing handlers.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ImportGuard {
    #[default]
    None,
    /// The import is under a catch-all handler. Only a module that CPython also lacks raises an exception, because the
    /// handler would hide that any other module is unsupported.
    CatchAll,
    /// Under a handler that names `ImportError` or `ModuleNotFoundError`, every unsupported import raises.
    Explicit,
}

impl ImportGuard {
    /// Returns the guard for an `except` or `with` header, from the exception classes that it names before its colon.
    fn of(header: &[(Token, u32)]) -> Self {
        let guard = |(token, _): &(Token, u32)| match token {
            Token::Name(name) if matches!(&**name, "ImportError" | "ModuleNotFoundError") => Self::Explicit,
            Token::Name(name) if matches!(&**name, "Exception" | "BaseException") => Self::CatchAll,
            _ => Self::None,
        };
        header.iter().take_while(|(token, _)| *token != Token::Punct(":")).map(guard).max().unwrap_or(Self::CatchAll)
    }
}

/// The assignments that one import statement makes.
#[derive(Default)]
struct Bindings {
    targets: Vec<Target>,
    values: Vec<Expr>,
    /// The class and message of the exception that the statement raises after binding `targets`.
    error: Option<(&'static str, String)>,
}

impl Parser<'_> {
    /// Reads an `import` or `from` statement into `body`.
    pub(super) fn import_statement(&mut self, body: &mut Vec<Statement>) -> Outcome<()> {
        let (line, is_from) = (self.line(), self.is("from"));
        self.advance();
        let Bindings { targets, values, error } = if is_from { self.import_from()? } else { self.import()? };
        body.push(Statement { line, kind: Kind::Assign(vec![Target::Several(targets)], Expr::Tuple(values)) });
        if let Some((class, message)) = error {
            let arguments = Arguments { plain: vec![Expr::Constant(message.as_str().into())], named: Vec::new() };
            let class = Box::new(Expr::Constant(self.library.get(class)));
            let exception = Expr::Postfix(class, vec![Trailer::Call(arguments, line)]);
            body.push(Statement { line, kind: Kind::Raise(vec![exception]) });
        }
        Ok(())
    }

    /// Returns the guard for the body of a `try`, by looking ahead from its colon to its `except` clauses.
    pub(super) fn handlers_guard(&self) -> ImportGuard {
        let (mut depth, mut guard) = (0, ImportGuard::None);
        for mut line in self.tokens[self.at..].split(|(token, _)| *token == Token::Line).skip(1) {
            while let [(token @ (Token::Indent | Token::Dedent), _), rest @ ..] = line {
                depth += if *token == Token::Indent { 1 } else { -1 };
                line = rest;
            }
            match (depth, line) {
                (1.., _) => {}
                (0, [(Token::Keyword("except"), _), header @ ..]) => guard = guard.max(ImportGuard::of(header)),
                _ => break,
            }
        }
        guard
    }

    /// Returns the guard for the body of a `with`, which may use `contextlib.suppress(ImportError)`.
    pub(super) fn suppress_guard(&self) -> ImportGuard {
        ImportGuard::of(&self.tokens[self.at..])
    }

    pub(super) fn guarded_block(&mut self, guard: ImportGuard, after: &str) -> Outcome<Vec<Statement>> {
        let outer = self.import_guard;
        self.import_guard = outer.max(guard);
        let body = self.block(after);
        self.import_guard = outer;
        body
    }

    /// Records a `ModuleNotFoundError` in `bindings` if `module` is missing and an enclosing handler expects that.
    fn require_module(&self, module: &str, bindings: &mut Bindings) {
        let package = module.split('.').next().unwrap_or_default();
        let fails = match self.import_guard {
            ImportGuard::None => false,
            ImportGuard::CatchAll => !is_in_cpython(package),
            ImportGuard::Explicit => !is_module(module),
        };
        if fails {
            let name = if is_module(package) { module } else { package };
            bindings.error.get_or_insert(("ModuleNotFoundError", format!("No module named '{name}'")));
        }
    }

    fn import(&mut self) -> Outcome<Bindings> {
        let mut bindings = Bindings::default();
        loop {
            let path = self.module_path()?;
            self.require_module(&path, &mut bindings);
            let module = if self.is("as") { &path } else { path.split('.').next().unwrap_or_default() };
            self.bind_import(module, module.into(), self.library.module(module), &mut bindings)?;
            if !self.eat(",") {
                return Ok(bindings);
            }
        }
    }

    fn import_from(&mut self) -> Outcome<Bindings> {
        let (module, library, mut bindings) = (self.module_path()?, self.library, Bindings::default());
        self.expect("import", "after the module's name")?;
        self.require_module(&module, &mut bindings);
        if self.eat("*") {
            if bindings.error.is_some() {
                return Ok(bindings);
            }
            self.has_star_import = true;
            let Value::Builtin(id) = library.module(&module) else {
                return unsupported(self.line(), &format!("'from {module} import *'"), "");
            };
            let is_exported = |name: &&str| !name.starts_with('_') && !is_module(&format!("{module}.{name}"));
            let is_used =
                |name: &str| self.tokens.iter().any(|token| matches!(&token.0, Token::Name(it) if **it == *name));
            let names = library.item(id).class.members.names().filter(is_exported);
            let names: Vec<_> = names.filter(|name| !BOUND_ON_USE.contains(name) || is_used(name)).collect();
            for name in names {
                self.bind_import(&module, name.into(), library.member(&module, name), &mut bindings)?;
            }
            return Ok(bindings);
        }
        let parenthesized = self.eat("(");
        while !self.is(")") {
            let name = self.identifier()?;
            let value = library.member(&module, &name);
            if self.import_guard == ImportGuard::Explicit && matches!(value, Value::Missing(_)) {
                bindings.error.get_or_insert(("ImportError", format!("cannot import name '{name}' from '{module}'")));
            }
            self.bind_import(&module, name, value, &mut bindings)?;
            if !self.eat(",") {
                break;
            }
        }
        if parenthesized {
            self.expect(")", "after the names")?;
        }
        Ok(bindings)
    }

    pub(super) fn identifier(&mut self) -> Outcome<Rc<str>> {
        let Token::Name(name) = self.peek().clone() else { return syntax(self.last_line(), "expected a name") };
        self.advance();
        Ok(name)
    }

    fn module_path(&mut self) -> Outcome<String> {
        if self.is(".") || self.is("...") {
            return unsupported(self.line(), "a relative import", "A program is a single file");
        }
        let first = self.name("after 'import'")?;
        let mut path = self.names[usize::from(first)].to_string();
        while self.eat(".") {
            path = format!("{path}.{}", self.identifier()?);
        }
        Ok(path)
    }

    /// Binds `value` to `name`, or to the alias that follows.
    fn bind_import(&mut self, module: &str, name: Rc<str>, value: Value, bindings: &mut Bindings) -> Outcome<()> {
        let alias = if self.eat("as") { self.identifier()? } else { name.clone() };
        if matches!(module, "typing" | "__future__") {
            self.type_names.extend(bindings.error.is_none().then_some((alias, value)));
            return Ok(());
        }
        // Give the original name an index too, although only its alias is bound. The state hashes of saved runs depend
        // on these indices.
        self.intern_name(&name)?;
        let alias = self.intern_name(&alias)?;
        let place = self.bind(alias);
        if bindings.error.is_none() {
            bindings.targets.push(Target::Name(place));
            bindings.values.push(Expr::Constant(value));
        }
        Ok(())
    }
}
