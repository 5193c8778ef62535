//! Checks restarted nodes against memberlist's `Join`, Serf's `handleRejoin` and Consul's `retryJoin`.

use crate::sampling::every_nth;
use gossip_workshop::engine::Engine;
use gossip_workshop::protocol::{Belief, Limit};
use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

fn run(statements: &str, seconds: u64) -> Box<dyn Engine> {
    let mut run = registry::BUILTIN.begin(&scenario::read(&format!("gossip 6; {statements}")).unwrap()).unwrap();
    run.advance(Instant::from_micros(seconds * 1_000_000), u64::MAX);
    run
}

fn are_one_cluster(run: &dyn Engine, nodes: &[u32]) -> bool {
    run.beliefs(nodes, nodes).iter().all(|belief| *belief == Belief::Alive as u8)
}

/// Restarts the last node without periodic push-pulls. Returns the number of state exchanges, and the limits reached.
fn exchanges(protocol: &str, nodes: u32, contacts: u32, how: &str) -> (f64, Vec<Limit>) {
    let settings = format!("set contacts {contacts}; set anti-entropy false; set latency 1ms");
    let commands = format!("at 1s kill {nodes}; at 1.1s restart {nodes} {how}");
    let run = run(&format!("protocol {protocol}; nodes {nodes}; seed 1; {settings}; {commands}"), 5);
    let (_, replies) = run.series().into_iter().find(|(name, _)| name == "sent_push-pull-reply").unwrap();
    (*replies.last().unwrap(), run.reports().unwrap().limits())
}

#[test]
#[ignore = "slow"]
fn nodes_that_restart_together_rejoin_the_others() {
    // The surviving nodes have forgotten the restarted ones, or do not try to reconnect in time.
    for protocol in ["swim", "serf; set reconnect-interval 24h", "consul; set reconnect-interval 24h"] {
        for seed in every_nth(5, 1..=60) {
            let commands = "at 0s inject 1; at 1s kill 1-3; at 100s restart 1-3";
            let run = run(&format!("protocol {protocol}; nodes 6; seed {seed}; {commands}"), 110);
            assert!(are_one_cluster(&*run, &[1, 2, 3, 4, 5, 6]), "{protocol}, seed {seed}");
        }
    }
}

#[test]
fn a_node_contacts_every_address_up_to_the_limit() {
    for protocol in ["swim", "serf", "consul"] {
        assert_eq!(exchanges(protocol, 10, 3, "empty"), (3.0, vec![]), "{protocol}");
        assert_eq!(exchanges(protocol, 33, 0, ""), (32.0, vec![]), "{protocol}");
        assert_eq!(exchanges(protocol, 34, 0, ""), (32.0, vec![Limit::JoinContacts]), "{protocol}");
    }
}

#[test]
fn only_consul_has_a_snapshot_and_stops_using_it_at_the_first_answer() {
    assert_eq!(exchanges("serf", 10, 3, "").0, 3.0);
    assert_eq!(exchanges("consul", 10, 3, "").0, 4.0);
}

#[test]
#[ignore = "slow"]
fn addresses_that_refuse_do_not_count_toward_the_limit() {
    for seed in 1..=5 {
        let cluster = format!("protocol swim; nodes 100; seed {seed}; set absent 98; set latency 1ms");
        assert!(are_one_cluster(&*run(&format!("{cluster}; at 1s kill 2; at 200s restart 2"), 202), &[1, 2]));
    }
}

#[test]
fn a_node_keeps_trying_its_address_after_another_has_joined_it() {
    let commands = "at 0s partition 1-2 | 3-4; at 1s join 3 via 1; at 2s join 4 via 3; at 20s heal";
    let run = run(&format!("protocol swim; nodes 4; seed 1; set absent 2; {commands}"), 45);
    assert!(are_one_cluster(&*run, &[1, 2, 3, 4]));
}

#[test]
fn an_agent_that_leaves_while_it_joins_has_left() {
    let run = run("protocol serf; nodes 20; seed 1; at 1s kill 3; at 2s restart 3; at 4s leave 3", 30);
    assert_eq!(run.beliefs(&[1, 2], &[3]), [Belief::Left as u8; 2]);
}
