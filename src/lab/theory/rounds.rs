//! Synchronous rounds: the exact Markov chain on the number of informed nodes.
//!
//! Each uninformed node pulls independently, so the number informed by pull is binomial. The pushers can then be
//! applied one at a time: the nodes not yet reached are a uniform subset of the uninformed, so only their number
//! matters. The order is irrelevant, because a synchronous round uses only the states at its start.

use super::population::{Population, TINY, follow};
use super::{Contacts, Forecast};

/// The maximum number of rounds to compute. Spreading is this slow at about 99% loss with a thousand nodes.
pub(super) const MAX_ROUNDS: usize = 2_000;

pub(super) fn forecast(contacts: &Contacts) -> Forecast {
    let mut chain = Chain::new(contacts);
    let runs = Population::start(contacts);
    Forecast {
        points: follow(runs, 1.0, MAX_ROUNDS, |runs| chain.step(runs)),
        basis: "The mean and the range covering 90% of runs, from the Markov chain of synchronous rounds.",
    }
}

/// Returns the probability that the last node is informed in round 0, 1, and so on.
pub(super) fn completion(contacts: &Contacts) -> Vec<f64> {
    let mut chain = Chain::new(contacts);
    let mut runs = Population::counting(contacts, contacts.nodes);
    let mut probabilities = vec![0.0];
    let mut complete = 0.0;
    while complete < 1.0 - 1e-13 && probabilities.len() < MAX_ROUNDS {
        chain.step(&mut runs);
        probabilities.push(runs.complete() - complete);
        complete = runs.complete();
    }
    probabilities
}

/// Returns the mean number of rounds until all nodes are informed, to about 0.01 rounds. Used for clusters too large
/// for [`completion`].
pub(super) fn mean_completion(contacts: &Contacts) -> f64 {
    let mut chain = Chain::new(contacts);
    let mut runs = Population::start(contacts);
    let mut mean = 0.0;
    let mut rounds = 0;
    let mut missing = 1.0;
    while missing > 1e-9 && rounds < MAX_ROUNDS {
        mean += missing;
        rounds += 1;
        chain.step(&mut runs);
        missing = 1.0 - runs.nearly_complete();
    }
    mean
}

pub(super) struct Chain<'a> {
    contacts: &'a Contacts,
    /// The results of [`Contacts::push_hits`] for 0, 1, ... informed nodes, concatenated.
    hits: Vec<f64>,
    /// Cached transition probabilities, indexed by the number of informed nodes at the start of a round.
    rows: Vec<Option<Row>>,
}

/// The probabilities of `first`, `first + 1`, ... newly informed nodes.
#[derive(Clone)]
pub(super) struct Row {
    pub first: usize,
    pub probabilities: Vec<f64>,
}

impl<'a> Chain<'a> {
    pub fn new(contacts: &'a Contacts) -> Self {
        Self { contacts, hits: Vec::new(), rows: Vec::new() }
    }

    /// Advances `runs` by one round.
    fn step(&mut self, runs: &mut Population) {
        for path in &mut runs.crowd {
            path.0 = self.contacts.after_round(path.0);
        }
        let mut next = vec![0.0; runs.counted.len()];
        for (informed, &probabilities) in runs.counted.iter().enumerate() {
            if probabilities > TINY {
                self.row(informed).add_to(&mut next, informed, probabilities);
            }
        }
        let joining = runs.settle(next);
        runs.crowd.extend(joining);
    }

    fn row(&mut self, informed: usize) -> &Row {
        if self.rows.len() <= informed {
            self.rows.resize_with(informed + 1, || None);
        }
        if self.rows[informed].is_none() {
            self.rows[informed] = Some(self.count(informed));
        }
        self.rows[informed].as_ref().expect("just counted")
    }

    fn count(&mut self, informed: usize) -> Row {
        let missing = self.contacts.nodes as usize - informed;
        let mut row = Row { first: 0, probabilities: vec![1.0] };
        if self.contacts.pulls() {
            row = binomial(missing, 1.0 - self.contacts.pull_misses(informed as f64));
        }
        if self.contacts.pushes() {
            for _ in 0..informed {
                self.push_once(informed, &mut row);
            }
        }
        row
    }

    /// Applies one informed node's pushes to `row`, the distribution of nodes newly informed so far in this round.
    pub fn push_once(&mut self, informed: usize, row: &mut Row) {
        let fanout = self.contacts.fanout as usize;
        let before = row.probabilities.len();
        self.tabulate(informed + row.first + before);
        row.probabilities.resize(before + fanout, 0.0);
        for j in (0..before).rev() {
            let probabilities = core::mem::take(&mut row.probabilities[j]);
            let told = informed + row.first + j;
            let hits = &self.hits[told * (fanout + 1)..][..=fanout];
            for (slot, hit) in row.probabilities[j..].iter_mut().zip(hits) {
                *slot += probabilities * hit;
            }
        }
        row.trim();
    }

    /// Extends `hits` to cover every number of informed nodes below `told`.
    fn tabulate(&mut self, told: usize) {
        let width = self.contacts.fanout as usize + 1;
        for known in self.hits.len() / width..told {
            let fresh = self.contacts.nodes - known as u32;
            self.hits.extend(self.contacts.push_hits(fresh));
        }
    }
}

impl Row {
    /// Drops negligible probabilities from both ends.
    fn trim(&mut self) {
        while self.probabilities.last().is_some_and(|&probabilities| probabilities < TINY) {
            self.probabilities.pop();
        }
        let low = self.probabilities.iter().take_while(|&&probabilities| probabilities < TINY).count();
        self.probabilities.drain(..low);
        self.first += low;
    }

    /// Adds this row's probabilities, multiplied by `share`, to the distribution `next`, starting `informed` entries
    /// further on.
    fn add_to(&self, next: &mut Vec<f64>, informed: usize, share: f64) {
        let first = informed + self.first;
        if next.len() < first + self.probabilities.len() {
            next.resize(first + self.probabilities.len(), 0.0);
        }
        for (slot, probabilities) in next[first..].iter_mut().zip(&self.probabilities) {
            *slot += share * probabilities;
        }
    }
}

/// Returns the binomial distribution. Computes it from the mode outward, to avoid underflow.
fn binomial(trials: usize, chance: f64) -> Row {
    if chance >= 1.0 {
        return Row { first: trials, probabilities: vec![1.0] };
    }
    let ratio = chance / (1.0 - chance);
    let mode = (((trials + 1) as f64 * chance) as usize).min(trials);
    let up = |k: usize| (trials - k) as f64 / (k + 1) as f64 * ratio;
    let mut above = vec![1.0];
    for k in mode..trials {
        above.push(above[k - mode] * up(k));
        if above[k + 1 - mode] < TINY {
            break;
        }
    }
    let mut probabilities = Vec::new();
    let mut weight = 1.0;
    for k in (0..mode).rev() {
        weight /= up(k);
        probabilities.push(weight);
        if weight < TINY {
            break;
        }
    }
    probabilities.reverse();
    let first = mode - probabilities.len();
    probabilities.extend(above);
    let total: f64 = probabilities.iter().sum();
    probabilities.iter_mut().for_each(|probabilities| *probabilities /= total);
    Row { first, probabilities }
}
