//! Formats, as text and as JSON, how the cluster reacted to a run's latest action.
//!
//! See [`explain`](crate::explain) for the terms *question*, *subject* and *answer*.

use super::args::PlanArgs;
use crate::explain::{
    ActionQuestion, Awareness, Conclusion, Gap, GapKind, MergedWrites, NodeAnswer, QuestionAction, QuestionKind,
    QuestionOutcome, QuestionSide, QuestionState, StepId, StoreClient, StoreWrite, Waiting,
};
use crate::lab::Plan;
use crate::protocol::NodeId;
use crate::registry::{Registry, SetupError};
use crate::report::{Estimate, Reason, RequestStatus};
use crate::settings::Setup;
use crate::time::Instant;
use serde::Serialize;

/// The maximum number of nodes to list by number. Longer lists are shown as a count.
const MAX_NAMED_NODES: usize = 5;

/// The cluster's progress after a run's latest actions, ready to be printed.
pub struct Answers {
    /// The latest question, followed by the previous one if that is still unanswered.
    questions: Vec<ActionQuestion>,
}

/// The `question` field of `run --json`: the cluster's progress after the latest action. Times are in seconds.
#[derive(Serialize)]
pub struct QuestionJson<'a> {
    kind: QuestionKind,
    command: &'a str,
    /// The nodes that the action affected, including those of earlier kills or restarts that are tracked with it.
    subjects: &'a [NodeId],
    start: f64,
    state: QuestionState,
    seconds: Option<f64>,
    reason: Option<Reason>,
    waiting: Option<Waiting>,
    /// The gap in the topology that keeps the update from the remaining nodes, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    gap: Option<Gap>,
    outcome: Option<QuestionOutcome>,
    /// The start and end of each period in which the cluster, having converged, lost that state again.
    relapses: Vec<(f64, Option<f64>)>,
    unwatched: &'a [NodeId],
    yes: u32,
    /// The count in `yes`, minus the nodes that have not learned of this particular crash, leave or return.
    informed: u32,
    total: u32,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    leaderless: &'a [u32],
    sides: &'a [QuestionSide],
    client: Option<RequestStatus>,
    /// A counter's value, once the live nodes agree on it.
    #[serde(skip_serializing_if = "Option::is_none")]
    counter: Option<i32>,
    text: String,
}

/// Returns the time up to which the cluster's reaction to the latest action may be tracked. With `--until`, tracking
/// stops when the run ends.
pub fn horizon(registry: &Registry, setup: &Setup, args: &PlanArgs) -> Result<Instant, SetupError> {
    if args.until.is_some() {
        return Ok(Instant::ZERO);
    }
    Ok(registry.model(setup)?.deadline(args.cap).min(args.cap.map_or(Instant::NEVER, |cap| Instant::ZERO + cap)))
}

/// Runs a setup once, with its own seed, and tracks the reaction to its latest action at most until `horizon`.
pub fn conclude(registry: &Registry, setup: &Setup, plan: Plan, horizon: Instant) -> Result<Conclusion, SetupError> {
    Ok((registry.find(&setup.protocol)?.conclude)(setup, plan, horizon)?)
}

impl Answers {
    pub fn new(mut questions: Vec<ActionQuestion>) -> Self {
        if questions.get(1).is_some_and(|earlier| earlier.end.is_some() || earlier.reason == Some(Reason::NoUpdate)) {
            questions.truncate(1);
        }
        Self { questions }
    }

    /// Returns the cluster's progress after the latest action, in its JSON form.
    pub fn json(&self) -> Option<QuestionJson<'_>> {
        let question = self.questions.first()?;
        let ActionQuestion { kind, state, reason, waiting, yes, total, .. } = *question;
        Some(QuestionJson {
            kind,
            command: &question.command,
            subjects: &question.subjects,
            start: question.start / 1e6,
            state,
            seconds: question.end.map(|end| (end - question.start) / 1e6),
            reason,
            waiting,
            gap: question.gap,
            outcome: question.outcome,
            relapses: question.relapses.iter().map(|one| (one.start / 1e6, one.end.map(|end| end / 1e6))).collect(),
            unwatched: &question.unwatched,
            yes,
            informed: question.informed,
            total,
            leaderless: &question.leaderless,
            sides: &question.sides,
            client: client_of(question).map(|client| client.verdict),
            counter: question.merge.as_ref().and_then(|merge| merge.total),
            text: sentences(question).join(" "),
        })
    }

    /// Returns a paragraph on the cluster's reaction to each reported action. An empty line precedes each paragraph.
    pub fn text(&self) -> String {
        let paragraphs =
            self.questions.iter().rev().map(|question| format!("\n{}\n", sentences(question).join("\n  ")));
        paragraphs.collect()
    }
}

fn client_of(question: &ActionQuestion) -> Option<&StoreClient> {
    question.store.as_ref()?.client.as_ref()
}

fn sentences(question: &ActionQuestion) -> Vec<String> {
    let ActionQuestion { command, yes, total, noun, .. } = question;
    let since = match question.action {
        QuestionAction::Start => "From the start".into(),
        // A recording has events, but no commands.
        _ if command.is_empty() => format!("From {}", Instant::from_micros(question.start as u64)),
        _ => format!("After “{command}” at {}", Instant::from_micros(question.start as u64)),
    };
    let claim = claim(question);
    let mut lines = vec![match question.reason {
        Some(Reason::NoUpdate) => format!("{since}: nothing had been written."),
        _ => format!("{since}: {yes} of {total} {noun} {claim}."),
    }];
    if question.reason != Some(Reason::NoUpdate) {
        lines.extend(question.sides.iter().map(side));
        lines.push(outcome(question));
        lines.extend(awareness(question));
        lines.extend(takeover(question));
        lines.extend(relapse(question));
        lines.extend(question.rumor.as_deref().map(competing_writes));
        let blocker = question.newcomer.as_ref().and_then(|newcomer| newcomer.blocker);
        lines.extend(blocker.map(|node| format!("The ring cannot change until node {node} can be reached.")));
    }
    lines.extend(client_of(question).map(client));
    lines
}

/// Returns the words that complete a sentence such as "3 of 4 nodes …", for example "have a leader".
fn claim(question: &ActionQuestion) -> String {
    if let Some(writes) = question.merge.as_ref().and_then(merged) {
        return format!("have {writes}");
    }
    let is_counted = |node: &NodeId| question.total == 0 || question.unwatched.binary_search(node).is_err();
    let counted: Vec<_> = question.subjects.iter().copied().filter(is_counted).collect();
    let subjects = nodes(&counted);
    let [is, has] = if counted.len() == 1 { ["is", "has"] } else { ["are", "have"] };
    let value = question.value.as_ref().map(|value| format!("“{value}”"));
    match question.kind {
        QuestionKind::Update if question.is_removal => match value {
            Some(value) => format!("have deleted {value}"),
            None => "have applied the removal".into(),
        },
        QuestionKind::Update => format!("have {}", value.as_deref().unwrap_or("what was written")),
        QuestionKind::Average => {
            format!("are within 1% of the average, {}", Estimate::format(question.average.unwrap_or_default(), 2))
        }
        QuestionKind::Dead | QuestionKind::Left if question.informed < question.yes || question.outcome.is_some() => {
            format!("do not consider {subjects} alive")
        }
        QuestionKind::Dead
            if counted.len() > 1
                && question.action == QuestionAction::Kill
                && question.answers.contains(&NodeAnswer::Unasked) =>
        {
            format!("know of the crashes that they watch for, among {subjects}")
        }
        QuestionKind::Dead if question.action == QuestionAction::Pause => format!("have declared {subjects} dead"),
        QuestionKind::Dead => format!("know that {subjects} {is} dead"),
        QuestionKind::Left => format!("know that {subjects} {has} left"),
        QuestionKind::Back if question.outcome == Some(QuestionOutcome::Unnoticed) => {
            format!("still consider {subjects} alive")
        }
        QuestionKind::Back if question.informed < question.yes => format!("consider {subjects} alive"),
        QuestionKind::Back => format!("know that {subjects} {is} alive"),
        QuestionKind::Split if question.doubt > 0 => {
            format!("have given up on every live node across the partition, and {} have begun to", question.doubt)
        }
        QuestionKind::Split => "have given up on every live node across the partition".into(),
        QuestionKind::Members => "see every running node".into(),
        QuestionKind::Service => "are served".into(),
        QuestionKind::Leader => "have a leader".into(),
        QuestionKind::Replicas if !question.writes.is_empty() => format!("have {}", writes(&question.writes)),
        QuestionKind::Replicas
            if question.is_removal && question.store.as_ref().is_some_and(|one| one.is_resurrected) =>
        {
            format!("have the removal, but merging siblings brought {} back", value.unwrap_or_default())
        }
        QuestionKind::Replicas if question.is_removal || question.action == QuestionAction::Remove => {
            format!("have dropped {}", value.as_deref().unwrap_or("the item"))
        }
        QuestionKind::Replicas => format!("have {}", value.as_deref().unwrap_or("the write")),
    }
}

/// Returns what nodes have under a merge rule, such as "“A” and “B”". Returns `None` for a single, ordinary write.
pub fn merged(merge: &MergedWrites) -> Option<String> {
    if merge.lost > 0 {
        let writes = match merge.count - merge.lost {
            0 => "any of the writes",
            1 => "the surviving write",
            _ => "the surviving writes",
        };
        let total = merge.total.map(|total| format!("total: {total}; ")).unwrap_or_default();
        return Some(format!("{writes} ({total}{} lost to an empty restart)", merge.lost));
    }
    let writes = match (merge.count, &merge.writes[..]) {
        (1, _) if !merge.is_counter => return None,
        (1, _) => "the write".into(),
        (_, [first, second]) if first.name != second.name => format!("“{}” and “{}”", first.name, second.name),
        (2, _) => "both writes".into(),
        (count, _) => format!("all {count} writes"),
    };
    let verb = if merge.keeps_all { "" } else { "seen " };
    let total = merge.total.map(|total| format!(" (total: {total})")).unwrap_or_default();
    Some(format!("{verb}{writes}{total}"))
}

/// Returns a sentence on how many nodes actually learned of the event, such as a crash. Returns `None` unless the main
/// count also includes nodes that did not.
fn awareness(question: &ActionQuestion) -> Option<String> {
    let ActionQuestion { informed, total, .. } = *question;
    if informed == question.yes || question.outcome == Some(QuestionOutcome::Unnoticed) {
        return None;
    }
    let event = match (question.kind, question.action) {
        (QuestionKind::Split, _) | (_, QuestionAction::Pause) => {
            return Some(format!(
                "{informed} of {total} came to a verdict; the count above also includes missing entries."
            ));
        }
        (QuestionKind::Dead, _) => "crash",
        (QuestionKind::Left, _) => "leave",
        (_, QuestionAction::Join) => "join",
        _ => "return",
    };
    let [each, them] = if question.subjects.len() == 1 { ["the", "it"] } else { ["every", "them"] };
    let mut text = format!("{informed} of {total} know of {each} {event}");
    for wanted in [Awareness::Partial, Awareness::Presumes, Awareness::Unaware] {
        let group = (1..).zip(&question.awareness).filter(|(_, own)| **own == Some(wanted));
        let group: Vec<_> = group.map(|(node, _)| NodeId::new(node)).collect();
        let predicate = match (wanted, group.len()) {
            (_, 0) => continue,
            (Awareness::Partial, _) => "heard of only some".into(),
            (Awareness::Presumes, 1) => format!("considers {them} dead"),
            (Awareness::Presumes, _) => format!("consider {them} dead"),
            _ => "never noticed".to_string(),
        };
        text += &format!("; {} {predicate}", nodes(&group));
    }
    Some(text + ".")
}

pub fn writes(writes: &[StoreWrite]) -> String {
    let name = |write: &StoreWrite| {
        let value = write.value.as_ref().filter(|_| write.key == writes[0].key)?;
        Some(format!("the {} of “{value}”", if write.is_removal { "removal" } else { "write" }))
    };
    match writes.iter().map(name).collect::<Option<Vec<_>>>() {
        Some(names) if names.len() <= 2 => names.join(" and "),
        _ if writes.len() == 1 => "a write".into(),
        _ if writes.iter().any(|write| write.key != writes[0].key) => format!("their share of {} writes", writes.len()),
        _ => format!("{} writes", writes.len()),
    }
}

fn nodes(nodes: &[NodeId]) -> String {
    match nodes {
        [node] => format!("node {node}"),
        [first @ .., last] if nodes.len() <= MAX_NAMED_NODES => {
            format!("nodes {} and {last}", first.iter().map(NodeId::to_string).collect::<Vec<_>>().join(", "))
        }
        _ => format!("{} nodes", nodes.len()),
    }
}

fn side(side: &QuestionSide) -> String {
    let range = |[first, last]: &[NodeId; 2]| if first == last { first.to_string() } else { format!("{first}-{last}") };
    let mut ranges: Vec<_> = side.nodes.iter().take(MAX_NAMED_NODES).map(range).collect();
    ranges.extend((side.nodes.len() > MAX_NAMED_NODES).then(|| "…".into()));
    let remark = match (side.reason, side.can_read, side.can_write) {
        (Some(Reason::NoReplica), ..) => "; no running node on this side has the data of one shard".into(),
        (Some(reason), ..) => format!("; {}", because(reason)),
        _ if side.may_hang => "; requests may hang until the partition is noticed".into(),
        (_, Some(true), Some(true)) => "; it can read and write".into(),
        (_, Some(true), Some(false)) => "; it can only read".into(),
        (_, Some(false), Some(true)) => "; it can only write".into(),
        (_, Some(false), Some(false)) => "; it can neither read nor write".into(),
        _ => String::new(),
    };
    format!("Side {}: {} of {}{remark}.", ranges.join(","), side.yes, side.total)
}

/// Returns a sentence on when a node took over during a partition, if the reported time is later than that. The
/// reported time includes the wait for the other side to stop serving.
fn takeover(question: &ActionQuestion) -> Option<String> {
    let step = question.steps.iter().find(|step| step.id == StepId::TookOver && !question.sides.is_empty())?;
    let start = question.outage_cause.as_ref().map_or(question.start, |cause| cause.start);
    let (node, seconds) = (step.node, (step.at - start) / 1e6);
    question.end.filter(|end| *end > step.at && question.outcome.is_none())?;
    Some(format!("Node {node} took over after {seconds:.3} s; the time runs until only one side serves."))
}

fn relapse(question: &ActionQuestion) -> Option<String> {
    let (last, time) = (question.relapses.last()?, |at: f64| Instant::from_micros(at as u64));
    Some(match last.end {
        Some(end) => format!("The answer later lapsed, most recently from {} to {}.", time(last.start), time(end)),
        None => format!("The question had been answered, but the answer lapsed at {}.", time(last.start)),
    })
}

fn instead(question: &ActionQuestion, outcome: QuestionOutcome) -> &'static str {
    match outcome {
        QuestionOutcome::Refused => "The write was refused, so nothing changed.",
        QuestionOutcome::Unnoticed => "No node had noticed the absence.",
        QuestionOutcome::TimedOut => "The manual failover timed out.",
        QuestionOutcome::Unaffected => match (question.action, question.kind) {
            (QuestionAction::Rolling, QuestionKind::Leader) => "The leader was unaffected.",
            (QuestionAction::Rolling, QuestionKind::Service) => "The masters were unaffected.",
            _ => "That was already true.",
        },
    }
}

fn outcome(question: &ActionQuestion) -> String {
    if let Some(outcome) = question.outcome {
        return instead(question, outcome).into();
    }
    if let Some(gap) = question.gap {
        let is_fault = matches!(gap.kind, GapKind::DeadNode | GapKind::CutLink);
        let also =
            if is_fault && question.reason == Some(Reason::SpreadStopped) { " Gossip has stopped, too." } else { "" };
        let lacking = (1..).zip(&question.answers).filter(|(_, answer)| **answer == NodeAnswer::No);
        let lacking = lacking.filter(|_| question.kind == QuestionKind::Update).map(|(node, _)| NodeId::new(node));
        return format!("Waiting cannot help: {}.{also}", missing_path(gap, &Vec::from_iter(lacking)));
    }
    let verdict = match question.kind {
        QuestionKind::Service => "The cluster never recovered".into(),
        QuestionKind::Leader | QuestionKind::Update if question.reason == Some(Reason::NoMajority) => {
            let places: Vec<_> = question.leaderless.iter().map(|number| format!(" in datacenter {number}")).collect();
            format!("There is no leader{}, and none will be elected", places.join(" or"))
        }
        _ => "Waiting cannot help".to_string(),
    };
    match (question.end, question.reason, question.waiting) {
        (Some(end), ..) if end == question.start => "That took effect at once.".into(),
        (Some(end), ..) if let Some(downtime) = question.downtime => {
            let seconds = (end - question.start) / 1e6;
            format!("The restarts took {seconds:.3} s, with {:.3} s of downtime.", downtime / 1e6)
        }
        (Some(end), ..) if let Some(cause) = &question.outage_cause => {
            let start = Instant::from_micros(cause.start as u64);
            let is_repair =
                matches!(cause.action, QuestionAction::Restart | QuestionAction::Resume | QuestionAction::Heal);
            let event = if is_repair { "repair" } else { "fault" };
            format!("That took {:.3} s, counted from the {event} at {start}.", (end - cause.start) / 1e6)
        }
        (Some(end), ..) => format!("That took {:.3} s.", (end - question.start) / 1e6),
        (_, Some(Reason::Unwatched), _) => format!("{verdict}: no live node watches {}.", nodes(&question.unwatched)),
        (_, Some(reason), _) => format!("{verdict}: {}.", because(reason)),
        (_, _, Some(Waiting::Heal)) if question.sides.is_empty() => {
            "The cut blocks the messages that are needed, and only “heal” can change that.".into()
        }
        (_, _, Some(Waiting::Commit)) if question.action == QuestionAction::Join => {
            "The join is only staged, which stops the transfers. The ring cannot change until the next “commit”.".into()
        }
        (_, _, Some(Waiting::FalseAlarm)) if question.action != QuestionAction::Cut => "A node was still slow.".into(),
        (_, _, Some(waiting)) if question.kind == QuestionKind::Service => {
            format!("The cluster had not recovered. {}", awaited(waiting))
        }
        (_, _, waiting) => waiting.map_or("", awaited).into(),
    }
}

/// Says why an update cannot reach the nodes that are `lacking` it.
pub fn missing_path(gap: Gap, lacking: &[NodeId]) -> String {
    let others = if (1..=MAX_NAMED_NODES).contains(&lacking.len()) { nodes(lacking) } else { "the others".into() };
    match (gap.kind, gap.node) {
        (GapKind::NoLink, _) => format!("no link leads to {others}"),
        (GapKind::OneWay, _) => format!("the links are one-way, and none leads to {others}"),
        (GapKind::DeadNode, Some(node)) => format!("the only path onward goes through node {node}, which is dead"),
        (GapKind::DeadNode, None) => "every path onward goes through a dead node".into(),
        (GapKind::CutLink, _) => "every path onward uses a cut link".into(),
    }
}

/// Returns a note on the figures for one value that was written at several nodes. `rumor` counts the nodes that have
/// that value from any writer.
fn competing_writes(rumor: &ActionQuestion) -> String {
    let time = rumor.end.map(|end| format!(" after {:.3} s", (end - rumor.start) / 1e6)).unwrap_or_default();
    format!(
        "These are competing writes of one word, so the figures above wait until all nodes agree. \
         From any writer, {} of {} nodes had it{time}.",
        rumor.yes, rumor.total
    )
}

pub fn because(reason: Reason) -> &'static str {
    match reason {
        Reason::SpreadStopped => "no node passes the update on to the rest",
        Reason::UpdateLost => "no running node has the update",
        Reason::NoLiveNodes => "no node is left to ask",
        Reason::NoReplica => "no running node has the data of one shard",
        Reason::ReplicaNotSynced => {
            "a replica has not reached its master since it started, so it does not stand for election"
        }
        Reason::ReplicaTooOld => {
            "a replica has the data of one shard, but lost its master too long ago to take over automatically"
        }
        Reason::FailoverDisabled => "a replica has the data of one shard, but automatic failover is turned off",
        Reason::NotStaged => "the leave is not in the claimant’s plan, so there is nothing to commit",
        Reason::Overwritten => "another write of the key has won over this one",
        Reason::MasterReplaced => "a master came back empty before it was declared dead, so no failover begins",
        Reason::NoMajority => "too few voters are left for a quorum",
        Reason::TooFewMasters => "only masters with slots can vote, and a failover needs at least three",
        Reason::MassLost => "part of the sum was lost, so the estimates stay wrong",
        Reason::TombstonesExpired => "the tombstones expired while a node still had the value",
        Reason::NoAnswers => "the request failed, and no node has the write",
        _ => "nothing more will happen",
    }
}

fn awaited(waiting: Waiting) -> &'static str {
    match waiting {
        Waiting::Heal => "The cluster is still split, and only “heal” can change that.",
        Waiting::Resume => "Nothing changes until the paused nodes resume.",
        Waiting::Restart => "Nothing changes until a node that is down restarts.",
        Waiting::Join => "Some nodes are outside the cluster, and only a new join (in Redis, “meet”) brings them in.",
        Waiting::Commit => "Nothing changes until the plan is committed.",
        Waiting::Loss => "Nothing changes while the network loses every packet.",
        Waiting::Gossip => "The others were still waiting for gossip.",
        Waiting::Detection => "The others were still waiting for a timeout.",
        Waiting::Suspicion => "A suspicion had yet to time out.",
        Waiting::Reconnect => "The nodes had yet to reconnect.",
        Waiting::Election => "A leader had yet to be elected.",
        Waiting::Failover => "A replica had yet to take over.",
        Waiting::Rejoin => "Some nodes still refused clients.",
        Waiting::StepDown => "Nodes without a majority had yet to notice.",
        Waiting::Client => "The request was still in progress.",
        Waiting::Handoff => "A hint had yet to be delivered.",
        Waiting::Repair => "The others were still waiting for a repair.",
        Waiting::Departure => "The departure was still in progress.",
        Waiting::Rolling => "The rolling restart was still in progress.",
        Waiting::Detour => "Some messages were still blocked, so it may take a “heal”.",
        Waiting::FalseAlarm => "The cut was still in place.",
    }
}

fn client(client: &StoreClient) -> String {
    let list = |items: &[String]| if items.is_empty() { "nothing".into() } else { items.join(", ") };
    let verdict = match client.verdict {
        RequestStatus::Waiting => "had no answer yet".into(),
        RequestStatus::Acknowledged => "was acknowledged".into(),
        RequestStatus::Fresh if !client.overlapping.is_empty() => {
            format!("was fresh: it returned {}. It overlapped {}", list(&client.values), writes(&client.overlapping))
        }
        RequestStatus::Fresh => format!("was fresh: it returned {}", list(&client.values)),
        RequestStatus::Stale => {
            let mut text = format!("was stale: it returned {}", list(&client.values));
            if !client.missing.is_empty() {
                text += &format!(" and missed {}", list(&client.missing));
            }
            if !client.removed.is_empty() {
                text += &format!("; {} had been removed", list(&client.removed));
            }
            if client.is_resurrected { text + ", but came back when siblings were merged" } else { text }
        }
        RequestStatus::Failed => "failed".into(),
    };
    format!("The {} at node {} {verdict}.", if client.is_write { "write" } else { "read" }, client.node)
}
