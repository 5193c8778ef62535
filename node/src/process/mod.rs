//! One node with its sockets. Threads read; the node itself lives in the main thread, which sleeps until a timer, a letter or a question.

mod answers;

use crate::args::{ClusterArgs, NodeArgs, read_program};
use crate::book::Book;
use crate::clock::{self, Clock};
use crate::door::{self, Asked, Page, Question};
use crate::http;
use crate::letter::{self, Head};
use crate::protocols::PROTOCOLS;
use gossip_workshop::dice::{self, Dice, Purpose};
use gossip_workshop::member::{Entry, Member, Wish};
use gossip_workshop::protocol::{Effectiveness, Means, NodeId, Note, Start, Update, Wire};
use gossip_workshop::protocols::recorded::report;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::network::{Network, Verdict};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{ErrorKind, Read};
use std::net::{IpAddr, SocketAddr, TcpListener, UdpSocket};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, SyncSender, channel};
use std::thread;
use std::time::Duration;

/// What does not fit into one packet of an Ethernet goes by stream: a datagram in pieces is lost with any of them.
const LONGEST_DATAGRAM: usize = 1_472;
/// How long another node may take to answer a question or to take a stream.
const PATIENCE: Duration = Duration::from_secs(1);
/// How often neighbours are asked that have not answered yet.
const AGAIN: Duration = Duration::from_secs(3);
/// More letters than this do not wait to be read: as from a socket's own queue, what comes then is lost.
const MOST_WAITING: usize = 10_000;
/// Who watches and does not read is let go after so many lines.
const MOST_UNREAD: usize = 10_000;
/// Grows when a page would misunderstand what a node tells.
const VERSION: u32 = 1;

enum Event {
    Letter(SocketAddr, Vec<u8>),
    /// Nothing listens at this node.
    Refused(NodeId),
    Asked(Asked),
    /// Neighbours have answered for the first time.
    Met(BTreeMap<u32, Met>),
    /// What a node knows that speaks no more than JSON.
    Knows(u32, BTreeMap<String, u32>),
}

/// What a neighbour has answered.
struct Met {
    /// The newest version of each writer that it has.
    states: BTreeMap<String, u32>,
    /// Whether it speaks no more than JSON, as the workshop's own Python node.
    is_plain: bool,
}

/// Runs a node until it leaves or is stopped.
pub fn run(args: &NodeArgs) -> Result<(), String> {
    let (port, me) = args.port.zip(args.id).ok_or("A node needs a port and a number.")?;
    let (socket, listener) = listen(args.cluster.host, port)?;
    let page = Page::find(args.cluster.page.as_deref())?;
    let book = Book::read(me, args.cluster.host, port, &args.neighbors)?;
    let (events, inbox) = channel();
    ask_around(&book, events.clone());
    let mut process = Process::new(&args.cluster, me, book, socket)?;
    let door = events.clone();
    let page = Arc::new(page);
    let node = move |asked| door.send(Event::Asked(asked)).is_ok();
    door::open(listener, move |request, _| door::answer(request, &page, &node));
    let reader = process.socket.try_clone().map_err(|error| format!("The socket can't be shared: {error}."))?;
    let letters = events.clone();
    let waiting = process.waiting.clone();
    thread::spawn(move || read(&reader, &letters, &waiting));
    process.events = Some(events);
    process.is_attached = args.attached;
    if args.attached {
        thread::spawn(|| {
            let _ = std::io::stdin().read(&mut [0]);
            std::process::exit(0);
        });
    }
    process.live(&inbox)
}

pub fn listen(host: IpAddr, port: u16) -> Result<(UdpSocket, TcpListener), String> {
    let sentence = |error: std::io::Error| match error.kind() {
        ErrorKind::AddrInUse => format!(
            "Port {port} is taken: another node or program listens there. End that one, or choose another with --port."
        ),
        ErrorKind::PermissionDenied => format!("Port {port} is not for everybody; choose one from 1024 on."),
        ErrorKind::AddrNotAvailable => {
            format!("{host} is no address of this machine; leave out --host, or take 0.0.0.0 for all.")
        }
        _ => format!("Nothing can listen at {host}:{port}: {error}."),
    };
    let listener = TcpListener::bind((host, port)).map_err(sentence)?;
    Ok((UdpSocket::bind((host, port)).map_err(sentence)?, listener))
}

fn read(socket: &UdpSocket, letters: &Sender<Event>, waiting: &AtomicUsize) {
    let mut letter = vec![0; 1 << 16];
    loop {
        // Some systems report here that an earlier letter found nobody: that is no reason to stop.
        let Ok((length, from)) = socket.recv_from(&mut letter) else { continue };
        if waiting.load(Ordering::Relaxed) >= MOST_WAITING {
            continue;
        }
        waiting.fetch_add(1, Ordering::Relaxed);
        if letters.send(Event::Letter(from, letter[..length].to_vec())).is_err() {
            return;
        }
    }
}

/// Asks the neighbours who they are, and what they know of everybody's writes: a process that starts anew remembers nothing, and must not
/// count from one again. They may be about to ask the same, so nobody waits for this to answer others.
fn ask_around(book: &Book, events: Sender<Event>) {
    let ask = |(node, at): (u32, SocketAddr)| {
        let ask = move || {
            let answer = http::call(at, "GET", "/", b"", PATIENCE).ok()?;
            let mut state: serde_json::Value = serde_json::from_slice(&answer).ok()?;
            let states = serde_json::from_value(state["states"].take()).ok()?;
            Some(Met { states, is_plain: state["protocol"].is_null() })
        };
        (node, at, thread::spawn(ask))
    };
    let mut silent: Vec<_> = book.all().iter().map(|(node, at)| (*node, *at)).collect();
    thread::spawn(move || {
        loop {
            let asked: Vec<_> = std::mem::take(&mut silent).into_iter().map(ask).collect();
            let mut met = BTreeMap::new();
            for (node, at, answer) in asked {
                match answer.join().ok().flatten() {
                    Some(answer) => _ = met.insert(node, answer),
                    None => silent.push((node, at)),
                }
            }
            // A node that has ended in the meantime need not know.
            if events.send(Event::Met(met)).is_err() || silent.is_empty() {
                return;
            }
            thread::sleep(AGAIN);
        }
    });
}

struct Process {
    me: NodeId,
    /// How many nodes there can be.
    nodes: u32,
    entry: Entry,
    node: Box<dyn Member>,
    book: Book,
    socket: UdpSocket,
    clock: Clock,
    /// What the network does to messages, if it was told to be worse than it is.
    network: Network,
    luck: u64,
    /// When the last message was sent: the next one has a later time.
    last_sent: u64,
    letters: u64,
    /// How many have come and were not read yet.
    waiting: Arc<AtomicUsize>,
    /// Messages that are to take longer, by when they leave.
    held: BTreeMap<(u64, u64), (NodeId, Vec<u8>, bool)>,
    watchers: Vec<SyncSender<Arc<str>>>,
    /// Who speaks no more than JSON.
    plain: BTreeSet<u32>,
    /// Who speaks, but not our language.
    strangers: BTreeSet<SocketAddr>,
    events: Option<Sender<Event>>,
    /// Who wanted something before the node had started.
    early: Vec<Asked>,
    /// Whether it was started together with its neighbours, which can't all answer yet.
    is_attached: bool,
    has_begun: bool,
    is_over: bool,
    /// The error that ended the node's program.
    crash: Option<String>,
}

impl Process {
    fn new(args: &ClusterArgs, me: u32, book: Book, socket: UdpSocket) -> Result<Self, String> {
        let (clock, luck) = (Clock::start(), clock::luck());
        let me = NodeId::new(me);
        let protocol = if args.program.is_some() { "program" } else { &args.protocol };
        let entry = PROTOCOLS.iter().find(|entry| entry.info.name == protocol).ok_or("There is no such protocol.")?;
        let setup = setup(args, entry, me.number(), &book)?;
        let (settings, node) = entry.open(&setup, me, luck).map_err(|problems| {
            let sentences = problems.iter().map(|problem| format!("{}: {}", problem.field, problem.message));
            sentences.collect::<Vec<_>>().join("\n")
        })?;
        Ok(Self {
            me,
            nodes: settings.nodes,
            entry: *entry,
            node,
            book,
            socket,
            clock,
            network: Network::new(&settings),
            luck: dice::key(luck, Purpose::Network),
            last_sent: 0,
            letters: 0,
            waiting: Arc::default(),
            held: BTreeMap::new(),
            watchers: Vec::new(),
            plain: BTreeSet::new(),
            strangers: BTreeSet::new(),
            events: None,
            early: Vec::new(),
            is_attached: false,
            has_begun: false,
            is_over: false,
            crash: None,
        })
    }

    /// The others have answered, or do not.
    fn begin(&mut self, memories: &BTreeMap<u32, Met>) {
        let neighbors: Vec<String> = self.book.all().keys().map(u32::to_string).collect();
        say!("Node {} listens at http://{}, and knows {}.", self.me, self.address(), list(&neighbors));
        let silent: Vec<_> =
            neighbors.iter().filter(|node| !memories.keys().any(|heard| heard.to_string() == **node)).collect();
        if !silent.is_empty() && !self.is_attached {
            say!("Node {}: no answer yet from {}.", self.me, list(&silent));
        }
        let how = match memories.keys().chain(self.book.all().keys()).next() {
            Some(seed) if self.entry.has_members() => Start::Joining(NodeId::new(*seed)),
            None if self.entry.has_members() => Start::Recovered,
            _ => Start::First,
        };
        self.node.start(self.clock.now(), how);
        self.has_begun = true;
        let of_mine = |met: &Met| met.states.get(&self.me.to_string()).copied().unwrap_or(0);
        let newest = memories.iter().map(|(node, met)| (of_mine(met), *node)).max();
        if let Some((writes @ 1.., from)) = newest {
            say!("Node {}: node {from} remembers that I wrote {writes}; I go on from there.", self.me);
            self.node.recall(self.clock.now(), NodeId::new(from), writes);
        }
        self.carry_out(None);
        for asked in std::mem::take(&mut self.early) {
            self.reply(asked);
        }
    }

    fn reply(&mut self, (question, reply): Asked) {
        if !self.has_begun && !matches!(question, Question::State | Question::Watch) {
            return self.early.push((question, reply));
        }
        let answer = self.answer(question);
        // Whoever has hung up needs no answer.
        let _ = reply.send(answer);
    }

    fn address(&self) -> String {
        self.socket.local_addr().map(|at| at.to_string().replace("127.0.0.1", "localhost")).unwrap_or_default()
    }

    fn live(&mut self, inbox: &Receiver<Event>) -> Result<(), String> {
        while !self.is_over {
            match inbox.recv_timeout(self.rest()) {
                Ok(Event::Met(met)) => {
                    self.plain.extend(met.iter().filter(|(_, met)| met.is_plain).map(|(node, _)| node));
                    if !self.has_begun {
                        self.begin(&met);
                    }
                }
                Ok(Event::Knows(node, states)) => self.speak_for(node, &states),
                Ok(Event::Asked(asked)) => self.reply(asked),
                Ok(Event::Letter(from, letter)) => {
                    self.waiting.fetch_sub(1, Ordering::Relaxed);
                    if self.has_begun {
                        self.hear(from, &letter);
                    }
                }
                Ok(Event::Refused(node)) => self.node.refused(self.clock.now(), node),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
            }
            self.node.wake(self.clock.now());
            self.carry_out(None);
            self.post_held();
        }
        // What was said last is still to reach those who watch.
        self.watchers.clear();
        thread::sleep(Duration::from_millis(50));
        self.crash.take().map_or(Ok(()), Err)
    }

    /// How long there is nothing to do.
    fn rest(&self) -> Duration {
        let held = self.held.first_key_value().map(|((at, _), _)| *at);
        let next = [self.node.due(), held].into_iter().flatten().min();
        let now = self.clock.now().steady.micros();
        next.map_or(Duration::from_secs(3_600), |at| Duration::from_micros(at.saturating_sub(now)))
    }

    fn hear(&mut self, at: SocketAddr, letter: &[u8]) {
        match self.open(letter) {
            Ok((Head { from, sent }, body)) if self.book.admits(from, at) => self.take_in(from, sent, body),
            Ok(_) => {}
            Err(why) if self.strangers.len() < 100 && self.strangers.insert(at) => {
                say!("Node {}: what comes from {at} is not read: {why}.", self.me);
            }
            Err(_) => {}
        }
    }

    /// Head and body of a letter, or why it has none for us.
    fn open<'a>(&self, letter: &'a [u8]) -> Result<(Head, &'a [u8]), String> {
        let read = letter::open(letter, self.entry.info.name);
        let (head, body) = read.ok_or("another protocol, another version, or no node at all")?;
        match head.from {
            from if from == self.me.number() => Err("its number is mine".into()),
            from if (1..=self.nodes).contains(&from) => Ok((head, body)),
            from => {
                Err(format!("it is node {from}, and there is room for {}; start all with a larger --nodes", self.nodes))
            }
        }
    }

    fn take_in(&mut self, from: u32, sent: u64, body: &[u8]) {
        let now = self.clock.now();
        if let Some(effect) = self.try_to(|node| node.hear(now, NodeId::new(from), body)) {
            self.heard(from, sent, effect);
        }
    }

    /// Tells what a message has done, and does what the node wants after that.
    fn heard(&mut self, from: u32, sent: u64, effect: Effectiveness) {
        let (notes, wishes) = sorted(self.node.wishes());
        self.tell(self.clock.now().wall.micros(), &notes, Some(report::hears(from, sent, effect, &notes)));
        wishes.into_iter().for_each(|wish| self.grant(wish));
    }

    /// Lets the node take what a stranger may have made up. If it breaks down all the same, nothing has happened.
    fn try_to<Done>(&mut self, act: impl FnOnce(&mut dyn Member) -> Option<Done>) -> Option<Done> {
        let before = self.node.copy();
        catch_unwind(AssertUnwindSafe(|| act(&mut *self.node))).unwrap_or_else(|_| {
            self.node = before;
            None
        })
    }

    /// Does what the node wants, and tells who watches what it did. The answer is what it said, if anything.
    fn carry_out(&mut self, answer: Option<&mut Vec<Note>>) {
        let (notes, wishes) = sorted(self.node.wishes());
        self.tell(self.clock.now().wall.micros(), &notes, report::does(&notes));
        wishes.into_iter().for_each(|wish| self.grant(wish));
        if let Some(answer) = answer {
            *answer = notes;
        }
    }

    fn grant(&mut self, wish: Wish) {
        match wish {
            Wish::Send { to, bytes, wire, tells } => self.send(to, &bytes, wire, &tells),
            Wish::Say(answer) => say!("Node {}: {answer}", self.me),
            Wish::Quit => {
                say!("Node {} has said goodbye, and ends.", self.me);
                self.tell(self.clock.now().wall.micros(), &[], Some("leaves".into()));
                self.is_over = true;
            }
            Wish::Fault(why) => {
                self.crash = Some(format!("Node {} crashed: {why}", self.me));
                self.is_over = true;
            }
            Wish::Note(_) => {}
        }
    }

    /// A time that no other message has: it is also the message's name.
    fn stamp(&mut self) -> u64 {
        self.last_sent = self.clock.now().wall.micros().max(self.last_sent + 1);
        self.last_sent
    }

    fn send(&mut self, to: NodeId, body: &[u8], wire: Wire, tells: &[Update]) {
        let is_plain = self.plain.contains(&to.number());
        if is_plain && tells.is_empty() {
            return;
        }
        let now = self.clock.now();
        self.letters += 1;
        let head = Head { from: self.me.number(), sent: self.stamp() };
        let letter = match is_plain {
            true => answers::states(tells).to_string().into(),
            false => letter::seal(head, self.entry.info.name, body),
        };
        let size = (wire.kind, letter.len() as u32);
        self.tell(head.sent, &[], Some(report::sends(to, size, tells)));
        let by_stream = is_plain || wire.stream || letter.len() > LONGEST_DATAGRAM;
        match self.network.verdict(self.me, to, by_stream, &mut Dice::at(self.luck, self.letters)) {
            Verdict::Arrives(delay) if delay.micros() == 0 => self.post(to, letter, by_stream),
            Verdict::Arrives(delay) => {
                let leaves = (now.steady + delay).micros();
                self.held.insert((leaves, self.letters), (to, letter, by_stream));
            }
            Verdict::Lost(_) | Verdict::Cut | Verdict::Full => {}
        }
    }

    fn post_held(&mut self) {
        let now = self.clock.now().steady.micros();
        while let Some(first) = self.held.first_entry().filter(|first| first.key().0 <= now) {
            let (to, letter, by_stream) = first.remove();
            self.post(to, letter, by_stream);
        }
    }

    fn post(&self, to: NodeId, letter: Vec<u8>, by_stream: bool) {
        let Some(at) = self.book.find(to.number()) else { return };
        if !by_stream {
            // A datagram that can't leave is lost, as many are.
            let _ = self.socket.send_to(&letter, at);
            return;
        }
        let Some(events) = self.events.clone() else { return };
        let path = if self.plain.contains(&to.number()) { "/gossip" } else { "/letter" };
        thread::spawn(move || {
            let event = match http::call(at, "POST", path, &letter, PATIENCE) {
                Ok(answer) => answers::knows(&answer).map(|states| Event::Knows(to.number(), states)),
                Err(error) => (error.kind() == ErrorKind::ConnectionRefused).then_some(Event::Refused(to)),
            };
            // A node that has ended in the meantime need not know.
            event.into_iter().for_each(|event| _ = events.send(event));
        });
    }

    /// Prints what is new here, and tells who watches what was done at this moment.
    fn tell(&mut self, at: u64, notes: &[Note], deed: Option<String>) {
        for note in notes {
            match note {
                Note::Learned { update, from, means, .. } if *means != Means::Own => {
                    say!("Node {} learned {}:{} from node {from}", self.me, update.subject, update.version);
                }
                Note::Believes { subject, belief, .. } => {
                    say!("Node {} takes node {subject} for {}", self.me, report::belief_word(*belief));
                }
                _ => {}
            }
        }
        deed.into_iter().for_each(|deed| self.report(at, self.me.number(), &deed));
    }

    fn report(&mut self, at: u64, node: u32, deed: &str) {
        if !self.watchers.is_empty() {
            let line: Arc<str> = format!("{at} {node} {deed}").into();
            self.watchers.retain(|watcher| watcher.try_send(line.clone()).is_ok());
        }
    }
}

/// What watchers want to know, and what is to be done.
fn sorted(wishes: Vec<Wish>) -> (Vec<Note>, Vec<Wish>) {
    let mut notes = Vec::new();
    let rest = wishes.into_iter().filter_map(|wish| match wish {
        Wish::Note(note) => {
            notes.push(note);
            None
        }
        wish => Some(wish),
    });
    let rest = rest.collect();
    (notes, rest)
}

fn list(names: &[impl AsRef<str>]) -> String {
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    if names.is_empty() { "nobody".into() } else { names.join(", ") }
}

/// The settings under which this node runs. The world is the real one, unless a knob makes it worse.
fn setup(args: &ClusterArgs, entry: &Entry, me: u32, book: &Book) -> Result<Setup, String> {
    let nodes = book.all().keys().copied().chain([me, args.nodes]).max().unwrap_or(me);
    let mut knobs = BTreeMap::from([("latency".to_string(), "0ms".to_string())]);
    if entry.has_members() {
        knobs.insert("absent".into(), (nodes - 1).to_string());
    }
    knobs.extend(args.set.iter().cloned());
    let neighbors: Vec<String> = book.all().keys().map(u32::to_string).collect();
    // Members find each other.
    let topology = if entry.has_members() { "mesh".into() } else { format!("lists {me}:{}", neighbors.join(",")) };
    Ok(Setup {
        protocol: entry.info.name.into(),
        nodes: nodes.to_string(),
        seed: "1".into(),
        topology,
        knobs,
        program: read_program(args.program.as_deref())?,
        ..Setup::default()
    })
}
