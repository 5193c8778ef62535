# Ignores the topology.
known = {}

def on_write(key, value):
    known[key] = value
    for node in range(1, 28):
        if node != me:
            send(node, known)

def on_message(sender, message):
    known.update(message)
