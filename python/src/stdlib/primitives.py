"""Numbers, containers and iterators.

The interpreter applies operators to primitive values directly. Their special methods here serve explicit calls, such
as `super().__setitem__(key, value)`. `_base(self)` is the primitive value inside an instance of a subclass.
"""

class _Value:
    _native = ""
    def __eq__(self, other): return _base(self) == _base(other)
    def __hash__(self): return hash(_base(self))
    def __repr__(self): return repr(_base(self))

class _Collection(_Value):
    _native = ""
    def __len__(self): return len(_base(self))
    def __iter__(self): return iter(_base(self))
    def __contains__(self, item): return item in _base(self)

class _Indexed(_Collection):
    _native = ""
    def __getitem__(self, key): return _base_item(self, key)

class _Mutable(_Indexed, _Generic):
    _native = ""
    __hash__ = None
    def __setitem__(self, key, value): _base(self)[key] = value
    def __delitem__(self, key): del _base(self)[key]

class int(_Value):
    _native = ""
    _unsupported = "as_integer_ratio conjugate denominator imag numerator real"
    def __new__(cls, *args): return _new(cls, int(*args))
    def is_integer(self): return True
    def bit_length(self): return len(f"{+self:b}".lstrip("-0"))
    def bit_count(self): return f"{+self:b}".count("1")

    def to_bytes(self, length=1, byteorder="big", *, signed=False):
        if self < 0 and not signed:
            raise OverflowError("can't convert negative int to unsigned")
        if max(self, ~self).bit_length() + signed > 8 * length:
            raise OverflowError("int too big to convert")
        return bytes([self >> 8 * index & 255 for index in range(length)][::-_byte_step(byteorder)])

    @classmethod
    def from_bytes(cls, bytes, byteorder="big", *, signed=False):
        data = list(bytes)[::_byte_step(byteorder)]
        value = -1 if signed and data and data[0] > 127 else 0
        for byte in data:
            if value >= 1 << 55:
                _refuse("an integer beyond 64 bits", "Convert at most 7 bytes, or 8 with signed=True")
            value = value * 256 + byte
        return cls(value)

def _byte_step(byteorder):
    if byteorder not in ("big", "little"):
        raise ValueError("byteorder must be either 'little' or 'big'")
    return 1 if byteorder == "big" else -1

class bool(int, _Final): pass

class float(_Value):
    _native = ""
    _unsupported = "as_integer_ratio conjugate from_number fromhex hex imag real"
    def __new__(cls, value=0): return _new(cls, float(value))
    def is_integer(self): return self % 1 == 0

class tuple(_Indexed, _Generic):
    _native = "count"
    def __new__(cls, items=()): return _new(cls, tuple(items))

    def index(self, value, start=0, stop=None):
        return _base(self)[start:stop].index(value) + len(_base(self)[:start])

class list(_Mutable):
    _native = "append clear copy count extend insert pop remove reverse sort"
    index = tuple.index
    def __new__(cls, /, *args, **kwargs): return _new(cls, [])
    def __init__(self, items=()): _base(self)[:] = items

class dict(_Mutable):
    _native = "clear copy get items keys pop popitem setdefault update values"
    def __new__(cls, /, *args, **kwargs): return _new(cls, {})
    def __init__(self, /, *args, **kwargs): _base(self).update(*args, **kwargs)

    @classmethod
    def fromkeys(cls, keys, value=None):
        result = cls()
        for key in keys:
            result[key] = value
        return result

class set(_Collection, _Generic):
    _native = """add clear copy difference discard intersection isdisjoint issubset issuperset pop remove
        symmetric_difference union update"""
    __hash__ = None
    def __new__(cls, /, *args, **kwargs): return _new(cls, set())
    def __init__(self, items=()): _base(self).update(items)
    def difference_update(self, *others): self -= set().union(*others)
    def intersection_update(self, *others): self &= _base(self).intersection(*others)
    def symmetric_difference_update(self, other): self ^= set(other)

class frozenset(_Collection, _Generic):
    def __new__(cls, items=()): return _new(cls, set(items))
    def __hash__(self): return hash(tuple(sorted(map(hash, self))))
    def __or__(self, other): return _frozen(_base(self) | other, other)
    def __and__(self, other): return _frozen(_base(self) & other, other)
    def __sub__(self, other): return _frozen(_base(self) - other, other)
    def __xor__(self, other): return _frozen(_base(self) ^ other, other)
    def copy(self): return self
    def union(self, *others): return frozenset(_base(self).union(*others))
    def intersection(self, *others): return frozenset(_base(self).intersection(*others))
    def difference(self, *others): return frozenset(_base(self).difference(*others))
    def symmetric_difference(self, other): return self ^ set(other)
    def isdisjoint(self, other): return _base(self).isdisjoint(other)
    def issubset(self, other): return _base(self).issubset(other)
    def issuperset(self, other): return _base(self).issuperset(other)

def _frozen(result, operand): return frozenset(result) if isinstance(operand, (set, frozenset)) else result

class range(_Indexed, _Final):
    def count(self, value): return int(value in self)
    def index(self, value): return list(self).index(value)
    @property
    def start(self): return _range(self)[0]
    @property
    def stop(self): return _range(self)[1]
    @property
    def step(self): return _range(self)[2]

class _Iterator(_Final):
    def __iter__(self): return self
    def __next__(self): return next(self)

class enumerate(_Iterator): pass
class filter(_Iterator): pass
class map(_Iterator): pass
class reversed(_Iterator): pass

class zip(_Iterator):
    def _construct(*iterables, strict):
        return _zip_strict(itertools.zip_longest(*iterables, fillvalue=_MISSING)) if strict else zip(*iterables)

def _zip_strict(rows):
    for row in rows:
        ended = [item is _MISSING for item in row]
        if any(ended):
            index = ended.index(not ended[0])
            others = "argument 1" if index == 1 else f"arguments 1-{index}"
            raise ValueError(f"zip() argument {index + 1} is {'longer' if ended[0] else 'shorter'} than {others}")
        yield row

def _reversed(items):
    if not (hasattr(items, "__getitem__") and hasattr(items, "__len__")):
        raise TypeError(f"'{type(items).__name__}' object is not reversible")
    return (items[index] for index in reversed(range(len(items))))

def _by_index(items):
    for index in itertools.count():
        try:
            item = items[index]
        except (IndexError, StopIteration):
            return
        yield item
