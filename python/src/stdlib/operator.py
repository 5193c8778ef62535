"""Operators as functions."""

def add(a, b): return a + b
def sub(a, b): return a - b
def mul(a, b): return a * b
def and_(a, b): return a & b
def or_(a, b): return a | b
def xor(a, b): return a ^ b
def eq(a, b): return a == b
def ne(a, b): return a != b
def lt(a, b): return a < b
def le(a, b): return a <= b
def gt(a, b): return a > b
def ge(a, b): return a >= b

class itemgetter:
    def __init__(self, first, *more): self._keys = (first, *more)
    def _get(self, value, key): return value[key]

    def __call__(self, value):
        found = [self._get(value, key) for key in self._keys]
        return tuple(found) if len(found) > 1 else found[0]

class attrgetter(itemgetter):
    def _get(self, value, path): return functools.reduce(getattr, path.split("."), value)
