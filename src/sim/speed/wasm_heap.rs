//! Grows the WebAssembly heap in advance, in large steps. This has no effect on a run's result.
//!
//! The allocator asks for 64 KiB at a time, and in a large heap V8 answers many of those requests with a garbage
//! collection. While messages pile up at a partition, that can take as long as the simulation itself.

use std::arch::wasm32::memory_size;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

const PAGE_BYTES: usize = 64 << 10;
const MAX_HEADROOM_PAGES: usize = 64;

/// The memory size after the last reservation, in pages.
static PAGES: AtomicUsize = AtomicUsize::new(0);

/// If the memory has grown since the last call, allocates and frees up to 4 MiB, to give the allocator spare room.
#[inline]
pub(in crate::sim) fn keep_headroom() {
    let pages = memory_size::<0>();
    if pages != PAGES.load(Relaxed) {
        reserve(pages);
    }
}

#[cold]
fn reserve(pages: usize) {
    let mut block = Vec::<u8>::new();
    // Ignore a failure, since the run may fit without the extra room.
    _ = block.try_reserve_exact((pages / 16).min(MAX_HEADROOM_PAGES) * PAGE_BYTES);
    std::hint::black_box(&block);
    PAGES.store(memory_size::<0>(), Relaxed);
}
