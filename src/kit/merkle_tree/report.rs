//! Describes Merkle trees, and the hashes that replicas exchange, for drawing.

use super::{MerkleTree, SentHashes};
use crate::report::{Card, Item, Merkle, MerkleEntry, MerkleStep, Row, short_hash};
use std::collections::BTreeMap;

impl MerkleTree {
    /// Returns the hashes of all nonempty tree nodes, together with the entries that they cover.
    pub(crate) fn report(&self, range: u64, entries: Vec<MerkleEntry>) -> Merkle {
        let mut hashes = BTreeMap::new();
        for level in 0..=self.depth {
            for below in self.entries.chunk_by(|a, b| self.cell(level, a.0) == self.cell(level, b.0)) {
                hashes.insert((level, self.cell(level, below[0].0)), self.hash(level, below));
            }
        }
        Merkle { range, fanout: self.fanout, depth: self.depth, hashes, entries }
    }
}

impl SentHashes {
    /// Returns the root hash if this message carries it, or `None` if it carries the hashes of a lower level.
    pub(crate) fn root_hash(&self) -> Option<u64> {
        self.hashes.first().copied().filter(|_| self.is_root())
    }

    /// Returns the card that displays these hashes, omitting those of empty subtrees.
    pub(crate) fn card(&self, range: u64) -> Card {
        let (label, cells) = if self.is_root() {
            ("Root hash".into(), vec![(0, 0)])
        } else {
            let (level, fanout) = (self.level + 1, (self.hashes.len() / self.cells.len()) as u32);
            let children = self.cells.iter().flat_map(|cell| cell * fanout..(cell + 1) * fanout);
            (format!("Hashes at level {level}"), children.map(|index| (level, index)).collect())
        };
        let hashes = self.hashes.iter().filter(|hash| **hash != 0 || self.is_root());
        let row = Row::new(&label, hashes.map(|hash| Item::literal(short_hash(*hash))).collect());
        Card::new([row]).in_comparison(MerkleStep { range, cells })
    }
}
