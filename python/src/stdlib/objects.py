"""The object model: `object`, `type`, descriptors and type expressions."""

class object:
    _native = ""
    def __new__(cls): return _new(cls)
    def __eq__(self, other): return self is other or NotImplemented
    def __ne__(self, other): return not self == other
    def __hash__(self): return hash((object,))
    def __repr__(self): return _describe(self)
    def __str__(self): return repr(self)
    def __setattr__(self, name, value): _set(self, name, value)
    def __delattr__(self, name): _set(self, name)

    def __init__(self, *args, **kwargs):
        if args or kwargs:
            raise TypeError("object.__init__() takes exactly one argument (the instance to initialize)")

    def __init_subclass__(cls, **kwargs):
        if kwargs:
            raise TypeError(f"{cls.__name__}.__init_subclass__() takes no keyword arguments")

class _Final:
    """A class that a program can neither extend nor instantiate through __new__."""
    def __new__(cls, *args, **kwargs): _refuse(f"calling '{cls.__name__}'")

class _Sentinel(_Final): pass

_MISSING = _Sentinel()
NotImplemented = _Sentinel()
Ellipsis = _Sentinel()

class _TypeExpression:
    def __or__(self, other): return _union(self, other)
    def __ror__(self, other): return _union(other, self)

class type(_TypeExpression, _Final):
    def _construct(name, bases, members): return _new_class(name, bases, members)
    def mro(cls): return list(cls.__mro__)

    def __getitem__(cls, arguments):
        if _lookup(cls, "__class_getitem__"):
            return cls.__class_getitem__(arguments)
        if cls is not type:
            raise TypeError(f"type '{cls.__name__}' is not subscriptable")
        return _Alias(cls)

class super(_Final): pass

class _Generic:
    def __class_getitem__(cls, arguments): return _Alias(cls)

class _Alias(_TypeExpression):
    """A parameterized type, such as `dict[str, int]`. It does not keep its parameters."""
    def __init__(self, origin): self._origin = origin
    def __getitem__(self, arguments): return self
    def __call__(self, /, *args, **kwargs): return self._origin(*args, **kwargs)
    def __getattr__(self, name): return getattr(self._origin, name)
    def __repr__(self, *other): _refuse("inspecting a type alias")
    __eq__ = __iter__ = __repr__
    def _includes_(self, cls): raise TypeError("isinstance() argument 2 cannot be a parameterized generic")

class _Union(_Alias):
    def _includes_(self, cls):
        return any(issubclass(cls, type(None) if option is None else option) for option in self._origin)

def _union(*options):
    if all(option is None or isinstance(option, _TypeExpression) for option in options):
        return _Union(options)
    return NotImplemented

def _resolve_base(base):
    if type(base) is _Alias:
        base = base._origin
    if not isinstance(base, type):
        raise TypeError("bases must be types")
    if issubclass(base, _Final):
        _refuse(f"inheriting from '{base.__name__}'")
    return base

def _finish_class(cls, metaclass=type, **kwargs):
    if metaclass is abc.ABCMeta or _lookup(cls, "_abc_"):
        abc._find_abstract_methods(cls)
    if metaclass not in (type, abc.ABCMeta):
        _refuse("a custom metaclass")
    super(cls, cls).__init_subclass__(**kwargs)

def _check_slot(cls, name):
    for base in cls.__mro__:
        if base is BaseException or "__main__" in _describe(base):
            if name in base.__dict__.get("__slots__", [name]):
                return
    raise AttributeError(f"'{cls.__name__}' object has no attribute '{name}' and no __dict__ for setting new attributes")

class staticmethod:
    def __init__(self, function): self.__func__ = function
    def __get__(self, instance, owner=None): return self.__func__
    def __call__(self, /, *args, **kwargs): return self.__func__(*args, **kwargs)
    def __getattr__(self, name): return getattr(self.__func__, name)

class classmethod:
    __init__ = staticmethod.__init__
    __getattr__ = staticmethod.__getattr__
    def __get__(self, instance, owner): return _bound(self.__func__, owner)

class property:
    _name = None

    def __init__(self, fget=None, fset=None, fdel=None, doc=None):
        self.fget, self.fset, self.fdel = fget, fset, fdel

    def __set_name__(self, owner, name): self._name = name
    def getter(self, function): return property(function, self.fset, self.fdel)
    def setter(self, function): return property(self.fget, function, self.fdel)
    def deleter(self, function): return property(self.fget, self.fset, function)
    def __set__(self, instance, value): (self.fset or self._lacks(instance, "setter"))(instance, value)
    def __delete__(self, instance): (self.fdel or self._lacks(instance, "deleter"))(instance)

    def __get__(self, instance, owner=None):
        return self if instance is None else (self.fget or self._lacks(instance, "getter"))(instance)

    def _lacks(self, instance, accessor):
        raise AttributeError(f"property {self._name!r} of '{type(instance).__qualname__}' object has no {accessor}")

    @property
    def __isabstractmethod__(self): return getattr(self.fget, "__isabstractmethod__", False)

def _bind(function, positional, names, optional, args, kwargs):
    """Binds the arguments of a generated constructor. Returns those that were given, by name."""
    if (values := _bind_fields(positional, names, optional, args, kwargs)) is not None:
        return values
    if len(args) > len(positional):
        most, least = len(positional) + 1, 1 + sum(name not in optional for name in positional)
        takes = f"{most if least == most else f'from {least} to {most}'} positional argument{'s' * (most > 1)}"
        raise TypeError(f"{function}() takes {takes} but {len(args) + 1} were given")
    values = dict(zip(positional, args))
    for name in kwargs:
        if name in values:
            raise TypeError(f"{function}() got multiple values for argument '{name}'")
        if name not in names:
            raise TypeError(f"{function}() got an unexpected keyword argument '{name}'")
    missing = [name for name in names if not (name in values or name in kwargs or name in optional)]
    kind = "positional" if missing[0] in positional else "keyword-only"
    *others, last = map(repr, missing)
    listed = f"s: {', '.join(others)}{',' * (len(others) > 1)} and {last}" if others else f": {last}"
    raise TypeError(f"{function}() missing {len(missing)} required {kind} argument{listed}")
