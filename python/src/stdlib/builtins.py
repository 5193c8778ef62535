"""The less common builtin functions, and the less common forms of native ones."""

_unsupported = """__annotations__ __builtins__ __debug__ __file__ __import__ aiter anext breakpoint bytearray compile
    complex copyright credits dir eval exec frozendict globals help id input license locals memoryview open sentinel slice"""

def bin(number): return f"{_index(number):#b}"
def oct(number): return f"{_index(number):#o}"
def hex(number): return f"{_index(number):#x}"
def divmod(a, b): return a // b, a % b
def format(value, spec=""): return f"{value:{_str(spec)}}"
def hasattr(value, name): return getattr(value, name, _MISSING) is not _MISSING
def exit(*status): raise SystemExit(*status)
quit = exit

def vars(value=_MISSING):
    if value is _MISSING:
        _refuse("vars() without an argument")
    if not hasattr(value, "__dict__"):
        raise TypeError("vars() argument must have __dict__ attribute")
    return value.__dict__

def iter(function, sentinel):
    while (value := function()) != sentinel:
        yield value

def pow(base, exp, mod=None):
    if mod is None:
        return base ** exp
    if _lookup(type(base), "__pow__") or _lookup(type(exp), "__rpow__"):
        _refuse("pow() with three arguments on an object")
    if _index(mod) == 0:
        raise ValueError("pow() 3rd argument cannot be 0")
    if _index(exp) < 0:
        _refuse("a modular inverse")
    result, base = 1, _index(base) % mod
    for bit in f"{exp:b}":
        result = result * result % mod * (base if bit == "1" else 1) % mod
    return result

def choices(population, weights=None, *, cum_weights=None, k=1):
    if weights is None and cum_weights is None:
        return choices(population, k=k)
    totals = cum_weights or list(itertools.accumulate(weights))
    if len(totals) != len(population):
        raise ValueError("The number of weights does not match the population")
    if totals[-1] <= 0:
        raise ValueError("Total of weights must be greater than zero")
    return [population[bisect.bisect(totals, random() * totals[-1], 0, len(totals) - 1)] for _ in range(k)]

def random_peer():
    peers = random_peers(1)
    if not peers:
        raise IndexError("random_peer() has no neighbor to choose")
    return peers[0]

def _round_integer(number, places):
    unit = 10 ** -places
    units, rest = divmod(number, unit)
    return (units + (2 * rest + units % 2 > unit)) * unit
