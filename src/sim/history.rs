//! Rewinding and branching.
//!
//! A run is fully determined by its settings, seed and commands. Checkpoints exist only to make seeking fast.

use super::command::{self, Command, Timed};
use super::{Simulation, check};
use crate::knob::Problem;
use crate::observe::recorder::Recorder;
use crate::protocol::Protocol;
use crate::time::{Duration, Instant};

/// The memory budget for checkpoints, in bytes.
const BUDGET: usize = 64 << 20;
/// The minimum number of checkpoints that must fit in the memory budget. If the run is too large for that, older
/// checkpoints are not discarded to make room for a new one.
const MIN_CHECKPOINTS: usize = 4;
/// The number of rounds after which `step` gives up. Timers keep firing forever, even after a rumor has died out.
const MAX_STEP_ROUNDS: u64 = 10;
/// The number of events after which `step` gives up. A limit in rounds is not enough if timers are much shorter.
const MAX_STEP_EVENTS: u32 = 100_000;

/// A run that can be rewound, together with its alternative branches.
pub struct History<P: Protocol> {
    simulation: Simulation<P, Recorder>,
    /// Snapshots of the run, oldest first. The first is at time zero.
    checkpoints: Vec<Checkpoint<P>>,
    /// The simulated time between checkpoints.
    spacing: Duration,
    /// When the next checkpoint is due.
    due: Instant,
    /// The latest time that the current branch has reached.
    seen: Instant,
    branches: Vec<Branch>,
}

struct Checkpoint<P: Protocol> {
    run: Simulation<P, Recorder>,
    /// The approximate size of `run`, in bytes.
    size: usize,
}

/// An alternative timeline, saved when the user rewound the run and gave a new command.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    /// All commands of the branch, including those from before it forked.
    pub commands: Vec<Timed>,
    /// When this branch forks from the current one.
    pub forked_at: Instant,
    /// The latest time that this branch reached.
    pub seen: Instant,
}

impl Branch {
    /// Returns the branch's commands from the fork onward.
    pub fn own_commands(&self) -> impl Iterator<Item = &Timed> {
        self.commands.iter().filter(|timed| timed.at >= self.forked_at)
    }
}

/// Returns the length of the common prefix of two command lists.
fn common_prefix_len(one: &[Timed], other: &[Timed]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// Recomputes when each branch forks from the current one, whose commands are `present`. A branch with identical
/// commands keeps its fork time.
fn update_fork_times(branches: &mut [Branch], present: &[Timed]) {
    for branch in branches {
        let common = common_prefix_len(&branch.commands, present);
        let next = [branch.commands.get(common), present.get(common)];
        branch.forked_at = next.into_iter().flatten().map(|timed| timed.at).min().unwrap_or(branch.forked_at);
    }
}

impl<P: Protocol> History<P> {
    /// Creates the history of `simulation`, which must be at time zero, with the given saved branches.
    pub fn new(simulation: Simulation<P, Recorder>, mut branches: Vec<Branch>) -> Self {
        let spacing = simulation.interval();
        // Recompute the fork times, because a handwritten scenario may state a later one than its commands imply.
        update_fork_times(&mut branches, simulation.commands());
        Self {
            spacing,
            due: Instant::ZERO + spacing,
            checkpoints: vec![Checkpoint { run: simulation.clone(), size: size(&simulation) }],
            seen: Instant::ZERO,
            branches,
            simulation,
        }
    }

    /// Returns the run at the current position.
    pub fn present(&self) -> &Simulation<P, Recorder> {
        &self.simulation
    }

    /// Returns the run mutably, for example to select its observer's watched update.
    pub fn present_mut(&mut self) -> &mut Simulation<P, Recorder> {
        &mut self.simulation
    }

    /// Returns a clone of the last checkpoint before `at`, or else of the first, set up with the current branch's
    /// commands.
    pub(crate) fn replay_from(&self, at: Instant) -> Simulation<P, Recorder> {
        let index = self.checkpoints.partition_point(|checkpoint| checkpoint.run.now() < at).saturating_sub(1);
        let mut replay = self.checkpoints[index].run.clone();
        replay.set_monitor(None);
        replay.plan(self.simulation.commands().to_vec());
        replay
    }

    /// Returns the checkpoints before the current time, newest first.
    pub(crate) fn earlier(&self) -> impl Iterator<Item = &Simulation<P, Recorder>> {
        self.checkpoints.iter().rev().map(|checkpoint| &checkpoint.run).filter(|run| run.now() < self.simulation.now())
    }

    /// Returns the saved branches, not including the current one.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Returns the latest time that the current branch has reached.
    pub fn seen(&self) -> Instant {
        self.seen
    }

    /// Takes no more checkpoints until the run's past is changed. Seeking back then replays from an earlier one.
    pub fn stop_checkpoints(&mut self) {
        self.due = Instant::NEVER;
    }

    /// Like [`Simulation::advance`], but takes checkpoints along the way.
    ///
    /// Each checkpoint counts as one event per node, because checkpoints dominate the cost when rounds are short and
    /// quiet.
    pub fn advance(&mut self, until: Instant, max_events: u64) -> u64 {
        let mut events = 0;
        loop {
            // Pass `u64::MAX` through unchanged, since it enables the simulator's fast path.
            let left = if max_events == u64::MAX { max_events } else { max_events - events };
            events += self.simulation.advance(until.min(self.due), left);
            if events >= max_events || self.simulation.now() < self.due || until <= self.due {
                break;
            }
            self.take_checkpoint();
            events = events.saturating_add(u64::from(self.simulation.settings().nodes));
            if events >= max_events {
                break;
            }
        }
        self.seen = self.seen.max(self.simulation.now());
        events
    }

    /// Runs until a message is sent, is delivered or proves undeliverable, or a command runs.
    ///
    /// Returns `false` if none of these happens within 10 gossip intervals or 100,000 events. The run has then advanced
    /// that far.
    pub fn step(&mut self) -> bool {
        let look =
            |s: &Simulation<P, Recorder>| (s.tally().sent, s.tally().delivered + s.tally().undeliverable, s.executed());
        let before = look(&self.simulation);
        let deadline = self.simulation.now() + self.simulation.interval() * MAX_STEP_ROUNDS;
        let mut unseen = 0;
        while look(&self.simulation) == before && unseen < MAX_STEP_EVENTS {
            unseen += 1;
            if !self.simulation.run_next(deadline) {
                // The queue has already moved toward the deadline. Advance the clock to match first, or a checkpoint
                // could have its queue ahead of its clock.
                self.simulation.advance(deadline, u64::MAX);
                self.advance(deadline, u64::MAX);
                return false;
            }
        }
        self.seen = self.seen.max(self.simulation.now());
        look(&self.simulation) != before
    }

    /// Moves the run to time `at`, backward or forward. Keeps all commands and branches.
    pub fn seek(&mut self, at: Instant) {
        self.rewind(at);
        self.advance(at, u64::MAX);
    }

    /// Restores the last checkpoint at or before `at`, unless the current time is already between that checkpoint and
    /// `at`.
    pub(crate) fn rewind(&mut self, at: Instant) {
        let now = self.simulation.now();
        let index = self.checkpoints.partition_point(|checkpoint| checkpoint.run.now() <= at) - 1;
        if at < now || self.checkpoints[index].run.now() > now {
            self.go_to(index, self.simulation.commands().to_vec());
        }
    }

    /// Returns an error if the run is a recording of real nodes, whose commands cannot be changed.
    pub(crate) fn check_changeable(&self) -> Result<(), Problem> {
        let message = "A recording of real nodes cannot be changed. Start a new run to try something else.";
        self.simulation.protocol().recording().map_or(Ok(()), |_| Err(Problem::new("command", message)))
    }

    /// Runs a command at the current time.
    ///
    /// If the run has been rewound, this starts a new branch and saves the old one. Of the later commands, the new
    /// branch gets only those in `planned`.
    pub fn command(&mut self, text: &str, planned: &[Timed]) -> Result<(), Problem> {
        self.check_changeable()?;
        let (simulation, now) = (&self.simulation, self.simulation.now());
        let command = Timed::new(now, text)?.command;
        check(simulation.protocol(), simulation.settings(), &command)?;
        // `step` can stop partway through a microsecond. Finish it first, so that the run matches a checkpoint taken at
        // this time.
        self.simulation.advance(now, u64::MAX);
        if let Command::Drop(target) = &command {
            self.simulation.check_drop(target)?;
        }
        self.simulation.network.check_links(&command)?;
        self.simulation.check_growth(&command)?;
        if now < self.seen {
            let commands = self.simulation.commands().to_vec();
            self.branches.push(Branch { commands, forked_at: now, seen: self.seen });
            let executed = self.simulation.executed();
            let mut future = self.simulation.commands()[..executed].to_vec();
            future.extend(planned.iter().filter(|timed| timed.at > now).cloned());
            self.simulation.plan(future);
            self.forget_after(now);
            self.seen = now;
        }
        self.simulation.command(text)?;
        update_fork_times(&mut self.branches, self.simulation.commands());
        Ok(())
    }

    /// Schedules more commands. They must be later than [`seen`](Self::seen).
    pub fn expect(&mut self, coming: Vec<Timed>) {
        if !coming.is_empty() {
            let mut commands = [self.simulation.commands().to_vec(), coming].concat();
            command::sort(&mut commands);
            self.simulation.plan(commands);
        }
    }

    /// Switches to the saved branch with index `branch`, and seeks to its fork. The current branch is saved at that
    /// index.
    pub fn enter(&mut self, branch: usize) {
        let commands = self.simulation.commands().to_vec();
        let entered = self.branches[branch].clone();
        let mut branches = std::mem::take(&mut self.branches);
        branches[branch] = Branch { commands, forked_at: entered.forked_at, seen: self.seen };
        self.restore(entered.commands, branches, entered.seen);
        self.seek(entered.forked_at);
    }

    /// Replaces all commands and branches. If that changes the past, restores the last checkpoint that is still valid.
    pub(crate) fn restore(&mut self, commands: Vec<Timed>, branches: Vec<Branch>, seen: Instant) {
        let common = common_prefix_len(self.simulation.commands(), &commands);
        // Keep no checkpoint after `seen`: a new command invalidates later checkpoints only if it runs before `seen`.
        let valid_until = commands.get(common).map_or(seen, |timed| timed.at.min(seen));
        self.checkpoints.retain(|checkpoint| checkpoint.run.executed() <= common);
        self.forget_after(valid_until);
        if self.simulation.executed() <= common && self.simulation.now() <= valid_until {
            self.simulation.plan(commands);
            self.due = self.due.max(self.simulation.now());
        } else {
            self.go_to(self.checkpoints.len() - 1, commands);
        }
        (self.branches, self.seen) = (branches, seen);
        update_fork_times(&mut self.branches, self.simulation.commands());
    }

    /// Restores the checkpoint with the given index, and replaces its commands with `commands`.
    fn go_to(&mut self, index: usize, commands: Vec<Timed>) {
        self.simulation.clone_from(&self.checkpoints[index].run);
        self.simulation.plan(commands);
    }

    /// Discards the checkpoints after `forked_at`, and reschedules the next one.
    fn forget_after(&mut self, forked_at: Instant) {
        self.checkpoints.retain(|checkpoint| checkpoint.run.now() <= forked_at);
        let last = &self.checkpoints[self.checkpoints.len() - 1];
        self.due = last.run.now() + self.spacing;
    }

    /// Takes a checkpoint. If the budget is full, discards every other checkpoint and doubles their spacing.
    ///
    /// If the run is too large for that to help, takes no checkpoint. Seeking then starts from an earlier one.
    fn take_checkpoint(&mut self) {
        let size = size(&self.simulation);
        while self.checkpoint_bytes() + size > BUDGET && size <= BUDGET / MIN_CHECKPOINTS && self.checkpoints.len() > 1
        {
            let mut number = 0;
            self.checkpoints.retain(|_| {
                number += 1;
                number % 2 == 1
            });
            self.spacing = self.spacing * 2;
        }
        if self.checkpoint_bytes() + size <= BUDGET {
            self.checkpoints.push(Checkpoint { run: self.simulation.clone(), size });
        }
        self.due = self.simulation.now() + self.spacing;
    }

    /// Returns the approximate total size of the checkpoints, in bytes.
    fn checkpoint_bytes(&self) -> usize {
        self.checkpoints.iter().map(|checkpoint| checkpoint.size).sum()
    }
}

fn size<P: Protocol>(simulation: &Simulation<P, Recorder>) -> usize {
    simulation.size() + simulation.observer().size()
}
