//! Static analysis of a program's variables and functions.

use crate::Program;
use crate::tree::{Code, Expr, Kind, Statement};

/// An assignment with `=` that creates or changes a function's own variable, other than a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LocalAssignment<'a> {
    /// The function's name.
    pub function: &'a str,
    /// The variable's name.
    pub variable: &'a str,
    /// The statement's first line.
    pub line: u32,
    /// Whether the top level assigns to the same name.
    pub shadows_global: bool,
    /// Whether the function, or one inside it, reads the variable.
    pub is_read: bool,
}

impl Program {
    /// Returns every assignment to a local variable, which is where a `global` statement may be missing.
    pub fn local_assignments(&self) -> Vec<LocalAssignment<'_>> {
        let mut found = Vec::new();
        for code in self.codes[1..].iter().filter(|code| !code.is_class) {
            let is_declared = |name| [&code.globals, &code.outer, &code.parameters].iter().any(|it| it.contains(name));
            let assignments = code.assignments.iter().filter(|(name, _)| !is_declared(name));
            found.extend(assignments.map(|&(name, line)| LocalAssignment {
                function: &code.name,
                variable: &self.names[usize::from(name)],
                line,
                shadows_global: self.codes[0].assignments.iter().any(|(global, _)| *global == name),
                is_read: code.reads.contains(&name),
            }));
        }
        found.sort_by_key(|assignment| assignment.line);
        found
    }

    /// Whether any function reads the global variable of this name, rather than a local one.
    pub fn reads_global(&self, variable: &str) -> bool {
        let Some(name) = self.name(variable).map(|name| name as u16) else { return false };
        let is_local = |code: &Code| {
            let is_assigned = code.assignments.iter().any(|(other, _)| *other == name);
            code.parameters.contains(&name) || is_assigned && !code.globals.contains(&name)
        };
        self.codes[1..].iter().any(|code| code.reads.contains(&name) && !is_local(code))
    }

    /// Whether the program lacks this function, or its body is only `pass`, `...` or a docstring.
    pub fn is_stub(&self, function: &str) -> bool {
        let does_nothing = |it: &Statement| matches!(it.kind, Kind::Pass | Kind::Expression(Expr::Constant(_)));
        let is_named = |code: &&Code| *code.qualified == *function;
        let code = self.codes[1..].iter().rfind(is_named);
        code.map_or_else(|| self.defines(function).is_none(), |code| code.body.iter().all(does_nothing))
    }
}
