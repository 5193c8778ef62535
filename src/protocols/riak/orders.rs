//! Client and operator commands, the latter named as in `riak admin cluster`. Only operators change membership, in two
//! steps: they stage changes, and then commit them together.

use super::claimant::Change;
use super::message::{AdminCommand, Message};
use super::ring::{Document, Status};
use super::watcher::is_up;
use super::{Ctx, Node, Riak};
use crate::protocol::{Deed, Needs, NodeId};
use std::rc::Rc;

/// Puts a value under a key.
pub const PUT: Deed = Deed {
    name: "put",
    label: "Write a value",
    usage: "put NODES [item ITEM] [key KEY]",
    help: "Writes a value to a key (default: “lunch”) through this node. It replaces the versions the client has read; \
           concurrent versions become siblings.",
    needs: Needs::Running,
};

/// Reads a key.
pub const GET: Deed = Deed {
    name: "get",
    label: "Read",
    usage: "get NODES [key KEY]",
    help: "Reads a key through this node.",
    needs: Needs::Running,
};

/// `cluster join`.
pub const JOIN: Deed = Deed {
    name: "join",
    label: "Stage join",
    usage: "join NODES [via NODE]",
    help: "These nodes join the cluster through the given node. They own no partitions until the plan is committed.",
    needs: Needs::Newcomers,
};

/// `cluster leave`.
pub const LEAVE: Deed = Deed {
    name: "leave",
    label: "Stage leave",
    usage: "leave NODES",
    help: "Once the plan is committed, these nodes hand off their partitions and leave.",
    needs: Needs::Running,
};

/// `cluster force-remove`.
pub const REMOVE: Deed = Deed {
    name: "force-remove",
    label: "Stage removal",
    usage: "force-remove NODES [at NODE]",
    help: "Once the plan is committed, these nodes are removed without handoff. Their data is restored from the \
           remaining replicas.",
    needs: Needs::Down,
};

/// `cluster commit`.
pub const COMMIT: Deed = Deed {
    name: "commit",
    label: "Commit plan",
    usage: "commit NODES",
    help: "Applies all staged changes. Every member must have seen the current ring, so a crashed member blocks the \
           commit until it is marked down.",
    needs: Needs::Running,
};

/// `riak admin down`.
pub const DOWN: Deed = Deed {
    name: "down",
    label: "Mark as down",
    usage: "down NODES [at NODE]",
    help: "Lets ring changes proceed without these nodes. They keep their partitions and rejoin when they restart.",
    needs: Needs::Down,
};

impl Riak {
    /// Runs an admin command on the claimant, forwarding it if that is another node.
    pub(super) fn forward(&self, node: &mut Node, ctx: &mut Ctx<'_>, admin_command: AdminCommand) {
        let claimant = node.ring.claimant;
        let command = ctx.defer_reply();
        if claimant == ctx.me {
            let answer = self.decide(node, ctx, admin_command);
            ctx.reply_to(command, answer);
        } else if is_up(ctx, claimant) {
            node.forwarded.push((claimant, command));
            node.send(ctx, claimant, Message::AdminCommand(admin_command));
        } else {
            ctx.reply_to(command, format!("The claimant, node {claimant}, is down."));
        }
    }

    /// Passes a claimant's reply on to the operator. Replies arrive in the order of their commands.
    pub(super) fn relay_answer(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, answer: &Rc<str>) {
        let oldest = node.forwarded.extract_if(.., |(claimant, _)| *claimant == from).next();
        let (_, command) = oldest.unwrap_or_default();
        ctx.reply_to(command, answer.clone());
    }

    /// On the claimant, stages a change or commits the plan. Returns the reply for the operator.
    pub(super) fn decide(&self, node: &mut Node, ctx: &mut Ctx<'_>, admin_command: AdminCommand) -> Rc<str> {
        if node.ring.claimant != ctx.me {
            return "This node is not the claimant.".into();
        }
        match admin_command {
            AdminCommand::Plan(subject, change) => self.plan(node, subject, change),
            AdminCommand::Commit => self.commit(node, ctx),
        }
    }

    fn plan(&self, node: &mut Node, subject: NodeId, change: Change) -> Rc<str> {
        let status = node.ring.status(subject);
        let is_member = status.is_member();
        if !is_member {
            return format!("Node {subject} is not a member of the cluster.").into();
        }
        match change {
            Change::Remove if subject == node.ring.claimant => {
                return format!(
                    "Node {subject} is the claimant. Mark it as down first so that another node takes over."
                )
                .into();
            }
            Change::Leave if matches!(status, Status::Leaving | Status::Exiting) => {
                return format!("Node {subject} is already leaving.").into();
            }
            _ if node.ring.all().len() == 1 => return "This is the only member.".into(),
            _ => {}
        }
        node.plan.retain(|(planned, _)| *planned != subject);
        node.plan.push((subject, change));
        let what = if change == Change::Leave { "leave" } else { "be removed" };
        format!("Staged: node {subject} will {what} when the plan is committed.").into()
    }

    fn commit(&self, node: &mut Node, ctx: &mut Ctx<'_>) -> Rc<str> {
        let mut ring = Document::clone(&node.ring);
        ring.see(ctx.me);
        let joining = ring.with(|status| status == Status::Joining);
        if node.plan.is_empty() && joining.is_empty() {
            return "There are no staged changes.".into();
        }
        let waits_for = ring.waits_for();
        if !waits_for.is_empty() {
            let names: Vec<_> = waits_for.iter().map(NodeId::to_string).collect();
            return format!("Cannot commit until these nodes have seen the ring: {}.", names.join(", ")).into();
        }
        let moved = ring.commit(ctx.me, &std::mem::take(&mut node.plan), self.config.spacing);
        let partitions = ring.owners.tokens().len();
        self.adopt(node, ctx, ring);
        self.spread_anywhere(node, ctx);
        format!("Plan committed: {moved} of {partitions} partitions will move.").into()
    }

    /// Marks an unreachable member as down, so that ring changes no longer wait for it.
    pub(super) fn mark_down(&self, node: &mut Node, ctx: &mut Ctx<'_>, subject: NodeId) {
        if is_up(ctx, subject) {
            return ctx.reply(format!("Node {subject} is up."));
        }
        if !node.ring.all().contains(&subject) {
            return ctx.reply(format!("Node {subject} is not a member of the cluster."));
        }
        let mut ring = Document::clone(&node.ring);
        ring.declare(ctx.me, subject, Status::Down);
        ring.go_on(ctx.me, self.config.spacing);
        self.adopt(node, ctx, ring);
        self.spread_anywhere(node, ctx);
    }

    /// Starts to join the cluster of the seed node `contact`, by requesting its ring.
    pub(super) fn join(&self, node: &mut Node, ctx: &mut Ctx<'_>, contact: NodeId) {
        if node.ring.all().len() > 1 {
            return ctx.reply("This node is already a member of a cluster.");
        }
        if contact != NodeId::NOBODY && contact != ctx.me {
            node.admission.iter_mut().for_each(|admission| admission.contact = contact);
            node.send(ctx, contact, Message::Ask);
        }
    }

    /// Adopts the ring received from the seed node, adds this node as joining, and gossips the result.
    pub(super) fn enter(&self, node: &mut Node, ctx: &mut Ctx<'_>, theirs: &Document) {
        if node.ring.all().len() > 1 {
            return;
        }
        let mut ring = theirs.clone();
        ring.declare(ctx.me, ctx.me, Status::Joining);
        self.adopt(node, ctx, ring);
        self.spread_anywhere(node, ctx);
    }
}
