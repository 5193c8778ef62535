# Replies to every message, including replies.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

def on_message(sender, message):
    merge(message)
    send(sender, known)

def on_tick():
    send(random_peers(1)[0], known)
