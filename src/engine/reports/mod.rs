//! State cards, gauges and graphs of a run. `www/views/reports.d.ts` describes their JSON.
//!
//! Only the cluster's progress after each action ([`explain`](crate::explain)) is recorded while a run plays. Any other
//! report reads the present state, and replays a copy of the run from a checkpoint for anything about the past. Times
//! in queries and results are microseconds.

mod broadcast;
mod cards;
pub mod code;
mod contents;
mod details;
mod exchanges;
mod explanations;
mod gauge;
mod graph;
mod latest_round;
mod load;
mod merkle;
mod neighbors;
mod preference_list;
mod progress;
mod sampler;
mod spreading;
mod versions;

pub use cards::NodeCard;
pub use contents::{MessageCard, Outcome};
pub use details::{EventId, FrameUpdates, LogDetails, MindDetails, NamedKnown, NamedUpdate, NodeDetails};
pub use exchanges::{
    ComparisonResult, ExchangeMessage, ExchangeOutcome, ExchangeView, Held, StateComparison, WriteStamp,
};
pub use gauge::{Gauge, Mark, MarkKind, Period, Threshold};
pub use graph::{Bar, BarPart, Edge, EdgeStyle, Graph, Layout, LegendEntry, Note, Vertex, VertexShape};
pub use latest_round::RoundMessage;
pub use load::{GossipPacket, HubLoad, LinkQueues, Load};
pub use progress::NodeProgress;
pub use spreading::Spreading;

use crate::explain::{PausedReplay, Replayer};
use crate::knob::Problem;
use crate::protocol::{NodeId, Protocol};
use crate::report::{Caption, DEFAULT_KEY, Detector};
use crate::sim::command::view::CommandView;
use crate::sim::history::History;
use crate::sim::query::{Ending, Until, World};
use crate::time::{Duration, Instant, instant};
use serde::{Deserialize, Serialize};

/// The maximum number of nodes that a query may list.
const MAX_NODES: usize = 32;
/// The maximum number of keys in the catalog.
const MAX_KEYS: usize = 32;
/// About how many events a report replays when the query sets no start.
const REPLAY_EVENTS: u64 = 200_000;

/// Answers queries about a run.
pub struct Reports<'a> {
    present: &'a dyn World,
    past: Replayer<'a>,
    replays: &'a Replays,
}

/// The copies of a run that reports keep between queries, so that they replay only what is new.
#[derive(Default)]
pub(super) struct Replays {
    samplers: sampler::Samplers,
    narrative: PausedReplay,
    exchanges: exchanges::KeptLog,
}

/// Selects a report. Each kind of report reads only some of the fields.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Query {
    /// The gauge or graph, as the [`Catalog`] names it.
    pub name: String,
    /// The nodes to show.
    pub nodes: Option<Vec<NodeId>>,
    /// The start of the period for a gauge or a list of messages; for cards and graphs, the time after which changes
    /// are marked.
    pub since: Option<f64>,
    /// The node whose failure detector is charted.
    pub observer: Option<NodeId>,
    /// The node that `observer` monitors.
    pub subject: Option<NodeId>,
    /// A stored key.
    pub key: Option<String>,
    /// A message's sender.
    pub from: Option<NodeId>,
    /// A message's receiver.
    pub to: Option<NodeId>,
    /// A message's kind.
    pub kind: Option<u8>,
    /// When a message was sent.
    pub sent_at: Option<f64>,
    /// The maximum number of messages to return.
    pub limit: Option<u32>,
}

/// The gauges and graphs that are available for a run, the most protocol-specific first.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ReportCatalog"))]
#[non_exhaustive]
pub struct Catalog {
    /// The gauges that [`Reports::gauge`] accepts.
    pub gauges: Vec<ReportInfo>,
    /// The graphs that [`Reports::graph`] accepts.
    pub graphs: Vec<ReportInfo>,
    /// The Code view's listings.
    pub listings: Vec<ReportInfo>,
    /// Some of the stored keys.
    pub keys: Vec<String>,
}

/// An entry of the [`Catalog`].
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ReportInfo {
    /// The name to use in a query.
    pub name: &'static str,
    /// The title to show in a menu.
    pub title: &'static str,
    /// The query fields that the report reads.
    #[cfg_attr(test, ts(type = "('observer' | 'subject' | 'nodes' | 'key')[]"))]
    pub parameters: &'static [&'static str],
}

impl<'a> Reports<'a> {
    pub(super) fn new<P: Protocol>(history: &'a History<P>, replays: &'a Replays) -> Self {
        let present = history.present();
        let checkpoint = Box::new(|at| Box::new(history.replay_from(at)) as _);
        Self { present, past: Replayer { present, checkpoint, paused: &replays.narrative }, replays }
    }

    /// Lists the gauges and graphs that this run has now.
    pub fn catalog(&self) -> Catalog {
        let keys = self.keys();
        let listings = self.present.listings().iter().map(|listing| info(listing.id, listing.title, &[])).collect();
        Catalog { gauges: self.gauges(), graphs: self.graphs(&keys), listings, keys }
    }

    /// Returns the run's commands, past and planned, in the order of its setup.
    pub fn commands(&self) -> Vec<CommandView> {
        self.present.commands().iter().map(|timed| CommandView::from(&timed.command)).collect()
    }

    /// Returns the protocol's own captions.
    pub fn captions(&self) -> &'static [Caption] {
        self.present.captions()
    }

    /// Returns why the run could end now under the condition `until`, ignoring any commands still to come.
    /// [`Until::All`] waits only for the watched update.
    pub fn ending(&self, until: Until) -> Option<Ending> {
        self.present.ending(until)
    }

    fn gauges(&self) -> Vec<ReportInfo> {
        let pair = &["observer", "subject"];
        let detector =
            self.present.mechanisms().detector.filter(|_| self.present.settings().nodes > 1).map(|kind| match kind {
                Detector::Phi(_) => info("detector", "Suspicion level φ", pair),
                Detector::Timeout(_) => info("detector", "Silence and timeout", pair),
                Detector::Suspicion => info("suspicion", "Suspicion timeout", pair),
            });
        let common = [info("informed", "Informed nodes", &[]), info("load", "Offered load per node", &["nodes"])];
        let error = self.present.estimate(NodeId::new(1)).map(|_| info("error", "Largest error", &[]));
        let queue =
            crate::sim::query::predicates::has_limited_links(self.present).then(|| info("queue", "Longest queue", &[]));
        let can_be_late = queue.is_some() && self.present.mechanisms().probe_deadline.is_some();
        let late_queues = can_be_late.then(|| info("late-queues", "Nodes whose queue makes acks late", &[]));
        error.into_iter().chain(detector).chain(common).chain(queue).chain(late_queues).collect()
    }

    fn graphs(&self, keys: &[String]) -> Vec<ReportInfo> {
        let (world, node) = (self.present, self.present.first_running());
        let key = keys.first().map_or(DEFAULT_KEY, String::as_str);
        let has_ring = world.placement(node, key).is_some();
        let has_clocks = world.nodes().any(|node| world.copies(node, key).iter().any(|row| !row.clock.is_empty()));
        let has_merkle = world.settings().nodes > 1 && world.merkle(node, node, key).is_some();
        let has_tree = !world.mechanisms().tree_repairs.is_empty();
        let broadcast = info("broadcast", "Broadcast tree", &[]);
        let all = [
            (has_tree, broadcast),
            (has_ring, info("preference-list", "Preference list", &["key"])),
            (has_clocks, info("versions", "Version history", &["key"])),
            (has_merkle, info("merkle", "Merkle trees", if has_ring { &["nodes", "key"] } else { &["nodes"] })),
            (true, info("neighbors", "Neighbors", &[])),
            (!has_tree, broadcast),
        ];
        all.into_iter().filter_map(|(exists, info)| exists.then_some(info)).collect()
    }

    /// Returns stored keys in alphabetical order, except that the default key comes first.
    fn keys(&self) -> Vec<String> {
        let mut keys = Vec::new();
        for key in self.present.nodes().flat_map(|node| self.present.keys(node)) {
            let rank = (key != DEFAULT_KEY, &key);
            if let Err(index) = keys.binary_search_by(|other: &String| (other != DEFAULT_KEY, other).cmp(&rank)) {
                keys.insert(index, key);
                keys.truncate(MAX_KEYS);
            }
        }
        keys
    }

    fn since(&self, query: &Query) -> Option<Instant> {
        query.since.map(|since| instant(since).min(self.present.now()))
    }

    /// Returns the time `rounds` ago, or a later one if that would replay more than [`REPLAY_EVENTS`].
    fn recent(&self, rounds: u64) -> Instant {
        let (now, round) = (self.present.now(), self.present.interval().micros());
        let affordable = now.micros().saturating_mul(REPLAY_EVENTS) / self.present.tally().events.max(1);
        now - Duration::from_micros(affordable.max(4 * round).min(rounds * round))
    }

    fn check(&self, query: &Query) -> Result<(), Problem> {
        if query.nodes().len() > MAX_NODES {
            let message = format!("Select at most {MAX_NODES} nodes, not {}.", query.nodes().len());
            return Err(Problem::new("nodes", message));
        }
        let single = [query.observer, query.subject, query.from, query.to];
        let mut all = query.nodes().iter().chain(single.iter().flatten());
        all.try_for_each(|node| super::exists(*node, self.present.settings().nodes))
    }
}

impl Query {
    fn nodes(&self) -> &[NodeId] {
        self.nodes.as_deref().unwrap_or_default()
    }
}

fn info(name: &'static str, title: &'static str, parameters: &'static [&'static str]) -> ReportInfo {
    ReportInfo { name, title, parameters }
}

fn find(available: &[ReportInfo], name: &str) -> Result<ReportInfo, Problem> {
    available.iter().find(|info| info.name == name).copied().ok_or_else(|| {
        let names: Vec<_> = available.iter().map(|info| info.name).collect();
        Problem::new("name", format!("This run has no report “{name}”. Choose one of: {}.", names.join(", ")))
    })
}
