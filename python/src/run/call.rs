//! Calls: what can be called, and how arguments are bound to parameters.

use super::{Flow, Frame, Outcome, Run};
use crate::stdlib::{FIRST_CODE, ItemKind};
use crate::tree::Code;
use crate::value::{Dict, Object, Value, short_name};
use std::cell::RefCell;
use std::rc::Rc;

thread_local! {
    /// Emptied argument lists and frames, which later calls reuse instead of allocating.
    static SPARE_LISTS: RefCell<Vec<Vec<Value>>> = const { RefCell::new(Vec::new()) };
}

/// The largest capacity of a list that is kept for reuse, and the most lists that are kept.
const MAX_SPARE: usize = 64;

/// Returns an empty list for a call's arguments.
pub(super) fn spare_list() -> Vec<Value> {
    SPARE_LISTS.with_borrow_mut(Vec::pop).unwrap_or_default()
}

/// Keeps the allocation of a finished call's arguments or frame.
pub(super) fn recycle(mut list: Vec<Value>) {
    list.clear();
    SPARE_LISTS.with_borrow_mut(|spare| {
        if list.capacity() <= MAX_SPARE && spare.len() < MAX_SPARE {
            spare.push(list);
        }
    });
}

/// The positional and keyword arguments of a call.
#[derive(Clone, Default)]
pub(crate) struct Args {
    pub plain: Vec<Value>,
    pub named: Vec<(Rc<str>, Value)>,
}

impl Args {
    pub fn of(values: &[&Value]) -> Self {
        let mut plain = spare_list();
        plain.extend(values.iter().map(|value| (*value).clone()));
        Self { plain, named: Vec::new() }
    }

    /// Puts `receiver` before the other arguments.
    pub fn after(mut self, receiver: &Value) -> Self {
        self.plain.insert(0, receiver.clone());
        self
    }

    pub fn keyword(&self, name: &str) -> Option<&Value> {
        self.named.iter().find(|(other, _)| **other == *name).map(|(_, value)| value)
    }

    /// Returns an argument that may be passed by position or by name.
    pub fn argument(&self, index: usize, name: &str) -> Option<&Value> {
        self.plain.get(index).or_else(|| self.keyword(name))
    }
}

impl std::ops::Deref for Args {
    type Target = [Value];

    fn deref(&self) -> &[Value] {
        &self.plain
    }
}

impl Run<'_> {
    /// Calls any callable value.
    pub fn call(&mut self, function: &Value, args: Args) -> Outcome<Value> {
        match (function, self.memory.object(function)) {
            (Value::Function(code), _) => self.enter(*code, &self.code(*code).defaults, &[], args),
            (Value::Builtin(id), _) => self.builtin(*id, args),
            (_, Some(Object::Function(code, defaults, shared, _))) => {
                let (code, defaults, shared) = (*code, defaults.clone(), shared.clone());
                self.enter(code, &defaults, &shared, args)
            }
            _ => self.nested(|run| run.call_object(function, args)),
        }
    }

    #[inline(never)]
    fn call_object(&mut self, object: &Value, args: Args) -> Outcome<Value> {
        if let Some(Object::Method(receiver, _, function)) = self.memory.object(object) {
            return self.call(&function.clone(), args.after(receiver));
        }
        match self.special(object, "__call__") {
            Some(method) => self.invoke(&method, object, args),
            None if self.as_class(object).is_some() => self.instantiate(object, args),
            None => self.type_error("'{}' object is not callable", &[object]),
        }
    }

    /// Calls the library function with this dotted name.
    pub fn call_library(&mut self, name: &str, arguments: &[&Value]) -> Outcome<Value> {
        self.call(&self.library.get(name), Args::of(arguments))
    }

    fn builtin(&mut self, id: u16, args: Args) -> Outcome<Value> {
        match self.library.item(id).native {
            Some(native) if native.accepts(&args) => {
                let result = (native.run)(self, &args);
                recycle(args.plain);
                result
            }
            _ => self.call_item(id, args),
        }
    }

    #[inline(never)]
    fn call_item(&mut self, id: u16, mut args: Args) -> Outcome<Value> {
        let item = self.library.item(id);
        let name = &*item.class.name;
        match (item.kind, item.class.members.named("_construct"), item.native) {
            (ItemKind::Function, ..) if item.class.code > 0 => self.call(&Value::Function(item.class.code), args),
            (ItemKind::Method, ..) if !args.is_empty() => {
                let receiver = args.plain.remove(0);
                if !self.is_a(&receiver, name.split('.').next().unwrap_or_default()) {
                    return self
                        .type_error(&format!("descriptor '{name}' doesn't apply to a '{{}}' object"), &[&receiver]);
                }
                let result = self.native_method(&self.memory.unwrapped(&receiver), short_name(name), &args)?;
                result.map_or_else(|| self.bad_arguments(name, &args), Ok)
            }
            (_, Some(constructor), _) => self.call(constructor, args),
            (_, _, Some(_)) => self.bad_arguments(name, &args),
            _ => self.call_object(&Value::Builtin(id), args),
        }
    }

    /// Rejects a call to a native function. A wrong positional count is a `TypeError`. Keywords are reported as
    /// unsupported, because CPython may accept them.
    #[cold]
    fn bad_arguments(&self, function: &str, args: &Args) -> Outcome<Value> {
        if args.named.is_empty() {
            let count = args.len();
            return self.fail("TypeError", format!("{function}() does not take {count} argument{}", plural(count)));
        }
        let keywords: Vec<_> = args.named.iter().map(|(name, _)| &**name).collect();
        self.unsupported(&format!("{function}({}=...)", keywords.join("=..., ")), "")
    }

    fn enter(&mut self, position: u16, defaults: &[Value], shared: &[u32], args: Args) -> Outcome<Value> {
        let code = self.code(position);
        let is_exact = args.len() == code.positional && code.positional == code.parameters.len();
        let mut frame = if is_exact && args.named.is_empty() && code.takes_more == [false; 2] {
            args.plain
        } else {
            self.bind_arguments(position, defaults, args)?
        };
        complete_frame(&mut frame, code, shared);
        if code.is_generator {
            return self.generator(position, frame, Vec::new());
        }
        let flow = self.within(position, &mut frame, |run, frame| run.block(&code.body, frame))?;
        recycle(frame);
        Ok(if let Flow::Return(value) = flow { value } else { Value::None })
    }

    /// Runs `body` with the function at index `position` as the current function.
    pub(super) fn within(
        &mut self,
        position: u16,
        frame: &mut Frame,
        body: impl FnOnce(&mut Self, &mut Frame) -> Outcome<Flow>,
    ) -> Outcome<Flow> {
        let outer = (self.line, self.inside, self.caller);
        self.inside = position;
        if position < FIRST_CODE {
            self.caller = position;
        }
        if self.tracer.is_some() {
            self.trace_enter(frame);
        }
        let flow = body(self, frame);
        if self.tracer.is_some() {
            self.trace_leave(frame, &flow);
        }
        (self.line, self.inside, self.caller) = outer;
        flow
    }

    #[inline(never)]
    fn bind_arguments(&mut self, position: u16, defaults: &[Value], args: Args) -> Outcome<Frame> {
        let (code, Args { plain: mut frame, named }) = (self.code(position), args);
        let (function, count) = (&code.qualified, code.parameters.len());
        if frame.len() > code.positional && !code.takes_more[0] {
            return self.fail("TypeError", too_many(code, frame.len()));
        }
        let extra = frame.split_off(code.positional.min(frame.len()));
        frame.resize(count, Value::Unset);
        let mut keywords = Dict::default();
        for (name, value) in named {
            match (code.positional_only..count).find(|slot| code.local_names[*slot] == name) {
                Some(slot) if matches!(frame[slot], Value::Unset) => frame[slot] = value,
                Some(_) => {
                    return self.fail("TypeError", format!("{function}() got multiple values for argument '{name}'"));
                }
                None if code.takes_more[1] => keywords.define(&name, value),
                None if position >= FIRST_CODE => return self.unsupported(&format!("{function}({name}=...)"), ""),
                None => {
                    return self.fail("TypeError", format!("{function}() got an unexpected keyword argument '{name}'"));
                }
            }
        }
        for (slot, default) in code.optional.iter().zip(defaults) {
            if matches!(frame[*slot], Value::Unset) {
                frame[*slot] = default.clone();
            }
        }
        for (kind, slots) in [("positional", 0..code.positional), ("keyword-only", code.positional..count)] {
            let missing = slots.filter(|slot| matches!(frame[*slot], Value::Unset));
            let missing: Vec<_> = missing.map(|slot| &*code.local_names[slot]).collect();
            if !missing.is_empty() {
                return self.fail("TypeError", too_few(function, kind, &missing));
            }
        }
        if code.takes_more[0] {
            frame.push(self.tuple(extra)?);
        }
        if code.takes_more[1] {
            frame.push(self.new_object(Object::Dict(keywords))?);
        }
        Ok(frame)
    }
}

/// Adds the local and shared variables of `code` to a frame that holds its arguments.
pub(super) fn complete_frame(frame: &mut Frame, code: &Code, shared: &[u32]) {
    frame.resize(code.locals.len(), Value::Unset);
    for ((_, slot), variable) in code.shared.iter().zip(shared) {
        frame[usize::from(*slot)] = Value::Shared(*variable);
    }
}

pub(super) fn plural(count: usize) -> &'static str {
    if count == 1 { "" } else { "s" }
}

fn too_many(code: &Code, count: usize) -> String {
    let max = code.positional;
    let takes = match code.optional.first().filter(|min| **min < max) {
        Some(min) => format!("from {min} to {max} positional arguments"),
        None => format!("{max} positional argument{}", plural(max)),
    };
    let has_self = code.local_names.first().is_some_and(|name| matches!(&**name, "self" | "cls"));
    let hint = if code.owner.is_some() && !has_self { "Did you forget 'self' in the method's definition?" } else { "" };
    format!("{}() takes {takes} but {count} {} given\n{hint}", code.qualified, if count == 1 { "was" } else { "were" })
}

fn too_few(function: &str, kind: &str, missing: &[&str]) -> String {
    let names = match missing {
        [others @ .., last] if others.len() > 1 => format!("{}', and '{last}", others.join("', '")),
        _ => missing.join("' and '"),
    };
    format!("{function}() missing {} required {kind} argument{}: '{names}'", missing.len(), plural(missing.len()))
}
