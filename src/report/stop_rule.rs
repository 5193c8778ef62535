//! Describes when nodes stop spreading an update, and what reaches the other nodes after that.

use crate::time::Duration;

/// The stop rule of a protocol whose nodes spread each update for a limited time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct StopRule {
    /// How many times each node sends an update, if the rule counts sends.
    pub send_limit: Option<u32>,
    /// How often each node starts an anti-entropy exchange, while anti-entropy is on.
    pub repair_interval: Option<Duration>,
}
