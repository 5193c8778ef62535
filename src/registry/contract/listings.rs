//! The rules for a protocol's pseudocode listings. A protocol without listings passes them.

use super::rules::{BUSY, NODES, begin, setup};
use crate::engine::reports::code::CodeTrace;
use crate::engine::trace::Trace;
use crate::explain::causes::TraceEvent;
use crate::protocol::NodeId;
use crate::registry::Registry;
use crate::report::listing::{Condition, Line, Trigger};
use crate::time::Instant;

fn message_kinds(line: &Line) -> Vec<&'static str> {
    let received = line.triggers.iter().filter_map(|trigger| match trigger {
        Trigger::Message(kind) => Some(*kind),
        _ => None,
    });
    received.chain(line.sends.iter().copied()).collect()
}

/// Checks that listings have distinct IDs, and refer only to messages, settings and values that the protocol declares.
pub fn listings_name_declared_messages_and_settings(registry: &Registry) {
    for entry in registry.entries() {
        let (name, knobs) = (entry.info.name, entry.knobs());
        let run = begin(registry, &setup(entry, NODES, 1, &[], &[]));
        let (listings, messages) = (CodeTrace::listings(&*run), run.describe().messages);
        for (index, listing) in listings.iter().enumerate() {
            assert!(
                listings[..index].iter().all(|other| other.id != listing.id),
                "{name}: two listings {}",
                listing.id
            );
            for line in listing.lines.iter().chain(listing.program) {
                for kind in message_kinds(line) {
                    assert!(messages.iter().any(|message| message.name == kind), "{name}: no message kind {kind}");
                }
                for condition in line.needs.iter().chain(line.only) {
                    let knob = knobs.iter().find(|knob| knob.name == condition.setting());
                    let knob = knob.unwrap_or_else(|| panic!("{name}: no setting for {condition:?}"));
                    let values = match condition {
                        Condition::On(_) => &["true"],
                        Condition::Is(_, values) | Condition::Not(_, values) => *values,
                    };
                    let is_canonical = |text: &&str| knob.parse(text).is_ok_and(|value| knob.text(value) == *text);
                    assert!(values.iter().all(is_canonical), "{name}: impossible value in {condition:?}");
                }
            }
        }
    }
}

/// Checks that when a highlighted line sends a message, the node really sent it at that time to the receivers shown.
/// Also checks that tracing a node does not change the run.
pub fn a_lit_line_has_sent_its_messages(registry: &Registry) {
    let node = NodeId::new(1);
    for entry in registry.entries() {
        let setup = setup(entry, NODES, 1, &[], BUSY);
        let (mut run, mut unfollowed) = (begin(registry, &setup), begin(registry, &setup));
        let mut trace = CodeTrace::new(&*run, node).expect("node 1 exists");
        // Use a trace, because frames omit messages that are still waiting for their connection.
        let mut sends = Trace::new(&*run, Instant::ZERO, &[node], 10_000).expect("node 1 exists");
        for tenth in 0..120 {
            run.advance(Instant::from_micros(tenth * 100_000), u64::MAX);
            sends.advance(run.now(), u32::MAX);
            let views = trace.advance(&*run, u32::MAX).expect("there is no event limit");
            for (view, listing) in views.iter().zip(CodeTrace::listings(&*run)) {
                let Some(at) = view.at.filter(|at| *at + 1e5 > run.now().micros() as f64) else { continue };
                let events = sends.events(&*run, Instant::from_micros(at as u64));
                for line in view.lines.iter().filter(|line| line.lit) {
                    let kinds @ [_, ..] = listing.lines[line.index].sends else { continue };
                    let is_sent = |event: &&TraceEvent| {
                        (event.kind, event.node, event.at) == ("send", node, at) && kinds.contains(&event.name.as_str())
                    };
                    let receivers: Vec<_> = events.iter().filter(is_sent).map(|event| event.peer.number()).collect();
                    let shown = line.value.iter().filter(|value| value.kind == "to").flat_map(|value| &value.nodes);
                    let all_sent = shown.clone().all(|shown| receivers.contains(&shown.number()));
                    assert!(!receivers.is_empty() && all_sent, "{}: {line:?} at {at}", entry.info.name);
                }
            }
        }
        unfollowed.advance(run.now(), u64::MAX);
        assert_eq!(run.digest(), unfollowed.digest(), "{}", entry.info.name);
    }
}
