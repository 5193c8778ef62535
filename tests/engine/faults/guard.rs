//! Invariants that must hold throughout a run, with or without faults.

use super::storms::Storm;
use gossip_workshop::engine::frame::bits;
use gossip_workshop::engine::{Engine, NodeView};
use gossip_workshop::protocol::NodeId;
use proptest::prelude::*;
use std::collections::BTreeMap;

/// Checks the invariants by comparing the cluster's state with the state at the previous check.
pub struct Guard {
    /// For each node, the newest version that it had from each writer at the previous check.
    pub known: Vec<BTreeMap<u32, u32>>,
    /// Each node's merged value.
    pub values: Vec<Option<String>>,
    up: Vec<bool>,
    lives: Vec<u16>,
    /// Whether a node's data survives a crash.
    durable: bool,
    /// Whether handling a message can take time, so that nodes may defer parts of messages.
    puts_aside: bool,
    /// Whether a writer has several keys.
    has_keys: bool,
    /// Whether a rolling restart may wipe a node's disk between two checks.
    rolls_empty: bool,
    /// The highest version that each writer is known to have written.
    written: BTreeMap<u32, u32>,
    duplicates: bool,
    /// Whether a message may have been corrupted without detection.
    corrupted: bool,
    /// Whether a node's versions never decrease. False for the starter program if disks are lost: the writer counts
    /// from 1 again, and the program treats each write as the newest.
    keeps: bool,
}

impl Guard {
    pub fn new(storm: &Storm) -> Self {
        let nodes = storm.nodes as usize;
        let duplicates = storm.faults.iter().any(|fault| fault.starts_with("set duplication"));
        Self {
            known: vec![BTreeMap::new(); nodes],
            values: Vec::new(),
            up: (0..storm.nodes).map(|index| index < storm.initial_nodes()).collect(),
            lives: vec![0; nodes],
            durable: storm.is_durable(),
            keeps: storm.protocol != "program" || !storm.loses_disks(),
            puts_aside: storm.faults.iter().any(|fault| fault.starts_with("set handling") || fault.starts_with("slow")),
            has_keys: storm.knobs.iter().any(|(knob, _)| *knob == "keys"),
            rolls_empty: storm.faults.iter().any(|fault| fault.starts_with("rolling") && fault.ends_with("empty")),
            corrupted: storm.may_be_poisoned(),
            written: BTreeMap::new(),
            duplicates,
        }
    }

    /// Checks every node and counter. `empty` means that a command has just restarted nodes with empty disks.
    pub fn check(&mut self, run: &dyn Engine, empty: bool) -> Result<(), TestCaseError> {
        let nodes = 1..=run.status().nodes;
        let views: Vec<_> = nodes.map(|node| run.inspect(NodeId::new(node)).expect("a node")).collect();
        for view in &views {
            let own = view.known.iter().filter(|row| row.origin == view.node);
            own.for_each(|row| raise(&mut self.written, row.origin.number(), row.version));
            // Data without an owner may have been written by any node.
            let shared = view.truth.iter().filter(|(subject, _)| *subject == NodeId::NOBODY);
            shared.for_each(|(_, version)| raise(&mut self.written, 0, *version));
        }
        let value =
            |view: &NodeView| view.facts.iter().find(|(name, _)| name == "Value").map(|(_, value)| value.clone());
        self.values = views.iter().map(value).collect();
        let mut hot = 0;
        for (index, view) in views.iter().enumerate() {
            let mut known = BTreeMap::new();
            view.known.iter().for_each(|row| raise(&mut known, row.origin.number(), row.version));
            for (origin, version) in &known {
                let written = self.written.get(origin).copied().unwrap_or(0);
                let flipped = self.corrupted && version ^ CORRUPT_BIT <= written;
                prop_assert!(
                    *version <= written || flipped,
                    "node {} knows {origin}:{version}, never written",
                    view.node
                );
            }
            let crashed = view.process_epoch != self.lives[index];
            let returned = view.up && (!self.up[index] || crashed);
            // Rolling restarts overlap, so a node may have restarted and crashed again since the previous check.
            let wiped = returned && empty || (returned || crashed) && (self.rolls_empty || !self.durable);
            for (origin, before) in self.known[index].iter().filter(|_| self.keeps && !wiped) {
                let now = known.get(origin).copied().unwrap_or(0);
                prop_assert!(now >= *before, "node {} fell back from {origin}:{before} to {now}", view.node);
            }
            (self.known[index], self.up[index], self.lives[index]) = (known, view.up, view.process_epoch);
            hot += view.known.iter().filter(|row| row.hot && view.up).count();
        }
        self.count(run, hot as f64)
    }

    /// Checks that every sent message is accounted for, and that the counters match the nodes' state.
    fn count(&self, run: &dyn Engine, hot: f64) -> Result<(), TestCaseError> {
        let status = run.status();
        let ended = status.delivered + status.lost + status.undeliverable + status.in_flight as f64;
        let copies = if self.duplicates { status.sent } else { 0.0 };
        prop_assert!((status.sent..=status.sent + copies).contains(&ended), "{ended} of {} sent", status.sent);
        // Each deferred part of a message is counted separately, so only the number of events bounds the total.
        let told = if self.puts_aside { status.events } else { status.delivered };
        prop_assert!(status.useful + status.redundant <= told, "{} and {} of {told}", status.useful, status.redundant);
        prop_assert_eq!(status.up as usize, self.up.iter().filter(|up| **up).count());
        // A view has one row per writer, so with several keys it shows fewer updates than are being spread.
        prop_assert!(
            hot == status.spreading || self.has_keys && hot < status.spreading,
            "{hot} of {}",
            status.spreading
        );
        let state = run.frame(run.now()).state;
        let knows = state.iter().filter(|state| **state & bits::UP > 0 && **state & bits::KNOWS > 0).count();
        prop_assert_eq!(status.knows as usize, knows);
        Ok(())
    }
}

/// The bit of a version that flips in a corrupted message.
const CORRUPT_BIT: u32 = 1 << 30;

fn raise(versions: &mut BTreeMap<u32, u32>, origin: u32, version: u32) {
    let newest = versions.entry(origin).or_default();
    *newest = version.max(*newest);
}
