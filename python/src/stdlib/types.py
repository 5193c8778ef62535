"""The types that have no builtin name."""

class _Callable(_Final):
    _native = ""
    def __call__(self, /, *args, **kwargs): return self(*args, **kwargs)

class _View(_Collection, _Final):
    _unsupported = "mapping"

class dict_keys(_View):
    def isdisjoint(self, other): return not any(item in self for item in other)

class dict_items(_View): isdisjoint = dict_keys.isdisjoint
class dict_values(_View): pass
class function(_Callable): pass
class method(_Callable): pass
class builtin_function_or_method(_Callable): pass
class module(_Final): pass
class NoneType(_Final): pass
class iterator(_Iterator): pass
class generator(_Iterator):
    _unsupported = "close gi_code gi_frame gi_running gi_state gi_suspended gi_yieldfrom send throw"
class traceback(_Final): _unsupported = "tb_frame tb_lasti tb_lineno tb_next"

_TRACEBACK = traceback()

class SimpleNamespace:
    __hash__ = None
    def __init__(self, mapping=(), /, **attributes): self.__dict__.update(mapping, **attributes)
    def __eq__(self, other): return vars(self) == vars(other) if isinstance(other, SimpleNamespace) else NotImplemented

    def __repr__(self):
        name = "namespace" if type(self) is SimpleNamespace else type(self).__name__
        return f"{name}({', '.join(f'{key}={value!r}' for key, value in vars(self).items())})"
