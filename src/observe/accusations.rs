//! Tracks which node first suspected each node or declared it dead. A false positive has its cause at that node.
//!
//! A *case* against a node opens when another node's own failure detector suspects it or declares it dead. The case
//! closes as soon as any node marks the accused alive again. Further accusations, first-hand or by gossip, do not open
//! a second case while one is open.

use super::NodeEvent;
use crate::protocol::{Belief, NodeId};
use crate::time::Instant;
use std::collections::{BTreeMap, BTreeSet};

/// The latest episode of suspicion ([`Case`]) for each node that was ever suspected or declared dead.
#[derive(Clone, Debug, Default)]
pub struct Accusations {
    cases: BTreeMap<NodeId, Case>,
    down: BTreeSet<NodeId>,
}

/// One episode in which a node was suspected or declared dead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Case {
    /// The first node that suspected the accused node or declared it dead, by its own failure detector rather than from
    /// gossip.
    pub accuser: NodeId,
    /// When the node was first suspected or declared dead in this episode.
    pub at: Instant,
    /// The status that the accuser assigned: `Suspect`, or `Dead` if it skipped suspicion.
    pub verdict: Belief,
    /// Whether the accusation was false: the accused node was running when it was first accused.
    pub falsely: bool,
    /// The first node whose own failure detector declared the accused dead, and when it did.
    pub declared_dead: Option<(NodeId, Instant)>,
    /// When any node first marked the accused node alive again, which ends the episode. `None` until then.
    pub closed: Option<Instant>,
}

impl Accusations {
    /// Returns the latest episode of suspicion for each node that was ever suspected or declared dead.
    pub fn cases(&self) -> &BTreeMap<NodeId, Case> {
        &self.cases
    }

    /// Records that `node` now assigns the status `belief` to `subject`. Returns `true` if this starts a new episode of
    /// suspicion ([`Case`]) for `subject`.
    ///
    /// `source` is the node that reported the status, or [`NodeId::NOBODY`] if `node` detected it itself.
    pub fn on_status_change(
        &mut self,
        at: Instant,
        node: NodeId,
        subject: NodeId,
        belief: Belief,
        source: NodeId,
    ) -> bool {
        let found_out = source == NodeId::NOBODY && matches!(belief, Belief::Suspect | Belief::Dead);
        if !found_out && belief != Belief::Alive {
            return false;
        }
        let open = self.cases.get_mut(&subject).filter(|case| case.closed.is_none());
        let declared_dead = (belief == Belief::Dead).then_some((node, at));
        match open {
            Some(case) if belief == Belief::Alive => case.closed = Some(at),
            Some(case) if found_out => case.declared_dead = case.declared_dead.or(declared_dead),
            None if found_out => {
                let falsely = !self.down.contains(&subject);
                let case = Case { accuser: node, at, verdict: belief, falsely, declared_dead, closed: None };
                self.cases.insert(subject, case);
                return true;
            }
            _ => {}
        }
        false
    }

    /// Records a node event, to track which nodes are really down and so which accusations are false.
    pub fn on_node_event(&mut self, node: NodeId, node_event: &NodeEvent) {
        match node_event {
            NodeEvent::Killed | NodeEvent::Failed(_) | NodeEvent::Left => self.down.insert(node),
            NodeEvent::Restarted | NodeEvent::Wiped | NodeEvent::Joined(_) => self.down.remove(&node),
            NodeEvent::Replied(_)
            | NodeEvent::Forgot(_)
            | NodeEvent::Serves(_)
            | NodeEvent::Asked(_)
            | NodeEvent::TookOver { .. } => false,
        };
    }

    /// Returns the approximate size of a clone, in bytes.
    pub fn size(&self) -> usize {
        self.cases.len() * size_of::<(NodeId, Case)>() + self.down.len() * size_of::<NodeId>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_case_has_one_first_accuser_and_closes_when_the_accused_is_believed_alive() {
        let mut accusations = Accusations::default();
        let node = NodeId::new;
        let mut tell = |second: u64, by: u32, belief, source: u32| {
            let at = Instant::from_micros(second * 1_000_000);
            accusations.on_status_change(at, node(by), node(9), belief, node(source))
        };
        assert!(!tell(1, 2, Belief::Suspect, 3), "it was only told");
        assert!(tell(2, 3, Belief::Suspect, 0), "the first to find out");
        assert!(!tell(3, 4, Belief::Suspect, 0), "the second");
        assert!(!tell(5, 4, Belief::Dead, 0));
        assert!(!tell(6, 2, Belief::Alive, 9));
        assert!(!tell(7, 5, Belief::Suspect, 3), "old news on its way");
        let case = accusations.cases()[&node(9)];
        assert_eq!((case.accuser, case.falsely), (node(3), true));
        assert_eq!(case.declared_dead.map(|(by, _)| by), Some(node(4)));
        assert_eq!(case.closed, Some(Instant::from_micros(6_000_000)));

        accusations.on_node_event(node(9), &NodeEvent::Killed);
        assert!(accusations.on_status_change(Instant::ZERO, node(5), node(9), Belief::Dead, node(0)), "a new case");
        assert!(!accusations.cases()[&node(9)].falsely);
    }
}
