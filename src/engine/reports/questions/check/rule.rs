//! Picks the [`Rule`] that explains the cluster's reaction. A rule that the settings would make false is left out.

use super::merge::merge_rule;
use crate::engine::reports::load::{has_limited_links, late_queues};
use crate::engine::reports::micros;
use crate::engine::reports::questions::report::{
    ActionQuestion, Newcomer, NodeAnswer, QuestionKind, QuestionState, Questions, RollingProgress, Rule, Waiting,
};
use crate::engine::reports::world::World;
use crate::protocol::{Knowledge, NodeId};
use crate::report::{Mechanisms, Unavailability};

/// How long the last node of a rolling restart takes to rejoin and queue its gossip.
const REJOIN_MICROS: f64 = 2e6;

/// Returns whether any action can bring up a rule under the current settings.
pub(crate) fn has_rules(world: &dyn World) -> bool {
    let mechanisms = world.mechanisms();
    let first = NodeId::new(1);
    mechanisms.pull_fanout.is_some()
        || mechanisms.retransmit_limit.is_some()
        || merge_rule(world) == Some("last-writer")
        || world.has_shards()
        || world.join_plan(first, first).is_some()
}

/// Returns each node's own incarnation, or nothing if nodes do not refute accusations.
pub(crate) fn incarnations(world: &dyn World) -> Vec<u32> {
    if world.mechanisms().retransmit_limit.is_none() {
        return Vec::new();
    }
    world.nodes().map(|node| world.member_version(node, node).unwrap_or_default()).collect()
}

/// Returns the rule behind `report`. `earlier` holds the [`incarnations`] right after the latest command.
pub(crate) fn deciding(world: &dyn World, report: &Questions, earlier: &[u32]) -> Option<Rule> {
    match report.unavailability[..] {
        [] => {}
        [Unavailability::Uncovered] => return Some(Rule::Uncovered),
        [Unavailability::Minority] => return Some(Rule::Minority),
        _ => return Some(Rule::UncoveredOrMinority),
    }
    let mechanisms = world.mechanisms();
    if let Some(rolling) = &report.rolling {
        return storm(world, rolling, mechanisms.retransmit_limit?);
    }
    let question = report.questions.first().filter(|_| report.lookup.is_none())?;
    match (question.kind, question.newcomer) {
        (QuestionKind::Update, _) => pull(world, question, &mechanisms).or_else(|| last_writer(world)),
        (QuestionKind::Dead | QuestionKind::Split, _) if mechanisms.has_confirmations => confirmations(world, question),
        (QuestionKind::Back, Some(newcomer)) => ring_agreement(world, newcomer),
        (QuestionKind::Back | QuestionKind::Members, _) if !earlier.is_empty() => reunion(world, question, earlier),
        _ => None,
    }
}

fn pull(world: &dyn World, question: &ActionQuestion, mechanisms: &Mechanisms) -> Option<Rule> {
    let fanout = mechanisms.pull_fanout.filter(|_| question.state == QuestionState::Open)?;
    let update = world.tally().latest()?;
    let value = question.value.clone().filter(|value| *value == world.update_name(update))?;
    let spreads = |node: &NodeId| world.is_running(*node) && world.knowledge(*node, update) == Knowledge::Infective;
    let spreaders = world.nodes().filter(spreads).count() as u32;
    // With fewer neighbors, a node has nothing to choose at random.
    let has_choice = world.nodes().all(|node| world.topology().degree(node) > fanout);
    if spreaders == 0 || !has_choice || question.rumor.is_some() {
        return None;
    }
    Some(if mechanisms.is_push_pull { Rule::PushPull { fanout } } else { Rule::Pull { fanout, spreaders, value } })
}

fn last_writer(world: &dyn World) -> Option<Rule> {
    (merge_rule(world) == Some("last-writer") && world.tally().latest().is_some()).then_some(Rule::LastWriter)
}

fn confirmations(world: &dyn World, question: &ActionQuestion) -> Option<Rule> {
    let doubters = world.nodes().filter(|node| question.answers[node.index()] == NodeAnswer::Doubt);
    let mut tallies = doubters.flat_map(|node| world.progress(node).tallies);
    tallies.find(|tally| tally.id == "confirmations").map(|tally| Rule::Confirmations { limit: tally.needed })
}

fn reunion(world: &dyn World, question: &ActionQuestion, earlier: &[u32]) -> Option<Rule> {
    if question.waiting == Some(Waiting::Join) {
        return question.mistakes.iter().any(|mistakes| !mistakes.dead.is_empty()).then_some(Rule::SkipDead);
    }
    incarnations(world).iter().zip(earlier).any(|(now, before)| now > before).then_some(Rule::Refutation)
}

fn storm(world: &dyn World, rolling: &RollingProgress, limit: u32) -> Option<Rule> {
    if !has_limited_links(world) {
        return None;
    }
    if micros(world.now()) < rolling.end + REJOIN_MICROS {
        return Some(Rule::Relearning { limit });
    }
    (!rolling.victims.is_empty() || late_queues(world) > Some(0)).then_some(Rule::LateAcks)
}

fn ring_agreement(world: &dyn World, Newcomer { node, contact, .. }: Newcomer) -> Option<Rule> {
    let claimant = world.join_plan(contact, node)?.claimant;
    let plan = world.join_plan(claimant, node).filter(|plan| plan.claimant == claimant && plan.required > 1)?;
    Some(Rule::RingAgreement { claimant, node, required: plan.required, confirmed: plan.confirmed })
}
