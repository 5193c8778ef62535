//! Attributes: lookup, descriptors, bound methods and assignment.

use super::call::recycle;
use super::{Args, Outcome, Run};
use crate::fault::did_you_mean;
use crate::stdlib::{FIRST_CODE, ItemKind, advice};
use crate::tree::Binding;
use crate::value::{Dict, Key, Object, Value, same, short_name};
use std::rc::Rc;

/// The special attributes that exist here wherever they do in CPython, so that a missing one is an ordinary
/// `AttributeError`. Any other missing special attribute is reported as unsupported.
const TRACKED_SPECIALS: &str = "__call__ __contains__ __dataclass_fields__ __dict__ __enter__ __exit__ __getitem__ \
    __isabstractmethod__ __iter__ __len__ __match_args__ __members__ __name__ __next__ __post_init__ __qualname__ \
    __setitem__ __wrapped__";

impl Run<'_> {
    /// Evaluates `object.name(...)`, without creating a bound method where possible.
    pub fn method(&mut self, object: &Value, name: &str, args: Args) -> Outcome<Value> {
        // Nearly every program calls `get` for each entry of each message.
        if let ("get", [key, default], Some(Object::Dict(_))) = (name, &args[..], self.memory.object(object))
            && args.named.is_empty()
        {
            let value = self.find_entry(object, key)?.unwrap_or_else(|| default.clone());
            recycle(args.plain);
            return Ok(value);
        }
        if let Some(class) = self.memory.instance(object).map(|instance| instance.class.clone()) {
            if let Some(result) = self.collection_method(object, name, &args)? {
                return Ok(result);
            }
            if self.own(object, name).is_none()
                && let Some(member) = self.lookup(&class, name)
            {
                return self.invoke(&member, object, args);
            }
        } else if let Some(result) = self.native_method(object, name, &args)? {
            recycle(args.plain);
            return Ok(result);
        }
        let function = self.attribute(object, name)?;
        self.call(&function, args)
    }

    /// Calls a member of `receiver`'s class.
    pub fn invoke(&mut self, member: &Value, receiver: &Value, args: Args) -> Outcome<Value> {
        if self.binding(member) == Binding::Instance {
            return self.call(member, args.after(receiver));
        }
        let function = self.bind(member.clone(), "", Some(receiver), &self.type_of(receiver))?;
        self.call(&function, args)
    }

    /// Returns the code index of `value` if it is a function written in Python.
    pub fn function_code(&self, value: &Value) -> Option<u16> {
        match (value, self.memory.object(value)) {
            (Value::Function(code), _) | (_, Some(Object::Function(code, ..))) => Some(*code),
            _ => None,
        }
    }

    fn binding(&self, member: &Value) -> Binding {
        match self.function_code(member) {
            Some(code) => self.code(code).binding,
            None if self.library.kind(member) == Some(ItemKind::Method) => Binding::Instance,
            None => Binding::Static,
        }
    }

    /// Applies the descriptor protocol to a member of `class`.
    fn bind(&mut self, member: Value, name: &str, receiver: Option<&Value>, class: &Value) -> Outcome<Value> {
        if let Value::Missing(name) = &member {
            return self.unsupported_name(name);
        }
        match (self.binding(&member), receiver) {
            (Binding::Instance, Some(receiver)) => {
                self.new_object(Object::Method(receiver.clone(), name.into(), member))
            }
            (Binding::Class, _) => self.new_object(Object::Method(class.clone(), name.into(), member)),
            (Binding::Property, Some(receiver)) => self.call(&member, Args::of(&[receiver])),
            _ => {
                Ok(self.call_special(&member, "__get__", &[receiver.unwrap_or(&Value::None), class])?.unwrap_or(member))
            }
        }
    }

    /// Returns an attribute stored on the instance or function itself, ignoring its class.
    pub fn own(&self, object: &Value, name: &str) -> Option<Value> {
        let attributes = self.memory.attributes(object).or_else(|| self.memory.entries(self.function_dict(object)?));
        attributes?.named(name).cloned()
    }

    /// Returns a function's `__dict__`. A function that is not on the heap keeps it in the library's state.
    fn function_dict(&self, function: &Value) -> Option<&Value> {
        match (function, self.memory.object(function)) {
            (Value::Function(_), _) => self.memory.entries(&self.memory.state)?.get(&Key(function.clone())),
            (_, Some(Object::Function(.., dict @ Value::Object(_)))) => Some(dict),
            _ => None,
        }
    }

    /// Evaluates `object.name`.
    pub fn attribute(&mut self, object: &Value, name: &str) -> Outcome<Value> {
        self.find_attribute(object, name)?.map_or_else(|| self.no_attribute(object, name), Ok)
    }

    /// Evaluates `object.name`. Returns `None` instead of raising `AttributeError`.
    pub fn optional_attribute(&mut self, object: &Value, name: &str) -> Outcome<Option<Value>> {
        let found = self.find_attribute(object, name);
        Ok(self.rescue(found, "AttributeError")?.flatten())
    }

    fn find_attribute(&mut self, object: &Value, name: &str) -> Outcome<Option<Value>> {
        let own = self.own(object, name);
        let is_special = name.starts_with("__") && name.ends_with("__");
        if is_special
            && own.is_none()
            && let Some(value) = self.intrinsic(object, name)?
        {
            return Ok(Some(value));
        }
        if self.memory.instance(object).is_none()
            && let Some(value) = self.delegated(object, name)?
        {
            return Ok(Some(value));
        }
        let class = self.type_of(object);
        match self.lookup(&class, name) {
            Some(member) if own.is_none() || self.special(&member, "__set__").is_some() => {
                self.bind(member, name, Some(object), &class).map(Some)
            }
            _ if own.is_some() => Ok(own),
            _ if is_special && !TRACKED_SPECIALS.split(' ').any(|tracked| tracked == name) => {
                self.unsupported_name(&format!("{}.{name}", self.type_name(object))).map(Some)
            }
            _ => self.call_special(object, "__getattr__", &[&name.into()]),
        }
    }

    /// Looks up an attribute of a module, a class, a `super()` object or a bound method.
    fn delegated(&mut self, object: &Value, name: &str) -> Outcome<Option<Value>> {
        match (object, self.memory.object(object)) {
            (Value::Builtin(id), _) if self.library.item(*id).kind == ItemKind::Module => {
                let module = &self.library.item(*id).class;
                if let Some(value) =
                    module.members.named(name).filter(|_| !name.starts_with('_') || self.inside >= FIRST_CODE)
                {
                    return Ok(Some(value.clone()));
                }
                let path = format!("{}.{name}", module.name);
                // Fetch `logging.root` with a call: each node has its own root logger, and a module can hold only
                // shared constants.
                if path == "logging.root" {
                    return self.call_library("logging.getLogger", &[]).map(Some);
                }
                let hint = did_you_mean(name, usable_names(&module.members, true));
                self.unsupported(&format!("'{path}'"), advice::instead_of(&path).unwrap_or(&hint))
            }
            (_, Some(Object::Super(after, receiver))) => {
                let (receiver, class) = (receiver.clone(), self.receiver_class(receiver));
                let later = self.lineage(&class).skip_while(|class| !same(class, after)).skip(1);
                let member = { later }.find_map(|class| self.as_class(class)?.members.named(name).cloned());
                let receiver = Some(&receiver).filter(|receiver| !same(receiver, &class));
                member.map(|member| self.bind(member, name, receiver, &class)).transpose()
            }
            (_, Some(Object::Method(_, _, function))) => Ok(self.own(function, name)),
            _ => self.lookup(object, name).map(|member| self.bind(member, name, None, object)).transpose(),
        }
    }

    /// Returns a special attribute that is computed rather than stored.
    fn intrinsic(&mut self, object: &Value, name: &str) -> Outcome<Option<Value>> {
        let target =
            if let Some(Object::Method(_, _, function)) = self.memory.object(object) { function } else { object };
        if let Some(value) = self.own(target, name) {
            return Ok(Some(value));
        }
        let (code, class) = (self.function_code(target), self.as_class(target));
        let qualified = match (target, code) {
            (_, Some(code)) => Some(&*self.code(code).qualified),
            (Value::Builtin(id), _) => Some(short_name(&self.library.item(*id).class.name)),
            _ => class.map(|class| class.name.trim_start_matches("__main__.")),
        };
        let body = code.or(class.map(|class| class.code)).filter(|code| (1..FIRST_CODE).contains(code));
        Ok(match name {
            "__class__" => Some(self.type_of(object)),
            "__name__" => qualified.map(|name| short_name(name).into()),
            "__qualname__" => qualified.map(Value::from),
            "__doc__" => body.map(|code| self.code(code).docstring()),
            "__module__" => body.map(|_| "__main__".into()),
            "__mro__" if class.is_some() => {
                let is_public =
                    |class: &&Value| matches!(class, Value::Object(_)) || !self.class_name(class).starts_with('_');
                Some(self.tuple(self.lineage(object).filter(is_public).cloned().collect())?)
            }
            "__dict__" => self.attribute_dict(object)?,
            _ => None,
        })
    }

    /// Returns `object.__dict__`: a copy for a class, and otherwise the dict that holds the attributes.
    fn attribute_dict(&mut self, object: &Value) -> Outcome<Option<Value>> {
        if let Some(class) = self.as_class(object) {
            return self.new_object(Object::Dict(class.members.clone())).map(Some);
        }
        if let Some(dict) = self.function_dict(object) {
            return Ok(Some(dict.clone()));
        }
        let address = self.memory.heap.len() as u32;
        let mut attributes = Dict::default();
        match (object, self.memory.object_mut(object)) {
            (_, Some(Object::Instance(instance))) if instance.exposed.is_some() => {
                return Ok(instance.exposed.map(Value::Object));
            }
            (_, Some(Object::Instance(instance))) => {
                attributes = std::mem::take(&mut instance.attributes);
                instance.exposed = Some(address);
            }
            (_, Some(Object::Function(.., dict))) => *dict = Value::Object(address),
            (Value::Function(code), _) => {
                // This function has no heap object. If it is a nested function, all its instances are one value, and
                // would wrongly share their attributes.
                if self.code(*code).qualified.contains("<locals>") {
                    return self.unsupported("an attribute on an inner function that uses no outer variable", "");
                }
                let (state, dict) = (self.library_state()?, self.new_object(Object::Dict(attributes))?);
                return self.set_entry(&state, object.clone(), dict.clone()).map(|()| Some(dict));
            }
            _ => return Ok(None),
        }
        self.memory.heap.push(Object::Dict(attributes));
        self.charge_memory(2).map(|()| Some(Value::Object(address)))
    }

    #[cold]
    fn no_attribute(&mut self, object: &Value, name: &str) -> Outcome<Value> {
        self.charge_steps(20)?;
        let class = self.receiver_class(object);
        let own = self.memory.attributes(object).map(|attributes| (attributes, matches!(class, Value::Builtin(_))));
        let owners = own.into_iter().chain(self.mro(&class).map(|class| (&class.members, class.code >= FIRST_CODE)));
        let names = owners.flat_map(|(members, is_library)| usable_names(members, is_library));
        let hint = match self.memory.entries(object).and_then(|entries| entries.named(name)) {
            Some(_) => format!("Did you mean: ['{name}']?"),
            None => did_you_mean(name, names.filter(|other| *other != name).take(100)),
        };
        let owner = self.class_name(&class);
        let owner = if same(&class, object) { format!("type object '{owner}'") } else { format!("'{owner}' object") };
        self.fail("AttributeError", format!("{owner} has no attribute '{name}'\n{hint}"))
    }

    /// Runs `object.name = value`, or `del object.name` if `value` is unset.
    pub fn set_attribute(&mut self, object: &Value, name: &Rc<str>, value: Value) -> Outcome<()> {
        let key = Value::Text(name.clone());
        let handled = match value {
            Value::Unset => self.call_special(object, "__delattr__", &[&key])?,
            _ => self.call_special(object, "__setattr__", &[&key, &value])?,
        };
        if handled.is_some() { Ok(()) } else { self.assign_attribute(object, name, value) }
    }

    /// Implements the default `object.__setattr__`, which honors descriptors and `__slots__`.
    pub fn assign_attribute(&mut self, object: &Value, name: &Rc<str>, value: Value) -> Outcome<()> {
        let class = self.type_of(object);
        let member = self.lookup(&class, name).unwrap_or_default();
        let is_builtin = matches!(object, Value::Builtin(_)) || self.binding(&member) == Binding::Property;
        if is_builtin || matches!(&**name, "__dict__" | "__class__") {
            return self.unsupported(&format!("assigning to the built-in attribute '{name}'"), "");
        }
        let handled = match value {
            Value::Unset => self.call_special(&member, "__delete__", &[object])?,
            _ => self.call_special(&member, "__set__", &[object, &value])?,
        };
        if handled.is_some() {
            return Ok(());
        }
        if self.as_class(&class).is_some_and(|class| class.members.named("__slots__").is_some()) {
            self.call_library("_check_slot", &[&class, &Value::Text(name.clone())])?;
        }
        self.store_attribute(object, name, value)
    }

    pub fn store_attribute(&mut self, object: &Value, name: &Rc<str>, value: Value) -> Outcome<()> {
        self.charge_memory(value.weight() + 2)?;
        let dict = match self.memory.object(object) {
            Some(Object::Class(_)) => None,
            Some(Object::Instance(instance)) => instance.exposed.map(Value::Object),
            _ => self.attribute_dict(object)?,
        };
        let attributes = match self.memory.object_mut(dict.as_ref().unwrap_or(object)) {
            Some(Object::Class(class)) => &mut class.members,
            Some(Object::Instance(instance)) => &mut instance.attributes,
            Some(Object::Dict(entries)) if dict.is_some() => entries,
            _ => return self.no_attribute(object, name).map(drop),
        };
        let key = Key(Value::Text(name.clone()));
        if !matches!(value, Value::Unset) {
            attributes.insert(key, value);
        } else if attributes.shift_remove(&key).is_none() {
            self.no_attribute(object, name)?;
        }
        Ok(())
    }
}

/// Returns the member names that a hint may suggest, which excludes unsupported names and the library's private ones.
fn usable_names(members: &Dict, is_library: bool) -> impl Iterator<Item = &str> {
    let is_private = move |name: &str| is_library && name.starts_with('_') && !name.ends_with("__");
    members.names().filter(move |name| !is_private(name) && !matches!(members.named(name), Some(Value::Missing(_))))
}
