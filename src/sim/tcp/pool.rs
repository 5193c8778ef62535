//! Reuses the allocations of finished streams. During a partition, nearly every message creates and frees a stream.

use super::stream::Stream;

const MAX_SPARE_STREAMS: usize = 1_024;

#[derive(Default)]
#[expect(clippy::vec_box, reason = "the allocations are what is kept")]
pub(super) struct StreamPool(Vec<Box<Stream>>);

impl StreamPool {
    /// Boxes a new stream, reusing a spare allocation if there is one.
    #[inline]
    pub fn allocate(&mut self, stream: Stream) -> Box<Stream> {
        let Some(mut spare) = self.0.pop() else { return Box::new(stream) };
        spare.replace(stream);
        spare
    }

    pub fn release(&mut self, stream: Option<Box<Stream>>) {
        if self.0.len() < MAX_SPARE_STREAMS {
            self.0.extend(stream.filter(|stream| stream.is_small()));
        }
    }
}

/// A clone starts empty, because checkpoints do not need spare allocations.
impl Clone for StreamPool {
    fn clone(&self) -> Self {
        Self::default()
    }
}
