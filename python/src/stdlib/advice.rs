//! What to use instead of an unsupported name.

/// Space-separated unsupported names, each list with the advice to show. `module.*` is for a module that a node has no
/// use for at all; any other advice must be right for each name in its list.
const ADVICE: &[(&str, &str)] = &[
    ("pickle.* marshal.* struct.* base64.*", "send(peer, message) takes dicts, lists and objects as they are"),
    (
        "threading.Thread threading.Timer asyncio.* multiprocessing.* concurrent.* sched.*",
        "Handlers run one at a time; put periodic work in on_tick()",
    ),
    ("queue.Queue queue.SimpleQueue queue.LifoQueue", "Use collections.deque"),
    ("queue.PriorityQueue", "Use heapq"),
    (
        "socket.socket socketserver.* requests.* http.client http.server urllib.request flask.*",
        "Use send(peer, message) and on_message(sender, message)",
    ),
    ("socket.gethostname", "Use me, the node's own ID"),
    ("datetime.datetime time.ctime time.localtime", "Use time.time(), the node's own clock in seconds"),
    ("datetime.timedelta", "Use a number of seconds"),
    (
        "uuid.uuid1 uuid.uuid4 uuid.uuid7 secrets.token_hex",
        "Use (me, counter) or random.getrandbits(60) as a unique ID",
    ),
    ("random.seed random.Random", "Use the functions of random directly: the simulation seeds each node"),
    ("input sys.stdin", "Client writes arrive through on_write(key, value)"),
    ("open pathlib.* logging.FileHandler", "A node has no files"),
    ("contextlib.contextmanager", "Write a class with __enter__ and __exit__"),
    ("copy.replace", "Use dataclasses.replace(), or a named tuple's _replace()"),
    ("pprint.pprint pprint.pp", "Use print()"),
    ("logging.root", "Use logging.getLogger()"),
    ("statistics.mean statistics.fmean numpy.mean", "Use sum(xs) / len(xs)"),
    ("statistics.median numpy.median", "Sort the values, and use (xs[len(xs) // 2] + xs[(len(xs) - 1) // 2]) / 2"),
    ("statistics.pstdev numpy.std", "Use math.sqrt(sum((x - mean) ** 2 for x in xs) / len(xs))"),
    ("statistics.stdev", "Use math.sqrt(sum((x - mean) ** 2 for x in xs) / (len(xs) - 1))"),
    (
        "statistics.NormalDist scipy.stats.norm",
        "The normal distribution's CDF is math.erfc((mean - x) / (sd * math.sqrt(2))) / 2",
    ),
    ("math.fsum", "Use sum()"),
    ("math.log1p", "Use math.log(1 + x)"),
    ("math.expm1", "Use math.exp(x) - 1"),
    ("math.hypot math.dist", "Use math.sqrt() of the sum of the squares"),
    ("math.isqrt", "Use int(math.sqrt(n))"),
    ("math.factorial", "Use math.prod(range(1, n + 1))"),
    ("math.perm", "Use math.prod(range(n - k + 1, n + 1))"),
    ("math.comb", "Use math.prod(range(n - k + 1, n + 1)) // math.prod(range(1, k + 1))"),
    ("math.lcm", "Use a * b // math.gcd(a, b)"),
];

/// Returns the advice for a dotted name, or for the function or class that it is an attribute of.
pub(crate) fn instead_of(name: &str) -> Option<&'static str> {
    let covers = |listed: &str| {
        let rest = name.strip_prefix(listed.trim_end_matches(".*"));
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    };
    ADVICE.iter().find(|(names, _)| names.split(' ').any(covers)).map(|(_, advice)| *advice)
}
