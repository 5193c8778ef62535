//! The facts about a protocol that hold until a setting or the cluster's size changes.

use super::{Detector, Direction, Quorums, Services, StopRule};
use crate::ids::NodeId;
use crate::settings::Settings;
use crate::time::Duration;

/// How a protocol works under its current settings. Reports use this to choose what to track and which rules to state.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Mechanisms {
    // Spreading updates
    /// The length of a round, if updates spread by periodic gossip. The page then charts the spread per round.
    pub gossip_interval: Option<Duration>,
    /// Which way updates travel when a node contacts a neighbor. It matters only where links are one-way.
    pub direction: Direction,
    /// How many random peers each node asks for rumors in every round.
    pub pull_fanout: Option<u32>,
    /// Whether those requests also carry the sender's own rumors.
    pub is_push_pull: bool,
    /// The rule by which nodes stop spreading an update, if the page should show one.
    pub stop_rule: Option<StopRule>,
    /// The node through which every update must pass, if there is one.
    pub hub: Option<NodeId>,
    /// Whether nodes pass on updates that others wrote.
    pub relays: bool,
    /// Whether a node forwards an update only while it considers the writer alive.
    pub needs_live_writer: bool,
    /// Whether nodes send only in response to a message or a command, so that an empty network stays empty.
    pub is_reactive: bool,
    /// The names of the message kinds that repair a broadcast tree.
    pub tree_repairs: &'static [&'static str],

    // Membership
    /// The kind of failure detector, if it can be charted.
    pub detector: Option<Detector>,
    /// The minimum timeout of a [`Detector::Suspicion`], or, without a `detector`, how long a node can be silent before
    /// it is declared dead. “What if” scales its measurements and faults by this time.
    pub suspicion_timeout: Duration,
    /// How long a healthy node waits for any ack of a probe before it suspects the target, if nodes probe.
    pub probe_deadline: Option<Duration>,
    /// If membership follows memberlist's rules, how many times a node sends each membership update at most.
    pub retransmit_limit: Option<u32>,
    /// Whether confirmations shorten a suspicion's timeout, as in Lifeguard.
    pub has_confirmations: bool,
    /// If updates spread by gossip, for how long it still goes to a member that was marked dead.
    pub gossip_to_the_dead: Option<Duration>,
    /// The configured seed nodes, if an added node uses its contact in their place.
    pub seeds: Option<Vec<NodeId>>,

    // Serving clients
    /// How many nodes must answer a request, if the protocol is a store.
    pub quorums: Option<Quorums>,
    /// The services that nodes register and look up, if the protocol has any.
    pub services: Option<Services>,
    /// The plural noun, such as “servers”, for an update's [`recipients`](crate::protocol::Protocol::recipients) and
    /// for the voters in an election.
    pub noun: &'static str,
}

impl Mechanisms {
    /// Describes a protocol whose nodes relay updates in both directions, once per `interval` if that is a setting.
    pub fn new(settings: &Settings) -> Self {
        Self {
            gossip_interval: settings.has("interval").then(|| settings.time("interval")),
            direction: Direction::PushPull,
            pull_fanout: None,
            is_push_pull: false,
            stop_rule: None,
            hub: None,
            relays: true,
            needs_live_writer: false,
            is_reactive: false,
            tree_repairs: &[],
            detector: None,
            suspicion_timeout: Duration::ZERO,
            probe_deadline: None,
            retransmit_limit: None,
            has_confirmations: false,
            gossip_to_the_dead: None,
            seeds: None,
            quorums: None,
            services: None,
            noun: "nodes",
        }
    }
}
