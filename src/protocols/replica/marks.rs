//! Records, for the Code view, which branches the pure functions in `kit` took.

use super::Replica;
use crate::kit::Merge;
use crate::kit::content::{self, Content, Merged, Payload};
use crate::kit::last_writer::LastWriter;
use crate::kit::repair::Message;
use crate::protocol::{Context, Protocol};
use crate::time::Instant;

/// Records which pseudocode lines one step of an anti-entropy exchange ran.
#[inline]
pub fn exchange<P: Protocol>(ctx: &mut Context<'_, P>, message: &Message<Content>, answer: Option<&Message<Content>>) {
    if !ctx.is_followed() {
        return;
    }
    ctx.mark(match message {
        Message::Ask => "on ask",
        Message::Hashes(_) => "on hashes",
        Message::Digest(_) => "on digest",
        Message::State(_) | Message::Swap(_) | Message::Rest(_) | Message::Deltas(_) => "on entries",
    });
    match (message, answer) {
        (_, None) => {}
        (_, Some(Message::Hashes(_))) => _ = ctx.mark("descend"),
        (_, Some(Message::Digest(_))) => _ = ctx.mark("leaf"),
        (Message::Digest(_), Some(answer)) => {
            ctx.mark("offer").holds(!answer.updates().is_empty());
            ctx.mark("request").holds(matches!(answer, Message::Deltas(_)));
        }
        (Message::Ask, Some(_)) => _ = ctx.mark("send all"),
        (_, Some(_)) => _ = ctx.mark("reply"),
    }
}

/// Records which pseudocode lines run when the merge rule combines a replica's value with a new entry.
#[cold]
pub fn merge<P: Protocol>(ctx: &mut Context<'_, P>, replica: &Replica, theirs: &Content) {
    ctx.mark("delete").holds(theirs.deleted_at().is_some());
    ctx.mark("merge");
    match (content::sum(replica.table.rows().iter().map(|row| &row.payload)), theirs.merged()) {
        (None, Some(Merged::LastWriter(_))) => _ = ctx.mark("first write"),
        (Some(Merged::LastWriter(mine)), Some(Merged::LastWriter(theirs))) => last_writer(ctx, mine, theirs),
        (None, Some(Merged::Counter(theirs))) => _ = ctx.mark("count").change(0, theirs.value() as f64),
        (Some(Merged::Counter(mut mine)), Some(Merged::Counter(theirs))) => {
            let old = mine.value();
            mine.merge(theirs);
            ctx.mark("count").change(old as f64, mine.value() as f64);
        }
        _ => {}
    }
}

/// Records which pseudocode lines a last-writer-wins merge runs. Uses the real merge's result, so that tests can check
/// the pseudocode against it.
fn last_writer<P: Protocol>(ctx: &mut Context<'_, P>, mut register: LastWriter, other: &LastWriter) {
    let (Some(mine), Some(theirs)) = (register.get(), other.get()) else { return };
    let (wins, is_tied) = (register.merge(other), theirs.at == mine.at);
    ctx.mark("later").holds(wins && !is_tied).durations(theirs.at.since(Instant::ZERO), mine.at.since(Instant::ZERO));
    if is_tied {
        // The timestamps are equal, so the writer's ID breaks the tie. If one node made both writes, the value does,
        // because the later write has the higher value.
        let (left, right) = if theirs.by == mine.by { (theirs.value, mine.value) } else { (theirs.by, mine.by) };
        ctx.mark("tie").holds(wins).numbers(left, right);
    }
}
