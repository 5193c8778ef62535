//! Makes a node's reply the result of a command, and follows redirects.

use super::lines::Lines;
use super::{StoryLine, StoryResult, refusal};
use crate::engine::reports::micros;
use crate::engine::reports::world::World;
use crate::protocol::NodeId;
use crate::report::ReplyKind;
use crate::sim::inspect::monitor::{Activity, Input};

/// A line whose command has yet to get its last reply.
#[derive(Clone)]
struct Awaited {
    line: usize,
    /// The command's index among the run's commands.
    command: usize,
    /// The nodes that may reply after the command itself has run.
    nodes: Vec<NodeId>,
    /// The node that redirected the command, and its reply. That reply is the command's result unless another reply
    /// follows.
    redirect: Option<(NodeId, StoryResult)>,
}

#[derive(Clone, Default)]
pub(super) struct Replies {
    /// The commands that await a reply, oldest first. All but the latest command have been redirected.
    awaited: Vec<Awaited>,
}

impl Replies {
    /// Waits for a reply to the command that has just run, at once or later from one of `nodes`.
    pub fn expect(&mut self, world: &dyn World, line: usize, nodes: Vec<NodeId>) {
        self.awaited.push(Awaited { line, command: world.acted() - 1, nodes, redirect: None });
    }

    /// Stops waiting, except for redirected commands that are still on their way. Must be called before each command.
    pub fn close(&mut self, world: &dyn World, lines: &mut Lines) {
        let is_on_its_way = |awaited: &Awaited| {
            let Some((sender, _)) = awaited.redirect else { return false };
            world.is_arriving(&|from, to| from == sender && awaited.nodes.contains(&to))
        };
        for awaited in self.awaited.extract_if(.., |awaited| !is_on_its_way(awaited)) {
            lines.freeze(awaited.line, awaited.redirect.map(|(_, reply)| reply));
        }
    }

    /// Records a handler's reply as the result of a waiting command. If `is_client_waiting`, the reply may be meant for
    /// a store's client instead.
    pub fn observe(&mut self, world: &dyn World, activity: &Activity<'_>, is_client_waiting: bool, lines: &mut Lines) {
        let Some((node, text)) = activity.replies.first() else { return };
        let is_meant = |awaited: &Awaited| match awaited.redirect {
            Some((sender, _)) => {
                awaited.nodes.contains(node)
                    && matches!((activity.input)(), Input::Message(message) if message.from == sender)
            }
            None => activity.node == NodeId::NOBODY || awaited.nodes.contains(node) && !is_client_waiting,
        };
        let Some(index) = self.awaited.iter().position(is_meant) else { return };
        let awaited = &mut self.awaited[index];
        let kind = refusal::reply_kind(world, awaited.command, text);
        let reply = StoryResult::Reply {
            at: micros(world.now()),
            node: *node,
            text: text.to_string(),
            is_refusal: kind == ReplyKind::Refusal,
            is_redirected: awaited.redirect.is_some(),
        };
        if let ReplyKind::Redirect(next) = kind {
            awaited.nodes = vec![next];
            awaited.redirect = Some((*node, reply));
        } else {
            lines.freeze(self.awaited.remove(index).line, Some(reply));
        }
    }

    /// Gives each redirected command's line its latest reply.
    pub fn report(&self, lines: &mut [StoryLine]) {
        for awaited in &self.awaited {
            lines[awaited.line].result = awaited.redirect.clone().map(|(_, reply)| reply);
        }
    }
}
