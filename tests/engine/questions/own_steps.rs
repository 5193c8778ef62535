//! Overlaps requests with kills in each store, and checks that a request's steps are its own. Set `QUESTION_SEEDS` for
//! a longer sweep.

use super::{begin, latest, micros};
use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::engine::Engine;
use gossip_workshop::explain::{NarrativeStepId as Id, StoreClient};
use gossip_workshop::observe::Fate;
use gossip_workshop::protocol::NodeId;

const NODES: u32 = 5;
/// Only the last request writes this item.
const ITEM: &str = "rice";

/// Returns a scenario whose last request begins while an earlier one, and the news of a kill, may be in flight.
fn scenario(store: &str, seed: u32) -> String {
    let mut dice = Dice::new(seed.into(), Purpose::Command, 0);
    let client = 1 + dice.below(NODES);
    let victim = 1 + (client + dice.below(NODES - 1)) % NODES;
    let other = if dice.below(2) == 0 { client } else { 1 + dice.below(NODES) };
    let first = if dice.below(4) == 0 { format!("get {other}") } else { format!("put {other} item tea") };
    let last = if dice.below(4) == 0 { format!("get {client}") } else { format!("put {client} item {ITEM}") };
    let killed_at = 100 + dice.below(120);
    let last_at = killed_at + 1 + dice.below(30);
    format!(
        "protocol {store}; nodes {NODES}; seed {seed}; set latency 20ms..40ms; \
         at 100ms {first}; at {killed_at}ms kill {victim}; at {last_at}ms {last}"
    )
}

/// Returns whether `node` stores [`ITEM`], as a copy or as a hint.
fn has_item(run: &dyn Engine, node: NodeId) -> bool {
    let query = serde_json::from_value(serde_json::json!({ "nodes": [node] })).unwrap();
    let rows = run.reports().unwrap().cards(&query).unwrap().remove(0).card.rows;
    rows.iter().flat_map(|row| &row.items).any(|item| item.text == ITEM)
}

/// Returns whether the last request has a step that counts a quorum, or else a step that cannot be its own.
fn check(scenario: &str) -> Result<bool, String> {
    let mut run = begin(scenario);
    run.advance(micros(1e6), u64::MAX);
    let question = latest(&*run);
    let narrative = run.reports().unwrap().narrative(question.id).unwrap();
    let StoreClient { node: client, is_write, answered_at, .. } = question.store.unwrap().client.unwrap();
    for step in &narrative.steps {
        run.seek(micros(step.at));
        let have_write = |nodes: &[NodeId]| !is_write || nodes.iter().all(|node| has_item(&*run, *node));
        let is_own = match step.id {
            // A coordinator replies as soon as it has a quorum, unless Cassandra first repairs a replica.
            Id::Quorum if step.node == client && !scenario.contains("cassandra") => answered_at == Some(step.at),
            Id::Quorum | Id::Replied => have_write(&step.nodes),
            Id::Hinted | Id::ReadFirst => is_write && have_write(&[step.node]),
            Id::Asked => {
                let mut first = narrative.arrows.iter().filter(|one| (one.from, one.arrives) == (step.node, step.at));
                first.all(|arrow| arrow.fate != Fate::Arrives as u8 || have_write(&[arrow.to]))
            }
            _ => true,
        };
        let has_late_reply = step.id == Id::Quorum && step.nodes.len() != step.needed as usize;
        if !is_own || has_late_reply {
            return Err(format!("{scenario}: {:?} at node {} with {:?}", step.id, step.node, step.nodes));
        }
    }
    Ok(narrative.steps.iter().any(|step| matches!(step.id, Id::Quorum | Id::Replied) && !step.nodes.is_empty()))
}

#[test]
fn each_step_of_a_request_belongs_to_that_request() {
    let seeds = std::env::var("QUESTION_SEEDS").map_or(24, |seeds| seeds.parse().unwrap());
    let mut faults = Vec::new();
    for store in ["dynamo", "riak", "cassandra"] {
        let mut quorums = 0;
        for seed in 1..=seeds {
            match check(&scenario(store, seed)) {
                Ok(has_quorum) => quorums += u32::from(has_quorum),
                Err(fault) => faults.push(fault),
            }
        }
        println!("{store} showed {quorums} quorums");
        assert!(2 * quorums > seeds);
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
