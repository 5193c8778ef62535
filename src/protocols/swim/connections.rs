//! memberlist's TCP connections and their deadlines. It opens one for each exchange.

use super::config::Config;
use super::message::Body;
use crate::kit::awareness::Awareness;
use crate::protocol::Connection;
use crate::time::Duration;

/// The connection for one packet under `transport tcp`. As in Grafana's dskit, only the dial has a timeout
/// (`tcp_transport.go: PacketDialTimeout`), and retransmission is left to Linux.
const PACKET: Connection =
    Connection::SINGLE_USE.connect_timeout(Duration::from_secs(2)).user_timeout(Connection::LINUX_TIMEOUT);

impl Config {
    /// Returns the connection for a message. The sender's `health` extends the deadline of a TCP ping.
    pub(super) fn connection(&self, health: Awareness, body: &Body) -> Connection {
        let dial = |limit| Connection::SINGLE_USE.connect_timeout(limit);
        match body {
            // The dial, the ping and its ack must all fit in the probe's remaining time (`net.go:
            // sendPingAndWaitForAck`).
            Body::StreamPing { .. } => {
                let rest = health.stretch(self.probe_interval).micros().saturating_sub(self.probe_timeout.micros());
                let rest = Duration::from_micros(rest.max(1));
                dial(rest).deadline(rest)
            }
            // The dial and the exchange each get a full timeout (`net.go: sendAndReceiveState, sendLocalState`).
            Body::Sync(_) => dial(self.tcp_timeout).deadline_once_open(self.tcp_timeout),
            // Replies use the request's connection (`net.go: handleConn`).
            Body::StreamAck { .. } | Body::SyncReply(_) => Connection::SINGLE_USE.deadline(self.tcp_timeout).reply(),
            _ => PACKET,
        }
    }
}
