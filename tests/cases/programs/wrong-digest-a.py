# Its digest covers the keys but not their versions.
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
    elif message != checksum(sorted(known)):
        send(sender, known)

def on_tick():
    send(random_peers(1)[0], checksum(sorted(known)))
