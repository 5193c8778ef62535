"""Higher-order functions and decorators."""

def reduce(function, items, /, initial=_MISSING):
    items, result = iter(items), initial
    if result is _MISSING and (result := next(items, _MISSING)) is _MISSING:
        raise TypeError("reduce() of empty iterable with no initial value")
    for item in items:
        result = function(result, item)
    return result

def update_wrapper(wrapper, wrapped):
    if hasattr(wrapped, "__name__"):
        wrapper.__name__, wrapper.__qualname__ = wrapped.__name__, wrapped.__qualname__
    if isinstance(wrapped, types.function):
        wrapper.__dict__.update(wrapped.__dict__, __doc__=wrapped.__doc__)
    wrapper.__wrapped__ = wrapped
    return wrapper

def wraps(wrapped): return lambda wrapper: update_wrapper(wrapper, wrapped)

class partial:
    def __init__(self, func, /, *args, **keywords): self.func, self.args, self.keywords = func, args, keywords
    def __call__(self, /, *args, **keywords): return self.func(*self.args, *args, **self.keywords | keywords)
    def __get__(self, instance, owner=None): return self if instance is None else _bound(self, instance)

def lru_cache(maxsize=128, typed=False):
    if callable(maxsize):
        return lru_cache()(maxsize)

    def decorate(function):
        results = {}

        def wrapper(*args, **kwargs):
            key = (args, *kwargs.items(), typed and tuple(map(type, [*args, *kwargs.values()])))
            results[key] = result = results.pop(key) if key in results else function(*args, **kwargs)
            if maxsize is not None and len(results) > maxsize:
                del results[next(iter(results))]
            return result
        wrapper.cache_clear = results.clear
        wrapper.cache_info = wrapper.cache_parameters = lambda: _refuse("inspecting an lru_cache")
        return update_wrapper(wrapper, function)
    return decorate

def cache(function): return lru_cache(None)(function)

class cached_property:
    def __init__(self, func): self.func = func
    def __set_name__(self, owner, name): self.attrname = name

    def __get__(self, instance, owner=None):
        return self if instance is None else instance.__dict__.setdefault(self.attrname, self.func(instance))

def total_ordering(cls):
    names = ("__lt__", "__le__", "__gt__", "__ge__")
    defined = [name for name in names if _lookup(cls, name)]
    if not defined:
        raise ValueError("must define at least one ordering operation: < > <= >=")
    for name in names:
        if name not in defined and not issubclass(cls, _Value):
            setattr(cls, name, _derived_ordering(name, defined[0]))
    return cls

def _derived_ordering(name, root):
    negates, includes_equal = name[2] != root[2], name[3] == "e"

    def compare(self, other):
        if (result := getattr(self, root)(other)) is NotImplemented:
            return result
        result = bool(result) != negates
        if negates and name[3] != root[3]:
            return result
        return result or self == other if includes_equal else result and self != other
    return compare

class _Key:
    def __init__(self, compare, obj): self.compare, self.obj = compare, obj
    def __lt__(self, other): return self.compare(self.obj, other.obj) < 0
    def __gt__(self, other): return self.compare(self.obj, other.obj) > 0
    def __le__(self, other): return self.compare(self.obj, other.obj) <= 0
    def __eq__(self, other): return self.compare(self.obj, other.obj) == 0

def cmp_to_key(compare): return partial(_Key, compare)
