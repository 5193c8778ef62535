//! What a node tells those who watch: a line for each thing that happens. Time and number of the node stand before it in a recording.

use crate::protocol::{Belief, Effectiveness, Means, NodeId, Note, Update};
use std::fmt::Write;

pub(super) fn name(update: Update) -> String {
    format!("{}:{}", update.subject, update.version)
}

/// A word for a note; none for what nobody watches.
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

/// One word for a belief.
pub fn belief_word(belief: Belief) -> &'static str {
    match belief {
        Belief::Unknown => "unknown",
        Belief::Alive => "alive",
        Belief::Suspect => "suspect",
        Belief::Dead => "dead",
        Belief::Left => "left",
    }
}

/// It sends a message of this kind and size to `to`, which tells these updates.
pub fn sends(to: NodeId, (kind, bytes): (u8, u32), tells: &[Update]) -> String {
    let mut line = format!("sends {to} {kind} {bytes}");
    tells.iter().for_each(|update| _ = write!(line, " {}", name(*update)));
    line
}

/// It hears what `from` sent at `sent`, and what that did.
pub fn hears(from: u32, sent: u64, effect: Effectiveness, notes: &[Note]) -> String {
    let effects =
        [(Effectiveness::USEFUL, "useful"), (Effectiveness::REDUNDANT, "known"), (Effectiveness::REFUSED, "refused")];
    let effect = effects.iter().find(|(thing, _)| effect.has(*thing)).map_or("heard", |(_, word)| word);
    with_notes(format!("hears {from} {sent} {effect}"), notes)
}

/// What it does or finds by itself; `None` if nobody would see it.
pub fn does(notes: &[Note]) -> Option<String> {
    notes.iter().any(|note| word(note).is_some()).then(|| with_notes("does".into(), notes))
}

fn with_notes(mut line: String, notes: &[Note]) -> String {
    notes.iter().filter_map(word).for_each(|word| line += &format!(" {word}"));
    line
}
