//! The `clock` setting, which decides when each node takes its turn to gossip.
//!
//! - `timers`: each node has a periodic timer with a random phase, as in real libraries.
//! - `poisson`: each node's turns are a Poisson process, as in theoretical models.
//! - `rounds`: every node acts on the state at the start of the round, as Demers's tables assume.
//! - `sweep`: nodes act one at a time, in an order reshuffled each round, as the convergence factors for averaging
//!   assume.
//!
//! The last two are the *round-based* clocks. Under them, messages take no time.

use crate::dice::{self, Dice, Purpose};
use crate::ids::NodeId;
use crate::knob::{Kind, Knob};
use crate::settings::Settings;
use crate::time::{Duration, Instant};
use rand::seq::SliceRandom;
use std::collections::VecDeque;

/// The `interval` and `clock` settings, for protocols that gossip periodically.
#[doc(alias = "SETTINGS")]
pub const KNOBS: &[Knob] = &[
    Knob {
        name: "interval",
        label: "Interval",
        help: "The time between gossip rounds. Longer intervals spread updates more slowly but use less bandwidth.",
        source: "1 s: Cassandra's gossip interval (apache/cassandra: Gossiper.intervalInMillis)",
        default: "1s",
        kind: Kind::Time(Duration::from_millis(1), Duration::from_secs(86_400)),
        group: "spread",
        live: false,
    },
    Knob {
        name: "clock",
        label: "Clock",
        help: "When nodes take their turns. timers: periodically, each with a random offset. poisson: at random times. \
               rounds: all at once, using the state at the start of the round. sweep: one at a time, in a new order \
               each round.",
        source: "timers: what real libraries do; rounds and sweep: Demers et al. 1987 and Jelasity et al. 2005",
        default: "timers",
        kind: Kind::Choice(&["timers", "poisson", "rounds", "sweep"]),
        group: "clock",
        live: false,
    },
];

/// The model that schedules the nodes' gossip turns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// Each node has its own periodic timer, with a random phase.
    Timers,
    /// Each node's turns follow an independent Poisson process.
    Poisson,
    /// Synchronous rounds of this length. All nodes act at the same instant, on the state at the start of the round.
    Rounds(Duration),
    /// Rounds of this length, in which nodes act at the same instant but one at a time, in random order.
    Sweep(Duration),
}

/// A node's scheduled gossip turn under a round-based clock.
#[derive(Clone, Copy, Debug)]
pub struct Turn<T> {
    /// The round in which the turn is due.
    pub round: u64,
    /// The node that takes the turn.
    pub node: NodeId,
    /// How many times the node had stopped when it scheduled the turn. The turn is ignored if the node has stopped
    /// again since.
    pub process_epoch: u16,
    /// The timer value to pass to the node's handler.
    pub timer: T,
}

/// The state of a round-based clock. Under the other clocks, it stays empty.
#[derive(Clone)]
pub(super) struct Rounds<T> {
    /// The turns that are scheduled for future rounds.
    pub turns: Vec<Turn<T>>,
    /// Whether the next round is already in the event queue.
    pub is_queued: bool,
    /// Whether a round has started and not finished.
    pub is_in_progress: bool,
    /// The turns of the current round that have not been taken yet.
    pub due: VecDeque<Turn<T>>,
    /// The messages to deliver at the current instant, as indices into the messages in flight.
    pub immediate: VecDeque<u32>,
}

impl<T> Rounds<T> {
    pub fn new() -> Self {
        Self {
            turns: Vec::new(),
            is_queued: false,
            is_in_progress: false,
            due: VecDeque::new(),
            immediate: VecDeque::new(),
        }
    }

    /// Starts `round`, and lists its turns in the order in which they run.
    pub fn start(&mut self, round: u64, clock: Clock, seed: u32) {
        let mut due = Vec::from_iter(self.turns.extract_if(.., |turn| turn.round <= round));
        if let Clock::Sweep(_) = clock {
            due.shuffle(&mut Dice::new(u64::from(seed), Purpose::Order, round));
        }
        self.due = due.into();
        self.is_queued = false;
        self.is_in_progress = true;
    }
}

impl Clock {
    /// Reads the clock from the settings. Protocols without a `clock` setting use [`Clock::Timers`].
    pub fn new(settings: &Settings) -> Self {
        if !settings.has("clock") {
            return Self::Timers;
        }
        let interval = settings.time("interval");
        match settings.choice("clock") {
            "timers" => Self::Timers,
            "poisson" => Self::Poisson,
            "rounds" => Self::Rounds(interval),
            "sweep" => Self::Sweep(interval),
            other => panic!("the clock knob has no {other}"),
        }
    }

    /// Returns the length of a round, or `None` if the clock is not round-based.
    pub fn period(self) -> Option<Duration> {
        match self {
            Self::Rounds(period) | Self::Sweep(period) => Some(period),
            Self::Timers | Self::Poisson => None,
        }
    }

    /// Returns the delay until a node's next turn, for turns that are `every` apart on average.
    ///
    /// If `starting` is set, a periodic timer gets a random phase. `seed_key` and `key` together identify the random
    /// draw.
    #[inline]
    pub fn gap(self, every: Duration, starting: bool, seed_key: u64, key: impl FnOnce() -> u64) -> Duration {
        let unit = || Dice::from_key(seed_key, key()).unit();
        match self {
            Self::Poisson => {
                let gap = dice::exponential(every.micros() as f64, unit());
                Duration::from_micros(gap as u64 + 1)
            }
            _ if starting => Duration::from_micros((unit() * every.micros() as f64) as u64),
            _ => every,
        }
    }

    /// Returns the RNG key for a turn that `node` requests at `now`. `position` is the request's index among the
    /// handler's effects.
    #[inline]
    pub fn turn_key(now: Instant, position: u64, node: NodeId) -> u64 {
        dice::mix(now.micros() << 2 ^ position) ^ u64::from(node.number())
    }

    /// Returns the round of a turn requested at `now`. `every` is rounded up to whole rounds of length `period`, and to
    /// at least one.
    pub fn next_round(period: Duration, every: Duration, now: Instant) -> u64 {
        let rounds = every.micros().div_ceil(period.micros()).max(1);
        now.micros() / period.micros() + rounds
    }
}
