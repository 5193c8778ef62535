//! Theoretical means of a run's metrics.

use super::{
    Clock, NoTheory, Setting, Stop, completion, contacts_per_spreader, laws, predict, residue, rounds,
    spreading_contacts,
};

/// A metric with a theoretical mean. Delays are in rounds for round clocks, and otherwise in intervals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    /// The time from the write until all nodes have the update.
    ToAll,
    /// The time from the write until a node first gets the update, averaged over all nodes but the writer.
    MeanDelay,
    /// The fraction of nodes that never get the update.
    Residue,
    /// The number of messages per node that carry the update.
    Traffic,
    /// The fraction of delivered messages with the update whose receiver already has it.
    Redundant,
}

/// The theoretical mean of a [`Quantity`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Expected {
    pub value: f64,
    /// The leading terms of the published formula, where there is one; for push, log(k+1) n + (ln n)/k at fanout k.
    pub leading: Option<f64>,
    /// A one-sentence description of the formula or model.
    pub basis: &'static str,
}

/// The largest cluster whose mean completion time is computed exactly, which takes about 30 ms.
const COUNTED: u32 = 512;

/// Returns the mean of `quantity` over runs that continue until the update stops spreading.
pub fn expected(setting: &Setting, quantity: Quantity) -> Result<Expected, NoTheory> {
    match quantity {
        Quantity::ToAll => to_all(setting),
        Quantity::MeanDelay => mean_delay(setting),
        Quantity::Residue => {
            let basis = match setting.stop {
                Stop::Never => "Nodes keep spreading the update until every node has it.",
                _ => {
                    "The final-size relation s = e^(-c(1-s)), where each informed node makes c contacts: k+1 with \
                     feedback, k without."
                }
            };
            Ok(Expected { value: residue(setting)?, leading: None, basis })
        }
        Quantity::Traffic => {
            let sends = spreaders_contacts(setting)? / (1.0 - setting.loss);
            let basis = "Each informed node makes c contacts on average (k+1 with feedback, k without), so m = c(1-s).";
            Ok(Expected { value: sends * (1.0 - residue(setting)?), leading: None, basis })
        }
        Quantity::Redundant => {
            let basis = "One in every c contacts informs a new node, so the redundant fraction is 1 - 1/c.";
            Ok(Expected { value: 1.0 - 1.0 / spreaders_contacts(setting)?, leading: None, basis })
        }
    }
}

fn to_all(setting: &Setting) -> Result<Expected, NoTheory> {
    if setting.clock != Clock::Rounds {
        let basis = "The exact mean for Poisson clocks: the sum of (n-1)/(r i(n-i)) over i informed nodes, each making r contacts per interval.";
        return Ok(Expected { value: completion(setting)?.mean, leading: None, basis });
    }
    let value = match setting.nodes {
        ..=COUNTED => completion(setting)?.mean,
        _ => rounds::mean_completion(&spreading_contacts(setting)?),
    };
    let leading = laws::rounds_to_all(setting.mode, setting.nodes, setting.fanout, setting.loss);
    Ok(Expected { value, leading, basis: "The mean from the Markov chain of synchronous rounds." })
}

/// Returns the mean delay, computed from the area above the curve of the informed fraction.
fn mean_delay(setting: &Setting) -> Result<Expected, NoTheory> {
    // Under a stop rule, some nodes are never informed, so the area has no limit.
    spreading_contacts(setting)?;
    let points = predict(setting)?.points;
    let missing = |index: usize| 1.0 - points[index].mean;
    let area: f64 = match setting.clock {
        // A node that is uninformed after a round waits for the whole next round.
        Clock::Rounds => (0..points.len()).map(missing).sum(),
        _ => {
            let slice = |i: usize| (points[i].time - points[i - 1].time) * (missing(i - 1) + missing(i)) / 2.0;
            (1..points.len()).map(slice).sum()
        }
    };
    let nodes = f64::from(setting.nodes);
    let basis = "The area above the mean curve of the informed fraction.";
    Ok(Expected { value: area * nodes / (nodes - 1.0), leading: None, basis })
}

/// Returns the mean number of delivered contacts per spreading node. Fails if nodes never stop spreading.
fn spreaders_contacts(setting: &Setting) -> Result<f64, NoTheory> {
    residue(setting)?;
    let contacts = contacts_per_spreader(setting)?;
    if contacts.is_finite() { Ok(contacts) } else { Err(NoTheory::Unstopped) }
}
