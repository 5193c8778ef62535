//! Prefetches the nodes and messages of the next few events, for protocols whose handlers read a lot of memory.
//!
//! [`Simulation::prefetch_slot`] prefetches a whole slot of the queue at once. With large membership tables, earlier
//! handlers would evict most of that data from the cache before it was used.

use crate::observe::Observer;
use crate::protocol::{NodeId, Protocol};
use crate::sim::{QueuedEvent, Simulation};

/// The number of events that are prefetched together.
const BATCH: usize = 16;
/// The size in bytes above which a node's state is assumed to include large tables.
const SMALL_NODE: usize = 128;
/// The largest cluster whose tables fit in the CPU cache.
const SMALL_CLUSTER: usize = 2_000;

impl<P: Protocol, O: Observer> Simulation<P, O> {
    #[inline(always)]
    pub(in crate::sim) fn has_large_tables(&self) -> bool {
        size_of::<P::Node>() > SMALL_NODE && self.nodes.len() > SMALL_CLUSTER
    }

    /// Prefetches the next batch of events once the previous batch is used up. Call this for each event. It has no
    /// effect on the run's result.
    #[inline(always)]
    pub(in crate::sim) fn prefetch(&mut self) {
        if self.prefetched == 0 {
            self.prefetched = self.prefetch_batch();
        } else {
            self.prefetched -= 1;
        }
    }

    /// Prefetches the data of up to `BATCH` upcoming events, and returns their number.
    #[inline(never)]
    fn prefetch_batch(&self) -> usize {
        // One short loop for each level of indirection, so that its cache misses overlap.
        let (mut events, mut count) = ([QueuedEvent::Round; BATCH], 0);
        self.queue.visit_next(BATCH, |event| {
            events[count] = *event;
            count += 1;
        });
        let (mut targets, mut found) = ([(NodeId::NOBODY, None); BATCH], 0);
        for event in &events[..count] {
            targets[found] = match event {
                QueuedEvent::Timer { node, .. } => (*node, None),
                QueuedEvent::Arrival(slot) => {
                    let in_flight = &self.messages[*slot as usize];
                    (in_flight.to, Some(in_flight.flight))
                }
                _ => continue,
            };
            found += 1;
        }
        // Load each node's state into the CPU cache by reading on both sides of it: its own `NodeMeta`, and the next
        // node's.
        let meta = |index: usize| self.nodes.get(index).map_or(0, |host| host.meta.sent);
        let mut touched = 0;
        for (node, _) in &targets[..found] {
            touched ^= meta(node.index()) ^ meta(node.index() + 1);
        }
        for (node, flight) in &targets[..found] {
            touched ^= self.observer.prefetch(*node, *flight);
        }
        std::hint::black_box(touched);
        count
    }
}
