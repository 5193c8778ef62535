//! Under a merge rule, a node's value depends on every writer, so questions track all of their writes together.

use crate::explain::output::{MergedWrite, MergedWrites, QuestionAction as Action};
use crate::observe::tally::UpdateTally;
use crate::protocol::{NodeId, Update};
use crate::report::Causality;
use crate::sim::query::World;
use crate::sim::query::predicates::is_incomplete;
use crate::time::micros;
use std::collections::{BTreeMap, BTreeSet};

const MAX_LISTED_WRITES: usize = 4;

/// Returns the merge rule, unless the newest version simply wins.
pub(crate) fn merge_rule(world: &dyn World) -> Option<&'static str> {
    let settings = world.settings();
    settings.has("merge").then(|| settings.choice("merge")).filter(|rule| *rule != "newest")
}

/// Returns whether an update includes its writer's earlier writes.
pub(crate) fn accumulates(world: &dyn World) -> bool {
    matches!(merge_rule(world), Some("union" | "counter" | "or-set"))
}

/// Returns the updates to track after `action`, oldest first: the `latest` ones and, where they matter too, the newest
/// of every other writer.
pub(crate) fn tracked(world: &dyn World, action: Action, latest: Vec<Update>) -> Vec<Update> {
    let Some((rule, last)) = merge_rule(world).zip(latest.last()) else { return latest };
    // A write that replaces others is followed alone. After a heal, though, either side may have the winner.
    if (rule == "last-writer" || world.is_deletion(*last)) && action != Action::Heal {
        return latest;
    }
    let tally = world.tally();
    let mut writers = BTreeSet::from_iter(latest.iter().map(|update| update.subject));
    let can_spread = |update: &Update| tally.of(*update).is_some_and(|entry| entry.knowing > 0 && !entry.forgotten);
    let newest_first = tally.order().iter().copied().rev().filter(can_spread);
    let mut updates = Vec::from_iter(newest_first.filter(|update| writers.insert(update.subject)));
    updates.reverse();
    updates.extend(&latest);
    if tracks_winner(world, action)
        && let Some(winner) = winner(world, &updates)
    {
        // If no live node has the latest write, and the surviving winner has reached everyone, the loss is the result.
        let is_loss = !can_spread(last) && !is_incomplete(world, winner);
        return if is_loss { latest } else { vec![winner] };
    }
    updates
}

/// Returns whether only the winning write is tracked after `action`. The others still spread, but change no value.
pub(crate) fn tracks_winner(world: &dyn World, action: Action) -> bool {
    action == Action::Heal && merge_rule(world) == Some("last-writer")
}

/// Returns the write that every last-writer register will hold once `updates` have spread.
fn winner(world: &dyn World, updates: &[Update]) -> Option<Update> {
    let ranked_value = |update: &Update| {
        let holder = world.nodes().find(|node| world.is_up(*node) && world.knows(*node, *update))?;
        let row = world.state(holder).rows.into_iter().find(|row| row.id == "value")?;
        let Causality::Timestamp(timestamp) = row.causality else { return None };
        Some((timestamp, row.items.first()?.write?))
    };
    let (_, write) = updates.iter().filter_map(ranked_value).max_by_key(|(at, write)| (*at, write.subject))?;
    Some(write)
}

/// Returns the items of a node's value, or a counter's total.
pub(crate) fn value_of(world: &dyn World, node: NodeId) -> Vec<String> {
    let rows = world.state(node).rows.into_iter().filter(|row| row.id == "value");
    let items = rows.flat_map(|row| row.items);
    items.map(|item| item.write.and_then(|update| world.short_name(update)).unwrap_or(item.text)).collect()
}

/// Describes the writes that `updates` stand for. Returns `None` without a merge rule, and for deletions.
pub(crate) fn describe(world: &dyn World, updates: &[Update]) -> Option<MergedWrites> {
    describe_versions(world, updates, u32::le)
}

/// Like [`describe`], but leaves out the writers' earlier writes.
pub(crate) fn describe_alone(world: &dyn World, updates: &[Update]) -> Option<MergedWrites> {
    describe_versions(world, updates, u32::eq)
}

/// `counts` compares a write's version with that of its writer's entry in `updates`.
fn describe_versions(world: &dyn World, updates: &[Update], counts: fn(&u32, &u32) -> bool) -> Option<MergedWrites> {
    let rule = merge_rule(world)?;
    if updates.iter().all(|update| world.is_deletion(*update)) {
        return None;
    }
    let tally = world.tally();
    let versions = BTreeMap::from_iter(updates.iter().map(|update| (update.subject, update.version)));
    let erased = erased_versions(world);
    let is_covered = |write: &Update| {
        let Some(version) = versions.get(&write.subject) else { return false };
        // An empty restart resets the versions, so a write that it erased is older even if its version is higher.
        counts(&write.version, version) || erased.contains(write)
    };
    let all = match accumulates(world) {
        true => Vec::from_iter(tally.order().iter().copied().filter(is_covered)),
        false => updates.to_vec(),
    };
    let lost = if has_reused_version(world) { count_lost(world, &all, &erased) } else { 0 };
    let is_listed = all.len() <= MAX_LISTED_WRITES && !all.iter().any(|write| world.is_removal(*write));
    let named = |write: &Update| {
        Some(MergedWrite {
            at: micros(tally.of(*write)?.written_at),
            node: write.subject,
            name: world.update_name(*write),
        })
    };
    let writes = if is_listed { all.iter().filter_map(named).collect() } else { Vec::new() };
    let is_latest = all.last().copied() == tally.latest();
    let keeps_all = match rule {
        _ if lost > 0 => false,
        "union" | "counter" => true,
        "last-writer" => tally.order().len() == 1,
        // Writes at the same instant cannot have seen each other.
        "siblings" => is_latest && is_listed && writes.iter().all(|write: &MergedWrite| write.at == writes[0].at),
        _ => is_latest && is_listed,
    };
    let is_counter = rule == "counter";
    let total = if is_counter { agreed_total(world) } else { None };
    Some(MergedWrites { count: all.len() as u32, lost: lost as u32, writes, keeps_all, is_counter, total })
}

/// Returns whether a node has written a version for the second time, because it had restarted without its data.
fn has_reused_version(world: &dyn World) -> bool {
    world.tally().order().len() > world.tally().updates().len()
}

/// Returns the versions that no node has any more, and that their writer has not reached again since it lost its data.
fn erased_versions(world: &dyn World) -> BTreeSet<Update> {
    if !accumulates(world) || !has_reused_version(world) {
        return BTreeSet::new();
    }
    let tally = world.tally();
    let mut last_versions = BTreeMap::new();
    for write in tally.order() {
        last_versions.insert(write.subject, write.version);
    }
    let erased = tally
        .updates()
        .iter()
        .filter(|entry| entry.update.version > last_versions[&entry.update.subject] && has_no_copy(world, entry));
    erased.map(|entry| entry.update).collect()
}

/// Returns how many of `writes` are lost. Returns 0 if some survive but a tracked one does not: no node is counted
/// then, so the count is not about the survivors.
fn count_lost(world: &dyn World, writes: &[Update], erased: &BTreeSet<Update>) -> usize {
    // A node keeps only one write of each version.
    let remaining = BTreeSet::from_iter(writes.iter().filter(|write| !erased.contains(write)));
    let is_gone = |write: Update| {
        world.is_up(write.subject) && world.tally().of(write).is_some_and(|entry| has_no_copy(world, entry))
    };
    match remaining.iter().filter(|write| is_gone(***write)).count() {
        // The question itself reports the loss of a single write.
        gone if gone == remaining.len() && writes.len() > 1 => writes.len(),
        0 if !remaining.is_empty() => writes.len() - remaining.len(),
        _ => 0,
    }
}

/// Returns whether no node has an update, except perhaps its writer while that is down.
fn has_no_copy(world: &dyn World, entry: &UpdateTally) -> bool {
    // A node that is down may still have a version that had begun to spread.
    entry.knowing == 0 && (entry.heard == 0 || world.nodes().all(|node| world.is_up(node)))
}

fn agreed_total(world: &dyn World) -> Option<i32> {
    let tally = world.tally();
    if tally.updates().iter().any(|entry| entry.knowing > 0 && tally.is_incomplete(entry)) {
        return None;
    }
    let mut values = world.nodes().filter(|node| world.is_up(*node)).map(|node| value_of(world, node));
    let value = values.next()?;
    // The same version may be an increment at one node and a decrement at another.
    if has_reused_version(world) && values.any(|other| other != value) {
        return None;
    }
    value.first()?.parse().ok()
}
