//! Formats the events that a real node reports, one line each. A recording prefixes each line with the time and the
//! node number.

use crate::protocol::{Belief, DeliveryResult, Means, NodeId, Note, Update};
use std::fmt::Write;

pub(super) fn name(update: Update) -> String {
    format!("{}:{}", update.subject, update.version)
}

/// Returns the word that records `note`, or `None` if recordings omit that kind of event.
fn word(note: &Note) -> Option<String> {
    let by = |source: NodeId| if source == NodeId::NOBODY { String::new() } else { format!(":{source}") };
    Some(match note {
        Note::Learned { update, means: Means::Own, .. } => format!("wrote:{}", name(*update)),
        Note::Learned { update, means: Means::Rumor, .. } => format!("learned:{}", name(*update)),
        Note::Learned { update, means: Means::Repair, .. } => format!("repaired:{}", name(*update)),
        Note::Spreading(true) => "spreads".into(),
        Note::Spreading(false) => "rests".into(),
        Note::Believes { subject, belief, source } => format!("{}:{subject}{}", belief_word(*belief), by(*source)),
        _ => return None,
    })
}

/// Returns the word for `belief` in a recording, such as `alive`.
pub fn belief_word(belief: Belief) -> &'static str {
    belief.word()
}

/// Formats a `sends` line: a message of the given kind and size in bytes, sent to `to` and carrying the updates
/// `tells`.
pub fn sends(to: NodeId, (kind, bytes): (u8, u32), tells: &[Update]) -> String {
    let mut line = format!("sends {to} {kind} {bytes}");
    tells.iter().for_each(|update| _ = write!(line, " {}", name(*update)));
    line
}

/// Formats a `hears` line: the receipt of the message that `from` sent at time `sent`, with its effects.
#[doc(alias = "receive")]
pub fn hears(from: u32, sent: u64, effect: DeliveryResult, notes: &[Note]) -> String {
    let effects = [
        (DeliveryResult::USEFUL, "useful"),
        (DeliveryResult::REDUNDANT, "known"),
        (DeliveryResult::REFUSED, "refused"),
    ];
    let effect = effects.iter().find(|(thing, _)| effect.has(*thing)).map_or("heard", |(_, word)| word);
    with_notes(format!("hears {from} {sent} {effect}"), notes)
}

/// Formats a `does` line for events that no message caused. Returns `None` if recordings omit all of `notes`.
pub fn does(notes: &[Note]) -> Option<String> {
    notes.iter().any(|note| word(note).is_some()).then(|| with_notes("does".into(), notes))
}

fn with_notes(mut line: String, notes: &[Note]) -> String {
    notes.iter().filter_map(word).for_each(|word| line += &format!(" {word}"));
    line
}
