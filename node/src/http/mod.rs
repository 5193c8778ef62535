//! The HTTP server and client, built on hyper. Both run on one background thread.

mod access;
mod body;
mod client;
mod events;
mod server;
mod socket;

pub use client::Client;
pub use events::ServerEvent;
pub use server::serve;
pub use socket::Socket;

use hyper::body::Bytes;
use tokio::runtime::{Builder, Handle};
use tokio::sync::mpsc::Receiver;

/// The maximum size of a request or response body. A full state exchange in a large cluster takes a few hundred
/// kilobytes.
const MAX_BODY_BYTES: usize = 1 << 20;
/// The request header that asks a node to include when it learned the latest versions of the given writer.
const HISTORY_HEADER: &str = "gossip-history";

/// A complete request that passed the Host and Origin checks.
pub struct Request {
    /// The HTTP method. `HEAD` is reported as `GET`.
    pub method: String,
    pub path: String,
    pub query: String,
    pub body: Vec<u8>,
    /// Whether the client accepts HTML.
    pub wants_page: bool,
    /// The value of [`HISTORY_HEADER`].
    pub history_of: Option<u32>,
    /// The value of the Cookie header, or an empty string.
    pub cookies: String,
    /// Whether the Origin header names this very server, including its port.
    pub is_from_own_page: bool,
    /// Whether the request is a valid WebSocket handshake.
    pub wants_socket: bool,
}

pub enum Reply {
    Answer(Answer),
    /// Server-sent events: the data of the `hello` event, and the events that follow it.
    Stream(String, Receiver<ServerEvent>),
    /// A WebSocket, for a request that [wants one](Request::wants_socket).
    Socket(Socket),
}

/// A response of known length.
pub struct Answer {
    pub status: u16,
    /// The content type.
    pub kind: &'static str,
    /// Further headers, as names and values.
    pub headers: Vec<(&'static str, String)>,
    pub body: Vec<Bytes>,
}

impl Answer {
    pub fn json(value: &serde_json::Value) -> Self {
        Self { status: 200, kind: "application/json", headers: Vec::new(), body: vec![value.to_string().into()] }
    }

    /// Returns an error response that explains itself in `detail`.
    pub fn refuse(status: u16, detail: impl Into<String>) -> Self {
        let body = serde_json::json!({ "status": "refused", "detail": detail.into() });
        Self { status, ..Self::json(&body) }
    }
}

/// Starts the background thread, which runs until the process exits.
pub fn start_runtime() -> Result<Handle, String> {
    let runtime = Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(|error| format!("Cannot start the HTTP server: {error}."))?;
    let handle = runtime.handle().clone();
    std::thread::spawn(move || runtime.block_on(std::future::pending::<()>()));
    Ok(handle)
}
