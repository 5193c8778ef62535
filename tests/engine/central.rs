//! The central master (lesson 1): its load under 10,000 polling nodes, and the effect of its crash.

use gossip_workshop::observe::recorder::Recorder;
use gossip_workshop::observe::series::Series;
use gossip_workshop::protocol::{Knowledge, NodeId, Protocol};
use gossip_workshop::protocols::central::Central;
use gossip_workshop::protocols::rumor::Rumor;
use gossip_workshop::registry::prepare;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::Instant;

fn run<P: Protocol>(nodes: u32, knobs: &[(&str, &str)], commands: &[&str]) -> Simulation<P, Recorder> {
    let knobs = knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
    let commands = commands.iter().map(|command| command.to_string()).collect();
    let (nodes, seed) = (nodes.to_string(), "1".to_string());
    let setup = Setup { nodes, seed, knobs, commands, ..Setup::default() };
    let (settings, commands) = prepare::<P>(&setup).expect("a set-up that runs");
    Simulation::new(settings, commands).expect("a set-up that runs")
}

fn second(number: u64) -> Instant {
    Instant::from_micros(number * 1_000_000)
}

fn knowing<P: Protocol>(run: &Simulation<P, Recorder>) -> Vec<u32> {
    run.tally().updates().iter().map(|entry| entry.knowing).collect()
}

fn busiest(series: &Series, from: usize) -> f64 {
    series.busiest[from..].iter().copied().fold(0.0, f64::max)
}

#[test]
fn the_master_of_ten_thousand_nodes_gets_ten_thousand_requests_a_second() {
    let mut run = run::<Central>(10_000, &[("latency", "20ms")], &[]);
    run.advance(second(5), u64::MAX);
    // Every node but the master polls exactly once in any second; the first sample is at time zero.
    assert_eq!(run.observer().series().busiest[2..], [9_999.0; 3]);
}

#[test]
#[ignore = "slow"]
fn gossip_among_ten_thousand_nodes_keeps_the_load_per_node_low() {
    let mut run = run::<Rumor>(10_000, &[("mode", "push-pull")], &["0s inject 1"]);
    run.advance(second(20), u64::MAX);
    assert!(run.tally().all_know());
    // A node's number of callers is Poisson(1), so the maximum over 10,000 nodes is about 8. Each request gets at most
    // one reply.
    assert!(busiest(run.observer().series(), 1) <= 20.0);
}

#[test]
fn an_update_reaches_all_nodes_within_one_interval_plus_message_delays() {
    let mut run = run::<Central>(100, &[("latency", "20ms")], &["5s inject 7"]);
    run.advance(Instant::from_micros(6_060_000), u64::MAX);
    assert_eq!(knowing(&run), [100]);
}

#[test]
#[ignore = "slow"]
fn updates_do_not_spread_while_the_master_is_down() {
    let commands = ["2s inject 3", "10s kill 1", "10s inject 1", "11s inject 2", "12s inject 3"];
    let mut run = run::<Central>(50, &[], &commands);
    run.advance(second(3_600), u64::MAX);
    // Node 2's write and node 3's second write stay on their writers. Node 3's first write spread before the crash.
    assert_eq!(knowing(&run), [1, 49, 1]);
    // Gossip spreads all three writes despite the crash.
    let mut gossip = self::run::<Rumor>(50, &[], &commands);
    gossip.advance(second(60), u64::MAX);
    assert_eq!(knowing(&gossip), [49, 49, 49]);
}

#[test]
fn writers_resend_updates_until_a_restarted_master_has_them() {
    let commands = ["2s kill 1", "3s inject 2", "10s restart 1", "20s kill 1", "21s restart 1 empty"];
    let mut run = run::<Central>(20, &[("loss", "20%")], &commands);
    run.advance(second(3), u64::MAX);
    assert_eq!(knowing(&run), [1]);
    run.advance(second(19), u64::MAX);
    assert_eq!(knowing(&run), [20], "told after the restart, over a network that loses a fifth");
    run.advance(second(40), u64::MAX);
    let update = run.tally().latest().expect("one update");
    assert_eq!(
        run.knowledge(NodeId::new(1), update),
        Knowledge::Infective,
        "told again after the master lost its disk"
    );
    assert_eq!(run.tally().spreading, 1, "only the master's row matters any more");
}
