//! A protocol for tests: each node sends numbered messages to the next one over TCP.

use gossip_workshop::fingerprint::Fingerprint;
use gossip_workshop::knob::Problem;
use gossip_workshop::protocol::*;
use gossip_workshop::settings::Settings;
use gossip_workshop::time::{Duration, Instant};

pub const MESSAGES: u32 = 120;

/// Sends `BYTES` once a second. A `TIMEOUT` other than 0 is the connection's user timeout, in seconds.
#[derive(Clone)]
pub struct Sender<const BYTES: u32, const TIMEOUT: u64> {
    nodes: u32,
}

#[derive(Clone, Default)]
pub struct Log {
    sent: u32,
    /// The sequence number and the delay of each message, in order of arrival.
    pub received: Vec<(u32, Duration)>,
    pub timeouts: u32,
}

impl<const BYTES: u32, const TIMEOUT: u64> Protocol for Sender<BYTES, TIMEOUT> {
    const INFO: Info = Info {
        name: "sender",
        label: "Sender",
        help: "Sends numbered messages.",
        messages: &[MessageKind { name: "data", label: "data", shape: Shape::Push }],
        ..Info::PLAIN
    };

    type Node = Log;
    type Message = (u32, Instant);
    type Timer = ();
    type Commons = ();

    fn new(settings: &Settings) -> Result<Self, Problem> {
        Ok(Self { nodes: settings.nodes })
    }

    fn node(&self, _: NodeId) -> Log {
        Log::default()
    }

    fn start(&self, _: &mut Log, ctx: &mut Context<'_, Self>, _: Start) {
        ctx.set_timer(Duration::from_secs(1), ());
    }

    fn order(&self, _: &mut Log, _: &mut Context<'_, Self>, _: Order<'_>) {}

    fn message(&self, log: &mut Log, ctx: &mut Context<'_, Self>, _: NodeId, (number, sent): &(u32, Instant)) {
        log.received.push((*number, ctx.now.since(*sent)));
    }

    fn timer(&self, log: &mut Log, ctx: &mut Context<'_, Self>, (): ()) {
        ctx.send(NodeId::new(ctx.me.number() % self.nodes + 1), (log.sent, ctx.now));
        log.sent += 1;
        if log.sent < MESSAGES {
            ctx.set_timer(Duration::from_secs(1), ());
        }
    }

    fn alarm(&self, (): ()) -> Alarm<'_> {
        Alarm::once("send")
    }

    fn wire(&self, _: &(u32, Instant)) -> Wire {
        Wire { kind: 0, payload: BYTES, tells: false, opens: true, stream: true }
    }

    fn connection(&self, _: &Log, _: &(u32, Instant)) -> Connection {
        let timeout = Duration::from_secs(TIMEOUT);
        match TIMEOUT {
            0 => Connection::PERSISTENT,
            _ => Connection::PERSISTENT.connect_timeout(timeout).user_timeout(timeout),
        }
    }

    fn timed_out(&self, log: &mut Log, _: &mut Context<'_, Self>, _: NodeId) {
        log.timeouts += 1;
    }

    fn carries(&self, _: &(u32, Instant), _: Update) -> bool {
        false
    }

    fn knowledge(&self, _: &Log, _: Update) -> Knowledge {
        Knowledge::Susceptible
    }

    fn view(&self, _: &Log) -> View {
        View::default()
    }

    fn fingerprint(&self, log: &Log, hasher: &mut Fingerprint) {
        hasher.add(log.received.len() as u64);
    }

    fn heap<'a>(&self, _: impl Iterator<Item = &'a Log>, (): &()) -> usize {
        0
    }
}
