//! Connects foca's packets, timers and member list to the simulator.

use crate::instance::{Id, Input, Instance};
use crate::packet;
use foca::{Config, State};
use gossip_workshop::knob::{Kind, Knob, Problem};
use gossip_workshop::protocol::*;
use gossip_workshop::{
    belief::Census, fingerprint::Fingerprint, kit::views::Views, settings::Settings, time::Duration,
};
use std::{borrow::Cow, collections::BTreeMap, rc::Rc};

/// The cluster size is limited because every node holds a full member list, which is scanned after each event.
const MAX_NODES: u32 = 500;

const PRESET: Knob = Knob {
    name: "preset",
    label: "Preset",
    help: "Which of foca's configurations to use. The WAN preset probes less often and waits longer.",
    source: "foca: Config::new_lan and Config::new_wan",
    default: "lan",
    kind: Kind::Choice(&["lan", "wan"]),
    group: "detector",
    live: false,
};

#[derive(Clone)]
pub struct Foca {
    config: Config,
    nodes: u32,
}

#[derive(Clone, Default)]
pub struct Node {
    /// The running foca instance, or `None` while the process is down.
    instance: Option<Instance>,
    /// foca's pending timers. The simulator's timers must be `Copy`, so they hold only a key into this map.
    timers: BTreeMap<u64, foca::Timer<Id>>,
    next_timer: u64,
    /// A hash of all packets sent, which stands in for foca's private state.
    sent: Fingerprint,
}

#[derive(Clone, Copy)]
pub struct Timer {
    key: u64,
    describe: fn(&Foca) -> Alarm<'static>,
}

/// One cell of the belief matrix: the status that one node holds for another.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Cell(Belief);

impl From<Cell> for Belief {
    fn from(cell: Cell) -> Self {
        cell.0
    }
}

impl From<Cell> for u32 {
    fn from(cell: Cell) -> Self {
        cell.0 as u32
    }
}

fn duration(time: std::time::Duration) -> Duration {
    Duration::from_micros(time.as_micros() as u64)
}

fn describe(timer: &foca::Timer<Id>) -> fn(&Foca) -> Alarm<'static> {
    use foca::Timer::*;
    match timer {
        ProbeRandomMember(_) => |foca| Alarm::turn("probe", duration(foca.config.probe_period)),
        SendIndirectProbe { .. } => |_| Alarm::awaits("ack timeout"),
        ChangeSuspectToDown { .. } => |_| Alarm::awaits("suspicion timeout"),
        PeriodicAnnounce(_) | PeriodicAnnounceDown(_) => |_| Alarm::once("announce"),
        PeriodicGossip(_) => |_| Alarm::once("gossip"),
        RemoveDown(_) => |_| Alarm::once("forget a dead member"),
    }
}

impl Foca {
    fn handle(&self, node: &mut Node, ctx: &mut Context<'_, Self>, from: NodeId, input: Input) {
        // The members of a real cluster started at different times, so they do not probe in step.
        let phase = if matches!(input, Input::Bootstrap(_)) { ctx.dice.unit() } else { 1.0 };
        let instance = node.instance.as_mut().expect("handlers run only after start");
        let mut outputs = instance.handle(input);
        self.report_beliefs(instance, ctx, from);
        while let Some((to, packet)) = outputs.to_send() {
            packet.iter().for_each(|&byte| node.sent.add(byte.into()));
            // The recipient can be an earlier identity of this node.
            if to.node != ctx.me {
                ctx.send(to.node, packet[..].into());
            }
        }
        while let Some((after, timer)) = outputs.to_schedule() {
            ctx.set_timer(duration(after.mul_f64(phase)), Timer { key: node.next_timer, describe: describe(&timer) });
            node.timers.insert(node.next_timer, timer);
            node.next_timer += 1;
        }
    }

    /// Copies the member list into the belief matrix. Foca's notifications are not enough, because they omit suspicion.
    fn report_beliefs(&self, instance: &mut Instance, ctx: &mut Context<'_, Self>, source: NodeId) {
        let mut beliefs = vec![Belief::Unknown; self.nodes as usize];
        for member in instance.members() {
            beliefs[member.id().node.index()] = match member.state() {
                State::Alive => Belief::Alive,
                State::Suspect => Belief::Suspect,
                State::Down => Belief::Dead,
            };
        }
        beliefs[ctx.me.index()] = Belief::Alive;
        for (subject, belief) in (1..).map(NodeId::new).zip(beliefs) {
            if ctx.commons.get(ctx.me, subject) != Cell(belief) {
                ctx.commons.set(ctx.me, subject, Cell(belief));
                if subject != ctx.me {
                    ctx.note(Note::Believes { subject, belief, source });
                }
            }
        }
    }
}

impl Protocol for Foca {
    const INFO: Info = Info {
        name: "foca",
        label: "foca",
        help: "SWIM membership, run by the unmodified foca crate. It spreads no updates.",
        knobs: &[PRESET],
        messages: packet::KINDS,
        tells_crashes: true,
        ..Info::PLAIN
    };

    type Node = Node;
    type Message = Rc<[u8]>;
    type Timer = Timer;
    type Commons = Views<Cell>;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        let nodes = settings.nodes;
        if nodes > MAX_NODES {
            return Err(Problem::new(
                "nodes",
                format!("The foca example runs at most {MAX_NODES} nodes, not {nodes}."),
            ));
        }
        let preset = if settings.choice(PRESET.name) == "lan" { Config::new_lan } else { Config::new_wan };
        Ok(Self { config: preset(nodes.try_into().expect("a run has at least one node")), nodes })
    }

    fn node(&self, _: NodeId) -> Node {
        Node::default()
    }

    fn start(&self, node: &mut Node, ctx: &mut Context<'_, Self>, how: Start) {
        let generation = if how == Start::First { 0 } else { ctx.steady.micros() };
        node.instance = Some(Instance::new(Id { node: ctx.me, generation }, self.config.clone(), ctx.dice.bits()));
        if how == Start::First {
            ctx.commons.found(self.nodes, self.nodes, Cell(Belief::Alive));
            self.handle(node, ctx, NodeId::NOBODY, Input::Bootstrap(self.nodes as usize));
        } else {
            for &peer in ctx.choose(3).iter() {
                self.handle(node, ctx, NodeId::NOBODY, Input::Announce(peer));
            }
        }
    }

    fn crashed(&self, me: NodeId, node: &mut Node, beliefs: &mut Views<Cell>) {
        *node = Node::default();
        beliefs.forget(me);
    }

    fn timer(&self, node: &mut Node, ctx: &mut Context<'_, Self>, timer: Timer) {
        let timer = node.timers.remove(&timer.key).expect("a timer fires once");
        self.handle(node, ctx, NodeId::NOBODY, Input::Timer(timer));
    }

    fn alarm(&self, timer: Timer) -> Alarm<'_> {
        (timer.describe)(self)
    }

    fn message(&self, node: &mut Node, ctx: &mut Context<'_, Self>, from: NodeId, packet: &Rc<[u8]>) {
        self.handle(node, ctx, from, Input::Data(packet.clone()));
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        match order {
            // Accept and ignore `inject`, because sweeps and contract tests send it to every protocol.
            Order::Inject => Ok(()),
            _ => Err(Problem::new("command", "The foca example tracks membership only. It stores no values.")),
        }
    }

    fn order(&self, _: &mut Node, _: &mut Context<'_, Self>, _: Order<'_>) {}

    fn wire(&self, packet: &Rc<[u8]>) -> Wire {
        Wire { kind: packet::kind(packet), payload: packet.len() as u32, tells: false, opens: true, stream: false }
    }

    fn belief(&self, beliefs: &Views<Cell>, observer: NodeId, subject: NodeId) -> Belief {
        beliefs.get(observer, subject).0
    }

    fn census<'a>(&self, beliefs: &'a Views<Cell>) -> Option<Cow<'a, Census>> {
        Some(Cow::Borrowed(beliefs.census()))
    }

    fn view(&self, _: &Node) -> View {
        View::default()
    }

    fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
        hasher.add(node.sent.value());
    }

    fn fingerprint_commons(&self, beliefs: &Views<Cell>, hasher: &mut Fingerprint) {
        beliefs.fingerprint(hasher);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, beliefs: &Views<Cell>) -> usize {
        nodes.flat_map(|node| &node.instance).map(Instance::size).sum::<usize>() + beliefs.size()
    }
}
