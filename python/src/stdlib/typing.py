"""Type hints. Annotations are never evaluated, so these matter only in aliases, base classes and calls."""

TYPE_CHECKING = False

Dict = dict
FrozenSet = frozenset
List = list
Set = set
Text = str
Tuple = tuple
Type = type
Counter = collections.Counter
DefaultDict = collections.defaultdict
Deque = collections.deque
OrderedDict = collections.OrderedDict
AbstractSet = collections.abc.Set
Callable = collections.abc.Callable
Collection = collections.abc.Collection
Generator = collections.abc.Generator
Hashable = collections.abc.Hashable
Iterable = collections.abc.Iterable
Iterator = collections.abc.Iterator
Mapping = collections.abc.Mapping
MutableMapping = collections.abc.MutableMapping
MutableSequence = collections.abc.MutableSequence
MutableSet = collections.abc.MutableSet
Sequence = collections.abc.Sequence

class _SpecialForm(_Alias):
    def __call__(self, *args, **kwargs): _refuse("using a type hint as a class")
    __getattr__ = _includes_ = __call__

Annotated = Any = ClassVar = Final = Literal = NoReturn = NotRequired = Required = Self = TypeAlias = _SpecialForm()

class Union(_Final):
    def __class_getitem__(cls, options): return _Union(options if isinstance(options, tuple) else (options,))

class Optional(_Final):
    def __class_getitem__(cls, option): return _Union((option, None))

class TypeVar(_TypeExpression):
    def __init__(self, name, *constraints, **options): self.__name__ = name
    def __repr__(self): return f"~{self.__name__}"

ParamSpec = TypeVar

class NewType(_TypeExpression):
    def __init__(self, name, tp): self.__name__ = name
    def __call__(self, value): return value

class Generic(_Generic): pass

class Protocol(Generic):
    _abc_ = True

class TypedDict(dict):
    def __init_subclass__(cls, total=True): pass

    def __new__(cls, /, *args, **kwargs):
        return type(args[0], (cls,), {}) if cls is TypedDict else dict(*args, **kwargs)

    @classmethod
    def _includes_(cls, other): raise TypeError("TypedDict does not support instance and class checks")

class NamedTuple(collections._NamedTuple):
    def _construct(typename, fields): return collections.namedtuple(typename, [name for name, _ in fields])

    def __init_subclass__(cls):
        if not hasattr(cls, "_fields"):
            names, body = tuple(_annotations(cls)), cls.__dict__
            for before, name in zip(names, names[1:]):
                if before in body and name not in body:
                    raise TypeError(f"Non-default namedtuple field {name} cannot follow default field {before}")
            collections._define_fields(cls, names, {name: body[name] for name in names if name in body})

def cast(typ, val): return val
def final(definition): return definition
def assert_never(value): raise AssertionError(f"Expected code to be unreachable, but got: {value!r}")
overload = override = final
