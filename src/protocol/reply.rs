//! A node's replies to the commands of clients and operators.

use crate::ids::CommandId;
use std::rc::Rc;

/// What a node tells a client or an operator.
#[derive(Clone, Debug)]
pub struct CommandReply {
    /// The reply, in the words of the real system.
    pub text: Rc<str>,
    /// The command that this answers, or `None` if the protocol does not say.
    pub command: Option<CommandId>,
}

/// The command that a node is handling.
#[derive(Clone, Copy, Default)]
pub(crate) struct CurrentCommand {
    pub id: CommandId,
    /// Whether the node may reply to the command later.
    pub is_deferred: bool,
}
