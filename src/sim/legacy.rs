//! Selects the older network and protocol models for scenario files in formats 1 to 5, so that old files and links
//! replay to their saved digests.

use super::command::operation::Operation;
use super::command::{Command, Timed};
use super::network::{KNOBS, TCP};
use super::scenario::{CONNECTIONS, GROWTH, RESENDS};
use crate::knob::Value;
use crate::settings::Setup;

/// The protocols that sent only datagrams when format 5 was introduced. Any other may use streams, including protocols
/// from other crates.
const DATAGRAM_PROTOCOLS: [&str; 9] =
    ["rumor", "anti-entropy", "mail", "central", "push-sum", "heartbeat", "heartbeats", "program", "recorded"];

const IDEAL_TCP: (&str, &str) = (TCP.name, "ideal");
const RESEND_TCP: (&str, &str) = (TCP.name, "resend");
/// The format version that stands for all of versions 1 to 4, which share one network model.
const OLDEST: u32 = RESENDS - 1;

/// Returns the settings that a format implies for a protocol.
fn implied(protocol: &str, version: u32) -> &'static [(&'static str, &'static str)] {
    match protocol {
        _ if version >= CONNECTIONS || DATAGRAM_PROTOCOLS.contains(&protocol) => &[],
        _ if version == RESENDS => &[RESEND_TCP],
        "cassandra" => &[IDEAL_TCP, ("model", "early")],
        _ => &[IDEAL_TCP],
    }
}

fn has(setup: &Setup, (knob, value): (&str, &str)) -> bool {
    setup.knobs.get(knob).is_some_and(|own| own.trim() == value)
}

fn commands(setup: &Setup) -> impl Iterator<Item = Command> {
    let texts = setup.commands.iter().chain(setup.branches.iter().flat_map(|branch| &branch.commands));
    texts.filter_map(|text| Some(Timed::parse(text).ok()?.command))
}

/// Adds the settings that format `version` implies to `setup`, unless they are already set.
pub(super) fn imply(setup: &mut Setup, version: u32) {
    for (knob, value) in implied(&setup.protocol, version) {
        setup.knobs.entry(knob.to_string()).or_insert_with(|| value.to_string());
    }
}

/// Returns whether format `version` implies the value that `setup` has for the setting `knob`.
pub(super) fn is_implied(setup: &Setup, knob: &str, version: u32) -> bool {
    implied(&setup.protocol, version).iter().any(|setting| setting.0 == knob && has(setup, *setting))
}

fn has_streams(setup: &Setup) -> bool {
    !implied(&setup.protocol, RESENDS).is_empty()
}

fn has_old_tcp(setup: &Setup) -> bool {
    has(setup, IDEAL_TCP) || has(setup, RESEND_TCP)
}

fn needs_format_7(setup: &Setup, command: &Command) -> bool {
    match command.decode() {
        Operation::AddNode(_) | Operation::Restore(_) => true,
        Operation::Cut(links) => !links.is_one_way,
        Operation::Drop(_) => has(setup, ("clock", "rounds")) || has(setup, ("clock", "sweep")),
        _ => false,
    }
}

/// Returns the oldest format that can express the setup's network model and commands, or `None` if every format can.
pub(super) fn needed_format(setup: &Setup) -> Option<u32> {
    if commands(setup).any(|command| needs_format_7(setup, &command)) {
        return Some(GROWTH);
    }
    let names_tcp = setup.knobs.contains_key(TCP.name);
    if (has_streams(setup) || names_tcp) && !has_old_tcp(setup) {
        return Some(CONNECTIONS);
    }
    let fits_oldest = implied(&setup.protocol, OLDEST).iter().all(|setting| has(setup, *setting))
        && (has_streams(setup) || !names_tcp)
        && !commands(setup).any(|command| matches!(command.decode(), Operation::BlockUdp(_)));
    (!fits_oldest).then_some(RESENDS)
}

/// Returns a copy of `setup` without its legacy settings, so that it runs on the current models.
pub fn updated(setup: &Setup) -> Setup {
    let mut updated = setup.clone();
    let old = [OLDEST, RESENDS].into_iter().flat_map(|version| implied(&setup.protocol, version));
    for setting in old.filter(|setting| has(setup, **setting)) {
        updated.knobs.remove(setting.0);
    }
    updated
}

/// Returns whether the run combines a partition or a cut with a legacy TCP model, which discards blocked messages
/// instead of delaying them.
pub fn discards_at_partitions(setup: &Setup) -> bool {
    let closes_links = |command: Command| {
        matches!(command.decode(), Operation::Cut(_) | Operation::Partition(_) | Operation::Isolate(_))
    };
    has_streams(setup) && has_old_tcp(setup) && commands(setup).any(closes_links)
}

/// Returns whether the run's protocol sends over TCP streams, has packet loss at any time, and uses the `ideal` TCP
/// model, which ignores loss.
pub fn ignores_loss(setup: &Setup) -> bool {
    let loss = KNOBS.iter().find(|knob| knob.name == "loss").expect("the network has this knob");
    let is_lossy =
        |knob: &str, value: &str| knob == loss.name && loss.parse(value).is_ok_and(|it| it != Value::Share(0.0));
    let turns_lossy = |command| matches!(command, Command::Set(knob, value) if is_lossy(&knob, &value));
    has_streams(setup)
        && has(setup, IDEAL_TCP)
        && (setup.knobs.iter().any(|(knob, value)| is_lossy(knob, value)) || commands(setup).any(turns_lossy))
}
