//! A Lamport clock, which orders causally related events without real time (Lamport 1978; Serf's `lamport.go`).

/// A logical clock that advances with each local event, and past each remote time that it sees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lamport(u32);

impl Default for Lamport {
    /// Starts at 1, so that time 0 precedes every event (as in `Create` in Serf's `serf.go`).
    fn default() -> Self {
        Self(1)
    }
}

impl Lamport {
    /// Returns the current logical time.
    pub fn time(self) -> u32 {
        self.0
    }

    /// Returns the timestamp for a new local event, and advances the clock.
    pub fn tick(&mut self) -> u32 {
        self.0 += 1;
        self.0 - 1
    }

    /// Advances the clock past `time`, the timestamp of a remote event.
    pub fn witness(&mut self, time: u32) {
        self.0 = self.0.max(time.saturating_add(1));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn witness_advances_the_clock_past_the_remote_time() {
        // Based on Serf's `TestLamportClock` (lamport_test.go).
        let mut clock = Lamport::default();
        assert_eq!((clock.tick(), clock.time()), (1, 2));
        clock.witness(41);
        assert_eq!(clock.time(), 42);
        clock.witness(41);
        clock.witness(30);
        assert_eq!(clock.time(), 42);
    }
}
