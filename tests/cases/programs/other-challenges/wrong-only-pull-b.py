# Pushes text that the receiver applies only every fifth tick.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

inbox = []
ticks = 0

def on_message(sender, message):
    inbox.extend(message)

def on_tick():
    global ticks
    ticks += 1
    while inbox and ticks % 5 == 0:
        key, value = inbox.pop().split("=")
        merge({key: int(value)})
    for peer in random_peers(3):
        send(peer, [f"{key}={value}" for key, value in known.items()])
