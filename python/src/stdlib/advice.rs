//! What to use instead of an unsupported name.

/// Modules and functions, and the advice for them.
const ADVICE: [(&str, &str); 11] = [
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
];

/// Returns the advice for a dotted name, or else for its module.
pub(crate) fn instead_of(name: &str) -> Option<&'static str> {
    let fits = |listed: &str| listed == name || name.split('.').next() == Some(listed);
    ADVICE.iter().find(|(names, _)| names.split(' ').any(fits)).map(|(_, advice)| *advice)
}
