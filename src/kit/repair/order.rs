//! Orders that decide which entries to send first when not all fit in a message (Scuttlebutt: van Renesse, Dumitriu,
//! Gough, Thomas 2008).
//!
//! A *scuttle* digest holds only the highest known version per writer. That works only if no replica has gaps, so the
//! scuttle orders send the lowest version first. A *precise* digest lists every entry's version. It is larger, but
//! allows any order.

use crate::dice::Dice;
use crate::kit::ranking::in_order;
use crate::time::Instant;
use rand::seq::SliceRandom;

/// Which deltas go first when not all fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Most recent write first.
    PreciseNewest,
    /// Oldest write first.
    PreciseOldest,
    /// Round-robin: one delta from each writer, then the next from each.
    ScuttleBreadth,
    /// All deltas of the writer that has the most, then those of the next writer.
    ScuttleDepth,
}

impl Order {
    /// Returns `true` if this order needs a precise digest, which lists every entry's version.
    pub fn is_precise(self) -> bool {
        matches!(self, Self::PreciseNewest | Self::PreciseOldest)
    }

    /// Returns the first `budget` deltas in this order. `missing` holds each writer's deltas, lowest version first.
    pub fn first<D>(
        self,
        mut missing: Vec<Vec<D>>,
        budget: usize,
        written: impl Fn(&D) -> Instant,
        dice: &mut Dice,
    ) -> Vec<D> {
        missing.shuffle(dice);
        let key = |rank: usize, length: usize, delta: &D| match self {
            Self::PreciseNewest => !written(delta).micros(),
            Self::PreciseOldest => written(delta).micros(),
            Self::ScuttleBreadth => rank as u64,
            Self::ScuttleDepth => !(length as u64),
        };
        let keyed = missing.into_iter().flat_map(|deltas| {
            let length = deltas.len();
            deltas.into_iter().enumerate().map(move |(rank, delta)| (key(rank, length, &delta), delta))
        });
        in_order(keyed.collect(), |(key, _)| *key).into_iter().take(budget).map(|(_, delta)| delta).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dice::Purpose;

    /// Returns the keys that are sent. Writer 1 wrote keys 1, 2 and 3 at 30, 20 and 10 s; writer 2 wrote key 9 at 25 s.
    fn first(order: Order, budget: usize) -> Vec<u32> {
        let missing = vec![vec![(1, 30), (2, 20), (3, 10)], vec![(9, 25)]];
        let written = |(_, second): &(u32, u64)| Instant::from_micros(second * 1_000_000);
        let sent = order.first(missing, budget, written, &mut Dice::new(1, Purpose::Protocol, 1));
        sent.into_iter().map(|(key, _)| key).collect()
    }

    #[test]
    fn each_order_has_its_own_first_entries() {
        assert_eq!(first(Order::PreciseNewest, 2), [1, 9]);
        assert_eq!(first(Order::PreciseOldest, 2), [3, 2]);
        assert_eq!(first(Order::ScuttleDepth, 4), [1, 2, 3, 9]);
        let mut breadth = first(Order::ScuttleBreadth, 4);
        breadth[..2].sort_unstable();
        assert_eq!(breadth, [1, 9, 2, 3]);
    }
}
