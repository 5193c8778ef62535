//! The text values of updates. Protocols identify an update only by its writer and version.

use crate::fingerprint::Fingerprint;
use crate::protocol::{NodeId, Order, Update};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Every value written by `inject NODES WORD`.
#[derive(Clone, Default)]
pub(in crate::sim) struct InjectedText {
    /// The values of the register that all nodes share, by version.
    shared: Vec<Rc<str>>,
    /// The values of writes that a merge rule combines, by update.
    merged: BTreeMap<Update, Rc<str>>,
    /// The updates that `remove` has written. They have no value of their own.
    pub removals: Vec<Update>,
    /// For each removal, the writes that it took out of its writer's value.
    pub deleted: BTreeMap<Update, Vec<Update>>,
}

impl InjectedText {
    /// Stores a value, and returns the command that makes a node write it.
    ///
    /// Under a merge rule, the value only labels the ordinary write `merged`. Otherwise it gets the next version of the
    /// shared register, so that the last write wins on all nodes.
    pub fn add(&mut self, word: &Rc<str>, merged: Option<Update>) -> Order<'static> {
        let Some(update) = merged else {
            self.shared.push(word.clone());
            return Order::Tell(Update { subject: NodeId::NOBODY, version: self.shared.len() as u32 });
        };
        // A node that lost its disk can reuse a version. No node can tell the two writes apart, so show both values.
        let earlier = self.merged.get(&update).filter(|earlier| *earlier != word);
        let word = earlier.map_or_else(|| word.clone(), |earlier| format!("{earlier}/{word}").into());
        self.merged.insert(update, word);
        Order::Inject
    }

    /// Returns the text value of an update. A corrupted version has the same value as the original.
    pub fn get(&self, update: Update) -> Option<&str> {
        let version = update.version & !Update::CORRUPT_BIT;
        let word = match update.subject {
            NodeId::NOBODY => self.shared.get(version.checked_sub(1)? as usize),
            subject => self.merged.get(&Update { subject, version }),
        };
        word.map(|word| &**word)
    }

    pub fn fingerprint(&self, hasher: &mut Fingerprint) {
        let words = self.shared.iter().chain(self.merged.values());
        words.flat_map(|word| word.bytes()).for_each(|byte| hasher.add(u64::from(byte)));
    }
}
