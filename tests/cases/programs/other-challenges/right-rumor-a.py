# Keeps acknowledging after it has stopped spreading the rumor.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

heard = 0

def on_message(sender, message):
    global heard
    if message != "ack":
        heard += 1
        merge({message["key"]: message["value"]})
        send(sender, "ack")

def on_tick():
    for key, value in known.items():
        for peer in random_peers(2) if heard < 10 else []:
            send(peer, {"key": key, "value": value})
