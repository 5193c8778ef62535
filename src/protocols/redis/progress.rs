//! Reports a node's running timeouts and vote counts, so that the page can show a failover's progress.

use super::{Millis, Node, Redis};
use crate::protocol::NodeId;
use crate::report::{Count, Progress, Wait};
use crate::time::Duration;

impl Redis {
    pub(super) fn progress_at(&self, node: &Node, now: Millis) -> Progress {
        let wait = |label, subject, length: Millis, end: Millis| {
            let [length, left] = [length, end.saturating_sub(now)].map(|ms| Duration::from_millis(ms.into()));
            Wait::new(label, subject, length, left)
        };
        let has_failed = |other: NodeId| node.failed.iter().any(|(failed, _)| *failed == other);
        let is_missed = |other: NodeId| has_failed(other) || node.suspects.iter().any(|name| name.node() == other);
        let (timeout, election, majority) = (self.config.timeout, &node.election, node.state.masters / 2 + 1);

        let silent = self.everybody().filter(|other| !is_missed(*other));
        let silent = silent
            .filter_map(|other| Some(wait("node timeout", other, timeout, node.peers.silent_since(other)? + timeout)));
        let retry = 2 * self.config.election_window();
        let candidacy = (has_failed(node.master) && election.at > 0).then(|| match election.epoch {
            0 => wait("election delay", node.master, election.at.saturating_sub(election.called), election.at),
            _ => wait("election retry", node.master, retry, election.at + retry),
        });

        let reported = self.everybody().filter(|other| is_missed(*other) || node.reports.count(*other) > 0);
        let reports = reported.map(|other| {
            let own = (node.master == NodeId::NOBODY && is_missed(other)).then_some(node.me);
            let nodes = own.into_iter().chain(node.reports.reporters(other)).collect();
            Count::new("failure-reports", "Reports", nodes, majority).about(other)
        });
        let votes = (election.epoch > 0).then(|| Count::new("votes", "Votes", election.voters.clone(), majority));
        Progress::new(silent.chain(candidacy), reports.chain(votes))
    }
}
