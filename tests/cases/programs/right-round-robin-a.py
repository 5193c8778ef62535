# Visits its peers in a fixed random order.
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

peers = random_peers(1000)

def on_tick():
    peers.append(peers.pop(0))
    send(peers[0], checksum(known))
