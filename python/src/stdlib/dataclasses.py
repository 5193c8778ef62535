"""Data classes. Their methods are closures over the field names."""

class FrozenInstanceError(AttributeError): pass

MISSING = _Sentinel()

class Field:
    _unsupported = "type"
    _marker = ""
    default = default_factory = kw_only = MISSING
    init = repr = compare = True
    name = hash = doc = None
    @property
    def metadata(self): return {}

def field(**options):
    for name in options:
        if name not in ("default", "default_factory", "init", "repr", "hash", "compare", "metadata", "kw_only", "doc"):
            raise TypeError(f"field() got an unexpected keyword argument '{name}'")
    if "default" in options and "default_factory" in options:
        raise ValueError("cannot specify both default and default_factory")
    result = Field()
    result.__dict__.update(options)
    return result

def dataclass(cls=None, /, *, init=True, repr=True, eq=True, order=False, unsafe_hash=False, frozen=False,
              match_args=True, kw_only=False, slots=False):
    def decorate(cls):
        if _lookup(cls, "_frozen_") == (not frozen):
            kinds = ("non-frozen", "frozen")
            raise TypeError(f"cannot inherit {kinds[frozen]} dataclass from a {kinds[not frozen]} one")
        own, cls._frozen_ = dict(cls.__dict__), frozen
        cls.__dataclass_fields__ = _collect_fields(cls, kw_only)
        stored = fields(cls)
        positional = tuple(f.name for f in cls.__dataclass_fields__.values() if f.init and not f.kw_only)
        members = {"__match_args__": positional} if match_args else {}
        if init:
            members["__init__"] = _initializer(cls, positional, _set if frozen else setattr)
        if repr:
            members["__repr__"] = _formatter([f.name for f in stored if f.repr])
        if slots:
            members["__slots__"] = tuple(f.name for f in stored)
        if frozen:
            members["__setattr__"] = members["__delattr__"] = _guard(cls)
        compared = [f.name for f in stored if f.compare]
        for name in ["eq"] * eq + ["lt", "le", "gt", "ge"] * order:
            members[f"__{name}__"] = _comparison(compared, getattr(operator, name))
        for name, member in members.items():
            if name not in own:
                setattr(cls, name, member)
            elif name in ("__lt__", "__le__", "__gt__", "__ge__", "__setattr__", "__delattr__"):
                raise TypeError(f"Cannot overwrite attribute {name} in class {cls.__name__}")
        if (eq or unsafe_hash) and not own.get("__hash__"):
            hashed = [f.name for f in stored if (f.compare if f.hash is None else f.hash)]
            cls.__hash__ = (lambda self: hash(_values(self, hashed))) if frozen or unsafe_hash else None
        if _lookup(cls, "_abstract_"):
            abc._find_abstract_methods(cls)
        return cls
    return decorate if cls is None else decorate(cls)

def _collect_fields(cls, kw_only):
    found = {}
    for base in cls.__mro__[:0:-1]:
        found.update(_lookup(base, "__dataclass_fields__") or ())
    for name, marker in _annotations(cls).items():
        kw_only = kw_only or marker == "KW_ONLY"
        if marker in ("ClassVar", "KW_ONLY"):
            continue
        f = default = getattr(cls, name, MISSING)
        if not isinstance(f, Field):
            f = Field()
            f.default = default
        elif f.default is MISSING:
            delattr(cls, name)
        else:
            setattr(cls, name, f.default)
        if not marker and not _lookup(type(f.default), "__hash__"):
            raise ValueError(f"mutable default {type(f.default)} for field {name} is not allowed: use default_factory")
        f.name, f._marker, f.kw_only = name, marker, kw_only if f.kw_only is MISSING else f.kw_only
        found[name] = f
    for name, member in cls.__dict__.items():
        if isinstance(member, Field):
            raise TypeError(f"'{name}' is a field but has no type annotation")
    return found

def _initializer(cls, positional, assign):
    declared, title = cls.__dataclass_fields__, f"{cls.__qualname__}.__init__"
    names = [name for name, f in declared.items() if f.init]
    optional = [name for name, f in declared.items() if f.default is not MISSING or f.default_factory is not MISSING]
    for before, name in zip(positional, positional[1:]):
        if before in optional and name not in optional:
            raise TypeError(f"non-default argument '{name}' follows default argument '{before}'")
    has_post_init = hasattr(cls, "__post_init__")

    def __init__(self, /, *args, **kwargs):
        values, init_vars = _bind(title, positional, names, optional, args, kwargs), []
        for name, f in declared.items():
            value = values.get(name, f.default)
            if value is MISSING and f.default_factory is not MISSING:
                value = f.default_factory()
            if f._marker:
                init_vars.append(value)
            elif f.init or f.default_factory is not MISSING:
                assign(self, name, value)
        if has_post_init:
            self.__post_init__(*init_vars)
    return __init__

def _values(self, names): return tuple([getattr(self, name) for name in names])

def _formatter(names):
    return lambda self: f"{type(self).__qualname__}({', '.join([f'{n}={getattr(self, n)!r}' for n in names])})"

def _comparison(names, test):
    return lambda a, b: test(_values(a, names), _values(b, names)) if type(a) is type(b) else NotImplemented

def _guard(cls):
    def change(self, name, *value):
        if type(self) is cls or name in cls.__dataclass_fields__:
            raise FrozenInstanceError(f"cannot {'assign to' if value else 'delete'} field '{name}'")
        _set(self, name, *value)
    return change

def is_dataclass(obj): return _lookup(obj if isinstance(obj, type) else type(obj), "__dataclass_fields__") is not None

def fields(obj):
    if not is_dataclass(obj):
        raise TypeError("must be called with a dataclass type or instance")
    return tuple([f for f in obj.__dataclass_fields__.values() if not f._marker])

def _instance(obj, function):
    if not is_dataclass(type(obj)):
        raise TypeError(f"{function}() should be called on dataclass instances")
    return obj

def _convert(value, build):
    kind = type(value)
    if kind is int or kind is str:
        return value
    if is_dataclass(kind):
        return build([(f.name, _convert(getattr(value, f.name), build)) for f in fields(value)])
    if isinstance(value, (list, tuple)):
        return getattr(kind, "_make", kind)([_convert(item, build) for item in value])
    if isinstance(value, dict):
        pairs = [(_convert(key, build), _convert(item, build)) for key, item in value.items()]
        return kind(value.default_factory, pairs) if kind is collections.defaultdict else kind(pairs)
    return copy.deepcopy(value)

def asdict(obj, *, dict_factory=dict): return _convert(_instance(obj, "asdict"), dict_factory)
def astuple(obj): return _convert(_instance(obj, "astuple"), lambda pairs: tuple(dict(pairs).values()))

def replace(obj, /, **changes):
    kept = {f.name: getattr(obj, f.name) for f in fields(_instance(obj, "replace")) if f.init}
    return type(obj)(**kept | changes)
