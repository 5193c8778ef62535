//! Facts about one node, each with a stable id and typed values beside its English text.

use crate::ids::NodeId;
use serde::Serialize;

/// One labeled line of a node's state in the inspector panel. Code should select a line by `id` and read its typed
/// fields, because `label` and `text` may be reworded.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Fact {
    /// A stable ID for this kind of line, in kebab case. Several lines of one node may have the same ID.
    #[cfg_attr(test, ts(type = "import('./ids.js').FactId"))]
    pub id: String,
    /// The line's English label.
    pub label: String,
    /// The line's value, as English text.
    pub text: String,
    /// The stored key or variable that this line describes, if any.
    pub key: Option<String>,
    /// The node that this line describes, or 0 for none.
    pub node: NodeId,
    /// The numbers in `text`, unrounded.
    pub numbers: Vec<f64>,
    /// The nodes that `text` lists.
    pub nodes: Vec<NodeId>,
    /// The stored values that `text` lists, one for each sibling.
    pub texts: Vec<String>,
}

impl Fact {
    /// Creates an inspector line with a text value and no typed values.
    pub fn new(id: &str, label: impl Into<String>, text: impl ToString) -> Self {
        Self { id: id.into(), label: label.into(), text: text.to_string(), ..Self::default() }
    }

    /// Creates an inspector line whose value is one number.
    pub fn number(id: &str, label: &str, value: impl Into<f64>) -> Self {
        let value = value.into();
        Self::new(id, label, value).with_numbers([value])
    }

    /// Creates an inspector line that lists nodes. For more than ten nodes, its text gives only their count.
    pub fn node_list(id: &str, label: &str, nodes: &[NodeId]) -> Self {
        let text = match nodes.len() {
            0 => "none".to_string(),
            1..=10 => nodes.iter().map(NodeId::to_string).collect::<Vec<_>>().join(", "),
            count => count.to_string(),
        };
        Self::new(id, label, text).with_nodes(nodes.iter().copied())
    }

    /// Creates an inspector line that lists the concurrent values (siblings) stored under `key`.
    pub fn stored(id: &str, label: String, key: &str, siblings: Vec<String>) -> Self {
        let fact = Self::new(id, label, siblings.join(" | ")).with_key(key);
        Self { texts: siblings, ..fact }
    }

    /// Creates an inspector line that lists the values of `key` that are held for `owner` (hinted handoff).
    pub fn hint(owner: NodeId, key: &str, siblings: Vec<String>) -> Self {
        Self::stored("hint", format!("Hint “{key}” for node {owner}"), key, siblings).about(owner)
    }

    /// Sets the node that this inspector line describes.
    pub fn about(self, node: NodeId) -> Self {
        Self { node, ..self }
    }

    /// Sets the key or variable that this inspector line describes.
    pub fn with_key(self, key: &str) -> Self {
        Self { key: Some(key.into()), ..self }
    }

    /// Sets the numbers that the text shows.
    pub fn with_numbers(self, numbers: impl IntoIterator<Item = f64>) -> Self {
        Self { numbers: numbers.into_iter().collect(), ..self }
    }

    /// Sets the nodes that the text lists.
    pub fn with_nodes(self, nodes: impl IntoIterator<Item = NodeId>) -> Self {
        Self { nodes: nodes.into_iter().collect(), ..self }
    }

    /// Returns each fact's label and text, as [`View::facts`](crate::protocol::View::facts) holds them.
    pub fn pairs(facts: Vec<Self>) -> Vec<(String, String)> {
        facts.into_iter().map(|fact| (fact.label, fact.text)).collect()
    }
}

/// Derives an ID from a display name: the ASCII words before the first comma, in kebab case.
pub fn default_id(name: &str) -> String {
    let head = name.split(',').next().unwrap_or_default();
    let words = head.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_ascii_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_default_id_is_the_name_in_kebab_case() {
        let names = ["Voted in epoch", "anti-entropy, if enabled", "on_tick", ""];
        assert_eq!(names.map(default_id), ["voted-in-epoch", "anti-entropy", "on-tick", ""]);
    }
}
