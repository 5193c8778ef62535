# Never stops, and splits the rumor across two messages.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

parts = {}

def on_message(sender, message):
    parts.update(message)
    if len(parts) == 2:
        merge({parts["key"]: parts["value"]})

def on_tick():
    for key, value in known.items():
        for peer in random_peers(1):
            send(peer, {"key": key})
            send(peer, {"value": value})
