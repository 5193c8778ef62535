known = {}                 # the rumor, once this node has heard it

def on_write(key, value):  # the rumor starts here
    known[key] = value

def on_message(sender, message):
    known.update(message)

def on_tick():             # once a second
    pass                   # your turn: random_peers(1) is a neighbor
