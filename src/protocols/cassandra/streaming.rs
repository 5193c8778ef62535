//! How data get where they belong: hints to who was down (`hints/HintsDispatchTrigger.java`), a share to who joins, all that one had to the next
//! when it leaves (`service/RangeRelocator.java`, `dht/BootStrapper.java`), and whatever else is missing when an operator orders a repair.

use super::message::{Entry, Message};
use super::state::Status;
use super::{Cassandra, Ctx, Node, Timer};
use crate::kit::last_writer::LastWriter;
use crate::kit::ring::place;
use crate::kit::store::{Comparison, Shape};
use crate::protocol::NodeId;
use crate::time::Duration;
use std::rc::Rc;

/// `HintsDispatchTrigger`: every ten seconds.
const DISPATCH: Duration = Duration::from_secs(10);
/// Of the trees (`repair/ValidationManager.java`): as many leaves as there are keys, at most; here, enough for a few hundred.
pub(super) const SHAPE: Shape = (16, 2);

impl Node {
    /// Keeps this for another, who gets it within ten seconds if it is up.
    pub fn hint(&mut self, ctx: &mut Ctx<'_>, owner: NodeId, key: &Rc<str>, value: &LastWriter) {
        self.storage.hints.keep(owner, key, value);
        if !std::mem::replace(&mut self.storage.dispatches, true) {
            ctx.set_timer(DISPATCH, Timer::Hints);
        }
    }

    /// Sends what is kept for others who are up.
    pub fn deliver(&self, ctx: &mut Ctx<'_>) {
        for (owner, key, value) in self.storage.hints.iter().filter(|(owner, ..)| self.live.contains(owner)) {
            ctx.send(owner, Message::Write(0, Rc::new((key.clone(), value.clone()))));
        }
    }

    /// Every ten seconds, as long as there are hints.
    pub fn dispatch(&mut self, ctx: &mut Ctx<'_>) {
        self.storage.dispatches = !self.storage.hints.is_empty();
        if self.storage.dispatches {
            self.deliver(ctx);
            ctx.set_timer(DISPATCH, Timer::Hints);
        }
    }
}

impl Cassandra {
    /// Asks those who have keys for this node's share, again if need be. Whether it has all.
    pub fn has_share(&self, node: &mut Node, ctx: &mut Ctx<'_>, begins: bool) -> bool {
        let has_keys = |other: &NodeId| node.values_of(ctx, *other).status.has_tokens();
        let mut sources: Vec<_> = node.live.iter().copied().filter(has_keys).collect();
        sources.retain(|source| begins || node.storage.sources.contains(source));
        sources.iter().for_each(|source| ctx.send(*source, Message::AskShare));
        node.storage.sources = sources;
        node.storage.sources.is_empty()
    }

    /// Gives a newcomer what it is to have.
    pub fn give_share(&self, node: &Node, ctx: &mut Ctx<'_>, to: NodeId) {
        let is_meant = |key: &str| self.owners(node, ctx, place(key), Status::keeps_tokens).contains(&to);
        let share = node.storage.data.iter().filter(|(key, _)| is_meant(key));
        let share: Vec<Entry> = share.map(|(key, value)| (key.clone(), value.clone())).collect();
        ctx.send(to, Message::Share(Rc::new(share)));
    }

    /// A part of the share has come.
    pub fn take_share(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, share: &[Entry]) {
        share.iter().for_each(|(key, value)| node.storage.data.keep(key, value));
        let waited = !node.storage.sources.is_empty();
        node.storage.sources.retain(|source| *source != from);
        if waited && node.storage.sources.is_empty() {
            self.join_ring(node, ctx);
        }
    }

    /// Somebody goes, this node itself or one that was removed: what both had goes to who has it next.
    pub fn hand_on(&self, node: &mut Node, ctx: &mut Ctx<'_>, goer: NodeId) {
        for (key, value) in node.storage.data.clone().iter() {
            let owners = self.owners(node, ctx, place(key), Status::has_tokens);
            if owners.contains(&goer) && owners.contains(&ctx.me) {
                let next = self.owners(node, ctx, place(key), Status::keeps_tokens);
                next.iter().filter(|next| !owners.contains(next)).for_each(|next| node.hint(ctx, *next, key, value));
            }
        }
        node.deliver(ctx);
    }

    /// `nodetool repair`: compares what both are to have with everybody who shares a range with this node.
    pub fn repair(&self, node: &Node, ctx: &mut Ctx<'_>) {
        let counts = |other| node.counts(ctx, NodeId::at(other), Status::has_tokens);
        let counted: Vec<_> = (0..node.digests.len()).map(counts).collect();
        let sharing = self.config.ring.fellows(ctx.me, self.config.copies as usize, &counted);
        for other in node.live.iter().copied().filter(|other| sharing.contains(other)) {
            let hashes = node.storage.data.open(SHAPE, |key| self.both_have(node, ctx, other, key));
            ctx.send(other, Message::Compare(Rc::new(hashes)));
        }
    }

    /// The other's side of that.
    pub fn compared(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, theirs: &Comparison<LastWriter>) {
        let mut data = std::mem::take(&mut node.storage.data);
        let answer = data.answer(SHAPE, |key| self.both_have(node, ctx, from, key), theirs);
        node.storage.data = data;
        if let Some(answer) = answer {
            ctx.send(from, Message::Compare(Rc::new(answer)));
        }
    }

    fn both_have(&self, node: &Node, ctx: &Ctx<'_>, other: NodeId, key: &str) -> bool {
        let owners = self.owners(node, ctx, place(key), Status::has_tokens);
        owners.contains(&other) && owners.contains(&ctx.me)
    }
}
