import hashlib, itertools, json, logging, threading
from collections import Counter, deque, namedtuple
from dataclasses import dataclass, field
from enum import Enum, auto

logging.basicConfig(level=logging.INFO)
Entry = namedtuple('Entry', 'value writer')

class Kind(Enum):
    PUSH = auto()

@dataclass(frozen=True)
class Message:
    kind: Kind
    serial: int
    body: dict = field(default_factory=Counter, compare=False)

class Store(dict):
    def __setitem__(self, key, value):
        with lock:
            super().__setitem__(key, Entry(value, me))

known, lock, running = Store(), threading.Lock(), hashlib.md5()
seen, recent, keys = Counter(), deque(maxlen=2), known.keys()
serials = (n % 3 for n in itertools.count())

def on_write(key, value):
    known[key] = value

def on_message(sender, message):
    match message:
        case Message(Kind.PUSH, serial) if serial >= 0:
            seen[message] += 1
        case {'x1': int(value), **rest}:
            on_write('x1', value)

def on_tick():
    recent.append(Message(Kind.PUSH, next(serials)))
    on_message(me, recent[-1])
    running.update(json.dumps(known).encode())
    logging.info('%s %s %s', list(seen.values()), keys, running.hexdigest())
    send(2, recent[0])
