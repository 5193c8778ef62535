//! Response bodies: fixed content, and streams of server-sent events.

use hyper::body::{Body, Bytes, Frame, SizeHint};
use std::convert::Infallible;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;
use tokio::sync::mpsc::Receiver;
use tokio::time::{Instant, Interval, interval_at};

/// An idle stream sends a comment this often, which reveals whether the client has disconnected.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(10);
const MAX_EVENTS_PER_CHUNK: usize = 64;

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

/// Sends its chunks, followed by any events.
pub struct ResponseBody {
    chunks: std::vec::IntoIter<Bytes>,
    events: Option<(Receiver<ServerEvent>, Interval)>,
}

impl ResponseBody {
    pub fn fixed(chunks: Vec<Bytes>) -> Self {
        Self { chunks: chunks.into_iter(), events: None }
    }

    pub fn events(hello: &str, events: Receiver<ServerEvent>) -> Self {
        let keepalive = interval_at(Instant::now() + KEEPALIVE_INTERVAL, KEEPALIVE_INTERVAL);
        let hello = Bytes::from(format!("retry: 500\nevent: hello\ndata: {hello}\n\n"));
        Self { chunks: vec![hello].into_iter(), events: Some((events, keepalive)) }
    }

    fn poll_chunk(&mut self, context: &mut Context<'_>) -> Poll<Option<Bytes>> {
        if let Some(chunk) = self.chunks.next() {
            return Poll::Ready(Some(chunk));
        }
        let Some((events, keepalive)) = &mut self.events else { return Poll::Ready(None) };
        let mut batch = Vec::new();
        match events.poll_recv_many(context, &mut batch, MAX_EVENTS_PER_CHUNK) {
            Poll::Ready(0) => Poll::Ready(None),
            Poll::Ready(_) => {
                keepalive.reset();
                Poll::Ready(Some(encode(&batch).into()))
            }
            Poll::Pending => keepalive.poll_tick(context).map(|_| Some(Bytes::from_static(b":\n\n"))),
        }
    }
}

impl Body for ResponseBody {
    type Data = Bytes;
    type Error = Infallible;

    fn poll_frame(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Result<Frame<Bytes>, Infallible>>> {
        self.get_mut().poll_chunk(context).map(|chunk| chunk.map(Frame::data).map(Ok))
    }

    fn size_hint(&self) -> SizeHint {
        match self.events {
            Some(_) => SizeHint::default(),
            None => SizeHint::with_exact(self.chunks.as_slice().iter().map(|chunk| chunk.len() as u64).sum()),
        }
    }
}

/// Consecutive unnamed lines become one event, so that the page handles them together.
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
