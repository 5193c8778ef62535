//! What to use instead of an unsupported name.

/// Space-separated names of unsupported modules and functions, each with the advice to show.
const ADVICE: [(&str, &str); 19] = [
    ("pickle marshal struct base64", "send(peer, message) takes dicts, lists and objects as they are"),
    (
        "threading asyncio multiprocessing concurrent sched",
        "Handlers run one at a time; put periodic work in on_tick()",
    ),
    ("queue", "Use collections.deque"),
    ("socket socketserver requests http urllib flask", "Use send(peer, message) and on_message(sender, message)"),
    ("datetime time.ctime time.localtime", "Use time.time(), the node's own clock in seconds"),
    ("uuid secrets", "Use (me, counter) or random.getrandbits(60) as a unique ID"),
    ("random.seed random.Random", "Use the functions of random directly: the simulation seeds each node"),
    ("input sys.stdin", "Client writes arrive through on_write(key, value)"),
    ("open pathlib logging.FileHandler", "A node has no files"),
    ("contextlib.contextmanager", "Write a class with __enter__ and __exit__"),
    ("pprint", "Use print()"),
    ("logging.root", "Use logging.getLogger()"),
    ("statistics numpy", "Use sum(xs) / len(xs) for a mean, and math.sqrt of the mean squared deviation for a spread"),
    ("statistics.NormalDist scipy", "The normal distribution's CDF is math.erfc((mean - x) / (sd * math.sqrt(2))) / 2"),
    ("math.fsum", "Use sum()"),
    ("math.log1p math.expm1", "Use math.log(1 + x) or math.exp(x) - 1"),
    ("math.hypot math.dist math.isqrt", "Use math.sqrt()"),
    ("math.factorial math.comb math.perm", "Use math.prod(range(1, n + 1)) for a factorial"),
    ("math.lcm", "Use a * b // math.gcd(a, b)"),
];

/// Returns the advice for a dotted name, or else for its module.
pub(crate) fn instead_of(name: &str) -> Option<&'static str> {
    let advice = |name: &str| ADVICE.iter().find(|(names, _)| names.split(' ').any(|listed| listed == name));
    advice(name).or_else(|| advice(name.split('.').next()?)).map(|(_, advice)| *advice)
}
