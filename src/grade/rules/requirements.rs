//! Describes what a test requires of a program, and by when.

use super::{Sample, percent, time};
use crate::grade::plan::{Plan, Requirement, Timing};
use crate::grade::property::Property;
use crate::time::{Duration, Instant};

/// Returns a sentence for each variable that a plan's requirements read.
pub fn variables(plan: &Plan) -> impl Iterator<Item = String> {
    plan.requirements.iter().filter_map(|requirement| {
        let sentence = match requirement.property {
            Property::AllKnow
            | Property::NothingInvented
            | Property::MaxLatency(_)
            | Property::OnlyPull
            | Property::StopsAfter(_) => {
                "The tests read the global dict “known”, which maps each key to its largest value."
            }
            Property::Average(_) => "The tests read the global number “average”.",
            Property::Membership(_) => {
                "The tests read the global list or set “alive”. Order and repeats do not matter."
            }
            _ => return None,
        };
        Some(sentence.into())
    })
}

/// Returns the requirements of a test. All of its samples have the same properties in the same order.
pub fn describe(samples: &[Sample]) -> Vec<String> {
    let mut sentences = Vec::new();
    for (index, requirement) in samples[0].plan.requirements.iter().enumerate() {
        sentences.extend(Drawn { samples, index }.describe());
        if requirement.is_probabilistic {
            sentences.push("A correct program can miss this by chance, so a run that does is repeated once.".into());
        }
    }
    sentences
}

/// The requirement at `index`, as it occurs across all sample plans.
struct Drawn<'a> {
    samples: &'a [Sample],
    index: usize,
}

/// A time in a run, formatted for a sentence.
enum Moment {
    /// A time that is the same in every run.
    Fixed(String),
    /// At least this long after the previous write or fault.
    AfterEvent(String),
}

impl Drawn<'_> {
    fn requirement(&self) -> Requirement {
        self.samples[0].plan.requirements[self.index]
    }

    fn describe(&self) -> Vec<String> {
        let mut sentences = vec![match self.requirement().property {
            Property::AllKnow => self.timed("every live node must have every write, and nothing else."),
            Property::NothingInvented => self.timed("no node may have a value that no client wrote."),
            Property::Bytes(limit) => {
                self.total(&format!("the average node may have sent at most {limit} bytes, including packet headers."))
            }
            Property::MessagesPerWrite(limit) => {
                self.total(&format!("the nodes must have sent fewer than {limit} messages per write."))
            }
            Property::Average(tolerance) => self.timed(&format!(
                "every node’s “average” must be within {} of the average of all IDs.",
                percent(tolerance)
            )),
            Property::Membership(_) => self.timed("every node’s “alive” must list exactly the live nodes."),
            Property::MeanMessageSize(period, limit) => self.timed(&format!(
                "the messages of the last {} may have at most {limit} bytes on average.",
                time(period)
            )),
            Property::SilentFor(_) => match self.moment(silence_start) {
                Moment::Fixed(at) => format!("From {at} on, no node may send anything."),
                Moment::AfterEvent(delay) => {
                    format!("Starting {delay} after the last write or fault, no node may send anything.")
                }
            },
            Property::MaxLatency(limit) => format!("Each write must reach every live node within {}.", time(limit)),
            Property::OnlyPull => {
                "A node may send entries of “known” only in reply to a request, once per request.".into()
            }
            Property::StopsAfter(times) => format!("A node that has received updates {times} times may not send any."),
            Property::NeighborsOnly => "A node may send only to its neighbors.".into(),
            Property::MaxMessageSize(limit) => format!("A message may have at most {limit} bytes as JSON."),
        }];
        match self.requirement().property {
            Property::Membership(grace) => {
                sentences.push(format!("A list may be wrong for {} after a start or a crash.", time(grace)));
            }
            Property::OnlyPull => sentences.push("A request is any message without entries of “known”.".into()),
            _ => {}
        }
        sentences
    }

    /// Starts a sentence with the time at which a state is checked.
    fn timed(&self, clause: &str) -> String {
        let Requirement { from, until, timing, .. } = self.requirement();
        let (start, end) = (self.moment(|requirement| requirement.from), self.moment(|requirement| requirement.until));
        match (start, end, timing) {
            (_, Moment::Fixed(at), _) if from == until => format!("At {at}: {clause}"),
            (_, Moment::AfterEvent(delay), _) if from == until => {
                format!("{delay} after the last write or fault: {clause}")
            }
            (_, Moment::Fixed(at), Timing::Eventually) => format!("By {at}: {clause}"),
            (_, Moment::AfterEvent(delay), Timing::Eventually) => {
                format!("Within {delay} of the last write or fault: {clause}")
            }
            (Moment::Fixed(from), Moment::Fixed(until), Timing::Always) => format!("From {from} to {until}: {clause}"),
            // Only the `members` challenge has a window that varies between runs, and it starts at the crash.
            (_, Moment::AfterEvent(delay), Timing::Always) => {
                format!("From the crash until {delay} after the last crash or restart: {clause}")
            }
            (_, Moment::Fixed(at), Timing::Always) => format!("At {at}: {clause}"),
        }
    }

    /// Starts a sentence with the time up to which traffic is counted.
    fn total(&self, clause: &str) -> String {
        match self.moment(|requirement| requirement.until) {
            Moment::Fixed(at) => format!("At {at}: {clause}"),
            Moment::AfterEvent(_) => format!("At all times: {clause}"),
        }
    }

    fn moment(&self, of: fn(&Requirement) -> Instant) -> Moment {
        let at = |sample: &Sample| of(&sample.plan.requirements[self.index]);
        let first = at(&self.samples[0]);
        if self.samples.iter().all(|sample| at(sample) == first) {
            return Moment::Fixed(time(first.since(Instant::ZERO)));
        }
        let delay = |sample: &Sample| {
            let previous = sample.commands.iter().rfind(|timed| timed.at <= at(sample));
            at(sample).since(previous.map_or(Instant::ZERO, |timed| timed.at))
        };
        Moment::AfterEvent(time(self.samples.iter().map(delay).min().unwrap_or(Duration::ZERO)))
    }
}

fn silence_start(requirement: &Requirement) -> Instant {
    let Property::SilentFor(period) = requirement.property else { return requirement.until };
    requirement.from - period
}
