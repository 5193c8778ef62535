//! Service discovery: which node runs which service, and what a lookup finds.

use crate::names::NodeId;
use serde::Serialize;

/// Describes a protocol's services. Node n runs service (n - 1) mod `count` + 1, and `inject` renews its registration.
#[derive(Clone, Debug, PartialEq, Serialize)]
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
