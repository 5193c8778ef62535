# Pairwise averaging that conserves the sum.
average = me

def on_message(sender, message):
    global average
    if "mine" in message:
        transfer = (average - message["mine"]) / 2
        average -= transfer
        send(sender, {"transfer": transfer})
    else:
        average += message["transfer"]

def on_tick():
    send(random_peers(1)[0], {"mine": average})
