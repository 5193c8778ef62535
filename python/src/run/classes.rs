//! Classes: their creation, inheritance, instances and special methods.

use super::call::complete_frame;
use super::{Args, Frame, Outcome, Part, Run};
use crate::Memory;
use crate::stdlib::{ItemKind, Library};
use crate::tree::{Arguments, Place};
use crate::value::{Class, Dict, Instance, Object, Value, same, short_name};

/// The maximum number of ancestors of a class. This bounds attribute lookups, which are not charged as steps.
const MAX_ANCESTORS: usize = 32;

impl Library {
    /// Returns the C3 linearization of `bases`; `None` if there is none.
    pub(crate) fn linearize(&self, memory: &Memory, bases: Vec<Value>) -> Option<Vec<Value>> {
        let mut lists = Vec::new();
        for base in &bases {
            lists.push([std::slice::from_ref(base), &self.class(memory, base)?.ancestors].concat());
        }
        lists.extend([bases, vec![self.get("object")]]);
        let mut order = Vec::new();
        while lists.iter().any(|list| !list.is_empty()) {
            let is_ready = |head: &&Value| !lists.iter().any(|list| list.iter().skip(1).any(|other| same(head, other)));
            let next = lists.iter().filter_map(|list| list.first()).find(is_ready)?.clone();
            lists.iter_mut().for_each(|list| list.retain(|class| !same(class, &next)));
            order.push(next);
        }
        Some(order)
    }
}

impl Run<'_> {
    /// Runs a class body, and creates the class with the body's variables as its members.
    #[inline(never)]
    pub fn class(&mut self, position: u16, bases: &Arguments, outer: &mut Frame) -> Outcome<Value> {
        let (code, bases, mut frame) = (self.code(position), self.arguments(bases, outer)?, Vec::new());
        complete_frame(&mut frame, code, &self.share(position, outer)?);
        self.within(position, &mut frame, |run, frame| run.block(&code.body, frame))?;
        let mut members = Dict::default();
        for (name, value) in code.local_names.iter().zip(frame) {
            if !name.is_empty() && !matches!(value, Value::Unset) {
                members.define(name, value);
            }
        }
        self.new_class(&code.qualified, position, members, bases)
    }

    pub fn new_class(&mut self, name: &str, code: u16, mut members: Dict, mut bases: Args) -> Outcome<Value> {
        let has_bases = !bases.is_empty() || !bases.named.is_empty();
        for base in &mut bases.plain {
            *base = self.call_library("_resolve_base", &[base])?;
        }
        if members.named("__eq__").is_some() && members.named("__hash__").is_none() {
            members.define("__hash__", Value::None);
        }
        let Some(ancestors) = self.library.linearize(self.memory, std::mem::take(&mut bases.plain)) else {
            return self.fail("TypeError", "Cannot create a consistent method resolution order (MRO)");
        };
        if ancestors.len() > MAX_ANCESTORS {
            return self.unsupported("a class with more than 32 ancestors", "");
        }
        let name = format!("__main__.{name}").into();
        let class = Class { name, code, ancestors, members: members.clone(), is_primitive: false };
        let class = self.new_object(Object::Class(Box::new(class)))?;
        for (name, member) in members.iter() {
            self.call_special(member, "__set_name__", &[&class, &name.value()])?;
        }
        if has_bases {
            self.call(&self.library.get("_finish_class"), bases.after(&class))?;
        }
        Ok(class)
    }

    /// Instantiates `class`, calling `__new__` and `__init__`.
    pub fn instantiate(&mut self, class: &Value, args: Args) -> Outcome<Value> {
        if self.lookup(class, "_abstract_").is_some_and(|names| !matches!(names, Value::None)) {
            self.call_library("abc._reject", &[class])?;
        }
        let [new, init] = ["__new__", "__init__"].map(|name| {
            self.mro(class)
                .filter(|class| !class.ancestors.is_empty())
                .find_map(|class| class.members.named(name).cloned())
        });
        let instance = match new {
            Some(new) => self.call(&new, args.clone().after(class))?,
            None if init.is_none() && args.len() + args.named.len() > 0 => {
                let (name, hint) = (self.class_name(class), "Is __init__ spelled with two underscores on each side?");
                return self.fail("TypeError", format!("{name}() takes no arguments\n{hint}"));
            }
            None => self.new_instance(class.clone(), Value::Unset)?,
        };
        if let Some(init) = init.filter(|_| self.derives(&self.type_of(&instance), class)) {
            let result = self.invoke(&init, &instance, args)?;
            if !matches!(result, Value::None) {
                return self.type_error("__init__() should return None, not '{}'", &[&result]);
            }
        }
        Ok(instance)
    }

    pub fn new_instance(&mut self, class: Value, base: Value) -> Outcome<Value> {
        let base = self.memory.unwrapped(&base);
        self.new_object(Object::Instance(Box::new(Instance { class, base, ..Instance::default() })))
    }

    /// Evaluates `super()`.
    #[inline(never)]
    pub fn implicit_super(&mut self, frame: &Frame) -> Outcome<Value> {
        let code = self.code(self.inside);
        let Some(owner) = code.owner.filter(|_| code.positional > 0) else {
            return self.fail("RuntimeError", "super(): no arguments");
        };
        let receiver = self.read(Place::Local(0), frame)?;
        let class = self.receiver_class(&receiver);
        let is_owner = |class: &&Value| self.as_class(class).is_some_and(|class| class.code == owner);
        let found = self.lineage(&class).find(is_owner).cloned();
        self.new_super(&found.unwrap_or_default(), &receiver)
    }

    pub fn new_super(&mut self, class: &Value, receiver: &Value) -> Outcome<Value> {
        if !self.derives(&self.receiver_class(receiver), class) {
            return self.fail("TypeError", "super(type, obj): obj must be an instance or subtype of type");
        }
        self.new_object(Object::Super(class.clone(), receiver.clone()))
    }

    /// Returns `receiver` if it is a class, and otherwise its type.
    pub fn receiver_class(&self, receiver: &Value) -> Value {
        if self.as_class(receiver).is_some() { receiver.clone() } else { self.type_of(receiver) }
    }

    pub fn as_class(&self, value: &Value) -> Option<&Class> {
        self.library.class(self.memory, value)
    }

    /// Iterates over `class` and its ancestors.
    pub fn lineage<'s>(&'s self, class: &'s Value) -> impl Iterator<Item = &'s Value> {
        std::iter::once(class).chain(self.as_class(class).map_or(&[][..], |class| &class.ancestors))
    }

    pub fn mro<'s>(&'s self, class: &'s Value) -> impl Iterator<Item = &'s Class> {
        self.lineage(class).filter_map(|class| self.as_class(class))
    }

    /// Finds a member of `class` or of an ancestor.
    pub fn lookup(&self, class: &Value, name: &str) -> Option<Value> {
        match class {
            Value::Builtin(id) => self.library.resolved(*id).members.named(name).cloned(),
            _ => self.mro(class).find_map(|class| class.members.named(name).cloned()),
        }
    }

    /// Finds a special method of `value`. Ignores those of primitive classes, which the caller implements natively.
    pub fn special(&self, value: &Value, name: &str) -> Option<Value> {
        if !self.has_specials(value) {
            return None;
        }
        let class = self.type_of(value);
        if let Value::Builtin(id) = class {
            return self.library.resolved(id).overrides.named(name).cloned();
        }
        let (owner, method) = self.mro(&class).find_map(|class| Some((class, class.members.named(name)?)))?;
        (!owner.is_primitive).then(|| method.clone())
    }

    #[inline]
    pub fn has_specials(&self, value: &Value) -> bool {
        matches!(value, Value::Builtin(_))
            || matches!(self.memory.object(value), Some(Object::Instance(_) | Object::Class(_)))
    }

    /// Calls a special method, if `value` has it.
    pub fn call_special(&mut self, value: &Value, name: &str, arguments: &[&Value]) -> Outcome<Option<Value>> {
        let Some(method) = self.special(value, name) else { return Ok(None) };
        self.nested(|run| run.invoke(&method, value, Args::of(arguments))).map(Some)
    }

    /// Calls the special method of a binary operator. Returns `None` if it is missing or returns `NotImplemented`.
    pub fn call_operator(&mut self, value: &Value, name: &str, other: &Value) -> Outcome<Option<Value>> {
        let result = self.call_special(value, name, &[other])?;
        Ok(result.filter(|result| !same(result, &self.library.get("NotImplemented"))))
    }

    pub fn type_of(&self, value: &Value) -> Value {
        if self.as_class(value).is_some() {
            return self.lookup(value, "_metaclass_").unwrap_or_else(|| self.library.get("type"));
        }
        self.library.get(match value {
            Value::Bool(_) => "bool",
            Value::Int(_) => "int",
            Value::Float(_) => "float",
            Value::Text(_) => "str",
            Value::Bytes(_) => "bytes",
            Value::Tuple(_) => "tuple",
            Value::Function(_) => "types.function",
            Value::Builtin(id) => match self.library.item(*id).kind {
                ItemKind::Singleton => return self.library.item(*id).class.ancestors[0].clone(),
                ItemKind::Module => "types.module",
                _ => "types.builtin_function_or_method",
            },
            Value::Object(place) => match &self.memory.heap[*place as usize] {
                Object::Instance(instance) => return instance.class.clone(),
                Object::List(_) => "list",
                Object::Dict(entries) if matches!(entries.missing, Value::Unset) => "dict",
                Object::Dict(_) => "collections.defaultdict",
                Object::Set(_) => "set",
                Object::Range(_) => "range",
                Object::Super(..) => "super",
                Object::View(_, Part::Key) => "types.dict_keys",
                Object::View(_, Part::Value) => "types.dict_values",
                Object::View(_, Part::Both) => "types.dict_items",
                Object::Iterator(class, _) => class,
                Object::Method(_, _, Value::Builtin(_)) => "types.builtin_function_or_method",
                Object::Method(..) => "types.method",
                _ => "types.function",
            },
            _ => "types.NoneType",
        })
    }

    pub fn class_name(&self, class: &Value) -> &str {
        self.as_class(class).map_or("", |class| short_name(&class.name))
    }

    pub fn type_name(&self, value: &Value) -> &str {
        self.class_name(&self.type_of(value))
    }

    pub fn derives(&self, class: &Value, ancestor: &Value) -> bool {
        self.lineage(class).any(|class| same(class, ancestor))
    }

    /// Whether `value` is an instance of the library class with this dotted name.
    pub fn is_a(&self, value: &Value, class: &str) -> bool {
        self.derives(&self.type_of(value), &self.library.get(class))
    }

    pub fn is_instance(&mut self, value: &Value, classes: &Value) -> Outcome<bool> {
        self.is_subclass(&self.type_of(value), classes)
    }

    pub fn is_subclass(&mut self, class: &Value, classes: &Value) -> Outcome<bool> {
        if let Value::Tuple(tuple) = classes {
            for candidate in &tuple.values {
                self.charge_steps(1)?;
                if self.nested(|run| run.is_subclass(class, candidate))? {
                    return Ok(true);
                }
            }
            return Ok(false);
        }
        if self.as_class(class).is_none() {
            return self.fail("TypeError", "issubclass() arg 1 must be a class");
        }
        if self.derives(class, classes) {
            return Ok(true);
        }
        // Unions and abstract classes such as `Mapping` implement their own subclass check.
        if self.lookup(&self.receiver_class(classes), "_includes_").is_some() {
            let included = self.method(classes, "_includes_", Args::of(&[class]))?;
            return self.truth(&included);
        }
        match self.as_class(classes) {
            Some(_) => Ok(false),
            None => self.fail("TypeError", "isinstance() arg 2 must be a type, a tuple of types, or a union"),
        }
    }
}
