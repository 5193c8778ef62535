//! Reads the member status that each of a narrative's messages carries.
//!
//! The receiver may adopt a different status: memberlist only suspects a node that a full sync lists as dead, and a
//! confirmation of a suspicion can make the receiver declare the node dead at once.

use super::NarrativeArrow;
use crate::engine::reports::{Reports, instant, micros};
use crate::protocol::Belief;
use crate::report::Detector;

/// The replay stops after this many events. Messages sent later get no `claim`.
const MAX_EVENTS: u64 = 20_000;
/// How many events run before their captured messages are freed.
const BATCH_EVENTS: u64 = 500;

impl Reports<'_> {
    /// Sets the `claim` of each arrow that makes its receiver suspect a node or mark it dead.
    pub(super) fn add_claims(&self, arrows: &mut [NarrativeArrow]) {
        // Other detectors gossip only heartbeats, or have a dedicated message kind for declaring a node dead.
        if self.present.detector() != Some(Detector::Suspicion) {
            return;
        }
        let mut accusing: Vec<_> =
            arrows.iter_mut().filter(|arrow| matches!(arrow.belief, Some(Belief::Suspect | Belief::Dead))).collect();
        let departures = accusing.iter().map(|arrow| arrow.sent);
        let Some((first, last)) = departures.clone().reduce(f64::min).zip(departures.reduce(f64::max)) else { return };
        let mut replay = self.rewind(instant(first - 1.0));
        replay.capture_sends();
        for _ in 0..MAX_EVENTS / BATCH_EVENTS {
            let events = replay.advance(instant(last), BATCH_EVENTS);
            replay.drain_sends(&mut |sent, card| {
                let name = (sent.from, sent.to, sent.wire.kind, micros(sent.at));
                for arrow in accusing.iter_mut().filter(|one| (one.from, one.to, one.kind, one.sent) == name) {
                    for row in card().rows {
                        // If a packet has several statuses for the same member, keep the one that the receiver adopted.
                        if Some(row.node) == arrow.subject && arrow.claim != arrow.belief {
                            arrow.claim = row.belief.or(arrow.claim);
                        }
                    }
                }
            });
            if events == 0 {
                break;
            }
        }
    }
}
