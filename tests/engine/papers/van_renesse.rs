//! van Renesse, Minsky, Hayden 1998, *A gossip-style failure detection service* (Middleware).
//!
//! In its model (section 3), one random member of n sends its list to a random other member in each round, and f
//! members have failed from the start. With k members infected, a round infects one more with probability
//! k/n·(n-f-k)/(n-1). The bound P_mistake sums, over all heartbeats, the probability that a heartbeat has not reached
//! every member.
//!
//! This test gossips actual lists. Poisson clocks activate one member at a time, in independent random order.
//! `laws::Heartbeats` computes the printed curves from the recurrence.

use super::lab::{Lab, POISSON, Sample};
use crate::laws::Heartbeats;
use crate::sampling::only_rows;
use gossip_workshop::fingerprint::Fingerprint;
use gossip_workshop::knob::Problem;
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{Alarm, Context, Info, MessageKind, NodeId, Order, Protocol, Shape, Start, View, Wire};
use gossip_workshop::settings::Settings;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::{Duration, Instant};

/// Gossips heartbeat lists as bit sets, which track only each member's initial heartbeat.
#[derive(Clone)]
struct Lists {
    interval: Duration,
}

impl Protocol for Lists {
    const INFO: Info = Info {
        name: "lists",
        label: "Heartbeat lists",
        help: "One member sends all heartbeats that it has heard to another.",
        messages: &[MessageKind { name: "list", label: "heartbeats", shape: Shape::Push }],
        ticks_by_clock: true,
        ..Info::PLAIN
    };

    /// Bit i is set once member i's initial heartbeat has been received.
    type Node = u64;
    type Message = u64;
    type Timer = ();
    type Commons = ();

    fn new(settings: &Settings) -> Result<Self, Problem> {
        Ok(Self { interval: settings.time("interval") })
    }

    fn node(&self, me: NodeId) -> u64 {
        1 << me.index()
    }

    fn start(&self, _: &mut u64, ctx: &mut Context<'_, Self>, _: Start) {
        ctx.tick(self.interval, ());
    }

    fn timer(&self, heard: &mut u64, ctx: &mut Context<'_, Self>, (): ()) {
        let peer = ctx.choose(1)[0];
        ctx.send(peer, *heard);
        ctx.tick(self.interval, ());
    }

    fn alarm(&self, (): ()) -> Alarm<'_> {
        Alarm::turn("send the list", self.interval)
    }

    fn message(&self, heard: &mut u64, _: &mut Context<'_, Self>, _: NodeId, message: &u64) {
        *heard |= message;
    }

    fn order(&self, _: &mut u64, _: &mut Context<'_, Self>, _: Order) {}

    fn wire(&self, _: &u64) -> Wire {
        Wire { kind: 0, payload: 8 * MEMBERS, tells: true, opens: true, stream: false }
    }

    fn view(&self, _: &u64) -> View {
        View::default()
    }

    fn fingerprint(&self, heard: &u64, hasher: &mut Fingerprint) {
        hasher.add(*heard);
    }

    fn heap<'a>(&self, _: impl Iterator<Item = &'a u64>, (): &()) -> usize {
        0
    }
}

/// The cluster size of Figure 2. The last member has failed: its timer still fires, but it is isolated.
const MEMBERS: u32 = 50;
const LIVE: u32 = MEMBERS - 1;

/// Runs `rounds` rounds, and returns how many live members' heartbeats have not reached every live member.
fn missed_after(rounds: u32, run: &mut Simulation<Lists, NoopObserver>) -> u32 {
    // Each event is a timer or a delivery, and each timer event is one round.
    while run.tally().events - run.tally().delivered < u64::from(rounds) {
        run.run_next(Instant::NEVER);
    }
    run.advance(run.now(), u64::MAX);
    let everywhere = (1..=LIVE).map(|node| *run.node(NodeId::new(node))).fold(u64::MAX, |all, heard| all & heard);
    LIVE - (everywhere & ((1 << LIVE) - 1)).count_ones()
}

/// Figure 2, n = 50, f = 1: the expected number of missed heartbeats first drops to 0.1 after 809 rounds (25.9 s).
/// Checks this and two larger values, within 4σ/√R plus one round's change. The probability of any miss, which the
/// paper bounds, must be no higher.
#[test]
#[ignore = "slow"]
fn heartbeats_reach_everybody_within_the_rounds_of_figure_2() {
    let lab = Lab::<Lists>::new(MEMBERS, POISSON, &["0s isolate 50"]);
    for (mistake, rounds) in only_rows(&[2], [(24.5, None), (5.0, None), (0.1, Some(809))]) {
        let model = Heartbeats { members: MEMBERS, failed: 1, loss: 0.0 };
        let needed = model.rounds(mistake, 10_000).expect("enough rounds");
        assert_eq!(rounds.unwrap_or(needed), needed);
        let missed: Sample = (1..=2_500).map(|seed| f64::from(missed_after(needed, &mut lab.begin(seed)))).collect();
        // One round lowers the probability by at most k/n·(n-f-k)/(n-1) at k = n - f - 1, which is 2%.
        missed.is(&format!("missed after {needed} rounds"), mistake, 0.02 * mistake);
        let any: Sample = missed.values().map(|missed| missed.min(1.0)).collect();
        assert!(any.mean() <= mistake + any.error(), "{} of {mistake}", any.mean());
    }
}
