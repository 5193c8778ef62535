//! The gossip exchange: `Gossiper.GossipTask`, `examineGossiper`, and the handlers of SYN, ACK and ACK2.

use super::message::{Answer, DELTA, Delta, Message};
use super::state::{Digest, Key};
use super::{Cassandra, Ctx, Node, Phase, Timer};
use crate::protocol::{NodeId, Update};
use crate::time::Duration;
use std::rc::Rc;

/// The gossip interval (`Gossiper.intervalInMillis`).
pub const INTERVAL: Duration = Duration::from_secs(1);
/// The time from one round to the next. `Gossiper.start` uses `scheduleWithFixedDelay`, so the interval begins when the
/// task ends, and two rounds take slightly longer than the default `fd-max-interval`. The task's 0.5 ms is an estimate.
pub const ROUND: Duration = Duration::from_micros(INTERVAL.micros() + 500);

impl Cassandra {
    /// Runs one gossip round: increments this node's heartbeat, sends up to three SYNs, and runs the failure detector.
    pub fn gossip(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let version = node.next_version();
        let old = std::mem::replace(&mut node.peers[ctx.me.index()].heartbeat, version);
        ctx.mark("beat").change(old, version);
        self.send_syns(node, ctx);
        self.resume_stage(node, ctx);
        self.receive_earlier_heartbeats(node, ctx);
        // `doStatusCheck` convicts no peer while the gossip stage has a backlog.
        if node.blocked.is_none() {
            self.check_all(node, ctx);
        }
        ctx.commons.views.gather(ctx.me);
        ctx.set_timer(ROUND, Timer::Gossip);
    }

    /// Sends a SYN to up to three peers:
    ///
    /// - A random live peer.
    /// - An unreachable peer, with a probability that grows with their number.
    /// - Sometimes a seed node, if the first peer was not one or there are fewer live peers than seed nodes. Without
    ///   this, two groups with different seed nodes would never meet (CASSANDRA-150).
    fn send_syns(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let known = node.digests.iter().filter(|digest| digest.is_known()).count() as u32;
        let syn = Message::Syn(node.digests.as_slice().into(), known);
        let (live, lost) = (node.live.len() as f64, node.unreachable.len() as f64);
        let seeds = self.seeds_of(node);
        let mut met_seed = false;
        let send = |ctx: &mut Ctx<'_>, peer| {
            ctx.mark("syn");
            ctx.send(peer, syn.clone());
        };
        if let Some(peer) = any(&node.live, ctx) {
            met_seed = seeds.contains(&peer);
            send(ctx, peer);
        }
        if ctx.dice.unit() < lost / (live + 1.0) {
            let status = |subject: &NodeId| ctx.commons.pool.get(node.peers[subject.index()].values).status;
            let sought: Vec<_> =
                node.unreachable.iter().copied().filter(|subject| !status(subject).is_dead()).collect();
            any(&sought, ctx).into_iter().for_each(|peer| send(ctx, peer));
        }
        let calls_seed = !met_seed || node.live.len() < seeds.len();
        if calls_seed && (node.live.is_empty() || ctx.dice.unit() <= seeds.len() as f64 / (live + lost)) {
            any(&seeds, ctx).into_iter().for_each(|seed| send(ctx, seed));
        }
    }

    /// Replies to a SYN with an ACK that carries the states that are newer here, and requests those that are newer at
    /// the sender.
    pub fn answer_syn(&self, node: &Node, ctx: &mut Ctx<'_>, from: NodeId, theirs: &[Digest]) {
        let mut answer = Answer::default();
        match (&node.phase, theirs) {
            // This node is starting up, and an empty SYN means that the sender is too. Reply with an empty ACK.
            (Phase::Asks(_), []) => {}
            (Phase::Asks(_), _) => return,
            (Phase::Gossips, []) => {
                (0..node.digests.len()).for_each(|index| self.add_delta(node, ctx, &mut answer, index, 0));
            }
            (Phase::Gossips, _) => {
                // Count the requests and the states to send first, which is cheaper than growing both lists.
                let count = |order| {
                    theirs.iter().zip(&node.digests).filter(|(a, b)| a.version.cmp(&b.version) == order).count()
                };
                answer.requests.reserve_exact(count(std::cmp::Ordering::Greater));
                answer.deltas.reserve_exact(count(std::cmp::Ordering::Less));
                for (index, (theirs, ours)) in theirs.iter().zip(&node.digests).enumerate() {
                    if theirs == ours || !theirs.is_known() {
                        continue;
                    }
                    let mut ask = |version| answer.requests.push((NodeId::at(index), Digest { version, ..*theirs }));
                    match theirs.generation.cmp(&ours.generation) {
                        std::cmp::Ordering::Greater => ask(0),
                        std::cmp::Ordering::Less => self.add_delta(node, ctx, &mut answer, index, 0),
                        std::cmp::Ordering::Equal if theirs.version > ours.version => ask(ours.version),
                        std::cmp::Ordering::Equal => self.add_delta(node, ctx, &mut answer, index, theirs.version),
                    }
                }
            }
        }
        ctx.mark("ack");
        ctx.send(from, Message::Ack(Rc::new(answer)));
    }

    /// Applies the states in an ACK, and replies with an ACK2 that carries the requested ones. The ACK2 is sent even if
    /// it is empty.
    pub fn answer_ack(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, ack: &Answer) {
        if matches!(node.phase, Phase::Asks(_)) {
            return self.handle_shadow_reply(node, ctx, from, ack);
        }
        self.take(node, ctx, from, ack);
        let mut answer = Answer { deltas: Vec::with_capacity(ack.requests.len()), ..Answer::default() };
        for (subject, digest) in &ack.requests {
            self.add_delta(node, ctx, &mut answer, subject.index(), digest.version);
        }
        ctx.mark("ack2");
        ctx.send(from, Message::Ack2(Rc::new(answer)));
    }

    /// Adds the state of the node at `index` to `answer`, if it is newer than `version` (`examineGossiper`,
    /// `GossipDigestAckVerbHandler`). `sends_whole_state` affects only the message size.
    fn add_delta(&self, node: &Node, ctx: &Ctx<'_>, answer: &mut Answer, index: usize, version: u32) {
        let (digest, peer) = (node.digests[index], node.peers[index]);
        if digest.version <= version {
            return;
        }
        let (subject, values) = (NodeId::at(index), ctx.commons.pool.get(peer.values));
        let since = if self.config.sends_whole_state && subject == ctx.me { 0 } else { version };
        answer.payload += DELTA + values.bytes(since, self.config.fixed_bytes);
        if values.has_changed(Key::Written, version) {
            answer.news.push(Update { subject, version: values.written });
        }
        answer.deltas.push(Delta { subject, digest, heartbeat: peer.heartbeat, values: peer.values });
    }
}

/// Returns a random element of `nodes`, or `None` if it is empty.
fn any(nodes: &[NodeId], ctx: &mut Ctx<'_>) -> Option<NodeId> {
    (!nodes.is_empty()).then(|| nodes[ctx.dice.below(nodes.len() as u32) as usize])
}
