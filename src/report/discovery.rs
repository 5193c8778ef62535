//! Service discovery: which node runs which service, and what a lookup finds.

use crate::ids::NodeId;
use crate::time::Instant;
use serde::Serialize;

/// Describes a protocol's services. Node n runs service (n - 1) mod `count` + 1, and `inject` renews its registration.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Services {
    /// The number of services.
    pub count: u32,
    /// The command that looks up a service. Its first argument, if it has any, is the service's number.
    pub command: &'static str,
    /// The name of the message kind that carries a lookup.
    pub request: &'static str,
    /// The name of the message kind that carries its result.
    pub reply: &'static str,
}

impl Services {
    /// Declares `count` services, with the names of the lookup's command and messages.
    pub const fn new(count: u32, command: &'static str, request: &'static str, reply: &'static str) -> Self {
        Self { count, command, request, reply }
    }
}

/// A server's catalog rows for one service, as they were when it answered a lookup.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LookupResult {
    /// The node that asked.
    pub asker: NodeId,
    /// The number of the service.
    pub service: u32,
    /// The server that answered, or 0 if none did.
    pub server: NodeId,
    /// The server at which the lookup timed out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub silent_server: Option<NodeId>,
    /// The nodes that the reply lists.
    pub passing: Vec<NodeId>,
    /// The nodes that the reply leaves out, because their health check has failed.
    pub critical: Vec<NodeId>,
    /// Those of `passing` that were down when the reply arrived, or are down while it travels. Set by the engine.
    pub down: Vec<NodeId>,
}

/// The correct result of a service lookup. The engine filters out the nodes that are down.
#[derive(Clone, Debug)]
pub struct ExpectedLookup {
    /// All nodes that provide the service, whether they are up or not.
    pub right: Vec<NodeId>,
    /// When the node's lookup completed.
    pub at: Instant,
}

/// One node's part in service discovery.
pub trait ServiceCatalog {
    /// Returns whether this node's catalog lists `agent` as passing rather than critical, or `None` if as neither.
    fn is_passing(&self, agent: NodeId) -> Option<bool>;

    /// Returns the agents that this node has marked critical in the catalog as its leader, oldest first.
    fn marked_critical(&self) -> &[NodeId];

    /// Returns the result of the service lookup that this node has just reported as `reply`.
    fn lookup_result(&self, reply: &str) -> Option<LookupResult>;

    /// Returns whether a client is waiting for this node to answer a query. Reads and writes listed in
    /// [`requests`](crate::protocol::Reporter::requests) do not count.
    fn has_pending_query(&self) -> bool;
}
