//! The report of anti-entropy exchanges, checked against the nodes' states in a second run.

use gossip_workshop::engine::Engine;
use gossip_workshop::engine::reports::{ComparisonResult, ExchangeMessage, ExchangeOutcome, ExchangeView, Held};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry;
use gossip_workshop::report::ExchangeContent;
use gossip_workshop::sim::scenario::{self, VERSION};
use gossip_workshop::time::Instant;
use std::collections::{BTreeMap, BTreeSet};

/// Each protocol with anti-entropy on, and the name of its setting for the direction.
const PROTOCOLS: [(&str, &str); 3] = [
    ("protocol anti-entropy", "mode"),
    ("protocol mail; set anti-entropy true; set repair-interval 1s", "repair-mode"),
    ("protocol rumor; set stop sends; set k 1; set anti-entropy true; set repair-interval 1s", "repair-mode"),
];
/// Node 3 misses several updates of several writers. Random latencies keep any two arrivals apart.
const SCRIPT: &str = "nodes 4; set latency 50ms..300ms; at 0.5s inject 1; at 3s kill 3; at 3.1s inject 1; \
                      at 3.2s inject 2; at 3.3s inject 4; at 5s restart 3";
const END: f64 = 12e6;

fn begin(scenario: &str) -> Box<dyn Engine> {
    let setup = scenario::read(&format!("gossip {VERSION}; {scenario}")).unwrap();
    registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{scenario}: {problems:?}"))
}

fn micros(at: f64) -> Instant {
    Instant::from_micros(at as u64)
}

fn exchanges_at(run: &mut dyn Engine, at: f64, since: f64) -> Vec<ExchangeView> {
    run.seek(micros(at));
    run.reports().unwrap().exchanges(micros(since))
}

/// What the inspector shows of a node.
#[derive(Debug, PartialEq)]
struct State {
    /// The version and name of each writer's update.
    entries: BTreeMap<NodeId, (u32, String)>,
    /// The value under a merge rule.
    merged: Held,
}

fn state_at(run: &mut dyn Engine, node: NodeId, at: f64) -> State {
    run.seek(micros(at));
    let details = run.reports().unwrap().node_details(&run.inspect(node).unwrap());
    let entries = details.known.into_iter().map(|row| (row.known.origin, (row.known.version, row.name))).collect();
    let merged = if details.holds.is_empty() { Held::Nothing } else { Held::Value(details.holds.join(", ")) };
    State { entries, merged }
}

/// Checks what a delivered message reports against the states of its two nodes.
fn check_delivery(run: &mut dyn Engine, message: &ExchangeMessage, covers_everything: bool) {
    let handled_at = message.ended_at.unwrap();
    let sender = state_at(run, message.from, message.sent_at);
    let receiver = state_at(run, message.to, handled_at - 1.0);
    assert_eq!(message.repairs, state_at(run, message.to, handled_at) != receiver, "{message:?}");
    let Some(card) = &message.comparison else { return };
    let context = format!("{message:?} between {sender:?} and {receiver:?}");
    let writers: BTreeSet<_> = sender.entries.keys().chain(receiver.entries.keys()).collect();
    let pairs = writers.into_iter().map(|writer| (sender.entries.get(writer), receiver.entries.get(writer)));
    let differences: Vec<_> = pairs.filter(|(theirs, mine)| theirs != mine).collect();
    assert_eq!(card.result == ComparisonResult::Same, differences.is_empty(), "{context}");
    let held = |entry: Option<&(u32, String)>| match (entry, message.content) {
        (None, _) => Held::Nothing,
        (Some((version, _)), ExchangeContent::Versions) => Held::Version(*version),
        (Some((_, name)), _) => Held::Value(name.clone()),
    };
    match card.result {
        ComparisonResult::Same => {}
        ComparisonResult::Differs => assert!(matches!((&card.sender, &card.receiver), (Held::Hash(_), Held::Hash(_)))),
        ComparisonResult::Merges => {
            assert_eq!((&card.sender, &card.receiver), (&sender.merged, &receiver.merged), "{context}");
        }
        result => {
            let is_true = differences.iter().any(|(theirs, mine)| {
                (held(*theirs), held(*mine)) == (card.sender.clone(), card.receiver.clone())
                    && (theirs > mine) == (result == ComparisonResult::SenderNewer)
            });
            assert!(is_true, "{context}");
            // A digest of some buckets may miss a difference that arose after the hashes were compared.
            assert!(card.more < differences.len(), "{context}");
            assert!(!covers_everything || card.more + 1 == differences.len(), "{context}");
        }
    }
}

/// Checks every exchange of a run, and returns them.
fn check_run(scenario: &str) -> Vec<ExchangeView> {
    let mut run = begin(scenario);
    let exchanges = exchanges_at(&mut *run, END, 0.0);
    let kinds = run.describe().messages.to_vec();
    let is_exchange = |kind: u8| ["state", "ask", "digest", "hashes"].contains(&kinds[usize::from(kind)].name);
    let frame = run.frame(Instant::ZERO);
    let flights = (0..frame.kind.len()).filter(|i| is_exchange(frame.kind[*i]));
    let sent: Vec<_> =
        flights.map(|i| (frame.sent_at[i] as u64, frame.from[i], frame.to[i], frame.fate[i] & 7)).collect();
    let messages = exchanges.iter().flat_map(|exchange| &exchange.messages);
    let mut listed: Vec<_> =
        messages.map(|one| (one.sent_at as u64, one.from.number(), one.to.number(), one.fate)).collect();
    listed.sort_unstable();
    assert_eq!(listed, sent, "{scenario}: each message belongs to one exchange");

    let mut witness = begin(scenario);
    for exchange in &exchanges {
        for pair in exchange.messages.windows(2) {
            assert_eq!((pair[1].from, pair[1].to, Some(pair[1].sent_at)), (pair[0].to, pair[0].from, pair[0].ended_at));
        }
        let covers_everything = exchange.messages[0].content != ExchangeContent::Hashes;
        for message in exchange.messages.iter().filter(|message| message.fate == 0 && message.ended_at.is_some()) {
            check_delivery(&mut *witness, message, covers_everything);
        }
        let has_card = exchange.messages.iter().any(|message| message.comparison.is_some());
        assert!(has_card || exchange.outcome != ExchangeOutcome::Repaired, "{scenario}: {exchange:?}");
    }
    exchanges
}

#[test]
#[ignore = "slow"]
fn every_card_matches_both_nodes_in_each_mode_and_under_loss() {
    let mut seed = 0;
    for (protocol, direction_setting) in PROTOCOLS {
        for compare in ["full", "versions", "merkle"] {
            for direction in ["push", "pull", "push-pull"] {
                let mode = format!("{protocol}; set compare {compare}; set {direction_setting} {direction}");
                let mut outcomes = Vec::new();
                for variant in ["set loss 0%", "set loss 20%", "set merge union"] {
                    seed += 1;
                    let exchanges = check_run(&format!("{mode}; seed {seed}; {variant}; {SCRIPT}"));
                    outcomes.extend(exchanges.iter().map(|exchange| exchange.outcome));
                }
                for outcome in [ExchangeOutcome::Repaired, ExchangeOutcome::Same, ExchangeOutcome::Lost] {
                    assert!(outcomes.contains(&outcome), "{mode}: no exchange ended as {outcome:?}");
                }
            }
        }
    }
}

#[test]
fn a_push_from_a_stale_node_brings_nothing_new() {
    let mut run = begin("protocol anti-entropy; nodes 2; topology lists 1:2; set mode push; at 0s inject 2 pizza");
    let exchange = exchanges_at(&mut *run, 5e6, 0.0).remove(0);
    assert_eq!((exchange.outcome, exchange.messages.len()), (ExchangeOutcome::NothingNew, 1));
    let card = exchange.messages[0].comparison.as_ref().unwrap();
    assert_eq!((&card.sender, &card.receiver), (&Held::Nothing, &Held::Value("pizza".into())));
}

#[test]
fn the_card_shows_the_older_value_that_another_node_replaced() {
    let mut run = begin(
        "protocol anti-entropy; nodes 2; set mode push; at 0s inject 1 pizza; at 0s kill 1; at 1s inject 2 sushi; \
         at 2s restart 1",
    );
    let exchanges = exchanges_at(&mut *run, 5e6, 0.0);
    let repair = exchanges.iter().flat_map(|exchange| &exchange.messages).find(|message| message.repairs).unwrap();
    let card = repair.comparison.as_ref().unwrap();
    assert_eq!((&card.sender, &card.receiver), (&Held::Value("sushi".into()), &Held::Value("pizza".into())));
}

#[test]
fn a_step_within_one_instant_reports_no_repair_early() {
    // Without latency, a message is sent and delivered at the same time, but in separate steps.
    let mut run = begin("protocol anti-entropy; nodes 4; set latency 0ms; at 0s inject 1 pizza");
    // The second pass must not reuse the replay of the first.
    for _ in 0..2 {
        run.seek(Instant::ZERO);
        let mut repairs = 0;
        for _ in 0..60 {
            assert!(run.step());
            let exchanges = run.reports().unwrap().exchanges(Instant::ZERO);
            let messages = exchanges.iter().flat_map(|exchange| &exchange.messages);
            repairs = messages.filter(|message| message.repairs).count();
            let holders = (1..=4).filter(|node| !run.inspect(NodeId::new(*node)).unwrap().known.is_empty());
            assert_eq!(repairs + 1, holders.count());
        }
        assert_eq!(repairs, 3);
    }
}

#[test]
fn a_message_that_holds_only_part_of_a_state_never_proves_it_equal() {
    let mut run = begin("protocol anti-entropy; nodes 2; set keys 4; set preload true; set budget 2; set mode push");
    let ended: Vec<_> = exchanges_at(&mut *run, 5e6, 0.0).into_iter().filter(|one| one.ended_at.is_some()).collect();
    assert!(!ended.is_empty());
    assert!(ended.iter().all(|exchange| exchange.outcome == ExchangeOutcome::NothingNew));
}

#[test]
fn the_report_is_the_same_after_playing_and_after_rewinding_and_changes_no_run() {
    for clock in ["", "set clock rounds;"] {
        let scenario = format!("protocol anti-entropy; set compare merkle; {clock} {SCRIPT}");
        let mut run = begin(&scenario);
        let times: Vec<f64> = (1..=40).map(|step| f64::from(step) * 0.3e6).collect();
        // Repairs of earlier updates may be listed or not.
        let recent = |run: &mut dyn Engine, at: f64| {
            let mut exchanges = exchanges_at(run, at, at - 0.3e6);
            exchanges.retain(|exchange| exchange.ended_at.is_none_or(|end| end >= at - 0.3e6));
            exchanges
        };
        let played: Vec<_> = times.iter().map(|at| recent(&mut *run, *at)).collect();
        let mut unwatched = begin(&scenario);
        unwatched.seek(micros(END));
        assert_eq!(run.digest(), unwatched.digest());
        for (at, expected) in times.iter().zip(&played).rev() {
            assert_eq!(&recent(&mut *run, *at), expected, "{clock} at {at}");
        }
    }
}

#[test]
fn the_exchange_that_delivered_the_latest_update_stays_in_the_report() {
    let mut run = begin("protocol anti-entropy; nodes 2; at 0s inject 1 pizza");
    let exchanges = exchanges_at(&mut *run, 60e6, 60e6);
    let repairs = exchanges.iter().flat_map(|exchange| &exchange.messages).filter(|message| message.repairs);
    assert_eq!(
        repairs.map(|message| (message.to.number(), message.update.as_deref())).collect::<Vec<_>>(),
        [(2, Some("pizza"))]
    );
}

#[test]
fn other_protocols_and_large_clusters_report_no_exchanges() {
    for scenario in ["protocol cassandra; nodes 4", "protocol rumor; nodes 4", "protocol anti-entropy; nodes 121"] {
        assert_eq!(exchanges_at(&mut *begin(&format!("{scenario}; at 0s inject 1")), 5e6, 0.0), []);
    }
}
