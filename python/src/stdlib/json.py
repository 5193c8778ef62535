"""JSON."""

class JSONDecodeError(ValueError):
    def __init__(self, msg, doc, pos):
        lines = doc[:pos].split("\n")
        self.msg, self.doc, self.pos, self.lineno, self.colno = msg, doc, pos, len(lines), len(lines[-1]) + 1
        self.args = (f"{msg}: line {self.lineno} column {self.colno} (char {pos})",)

def _fail(*details): raise JSONDecodeError(*details)
def _reject(value): raise TypeError(f"Object of type {type(value).__name__} is not JSON serializable")

class JSONEncoder:
    _unsupported = "allow_nan check_circular ensure_ascii indent item_separator iterencode key_separator sort_keys"
    def __init__(self, **options): self._options = options
    def default(self, o): _reject(o)
    def encode(self, o): return dumps(o, **self._options | {"default": self._options.get("default") or self.default})

def dumps(obj, *, ensure_ascii=True, allow_nan=True, cls=None, indent=None, separators=None, default=None,
          sort_keys=False):
    if cls:
        return cls(ensure_ascii=ensure_ascii, allow_nan=allow_nan, indent=indent, separators=separators,
                   default=default, sort_keys=sort_keys).encode(obj)
    comma, colon = separators or (", " if indent is None else ",", ": ")
    if indent is not None and not isinstance(indent, str):
        indent = " " * indent
    return _json_dumps(obj, indent, comma, colon, sort_keys, ensure_ascii, allow_nan, default or _reject)

def dump(obj, fp, **options): fp.write(dumps(obj, **options))

def loads(s, *, object_hook=None):
    if not isinstance(s, str):
        if not isinstance(s, bytes):
            raise TypeError(f"the JSON object must be str, bytes or bytearray, not {type(s).__name__}")
        s = s.decode()
    return _apply_hook(_json_loads(s), object_hook) if object_hook else _json_loads(s)

def _apply_hook(value, hook):
    if isinstance(value, dict):
        return hook({key: _apply_hook(item, hook) for key, item in value.items()})
    return [_apply_hook(item, hook) for item in value] if isinstance(value, list) else value
