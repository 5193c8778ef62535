//! Bookkeeping for metrics and reports.

mod beliefs;
pub(super) mod injected_text;
mod recipients;
pub(super) mod requests;
