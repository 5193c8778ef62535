//! Resource limits for a graded run. Usage is counted, never timed, so the verdict is the same on every machine.

use crate::knob::{Kind, Knob};
use crate::settings::Settings;
use crate::time::Instant;

/// The settings that limit a program's resources. Only the grader declares them, and a run that has them is
/// [monitored](super::monitor::Monitor).
pub(crate) const BUDGETS: [Knob; 4] = [
    budget("messages", "The message budget", "Messages per node per second.", 1_000),
    budget("bytes", "The byte budget", "Payload bytes per node per second.", 100_000),
    budget("steps", "The step budget", "Interpreter steps per node per second.", 1_000_000),
    budget("memory", "The memory budget", "Values per node.", 1_000_000),
];

const fn budget(name: &'static str, label: &'static str, help: &'static str, max: u64) -> Knob {
    let source = "0 selects the default for the cluster's size";
    Knob { name, label, help, source, default: "0", kind: Kind::Int(0, max), group: "protocol", live: false }
}

/// The capacity of a token bucket, in seconds of its refill rate.
pub(crate) const BURST_SECONDS: u64 = 5;
const MICROS_PER_SECOND: u64 = 1_000_000;

/// The budgets of one run.
#[derive(Debug)]
pub(crate) struct Budgets {
    pub messages: Bucket,
    /// A tighter budget for messages sent after many `on_message` calls in a row. It catches a message storm early.
    pub chained: Bucket,
    /// The budget for payload bytes, which bounds the memory used by messages in flight.
    pub bytes: Bucket,
    pub steps: Bucket,
    /// The maximum number of Python values that one node may hold.
    pub memory: u64,
}

impl Budgets {
    /// Reads the budgets from the settings. Returns `None` unless the run is being graded.
    pub(crate) fn new(settings: &Settings) -> Option<Self> {
        let nodes = u64::from(settings.nodes);
        let [messages, bytes, steps, memory] = settings
            .has(BUDGETS[0].name)
            .then(|| BUDGETS.map(|knob| Some(settings.whole(knob.name)).filter(|limit| *limit > 0)))?;
        Some(Self {
            messages: Bucket::new(messages.unwrap_or((40 + 4 * nodes).min(120)), nodes),
            // Small clusters get a higher rate, so that a message storm grows large enough to see.
            chained: Bucket::new(messages.unwrap_or((200 / nodes).max(12)), nodes),
            bytes: Bucket::new(bytes.unwrap_or((600_000 / nodes).min(8_000)), nodes),
            steps: Bucket::new(steps.unwrap_or(20_000), nodes),
            memory: memory.unwrap_or((3_000_000 / nodes).min(50_000)),
        })
    }
}

/// A token bucket that the whole cluster shares.
#[derive(Debug)]
pub(crate) struct Bucket {
    /// The refill rate, in tokens per node per second.
    pub rate: u64,
    /// When the bucket was last full.
    pub full_at: Instant,
    /// The tokens taken since `full_at`.
    pub spent: u64,
    nodes: u64,
}

impl Bucket {
    fn new(rate: u64, nodes: u64) -> Self {
        Self { rate, full_at: Instant::ZERO, spent: 0, nodes }
    }

    /// Takes tokens. Returns whether there were enough.
    pub(super) fn take(&mut self, tokens: u64, now: Instant) -> bool {
        let rate = self.rate * self.nodes;
        let mut refilled = now.since(self.full_at).micros().saturating_mul(rate) / MICROS_PER_SECOND;
        if refilled >= self.spent {
            (self.full_at, self.spent, refilled) = (now, 0, 0);
        }
        self.spent += tokens;
        self.spent <= refilled + BURST_SECONDS * rate
    }
}
