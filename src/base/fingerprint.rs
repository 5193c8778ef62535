//! The hash of a run's state, called its digest, by which two runs are compared.

use crate::dice::mix;

/// An order-sensitive 64-bit hasher for a run's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(alias = "hasher")]
pub struct Fingerprint(u64);

impl Default for Fingerprint {
    fn default() -> Self {
        // The first hexadecimal digits of pi's fraction, as an arbitrary nonzero constant.
        Self(0x243f_6a88_85a3_08d3)
    }
}

impl Fingerprint {
    /// Feeds one number into the hash.
    #[inline]
    pub fn add(&mut self, number: u64) {
        self.0 = mix(self.0.rotate_left(5) ^ number).wrapping_add(self.0);
    }

    /// Returns the hash of the numbers added so far.
    pub fn value(self) -> u64 {
        self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn order_matters() {
        let of = |numbers: &[u64]| {
            let mut hasher = Fingerprint::default();
            numbers.iter().for_each(|&n| hasher.add(n));
            hasher.value()
        };
        assert_ne!(of(&[1, 2]), of(&[2, 1]));
        assert_ne!(of(&[0]), of(&[0, 0]));
    }
}
