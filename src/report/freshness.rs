//! Classifies client requests as waiting, failed or successful, and successful reads as fresh or stale.

use super::{ClientRequest, RequestLog};
use crate::time::{Duration, Instant};
use serde::Serialize;

/// The status of a client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RequestStatus {
    /// The request has no reply yet.
    Waiting,
    /// A write that succeeded.
    Acknowledged,
    /// A read that succeeded and is not stale.
    Fresh,
    /// A read that missed a write: see [`RequestLog::missed_write`].
    Stale,
    /// The request was refused, timed out, or was lost in a crash. A failed write may still take effect.
    Failed,
}

impl RequestLog {
    /// Returns the outcome of the request at `index`.
    ///
    /// # Panics
    /// If there is no such request.
    pub fn status(&self, index: usize) -> RequestStatus {
        let request = &self.requests()[index];
        match request.answer {
            None if request.is_waiting() => RequestStatus::Waiting,
            None => RequestStatus::Failed,
            Some(_) if request.written.is_some() => RequestStatus::Acknowledged,
            Some(_) if self.missed_write(index).is_some() => RequestStatus::Stale,
            Some(_) => RequestStatus::Fresh,
        }
    }

    /// If the request at `index` is a stale read, returns the index of the latest write that it missed.
    ///
    /// Only a write that was acknowledged before the read began can be missed. One without an acknowledgment never
    /// ends, so it overlaps all later requests.
    ///
    /// - A **register** must hold the last such write to begin, a later one, or one that overlaps it. Further items,
    ///   such as siblings, do not matter.
    /// - A [**set**](super::Clients::with_removal) must hold each item that was added, and none that was removed,
    ///   unless an opposite request may have followed.
    pub fn missed_write(&self, index: usize) -> Option<usize> {
        self.missed_writes(index).first().copied()
    }

    /// Returns the indexes of the writes that a stale read missed, latest first, with at most one write per item.
    pub(crate) fn missed_writes(&self, index: usize) -> Vec<usize> {
        let requests = self.requests();
        let Some(read @ &ClientRequest { written: None, answer: Some((answered, items)), .. }) = requests.get(index)
        else {
            return Vec::new();
        };
        // The order in the log breaks ties between requests in the same microsecond.
        let precedes = |first: usize, second: usize| {
            first < second && requests[first].answer.is_some_and(|(at, _)| at <= requests[second].began)
        };
        let is_write = |position: &usize| requests[*position].written.is_some() && requests[*position].key == read.key;
        let acknowledged = (0..index).rev().filter(is_write).filter(|write| precedes(*write, index));
        // Yields `write` and every write that may have taken effect after it. Those that began later come first.
        let rivals = |write: usize| {
            let positions = (write..requests.len()).chain((0..write).rev()).filter(is_write);
            positions.filter(move |other| !precedes(*other, write)).map(|other| &requests[other])
        };
        if !read.is_set {
            let is_read = |write: &ClientRequest| {
                write.served.is_some_and(|at| at <= answered) && write.written.is_some_and(|own| own & items == own)
            };
            return acknowledged.take(1).filter(|latest| !rivals(*latest).any(is_read)).collect();
        }
        let mut judged = 0;
        let is_missed = |position: &usize| {
            let write = &requests[*position];
            let wrong = write.changed().unwrap_or(0) & !judged & if write.is_removal { items } else { !items };
            judged |= wrong;
            let undoes = |other: &ClientRequest| {
                other.is_removal != write.is_removal
                    && other.began <= answered
                    && other.changed().is_none_or(|changed| changed & wrong != 0)
            };
            wrong != 0 && !rivals(*position).any(undoes)
        };
        acknowledged.filter(is_missed).collect()
    }

    /// Returns the log as it stands at `now` for clients that give up after `timeout`, and ignore later answers.
    #[must_use]
    pub fn with_timeout(&self, timeout: Duration, now: Instant) -> Self {
        self.requests().iter().map(|request| request.clone().with_timeout(timeout, now)).collect()
    }
}

impl ClientRequest {
    /// See [`RequestLog::with_timeout`].
    pub(crate) fn with_timeout(self, timeout: Duration, now: Instant) -> Self {
        let deadline = self.began + timeout;
        let ended = self.answer.map(|(at, _)| at).or(self.failed);
        let is_late = ended.map_or(now >= deadline, |at| at > deadline);
        if is_late { Self { answer: None, failed: Some(deadline), ..self } } else { self }
    }
}
