//! The terms that the higher layers share: a goal, its evaluation, and the sides of a partition.

pub(super) mod evaluation;
pub(super) mod goal;
pub(super) mod sides;
