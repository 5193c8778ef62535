"""Binary heaps. Items sink to a leaf and then rise, which gives the same layout as CPython's."""

def _rise(heap, at, top):
    while at > top and heap[at] < heap[parent := (at - 1) // 2]:
        heap[at], heap[parent], at = heap[parent], heap[at], parent

def _sink(heap, top):
    at = top
    while (child := 2 * at + 1) < len(heap):
        child += child + 1 < len(heap) and not heap[child] < heap[child + 1]
        heap[at], heap[child], at = heap[child], heap[at], child
    _rise(heap, at, top)

def heappush(heap, item):
    heap.append(item)
    _rise(heap, len(heap) - 1, 0)

def heapreplace(heap, item):
    smallest, heap[0] = heap[0], item
    _sink(heap, 0)
    return smallest

def heappop(heap):
    if not heap:
        raise IndexError("index out of range")
    last = heap.pop()
    return heapreplace(heap, last) if heap else last

def heapify(heap):
    for at in reversed(range(len(heap) // 2)):
        _sink(heap, at)

def nsmallest(n, iterable, key=None): return sorted(iterable, key=key)[:max(n, 0)]
def nlargest(n, iterable, key=None): return sorted(iterable, key=key, reverse=True)[:max(n, 0)]
