//! Prefetches the nodes and messages of the next few events, for protocols whose handlers read a lot of memory.
//!
//! [`Simulation::warm`] does this for a whole slot of the queue. With large membership tables, the handlers would evict
//! most of that from the cache before its turn came.

use super::{Happening, Simulation};
use crate::observe::Observer;
use crate::protocol::{NodeId, Protocol};
use smallvec::SmallVec;

/// The number of events that are prefetched together.
const BATCH: usize = 16;
/// Nodes of more bytes are taken to have tables of their own.
const SMALL_NODE: usize = 128;
/// The tables of up to this many nodes stay in the cache.
const SMALL_CLUSTER: usize = 2_000;

impl<P: Protocol, O: Observer> Simulation<P, O> {
    #[inline(always)]
    pub(super) fn has_large_tables(&self) -> bool {
        size_of::<P::Node>() > SMALL_NODE && self.nodes.len() > SMALL_CLUSTER
    }

    /// To be called for each event. Changes nothing that a run depends on.
    #[inline(always)]
    pub(super) fn prefetch(&mut self) {
        if self.prefetched == 0 {
            self.prefetched = self.prefetch_batch();
        } else {
            self.prefetched -= 1;
        }
    }

    /// Returns the number of events that it looked at.
    #[inline(never)]
    fn prefetch_batch(&self) -> usize {
        let mut events = SmallVec::<[_; BATCH]>::new();
        // `for_each` compiles to plain nested loops, unlike `collect`.
        self.queue.remaining().take(BATCH).for_each(|event| events.push(event));
        let target = |event: &&Happening<P::Timer>| match event {
            Happening::Timer { node, .. } => Some((*node, None)),
            Happening::Arrival(place) => {
                self.letters.get(*place as usize).map(|letter| (letter.to, Some(letter.flight)))
            }
            _ => None,
        };
        // One short loop for each level of indirection, so that its cache misses overlap.
        let targets: SmallVec<[(NodeId, Option<u32>); BATCH]> = events.iter().filter_map(target).collect();
        // A node's state lies between its own body and the next one.
        let body = |index: usize| self.nodes.get(index).map_or(0, |host| host.body.sent);
        let nodes = targets.iter().fold(0, |all, (node, _)| all ^ body(node.index()) ^ body(node.index() + 1));
        let records = targets.iter().fold(0, |all, (node, flight)| all ^ self.observer.look(*node, *flight));
        std::hint::black_box(nodes ^ records);
        events.len()
    }
}
