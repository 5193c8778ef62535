//! Imports, which bind names to constants. An unsupported name is refused where it is used, not where it is imported.

use super::Parser;
use crate::fault::{Outcome, syntax, unsupported};
use crate::stdlib::is_module;
use crate::token::Token;
use crate::tree::{Expr, Kind, Target};
use crate::value::Value;
use std::rc::Rc;

/// The names that one statement binds, and their values.
#[derive(Default)]
struct Bindings(Vec<Target>, Vec<Expr>);

impl Bindings {
    fn into_statement(self) -> Kind {
        Kind::Assign(vec![Target::Several(self.0)], Expr::Tuple(self.1))
    }
}

impl Parser<'_> {
    pub(super) fn import(&mut self) -> Outcome<Kind> {
        let mut bindings = Bindings::default();
        loop {
            let path = self.module_path()?;
            let module = if self.is("as") { &path } else { path.split('.').next().unwrap_or_default() };
            self.bind_import(module, module.into(), self.library.module(module), &mut bindings)?;
            if !self.eat(",") {
                return Ok(bindings.into_statement());
            }
        }
    }

    pub(super) fn import_from(&mut self) -> Outcome<Kind> {
        let (module, library, mut bindings) = (self.module_path()?, self.library, Bindings::default());
        self.expect("import", "after the module's name")?;
        if self.eat("*") {
            self.has_star_import = true;
            let Value::Builtin(id) = library.module(&module) else {
                return unsupported(self.line(), &format!("'from {module} import *'"), "");
            };
            let is_exported = |name: &&str| !name.starts_with('_') && !is_module(&format!("{module}.{name}"));
            for name in library.item(id).class.members.names().filter(is_exported) {
                self.bind_import(&module, name.into(), library.member(&module, name), &mut bindings)?;
            }
            return Ok(bindings.into_statement());
        }
        let parenthesized = self.eat("(");
        while !self.is(")") {
            let name = self.identifier()?;
            self.bind_import(&module, name.clone(), library.member(&module, &name), &mut bindings)?;
            if !self.eat(",") {
                break;
            }
        }
        if parenthesized {
            self.expect(")", "after the names")?;
        }
        Ok(bindings.into_statement())
    }

    pub(super) fn identifier(&mut self) -> Outcome<Rc<str>> {
        let Token::Name(name) = self.peek().clone() else { return syntax(self.last_line(), "expected a name") };
        self.advance();
        Ok(name)
    }

    fn module_path(&mut self) -> Outcome<String> {
        if self.is(".") {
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
            self.type_names.push((alias, value));
            return Ok(());
        }
        // Saved digests depend on the numbering of names, which includes the original of an alias.
        self.number(&name)?;
        let alias = self.number(&alias)?;
        bindings.0.push(Target::Name(self.bind(alias)));
        bindings.1.push(Expr::Constant(value));
        Ok(())
    }
}
