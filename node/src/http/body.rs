//! Response bodies that are sent in parts, so that the page need not be copied.

use hyper::body::{Body, Bytes, Frame, SizeHint};
use std::convert::Infallible;
use std::pin::Pin;
use std::task::{Context, Poll};

pub struct ResponseBody {
    chunks: std::vec::IntoIter<Bytes>,
    is_complete: bool,
}

impl ResponseBody {
    pub fn fixed(chunks: Vec<Bytes>) -> Self {
        Self { chunks: chunks.into_iter(), is_complete: true }
    }

    /// Returns a response body that starts with `text`, and whose total length is unknown.
    pub fn starting_with(text: String) -> Self {
        Self { chunks: vec![text.into()].into_iter(), is_complete: false }
    }
}

impl Body for ResponseBody {
    type Data = Bytes;
    type Error = Infallible;

    fn poll_frame(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<Result<Frame<Bytes>, Infallible>>> {
        Poll::Ready(self.get_mut().chunks.next().map(Frame::data).map(Ok))
    }

    fn size_hint(&self) -> SizeHint {
        match self.is_complete {
            true => SizeHint::with_exact(self.chunks.as_slice().iter().map(|chunk| chunk.len() as u64).sum()),
            false => SizeHint::default(),
        }
    }
}
