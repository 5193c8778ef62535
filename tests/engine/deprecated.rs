//! Items of the first release still work at their original paths.

#![allow(deprecated)]

use gossip_workshop::dice::Dice;
use gossip_workshop::kit::{Merge, digest, merkle_tree, newest::Newest, phi};
use gossip_workshop::observe::{Dispatch, Effectiveness, Fate, Flight, flights::Flights, tally};
use gossip_workshop::protocol::{NodeId, Update};
use gossip_workshop::sim::{command::Command, letters, queue::Queue};
use gossip_workshop::theory::{detection, laws};
use gossip_workshop::{protocols, time::Instant};

#[test]
fn replicas_reconcile() {
    let (mut ahead, mut behind) = (digest::Replica::default(), digest::Replica::default());
    ahead.write(1, 7, 42, Instant::ZERO);
    let order = digest::Order::ScuttleDepth;
    assert!(behind.apply(&ahead.deltas(&behind.digest(order), order, 10, &mut Dice::from_key(1, 1))));
    assert_eq!(ahead, behind);

    let (mut ahead, mut behind) = (Newest::default(), Newest::default());
    ahead.write(1, 42);
    behind.merge(&ahead);
    assert_eq!(behind.get(1), Some((1, 42)));
}

#[test]
fn both_merkle_trees_have_the_same_hashes() {
    let empty = merkle_tree::MutableMerkleTree::new(4, 2);
    let mut tree = empty.clone();
    tree.set(7, 3);
    let snapshot = merkle_tree::Snapshot::new(4, 2, [(7, 3)].into_iter());
    assert_eq!((snapshot.root(), &snapshot.children(0, 0)[..]), (tree.root(), tree.children(0, 0)));
    assert_eq!(tree.compare(&empty).buckets, [merkle_tree::bucket_of(7, 16)]);
}

#[test]
fn formulas_keep_their_values() {
    let arrivals = phi::Arrivals::new(Instant::ZERO, phi::CASSANDRA_FIRST_GAP, phi::WINDOW);
    assert_eq!(arrivals.phi(Instant::from_micros(16_000_000), phi::Model::Ratio), phi::CASSANDRA_THRESHOLD);
    assert!((detection::swim_first_detection(10_000) - detection::SWIM_FIRST_DETECTION).abs() < 1e-3);
    assert!((laws::residue_with_feedback(1) - 0.203).abs() < 1e-3);
}

#[test]
fn messages_can_be_stored_and_ended() {
    let (from, to, at) = (NodeId::new(1), NodeId::new(2), Instant::ZERO);
    let dispatch = Dispatch { sent: at, arrives: at, from, to, kind: 0, bytes: 8, fate: Fate::Arrives };
    let mut flights = Flights::default();
    let flight = flights.push(Flight::new(&dispatch, true));
    flights.get_mut(flight).unwrap().end(Fate::Arrives, Effectiveness::USEFUL);
    assert!(flights.look(flight).is_some_and(|flight| flight.carries() && flight.was_useful()));

    let mut letters = letters::Letters::default();
    let place = letters.post(letters::Letter { from, to, flight, tells: true, message: "hello" });
    assert_eq!(letters.look(place).message, "hello");
}

#[test]
fn peeking_leaves_the_event_in_the_queue() {
    let (mut queue, at) = (Queue::default(), Instant::from_micros(5_000));
    queue.push(at, 'a');
    assert_eq!(queue.peek(Instant::from_micros(4_999)), None);
    assert_eq!(queue.peek(at), Some(at));
    assert_eq!(queue.pop(at), Some((at, 'a')));
}

#[test]
fn names_resolve() {
    assert_eq!(["leave 1", "kill 1"].map(|text| Command::parse(text).unwrap().special()), [Some("leave"), None]);
    assert_eq!(tally::name(Update { subject: protocols::central::MASTER, version: 2 }), "1:2");
    assert_eq!(protocols::find("rumor").unwrap().info.name, protocols::REGISTRY[0].info.name);
}

// Callers may move these protocols to another thread.
const _: () = {
    const fn is_send<T: Send + std::panic::UnwindSafe>() {}
    is_send::<(protocols::swim::Swim, protocols::serf::Serf, protocols::consul::Consul)>();
};

// Callers may catch a panic in a Redis run.
const _: () = {
    const fn is_unwind_safe<T: std::panic::UnwindSafe + std::panic::RefUnwindSafe>() {}
    is_unwind_safe::<protocols::redis::Commons>();
};

/// Checked by the compiler, because cargo-semver-checks does not compare the types of fields.
const _: fn(&protocols::consul::Message) -> Option<protocols::consul::Message> = |message| {
    use protocols::consul::Message::{Ask, Found};
    match message {
        Ask(asked) => Some(Ask(*asked)),
        Found(found) => Some(Ask(found.asked)),
        _ => None,
    }
};
