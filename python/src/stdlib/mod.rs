//! The builtins and the standard library: native functions, and the Python modules in this folder.
//!
//! The modules are never executed. Their definitions are linked into one immutable table, so an import costs a node
//! neither steps nor memory. That limits how they are written:
//!
//! * Module and class bodies hold only `def`, `class`, and assignments of constants or earlier names.
//! * A parameter's default value must be a constant or an earlier name.
//! * The only decorators are `property`, `classmethod` and `staticmethod`.
//! * Every module sees all other modules, and the builtins that start with `_`, without an import.
//! * Mutable state lives in the dict that `_state()` returns, which belongs to the node.
//! * `_native` lists a primitive class's methods that are written in Rust. A `def` with the name of a native function
//!   or method handles the arguments that the native one does not.
//! * `_unsupported` lists names that only CPython has. Using one is an `UnsupportedFeature`, not an `AttributeError`.
//! * Saved digests contain the positions of definitions, including lambdas and generator expressions. List a new
//!   definition in `ADDED`, and neither remove nor reorder the others. They also contain the variables of closures
//!   and generators, and the attributes of instances.

pub(crate) mod advice;

use crate::parse::{Origin, parse};
use crate::run::{Builtin, natives};
use crate::tree::{Binding, Code, Expr, Kind, Place, Target, Trailer};
use crate::value::{Class, Dict, Object, Value};
use crate::{Memory, scope};
use std::cell::OnceCell;
use std::rc::Rc;

thread_local! {
    pub(crate) static LIBRARY: Library = Library::link();
}

/// The code index of the library's first function. A program's functions have lower indices.
pub(crate) const FIRST_CODE: u16 = 1 << 15;
/// Library lines are numbered from here, so that a fault keeps the line of the program's own call.
pub(crate) const FIRST_LINE: u32 = 1 << 20;

/// The source of the builtin exceptions.
const EXCEPTIONS: &str = include_str!("exceptions.py");

/// Each module's name and source, in the order of linking. The builtins have no name.
const MODULES: &[(&str, &str)] = &[
    ("", include_str!("objects.py")),
    ("", include_str!("primitives.py")),
    ("", include_str!("strings.py")),
    ("", include_str!("builtins.py")),
    ("", EXCEPTIONS),
    ("types", include_str!("types.py")),
    ("abc", include_str!("abc.py")),
    ("bisect", include_str!("bisect.py")),
    ("collections", include_str!("collections.py")),
    ("collections.abc", include_str!("collections_abc.py")),
    ("contextlib", include_str!("contextlib.py")),
    ("copy", ""),
    ("dataclasses", include_str!("dataclasses.py")),
    ("enum", include_str!("enum.py")),
    ("functools", include_str!("functools.py")),
    ("hashlib", include_str!("hashlib.py")),
    ("heapq", include_str!("heapq.py")),
    ("itertools", include_str!("itertools.py")),
    ("json", include_str!("json.py")),
    ("json.decoder", "JSONDecodeError = json.JSONDecodeError"),
    ("logging", include_str!("logging.py")),
    ("math", include_str!("math.py")),
    ("operator", include_str!("operator.py")),
    ("random", include_str!("random.py")),
    ("sys", include_str!("sys.py")),
    ("threading", include_str!("threading.py")),
    ("time", include_str!("time.py")),
    ("traceback", include_str!("traceback.py")),
    ("typing", include_str!("typing.py")),
    ("zlib", include_str!("zlib.py")),
];

/// The names of the library's first items, in ID order. Saved digests contain these IDs, so the list must not change.
const STABLE: &str = "abs all any bool checksum choice choices chr collections collections.Counter \
    collections.defaultdict collections.deque copy copy.copy copy.deepcopy dict divmod enumerate filter float \
    functools functools.reduce int isinstance iter len list map math math.ceil math.exp math.floor math.log math.log2 \
    math.sqrt max min next ord pow print randint random random_peers randrange range repr reversed round sample send \
    set shuffle sorted str sum time time.monotonic time.sleep time.time tuple type uniform zip";

/// The definitions that release 0.2.13 did not have. Digests skip them, and all that they contain, when they count IDs.
const ADDED: &str = "_bind_fields collections.Counter.__ixor__ collections.Counter.__xor__ collections._distance \
    functools.partial.__get__ int.is_integer logging._accepts";

fn is_added(path: &str) -> bool {
    let contains = |added: &str| path.strip_prefix(added).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
    ADDED.split(' ').any(contains)
}

/// Returns `id` without counting the `added` ones, which are in ascending order. Returns `None` for one of those.
fn released_id(id: u16, added: &[u16]) -> Option<u16> {
    added.binary_search(&id).err().map(|earlier| id - earlier as u16)
}

/// Returns the index that a function has in digests, or `None` if it is one of the [`ADDED`] ones.
pub(crate) fn released_code(code: u16) -> Option<u16> {
    LIBRARY.with(|library| released_id(code, &library.added_codes))
}

/// Returns the ID that an item has in digests, or `None` if it is one of the [`ADDED`] ones.
pub(crate) fn released_item(id: u16) -> Option<u16> {
    LIBRARY.with(|library| released_id(id, &library.added_items))
}

pub(crate) fn is_module(name: &str) -> bool {
    MODULES.iter().any(|(module, _)| *module == name)
}

/// Whether CPython 3.15 has this top-level module, according to the public names in its `sys.stdlib_module_names`.
pub(crate) fn is_in_cpython(name: &str) -> bool {
    include_str!("cpython_modules.txt").split_whitespace().any(|module| module == name)
}

/// Whether `value` is one of the [`STABLE`] items.
pub(crate) fn has_stable_id(value: &Value) -> bool {
    matches!(value, Value::Builtin(id) if STABLE.split(' ').nth(usize::from(*id)).is_some())
}

/// Returns the name of a builtin exception as a static string.
pub(crate) fn exception_name(name: &str) -> Option<&'static str> {
    EXCEPTIONS.split("\nclass ").filter_map(|class| class.split(['(', ':']).next()).find(|other| *other == name)
}

#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum ItemKind {
    #[default]
    Function,
    /// A method of a primitive class that is written in Rust.
    Method,
    Class,
    Module,
    /// An instance without state, such as `NotImplemented`. Its class is its first ancestor.
    Singleton,
}

/// The members of a library class, including inherited ones, so that a lookup is a single probe.
#[derive(Default)]
pub(crate) struct Resolved {
    pub members: Dict,
    /// The members that do not come from a primitive class.
    pub overrides: Dict,
}

/// What a [`Value::Builtin`] refers to.
#[derive(Default)]
pub(crate) struct Item {
    pub kind: ItemKind,
    /// Holds the item's name, its members if it is a class or module, and its code if it is a class or function.
    pub class: Class,
    pub native: Option<&'static Builtin>,
    resolved: OnceCell<Resolved>,
}

#[derive(Default)]
pub(crate) struct Library {
    pub codes: Vec<Code>,
    /// The values of the library's global names, indexed by [`Place::Library`].
    pub constants: Vec<Value>,
    items: Vec<Item>,
    /// Every definition, by its dotted name.
    names: Dict,
    /// The code indices and item IDs of the [`ADDED`] definitions.
    added_codes: Vec<u16>,
    added_items: Vec<u16>,
}

impl Library {
    pub fn item(&self, id: u16) -> &Item {
        &self.items[usize::from(id)]
    }

    /// Returns all members of the class `id`, including inherited ones. They are empty if the item is not a class.
    pub fn resolved(&self, id: u16) -> &Resolved {
        let item = self.item(id);
        item.resolved.get_or_init(|| {
            let (mut resolved, memory) = (Resolved::default(), Memory::default());
            let ancestors = item.class.ancestors.iter().filter_map(|class| self.class(&memory, class));
            for class in std::iter::once(&item.class).chain(ancestors).filter(|_| item.kind == ItemKind::Class) {
                for (name, member) in class.members.iter() {
                    if !resolved.members.contains_key(name) {
                        resolved.members.insert(name.clone(), member.clone());
                        if !class.is_primitive {
                            resolved.overrides.insert(name.clone(), member.clone());
                        }
                    }
                }
            }
            resolved
        })
    }

    /// Returns the definition with this dotted name, or `Value::Unset` if there is none.
    pub fn get(&self, name: &str) -> Value {
        self.names.named(name).cloned().unwrap_or_default()
    }

    pub fn kind(&self, value: &Value) -> Option<ItemKind> {
        if let Value::Builtin(id) = value { Some(self.item(*id).kind) } else { None }
    }

    /// Returns what `name` means in a program that does not define it. `math` and `random` need no import.
    pub fn builtin(&self, name: &str) -> Value {
        let value = self.get(name);
        let needs_import = self.kind(&value) == Some(ItemKind::Module) && !matches!(name, "math" | "random");
        if needs_import || name.starts_with('_') && !name.ends_with("__") { Value::Unset } else { value }
    }

    pub fn builtin_names(&self) -> impl Iterator<Item = &str> {
        self.names.names().filter(|name| !name.contains('.') && matches!(self.builtin(name), Value::Builtin(_)))
    }

    pub fn module(&self, name: &str) -> Value {
        let module = self.get(name);
        if self.kind(&module) == Some(ItemKind::Module) { module } else { Value::Missing(name.into()) }
    }

    /// Returns a public member of a module.
    pub fn member(&self, module: &str, name: &str) -> Value {
        let path = join(module, name);
        self.names.named(&path).filter(|_| !name.starts_with('_')).cloned().unwrap_or(Value::Missing(path.into()))
    }

    /// Returns `value` as a class, if it is a class of the library or of the program.
    pub fn class<'a>(&'a self, memory: &'a Memory, value: &Value) -> Option<&'a Class> {
        match (value, memory.object(value)) {
            (Value::Builtin(id), _) if self.item(*id).kind == ItemKind::Class => Some(&self.item(*id).class),
            (_, Some(Object::Class(class))) => Some(class),
            _ => None,
        }
    }

    /// Finds a class by the name that a message uses for it. Returns `Value::Unset` if there is none.
    pub fn find_class(&self, memory: &Memory, name: &str) -> Value {
        let is_it = |object: &Object| matches!(object, Object::Class(class) if *class.name == *name);
        match self.get(name) {
            class if self.kind(&class) == Some(ItemKind::Class) => class,
            _ => memory.heap.iter().position(is_it).map_or(Value::Unset, |place| Value::Object(place as u32)),
        }
    }

    /// Parses the library's modules and links them into one table.
    ///
    /// # Panics
    ///
    /// If a module breaks the rules at the top of this file, in which case every test fails.
    fn link() -> Self {
        let mut library = Self::default();
        for name in STABLE.split(' ') {
            library.declare(name);
        }
        for (name, _) in MODULES.iter().filter(|(name, _)| !name.is_empty()) {
            library.declare(name).kind = ItemKind::Module;
        }
        for native in natives() {
            library.declare(native.name).native = Some(native);
        }
        let mut globals = Vec::new();
        for (module, source) in MODULES {
            let (code, first) = (FIRST_CODE + library.codes.len() as u16, globals.len() as u16);
            let origin = Origin { line: FIRST_LINE, code, constant: Some(first) };
            let parsed = parse(source, &library, origin)
                .and_then(|mut parsed| scope::resolve(&mut parsed, origin).map(|()| parsed))
                .unwrap_or_else(|fault| panic!("module '{module}': {fault}"));
            let added = parsed.codes.iter().zip(code..).filter(|(code, _)| is_added(&join(module, &code.qualified)));
            library.added_codes.extend(added.map(|(_, index)| index));
            library.codes.extend(parsed.codes);
            globals.extend(parsed.names.into_iter().map(|name| (*module, name)));
            Linker { library: &mut library, globals: &globals }.body(module, code);
        }
        library.constants = globals.iter().map(|(module, name)| library.global(module, name)).collect();
        let added = library.items.iter().zip(0..).filter(|(item, _)| is_added(&item.class.name));
        library.added_items = added.map(|(_, id)| id).collect();
        library
    }

    fn global(&self, module: &str, name: &str) -> Value {
        self.names.named(&join(module, name)).cloned().unwrap_or_else(|| self.get(name))
    }

    /// Returns the item with this dotted name, creating it if necessary.
    fn declare(&mut self, name: &str) -> &mut Item {
        let id = if let Value::Builtin(id) = self.get(name) { usize::from(id) } else { self.items.len() };
        if id == self.items.len() {
            self.items.push(Item { class: Class { name: name.into(), ..Class::default() }, ..Item::default() });
            self.define(name, Value::Builtin(id as u16));
        }
        &mut self.items[id]
    }

    fn define(&mut self, path: &str, value: Value) {
        if let Some((owner, name)) = path.rsplit_once('.') {
            self.declare(owner).class.members.define(name, value.clone());
        }
        self.names.define(path, value);
    }
}

fn join(owner: &str, name: &str) -> String {
    if owner.is_empty() { name.into() } else { [owner, ".", name].concat() }
}

/// Turns the definitions of one module into items.
struct Linker<'a> {
    library: &'a mut Library,
    /// The module and name of each global in library code, indexed by [`Place::Library`].
    globals: &'a [(&'a str, Rc<str>)],
}

impl Linker<'_> {
    fn code(&mut self, position: u16) -> &mut Code {
        &mut self.library.codes[usize::from(position - FIRST_CODE)]
    }

    fn name(&mut self, place: Place, scope: u16) -> Rc<str> {
        match place {
            Place::Local(slot) => self.code(scope).local_names[usize::from(slot)].clone(),
            Place::Library(index) | Place::Global(index) | Place::Named(index) => {
                self.globals[usize::from(index)].1.clone()
            }
        }
    }

    /// Links the body of the module or class `owner`.
    fn body(&mut self, owner: &str, scope: u16) {
        for statement in std::mem::take(&mut self.code(scope).body) {
            let Kind::Assign(targets, expression) = statement.kind else { continue };
            for target in targets {
                let Target::Name(place) = target else { continue };
                let name = self.name(place, scope);
                let path = join(owner, &name);
                let value = self.evaluate(&expression, &path, scope);
                let listed = value.as_str().unwrap_or_default().split_whitespace().map(|name| join(owner, name));
                match (&*name, &value) {
                    ("_native", _) => {
                        self.library.declare(owner).class.is_primitive = true;
                        listed.for_each(|path| self.library.declare(&path).kind = ItemKind::Method);
                    }
                    ("_unsupported", _) => {
                        listed.for_each(|path| self.library.define(&path, Value::Missing(path.as_str().into())));
                    }
                    // Store a module's public function as a builtin item, so that it does not bind as a method when a
                    // class holds it. CPython's builtins behave the same way.
                    (_, Value::Function(code)) if !self.code(scope).is_class && !name.starts_with('_') => {
                        self.library.declare(&path).class.code = *code;
                    }
                    _ => self.library.define(&path, value.clone()),
                }
            }
        }
    }

    /// Evaluates the constant expression that is assigned to `path`.
    fn evaluate(&mut self, expression: &Expr, path: &str, scope: u16) -> Value {
        let value = match expression {
            Expr::Constant(value) => value.clone(),
            Expr::Name(Place::Library(index)) => {
                let (module, name) = &self.globals[usize::from(*index)];
                self.library.global(module, name)
            }
            Expr::Name(place) => {
                let name = self.name(*place, scope);
                self.library.get(&join(path.rsplit_once('.').unwrap_or_default().0, &name))
            }
            Expr::Tuple(parts) => crate::value::Tuple::of(self.all(parts, path, scope)).unwrap_or_default(),
            Expr::Function(code, defaults) => {
                self.code(*code).defaults = self.all(defaults, path, scope);
                Value::Function(*code)
            }
            Expr::Decorated(decorators, function) => {
                if let ([(Expr::Name(decorator), _)], Expr::Function(code, _)) = (&decorators[..], &**function) {
                    self.code(*code).binding = match &*self.name(*decorator, scope) {
                        "property" => Binding::Property,
                        "classmethod" => Binding::Class,
                        _ => Binding::Static,
                    };
                }
                self.evaluate(function, path, scope)
            }
            Expr::Class(code, bases) => {
                let bases = self.all(&bases.plain, path, scope);
                self.class(path, *code, bases)
            }
            Expr::Postfix(object, trailers) => {
                let object = self.evaluate(object, path, scope);
                trailers.iter().fold(object, |object, trailer| self.trailer(object, trailer, path))
            }
            // NaN has no literal, so `math.nan` is the only constant that may be written with operators.
            Expr::Chain(..) if path == "math.nan" => Value::Float(f64::NAN),
            _ => Value::Unset,
        };
        assert!(!matches!(value, Value::Unset), "{path} is not a constant");
        value
    }

    fn all(&mut self, expressions: &[Expr], path: &str, scope: u16) -> Vec<Value> {
        expressions.iter().map(|expression| self.evaluate(expression, path, scope)).collect()
    }

    /// Evaluates `object.name`, or `Class()`, which declares a singleton.
    fn trailer(&mut self, object: Value, trailer: &Trailer, path: &str) -> Value {
        if let (Value::Builtin(id), Trailer::Attribute(name)) = (&object, trailer) {
            return self.library.item(*id).class.members.named(name).cloned().unwrap_or_default();
        }
        let item = self.library.declare(path);
        (item.kind, item.class.ancestors) = (ItemKind::Singleton, vec![object]);
        self.library.get(path)
    }

    fn class(&mut self, path: &str, code: u16, bases: Vec<Value>) -> Value {
        let ancestors = if path == "object" { None } else { self.library.linearize(&Memory::default(), bases) };
        let item = self.library.declare(path);
        (item.kind, item.class.code, item.class.ancestors) = (ItemKind::Class, code, ancestors.unwrap_or_default());
        self.body(path, code);
        self.library.get(path)
    }
}
