//! Reads and changes the gossip state that one node holds.

use super::state::{Key, Status, Values};
use super::{Ctx, Node};
use crate::protocol::{NodeId, Update};

impl Node {
    /// Increments this node's version and returns it.
    pub(super) fn next_version(&mut self) -> u32 {
        self.version += 1;
        if let Some(digest) = self.digests.get_mut(self.me.index()) {
            digest.version = self.version;
        }
        self.version
    }

    /// Modifies this node's own values with `turn`, and gives `key` a new version.
    pub(super) fn change(&mut self, ctx: &mut Ctx<'_>, key: Key, turn: impl FnOnce(&mut Values)) {
        let version = self.next_version();
        let mut values = self.values_of(ctx, self.me);
        turn(&mut values);
        self.peers[self.me.index()].values = ctx.commons.pool.keep(values.at(key, version));
    }

    pub(super) fn values_of(&self, ctx: &Ctx<'_>, subject: NodeId) -> Values {
        *ctx.commons.pool.get(self.peers[subject.index()].values)
    }

    /// Returns this node's own status.
    pub(super) fn status(&self, ctx: &Ctx<'_>) -> Status {
        self.values_of(ctx, self.me).status
    }

    /// Returns whether this node has announced its shutdown.
    pub(super) fn is_stopping(&self, ctx: &Ctx<'_>) -> bool {
        self.status(ctx) == Status::Shutdown
    }

    /// Returns whether `subject` is quarantined, so that gossip about it is ignored.
    pub(super) fn ignores(&self, subject: NodeId) -> bool {
        self.quarantined.iter().any(|(other, _)| *other == subject)
    }

    /// Returns the latest version of `subject`'s updates that this node has, or 0 if it has none.
    pub(super) fn heard_of(&self, subject: NodeId) -> u32 {
        self.heard.iter().find(|(of, _)| *of == subject).map_or(0, |(_, version)| *version)
    }

    pub(super) fn receive(&mut self, update: Update) {
        match self.heard.iter_mut().find(|(of, _)| *of == update.subject) {
            Some(heard) => heard.1 = update.version,
            None => self.heard.push((update.subject, update.version)),
        }
    }
}
