//! Jelasity, Montresor, Babaoglu 2005, *Gossip-based aggregation in large dynamic networks* (TOCS 23(3)).
//!
//! Each node holds a number, and an exchange sets both nodes to the mean of the two. The variance across nodes shrinks
//! by a constant factor per cycle. That factor depends only on the order of the exchanges, which the `clock` setting
//! selects. The factor for a fixed order comes from an independent reference program.

use super::lab::{Lab, Sample};
use gossip_workshop::fingerprint::Fingerprint;
use gossip_workshop::knob::Problem;
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{Alarm, Context, Info, MessageKind, NodeId, Order, Protocol, Shape, Start, View, Wire};
use gossip_workshop::settings::Settings;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::{Duration, Instant};

/// Push-pull averaging. Also shows that a protocol can be defined outside the crate, with no change to the crate.
#[derive(Clone)]
struct Averaging {
    interval: Duration,
}

#[derive(Clone)]
enum Message {
    Mine(f64),
    AndMine(f64),
}

impl Protocol for Averaging {
    const INFO: Info = Info {
        name: "averaging",
        label: "Averaging",
        help: "Two nodes meet and both take the mean of their numbers.",
        messages: &[
            MessageKind { name: "mine", label: "my number", shape: Shape::Exchange },
            MessageKind { name: "and-mine", label: "and mine", shape: Shape::Reply },
        ],
        ticks_by_clock: true,
        ..Info::PLAIN
    };

    type Node = f64;
    type Message = Message;
    type Timer = ();
    type Commons = ();

    fn new(settings: &Settings) -> Result<Self, Problem> {
        Ok(Self { interval: settings.time("interval") })
    }

    fn node(&self, me: NodeId) -> f64 {
        f64::from(me.number())
    }

    fn start(&self, _: &mut f64, ctx: &mut Context<'_, Self>, _: Start) {
        ctx.tick(self.interval, ());
    }

    fn timer(&self, number: &mut f64, ctx: &mut Context<'_, Self>, (): ()) {
        let peer = ctx.choose(1)[0];
        ctx.send(peer, Message::Mine(*number));
        ctx.tick(self.interval, ());
    }

    fn alarm(&self, (): ()) -> Alarm<'_> {
        Alarm::turn("meet somebody", self.interval)
    }

    fn message(&self, number: &mut f64, ctx: &mut Context<'_, Self>, from: NodeId, message: &Message) {
        let (Message::Mine(other) | Message::AndMine(other)) = message;
        if let Message::Mine(_) = message {
            ctx.send(from, Message::AndMine(*number));
        }
        *number = (*number + other) / 2.0;
    }

    fn order(&self, _: &mut f64, _: &mut Context<'_, Self>, _: Order) {}

    fn wire(&self, message: &Message) -> Wire {
        let opens = matches!(message, Message::Mine(_));
        Wire { kind: u8::from(!opens), payload: 8, tells: true, opens, stream: false }
    }

    fn view(&self, number: &f64) -> View {
        View { known: Vec::new(), facts: vec![("Number".into(), number.to_string())] }
    }

    fn fingerprint(&self, number: &f64, hasher: &mut Fingerprint) {
        hasher.add(number.to_bits());
    }

    fn heap<'a>(&self, _: impl Iterator<Item = &'a f64>, (): &()) -> usize {
        0
    }
}

const NODES: u32 = 10_000;
const CYCLES: u32 = 15;

fn moments(run: &Simulation<Averaging, NoopObserver>) -> (f64, f64) {
    let numbers: Sample = (1..=NODES).map(|node| *run.node(NodeId::new(node))).collect();
    (numbers.mean(), numbers.variance())
}

/// Returns each run's variance reduction factor per cycle, and asserts that the mean is conserved.
fn factors(runs: u32, knobs: &str) -> Sample {
    // A long interval makes it unlikely that exchanges among 10,000 nodes interleave within one microsecond.
    let lab = Lab::<Averaging>::new(NODES, &format!("interval=1h {knobs}"), &[]);
    let one = |seed| {
        let mut run = lab.begin(seed);
        let (mean, before) = moments(&run);
        run.advance(Instant::ZERO + run.interval() * u64::from(CYCLES), u64::MAX);
        let (mean_after, after) = moments(&run);
        assert!((mean_after / mean - 1.0).abs() < 1e-12, "the sum moved: {mean} to {mean_after}");
        (after / before).powf(1.0 / f64::from(CYCLES))
    };
    (1..=runs).map(one).collect()
}

/// One exchange per node and cycle, in a newly shuffled order, leaves 1/(2√e) = 0.3033. The tolerance is 4σ/√R, plus
/// 0.0003 for finite n.
#[test]
#[ignore = "slow"]
fn a_reshuffled_sweep_leaves_1_over_2_root_e_of_the_variance() {
    factors(20, "clock=sweep").is("sweep", crate::laws::averaging_in_shuffled_order(), 0.000_3);
}

/// Independent random pairs: 1/e = 0.3679. Poisson clocks choose the next pair independently of all before.
#[test]
#[ignore = "slow"]
fn random_pairs_leave_1_over_e_of_the_variance() {
    factors(20, "clock=poisson latency=0ms").is("pairs", crate::laws::AVERAGING_OF_RANDOM_PAIRS, 0.000_5);
}

/// A fixed order converges faster, because each initiator is the node that has waited longest. Timers with random
/// phases give such an order. The reference program finds a factor of 0.2942 ± 0.0005.
#[test]
#[ignore = "slow"]
fn timers_in_a_fixed_order_are_faster_than_a_reshuffled_sweep() {
    factors(20, "clock=timers latency=0ms").is("timers", 0.2942, 0.000_5);
}
