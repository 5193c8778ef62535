average = me               # this node's estimate of the average

def on_message(sender, message):
    pass                   # your turn: no node may collect all the values

def on_tick():             # once a second
    pass
