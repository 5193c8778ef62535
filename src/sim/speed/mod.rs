//! Optimizations that never change a run's result.

mod prefetch;
pub(super) mod redundant;
#[cfg(target_arch = "wasm32")]
pub(super) mod wasm_heap;
