"""The standard streams, which both write to the node's output."""

class _Stream(_Final):
    def __getattr__(self, name): _refuse(f"'{self}.{name}'")
    def flush(self): pass
    def isatty(self): return False

    def write(self, text):
        if not isinstance(text, str):
            raise TypeError(f"write() argument must be str, not {type(text).__name__}")
        _write(text)
        return len(text)

    def writelines(self, lines):
        for line in lines:
            self.write(line)

stdout = _Stream()
stderr = _Stream()
maxsize = 9223372036854775807
exit = exit

def exc_info(): return _exc_info(_active_exception()[0])
def _exc_info(error): return (None, None, None) if error is None else (type(error), error, types._TRACEBACK)
