//! Random schedules of faults and requests, their commands, and their simpler variants.

use super::{FaultKind, Promise, Search, Step, StepAction};
use crate::dice::{Dice, Purpose};
use crate::lab::what_if::Model;
use crate::lab::what_if::faults::{self, Fault};
use crate::report::DEFAULT_KEY;
use crate::settings;
use crate::sim::interval;
use crate::time::{Duration, Instant};

const MAX_FAULTS: u32 = 3;
const LOSS_PERCENT: u32 = 30;
/// The size of a clock jump. Real Cassandra drops messages as expired if clocks differ by 2 s to 15 minutes, which the
/// model leaves out. Beyond that, it ignores their timestamps (`Message.Serializer.calculateCreationTimeNanos`).
const CLOCK_JUMP_SECONDS: u32 = 3600;
/// The maximum number of requests between two fault events.
const MAX_REQUESTS: u32 = 3;
/// The maximum ordinary wait between events, in ticks. Waits that let the nodes detect a fault are longer.
const MAX_SHORT_WAIT: u32 = 3;

/// A fault on some nodes. The `id` links the event that begins the fault to the event that ends it.
#[derive(Clone, PartialEq)]
struct Episode {
    id: u32,
    kind: FaultKind,
    nodes: Vec<u32>,
}

#[derive(Clone)]
enum Event {
    Begin(Episode),
    End(Episode),
    /// An injection, a write or a read at a node.
    Request(StepAction, u32),
}

impl Event {
    fn episode(&self) -> Option<&Episode> {
        match self {
            Self::Begin(episode) | Self::End(episode) => Some(episode),
            Self::Request(..) => None,
        }
    }
}

/// A sequence of events, each after a wait of at least one [`tick`]. Every fault ends. Overlapping faults affect
/// different nodes, which together are a minority.
#[derive(Clone)]
pub struct Schedule(Vec<(u64, Event)>);

/// Returns the unit of a schedule's times.
pub fn tick(model: &Model) -> Duration {
    interval(&model.settings).clamp(Duration::from_millis(1), Duration::from_secs(1))
}

/// A schedule that is being generated.
struct Draft {
    dice: Dice,
    promise: Promise,
    nodes: u32,
    /// The number of ticks that it takes all nodes to notice a fault.
    noticed: u32,
    events: Vec<(u64, Event)>,
    active: Vec<Episode>,
    /// The nodes affected by the fault that most recently began or ended.
    victims: Vec<u32>,
    /// The extra wait before the next event.
    delay: u64,
}

impl Draft {
    fn push(&mut self, event: Event) {
        let wait = std::mem::take(&mut self.delay) + u64::from(1 + self.dice.below(MAX_SHORT_WAIT));
        self.events.push((wait, event));
    }

    fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.dice.below(items.len() as u32) as usize]
    }

    /// Returns the nodes that are not affected by an active fault of one of these kinds.
    fn unaffected_nodes(&self, kinds: &[FaultKind]) -> Vec<u32> {
        let is_hit = |node: &u32| self.active.iter().any(|one| kinds.contains(&one.kind) && one.nodes.contains(node));
        (1..=self.nodes).filter(|node| !is_hit(node)).collect()
    }

    /// Returns how many more nodes can be affected by faults while the affected nodes remain a minority.
    fn fault_capacity(&self) -> u32 {
        (self.nodes - 1) / 2 - self.active.iter().map(|episode| episode.nodes.len() as u32).sum::<u32>()
    }

    fn begin(&mut self, id: u32, kind: FaultKind) {
        // One command ends all partitions, or all packet loss, so two such faults of the same kind must not overlap.
        while !self.active.is_empty()
            && (self.fault_capacity() == 0 || self.active.iter().any(|one| one.kind == kind) || self.dice.chance(0.5))
        {
            self.end();
        }
        let mut nodes = Vec::new();
        if kind != FaultKind::Loss {
            let (mut unaffected, capacity) = (self.unaffected_nodes(FaultKind::ALL), self.fault_capacity());
            for _ in 0..=self.dice.below(capacity) {
                nodes.push(unaffected.swap_remove(self.dice.below(unaffected.len() as u32) as usize));
            }
            nodes.sort_unstable();
        }
        let episode = Episode { id, kind, nodes };
        self.active.push(episode.clone());
        self.victims.clone_from(&episode.nodes);
        self.push(Event::Begin(episode));
        self.requests(0.5);
    }

    fn end(&mut self) {
        let episode = self.active.remove(self.dice.below(self.active.len() as u32) as usize);
        self.victims.clone_from(&episode.nodes);
        self.push(Event::End(episode));
        self.requests(0.15);
    }

    /// Adds client requests if the promise is about reads. With probability `long_wait`, also inserts a long wait.
    fn requests(&mut self, long_wait: f64) {
        let count = if self.promise == Promise::FreshReads { 1 + self.dice.below(MAX_REQUESTS) } else { 0 };
        let waits_before = self.dice.chance(long_wait).then(|| self.dice.below(count + 1));
        for position in 0..=count {
            if waits_before == Some(position) {
                self.delay += u64::from(self.noticed / 2 + self.dice.below(self.noticed / 2 + 1));
            }
            if position < count {
                let action = self.pick(&[StepAction::Write, StepAction::Read]);
                self.request(action);
            }
        }
    }

    /// Adds one request. Half of them go to the latest victims, which are the likeliest to disagree with the other
    /// nodes.
    fn request(&mut self, action: StepAction) {
        let running = self.unaffected_nodes(&[FaultKind::Crash]);
        let victims = Vec::from_iter(running.iter().copied().filter(|node| self.victims.contains(node)));
        let choices = if !victims.is_empty() && self.dice.chance(0.5) { victims } else { running };
        let node = self.pick(&choices);
        self.push(Event::Request(action, node));
    }
}

impl Schedule {
    /// Generates the random schedule with this number. The cluster must have at least three nodes.
    pub fn draw(model: &Model, search: &Search, number: u32) -> Self {
        let mut draft = Draft {
            dice: Dice::new(model.settings.seed.into(), Purpose::Command, number.into()),
            promise: search.promise,
            nodes: settings::present(&model.settings),
            noticed: u32::try_from(model.time_scale().micros() / tick(model).micros()).unwrap_or(u32::MAX),
            events: Vec::new(),
            active: Vec::new(),
            victims: Vec::new(),
            delay: 0,
        };
        let kinds = Vec::from_iter(FaultKind::ALL.iter().copied().filter(|kind| search.faults.contains(kind)));
        let faults = 1 + draft.dice.below(MAX_FAULTS);
        let injects_before = (search.promise == Promise::Delivery).then(|| draft.dice.below(faults + 1));
        draft.requests(0.0);
        for id in 0..=faults {
            if injects_before == Some(id) {
                draft.request(StepAction::Inject);
            }
            if id < faults {
                let kind = draft.pick(&kinds);
                draft.begin(id, kind);
            }
        }
        while !draft.active.is_empty() {
            draft.end();
        }
        Self(draft.events)
    }

    /// Returns each step with its command. Writes use distinct values until the store's list of values runs out.
    pub fn steps(&self, model: &Model) -> Vec<(Step, String)> {
        let (word, values) = model.clients.map_or(("", &[][..]), |clients| clients.values);
        let mut values = values.iter().copied().cycle();
        let mut now = Instant::ZERO;
        let describe = |(wait, event): &(u64, Event)| {
            now = now + tick(model) * *wait;
            let step = |action, nodes| Step { at: now.micros(), action, fault: None, nodes, amount: None, value: None };
            match event {
                Event::Begin(Episode { kind, nodes, .. }) | Event::End(Episode { kind, nodes, .. }) => {
                    let (fault, amount) = fault_of(*kind, model);
                    let (action, text) = match event {
                        Event::Begin(_) => (StepAction::Begin, fault.begin(nodes)),
                        _ => (StepAction::End, fault.end(nodes, &model.settings)),
                    };
                    (Step { fault: Some(*kind), amount, ..step(action, nodes.clone()) }, text)
                }
                Event::Request(action, node) => {
                    let value = if *action == StepAction::Write { values.next() } else { None };
                    // In the command's syntax, the value goes between the node and the key.
                    let target = value.map_or(node.to_string(), |value| format!("{node} {word} {value}"));
                    let text = match (action, model.clients) {
                        (StepAction::Write, Some(clients)) => faults::write(clients, &target, DEFAULT_KEY),
                        (StepAction::Read, Some(clients)) => faults::read(clients, &target, DEFAULT_KEY),
                        _ => format!("inject {node}"),
                    };
                    (Step { value, ..step(*action, vec![*node]) }, text)
                }
            }
        };
        self.0.iter().map(describe).collect()
    }

    /// Returns the candidates for shrinking, largest reductions first: one event fewer, one victim fewer, two faults
    /// merged, or a shorter wait. A fault's beginning and end are removed together.
    pub fn simpler(&self) -> impl Iterator<Item = Self> {
        let positions = 0..self.0.len();
        let is_removable =
            |index: &usize| !matches!(self.0[*index].1, Event::End(_) | Event::Request(StepAction::Inject, _));
        let removals = positions.clone().rev().filter(is_removable).map(|index| self.without(index));
        let episodes =
            self.0.iter().filter_map(|(_, event)| event.episode().filter(|_| matches!(event, Event::Begin(_))));
        let smaller = episodes
            .filter(|episode| episode.nodes.len() > 1)
            .flat_map(move |episode| episode.nodes.iter().map(move |node| self.without_node(episode.id, *node)));
        let joined = positions.clone().filter_map(|index| self.joined(index));
        let shorter = positions.filter(|index| self.0[*index].0 > 1).flat_map(move |index| {
            let wait = self.0[index].0;
            [1, wait / 2].into_iter().take(if wait < 4 { 1 } else { 2 }).map(move |wait| {
                let mut variant = self.clone();
                variant.0[index].0 = wait;
                variant
            })
        });
        removals.chain(smaller).chain(joined).chain(shorter)
    }

    /// Removes an event, and the end of a fault that it begins. The others keep their times.
    fn without(&self, index: usize) -> Self {
        let episode = self.0[index].1.episode();
        let (mut events, mut wait) = (Vec::new(), 0);
        for (position, (own_wait, event)) in self.0.iter().enumerate() {
            wait += own_wait;
            if position != index && (episode.is_none() || event.episode() != episode) {
                events.push((std::mem::take(&mut wait), event.clone()));
            }
        }
        Self(events)
    }

    /// Merges two identical faults into one, if the first ends at `index` and the second begins with the next event.
    fn joined(&self, index: usize) -> Option<Self> {
        let [(before, Event::End(first)), (between, Event::Begin(second)), ..] = &self.0[index..] else { return None };
        if (first.kind, &first.nodes) != (second.kind, &second.nodes) {
            return None;
        }
        let mut events = self.0.clone();
        events.drain(index..index + 2);
        events[index].0 += before + between;
        events.iter_mut().find(|(_, event)| event.episode() == Some(second))?.1 = Event::End(first.clone());
        Some(Self(events))
    }

    fn without_node(&self, id: u32, removed: u32) -> Self {
        let mut variant = self.clone();
        for (_, event) in &mut variant.0 {
            if let Event::Begin(episode) | Event::End(episode) = event
                && episode.id == id
            {
                episode.nodes.retain(|node| *node != removed);
            }
        }
        variant
    }
}

/// Returns a fault, and its size if it has one.
fn fault_of(kind: FaultKind, model: &Model) -> (Fault, Option<u32>) {
    match kind {
        FaultKind::Crash => (Fault::Crash, None),
        FaultKind::Partition => (Fault::Partition, None),
        FaultKind::Pause => (Fault::Pause, None),
        FaultKind::Clock => (Fault::Clock(CLOCK_JUMP_SECONDS), Some(CLOCK_JUMP_SECONDS)),
        FaultKind::Loss => {
            // Injected loss must never be lower than the loss that the network already has.
            let percent = LOSS_PERCENT.max((100.0 * model.settings.share("loss")).round() as u32);
            (Fault::Loss(percent), Some(percent))
        }
    }
}
