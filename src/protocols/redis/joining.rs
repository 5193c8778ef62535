//! How nodes get to know each other, and how they are made to forget.

use super::message::{Message, Name};
use super::peers::{NEVER_DUE, Peers};
use super::slots::Change;
use super::{Ctx, FOUNDED, Millis, Node, Redis, Standing, held, hold};
use crate::protocol::{Belief, Means, NodeId, Note, Start};
use std::rc::Rc;

/// Who was told to forget a node does not take it in again for so long (`CLUSTER_BLACKLIST_TTL`).
const BAN: Millis = 60_000;

/// Getting to know a node, of which only the address is known yet.
#[derive(Clone, Copy, Debug)]
pub struct Handshake {
    pub with: NodeId,
    pub since: Millis,
    /// Whether the other is still to be asked to take this node in.
    pub asks: bool,
}

/// A node that was forgotten by order, until then.
#[derive(Clone, Copy, Debug)]
pub struct Banned {
    node: NodeId,
    until: Millis,
}

impl Redis {
    /// A node of a cluster that has been running for an hour: it has heard of everybody within the last half timeout.
    pub fn found(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let config = &self.config;
        node.known = config.present;
        node.epoch = config.present;
        node.slots = config.shares.clone();
        node.master = config.founded(node.me).master();
        node.fed = FOUNDED;
        node.state.accepts = true;
        node.state.masters = config.masters;
        let half = config.ping_interval.max(1);
        // As pongs' ages are spread in a cluster that has been running for long: most about half as old as may be.
        let pong = |other: NodeId| match other != node.me && other.number() <= config.present {
            true => FOUNDED - (0..3).map(|_| ctx.dice.below(half)).sum::<u32>() / 3,
            false => NEVER_DUE,
        };
        node.peers = Peers::new(self.everybody().map(pong).collect());
    }

    /// A process starts: with `nodes.conf` it goes on as the node that it was; without, it is a new one that knows nobody.
    pub fn boot(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        let now = self.clock(ctx);
        node.peers = Peers::new(vec![NEVER_DUE; self.config.nodes as usize]);
        node.state = super::state::State::began(now);
        node.fed = now;
        node.uncopied = Some(now);
        node.links = Default::default();
        let saved = node.saved.take().filter(|_| how == Start::Recovered);
        if saved.is_none() {
            node.birth = 1 + ctx.dice.below(255) as u8;
            node.known = 1;
            node.master = NodeId::NOBODY;
            hold(ctx, ctx.me, Standing::well(node.birth, 0), NodeId::NOBODY);
        }
        for (place, standing) in saved.iter().flat_map(|saved| saved.iter().enumerate()) {
            let other = NodeId::at(place);
            hold(ctx, other, *standing, NodeId::NOBODY);
            if other != ctx.me && standing.belief != Belief::Unknown {
                node.peers.reset(other, now);
                node.links.drop(other);
            }
            match standing.belief {
                Belief::Suspect => Rc::make_mut(&mut node.suspects).push(Name::new(other, standing.birth)),
                Belief::Dead => node.failed.push((other, now)),
                _ => {}
            }
        }
        node.peers.refresh_recent(now);
        ctx.commons.standings.gather(ctx.me);
        if let Start::Joining(other) = how {
            self.meet(node, ctx, other);
        }
    }

    /// `CLUSTER MEET`.
    pub fn meet(&self, node: &mut Node, ctx: &mut Ctx<'_>, other: NodeId) {
        if !node.knows(ctx, other) {
            node.shake_hands(other, self.clock(ctx), true);
        }
    }

    /// A handshake that takes longer than a timeout, and than a second, has failed.
    pub fn end_handshakes(&self, node: &mut Node, now: Millis) {
        let longest = self.config.timeout.max(1_000);
        let (handshakes, links) = (&mut node.handshakes, &mut node.links);
        handshakes.retain(|handshake| {
            let goes_on = now.saturating_sub(handshake.since) <= longest;
            if !goes_on {
                links.forget(handshake.with);
            }
            goes_on
        });
    }

    /// From now on this node knows `other`, and connects to it.
    pub fn acquaint(&self, node: &mut Node, ctx: &mut Ctx<'_>, other: NodeId, birth: u8) {
        if !node.knows(ctx, other) {
            node.known += 1;
        }
        node.acquit(other);
        hold(ctx, other, Standing::well(birth, 0), NodeId::NOBODY);
        node.peers.reset(other, 0);
        node.links.drop(other);
    }

    /// `CLUSTER FORGET`. The answer is why not.
    pub fn forget(&self, node: &mut Node, ctx: &mut Ctx<'_>, other: NodeId) -> Option<&'static str> {
        if !node.knows(ctx, other) {
            return Some("ERR Unknown node");
        }
        if other == ctx.me {
            return Some("ERR I tried hard but I can't forget myself...");
        }
        if node.master == other {
            return Some("ERR Can't forget my master!");
        }
        let until = self.clock(ctx) + BAN;
        node.banned.retain(|banned| banned.node != other);
        node.banned.push(Banned { node: other, until });
        node.known -= 1;
        node.acquit(other);
        node.reports.forget(other);
        node.links.forget(other);
        node.peers.reset(other, NEVER_DUE);
        hold(ctx, other, Standing::default(), NodeId::NOBODY);
        if node.slots.serves(other) {
            self.reassign(node, ctx, Change::HandOver(other, NodeId::NOBODY));
        }
        self.judge_state(node, ctx);
        None
    }

    /// What only a known node may say.
    pub fn told(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
        match message {
            Message::Fail(_, subjects) => self.fail(node, ctx, subjects, from),
            Message::AskVote(header, by_order) => self.vote(node, ctx, from, header, *by_order),
            Message::Vote(header) => self.count_vote(node, ctx, from, header),
            Message::Update(header, owner, epoch) => {
                let standing = held(ctx, *owner);
                if standing.belief != Belief::Unknown && standing.epoch < *epoch {
                    let leads = Standing { epoch: *epoch, ..standing }.under(NodeId::NOBODY);
                    hold(ctx, *owner, leads, from);
                    self.believe_claim(node, ctx, *owner, *epoch, &header.slots);
                }
            }
            Message::StartHandover(_) => self.start_handover(node, ctx, from),
            Message::Publish(_, update) => {
                let held = node.heard_of(update.subject);
                if held < update.version {
                    node.hear(*update);
                    ctx.note(Note::Learned { update: *update, held, from, means: Means::Rumor });
                    ctx.note(Note::Needed(*update));
                }
            }
            _ => {}
        }
    }
}

impl Node {
    /// Whether it was told to forget this node, not long ago.
    pub fn is_banned(&self, node: NodeId, now: Millis) -> bool {
        // Redis counts the ban in whole seconds.
        self.banned.iter().any(|banned| banned.node == node && banned.until / 1_000 >= now / 1_000)
    }
}
