//! Stores the lines of a run's summary (the *story*), and merges similar lines into one.

use super::{NodeSet, StoryAction, StoryEvent, StoryLine, StoryResult, Takeover};
use crate::protocol::NodeId;
use crate::sim::query::World;
use crate::time::micros;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The maximum number of takeovers that a line lists. The latest are kept.
const MAX_TAKEOVERS: usize = 8;

/// A line that more nodes can be added to. The full set is kept here, because the line's [`NodeSet`] may omit them.
#[derive(Clone)]
struct Fold {
    line: usize,
    nodes: BTreeSet<NodeId>,
}

#[derive(Clone, Default)]
pub(super) struct Lines {
    /// All lines so far. They are reference-counted, so that checkpoints share the unchanged ones.
    all: Vec<Rc<StoryLine>>,
    /// The nodes that the latest action's line is about.
    acted_on: BTreeSet<NodeId>,
    false_deaths: Option<Fold>,
    stops: Option<Fold>,
    joins: Option<Fold>,
    expiries: Option<Fold>,
    /// The open line of catalog changes, and the leader that it names.
    critical: Option<(NodeId, Fold)>,
    takeovers: Option<usize>,
}

impl Lines {
    pub fn len(&self) -> usize {
        self.all.len()
    }

    pub fn last(&self) -> Option<(usize, &StoryLine)> {
        let line = self.all.last()?;
        Some((self.all.len() - 1, line))
    }

    pub fn last_action(&self) -> Option<&StoryLine> {
        self.all.iter().map(Rc::as_ref).rfind(|line| line.action().is_some())
    }

    /// Returns the nodes that the open line of false positives lists. Each was declared dead while it was running.
    pub fn falsely_dead(&self) -> Vec<NodeId> {
        self.false_deaths.iter().flat_map(|fold| &fold.nodes).copied().collect()
    }

    pub fn to_vec(&self) -> Vec<StoryLine> {
        self.all.iter().map(|line| StoryLine::clone(line)).collect()
    }

    /// Adds a line, and returns its index. An action's line is not final until [`freeze`](Self::freeze) is called.
    pub fn push(&mut self, world: &dyn World, event: StoryEvent) -> usize {
        let is_final = !matches!(event, StoryEvent::Action(_));
        let is_warning = is_final
            && !matches!(
                event,
                StoryEvent::LateUpdate(_)
                    | StoryEvent::Joined { .. }
                    | StoryEvent::TombstonesExpired { .. }
                    | StoryEvent::MarkedCritical { .. }
            );
        let at = micros(world.now());
        self.all.push(Rc::new(StoryLine { at, event, result: None, is_open: false, is_final, is_warning }));
        self.all.len() - 1
    }

    pub fn freeze(&mut self, line: usize, result: Option<StoryResult>) {
        let line = Rc::make_mut(&mut self.all[line]);
        debug_assert!(!line.is_final, "a frozen result never changes");
        line.result = result;
        line.is_final = true;
    }

    /// Sets the value that an action has written or removed.
    pub fn set_value(&mut self, line: usize, value: Option<String>) {
        if let StoryEvent::Action(action) = &mut Rc::make_mut(&mut self.all[line]).event {
            action.value = value;
        }
    }

    /// Stops adding to the current lines about stops, joins, tombstones, the catalog and takeovers. Must be called
    /// before an action on `nodes` gets its own line.
    pub fn begin_action(&mut self, nodes: &[NodeId]) {
        self.acted_on = nodes.iter().copied().collect();
        self.stops = None;
        self.joins = None;
        self.expiries = None;
        self.critical = None;
        self.takeovers = None;
    }

    /// Removes the last line, which must be an action, and merges it into `action`. Returns the removed line's index.
    pub fn merge_with_last(&mut self, action: &mut StoryAction, nodes: &[NodeId]) -> usize {
        let last = self.all.pop().expect("there is a line to merge with");
        let earlier = last.action().expect("it is an action");
        self.acted_on.extend(nodes);
        action.nodes = NodeSet::of(self.acted_on.iter().copied());
        action.commands = [&earlier.commands[..], &action.commands].concat();
        action.role = action.role.filter(|role| earlier.role == Some(*role));
        self.all.len()
    }

    /// Stops adding to the current line about false positives. The next running node to be declared dead starts a new
    /// line.
    pub fn close_false_deaths(&mut self) {
        self.false_deaths = None;
    }

    pub fn add_false_death(&mut self, world: &dyn World, node: NodeId) {
        let empty = StoryEvent::FalseDeath { nodes: NodeSet::default() };
        let fold = self.false_deaths.take().unwrap_or_else(|| self.begin_fold(world, empty));
        self.false_deaths = Some(self.add_node(fold, node));
    }

    pub fn add_stop(&mut self, world: &dyn World, node: NodeId, error: Option<&str>) {
        let has_same_error = |fold: &Fold| match &self.all[fold.line].event {
            StoryEvent::Stopped { error: earlier, .. } => earlier.as_deref() == error,
            _ => false,
        };
        let same = self.stops.take().filter(has_same_error);
        let empty = StoryEvent::Stopped { nodes: NodeSet::default(), error: error.map(String::from) };
        let fold = same.unwrap_or_else(|| self.begin_fold(world, empty));
        self.stops = Some(self.add_node(fold, node));
    }

    pub fn add_critical(&mut self, world: &dyn World, leader: NodeId, node: NodeId) {
        let fold = match self.critical.take() {
            Some((named, fold)) if named == leader => fold,
            _ => self.begin_fold(world, StoryEvent::MarkedCritical { leader, nodes: NodeSet::default() }),
        };
        self.critical = Some((leader, self.add_node(fold, node)));
    }

    pub fn add_join(&mut self, world: &dyn World, node: NodeId) {
        let empty = StoryEvent::Joined { nodes: NodeSet::default() };
        let fold = self.joins.take().unwrap_or_else(|| self.begin_fold(world, empty));
        self.joins = Some(self.add_node(fold, node));
    }

    pub fn add_expiry(&mut self, world: &dyn World, node: NodeId) {
        let empty = StoryEvent::TombstonesExpired { nodes: NodeSet::default() };
        let fold = self.expiries.take().unwrap_or_else(|| self.begin_fold(world, empty));
        self.expiries = Some(self.add_node(fold, node));
    }

    pub fn add_takeover(&mut self, world: &dyn World, takeover: Takeover) {
        let empty = StoryEvent::Takeover { takeovers: Vec::new(), count: 0 };
        let line = self.takeovers.unwrap_or_else(|| self.push(world, empty));
        self.takeovers = Some(line);
        if let StoryEvent::Takeover { takeovers, count } = &mut Rc::make_mut(&mut self.all[line]).event {
            if takeovers.len() == MAX_TAKEOVERS {
                takeovers.remove(0);
            }
            takeovers.push(takeover);
            *count += 1;
        }
    }

    fn begin_fold(&mut self, world: &dyn World, event: StoryEvent) -> Fold {
        Fold { line: self.push(world, event), nodes: BTreeSet::new() }
    }

    fn add_node(&mut self, mut fold: Fold, node: NodeId) -> Fold {
        if fold.nodes.insert(node)
            && let StoryEvent::FalseDeath { nodes }
            | StoryEvent::Stopped { nodes, .. }
            | StoryEvent::Joined { nodes }
            | StoryEvent::TombstonesExpired { nodes }
            | StoryEvent::MarkedCritical { nodes, .. } = &mut Rc::make_mut(&mut self.all[fold.line]).event
        {
            *nodes = NodeSet::of(fold.nodes.iter().copied());
        }
        fold
    }
}
