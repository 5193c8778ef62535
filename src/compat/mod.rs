//! Released items that the engine no longer uses. Each is re-exported at its original path.

#![allow(deprecated)]

#[deprecated(since = "0.2.0", note = "measure detection with `Registry::trials`")]
pub mod detection;
#[deprecated(since = "0.2.0", note = "use `kit::repair`")]
pub mod digest;
#[deprecated(since = "0.2.0", note = "use `theory::predict` or `theory::expected`")]
pub mod laws;
#[deprecated(since = "0.2.0", note = "use `slab::Slab`")]
pub mod letters;
#[deprecated(since = "0.2.0", note = "use `kit::merkle_tree::MerkleTree`")]
pub mod merkle_tree;
#[deprecated(since = "0.2.0", note = "use `kit::table`")]
pub mod newest;
#[deprecated(since = "0.2.0", note = "use `kit::phi::Rhythm`")]
pub mod phi;
pub mod wrappers;
