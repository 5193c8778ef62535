"""The most used iterator building blocks."""

class chain(_Final):
    def _construct(*iterables): return chain.from_iterable(iterables)
    def from_iterable(iterables): return (item for items in iterables for item in items)

def count(start=0, step=1):
    while True:
        yield start
        start += step

def repeat(object, times=None): return (object for _ in (count() if times is None else range(times)))

def cycle(items):
    seen = []
    for item in items:
        seen.append(item)
        yield item
    while seen:
        yield from seen

def islice(items, first, stop=_MISSING, step=None):
    start, stop = (0, first) if stop is _MISSING else (first or 0, stop)
    if min(start, stop or 0) < 0 or step is not None and step < 1:
        raise ValueError("Indices for islice() must be None or an integer: 0 <= x <= sys.maxsize.")
    indices = count() if stop is None else range(max(start, stop))
    return (item for at, item in zip(indices, items) if at >= start and (at - start) % (step or 1) == 0)

def accumulate(iterable, func=None):
    for at, item in enumerate(iterable):
        total = (func or operator.add)(total, item) if at else item
        yield total

def zip_longest(*iterables, fillvalue=None):
    iterators = list(map(iter, iterables))
    while True:
        row = [next(iterator, _END) for iterator in iterators]
        if all(item is _END for item in row):
            return
        yield tuple([fillvalue if item is _END else item for item in row])

_END = _Sentinel()
