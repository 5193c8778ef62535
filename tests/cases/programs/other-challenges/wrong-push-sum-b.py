# Sends nothing, and averages the IDs that it can see.
ids = random_peers(1000) + [me]
average = sum(ids) / len(ids)

def on_message(sender, message):
    pass
