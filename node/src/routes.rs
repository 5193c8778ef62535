//! A node's HTTP routes.

use crate::http::{Answer, Reply, Request};
use crate::page::Page;
use std::str::FromStr;
use std::sync::Arc;
use tokio::sync::oneshot::{Sender, channel};

/// A request that the HTTP thread passes on to the node's main loop.
#[derive(Debug)]
pub enum Question {
    /// Requests the node's state, optionally with the version history of one writer.
    State(Option<u32>),
    Update,
    Leave,
    /// JSON gossip, and the ID that its sender claims, if any.
    Gossip(Vec<u8>, Option<u32>),
    /// A protocol message sent over HTTP, because it is too long for a datagram or belongs on a stream, and for how
    /// many more microseconds its sender waits for a reply.
    Message(Vec<u8>, Option<u64>),
    /// Subscribes to the node's event stream.
    Watch,
}

/// A request for the node, with the channel for its reply.
pub type Asked = (Question, Sender<Reply>);

/// Routes an HTTP request. Calls `node` to pass it to the main loop if the reply depends on the node's state.
pub async fn answer(request: Request, page: Arc<Page>, node: impl FnOnce(Asked)) -> Reply {
    let question = match (request.method.as_str(), request.path.as_str()) {
        ("GET", "/") if request.wants_page => return Reply::Answer(page.read("data-node")),
        ("GET", "/" | "/state") => Question::State(request.history_of),
        ("GET", "/events") => Question::Watch,
        ("POST", "/update") => Question::Update,
        ("POST", "/leave") => Question::Leave,
        ("POST", "/gossip") => Question::Gossip(request.body, parameter(&request.query, "from=")),
        ("POST", "/letter") => Question::Message(request.body, parameter(&request.query, "within=")),
        (method, path) => {
            let routes = "GET /, /state or /events, or POST /update, /leave or /gossip";
            return Reply::Answer(Answer::refuse(404, format!("No route for {method} {path}. Use {routes}.")));
        }
    };
    let (reply, answer) = channel();
    node((question, reply));
    answer.await.unwrap_or_else(|_| Reply::Answer(Answer::refuse(400, "This node is shutting down.")))
}

/// Returns the first valid value that follows `prefix` in a query string.
fn parameter<T: FromStr>(query: &str, prefix: &str) -> Option<T> {
    query.split('&').find_map(|pair| pair.strip_prefix(prefix)?.parse().ok())
}
