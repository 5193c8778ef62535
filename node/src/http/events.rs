//! Streams of server-sent events.

use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncWrite, AsyncWriteExt};
use tokio::sync::mpsc::Receiver;
use tokio::time::timeout;

/// An idle stream sends a comment this often, which reveals whether the client has disconnected.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(10);
const MAX_EVENTS_PER_WRITE: usize = 64;

/// One line of an event stream.
#[derive(Clone)]
pub struct ServerEvent {
    name: Option<&'static str>,
    data: Arc<str>,
}

impl ServerEvent {
    pub fn message(data: &str) -> Self {
        Self { name: None, data: data.replace(['\r', '\n'], " ").into() }
    }

    pub fn named(name: &'static str, data: &str) -> Self {
        Self { name: Some(name), ..Self::message(data) }
    }
}

/// Returns the start of a stream: the client's reconnection delay and the `hello` event.
pub fn opening(hello: &str) -> String {
    format!("retry: 500\nevent: hello\ndata: {hello}\n\n")
}

/// Writes events to `client` until their sender is dropped or a write fails.
pub async fn forward(mut events: Receiver<ServerEvent>, mut client: impl AsyncWrite + Unpin) -> io::Result<()> {
    loop {
        let mut batch = Vec::new();
        match timeout(KEEPALIVE_INTERVAL, events.recv_many(&mut batch, MAX_EVENTS_PER_WRITE)).await {
            Ok(0) => return Ok(()),
            Ok(_) => client.write_all(encode(&batch).as_bytes()).await?,
            Err(_) => client.write_all(b":\n\n").await?,
        }
    }
}

/// Encodes events for the stream. Consecutive unnamed lines become one event, so that the page handles them together.
fn encode(events: &[ServerEvent]) -> String {
    let mut text = String::new();
    for group in events.chunk_by(|a, b| a.name.is_none() && b.name.is_none()) {
        if let Some(name) = group[0].name {
            text.extend(["event: ", name, "\n"]);
        }
        text.extend(group.iter().flat_map(|event| ["data: ", &*event.data, "\n"]));
        text.push('\n');
    }
    text
}
