//! Checks invariants that must hold at every moment of every run.

use crate::belief::Belief;
use crate::observe::Observer;
use crate::protocol::{Knowledge, NodeId, Protocol};
use crate::sim::{QueuedEvent, Simulation};

/// The largest cluster in which the audit recounts membership statuses, which takes one lookup per pair of nodes.
const MAX_CENSUS_NODES: u32 = 64;

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Recomputes the simulator's running totals from scratch. Meant for tests, since it visits every event and node.
    ///
    /// # Errors
    ///
    /// Returns a description of the first total that differs from its recount.
    pub fn audit(&self) -> Result<(), String> {
        self.audit_messages()?;
        if *self.mechanisms() != self.protocol.reporter().mechanisms(&self.settings) {
            return Err("the cached mechanisms are out of date".into());
        }
        let up = || self.ids().filter(|node| self.is_up(*node));
        same("nodes up", u64::from(self.tally.up), up().count() as u64)?;
        let spreading = up().map(|node| u64::from(self.protocol.spreading(self.node(node)))).sum();
        same("updates being spread, summed over nodes", self.tally.spreading, spreading)?;
        for entry in self.tally.updates() {
            let knowing = up().filter(|node| self.knowledge(*node, entry.update) != Knowledge::Susceptible).count();
            same(&format!("nodes that know {:?}", entry.update), u64::from(entry.knowing), knowing as u64)?;
        }
        if self.settings.nodes <= MAX_CENSUS_NODES { self.audit_census() } else { Ok(()) }
    }

    /// Checks that the number of stored messages equals the number waiting in the queue, in inboxes and in TCP.
    fn audit_messages(&self) -> Result<(), String> {
        let mut awaited = self.rounds.immediate.len() + self.tcp.message_count();
        awaited += self.machines.as_ref().map_or(0, |machines| machines.message_count());
        self.queue.each(&mut |_, queued| {
            awaited += usize::from(matches!(queued, QueuedEvent::Arrival(_) | QueuedEvent::Landed(_)));
        });
        same("messages in flight", self.messages.len() as u64, awaited as u64)
    }

    fn audit_census(&self) -> Result<(), String> {
        let Some(census) = self.census() else { return Ok(()) };
        for (subject, status_counts) in census.by_member().iter().enumerate() {
            for belief in [Belief::Alive, Belief::Suspect, Belief::Dead, Belief::Left] {
                let holds = |observer: &NodeId| self.belief(*observer, NodeId::at(subject)) == belief;
                let observers = self.ids().filter(holds).count();
                let what = format!("nodes that believe {belief:?} of node {}", subject + 1);
                same(&what, u64::from(status_counts.of(belief)), observers as u64)?;
            }
        }
        Ok(())
    }
}

fn same(what: &str, kept: u64, counted: u64) -> Result<(), String> {
    if kept == counted {
        Ok(())
    } else {
        Err(format!("{what}: the running total is {kept}, but a recount gives {counted}"))
    }
}
