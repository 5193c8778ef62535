"""Tracebacks, which show only the line that raised the exception."""

def _format(error):
    active, line = _active_exception()
    text = f"{type(error).__name__}: {error}".removesuffix(": ")
    return f"Traceback (most recent call last):\n  line {line}\n{text}" if line and error is active else text

def format_exc(): return _format(_active_exception()[0]) + "\n"
def print_exc(limit=None, file=None): print(format_exc(), end="", file=file)
