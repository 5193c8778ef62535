//! One real node and its sockets. Background threads do the reading. The protocol runs on the main thread, which sleeps
//! until a timer is due or a message or HTTP request arrives.

mod answers;
mod foreign;
mod neighbors;
mod writes;

use crate::address_book::AddressBook;
use crate::args::{ClusterArgs, NodeArgs};
use crate::clock::{self, Clock};
use crate::header::{self, Header};
use crate::http::{self, Client, ServerEvent};
use crate::page::Page;
use crate::routes::{self, Asked, Question};
use crate::startup;
use foreign::States;
use gossip_workshop::dice::{self, Purpose};
use gossip_workshop::host::erased::{Entry, HostEffect, Member};
use gossip_workshop::protocol::{Belief, DeliveryResult, Means, NodeId, Note, Start, Update, Wire};
use gossip_workshop::protocols::recorded::report;
use gossip_workshop::sim::network::Network;
use gossip_workshop::sim::transit::{Arrival, StreamTerms, Transit};
use gossip_workshop::time::Instant;
use neighbors::{Neighbors, Snapshot};
use std::collections::BTreeSet;
use std::io::{ErrorKind, Read};
use std::net::{SocketAddr, UdpSocket};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::thread;
use std::time::Duration;
use writes::{History, Writes};

/// The largest UDP payload that fits in one Ethernet frame. Longer messages go over HTTP, because losing one fragment
/// would lose the whole datagram.
const MAX_DATAGRAM_BYTES: usize = 1_472;
/// An event stream that opens within this many microseconds of the start also gets the events that it missed.
const STARTUP_MICROS: u64 = 2_000_000;
const MAX_STARTUP_EVENTS: usize = 256;
/// The maximum number of received datagrams waiting for the main thread. Further ones are dropped, as by a full socket
/// buffer.
const MAX_QUEUED_DATAGRAMS: usize = 10_000;
/// The maximum number of lines queued for an event stream. A client that falls further behind is disconnected.
const MAX_QUEUED_LINES: usize = 10_000;
/// The version of the event stream format. Increment it for any change that an older page would misread.
const VERSION: u32 = 1;

enum Event {
    Datagram(SocketAddr, Vec<u8>),
    /// The given node refused a connection.
    Refused(NodeId),
    Asked(Asked),
    /// A poll of this neighbor has finished.
    Polled(u32, std::io::Result<Snapshot>),
    /// A foreign node (another program that gossips in JSON) has replied with the versions that it holds.
    Knows(u32, States),
}

/// A message that this node sends.
#[derive(Clone)]
struct Outgoing {
    bytes: Vec<u8>,
    /// Whether it goes over HTTP, as do stream messages, long datagrams and JSON gossip.
    by_stream: bool,
}

/// Runs a node until it leaves or is stopped.
pub fn run(args: &NodeArgs) -> Result<(), String> {
    let (port, me) = args.port.zip(args.id).ok_or("Both --port and --id are required.")?;
    let (socket, listener) = startup::listen(args.cluster.host, port)?;
    let page = Page::find(args.cluster.page.as_deref())?;
    let address_book = AddressBook::read(me, args.cluster.host, port, &args.neighbors)?;
    let (events, inbox) = channel();
    let runtime = http::start_runtime()?;
    let mut process = Process::new(&args.cluster, me, address_book, socket, events.clone(), Client(runtime.clone()))?;
    let (sender, page) = (events.clone(), Arc::new(page));
    http::serve(&runtime, listener, args.cluster.allow_null_origin, move |request, _| {
        let sender = sender.clone();
        routes::answer(request, page.clone(), move |asked| _ = sender.send(Event::Asked(asked)))
    })?;
    let reader = process.socket.try_clone().map_err(|error| format!("Cannot read from the UDP socket: {error}."))?;
    let waiting = process.waiting.clone();
    thread::spawn(move || read(&reader, &events, &waiting));
    process.is_attached = args.attached;
    if args.attached {
        thread::spawn(|| {
            let _ = std::io::stdin().read(&mut [0]);
            std::process::exit(0);
        });
    }
    process.live(&inbox)
}

fn read(socket: &UdpSocket, events: &Sender<Event>, waiting: &AtomicUsize) {
    let mut buffer = vec![0; 1 << 16];
    loop {
        // Some systems report here that an earlier datagram was undeliverable. Keep reading.
        let Ok((length, from)) = socket.recv_from(&mut buffer) else { continue };
        if waiting.load(Ordering::Relaxed) >= MAX_QUEUED_DATAGRAMS {
            continue;
        }
        waiting.fetch_add(1, Ordering::Relaxed);
        if events.send(Event::Datagram(from, buffer[..length].to_vec())).is_err() {
            return;
        }
    }
}

struct Process {
    me: NodeId,
    /// The highest node ID allowed.
    nodes: u32,
    entry: Entry,
    node: Box<dyn Member>,
    address_book: AddressBook,
    socket: UdpSocket,
    clock: Clock,
    /// Adds the configured loss and latency to outgoing messages.
    transit: Transit<Outgoing>,
    /// The last timestamp issued, in microseconds since 1970. The next one must be greater.
    last_sent: u64,
    /// The number of received datagrams that the main thread has not handled yet.
    waiting: Arc<AtomicUsize>,
    watchers: Vec<tokio::sync::mpsc::Sender<ServerEvent>>,
    /// The process's first events, kept because a restarted node may catch up before a page has reconnected.
    startup_events: Vec<String>,
    neighbors: Neighbors,
    /// The IDs of the nodes known to exist. `GET /state` lists them with version 0 until they write.
    writers: BTreeSet<u32>,
    writes: Writes,
    history: History,
    /// Whether this process has heard from any node. Until then, no other program's node can have this process's
    /// writes.
    has_had_contact: bool,
    /// Whether the message being handled came without a sender.
    is_sender_unknown: bool,
    /// The addresses that have sent invalid datagrams. Each is logged only once.
    invalid_senders: BTreeSet<SocketAddr>,
    events: Sender<Event>,
    client: Client,
    /// HTTP requests that arrived before the protocol started, and are answered once it has.
    early: Vec<Asked>,
    /// Whether `gossip-node up` started this node, in which case some neighbors may not be running yet.
    is_attached: bool,
    has_begun: bool,
    is_over: bool,
    /// The error that ended the node's program.
    crash: Option<String>,
}

impl Process {
    fn new(
        args: &ClusterArgs,
        me: u32,
        address_book: AddressBook,
        socket: UdpSocket,
        events: Sender<Event>,
        client: Client,
    ) -> Result<Self, String> {
        let (clock, rng_seed) = (Clock::start(), clock::rng_seed());
        let me = NodeId::new(me);
        let (entry, settings, node) = startup::open_node(args, me, &address_book, rng_seed)?;
        Ok(Self {
            me,
            nodes: settings.nodes,
            entry,
            node,
            address_book,
            socket,
            clock,
            transit: Transit::new(Network::new(&settings), dice::key(rng_seed, Purpose::Network)),
            last_sent: 0,
            waiting: Arc::default(),
            watchers: Vec::new(),
            startup_events: Vec::new(),
            neighbors: Neighbors::default(),
            writers: BTreeSet::from([me.number()]),
            writes: Writes::default(),
            history: History::default(),
            has_had_contact: false,
            is_sender_unknown: false,
            invalid_senders: BTreeSet::new(),
            events,
            client,
            early: Vec::new(),
            is_attached: false,
            has_begun: false,
            is_over: false,
            crash: None,
        })
    }

    /// Starts the protocol, once the first round of neighbor polls has finished or timed out.
    fn begin(&mut self) {
        let neighbors: Vec<u32> = self.address_book.all().keys().copied().collect();
        say!("Node {} is listening at http://{} (neighbors: {}).", self.me, self.address(), list(&neighbors));
        let silent: Vec<u32> = neighbors.iter().copied().filter(|node| !self.neighbors.is_up(*node)).collect();
        if !silent.is_empty() && !self.is_attached {
            say!("Node {} has not reached these neighbors yet: {}.", self.me, list(&silent));
        }
        let seed = neighbors.iter().min_by_key(|&&node| (self.neighbors.is_foreign(node), !self.neighbors.is_up(node)));
        let how = match seed {
            Some(seed) if self.entry.has_members() => Start::Joining(NodeId::new(*seed)),
            None if self.entry.has_members() => Start::Recovered,
            _ => Start::First,
        };
        self.node.start(self.clock.now(), how);
        self.has_begun = true;
        self.carry_out();
        self.recover_writes();
        for asked in std::mem::take(&mut self.early) {
            self.reply(asked);
        }
    }

    fn reply(&mut self, (question, reply): Asked) {
        if !self.has_begun && !matches!(question, Question::State(_) | Question::Watch) {
            return self.early.push((question, reply));
        }
        let answer = self.answer(question);
        // Sending fails only if the client has disconnected.
        let _ = reply.send(answer);
    }

    fn address(&self) -> String {
        self.socket.local_addr().map(|at| at.to_string().replace("127.0.0.1", "localhost")).unwrap_or_default()
    }

    fn live(&mut self, inbox: &Receiver<Event>) -> Result<(), String> {
        while !self.is_over {
            match inbox.recv_timeout(self.time_until_due()) {
                Ok(Event::Polled(node, Ok(snapshot))) => self.poll_succeeded(node, snapshot),
                Ok(Event::Polled(node, Err(error))) => self.poll_failed(node, &error),
                Ok(Event::Knows(node, states)) => self.speak_for(node, &states),
                Ok(Event::Asked(asked)) => self.reply(asked),
                Ok(Event::Datagram(from, message)) => {
                    self.waiting.fetch_sub(1, Ordering::Relaxed);
                    if self.has_begun {
                        self.hear(from, &message);
                    }
                }
                Ok(Event::Refused(node)) => self.node.refused(self.clock.now(), node),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
            }
            self.poll_neighbors();
            if !self.has_begun && self.neighbors.is_first_round_over() {
                self.begin();
            }
            self.node.wake(self.clock.now());
            self.carry_out();
            self.recover_writes();
            self.post_held();
        }
        // Close the event streams, and give them time to deliver their last events.
        self.watchers.clear();
        thread::sleep(Duration::from_millis(50));
        self.crash.take().map_or(Ok(()), Err)
    }

    /// Returns the time until the next timer, delayed message or poll is due.
    fn time_until_due(&self) -> Duration {
        let held = self.transit.due().map(Instant::micros);
        let next = [self.node.due(), held].into_iter().flatten().fold(self.neighbors.next_poll, u64::min);
        let now = self.clock.now().steady.micros();
        Duration::from_micros(next.saturating_sub(now))
    }

    fn hear(&mut self, at: SocketAddr, message: &[u8]) {
        match self.split_message(message) {
            Ok((Header { from, sent }, body)) if self.address_book.admits(from, at) => self.take_in(from, sent, body),
            Ok(_) => {}
            Err(why) if self.invalid_senders.len() < 100 && self.invalid_senders.insert(at) => {
                say!("Node {} is ignoring messages from {at}: {why}.", self.me);
            }
            Err(_) => {}
        }
    }

    /// Splits a message into its header and body. Returns the reason if this node must ignore it.
    fn split_message<'a>(&self, message: &'a [u8]) -> Result<(Header, &'a [u8]), String> {
        let read = header::split(message, self.entry.info.name);
        let (header, body) = read.ok_or("the sender uses a different protocol or version")?;
        match header.from {
            from if from == self.me.number() => Err("the sender has the same ID as this node".into()),
            from if (1..=self.nodes).contains(&from) => Ok((header, body)),
            from => Err(format!("ID {from} is outside 1 to {}; restart the cluster with a larger --nodes", self.nodes)),
        }
    }

    fn take_in(&mut self, from: u32, sent: u64, body: &[u8]) {
        self.has_had_contact = true;
        let now = self.clock.now();
        if let Some(effect) = self.try_to(|node| node.receive(now, NodeId::new(from), body)) {
            self.heard(from, sent, effect);
        }
    }

    /// Reports a received message and its effects, and then carries out the protocol's outputs.
    fn heard(&mut self, from: u32, sent: u64, effect: DeliveryResult) {
        let (notes, effects) = split_outputs(self.node.take_effects());
        self.tell(self.clock.now().wall.micros(), &notes, Some(report::hears(from, sent, effect, &notes)));
        effects.into_iter().for_each(|effect| self.perform(effect));
    }

    /// Runs `act`, which handles untrusted input. If it panics, restores the protocol's previous state and returns
    /// `None`.
    fn try_to<Done>(&mut self, act: impl FnOnce(&mut dyn Member) -> Option<Done>) -> Option<Done> {
        let before = self.node.copy();
        catch_unwind(AssertUnwindSafe(|| act(&mut *self.node))).unwrap_or_else(|_| {
            self.node = before;
            None
        })
    }

    /// Carries out the protocol's pending outputs and reports its events. Returns those events.
    fn carry_out(&mut self) -> Vec<Note> {
        let (notes, effects) = split_outputs(self.node.take_effects());
        self.tell(self.clock.now().wall.micros(), &notes, report::does(&notes));
        effects.into_iter().for_each(|effect| self.perform(effect));
        notes
    }

    fn perform(&mut self, effect: HostEffect) {
        match effect {
            HostEffect::Send { to, bytes, wire, stream, tells } => self.send(to, &bytes, wire, stream, &tells),
            HostEffect::Reply(answer) => say!("Node {}: {answer}", self.me),
            HostEffect::Quit => {
                say!("Node {} left the cluster.", self.me);
                self.tell(self.clock.now().wall.micros(), &[], Some("leaves".into()));
                self.is_over = true;
            }
            HostEffect::Fault(why) => {
                self.crash = Some(format!("Node {} crashed: {why}", self.me));
                self.is_over = true;
            }
            HostEffect::Note(_) => {}
        }
    }

    /// Returns the current time in microseconds since 1970, adjusted to be unique, because it also identifies a
    /// message.
    fn stamp(&mut self) -> u64 {
        self.last_sent = self.clock.now().wall.micros().max(self.last_sent + 1);
        self.last_sent
    }

    fn send(&mut self, to: NodeId, body: &[u8], wire: Wire, stream: Option<StreamTerms>, tells: &[Update]) {
        let is_plain = self.neighbors.is_foreign(to.number());
        if is_plain && tells.is_empty() {
            return;
        }
        let now = self.clock.now();
        let header = Header { from: self.me.number(), sent: self.stamp() };
        let message = match is_plain {
            true => foreign::encode(tells),
            false => header::prepend(header, self.entry.info.name, body),
        };
        let size = (wire.kind, message.len() as u32);
        self.tell(header.sent, &[], Some(report::sends(to, size, tells)));
        let by_stream = is_plain || wire.stream || message.len() > MAX_DATAGRAM_BYTES;
        self.transit.send(now.steady, self.me, to, stream, Outgoing { bytes: message, by_stream });
    }

    fn post_held(&mut self) {
        while let Some(arrival) = self.transit.take_arrival(self.clock.now().steady) {
            self.post(arrival);
        }
    }

    fn post(&self, arrival: Arrival<Outgoing>) {
        let Arrival { to, message: Outgoing { bytes: message, by_stream }, reply_by, .. } = arrival;
        let Some(at) = self.address_book.find(to.number()) else { return };
        // A UDP socket cannot reach the other IP version, but HTTP can.
        if !by_stream && self.address_book.is_same_family(at) {
            // Treat a send error as packet loss.
            let _ = self.socket.send_to(&message, at);
            return;
        }
        let events = self.events.clone();
        let path = match reply_by.filter(|at| *at != Instant::NEVER) {
            _ if self.neighbors.is_foreign(to.number()) => "/gossip".into(),
            Some(at) => format!("/letter?within={}", at.since(self.clock.now().steady).micros()),
            None => "/letter".into(),
        };
        self.client.post(at, &path, message, move |response| {
            let event = match response {
                Ok(body) => foreign::read_reply(&body).map(|states| Event::Knows(to.number(), states)),
                Err(error) => (by_stream && error.kind() == ErrorKind::ConnectionRefused).then_some(Event::Refused(to)),
            };
            // Sending fails only if the main loop has ended.
            event.into_iter().for_each(|event| _ = events.send(event));
        });
    }

    /// Prints new updates and status changes, and sends the line `deed` to the event streams with the timestamp `at`.
    fn tell(&mut self, at: u64, notes: &[Note], deed: Option<String>) {
        for note in notes {
            match note {
                Note::Learned { update, from, means, .. } => {
                    self.track_update(*update, *from);
                    if *means != Means::Own {
                        let has_sender = !self.is_sender_unknown && *from != NodeId::NOBODY;
                        let source = if has_sender { format!(" from node {from}") } else { String::new() };
                        say!("Node {} learned {}:{}{source}", self.me, update.subject, update.version);
                    }
                }
                Note::Believes { subject, belief: Belief::Dead, .. } => {
                    say!("Node {} declared node {subject} dead", self.me);
                }
                Note::Believes { subject, belief, .. } => {
                    say!("Node {} marked node {subject} as {}", self.me, report::belief_word(*belief));
                }
                _ => {}
            }
        }
        deed.into_iter().for_each(|deed| self.report(at, self.me.number(), &deed));
    }

    fn is_starting(&self, at: u64) -> bool {
        at < self.clock.since + STARTUP_MICROS
    }

    fn report(&mut self, at: u64, node: u32, deed: &str) {
        if self.is_starting(at) && self.startup_events.len() < MAX_STARTUP_EVENTS {
            self.startup_events.push(format!("{at} {node} {deed}"));
        }
        if !self.watchers.is_empty() {
            self.notify_watchers(&ServerEvent::message(&format!("{at} {node} {deed}")));
        }
    }

    fn notify_watchers(&mut self, event: &ServerEvent) {
        self.watchers.retain(|watcher| watcher.try_send(event.clone()).is_ok());
    }
}

/// Splits the protocol's outputs into events to report and actions to carry out.
fn split_outputs(effects: Vec<HostEffect>) -> (Vec<Note>, Vec<HostEffect>) {
    let mut notes = Vec::new();
    let rest = effects.into_iter().filter_map(|effect| match effect {
        HostEffect::Note(note) => {
            notes.push(note);
            None
        }
        effect => Some(effect),
    });
    let rest = rest.collect();
    (notes, rest)
}

fn list(nodes: &[u32]) -> String {
    let names: Vec<String> = nodes.iter().map(u32::to_string).collect();
    if names.is_empty() { "none".into() } else { names.join(", ") }
}
