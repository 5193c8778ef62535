//! Formats a run's story (its actions and their results) as text and as JSON.

use super::answer::{because, merged, missing_path, writes};
use crate::explain::{
    LossCause, NodeRole, NodeSet, QuestionAction as Action, QuestionKind as Kind, QuestionOutcome, RefusalCause,
    StoreClient, Story, StoryAction, StoryCount, StoryEnding, StoryEvent, StoryLine, StoryResult, Takeover, Waiting,
};
use crate::protocol::NodeId;
use crate::report::{Reason, RequestStatus};
use crate::sim::command::view::CommandView as Command;
use serde_json::Value;

/// The names of the JSON fields that hold a time, at any depth within a line of the story.
const TIME_FIELDS: [&str; 7] = ["at", "since", "answered_at", "probe_period", "duration", "moved", "downtime"];

/// Formats a run's actions and their results as a paragraph that starts with an empty line. Returns an empty string if
/// the story has no lines.
pub fn text(story: &Story) -> String {
    let mut text = String::from(if story.lines.is_empty() { "" } else { "\nStory\n" });
    for line in &story.lines {
        let mark = if line.is_warning { "! " } else { "" };
        text += &format!("{:>9.3} s  {mark}{}\n", line.at / 1e6, sentence(line));
    }
    text
}

/// Returns the `story` field of `run --json`: one object per action or consequence, with its sentence in `text`. Times
/// are in seconds.
pub fn json(story: &Story) -> Vec<Value> {
    let line = |line: &StoryLine| {
        let mut value = serde_json::to_value(line).expect("a line is plain data");
        to_seconds(&mut value);
        value["text"] = sentence(line).into();
        value
    };
    story.lines.iter().map(line).collect()
}

fn to_seconds(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(to_seconds),
        Value::Object(fields) => {
            for (name, field) in fields {
                match field.as_f64() {
                    Some(micros) if TIME_FIELDS.contains(&name.as_str()) => *field = (micros / 1e6).into(),
                    _ => to_seconds(field),
                }
            }
        }
        _ => {}
    }
}

fn sentence(line: &StoryLine) -> String {
    match &line.event {
        StoryEvent::Action(action) => action_sentence(line, action),
        StoryEvent::FalseDeath { nodes } => {
            format!("Marked dead while running: {}", named(nodes))
        }
        StoryEvent::Takeover { takeovers, count } => {
            let listed = Vec::from_iter(takeovers.iter().map(takeover)).join(", then ");
            let prefix = if *count as usize > takeovers.len() {
                format!("{count} takeovers, most recently")
            } else {
                "Takeover".into()
            };
            format!("{prefix}: {listed}")
        }
        StoryEvent::ValueLost { value, winner, cause } => {
            format!("“{value}” is lost: “{winner}” {}", why_it_won(*cause))
        }
        StoryEvent::LateUpdate(count) => {
            format!("Late update: {} {}", tally(count), duration(count.since, count.at))
        }
        StoryEvent::JoinStalled { node, source } => {
            format!("Node {node} cannot finish joining until it reaches node {source}")
        }
        StoryEvent::RingBlocked { member } => {
            format!("The ring cannot change until node {member} can be reached")
        }
        StoryEvent::Joined { nodes } => format!("Joined the ring: {}", named(nodes)),
        StoryEvent::MarkedCritical { leader, nodes } => {
            format!("Leader {leader} marked {} critical in the catalog", named(nodes))
        }
        StoryEvent::TombstonesExpired { nodes } => format!("Tombstones expired at {}", named(nodes)),
        StoryEvent::ValueReturned { value } => format!("“{value}” was deleted, but is back"),
        StoryEvent::Stopped { nodes, error } => {
            let error = error.as_ref().map(|error| format!(": {}", first_line(error)));
            format!("Stopped without being told to, {}{}", named(nodes), error.unwrap_or_default())
        }
    }
}

fn action_sentence(line: &StoryLine, action: &StoryAction) -> String {
    let mut text = describe(action, matches!(line.result, Some(StoryResult::Refused { .. })));
    if action.missing.count > 0 {
        let verb = if action.missing.count == 1 { "does" } else { "do" };
        let missing = format!("{} {verb} not exist", named(&action.missing));
        if line.result == Some(StoryResult::Refused { cause: RefusalCause::NoNode }) {
            return format!("{text}: refused, {missing}");
        }
        text += &format!(" ({missing})");
    }
    if let Some(count) = &action.during {
        text += &format!(" while {}", tally(count));
    }
    match &line.result {
        Some(StoryResult::Count(count)) => format!("{text}: {}", result(count)),
        Some(StoryResult::Requests { clients }) => {
            format!("{text}: {}", Vec::from_iter(clients.iter().map(verdict)).join("; "))
        }
        Some(StoryResult::Reply { node, text: reply, is_dead_end: true, .. }) => {
            format!("{text}: failed, node {node} replied “{}”, which did not answer", first_line(reply))
        }
        Some(StoryResult::Reply { node, text: reply, is_refusal, is_redirected, .. }) => {
            let redirect = if *is_redirected { "after a redirect, " } else { "" };
            let verb = if *is_refusal { "refused with" } else { "replied" };
            format!("{text}: {redirect}node {node} {verb} “{}”", first_line(reply))
        }
        Some(StoryResult::Refused { cause }) => format!("{text}: refused, {}", why_refused(*cause)),
        Some(StoryResult::NoFalseDeath { duration, has_false_suspicion }) => {
            let claim = if *has_false_suspicion { "no live node was marked dead" } else { "no false alarm" };
            format!("{text}: {claim} in {:.3} s", duration / 1e6)
        }
        Some(StoryResult::ClockStopped { moved }) => format!(
            "{text}: it moved back only {:.3} s, because a clock stops at zero; set the other clocks ahead instead",
            moved / 1e6
        ),
        &Some(StoryResult::Eviction { since, at, removed, added_back, total, is_running }) => {
            let (them, stay) = match action.nodes.count {
                1 => ("it", "it is running and stays a member"),
                _ => ("them", "they are running and stay members"),
            };
            let time = duration(since, at);
            if added_back > 0 {
                format!("{text}: {added_back} of {total} nodes had removed {them}, but listed {them} again {time}")
            } else if removed == 0 && is_running {
                format!("{text}: {stay}")
            } else {
                format!("{text}: {removed} of {total} nodes had removed {them} {time}")
            }
        }
        None if line.is_open => format!("{text}: no result yet"),
        None => text,
    }
}

/// Describes an action, such as "Killed node 3".
fn describe(done: &StoryAction, is_refused: bool) -> String {
    let command = done.decoded.as_deref();
    let nodes = named(&done.nodes);
    let role = match (done.role, done.nodes.count) {
        (Some(NodeRole::Leader), 1) => " (the leader)",
        (Some(NodeRole::Master), 1) => " (a master)",
        (Some(NodeRole::Master), _) => " (masters)",
        (Some(NodeRole::Hub), _) => " (the server)",
        _ => "",
    };
    let value = done.value.as_ref().map(|value| format!(" “{value}”")).unwrap_or_default();
    let arguments = arguments(done);
    let link = done.link.map(|link| {
        let [from, to] = link.ends;
        if link.is_one_way { format!("the link from {from} to {to}") } else { format!("link {from}-{to}") }
    });
    match (done.action, link) {
        (Some(Action::Cut), Some(link)) => format!("Cut {link}"),
        (Some(Action::Heal), Some(link)) => format!("Restored {link}"),
        (Some(Action::Partition), ..) if done.sides.len() == 2 => {
            format!("Split {} from {}", named(&done.sides[0]), named(&done.sides[1]))
        }
        (Some(Action::Inject | Action::Write), ..) => format!("Wrote{value}{arguments} at {nodes}"),
        (Some(Action::Remove), ..) => format!("Removed{value}{arguments} at {nodes}"),
        (Some(Action::Read), ..) => format!("Read{arguments} at {nodes}"),
        (Some(Action::Kill), ..) => format!("Killed {nodes}{role}"),
        (Some(Action::Pause), ..) => format!("Paused {nodes}{role}"),
        (Some(Action::Restart), ..) if done.is_empty => format!("Restarted {nodes} empty"),
        (Some(Action::Restart), ..) => format!("Restarted {nodes}"),
        (Some(Action::Resume), ..) => format!("Resumed {nodes}"),
        (Some(Action::Isolate), ..) => format!("Isolated {nodes}"),
        (Some(Action::Join), ..) if matches!(command, Some(Command::AddNode { .. })) => format!("Added {nodes}"),
        (Some(Action::Join), ..) if done.command.starts_with("joined ") => format!("Joined the cluster: {nodes}"),
        (Some(Action::Join), ..) => format!("Told {nodes} to join"),
        (Some(Action::Leave), ..) => format!("Told {nodes} to leave"),
        (Some(Action::Rolling), ..) if done.is_empty => format!("Began a rolling restart of {nodes} with empty disks"),
        (Some(Action::Rolling), ..) => format!("Began a rolling restart of {nodes}"),
        (Some(Action::Failover), ..) if done.command.contains("takeover") => {
            format!("Told {nodes} to take over without a vote")
        }
        (Some(Action::Failover), ..) if done.command.contains("force") => format!("Told {nodes} to force a failover"),
        (Some(Action::Failover), ..) => format!("Told {nodes} to fail over"),
        _ => command.map(|command| describe_command(command, done, is_refused)).unwrap_or_default(),
    }
}

/// Formats the arguments of a protocol-specific command in parentheses, such as " (key party)". Leaves out the item
/// that the action's `value` names.
fn arguments(done: &StoryAction) -> String {
    let Some(Command::Custom { words, .. }) = done.decoded.as_deref() else { return String::new() };
    let others = words.chunks(2).filter(|pair| pair[0] != "item" || done.value.is_none());
    let text = Vec::from_iter(others.flatten().map(String::as_str)).join(" ");
    if text.is_empty() { text } else { format!(" ({text})") }
}

/// Describes a command that matches no kind of [`Action`], or that did not have its usual effect.
fn describe_command(command: &Command, done: &StoryAction, is_refused: bool) -> String {
    // A set is empty if the command names a node that was never added.
    let [nodes, peers] =
        [&done.nodes, &done.peers].map(|set| if set.count == 0 { "a node".into() } else { named(set) });
    let value = done.value.as_deref().unwrap_or_default();
    let ends = |is_one_way: bool| match is_one_way {
        true => format!("from {nodes} to {peers}"),
        false => format!("between {nodes} and {peers}"),
    };
    match command {
        Command::Custom { name, .. } => {
            let place = if done.peers.count > 0 { format!(" at {peers}") } else { String::new() };
            format!("Ordered “{}”{} for {nodes}{place}", done.label.as_ref().unwrap_or(name), arguments(done))
        }
        Command::Heal => "Healed the network".into(),
        Command::Partition { .. } if done.sides.is_empty() => "Put all nodes on one side of a partition".into(),
        Command::Partition { .. } => format!("Split the cluster into {} groups", done.sides.len()),
        Command::Cut { .. } | Command::Restore { .. } | Command::BlockUdp { .. } | Command::Delay { .. }
            if is_refused =>
        {
            format!("Tried to change the links {}", ends(false))
        }
        Command::Cut { one_way, .. } => format!("Cut the links {}", ends(*one_way)),
        Command::Restore { one_way, .. } => format!("Restored the links {}", ends(*one_way)),
        Command::BlockUdp { one_way, .. } => format!("Blocked UDP {}", ends(*one_way)),
        Command::Delay { .. } => format!("Set the latency {} to {value}", ends(true)),
        Command::Drop { .. } if is_refused => format!("Tried to drop a message {}", ends(true)),
        Command::Drop { .. } => format!("Dropped the {} {}", done.value.as_deref().unwrap_or("message"), ends(true)),
        Command::Slow { .. } if !is_refused => format!("Set {nodes} to take {value} per message"),
        Command::Clock { .. } if !is_refused => format!("Clock change of {value} at {nodes}"),
        Command::Drift { .. } if !is_refused => format!("Clock drift of {value} at {nodes}"),
        Command::Corrupt { .. } if !is_refused => format!("Corrupted the next update from {nodes}"),
        Command::Slow { .. } => format!("Tried to slow down {nodes}"),
        Command::Clock { .. } | Command::Drift { .. } => format!("Tried to change the clock of {nodes}"),
        Command::Corrupt { .. } => format!("Tried to corrupt an update from {nodes}"),
        Command::Inject { .. } => format!("Tried to write at {nodes}"),
        Command::Remove { .. } => format!("Tried to remove a value at {nodes}"),
        Command::Kill { .. } => format!("Tried to kill {nodes}"),
        Command::Restart { .. } | Command::Rolling { .. } => format!("Tried to restart {nodes}"),
        Command::Freeze { .. } => format!("Tried to pause {nodes}"),
        Command::Thaw { .. } => format!("Tried to resume {nodes}"),
        Command::Isolate { .. } => format!("Tried to isolate {nodes}"),
        Command::AddNode { .. } => "Tried to add a node".into(),
        Command::Set { knob, value } => format!("Set {knob} to {value}"),
    }
}

fn why_refused(cause: RefusalCause) -> &'static str {
    match cause {
        RefusalCause::NoNode => "no such node",
        RefusalCause::Down => "not running",
        RefusalCause::Paused => "already paused",
        RefusalCause::NotPaused => "not paused",
        RefusalCause::NotDown => "not down",
        RefusalCause::NoContact => "its contact is down",
        RefusalCause::NoMessage => "no such message is in flight",
    }
}

fn result(count: &StoryCount) -> String {
    let mut parts = Vec::new();
    for one in &count.takeovers {
        parts.push(format!("{} {}", takeover(one), duration(one.since.unwrap_or(count.since), one.at)));
    }
    if count.repaired.count > 0 {
        parts.push(format!("{} caught up", named(&count.repaired)));
    }
    let tally = tally(count);
    parts.push(match (count.outcome, count.ending) {
        (Some(QuestionOutcome::Unnoticed), _) => "no node had noticed the absence".into(),
        (Some(QuestionOutcome::TimedOut), _) => "the failover timed out".into(),
        (Some(QuestionOutcome::Refused), _) => "the write was refused".into(),
        (Some(QuestionOutcome::Unaffected), _) => match count.kind {
            Kind::Leader => "the leader was unaffected".into(),
            Kind::Service => "the masters were unaffected".into(),
            _ => "no change".into(),
        },
        (None, _) if let Some(downtime) = count.downtime => format!("{:.3} s of downtime in total", downtime / 1e6),
        (None, StoryEnding::Answered) => format!("{tally} {}", duration(count.since, count.at)),
        (None, StoryEnding::Stuck) if count.is_majority => format!("{tally}, a majority"),
        (None, StoryEnding::Stuck) if count.down.count > 0 => format!("{tally}; still down: {}", named(&count.down)),
        (None, StoryEnding::Stuck) => format!("{tally}; stuck, {}", obstacle(count)),
        (None, StoryEnding::Interrupted) => format!("{tally} by {:.3} s", count.at / 1e6),
    });
    parts.join("; ")
}

/// Formats a count as a clause, such as "3 of 4 nodes had a leader".
fn tally(count: &StoryCount) -> String {
    let StoryCount { yes, total, noun, .. } = count;
    if let Some(writes) = count.merge.as_ref().and_then(merged) {
        return format!("{yes} of {total} {noun} had {writes}");
    }
    let subjects = named(&count.subjects);
    let value = count.value.as_ref().map(|value| format!("“{value}”"));
    let claim = match count.kind {
        Kind::Replicas if !count.writes.is_empty() => format!("had {}", writes(&count.writes)),
        Kind::Replicas if count.is_removal => format!("had the removal of {}", value.as_deref().unwrap_or("the item")),
        Kind::Update if count.is_removal => match value {
            Some(value) => format!("had deleted {value}"),
            None => "had applied the removal".into(),
        },
        Kind::Update | Kind::Replicas => format!("had {}", value.as_deref().unwrap_or("the update")),
        Kind::Average => "were within 1% of the average".into(),
        Kind::Dead => format!("considered {subjects} dead"),
        Kind::Left if count.has_left => format!("knew of the leave of {subjects}"),
        Kind::Left => format!("considered {subjects} gone"),
        Kind::Back if count.counts_rings => format!("had a ring with {subjects}"),
        Kind::Back => format!("considered {subjects} alive"),
        Kind::Split => "considered the nodes across the partition dead".into(),
        Kind::Members => "saw every running node".into(),
        Kind::Service => "were served".into(),
        Kind::Leader => "had a leader".into(),
    };
    format!("{yes} of {total} {noun} {claim}")
}

fn obstacle(count: &StoryCount) -> String {
    if let Some(gap) = count.gap {
        let lacking = count.lacking.ranges.iter().flat_map(|[first, last]| first.number()..=last.number());
        return missing_path(gap, &Vec::from_iter(lacking.map(NodeId::new)));
    }
    let text = match (count.reason, count.waiting) {
        (Some(Reason::Unwatched), _) if count.unwatched == count.subjects => "no live node watches it",
        (Some(Reason::Unwatched), _) => return format!("no live node watches {}", named(&count.unwatched)),
        (Some(reason), _) => because(reason),
        (_, Some(Waiting::Heal)) => "needs a heal",
        (_, Some(Waiting::Resume)) => "needs a resume",
        (_, Some(Waiting::Restart)) => "needs a restart",
        (_, Some(Waiting::Join)) => "needs a new join",
        (_, Some(Waiting::Commit)) => "needs a commit",
        (_, Some(Waiting::Loss)) => "the network loses every packet",
        _ => "needs another action",
    };
    text.into()
}

fn verdict(client: &StoreClient) -> String {
    let list = |items: &[String]| if items.is_empty() { "nothing".into() } else { items.join(", ") };
    match client.verdict {
        RequestStatus::Waiting => "no answer yet".into(),
        RequestStatus::Acknowledged => "acknowledged".into(),
        RequestStatus::Failed => format!("failed {}", duration(client.at, client.answered_at.unwrap_or(client.at))),
        RequestStatus::Fresh => format!("got {}", list(&client.values)),
        RequestStatus::Stale if client.missing.is_empty() => {
            format!("got {}; stale, {} had been removed", list(&client.values), list(&client.removed))
        }
        RequestStatus::Stale => format!("got {}; stale, without {}", list(&client.values), list(&client.missing)),
    }
}

fn takeover(Takeover { node, replaced, role, .. }: &Takeover) -> String {
    match replaced {
        Some(replaced) if replaced == node => format!("node {node} was re-elected"),
        _ if *role == NodeRole::Leader => format!("node {node} was elected"),
        Some(replaced) => format!("node {node} replaced node {replaced}"),
        None => format!("node {node} became a master"),
    }
}

fn why_it_won(cause: LossCause) -> &'static str {
    match cause {
        LossCause::Version => "was written later",
        LossCause::Timestamp => "has the later timestamp",
        LossCause::Tie => "won the tie-break",
    }
}

fn duration(from: f64, to: f64) -> String {
    if from == to { "at once".into() } else { format!("after {:.3} s", (to - from) / 1e6) }
}

fn named(set: &NodeSet) -> String {
    let mut names = Vec::new();
    for &[first, last] in &set.ranges {
        if last.number() - first.number() < 2 {
            names.extend((first.number()..=last.number()).map(|number| number.to_string()));
        } else {
            names.push(format!("{first}-{last}"));
        }
    }
    match &names[..] {
        [] => format!("{} nodes", set.count),
        [only] if set.count == 1 => format!("node {only}"),
        [only] => format!("nodes {only}"),
        [others @ .., last] => format!("nodes {} and {last}", others.join(", ")),
    }
}

/// Returns the first line of a reply or a program's error, because each entry of the story takes one line.
fn first_line(text: &str) -> &str {
    text.lines().next().unwrap_or_default()
}
