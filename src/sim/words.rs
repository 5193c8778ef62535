//! The text of updates. Protocols know an update only by its writer and version.

use crate::fingerprint::Fingerprint;
use crate::protocol::{NodeId, Order, Update};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Every word that `inject NODES WORD` has written.
#[derive(Clone, Default)]
pub(super) struct Words {
    /// The values of the register that all nodes share, by version.
    shared: Vec<Rc<str>>,
    /// The words of writes under a merge rule.
    merged: BTreeMap<Update, Rc<str>>,
}

impl Words {
    /// Stores a word, and returns the order that makes a node write it. Under a merge rule, the word only names the
    /// ordinary write `merged`. Otherwise its version acts as a timestamp: the latest word is the newest for all nodes.
    pub fn add(&mut self, word: &Rc<str>, merged: Option<Update>) -> Order<'static> {
        let Some(update) = merged else {
            self.shared.push(word.clone());
            return Order::Tell(Update { subject: NodeId::NOBODY, version: self.shared.len() as u32 });
        };
        // A node that lost its disk can reuse a version, and then no node can tell the two writes apart.
        let earlier = self.merged.get(&update).filter(|earlier| *earlier != word);
        let word = earlier.map_or_else(|| word.clone(), |earlier| format!("{earlier}/{word}").into());
        self.merged.insert(update, word);
        Order::Inject
    }

    /// Returns an update's word. A flipped bit in its version does not change it.
    pub fn get(&self, update: Update) -> Option<&str> {
        let version = update.version & !Update::POISON;
        let word = match update.subject {
            NodeId::NOBODY => self.shared.get(version.checked_sub(1)? as usize),
            subject => self.merged.get(&Update { subject, version }),
        };
        word.map(|word| &**word)
    }

    pub fn fingerprint(&self, print: &mut Fingerprint) {
        let words = self.shared.iter().chain(self.merged.values());
        words.flat_map(|word| word.bytes()).for_each(|byte| print.add(u64::from(byte)));
    }
}
