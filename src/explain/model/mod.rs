//! The terms that the higher layers share: a topic, its poll, and the sides of a partition.

pub(super) mod poll;
pub(super) mod sides;
pub(super) mod topic;
