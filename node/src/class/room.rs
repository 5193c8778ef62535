//! Relays messages between the nodes of a class, and streams their events to the projector.

use super::participant::{Participant, Transport};
use crate::args::{ClassArgs, read_program};
use crate::clock::{self, Clock};
use crate::http::{Answer, Reply, ServerEvent};
use crate::startup;
use gossip_workshop::dice::{self, Dice, Purpose};
use gossip_workshop::host::relayed;
use gossip_workshop::host::relayed::Relayed;
use gossip_workshop::protocol::NodeId;
use gossip_workshop::protocols::recorded;
use gossip_workshop::settings::{ABSENT, Settings, Setup};
use gossip_workshop::sim::command::{Command, Selection, Timed};
use gossip_workshop::sim::network::Network;
use gossip_workshop::sim::transit::{Arrival, Transit};
use gossip_workshop::time::Instant;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt::Write;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::sync::oneshot::Sender;

/// The maximum number of nodes in a class.
const MAX_PARTICIPANTS: usize = 128;
/// The maximum number of phones from one IP address. Many may share a router, but one client must not take every slot.
const MAX_PHONES_PER_ADDRESS: usize = MAX_PARTICIPANTS / 2;
/// The minimum number of nodes that the projector lays out. The layout doubles as the class grows.
const MIN_LAYOUT_SIZE: usize = 8;
/// The maximum number of lines queued for a client. Beyond it, a phone loses lines and a projector is disconnected.
const MAX_QUEUED_LINES: usize = 2_000;
/// How often each phone is sent its status as the other nodes see it, in microseconds.
const STATUS_INTERVAL: u64 = 300_000;
/// The version of the routes and their formats. Increment it for any change that an older page would misread.
const VERSION: u32 = 3;

/// The first message to a phone, and the lines that follow it.
type Admission = (Value, mpsc::Receiver<String>);

/// A request from the HTTP server, with the channel for its reply.
pub enum Asked {
    /// A phone with this key joins or reconnects.
    Join(String, IpAddr, Sender<Admission>),
    /// The phone with this key sends lines of output from its node.
    Said(String, String, Sender<()>),
    Watch(Sender<Reply>),
    /// A command from the projector page.
    Command(String, Sender<Reply>),
}

/// A message in flight between two nodes.
#[derive(Clone)]
struct InFlightMessage {
    text: String,
    by_stream: bool,
}

pub struct Room {
    /// The URLs at which phones can join.
    links: Vec<String>,
    /// The participants. Node N is at index N - 1.
    participants: Vec<Participant>,
    setup: Setup,
    /// Whether the protocol has a failure detector.
    believes: bool,
    settings: Settings,
    /// The messages on their way, with the loss, latency and partition that the teacher has chosen.
    transit: Transit<InFlightMessage>,
    clock: Clock,
    rng_seed: u64,
    last_sent: u64,
    last_status_at: u64,
    /// The recording of all events that nodes reported.
    record: String,
    /// The joins, kills, restarts, partitions and heals so far, as simulator commands with their times.
    timed_commands: Vec<String>,
    projectors: Vec<mpsc::Sender<ServerEvent>>,
}

impl Room {
    pub fn new(args: &ClassArgs, links: Vec<String>) -> Result<Self, String> {
        let protocol = if args.program.is_some() { "program" } else { "swim" }.to_string();
        let program = read_program(args.program.as_deref())?;
        let mut setup =
            Setup { protocol, nodes: MAX_PARTICIPANTS.to_string(), seed: "1".into(), program, ..Setup::default() };
        let protocol = relayed::protocol(&setup);
        if protocol.has_members() {
            setup.knobs.insert(ABSENT.name.into(), (MAX_PARTICIPANTS - 1).to_string());
        }
        setup.knobs.insert("latency".into(), "0ms".into());
        setup.knobs.extend(args.set.iter().cloned());
        let rng_seed = clock::rng_seed();
        let (settings, node) = protocol.open(&setup, NodeId::new(1), rng_seed).map_err(startup::explain_problems)?;
        startup::dry_run(&*node)?;
        let clock = Clock::start();
        let mut record = format!("since {}\n{}", clock.since, if node.believes() { "believes\n" } else { "" });
        for kind in protocol.info.messages {
            let kind = json!(kind);
            let word = |name: &str| kind[name].as_str().unwrap_or_default().to_string();
            record += &format!("message {} {} {}\n", word("shape"), word("name"), word("label"));
        }
        let mut room = Self {
            links,
            participants: Vec::new(),
            transit: Transit::new(Network::new(&settings), dice::key(rng_seed, Purpose::Network)),
            setup,
            believes: node.believes(),
            settings,
            clock,
            rng_seed,
            last_sent: 0,
            last_status_at: 0,
            record,
            timed_commands: Vec::new(),
            projectors: Vec::new(),
        };
        for number in 1..=args.awake {
            room.participants.push(Participant::new(String::new(), Ipv4Addr::LOCALHOST.into(), Transport::None));
            room.start_here(number);
        }
        Ok(room)
    }

    pub fn live(&mut self, inbox: &Receiver<Asked>) {
        loop {
            match inbox.recv_timeout(self.time_until_due()) {
                Ok(Asked::Join(key, from, reply)) => _ = reply.send(self.admit(key, from)),
                Ok(Asked::Said(key, text, handled)) => {
                    if let Some(index) = self.participants.iter().position(|participant| participant.key == key) {
                        self.said(index as u32 + 1, &text);
                    }
                    _ = handled.send(());
                }
                Ok(Asked::Watch(reply)) => {
                    let (projector, news) = mpsc::channel(MAX_QUEUED_LINES);
                    self.projectors.push(projector);
                    _ = reply.send(Reply::Stream(self.hello().to_string(), news));
                }
                Ok(Asked::Command(text, reply)) => _ = reply.send(done(self.apply_command(&text))),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return,
            }
            self.run_due();
        }
    }

    /// Returns the time until the next timer, delayed message or status update is due.
    fn time_until_due(&self) -> Duration {
        let here = self.participants.iter().filter_map(|participant| match &participant.transport {
            Transport::Here(node) if participant.is_up => node.due(),
            _ => None,
        });
        let next = here.chain(self.transit.due().map(Instant::micros)).min().unwrap_or(u64::MAX);
        let next = next.min(self.last_status_at + STATUS_INTERVAL);
        Duration::from_micros(next.saturating_sub(self.clock.now().steady.micros()))
    }

    /// Delivers the messages that are due, runs the local nodes, and sends the periodic status updates.
    fn run_due(&mut self) {
        let now = self.clock.now();
        loop {
            while let Some(arrival) = self.transit.take_arrival(self.clock.now().steady) {
                self.deliver(&arrival);
            }
            let mut said = Vec::new();
            for (participant, number) in self.participants.iter_mut().zip(1..) {
                participant.fire_timers(now);
                if let Transport::Here(node) = &mut participant.transport {
                    said.push((number, node.said()));
                }
            }
            said.retain(|(_, text)| !text.is_empty());
            if said.is_empty() {
                break;
            }
            said.iter().for_each(|(number, text)| self.said(*number, text));
        }
        if now.steady.micros() >= self.last_status_at + STATUS_INTERVAL {
            self.last_status_at = now.steady.micros();
            self.send_statuses();
        }
    }

    /// Gives a phone its previous slot, a new one, or, if the class is full, an abandoned one.
    fn admit(&mut self, key: String, from: IpAddr) -> Admission {
        // The reply when the class is full. The phone shows a notice and retries.
        let refuse = || (json!({ "full": true }), mpsc::channel(1).1);
        let (phone, lines) = mpsc::channel(MAX_QUEUED_LINES);
        let own = self.participants.iter().position(|participant| participant.key == key);
        let index = match own {
            Some(index) => index,
            None => {
                let crowd = self.participants.iter().filter(|participant| {
                    participant.from == from && matches!(participant.transport, Transport::Phone(_))
                });
                if !from.is_loopback() && crowd.count() >= MAX_PHONES_PER_ADDRESS {
                    return refuse();
                }
                let participant = Participant::new(key, from, Transport::None);
                if self.participants.len() < MAX_PARTICIPANTS {
                    self.participants.push(participant);
                    self.participants.len() - 1
                } else {
                    let left = self
                        .participants
                        .iter()
                        .position(|participant| matches!(participant.transport, Transport::None));
                    let Some(index) = left else { return refuse() };
                    // The previous phone may have reported a start since it was last found disconnected.
                    self.record_stop(index as u32 + 1);
                    self.participants[index] = participant;
                    index
                }
            }
        };
        self.participants[index].connect(phone);
        let number = index as u32 + 1;
        let seed_node = self.choose_seed_node(number);
        if own.is_none() {
            self.tell(&self.roster().to_string());
            self.broadcast_size();
        }
        let hello = json!({
            "version": VERSION, "number": number, "door": seed_node, "setup": self.setup,
            "name": self.participants[index].name, "believes": self.believes,
        });
        (hello, lines)
    }

    /// Sends the current class size to every node.
    fn broadcast_size(&mut self) {
        let (now, line) = (self.clock.now(), format!("room {}", self.participants.len()));
        self.participants.iter_mut().for_each(|participant| participant.hear(now, &line));
    }

    /// Chooses and returns a running node through which node `number` can join, or 0 if there is none.
    fn choose_seed_node(&mut self, number: u32) -> u32 {
        let running = (1..).zip(&self.participants).find(|(other, participant)| participant.is_up && *other != number);
        let seed_node = running.map_or(0, |(other, _)| other);
        self.participants[number as usize - 1].seed_node = seed_node;
        seed_node
    }

    fn said(&mut self, number: u32, text: &str) {
        for line in text.lines() {
            let now = self.clock.now();
            let participant = &mut self.participants[number as usize - 1];
            if !matches!(participant.transport, Transport::Here(_)) && !participant.may_say(now, line) {
                continue;
            }
            match line.split_once(' ').unwrap_or((line, "")) {
                ("starts", _) => {
                    self.record_stop(number);
                    self.record_start(number);
                    // Resend the class size, which a restarted node has forgotten.
                    self.broadcast_size();
                }
                ("lives", _) => self.record_start(number),
                ("dies" | "fails", _) => self.record_stop(number),
                ("named", name) => {
                    participant.set_name(name);
                    self.tell(&self.roster().to_string());
                }
                _ if participant.is_up => self.take_in(number, line),
                _ => {}
            }
        }
    }

    /// Records that a node has joined or restarted, unless it was already running.
    fn record_start(&mut self, number: u32) {
        let participant = &mut self.participants[number as usize - 1];
        if std::mem::replace(&mut participant.is_up, true) {
            return;
        }
        let is_restart = std::mem::replace(&mut participant.has_started, true);
        // A node without a seed node tries node 1.
        let seed_node = participant.seed_node.max(1);
        match number {
            _ if is_restart => self.record_command(&format!("restart {number}")),
            // A recording begins with node 1 running.
            1 => {}
            _ => self.record_command(&format!("{} {number} via {seed_node}", recorded::JOINED.name)),
        }
    }

    /// Records that a node has stopped, unless it was already down.
    fn record_stop(&mut self, number: u32) {
        let participant = &mut self.participants[number as usize - 1];
        if std::mem::replace(&mut participant.is_up, false) {
            participant.believes.clear();
            self.transit.stop(NodeId::new(number));
            self.record_command(&format!("kill {number}"));
        }
    }

    /// Records an event as the equivalent simulator command, and sends it to the projectors.
    fn record_command(&mut self, command: &str) {
        let timed = format!("{}us {command}", self.clock.now().steady.micros());
        self.tell(&format!("!{timed}"));
        self.timed_commands.push(timed);
    }

    /// Records an event that node `number` reports. If it is a send, relays the message too.
    fn take_in(&mut self, number: u32, line: &str) {
        let (deed, payload) = relayed::split_line(line);
        // Keep timestamps unique, because they also identify messages.
        self.last_sent = self.clock.now().wall.micros().max(self.last_sent + 1);
        let told = format!("{} {number} {deed}", self.last_sent);
        if !recorded::is_line(&told) {
            return;
        }
        self.participants[number as usize - 1].note(deed);
        let _ = writeln!(self.record, "{told}");
        self.tell(&told);
        let target = deed.strip_prefix("sends ").and_then(|rest| rest.split(' ').next()?.parse().ok());
        let target = target.filter(|to: &u32| *to != number && *to as usize <= self.participants.len());
        if let (Some(to), Some((bytes, stream))) = (target, payload) {
            let text = format!("{number} {} {bytes}", self.last_sent);
            let message = InFlightMessage { text, by_stream: stream.is_some() };
            self.transit.send(self.clock.now().steady, NodeId::new(number), NodeId::new(to), stream, message);
        }
    }

    fn deliver(&mut self, Arrival { from, to, message, reply_by }: &Arrival<InFlightMessage>) {
        let now = self.clock.now();
        let target = &mut self.participants[to.index()];
        if target.is_up {
            if let Some(reply_by) = reply_by {
                self.transit.expect_reply(now.steady, *from, *to, *reply_by);
            }
            target.hear(now, &message.text);
        } else if message.by_stream {
            self.participants[from.index()].hear(now, &format!("refused {to}"));
        }
    }

    /// Sends each phone its status as the other nodes see it, and marks disconnected phones as killed.
    fn send_statuses(&mut self) {
        for number in 1..=self.participants.len() as u32 {
            let others = self
                .participants
                .iter()
                .filter(|participant| participant.is_up)
                .filter_map(|participant| participant.believes.get(&number));
            let mut believed = BTreeMap::<&str, u32>::new();
            others.for_each(|belief| *believed.entry(belief).or_default() += 1);
            let believed = json!(believed);
            let participant = &mut self.participants[number as usize - 1];
            participant.send_status(believed);
            if matches!(participant.transport, Transport::None) {
                self.record_stop(number);
            }
        }
    }

    fn tell(&mut self, line: &str) {
        let line = ServerEvent::message(line);
        self.projectors.retain(|projector| projector.try_send(line.clone()).is_ok());
    }

    /// Returns the participants' names, the number of phones, the number of nodes for the projector to lay out, and the
    /// network's settings as the projector's menus show them.
    fn roster(&self) -> Value {
        let named = (1..).zip(&self.participants).filter(|(_, participant)| !participant.name.is_empty());
        let phones = self.participants.iter().filter(|participant| !participant.key.is_empty()).count();
        let names: BTreeMap<u32, &str> = named.map(|(number, participant)| (number, &*participant.name)).collect();
        let size = self.participants.len().next_power_of_two().max(MIN_LAYOUT_SIZE);
        // Rounding keeps 0.07 from becoming 7.000000000000001%.
        let loss = format!("{}%", (self.settings.share("loss") * 1e11).round() / 1e9);
        let network = json!({ "loss": loss, "latency": self.settings.latency("latency").to_string() });
        json!({ "names": names, "size": size, "phones": phones, "network": network })
    }

    fn hello(&self) -> Value {
        let at = self.clock.now().wall.micros();
        json!({
            "version": VERSION, "at": at, "since": self.clock.since, "links": self.links, "faces": self.roster(),
            "commands": self.timed_commands, "program": self.record,
        })
    }

    /// Starts node `number` in this process.
    fn start_here(&mut self, number: u32) {
        // This cannot fail: `Room::new` has validated the same settings.
        let Ok(mut node) = Relayed::new(&self.setup, number, clock::rng_seed()) else { return };
        node.start(self.clock.now(), self.choose_seed_node(number));
        self.participants[number as usize - 1].transport = Transport::Here(node.into());
        self.record_start(number);
        self.broadcast_size();
    }

    fn apply_command(&mut self, text: &str) -> Result<(), String> {
        if let Some(number) = text.strip_prefix("unname ").and_then(|number| number.parse::<usize>().ok()) {
            let participant =
                number.checked_sub(1).and_then(|index| self.participants.get_mut(index)).ok_or("No such node.")?;
            (participant.name, participant.may_be_named) = (String::new(), false);
            self.tell(&self.roster().to_string());
            return Ok(());
        }
        let timed = Timed::new(Instant::ZERO, text).map_err(|problem| problem.message)?;
        let now = self.clock.now().steady;
        match &timed.command {
            Command::Inject(nodes, _) => self.order(nodes, true, "write")?,
            Command::Kill(nodes) => self.order(nodes, true, "die")?,
            Command::Restart(nodes, _) => self.order(nodes, false, "live")?,
            // Other settings belong to the nodes, which read them only when they start.
            Command::Set(knob, value) if ["loss", "latency", "zone-latency"].contains(&&**knob) => {
                self.settings.set(knob, value).map_err(|problem| problem.message)?;
                self.transit.change_network(now, |network| network.configure(&self.settings));
                self.tell(&self.roster().to_string());
            }
            Command::Partition(groups) => {
                let groups = groups.iter().map(|nodes| self.select(nodes, None)).collect::<Result<Vec<_>, _>>()?;
                self.transit.change_network(now, |network| network.partition(&groups, MAX_PARTICIPANTS as u32));
                self.record_command(timed.text());
            }
            Command::Heal => {
                self.transit.change_network(now, Network::heal);
                self.record_command(timed.text());
            }
            _ => return Err("This command works only in a simulation.".into()),
        }
        Ok(())
    }

    /// Applies `order` to the selected nodes that are up (`running`) or down. A phone carries it out itself, and
    /// reports back.
    fn order(&mut self, nodes: &Selection, running: bool, order: &str) -> Result<(), String> {
        for node in self.select(nodes, Some(running))? {
            let (number, now) = (node.number(), self.clock.now());
            match (&self.participants[node.index()].transport, order) {
                (Transport::Here(_), "die") => self.record_stop(number),
                (Transport::Here(_), "live") => self.start_here(number),
                _ => self.participants[node.index()].hear(now, order),
            }
        }
        Ok(())
    }

    fn select(&self, nodes: &Selection, running: Option<bool>) -> Result<Vec<NodeId>, String> {
        nodes.check(MAX_PARTICIPANTS as u32, 1).map_err(|problem| problem.message)?;
        let fits = |node: NodeId| {
            let participant = self.participants.get(node.index());
            running.is_none_or(|running| participant.is_some_and(|participant| participant.is_up == running))
        };
        let mut dice = Dice::new(self.rng_seed, Purpose::Command, self.clock.now().steady.micros());
        Ok(nodes.nodes(MAX_PARTICIPANTS as u32, &|_| 1, &fits, &mut dice))
    }
}

fn done(result: Result<(), String>) -> Reply {
    Reply::Answer(match result {
        Ok(()) => Answer::json(&json!({ "status": "done" })),
        Err(sentence) => Answer::refuse(400, sentence),
    })
}
