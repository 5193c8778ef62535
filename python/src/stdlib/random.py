"""Random numbers from the host. The first eight are also builtins, and the module itself is callable as `random()`."""

choice = choice
choices = choices
randint = randint
random = random
randrange = randrange
sample = sample
shuffle = shuffle
uniform = uniform

def getrandbits(k): return randrange(1 << k)
def expovariate(lambd=1.0): return -math.log(1 - random()) / lambd
