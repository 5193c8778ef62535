# Collects all the values.
values = {me}
average = me

def on_message(sender, message):
    global average
    values.update(message)
    average = sum(values) / len(values)

def on_tick():
    send(random_peers(1)[0], values)
