//! Simulated time: whole microseconds, so that no rounding can reorder two events.
//!
//! [`Instant`] is a point in time, and [`Duration`] a span. Addition and multiplication panic on overflow, at about
//! 584,000 years.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::{Add, Mul, Sub};

/// A point in simulated time, in microseconds since the start of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Instant(u64);

/// A length of simulated time, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Duration(u64);

impl Instant {
    /// The start of the run.
    pub const ZERO: Self = Self(0);
    /// Later than every event: "never".
    pub const NEVER: Self = Self(u64::MAX);

    /// Returns the instant `micros` microseconds after the start of the run.
    pub const fn from_micros(micros: u64) -> Self {
        Self(micros)
    }

    /// Returns the microseconds since the start of the run.
    pub const fn micros(self) -> u64 {
        self.0
    }

    /// Returns the seconds since the start of the run. For display only: simulation logic must use integer time.
    pub fn seconds(self) -> f64 {
        self.0 as f64 / 1e6
    }

    /// Returns the time elapsed since `earlier`, or zero if `earlier` is later.
    pub const fn since(self, earlier: Self) -> Duration {
        Duration(self.0.saturating_sub(earlier.0))
    }
}

impl Duration {
    /// A duration of zero.
    pub const ZERO: Self = Self(0);
    /// The longest duration that a user can enter: 100 years. This keeps sums of durations far from overflow.
    pub const LONGEST: Self = Self::from_secs(100 * 365 * 86_400);

    /// Creates a duration from microseconds.
    pub const fn from_micros(micros: u64) -> Self {
        Self(micros)
    }

    /// Creates a duration from milliseconds.
    pub const fn from_millis(millis: u64) -> Self {
        Self(millis * 1_000)
    }

    /// Creates a duration from seconds.
    pub const fn from_secs(secs: u64) -> Self {
        Self(secs * 1_000_000)
    }

    /// Returns the duration in microseconds.
    pub const fn micros(self) -> u64 {
        self.0
    }

    /// Returns the time left until the next multiple of `period`. At an exact multiple, that is a whole `period`.
    pub const fn until_next(self, period: Self) -> Self {
        Self(period.0 - self.0 % period.0)
    }

    /// Returns the duration in seconds.
    pub fn seconds(self) -> f64 {
        self.0 as f64 / 1e6
    }
}

impl Add<Duration> for Instant {
    type Output = Self;
    #[inline]
    fn add(self, length: Duration) -> Self {
        let sum = self.0.checked_add(length.0);
        Self(sum.unwrap_or_else(move || panic!("{self:?} + {length:?} is beyond the end of time")))
    }
}

impl Sub<Duration> for Instant {
    type Output = Self;
    /// Saturates at the start of the run.
    fn sub(self, length: Duration) -> Self {
        Self(self.0.saturating_sub(length.0))
    }
}

impl Add for Duration {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        let sum = self.0.checked_add(other.0);
        Self(sum.unwrap_or_else(|| panic!("{self:?} + {other:?} is too long")))
    }
}

impl Mul<u64> for Duration {
    type Output = Self;
    fn mul(self, times: u64) -> Self {
        let product = self.0.checked_mul(times);
        Self(product.unwrap_or_else(|| panic!("{self:?} × {times} is too long")))
    }
}

impl fmt::Display for Duration {
    /// Formats the duration exactly, in the syntax of settings: `1s`, `20ms`, `1.5s`, `250us`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let micros = self.0;
        if micros == 0 {
            write!(f, "0ms")
        } else if micros.is_multiple_of(1_000) && micros < 1_000_000 {
            write!(f, "{}ms", micros / 1_000)
        } else if micros < 1_000 {
            write!(f, "{micros}us")
        } else {
            let whole = micros / 1_000_000;
            let fraction = format!("{:06}", micros % 1_000_000);
            let fraction = fraction.trim_end_matches('0');
            let point = if fraction.is_empty() { "" } else { "." };
            write!(f, "{whole}{point}{fraction}s")
        }
    }
}

impl fmt::Display for Instant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Duration(self.0).fmt(f)
    }
}

/// Converts microseconds to an instant. The cast saturates, so negative numbers and NaN mean the start of the run.
pub(crate) fn instant(micros: f64) -> Instant {
    Instant::from_micros(micros as u64)
}

/// Converts an instant to microseconds, in which reports give their times.
pub(crate) fn micros(at: Instant) -> f64 {
    at.micros() as f64
}

/// Parses a duration such as `250us`, `20ms`, `1.5s`, `2m` or `1h`, to the microsecond and without floating point.
pub fn parse_duration(text: &str) -> Option<Duration> {
    let digits = text.find(|c: char| !c.is_ascii_digit() && c != '.')?;
    let (number, unit) = text.split_at(digits);
    let scale: u64 = match unit {
        "us" | "µs" => 1,
        "ms" => 1_000,
        "s" => 1_000_000,
        "m" | "min" => 60_000_000,
        "h" => 3_600_000_000,
        _ => return None,
    };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if (whole.is_empty() && fraction.is_empty()) || fraction.len() > 9 {
        return None;
    }
    let whole: u64 = if whole.is_empty() { 0 } else { whole.parse().ok()? };
    let parts: u64 = if fraction.is_empty() { 0 } else { fraction.parse().ok()? };
    let tenth = 10u64.pow(fraction.len() as u32);
    let micros = whole.checked_mul(scale)?.checked_add(parts.checked_mul(scale)? / tenth)?;
    Some(Duration::from_micros(micros))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_read_exactly() {
        let micros = |text| parse_duration(text).map(Duration::micros);
        assert_eq!(micros("20ms"), Some(20_000));
        assert_eq!(micros("1.5s"), Some(1_500_000));
        assert_eq!(micros(".25s"), Some(250_000));
        assert_eq!(micros("2m"), Some(120_000_000));
        for wrong in ["", "20", "ms", "-1s", "1e3s", ".s", "99999999999999999s"] {
            assert_eq!(micros(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn durations_print_in_the_shortest_exact_form() {
        let shown = |micros| Duration::from_micros(micros).to_string();
        assert_eq!(shown(0), "0ms");
        assert_eq!(shown(250), "250us");
        assert_eq!(shown(20_000), "20ms");
        assert_eq!(shown(1_000_000), "1s");
        assert_eq!(shown(1_500_000), "1.5s");
        assert_eq!(shown(1_500), "0.0015s");
    }

    #[test]
    fn since_never_goes_below_zero() {
        let early = Instant::from_micros(5);
        assert_eq!(early.since(Instant::from_micros(9)), Duration::ZERO);
    }
}
