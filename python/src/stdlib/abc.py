"""Abstract base classes."""

class ABCMeta(type): pass

class ABC:
    _abc_ = True

def abstractmethod(function):
    function.__isabstractmethod__ = True
    return function

def _find_abstract_methods(cls):
    names = {name for base in cls.__mro__[:-1] for name in base.__dict__}
    cls._abc_ = True
    cls._abstract_ = sorted(name for name in names if _is_abstract(_lookup(cls, name))) or None

def _is_abstract(member): return getattr(member, "__isabstractmethod__", False)

def _reject(cls):
    methods = f"method{'s' * (len(cls._abstract_) > 1)} {', '.join(map(repr, cls._abstract_))}"
    raise TypeError(f"Can't instantiate abstract class {cls.__name__} without an implementation for abstract {methods}")
