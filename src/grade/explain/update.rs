//! Follows a missing update through the run, from its write to the node that lacks it.
//!
//! Inspecting a message's payload can show that it contained an update, but never that it did not. An explanation may
//! therefore say that no message was sent or received, but never that the update was not.

use super::{Cause, deciding, last_tick, query, sending};
use crate::grade::run::Run;
use crate::grade::stepper::{CallQuery, Focus};
use crate::grade::violation::{time, versioned};
use crate::observe::Fate;
use crate::protocol::{Knowledge, NodeId, Update};
use crate::protocols::program::key;
use crate::protocols::program::monitor::{Call, Change, Monitor, Sent, Trigger};
use crate::time::{Duration, Instant};

/// An explanation mentions that the whole cluster stopped sending only if the silence is longer than this.
const LONG_SILENCE: Duration = Duration::from_secs(10);

/// Explains why `node` lacks `update`. Also returns whether a node failed to store the update.
///
/// The run must be stopped at the failed check. It must have been replayed with `Probe::targeting`, which records what
/// the program does with the update.
pub fn cause(run: &Run, node: NodeId, update: Update) -> (Cause, bool) {
    let monitor = &*run.monitor();
    let write = monitor.calls.iter().find(|call| call.trigger == Trigger::Write(update));
    let missing = Missing { run, monitor, node, update, write: *write.expect("the update was written") };
    if let Some(cause) = missing.overwritten() {
        (cause, false)
    } else if let Some(cause) = missing.not_stored().or_else(|| missing.ignored()) {
        (cause, true)
    } else {
        // If nodes only ever stored their own writes, assume that `on_message` stores nothing. This is the only
        // evidence when the grader cannot recognize updates in the program's messages.
        let is_own_write = |change: &Change| matches!(monitor.call(change.call).trigger, Trigger::Write(_));
        (missing.not_repaired(), monitor.changes.iter().all(is_own_write))
    }
}

/// Explains a message storm in which entries of `known` flip between versions and most `messages` forward a change.
pub fn oscillation(monitor: &Monitor, messages: &[Sent]) -> Option<Cause> {
    let first = monitor.changes.iter().find(|change| (1..change.previous).contains(&change.entry.version))?;
    let follows_change = |sent: &&Sent| monitor.changes.binary_search_by_key(&sent.call, |change| change.call).is_ok();
    let replaced = versioned(Update { version: first.previous, ..first.entry });
    (messages.iter().filter(follows_change).count() * 10 > messages.len() * 9).then(|| loss(monitor, first, &replaced))
}

/// Describes a change that replaced `lost` with an older version or with something else, or removed it.
fn loss(monitor: &Monitor, change: &Change, lost: &str) -> Cause {
    let call = monitor.call(change.call);
    let (node, when) = (call.node, time(call.at));
    let event = match change.entry.version {
        0 if change.is_unreadable => {
            format!("Node {node} overwrote {lost} with a value that is not a version number at {when}")
        }
        0 => format!("Node {node} had {lost} but removed it from known at {when}"),
        _ => format!("Node {node} overwrote {lost} with the older {} at {when}", versioned(change.entry)),
    };
    let sentence = match monitor.message(&call) {
        Some(message) => format!("{event}, on a message from node {}.", message.from),
        None => format!("{event}."),
    };
    let focus = Focus::change("known", Some(key(change.entry.subject)));
    Cause { blames_line: true, ..Cause::in_call(sentence, &call, focus) }
}

/// A sentence that describes a crash or a failed delivery, and the time of that event.
type FaultNote = (String, Instant);

struct Missing<'a> {
    run: &'a Run,
    monitor: &'a Monitor,
    node: NodeId,
    update: Update,
    /// The `on_write` call that wrote the update.
    write: Call,
}

impl Missing<'_> {
    /// Returns the changes that stored the update, on any node.
    fn stores(&self) -> impl DoubleEndedIterator<Item = &Change> {
        self.monitor.changes.iter().filter(|change| change.entry.covers(self.update))
    }

    fn has_it(&self, node: NodeId) -> bool {
        self.run.uptime(node).is_up && self.run.simulation.knowledge(node, self.update) != Knowledge::Susceptible
    }

    /// Returns when each node that has the update stored it, by node index.
    fn held_since(&self) -> Vec<Instant> {
        let mut times = vec![Instant::NEVER; self.run.nodes().count()];
        self.stores().filter(|it| self.has_it(it.node)).for_each(|change| times[change.node.index()] = change.at);
        times
    }

    fn extinction(&self) -> Option<String> {
        (!self.run.nodes().any(|node| self.has_it(node))).then(|| "No running node has it any more.".into())
    }

    fn condition(&self) -> Focus {
        Focus::Condition { key: Some(key(self.update.subject)) }
    }

    /// Finds the first node that replaced the update with an older one, or else the first that removed it.
    fn overwritten(&self) -> Option<Cause> {
        let Update { subject, version } = self.update;
        let loses = |it: &&Change| it.entry.subject == subject && it.entry.version < version && version <= it.previous;
        let change = self.monitor.changes.iter().filter(loses).min_by_key(|change| change.entry.version == 0)?;
        let mut cause = loss(self.monitor, change, "the update");
        if change.node == self.write.node {
            cause.sentences.push("That was its own write.".into());
        }
        cause.sentences.extend(self.extinction());
        Some(cause)
    }

    fn not_stored(&self) -> Option<Cause> {
        let (writer, started) = (self.write.node, self.run.uptime(self.write.node).started);
        // A writer may store the update on a later tick, unless it crashes first.
        let has_crashed = self.run.uptime(writer).crashed.is_some_and(|crashed| crashed >= self.write.at);
        if self.stores().any(|change| change.node == writer || has_crashed) {
            return None;
        }
        let sentence = "The call to on_write() did not store that value in known.".into();
        let mut cause = Cause::in_call(sentence, &self.write, self.condition());
        if Instant::ZERO < started && started <= self.write.at {
            cause.sentences.push(format!("Node {writer} had restarted at {}.", time(started)));
        }
        Some(cause)
    }

    /// Finds a node that received the update and still lacks it: the failing one, or else the first.
    fn ignored(&self) -> Option<Cause> {
        let ignores = |(call, message): &(&Call, &Sent)| {
            let uptime = self.run.uptime(call.node);
            message.has_update && uptime.is_up && call.at > uptime.started.max(self.write.at) && !self.has_it(call.node)
        };
        let (call, message) = self.monitor.handled().filter(ignores).min_by_key(|(call, _)| call.node != self.node)?;
        let (node, from, when) = (call.node, message.from, time(call.at));
        let sentence = if node == self.node {
            format!("It received that value from node {from} at {when} but did not store it in known.")
        } else {
            format!("Node {node} received that value from node {from} at {when} but did not store it in known.")
        };
        Some(Cause::in_call(sentence, call, self.condition()))
    }

    /// Explains an update that was not delivered, or was lost in a crash, and was never repaired.
    fn not_repaired(&self) -> Cause {
        let fault_note = [self.crash(), self.failed_delivery()].into_iter().flatten().max_by_key(|(_, at)| *at);
        let since = fault_note.as_ref().map_or(self.write.at, |(_, at)| *at);
        let mut sentences: Vec<_> = fault_note.into_iter().map(|(says, _)| says).collect();
        let (monitor, node) = (self.monitor, self.node);
        sentences.push(match monitor.delivered().filter(|(at, sent)| sent.to == node && *at > since).count() {
            0 => format!("No message reached node {node} after that."),
            1 => format!("Node {node} received one message after that but did not learn the update from it."),
            count => {
                format!("Node {node} received {count} messages after that but did not learn the update from them.")
            }
        });
        match monitor.sent.last() {
            None => sentences.push("No node sent any message.".into()),
            Some(last) if last.at < since && last.at + LONG_SILENCE < self.run.now() => {
                sentences.push(format!("The nodes stopped sending at {}.", time(last.at)));
            }
            Some(_) => sentences.extend(self.dead_receiver(since)),
        }
        sentences.extend(self.extinction());
        let call = if let Some(call) = self.unanswered_request(since) {
            let (holder, when) = (call.node, time(call.at));
            sentences.push(format!("Node {holder} had the update but did not reply to node {node} at {when}."));
            deciding(&call)
        } else {
            self.missed_chance(since)
        };
        Cause { scene: Some((node, since)), ..Cause::new(sentences, Some(call)) }
    }

    /// Finds the last request from the failing node to one that had the update, if no such request got a reply.
    fn unanswered_request(&self, since: Instant) -> Option<Call> {
        let held = self.held_since();
        let is_reply = |it: &Sent| it.to == self.node && it.depth > 0 && it.at >= held[it.from.index()];
        let is_request = |(call, it): &(&Call, &Sent)| {
            it.from == self.node && it.depth == 0 && !it.has_entries && call.at > since.max(held[call.node.index()])
        };
        let (call, _) = self.monitor.handled().rfind(is_request)?;
        (!self.monitor.sent_since(since).iter().any(is_reply)).then_some(*call)
    }

    /// Builds a stepper query for the last call that could have passed the update on.
    fn missed_chance(&self, since: Instant) -> CallQuery {
        let (monitor, held) = (self.monitor, self.held_since());
        let is_from_holder = |message: &Sent| message.at >= held[message.from.index()];
        let is_from_tick = |message: &&Sent| monitor.call(message.call).trigger == Trigger::Tick;
        let stored = self.stores().rfind(|it| self.has_it(it.node)).map_or(self.write, |it| monitor.call(it.call));
        let attempt = self.last_attempt().filter(|attempt| attempt.at >= since).map(|it| sending(monitor, it));
        let later = monitor.sent_since(since + Duration::from_micros(1));
        if !later.iter().filter(is_from_tick).any(is_from_holder) {
            // If ticks send only on other nodes, blame the storing call for not setting what the tick waits for.
            let tickers = || monitor.sent.iter().filter(is_from_tick).map(|message| message.from);
            let is_for_others = tickers().next().is_some() && tickers().all(|node| node != stored.node);
            let tick = last_tick(self.run, stored.node).filter(|_| stored.sent > 0 || !is_for_others);
            return tick.as_ref().map(deciding).or(attempt).unwrap_or_else(|| query(&stored, self.condition()));
        }
        let received =
            monitor.handled().filter(|(call, it)| it.to == self.node && call.at > since && is_from_holder(it));
        match received.max_by_key(|(_, message)| (message.has_entries, message.depth > 0)) {
            Some((_, message)) if message.has_entries => sending(monitor, message),
            Some((call, _)) => query(call, self.condition()),
            None => later.iter().rfind(|it| is_from_holder(it)).map_or(deciding(&stored), |it| sending(monitor, it)),
        }
    }

    /// Returns the last message to the failing node that is known to contain the update.
    fn last_attempt(&self) -> Option<&Sent> {
        self.monitor.sent.iter().rfind(|message| message.has_update && message.to == self.node)
    }

    fn crash(&self) -> Option<FaultNote> {
        let crashed = self.run.uptime(self.node).crashed.filter(|crashed| *crashed >= self.write.at)?;
        Some((format!("It lost its memory when it crashed at {}.", time(crashed)), crashed))
    }

    fn failed_delivery(&self) -> Option<FaultNote> {
        let Sent { at, from, to, .. } = *self.last_attempt()?;
        let flights = self.run.simulation.observer().flights(at);
        let mut candidates = flights.filter(|flight| (flight.sent, flight.from, flight.to) == (at, from, to));
        let flight = candidates.next()?;
        // Messages sent at the same time on one link cannot be told apart, so give up unless their outcomes match.
        if candidates.any(|other| (other.fate, other.has_ended()) != (flight.fate, flight.has_ended())) {
            return None;
        }
        let when = time(at);
        let says = match flight.fate {
            Fate::Lost => format!("Node {from} sent it at {when}, but the message was lost."),
            Fate::Cut => format!("Node {from} sent it at {when}, but a partition blocked the message."),
            Fate::Down => format!("Node {from} sent it at {when}, but node {to} was down."),
            Fate::Refused => format!("Node {from} sent it at {when}, but a full queue dropped the message."),
            Fate::Arrives if flight.has_ended() => return None,
            Fate::Arrives => format!("Node {from} sent it at {when}, too late to arrive in time."),
        };
        Some((says, at))
    }

    /// Returns a sentence about the crashed node that was sent the most messages after `since`, if any was sent one.
    fn dead_receiver(&self, since: Instant) -> Option<String> {
        let recent = self.monitor.sent_since(since);
        let dead = self.run.nodes().filter(|node| !self.run.uptime(*node).is_up);
        let (count, node) = dead.map(|node| (recent.iter().filter(|sent| sent.to == node).count(), node)).max()?;
        let (total, crashed) = (recent.len(), time(self.run.uptime(node).crashed?));
        (count > 0).then(|| {
            format!("Of the last {total} messages, {count} went to node {node}, which has been down since {crashed}.")
        })
    }
}
