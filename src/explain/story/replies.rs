//! Makes a node's reply the result of a command, and follows redirects.

use super::eviction::Eviction;
use super::lines::Lines;
use super::{StoryLine, StoryResult, lookup, refusal};
use crate::protocol::{CommandId, CommandReply, NodeId};
use crate::report::ReplyKind;
use crate::sim::inspect::monitor::{Activity, Input};
use crate::sim::query::World;
use crate::time::micros;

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
    /// Whether a node has kept the command's ID in order to reply later.
    is_deferred: bool,
    /// If the command removes members, its progress. That is the result unless a node refuses.
    eviction: Option<Eviction>,
    /// The result of `eviction` so far, saved when a later command tries to remove one of its members again.
    before_command: Option<StoryResult>,
}

impl Awaited {
    /// Returns whether this command may still get a reply.
    fn may_get_reply(&self, world: &dyn World) -> bool {
        match self.redirect {
            Some((sender, _)) => world.is_undelivered(&|from, to, _| from == sender && self.nodes.contains(&to)),
            None => self.nodes.iter().any(|node| self.is_deferred && world.is_up(*node) || world.has_held_input(*node)),
        }
    }

    fn is_evicting(&self, world: &dyn World) -> bool {
        self.eviction.as_ref().is_some_and(|eviction| eviction.is_open(world, self.may_get_reply(world)))
    }

    /// Returns the result that stands if no more replies come.
    fn result(&self, world: &dyn World) -> Option<StoryResult> {
        match &self.eviction {
            Some(eviction) => eviction.result(world),
            None => self.redirect.clone().map(|(_, reply)| reply),
        }
    }

    /// Marks a redirect as a dead end once the client cannot reach the node that it names. A later reply still counts.
    fn check_redirect(&mut self, world: &dyn World) {
        let Some((sender, StoryResult::Reply { is_dead_end, .. })) = &mut self.redirect else { return };
        let (sender, next) = (*sender, self.nodes[0]);
        let is_on_its_way = || world.is_undelivered(&|from, to, _| (from, to) == (sender, next));
        *is_dead_end = *is_dead_end || !(world.is_up(next) && world.are_linked(sender, next) && is_on_its_way());
    }
}

#[derive(Clone, Default)]
pub(super) struct Replies {
    /// The commands that await a reply, oldest first.
    awaited: Vec<Awaited>,
}

impl Replies {
    /// Waits for a reply to the command that has just run, at once or later from one of `nodes`.
    pub fn expect(&mut self, world: &dyn World, line: usize, nodes: Vec<NodeId>, eviction: Option<Eviction>) {
        let command = world.executed() - 1;
        self.awaited.push(Awaited {
            line,
            command,
            nodes,
            redirect: None,
            is_deferred: false,
            eviction,
            before_command: None,
        });
    }

    /// Stops waiting, except for the commands that are still under way. Must be called before each command.
    pub fn close(&mut self, world: &dyn World, lines: &mut Lines) {
        let is_under_way = |awaited: &Awaited| match awaited.eviction {
            Some(_) => awaited.is_evicting(world),
            None => awaited.may_get_reply(world),
        };
        for awaited in self.awaited.extract_if(.., |awaited| !is_under_way(awaited)) {
            lines.freeze(awaited.line, awaited.result(world));
        }
        for awaited in &mut self.awaited {
            awaited.before_command = match &awaited.eviction {
                Some(eviction) if eviction.is_superseded(world) => eviction.result(world),
                _ => None,
            };
        }
    }

    /// Ends the removals that the latest command supersedes. Must be called once its immediate replies are recorded.
    pub fn close_superseded(&mut self, lines: &mut Lines) {
        let result = lines.last_action().and_then(|line| line.result.as_ref());
        // A refused command removes nobody, so further removals are still the earlier command's doing.
        if matches!(result, Some(StoryResult::Refused { .. } | StoryResult::Reply { is_refusal: true, .. })) {
            return;
        }
        for awaited in self.awaited.extract_if(.., |awaited| awaited.before_command.is_some()) {
            lines.freeze(awaited.line, awaited.before_command);
        }
    }

    /// Records a handler's replies as the results of their commands. If `is_client_waiting`, a plain reply may be meant
    /// for a store's client instead.
    pub fn observe(&mut self, world: &dyn World, activity: &Activity<'_>, is_client_waiting: bool, lines: &mut Lines) {
        let mut is_partial_refusal = false;
        for awaited in &mut self.awaited {
            if let Some(eviction) = &mut awaited.eviction {
                eviction.observe(world, activity.notes);
                // A node that stops forgets the removal that it had begun.
                awaited.nodes.retain(|node| world.is_up(*node));
            }
            if activity.command.id.0 == Some(awaited.command) {
                awaited.is_deferred |= activity.command.is_deferred;
                if awaited.eviction.is_some() {
                    awaited.nodes.retain(|node| activity.replies.iter().all(|(refuser, _)| refuser != node));
                    is_partial_refusal = !awaited.nodes.is_empty();
                }
            }
        }
        // If only some nodes refuse a removal, what the others did is its result.
        if is_partial_refusal {
            return;
        }
        for reply in activity.replies {
            if let Some(index) = self.find(world, activity, reply, is_client_waiting) {
                self.record(world, index, reply, lines);
            }
        }
        self.awaited.iter_mut().for_each(|awaited| awaited.check_redirect(world));
    }

    /// Returns the index in `awaited` of the command that a reply answers.
    fn find(
        &self,
        world: &dyn World,
        activity: &Activity<'_>,
        (node, reply): &(NodeId, CommandReply),
        is_client_waiting: bool,
    ) -> Option<usize> {
        let input = (activity.input)();
        self.awaited.iter().position(|awaited| match (reply.command, &awaited.redirect, &input) {
            (Some(CommandId(command)), ..) if command != Some(awaited.command) => false,
            // Several nodes may run one command. Only the redirect of the first one is followed.
            (Some(_), Some((sender, _)), input) => matches!(input, Input::Message(message) if message.from == *sender),
            (Some(_), None, _) => true,
            (None, Some(_), _) => false,
            (None, None, Input::Command(command)) => *command == awaited.command,
            // A protocol that does not name the command is taken to answer the latest.
            (None, None, _) => {
                let is_latest = awaited.command + 1 == world.executed();
                is_latest && !awaited.is_deferred && awaited.nodes.contains(node) && !is_client_waiting
            }
        })
    }

    fn record(&mut self, world: &dyn World, index: usize, (node, reply): &(NodeId, CommandReply), lines: &mut Lines) {
        let text = &reply.text;
        let awaited = &mut self.awaited[index];
        let kind = refusal::reply_kind(world, awaited.command, text);
        let reply = StoryResult::Reply {
            at: micros(world.now()),
            node: *node,
            text: text.to_string(),
            is_refusal: kind == ReplyKind::Refusal,
            is_redirected: awaited.redirect.is_some(),
            is_dead_end: false,
            lookup: lookup::result(world, awaited.command, *node, text),
        };
        if let ReplyKind::Redirect(next) = kind {
            awaited.nodes = vec![next];
            awaited.redirect = Some((*node, reply));
        } else {
            lines.freeze(self.awaited.remove(index).line, Some(reply));
        }
    }

    /// Gives each waiting command's line its result so far. Returns whether a result is on its way.
    pub fn report(&self, world: &dyn World, lines: &mut [StoryLine]) -> bool {
        let mut is_open = false;
        for awaited in &self.awaited {
            let line = &mut lines[awaited.line];
            line.is_open = awaited.is_evicting(world);
            line.result = if line.is_open { None } else { awaited.result(world) };
            is_open |= line.is_open;
        }
        is_open
    }
}
