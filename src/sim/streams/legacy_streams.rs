//! Sends stream messages under the legacy models `tcp resend` and `tcp ideal`, so that scenario formats 1 to 5 replay
//! to their saved digests.

use crate::observe::Observer;
use crate::observe::event::Delivery;
use crate::protocol::{Lifetime, NodeId, Protocol};
use crate::sim::effects::{Departure, Label};
use crate::sim::network::Verdict;
use crate::sim::tcp::Loss;
use crate::sim::{RareEvent, Simulation};

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// The legacy form of [`send_on_stream`](Self::send_on_stream). A blocked link discards the message before TCP sees
    /// it.
    #[inline(never)]
    pub(super) fn send_format_5(&mut self, label: Label, to: NodeId, message: &P::Message) -> Option<Departure> {
        let (from, connection) = (label.from, self.connection(label.from, message));
        let id = self.tcp.stream_id(from, to, &connection);
        let [is_persistent, is_bare] =
            [Lifetime::Persistent, Lifetime::ControlSegment].map(|it| connection.lifetime == it);
        let mut dice = self.network_dice(from);
        let mut verdict = self.network.verdict(from, to, !is_bare, &mut dice);
        if let Verdict::Arrives(delay) = verdict {
            let leaves = self.pass_link(label);
            if self.network.is_lossy() && !is_bare || is_persistent && self.tcp.is_busy(id) {
                let write = self.keep_for_stream(label, to, message, connection, (leaves, leaves + delay));
                let (tcp, path) = self.tcp_on(from, to);
                tcp.write_format_5(&write, &path, dice);
                self.apply_tcp();
                return None;
            }
            let arrives =
                if is_persistent { self.tcp.in_order(id, 0, self.now, leaves + delay) } else { leaves + delay };
            verdict = Verdict::Arrives(arrives.since(self.now));
        }
        self.depart_on_stream(label, to, verdict, &connection)
    }

    pub(super) fn discard_format_5(&mut self, slot: u32, flight: u32, loss: Loss) {
        self.tally.lost += 1;
        if loss.was_complete {
            self.observer.dropped(flight, self.now);
        }
        self.trace(|tracer, now| tracer.failed(now, slot, Delivery::Lost));
    }

    pub(super) fn end_connections_format_5(&mut self, node: NodeId) {
        let mut peers = self.tcp.crash_format_5(node);
        self.apply_tcp();
        if self.protocol.keeps_connections() {
            peers.extend(self.ids().filter(|other| self.is_up(*other)));
        }
        peers.into_iter().for_each(|peer| self.refuse(peer, node));
    }

    /// Notifies `node`, after one network delay, that `by` refused its connection. Packet loss does not affect the
    /// notification, but a blocked link does. Also used under round-based clocks.
    #[cold]
    pub(in crate::sim) fn refuse(&mut self, node: NodeId, by: NodeId) {
        let mut dice = self.network_dice(by);
        if let Verdict::Arrives(delay) = self.network.verdict(by, node, true, &mut dice) {
            self.schedule_rare_event(self.now + delay, RareEvent::Refused { node, life: self.life(node), by });
        }
    }
}
