//! One place in the room: a phone, or a node on this machine.

use crate::http::ServerEvent;
use gossip_workshop::host::Times;
use gossip_workshop::relayed::Relayed;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::panic::{AssertUnwindSafe, catch_unwind};
use tokio::sync::mpsc::Sender;
use tokio::sync::mpsc::error::TrySendError;

/// Bytes that a phone may say in a second, and at once. A member of a class of thirty says a few hundred.
const BYTES: f64 = 50_000.0;
const BURST: f64 = 1_000_000.0;
/// What a line costs beside its length, be it empty.
const LINE: f64 = 100.0;
/// Letters of a name.
const LONGEST_NAME: usize = 20;

pub enum Road {
    /// Nobody listens.
    None,
    Phone(Sender<ServerEvent>),
    /// It runs here.
    Here(Box<Relayed>),
}

pub struct Seat {
    pub key: String,
    pub from: IpAddr,
    pub road: Road,
    /// Whether its process runs, as far as anybody can tell.
    pub is_up: bool,
    pub name: String,
    /// Whether it may give itself one.
    pub may_be_named: bool,
    /// What it believes of the others, in the words of a recording.
    pub believes: BTreeMap<u32, String>,
    /// What it may still say, and when that was counted.
    budget: (f64, u64),
    /// What it was told last of what others believe of it.
    regard: Value,
}

impl Seat {
    pub fn new(key: String, from: IpAddr, road: Road) -> Self {
        let (name, believes) = (String::new(), BTreeMap::new());
        Self {
            key,
            from,
            road,
            is_up: false,
            name,
            may_be_named: true,
            believes,
            budget: (BURST, 0),
            regard: json!(null),
        }
    }

    /// Attaches a phone's event stream. A reloaded page has forgotten what the others believe, so that is sent again.
    pub fn connect(&mut self, phone: Sender<ServerEvent>) {
        self.road = Road::Phone(phone);
        self.regard = Value::Null;
    }

    /// Hands it a line; whoever does not read loses it.
    pub fn hear(&mut self, now: Times, line: &str) {
        match &mut self.road {
            Road::Phone(phone) => _ = phone.try_send(ServerEvent::message(line)),
            // What a stranger has made up may break it down: then it is as dead as a phone would be.
            Road::Here(node) if self.is_up => {
                self.is_up = catch_unwind(AssertUnwindSafe(|| node.hear(now, line))).is_ok();
            }
            Road::Here(_) | Road::None => {}
        }
    }

    /// Lets a node on this machine look at the time, if it wants to.
    pub fn hear_time(&mut self, now: Times) {
        if matches!(&self.road, Road::Here(node) if node.due().is_some_and(|due| due <= now.steady.micros())) {
            self.hear(now, "");
        }
    }

    /// Whether it may say one more line.
    pub fn may_say(&mut self, now: Times, line: &str) -> bool {
        let (left, counted) = self.budget;
        let (now, price) = (now.steady.micros(), LINE + line.len() as f64);
        let left = BURST.min(left + BYTES * (now - counted) as f64 / 1e6);
        let may = left >= price;
        self.budget = (if may { left - price } else { left }, now);
        may
    }

    /// Takes a name that it gives itself.
    pub fn call(&mut self, name: &str) {
        if self.may_be_named {
            self.name = name.trim().chars().filter(|sign| !sign.is_control()).take(LONGEST_NAME).collect();
        }
    }

    /// Notes what it has told of its beliefs.
    pub fn note(&mut self, deed: &str) {
        for (belief, about) in deed.split(' ').filter_map(|word| word.split_once(':')) {
            let subject = about.split(':').next().and_then(|number| number.parse().ok());
            if let Some(subject) = subject.filter(|_| ["unknown", "alive", "suspect", "dead", "left"].contains(&belief))
            {
                self.believes.insert(subject, belief.into());
            }
        }
    }

    /// Tells a phone what the others believe of it, if that is new; else nothing, by which one learns whether it is there.
    pub fn regard(&mut self, believed: Value) {
        let Road::Phone(phone) = &self.road else { return };
        let line = if believed == self.regard { String::new() } else { believed.to_string() };
        match phone.try_send(ServerEvent::message(&line)) {
            Ok(()) => self.regard = believed,
            Err(TrySendError::Closed(_)) => self.road = Road::None,
            Err(TrySendError::Full(_)) => {}
        }
    }
}
