//! Follows a service lookup from its request to its result.

use super::{StoryLine, StoryResult};
use crate::explain::output::{Lookup, LookupMessage};
use crate::observe::Fate;
use crate::protocol::NodeId;
use crate::report::{LookupResult, Services};
use crate::sim::command::{Command, Custom};
use crate::sim::query::World;
use crate::time::{instant, micros};

/// Returns the command with this index, if it is a lookup.
fn lookup_command(world: &dyn World, index: usize) -> Option<&Custom> {
    let Command::Custom(custom) = &world.commands()[index].command else { return None };
    (custom.deed == world.mechanisms().services?.command).then_some(custom)
}

fn named_service(command: &Custom) -> Option<u32> {
    command.words.first()?.parse().ok()
}

/// Returns the result with which `node` has just replied to the command with this index, if that is a lookup.
pub(super) fn result(world: &dyn World, command: usize, node: NodeId, reply: &str) -> Option<Box<LookupResult>> {
    lookup_command(world, command)?;
    let result = world.catalog(node)?.lookup_result(reply)?;
    Some(Box::new(with_down_nodes(world, result)))
}

/// Returns `result` with `down` set to the nodes that it lists as passing although they are down.
fn with_down_nodes(world: &dyn World, mut result: LookupResult) -> LookupResult {
    result.down = result.passing.iter().copied().filter(|listed| !world.is_up(*listed)).collect();
    result
}

/// Returns the progress of the latest command, whose line is `line`, if it is a lookup at one running node.
pub(super) fn progress(world: &dyn World, line: &StoryLine) -> Option<Lookup> {
    let command = lookup_command(world, world.executed().checked_sub(1)?)?;
    let nodes = &line.action()?.nodes;
    let &[node, _] = nodes.ranges.first()?;
    if nodes.count > 1 || !world.is_running(node) {
        return None;
    }
    let (end, mut result) = match &line.result {
        Some(StoryResult::Reply { at, lookup, .. }) => (Some(*at), lookup.as_deref().cloned()),
        _ => (None, None),
    };
    let messages = messages(world, &world.mechanisms().services?, node, line.at, end.unwrap_or(f64::INFINITY));
    let named = named_service(command);
    if let Some(reply) = messages.iter().find(|message| message.is_reply && end.is_none()) {
        let is_own = |result: &LookupResult| {
            result.asker == node && result.server == reply.from && named.is_none_or(|service| service == result.service)
        };
        result = world.lookup_replies().into_iter().find(is_own).map(|result| with_down_nodes(world, result));
    }
    let service = named.or(result.as_ref().map(|result| result.service));
    Some(Lookup { node, service, messages, result, end })
}

/// Returns the requests that lead from `asker` to a server between `start` and `end`, and their replies.
fn messages(world: &dyn World, services: &Services, asker: NodeId, start: f64, end: f64) -> Vec<LookupMessage> {
    let mut messages: Vec<LookupMessage> = Vec::new();
    if !world.is_recorded() {
        return messages;
    }
    let kinds = world.kinds();
    for flight in world.recorder().flights(instant(start)).take_while(|flight| micros(flight.sent) <= end) {
        let name = kinds[usize::from(flight.kind)].name;
        let is_reply = name == services.reply;
        // TCP may still be retransmitting an earlier lookup.
        let written = micros(world.recorder().attempt(flight).written);
        if !is_reply && name != services.request || written < start {
            continue;
        }
        let (from, to) = (flight.from, flight.to);
        let mut received =
            messages.iter().filter(|one| one.to == from && one.fate == Fate::Arrives as u8 && one.arrives <= written);
        let belongs = if is_reply {
            received.any(|request| request.from == to)
        } else {
            from == asker || received.next().is_some()
        };
        if belongs {
            // A retransmission replaces the attempt before it.
            messages.retain(|one| (one.from, one.to) != (from, to));
            let (sent, arrives) = (micros(flight.sent), micros(flight.arrives));
            messages.push(LookupMessage {
                from,
                to,
                kind: flight.kind,
                sent,
                arrives,
                fate: flight.fate as u8,
                is_reply,
            });
        }
    }
    messages
}
