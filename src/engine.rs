//! The small face of a run that page and command line talk to, whatever the protocol behind it.

pub(crate) mod branches;
pub(crate) mod commands;
pub mod log;
pub mod message;
pub mod minds;
pub mod reports;
mod status;
pub mod trace;
pub mod why;
mod words;

use crate::knob::Problem;
use crate::observe::Tally;
use crate::observe::frame::Frame;
use crate::observe::recorder::Recorder;
use crate::protocol::{Deed, Group, Known, MessageKind, NodeId, Protocol, Ring};
use crate::settings::Setup;
use crate::sim::command::Timed;
use crate::sim::history::{Branch, History};
use crate::sim::network::Cuts;
use crate::sim::{self, Simulation};
use crate::time::{Duration, Instant};
pub use branches::BranchView;
pub use commands::{CommandView, SelectionView};
use log::LogLine;
use message::{MessageView, Name};
use minds::{DetectionView, MindView, Others};
use serde::Serialize;
pub use status::Status;
use std::borrow::Cow;

/// A run with its history.
pub trait Engine {
    /// Runs until `until`, or until about `most` events have happened; the answer is how many did.
    fn advance(&mut self, until: Instant, most: u64) -> u64;
    /// Lets happen what comes next and can be seen; false if nothing will.
    fn step(&mut self) -> bool;
    /// Where the run stands.
    fn now(&self) -> Instant;
    /// Gives a command now, as a scenario has them. Refused, and nothing has changed, if it does not fit.
    fn command(&mut self, text: &str) -> Result<(), Problem>;
    /// Takes in more of a scenario that is still being written: commands and lines of its program. What has been seen stays, and what
    /// should have happened there happens right after it.
    fn append(&mut self, more: &Setup) -> Result<(), Problem>;
    /// Goes to any moment, past or future.
    fn seek(&mut self, at: Instant);
    /// Goes to a checkpoint at or before `at`, so that [`advance`](Self::advance) can finish a seek in slices.
    fn rewind(&mut self, at: Instant) {
        self.seek(at);
    }
    /// Replaces the commands and branches with those of an earlier [`setup`](Self::setup) of this run, which undoes
    /// all that was done since, and [rewinds](Self::rewind) to `at`. They count as played up to `seen`.
    /// If a command does not fit the run, nothing changes.
    fn restore(&mut self, _setup: &Setup, _at: Instant, _seen: Instant) -> Result<(), Problem> {
        Err(Problem::new("command", "This run cannot undo commands."))
    }
    /// How far this future has been seen.
    fn seen(&self) -> Instant;
    /// Futures that were left by acting in their past.
    fn branches(&self) -> Vec<BranchView>;
    /// Changes to the future at this place in [`branches`](Self::branches).
    fn enter(&mut self, branch: usize) -> Result<(), Problem>;
    /// Makes the columns talk about the `number`-th update (from 1), or about the latest (0), wherever the run goes from here. Where the
    /// chosen one has not been written they talk about the latest there.
    fn watch(&mut self, number: usize) -> Result<(), Problem>;
    /// The columns; messages that ended before `since` are left out.
    fn frame(&self, since: Instant) -> Frame;
    /// The counters.
    fn status(&self) -> Status;
    /// What its protocol calls its messages, commands and groups of nodes.
    fn describe(&self) -> Description<'_>;
    /// The zone of each node, from 1.
    fn zones(&self) -> Vec<u32>;
    /// The closed roads, those that a command left to chance included.
    fn cuts(&self) -> Cuts;
    /// One node.
    fn inspect(&self, node: NodeId) -> Result<NodeView, Problem>;
    /// What one node has in mind.
    fn mind(&self, node: NodeId) -> Result<MindView, Problem>;
    /// One message and what came of it, as long as it is remembered.
    fn message(&self, name: &Name) -> Option<MessageView>;
    /// What each of `observers` believes of each of `subjects` ([`Belief`] as a number), observer by observer. Who does not exist
    /// believes nothing and is unknown.
    fn beliefs(&self, observers: &[u32], subjects: &[u32]) -> Vec<u8>;
    /// How crashes were found out, and who was wrongly suspected.
    fn detection(&self) -> DetectionView;
    /// The samples so far, as columns of equal length: those of [`Series`](crate::observe::series::Series), then messages sent so far of
    /// each kind.
    fn series(&self) -> Vec<(String, Cow<'_, [f64]>)>;
    /// The log from line `from` on, at most `most` lines.
    fn log(&self, from: u64, most: usize) -> Vec<LogLine>;
    /// One number that two runs share only if they are the same.
    fn digest(&self) -> u64;
    /// The run as it can be shared: what it started from, and all commands.
    fn setup(&self) -> Setup;
    /// Returns access to the run's past, for [`trace`] and [`why`].
    fn past(&self) -> Option<trace::Past<'_>> {
        None
    }
    /// Returns the run's state cards, gauges and graphs.
    fn reports(&self) -> Option<reports::Reports<'_>> {
        None
    }
    /// Says what does not add up in it, if anything does not: see [`Simulation::audit`].
    #[cfg(not(target_arch = "wasm32"))]
    fn audit(&self) -> Result<(), String>;
}

/// What a protocol may know of itself only when it runs.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Description<'a> {
    /// Its kinds of message; a message's kind is a position here.
    pub messages: Cow<'a, [MessageKind<'a>]>,
    /// Its own commands.
    pub deeds: Cow<'a, [Deed<'a>]>,
    /// The groups that its nodes fall into; a node's group is a position here.
    pub groups: Cow<'a, [Group<'a>]>,
    /// The ring that its nodes share, where there is one; unknown before it runs.
    pub ring: Option<Ring>,
}

/// One node, for the inspector.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NodeView {
    /// Its number.
    pub node: NodeId,
    /// Whether it is up.
    pub up: bool,
    /// How often it has crashed.
    pub life: u16,
    /// Its zone.
    pub zone: u32,
    /// The state table `{writer: version}`.
    pub known: Vec<Known>,
    /// The truth to hold it against: the newest version of each writer, the first hundred and twenty.
    pub truth: Vec<(NodeId, u32)>,
    /// Label and value of anything else worth reading.
    pub facts: Vec<(String, String)>,
    /// Why it crashed by itself, if it did and has not started again.
    pub fault: Option<String>,
    /// Its neighbours, the first 300.
    pub neighbours: Vec<NodeId>,
    /// How many neighbours it has.
    pub degree: u32,
    /// Who told it the watched update first; nobody if it does not know, or wrote it.
    pub parent: NodeId,
    /// How often messages have told it the watched update.
    pub times_heard: u16,
    /// When it heard the watched update, in microseconds.
    pub heard_at: Option<f64>,
}

/// A run of one protocol, as an [`Engine`].
pub struct Run<P: Protocol> {
    setup: Setup,
    planned: Vec<Timed>,
    history: History<P>,
    /// The number of the update that somebody chose to watch, from 1; 0 is always the latest.
    watched: usize,
    replays: reports::Replays,
}

/// How many neighbors the inspector lists. The page draws the links of up to 300 nodes from these.
const LISTED_NEIGHBORS: usize = 300;
/// How many writers it lists.
const LISTED: usize = 120;

impl<P: Protocol> Run<P> {
    /// A run that stands at time zero, with futures that were left.
    pub fn new(setup: Setup, mut simulation: Simulation<P, Recorder>, branches: Vec<Branch>) -> Self {
        reports::questions::Timeline::attach(&mut simulation);
        let planned = simulation.commands().to_vec();
        Self { setup, planned, history: History::new(simulation, branches), watched: 0, replays: Default::default() }
    }

    fn present(&self) -> &Simulation<P, Recorder> {
        self.history.present()
    }

    /// Tells the observer again which update to watch: another moment has another observer, which may have been told otherwise, and the
    /// update may not have been written there, or only now.
    fn watch_again(&mut self) {
        let chosen = self.watched.checked_sub(1).and_then(|place| self.present().tally().order().get(place).copied());
        self.history.present_mut().observer_mut().watch(chosen);
    }

    /// What a node should have been told, beside what it was told: only the world knows who is up.
    fn truth_about(&self, node: NodeId) -> Vec<(String, String)> {
        let run = self.present();
        let Some(answer) = run.protocol().answer(run.node(node)) else { return Vec::new() };
        let up = answer.right.iter().filter(|node| run.is_up(**node)).map(NodeId::to_string).collect::<Vec<_>>();
        let truth = if up.is_empty() { "nowhere".to_string() } else { format!("on nodes {}", up.join(", ")) };
        let age = format!("{:.1} s", run.now().since(answer.at).seconds());
        vec![("Actually running".to_string(), truth), ("Age of the answer".to_string(), age)]
    }
}

impl<P: Protocol> Engine for Run<P> {
    fn advance(&mut self, until: Instant, most: u64) -> u64 {
        let events = self.history.advance(until, most);
        self.watch_again();
        events
    }

    fn step(&mut self) -> bool {
        let happened = self.history.step();
        self.watch_again();
        happened
    }

    fn now(&self) -> Instant {
        self.present().now()
    }

    fn command(&mut self, text: &str) -> Result<(), Problem> {
        self.history.command(text, &branches::still_planned(self.present().commands(), &self.planned))?;
        self.watch_again();
        Ok(())
    }

    fn append(&mut self, more: &Setup) -> Result<(), Problem> {
        let seen = self.history.seen();
        let mut coming = more.commands.iter().map(|text| Timed::parse(text)).collect::<Result<Vec<_>, _>>()?;
        for timed in &mut coming {
            timed.at = timed.at.max(seen + Duration::from_micros(1));
            sim::check(self.present().protocol(), self.present().settings(), &timed.command)?;
        }
        self.present().protocol().read_on(&more.program, seen)?;
        self.planned.extend(coming.iter().cloned());
        sim::command::sort(&mut self.planned);
        self.history.expect(coming);
        Ok(())
    }

    fn seek(&mut self, at: Instant) {
        self.history.seek(at);
        self.watch_again();
    }

    fn rewind(&mut self, at: Instant) {
        self.history.rewind(at);
        self.watch_again();
    }

    fn restore(&mut self, setup: &Setup, at: Instant, seen: Instant) -> Result<(), Problem> {
        self.history.check_changeable()?;
        let run = self.present();
        let commands = branches::read_commands(run, Vec::new(), &setup.commands)?;
        let branches = branches::read(run, &commands, &setup.branches)?;
        self.history.restore(commands, branches, seen.max(at));
        self.rewind(at);
        Ok(())
    }

    fn seen(&self) -> Instant {
        self.history.seen()
    }

    fn branches(&self) -> Vec<BranchView> {
        self.history.branches().iter().map(branches::view).collect()
    }

    fn enter(&mut self, branch: usize) -> Result<(), Problem> {
        let count = self.history.branches().len();
        if branch >= count {
            return Err(Problem::new(
                "branch",
                format!("There is no branch {branch}; this run has {count}, numbered from 0."),
            ));
        }
        self.history.enter(branch);
        self.watch_again();
        Ok(())
    }

    fn watch(&mut self, number: usize) -> Result<(), Problem> {
        let tally = self.present().tally();
        if number > tally.order().len() {
            return Err(no_such_update(tally, number));
        }
        self.watched = number;
        self.watch_again();
        Ok(())
    }

    fn frame(&self, since: Instant) -> Frame {
        Frame::new(self.present(), since)
    }

    fn status(&self) -> Status {
        let run = self.present();
        let tally = run.tally();
        let watched = run.observer().watched_story().map(|story| story.update).unwrap_or_default();
        let settings = run.settings();
        Status {
            now: run.now().micros() as f64,
            round: run.round(),
            interval: run.interval().micros() as f64,
            seen: self.history.seen().micros() as f64,
            nodes: settings.nodes,
            up: tally.up,
            knows: tally.of(watched).map_or(0, |entry| entry.knowing),
            spreading: tally.spreading as f64,
            updates: tally.updates().len(),
            watched_origin: watched.subject.number(),
            watched_version: watched.version,
            watched_says: run.word(watched).filter(|_| watched.subject == NodeId::NOBODY).map(str::to_string),
            events: tally.events as f64,
            sent: tally.sent as f64,
            delivered: tally.delivered as f64,
            lost: tally.lost as f64,
            undeliverable: tally.undeliverable as f64,
            useful: tally.useful as f64,
            redundant: tally.redundant as f64,
            bytes: tally.bytes as f64,
            in_flight: run.in_flight(),
            anti_entropy: settings.has("anti-entropy").then(|| settings.on("anti-entropy")),
            cut: run.is_cut(),
            deepest_inbox: run.deepest_inbox(),
            deepest_ever: tally.deepest_inbox,
            slowest_link: tally.slowest.micros() as f64,
            believes: run.census().is_some(),
            refusing: tally.outage.refusing(),
            false_suspicions: tally.detection.false_suspicions as f64,
            false_positives: tally.detection.false_positives as f64,
            falsely_accused: tally.detection.falsely_accused(),
        }
    }

    fn describe(&self) -> Description<'_> {
        let protocol = self.present().protocol();
        Description {
            messages: protocol.messages(),
            deeds: protocol.deeds(),
            groups: protocol.groups(),
            ring: protocol.ring(),
        }
    }

    fn zones(&self) -> Vec<u32> {
        let run = self.present();
        (1..=run.settings().nodes).map(|node| run.zone(NodeId::new(node))).collect()
    }

    fn cuts(&self) -> Cuts {
        self.present().cuts().cloned().unwrap_or_default()
    }

    fn inspect(&self, node: NodeId) -> Result<NodeView, Problem> {
        let run = self.present();
        exists(node, run.settings().nodes)?;
        let view = words::view(run, node);
        let story = run.observer().watched_story();
        let heard = story.map(|story| story.heard[node.index()]).filter(|at| *at != Instant::NEVER);
        Ok(NodeView {
            node,
            up: run.is_up(node),
            life: run.life(node),
            zone: run.zone(node),
            known: view.known,
            truth: newest(run.tally()),
            facts: [view.facts, self.truth_about(node)].concat(),
            fault: run.fault(node).map(str::to_string),
            neighbours: run.topology().neighbours(node).take(LISTED_NEIGHBORS).collect(),
            degree: run.topology().degree(node),
            parent: story.map_or(NodeId::NOBODY, |story| story.parent[node.index()]),
            times_heard: story.map_or(0, |story| story.times[node.index()]),
            heard_at: heard.map(|at| at.micros() as f64),
        })
    }

    fn mind(&self, node: NodeId) -> Result<MindView, Problem> {
        exists(node, self.present().settings().nodes)?;
        let run = self.present();
        let others = Others {
            nodes: run.settings().nodes,
            up: run.tally().up,
            is_up: &|node| run.is_up(node),
            belief: &|observer, subject| run.belief(observer, subject),
        };
        Ok(MindView {
            frozen: run.is_frozen(node),
            inbox: run.inbox(node),
            timers: minds::timers(run.timers(node)),
            beliefs: run.census().map(|census| {
                let case = run.observer().accusations().cases().get(&node);
                minds::beliefs(node, &others, &census, run.countdowns(node), case)
            }),
        })
    }

    fn message(&self, name: &Name) -> Option<MessageView> {
        let run = self.present();
        message::look(run.observer(), self.now(), name, &|number, line| log::tell(run, number, line))
    }

    fn beliefs(&self, observers: &[u32], subjects: &[u32]) -> Vec<u8> {
        let run = self.present();
        minds::square(observers, subjects, run.settings().nodes, &|observer, subject| run.belief(observer, subject))
    }

    fn detection(&self) -> DetectionView {
        let run = self.present();
        minds::detection(&run.tally().detection, run.observer().accusations(), run.shards())
    }

    fn series(&self) -> Vec<(String, Cow<'_, [f64]>)> {
        let run = self.present();
        run.observer().series().named(&run.protocol().messages())
    }

    fn log(&self, from: u64, most: usize) -> Vec<LogLine> {
        let run = self.present();
        let (first, lines) = run.observer().log(from);
        let told = |(offset, line)| log::tell(run, first + offset as u64, line);
        lines.take(most).enumerate().map(told).collect()
    }

    fn past(&self) -> Option<trace::Past<'_>> {
        Some(trace::Past::new(self))
    }

    fn reports(&self) -> Option<reports::Reports<'_>> {
        Some(reports::Reports::new(&self.history, &self.replays))
    }

    fn digest(&self) -> u64 {
        self.present().digest()
    }

    fn setup(&self) -> Setup {
        let commands = self.present().commands().iter().map(Timed::to_string).collect();
        let branches = self.history.branches().iter().map(branches::write).collect();
        let program = self.present().protocol().written().unwrap_or_else(|| self.setup.program.clone());
        Setup { commands, branches, program, ..self.setup.clone() }
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn audit(&self) -> Result<(), String> {
        self.present().audit()
    }
}

fn exists(node: NodeId, nodes: u32) -> Result<(), Problem> {
    let message = || format!("There is no node {node}; nodes are numbered 1 to {nodes}.");
    (1..=nodes).contains(&node.number()).then_some(()).ok_or_else(|| Problem::new("node", message()))
}

/// The newest version of each writer: updates are ordered by writer and version.
fn newest(tally: &Tally) -> Vec<(NodeId, u32)> {
    let writers = tally.updates().chunk_by(|one, next| one.update.subject == next.update.subject);
    let last = writers.filter_map(|of_one| of_one.last());
    last.map(|entry| (entry.update.subject, entry.update.version)).take(LISTED).collect()
}

fn no_such_update(tally: &Tally, number: usize) -> Problem {
    let count = tally.order().len();
    Problem::new("watch", format!("There is no update {number}; this run has {count}, numbered from 1."))
}
