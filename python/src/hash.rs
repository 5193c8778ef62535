//! Hash functions for dict keys and for `checksum()`, which give the same result on every machine.

use std::hash::Hasher;

const MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;

/// A fast hasher. Programs see its results through `checksum()` and `hash()`, so they must not change.
#[derive(Default)]
pub(crate) struct Mixer(u64);

impl Hasher for Mixer {
    #[inline]
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks::<8>();
        for word in words {
            self.write_u64(u64::from_le_bytes(*word) ^ 8 << 59);
        }
        if !rest.is_empty() {
            // Copying so few bytes into a buffer would cost a call and a store-forwarding stall.
            let word = rest.iter().rfold(0, |word, byte| word << 8 | u64::from(*byte));
            self.write_u64(word ^ (rest.len() as u64) << 59);
        }
    }

    #[inline]
    fn write_u64(&mut self, word: u64) {
        self.0 = (self.0 ^ word).wrapping_mul(MULTIPLIER);
        self.0 ^= self.0 >> 32;
    }

    #[inline]
    fn finish(&self) -> u64 {
        self.0 ^ self.0 << 32
    }
}

/// The hasher of dicts and sets. It mixes once more than [`Mixer`], whose result is the same in its lowest and highest
/// bits for all small integers. Those are the bits that a hash table uses.
#[derive(Default)]
pub(crate) struct KeyHasher(Mixer);

impl Hasher for KeyHasher {
    #[inline]
    fn write(&mut self, bytes: &[u8]) {
        self.0.write(bytes);
    }

    #[inline]
    fn write_u64(&mut self, word: u64) {
        self.0.write_u64(word);
    }

    #[inline]
    fn finish(&self) -> u64 {
        let product = self.0.0.wrapping_mul(MULTIPLIER);
        product ^ product >> 32
    }
}

/// Combines two words into one hash.
#[inline]
pub(crate) fn mix(first: u64, second: u64) -> u64 {
    let mut mixer = Mixer::default();
    mixer.write_u64(first);
    mixer.write_u64(second);
    mixer.finish()
}

/// Returns a number's part of a checksum. Equal numbers hash alike, whatever their type.
#[inline]
pub(crate) fn of_number(number: f64) -> u64 {
    mix(2, if number == 0.0 { 0 } else { number.to_bits() })
}

/// Returns a string's part of a checksum.
#[inline]
pub(crate) fn of_text(text: &str) -> u64 {
    let mut mixer = Mixer::default();
    mixer.write(text.as_bytes());
    mix(3, mixer.finish())
}

/// A kind of container. Its number is part of the checksum.
#[derive(Clone, Copy)]
pub(crate) enum Container {
    Tuple = 4,
    List = 5,
    Set = 6,
    Dict = 8,
}

impl Container {
    /// Returns a container's part of a checksum, given its items' parts. Their order matters only in a tuple or list.
    #[inline]
    pub fn hash<E>(self, items: impl Iterator<Item = Result<u64, E>>) -> Result<u64, E> {
        let is_ordered = matches!(self, Self::Tuple | Self::List);
        let mut sum: u64 = if is_ordered { 7 } else { 0 };
        for item in items {
            sum = if is_ordered { mix(sum, item?) } else { sum.wrapping_add(item?) };
        }
        Ok(mix(self as u64, sum))
    }
}

/// Shortens the hash of a whole value to its checksum.
pub(crate) fn checksum(hash: u64) -> u32 {
    (hash >> 32) as u32
}

#[cfg(test)]
mod tests {
    use crate::value::{Dict, Key, Value};
    use std::collections::BTreeSet;
    use std::hash::BuildHasher;

    /// 1,000 random hashes fill about 640 of 1,024 buckets, and use all 128 tags.
    #[test]
    fn node_numbers_spread_over_buckets_and_tags() {
        let hashes: Vec<_> = (1..=1_000).map(|id| Dict::default().hasher().hash_one(Key(Value::Int(id)))).collect();
        let distinct = |bits: fn(&u64) -> u64| hashes.iter().map(bits).collect::<BTreeSet<_>>().len();
        assert!(distinct(|hash| hash % 1_024) > 500);
        assert!(distinct(|hash| hash >> 57) > 120);
        // With 32-bit pointers, the tag comes from the low half.
        assert!(distinct(|hash| (hash >> 25) % 128) > 120);
    }
}
