"""Enumerations."""

class auto: pass

class EnumType(type):
    def __getitem__(cls, name): return cls.__members__[name]
    def __iter__(cls): return iter(cls._members_)
    def __reversed__(cls): return reversed(cls._members_)
    def __len__(cls): return len(cls._members_)
    def __contains__(cls, value): return any(value is member or value == member.value for member in cls)
    def __repr__(cls): return f"<enum '{cls.__name__}'>"

    def __setattr__(cls, name, value):
        if name in (_lookup(cls, "__members__") or ()):
            raise AttributeError(f"cannot reassign member '{name}'")
        _set(cls, name, value)

    def __call__(cls, value, names=None, *values):
        if names is not None and cls._members_:
            value = (value, names, *values)
        elif names is not None:
            names = names.replace(",", " ").split() if isinstance(names, str) else names
            if not isinstance(names, dict):
                names = dict((name, auto()) if isinstance(name, str) else name for name in names)
            return type(value, (cls,), names)
        for member in cls._members_:
            if member._value_ == value or member is value:
                return member
        if (member := cls._missing_(value)) is None:
            raise ValueError(f"{value!r} is not a valid {cls.__qualname__}")
        return member

class Enum:
    _metaclass_ = EnumType
    _members_ = ()
    _unsupported = "_add_alias_ _add_value_alias_ _member_map_ _member_names_"

    def __init_subclass__(cls):
        if cls._members_:
            raise TypeError(f"{cls!r} cannot extend {cls.__mro__[1]!r}")
        body, members, cls._members_ = dict(cls.__dict__), {}, []
        if "__new__" in body or "_ignore_" in body:
            _refuse("__new__ or _ignore_ in an Enum")
        if cls.__repr__ is _Value.__repr__:
            cls.__repr__ = Enum.__repr__
        if cls.__str__ is str.__str__ and "__str__" not in body:
            cls.__str__ = Enum.__str__
        for name, value in body.items():
            is_reserved = name[0] == name[-1] == "_" or name.startswith(f"_{cls.__name__}__")
            if isinstance(value, type) and value.__qualname__ == f"{cls.__qualname__}.{name}":
                continue
            if not (is_reserved or isinstance(value, types.function) or _lookup(type(value), "__get__")):
                members[name] = _member(cls, name, value, [member._value_ for member in members.values()])
                _set(cls, name, members[name])
        cls.__members__ = members
        cls._value2member_map_ = {m._value_: m for m in cls if _lookup(type(m._value_), "__hash__")}

    def __repr__(self): return f"<{type(self).__name__}.{self._name_}: {self._value_!r}>"
    def __str__(self): return f"{type(self).__name__}.{self._name_}"
    def __format__(self, spec): return format(str(self), spec)
    def __copy__(self): return self
    def __deepcopy__(self, memo): return self
    def _generate_next_value_(name, start, count, last_values): return max(last_values) + 1 if last_values else start
    @classmethod
    def _missing_(cls, value): return None

    def __setattr__(self, name, value):
        if name in ("name", "value"):
            raise AttributeError(f"<enum 'Enum'> cannot set attribute '{name}'")
        _set(self, name, value)

def _member(cls, name, value, earlier):
    args = value if type(value) is tuple else (value,)
    args = [cls._generate_next_value_(name, 1, len(earlier), earlier) if isinstance(a, auto) else a for a in args]
    if issubclass(cls, _Value):
        member = cls.__new__(cls, *([args] if issubclass(cls, tuple) else args))
        value = _base(member)
    else:
        member, value = _new(cls), tuple(args) if type(value) is tuple else args[0]
    if value in earlier:
        return cls(value)
    member.__dict__.update(_name_=name, _value_=value, name=name, value=value)
    if cls.__init__ is not object.__init__:
        member.__init__(*args)
    cls._members_.append(member)
    return member

class IntEnum(int, Enum):
    def __str__(self): return str(self._value_)
    def __format__(self, spec): return format(self._value_, spec) if spec else str(self)

class StrEnum(str, Enum):
    __str__ = IntEnum.__str__
    __format__ = IntEnum.__format__
    def _generate_next_value_(name, start, count, last_values): return name.lower()

def unique(cls):
    if aliases := [f"{name} -> {member.name}" for name, member in cls.__members__.items() if name != member.name]:
        raise ValueError(f"duplicate values found in {cls!r}: {', '.join(aliases)}")
    return cls
