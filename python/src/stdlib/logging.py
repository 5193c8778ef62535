"""Logging to the node's output. Timestamps are the node's clock, counted from 1970-01-01."""

NOTSET = 0
DEBUG = 10
INFO = 20
WARNING = WARN = 30
ERROR = 40
CRITICAL = FATAL = 50
BASIC_FORMAT = "%(levelname)s:%(name)s:%(message)s"
_LEVELS = ("NOTSET", "DEBUG", "INFO", "WARNING", "ERROR", "CRITICAL")

def getLevelName(level):
    if level in (0, 10, 20, 30, 40, 50):
        return _LEVELS[level // 10]
    return getattr(logging, level) if level in (*_LEVELS, "WARN", "FATAL") else f"Level {level}"

class LogRecord:
    exc_info = None
    filename = pathname = "node.py"
    module = "node"
    process = thread = 1
    processName = "MainProcess"
    threadName = "MainThread"
    _unsupported = "exc_text stack_info taskName"

    def __init__(self, name, level, msg, args):
        if len(args) == 1 and isinstance(args[0], dict) and args[0]:
            args = args[0]
        self.__dict__.update(name=name, levelno=level, levelname=getLevelName(level), msg=msg, args=args,
                             created=time.time(), lineno=_line(), funcName=_function())

    def __getitem__(self, name): return getattr(self, name)
    def getMessage(self): return str(self.msg) % self.args if self.args else str(self.msg)
    @property
    def msecs(self): return self.created * 1000 // 1 % 1000
    @property
    def relativeCreated(self): return self.created * 1000

class Formatter:
    _unsupported = """converter default_msec_format default_time_format formatException formatMessage formatStack
        usesTime"""

    def __init__(self, fmt=None, datefmt=None, style="%"):
        if style not in ("%", "{"):
            _refuse(f"the logging style '{style}'")
        self._fmt, self.datefmt, self._braces = fmt or "%(message)s", datefmt, fmt and style == "{"

    def formatTime(self, record, datefmt=None):
        seconds, minutes = record.created % 60, record.created // 60
        if not datefmt and 0 <= minutes < 1440:
            return "1970-01-01 %02d:%02d:%02d,%03d" % (minutes // 60, minutes % 60, seconds, record.msecs)
        return time._format(datefmt or f"%F %T,{record.msecs:03.0f}", record.created)

    def format(self, record):
        record.message = record.getMessage()
        if "asctime" in self._fmt:
            record.asctime = self.formatTime(record, self.datefmt)
        if self._braces:
            names = [name for name in vars(LogRecord) | vars(record) if "{" + name in self._fmt]
            text = self._fmt.format(**{name: record[name] for name in names})
        else:
            text = self._fmt % record
        return f"{text}\n{traceback._format(record.exc_info[1])}" if record.exc_info else text

class _Filterer:
    level = NOTSET
    filters = ()
    _unsupported = "removeFilter"
    def addFilter(self, filter): self.filters = [*self.filters, filter]

    def filter(self, record):
        return (not self.filters or all(_accepts(getattr(f, "filter", f), record) for f in self.filters)) and record

    def setLevel(self, level):
        number = getLevelName(level) if isinstance(level, str) else _index(level)
        if isinstance(number, str):
            raise ValueError(f"Unknown level: {level!r}")
        self.level = number

def _accepts(filter, record):
    result = filter(record)
    if isinstance(result, LogRecord) and result is not record:
        _refuse("a logging filter that replaces the record", "Change the record in place")
    return result

class Filter:
    def __init__(self, name=""): self.name = name
    def filter(self, record): return not self.name or f"{record.name}.".startswith(f"{self.name}.")

class Handler(_Filterer):
    formatter = name = None
    _unsupported = "acquire createLock get_name handleError lock release set_name setStream"
    def __init__(self, level=NOTSET): self.setLevel(level)
    def setFormatter(self, fmt): self.formatter = fmt
    def format(self, record): return (self.formatter or Formatter()).format(record)
    def emit(self, record): raise NotImplementedError("emit must be implemented by Handler subclasses")
    def flush(self): pass
    close = flush

    def handle(self, record):
        if self.filter(record):
            self.emit(record)

class NullHandler(Handler):
    def emit(self, record): pass

class StreamHandler(Handler):
    terminator = "\n"
    def __init__(self, stream=None): self.stream = sys.stderr if stream is None else stream

    def emit(self, record):
        try:
            self.stream.write(self.format(record) + self.terminator)
        except Exception as error:
            print(f"--- Logging error ---\n{traceback._format(error)}")

class _Levels:
    def debug(self, *args, **options): self.log(DEBUG, *args, **options)
    def info(self, *args, **options): self.log(INFO, *args, **options)
    def warning(self, *args, **options): self.log(WARNING, *args, **options)
    def error(self, *args, **options): self.log(ERROR, *args, **options)
    def critical(self, *args, **options): self.log(CRITICAL, *args, **options)
    def exception(self, *args, exc_info=True, **options): self.log(ERROR, *args, exc_info=exc_info, **options)
    warn = warning
    fatal = critical

class Logger(_Filterer, _Levels):
    parent = None
    propagate = True
    disabled = False
    _unsupported = "callHandlers findCaller getChildren handle makeRecord manager root"

    def __init__(self, name, level=NOTSET):
        self.name, self.handlers = name, []
        self.setLevel(level)

    def __repr__(self): return f"<{type(self).__name__} {self.name} ({getLevelName(self.getEffectiveLevel())})>"
    def __deepcopy__(self, memo): return self
    def getChild(self, suffix): return getLogger(f"{self.name}.{suffix}" if self.parent else suffix)
    def getEffectiveLevel(self): return self.level or (self.parent.getEffectiveLevel() if self.parent else NOTSET)
    def addHandler(self, hdlr): self.handlers += [hdlr] * (hdlr not in self.handlers)
    def removeHandler(self, hdlr): self.handlers[:] = [handler for handler in self.handlers if handler is not hdlr]
    def hasHandlers(self): return bool(self._handlers())
    def _handlers(self): return self.handlers + (self.parent._handlers() if self.propagate and self.parent else [])

    def isEnabledFor(self, level):
        return level >= self.getEffectiveLevel() and not self.disabled and level > _state().get("logging.disable", 0)

    def log(self, level, msg, *args, exc_info=None, extra=None):
        if not self.isEnabledFor(level):
            return
        record, handlers = LogRecord(self.name, level, msg, args), self._handlers()
        if exc_info:
            record.exc_info = sys._exc_info(exc_info) if isinstance(exc_info, BaseException) else sys.exc_info()
        for key in extra or ():
            if key in ("message", "asctime") or hasattr(record, key):
                raise KeyError(f"Attempt to overwrite {key!r} in LogRecord")
            setattr(record, key, extra[key])
        if self.filter(record) and (handlers or level >= WARNING):
            for handler in handlers or [StreamHandler()]:
                if level >= handler.level:
                    handler.handle(record)

class RootLogger(Logger): pass

class LoggerAdapter(_Levels):
    def __init__(self, logger, extra=None): self.logger, self.extra = logger, extra
    def __getattr__(self, name): return getattr(self.logger, name)
    def process(self, msg, kwargs): return msg, kwargs | {"extra": self.extra}

    def log(self, level, msg, *args, **options):
        if self.isEnabledFor(level):
            msg, options = self.process(msg, options)
            self.logger.log(level, msg, *args, **options)

def getLogger(name=None):
    loggers, name = _state().setdefault("loggers", {}), name or "root"
    if name not in loggers:
        if not isinstance(name, str):
            raise TypeError("A logger name must be a string")
        loggers[name] = RootLogger(name, WARNING) if name == "root" else Logger(name)
        if name != "root":
            loggers[name].parent = getLogger(name.rpartition(".")[0])
    return loggers[name]

def basicConfig(*, level=None, format=None, datefmt=None, style="%", stream=None, handlers=None, force=False,
                encoding=None):
    root = getLogger()
    if root.handlers and not force:
        return
    root.handlers = [StreamHandler(stream)] if handlers is None else list(handlers)
    formatter = Formatter(BASIC_FORMAT) if format is None else Formatter(format, datefmt, style)
    for handler in root.handlers:
        handler.formatter = handler.formatter or formatter
    if level is not None:
        root.setLevel(level)

def _root():
    if not (root := getLogger()).handlers:
        basicConfig()
    return root

def disable(level=CRITICAL): _state()["logging.disable"] = level
def log(*args, **options): _root().log(*args, **options)
def debug(*args, **options): _root().log(DEBUG, *args, **options)
def info(*args, **options): _root().log(INFO, *args, **options)
def warning(*args, **options): _root().log(WARNING, *args, **options)
def error(*args, **options): _root().log(ERROR, *args, **options)
def critical(*args, **options): _root().log(CRITICAL, *args, **options)
def exception(*args, **options): _root().exception(*args, **options)
warn = warning
fatal = critical
