//! Decides which question a command raises. Start with [`raise`].

mod link;
pub(super) mod newcomer;
pub(super) mod raise;
mod series;
pub(super) mod spec;
