"""The parts of `math` that are not native."""

e = 2.718281828459045
inf = 1e999
pi = 3.141592653589793
tau = 6.283185307179586
nan = inf - inf

def log(x, base): return log(x) / log(base)
def fabs(x): return abs(_real(x))
def isnan(x): return _real(x) != _real(x)
def isinf(x): return fabs(x) == inf
def isfinite(x): return fabs(x) < inf
def prod(items, *, start=1): return functools.reduce(operator.mul, items, start)

def pow(x, y):
    if x == 0 and y < 0 or x < 0 and y % 1 > 0:
        raise ValueError("math domain error")
    return _real(x) ** _real(y)

def isclose(a, b, *, rel_tol=1e-9, abs_tol=0.0):
    return _real(a) == _real(b) or isfinite(a - b) and abs(a - b) <= max(rel_tol * max(abs(a), abs(b)), abs_tol)

def gcd(*integers):
    a = 0
    for b in map(_index, integers):
        while b:
            a, b = b, a % b
    return abs(a)
