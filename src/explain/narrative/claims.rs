//! Reads the member status that each of a narrative's messages carries.
//!
//! The receiver may adopt a different status: memberlist only suspects a node that a full sync lists as dead, and a
//! confirmation of a suspicion can make the receiver declare the node dead at once.

use super::{NarrativeArrow, NarrativeStepId, Replayer};
use crate::protocol::Belief;
use crate::report::Detector;
use crate::time::{instant, micros};

/// The replay stops after this many events. Messages sent later get no `claim`.
const MAX_EVENTS: u64 = 20_000;
/// How many events run before their captured messages are freed.
const BATCH_EVENTS: u64 = 500;

impl Replayer<'_> {
    /// Sets the `claim` of each arrow that makes its receiver suspect a node, mark it dead, or refute.
    pub(super) fn add_claims(&self, arrows: &mut [NarrativeArrow]) {
        // Other detectors gossip only heartbeats, or have a dedicated message kind for declaring a node dead.
        if self.present.mechanisms().detector != Some(Detector::Suspicion) {
            return;
        }
        let accuses = |arrow: &NarrativeArrow| {
            matches!(arrow.belief, Some(Belief::Suspect | Belief::Dead)) || arrow.step == Some(NarrativeStepId::Refuted)
        };
        let written_at = |&NarrativeArrow { from, to, kind, sent, .. }: &NarrativeArrow| {
            self.present.recorder().written_at(instant(sent), |one| (one.from, one.to, one.kind) == (from, to, kind))
        };
        let accusing = arrows.iter_mut().filter(|arrow| accuses(arrow));
        let mut accusing: Vec<_> = accusing.map(|arrow| (micros(written_at(arrow)), arrow)).collect();
        let departures = accusing.iter().map(|(at, _)| *at);
        let Some((first, last)) = departures.clone().reduce(f64::min).zip(departures.reduce(f64::max)) else { return };
        let mut replay = self.rewind(instant(first - 1.0));
        replay.capture_sends();
        for _ in 0..MAX_EVENTS / BATCH_EVENTS {
            let events = replay.advance(instant(last), BATCH_EVENTS);
            replay.drain_sends(&mut |sent, card| {
                let name = (sent.from, sent.to, sent.wire.kind, micros(sent.at));
                for (_, arrow) in accusing.iter_mut().filter(|(at, one)| (one.from, one.to, one.kind, *at) == name) {
                    for row in card().rows {
                        // If a packet has several statuses for the same member, keep the one that the receiver adopted.
                        if Some(row.node) == arrow.subject && (arrow.claim.is_none() || arrow.claim != arrow.belief) {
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
