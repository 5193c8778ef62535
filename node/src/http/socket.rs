//! WebSockets that carry lines of text. tungstenite speaks the protocol, and this module sets its limits.

use futures_util::future::{Either, select};
use futures_util::{SinkExt, StreamExt};
use hyper::body::Bytes;
use std::pin::pin;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, timeout_at};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::protocol::{Role, WebSocketConfig};
use tokio_tungstenite::tungstenite::{Message, Result};

/// The maximum size of a client's message. A larger one closes the socket.
const MAX_MESSAGE_BYTES: usize = 64 << 10;
const MAX_LINES_PER_MESSAGE: usize = 64;
/// Enough for one message to the client. Without a limit, a client could pile up replies to its own pings.
const MAX_WRITE_BUFFER_BYTES: usize = (MAX_LINES_PER_MESSAGE + 1) * MAX_MESSAGE_BYTES;
const READ_BUFFER_BYTES: usize = 4 << 10;
/// How long a client may complete no message before it is pinged, and then again before it is disconnected.
const IDLE_TIMEOUT: Duration = Duration::from_secs(5);

/// The server's end of a WebSocket.
pub struct Socket {
    /// The first message to the client.
    pub hello: String,
    /// The lines that follow, of which a message may hold several. Dropping their sender closes the socket.
    pub lines: mpsc::Receiver<String>,
    /// Takes a client's message. The next one is read once the result resolves, so that no backlog can grow.
    pub receive: Box<dyn Fn(String) -> oneshot::Receiver<()> + Send + Sync>,
}

impl Socket {
    /// Exchanges messages with `client`, whose handshake is complete, until either side closes or a limit is exceeded.
    /// `unread` is what the client has sent since its handshake.
    pub async fn serve(mut self, client: impl AsyncRead + AsyncWrite + Unpin, unread: Vec<u8>) -> Result<()> {
        let config = WebSocketConfig::default()
            .read_buffer_size(READ_BUFFER_BYTES)
            .max_write_buffer_size(MAX_WRITE_BUFFER_BYTES)
            .max_frame_size(Some(MAX_MESSAGE_BYTES))
            .max_message_size(Some(MAX_MESSAGE_BYTES));
        let mut client = WebSocketStream::from_partially_read(client, unread, Role::Server, Some(config)).await;
        client.send(Message::text(self.hello)).await?;
        let mut deadline = Instant::now() + IDLE_TIMEOUT;
        let mut is_pinged = false;
        loop {
            let mut batch = Vec::new();
            let incoming = {
                let outgoing = pin!(self.lines.recv_many(&mut batch, MAX_LINES_PER_MESSAGE));
                match select(outgoing, pin!(timeout_at(deadline, client.next()))).await {
                    Either::Left(_) => None,
                    Either::Right((incoming, _)) => Some(incoming),
                }
            };
            match incoming {
                None if batch.is_empty() => return client.close(None).await,
                None => client.send(Message::text(batch.join("\n"))).await?,
                Some(Ok(Some(message))) => {
                    match message? {
                        Message::Text(text) if !text.is_empty() => _ = (self.receive)(text.to_string()).await,
                        // These hold no line, so no rate limit would count them.
                        Message::Text(_) | Message::Binary(_) => return client.close(None).await,
                        _ => {}
                    }
                    deadline = Instant::now() + IDLE_TIMEOUT;
                    is_pinged = false;
                }
                Some(Err(_)) if !is_pinged => {
                    client.send(Message::Ping(Bytes::new())).await?;
                    deadline = Instant::now() + IDLE_TIMEOUT;
                    is_pinged = true;
                }
                // The client has closed the socket, or has not answered the ping.
                Some(Ok(None) | Err(_)) => return Ok(()),
            }
        }
    }
}
