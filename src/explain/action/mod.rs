//! Decides which question a command raises. Start with [`raise`].

pub(super) mod donors;
mod link;
pub(super) mod newcomer;
pub(super) mod raise;
mod series;
pub(super) mod spec;
