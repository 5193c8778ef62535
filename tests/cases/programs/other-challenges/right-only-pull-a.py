# Numbers its requests, encodes replies as text and applies them a tick later.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

inbox = []
requests = 0

def on_message(sender, message):
    if "request" in message:
        send(sender, {"reply": [f"{key}={value}" for key, value in known.items()]})
    else:
        inbox.extend(message["reply"])

def on_tick():
    global requests
    while inbox:
        key, value = inbox.pop().split("=")
        merge({key: int(value)})
    for peer in random_peers(2):
        requests += 1
        send(peer, {"request": requests})
