//! Finds out whether a command is refused, by the simulator or by a node.

use super::RefusalCause;
use crate::protocol::{Needs, NodeId};
use crate::report::ReplyKind;
use crate::sim::command::{Command, Selection};
use crate::sim::inspect::monitor::Activity;
use crate::sim::query::World;

/// Returns why a command will find nothing to act on. Must be called before the command runs.
pub(super) fn cause(world: &dyn World, command: &Command) -> Option<RefusalCause> {
    let selection = match command {
        Command::AddNode(contact) => {
            let can_be_contact = |node| world.is_up(node) && contact.is_none_or(|named| named == node);
            return (!world.nodes().any(can_be_contact)).then_some(RefusalCause::NoContact);
        }
        Command::Drop(target) => return (!world.may_drop(target)).then_some(RefusalCause::NoMessage),
        Command::Cut(links) | Command::Restore(links) | Command::BlockUdp(links) => {
            return missing_end(world, &[&links.from, &links.to]);
        }
        Command::Delay(from, to, _) => return missing_end(world, &[from, to]),
        Command::Isolate(nodes) => return missing_end(world, &[nodes]),
        Command::Custom(custom) => {
            let deeds = world.deeds();
            deeds.iter().find(|deed| deed.name == custom.deed && deed.needs == Needs::Running)?;
            &custom.nodes
        }
        Command::Rolling(rolling) => &rolling.nodes,
        Command::Inject(nodes, _)
        | Command::Remove(nodes)
        | Command::Kill(nodes)
        | Command::Restart(nodes, _)
        | Command::Freeze(nodes)
        | Command::Thaw(nodes)
        | Command::Slow(nodes, _)
        | Command::Clock(nodes, _)
        | Command::Drift(nodes, _)
        | Command::Corrupt(nodes) => nodes,
        // A partition, a full heal and a change of a setting are always possible.
        _ => return None,
    };
    // A random selection draws other nodes when the command runs, so any node may be meant.
    let named = match selection {
        Selection::Random | Selection::Percent(_) => world.nodes().collect(),
        _ => world.selected(selection, false),
    };
    let up = Vec::from_iter(named.iter().copied().filter(|node| world.is_up(*node)));
    let is_paused = |node: &NodeId| world.is_frozen(*node);
    match command {
        _ if named.is_empty() => Some(RefusalCause::NoNode),
        Command::Restart(..) => (up == named).then_some(RefusalCause::NotDown),
        _ if up.is_empty() => Some(RefusalCause::Down),
        Command::Freeze(_) => up.iter().all(is_paused).then_some(RefusalCause::Paused),
        Command::Thaw(_) => (!up.iter().any(is_paused)).then_some(RefusalCause::NotPaused),
        _ => None,
    }
}

/// Returns a refusal if one of the `ends` of a network command selects no node. Nodes that are down count too.
fn missing_end(world: &dyn World, ends: &[&Selection]) -> Option<RefusalCause> {
    let is_empty = |end: &Selection| match end {
        Selection::Random | Selection::Percent(_) => false,
        _ => world.selected(end, false).is_empty(),
    };
    ends.iter().copied().any(is_empty).then_some(RefusalCause::NoNode)
}

/// Returns what a node's reply to the command with this index means.
pub(super) fn reply_kind(world: &dyn World, command: usize, reply: &str) -> ReplyKind {
    match &world.commands()[command].command {
        Command::Custom(custom) => world.reply_kind(&custom.deed, reply),
        // A node replies to `remove` only if it has nothing to delete.
        Command::Remove(_) => ReplyKind::Refusal,
        _ => ReplyKind::Answer,
    }
}

/// Returns whether the first reply in `activity` refuses the command with this index.
pub(super) fn is_in(world: &dyn World, command: usize, activity: &Activity<'_>) -> bool {
    activity.replies.first().is_some_and(|(_, reply)| reply_kind(world, command, &reply.text) == ReplyKind::Refusal)
}
