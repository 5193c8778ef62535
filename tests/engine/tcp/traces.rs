//! Random fault schedules in every protocol. The trace of each run is checked against the schedule alone.

use super::run;
use crate::faults::runner;
use gossip_workshop::engine::trace::Trace;
use gossip_workshop::explain::causes::TraceEvent;
use gossip_workshop::registry::REGISTRY;
use gossip_workshop::time::Instant;
use proptest::prelude::*;

const NODES: u32 = 6;
const SECONDS: f64 = 50.0;
/// The protocols that send all of their messages over TCP.
const STORES: [&str; 4] = ["redis", "cassandra", "dynamo", "riak"];
/// Redis's handshake and Riak's FIN are single segments, which need no connection.
const BARE_SEGMENTS: [&str; 3] = ["connect", "accept", "closed"];
/// The messages for which memberlist opens a new connection.
const DIALED: [&str; 2] = ["tcp-ping", "push-pull"];
/// The messages that use the connection of the request that they answer.
const REPLIES: [&str; 4] = ["tcp-ack", "push-pull-reply", "pong", "accept"];

#[derive(Clone, Debug)]
enum Fault {
    /// Separates the nodes up to this number from the rest.
    Partition(u32),
    Cut(u32, u32),
    Heal,
    Loss(u32),
    Other(String),
}

/// Faults in order, each with its time in microseconds.
#[derive(Clone, Debug)]
struct Schedule(Vec<(f64, Fault)>);

fn schedules() -> impl Strategy<Value = Schedule> {
    let node = || 1..=NODES;
    let command = |verb: &'static str| node().prop_map(move |node| Fault::Other(format!("{verb} {node}")));
    let other = |text: &str| Just(Fault::Other(text.into()));
    // An episode is a fault and the command that ends it.
    let episode = prop_oneof![
        ((1..NODES).prop_map(Fault::Partition), Just(Fault::Heal)),
        (
            (node(), 1..NODES).prop_map(|(from, step)| Fault::Cut(from, (from + step - 1) % NODES + 1)),
            Just(Fault::Heal)
        ),
        (prop_oneof![Just(30), Just(100)].prop_map(Fault::Loss), Just(Fault::Loss(0))),
        (command("kill"), other("restart all")),
        (command("kill"), other("restart all empty")),
        (command("freeze"), other("thaw all")),
        (other("block-udp all"), Just(Fault::Heal)),
        (other("set latency 300ms..900ms"), other("set latency 10ms..100ms")),
        (
            command("inject"),
            (node(), 1..NODES)
                .prop_map(|(to, step)| { Fault::Other(format!("drop {} > {to}", (to + step - 1) % NODES + 1)) })
        ),
    ];
    let length_ms = prop_oneof![1..100_u32, 100..3_000_u32, 3_000..25_000_u32];
    prop::collection::vec((0..25_000_u32, length_ms, episode), 3..14).prop_map(|episodes| {
        let ends = |(at, length, (fault, end))| [(at, fault), (at + length, end)];
        // Offset each command by a few microseconds, so that it coincides with no other command or timer.
        let timed = |(index, (ms, fault)): (u32, (u32, Fault))| (f64::from(ms * 1_000 + 7 * index), fault);
        let mut faults: Vec<_> = (1..).zip(episodes.into_iter().flat_map(ends)).map(timed).collect();
        faults.sort_by(|a, b| a.0.total_cmp(&b.0));
        Schedule(faults)
    })
}

impl Schedule {
    fn statements(&self) -> String {
        let statement = |(at, fault): &(f64, Fault)| {
            let command = match fault {
                Fault::Partition(last) => format!("partition 1-{last} | {}-{NODES}", last + 1),
                Fault::Cut(from, to) => format!("cut {from} > {to}"),
                Fault::Heal => "heal".into(),
                Fault::Loss(percent) => format!("set loss {percent}%"),
                Fault::Other(command) => command.clone(),
            };
            format!("at {:.6}s {command}", at / 1e6)
        };
        self.0.iter().map(statement).collect::<Vec<_>>().join("; ")
    }

    /// Returns whether a packet sent at time `at` can arrive.
    fn is_open(&self, from: u32, to: u32, at: f64) -> bool {
        let (mut is_split, mut is_cut, mut loss) = (false, false, 0);
        for (_, fault) in self.0.iter().take_while(|(time, _)| *time <= at) {
            match *fault {
                Fault::Partition(last) => is_split = (from <= last) != (to <= last),
                Fault::Cut(sender, receiver) => is_cut |= (sender, receiver) == (from, to),
                Fault::Heal => (is_split, is_cut) = (false, false),
                Fault::Loss(percent) => loss = percent,
                Fault::Other(_) => {}
            }
        }
        !is_split && !is_cut && loss < 100
    }

    fn was_ever_open(&self, from: u32, to: u32, since: f64, until: f64) -> bool {
        let changes = self.0.iter().map(|(at, _)| *at).filter(|at| (since..=until).contains(at));
        changes.chain([since]).any(|at| self.is_open(from, to, at))
    }
}

#[derive(Clone, Copy, Default)]
struct Process {
    started: f64,
    is_down: bool,
    is_paused: bool,
}

/// Counts the messages that each check applied to, to show that the checks are not vacuous.
#[derive(Debug, Default)]
struct Coverage {
    waited: u32,
    dialed: u32,
    reopened: u32,
    replies: u32,
}

struct Checker<'a> {
    protocol: &'a str,
    schedule: &'a Schedule,
    events: &'a [TraceEvent],
    processes: [Process; NODES as usize + 1],
    coverage: &'a mut Coverage,
}

impl Checker<'_> {
    fn check(&mut self, index: usize) -> Result<(), TestCaseError> {
        let event = &self.events[index];
        let process = &mut self.processes[event.node.number() as usize];
        match event.kind {
            "crash" | "leave" => process.is_down = true,
            "restart" | "wipe" | "join" => *process = Process { started: event.at, ..Process::default() },
            "pause" | "resume" => process.is_paused = event.kind == "pause",
            "send" | "receive" => prop_assert!(!process.is_down && !process.is_paused, "not running: {event:?}"),
            _ => {}
        }
        if let Some(message) = &event.message {
            let ends = |later: &&TraceEvent| later.node == event.node && matches!(later.kind, "crash" | "leave");
            let last = message.attempts.last().map(|attempt| attempt.sent);
            let mut meanwhile = self.events[index..].iter().take_while(|later| Some(later.at) < last);
            prop_assert!(meanwhile.find(ends).is_none(), "resent by a dead process: {event:?}");
        }
        match event.cause.map(|cause| &self.events[cause]) {
            Some(send) if event.kind == "receive" => self.check_arrival(send),
            _ => Ok(()),
        }
    }

    fn check_arrival(&mut self, send: &TraceEvent) -> Result<(), TestCaseError> {
        let (from, to, name) = (send.node.number(), send.peer.number(), send.name.as_str());
        let attempts = &send.message.as_ref().unwrap().attempts;
        let left = attempts.last().map_or(send.at, |attempt| attempt.sent);
        prop_assert!(attempts.last().is_none_or(|attempt| !attempt.lost), "every attempt was lost: {send:?}");
        prop_assert!(self.schedule.is_open(from, to, left), "crossed a closed link: {send:?}");
        self.coverage.waited += u32::from(attempts.iter().any(|attempt| attempt.blocked));

        let started = self.processes[to as usize].started;
        let request = send.cause.map(|cause| &self.events[cause]).filter(|cause| cause.kind == "receive");
        if let Some(request) = request.and_then(|receive| receive.cause).map(|cause| &self.events[cause])
            && REPLIES.contains(&name)
            && (request.node, request.peer) == (send.peer, send.node)
            && (name != "pong" || request.name == "ping")
        {
            prop_assert!(request.at >= started, "answers an earlier process: {send:?}");
            self.coverage.replies += 1;
        }

        let is_dialed = DIALED.contains(&name);
        if !is_dialed && (!STORES.contains(&self.protocol) || BARE_SEGMENTS.contains(&name)) {
            return Ok(());
        }
        prop_assert!(left >= started, "left for an earlier process: {send:?}");
        // The connection was opened after both processes had started.
        let restarted = |event: &&TraceEvent| matches!(event.kind, "restart" | "wipe") && event.node == send.node;
        let sender_started = self.events.iter().take_while(|event| event.at <= send.at).filter(restarted).last();
        let opened = if is_dialed { send.at } else { sender_started.map_or(0.0, |event| event.at) }.max(started);
        if opened > 0.0 && name != "pong" {
            prop_assert!(left > opened, "needed no handshake: {send:?}");
            prop_assert!(self.schedule.was_ever_open(to, from, opened, left), "had no way back: {send:?}");
            *(if is_dialed { &mut self.coverage.dialed } else { &mut self.coverage.reopened }) += 1;
        }
        Ok(())
    }
}

fn check_schedules(seed: u64, cases: u32) {
    let coverage = std::cell::RefCell::new(Coverage::default());
    for protocol in REGISTRY.iter().map(|entry| entry.info.name).filter(|name| *name != "recorded") {
        let outcome = runner(seed, cases).run(&(any::<u16>(), schedules()), |(seed, schedule)| {
            let text = format!("protocol {protocol}; nodes {NODES}; seed {seed}; {}", schedule.statements());
            let run = run(&text, SECONDS);
            let mut trace = Trace::new(&*run, Instant::ZERO, &[], 1_000_000).unwrap();
            while trace.advance(run.now(), 100_000) < 1.0 {}
            let (events, coverage) = (&trace.events(&*run, Instant::ZERO), &mut *coverage.borrow_mut());
            let mut checker =
                Checker { protocol, schedule: &schedule, events, processes: Default::default(), coverage };
            let checked = (0..events.len()).try_for_each(|index| checker.check(index));
            checked.map_err(|error| TestCaseError::fail(format!("{error}\ngossip 6; {text}")))?;
            run.audit().map_err(TestCaseError::fail)
        });
        outcome.unwrap_or_else(|failure| panic!("{failure}"));
    }
    let Coverage { waited, dialed, reopened, replies } = *coverage.borrow();
    assert!(waited.min(dialed).min(reopened).min(replies) >= cases, "{coverage:?}");
}

#[test]
#[ignore = "slow"]
fn every_packet_obeys_the_fault_schedule() {
    check_schedules(1, crate::repetitions(25));
}

#[test]
#[ignore = "takes a minute"]
fn every_packet_obeys_the_fault_schedule_in_a_thousand_schedules() {
    check_schedules(2, 1_000);
}
