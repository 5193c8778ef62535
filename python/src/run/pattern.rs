//! Structural pattern matching.

use super::call::plural;
use super::{Args, Flow, Frame, Outcome, Run};
use crate::tree::{Case, Comparison, Expr, Pattern, Place};
use crate::value::{Object, Value, short_name};
use std::rc::Rc;

/// Classes whose one positional subpattern matches the whole subject, as in `int(n)`.
const SELF_MATCHING: [&str; 10] = ["bool", "bytes", "dict", "float", "frozenset", "int", "list", "set", "str", "tuple"];

/// An attempt to match one case. Names are bound only after the whole pattern has matched.
struct Matcher<'a, 'b> {
    run: &'a mut Run<'b>,
    frame: &'a mut Frame,
    captures: Vec<(Place, Value)>,
}

impl Run<'_> {
    #[inline(never)]
    pub(super) fn match_statement(&mut self, subject: &Expr, cases: &[Case], frame: &mut Frame) -> Outcome<Flow> {
        let subject = self.expression(subject, frame)?;
        for (index, case) in cases.iter().enumerate() {
            self.set_line(case.line);
            self.trace_line(frame, false);
            let mut matcher = Matcher { run: self, frame, captures: Vec::new() };
            if !matcher.matches(&case.pattern, &subject)? {
                continue;
            }
            for (place, value) in matcher.captures {
                self.write(place, value, frame);
            }
            if case.guard.as_ref().map_or(Ok(true), |guard| self.condition(guard, frame))? {
                return self.branch(&case.body, index, frame);
            }
        }
        Ok(Flow::Next)
    }
}

impl Matcher<'_, '_> {
    fn matches(&mut self, pattern: &Pattern, subject: &Value) -> Outcome<bool> {
        self.run.charge_steps(1)?;
        self.run.deeper()?;
        let matches = self.test(pattern, subject);
        self.run.depth -= 1;
        matches
    }

    fn test(&mut self, pattern: &Pattern, subject: &Value) -> Outcome<bool> {
        match pattern {
            Pattern::Wildcard => Ok(true),
            Pattern::Capture(inner, place) => {
                self.captures.push((*place, subject.clone()));
                self.matches(inner, subject)
            }
            Pattern::Value(expression) => {
                let by_identity = matches!(expression, Expr::Constant(Value::None | Value::Bool(_)));
                let value = self.run.expression(expression, self.frame)?;
                self.run.compare(if by_identity { Comparison::Is } else { Comparison::Equal }, subject, &value)
            }
            Pattern::Or(alternatives) => {
                let captured = self.captures.len();
                for alternative in alternatives {
                    if self.matches(alternative, subject)? {
                        return Ok(true);
                    }
                    self.captures.truncate(captured);
                }
                Ok(false)
            }
            Pattern::Sequence(parts, star) => self.sequence(parts, *star, subject),
            Pattern::Mapping(entries, rest) => self.mapping(entries, *rest, subject),
            Pattern::Class(class, attributes) => self.class(class, attributes, subject),
        }
    }

    fn sequence(&mut self, parts: &[Pattern], star: Option<usize>, subject: &Value) -> Outcome<bool> {
        if !["tuple", "list", "range", "collections.deque"].iter().any(|class| self.run.is_a(subject, class)) {
            return Ok(false);
        }
        let mut values = self.run.items(subject)?;
        if !self.run.fit(&mut values, parts.len(), star)? {
            return Ok(false);
        }
        for (part, value) in parts.iter().zip(&values) {
            if !self.matches(part, value)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn mapping(&mut self, entries: &[(Expr, Pattern)], rest: Option<Place>, subject: &Value) -> Outcome<bool> {
        if !self.run.is_a(subject, "dict") {
            return Ok(false);
        }
        let mut others = rest.map(|_| self.run.dict_of(subject)).transpose()?;
        let absent = self.run.library.get("_MISSING");
        for (key, pattern) in entries {
            let key = self.run.expression(key, self.frame)?;
            let value = self.run.method(subject, "get", Args::of(&[&key, &absent]))?;
            if crate::value::same(&value, &absent) || !self.matches(pattern, &value)? {
                return Ok(false);
            }
            if let Some(others) = &mut others {
                others.shift_remove(&self.run.key(key)?);
            }
        }
        if let Some((place, others)) = rest.zip(others) {
            self.captures.push((place, self.run.new_object(Object::Dict(others))?));
        }
        Ok(true)
    }

    fn class(&mut self, class: &Expr, attributes: &[(Option<Rc<str>>, Pattern)], subject: &Value) -> Outcome<bool> {
        let run = &mut *self.run;
        let class = run.expression(class, self.frame)?;
        let Some(class_name) = run.as_class(&class).map(|class| class.name.clone()) else {
            return run.fail("TypeError", "called match pattern must be a type");
        };
        if !run.is_instance(subject, &class)? {
            return Ok(false);
        }
        let names = match run.lookup(&class, "__match_args__") {
            Some(names) => run.items(&names)?,
            None if run.mro(&class).any(|class| SELF_MATCHING.contains(&&*class.name)) => vec![Value::None],
            None => Vec::new(),
        };
        let (max, positional_count) = (names.len(), attributes.iter().filter(|(name, _)| name.is_none()).count());
        if positional_count > max {
            let (name, s) = (short_name(&class_name), plural(max));
            return run.fail(
                "TypeError",
                format!("{name}() accepts {max} positional sub-pattern{s} ({positional_count} given)"),
            );
        }
        for (index, (name, pattern)) in attributes.iter().enumerate() {
            let value = match name.as_deref().or_else(|| names[index].as_str()) {
                Some(name) => self.run.optional_attribute(subject, name)?,
                None => Some(subject.clone()),
            };
            if !value.map_or(Ok(false), |value| self.matches(pattern, &value))? {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
