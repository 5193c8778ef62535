//! Seeded random number generators, one per node and purpose, and portable floating-point functions.
//!
//! The generator is SplitMix64 (Steele, Lea, Flood 2014). Its state is 8 bytes, so a million nodes can each have their
//! own. Those in `rand` take 32 bytes or are not portable.
//!
//! A generator's initial state is a hash of the run's seed, the purpose and the owner. Deriving it by addition or XOR
//! would give neighboring nodes shifted copies of one sequence. That looks harmless, but makes the residue of rumor
//! mongering differ from published results by a factor of eight.
//!
//! [`Dice`] implements `rand`'s generator trait, so shuffling and sampling come from `rand`. Draw integers as `u32` or
//! `u64`, never `usize`, so that pointer width cannot change a run. `ln`, `exp` and `pow` come from `libm`: the
//! standard library's differ in the last bit between native and wasm builds, which can reorder two events.

use core::convert::Infallible;
use rand::rand_core::TryRng;

/// The use of a random stream. Each has its own stream, so that, for example, enabling loss does not change which peers
/// a node picks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// A protocol's own decisions, such as peer selection and coin flips.
    Protocol = 1,
    /// The phases and intervals of a node's gossip rounds.
    Clock = 2,
    /// The latency and loss of the messages that a node sends.
    Network = 3,
    /// The links of a random topology.
    Topology = 4,
    /// The nodes that a command such as `kill random` selects.
    Command = 5,
    /// Shuffles, such as the order in which nodes act under `clock=sweep`.
    Order = 6,
}

/// A seeded random number generator (SplitMix64).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(alias = "rng")]
pub struct Dice {
    state: u64,
}

/// SplitMix64's increment: 2^64 divided by the golden ratio.
pub const GAMMA: u64 = 0x9e37_79b9_7f4a_7c15;

/// Applies SplitMix64's finalizer, a bijection in which every input bit affects every output bit.
#[inline]
pub const fn mix(mut z: u64) -> u64 {
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// Returns the key from which all of a run's generators for `purpose` are derived.
#[inline]
pub const fn key(seed: u64, purpose: Purpose) -> u64 {
    mix(mix(seed.wrapping_add(GAMMA)) ^ (purpose as u64).wrapping_mul(GAMMA))
}

impl Dice {
    /// Creates the generator of `owner`, such as a node, a link or a counter, from a [`key`].
    #[inline]
    pub const fn from_key(key: u64, owner: u64) -> Self {
        Self { state: mix(key ^ mix(owner.wrapping_add(GAMMA))) }
    }

    /// Creates a generator for at most eight draws, by skipping `8 * position` draws into the stream of `key`.
    ///
    /// `position` must be below 2^61. This costs half as much as [`from_key`](Self::from_key).
    #[inline]
    pub const fn at(key: u64, position: u64) -> Self {
        Self { state: key.wrapping_add(position.wrapping_mul(GAMMA.wrapping_mul(8))) }
    }

    /// Creates the generator of `owner` for one purpose in the run with this seed.
    pub const fn new(seed: u64, purpose: Purpose, owner: u64) -> Self {
        Self::from_key(key(seed, purpose), owner)
    }

    /// Returns 64 random bits.
    #[inline]
    pub const fn bits(&mut self) -> u64 {
        self.state = self.state.wrapping_add(GAMMA);
        mix(self.state)
    }

    /// Returns a random integer in `0..bound`. `bound` must not be 0.
    ///
    /// It uses multiply-and-shift, which always takes one draw. The bias is below `bound` / 2^32, too small to affect
    /// any measurement here.
    #[inline]
    pub const fn below(&mut self, bound: u32) -> u32 {
        scale(self.bits() >> 32, bound)
    }

    /// Returns `true` with probability `share` (0 to 1). Always takes one draw, so `share` does not affect later draws.
    #[inline]
    pub fn chance(&mut self, share: f64) -> bool {
        self.unit() < share
    }

    /// Returns a number in [0, 1) with 53 random bits.
    #[inline]
    pub fn unit(&mut self) -> f64 {
        unit(self.bits())
    }

    /// Returns a uniformly random node number in `1..=nodes` other than `me`. `nodes` must be at least 2.
    #[inline]
    pub const fn other(&mut self, me: u32, nodes: u32) -> u32 {
        let pick = 1 + self.below(nodes - 1);
        pick + (pick >= me) as u32
    }

    /// Returns the raw state, for digests.
    pub const fn state(&self) -> u64 {
        self.state
    }
}

/// Maps 32 random bits to `0..bound`.
#[inline]
pub const fn scale(bits: u64, bound: u32) -> u32 {
    ((bits * bound as u64) >> 32) as u32
}

/// Maps 64 random bits to [0, 1).
#[inline]
pub fn unit(bits: u64) -> f64 {
    (bits >> 11) as f64 * (1.0 / 9_007_199_254_740_992.0)
}

/// Converts a uniform number in [0, 1) to an exponential variate with the given mean.
pub fn exponential(mean: f64, unit: f64) -> f64 {
    -mean * ln(1.0 - unit)
}

/// Converts two uniform numbers in [0, 1) to a standard normal variate (Box and Muller 1958).
pub fn normal(unit_a: f64, unit_b: f64) -> f64 {
    libm::sqrt(-2.0 * ln(1.0 - unit_a)) * libm::cos(core::f64::consts::TAU * unit_b)
}

/// Returns the natural logarithm, bit-identical on every target.
pub fn ln(x: f64) -> f64 {
    libm::log(x)
}

/// Returns the base-10 logarithm, bit-identical on every target.
pub fn log10(x: f64) -> f64 {
    libm::log10(x)
}

/// Returns e to the power `x`, bit-identical on every target.
pub fn exp(x: f64) -> f64 {
    libm::exp(x)
}

/// Returns `x` to the power `y`, bit-identical on every target.
pub fn pow(x: f64, y: f64) -> f64 {
    libm::pow(x, y)
}

impl TryRng for Dice {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        Ok((self.bits() >> 32) as u32)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        Ok(self.bits())
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        for chunk in bytes.chunks_mut(8) {
            chunk.copy_from_slice(&self.bits().to_le_bytes()[..chunk.len()]);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neighbouring_streams_share_nothing() {
        let draws = |owner| {
            let mut dice = Dice::new(7, Purpose::Protocol, owner);
            (0..1_000).map(|_| dice.bits()).collect::<Vec<_>>()
        };
        let (one, two) = (draws(1), draws(2));
        assert!(one.iter().all(|bits| !two.contains(bits)));
    }

    #[test]
    fn other_is_uniform_and_excludes_the_given_node() {
        let mut dice = Dice::new(1, Purpose::Protocol, 1);
        let mut seen = [0u32; 6];
        for _ in 0..50_000 {
            seen[dice.other(3, 5) as usize] += 1;
        }
        assert_eq!((seen[0], seen[3]), (0, 0));
        // Each of the four other nodes expects 12,500 hits. Four standard deviations are 387.
        assert!([1, 2, 4, 5].iter().all(|&n| seen[n].abs_diff(12_500) < 387), "{seen:?}");
    }

    #[test]
    fn the_stream_is_splitmix64() {
        // First outputs for state 0, from the generator's reference sequence.
        let mut dice = Dice { state: 0 };
        assert_eq!(dice.bits(), 0xe220_a839_7b1d_cdaf);
        assert_eq!(dice.bits(), 0x6e78_9e6a_a1b9_65f4);
    }

    #[test]
    fn exponential_and_normal_have_their_moments() {
        let mut dice = Dice::new(3, Purpose::Network, 1);
        let n = 200_000;
        let exponentials: f64 = (0..n).map(|_| exponential(20.0, dice.unit())).sum();
        let normals: f64 = (0..n).map(|_| normal(dice.unit(), dice.unit())).sum();
        // Four standard errors: 4·20/√n and 4/√n.
        assert!((exponentials / n as f64 - 20.0).abs() < 0.18);
        assert!((normals / n as f64).abs() < 0.009);
    }
}
