"""CPython's half of cpython.rs. Arguments: PROGRAM NODES ROUNDS. Prints the number of calls and their CPU time."""
import marshal
import sys
import time
from collections import deque
from pathlib import Path

code = compile(Path(sys.argv[1]).read_text(), sys.argv[1], "exec")
size, rounds = map(int, sys.argv[2:])
queue = deque()
turn = 0


def start(me):
    """Runs the program's top level. The simulator's functions leave their work to CPython's native code."""
    others = [(me + index) % size + 1 for index in range(size - 1)] * 2

    def random_peers(count):
        global turn
        turn += 1
        first = turn % (size - 1)
        return others[first : first + min(count, size - 1)]

    node = {
        "me": me,
        "random_peers": random_peers,
        "send": lambda to, message: queue.append((to, me, marshal.dumps(message))),
        "checksum": lambda entries: hash(frozenset(entries.items())),
    }
    exec(code, node)
    return node


def play(nodes):
    calls = 0
    for number in range(rounds):
        if on_write := nodes[number % size].get("on_write"):
            on_write(f"x{number % size + 1}", number + 1)
            calls += 1
        for node in nodes:
            node["on_tick"]()
        calls += size
        while queue:
            to, sender, message = queue.popleft()
            nodes[to - 1]["on_message"](sender, marshal.loads(message))
            calls += 1
    return calls


cluster = [start(me) for me in range(1, size + 1)]
begun = time.process_time()
print(play(cluster), time.process_time() - begun)
