//! The `add-node` command, which grows a running cluster by one node.
//!
//! ```text
//! add-node            joins through the first running node
//! add-node via 3      joins through node 3
//! ```
//!
//! Every per-node table grows when the command runs. Nothing is reserved in advance, so planning the command cannot
//! affect earlier events.

use super::{Command, Selection, Timed};
use crate::knob::Problem;
use crate::observe::Observer;
use crate::protocol::{NodeId, Protocol, Start};
use crate::settings::{MAX_NODES, MAX_NODES_ON_PAGE, Settings};
use crate::sim::{Host, Simulation, check};
use std::rc::Rc;

/// Parses the arguments of `add-node`.
pub(super) fn parse(text: &str) -> Option<Command> {
    let contact = match text {
        "" => None,
        _ => Some(Selection::parse(text.strip_prefix("via ")?)?.single()?),
    };
    Some(Command::AddNode(contact))
}

pub(crate) fn is_add_node(command: &Command) -> bool {
    matches!(command, Command::AddNode(_))
}

pub(super) fn refusal(reason: &str) -> Problem {
    Problem::new("command", format!("Cannot add a node: {reason}."))
}

/// Returns an error if the run can never grow, because of its protocol or because it has several zones.
pub(super) fn check_support(can_add_nodes: bool, settings: &Settings) -> Result<(), Problem> {
    if !can_add_nodes {
        return Err(refusal("this protocol has a fixed list of members, and no rule for joining"));
    }
    if settings.int("zones") > 1 {
        return Err(refusal("zones are equal blocks of nodes, so others would have to change zones"));
    }
    Ok(())
}

/// Returns the protocol reconfigured for the larger cluster in `grown`, or an error if that size is not supported.
fn resized<P: Protocol>(protocol: &P, grown: &Settings) -> Result<P, Problem> {
    if grown.nodes > MAX_NODES {
        return Err(refusal(&format!("the simulator supports up to {MAX_NODES} nodes")));
    }
    protocol
        .reconfigured(grown)
        .map_err(|problem| Problem::new("command", format!("Cannot add a node. {}", problem.message)))
}

/// Validates all commands of a run, each against the cluster size at the time it runs. They need not be sorted.
pub(crate) fn check_all<P: Protocol>(protocol: &P, settings: &Settings, commands: &[Timed]) -> Vec<Problem> {
    let (mut problems, added) = check_each(settings, commands, &|settings, command| check(protocol, settings, command));
    if added > 0 && problems.is_empty() {
        problems.extend(resized(protocol, &settings.with_added(added)).err());
    }
    problems
}

type Check<'a> = dyn Fn(&Settings, &Command) -> Result<(), Problem> + 'a;

/// Returns the validation errors of `commands`, and the number of nodes that they add.
fn check_each(settings: &Settings, commands: &[Timed], check: &Check<'_>) -> (Vec<Problem>, u32) {
    let additions = commands.iter().enumerate().filter(|(_, timed)| is_add_node(&timed.command));
    let mut additions: Vec<_> = additions.map(|(index, timed)| (timed.at, index)).collect();
    additions.sort_unstable();
    let problems = commands.iter().enumerate().filter_map(|(index, timed)| {
        match additions.partition_point(|addition| *addition < (timed.at, index)) as u32 {
            added if added == settings.added => check(settings, &timed.command).err(),
            added => check(&settings.with_added(added), &timed.command).err(),
        }
    });
    (problems.collect(), additions.len() as u32)
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Returns whether `node` exists yet. A replay can start at a time before `add-node` created it.
    pub(crate) fn has_node(&self, node: NodeId) -> bool {
        node.number() <= self.settings.nodes
    }

    /// Returns the node through which an added node joined.
    pub(crate) fn contact_of(&self, node: NodeId) -> Option<NodeId> {
        self.contacts.get(node.number().checked_sub(self.settings.initial_nodes() + 1)? as usize).copied()
    }

    /// Returns an error if `command` is an `add-node` that cannot run now. Accepts all other commands.
    pub(crate) fn check_growth(&self, command: &Command) -> Result<(), Problem> {
        let Command::AddNode(contact) = *command else { return Ok(()) };
        if cfg!(target_arch = "wasm32") && self.settings.nodes >= MAX_NODES_ON_PAGE {
            return Err(refusal(&format!("the page supports up to {MAX_NODES_ON_PAGE} nodes")));
        }
        self.live_contact(contact)?;
        let planned = self.commands.iter().filter(|timed| is_add_node(&timed.command)).count();
        resized(&self.protocol, &self.settings.with_added(planned as u32 + 1)).map(drop)
    }

    fn live_contact(&self, named: Option<NodeId>) -> Result<NodeId, Problem> {
        match named {
            Some(node) if self.has_node(node) && self.is_up(node) => Ok(node),
            Some(node) => Err(refusal(&format!("its contact, node {node}, is down"))),
            None => {
                let live = || self.ids().filter(|node| self.is_up(*node));
                let is_isolated = |node| live().all(|other| other == node || self.network.closed(node, other));
                let first = live().find(|node| !self.is_frozen(*node) && !is_isolated(*node)).or_else(|| live().next());
                first.ok_or_else(|| refusal("all nodes are down, so it has nobody to contact"))
            }
        }
    }

    /// Adds a node and starts it. If the contact is down, which can depend on the seed, this only logs the reason.
    #[cold]
    pub(super) fn add_node(&mut self, named: Option<NodeId>) {
        if let Err(problem) = self.live_contact(named).and_then(|contact| self.grow(contact)) {
            self.observer.command_refused(self.now, &problem.message);
        }
    }

    fn grow(&mut self, contact: NodeId) -> Result<(), Problem> {
        let settings = self.settings.with_added(self.settings.added + 1);
        self.protocol = resized(&self.protocol, &settings)?;
        self.settings = settings;
        self.mechanisms.take();
        let node = NodeId::new(self.settings.nodes);
        self.nodes.push(Host::new(node, self.settings.seed.into(), false, self.protocol.wiped(node)));
        self.protocol.grow(&mut self.nodes.iter_mut().map(|host| &mut host.state), &mut self.commons);
        self.contacts.push(contact);
        self.topology = Rc::new(self.topology.with_node(contact));
        self.network.add_node(node, contact);
        if let Some(machines) = &mut self.machines {
            machines.add_node();
        }
        self.observer.node_added();
        self.trace(|tracer, _| tracer.add_node(node));
        self.start(node, Start::Joining(contact));
        Ok(())
    }
}
