"""Abstract containers, for annotations and `isinstance`."""

class _Abstract(_Generic, _Final):
    _methods = _classes = ()

    @classmethod
    def _includes_(cls, other):
        return all(_lookup(other, name) for name in cls._methods) if cls._methods else issubclass(other, cls._classes)

class Callable(_Abstract):
    @classmethod
    def _includes_(cls, other): return issubclass(other, type) or _lookup(other, "__call__")

class Collection(_Abstract): _methods = ("__contains__", "__iter__", "__len__")
class Container(_Abstract): _methods = ("__contains__",)
class Hashable(_Abstract): _methods = ("__hash__",)
class Iterable(_Abstract): _methods = ("__iter__",)
class Iterator(_Abstract): _methods = ("__iter__", "__next__")
class Sized(_Abstract): _methods = ("__len__",)
class Generator(_Abstract): _classes = types.generator
class Mapping(_Abstract): _classes = dict
class MutableMapping(Mapping): pass
class Sequence(_Abstract): _classes = (list, tuple, str, bytes, range, collections.deque)
class MutableSequence(Sequence): _classes = (list, collections.deque)
class Set(_Abstract): _classes = (set, frozenset, types.dict_keys, types.dict_items)
class MutableSet(Set): _classes = set
