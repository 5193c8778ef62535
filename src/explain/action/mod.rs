//! Decides which question a command raises. Start with [`raise`].

mod link;
pub(super) mod newcomer;
pub(super) mod raise;
pub(super) mod raised;
mod series;
