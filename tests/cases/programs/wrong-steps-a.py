# Busy-waits on every tick, within the limit of one call.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

def on_message(sender, message):
    if isinstance(message, dict):
        merge(message)
    elif message != checksum(known):
        send(sender, known)

def on_tick():
    for _ in range(30000):
        pass
    send(random_peers(1)[0], checksum(known))
