//! Picks the [`Rule`] that explains the cluster's reaction. A rule that the settings would make false is left out.

use super::merge::merge_rule;
use crate::explain::output::{
    ActionQuestion, Newcomer, NodeAnswer, QuestionKind, QuestionState, Questions, RollingProgress, Rule, Waiting,
};
use crate::protocol::{Knowledge, NodeId};
use crate::report::{Mechanisms, Unavailability};
use crate::sim::query::World;
use crate::sim::query::predicates::{has_limited_links, late_queues};
use crate::time::micros;

/// How long the last node of a rolling restart takes to rejoin and queue its gossip.
const REJOIN_MICROS: f64 = 2e6;

/// Returns whether any action can bring up a rule under the current settings.
pub(crate) fn has_rules(world: &dyn World) -> bool {
    let mechanisms = world.mechanisms();
    mechanisms.pull_fanout.is_some()
        || mechanisms.retransmit_limit.is_some()
        || merge_rule(world) == Some("last-writer")
        || world.has_shards()
        || world.membership_changes(NodeId::new(1)).claimant().is_some()
}

/// What a rule needs to know about the time since the latest command.
#[derive(Clone, Default)]
pub(crate) struct SinceCommand {
    /// The [`incarnations`] right after the command.
    incarnations: Vec<u32>,
    /// Whether some node's queue has been too long for an ack.
    had_late_queue: bool,
}

impl SinceCommand {
    pub fn new(world: &dyn World) -> Self {
        Self { incarnations: incarnations(world), had_late_queue: false }
    }

    /// Looks at a node whose handler has just run.
    pub fn observe(&mut self, world: &dyn World, node: NodeId) {
        self.had_late_queue |=
            world.mechanisms().probe_deadline.is_some_and(|deadline| world.link_wait(node) > deadline);
    }
}

/// Returns each node's own incarnation, or nothing if nodes do not refute accusations.
fn incarnations(world: &dyn World) -> Vec<u32> {
    if world.mechanisms().retransmit_limit.is_none() {
        return Vec::new();
    }
    world.nodes().map(|node| world.member_version(node, node).unwrap_or_default()).collect()
}

/// Returns the rule behind `report`.
pub(crate) fn deciding(world: &dyn World, report: &Questions, since: &SinceCommand) -> Option<Rule> {
    match report.unavailability[..] {
        [] => {}
        [Unavailability::Uncovered] => return Some(Rule::Uncovered),
        [Unavailability::Minority] => return Some(Rule::Minority),
        _ => return Some(Rule::UncoveredOrMinority),
    }
    let mechanisms = world.mechanisms();
    if let Some(rolling) = &report.rolling {
        return storm(world, rolling, mechanisms.retransmit_limit?, since);
    }
    let question = report.questions.first().filter(|_| report.lookup.is_none())?;
    // A later action, such as a restart, may be what lets a join go on.
    let pending_join = || report.questions.iter().find_map(|one| one.newcomer.filter(|newcomer| newcomer.awaits_ring));
    if let Some(rule) = question.newcomer.or_else(pending_join).and_then(|newcomer| ring_agreement(world, newcomer)) {
        return Some(rule);
    }
    if let Some(rule) = catalog(world, question, &report.leaders) {
        return Some(rule);
    }
    match question.kind {
        QuestionKind::Update => last_writer(world, mechanisms)
            .or_else(|| pull(world, question, mechanisms))
            .or_else(|| gossip_to_dead(report, mechanisms)),
        QuestionKind::Dead | QuestionKind::Split if mechanisms.has_confirmations => confirmations(world, question),
        QuestionKind::Back | QuestionKind::Members if mechanisms.retransmit_limit.is_some() => {
            reunion(world, question, &since.incarnations)
        }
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

fn last_writer(world: &dyn World, mechanisms: &Mechanisms) -> Option<Rule> {
    // Until two writes compete, a rumor's own rules explain more.
    let has_other_rule = mechanisms.pull_fanout.is_some() || world.mechanisms().stop_rule.is_some();
    let min_writes = if has_other_rule { 2 } else { 1 };
    (merge_rule(world) == Some("last-writer") && world.tally().order().len() >= min_writes).then_some(Rule::LastWriter)
}

fn confirmations(world: &dyn World, question: &ActionQuestion) -> Option<Rule> {
    let doubters = world.nodes().filter(|node| question.answers[node.index()] == NodeAnswer::Doubt);
    let mut tallies = doubters.flat_map(|node| world.progress(node).tallies);
    tallies.find(|tally| tally.id == "confirmations").map(|tally| Rule::Confirmations { limit: tally.needed })
}

fn catalog(world: &dyn World, question: &ActionQuestion, leaders: &[NodeId]) -> Option<Rule> {
    if !matches!(question.kind, QuestionKind::Dead | QuestionKind::Back) || question.newcomer.is_some() {
        return None;
    }
    // Each datacenter has its own leader and catalog.
    leaders.iter().find_map(|&leader| {
        let listed_as = |is_passing| {
            let subjects = question.subjects.iter().copied();
            Vec::from_iter(subjects.filter(|agent| {
                world.catalog(leader).and_then(|catalog| catalog.is_passing(*agent)) == Some(is_passing)
            }))
        };
        let passing = listed_as(true);
        let critical = listed_as(false);
        (passing.len() + critical.len() > 0).then_some(Rule::Catalog { leader, passing, critical })
    })
}

fn has_false_death(question: &ActionQuestion) -> bool {
    question.mistakes.iter().any(|mistakes| !mistakes.dead.is_empty())
}

fn gossip_to_dead(report: &Questions, mechanisms: &Mechanisms) -> Option<Rule> {
    let duration = mechanisms.gossip_to_the_dead?.micros() as f64;
    report.questions.iter().any(has_false_death).then_some(Rule::GossipToDead { duration })
}

fn reunion(world: &dyn World, question: &ActionQuestion, earlier: &[u32]) -> Option<Rule> {
    if question.waiting == Some(Waiting::Join) {
        return has_false_death(question).then_some(Rule::SkipDead);
    }
    incarnations(world).iter().zip(earlier).any(|(now, before)| now > before).then_some(Rule::Refutation)
}

fn storm(world: &dyn World, rolling: &RollingProgress, limit: u32, since: &SinceCommand) -> Option<Rule> {
    if !has_limited_links(world) {
        return None;
    }
    if micros(world.now()) < rolling.end + REJOIN_MICROS {
        return Some(Rule::Relearning { limit });
    }
    // Packet loss has victims too.
    (since.had_late_queue && !rolling.victims.is_empty() || late_queues(world) > Some(0)).then_some(Rule::LateAcks)
}

fn ring_agreement(world: &dyn World, Newcomer { node, contact, members_awaited, .. }: Newcomer) -> Option<Rule> {
    let claimant = world.membership_changes(contact).claimant()?;
    let changes = world.membership_changes(claimant);
    let plan = changes.join_plan(node).filter(|plan| changes.claimant() == Some(claimant) && plan.required > 1)?;
    // The commit can add or remove other members too.
    let (required, confirmed) =
        if plan.is_committed { (members_awaited?, members_awaited?) } else { (plan.required, plan.confirmed) };
    Some(Rule::RingAgreement { claimant, node, required, confirmed })
}
