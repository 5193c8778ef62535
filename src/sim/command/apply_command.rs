//! Validates commands and applies them to a run.

use super::control::Control;
use super::growth::{self, is_add_node};
use super::{Command, Custom, Links, MAX_ROLLING_DELAY, Rolling, Selection, unknown, usage};
use crate::dice::{Dice, Purpose};
use crate::knob::Problem;
use crate::observe::Observer;
use crate::protocol::{Deed, MessageKind, Needs, NodeId, Order, Protocol, Request, Start, Update};
use crate::settings::Settings;
use crate::sim::clock::Clock;
use crate::sim::network::{self, Network};
use crate::sim::{Simulation, machine};

impl dyn Control + '_ {
    pub(in crate::sim) fn apply_command(&mut self, command: &Command) {
        match command {
            Command::Inject(selection, None) => {
                self.each_running(selection, &|run, node| run.order(node, Order::Inject))
            }
            Command::Inject(selection, Some(word)) => self.each_running(selection, &|run, node| run.write(node, word)),
            Command::Remove(selection) => self.each_running(selection, &|run, node| run.order(node, Order::Remove)),
            Command::Kill(selection) => self.each_running(selection, &|run, node| run.kill(node)),
            Command::Restart(selection, empty) => {
                let how = if *empty { Start::Wiped } else { Start::Recovered };
                self.select(selection, &|up| !up).into_iter().for_each(|node| self.start(node, how));
            }
            Command::Custom(custom) => self.apply_custom_command(custom),
            Command::AddNode(contact) => self.add_node(*contact),
            Command::Drop(target) => self.drop_in_flight(target),
            Command::Rolling(rolling) => self.roll(rolling),
            Command::Set(knob, value) => self.set(knob, value),
            Command::Heal => self.network().heal(),
            Command::Partition(groups) => self.partition(groups),
            Command::Isolate(selection) => self.isolate(selection),
            Command::Cut(links) => self.change_links(links, Network::cut),
            Command::Restore(links) => self.change_links(links, Network::restore),
            Command::BlockUdp(links) => self.block_udp(links),
            Command::Delay(from, to, latency) => {
                let [from, to] = [from, to].map(|selection| self.select(selection, &|_| true));
                self.network().reroute(from, to, *latency);
            }
            Command::Freeze(selection)
            | Command::Thaw(selection)
            | Command::Slow(selection, _)
            | Command::Clock(selection, _)
            | Command::Drift(selection, _) => {
                self.each_running(selection, &|run, node| run.apply_to_machine(node, command))
            }
            Command::Corrupt(selection) => self.corrupt_next(self.select(selection, &|up| up)),
        }
    }

    fn each_running(&mut self, selection: &Selection, action: &dyn Fn(&mut Self, NodeId)) {
        self.select(selection, &|up| up).into_iter().for_each(|node| action(self, node));
    }

    /// Applies a protocol-specific command that has passed [`check`].
    fn apply_custom_command(&mut self, custom: &Custom) {
        let Some(needs) = self.deeds().iter().find(|deed| deed.name == custom.deed).map(|deed| deed.needs) else {
            return;
        };
        let others = match &custom.others {
            Some((_, others)) => self.select(others, &|_| true),
            None => self.select(&Selection::All, &|up| up),
        };
        let order = |run: &mut Self, node: NodeId, other: Option<NodeId>| {
            let request = Request { deed: &custom.deed, other: other.unwrap_or_default(), words: &custom.words };
            run.order(node, Order::Do(request));
        };
        for node in self.select(&custom.nodes, &|up| up || needs != Needs::Running) {
            // Handle a command that names the same node as both target and executor, as in `force-leave 3 at 3`. The
            // node still gets the command, so that the protocol can reply.
            let is_itself = custom.others.is_some() && others == [node];
            let mut others = others.iter().copied().filter(|other| is_itself && needs == Needs::Down || *other != node);
            match needs {
                Needs::Running => order(self, node, others.next()),
                Needs::Newcomers => match others.next() {
                    Some(contact) if self.is_up(node) => order(self, node, Some(contact)),
                    Some(contact) => self.start(node, Start::Joining(contact)),
                    None => {}
                },
                Needs::Down => {
                    let limit = if custom.others.is_some() { usize::MAX } else { 1 };
                    let running: Vec<_> = others.filter(|other| self.is_up(*other)).take(limit).collect();
                    running.into_iter().for_each(|other| order(self, other, Some(node)));
                }
            }
        }
    }

    fn partition(&mut self, groups: &[Selection]) {
        let nodes = self.settings().nodes;
        let groups: Vec<_> = groups.iter().map(|group| self.select(group, &|_| true)).collect();
        self.network().partition(&groups, nodes);
    }

    fn isolate(&mut self, selection: &Selection) {
        let nodes = self.settings().nodes;
        let inside = self.select(selection, &|_| true);
        let outside: Vec<_> = (1..=nodes).map(NodeId::new).filter(|node| !inside.contains(node)).collect();
        self.network().cut(inside.clone(), outside.clone());
        self.network().cut(outside, inside);
    }

    /// Calls `change` with the senders and receivers of each direction.
    fn change_links(&mut self, links: &Links, change: fn(&mut Network, Vec<NodeId>, Vec<NodeId>)) {
        let [from, to] = [&links.from, &links.to].map(|selection| self.select(selection, &|_| true));
        change(self.network(), from.clone(), to.clone());
        if !links.is_one_way {
            change(self.network(), to, from);
        }
    }

    fn block_udp(&mut self, links: &Links) {
        let [from, to] = [&links.from, &links.to].map(|selection| self.select(selection, &|_| true));
        if !links.is_one_way {
            self.network().block_udp(to.clone(), from.clone());
        }
        self.network().block_udp(from, to);
    }

    fn roll(&mut self, rolling: &Rolling) {
        let nodes = self.select(&rolling.nodes, &|up| up);
        for (batch, nodes) in nodes.chunks(rolling.batch as usize).enumerate() {
            let stops = self.now() + rolling.gap * batch as u64;
            for node in nodes {
                let how = if rolling.empty { Start::Wiped } else { Start::Recovered };
                self.schedule_restart(*node, stops, stops + rolling.down, how);
            }
        }
    }

    /// Returns the nodes in `selection` for which `fits(is_up)` is true.
    pub(super) fn select(&self, selection: &Selection, fits: &dyn Fn(bool) -> bool) -> Vec<NodeId> {
        let settings = self.settings();
        let mut dice = Dice::new(u64::from(settings.seed), Purpose::Command, self.executed() as u64);
        let zone = |node| network::zone(node, settings.int("zones"), settings.nodes);
        selection.nodes(settings.nodes, &zone, &|node| fits(self.is_up(node)), &mut dice)
    }
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Returns the nodes in `selection`, using the same random draws as the latest command. The result can differ from
    /// that command's if it started or stopped nodes.
    pub(crate) fn selected(&self, selection: &Selection, only_up: bool) -> Vec<NodeId> {
        <dyn Control>::select(self, selection, &|up| up || !only_up)
    }
}

/// Validates a command against a protocol and its settings.
///
/// # Errors
///
/// Returns an error if the protocol does not support the command, if the command names a node, zone, setting or value
/// that does not exist, or if it has no meaning under the run's clock.
pub fn check<P: Protocol>(protocol: &P, settings: &Settings, command: &Command) -> Result<(), Problem> {
    if is_add_node(command) && protocol.recording().is_some() {
        return Err(growth::refusal("these are real nodes, and only a simulated cluster can grow on command"));
    }
    let (deeds, messages) = (protocol.info().deeds, &protocol.messages());
    let can_add_nodes = protocol.can_add_nodes();
    check_command(
        &Vocabulary { deeds, messages, can_add_nodes, check: &|order| protocol.check(order) },
        settings,
        command,
    )
}

/// The parts of a protocol that command validation needs, with the protocol's type erased.
struct Vocabulary<'a> {
    deeds: &'a [Deed<'a>],
    messages: &'a [MessageKind<'a>],
    can_add_nodes: bool,
    check: &'a dyn Fn(Order<'_>) -> Result<(), Problem>,
}

fn check_command(protocol: &Vocabulary<'_>, settings: &Settings, command: &Command) -> Result<(), Problem> {
    // For `add-node 7`, report the correct usage rather than that node 7 does not exist.
    if let Command::Custom(custom) = command
        && custom.deed == "add-node"
    {
        check_own(protocol, custom)?;
    }
    let zones = settings.int("zones");
    command.selections().into_iter().try_for_each(|selection| selection.check(settings.nodes, zones))?;
    match command {
        Command::Set(name, value) => {
            let knob = settings.knob(name)?;
            if !knob.live {
                let message =
                    format!("{} can only be set before a run starts. Start a new run to change it.", knob.label);
                return Err(Problem::new(name, message));
            }
            let mut reconfigured = settings.clone();
            reconfigured.set(name, value)?;
            check_clock(&reconfigured)
        }
        Command::Inject(_, Some(_)) => (protocol.check)(Order::Tell(Update::default())),
        Command::AddNode(_) => growth::check_support(protocol.can_add_nodes, settings),
        Command::Remove(_) => (protocol.check)(Order::Remove),
        Command::Cut(links) if !links.is_one_way => links.check(),
        Command::Restore(links) => links.check(),
        Command::Drop(target) => target.check(protocol.messages),
        Command::Custom(custom) => check_own(protocol, custom),
        Command::Delay(..) | Command::Slow(..) if Clock::new(settings).period().is_some() => {
            Err(round_clock_error("command"))
        }
        Command::Delay(.., latency) => check_as(settings, "latency", &latency.to_string()),
        Command::Slow(_, handling) => check_as(settings, "handling", &handling.to_string()),
        Command::Rolling(Rolling { gap, down, .. }) if *gap.max(down) > MAX_ROLLING_DELAY => {
            let message = format!("Rolling restart delays must be at most {MAX_ROLLING_DELAY}, not {}.", gap.max(down));
            Err(Problem::new("command", message))
        }
        _ => Ok(()),
    }
}

/// Checks that `value`, which a command applies to some nodes, would be valid for the cluster-wide setting `knob`.
fn check_as(settings: &Settings, knob: &str, value: &str) -> Result<(), Problem> {
    let read = settings.knob(knob)?.parse(value);
    read.map(|_| ()).map_err(|problem| Problem::new("command", problem.message))
}

/// Returns an error if the settings combine a processing time or a link capacity with a round-based clock, under which
/// messages take no time.
pub fn check_clock(settings: &Settings) -> Result<(), Problem> {
    if Clock::new(settings).period().is_some() && machine::wanted(settings) {
        let field = if settings.whole("capacity") > 0 { "capacity" } else { "handling" };
        return Err(round_clock_error(field));
    }
    Ok(())
}

fn round_clock_error(field: &str) -> Problem {
    let message =
        "Messages take no time with a round-based clock. To use this, start a new run with the clock “timers”.";
    Problem::new(field, message)
}

/// Returns an error if the protocol has no such command, or if the arguments do not match its usage.
fn check_own(protocol: &Vocabulary<'_>, custom: &Custom) -> Result<(), Problem> {
    let deeds = protocol.deeds;
    let Some(deed) = deeds.iter().find(|deed| deed.name == custom.deed) else {
        if super::aliases::target(&custom.deed).is_some() {
            let usage = format!("Invalid arguments for “{0}”. Usage: “{0} NODES”.", custom.deed);
            return if custom.others.is_none() && custom.words.is_empty() {
                Ok(())
            } else {
                Err(Problem::new("command", usage))
            };
        }
        if let Some(usage) = usage(&custom.deed) {
            let name = &custom.deed;
            return Err(Problem::new("command", format!("Invalid arguments for “{name}”. Usage: “{usage}”.")));
        }
        return Err(unknown(&custom.deed, &deeds.iter().map(|deed| deed.name).collect::<Vec<_>>()));
    };
    let has_preposition = custom.others.as_ref().is_none_or(|(preposition, _)| deed.usage.contains(preposition));
    if !has_preposition || !deed.takes(&custom.words) {
        return Err(Problem::new(
            "command",
            format!("Invalid arguments for “{}”. Usage: “{}”.", deed.name, deed.usage),
        ));
    }
    (protocol.check)(Order::Do(Request { deed: &custom.deed, other: NodeId::NOBODY, words: &custom.words }))
}
