//! Checks each sentence of an explanation against the run's trace and the stepper, without the grader's own records.

use gossip_workshop::engine::Engine;
use gossip_workshop::engine::trace::Trace;
use gossip_workshop::explain::causes::{Delivery, TraceEvent};
use gossip_workshop::grade::TestResult;
use gossip_workshop::grade::stepper::{Call, CallQuery, Focus, Step, find_call};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;
use std::cell::RefCell;

/// Times are printed to a tenth of a second.
const ROUNDING_MICROS: f64 = 50_000.0;
/// The IP and UDP headers, which the traffic counter adds to each payload.
const HEADER_BYTES: f64 = 28.0;

type Check = fn(&Replay, &[&str]) -> bool;

/// A template for each sentence of an explanation, with `#` for its values, and its check. Advice always passes.
const CLAIMS: &[(&str, Check)] = &[
    ("At #, node # is missing #, written at #.", |run, v| {
        run.near(v[0], |at| !run.has_update(v[1], at)) && run.was_called(v[3], run.writer(), "on_write")
    }),
    ("The update #, written at #, did not reach node # within # ms.", |run, v| {
        !run.has_update(v[2], micros(v[1]) + number(v[3]) * 1e3 - ROUNDING_MICROS)
    }),
    ("Node # overwrote # with the older # at #, on a message from node #.", |run, v| {
        run.replaces(v[0], Some(v[2]), v[3]) && run.call.arguments[0] == v[4]
    }),
    ("Node # overwrote # with the older # at #.", |run, v| run.replaces(v[0], Some(v[2]), v[3])),
    ("Node # had the update but removed it from known at #, on a message from node #.", |run, v| {
        run.replaces(v[0], None, v[1]) && !run.keeps_key(v[0]) && run.call.arguments[0] == v[2]
    }),
    ("Node # had the update but removed it from known at #.", |run, v| {
        run.replaces(v[0], None, v[1]) && !run.keeps_key(v[0])
    }),
    (
        "Node # overwrote the update with a value that is not a version number at #, on a message from node #.",
        |run, v| run.replaces(v[0], None, v[1]) && run.keeps_key(v[0]) && run.call.arguments[0] == v[2],
    ),
    ("Node # overwrote the update with a value that is not a version number at #.", |run, v| {
        run.replaces(v[0], None, v[1]) && run.keeps_key(v[0])
    }),
    ("That was its own write.", |run, _| run.call.node.to_string() == run.writer()),
    ("No running node has it any more.", |run, _| {
        (1..=run.nodes).all(|node| !run.has_update(&node.to_string(), run.end - ROUNDING_MICROS))
    }),
    ("The call to on_write() did not store that value in known.", |run, _| {
        run.call.handler.as_deref() == Some("on_write") && !run.has_update(run.writer(), run.call.at)
    }),
    ("It received that value from node # at # but did not store it in known.", |run, v| {
        run.ignores(run.subject(), v[0], v[1])
    }),
    ("Node # received that value from node # at # but did not store it in known.", |run, v| {
        run.ignores(v[0], v[1], v[2])
    }),
    ("Node # had restarted at #.", |run, v| run.happened("restart", v[0], v[1])),
    ("It lost its memory when it crashed at #.", |run, v| run.happened("crash", run.subject(), v[0])),
    ("Node # sent it at #, but the message was lost.", |run, v| run.failed(v, Delivery::Lost)),
    ("Node # sent it at #, but a partition blocked the message.", |run, v| run.failed(v, Delivery::Cut)),
    ("Node # sent it at #, but node # was down.", |run, v| run.failed(v, Delivery::Down)),
    ("Node # sent it at #, too late to arrive in time.", |run, v| {
        let is_late = |it: &TraceEvent| it.message.as_ref().is_some_and(|it| it.due > run.end - ROUNDING_MICROS);
        run.events("send", v[0]).any(|it| is_at(it.at, v[1]) && is_late(it))
    }),
    ("No message reached node # after that.", |run, v| run.received_since_cause(v[0], "0")),
    ("Node # received one message after that but did not learn the update from it.", |run, v| {
        run.received_since_cause(v[0], "1") && run.never_learned(v[0])
    }),
    ("Node # received # messages after that but did not learn the update from them.", |run, v| {
        run.received_since_cause(v[0], v[1]) && run.never_learned(v[0])
    }),
    ("No node sent any message.", |run, _| run.events("send", "").all(|it| it.at > run.end - ROUNDING_MICROS)),
    ("The nodes stopped sending at #.", |run, v| run.events("send", "").last().is_some_and(|it| is_at(it.at, v[0]))),
    ("Of the last # messages, # went to node #, which has been down since #.", |run, v| {
        let sends = || run.events("send", "");
        let to_dead = sends().filter(|it| it.peer.to_string() == v[2]);
        run.counts(sends(), run.cause, v[0])
            && run.counts(to_dead, run.cause, v[1])
            && run.happened("crash", v[2], v[3])
    }),
    ("Node # had the update but did not reply to node # at #.", |run, v| {
        let replies = run.call.steps.iter().flat_map(|step| &step.sent).any(|(to, _)| to.to_string() == v[1]);
        run.is_opened(v[0], v[2]) && run.call.arguments[0] == v[1] && run.has_update(v[0], run.call.at) && !replies
    }),
    ("Node # has # = # in known, which no client wrote.", |run, v| {
        let writes = v[1].strip_prefix('x').map_or(0, |writer| run.writes(writer));
        run.entry(&run.call.node.to_string(), v[1], run.call.at).is_some() && number(v[2]) > writes as f64
    }),
    ("Node # stored that value first, at #.", |run, v| run.is_opened(v[0], v[1]) && run.changes("known")),
    ("Node # crashed: #", |run, v| run.call.node.to_string() == v[0] && run.call.error.as_deref() == Some(v[1])),
    ("Node # needs a global # named #", |run, v| {
        run.variable(v[0], v[2].split([' ', '.']).next().unwrap(), run.cause).is_none()
    }),
    ("Line # assigns to a local variable named #, not to the global one.", |run, v| {
        run.call.source.lines().nth(number(v[0]) as usize - 1).is_some_and(|line| line.contains(v[1]))
    }),
    ("Add “global #” at the top of #().", |run, v| {
        let is_local = run.call.steps.iter().flat_map(|step| &step.locals).any(|(name, _)| name == v[0]);
        run.step().function == v[1] && (is_local || run.changes(v[0]))
    }),
    ("At #, node # estimates #, but the average is #.", |run, v| {
        let value = |node: &str, name, at| run.variable(node, name, at).map_or(f64::NAN, |text| number(&text));
        (value(v[1], "average", micros(v[0])) - number(v[2])).abs() < 0.01
    }),
    ("The other nodes agree with it.", |run, _| {
        let estimate = |node: u32| number(&run.variable(&node.to_string(), "average", run.cause).unwrap());
        (2..=run.nodes).all(|node| (estimate(node) / estimate(1) - 1.0).abs() <= 0.001)
    }),
    ("Line # defines send, which replaces the simulator's send(), so no node can send a message.", |run, v| {
        run.call.lines[run.call.step].to_string() == v[0] && run.events("send", "").next().is_none()
    }),
    ("Node # lists the text # as alive, but IDs are numbers.", |run, v| {
        v[1].starts_with('\'') && run.variable(v[0], "alive", run.cause).unwrap().contains(v[1])
    }),
    ("Node # lists # as alive, but an ID is an int.", |run, v| {
        v[1].parse::<i64>().is_err() && run.variable(v[0], "alive", run.cause).unwrap().contains(v[1])
    }),
    ("At #, node # does not list node #, which is alive.", |run, v| run.near(v[0], |at| !run.lists(v[1], v[2], at))),
    ("At #, node # does not list node #, which restarted at #.", |run, v| {
        run.near(v[0], |at| !run.lists(v[1], v[2], at)) && run.happened("restart", v[2], v[3])
    }),
    ("At #, node # lists node #, which crashed at #.", |run, v| {
        run.near(v[0], |at| run.lists(v[1], v[2], at)) && run.happened("crash", v[2], v[3])
    }),
    ("Node # removed node # from alive at #.", |run, v| run.is_opened(v[0], v[2]) && run.toggles(v[0], v[1], false)),
    ("Node # added node # to alive at #, after that crash.", |run, v| {
        run.is_opened(v[0], v[2]) && run.toggles(v[0], v[1], true)
    }),
    ("No message has reached node # since it started.", |run, v| {
        run.counts(run.events("receive", v[0]), run.started(v[0]), "0")
    }),
    ("No message that node # received changed any of its variables.", |run, v| {
        let mut received = run.events("receive", v[0]).filter(|it| it.at > run.started(v[0]) && it.at < run.end);
        received.all(|it| run.variables(v[0], it.at - 1.0) == run.variables(v[0], it.at))
    }),
    ("Node # has not changed # since it started.", |run, v| {
        let query = CallQuery::latest(id(v[0]), instant(run.end), Focus::Change { variable: v[1].into(), key: None });
        find_call(&**run.engine.borrow(), &query).unwrap().is_some_and(|call| call.handler.is_none())
    }),
    ("At #, node # sent a message to node #; the nodes must be silent from # on.", |run, v| {
        run.sends(v[1], v[2], v[0]) && micros(v[0]) >= micros(v[3])
    }),
    ("The reply from node # at # changed none of its variables.", |run, v| {
        let globals = |step: Option<&Step>| step.map(|step| step.globals.clone());
        run.is_opened(run.subject(), v[1])
            && run.call.arguments[0] == v[0]
            && globals(run.call.steps.first()) == globals(run.call.steps.last())
    }),
    ("At #, node # sent a message to node #, which is not its neighbor.", |run, v| run.sends(v[1], v[2], v[0])),
    ("At #, node # sent an update to node # without an open request from it.", |run, v| run.sends(v[1], v[2], v[0])),
    ("Node # had heard the rumor # times by # but sent it again at #.", |run, v| {
        let heard = run.events("receive", v[0]).filter(|it| it.at <= micros(v[2]) + ROUNDING_MICROS).count();
        heard as f64 >= number(v[1]) && run.is_opened(v[0], v[3]) && !run.step().sent.is_empty()
    }),
    ("The nodes sent # messages per write; they must send fewer than #.", |run, v| {
        let status = run.at(15e6, |engine| engine.status());
        (status.sent / status.updates as f64).floor() == number(v[0]) && number(v[0]) >= number(v[1])
    }),
    ("The average node had sent # bytes by #; the limit for the run is #.", |run, v| {
        let bytes = run.at(micros(v[1]), |engine| engine.status().bytes);
        (bytes / f64::from(run.nodes)).floor() == number(v[0]) && number(v[0]) > number(v[2])
    }),
    ("Between # and #, the average message had # bytes; the limit is #.", |run, v| {
        let [from, to] = [v[0], v[1]].map(|time| run.at(micros(time), |engine| engine.status()));
        ((to.bytes - from.bytes) / (to.sent - from.sent) - HEADER_BYTES).floor() == number(v[2])
    }),
    ("#: the nodes sent # messages between # and #.", |run, v| {
        let sent = |margin: f64| {
            let period = micros(v[2]) - margin..=micros(v[3]) + margin;
            run.events("send", "").filter(|it| period.contains(&it.at)).count() as f64
        };
        (sent(-ROUNDING_MICROS)..=sent(ROUNDING_MICROS)).contains(&number(v[1]))
    }),
    ("Of these, # followed # or more on_message() calls in a row.", |run, v| run.reactions() >= number(v[0])),
    ("Your messages multiply: on_message() sent # of them.", |run, v| {
        run.reactions() >= number(v[0]) && run.reactions() > run.events("receive", "").count() as f64
    }),
    ("That is # per node per second; the budget is #.", |_, v| number(v[0]) > number(v[1])),
    ("That is # per node in less than a second; the budget is # per second.", |_, v| number(v[0]) > number(v[1])),
    ("Send less while nodes agree: #", |_, _| true),
    ("Forward or reply only when there is something new.", |_, _| true),
    ("End these chains: #", |_, _| true),
    ("Check that the sum is conserved: #", |_, _| true),
    ("Give yours another name.", |_, _| true),
    ("Convert it with int(); #", |_, _| true),
];

/// Verifies a failed test's explanation. Returns the call that the stepper opens, or the first sentence that is false
/// or has no check.
pub fn verify(result: &TestResult) -> Result<Call, String> {
    let replay = Replay::new(result);
    let says = &replay.says;
    // An error message may have several sentences.
    let sentences = if says.contains(" crashed: ") { vec![&says[..]] } else { says.split_inclusive(". ").collect() };
    for sentence in sentences.iter().map(|sentence| sentence.trim_end()) {
        match CLAIMS.iter().find_map(|(template, check)| Some(check(&replay, &values(template, sentence)?))) {
            Some(true) => {}
            Some(false) => return Err(format!("“{sentence}” is not true in: {says}")),
            None => return Err(format!("“{sentence}” has no check")),
        }
    }
    Ok(replay.call)
}

/// Matches `sentence` against `template`, and returns the text in place of each `#`.
fn values<'a>(template: &str, sentence: &'a str) -> Option<Vec<&'a str>> {
    let parts: Vec<_> = template.split('#').collect();
    let [first, middle @ .., last] = &parts[..] else { return (template == sentence).then(Vec::new) };
    let (mut rest, mut values) = (sentence.strip_prefix(first)?.strip_suffix(last)?, Vec::new());
    for part in middle {
        let (value, after) = rest.split_once(part)?;
        values.push(value);
        rest = after;
    }
    Some([values, vec![rest]].concat())
}

fn number(text: &str) -> f64 {
    text.trim_end_matches(" s").parse().expect(text)
}

fn micros(time: &str) -> f64 {
    (number(time) * 1e6).round()
}

fn instant(micros: f64) -> Instant {
    Instant::from_micros(micros as u64)
}

fn is_at(at: f64, time: &str) -> bool {
    (at - micros(time)).abs() <= ROUNDING_MICROS
}

fn id(node: &str) -> NodeId {
    NodeId::new(number(node) as u32)
}

/// A failed run, replayed from its scenario.
struct Replay {
    engine: RefCell<Box<dyn Engine>>,
    scenario: String,
    nodes: u32,
    says: String,
    trace: Vec<TraceEvent>,
    /// The call that the stepper opens.
    call: Call,
    /// The time of the failed check, in microseconds. `cause` is the time that the explanation blames.
    end: f64,
    cause: f64,
}

impl Replay {
    fn new(result: &TestResult) -> Self {
        let failure = result.failure.clone().expect("a failed test");
        let mut engine = registry::BUILTIN.begin(&scenario::read(&failure.scenario).unwrap()).unwrap();
        let late = values("The update #, written at #, did not reach node # within # ms.#", &failure.says);
        let checked = values("At #, #", &failure.says).map(|v| micros(v[0]));
        let end = late.map(|v| micros(v[1]) + number(v[3]) * 1e3).or(checked).unwrap_or(failure.at);
        let until = instant(if result.onset.is_some() { end } else { end + ROUNDING_MICROS });
        engine.seek(until);
        let mut trace = Trace::new(&*engine, Instant::ZERO, &[], 10_000_000).unwrap();
        while trace.advance(until, 1_000_000) < 1.0 {}
        let trace = trace.events(&*engine, Instant::ZERO);
        let call = find_call(&*engine, result.call.as_ref().unwrap()).unwrap().expect("a call to open");
        let (scenario, nodes, says, cause) = (failure.scenario, failure.nodes, failure.says, failure.at);
        Self { engine: engine.into(), scenario, nodes, says, trace, call, end, cause }
    }

    /// Returns the first node that the explanation names.
    fn subject(&self) -> &str {
        values("#node # #", &self.says).expect("a node")[1]
    }

    /// Returns the writer and version of the first update that the explanation names.
    fn update(&self) -> (&str, f64) {
        let found = values("# x# = #,#", &self.says).expect("an update");
        (found[1], number(found[2]))
    }

    fn writer(&self) -> &str {
        self.update().0
    }

    fn writes(&self, writer: &str) -> usize {
        self.scenario.split(['\n', ';']).filter(|line| line.trim_end().ends_with(&format!("inject {writer}"))).count()
    }

    fn at<T>(&self, at: f64, read: impl FnOnce(&dyn Engine) -> T) -> T {
        let mut engine = self.engine.borrow_mut();
        engine.seek(instant(at));
        read(&**engine)
    }

    /// Returns whether `holds` is true at `time`, or at either end of its rounding interval.
    fn near(&self, time: &str, holds: impl Fn(f64) -> bool) -> bool {
        [0.0, -ROUNDING_MICROS, ROUNDING_MICROS].iter().any(|offset| holds(micros(time) + offset))
    }

    fn variables(&self, node: &str, at: f64) -> Vec<(String, String)> {
        self.at(at, |engine| engine.inspect(id(node)).unwrap().facts)
    }

    fn variable(&self, node: &str, name: &str, at: f64) -> Option<String> {
        self.variables(node, at).into_iter().find(|(other, _)| other == name).map(|(_, value)| value)
    }

    fn entry(&self, node: &str, key: &str, at: f64) -> Option<f64> {
        let known = self.variable(node, "known", at)?;
        known.split_once(&format!("'{key}': "))?.1.split([',', '}']).next()?.parse().ok()
    }

    /// Returns whether the update's key is in `known` after the call that the stepper opens.
    fn keeps_key(&self, node: &str) -> bool {
        let key = format!("'x{}': ", self.writer());
        self.variable(node, "known", self.call.at).is_some_and(|known| known.contains(&key))
    }

    fn has_update(&self, node: &str, at: f64) -> bool {
        let (writer, version) = self.update();
        self.entry(node, &format!("x{writer}"), at).is_some_and(|held| held >= version)
    }

    fn lists(&self, node: &str, member: &str, at: f64) -> bool {
        self.variable(node, "alive", at).unwrap().split(|c: char| !c.is_ascii_digit()).any(|id| id == member)
    }

    /// Returns the events of one kind on `node`, or on all nodes if `node` is empty.
    fn events(&self, kind: &str, node: &str) -> impl Iterator<Item = &TraceEvent> {
        let node = (!node.is_empty()).then(|| id(node));
        self.trace.iter().filter(move |it| it.kind == kind && node.is_none_or(|node| it.node == node))
    }

    fn happened(&self, kind: &str, node: &str, time: &str) -> bool {
        self.events(kind, node).any(|event| is_at(event.at, time))
    }

    fn started(&self, node: &str) -> f64 {
        self.events("restart", node).last().map_or(0.0, |event| event.at)
    }

    fn reactions(&self) -> f64 {
        self.events("send", "").filter(|it| it.cause.is_some_and(|it| self.trace[it].kind == "receive")).count() as f64
    }

    /// Returns whether `count` of the `events` lie between `since` and the failed check, allowing for rounding.
    fn counts<'a>(&self, events: impl Iterator<Item = &'a TraceEvent>, since: f64, count: &str) -> bool {
        let times: Vec<_> = events.map(|event| event.at).filter(|at| *at >= since).collect();
        let certain = times.iter().filter(|at| **at > since && **at < self.end - ROUNDING_MICROS).count();
        (certain..=times.len()).contains(&(number(count) as usize))
    }

    fn received_since_cause(&self, node: &str, count: &str) -> bool {
        self.counts(self.events("receive", node), self.cause, count)
    }

    fn never_learned(&self, node: &str) -> bool {
        let (writer, version) = self.update();
        let is_update = |it: &&TraceEvent| it.name == format!("x{writer} = {version}");
        self.events("learn", node).filter(is_update).all(|it| it.at <= self.cause || it.at > self.end - ROUNDING_MICROS)
    }

    fn failed(&self, values: &[&str], delivery: Delivery) -> bool {
        let is_meant = |it: &&TraceEvent| is_at(it.at, values[1]) && it.peer == id(self.subject());
        self.events("send", values[0]).filter(is_meant).any(|it| it.message.as_ref().unwrap().delivery == delivery)
    }

    fn sends(&self, from: &str, to: &str, time: &str) -> bool {
        self.events("send", from).any(|it| is_at(it.at, time) && it.peer == id(to))
    }

    fn step(&self) -> &Step {
        &self.call.steps[self.call.step - self.call.first_step]
    }

    fn is_opened(&self, node: &str, time: &str) -> bool {
        self.call.node == id(node) && is_at(self.call.at, time)
    }

    fn was_called(&self, time: &str, node: &str, handler: &str) -> bool {
        let focus = Focus::Handler { name: handler.into() };
        let query = CallQuery::latest(id(node), instant(micros(time) + ROUNDING_MICROS), focus);
        find_call(&**self.engine.borrow(), &query).unwrap().is_some_and(|call| is_at(call.at, time))
    }

    fn changes(&self, variable: &str) -> bool {
        self.step().changes.iter().any(|change| change.0 == variable)
    }

    /// Returns whether the stepper's line lowers an entry of `known` to `older`, or removes it if `older` is `None`.
    fn replaces(&self, node: &str, older: Option<&str>, time: &str) -> bool {
        let older = older.map(|entry| entry.split_once(" = ").unwrap());
        let key = older.map_or_else(|| format!("x{}", self.writer()), |(key, _)| key.to_string());
        let [before, after] = [self.call.at - 1.0, self.call.at].map(|at| self.entry(node, &key, at));
        self.is_opened(node, time) && self.changes("known") && after < before && after == older.map(|it| number(it.1))
    }

    fn ignores(&self, node: &str, from: &str, time: &str) -> bool {
        let (writer, version) = self.update();
        let message = self.call.arguments[1].replace(['\'', '"', ' ', ':', ','], "");
        self.is_opened(node, time)
            && self.call.arguments[0] == from
            && message.contains(&format!("x{writer}{version}"))
            && !self.has_update(node, self.call.at)
    }

    fn toggles(&self, node: &str, member: &str, is_listed: bool) -> bool {
        let [before, after] = [self.call.at - 1.0, self.call.at].map(|at| self.lists(node, member, at));
        self.changes("alive") && (before, after) == (!is_listed, is_listed)
    }
}
