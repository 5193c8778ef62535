//! Ring membership (sections 4.8.1 and 4.8.2). An operator makes a change at any one node. In each gossip interval,
//! every node reconciles its membership history with a random peer. The later of two changes to a node wins.
//!
//! ```text
//!   A   Offer(digest) ───▶ B
//!                     ◀─── Same     if the digests match, or else
//!                     ◀─── History  B's full history
//!       Rest          ───▶          the entries that B lacked
//! ```

use super::failure_detection::{About, is_member};
use super::message::{History, Message};
use super::{Ctx, Dynamo, MemberState, Node, member_state, set_member_state};
use crate::dice::mix;
use crate::kit::table::{Keys, Row, UpdateEntry};
use crate::protocol::{Belief, Deed, Means, Needs, NodeId, Note, Start, Update};
use std::rc::Rc;

/// The command that adds nodes to the ring.
pub const JOIN: Deed = Deed {
    name: "join",
    label: "Join",
    usage: "join NODES [via NODE]",
    help: "Adds these nodes to the ring through the given node. They receive the carts in their key ranges.",
    needs: Needs::Newcomers,
};

/// The command that makes running nodes leave the ring.
pub const LEAVE: Deed = Deed {
    name: "leave",
    label: "Leave",
    usage: "leave NODES",
    help: "Removes these nodes from the ring. They hand off their carts and then stop.",
    needs: Needs::Running,
};

/// The command that removes dead nodes from the ring.
pub const REMOVE: Deed = Deed {
    name: "remove-node",
    label: "Remove from ring",
    usage: "remove-node NODES [at NODE]",
    help: "Permanently removes dead nodes from the ring, and other nodes take over their carts. A crash alone does not \
           change the ring.",
    needs: Needs::Down,
};

/// The number of random draws for a gossip peer before falling back to listing all eligible peers.
const DRAWS: usize = 16;

impl MemberState {
    /// Returns the merge precedence: known beats unknown, then the later change wins, and a leave wins a tie.
    fn rank(self) -> (bool, u32, bool) {
        (self.belief != Belief::Unknown, self.at, self.belief == Belief::Left)
    }
}

/// Returns the hash that a gossiped update contributes to the digest of a node's membership history.
fn note_digest(update: Update) -> u64 {
    mix(mix(u64::from(update.subject.number())) ^ u64::from(update.version))
}

impl Dynamo {
    /// Returns a member's contribution to the membership digest, which is 0 while it has its initial state.
    fn digest(&self, subject: NodeId, member_state: MemberState) -> u64 {
        let (is_known, at, has_left) = member_state.rank();
        if at == 0 && !has_left && is_known == (subject.number() <= self.config.present) {
            return 0;
        }
        mix(u64::from(subject.number()) << 34 | u64::from(at) << 2 | u64::from(is_known) << 1 | u64::from(has_left))
    }

    /// Sets this node's record of `subject`, and updates the membership digest.
    fn change(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId, state: MemberState, source: NodeId) {
        node.digest ^= self.digest(subject, member_state(ctx, subject)) ^ self.digest(subject, state);
        node.changes.set(subject, self.digest(subject, state) != 0);
        if state.belief == Belief::Left {
            node.silent.retain(|silent| *silent != subject);
        }
        set_member_state(ctx, subject, state, source);
    }

    /// Records a membership change made at this node, with a timestamp later than the previous change's.
    fn decide(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId, belief: Belief) {
        let now = (ctx.now.micros() / 1_000) as u32;
        let at = now.max(member_state(ctx, subject).at + 1);
        self.change(node, ctx, subject, MemberState { at, belief }, NodeId::NOBODY);
    }

    /// Restores the membership when a process starts.
    ///
    /// A restarted node loads it from disk. A node with an empty disk knows only itself and the node that it joins
    /// through.
    pub(super) fn enter(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        if how == Start::First {
            return;
        }
        match node.saved.take() {
            Some(saved) => {
                for (index, member_state) in saved.iter().enumerate() {
                    let belief = if member_state.belief == Belief::Dead { Belief::Alive } else { member_state.belief };
                    set_member_state(ctx, NodeId::at(index), MemberState { belief, ..*member_state }, NodeId::NOBODY);
                }
            }
            None => {
                let all = (1..=self.config.nodes).map(NodeId::new);
                node.digest ^= all.fold(0, |sum, other| sum ^ self.digest(other, MemberState::default()));
                (1..=self.config.present).for_each(|initial_node| node.changes.set(NodeId::new(initial_node), true));
                // Pick a random writer ID, so that new writes are not mistaken for those made before the disk was lost.
                node.epoch = ctx.dice.below(super::requests::EPOCHS);
            }
        }
        if !is_member(ctx, ctx.me) {
            self.decide(node, ctx, ctx.me, Belief::Alive);
        }
        ctx.commons.gather(ctx.me);
        if let Start::Joining(contact) = how {
            self.join(node, ctx, contact);
        }
    }

    /// Adds this node to the ring, and starts gossip with the given contact node, if there is one.
    pub(super) fn join(&self, node: &mut Node, ctx: &mut Ctx<'_>, contact: NodeId) {
        node.joins = true;
        if !is_member(ctx, ctx.me) {
            self.decide(node, ctx, ctx.me, Belief::Alive);
        }
        if contact != NodeId::NOBODY {
            if member_state(ctx, contact).belief == Belief::Unknown {
                self.change(node, ctx, contact, MemberState { at: 0, belief: Belief::Alive }, NodeId::NOBODY);
            }
            self.ask(node, ctx, contact, Message::Offer(node.digest), About::Ring);
        }
    }

    /// Removes `subject` from the ring on an operator's command. If that is this node, starts handing off its carts.
    pub(super) fn leave(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId) {
        if is_member(ctx, subject) {
            self.decide(node, ctx, subject, Belief::Left);
        }
        if subject == ctx.me {
            (node.joins, node.is_heard) = (false, false);
            self.hand_on(node, ctx);
        }
    }

    /// Runs one gossip round. A node that has left keeps running until a peer knows that, and its carts are handed off.
    pub(super) fn gossip(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if member_state(ctx, ctx.me).belief == Belief::Left {
            let is_alone = self.around(ctx, 0).next().is_none();
            if is_alone || node.is_heard && node.hints.is_empty() && node.carts.is_empty() {
                return ctx.quit();
            }
            if !node.carts.is_empty() {
                self.hand_on(node, ctx);
            }
        }
        if let Some(other) = self.pick_peer(ctx) {
            ctx.mark("offer");
            self.ask(node, ctx, other, Message::Offer(node.digest), About::Ring);
        }
    }

    /// Picks a random gossip peer from the other members and the seed nodes.
    fn pick_peer(&self, ctx: &mut Ctx<'_>) -> Option<NodeId> {
        let nodes = self.config.nodes;
        if nodes < 2 {
            return None;
        }
        for _ in 0..DRAWS {
            let other = NodeId::new(ctx.dice.other(ctx.me.number(), nodes));
            if self.may_gossip_with(ctx, other) {
                return Some(other);
            }
        }
        let all = (1..=nodes).map(NodeId::new).filter(|other| *other != ctx.me && self.may_gossip_with(ctx, *other));
        let all: Vec<_> = all.collect();
        (!all.is_empty()).then(|| all[ctx.dice.below(all.len() as u32) as usize])
    }

    fn may_gossip_with(&self, ctx: &Ctx<'_>, other: NodeId) -> bool {
        is_member(ctx, other) || other.number() <= self.config.seeds
    }

    /// Answers an `Offer` with `Same` if the digests match, and otherwise with this node's full history.
    pub(super) fn reconcile(&self, node: &Node, ctx: &mut Ctx<'_>, from: NodeId, digest: u64) {
        ctx.mark("differs").holds(node.digest != digest);
        let history = || Message::History(self.history(node, ctx));
        let message = if node.digest == digest { Message::Same(digest) } else { history() };
        ctx.send(from, message);
    }

    /// Returns this node's full history: its membership records and its updates.
    fn history(&self, node: &Node, ctx: &Ctx<'_>) -> Rc<History> {
        let members = node.changes.union(&[]).map(|subject| (subject, member_state(ctx, subject))).collect();
        let notes = node.notes.rows().iter().map(Row::entry).collect();
        Rc::new(History { initial_nodes: self.config.present, members, notes })
    }

    /// Returns what is missing from another node's full history.
    fn missing_from(&self, node: &Node, ctx: &Ctx<'_>, theirs: &History) -> Rc<History> {
        let known = node.changes.union(&theirs.members).map(|subject| (subject, member_state(ctx, subject)));
        let members = known.filter(|(subject, state)| state.rank() > theirs.member_state(*subject).rank());
        let lacks = |row: &&Row<()>| !theirs.notes.iter().any(|entry| entry.update.covers(row.update));
        let notes = node.notes.rows().iter().filter(lacks).map(Row::entry);
        Rc::new(History { initial_nodes: 0, members: members.collect(), notes: notes.collect() })
    }

    /// Merges the full history that answered an `Offer`, and sends back the entries that the peer lacks.
    pub(super) fn reconciled(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, theirs: &History) {
        self.merge_history(node, ctx, from, theirs);
        let rest = self.missing_from(node, ctx, theirs);
        if !rest.is_empty() {
            ctx.mark("rest");
            ctx.send(from, Message::Rest(rest));
        }
        self.agreed(node, ctx, from, true);
    }

    /// Completes a gossip exchange with `from`. `is_all` is `false` if this node's state has changed since its offer,
    /// so that the peer may still be behind.
    pub(super) fn agreed(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, is_all: bool) {
        node.joins = false;
        node.is_heard |= is_all && member_state(ctx, ctx.me).belief == Belief::Left;
        self.answered(node, ctx, from, About::Ring);
    }

    /// Merges the newer entries of a peer's history.
    pub(super) fn merge_history(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, theirs: &History) {
        ctx.mark("merge");
        for subject in node.changes.union(&theirs.members) {
            let (mine, entry) = (member_state(ctx, subject), theirs.member_state(subject));
            if entry.rank() <= mine.rank() {
                continue;
            }
            // Gossip changes only membership. Each node keeps its own view of whether a member is reachable.
            let belief = match (entry.belief, mine.belief) {
                (Belief::Left, _) => Belief::Left,
                (_, Belief::Dead) => Belief::Dead,
                _ => Belief::Alive,
            };
            ctx.mark("merge").about(subject).belief(belief);
            self.change(node, ctx, subject, MemberState { at: entry.at, belief }, from);
            if subject == ctx.me && belief == Belief::Left {
                if node.joins {
                    self.decide(node, ctx, ctx.me, Belief::Alive);
                } else {
                    self.hand_on(node, ctx);
                }
            }
        }
        ctx.commons.gather(ctx.me);
        theirs.notes.iter().for_each(|entry| node.learn(ctx, *entry, from, Means::Rumor));
    }
}

impl Node {
    /// Stores an update if it is newer than the local version, and updates the membership digest.
    pub(super) fn learn(&mut self, ctx: &mut Ctx<'_>, entry: UpdateEntry, from: NodeId, means: Means) {
        let Some(replaced) = self.notes.store_if_newer(&entry, Keys::ONE, 0, ()) else { return ctx.knew_it() };
        ctx.mark("merge").newer(entry.update, replaced.version());
        self.digest ^= note_digest(entry.update) ^ replaced.0.map_or(0, |row| note_digest(row.update));
        ctx.note(Note::Learned { update: entry.update, held: replaced.version(), from, means });
        if means != Means::Own {
            ctx.note(Note::Needed(entry.update));
        }
    }
}
