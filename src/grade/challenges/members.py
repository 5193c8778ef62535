alive = [me]               # the nodes that this node believes are alive

def on_message(sender, message):
    pass                   # your turn: which nodes have you heard from?

def on_tick():             # once a second
    pass
