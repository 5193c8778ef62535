//! The ledger of outages: which [seats] have lost their holder, since when, and because of which command.
//!
//! A cause is recorded when the holder is lost, so no later action can take its place by accident. The ledger has one
//! entry per seat, and scans the nodes only around commands.

use crate::explain::action::spec::{QuestionSpec, is_about_network};
use crate::explain::check::seats::{Majority, SeatId, is_in_office};
use crate::explain::check::{failover, seats};
use crate::explain::model::sides::Sides;
use crate::explain::output::{OutageCause, QuestionAction as Action, QuestionState};
use crate::protocol::{NodeId, Note};
use crate::sim::command::Command;
use crate::sim::inspect::monitor::{Activity, Input};
use crate::sim::query::World;
use crate::time::{Instant, micros};
use std::collections::BTreeMap;
use std::ops::Range;

/// The command from which a takeover is timed.
#[derive(Clone, Copy)]
pub(crate) struct Cause {
    /// The index among the run's commands.
    pub command: usize,
    /// When the command took effect. For a rolling restart or a leave, that can be after it was given.
    pub at: Instant,
}

#[derive(Clone)]
struct Seat {
    /// The present holder or, during an outage, the last one.
    holder: NodeId,
    outage: Option<Outage>,
}

#[derive(Clone, Default)]
struct Outage {
    /// The fault, or else the repair without which the seat could not be filled. `None` if it is unknown, as under
    /// packet loss or a partial cut.
    cause: Option<Cause>,
    is_partition: bool,
    /// Whether the seat cannot be filled without another command.
    is_blocked: bool,
    /// Set once the holder serves again. Until this time, an election that its absence began may still replace it.
    returned_until: Option<Instant>,
}

#[derive(Clone)]
struct ManualFailover {
    cause: Cause,
    /// Whether it works without the master's help.
    is_forced: bool,
}

#[derive(Clone, Default)]
pub(crate) struct Outages {
    seats: BTreeMap<SeatId, Seat>,
    /// The manual failovers under way, by replica.
    failovers: BTreeMap<NodeId, ManualFailover>,
    /// The voters that are leaving, with the indices of their commands.
    leaves: Vec<(NodeId, usize)>,
    /// The fault from which the cluster as a whole is recovering. That can outlast every seat's outage.
    fault: Option<OutageCause>,
    /// The actions that an outage is timed from, or may yet be.
    actions: Vec<OutageCause>,
    /// The nodes that took over in the latest activity.
    pub successors: Vec<(NodeId, Option<Cause>)>,
}

impl Outages {
    /// Brings the ledger up to date just before a command, so that any change afterward is that command's doing.
    /// `recovery` is the state of the failover or election.
    pub fn prepare(&mut self, world: &dyn World, sides: &Sides, recovery: QuestionState) {
        self.find_holders(world, sides);
        self.check_holders(world, sides, None, None);
        self.drop_past_actions();
        if recovery == QuestionState::Open {
            return;
        }
        self.fault = None;
        let fillable = (recovery == QuestionState::Stuck).then(|| self.majority(world, sides).fillable_seats());
        for (id, seat) in &mut self.seats {
            seat.outage.take_if(|outage| outage.returned_until.is_some());
            if let Some((outage, fillable)) = seat.outage.as_mut().zip(fillable.as_ref()) {
                outage.is_blocked = !fillable.contains(id);
            }
        }
    }

    fn drop_past_actions(&mut self) {
        let mut actions = std::mem::take(&mut self.actions);
        actions.retain(|earlier| {
            // These take effect some time after their commands.
            let is_delayed = matches!(earlier.action, Action::Leave | Action::Rolling);
            let mut causes = self.outages().filter_map(|outage| outage.cause);
            is_delayed || causes.any(|cause| cause.command == earlier.command as usize)
        });
        self.actions = actions;
    }

    /// Finds the holders that no takeover has announced: the first ones, and those to which keys have been moved.
    fn find_holders(&mut self, world: &dyn World, sides: &Sides) {
        let majority = self.majority(world, sides);
        self.seats.retain(|id, seat| seat.outage.is_some() || seats::seat_of(world, seat.holder) == Some(*id));
        for node in world.nodes().filter(|node| majority.can_serve(*node)) {
            if let Some(id) = seats::seat_of(world, node)
                && self.seats.get(&id).is_none_or(|seat| !majority.can_serve(seat.holder))
            {
                self.seats.insert(id, Seat { holder: node, outage: None });
            }
        }
    }

    fn majority<'a>(&self, world: &'a dyn World, sides: &'a Sides) -> Majority<'a> {
        Majority::new(world, sides, &Vec::from_iter(self.seats.values().map(|seat| seat.holder)))
    }

    /// Records what a handler or a command has changed. `spec` is the command's own question, and gets its
    /// `outage_cause` here.
    pub fn observe(
        &mut self,
        world: &dyn World,
        sides: &Sides,
        activity: &Activity<'_>,
        spec: Option<&mut QuestionSpec>,
    ) {
        if let Some(spec) = &spec {
            self.record_order(world, spec);
        }
        self.successors.clear();
        for (node, _) in activity.notes.iter().filter(|(_, note)| matches!(note, Note::TookOver { .. })) {
            self.record_takeover(world, *node);
        }
        // A replica replies when it gives up.
        if !activity.is_local || !activity.replies.is_empty() {
            self.failovers.retain(|replica, _| world.is_up(*replica) && !failover::has_given_up(world, *replica));
        }
        // Unlike a master, a leader can lose its seat in one of its own handlers.
        if !activity.is_local || !world.has_shards() && self.has_holder_among(&[activity.node]) {
            let command = match (activity.input)() {
                Input::Command(command) => Some(command),
                _ => self.responsible_leave(world, sides),
            };
            let cause = command.map(|command| Cause { command, at: world.now() });
            self.check_holders(world, sides, cause, spec.as_ref().map(|spec| spec.action));
            self.leaves.retain(|(node, _)| world.is_up(*node));
        }
        if let Some(spec) = spec {
            let fault = self.record_fault(spec);
            let start = fault.as_ref().map_or(micros(spec.start), |fault| fault.start);
            // The stopwatch must not start later than a takeover that it waits for.
            let earlier = self.oldest_pending(world).filter(|oldest| oldest.start < start && spec.is_about_outage());
            spec.outage_cause = earlier.cloned().or(fault);
            self.actions.push(as_cause(spec));
        }
    }

    /// Returns the earliest action from which an outage is timed that can end without another command.
    fn oldest_pending(&self, world: &dyn World) -> Option<&OutageCause> {
        // A leader's return does not stop the election that its absence began.
        let is_vacant = |outage: &Outage| outage.returned_until.is_none() || !world.has_shards();
        let pending = self.outages().filter(|outage| is_vacant(outage) && !outage.is_blocked);
        let command = pending.filter_map(|outage| Some(outage.cause?.command)).min()?;
        self.actions.iter().find(|earlier| earlier.command as usize == command)
    }

    /// Returns the index of the latest leave, if it is a holder's own or a holder now lacks voters. A leader that steps
    /// down with enough of them, as under packet loss, has another reason.
    fn responsible_leave(&self, world: &dyn World, sides: &Sides) -> Option<usize> {
        let (node, command) = *self.leaves.last()?;
        let majority = self.majority(world, sides);
        self.seats.values().any(|seat| seat.holder == node || !majority.supports(seat.holder)).then_some(command)
    }

    /// Remembers a command that takes effect later.
    fn record_order(&mut self, world: &dyn World, spec: &QuestionSpec) {
        let (command, nodes) = (spec.executed - 1, spec.subjects.iter().copied());
        match (spec.action, &world.commands()[command].command) {
            (Action::Failover, Command::Custom(custom)) => {
                let is_forced = custom.deed == "takeover" || !custom.words.is_empty();
                let cause = Cause { command, at: world.now() };
                self.failovers.extend(nodes.map(|replica| (replica, ManualFailover { cause, is_forced })));
            }
            (Action::Leave, _) => {
                self.leaves.extend(nodes.filter(|node| world.leadership(*node).is_some()).map(|node| (node, command)));
            }
            _ => {}
        }
    }

    fn record_takeover(&mut self, world: &dyn World, node: NodeId) {
        let old = seats::seat_of(world, node).and_then(|id| self.seats.insert(id, Seat { holder: node, outage: None }));
        let outage = old.and_then(|seat| seat.outage).filter(|outage| !outage.has_expired(world));
        // While the master is lost, a plain failover cannot succeed, so an automatic election has overtaken it.
        let has_master = outage.as_ref().is_none_or(|outage| outage.returned_until.is_some());
        let manual = self.failovers.remove(&node).filter(|manual| manual.is_forced || has_master);
        self.successors.push((node, manual.map(|manual| manual.cause).or(outage.and_then(|outage| outage.cause))));
    }

    /// Opens an outage for each holder that `cause` has taken away, and notes what it has repaired.
    fn check_holders(&mut self, world: &dyn World, sides: &Sides, cause: Option<Cause>, action: Option<Action>) {
        let majority = self.majority(world, sides);
        let mut fillable = None;
        for (id, Seat { holder, outage }) in &mut self.seats {
            let serves = majority.can_serve(*holder);
            let is_lost_again = |outage: &Outage| outage.returned_until.is_some() && !serves && cause.is_some();
            outage.take_if(|outage| outage.has_expired(world) || is_lost_again(outage));
            let Some(outage) = outage else {
                let is_partition = action.is_some_and(is_about_network);
                *outage = (!serves).then_some(Outage { cause, is_partition, ..Outage::default() });
                continue;
            };
            let is_healed = outage.is_partition && action == Some(Action::Heal) && majority.supports(*holder);
            if is_healed || outage.is_blocked && fillable.get_or_insert_with(|| majority.fillable_seats()).contains(id)
            {
                *outage = Outage { cause, ..Outage::default() };
            }
            outage.returned_until =
                serves.then(|| outage.returned_until.unwrap_or_else(|| world.now() + world.detection_time()));
        }
    }

    /// Returns the earlier fault that the cluster is still recovering from, unless `spec` takes its place. See
    /// [`ActionQuestion::outage_cause`](crate::explain::output::ActionQuestion::outage_cause).
    fn record_fault(&mut self, spec: &QuestionSpec) -> Option<OutageCause> {
        let (action, start) = (spec.action, micros(spec.start));
        // A cut adds to a partition, but any other change of the network replaces it.
        let replaces = |old: Action| is_about_network(action) && (action != Action::Cut || old == Action::Cut);
        self.fault.take_if(|fault| is_about_network(fault.action) && replaces(fault.action));
        let is_fault =
            matches!(action, Action::Kill | Action::Pause | Action::Partition | Action::Isolate | Action::Cut);
        let has_taken_holder = self.is_open_since(spec.command());
        let is_first = match &self.fault {
            None => !spec.was_disturbed || has_taken_holder,
            // A partition may have left the service running, on one side or on both.
            Some(fault) if is_about_network(fault.action) => has_taken_holder && !is_about_network(action),
            // Kills at one instant are a single fault.
            Some(fault) => fault.action == action && fault.start == start && !spec.series.commands.is_empty(),
        };
        if !(is_fault && is_first && spec.is_about_outage()) {
            return self.fault.clone().filter(|_| spec.is_about_outage());
        }
        self.fault = Some(as_cause(spec));
        None
    }

    /// Returns the cause of a takeover by `node` in the latest activity, if a command led to it.
    pub fn cause_of_takeover(&self, node: NodeId) -> Option<Cause> {
        self.successors.iter().find(|(successor, _)| *successor == node)?.1
    }

    fn outages(&self) -> impl Iterator<Item = &Outage> {
        self.seats.values().filter_map(|seat| seat.outage.as_ref())
    }

    /// Returns the last holder and the cause of each outage that is going on.
    fn open(&self) -> impl Iterator<Item = (NodeId, Option<Cause>)> {
        let all = self.seats.values().filter_map(|seat| Some((seat.holder, seat.outage.as_ref()?)));
        all.filter(|(_, outage)| outage.returned_until.is_none()).map(|(holder, outage)| (holder, outage.cause))
    }

    /// Returns whether an outage is going on that is timed from one of the commands with these indices.
    pub fn is_open_since(&self, commands: Range<usize>) -> bool {
        self.open().any(|(_, cause)| cause.is_some_and(|cause| commands.contains(&cause.command)))
    }

    /// Returns whether some holder has stopped or stepped down, and is not merely cut off.
    pub fn has_vacancy(&self, world: &dyn World) -> bool {
        self.open().any(|(holder, _)| !is_in_office(world, holder))
    }

    /// Returns whether `spec` has begun an outage, or will as its rolling restart goes on.
    pub fn is_begun_by(&self, spec: &QuestionSpec) -> bool {
        self.fault.as_ref().is_some_and(|fault| fault.command as usize + 1 == spec.executed)
            || matches!(spec.action, Action::Rolling | Action::Leave) && self.has_holder_among(&spec.subjects)
    }

    fn has_holder_among(&self, nodes: &[NodeId]) -> bool {
        self.seats.values().any(|seat| nodes.contains(&seat.holder))
    }

    pub fn is_empty(&self) -> bool {
        self.seats.is_empty()
    }

    /// Returns roughly how many bytes a copy takes.
    pub fn size(&self) -> usize {
        self.seats.len() * size_of::<(SeatId, Seat)>() + self.actions.len() * size_of::<OutageCause>()
    }
}

fn as_cause(spec: &QuestionSpec) -> OutageCause {
    OutageCause {
        action: spec.action,
        command: spec.executed as u32 - 1,
        subjects: spec.subjects.clone(),
        start: micros(spec.start),
        series: spec.series.commands.clone(),
    }
}

impl Outage {
    fn has_expired(&self, world: &dyn World) -> bool {
        self.returned_until.is_some_and(|until| world.now() > until)
    }
}
