# Repairs only its own writes, so those of a dead node are never repaired.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

def on_message(sender, message):
    merge(message)

def on_tick():
    for peer in random_peers(3):
        send(peer, {key: value for key, value in known.items() if key == f"x{me}"})
