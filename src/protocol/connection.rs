//! The TCP connection that a stream message travels on, and its deadlines.

use crate::time::Duration;

/// The TCP connection that a message uses, as returned by [`Protocol::connection`](super::Protocol::connection).
///
/// A connection does not survive a restart of either process. When it closes, its undelivered messages are lost. If no
/// timeout is set, packet loss and partitions only delay a message, and only a crash loses it.
///
/// ```
/// # use gossip_workshop::{protocol::Connection, time::Duration};
/// const RPC: Connection = Connection::PERSISTENT.channel(1).user_timeout(Duration::from_secs(30));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Connection {
    pub(crate) lifetime: Lifetime,
    pub(crate) channel: u8,
    pub(crate) is_reply: bool,
    pub(crate) connect_timeout: Option<Duration>,
    pub(crate) redial: Option<Duration>,
    pub(crate) user_timeout: Option<Duration>,
    pub(crate) deadline: Option<Duration>,
    pub(crate) deadline_excludes_opening: bool,
    pub(crate) is_shared: bool,
    pub(crate) uses_nagle: bool,
}

/// How many messages share a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lifetime {
    Persistent,
    SingleUse,
    ControlSegment,
}

impl Connection {
    /// A long-lived connection that the sender has opened to the receiver. Its messages arrive in order.
    pub const PERSISTENT: Self = Self {
        lifetime: Lifetime::Persistent,
        channel: 0,
        is_reply: false,
        connect_timeout: None,
        redial: None,
        user_timeout: None,
        deadline: None,
        deadline_excludes_opening: false,
        is_shared: false,
        uses_nagle: false,
    };

    /// A new connection for one message and its [`reply`](Self::reply). The simulator counts only resent bytes for
    /// it, so [`Protocol::wire`](super::Protocol::wire) should include the handshake and the acknowledgments.
    pub const SINGLE_USE: Self = Self { lifetime: Lifetime::SingleUse, ..Self::PERSISTENT };

    /// A single segment, such as a SYN or a reset, for a protocol that models connection setup and teardown itself.
    ///
    /// It can be lost, and is not retransmitted. Its [`reply`](Self::reply) is a SYN-ACK, which opens the persistent
    /// connection on the same channel.
    pub const CONTROL_SEGMENT: Self = Self { lifetime: Lifetime::ControlSegment, ..Self::PERSISTENT };

    /// How long Linux retransmits before it closes the connection (`tcp_retries2`, which is 15).
    pub const LINUX_TIMEOUT: Duration = Duration::from_millis(924_600);

    /// How long Linux tries to connect (`tcp_syn_retries`, which is 6).
    pub(crate) const LINUX_CONNECT_TIMEOUT: Duration = Duration::from_secs(131);

    /// Selects one of several independent connections between the same two nodes.
    ///
    /// The “Why?” explanations treat only messages on channel 0, the default, as evidence that the sender is alive.
    #[must_use]
    pub const fn channel(self, channel: u8) -> Self {
        Self { channel, ..self }
    }

    /// Sends the message on the connection that its receiver opened, as a reply, instead of on the sender's own.
    #[must_use]
    pub const fn reply(self) -> Self {
        Self { is_reply: true, ..self }
    }

    /// Sets the timeout for connecting. Without it, the [`user_timeout`](Self::user_timeout) applies.
    ///
    /// A single-use connection connects for each message. A persistent one connects after it was closed or a process
    /// has started.
    #[must_use]
    pub const fn connect_timeout(self, timeout: Duration) -> Self {
        Self { connect_timeout: Some(timeout), ..self }
    }

    /// Makes the sender keep its queued messages when connecting times out, and retry after `pause`.
    #[must_use]
    pub const fn redial(self, pause: Duration) -> Self {
        Self { redial: Some(pause), ..self }
    }

    /// Limits how long sent data stays unacknowledged, like `TCP_USER_TIMEOUT`.
    #[must_use]
    pub const fn user_timeout(self, timeout: Duration) -> Self {
        Self { user_timeout: Some(timeout), ..self }
    }

    /// Limits how long a message may stay undelivered, including the time to connect. On a single-use connection, the
    /// reply must arrive within the same limit.
    #[must_use]
    pub const fn deadline(self, deadline: Duration) -> Self {
        Self { deadline: Some(deadline), ..self }
    }

    /// Like [`deadline`](Self::deadline) for a single-use connection, but the time starts only once the connection is
    /// open.
    pub(crate) const fn deadline_once_open(self, deadline: Duration) -> Self {
        Self { deadline_excludes_opening: true, ..self.deadline(deadline) }
    }

    /// Uses one connection for both directions, which either node may open.
    pub(crate) const fn shared(self) -> Self {
        Self { is_shared: true, ..self }
    }

    /// Enables or disables Nagle's algorithm, under which a message on a persistent connection waits until the earlier
    /// ones are acknowledged. `TCP_NODELAY` corresponds to `false`.
    pub(crate) const fn nagle(self, uses_nagle: bool) -> Self {
        Self { uses_nagle, ..self }
    }

    /// Returns the timeout of one connection attempt, and the pause before the next attempt if the sender retries.
    pub(crate) fn dial_limits(&self) -> (Duration, Option<Duration>) {
        match self.connect_timeout.or(self.user_timeout) {
            Some(limit) => (limit.clamp(Duration::from_micros(1), Self::LINUX_CONNECT_TIMEOUT), self.redial),
            None => (Self::LINUX_CONNECT_TIMEOUT, Some(self.redial.unwrap_or_default())),
        }
    }

    /// Returns the time from the first SYN until the next one, once `sent` SYNs have been sent: 1, 2, 3, 4, 5, 7, 11 s
    /// and so on (RFC 6298, and Linux's `tcp_syn_linear_timeouts` of 4).
    pub(crate) const fn next_syn(sent: u8) -> Duration {
        let doublings = if sent < 20 { sent } else { 20 };
        Duration::from_secs(if sent <= 5 { sent as u64 } else { 3 + (1 << (doublings - 4)) })
    }
}
