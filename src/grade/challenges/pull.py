known = {}                 # all this node knows; empty again after a crash

def on_write(key, value):  # a client writes here
    known[key] = value     # do not push it: other nodes must ask

def on_message(sender, message):
    pass                   # your turn: is this a request or a reply?

def on_tick():             # once a second
    pass                   # your turn: ask
