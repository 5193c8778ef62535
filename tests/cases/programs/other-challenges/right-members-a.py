# All-to-all heartbeats.
import time
last_seen = {}
alive = {me}

def on_message(sender, message):
    last_seen[sender] = time.time()

def on_tick():
    global alive
    alive = {me} | {node for node, seen in last_seen.items() if time.time() - seen < 15}
    for peer in random_peers(1000):
        send(peer, "ping")
