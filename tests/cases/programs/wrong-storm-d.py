# Forwards every message to every node, and swallows errors.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

def on_message(sender, message):
    merge(message)
    on_tick()

def on_tick():
    try:
        for peer in random_peers(1000):
            send(peer, known)
    except Exception:
        pass
