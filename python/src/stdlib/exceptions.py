"""The builtin exceptions."""

_unsupported = """BaseExceptionGroup BlockingIOError BufferError BytesWarning ChildProcessError EncodingWarning
    ExceptionGroup FileExistsError FloatingPointError FutureWarning GeneratorExit ImportCycleError ImportWarning
    IndentationError InterruptedError IsADirectoryError NotADirectoryError PendingDeprecationWarning ProcessLookupError
    PythonFinalizationError ReferenceError ResourceWarning StopAsyncIteration SyntaxWarning SystemError TabError
    UnicodeTranslateError UnicodeWarning"""

class BaseException:
    _unsupported = "add_note with_traceback"
    __cause__ = None

    def __new__(cls, /, *args, **kwargs):
        self = _new(cls)
        _set(self, "args", args)
        return self

    def __init__(self, *args, **kwargs):
        if kwargs:
            if isinstance(self, (AttributeError, ImportError, NameError)):
                _refuse(f"a keyword argument of {type(self).__name__}()")
            raise TypeError(f"{type(self).__name__}() takes no keyword arguments")
        _set(self, "args", args)

    def __str__(self): return str(self.args[0] if len(self.args) == 1 else self.args or "")
    def __repr__(self): return f"{type(self).__name__}({', '.join(map(repr, self.args))})"

class SystemExit(BaseException):
    @property
    def code(self): return self.args[0] if self.args else None

class KeyboardInterrupt(BaseException): pass
class Exception(BaseException): pass
class ArithmeticError(Exception): pass
class OverflowError(ArithmeticError): pass
class ZeroDivisionError(ArithmeticError): pass
class AssertionError(Exception): pass
class AttributeError(Exception): _unsupported = "name obj"
class EOFError(Exception): pass
class ImportError(Exception): _unsupported = "msg name name_from path"
class ModuleNotFoundError(ImportError): pass
class LookupError(Exception): pass
class IndexError(LookupError): pass
class MemoryError(Exception): pass
class NameError(Exception): _unsupported = "name"
class UnboundLocalError(NameError): pass
class RuntimeError(Exception): pass
class NotImplementedError(RuntimeError): pass
class RecursionError(RuntimeError): pass
class StopIteration(Exception): _unsupported = "value"
class SyntaxError(Exception): _unsupported = "filename lineno msg offset text"
class TypeError(Exception): pass
class ValueError(Exception): pass
class UnicodeError(ValueError): _unsupported = "encoding end object reason start"
class UnicodeDecodeError(UnicodeError): pass
class UnicodeEncodeError(UnicodeError): pass
class Warning(Exception): pass
class DeprecationWarning(Warning): pass
class RuntimeWarning(Warning): pass
class UserWarning(Warning): pass

class KeyError(LookupError):
    def __str__(self): return repr(self.args[0]) if len(self.args) == 1 else super().__str__()

class OSError(Exception):
    _unsupported = "characters_written errno filename filename2 strerror"

    def __init__(self, *args):
        if len(args) > 1:
            _refuse("an OSError with an error number")
        self.args = args

IOError = EnvironmentError = OSError

class ConnectionError(OSError): pass
class BrokenPipeError(ConnectionError): pass
class ConnectionAbortedError(ConnectionError): pass
class ConnectionRefusedError(ConnectionError): pass
class ConnectionResetError(ConnectionError): pass
class FileNotFoundError(OSError): pass
class PermissionError(OSError): pass
class TimeoutError(OSError): pass
