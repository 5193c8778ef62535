//! Decides which differences are gains and costs. A verdict is neither if it only follows from another measure's, as
//! when a rumor ends sooner because it dies out.

use super::comparison::{LARGE_DIFFERENCE, differ};
use super::{Comparison, MeasureSpec, Measured, Verdict, compare};
use crate::report::{Action, Measure, Role, Unit};
use serde::Deserialize;

/// Bytes with the same verdict as the messages are worth a claim if the sizes of the average message differ by this
/// fraction of the larger one.
const NOTABLE_RESIZE: f64 = 0.5;

/// One measure of a change, with its results for the same seeds on both sides.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub struct Finding {
    asked: Subject,
    before: Vec<Measured>,
    after: Vec<Measured>,
}

/// The fields of a [`MeasureSpec`] that matter here.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize)]
struct Subject {
    id: Measure,
    role: Role,
    is_extra: bool,
    is_largest_group: bool,
}

impl Finding {
    /// Creates a finding from results that are paired by position.
    pub fn new(asked: &MeasureSpec, before: Vec<Measured>, after: Vec<Measured>) -> Self {
        let MeasureSpec { id, role, is_extra, is_largest_group, .. } = *asked;
        Self { asked: Subject { id, role, is_extra, is_largest_group }, before, after }
    }
}

/// A finding with the verdict of its own test.
type Tested<'a> = (&'a Finding, Verdict);

/// Compares all measures of a change, and returns a comparison for each.
pub fn judge(findings: &[Finding]) -> Vec<Comparison> {
    let mut comparisons: Vec<_> = findings.iter().map(|finding| compare(&finding.before, &finding.after)).collect();
    let tested: Vec<_> = findings.iter().zip(comparisons.iter().map(|comparison| comparison.verdict)).collect();
    let comparison_of = |id| findings.iter().position(|one| one.asked.id == id).map(|index| comparisons[index]);
    let is_spread = findings.iter().any(|one| one.asked.id.action() == Some(Action::Inject));
    let traffic = comparison_of(Measure::Messages).zip(comparison_of(Measure::Bytes));
    for (comparison, one) in comparisons.iter_mut().zip(&tested) {
        let id = one.0.asked.id;
        comparison.follows_from = cause(*one, &tested);
        if traffic.is_some_and(|(messages, bytes)| follows_messages(id, &messages, &bytes, is_spread)) {
            comparison.follows_from = Some(Measure::Messages);
            comparison.needs_more = false;
        }
        // The load per node is there to show that it can stay flat, and a slight rise is no cost.
        if comparison.follows_from.is_some() || matches!(id, Measure::MessagesPerNode | Measure::BytesPerNode) {
            comparison.effect = None;
        }
    }
    comparisons
}

/// Returns the measure from which a finding's verdict follows, if there is one.
fn cause((finding, verdict): Tested<'_>, all: &[Tested<'_>]) -> Option<Measure> {
    let with_id = |id| all.iter().copied().find(|(other, _)| other.asked.id == id);
    let if_worse = |id| with_id(id).filter(|(_, verdict)| *verdict == Verdict::More).map(|_| id);
    let asked = finding.asked;
    match asked.id {
        Measure::LastDelivery => {
            rests_on_dead_spreads((finding, verdict), with_id(Measure::Missed)?).then_some(Measure::Missed)
        }
        // Only successful requests are timed. So if the failures change, the time counts only if it moves the same way.
        Measure::RequestLatency | Measure::OutOfDateTime => {
            let (_, failures) = with_id(Measure::FailedRequests)?;
            (has_changed(failures) && verdict != failures).then_some(Measure::FailedRequests)
        }
        _ if verdict != Verdict::Less => None,
        // A read that fails cannot be stale. That is a gain only for a setting that trades one for the other.
        Measure::StaleReads if asked.is_extra => if_worse(Measure::FailedRequests),
        // Detection is a cost for settings that do not aim at it, such as loss. A bad network speeds it up only by
        // having live nodes declared dead.
        Measure::DetectionTime if asked.role == Role::Cost => {
            if_worse(Measure::BelievedDead).or(if_worse(Measure::FalseAlarms))
        }
        // Nodes that are cut off count as alive only until they are noticed.
        Measure::BelievedDead => {
            let detection = with_id(Measure::DetectionTime)?.0.asked;
            if_worse(Measure::DetectionTime).filter(|_| detection.role == Role::Cost && detection.is_largest_group)
        }
        _ => None,
    }
}

/// Returns whether a measure of bytes tells nothing that the messages do not. `messages` and `bytes` are the whole
/// cluster's.
fn follows_messages(measure: Measure, messages: &Comparison, bytes: &Comparison, is_spread: bool) -> bool {
    let is_opposed = has_changed(messages.verdict) && has_changed(bytes.verdict) && messages.verdict != bytes.verdict;
    if measure.unit() != Unit::BytesPerSecond || is_opposed {
        return false;
    }
    // A row for the cluster's bytes that repeats the messages' verdict needs a larger difference to be shown.
    let is_same_claim = measure == Measure::Bytes && messages.verdict == bytes.verdict;
    let share = if is_same_claim { NOTABLE_RESIZE } else { LARGE_DIFFERENCE };
    let medians = |one: &Comparison| [one.before, one.after].map(|median| median.value.unwrap_or(0.0));
    let [old_messages, new_messages] = medians(messages);
    let [old_bytes, new_bytes] = medians(bytes);
    // The sizes of the average message are cross-multiplied, because a run may send nothing.
    let (old_size, new_size) = (old_bytes * new_messages, new_bytes * old_messages);
    // In a larger cluster, more nodes are still waiting for the update, so their messages only seem smaller.
    let has_grown = new_messages > old_messages;
    let is_diluted = is_spread && measure == Measure::BytesPerNode && has_grown == (new_size < old_size);
    is_diluted || !differ([old_size, new_size], share)
}

fn has_changed(verdict: Verdict) -> bool {
    matches!(verdict, Verdict::More | Verdict::Less)
}

/// Returns whether the verdict on the last delivery could be due to spreads that died out, which end early.
fn rests_on_dead_spreads((time, verdict): Tested<'_>, (missed, missed_verdict): Tested<'_>) -> bool {
    let (before, after) = ((&time.before, &missed.before), (&time.after, &missed.after));
    let (shorter, longer) = match (verdict, missed_verdict) {
        (Verdict::Same, _) => {
            return has_changed(missed_verdict) || mostly_dies_out(&missed.before) || mostly_dies_out(&missed.after);
        }
        (Verdict::Less, Verdict::More) => (after, before),
        (Verdict::More, Verdict::Less) => (before, after),
        // Dying out explains nothing unless the side with the shorter time misses more nodes.
        _ => return false,
    };
    mostly_dies_out(shorter.1) || mean_of_complete(shorter.0, shorter.1) >= mean_of_complete(longer.0, longer.1)
}

fn mostly_dies_out(missed: &[Measured]) -> bool {
    2 * missed.iter().filter(|share| share.value > Some(0.0)).count() > missed.len()
}

/// Returns the mean time of the spreads that missed no node, or NaN if there are none.
fn mean_of_complete(times: &[Measured], missed: &[Measured]) -> f64 {
    let complete = times.iter().zip(missed).filter(|(_, share)| share.value == Some(0.0));
    let times: Vec<_> = complete.map(|(time, _)| time.value.unwrap_or(f64::INFINITY)).collect();
    times.iter().sum::<f64>() / times.len() as f64
}
