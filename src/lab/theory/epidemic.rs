//! The SI and SIR epidemic models (Kermack and McKendrick 1927), in the form of Demers et al. 1987, section 1.4.
//!
//! Susceptible nodes lack the update, infective nodes spread it, and removed nodes have it but have stopped. Without a
//! stop rule, no node is removed and the solution is the logistic curve. The equations hold for large clusters under
//! Poisson clocks, *once many nodes are informed*. The start is random, so a single run follows the same curve up to a
//! few intervals earlier or later.

use super::{Clock, Contacts, NoTheory, Setting, Stop, possible, require_immediate_feedback, residue};
use crate::report::Direction;

/// The trajectory of an epidemic that starts with one infective node.
#[derive(Clone, Debug, PartialEq)]
pub struct Trajectory {
    pub points: Vec<Stage>,
    /// The fraction of nodes that never get the update.
    pub residue: f64,
    /// A one-sentence description of the model, for the chart.
    pub basis: &'static str,
}

/// The state of an epidemic at one time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stage {
    /// The time, in gossip intervals.
    pub time: f64,
    /// The fraction of nodes that have the update.
    pub informed: f64,
    /// The fraction of nodes that are spreading the update.
    pub infective: f64,
}

/// The integration step, in contacts per node.
const STEP: f64 = 0.05;
/// The largest supported stop counter `k`. Each count needs its own equation.
const MAX_STAGES: u32 = 64;
/// The maximum number of points in a curve.
const MAX_POINTS: usize = 20_000;

/// Integrates the equations until fewer than 0.01 nodes are expected to be susceptible, or to be infective.
pub fn course(setting: &Setting) -> Result<Trajectory, NoTheory> {
    let equations = Equations::new(setting)?;
    let step = STEP / f64::from(setting.fanout);
    let still = 0.01 / f64::from(setting.nodes);
    let mut state = equations.start();
    let mut points = vec![stage(0.0, &state)];
    while points.len() < MAX_POINTS && !equations.is_over(&state, still) {
        state = equations.runge_kutta_step(&state, step);
        points.push(stage(step * points.len() as f64, &state));
    }
    let basis = match setting.stop {
        Stop::Never => {
            "The SI epidemic model (no recovery): di/dt = b i (1-i), where b is the number of contacts per node per \
             interval."
        }
        _ => "The SIR epidemic model: ds/dt = -b s i, and spreading nodes recover according to the stop rule.",
    };
    Ok(Trajectory { points, residue: residue(setting)?, basis })
}

/// The fraction of susceptible nodes, followed by the fraction of infective nodes at each stop counter value.
type State = Vec<f64>;

fn stage(time: f64, state: &State) -> Stage {
    Stage { time, informed: 1.0 - state[0], infective: state[1..].iter().sum() }
}

struct Equations {
    contacts: Contacts,
    /// The number of contacts that an infective node makes per interval.
    rate: f64,
    removal: Removal,
}

/// The rule by which an infective node stops spreading.
#[derive(Clone, Copy)]
struct Removal {
    /// The number of stages that a node passes through before it stops, or 0 if nodes never stop.
    stages: usize,
    /// The probability that a counted contact advances a node by one stage.
    chance: f64,
    /// Whether only redundant contacts count.
    feedback: bool,
}

impl Equations {
    fn new(setting: &Setting) -> Result<Self, NoTheory> {
        possible(setting)?;
        match setting.clock {
            Clock::Poisson => {}
            Clock::Timers => return Err(NoTheory::RandomPhases),
            Clock::Sweep => return Err(NoTheory::Sweep),
            Clock::Rounds => return Err(NoTheory::Doubling),
        }
        if setting.latency > super::LARGEST_LATENCY {
            return Err(NoTheory::Latency);
        }
        let removal = removal(setting)?;
        if removal.stages > 0 && setting.mode != Direction::Push {
            return Err(NoTheory::PullResidue);
        }
        Ok(Self { contacts: Contacts::new(setting), rate: f64::from(setting.fanout), removal })
    }

    fn start(&self) -> State {
        let one = 1.0 / f64::from(self.contacts.nodes);
        let mut state = vec![0.0; 1 + self.removal.stages.max(1)];
        (state[0], state[1]) = (1.0 - one, one);
        state
    }

    fn is_over(&self, state: &State, still: f64) -> bool {
        state[0] < still || state[1..].iter().sum::<f64>() < still
    }

    /// Returns the derivative of `state`, per interval.
    fn derivative(&self, state: &State) -> State {
        let infective: f64 = state[1..].iter().sum();
        let nodes = f64::from(self.contacts.nodes);
        let told = match self.removal.stages {
            0 => self.contacts.drift((1.0 - state[0]) * nodes) / nodes,
            _ => self.contacts.pace() * infective * state[0],
        };
        let Removal { stages, chance, feedback } = self.removal;
        let counted = if feedback { 1.0 - state[0] } else { 1.0 };
        let leading = if stages == 0 { 0.0 } else { self.rate * chance * counted };
        let mut change = vec![-told, told - leading * state[1]];
        change.extend(state[1..].windows(2).map(|pair| leading * (pair[0] - pair[1])));
        change
    }

    /// Advances `state` by `step` intervals, with one fourth-order Runge-Kutta step.
    fn runge_kutta_step(&self, state: &State, step: f64) -> State {
        let moved = |change: &State, share: f64| {
            state.iter().zip(change).map(|(value, change)| value + share * step * change).collect::<State>()
        };
        let first = self.derivative(state);
        let second = self.derivative(&moved(&first, 0.5));
        let third = self.derivative(&moved(&second, 0.5));
        let fourth = self.derivative(&moved(&third, 1.0));
        let mean = |i: usize| (first[i] + 2.0 * second[i] + 2.0 * third[i] + fourth[i]) / 6.0;
        state.iter().enumerate().map(|(i, value)| value + step * mean(i)).collect()
    }
}

fn removal(setting: &Setting) -> Result<Removal, NoTheory> {
    let (k, chance, feedback) = match setting.stop {
        Stop::Never => return Ok(Removal { stages: 0, chance: 0.0, feedback: false }),
        Stop::Coin { k, feedback } => (1, 1.0 / f64::from(k), feedback),
        Stop::Counter { reset: true, feedback: true, .. } => return Err(NoTheory::CounterReset),
        Stop::Counter { k, feedback, .. } => (k, 1.0, feedback),
        Stop::Sends { k } => (k, 1.0, false),
    };
    if feedback {
        require_immediate_feedback(setting)?;
    }
    if k > MAX_STAGES { Err(NoTheory::StopRule) } else { Ok(Removal { stages: k as usize, chance, feedback }) }
}
