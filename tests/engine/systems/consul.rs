//! Consul on top of Serf: a gossip pool per datacenter, a catalog that is not gossiped, and possibly stale lookups.

use gossip_workshop::lab::metrics::Scale;
use gossip_workshop::lab::{Outcome, Plan, finish};
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{Belief, NodeId, Protocol};
use gossip_workshop::protocols::consul::Consul;
use gossip_workshop::registry::{self, prepare};
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::sim::query::Ending;
use gossip_workshop::time::{Duration, Instant};

type Run = Simulation<Consul, NoopObserver>;

fn setup(nodes: u32, seed: u32, knobs: &[(&str, &str)], commands: &[&str]) -> Setup {
    let mut setup =
        Setup { protocol: "consul".into(), nodes: nodes.to_string(), seed: seed.to_string(), ..Setup::default() };
    setup.knobs.insert("latency".into(), "0.2ms..1ms".into());
    setup.knobs.extend(knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())));
    setup.commands = commands.iter().map(|command| command.to_string()).collect();
    setup
}

fn run(nodes: u32, knobs: &[(&str, &str)], commands: &[&str], seconds: u64) -> Run {
    run_seed(nodes, 1, knobs, commands, seconds)
}

fn run_seed(nodes: u32, seed: u32, knobs: &[(&str, &str)], commands: &[&str], seconds: u64) -> Run {
    let setup = setup(nodes, seed, knobs, commands);
    let (settings, commands) = prepare::<Consul>(&setup).unwrap_or_else(|problems| panic!("{setup:?}: {problems:?}"));
    let mut run = Simulation::new(settings, commands).expect("prepared");
    run.advance(Instant::from_micros(seconds * 1_000_000), u64::MAX);
    run
}

fn belief(run: &Run, observer: u32, subject: u32) -> Belief {
    run.belief(NodeId::new(observer), NodeId::new(subject))
}

fn fact(run: &Run, node: u32, label: &str) -> String {
    let facts = run.protocol().view(run.node(NodeId::new(node))).facts;
    facts.into_iter().find(|(name, _)| name == label).unwrap_or_else(|| panic!("no fact {label}")).1
}

/// Returns the last lookup result that `node` got, without the note on which server answered.
fn told(run: &Run, node: u32) -> String {
    fact(run, node, "Last answer").split(" (from").next().expect("a part").to_string()
}

/// Two datacenters. With 16 nodes, the servers are nodes 1-3 and 9-11.
const TWO: &[(&str, &str)] = &[("zones", "2")];

#[test]
fn clients_see_their_datacenter_and_servers_also_see_remote_servers() {
    let run = run(16, TWO, &["10s kill 8", "10s kill 16", "10s kill 3"], 200);
    assert_eq!(
        (belief(&run, 5, 8), belief(&run, 5, 7), belief(&run, 5, 12)),
        (Belief::Dead, Belief::Alive, Belief::Unknown)
    );
    assert_eq!(
        (belief(&run, 1, 9), belief(&run, 1, 16), belief(&run, 9, 3)),
        (Belief::Alive, Belief::Unknown, Belief::Dead)
    );
    assert_eq!(
        fact(&run, 5, "LAN: Serf members"),
        "6 alive, 0 leaving, 1 left, 1 failed",
        "autopilot removed the server"
    );
    assert_eq!(fact(&run, 9, "WAN: Serf members"), "5 alive, 0 leaving, 0 left, 1 failed");
    assert_eq!(run.tally().detection.false_positives, 0);
}

#[test]
fn any_agent_can_look_up_local_and_remote_services() {
    // Service 2 runs on nodes 2, 5 and 8 in the first datacenter, and on 11 and 14 in the second.
    let run = run(16, TWO, &["5s ask 6 2", "5s ask 7 2 in 2", "5s ask 1 2", "5s ask 16 1 in 1"], 6);
    assert_eq!(told(&run, 6), "service 2 in datacenter 1: on nodes 2, 5, 8");
    assert_eq!(told(&run, 1), "service 2 in datacenter 1: on nodes 2, 5, 8");
    assert_eq!(told(&run, 7), "service 2 in datacenter 2: on nodes 11, 14");
    assert_eq!(told(&run, 16), "service 1 in datacenter 1: on nodes 1, 4, 7");
}

#[test]
fn lookups_omit_a_failed_or_left_node_once_the_leader_learns_of_it() {
    let commands = ["10s kill 5", "10s leave 8", "11s ask 6 2", "25s ask 7 2", "40s restart 5", "50s ask 4 2"];
    let run = run(16, TWO, &commands, 51);
    assert_eq!(
        told(&run, 6),
        "service 2 in datacenter 1: on nodes 2, 5",
        "a goodbye is heard within a second, a crash is not"
    );
    assert_eq!(told(&run, 7), "service 2 in datacenter 1: on nodes 2");
    assert_eq!(told(&run, 4), "service 2 in datacenter 1: on nodes 2, 5");
}

#[test]
fn a_registration_reaches_the_servers_and_nobody_else_until_it_is_asked_for() {
    let run = run(16, TWO, &["10s inject 5"], 12);
    // Only the agent and the three servers have the registration, because it is not gossiped.
    assert_eq!(run.tally().updates()[0].knowing, 4);
    assert_eq!(fact(&run, 5, "Service"), "2, registration 1: in the catalog");
    let run = self::run(16, TWO, &["10s inject 5", "12s ask 7 2", "12s ask 13 2 in 1"], 13);
    assert_eq!(run.tally().updates()[0].knowing, 6);
}

#[test]
fn without_a_quorum_registrations_wait_and_lookups_are_stale() {
    // Two of the first datacenter's three servers are down. The third still answers, with stale data.
    let commands = ["10s kill 2,3", "40s inject 5", "60s ask 7 2", "100s restart 2"];
    let run = run(16, TWO, &commands, 90);
    assert_eq!(fact(&run, 5, "Service"), "2, registration 1: not in the catalog yet");
    assert!(fact(&run, 7, "Last answer").contains("last leader contact"), "{}", fact(&run, 7, "Last answer"));
    let run = self::run(16, TWO, &commands, 140);
    assert_eq!(fact(&run, 5, "Service"), "2, registration 1: in the catalog");
}

#[test]
fn the_inspector_shows_a_stale_lookup_beside_the_actual_state() {
    let mut run = registry::BUILTIN.begin(&setup(16, 1, TWO, &["10s kill 5", "11s ask 7 2"])).expect("a run");
    run.advance(Instant::from_micros(12_000_000), u64::MAX);
    let facts = run.inspect(NodeId::new(7)).expect("a node").facts;
    let fact = |label: &str| facts.iter().find(|(name, _)| name == label).expect("told").1.clone();
    assert!(fact("Last answer").contains("on nodes 2, 5, 8"));
    assert_eq!(fact("Actually running"), "on nodes 2, 8");
}

#[test]
fn a_partitioned_datacenter_keeps_working_locally() {
    let commands = ["10s partition zone 1 | zone 2", "20s inject 5", "200s ask 7 2 in 2", "200s ask 6 2"];
    let run = run(16, TWO, &commands, 202);
    assert_eq!((belief(&run, 1, 9), belief(&run, 9, 1)), (Belief::Dead, Belief::Dead));
    assert_eq!(fact(&run, 5, "Service"), "2, registration 1: in the catalog");
    assert_eq!(told(&run, 7), "service 2 in datacenter 2: no server reachable");
    assert_eq!(told(&run, 6), "service 2 in datacenter 1: on nodes 2, 5, 8");
}

#[test]
#[ignore = "slow"]
fn an_overloaded_agent_defers_membership_updates() {
    // As in memberlist, the agent reads every packet so that it answers pings, and defers the membership updates.
    let run = run(100, &[], &["5s slow 1 30ms", "10s kill 51-70"], 60);
    assert!(run.tally().deepest_inbox > 100, "{} waited at most", run.tally().deepest_inbox);
    assert_eq!(run.tally().detection.false_positives, 0);
}

#[test]
#[ignore = "slow"]
fn a_restarted_agent_tries_the_next_address_if_one_is_down() {
    // Two of the three join addresses are down. memberlist's `Join` tries all of them.
    let commands = ["10s kill 1,2,10", "60s restart 10 empty"];
    let joins = |seed: &u32| {
        let run = run_seed(12, *seed, &[("contacts", "3")], &commands, 61);
        belief(&run, 10, 11) == Belief::Alive
    };
    let joined = (1..=40).filter(joins).count();
    assert_eq!(joined, 40);
}

#[test]
fn an_agent_rejoins_from_its_snapshot_without_a_join_address() {
    let rejoined = |how: &str| {
        let run = run(12, &[("contacts", "1"), ("reconnect-interval", "1h")], &["10s kill 1", how], 140);
        belief(&run, 1, 7) == Belief::Alive
    };
    assert!(rejoined("130s restart 1"), "addresses stand in Serf's snapshot");
    assert!(!rejoined("130s restart 1 empty"), "it knows only itself");
}

#[test]
fn an_agent_that_lost_its_disk_recovers_its_registration_count_from_the_catalog() {
    let commands = ["10s inject 5", "20s inject 5", "30s kill 5", "40s restart 5 empty"];
    let run = run(16, TWO, &commands, 110);
    assert_eq!(fact(&run, 5, "Service"), "2, registration 2: in the catalog");
    let run = self::run(16, TWO, &[&commands[..], &["110s inject 5"]].concat(), 120);
    assert_eq!(fact(&run, 5, "Service"), "2, registration 3: in the catalog");
    // The agent and the three servers have the newest registration.
    let newest = run.tally().updates().last().expect("three registrations");
    assert_eq!((newest.update.version, newest.knowing), (3, 4));
}

#[test]
fn a_datacenter_of_absent_nodes_has_no_members_until_they_join() {
    let run = run(16, &[("zones", "2"), ("absent", "8")], &[], 5);
    assert_eq!((belief(&run, 1, 1), belief(&run, 9, 9)), (Belief::Alive, Belief::Unknown));
    let counted = run.census().expect("Consul tells the living from the dead").by_member()[8];
    assert_eq!(counted.of(Belief::Unknown), 16);
    // The second datacenter forms once its first agents join each other.
    let run = self::run(16, &[("zones", "2"), ("absent", "8")], &["5s join 10 via 9", "6s join 9 via 10"], 30);
    assert_eq!((belief(&run, 9, 10), belief(&run, 10, 9)), (Belief::Alive, Belief::Alive));
}

/// Measures a run to its default end, as `gossip-lab run` does.
fn outcome(knobs: &[(&str, &str)], commands: &[&str]) -> Outcome {
    let (settings, commands) = prepare::<Consul>(&setup(20, 1, knobs, commands)).unwrap();
    let (scale, plan) = (Scale::new(&settings), Plan { cap: Some(Duration::from_secs(60)), ..Plan::default() });
    finish(&mut Run::new(settings, commands).unwrap(), plan, scale)
}

#[test]
fn a_registration_has_converged_once_the_servers_of_its_datacenter_hold_it() {
    for (knobs, commands) in [
        (&[][..], &["0s inject 1"][..]),
        (&[], &["0s inject 9", "0s inject 9"]),
        (TWO, &["0s inject 1", "0s inject 20"]),
        (&[], &["0s inject 9", "1s kill 9,10", "2s restart 10", "3s ask 12"]),
    ] {
        let outcome = outcome(knobs, commands);
        assert_eq!(outcome.ending, Ending::All, "{commands:?}");
        assert!(outcome.metric("rounds_to_all").is_some_and(|seconds| seconds > 0.0 && seconds < 0.1), "{commands:?}");
        assert_eq!(["residue", "staleness_max"].map(|name| outcome.metric(name)), [Some(0.0); 2], "{commands:?}");
        assert_eq!(outcome.metric("fail_first").is_some(), commands.contains(&"1s kill 9,10"));
    }
}

#[test]
fn a_registration_that_a_live_server_lacks_or_that_no_server_holds_has_not_converged() {
    let cut_off = outcome(&[], &["0s isolate 3", "1s inject 1"]);
    assert_eq!((cut_off.ending, cut_off.metric("rounds_to_all")), (Ending::Cap, None));
    assert_eq!(cut_off.metric("informed"), Some(2.0 / 3.0));
    let serverless = outcome(&[], &["0s kill 1-3", "1s inject 9"]);
    assert_eq!((serverless.ending, serverless.metric("rounds_to_all")), (Ending::Cap, None));
}
