# Relies on two servers.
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
    for peer in random_peers(1000) if me in (2, 3) else (2, 3):
        send(peer, checksum(known))
