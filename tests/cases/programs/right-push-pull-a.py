# Push-pull in three steps.
known = {}

def on_write(key, value):
    known[key] = value

def merge(theirs):
    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value

def on_message(sender, message):
    kind, body = message
    if kind == "sum":
        if body != checksum(known):
            send(sender, ("all", known))
        return
    merge(body)
    newer = {key: value for key, value in known.items() if value > body.get(key, 0)}
    if kind == "all" and newer:
        send(sender, ("rest", newer))

def on_tick():
    send(random_peers(1)[0], ("sum", checksum(known)))
