//! Records which command each reply belongs to, since the released `Effect::Say` has no room for that.

use super::{CommandId, NodeId};
use std::rc::Rc;

/// What one handler, or the handlers of one command, did about commands and their replies.
#[derive(Default)]
pub(crate) struct ReplyLinks {
    /// The command that is being handled.
    pub current: CommandId,
    /// The nodes that were given the command. A node is listed once for each member that the command is about.
    pub executors: Vec<NodeId>,
    /// Whether a node may reply to the command later.
    pub is_deferred: bool,
    /// The replies that name their command.
    pub named: Vec<(Rc<str>, CommandId)>,
}

impl ReplyLinks {
    /// Returns the command that `reply` names, or `None` for a plain reply.
    pub fn command_of(&self, reply: &Rc<str>) -> Option<CommandId> {
        // Two replies can have the same text.
        let (_, command) = self.named.iter().find(|(named, _)| Rc::ptr_eq(named, reply))?;
        Some(*command)
    }
}
