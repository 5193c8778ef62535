//! Keeps acknowledged writes from being lost to the versions that an earlier process of this node left behind.
//!
//! A node stores nothing on disk, so after a restart it counts from 1 until a neighbor reports a higher version. That
//! can happen at any time. The node then renumbers its new writes to follow the old ones:
//!
//! ```text
//!   writes 1, 2, 3 ── restart ── writes 1 ── a neighbor reports 3 ── republishes its 1 as 4 ── writes 5
//! ```
//!
//! If both processes used the same version, the time at which a neighbor learned it tells them apart. See [`History`].

use super::Process;
use crate::http::Answer;
use gossip_workshop::knob::Problem;
use gossip_workshop::protocol::{Means, NodeId, Note, Order, Update};
use serde_json::json;
use std::collections::{BTreeMap, VecDeque};

const HISTORY_LENGTH: usize = 32;

/// When this node learned each writer's latest versions, in microseconds of the steady clock.
#[derive(Default)]
pub struct History(BTreeMap<u32, VecDeque<(u32, u64)>>);

impl History {
    fn record(&mut self, update: Update, now: u64) {
        let versions = self.0.entry(update.subject.number()).or_default();
        if versions.len() == HISTORY_LENGTH {
            versions.pop_front();
        }
        versions.push_back((update.version, now));
    }

    /// Returns the recent versions of `writer`, each with its age in microseconds. Ages need no synchronized clocks.
    pub fn ages(&self, writer: u32, now: u64) -> Vec<(u32, u64)> {
        self.0.get(&writer).into_iter().flatten().map(|(version, learned)| (*version, now - learned)).collect()
    }
}

/// Counts this node's writes.
#[derive(Default)]
pub struct Writes {
    /// The highest version recovered from an earlier process. This process numbers its writes from `base + 1`.
    base: u32,
    /// How many writes this process has acknowledged, and when it made the first.
    count: u32,
    first_at: Option<u64>,
    /// The highest version that originated in this process.
    highest_local: u32,
    /// The highest version known to come from an earlier process, and the node that had it.
    earlier: Option<(u32, NodeId)>,
    /// Whether a neighbor has been seen with one of this process's writes, that is, with a version above `base`.
    is_replicated: bool,
}

impl Writes {
    /// Records that `holder` has `version` of this node's data, which this process or an earlier one may have written.
    pub fn observe(&mut self, version: u32, holder: NodeId) {
        if version > self.highest_local {
            self.observe_earlier(version, holder);
        } else if version > self.base {
            self.is_replicated = true;
        }
    }

    /// Records a version that an earlier process wrote.
    pub fn observe_earlier(&mut self, version: u32, holder: NodeId) {
        if version.saturating_add(self.count) < Update::CORRUPT_BIT {
            self.earlier = self.earlier.max(Some((version, holder)));
        }
    }

    /// Records the versions that `holder` learned before this process first wrote.
    pub fn observe_history(&mut self, ages: &[(u32, u64)], holder: NodeId, now: u64) {
        for (version, age) in ages {
            if self.first_at.is_none_or(|first| *age > now - first) {
                self.observe_earlier(*version, holder);
            }
        }
    }
}

impl Process {
    /// Handles `POST /update`.
    pub(super) fn update(&mut self) -> Answer {
        if self.writes.base + self.writes.count + 1 >= Update::CORRUPT_BIT {
            return Answer::refuse(400, "This node has reached the highest possible version.");
        }
        self.writes.first_at.get_or_insert(self.clock.now().steady.micros());
        let result = self.publish(self.writes.count + 1);
        self.writes.count += u32::from(result.is_ok());
        match (result, &self.crash) {
            (_, Some(crash)) => Answer::refuse(500, crash),
            (Ok(Some(version)), _) => Answer::json(&json!({ "status": "updated", "new_version": version })),
            (Ok(None), _) => Answer::refuse(400, "The write did not produce a new version."),
            (Err(problem), _) => Answer::refuse(400, problem.message),
        }
    }

    /// Publishes this process's `number`th write. Returns the version that the protocol reports, if it is new.
    fn publish(&mut self, number: u32) -> Result<Option<u32>, Problem> {
        let (now, version) = (self.clock.now(), self.writes.base + number);
        if self.writes.base == 0 {
            self.node.order(now, Order::Inject)?;
        } else if self.node.order(now, Order::Tell(Update { subject: self.me, version })).is_err() {
            // The protocol cannot write a given version, only increment its counter. So set the counter to one less,
            // and then write.
            self.node.recall(now, self.anonymous_sender(), version - 1);
            self.node.order(now, Order::Inject)?;
        }
        Ok(self.carry_out().iter().find_map(|note| match note {
            Note::Learned { update, means: Means::Own, .. } => Some(update.version),
            _ => None,
        }))
    }

    /// Records an update that the protocol has stored.
    pub(super) fn track_update(&mut self, update: Update, from: NodeId) {
        if update.subject != self.me {
            self.history.record(update, self.clock.now().steady.micros());
        } else if from == NodeId::NOBODY {
            self.writes.highest_local = self.writes.highest_local.max(update.version);
        } else {
            self.writes.observe(update.version, from);
        }
    }

    /// Moves this process's writes above any newly discovered version of an earlier process.
    pub(super) fn recover_writes(&mut self) {
        let discovered = self.writes.earlier.filter(|(version, _)| self.has_begun && *version > self.writes.base);
        let Some((version, holder)) = discovered else { return };
        (self.writes.base, self.writes.is_replicated) = (version, false);
        say!("Node {} recovered version {version}, which it wrote before restarting.", self.me);
        if self.writes.count == 0 {
            self.node.recall(self.clock.now(), holder, version);
            self.carry_out();
        } else if let Ok(Some(latest)) = self.publish(self.writes.count) {
            say!("Node {} republished its latest write as version {latest}.", self.me);
        }
    }

    /// Repeats the latest write of a restarted member until a neighbor has it. Serf drops an event as too old if it
    /// was sent before its sender rejoined and caught up with the cluster's Lamport clock.
    pub(super) fn repeat_unreplicated_write(&mut self) {
        let Writes { base, count, is_replicated, .. } = self.writes;
        if self.entry.has_members() && base > 0 && count > 0 && !is_replicated {
            // Ignore the result: the protocol has accepted the same command before.
            let _ = self.publish(count);
        }
    }
}
