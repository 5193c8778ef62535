# Resends its table until each peer has confirmed it.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

confirmed = {}

def on_message(sender, message):
    if isinstance(message, dict):
        merge(message)
        send(sender, checksum(message))
    else:
        confirmed[sender] = message

def on_tick():
    for peer in random_peers(1000):
        if known and confirmed.get(peer) != checksum(known):
            send(peer, known)
