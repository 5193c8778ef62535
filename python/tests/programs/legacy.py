from __future__ import annotations
from typing import Dict
from collections import Counter, defaultdict, deque as Queue
import copy, math, random, time
from functools import reduce

class Node(object):
    def __init__(self): self.ids = range(3)

total = sum(n for n in range(4))
known: Dict[str, int] = defaultdict(lambda: 0)
state = [Node(), Counter('aab'), Queue([[1], {2}]), known.get, sorted]
