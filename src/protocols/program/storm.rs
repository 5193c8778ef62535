//! Crashes a node whose messages multiply, before they exhaust the memory of the page or the process.
//!
//! These limits apply to every run and are far above what a working protocol sends. The grader has tighter ones.

use super::Message;
use crate::time::{Duration, Instant};

/// Counts what one node has sent in the current window of time.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct StormGuard {
    window_start: Instant,
    sent: u32,
    /// The number of extra messages that the node sent in response to messages that taught it nothing. The first
    /// message of each call is not extra.
    multiplied: u32,
}

impl StormGuard {
    /// Returns how many messages `message` counts as: one, plus one per full KiB of payload.
    pub fn weight(message: &Message) -> u32 {
        1 + message.payload / 1_024
    }

    /// Starts a new window if the current one has ended.
    pub fn advance(&mut self, now: Instant, window: Duration) {
        if now >= self.window_start + window {
            *self = Self { window_start: now, ..Self::default() };
        }
    }

    /// Counts what one call sent. Returns the error that the node crashes with, if it is over a limit.
    pub fn count(&mut self, sent: u32, multiplied: u32, nodes: u32) -> Option<String> {
        self.sent = self.sent.saturating_add(sent);
        self.multiplied = self.multiplied.saturating_add(multiplied);
        let max_sent = 20_000 + 10 * nodes;
        if self.multiplied > (200_000 / nodes).clamp(100, 5_000) {
            Some("message storm: on_message() multiplies messages that contain nothing new".into())
        } else if self.sent > max_sent {
            Some(format!("this node sent {} messages within a second; the limit is {max_sent}", self.sent))
        } else {
            None
        }
    }
}
