//! The payload of an update: nothing, or a value under one of the merge rules.
//!
//! An update is identified by its writer and version, and nodes keep each writer's newest version. The payload holds
//! the writer's accumulated state, not just its last write, so skipping a version loses nothing. A node's value is the
//! merge of its rows, regardless of duplicates and arrival order.

use super::grow_set::GrowSet;
use super::last_writer::LastWriter;
use super::or_set::OrSet;
use super::pn_counter::PnCounter;
use super::siblings::Siblings;
use super::tombstone::{Cell, Store};
use super::writes::VALUES_PER_WRITER;
use super::{Merge, Value};
use crate::fingerprint::Fingerprint;
use crate::ids::NodeId;
use crate::knob::{Kind, Knob, Problem};
use crate::protocol::Order;
use crate::settings::Settings;
use crate::time::{Duration, Instant};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::rc::Rc;

/// The setting values of the merge rules: `newest` (no rule), then each [`Rule`] in declaration order.
const RULES: [&str; 7] = ["newest", "last-writer", "union", "counter", "or-set", "siblings", "tombstones"];

/// A rule for merging values. Without one, updates carry only versions, and the newest wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// A last-writer-wins register: the write with the later timestamp is kept.
    LastWriter,
    /// A grow-only set.
    Union,
    /// A counter that any node can increment or decrement.
    Counter,
    /// An observed-remove set.
    OrSet,
    /// A multi-value register: concurrent writes are kept as siblings.
    Siblings,
    /// One value per writer, which that writer can delete with a tombstone.
    Tombstones,
}

impl Rule {
    /// Reads the [`MERGE`] setting. Returns `None` for `newest`.
    fn new(settings: &Settings) -> Option<Self> {
        match settings.choice(MERGE.name) {
            "last-writer" => Some(Self::LastWriter),
            "union" => Some(Self::Union),
            "counter" => Some(Self::Counter),
            "or-set" => Some(Self::OrSet),
            "siblings" => Some(Self::Siblings),
            "tombstones" => Some(Self::Tombstones),
            _ => None,
        }
    }
}

/// The origin of a write: its node, version and time.
#[derive(Clone, Copy, Debug)]
pub struct Writer {
    /// The node that writes.
    pub node: NodeId,
    /// The version that the write creates.
    pub version: u32,
    /// The time of the write, by the writer's own clock.
    pub now: Instant,
}

impl Writer {
    /// Returns the value to write, which encodes the node number and the version so that its origin is visible.
    fn value(self) -> Value {
        self.node.number() * VALUES_PER_WRITER + self.version
    }
}

/// The data that an update carries in addition to its writer and version.
pub trait Payload: Clone + PartialEq + fmt::Debug + 'static {
    /// The merge rule that determines a write's payload.
    type Rule: Copy + fmt::Debug + PartialEq;

    /// Reads the merge rule from the [`MERGE`] setting.
    fn rule(settings: &Settings) -> Self::Rule;

    /// Returns the payload that results from the command `order`, or `None` if there is nothing to do.
    ///
    /// `own` is the writer's previous payload, and `all` yields the payloads of all rows in its table.
    fn write<'a>(
        rule: Self::Rule,
        order: Order<'_>,
        by: Writer,
        own: Option<&Self>,
        all: impl Iterator<Item = &'a Self>,
    ) -> Option<Self>;

    /// Creates a payload without a merged value, for an update written at `now`.
    fn plain(now: Instant) -> Self;

    /// Returns the time of the write by the writer's clock, or zero if it is unknown.
    fn written(&self) -> Instant;

    /// Returns the bytes that this payload adds on the wire, beyond those of a plain update.
    fn bytes(&self) -> u32;

    /// Returns the value under the merge rule, if there is one.
    fn merged(&self) -> Option<&Merged>;

    /// Returns the time of the deletion, if this payload is a tombstone.
    fn deleted_at(&self) -> Option<Instant>;

    /// Adds this payload to the run's digest.
    fn fingerprint(&self, hasher: &mut Fingerprint);
}

/// The empty payload: an update is only a version, and has no timestamp.
impl Payload for () {
    type Rule = ();

    fn rule(_: &Settings) {}

    fn write<'a>((): (), order: Order<'_>, _: Writer, _: Option<&()>, _: impl Iterator<Item = &'a ()>) -> Option<()> {
        (order == Order::Inject).then_some(())
    }

    fn plain(_: Instant) {}

    fn written(&self) -> Instant {
        Instant::ZERO
    }

    #[inline]
    fn bytes(&self) -> u32 {
        0
    }

    fn merged(&self) -> Option<&Merged> {
        None
    }

    fn deleted_at(&self) -> Option<Instant> {
        None
    }

    #[inline]
    fn fingerprint(&self, _: &mut Fingerprint) {}
}

/// A payload with a timestamp and, under a merge rule, a value. Only the timestamp is serialized.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Content {
    written: Instant,
    #[serde(skip)]
    merged: Option<Rc<Merged>>,
}

impl Payload for Content {
    type Rule = Option<Rule>;

    fn rule(settings: &Settings) -> Option<Rule> {
        Rule::new(settings)
    }

    fn write<'a>(
        rule: Self::Rule,
        order: Order<'_>,
        by: Writer,
        own: Option<&Self>,
        all: impl Iterator<Item = &'a Self>,
    ) -> Option<Self> {
        match rule {
            None => (order == Order::Inject).then(|| Self::plain(by.now)),
            Some(rule) => {
                let own = own.and_then(Self::merged);
                let seen = all.filter_map(Self::merged);
                Some(Self { written: by.now, merged: Some(Rc::new(Merged::write(rule, order, by, own, seen)?)) })
            }
        }
    }

    fn plain(now: Instant) -> Self {
        Self { written: now, merged: None }
    }

    fn written(&self) -> Instant {
        self.written
    }

    fn bytes(&self) -> u32 {
        self.merged().map_or(0, Merge::size) as u32
    }

    fn merged(&self) -> Option<&Merged> {
        self.merged.as_deref()
    }

    fn deleted_at(&self) -> Option<Instant> {
        match self.merged()? {
            Merged::Tombstones(store) => store.iter().find_map(|(_, _, cell)| match cell {
                Cell::Deleted(at) => Some(at),
                Cell::Live(_) => None,
            }),
            _ => None,
        }
    }

    fn fingerprint(&self, hasher: &mut Fingerprint) {
        hasher.add(self.written.micros());
        if let Some(merged) = self.merged() {
            merged.to_string().bytes().for_each(|byte| hasher.add(u64::from(byte)));
        }
    }
}

/// The reply to a `remove` command when deletion uses tombstones and the node has no value of its own to delete.
pub(crate) const NOTHING_TO_DELETE: &str = "Nothing to delete. With tombstones, a node can delete only its own value.";

/// Returns an error if `order` is a deletion and the merge rule does not support deletion.
pub fn check(rule: Option<Rule>, order: Order<'_>) -> Result<(), Problem> {
    if order == Order::Remove && !matches!(rule, Some(Rule::Counter | Rule::OrSet | Rule::Tombstones)) {
        let rule = RULES[rule.map_or(0, |rule| rule as usize + 1)];
        let remedy = "start a new run with counter, or-set or tombstones";
        let message = format!("The merge rule “{rule}” does not support deletion; {remedy}.");
        return Err(Problem::new("command", message));
    }
    Ok(())
}

impl Content {
    /// The payload of entries that exist before the run starts.
    pub const OLD: Self = Self { written: Instant::ZERO, merged: None };
}

/// A value under one of the merge rules. All values in a run use the same rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Merged {
    /// See [`Rule::LastWriter`].
    LastWriter(LastWriter),
    /// See [`Rule::Union`].
    Union(GrowSet),
    /// See [`Rule::Counter`].
    Counter(PnCounter),
    /// See [`Rule::OrSet`].
    OrSet(OrSet),
    /// See [`Rule::Siblings`].
    Siblings(Siblings),
    /// See [`Rule::Tombstones`].
    Tombstones(Store),
}

impl Merged {
    /// Returns the empty value of `rule`.
    pub fn empty(rule: Rule) -> Self {
        match rule {
            Rule::LastWriter => Self::LastWriter(LastWriter::default()),
            Rule::Union => Self::Union(GrowSet::default()),
            Rule::Counter => Self::Counter(PnCounter::default()),
            Rule::OrSet => Self::OrSet(OrSet::default()),
            Rule::Siblings => Self::Siblings(Siblings::default()),
            Rule::Tombstones => Self::Tombstones(Store::default()),
        }
    }

    /// Returns the merge of all `parts`.
    pub fn of<'a>(rule: Rule, parts: impl Iterator<Item = &'a Self>) -> Self {
        parts.fold(Self::empty(rule), |mut sum, part| {
            sum.merge(part);
            sum
        })
    }

    /// Returns the writer's new state after the command `order`, or `None` if there is nothing to do.
    ///
    /// Most rules build on the writer's `own` state. The OR-set and siblings build on everything it has `seen`, because
    /// a removal or an overwrite must cover other nodes' writes.
    fn write<'a>(
        rule: Rule,
        order: Order<'_>,
        by: Writer,
        own: Option<&Self>,
        seen: impl Iterator<Item = &'a Self>,
    ) -> Option<Self> {
        let node = by.node.number();
        let mut payload = match rule {
            Rule::OrSet | Rule::Siblings => Self::of(rule, seen),
            _ => own.cloned().unwrap_or(Self::empty(rule)),
        };
        match (&mut payload, order) {
            (Self::LastWriter(register), Order::Inject) => _ = register.write(by.now, node, by.value()),
            (Self::Union(set), Order::Inject) => _ = set.add(by.value()),
            (Self::Counter(counter), Order::Inject) => counter.add(node, 1),
            (Self::Counter(counter), Order::Remove) => counter.add(node, -1),
            (Self::OrSet(set), Order::Inject) => set.add(node, by.value()),
            (Self::OrSet(set), Order::Remove) => {
                set.elements().into_iter().for_each(|value| _ = set.remove(value));
            }
            (Self::Siblings(siblings), Order::Inject) => siblings.write(node, &siblings.context(), by.value()),
            (Self::Tombstones(store), Order::Inject) => store.write(node, by.value()),
            (Self::Tombstones(store), Order::Remove) => return store.delete(node, by.now).then_some(payload),
            _ => return None,
        }
        Some(payload)
    }
}

impl Merge for Merged {
    fn merge(&mut self, other: &Self) -> bool {
        match (self, other) {
            (Self::LastWriter(mine), Self::LastWriter(theirs)) => mine.merge(theirs),
            (Self::Union(mine), Self::Union(theirs)) => mine.merge(theirs),
            (Self::Counter(mine), Self::Counter(theirs)) => mine.merge(theirs),
            (Self::OrSet(mine), Self::OrSet(theirs)) => mine.merge(theirs),
            (Self::Siblings(mine), Self::Siblings(theirs)) => mine.merge(theirs),
            (Self::Tombstones(mine), Self::Tombstones(theirs)) => mine.merge(theirs),
            (mine, theirs) => panic!("{mine} and {theirs} are under different rules"),
        }
    }

    fn size(&self) -> usize {
        match self {
            Self::LastWriter(register) => register.size(),
            Self::Union(set) => set.size(),
            Self::Counter(counter) => counter.size(),
            Self::OrSet(set) => set.size(),
            Self::Siblings(siblings) => siblings.size(),
            Self::Tombstones(store) => store.size(),
        }
    }
}

impl fmt::Display for Merged {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::LastWriter(register) => register.fmt(f),
            Self::Union(set) => set.fmt(f),
            Self::Counter(counter) => counter.fmt(f),
            Self::OrSet(set) => set.fmt(f),
            Self::Siblings(siblings) => siblings.fmt(f),
            Self::Tombstones(store) => store.fmt(f),
        }
    }
}

/// Returns the merge of all payloads' values, or `None` if none has a value.
pub fn sum<'a, V: Payload>(all: impl Iterator<Item = &'a V>) -> Option<Merged> {
    all.filter_map(V::merged).cloned().reduce(|mut sum, part| {
        sum.merge(&part);
        sum
    })
}

/// Setting: the rule for merging concurrent writes.
pub const MERGE: Knob = Knob {
    name: "merge",
    label: "Merge rule",
    help: "How writes from different nodes are combined. newest: track versions only. last-writer: keep the latest \
           timestamp. union: a grow-only set. counter: a sum. or-set: a set with removal. siblings: keep all \
           concurrent values. tombstones: one value per writer, which it can delete.",
    source: "newest: simulator default; other rules: Shapiro et al. 2011, Almeida et al. 2014, Demers et al. 1987 \
             section 2",
    default: "newest",
    kind: Kind::Choice(&RULES),
    group: "state",
    live: false,
};

/// Setting: how long tombstones are kept.
pub const GRACE: Knob = Knob {
    name: "grace",
    label: "Grace period",
    help: "How long nodes keep a tombstone under the tombstones merge rule. A node that is down for longer can bring \
           the deleted value back.",
    source: "1 min: short enough for a lesson; Cassandra's gc_grace_seconds is 10 days, and Demers et al. 1987 suggest \
             30 days",
    default: "60s",
    kind: Kind::Time(Duration::from_millis(1), Duration::from_secs(30 * 86_400)),
    group: "state",
    live: false,
};
