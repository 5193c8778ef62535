//! A scenario and its runs with the protocol's type erased, so that the measuring code is compiled only once.

use super::schedules::Offered;
use crate::knob::Problem;
use crate::lab::trials::TrialObserver;
use crate::protocol::{NodeId, Protocol, Silence, Update};
use crate::report::{Action, Clients, Measure, RollingRestart, TradeOff};
use crate::settings::Settings;
use crate::sim::Simulation;
use crate::sim::command::{self, Command, Selection, Timed};
use crate::sim::query::{Cluster, DetectionTime};
use crate::time::{Duration, Instant};

/// A validated scenario, and the properties that its protocol reports for it.
pub struct Model {
    pub(crate) settings: Settings,
    /// The settings after all commands have run. The protocol properties below are based on these.
    pub(super) final_settings: Settings,
    /// The scenario's commands, in order of time.
    pub(crate) commands: Vec<Timed>,
    pub(super) trade_offs: &'static [TradeOff],
    pub(super) rolling_restart: Option<RollingRestart>,
    pub(crate) clients: Option<Clients>,
    /// Whether the store uses sloppy quorums, in which other nodes stand in for unreachable replicas.
    pub(super) is_sloppy: bool,
    silence: Silence,
    pub(super) detection: DetectionTime,
    pub(super) horizon: Duration,
    /// The generated experiment that `commands` ends with, if it ends with one.
    pub(super) offered: Option<Offered>,
    /// The cluster size that shows the protocol's mechanism, or 0 if it is unknown.
    pub(crate) usual_nodes: u32,
    /// The action to measure if the commands contain none, and the protocol has a choice.
    pub(crate) preferred_action: Option<Action>,
    /// The settings that have no effect in this scenario.
    pub(crate) ignored_settings: Vec<&'static str>,
    start: Start,
}

type Start = fn(Settings, Vec<Timed>) -> Result<Box<dyn Trial>, Problem>;

/// Builds the model of a scenario of protocol `P`. Its runs share their simulator instantiation with the lab's trials.
pub fn model<P: Protocol>(settings: Settings, mut commands: Vec<Timed>) -> Result<Model, Problem> {
    command::sort(&mut commands);
    let final_settings = after_commands(&settings, &commands)?;
    let protocol = P::new(&final_settings)?;
    let reporter = protocol.reporter();
    let mechanisms = reporter.mechanisms(&final_settings);
    let model = Model {
        trade_offs: reporter.trade_offs(),
        rolling_restart: protocol.info().rolling_restart,
        clients: reporter.clients(),
        is_sloppy: mechanisms.quorums.is_some_and(|quorums| quorums.sloppy),
        silence: protocol.silence(),
        detection: DetectionTime::of(&mechanisms, &final_settings),
        offered: None,
        usual_nodes: 0,
        preferred_action: None,
        ignored_settings: Vec::new(),
        horizon: P::horizon(&final_settings).unwrap_or_default(),
        start: |settings, commands| Ok(Box::new(Simulation::<P, TrialObserver>::new(settings, commands)?)),
        settings,
        final_settings,
        commands,
    };
    Ok(Model { offered: Offered::find(&model), ..model })
}

fn after_commands(settings: &Settings, commands: &[Timed]) -> Result<Settings, Problem> {
    let mut settings = settings.clone();
    for timed in commands {
        if let Command::Set(name, value) = &timed.command {
            settings.set(name, value)?;
        }
    }
    Ok(settings)
}

/// Returns whether a command makes some running nodes look dead to the others.
pub(super) fn cuts_off(command: &Command) -> bool {
    matches!(command, Command::Partition(_) | Command::Isolate(_) | Command::Freeze(_))
}

impl Model {
    /// Starts a run with `seed`. If the commands end with a generated schedule, its keys and victims are redrawn for
    /// that seed.
    pub(crate) fn start(&self, seed: u32) -> Result<Box<dyn Trial>, Problem> {
        self.start_with(seed, self.redrawn(seed, self.settings.nodes).unwrap_or_else(|| self.commands.clone()))
    }

    /// Starts a run with `commands` instead of the scenario's own.
    pub(crate) fn start_with(&self, seed: u32, commands: Vec<Timed>) -> Result<Box<dyn Trial>, Problem> {
        let mut settings = self.settings.clone();
        settings.seed = seed;
        (self.start)(settings, commands)
    }

    /// Returns whether the protocol measures the effect of any of its settings by how an update spreads.
    pub(crate) fn spreads_updates(&self) -> bool {
        self.trade_offs.iter().any(|trade_off| trade_off.action() == Some(Action::Inject))
    }

    /// Returns the setting whose automatic value a change of `setting` keeps by adding nodes, if there is one.
    pub(crate) fn kept_by(&self, setting: &str) -> Option<&'static str> {
        if self.ignored_settings.contains(&setting) {
            return None;
        }
        self.trade_offs.iter().find(|trade_off| trade_off.setting == setting)?.kept_setting
    }

    /// Returns the commands regenerated for another seed or cluster size, if they end with a generated schedule.
    pub(crate) fn redrawn(&self, seed: u32, nodes: u32) -> Option<Vec<Timed>> {
        self.offered?.redrawn(self, seed, nodes)
    }

    /// Returns the user's own commands, without any generated schedule.
    pub(super) fn own_commands(&self) -> &[Timed] {
        &self.commands[..self.offered.map_or(self.commands.len(), |offered| offered.first)]
    }

    /// Returns about how long a node can be silent before it is declared dead.
    pub(super) fn detection_delay(&self) -> Duration {
        self.detection.first
    }

    /// Returns an estimated upper bound on the time until all nodes notice a fault, rounded up to whole seconds.
    pub(crate) fn time_scale(&self) -> Duration {
        self.detection.all
    }

    /// Returns whether a command is a client's read or write.
    pub(super) fn is_request(&self, command: &Command) -> bool {
        let Command::Custom(custom) = command else { return false };
        self.clients.is_some_and(|clients| clients.read == custom.deed || clients.is_write(&custom.deed))
    }

    /// Returns whether any command is a client's read.
    pub(super) fn has_reads(&self) -> bool {
        self.commands.iter().any(|timed| match &timed.command {
            Command::Custom(custom) => self.clients.is_some_and(|clients| clients.read == custom.deed),
            _ => false,
        })
    }

    /// Returns whether the nodes stop passing an update on, so that it may miss some of them for good.
    pub(super) fn can_die_out(&self) -> bool {
        let mut impacts = self.trade_offs.iter().flat_map(|trade_off| trade_off.impacts);
        self.has_stop_rule() || self.silence.is_final && impacts.any(|impact| impact.measure == Measure::LastDelivery)
    }

    /// Returns whether nodes stop spreading an update, with no anti-entropy to reach the nodes that missed it.
    pub(super) fn has_stop_rule(&self) -> bool {
        self.silence.is_final && self.silence.comes
    }

    /// Returns whether a command blocks links or pauses nodes, even if only for a while.
    pub(super) fn silences_live_nodes(&self) -> bool {
        let silences = |command: &Command| cuts_off(command) || matches!(command, Command::Cut(_));
        self.commands.iter().any(|timed| silences(&timed.command))
    }

    /// Returns whether the last fault is a pause or a partition, and a later command ends such a fault.
    pub(super) fn does_last_fault_end(&self) -> bool {
        let Some(start) = self.start_of(Action::Crash) else { return false };
        let ends = self.times_when(|command| matches!(command, Command::Thaw(_) | Command::Heal));
        !self.times_of(Action::Crash).contains(&start) && ends.last().is_some_and(|end| *end >= start)
    }

    /// Returns whether every message between live nodes is delivered.
    pub(super) fn is_lossless(&self) -> bool {
        let sets_loss = |timed: &Timed| matches!(&timed.command, Command::Set(name, _) if name == "loss");
        let has_loss = self.settings.share("loss") > 0.0 || self.commands.iter().any(sets_loss);
        let drops = self
            .commands
            .iter()
            .any(|timed| matches!(&timed.command, Command::Drop(_) | Command::BlockUdp(_) | Command::Restore(_)));
        !(has_loss || drops || self.silences_live_nodes())
    }

    /// Returns the time of the first command, and of the last.
    pub(super) fn commanded(&self) -> (Instant, Instant) {
        let at = |timed: Option<&Timed>| timed.map_or(Instant::ZERO, |timed| timed.at);
        (at(self.commands.first()), at(self.commands.last()))
    }

    /// Returns the time by which every rolling restart has brought its last node back, or zero if there is none.
    pub(super) fn end_of_restarts(&self) -> Instant {
        let ends = self.commands.iter().filter_map(|timed| {
            let Command::Rolling(rolling) = &timed.command else { return None };
            let nodes = match &rolling.nodes {
                Selection::Numbers(ranges) => ranges.iter().map(|(first, last)| u64::from(last - first + 1)).sum(),
                _ => u64::from(self.settings.nodes),
            };
            let batches = nodes.div_ceil(rolling.batch.into());
            Some(timed.at + rolling.gap * batches.saturating_sub(1) + rolling.down)
        });
        ends.max().unwrap_or_default()
    }

    /// Returns the times of the commands that perform an action.
    pub(super) fn times_of(&self, action: Action) -> Vec<Instant> {
        let performs = |command: &Command| match (action, command) {
            (Action::Inject | Action::Average, Command::Inject(..)) | (Action::Crash, Command::Kill(_)) => true,
            (Action::Average, Command::Custom(_) | Command::AddNode(_)) => true,
            (Action::ConcurrentWrites, Command::Inject(..) | Command::Remove(_)) => true,
            (Action::RollingRestart, Command::Rolling(_)) | (Action::Deletion, Command::Remove(_)) => true,
            (Action::Requests, _) => self.is_request(command),
            _ => false,
        };
        self.times_when(performs)
    }

    /// Returns the times of the commands that pass a test.
    pub(super) fn times_when(&self, test: impl Fn(&Command) -> bool) -> Vec<Instant> {
        self.commands.iter().filter(|timed| test(&timed.command)).map(|timed| timed.at).collect()
    }

    /// Returns the time of the last command that writes, or that brings a replica back.
    pub(super) fn last_write_or_repair(&self) -> Option<Instant> {
        let times = self.times_when(|command| match command {
            Command::Heal | Command::Restore(_) | Command::Restart(..) | Command::Thaw(_) => true,
            Command::Custom(custom) => self.clients.is_some_and(|clients| clients.is_write(&custom.deed)),
            _ => false,
        });
        times.last().copied()
    }

    /// Returns the time from which a measure is taken, or `None` if it needs no action or the scenario lacks it.
    pub(super) fn measured_from(&self, measure: Measure) -> Option<Instant> {
        match measure {
            Measure::OutageTime => {
                self.times_when(|command| cuts_off(command) || matches!(command, Command::Kill(_))).first().copied()
            }
            Measure::OutOfDateTime => self.start_of(Action::Requests).and(self.last_write_or_repair()),
            _ => self.start_of(measure.action()?),
        }
    }

    /// Returns the start of the window over which the rates among `measures` are taken.
    pub(super) fn window_start(&self, measures: &[Measure]) -> Instant {
        // Any command can cause false alarms, not only the action that is measured.
        if measures.iter().any(|measure| measure.counts_mistakes()) {
            return self.commanded().0;
        }
        let requests = measures.contains(&Measure::OutOfDateTime).then(|| self.start_of(Action::Requests));
        let starts = measures.iter().filter_map(|measure| self.measured_from(*measure));
        starts.chain(requests.flatten()).min().unwrap_or_default()
    }

    /// Returns the time from which an action is measured, or `None` if the scenario lacks it.
    pub(super) fn start_of(&self, action: Action) -> Option<Instant> {
        let times = self.times_of(action);
        match action {
            Action::Inject | Action::RollingRestart | Action::Deletion => times.last().copied(),
            // A later write or deletion may replace the two on purpose, which would be no loss.
            Action::ConcurrentWrites => {
                let last = *times.last()?;
                self.times_of(Action::Inject).ends_with(&[last, last]).then_some(last)
            }
            Action::Crash => times.into_iter().chain(self.times_when(cuts_off)).max(),
            Action::Requests => times.first().copied(),
            Action::Average => Some(times.last().copied().unwrap_or_default()),
        }
    }
}

/// A running simulation that a measurement advances and inspects, independent of the protocol's type.
pub(crate) trait Trial: Cluster {
    fn advance(&mut self, until: Instant, max_events: u64) -> u64;
    fn run_next(&mut self, until: Instant) -> bool;
    fn awaits_commands(&self) -> bool;
    fn count_peak_load(&mut self, start: Instant);
    fn retains(&self, node: NodeId, write: Update) -> Option<bool>;
}

impl dyn Trial + '_ {
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.settings().nodes).map(NodeId::new)
    }
}

impl<P: Protocol> Trial for Simulation<P, TrialObserver> {
    fn advance(&mut self, until: Instant, max_events: u64) -> u64 {
        self.advance(until, max_events)
    }

    fn run_next(&mut self, until: Instant) -> bool {
        self.run_next(until)
    }

    fn awaits_commands(&self) -> bool {
        self.awaits_commands()
    }

    fn count_peak_load(&mut self, start: Instant) {
        self.count_peak_load(start);
    }

    fn retains(&self, node: NodeId, write: Update) -> Option<bool> {
        self.protocol().reporter().retains(self.node(node), write)
    }
}
