//! A node's HTTP routes.

use crate::http::{Answer, Reply, Request};
use crate::page::Page;
use std::sync::Arc;
use tokio::sync::oneshot::{Sender, channel};

/// What only the node itself can answer.
#[derive(Debug)]
pub enum Question {
    /// The state, optionally with the history of one writer.
    State(Option<u32>),
    Update,
    Leave,
    /// Updates, in JSON, and who says that it sends them.
    Gossip(Vec<u8>, Option<u32>),
    /// A message too long for a datagram, or one that must not be lost.
    Letter(Vec<u8>),
    /// Somebody wants to hear of everything from now on.
    Watch,
}

/// A question, and where the answer goes.
pub type Asked = (Question, Sender<Reply>);

/// What a node answers; `node` hands it a question.
pub async fn answer(request: Request, page: Arc<Page>, node: impl FnOnce(Asked)) -> Reply {
    let question = match (request.method.as_str(), request.path.as_str()) {
        ("GET", "/") if request.wants_page => return Reply::Answer(page.read("data-node")),
        ("GET", "/" | "/state") => Question::State(request.history_of),
        ("GET", "/events") => Question::Watch,
        ("POST", "/update") => Question::Update,
        ("POST", "/leave") => Question::Leave,
        ("POST", "/gossip") => {
            let from = request.query.split('&').find_map(|pair| pair.strip_prefix("from=")?.parse().ok());
            Question::Gossip(request.body, from)
        }
        ("POST", "/letter") => Question::Letter(request.body),
        (method, path) => {
            let routes = "GET /, /state or /events, or POST /update, /leave or /gossip";
            return Reply::Answer(Answer::refuse(404, format!("No route for {method} {path}. Use {routes}.")));
        }
    };
    let (reply, answer) = channel();
    node((question, reply));
    answer.await.unwrap_or_else(|_| Reply::Answer(Answer::refuse(400, "This node is shutting down.")))
}
