//! Between real nodes, a TCP request and its reply take as long as in a simulation, and are lost as often.

use gossip_workshop::fingerprint::Fingerprint;
use gossip_workshop::knob::Problem;
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{
    Alarm, Connection, Context, Info, MessageKind, NodeId, Order, Protocol, Shape, Start, View, Wire,
};
use gossip_workshop::registry::prepare;
use gossip_workshop::settings::{Settings, Setup};
use gossip_workshop::sim::Simulation;
use gossip_workshop::sim::network::Network;
use gossip_workshop::sim::transit::{StreamTerms, Transit};
use gossip_workshop::time::{Duration, Instant};

const RUNS: u32 = 2_000;
const ASKER: NodeId = NodeId::new(1);
const PEER: NodeId = NodeId::new(2);
/// Three segments.
const PAYLOAD: u32 = 4_000;
const DEADLINE: Duration = Duration::from_secs(10);
const REQUEST: Connection = Connection::SINGLE_USE.connect_timeout(DEADLINE).deadline(DEADLINE);
const REPLY: Connection = Connection::SINGLE_USE.deadline(DEADLINE).reply();

/// Node 1 asks node 2 once, at the start. Each node keeps the time at which its message arrived.
#[derive(Clone, Debug)]
struct Exchange;

impl Protocol for Exchange {
    const INFO: Info = Info {
        name: "exchange",
        messages: &[MessageKind { name: "sync", label: "sync", shape: Shape::Exchange }],
        ..Info::PLAIN
    };

    type Node = Option<Instant>;
    type Message = Connection;
    type Timer = ();
    type Commons = ();

    fn new(_: &Settings) -> Result<Self, Problem> {
        Ok(Self)
    }

    fn node(&self, _: NodeId) -> Self::Node {
        None
    }

    fn start(&self, _: &mut Self::Node, ctx: &mut Context<'_, Self>, _: Start) {
        if ctx.me == ASKER {
            ctx.set_timer(Duration::ZERO, ());
        }
    }

    fn timer(&self, _: &mut Self::Node, ctx: &mut Context<'_, Self>, (): ()) {
        ctx.send(PEER, REQUEST);
    }

    fn order(&self, _: &mut Self::Node, _: &mut Context<'_, Self>, _: Order<'_>) {}

    fn message(&self, node: &mut Self::Node, ctx: &mut Context<'_, Self>, from: NodeId, _: &Connection) {
        *node = Some(ctx.now);
        if from == ASKER {
            ctx.send(ASKER, REPLY);
        }
    }

    fn connection(&self, _: &Self::Node, message: &Connection) -> Connection {
        *message
    }

    fn alarm(&self, (): ()) -> Alarm<'_> {
        Alarm::once("ask")
    }

    fn wire(&self, _: &Connection) -> Wire {
        Wire { kind: 0, payload: PAYLOAD, tells: false, opens: true, stream: true }
    }

    fn view(&self, _: &Self::Node) -> View {
        View::default()
    }

    fn fingerprint(&self, _: &Self::Node, _: &mut Fingerprint) {}

    fn heap<'a>(&self, _: impl Iterator<Item = &'a Self::Node>, (): &()) -> usize {
        0
    }
}

/// When the request and the reply arrived, or `None` if they were lost.
type Arrivals = [Option<Instant>; 2];

fn setup(loss: &str, latency: &str, seed: u32) -> Setup {
    let knobs = [("loss".to_string(), loss.to_string()), ("latency".to_string(), latency.to_string())].into();
    Setup { protocol: "exchange".into(), nodes: "2".into(), seed: seed.to_string(), knobs, ..Setup::default() }
}

fn simulated(setup: &Setup) -> Arrivals {
    let (settings, commands) = prepare::<Exchange>(setup).unwrap();
    let mut simulation = Simulation::<Exchange, NoopObserver>::new(settings, commands).unwrap();
    simulation.advance(Instant::ZERO + DEADLINE * 3, u64::MAX);
    [PEER, ASKER].map(|node| *simulation.node(node))
}

fn transit<M: Clone>(setup: &Setup) -> Transit<M> {
    let (settings, _) = prepare::<Exchange>(setup).unwrap();
    Transit::new(Network::new(&settings), settings.seed.into())
}

fn ask(transit: &mut Transit<()>) {
    transit.send(Instant::ZERO, ASKER, PEER, Some(StreamTerms::new(REQUEST, PAYLOAD)), ());
}

/// Waits until no message is on its way, and answers the request if it arrives.
fn finish(transit: &mut Transit<()>) -> Arrivals {
    let mut arrivals = [None; 2];
    while let Some(now) = transit.due() {
        let Some(arrival) = transit.take_arrival(now) else { continue };
        arrivals[usize::from(arrival.to == ASKER)] = Some(now);
        if let Some(reply_by) = arrival.reply_by {
            transit.expect_reply(now, ASKER, PEER, reply_by);
            transit.send(now, PEER, ASKER, Some(StreamTerms::new(REPLY, PAYLOAD)), ());
        }
    }
    arrivals
}

fn real(setup: &Setup) -> Arrivals {
    let mut transit = transit(setup);
    ask(&mut transit);
    finish(&mut transit)
}

/// Returns the largest difference between the shares of two samples that have arrived by any one time.
fn distance(one: &[Option<Instant>], other: &[Option<Instant>]) -> f64 {
    let [one, other] = [one, other].map(|sample| {
        let mut times: Vec<Instant> = sample.iter().flatten().copied().collect();
        times.sort_unstable();
        times
    });
    let count = |times: &[Instant], by: &Instant| times.partition_point(|time| time <= by);
    let gaps = one.iter().chain(&other).map(|by| count(&one, by).abs_diff(count(&other, by)));
    gaps.max().expect("some arrivals") as f64 / f64::from(RUNS)
}

#[test]
fn loss_delays_a_request_and_its_reply_as_in_a_simulation() {
    // The critical value of the two-sample Kolmogorov-Smirnov test, at a significance level of 0.001.
    let limit = 1.949 * (2.0 / f64::from(RUNS)).sqrt();
    for (loss, latency) in [("30%", "10ms..100ms"), ("60%", "0ms")] {
        let setups: Vec<Setup> = (1..=RUNS).map(|seed| setup(loss, latency, seed)).collect();
        let [expected, actual] = [simulated, real].map(|run| Vec::from_iter(setups.iter().map(run)));
        for leg in 0..2 {
            let [expected, actual] = [&expected, &actual].map(|runs| Vec::from_iter(runs.iter().map(|run| run[leg])));
            let distance = distance(&expected, &actual);
            assert!(distance < limit, "{loss} loss, message {leg}: {distance}");
        }
    }
}

#[test]
fn the_handshake_and_the_deadline_count_as_in_a_simulation() {
    // With 3 s each way, the request arrives after 9 s, and its reply misses the deadline.
    for (loss, latency) in [("0%", "0ms"), ("0%", "400ms"), ("0%", "3s"), ("0%", "4s"), ("100%", "0ms")] {
        let setup = setup(loss, latency, 1);
        assert_eq!(real(&setup), simulated(&setup), "{loss} loss, {latency}");
    }
}

#[test]
fn a_request_waits_at_a_partition_as_in_a_simulation() {
    let mut setup = setup("0%", "20ms", 1);
    let mut transit = transit(&setup);
    let at = |millis| Instant::ZERO + Duration::from_millis(millis);
    ask(&mut transit);
    assert!(transit.take_arrival(at(10)).is_none());
    transit.change_network(at(10), |network| network.partition(&[vec![ASKER]], 2));
    assert!(transit.take_arrival(at(2_500)).is_none());
    transit.change_network(at(2_500), Network::heal);

    setup.commands = vec!["10ms partition 1 | 2".into(), "2500ms heal".into()];
    let expected = simulated(&setup);
    assert!(expected[1] > Some(at(2_500)));
    assert_eq!(finish(&mut transit), expected);
}

#[test]
fn a_stopped_node_sends_nothing_more() {
    let mut transit = transit(&setup("0%", "20ms", 1));
    ask(&mut transit);
    transit.stop(ASKER);
    assert_eq!(finish(&mut transit), [None, None]);
}

#[test]
fn overlapping_requests_keep_their_own_deadlines() {
    let at = |millis| Instant::ZERO + Duration::from_millis(millis);
    // Each reply takes 400 ms, so only the one with 10 s left arrives.
    for (deadlines, expected) in [([10_000, 100], [0]), ([100, 10_000], [1])] {
        let mut transit = transit(&setup("0%", "400ms", 1));
        for deadline in deadlines {
            transit.expect_reply(at(0), ASKER, PEER, at(deadline));
        }
        for number in 0..2 {
            transit.send(at(0), PEER, ASKER, Some(StreamTerms::new(REPLY, 100)), number);
        }
        let arrived = std::iter::from_fn(|| transit.take_arrival(at(20_000))).map(|arrival| arrival.message);
        assert_eq!(Vec::from_iter(arrived), expected);
    }
}

#[test]
fn an_expired_request_does_not_cost_a_later_one_its_reply() {
    let mut transit = transit(&setup("0%", "20ms", 1));
    transit.expect_reply(Instant::ZERO, ASKER, PEER, Instant::ZERO + Duration::from_millis(1));
    ask(&mut transit);
    assert!(finish(&mut transit)[1].is_some());
}

#[test]
fn duplication_applies_to_datagrams_only() {
    let mut setup = setup("0%", "20ms", 1);
    setup.knobs.insert("duplication".into(), "100%".into());
    for (stream, copies) in [(None, 2), (Some(StreamTerms::new(REQUEST, PAYLOAD)), 1)] {
        let mut transit = transit(&setup);
        transit.send(Instant::ZERO, ASKER, PEER, stream, ());
        assert_eq!(std::iter::from_fn(|| transit.take_arrival(Instant::ZERO + DEADLINE)).count(), copies);
    }
}
