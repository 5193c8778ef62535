//! Broadcasts cluster metadata, such as bucket types, over self-healing trees (*Plumtree*: Leitão, Pereira and
//! Rodrigues, 2007; `riak_core: riak_core_broadcast.erl`).
//!
//! For each origin, a node has *eager* peers, to which it forwards an update at once, and *lazy* peers, to which it
//! only announces the update within a second.
//!
//! ```text
//! update ──▶  new: forward it         duplicate: reply PRUNE, and the link turns lazy
//! IHAVE  ┄┄▶  known: acknowledge      missing: reply GRAFT, and the link turns eager
//! ```
//!
//! The remaining eager links form a tree that delivers each update once to every node. If a node crashes, the lazy
//! links repair the tree.

use super::message::{Message, Notice};
use super::{Ctx, Node, Riak, Timer};
use crate::dice::{self, Dice};
use crate::fingerprint::Fingerprint;
use crate::kit::table::{Keys, Row, UpdateEntry};
use crate::protocol::{Means, NodeId, Note};
use crate::time::Duration;
use std::rc::Rc;

/// How often to send IHAVE (`broadcast_lazy_timer`). `EXCHANGE` is how often to compare all metadata with a peer
/// (`broadcast_exchange_timer`).
pub const LAZY: Duration = Duration::from_secs(1);
pub const EXCHANGE: Duration = Duration::from_secs(10);

/// A node's eager and lazy peers in one broadcast tree.
#[derive(Clone, Debug, Default)]
pub struct Links {
    pub eager: Vec<NodeId>,
    pub lazy: Vec<NodeId>,
}

/// A node's peers in every broadcast tree. There is one tree per origin node, its root.
#[derive(Clone, Debug, Default)]
pub struct Trees {
    /// The default peers, used for every root that has no entry in `own`.
    common: Links,
    own: Vec<(NodeId, Links)>,
    /// The IHAVE announcements to repeat until their recipients acknowledge them.
    owed: Vec<(NodeId, Notice)>,
}

impl Links {
    /// Makes `node` an eager or a lazy peer.
    fn set(&mut self, node: NodeId, is_eager: bool) {
        self.cut_off(&[node]);
        let links = if is_eager { &mut self.eager } else { &mut self.lazy };
        links.push(node);
        links.sort_unstable();
    }

    fn cut_off(&mut self, gone: &[NodeId]) {
        self.eager.retain(|node| !gone.contains(node));
        self.lazy.retain(|node| !gone.contains(node));
    }
}

impl Trees {
    /// Resets all trees to their initial shape, as happens at startup and when a member joins (`init_peers`).
    pub fn reset(&mut self, members: &[NodeId], me: NodeId, dice: &mut Dice) {
        let count = match members.len() {
            0..=4 => 1,
            5..=9 => 2,
            many => (dice::ln(many as f64) + 1.5) as usize,
        };
        let mut eager = super::ring::branches(members, me, count);
        eager.retain(|other| *other != me);
        eager.sort_unstable();
        eager.dedup();
        let mut others = members.to_vec();
        others.retain(|other| *other != me && !eager.contains(other));
        let any = (!others.is_empty()).then(|| others[dice.below(others.len() as u32) as usize]);
        self.common = Links { eager, lazy: any.into_iter().collect() };
        self.own.clear();
    }

    /// Removes former members from all trees. A node that has merely crashed is not removed.
    pub fn cut_off(&mut self, gone: &[NodeId]) {
        self.common.cut_off(gone);
        self.own.iter_mut().for_each(|(_, links)| links.cut_off(gone));
        self.owed.retain(|(to, _)| !gone.contains(to));
    }

    /// Returns this node's peers in the tree of `root`.
    pub fn links(&self, root: NodeId) -> &Links {
        self.own.iter().find(|(of, _)| *of == root).map_or(&self.common, |(_, links)| links)
    }

    /// Makes `node` an eager or a lazy peer in the tree of `root`.
    pub fn set(&mut self, root: NodeId, node: NodeId, is_eager: bool) {
        let index = self.own.iter().position(|(of, _)| *of == root).unwrap_or_else(|| {
            self.own.push((root, self.common.clone()));
            self.own.len() - 1
        });
        self.own[index].1.set(node, is_eager);
    }

    /// Stops announcing `notice` to the peer `with`.
    pub fn settle(&mut self, with: NodeId, notice: &Notice) {
        self.owed.retain(|(to, owed)| *to != with || owed != notice);
    }

    /// Returns the approximate heap size in bytes.
    pub fn size(&self) -> usize {
        let links = |links: &Links| size_of_val(&*links.eager) + size_of_val(&*links.lazy);
        links(&self.common) + self.own.iter().map(|(_, own)| size_of::<Links>() + links(own)).sum::<usize>()
    }
}

impl Riak {
    /// Applies a local metadata write, and broadcasts it in the tree rooted at this node.
    pub(super) fn broadcast(&self, node: &mut Node, ctx: &mut Ctx<'_>, entry: UpdateEntry) {
        if node.learn(ctx, entry, NodeId::NOBODY, Means::Own) {
            let notice = Notice { update: entry.update, root: ctx.me, round: 0 };
            self.pass_on(node, ctx, notice, ctx.me);
        }
    }

    fn pass_on(&self, node: &mut Node, ctx: &mut Ctx<'_>, notice: Notice, from: NodeId) {
        let Links { eager, lazy } = node.trees.links(notice.root).clone();
        node.latest = notice.root;
        for to in eager.into_iter().filter(|to| *to != from) {
            ctx.mark("eager");
            node.send(ctx, to, Message::Broadcast(notice));
        }
        for to in lazy.into_iter().filter(|to| *to != from) {
            if !node.trees.owed.contains(&(to, notice)) {
                node.trees.owed.push((to, notice));
            }
        }
    }

    /// Handles a broadcast update. Forwards it if it is new, and otherwise replies with PRUNE to make the link lazy.
    pub(super) fn handle_broadcast(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, notice: Notice) {
        let is_new = node.learn(ctx, notice.update.into(), from, Means::Rumor);
        node.trees.set(notice.root, from, is_new);
        if is_new {
            self.pass_on(node, ctx, Notice { round: notice.round + 1, ..notice }, from);
        } else {
            ctx.mark("prune");
            node.send(ctx, from, Message::Prune(notice.root));
        }
    }

    /// Handles an IHAVE. Replies with GRAFT if this node lacks the update, and otherwise acknowledges it.
    pub(super) fn handle_i_have(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, notice: Notice) {
        let held = node.metadata.version(notice.update.subject);
        if held >= notice.update.version {
            ctx.mark("lack").not_newer(notice.update, || held);
            return node.send(ctx, from, Message::Known(notice));
        }
        ctx.mark("lack").newer(notice.update, held);
        node.trees.set(notice.root, from, true);
        node.send(ctx, from, Message::Graft(notice));
    }

    /// Handles a GRAFT: makes `from` an eager peer and sends it the update, unless that has been superseded.
    pub(super) fn graft(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, notice: Notice) {
        if node.metadata.version(notice.update.subject) > notice.update.version {
            return node.trees.settle(from, &notice);
        }
        ctx.mark("graft");
        node.trees.set(notice.root, from, true);
        node.send(ctx, from, Message::Broadcast(notice));
    }

    /// Sends an IHAVE for each unacknowledged announcement. Runs every second.
    pub(super) fn mention(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        for (to, notice) in node.trees.owed.clone() {
            ctx.mark("lazy");
            node.send(ctx, to, Message::Have(notice));
        }
        ctx.set_timer(LAZY, Timer::Lazy);
    }

    /// Starts a metadata exchange with a random member, preferably one that is neither an eager nor a lazy peer. Runs
    /// every ten seconds.
    pub(super) fn exchange(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        ctx.set_timer(EXCHANGE, Timer::Exchange);
        let members = node.ring.all();
        let mut others = members.clone();
        others.retain(|other| *other != ctx.me);
        if others.is_empty() {
            return;
        }
        let links = node.trees.links(members[ctx.dice.below(members.len() as u32) as usize]);
        let is_unlinked = |other: &NodeId| !links.eager.contains(other) && !links.lazy.contains(other);
        let unlinked: Vec<_> = others.iter().copied().filter(is_unlinked).collect();
        let some = if unlinked.is_empty() { others } else { unlinked };
        let any = some[ctx.dice.below(some.len() as u32) as usize];
        node.send(ctx, any, Message::Compare(node.digest()));
    }

    /// Answers a metadata exchange. If the digests differ, the reply holds all of this node's metadata.
    pub(super) fn compare(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, digest: u64) {
        let differs = node.digest() != digest;
        let entries = if differs { node.metadata.rows().iter().map(Row::entry).collect() } else { Vec::new() };
        node.send(ctx, from, Message::Metadata(Rc::new((entries, differs))));
    }

    /// Merges a peer's metadata. If `asks` is set, replies with the entries that the peer lacks.
    pub(super) fn repair(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, entries: &[UpdateEntry], asks: bool) {
        let lacks = |row: &&Row<()>| !entries.iter().any(|entry| entry.update.covers(row.update));
        let rest: Vec<_> = node.metadata.rows().iter().filter(lacks).map(Row::entry).collect();
        for entry in entries {
            node.learn(ctx, *entry, from, Means::Repair);
        }
        if asks && !rest.is_empty() {
            node.send(ctx, from, Message::Metadata(Rc::new((rest, false))));
        }
    }
}

impl Node {
    /// Applies a metadata update, and returns whether it was new.
    fn learn(&mut self, ctx: &mut Ctx<'_>, entry: UpdateEntry, from: NodeId, means: Means) -> bool {
        let Some(replaced) = self.metadata.store_if_newer(&entry, Keys::ONE, 0, ()) else {
            ctx.mark("newer").not_newer(entry.update, || self.metadata.version(entry.update.subject));
            ctx.knew_it();
            return false;
        };
        ctx.mark("newer").newer(entry.update, replaced.version());
        ctx.note(Note::Learned { update: entry.update, held: replaced.version(), from, means });
        if means != Means::Own {
            ctx.note(Note::Needed(entry.update));
        }
        true
    }

    fn digest(&self) -> u64 {
        let mut hasher = Fingerprint::default();
        self.metadata.fingerprint(&mut hasher, |()| 0);
        hasher.value()
    }
}
