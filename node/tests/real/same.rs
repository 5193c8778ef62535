//! With the same seed and no latency, nodes run by a `Host` end in exactly the same state as the simulator's nodes.

use gossip_workshop::fingerprint::Fingerprint;
use gossip_workshop::host::Host;
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{Effect, NodeId, Order, Protocol, Start};
use gossip_workshop::protocols::anti_entropy::AntiEntropy;
use gossip_workshop::protocols::central::Central;
use gossip_workshop::protocols::heartbeat::AllToAllHeartbeats;
use gossip_workshop::protocols::mail::Mail;
use gossip_workshop::protocols::program::Program;
use gossip_workshop::protocols::push_sum::PushSum;
use gossip_workshop::protocols::rumor::Rumor;
use gossip_workshop::protocols::serf::Serf;
use gossip_workshop::protocols::swim::Swim;
use gossip_workshop::registry::prepare;
use gossip_workshop::report::Clocks;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::Instant;
use std::collections::VecDeque;

const NODES: u32 = 7;
/// When node 2 writes. `ENDS` is when the hosts are compared with the simulation.
const WRITES: Instant = Instant::from_micros(3_000_000);
const ENDS: Instant = Instant::from_micros(40_000_000);

/// A cluster of hosts with instant message delivery.
struct World<P: Protocol> {
    hosts: Vec<Host<P>>,
    in_flight: VecDeque<(NodeId, NodeId, P::Message)>,
    sent: u64,
}

impl<P: Protocol> World<P> {
    /// Runs `act` on one host, and then delivers all resulting messages in the order sent.
    fn act(&mut self, at: Instant, node: usize, act: impl FnOnce(&mut Host<P>, Clocks)) {
        let now = Clocks { wall: at, steady: at };
        act(&mut self.hosts[node], now);
        self.collect(node);
        while let Some((from, to, message)) = self.in_flight.pop_front() {
            self.hosts[to.index()].message(now, from, &message);
            self.collect(to.index());
        }
    }

    fn collect(&mut self, node: usize) {
        for effect in self.hosts[node].take_effects() {
            if let Effect::Send(to, message) = effect {
                self.sent += 1;
                self.in_flight.push_back((NodeId::at(node), to, message));
            }
        }
    }

    /// Fires all timers that are due by `until`, in order.
    fn advance(&mut self, until: Instant) {
        let next = |world: &Self| {
            let due = world.hosts.iter().enumerate().filter_map(|(node, host)| Some((host.due()?, node)));
            due.min().filter(|(at, _)| *at <= until)
        };
        while let Some((at, node)) = next(self) {
            self.act(at, node, |host, now| host.wake(now));
        }
    }
}

fn digest<'a, P: Protocol>(protocol: &P, states: impl Iterator<Item = &'a P::Node>) -> u64 {
    let mut hasher = Fingerprint::default();
    states.for_each(|state| protocol.fingerprint(state, &mut hasher));
    hasher.value()
}

fn compare<P: Protocol>() {
    let (name, seed) = (P::INFO.name, 5);
    let knobs = [("latency".to_string(), "0ms".to_string())].into();
    let setup =
        Setup { protocol: name.into(), nodes: NODES.to_string(), seed: seed.to_string(), knobs, ..Setup::default() };
    let (settings, _) = prepare::<P>(&setup).unwrap_or_else(|problems| panic!("{name}: {problems:?}"));
    let mut simulation = Simulation::<P, NoopObserver>::new(settings.clone(), Vec::new()).expect("a run");
    simulation.advance(WRITES, u64::MAX);
    simulation.command("inject 2").expect("a write");
    simulation.advance(ENDS, u64::MAX);

    let host = |node| Host::<P>::new(&settings, NodeId::new(node), seed).expect("a host");
    let mut world = World { hosts: (1..=NODES).map(host).collect(), in_flight: VecDeque::new(), sent: 0 };
    let zero = Clocks { wall: Instant::ZERO, steady: Instant::ZERO };
    world.hosts.iter_mut().for_each(|host| host.start(zero, Start::First));
    (0..world.hosts.len()).for_each(|node| world.act(Instant::ZERO, node, |_, _| {}));
    world.advance(WRITES);
    world.act(WRITES, 1, |host, now| host.order(now, Order::Inject).expect("a write"));
    world.advance(ENDS);

    let simulated = digest(simulation.protocol(), (1..=NODES).map(|node| simulation.node(NodeId::new(node))));
    let real = digest(simulation.protocol(), world.hosts.iter().map(Host::state));
    assert_eq!((world.sent, real), (simulation.tally().sent, simulated), "{name}");
    assert!(world.sent > 0, "{name}");
}

#[test]
#[ignore = "slow"]
fn hosts_reach_the_same_state_as_simulated_nodes() {
    compare::<Rumor>();
    compare::<AntiEntropy>();
    compare::<Mail>();
    compare::<Central>();
    compare::<PushSum>();
    compare::<AllToAllHeartbeats>();
    compare::<Swim>();
    compare::<Serf>();
    compare::<Program>();
}
