//! Cluster metadata, such as the types of buckets, travel by trees of their own, which grow while they are used (*Plumtree*: Leitão, Pereira, Rodrigues
//! 2007; `riak_core: riak_core_broadcast.erl`). For each sender a node has *eager* links, over which it passes news on at once, and *lazy* ones, over
//! which it only says, a second later, that it has them.
//!
//! ```text
//!   news ──▶ who lacks them passes them on          had them: "prune", and the link is lazy from now on
//!   "I have them" ┄┄▶ had them: "I know"            lacks them: "graft", and the link is eager again
//! ```
//!
//! What is left of the links is a tree, in which everybody hears everything once. If a node of it crashes, the lazy links mend it.

use super::message::{Message, Notice};
use super::{Ctx, Node, Riak, Timer};
use crate::dice::{self, Dice};
use crate::fingerprint::Fingerprint;
use crate::kit::table::{Keys, Row, Told};
use crate::protocol::{Means, NodeId, Note};
use crate::time::Duration;
use std::rc::Rc;

/// `broadcast_lazy_timer`, `broadcast_exchange_timer`.
pub const LAZY: Duration = Duration::from_secs(1);
pub const EXCHANGE: Duration = Duration::from_secs(10);

/// Whom a node tells at once, and whom later.
#[derive(Clone, Debug, Default)]
pub struct Links {
    pub eager: Vec<NodeId>,
    pub lazy: Vec<NodeId>,
}

/// A node's part of all trees.
#[derive(Clone, Debug, Default)]
pub struct Trees {
    /// As long as nobody has said otherwise, the trees are alike.
    common: Links,
    own: Vec<(NodeId, Links)>,
    /// What has been or will be mentioned to others that have not answered yet.
    owed: Vec<(NodeId, Notice)>,
}

impl Links {
    /// The link to a node is eager from now on, or lazy.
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
    /// All trees begin anew, as they do when somebody joins (`init_peers`).
    pub fn plant(&mut self, members: &[NodeId], me: NodeId, dice: &mut Dice) {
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

    /// These are no members any more. A crash alone cuts nobody off.
    pub fn cut_off(&mut self, gone: &[NodeId]) {
        self.common.cut_off(gone);
        self.own.iter_mut().for_each(|(_, links)| links.cut_off(gone));
        self.owed.retain(|(to, _)| !gone.contains(to));
    }

    /// The links in the tree of `root`.
    pub fn links(&self, root: NodeId) -> &Links {
        self.own.iter().find(|(of, _)| *of == root).map_or(&self.common, |(_, links)| links)
    }

    /// In the tree of `root` the link to a node is eager from now on, or lazy.
    pub fn set(&mut self, root: NodeId, node: NodeId, is_eager: bool) {
        let place = self.own.iter().position(|(of, _)| *of == root).unwrap_or_else(|| {
            self.own.push((root, self.common.clone()));
            self.own.len() - 1
        });
        self.own[place].1.set(node, is_eager);
    }

    /// A node has what was mentioned to it.
    pub fn settle(&mut self, with: NodeId, notice: &Notice) {
        self.owed.retain(|(to, owed)| *to != with || owed != notice);
    }

    /// Roughly how many bytes it takes.
    pub fn size(&self) -> usize {
        let links = |links: &Links| size_of_val(&*links.eager) + size_of_val(&*links.lazy);
        links(&self.common) + self.own.iter().map(|(_, own)| size_of::<Links>() + links(own)).sum::<usize>()
    }
}

impl Riak {
    /// Something was written here.
    pub(super) fn broadcast(&self, node: &mut Node, ctx: &mut Ctx<'_>, told: Told) {
        if node.learn(ctx, told, NodeId::NOBODY, Means::Own) {
            let notice = Notice { update: told.update, root: ctx.me, round: 0 };
            self.pass_on(node, ctx, notice, ctx.me);
        }
    }

    fn pass_on(&self, node: &mut Node, ctx: &mut Ctx<'_>, notice: Notice, from: NodeId) {
        let Links { eager, lazy } = node.trees.links(notice.root).clone();
        node.latest = notice.root;
        for to in eager.into_iter().filter(|to| *to != from) {
            ctx.mark("eager");
            node.tell(ctx, to, Message::News(notice));
        }
        for to in lazy.into_iter().filter(|to| *to != from) {
            if !node.trees.owed.contains(&(to, notice)) {
                node.trees.owed.push((to, notice));
            }
        }
    }

    /// News have come. Who brings what is known will only mention it from now on.
    pub(super) fn hear_news(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, notice: Notice) {
        let is_new = node.learn(ctx, notice.update.into(), from, Means::Rumor);
        node.trees.set(notice.root, from, is_new);
        if is_new {
            self.pass_on(node, ctx, Notice { round: notice.round + 1, ..notice }, from);
        } else {
            ctx.mark("prune");
            node.tell(ctx, from, Message::Prune(notice.root));
        }
    }

    /// Somebody mentions that it has something.
    pub(super) fn hear_mention(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, notice: Notice) {
        let held = node.metadata.version(notice.update.subject);
        if held >= notice.update.version {
            ctx.mark("lack").not_newer(notice.update, || held);
            return node.tell(ctx, from, Message::Known(notice));
        }
        ctx.mark("lack").newer(notice.update, held);
        node.trees.set(notice.root, from, true);
        node.tell(ctx, from, Message::Graft(notice));
    }

    /// Somebody lacks what this node has mentioned.
    pub(super) fn graft(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, notice: Notice) {
        if node.metadata.version(notice.update.subject) > notice.update.version {
            return node.trees.settle(from, &notice);
        }
        ctx.mark("graft");
        node.trees.set(notice.root, from, true);
        node.tell(ctx, from, Message::News(notice));
    }

    /// Every second a node mentions what it has, to all who have not answered.
    pub(super) fn mention(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        for (to, notice) in node.trees.owed.clone() {
            ctx.mark("lazy");
            node.tell(ctx, to, Message::Have(notice));
        }
        ctx.set_timer(LAZY, Timer::Lazy);
    }

    /// Every ten seconds a node compares all metadata with another, rather with one to which it has no link.
    pub(super) fn exchange(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        ctx.set_timer(EXCHANGE, Timer::Exchange);
        let members = node.ring.all();
        let mut others = members.clone();
        others.retain(|other| *other != ctx.me);
        if others.is_empty() {
            return;
        }
        let links = node.trees.links(members[ctx.dice.below(members.len() as u32) as usize]);
        let is_strange = |other: &NodeId| !links.eager.contains(other) && !links.lazy.contains(other);
        let strangers: Vec<_> = others.iter().copied().filter(is_strange).collect();
        let some = if strangers.is_empty() { others } else { strangers };
        let any = some[ctx.dice.below(some.len() as u32) as usize];
        node.tell(ctx, any, Message::Compare(node.digest()));
    }

    /// Somebody compares: if anything differs, it is shown all that this node has.
    pub(super) fn compare(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, digest: u64) {
        let differs = node.digest() != digest;
        let told = if differs { node.metadata.rows().iter().map(Row::told).collect() } else { Vec::new() };
        node.tell(ctx, from, Message::Metadata(Rc::new((told, differs))));
    }

    /// Takes what it lacked, and returns what the other lacks.
    pub(super) fn repair(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, told: &[Told], asks: bool) {
        let lacks = |row: &&Row<()>| !told.iter().any(|told| told.update.covers(row.update));
        let rest: Vec<_> = node.metadata.rows().iter().filter(lacks).map(Row::told).collect();
        for told in told {
            node.learn(ctx, *told, from, Means::Repair);
        }
        if asks && !rest.is_empty() {
            node.tell(ctx, from, Message::Metadata(Rc::new((rest, false))));
        }
    }
}

impl Node {
    /// Takes one piece of news; the answer is whether it is new.
    fn learn(&mut self, ctx: &mut Ctx<'_>, told: Told, from: NodeId, means: Means) -> bool {
        let Some(replaced) = self.metadata.take(&told, Keys::ONE, 0, ()) else {
            ctx.mark("newer").not_newer(told.update, || self.metadata.version(told.update.subject));
            ctx.knew_it();
            return false;
        };
        ctx.mark("newer").newer(told.update, replaced.version());
        ctx.note(Note::Learned { update: told.update, held: replaced.version(), from, means });
        if means != Means::Own {
            ctx.note(Note::Needed(told.update));
        }
        true
    }

    fn digest(&self) -> u64 {
        let mut print = Fingerprint::default();
        self.metadata.fingerprint(&mut print, |()| 0);
        print.value()
    }
}
