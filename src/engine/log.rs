//! Formats the recorder's log as English text.

use crate::observe::recorder::{Event, Line, Recorder};
use crate::observe::{Fate, NodeEvent};
use crate::protocol::{Belief, DeliveryResult, Means, MessageKind, NodeId, Protocol, Range, Update};
use crate::sim::Simulation;
use serde::Serialize;

/// A line of the log.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LogLine {
    /// The line's index in the log, from 0.
    pub index: f64,
    /// The time of the event, in microseconds.
    pub at_us: f64,
    /// The category of the line: `command`, `waiting`, `belief`, `accused`, `learned`, `repaired`, `wrote`, `down`,
    /// `up`, `forgot`, `asked`, `said`, `serves`, `takeover`, `useful`, `redundant`, `lost`, `refused` or `message`.
    #[cfg_attr(
        test,
        ts(type = "'command' | 'waiting' | 'belief' | 'accused' | 'learned' | 'repaired' | 'wrote' | 'down' | \
            'up' | 'forgot' | 'asked' | 'said' | 'serves' | 'takeover' | 'useful' | \
            'redundant' | 'lost' | 'refused' | 'message'")
    )]
    pub kind: &'static str,
    /// The node at which the event happened, or 0 if there is none.
    pub node: NodeId,
    /// The other node involved, such as a message's sender or the subject of a status change, or 0 if there is none.
    pub peer: NodeId,
    /// The event as an English sentence.
    pub text: String,
    /// The first and last position of the ring range that the event is about, if any.
    pub range: Option<[f64; 2]>,
    /// For a takeover, the number of votes won and the number of voters.
    pub votes: Option<[u32; 2]>,
}

/// Describes a change in the status that `node` holds for `subject`. `crashed` is the protocol's word for a dead node.
fn describe_status_change(crashed: &str, node: NodeId, subject: NodeId, belief: Belief, source: NodeId) -> String {
    let verdict = match belief {
        Belief::Unknown => format!("forgets node {subject}"),
        Belief::Alive => format!("marks node {subject} alive"),
        Belief::Suspect => format!("suspects node {subject}"),
        Belief::Dead => format!("declares node {subject} {crashed}"),
        Belief::Left => format!("learns that node {subject} has left"),
    };
    match source {
        NodeId::NOBODY => format!("Node {node} {verdict} (local decision)"),
        _ => format!("Node {node} {verdict} (reported by node {source})"),
    }
}

/// Formats the log line at `index` as English text.
pub fn format_line<P: Protocol>(run: &Simulation<P, Recorder>, index: u64, line: &Line) -> LogLine {
    let protocol = run.protocol();
    let places = protocol.ring().map_or("places", |ring| ring.label);
    let is_takeover = matches!(line.event, Event::Node(NodeEvent::TookOver { .. }));
    let elects = is_takeover && protocol.reporter().leadership(run.node(line.node)).is_some();
    let context = LogContext {
        crashed: protocol.info().crashed,
        places,
        elects,
        messages: &protocol.messages(),
        name: &|update| run.name(update),
        deleted_by: &|update| run.deleted_by(update),
    };
    describe(context, index, line)
}

/// The protocol-specific names and facts needed to format a log line.
struct LogContext<'a> {
    crashed: &'a str,
    places: &'a str,
    /// Whether the node at which the event happened takes part in electing a leader.
    elects: bool,
    messages: &'a [MessageKind<'a>],
    name: &'a dyn Fn(Update) -> String,
    /// Names what a removal deleted, and returns `None` for any other update.
    deleted_by: &'a dyn Fn(Update) -> Option<String>,
}

fn describe_command(node: NodeId, peer: NodeId, command: &str) -> (&'static str, String) {
    match (node, peer) {
        (NodeId::NOBODY, _) => ("command", format!("You: {command}")),
        (_, NodeId::NOBODY) => ("waiting", format!("Node {node} is paused: “{command}” waits until it resumes")),
        _ => ("waiting", format!("Node {node} went down before it could handle “{command}”")),
    }
}

fn describe_update(node: NodeId, peer: NodeId, update: &str, means: Means) -> (&'static str, String) {
    match means {
        Means::Own => ("wrote", format!("Node {node} wrote {update}")),
        Means::Rumor => ("learned", format!("Node {node} received {update} from node {peer}")),
        Means::Repair => ("repaired", format!("Node {node} received {update} from node {peer} through anti-entropy")),
    }
}

fn describe_fate(fate: Fate, effect: DeliveryResult) -> (&'static str, &'static str) {
    match (fate, effect.has(DeliveryResult::USEFUL), effect.has(DeliveryResult::REDUNDANT)) {
        (Fate::Arrives, true, _) => ("useful", "delivered a new update"),
        (Fate::Arrives, _, true) => ("redundant", "was redundant"),
        (Fate::Arrives, ..) => ("message", "arrived"),
        (Fate::Cut, ..) if effect.has(DeliveryResult::WAITS) => ("refused", "is waiting (partition)"),
        (Fate::Lost, ..) if effect.has(DeliveryResult::CLOSED) => ("lost", "was lost (connection closed)"),
        (Fate::Lost, ..) => ("lost", "was lost"),
        (Fate::Down, ..) => ("refused", "was not delivered (node down)"),
        (Fate::Cut, ..) => ("refused", "was not delivered (partition)"),
        (Fate::Refused, ..) => ("refused", "was rejected"),
    }
}

fn describe_removal(node: NodeId, peer: NodeId, deleted: &str, means: Means) -> (&'static str, String) {
    match means {
        Means::Own => ("wrote", format!("Node {node} removed {deleted}")),
        _ => describe_update(node, peer, &format!("the removal of {deleted}"), means),
    }
}

fn describe(
    LogContext { crashed, places, elects, messages, name, deleted_by }: LogContext<'_>,
    index: u64,
    line: &Line,
) -> LogLine {
    let Line { at, node, peer, event } = line;
    let (kind, text) = match event {
        Event::Command(command) => describe_command(*node, *peer, command),
        Event::Node(NodeEvent::Killed) => ("down", format!("Node {node} went down")),
        Event::Node(NodeEvent::Failed(why)) => ("down", format!("Node {node} crashed with an error: {why}")),
        Event::Node(NodeEvent::Left) => ("down", format!("Node {node} left the cluster")),
        Event::Node(NodeEvent::Joined(seed)) => {
            ("up", format!("Node {node} started and is joining through node {seed}"))
        }
        Event::Node(NodeEvent::Restarted) => ("up", format!("Node {node} restarted with its saved state")),
        Event::Node(NodeEvent::Wiped) => ("up", format!("Node {node} restarted with an empty disk")),
        Event::Node(NodeEvent::Forgot(update)) => {
            let deleted = deleted_by(*update).unwrap_or_else(|| name(*update));
            ("forgot", format!("Node {node} purged the tombstone for {deleted}"))
        }
        Event::Node(NodeEvent::Replied(reason)) if *node == NodeId::NOBODY => ("waiting", reason.to_string()),
        Event::Node(NodeEvent::Replied(answer)) => ("said", format!("Node {node} replies: {answer}")),
        Event::Node(NodeEvent::Serves(true)) => ("serves", format!("Node {node} accepts client requests again")),
        Event::Node(NodeEvent::Serves(false)) => ("serves", format!("Node {node} rejects client requests")),
        Event::Node(NodeEvent::TookOver { votes, of, .. }) if elects => {
            ("takeover", format!("Node {node} is elected leader with {votes} of {of} votes"))
        }
        Event::Node(NodeEvent::TookOver { from, votes: 0, .. }) => {
            ("takeover", format!("Node {node} takes over from node {from} without a vote"))
        }
        Event::Node(NodeEvent::TookOver { from, votes, of, range: Some(Range { first, last }) }) => {
            let told =
                format!("Node {node} takes over {places} {first}–{last} from node {from} with {votes} of {of} votes");
            ("takeover", told)
        }
        Event::Node(NodeEvent::TookOver { from, votes, of, range: None }) => {
            ("takeover", format!("Node {node} takes over from node {from} with {votes} of {of} votes"))
        }
        Event::Node(NodeEvent::Asked(position)) => {
            ("asked", format!("A client asks node {node} for a key that hashes to {position}"))
        }
        Event::Accused(belief) => (
            "accused",
            format!(
                "{}, the first to do so this time",
                describe_status_change(crashed, *node, *peer, *belief, NodeId::NOBODY)
            ),
        ),
        Event::Believed(belief, source) => ("belief", describe_status_change(crashed, *node, *peer, *belief, *source)),
        Event::Learned(update, means) => match deleted_by(*update) {
            Some(deleted) => describe_removal(*node, *peer, &deleted, *means),
            None => describe_update(*node, *peer, &name(*update), *means),
        },
        Event::Message(kind, fate, effect) => {
            let name = messages[usize::from(*kind)].name;
            let (kind, outcome) = describe_fate(*fate, *effect);
            (kind, format!("{name} from node {peer} to node {node} {outcome}"))
        }
    };
    let (peer, range, votes) = match event {
        Event::Node(NodeEvent::TookOver { from, votes, of, range }) => (from, *range, Some([*votes, *of])),
        Event::Node(NodeEvent::Asked(position)) => (peer, Some(Range { first: *position, last: *position }), None),
        _ => (peer, None, None),
    };
    let range = range.map(|Range { first, last }| [first as f64, last as f64]);
    LogLine { index: index as f64, at_us: at.micros() as f64, kind, node: *node, peer: *peer, text, range, votes }
}
