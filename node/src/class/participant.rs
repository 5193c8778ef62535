//! One participant in a class: a phone, or a node that runs in this process.

use gossip_workshop::host::relayed::Relayed;
use gossip_workshop::report::Clocks;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::panic::{AssertUnwindSafe, catch_unwind};
use tokio::sync::mpsc::Sender;

/// The rate limit for a phone, in bytes per second, with bursts of up to `BURST` bytes. A node in a class of 30 sends a
/// few hundred bytes per second.
const BYTES: f64 = 50_000.0;
const BURST: f64 = 1_000_000.0;
/// The bytes charged against the rate limit for each line, in addition to its length.
const LINE: f64 = 100.0;
/// The maximum length of a participant's name, in characters.
const MAX_NAME_LENGTH: usize = 20;

pub enum Transport {
    /// The participant is not connected.
    None,
    Phone(Sender<String>),
    /// The node runs in this process.
    Here(Box<Relayed>),
}

pub struct Participant {
    pub key: String,
    pub from: IpAddr,
    pub transport: Transport,
    /// Whether the participant's node is running, as far as the relay knows.
    pub is_up: bool,
    /// Whether the participant's node has ever run.
    pub has_started: bool,
    /// The node through which it was last told to join, or 0 for none.
    pub seed_node: u32,
    pub name: String,
    /// Whether the participant may set a name. False once the teacher has removed the participant's name.
    pub may_be_named: bool,
    /// This node's view of each other node, such as `alive` or `dead`.
    pub believes: BTreeMap<u32, String>,
    /// The bytes left under the rate limit, and when that was computed, in microseconds.
    budget: (f64, u64),
    /// The last status update sent to the phone: how many nodes see it as alive, dead and so on.
    last_status: Value,
}

impl Participant {
    pub fn new(key: String, from: IpAddr, transport: Transport) -> Self {
        let (name, believes) = (String::new(), BTreeMap::new());
        Self {
            key,
            from,
            transport,
            is_up: false,
            has_started: false,
            seed_node: 0,
            name,
            may_be_named: true,
            believes,
            budget: (BURST, 0),
            last_status: json!(null),
        }
    }

    /// Attaches a phone's socket, and closes any earlier one. Makes the next status update go out even if unchanged,
    /// because a reloaded page has lost the last one.
    pub fn connect(&mut self, phone: Sender<String>) {
        // A duplicated tab has the same key. `replaced` makes the earlier tab take a new one, or else the two would
        // displace each other forever.
        if let Transport::Phone(earlier) = &self.transport {
            let _ = earlier.try_send("replaced".into());
        }
        self.transport = Transport::Phone(phone);
        self.last_status = Value::Null;
    }

    /// Delivers a line to this participant. Drops it if the phone's queue is full or the participant is not connected.
    pub fn hear(&mut self, now: Clocks, line: &str) {
        match &mut self.transport {
            Transport::Phone(phone) => _ = phone.try_send(line.into()),
            // Untrusted input may make the node panic. Treat that as a crash of this node alone.
            Transport::Here(node) if self.is_up => {
                self.is_up = catch_unwind(AssertUnwindSafe(|| node.receive(now, line))).is_ok();
            }
            Transport::Here(_) | Transport::None => {}
        }
    }

    /// Runs a local node's timers, if any are due.
    pub fn fire_timers(&mut self, now: Clocks) {
        if matches!(&self.transport, Transport::Here(node) if node.due().is_some_and(|due| due <= now.steady.micros()))
        {
            self.hear(now, "");
        }
    }

    /// Charges `line` against the rate limit. Returns whether it is allowed.
    pub fn may_say(&mut self, now: Clocks, line: &str) -> bool {
        let (left, counted) = self.budget;
        let (now, price) = (now.steady.micros(), LINE + line.len() as f64);
        let left = BURST.min(left + BYTES * (now - counted) as f64 / 1e6);
        let may = left >= price;
        self.budget = (if may { left - price } else { left }, now);
        may
    }

    /// Sets the participant's name, if allowed. Removes control characters and truncates it.
    pub fn set_name(&mut self, name: &str) {
        if self.may_be_named {
            self.name = name.trim().chars().filter(|sign| !sign.is_control()).take(MAX_NAME_LENGTH).collect();
        }
    }

    /// Updates `believes` from the status changes in a reported event.
    pub fn note(&mut self, deed: &str) {
        for (belief, about) in deed.split(' ').filter_map(|word| word.split_once(':')) {
            let subject = about.split(':').next().and_then(|number| number.parse().ok());
            if let Some(subject) = subject.filter(|_| ["unknown", "alive", "suspect", "dead", "left"].contains(&belief))
            {
                self.believes.insert(subject, belief.into());
            }
        }
    }

    /// Sends a phone its status as the other nodes see it, if that has changed. Detaches a socket that has closed.
    pub fn send_status(&mut self, believed: Value) {
        let Transport::Phone(phone) = &self.transport else { return };
        if phone.is_closed() {
            self.transport = Transport::None;
        } else if believed != self.last_status && phone.try_send(believed.to_string()).is_ok() {
            self.last_status = believed;
        }
    }
}
