//! A run that can be forked, with an independent definition of each node's answer to a question.

use crate::questions::micros;
use gossip_workshop::engine::Engine;
use gossip_workshop::engine::frame::{Frame, bits};
use gossip_workshop::engine::reports::Query;
use gossip_workshop::explain::{ActionQuestion, QuestionAction, QuestionKind};
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{Belief, NodeId, Protocol};
use gossip_workshop::protocols::consul::Consul;
use gossip_workshop::protocols::program::STARTER;
use gossip_workshop::protocols::riak::Riak;
use gossip_workshop::registry;
use gossip_workshop::report::{Fact, Leadership, Row, Status};
use gossip_workshop::sim::Simulation;
use gossip_workshop::sim::scenario::{self, VERSION};
use gossip_workshop::time::{Duration, Instant};
use std::cell::{OnceCell, RefCell};
use std::fmt;

/// A key of each of Redis's three shards, and its slot by `CLUSTER KEYSLOT`.
pub const SHARD_KEYS: [(&str, f64); 3] = [("b", 3_300.0), ("c", 7_365.0), ("a", 15_495.0)];

/// Redis's `CLUSTER_MF_TIMEOUT`.
const MANUAL_FAILOVER_TIMEOUT: Duration = Duration::from_secs(5);

pub struct Cluster {
    pub run: Box<dyn Engine>,
    pub protocol: String,
    settings: String,
    commands: Vec<(Instant, String)>,
    /// Caches the nodes' state bits, keyed by the numbers of commands and live nodes. Building a frame per event is
    /// slow.
    processes: RefCell<((usize, u32), Vec<u8>)>,
    /// A typed copy of the run, advanced on demand, because `Engine` does not expose a Consul server's leader.
    consul: RefCell<Option<Simulation<Consul, NoopObserver>>>,
    /// The same for a Riak node's ring.
    riak: RefCell<Option<Simulation<Riak, NoopObserver>>>,
}

impl Cluster {
    pub fn new(settings: &str) -> Self {
        let mut setup = scenario::read(&format!("gossip {VERSION}; {settings}")).unwrap();
        // The starter program stops sending. With an even seed, use a variant that keeps sending.
        if setup.protocol == "program" && setup.seed.ends_with(['0', '2', '4', '6', '8']) {
            setup.program = STARTER.replace("    pass ", "    push(known) ");
        }
        Self::of(registry::BUILTIN.begin(&setup).unwrap(), settings, Vec::new())
    }

    fn of(run: Box<dyn Engine>, settings: &str, commands: Vec<(Instant, String)>) -> Self {
        let protocol = run.setup().protocol;
        Self {
            run,
            protocol,
            settings: settings.into(),
            commands,
            processes: RefCell::default(),
            consul: RefCell::default(),
            riak: RefCell::default(),
        }
    }

    pub fn size(&self) -> u32 {
        self.run.status().nodes
    }

    pub fn fork_at(&self, at: Instant) -> Self {
        let mut run = registry::BUILTIN.begin(&self.run.setup()).unwrap();
        run.advance(at, u64::MAX);
        Self::of(run, &self.settings, self.commands.clone())
    }

    pub fn fork(&self) -> Self {
        self.fork_at(self.run.now())
    }

    pub fn command(&mut self, command: &str) {
        self.run.command(command).unwrap_or_else(|problem| panic!("{command}: {problem:?} # {self}"));
        self.commands.push((self.run.now(), command.into()));
        self.consul.take();
        self.riak.take();
    }

    pub fn wait(&mut self, time: Duration) {
        self.run.advance(self.run.now() + time, u64::MAX);
    }

    pub fn has_command(&self, name: &str) -> bool {
        self.run.describe().deeds.iter().any(|deed| deed.name == name)
    }

    /// Returns whether some command so far contains this text.
    pub fn was_told(&self, text: &str) -> bool {
        self.commands.iter().any(|(_, command)| command.contains(text))
    }

    pub fn has_loss(&self) -> bool {
        let latest = self.commands.iter().rev().find_map(|(_, command)| command.strip_prefix("set loss "));
        latest.is_some_and(|loss| loss != "0%")
    }

    pub fn fact(&self, node: u32, id: &str) -> Option<Fact> {
        let view = self.run.inspect(NodeId::new(node)).unwrap();
        self.run.reports().unwrap().node_details(&view).details.into_iter().find(|fact| fact.id == id)
    }

    /// Returns the Raft state of a Consul server.
    pub fn server(&self, node: u32) -> Option<Leadership> {
        let mut consul = (self.protocol == "consul").then(|| self.consul.borrow_mut())?;
        let run = consul.get_or_insert_with(|| {
            let (settings, commands) = registry::prepare::<Consul>(&self.run.setup()).unwrap();
            Simulation::new(settings, commands).unwrap()
        });
        run.advance(self.run.now(), u64::MAX);
        run.protocol().reporter().leadership(run.node(NodeId::new(node)))
    }

    /// Returns whether a Riak node's ring includes `member`.
    fn ring_includes(&self, node: u32, member: NodeId) -> bool {
        let mut riak = self.riak.borrow_mut();
        let run = riak.get_or_insert_with(|| {
            let (settings, commands) = registry::prepare::<Riak>(&self.run.setup()).unwrap();
            Simulation::new(settings, commands).unwrap()
        });
        run.advance(self.run.now(), u64::MAX);
        let changes = run.protocol().reporter().membership_changes(run.node(NodeId::new(node)));
        changes.and_then(|changes| changes.ring_includes(member)) == Some(true)
    }

    /// Returns the (sender, receiver) pairs that no partition or cut link separates.
    fn open_links(&self) -> Vec<(u32, u32)> {
        let cuts = self.run.cuts();
        let is_open = |from: NodeId, to: NodeId| {
            cuts.sides.get(from.index()) == cuts.sides.get(to.index())
                && !cuts.one_way.iter().any(|(senders, receivers)| senders.contains(&from) && receivers.contains(&to))
        };
        let size = self.size();
        let pairs = (1..=size).flat_map(|from| (1..=size).map(move |to| (from, to)));
        pairs.filter(|(from, to)| is_open(NodeId::new(*from), NodeId::new(*to))).collect()
    }

    /// Returns whether some link is cut between two nodes that are still connected indirectly or in one direction.
    pub fn has_partial_cut(&self) -> bool {
        let (links, state, size) = (self.open_links(), self.state(), self.size());
        (1..=size).any(|a| (1..=size).any(|b| state.are_together(a, b) && !links.contains(&(a, b))))
    }

    pub fn state(&self) -> State<'_> {
        let (now, mut known) = (self.run.now(), self.processes.borrow_mut());
        let key = (self.commands.partition_point(|(at, _)| *at <= now), self.run.status().up);
        if known.0 != key {
            *known = (key, self.run.frame(now).state);
        }
        State { cluster: self, processes: known.1.clone(), frame: OnceCell::new(), sides: OnceCell::new() }
    }
}

/// Writes a line for `regressions.txt`.
impl fmt::Display for Cluster {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}", self.settings)?;
        for (at, command) in self.commands.iter().chain([&(self.run.now(), "check".into())]) {
            write!(out, "; at {}s {command}", at.micros() as f64 / 1e6)?;
        }
        Ok(())
    }
}

/// A cluster at one moment.
pub struct State<'a> {
    cluster: &'a Cluster,
    processes: Vec<u8>,
    frame: OnceCell<Frame>,
    sides: OnceCell<Vec<u32>>,
}

impl State<'_> {
    fn frame(&self) -> &Frame {
        self.frame.get_or_init(|| self.cluster.run.frame(self.cluster.run.now()))
    }

    fn has(&self, node: u32, bit: u8) -> bool {
        self.processes[node as usize - 1] & bit > 0
    }

    fn nodes(&self, is_wanted: impl Fn(u32) -> bool) -> Vec<u32> {
        (1..=self.size()).filter(|node| is_wanted(*node)).collect()
    }

    fn is_running(&self, node: u32) -> bool {
        self.has(node, bits::UP) && !self.has(node, bits::FROZEN)
    }

    pub fn running(&self) -> Vec<u32> {
        self.nodes(|node| self.is_running(node))
    }

    pub fn paused(&self) -> Vec<u32> {
        self.nodes(|node| self.has(node, bits::UP) && !self.is_running(node))
    }

    pub fn down(&self) -> Vec<u32> {
        self.nodes(|node| !self.has(node, bits::UP))
    }

    fn size(&self) -> u32 {
        self.processes.len() as u32
    }

    /// Returns whether a chain of links, each open in some direction, joins two nodes.
    pub fn are_together(&self, a: u32, b: u32) -> bool {
        let sides = self.sides.get_or_init(|| {
            let mut sides = Vec::from_iter(0..=self.size());
            for (from, to) in self.cluster.open_links() {
                let (old, new) = (sides[to as usize], sides[from as usize]);
                sides.iter_mut().filter(|side| **side == old).for_each(|side| *side = new);
            }
            sides
        });
        sides[a as usize] == sides[b as usize]
    }

    pub fn belief(&self, node: u32, subject: u32) -> u8 {
        self.cluster.run.beliefs(&[node], &[subject])[0]
    }

    /// Returns whether `node` monitors `subject`. Only the all-to-all heartbeat protocol is limited to neighbors.
    pub fn watches(&self, node: u32, subject: u32) -> bool {
        let is_neighbor = || {
            let view = self.cluster.run.inspect(NodeId::new(node)).unwrap();
            view.degree + 1 == self.size() || view.neighbours.contains(&NodeId::new(subject))
        };
        node != subject && (self.cluster.protocol != "heartbeat" || is_neighbor())
    }

    pub fn owns(&self, node: u32, slot: f64) -> bool {
        let Frame { range_node, range_first, range_last, range_answers, .. } = self.frame();
        let mut own = (0..range_node.len()).filter(|i| range_node[*i] == node && range_answers[*i] == 1);
        own.any(|i| (range_first[i]..=range_last[i]).contains(&slot))
    }

    /// Returns whether a node is a slot's master or one of its replicas.
    pub fn has_slot(&self, node: u32, slot: f64) -> bool {
        let bounds = self.cluster.fact(node, "slots").unwrap().numbers;
        bounds.chunks(2).any(|range| (range[0]..=range[1]).contains(&slot))
    }

    fn accepts_clients(&self, node: u32) -> bool {
        self.cluster.fact(node, "accepts-clients").unwrap().numbers == [1.0]
    }

    pub fn leader_of(&self, node: u32) -> Option<u32> {
        self.cluster.server(node)?.leader.map(NodeId::number)
    }

    fn card(&self, node: u32) -> Vec<Row> {
        let mut query = Query::default();
        query.nodes = Some(vec![NodeId::new(node)]);
        self.cluster.run.reports().unwrap().cards(&query).unwrap().remove(0).card.rows
    }

    pub fn stores(&self, node: u32, item: &str) -> bool {
        self.has_item(node, item, &[Status::Missing, Status::Hint])
    }

    pub fn stores_or_hints(&self, node: u32, item: &str) -> bool {
        self.has_item(node, item, &[Status::Missing])
    }

    fn has_item(&self, node: u32, item: &str, ignored: &[Status]) -> bool {
        let rows = self.card(node);
        let held = rows
            .iter()
            .filter(|row| (row.label == "lunch" || row.status == Status::Hint) && !ignored.contains(&row.status));
        held.flat_map(|row| &row.items).any(|one| one.text == item && one.status != Status::Missing)
    }

    /// Returns a node's answer as the manual defines it, or `None` if the node is not asked.
    pub fn ask(&self, question: &ActionQuestion, node: u32) -> Option<bool> {
        let is_subject = |other| question.subjects.contains(&NodeId::new(other));
        let all = |is_meant: &dyn Fn(u32) -> bool, beliefs: &[Belief]| {
            let watched = self.nodes(|other| is_meant(other) && self.watches(node, other));
            watched.iter().all(|other| beliefs.iter().any(|belief| *belief as u8 == self.belief(node, *other)))
        };
        let is_witness = || !is_subject(node) && question.subjects.iter().any(|id| self.watches(node, id.number()));
        let gone = [Belief::Dead, Belief::Left, Belief::Unknown];
        match question.kind {
            QuestionKind::Replicas => question.store.as_ref()?.replicas.contains(&NodeId::new(node)).then(|| {
                let has_write = |item: &str| self.stores(node, item) != question.is_removal;
                let mut items = super::items(question).peekable();
                self.has(node, bits::UP) && items.peek().is_some() && items.all(has_write)
            }),
            _ if !self.has(node, bits::UP) => None,
            QuestionKind::Update if self.cluster.protocol == "consul" => self.has_committed(node),
            QuestionKind::Update => Some(self.knows(node)),
            QuestionKind::Average => {
                let report = self.cluster.run.reports().unwrap().estimates();
                Some((report.estimates[node as usize - 1] / report.true_value? - 1.0).abs() <= 0.01)
            }
            // A Riak node that is down is still in the ring.
            QuestionKind::Left if self.cluster.has_command("commit") => {
                is_witness().then(|| all(&is_subject, &[Belief::Left, Belief::Unknown]))
            }
            QuestionKind::Dead | QuestionKind::Left => is_witness().then(|| all(&is_subject, &gone)),
            QuestionKind::Back if self.cluster.protocol == "riak" && question.action == QuestionAction::Join => {
                let is_off_ring = |other| is_subject(other) && !self.cluster.ring_includes(node, NodeId::new(other));
                is_witness()
                    .then(|| all(&is_subject, &[Belief::Alive, Belief::Unknown]) && all(&is_off_ring, &[Belief::Alive]))
            }
            QuestionKind::Back => is_witness().then(|| all(&is_subject, &[Belief::Alive])),
            QuestionKind::Members => Some(all(&|other| self.is_running(other), &[Belief::Alive])),
            QuestionKind::Split => {
                Some(all(&|other| self.has(other, bits::UP) && !self.are_together(node, other), &gone))
            }
            _ if !self.is_running(node) => None,
            QuestionKind::Service => {
                SHARD_KEYS.iter().any(|(_, slot)| self.owns(node, *slot)).then(|| self.accepts_clients(node))
            }
            QuestionKind::Leader => self.cluster.server(node).map(|_| {
                let is_there = |leader: &u32| self.is_running(*leader) && self.are_together(node, *leader);
                self.leader_of(node).filter(is_there).is_some_and(|leader| self.leader_of(leader) == Some(leader))
            }),
            kind => panic!("{kind:?} needs a definition here"),
        }
    }

    pub fn knows(&self, node: u32) -> bool {
        self.frame().state[node as usize - 1] & bits::KNOWS > 0
    }

    pub fn leads_majority(&self, node: u32) -> bool {
        let Some(server) = self.cluster.server(node).filter(|_| self.is_running(node)) else { return false };
        let voters = server.voters.iter().map(|voter| voter.number());
        let near = voters.filter(|voter| self.is_running(*voter) && self.are_together(node, *voter));
        self.leader_of(node) == Some(node) && 2 * near.count() > server.voters.len()
    }

    /// Returns whether a Consul server has the write, or `None` for other nodes. If no other server has it, it counts
    /// only if this server can commit it.
    fn has_committed(&self, node: u32) -> Option<bool> {
        let servers = self.nodes(|other| self.cluster.server(other).is_some());
        let is_shared = servers.iter().any(|other| *other != node && self.knows(*other));
        servers.contains(&node).then(|| self.knows(node) && (is_shared || self.leads_majority(node)))
    }

    pub fn yeses(&self, question: &ActionQuestion) -> Vec<u32> {
        self.nodes(|node| !self.has_stopped_again(question) && self.ask(question, node) == Some(true))
    }

    /// Returns whether all joining or restarted nodes are down again, as after a failed join. Peers that still consider
    /// them alive then do not count as informed.
    fn has_stopped_again(&self, question: &ActionQuestion) -> bool {
        question.kind == QuestionKind::Back && question.subjects.iter().all(|id| !self.has(id.number(), bits::UP))
    }

    /// Returns whether the nodes' current state fully answers `question`.
    pub fn is_answered(&self, question: &ActionQuestion) -> bool {
        let running = self.running();
        match question.kind {
            _ if self.has_stopped_again(question) => false,
            QuestionKind::Service => {
                let members = self.nodes(|node| self.is_running(node) && self.frame().range_node.contains(&node));
                let serving = self.nodes(|node| members.contains(&node) && self.accepts_clients(node));
                let is_over = self.cluster.run.now() > micros(question.start) + MANUAL_FAILOVER_TIMEOUT;
                let is_settled = |node: &NodeId| is_over || self.ask(question, node.number()).is_some();
                SHARD_KEYS.iter().all(|(_, slot)| serving.iter().any(|node| self.owns(*node, *slot)))
                    && members.iter().all(|node| serving.contains(node) == self.are_together(*node, serving[0]))
                    && (question.action != QuestionAction::Failover || question.subjects.iter().all(is_settled))
            }
            QuestionKind::Leader => running.iter().filter(|node| self.leads_majority(**node)).any(|leader| {
                let mut servers = running.iter().filter(|node| self.cluster.server(**node).is_some());
                servers.all(|node| match self.are_together(*node, *leader) {
                    true => self.ask(question, *node) == Some(true),
                    false => self.leader_of(*node).is_none(),
                })
            }),
            kind => {
                let is_watched = |subject: &NodeId| {
                    let is_witness = |node| self.has(node, bits::UP) && self.watches(node, subject.number());
                    (1..=self.size()).any(is_witness)
                };
                let mut answers = (1..=self.size()).filter_map(|node| self.ask(question, node)).peekable();
                answers.peek().is_some()
                    && answers.all(|is_yes| is_yes)
                    && (kind != QuestionKind::Dead || question.subjects.iter().all(is_watched))
            }
        }
    }
}
