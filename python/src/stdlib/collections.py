"""Container types."""

class defaultdict(dict):
    def __init__(self, factory=None, /, *args, **kwargs):
        _factory(self, factory)
        _base(self).update(*args, **kwargs)

    def copy(self): return copy.copy(self)
    @property
    def default_factory(self): return _factory(self)

class OrderedDict(dict):
    def __init__(self, /, *args, **kwargs): OrderedDict.update(self, *args, **kwargs)
    def __repr__(self): return f"{type(self).__name__}({dict(self) or ''})"
    def __or__(self, other): return type(self)({**self, **other}) if isinstance(other, dict) else NotImplemented
    def __ror__(self, other): return type(self)({**other, **self}) if isinstance(other, dict) else NotImplemented
    def copy(self): return type(self)(self)

    def __eq__(self, other):
        return _base(self) == _base(other) and (not isinstance(other, OrderedDict) or list(self) == list(other))

    def update(self, /, *args, **kwargs):
        for key, value in dict(*args, **kwargs).items():
            self[key] = value

    def setdefault(self, key, default=None):
        if key not in self:
            self[key] = default
        return self[key]

    def popitem(self, last=True):
        if not self:
            raise KeyError("dictionary is empty")
        key = next(iter(self))
        return _base(self).popitem() if last else (key, _base(self).pop(key))

    def move_to_end(self, key, last=True):
        entries = _base(self)
        moved = {key: entries.pop(key)}
        if not last:
            moved.update(entries)
            entries.clear()
        entries.update(moved)

class Counter(dict):
    _unsupported = "fromkeys"
    def __init__(self, items=None, /, **counts): self.update(items, **counts)
    def __missing__(self, key): return 0
    def __delitem__(self, key): self.pop(key, None)
    def copy(self): return type(self)(self)
    def total(self): return sum(self.values())
    def elements(self): return (key for key, count in self.items() for _ in range(count))
    def most_common(self, n=None): return sorted(self.items(), key=lambda item: item[1], reverse=True)[:n and max(n, 0)]
    def update(self, items=None, /, **counts): self._count(items, 1, counts)
    def subtract(self, items=None, /, **counts): self._count(items, -1, counts)

    def __repr__(self):
        try:
            return f"{type(self).__name__}({dict(self.most_common()) or ''})"
        except TypeError:
            return f"{type(self).__name__}({dict(self)})"

    def _count(self, items, sign, more):
        counts = _base(self) if type(self) is Counter else self
        if items is not None and sign > 0 and counts is not self and not isinstance(items, dict):
            _tally(counts, items)
        elif not isinstance(items, dict):
            for key in () if items is None else items:
                counts[key] = counts.get(key, 0) + sign
        elif sign > 0 and not counts:
            _base(self).update(items)
        else:
            for key, count in items.items():
                counts[key] = counts.get(key, 0) + sign * count
        if more:
            self._count(more, sign, None)

    def _pairs(self, other):
        a, b = _base(self), _base(other)
        return [(key, a.get(key, 0), b.get(key, 0)) for key in a | b]

    def _combine(self, other, function):
        if not isinstance(other, Counter):
            return NotImplemented
        return Counter({key: count for key, a, b in self._pairs(other) if (count := function(a, b)) > 0})

    def _compare(self, other, test):
        return all(test(a, b) for _, a, b in self._pairs(other)) if isinstance(other, Counter) else NotImplemented

    def _apply(self, changes, function):
        for key, count in changes:
            self[key] = function(self.get(key, 0), count)
        for key in [key for key, count in self.items() if not count > 0]:
            del self[key]
        return self

    def __add__(self, other): return self._combine(other, operator.add)
    def __sub__(self, other): return self._combine(other, operator.sub)
    def __or__(self, other): return self._combine(other, max)
    def __and__(self, other): return self._combine(other, min)
    def __xor__(self, other): return self._combine(other, _distance)
    def __iadd__(self, other): return self._apply(other.items(), operator.add)
    def __isub__(self, other): return self._apply(other.items(), operator.sub)
    def __ior__(self, other): return self._apply(other.items(), max)
    def __iand__(self, other): return self._apply([(key, other[key]) for key in self], min)
    def __ixor__(self, other): return self._apply([(key, b) for key, _, b in self._pairs(other)], _distance)
    def __pos__(self): return self + Counter()
    def __neg__(self): return Counter() - self
    def __eq__(self, other): return self._compare(other, operator.eq)
    def __le__(self, other): return self._compare(other, operator.le)
    def __ge__(self, other): return self._compare(other, operator.ge)
    def __lt__(self, other): return self <= other and self != other
    def __gt__(self, other): return self >= other and self != other

def _distance(a, b): return abs(a - b)

class deque(_Mutable):
    _maxlen = None
    __new__ = list.__new__

    def __init__(self, iterable=(), maxlen=None):
        if maxlen is not None:
            if _index(maxlen) < 0:
                raise ValueError("maxlen must be non-negative")
            self._maxlen = maxlen
        deque.extend(self, iterable)

    @property
    def maxlen(self): return self._maxlen
    def clear(self): _base(self).clear()
    def copy(self): return copy.copy(self)
    def count(self, item): return _base(self).count(item)
    def reverse(self): _base(self).reverse()

    def remove(self, item):
        if item not in self:
            raise ValueError("deque.remove(x): x not in deque")
        _base(self).remove(item)

    def pop(self): return (_base(self) or _empty_deque()).pop()
    def popleft(self): return (_base(self) or _empty_deque()).pop(0)
    def __eq__(self, other): return isinstance(other, deque) and _base(self) == _base(other)
    def __mul__(self, times): return deque(_base(self) * times, self._maxlen)
    __rmul__ = __mul__
    def __imul__(self, other): _refuse("this operator on a deque")
    __lt__ = __le__ = __gt__ = __ge__ = __imul__
    def __radd__(self, other): _cannot_concatenate(other, self)

    def __add__(self, other):
        return self.copy().__iadd__(other) if isinstance(other, deque) else _cannot_concatenate(self, other)

    def __iadd__(self, items):
        self.extend(items)
        return self

    def __repr__(self):
        return f"{type(self).__name__}({_base(self)}{'' if self._maxlen is None else f', maxlen={self._maxlen}'})"

    def append(self, item):
        _base(self).append(item)
        if self._maxlen is not None and len(self) > self._maxlen:
            del _base(self)[0]

    def appendleft(self, item):
        _base(self).insert(0, item)
        if self._maxlen is not None and len(self) > self._maxlen:
            del _base(self)[-1]

    def extend(self, items):
        if self._maxlen is None:
            return _base(self).extend(items)
        for item in list(items) if items is self else items:
            deque.append(self, item)

    def extendleft(self, items):
        for item in list(items) if items is self else items:
            deque.appendleft(self, item)

    def index(self, item, *span):
        if item not in self:
            raise ValueError("deque.index(x): x not in deque")
        return _base(self).index(item, *span)

    def insert(self, index, item):
        if len(self) == self._maxlen:
            raise IndexError("deque already at its maximum size")
        _base(self).insert(index, item)

    def rotate(self, steps=1):
        items, cut = _base(self), -_index(steps) % (len(self) or 1)
        items[:] = items[cut:] + items[:cut]

def _empty_deque(): raise IndexError("pop from an empty deque")

def _cannot_concatenate(left, right):
    name, other = type(left).__name__, "collections.deque" if type(right) is deque else type(right).__name__
    raise TypeError(f'can only concatenate {name} (not "{other}") to {name}')

class _TupleField:
    def __init__(self, index): self.index = index
    def __get__(self, instance, owner): return self if instance is None else _base(instance)[self.index]
    def __set__(self, instance, value): raise AttributeError("can't set attribute")

class _NamedTuple(tuple):
    def __new__(cls, /, *args, **kwargs):
        if kwargs or len(args) != len(cls._fields):
            defaults = cls._field_defaults
            values = defaults | _bind(f"{cls.__name__}.__new__", cls._fields, cls._fields, defaults, args, kwargs)
            args = tuple([values[name] for name in cls._fields])
        return _new(cls, args)

    @classmethod
    def _make(cls, items):
        items = tuple(items)
        if len(items) != len(cls._fields):
            raise TypeError(f"Expected {len(cls._fields)} arguments, got {len(items)}")
        return _new(cls, items)

    def _asdict(self): return dict(zip(self._fields, self))

    def _replace(self, /, **changes):
        if unknown := [name for name in changes if name not in self._fields]:
            raise TypeError(f"Got unexpected field names: {unknown}")
        return self._make((self._asdict() | changes).values())

    def __repr__(self):
        return f"{type(self).__name__}({', '.join(f'{name}={item!r}' for name, item in zip(self._fields, self))})"

_KEYWORDS = """False None True and as assert async await break class continue def del elif else except finally for from
    global if import in is lambda nonlocal not or pass raise return try while with yield"""

def _define_fields(cls, names, defaults):
    for index, name in enumerate(names):
        if not name.isidentifier():
            raise ValueError(f"Type names and field names must be valid identifiers: {name!r}")
        if name in _KEYWORDS.split():
            raise ValueError(f"Type names and field names cannot be a keyword: {name!r}")
        if name[0] == "_":
            raise ValueError(f"Field names cannot start with an underscore: {name!r}")
        if name in names[:index]:
            raise ValueError(f"Encountered duplicate field name: {name!r}")
        setattr(cls, name, _TupleField(index))
    cls._fields = cls.__match_args__ = names
    cls._field_defaults, cls.__slots__ = defaults, ()
    return cls

def namedtuple(typename, field_names, *, defaults=None):
    names = tuple(field_names.replace(",", " ").split() if isinstance(field_names, str) else field_names)
    defaults = tuple(defaults or ())
    if len(defaults) > len(names):
        raise TypeError("Got more default values than field names")
    return _define_fields(type(typename, (_NamedTuple,), {}), names, dict(zip(names[-len(defaults):], defaults)))
