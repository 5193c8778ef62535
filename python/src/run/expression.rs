//! Evaluates expressions.

use super::call::spare_list;
use super::{Args, Frame, LIBRARY_ROUND, Outcome, Run};
use crate::tree::{Arguments, Comprehension, Expr, Shape, Trailer};
use crate::value::{Dict, Object, Value};
use std::rc::Rc;

impl Run<'_> {
    pub fn expression(&mut self, expression: &Expr, frame: &mut Frame) -> Outcome<Value> {
        match expression {
            Expr::Constant(value) => Ok(value.clone()),
            Expr::Name(place) => self.read(*place, frame),
            _ => self.nested_expression(expression, frame),
        }
    }

    /// Does what [`Self::expression`] does, without a call for the commonest operands. Only the hottest code uses it,
    /// because each use adds to the page's size.
    #[inline(always)]
    fn operand(&mut self, expression: &Expr, frame: &mut Frame) -> Outcome<Value> {
        let value = match expression {
            Expr::Constant(value) => value,
            Expr::Name(place) => self.variable(*place, frame),
            _ => return self.nested_expression(expression, frame),
        };
        match value {
            Value::Int(number) => Ok(Value::Int(*number)),
            Value::Object(place) => Ok(Value::Object(*place)),
            Value::Text(text) => Ok(Value::Text(text.clone())),
            _ => self.expression(expression, frame),
        }
    }

    /// Evaluates an expression that has parts. Its callees are separate, so that each has a small stack frame.
    #[inline]
    fn nested_expression(&mut self, expression: &Expr, frame: &mut Frame) -> Outcome<Value> {
        self.deeper()?;
        let value = match expression {
            Expr::Postfix(object, trailers) => self.postfix(object, trailers, frame),
            _ => self.compound(expression, frame),
        };
        self.depth -= 1;
        value
    }

    #[inline(never)]
    fn compound(&mut self, expression: &Expr, frame: &mut Frame) -> Outcome<Value> {
        match expression {
            Expr::Chain(first, links) => {
                let mut value = self.expression(first, frame)?;
                for (operator, right) in links {
                    let right = self.expression(right, frame)?;
                    value = self.operate(*operator, value, right)?;
                }
                Ok(value)
            }
            Expr::Compare(first, others) => {
                let (mut left, mut result) = (self.operand(first, frame)?, Value::Bool(true));
                for (index, (comparison, right)) in others.iter().enumerate() {
                    if index > 0 && !self.truth(&result)? {
                        break;
                    }
                    let right = self.operand(right, frame)?;
                    result = self.rich_compare(*comparison, &left, &right)?;
                    if let Some(tracer) = &mut self.tracer {
                        tracer.compared(&left, *comparison, &right);
                    }
                    left = right;
                }
                Ok(result)
            }
            Expr::And(parts) => self.joined(parts, false, frame),
            Expr::Or(parts) => self.joined(parts, true, frame),
            Expr::Not(value) => {
                let value = self.expression(value, frame)?;
                Ok(Value::Bool(!self.truth(&value)?))
            }
            Expr::Unary(sign, value) => {
                let value = self.expression(value, frame)?;
                self.unary(*sign, &value)
            }
            Expr::If(parts) => {
                let [condition, value, other] = &**parts;
                let holds = self.condition(condition, frame)?;
                self.expression(if holds { value } else { other }, frame)
            }
            Expr::Function(code, defaults) => self.function(*code, defaults, frame),
            Expr::Class(code, bases) => self.class(*code, bases, frame),
            Expr::Decorated(decorators, definition) => self.decorate(decorators, definition, frame),
            Expr::Generator(code, source) => self.generator_expression(*code, source, frame),
            Expr::Super => self.implicit_super(frame),
            Expr::Named(place, value) => {
                let value = self.expression(value, frame)?;
                self.write(*place, value.clone(), frame);
                Ok(value)
            }
            _ => self.collection(expression, frame),
        }
    }

    #[inline(never)]
    fn collection(&mut self, expression: &Expr, frame: &mut Frame) -> Outcome<Value> {
        match expression {
            Expr::List(parts) => {
                let values = self.all(parts, frame)?;
                self.list(values)
            }
            Expr::Tuple(parts) => {
                let values = self.all(parts, frame)?;
                self.tuple(values)
            }
            Expr::Set(parts) => {
                let values = self.all(parts, frame)?;
                self.set_of(values)
            }
            Expr::Dict(entries) => {
                let mut dict = Dict::default();
                for (key, value) in entries {
                    if let Expr::Spread(other) = key {
                        let other = self.expression(other, frame)?;
                        let other = self.dict_of(&other)?;
                        dict.extend(other.iter().map(|(key, value)| (key.clone(), value.clone())));
                    } else {
                        let key = self.expression(key, frame)?;
                        dict.insert(self.key(key)?, self.expression(value, frame)?);
                    }
                }
                self.new_object(Object::Dict(dict))
            }
            Expr::Comprehension(comprehension) => self.comprehension(comprehension, frame),
            Expr::Format(pieces) => self.format(pieces, frame).and_then(|text| self.text(text)),
            _ => self.abort("SyntaxError", "can't use starred expression here"),
        }
    }

    fn joined(&mut self, parts: &[Expr], until: bool, frame: &mut Frame) -> Outcome<Value> {
        let mut value = Value::None;
        for (index, part) in parts.iter().enumerate() {
            value = self.expression(part, frame)?;
            if index + 1 < parts.len() && self.truth(&value)? == until {
                break;
            }
        }
        Ok(value)
    }

    /// Evaluates `parts` in order, unpacking starred ones.
    pub fn all(&mut self, parts: &[Expr], frame: &mut Frame) -> Outcome<Vec<Value>> {
        let mut values = Vec::with_capacity(parts.len());
        self.evaluate_into(parts, frame, &mut values).map(|()| values)
    }

    #[inline]
    fn evaluate_into(&mut self, parts: &[Expr], frame: &mut Frame, values: &mut Vec<Value>) -> Outcome<()> {
        for part in parts {
            if let Expr::Spread(list) = part {
                let list = self.expression(list, frame)?;
                values.extend(self.items(&list)?);
            } else {
                values.push(self.operand(part, frame)?);
            }
        }
        Ok(())
    }

    #[inline(never)]
    fn decorate(&mut self, decorators: &[(Expr, u32)], definition: &Expr, frame: &mut Frame) -> Outcome<Value> {
        let mut functions = Vec::new();
        for (decorator, line) in decorators {
            self.set_line(*line);
            functions.push((self.expression(decorator, frame)?, *line));
        }
        let mut value = self.expression(definition, frame)?;
        // A decorator may set attributes on the function, so the function needs a heap object.
        if let Value::Function(code) = value {
            value = self.new_object(Object::Function(code, Vec::new(), Vec::new(), Value::Unset))?;
        }
        for (function, line) in functions.iter().rev() {
            self.set_line(*line);
            value = self.call(function, Args::of(&[&value]))?;
        }
        Ok(value)
    }

    #[inline(never)]
    fn function(&mut self, code: u16, defaults: &[Expr], frame: &mut Frame) -> Outcome<Value> {
        if defaults.is_empty() && self.code(code).shared.is_empty() {
            return Ok(Value::Function(code));
        }
        let (defaults, variables) = (self.all(defaults, frame)?, self.share(code, frame)?);
        self.new_object(Object::Function(code, defaults, variables, Value::Unset))
    }

    /// Moves the variables that `code` captures from `frame` to the heap, and returns their addresses.
    pub fn share(&mut self, code: u16, frame: &mut Frame) -> Outcome<Vec<u32>> {
        let shared = &self.code(code).shared;
        let mut variables = Vec::with_capacity(shared.len());
        for (place, _) in shared {
            let place = usize::from(*place);
            if !matches!(frame[place], Value::Shared(_)) {
                let value = std::mem::take(&mut frame[place]);
                if let Value::Object(variable) = self.new_object(Object::Variable(value))? {
                    frame[place] = Value::Shared(variable);
                }
            }
            if let Value::Shared(variable) = frame[place] {
                variables.push(variable);
            }
        }
        Ok(variables)
    }

    #[inline]
    pub fn arguments(&mut self, arguments: &Arguments, frame: &mut Frame) -> Outcome<Args> {
        let mut plain = spare_list();
        self.evaluate_into(&arguments.plain, frame, &mut plain)?;
        let named = if arguments.named.is_empty() { Vec::new() } else { self.keywords(arguments, frame)? };
        Ok(Args { plain, named })
    }

    #[inline(never)]
    fn keywords(&mut self, arguments: &Arguments, frame: &mut Frame) -> Outcome<Vec<(Rc<str>, Value)>> {
        let mut named = Vec::with_capacity(arguments.named.len());
        for (name, value) in &arguments.named {
            let value = self.expression(value, frame)?;
            if !name.is_empty() {
                named.push((name.clone(), value));
                continue;
            }
            for (key, value) in self.dict_of(&value)?.iter() {
                match &self.memory.unwrapped(&key.value()) {
                    Value::Text(name) => named.push((name.clone(), value.clone())),
                    _ => return self.fail("TypeError", "keywords must be strings"),
                }
            }
        }
        for (index, (name, _)) in named.iter().enumerate().skip(1) {
            self.charge_steps(index as u64 / 16)?;
            if named[..index].iter().any(|(other, _)| other == name) {
                return self.fail("TypeError", format!("got multiple values for keyword argument '{name}'"));
            }
        }
        Ok(named)
    }

    #[inline(never)]
    fn postfix(&mut self, object: &Expr, trailers: &[Trailer], frame: &mut Frame) -> Outcome<Value> {
        let mut value = match self.operand(object, frame) {
            Ok(value) => value,
            Err(error) => return self.refuse_member(object, trailers, frame).and(Err(error)),
        };
        for trailer in trailers {
            value = match trailer {
                Trailer::Call(arguments, line) => {
                    let args = self.arguments(arguments, frame)?;
                    self.set_line(*line);
                    self.charge_step(1)?;
                    self.call(&value, args)?
                }
                Trailer::Method(name, arguments, line) => {
                    let args = self.arguments(arguments, frame)?;
                    self.set_line(*line);
                    self.charge_step(1)?;
                    self.method(&value, name, args)?
                }
                Trailer::Attribute(name) => self.attribute(&value, name)?,
                Trailer::Index(index) => {
                    let index = self.operand(index, frame)?;
                    self.entry(&value, &index)?
                }
                Trailer::Slice(parts) => {
                    let bounds = self.bounds(parts, frame)?;
                    self.slice(&value, &bounds)?
                }
            };
        }
        Ok(value)
    }

    /// Fails with the full name, such as `statistics.median`, if `object` is an unsupported module.
    #[cold]
    fn refuse_member(&self, object: &Expr, trailers: &[Trailer], frame: &Frame) -> Outcome<()> {
        let Expr::Name(place) = object else { return Ok(()) };
        let Value::Missing(module) = self.variable(*place, frame) else { return Ok(()) };
        let mut path = module.to_string();
        for trailer in trailers {
            let (Trailer::Attribute(name) | Trailer::Method(name, ..)) = trailer else { break };
            path = format!("{path}.{name}");
            if matches!(trailer, Trailer::Method(..)) {
                break;
            }
        }
        self.unsupported_name(&path).map(drop)
    }

    /// Evaluates the start, stop and step of a slice. An omitted part is Python's `None`.
    pub fn bounds(&mut self, parts: &[Option<Expr>; 3], frame: &mut Frame) -> Outcome<[Value; 3]> {
        let mut bounds = [Value::None, Value::None, Value::None];
        for (bound, part) in bounds.iter_mut().zip(parts) {
            if let Some(part) = part {
                *bound = self.expression(part, frame)?;
            }
        }
        Ok(bounds)
    }

    fn comprehension(&mut self, comprehension: &Comprehension, frame: &mut Frame) -> Outcome<Value> {
        for place in &comprehension.own {
            frame[usize::from(*place)] = Value::Unset;
        }
        let (mut list, mut dict) = (Vec::new(), Dict::default());
        self.clauses(comprehension, 0, frame, &mut list, &mut dict)?;
        match comprehension.shape {
            Shape::List | Shape::Generator => self.list(list),
            Shape::Set => self.new_object(Object::Set(dict)),
            Shape::Dict => self.new_object(Object::Dict(dict)),
        }
    }

    fn clauses(
        &mut self,
        comprehension: &Comprehension,
        clause: usize,
        frame: &mut Frame,
        list: &mut Vec<Value>,
        dict: &mut Dict,
    ) -> Outcome<()> {
        let Some(this) = comprehension.clauses.get(clause) else {
            let item = self.expression(&comprehension.item, frame)?;
            // Adding an item is not charged to the memory limit until the result is complete. Meanwhile, the step limit
            // bounds its size.
            if comprehension.shape == Shape::List {
                list.push(item);
            } else {
                let value =
                    comprehension.value.as_ref().map_or(Ok(Value::None), |value| self.expression(value, frame))?;
                dict.insert(self.key_in(comprehension.shape == Shape::Set, item)?, value);
            }
            return Ok(());
        };
        let mut iter = self.evaluate_iterable(&this.source, frame)?;
        'next: while self.next_into(&mut iter, &this.target, frame)? {
            self.charge_step(LIBRARY_ROUND)?;
            for condition in &this.conditions {
                let condition = self.expression(condition, frame)?;
                if !self.truth(&condition)? {
                    continue 'next;
                }
            }
            if clause == 0 {
                self.clauses(comprehension, 1, frame, list, dict)?;
            } else {
                self.nested(|run| run.clauses(comprehension, clause + 1, frame, list, dict))?;
            }
        }
        Ok(())
    }
}
