//! Van Renesse, Dumitriu, Gough and Thomas 2008, *Efficient reconciliation and flow control for anti-entropy
//! protocols*, figure 2: which deltas to send first when a message cannot hold them all.
//!
//! Each of 128 participants has 64 keys. Every second, it makes one two-way exchange with a random peer and writes one
//! random key. Messages are unlimited until 15 s, and then hold 100 deltas. From 25 s to 75 s, participants write twice
//! a second, which is more than the messages can carry. Writing stops at 120 s.
//!
//! The paper shows one run and does not specify its simulator. These interpretations match all of its curves:
//!
//! - Staleness is that of *one participant*: the age of the oldest write that its replica lacks. The maximum over all
//!   replicas is 1.1 to 1.6 times the printed value. The age of the newest missing write stays far below the curves of
//!   scuttle-breadth and precise-oldest, and the age of the stored value grows without bound under every order.
//!   Participants vary widely under precise-newest and scuttle-depth, so the test uses the median participant.
//! - Each participant exchanges *at a fixed phase* of the second, and writes *at random times*. If it writes just
//!   before each exchange, two orders leave about 320 entries stale before the overload, against 350 to 450 printed. A
//!   new random order each second makes precise-oldest 1.15 to 1.25 times as stale. Two perfect matchings per second
//!   carry too much: scuttle-breadth then has 414 stale entries at 100 s, against 1,350 printed.

use super::lab::close;
use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::kit::repair::order::Order;
use gossip_workshop::time::Instant;

const PARTICIPANTS: usize = 128;
const KEYS: usize = 64;
const ENTRIES: usize = PARTICIPANTS * KEYS;
const SECONDS: usize = 140;
const SECOND: u32 = 1_000_000;

/// One participant's state: a version for each key of each owner, and the highest version of each owner.
#[derive(Clone)]
struct Replica {
    versions: Vec<u32>,
    highest: Vec<u32>,
    /// For each owner, a version up to which no write is missing. Searches start above it.
    complete: Vec<u32>,
}

/// A write: its entry, its time, and the time of the next write to the same key.
#[derive(Clone, Copy)]
struct Write {
    entry: usize,
    at: Instant,
    next: Instant,
}

#[derive(Clone, Copy)]
struct Delta {
    entry: usize,
    version: u32,
}

struct World {
    order: Order,
    dice: Dice,
    replicas: Vec<Replica>,
    /// Each owner's writes, indexed by version. Version 0 is the initial state.
    writes: Vec<Vec<Write>>,
    /// The time of the first write to each entry.
    first: Vec<Instant>,
}

/// A snapshot of the cluster's staleness.
struct Look {
    /// The mean number of stale entries per replica.
    stale: f64,
    /// For each participant, the age in seconds of the oldest write that its replica lacks.
    worst: Vec<f64>,
}

impl World {
    fn new(order: Order) -> Self {
        let zeros = vec![0; PARTICIPANTS];
        let empty = Replica { versions: vec![0; ENTRIES], highest: zeros.clone(), complete: zeros };
        let initial = Write { entry: 0, at: Instant::ZERO, next: Instant::NEVER };
        Self {
            order,
            dice: Dice::new(1, Purpose::Protocol, 0),
            replicas: vec![empty; PARTICIPANTS],
            writes: vec![vec![initial]; PARTICIPANTS],
            first: vec![Instant::NEVER; ENTRIES],
        }
    }

    /// Runs the experiment, and returns a snapshot for each second.
    fn run(mut self) -> Vec<Look> {
        let phases: Vec<u32> = (0..PARTICIPANTS).map(|_| self.dice.below(SECOND)).collect();
        let one = |second: usize| {
            let start = Instant::from_micros(second as u64 * u64::from(SECOND));
            self.pass(second, start, &phases);
            self.look(Instant::from_micros(start.micros() + u64::from(SECOND)))
        };
        (0..SECONDS).map(one).collect()
    }

    fn pass(&mut self, second: usize, start: Instant, phases: &[u32]) {
        let writes = if second >= 120 { 0 } else { 1 + usize::from((25..75).contains(&second)) };
        let budget = if second < 15 { usize::MAX } else { 100 };
        let exchanges = phases.iter().enumerate().map(|(participant, phase)| (*phase, true, participant));
        let mut deeds: Vec<(u32, bool, usize)> = exchanges.collect();
        for participant in 0..PARTICIPANTS {
            deeds.extend((0..writes).map(|_| (self.dice.below(SECOND), false, participant)));
        }
        deeds.sort_unstable();
        for (moment, exchanges, participant) in deeds {
            match exchanges {
                true => self.exchange(participant, budget),
                false => self.write(participant, Instant::from_micros(start.micros() + u64::from(moment))),
            }
        }
    }

    fn write(&mut self, owner: usize, now: Instant) {
        let entry = owner * KEYS + self.dice.below(KEYS as u32) as usize;
        let replica = &mut self.replicas[owner];
        match replica.versions[entry] {
            0 => self.first[entry] = now,
            before => self.writes[owner][before as usize].next = now,
        }
        replica.highest[owner] += 1;
        replica.versions[entry] = replica.highest[owner];
        replica.complete[owner] = replica.highest[owner];
        self.writes[owner].push(Write { entry, at: now, next: Instant::NEVER });
    }

    fn exchange(&mut self, one: usize, budget: usize) {
        let other = self.dice.below(PARTICIPANTS as u32 - 1) as usize;
        let other = other + usize::from(other >= one);
        for (from, to) in [(other, one), (one, other)] {
            let missing = self.missing(from, to);
            let written = |delta: &Delta| self.writes[delta.entry / KEYS][delta.version as usize].at;
            let sent = self.order.first(missing, budget, written, &mut self.dice);
            let replica = &mut self.replicas[to];
            for Delta { entry, version } in sent {
                let owner = entry / KEYS;
                replica.versions[entry] = version;
                replica.highest[owner] = replica.highest[owner].max(version);
                let complete = &mut replica.complete[owner];
                while let Some(next) = self.writes[owner].get(*complete as usize + 1)
                    && replica.versions[next.entry] > *complete
                {
                    *complete += 1;
                }
            }
        }
    }

    /// Returns the deltas that `from` has and `to` lacks according to its digest, grouped by owner, lowest version
    /// first.
    fn missing(&self, from: usize, to: usize) -> Vec<Vec<Delta>> {
        let (from, to) = (&self.replicas[from], &self.replicas[to]);
        let known = if self.order.is_precise() { &to.complete } else { &to.highest };
        let of_owner = |owner: usize| self.newer(owner, from, to, known[owner]);
        (0..PARTICIPANTS).map(of_owner).filter(|deltas| !deltas.is_empty()).collect()
    }

    /// Returns the owner's entries above version `known` that are newer in `from` than in `to`, lowest version first.
    fn newer(&self, owner: usize, from: &Replica, to: &Replica, known: u32) -> Vec<Delta> {
        let mut deltas = Vec::new();
        for version in known + 1..from.highest[owner] + 1 {
            let entry = self.writes[owner][version as usize].entry;
            if from.versions[entry] == version && to.versions[entry] < version {
                deltas.push(Delta { entry, version });
            }
        }
        deltas
    }

    fn look(&self, now: Instant) -> Look {
        let mut look = Look { stale: 0.0, worst: Vec::with_capacity(PARTICIPANTS) };
        for replica in &self.replicas {
            let mut oldest = now;
            for (owner, truth) in self.replicas.iter().enumerate() {
                for Delta { entry, .. } in self.newer(owner, truth, replica, replica.complete[owner]) {
                    let held = replica.versions[entry];
                    look.stale += 1.0 / PARTICIPANTS as f64;
                    let written = &self.writes[owner][held as usize];
                    oldest = oldest.min(if held == 0 { self.first[entry] } else { written.next });
                }
            }
            look.worst.push(now.since(oldest).seconds());
        }
        look
    }
}

/// Returns each participant's peak staleness over a whole run.
fn peaks(course: &[Look]) -> Vec<f64> {
    let peak = |participant: usize| course.iter().map(|look| look.worst[participant]).fold(0.0, f64::max);
    (0..PARTICIPANTS).map(peak).collect()
}

fn median(values: &[f64]) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_by(f64::total_cmp);
    sorted[sorted.len() / 2]
}

/// The values that figure 2 shows for one ordering.
struct Printed {
    order: Order,
    /// The peak number of stale entries, the number at 100 s, and the second from which none is stale.
    stale: (f64, f64, f64),
    /// The maximum staleness in seconds: its peak, and its values at 50, 75, 100 and 119 s.
    worst: (f64, [f64; 4]),
}

const FIGURE: [Printed; 4] = [
    Printed { order: Order::PreciseNewest, stale: (2100.0, 350.0, 126.0), worst: (73.0, [25.0, 50.0, 5.0, 4.5]) },
    Printed { order: Order::ScuttleBreadth, stale: (3020.0, 1350.0, 127.0), worst: (62.0, [16.0, 36.0, 56.0, 51.0]) },
    Printed { order: Order::PreciseOldest, stale: (3220.0, 1700.0, 130.0), worst: (44.0, [16.0, 28.0, 40.0, 18.0]) },
    Printed { order: Order::ScuttleDepth, stale: (2200.0, 400.0, 126.0), worst: (24.0, [16.0, 21.0, 6.0, 4.6]) },
];

/// Checks both panels within 30%, since the values are read from a plot of one run, and the staleness peaks within 20%.
/// The simulated peaks are 68, 71, 47 and 25 s, against 73, 62, 44 and 24 s printed. Peak counts are within 14%.
#[test]
#[ignore = "slow"]
fn figure_2_which_deltas_go_first_under_overload() {
    let courses = std::thread::scope(|scope| {
        let threads = FIGURE.each_ref().map(|printed| scope.spawn(|| World::new(printed.order).run()));
        threads.map(|thread| thread.join().expect("a world does not panic"))
    });
    for (Printed { order, stale: (max_stale, at_100, fresh), worst: (peak, levels) }, course) in
        FIGURE.iter().zip(&courses)
    {
        let name = |what: &str| format!("{order:?}, {what}");
        // Before the overload, the paper shows 350 to 450 stale entries, of which the oldest is 4 to 6 s old.
        close(&name("stale at 24 s"), course[23].stale, 400.0, 120.0);
        close(&name("worst at 24 s"), median(&course[23].worst), 5.0, 1.5);
        close(
            &name("most stale"),
            course.iter().map(|look| look.stale).fold(0.0, f64::max),
            *max_stale,
            0.3 * max_stale,
        );
        close(&name("stale at 100 s"), course[99].stale, *at_100, 0.3 * at_100);
        let last = course.iter().rposition(|look| look.stale > 0.0).expect("something was stale");
        close(&name("all fresh from"), last as f64 + 2.0, *fresh, 6.0);
        for (second, level) in [50, 75, 100, 119].into_iter().zip(levels) {
            close(&name(&format!("worst at {second} s")), median(&course[second - 1].worst), *level, 0.3 * level);
        }
        close(&name("peak of the worst"), median(&peaks(course)), *peak, 0.2 * peak);
    }
    // The medians of precise-newest and scuttle-breadth swap order between runs, so rank by the worst participant.
    let unluckiest = |course: &Vec<Look>| peaks(course).into_iter().fold(0.0, f64::max);
    let [newest, breadth, oldest, depth] = courses.each_ref().map(unluckiest);
    assert!(depth < oldest && oldest < breadth && breadth < newest, "{depth} {oldest} {breadth} {newest}");
}
