//! Push in synchronous rounds, where each node stops after k sends.
//!
//! At fanout 1, the senders are the nodes informed in the last k rounds, and a round leaves (1 - 1/(n-1))^senders of
//! the uninformed nodes uninformed. The next count thus depends on earlier ones, which makes the exact chain too large.
//! Instead, all runs with the same count share their mean history. Until the first node stops, this is the chain of
//! `rounds.rs`.

use super::population::Population;
use super::rounds::{Chain, MAX_ROUNDS, Row};
use super::{Clock, Contacts, Forecast, NoTheory, Setting};
use crate::report::Direction;
use std::collections::BTreeMap;

/// With fewer delivered sends per node, the final size varies more between runs than a mean history can show.
const MIN_DELIVERED_SENDS: f64 = 4.0;
/// Less likely counts are dropped.
const MIN_PROBABILITY: f64 = 1e-10;
/// The curve ends once fewer nodes than this are sending, on average.
const MIN_SENDERS: f64 = 0.01;

/// The runs that have the same number of informed nodes.
struct Group {
    probability: f64,
    /// The mean number of informed nodes now, one round ago, and so on, back to those that have all stopped.
    history: Vec<f64>,
}

impl Group {
    /// Returns how many nodes send to the full fanout in the next round, and how many have only the remainder left.
    fn senders(&self) -> [f64; 2] {
        let full_turns = self.history.len() - 2;
        let older = self.history[full_turns];
        [self.history[0] - older, older - self.history[full_turns + 1]].map(|count| count.max(0.0))
    }

    /// Adds runs that were in `previous` one round ago, and have this probability.
    fn absorb(&mut self, previous: &Self, probability: f64) {
        self.probability += probability;
        let weight = probability / self.probability;
        for (mean, count) in self.history[1..].iter_mut().zip(&previous.history) {
            *mean += weight * (count - *mean);
        }
    }

    /// Advances by the expected result of one round.
    fn advance(&mut self, [full, last]: &[Contacts; 2]) {
        let nodes = f64::from(full.nodes);
        let [full_senders, last_senders] = self.senders();
        let uninformed = (nodes - self.history[0]) * full.push_misses(full_senders) * last.push_misses(last_senders);
        self.history.rotate_right(1);
        self.history[0] = nodes - uninformed;
    }
}

/// The distributions of the number of nodes that one round informs.
struct Transitions<'a> {
    /// For a full turn, and for a node's last one.
    chains: [Chain<'a>; 2],
    /// Whether the limit leaves any sends for that last turn.
    has_remainder: bool,
    /// Cached by the numbers of informed nodes and of senders.
    rows: BTreeMap<(usize, [usize; 2]), Row>,
}

impl Transitions<'_> {
    fn row(&mut self, informed: usize, senders: [usize; 2]) -> &Row {
        let key = (informed, senders);
        if !self.rows.contains_key(&key) {
            let row = self.compute(informed, senders);
            self.rows.insert(key, row);
        }
        &self.rows[&key]
    }

    /// Adds pushes to the row for fewer senders.
    fn compute(&mut self, informed: usize, senders: [usize; 2]) -> Row {
        let Some(turn) = senders.iter().rposition(|count| *count > 0) else {
            return Row { first: 0, probabilities: vec![1.0] };
        };
        // Clearing the lowest set bit lets nearby counts share most of the work, without caching a row for each.
        let mut fewer = senders;
        fewer[turn] &= senders[turn] - 1;
        let mut row = self.row(informed, fewer).clone();
        for _ in fewer[turn]..senders[turn] {
            self.chains[turn].push_once(informed, &mut row);
        }
        row
    }

    /// Distributes the runs of `group` over the groups of the next round.
    fn branch(&mut self, informed: usize, group: &Group, next: &mut BTreeMap<usize, Group>) {
        let [full, last] = group.senders();
        for (senders, weight) in roundings([full, if self.has_remainder { last } else { 0.0 }]) {
            let share = group.probability * weight;
            if share < MIN_PROBABILITY {
                continue;
            }
            let row = self.row(informed, senders);
            for (count, chance) in (informed + row.first..).zip(&row.probabilities) {
                if share * chance >= MIN_PROBABILITY {
                    let empty = || Group { probability: 0.0, history: vec![count as f64; group.history.len()] };
                    next.entry(count).or_insert_with(empty).absorb(group, share * chance);
                }
            }
        }
    }
}

/// Returns the four ways to round two means to whole numbers, with weights that preserve the means.
fn roundings(means: [f64; 2]) -> impl Iterator<Item = ([usize; 2], f64)> {
    let [first, second] = means.map(|mean| [(mean as usize, 1.0 - mean.fract()), (mean as usize + 1, mean.fract())]);
    first.into_iter().flat_map(move |(a, weight)| second.map(|(b, other)| ([a, b], weight * other)))
}

pub(super) fn forecast(setting: &Setting, limit: u32) -> Result<Forecast, NoTheory> {
    let delivered = f64::from(limit) * (1.0 - setting.loss);
    if setting.mode != Direction::Push || setting.clock != Clock::Rounds || delivered < MIN_DELIVERED_SENDS {
        return Err(NoTheory::StopRule);
    }
    let fanout = setting.fanout.min(setting.nodes - 1);
    let turns = [fanout, limit % fanout].map(|fanout| Contacts::new(&Setting { fanout, ..*setting }));
    let mut transitions = Transitions {
        chains: turns.each_ref().map(Chain::new),
        has_remainder: turns[1].fanout > 0,
        rows: BTreeMap::new(),
    };
    let mut runs = Population::start(&turns[0]);
    let mut history = vec![0.0; (limit / fanout) as usize + 2];
    history[0] = 1.0;
    let mut counted = BTreeMap::from([(1, Group { probability: 1.0, history })]);
    let mut crowd: Vec<Group> = Vec::new();
    let mut points = vec![runs.point(0.0)];
    for round in 1..MAX_ROUNDS {
        let mut next = BTreeMap::new();
        for (informed, group) in &counted {
            transitions.branch(*informed, group, &mut next);
        }
        crowd.iter_mut().for_each(|group| group.advance(&turns));
        crowd.extend(next.split_off(&(runs.counted_to() + 1)).into_values());
        counted = next;

        runs.counted.fill(0.0);
        for (informed, group) in &counted {
            runs.counted[*informed] = group.probability;
        }
        runs.crowd = crowd.iter().map(|group| (group.history[0], group.probability)).collect();
        points.push(runs.point(round as f64));

        let groups = counted.values().chain(&crowd);
        let senders: f64 = groups.map(|group| group.probability * group.senders().iter().sum::<f64>()).sum();
        if senders < MIN_SENDERS {
            break;
        }
    }
    let basis = "The mean and the range covering about 90% of runs, from the recurrence of synchronous rounds in which \
                 each node stops at its send limit.";
    Ok(Forecast { points, basis })
}
