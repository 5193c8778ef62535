//! A random permutation that is computed on demand, such as the order in which a node probes its peers.
//!
//! A shuffled list per node would take 10⁸ entries at 10,000 nodes. Instead, an 8-byte key determines the order, and
//! each element is computed when it is drawn. This uses the swap-or-not shuffle (Hoang, Morris, Rogaway 2012,
//! *An enciphering scheme based on a card shuffle*): each round pairs element `x` with `key - x`, and a shared coin flip
//! decides whether they swap. It works for any size, and needs a few rounds per bit of that size.

use crate::dice::{mix, scale};
use std::hint::select_unpredictable;

/// A random permutation of `0..size`, and the current position in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Permutation {
    key: u64,
    drawn: u32,
    /// A buffer of the next elements of the permutation, in reverse order, of which `held` are unused. Computing
    /// several at once costs little more than one.
    buffer: [u32; BUFFER],
    held: u32,
}

const BUFFER: usize = 4;

/// Shuffle rounds per bit of the permutation's size, on top of `ROUNDS`. Enough to pass the uniformity tests below.
const ROUNDS_PER_BIT: u32 = 2;
const ROUNDS: u32 = 8;

impl Permutation {
    /// Creates the permutation that is determined by `key`, which should be 64 random bits.
    pub const fn new(key: u64) -> Self {
        Self { key, drawn: 0, buffer: [0; BUFFER], held: 0 }
    }

    /// Returns the next element, or `None` once all are drawn. `size` must be the same in every call.
    #[inline]
    pub fn draw(&mut self, size: u32) -> Option<u32> {
        if self.drawn >= size {
            return None;
        }
        if self.held == 0 {
            self.refill(size);
        }
        self.drawn += 1;
        self.held -= 1;
        Some(self.buffer[self.held as usize])
    }

    /// Like [`draw`](Self::draw), for a permutation that began with `original` elements and has grown to `size`. Each
    /// added element takes a random position, and the element that was there moves to the end, as in memberlist's
    /// `aliveNode`.
    #[inline]
    pub(crate) fn draw_growing(&mut self, original: u32, size: u32) -> Option<u32> {
        if original == size { self.draw(size) } else { self.draw_grown(original, size) }
    }

    #[cold]
    fn draw_grown(&mut self, original: u32, size: u32) -> Option<u32> {
        let mut position = Some(self.drawn).filter(|drawn| *drawn < size)?;
        self.skip(1);
        for added in (original..size).rev() {
            let taken = scale(mix(!self.key ^ u64::from(added)) >> 32, added + 1);
            if position == taken {
                return Some(added);
            }
            if position == added {
                position = taken;
            }
        }
        Self { drawn: position, ..Self::new(self.key) }.draw(original)
    }

    /// Skips the next `count` elements.
    pub const fn skip(&mut self, count: u32) {
        self.drawn += count;
        self.held = 0;
    }

    /// Returns the key and the number of elements drawn, for the run's digest.
    pub const fn state(self) -> (u64, u32) {
        (self.key, self.drawn)
    }

    /// Computes the next `BUFFER` elements of the permutation, and stores them in `buffer`.
    fn refill(&mut self, size: u32) {
        let rounds = ROUNDS_PER_BIT * (u32::BITS - size.leading_zeros()) + ROUNDS;
        let mut buffer = std::array::from_fn(|index| (self.drawn + (BUFFER - 1 - index) as u32).min(size - 1));
        for round in 0..rounds {
            let key = mix(self.key ^ u64::from(round));
            buffer = buffer.map(|element: u32| {
                let sum = scale(key >> 32, size) + size - element;
                // Branchless `sum % size`: if the subtraction wraps, `sum` is the smaller value.
                let partner = sum.min(sum.wrapping_sub(size));
                // Flip the coin that decides the swap. The product's top bit depends on all bits of both factors.
                let coin = (key ^ u64::from(element.max(partner))).wrapping_mul(COIN) >> 63;
                select_unpredictable(coin == 1, partner, element)
            });
        }
        (self.buffer, self.held) = (buffer, BUFFER as u32);
    }
}

/// An odd number with well mixed bits: 2^64 divided by the golden ratio.
const COIN: u64 = 0x9e37_79b9_7f4a_7c15;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dice::{Dice, Purpose};
    use proptest::prelude::*;
    use std::collections::BTreeMap;
    use std::ops::Range;

    proptest! {
        #[test]
        fn every_element_comes_once(key: u64, size in 1u32..300) {
            let mut permutation = Permutation::new(key);
            let mut drawn: Vec<u32> = std::iter::from_fn(|| permutation.draw(size)).collect();
            let mut skipping = Permutation::new(key);
            skipping.skip(size / 2);
            prop_assert_eq!(skipping.draw(size), Some(drawn[size as usize / 2]));
            drawn.sort_unstable();
            prop_assert_eq!(drawn, (0..size).collect::<Vec<_>>());
        }
    }

    /// Returns χ² against a uniform distribution over `outcomes`. `look` maps the elements at `places` to an outcome.
    fn chi_squared(outcomes: usize, size: u32, places: Range<u32>, look: impl Fn(&[u32]) -> Vec<u32>) -> f64 {
        let mut dice = Dice::new(1, Purpose::Protocol, 1);
        let mut counts = BTreeMap::new();
        let hands = 1_000 * outcomes;
        for _ in 0..hands {
            let mut permutation = Permutation::new(dice.bits());
            permutation.skip(places.start);
            let order: Vec<u32> = places.clone().map(|_| permutation.draw(size).unwrap()).collect();
            *counts.entry(look(&order)).or_insert(0.0) += 1.0;
        }
        assert_eq!(counts.len(), outcomes);
        counts.values().map(|count: &f64| (count - 1_000.0) * (count - 1_000.0) / 1_000.0).sum()
    }

    #[test]
    fn orders_come_equally_often() {
        // The bounds are the 0.1% critical values for 23, 89 and 99 degrees of freedom.
        let all_of_four = chi_squared(24, 4, 0..4, <[u32]>::to_vec);
        assert!(all_of_four < 49.7, "χ² = {all_of_four}");
        let first_two_of_ten = chi_squared(90, 10, 0..2, <[u32]>::to_vec);
        assert!(first_two_of_ten < 136.0, "χ² = {first_two_of_ten}");
        let gap_in_a_hundred = chi_squared(99, 100, 50..52, |pair| vec![(pair[1] + 100 - pair[0]) % 100]);
        assert!(gap_in_a_hundred < 148.2, "χ² = {gap_in_a_hundred}");
    }

    #[test]
    fn a_permutation_that_grows_during_a_pass_skips_no_original_index() {
        for (key, drawn) in (0..100).map(|seed| (mix(seed), seed % 7)) {
            let mut permutation = Permutation::new(key);
            let mut elements: Vec<_> = (0..drawn).filter_map(|_| permutation.draw_growing(6, 6)).collect();
            elements.extend(std::iter::from_fn(|| permutation.draw_growing(6, 9)));
            assert_eq!(elements.len(), 9);
            assert!((0..if drawn == 0 { 9 } else { 6 }).all(|element| elements.contains(&element)), "{elements:?}");
        }
    }
}
