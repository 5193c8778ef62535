//! Direct and indirect probes (memberlist's `state.go: probe, probeNode` and `net.go: handleIndirectPing`).
//!
//! A node runs one probe at a time, starting one each probe interval. A probe ends with an ack or at its deadline,
//! which is the probe interval scaled by the node's health score.

use super::member_state::MemberState;
use super::message::{Body, MemberUpdate};
use super::{Ctx, Node, Swim, Timer, member_state};
use crate::kit::permutation::Permutation;
use crate::protocol::NodeId;

/// The probe in progress.
#[derive(Clone, Debug)]
pub struct Probe {
    pub target: NodeId,
    pub sequence: u32,
    /// The target's incarnation when the probe began.
    incarnation: u32,
    /// The number of helpers that should send a nack if the target does not answer.
    nacks_due: u32,
    nacks: u32,
    /// Whether the target answered over TCP.
    tcp: bool,
}

/// A ping sent on behalf of another node.
#[derive(Clone, Copy, Debug)]
pub struct Relay {
    /// The sequence number of this node's ping to the target.
    sequence: u32,
    asker: NodeId,
    /// The sequence number in the requester's ping-req.
    asked: u32,
    nack: bool,
}

impl Swim {
    pub(super) fn probe_tick(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        ctx.set_timer(self.config.probe_interval, Timer::Probe);
        match node.probe {
            Some(_) => node.probe_due = true,
            None => self.begin_probe(node, ctx),
        }
    }

    fn begin_probe(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let Some(target) = self.next_target(node, ctx) else { return };
        ctx.mark("probe").about(target);
        let held = member_state(ctx, target);
        let (sequence, incarnation) = (next_sequence(node), held.incarnation());
        node.probe = Some(Probe { target, sequence, incarnation, nacks_due: 0, nacks: 0, tcp: false });
        if self.config.buddy && held.is_suspect() {
            // Send the suspicion along with the ping, so that a live target can refute it immediately.
            let accusation = MemberUpdate::suspect(target, incarnation, ctx.me, &self.config.format);
            self.send_with(ctx, target, Body::Ping { sequence }, accusation);
        } else {
            self.send(node, ctx, target, Body::Ping { sequence });
        }
        let deadline = node.health.stretch(self.config.probe_interval);
        ctx.set_timer(self.config.probe_timeout.min(deadline), Timer::ProbeTimeout(sequence));
    }

    /// Returns the next member to probe, skipping this node and members that are unknown, dead or left. After each full
    /// pass, erases the long dead and reshuffles.
    fn next_target(&self, node: &mut Node, ctx: &mut Ctx<'_>) -> Option<NodeId> {
        let fits = |ctx: &Ctx<'_>, target: NodeId| {
            let held = member_state(ctx, target);
            target != ctx.me && held != MemberState::UNKNOWN && !held.is_gone()
        };
        if self.config.random_targets {
            return self.choose(node, ctx, 1, fits).first().copied();
        }
        for _ in 0..=self.config.nodes {
            match node.order.draw_growing(self.config.initial_nodes, self.config.nodes) {
                Some(index) => {
                    let target = NodeId::at(index as usize);
                    if fits(ctx, target) {
                        return Some(target);
                    }
                }
                None => {
                    self.erase_the_dead(node, ctx);
                    node.order = Permutation::new(ctx.dice.bits());
                }
            }
        }
        None
    }

    /// Handles a probe timeout by sending indirect pings and, if enabled, a TCP ping.
    pub(super) fn ask_others(&self, node: &mut Node, ctx: &mut Ctx<'_>, sequence: u32) {
        let Some(target) = node.probe.as_ref().filter(|probe| probe.sequence == sequence).map(|probe| probe.target)
        else {
            return;
        };
        ctx.mark("probe timeout");
        let fits = |ctx: &Ctx<'_>, helper| helper != ctx.me && helper != target && member_state(ctx, helper).is_alive();
        let helpers = self.choose(node, ctx, self.config.indirect_checks, fits);
        let nack = self.config.nacks;
        for helper in &helpers {
            ctx.mark("ping-req");
            self.send(node, ctx, *helper, Body::IndirectPing { sequence, target, nack });
        }
        if self.config.tcp_fallback {
            ctx.mark("tcp ping");
            self.send_stream(ctx, target, Body::StreamPing { sequence }, &[]);
        }
        if let Some(probe) = &mut node.probe {
            probe.nacks_due = if nack { helpers.len() as u32 } else { 0 };
        }
        // The health score scales the probe's deadline, but not its timeout.
        let deadline = node.health.stretch(self.config.probe_interval);
        let rest = deadline.micros().saturating_sub(self.config.probe_timeout.micros());
        ctx.set_timer(crate::time::Duration::from_micros(rest), Timer::ProbeDeadline(sequence));
    }

    pub(super) fn ack(&self, node: &mut Node, ctx: &mut Ctx<'_>, sequence: u32) {
        if let Some(probe) = node.probe.as_ref().filter(|probe| probe.sequence == sequence) {
            ctx.mark("answered").about(probe.target);
            node.health.improve();
            self.end_probe(node, ctx);
        } else if let Some(relay) = take_relay(node, sequence) {
            ctx.mark("relay ack");
            self.send(node, ctx, relay.asker, Body::Ack { sequence: relay.asked });
        }
    }

    pub(super) fn nack(&self, node: &mut Node, sequence: u32) {
        if let Some(probe) = node.probe.as_mut().filter(|probe| probe.sequence == sequence) {
            probe.nacks += 1;
        }
    }

    pub(super) fn stream_ack(&self, node: &mut Node, sequence: u32) {
        if let Some(probe) = node.probe.as_mut().filter(|probe| probe.sequence == sequence) {
            probe.tcp = true;
        }
    }

    /// Ends a probe at its deadline, and accuses the target unless it answered over TCP. A failed probe worsens this
    /// node's health score by one per missing nack, or by one if no nacks were expected.
    pub(super) fn give_up(&self, node: &mut Node, ctx: &mut Ctx<'_>, sequence: u32) {
        let Some(probe) = node.probe.clone().filter(|probe| probe.sequence == sequence) else { return };
        if probe.tcp {
            ctx.mark("answered").about(probe.target);
            node.tcp_only += 1;
            node.health.improve();
        } else {
            ctx.mark("unanswered").about(probe.target);
            node.health.worsen(match probe.nacks_due {
                0 => 1,
                due => due.saturating_sub(probe.nacks),
            });
            self.accuse(node, ctx, &probe);
        }
        self.end_probe(node, ctx);
    }

    fn accuse(&self, node: &mut Node, ctx: &mut Ctx<'_>, probe: &Probe) {
        let verdict = if self.config.suspicion { MemberUpdate::suspect } else { MemberUpdate::dead };
        self.learn(node, ctx, verdict(probe.target, probe.incarnation, ctx.me, &self.config.format));
    }

    /// Ends the probe, and starts the next one at once if a tick was missed. Like Go's tickers, this makes up for one
    /// tick at most.
    fn end_probe(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        node.probe = None;
        if std::mem::take(&mut node.probe_due) {
            self.begin_probe(node, ctx);
        }
    }

    /// Handles a ping-req by pinging `target` on behalf of `asker`.
    pub(super) fn relay(
        &self,
        node: &mut Node,
        ctx: &mut Ctx<'_>,
        asker: NodeId,
        asked: u32,
        target: NodeId,
        nack: bool,
    ) {
        if target == ctx.me {
            return self.send(node, ctx, asker, Body::Ack { sequence: asked });
        }
        let sequence = next_sequence(node);
        node.relays.push(Relay { sequence, asker, asked, nack });
        ctx.mark("relay");
        self.send(node, ctx, target, Body::Ping { sequence });
        ctx.set_timer(self.config.probe_timeout, Timer::RelayTimeout(sequence));
    }

    pub(super) fn relay_failed(&self, node: &mut Node, ctx: &mut Ctx<'_>, sequence: u32) {
        if let Some(relay) = take_relay(node, sequence).filter(|relay| relay.nack) {
            ctx.mark("nack");
            self.send(node, ctx, relay.asker, Body::Nack { sequence: relay.asked });
        }
    }
}

fn next_sequence(node: &mut Node) -> u32 {
    node.sequence = node.sequence.wrapping_add(1);
    node.sequence
}

fn take_relay(node: &mut Node, sequence: u32) -> Option<Relay> {
    let index = node.relays.iter().position(|relay| relay.sequence == sequence)?;
    Some(node.relays.swap_remove(index))
}
