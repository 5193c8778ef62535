"""Binary search in sorted lists."""

def _search(items, low, high, key, is_after):
    high = len(items) if high is None else high
    while low < high:
        middle = (low + high) // 2
        low, high = (low, middle) if is_after(key(items[middle]) if key else items[middle]) else (middle + 1, high)
    return low

def bisect_left(a, x, lo=0, hi=None, *, key=None): return _search(a, lo, hi, key, lambda item: not item < x)
def bisect_right(a, x, lo=0, hi=None, *, key=None): return _search(a, lo, hi, key, lambda item: x < item)
def insort(a, x, lo=0, hi=None, *, key=None): a.insert(bisect_right(a, key(x) if key else x, lo, hi, key=key), x)

bisect = bisect_right
