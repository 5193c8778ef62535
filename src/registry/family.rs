//! One enum over several protocols, so that they share a single compiled copy of the simulator.
//!
//! The simulator is generic over the protocol. Each instantiation is faster than dispatching at run time, but adds
//! about 90 kB of code. The protocols here do not need that speed in interactive runs, so [`Family`] wraps their nodes,
//! messages and timers in enums, and forwards every call.

mod effects;
mod reporter;

use crate::belief::{Census, Countdown, StatusCounts};
use crate::fingerprint::Fingerprint;
use crate::knob::{Problem, Zero};
use crate::protocol::{
    Alarm, Belief, Connection, Context, Info, Knowledge, MessageKind, NodeId, Note, Order, Priority, Protocol, Range,
    Reporter, Ring, Silence, Start, Update, View, Wire,
};
use crate::protocols::{anti_entropy, cassandra, central, dynamo, heartbeats, mail, push_sum, riak};
use crate::report::listing::Listing;
use crate::report::{
    Caption, Card, ClientRequest, Clients, Clocks, Estimate, ExchangeStep, ExpectedLookup, Fact, Holding, Intent,
    Leadership, LookupResult, Mechanisms, MembershipChanges, Merkle, Origin, Placement, Progress, Reading, ReplyKind,
    Row, Service, ServiceCatalog, TradeOff, Unavailability, Version,
};
use crate::settings::Settings;
use crate::time::Duration;
use crate::topology::Topology;
use effects::run_handler;
use std::borrow::Cow;

type Ctx<'a> = Context<'a, Family>;

/// Panics because a node, message or timer belongs to another protocol than the run's.
fn wrong_protocol() -> ! {
    unreachable!("all nodes of a run have its protocol")
}

/// Unwraps the given variant of a node, message or timer. Panics on any other variant.
macro_rules! own {
    ($variant:path, $any:expr) => {
        if let $variant(own) = $any { own } else { wrong_protocol() }
    };
}

/// Calls [`run_handler`] with the shared storage and the enum variants of the named protocol.
macro_rules! run_handler {
    ($name:ident: $protocol:ty, $ctx:ident, $handler:expr) => {
        run_handler::<$protocol>($ctx, |commons| &mut commons.$name, Message::$name, Timer::$name, |$ctx| $handler)
    };
}

macro_rules! family {
    ($($name:ident: $protocol:ty,)*) => {
        /// Any of the protocols that share one compiled simulator.
        #[derive(Clone)]
        pub enum Family { $($name($protocol),)* }

        /// The node state of any of these protocols.
        #[derive(Clone)]
        pub enum Node { $($name(<$protocol as Protocol>::Node),)* }

        /// A message of any of these protocols.
        #[derive(Clone)]
        pub enum Message { $($name(<$protocol as Protocol>::Message),)* }

        /// The shared storage of each of these protocols. A run uses only its own protocol's field.
        #[derive(Clone, Default)]
        #[allow(non_snake_case)]
        pub struct Commons { $($name: <$protocol as Protocol>::Commons,)* }

        /// A timer of any of these protocols.
        #[derive(Clone, Copy)]
        pub enum Timer { $($name(<$protocol as Protocol>::Timer),)* }

        impl Protocol for Family {
            /// The name is empty, because the run's setup selects the actual protocol.
            const INFO: Info = Info::PLAIN;

            type Node = Node;
            type Message = Message;
            type Timer = Timer;
            type Commons = Commons;

            fn new(settings: &Settings) -> Result<Self, Problem> {
                match &*settings.protocol {
                    $(name if name == <$protocol>::INFO.name => <$protocol>::new(settings).map(Self::$name),)*
                    _ => wrong_protocol(),
                }
            }

            fn reconfigured(&self, settings: &Settings) -> Result<Self, Problem> {
                match self { $(Self::$name(protocol) => protocol.reconfigured(settings).map(Self::$name),)* }
            }

            fn info(&self) -> &'static Info {
                match self { $(Self::$name(one) => one.info(),)* }
            }

            fn can_add_nodes(&self) -> bool {
                match self { $(Self::$name(one) => one.can_add_nodes(),)* }
            }

            fn grow(&self, nodes: &mut dyn Iterator<Item = &mut Node>, commons: &mut Commons) {
                match self {
                    $(Self::$name(one) => one.grow(&mut nodes.map(|any| own!(Node::$name, any)), &mut commons.$name),)*
                }
            }

            fn messages(&self) -> Cow<'_, [MessageKind<'_>]> {
                match self { $(Self::$name(protocol) => protocol.messages(),)* }
            }

            fn check(&self, order: Order<'_>) -> Result<(), Problem> {
                match self { $(Self::$name(protocol) => protocol.check(order),)* }
            }

            fn node(&self, me: NodeId) -> Node {
                match self { $(Self::$name(protocol) => Node::$name(protocol.node(me)),)* }
            }

            fn wiped(&self, me: NodeId) -> Node {
                match self { $(Self::$name(protocol) => Node::$name(protocol.wiped(me)),)* }
            }

            fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
                match self { $(Self::$name(protocol) => run_handler!($name: $protocol, ctx, protocol.start(own!(Node::$name, node), ctx, how)),)* }
            }

            fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, timer: Timer) {
                match self {
                    $(Self::$name(protocol) => run_handler!($name: $protocol, ctx, protocol.timer(own!(Node::$name, node), ctx, own!(Timer::$name, timer))),)*
                }
            }

            fn alarm(&self, timer: Timer) -> Alarm<'_> {
                match self { $(Self::$name(protocol) => protocol.alarm(own!(Timer::$name, timer)),)* }
            }

            fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
                match self {
                    $(Self::$name(protocol) => run_handler!($name: $protocol, ctx, protocol.message(own!(Node::$name, node), ctx, from, own!(Message::$name, message))),)*
                }
            }

            fn defer(&self, message: &mut Message) -> Vec<(Priority, Message)> {
                match self {
                    $(Self::$name(protocol) => {
                        let pieces = protocol.defer(own!(Message::$name, message)).into_iter();
                        pieces.map(|(priority, part)| (priority, Message::$name(part))).collect()
                    })*
                }
            }

            fn keeps_connections(&self) -> bool {
                match self { $(Self::$name(protocol) => protocol.keeps_connections(),)* }
            }

            fn refused(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: NodeId) {
                match self { $(Self::$name(protocol) => run_handler!($name: $protocol, ctx, protocol.refused(own!(Node::$name, node), ctx, to)),)* }
            }

            fn connection(&self, node: &Node, message: &Message) -> Connection {
                match self {
                    $(Self::$name(one) => one.connection(own!(Node::$name, node), own!(Message::$name, message)),)*
                }
            }

            fn recipients(&self, update: Update) -> Option<Vec<NodeId>> {
                match self { $(Self::$name(one) => one.recipients(update),)* }
            }

            fn timed_out(&self, node: &mut Node, ctx: &mut Ctx<'_>, peer: NodeId) {
                match self {
                    $(Self::$name(one) => run_handler!($name: $protocol, ctx, one.timed_out(own!(Node::$name, node), ctx, peer)),)*
                }
            }

            fn order(&self, node: &mut Node, ctx: &mut Ctx<'_>, order: Order<'_>) {
                match self { $(Self::$name(protocol) => run_handler!($name: $protocol, ctx, protocol.order(own!(Node::$name, node), ctx, order)),)* }
            }

            fn adapt(&self, before: &Self, node: &mut Node, ctx: &mut Ctx<'_>) {
                match self {
                    $(Self::$name(protocol) => run_handler!($name: $protocol, ctx, protocol.adapt(own!(Self::$name, before), own!(Node::$name, node), ctx)),)*
                }
            }

            fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Commons) {
                match self { $(Self::$name(protocol) => protocol.crashed(me, own!(Node::$name, node), &mut commons.$name),)* }
            }

            fn wire(&self, message: &Message) -> Wire {
                match self { $(Self::$name(protocol) => protocol.wire(own!(Message::$name, message)),)* }
            }

            fn corrupted(&self, message: &Message) -> Option<Message> {
                match self { $(Self::$name(protocol) => protocol.corrupted(own!(Message::$name, message)).map(Message::$name),)* }
            }

            fn carries(&self, message: &Message, update: Update) -> bool {
                match self { $(Self::$name(protocol) => protocol.carries(own!(Message::$name, message), update),)* }
            }

            fn is_skippable(&self, message: &Message) -> bool {
                match self { $(Self::$name(protocol) => protocol.is_skippable(own!(Message::$name, message)),)* }
            }

            fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
                match self { $(Self::$name(protocol) => protocol.knowledge(own!(Node::$name, node), update),)* }
            }

            fn spreading(&self, node: &Node) -> u32 {
                match self { $(Self::$name(protocol) => protocol.spreading(own!(Node::$name, node)),)* }
            }

            fn belief(&self, commons: &Commons, observer: NodeId, subject: NodeId) -> Belief {
                match self { $(Self::$name(protocol) => protocol.belief(&commons.$name, observer, subject),)* }
            }

            fn census<'a>(&self, commons: &'a Commons) -> Option<Cow<'a, Census>> {
                match self { $(Self::$name(protocol) => protocol.census(&commons.$name),)* }
            }

            fn status_counts(&self, commons: &Commons, subject: NodeId) -> Option<StatusCounts> {
                match self { $(Self::$name(protocol) => protocol.status_counts(&commons.$name, subject),)* }
            }

            fn next_merged_write(&self, me: NodeId, node: &Node) -> Option<Update> {
                match self { $(Self::$name(protocol) => protocol.next_merged_write(me, own!(Node::$name, node)),)* }
            }

            fn silence(&self) -> Silence {
                match self { $(Self::$name(protocol) => protocol.silence(),)* }
            }

            fn zero_meaning(settings: &Settings, setting: &str) -> Option<Zero> {
                match &*settings.protocol {
                    $(name if name == <$protocol>::INFO.name => <$protocol>::zero_meaning(settings, setting),)*
                    _ => wrong_protocol(),
                }
            }

            fn horizon(settings: &Settings) -> Option<Duration> {
                match &*settings.protocol {
                    $(name if name == <$protocol>::INFO.name => <$protocol>::horizon(settings),)*
                    _ => wrong_protocol(),
                }
            }

            fn group(&self, node: &Node) -> usize {
                match self { $(Self::$name(protocol) => protocol.group(own!(Node::$name, node)),)* }
            }

            fn ring(&self) -> Option<Ring> {
                match self { $(Self::$name(protocol) => protocol.ring(),)* }
            }

            fn ranges(&self, me: NodeId, node: &Node, commons: &Commons) -> Vec<(Range, bool)> {
                match self { $(Self::$name(protocol) => protocol.ranges(me, own!(Node::$name, node), &commons.$name),)* }
            }

            fn view(&self, node: &Node) -> View {
                match self { $(Self::$name(protocol) => protocol.view(own!(Node::$name, node)),)* }
            }

            fn reporter(&self) -> &dyn Reporter<Self> {
                self
            }

            fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
                match self { $(Self::$name(protocol) => protocol.fingerprint(own!(Node::$name, node), hasher),)* }
            }

            fn fingerprint_commons(&self, commons: &Commons, hasher: &mut Fingerprint) {
                match self { $(Self::$name(protocol) => protocol.fingerprint_commons(&commons.$name, hasher),)* }
            }

            fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Commons) -> usize {
                match self {
                    $(Self::$name(protocol) => protocol.heap(nodes.map(|node| own!(Node::$name, node)), &commons.$name),)*
                }
            }
        }

        reporter::forward_reporter!($($name: $protocol,)*);
    };
}

macro_rules! family_with {
    ($($optional:tt)*) => {
        family! {
            AntiEntropy: anti_entropy::AntiEntropy,
            Mail: mail::Mail,
            Central: central::Central,
            PushSum: push_sum::PushSum,
            GossipedHeartbeats: heartbeats::GossipedHeartbeats,
            Dynamo: dynamo::Dynamo,
            Cassandra: cassandra::Cassandra,
            Riak: riak::Riak,
            $($optional)*
        }
    };
}

#[cfg(feature = "python")]
family_with!(Program: crate::protocols::program::Program,);
#[cfg(not(feature = "python"))]
family_with!();

#[cfg(feature = "python")]
impl Family {
    /// Returns the value of a variable in a node's Python program, or `None` if the protocol is not `program`.
    pub fn read(&self, node: &Node, variable: &str) -> Option<small_python::Data> {
        match (self, node) {
            (Self::Program(program), Node::Program(node)) => program.read(node, variable),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    /// Most trait methods have defaults, so the compiler would not notice one that `Family` fails to forward.
    #[test]
    fn family_forwards_every_trait_method() {
        let named = |text: &'static str| {
            let functions = text.lines().filter_map(|line| line.trim_start().strip_prefix("fn "));
            functions.filter_map(|function| function.split(['(', '<']).next()).collect::<Vec<_>>()
        };
        let methods = |source: &'static str, start: &str, end: &str| {
            let (_, rest) = source.split_once(start).expect(start);
            named(rest.split_once(end).expect("the closing brace").0)
        };
        // `Family` does not forward these methods: none of its protocols has a fast path or replays a recording.
        let without = ["fast_path", "recording"];
        let traits =
            [("Protocol", include_str!("../protocol/mod.rs")), ("Reporter", include_str!("../protocol/reporter.rs"))];
        for (name, source) in traits {
            let family = concat!(include_str!("family.rs"), include_str!("family/reporter.rs"));
            let forwarded = methods(family, &format!("impl {name}"), "\n        }\n");
            let mut missing = methods(source, &format!("pub trait {name}"), "\n}\n");
            missing.retain(|method| !without.contains(method) && !forwarded.contains(method));
            assert!(missing.is_empty(), "Family does not forward these methods of {name}: {missing:?}");
        }
    }
}
