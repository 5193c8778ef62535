//! Adds the text from `inject NODES WORD` to a node's view. Protocols know updates only by writer and version.

use crate::observe::recorder::Recorder;
use crate::protocol::{NodeId, Protocol, Update, View};
use crate::sim::Simulation;

/// Returns a node's view, with the injected text of each update filled in.
pub(super) fn view<P: Protocol>(run: &Simulation<P, Recorder>, node: NodeId) -> View {
    let mut view = run.protocol().view(run.node(node));
    for known in view.known.iter_mut().filter(|known| known.says.is_none()) {
        let update = Update { subject: known.origin, version: known.version };
        // A counter's write is called "+1", whatever its text.
        known.says = run.word(update).and_then(|_| run.short_name(update));
    }
    if run.protocol().next_merged_write(node, run.node(node)).is_some() {
        let has_word = view.known.iter().any(|known| known.says.is_some());
        for (label, text) in &mut view.facts {
            if let Some(words) = words_of_row(run, node, label, has_word) {
                *text = words;
            }
        }
    }
    view
}

/// Lists the values under `label` on the node's state card. Returns `None` unless `has_word` is set or one of them has
/// injected text.
fn words_of_row<P: Protocol>(
    run: &Simulation<P, Recorder>,
    node: NodeId,
    label: &str,
    mut has_word: bool,
) -> Option<String> {
    let card = run.protocol().reporter().state(run.node(node))?;
    let rows: Vec<_> = card.rows.iter().filter(|row| row.label == label).collect();
    let mut values = Vec::new();
    for row in &rows {
        for item in &row.items {
            let word = item.write.and_then(|update| run.word(update));
            has_word |= word.is_some();
            let value = word.unwrap_or(&item.text);
            if !(row.is_set() && values.contains(&value)) {
                values.push(value);
            }
        }
    }
    (has_word && !rows.is_empty()).then(|| if values.is_empty() { "{}".into() } else { values.join(", ") })
}
