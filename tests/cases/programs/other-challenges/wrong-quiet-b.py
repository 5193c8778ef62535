# Gives up 20 seconds after the last change, whether or not the others have it.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

digest, idle = None, 0

def on_message(sender, message):
    merge(message)

def on_tick():
    global digest, idle
    digest, idle = checksum(known), idle + 1 if digest == checksum(known) else 0
    for peer in random_peers(1000) if idle < 20 else []:
        send(peer, known)
