"""Locks. A node has one thread, so an operation that would block could never continue."""

def _block(what, timeout):
    if timeout is None or timeout < 0:
        _deadlock(f"deadlock: {what}, and there is no other thread")
    return timeout > 0 and _refuse("waiting with a timeout", "Handlers take no time; try again in on_tick()")

class _Guard:
    def __enter__(self): return self.acquire()
    def __exit__(self, kind, error, traceback): self.release()
    def __deepcopy__(self, memo): raise TypeError("cannot pickle '_thread.lock' object")

class Lock(_Guard):
    _depth = 0
    _unsupported = "acquire_lock locked_lock release_lock"
    _error = "release unlocked lock"
    def locked(self): return self._depth > 0

    def acquire(self, blocking=True, timeout=-1):
        if self._depth:
            return _block("this Lock is already held (an RLock can be acquired twice)", timeout if blocking else 0)
        self._depth = 1
        return True

    def release(self):
        if not self._depth:
            raise RuntimeError(self._error)
        self._depth -= 1

class RLock(Lock):
    _error = "cannot release un-acquired lock"

    def acquire(self, blocking=True, timeout=-1):
        self._depth += 1
        return True

class Semaphore(_Guard):
    def __init__(self, value=1): self._value = self._initial = value
    def release(self, n=1): self._value += n

    def acquire(self, blocking=True, timeout=None):
        if self._value <= 0:
            return _block("this Semaphore is at zero", timeout if blocking else 0)
        self._value -= 1
        return True

class BoundedSemaphore(Semaphore):
    def release(self, n=1):
        if self._value + n > self._initial:
            raise ValueError("Semaphore released too many times")
        self._value += n

class Condition(_Guard):
    _unsupported = "locked notifyAll wait wait_for"
    def __init__(self, lock=None): self._lock = lock or RLock()
    def acquire(self, *args, **options): return self._lock.acquire(*args, **options)
    def release(self): self._lock.release()
    def notify_all(self): self.notify()

    def notify(self, n=1):
        if not self._lock.locked():
            raise RuntimeError("cannot notify on un-acquired lock")

class Event:
    _flag = False
    _unsupported = "isSet"
    def is_set(self): return self._flag
    def set(self): self._flag = True
    def clear(self): self._flag = False
    def wait(self, timeout=None): return self._flag or _block("this Event is not set", timeout)
