//! Anti-entropy: two replicas compare their entries and repair the differences.
//!
//! Each step is a pure function of a table and a message, so a protocol can run anti-entropy alone or as a backup.
//! There are three comparison methods, each with three directions. Below, A starts the exchange:
//!
//! ```text
//!              push                    pull                   push-pull
//!   full       A State ───▶            A Ask    ───▶          A Swap   ───▶
//!                                        ◀─── Rest B            ◀─── Rest B
//!   versions   A Digest ───▶           A Digest ───▶          A Digest ───▶
//!                ◀─── Deltas(wants) B    ◀─── Rest B            ◀─── Deltas(news, wants) B
//!              A Rest ───▶                                    A Rest   ───▶
//!   merkle     hashes go back and forth, from the root to the buckets that differ; then as versions, for those buckets
//! ```
//!
//! A digest says “I have version 5”. `wants` says “I have 5 and you have 7, so send me 6 and 7”. A budget limits the
//! updates per message, and [`Order`] decides which go first. The exchange ends once the replicas are found to be
//! equal.
//!
//! Sources: Demers et al. 1987, section 1.3 (push, pull, push-pull; comparing checksums first); van Renesse et al. 2008
//! (Scuttlebutt: digests, budget, orders); Cassandra's `gms/GossipDigestAckMessage` (`wants`); DeCandia et al. 2007,
//! section 4.7 (Dynamo's Merkle trees).

mod comparison;
mod knobs;
mod message;
pub mod order;
mod report;

pub use knobs::{BUDGET, COMPARE, INTERVAL, MERKLE_DEPTH, MERKLE_FANOUT, MODE, ORDER, SWITCH};
pub use message::{Deltas, Digest, Hashes, MESSAGES, Message};

use super::content::Payload;
use super::merkle_tree::{Finding, MAX_BUCKETS, MerkleTree, bucket_of};
use super::ranking::in_order;
use super::table::{Keys, Row, Table, Updates};
use crate::dice::Dice;
use crate::ids::{NodeId, Update};
use crate::knob::Problem;
use crate::report::Direction;
use crate::settings::Settings;
use message::{Scope, Versions};
use order::Order;
use std::rc::Rc;

/// The maximum number of keys per writer.
pub const MAX_KEYS: u64 = 1 << 10;

/// The setting values that name each [`Direction`], in declaration order.
pub const DIRECTIONS: &[&str] = &["push", "pull", "push-pull"];

/// The method by which replicas find their differences.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Compare {
    Full,
    Versions,
    Merkle,
}

/// The anti-entropy algorithm and its settings. Holds no state between messages.
#[derive(Clone, Debug)]
pub struct Exchange {
    direction: Direction,
    compare: Compare,
    order: Order,
    /// The maximum number of updates in one message.
    budget: usize,
    keys: Keys,
    fanout: u32,
    depth: u32,
    value_bytes: u32,
}

impl Exchange {
    /// Reads the settings from [`COMPARE`] to [`MERKLE_DEPTH`], and the direction from the setting named by `mode`.
    ///
    /// Returns an error if the Merkle tree would have more than [`MAX_BUCKETS`] buckets.
    pub fn new(settings: &Settings, mode: &str, keys: Keys) -> Result<Self, Problem> {
        let (fanout, depth) = (settings.int(MERKLE_FANOUT.name), settings.int(MERKLE_DEPTH.name));
        if u64::from(fanout).saturating_pow(depth) > MAX_BUCKETS {
            let message = format!("Merkle branching to the power of depth must be at most 2^20, not {fanout}^{depth}.");
            return Err(Problem::new(MERKLE_FANOUT.name, message));
        }
        Ok(Self {
            direction: Direction::new(settings, mode),
            compare: match settings.choice(COMPARE.name) {
                "versions" => Compare::Versions,
                "merkle" => Compare::Merkle,
                _ => Compare::Full,
            },
            order: order(settings),
            budget: match settings.int(BUDGET.name) {
                0 => usize::MAX,
                limit => limit as usize,
            },
            keys,
            fanout,
            depth,
            value_bytes: settings.int("value-bytes"),
        })
    }

    /// Returns the first message of an exchange.
    pub fn open<T: Copy, V: Payload>(
        &self,
        table: &Table<T, V>,
        sync_round: Option<u32>,
        dice: &mut Dice,
    ) -> Message<V> {
        let direction = self.direction;
        match (self.compare, direction) {
            (Compare::Full, Direction::Push) => Message::State(self.random_within_budget(table.all(sync_round), dice)),
            (Compare::Full, Direction::Pull) => Message::Ask,
            (Compare::Full, Direction::PushPull) => {
                Message::Swap(self.random_within_budget(table.all(sync_round), dice))
            }
            (Compare::Versions, _) => {
                let grain = if self.order.is_precise() { self.keys } else { Keys::ONE };
                let versions = versions(table.all(sync_round).map(|row| row.update), grain);
                Message::Digest(Rc::new(Digest { versions, scope: Scope::Everything, direction, grain }))
            }
            (Compare::Merkle, _) => {
                let shown = self.tree(table.all(sync_round)).show();
                Message::Hashes(Rc::new(Hashes { shown, direction }))
            }
        }
    }

    /// Returns the reply to `message`, or `None` if none is needed. Call this before merging `message` into `table`.
    pub fn answer<T: Copy, V: Payload>(
        &self,
        table: &Table<T, V>,
        message: &Message<V>,
        sync_round: Option<u32>,
        dice: &mut Dice,
    ) -> Option<Message<V>> {
        let rows = table.all(sync_round);
        match message {
            Message::State(_) | Message::Rest(_) => None,
            Message::Ask => rest(self.random_within_budget(rows, dice)),
            Message::Swap(shown) => {
                let shown = versions(shown.iter().map(|entry| entry.update), self.keys);
                rest(self.random_within_budget(rows.filter(|row| is_newer(row, &shown, self.keys)), dice))
            }
            Message::Digest(digest) => self.compare_versions(rows, digest, dice),
            Message::Deltas(deltas) => self.compare_versions(rows, &deltas.wants, dice),
            Message::Hashes(hashes) => self.descend(rows, hashes),
        }
    }

    /// Builds the reply to `digest`: the rows that its sender lacks, and a request for those that this replica lacks.
    ///
    /// A push omits the rows, and a pull omits the request.
    fn compare_versions<'a, T: Copy + 'a, V: Payload>(
        &self,
        rows: impl Iterator<Item = &'a Row<T, V>> + Clone,
        digest: &Digest,
        dice: &mut Dice,
    ) -> Option<Message<V>> {
        let (theirs, grain) = (&digest.versions, digest.grain);
        let in_scope = |row: &&'a Row<T, V>| match &digest.scope {
            Scope::Everything => true,
            Scope::Buckets(buckets) => buckets.binary_search(&self.bucket(row)).is_ok(),
            Scope::Listed => theirs.contains_key(&key_of(row.update, grain)),
        };
        let entries = match digest.direction {
            Direction::Push => Updates::None,
            _ => {
                self.first_within_budget(rows.clone().filter(in_scope).filter(|row| is_newer(row, theirs, grain)), dice)
            }
        };
        let wants = match digest.direction {
            Direction::Pull => Versions::new(),
            _ => {
                let mine = versions(rows.map(|row| row.update), grain);
                let held = theirs.iter().map(|(key, version)| (*key, mine.get(key).copied().unwrap_or(0), *version));
                held.filter(|(_, mine, theirs)| mine < theirs).map(|(key, mine, _)| (key, mine)).collect()
            }
        };
        if wants.is_empty() {
            return rest(entries);
        }
        let wants = Digest { versions: wants, scope: Scope::Listed, direction: Direction::Pull, grain };
        Some(Message::Deltas(Rc::new(Deltas { entries, wants })))
    }

    /// Compares Merkle hashes. Replies with the next level below those that differ or, at the leaves, with a digest of
    /// the differing buckets.
    fn descend<'a, T: Copy + 'a, V: Payload>(
        &self,
        rows: impl Iterator<Item = &'a Row<T, V>> + Clone,
        theirs: &Hashes,
    ) -> Option<Message<V>> {
        let direction = theirs.direction.reversed();
        let buckets = match self.tree(rows.clone()).compare(&theirs.shown) {
            Finding::Same => return None,
            Finding::Deeper(shown) => return Some(Message::Hashes(Rc::new(Hashes { shown, direction }))),
            Finding::Buckets(buckets) => buckets,
        };
        let within = rows.filter(|row| buckets.binary_search(&self.bucket(row)).is_ok());
        let versions = versions(within.map(|row| row.update), self.keys);
        let scope = Scope::Buckets(buckets);
        Some(Message::Digest(Rc::new(Digest { versions, scope, direction, grain: self.keys })))
    }

    /// Returns `true` if a replica with the same settings, in a cluster of size `nodes`, could have sent `message`.
    pub fn is_plausible<V: Payload>(&self, message: &Message<V>, nodes: u32) -> bool {
        let is_digest = |digest: &Digest| {
            let exists = |((node, key), version): (&(NodeId, u32), &u32)| {
                node.number() <= nodes && u64::from(*key) < MAX_KEYS && *version < Update::CORRUPT_BIT
            };
            (1..=MAX_KEYS).contains(&u64::from(digest.grain.0)) && digest.versions.iter().all(exists)
        };
        let are_plausible = message.updates().iter().all(|entry| entry.update.is_plausible(nodes));
        are_plausible
            && match message {
                Message::Digest(digest) => is_digest(digest),
                Message::Deltas(deltas) => is_digest(&deltas.wants),
                Message::Hashes(hashes) => hashes.shown.is_plausible(self.fanout, self.depth),
                _ => true,
            }
    }

    fn tree<'a, T: Copy + 'a, V: Payload>(&self, rows: impl Iterator<Item = &'a Row<T, V>>) -> MerkleTree {
        let entries = rows.map(|row| (self.key(row), row.update.version));
        MerkleTree::new(self.fanout, self.depth, entries)
    }

    fn bucket<T: Copy, V: Payload>(&self, row: &Row<T, V>) -> u32 {
        bucket_of(self.key(row), self.fanout.pow(self.depth))
    }

    /// Packs a row's writer (20 bits) and key (10 bits, see [`MAX_KEYS`]) into one Merkle tree key.
    fn key<T: Copy, V: Payload>(&self, row: &Row<T, V>) -> u32 {
        row.update.subject.number() << 10 | self.keys.slot(row.update.version)
    }

    /// Selects as many rows as the budget allows, in the configured [`Order`].
    fn first_within_budget<'a, T: Copy + 'a, V: Payload>(
        &self,
        rows: impl Iterator<Item = &'a Row<T, V>>,
        dice: &mut Dice,
    ) -> Updates<V> {
        let rows: Vec<_> = rows.collect();
        let by_writer = rows
            .chunk_by(|a, b| a.update.subject == b.update.subject)
            .map(|rows| in_order(rows.to_vec(), |row| u64::from(row.update.version)));
        self.cut(by_writer.collect(), self.order, dice)
    }

    /// Selects as many rows as the budget allows, at random: without a digest, the sender cannot know which are
    /// missing.
    fn random_within_budget<'a, T: Copy + 'a, V: Payload>(
        &self,
        rows: impl Iterator<Item = &'a Row<T, V>>,
        dice: &mut Dice,
    ) -> Updates<V> {
        if self.budget == usize::MAX {
            return rows.map(Row::entry).collect();
        }
        self.cut(rows.map(|row| vec![row]).collect(), Order::ScuttleBreadth, dice)
    }

    fn cut<T: Copy, V: Payload>(&self, missing: Vec<Vec<&Row<T, V>>>, order: Order, dice: &mut Dice) -> Updates<V> {
        let first = match self.budget {
            usize::MAX => missing.concat(),
            budget => order.first(missing, budget, |row| row.payload.written(), dice),
        };
        let by_name = |row: &&Row<T, V>| u64::from(row.update.subject.number()) << 32 | u64::from(row.update.version);
        in_order(first, by_name).into_iter().map(Row::entry).collect()
    }
}

/// Returns `true` if the configured order needs write timestamps, which plain updates do not carry.
pub fn needs_times(settings: &Settings) -> bool {
    order(settings).is_precise()
}

fn order(settings: &Settings) -> Order {
    match settings.choice(ORDER.name) {
        "precise-newest" => Order::PreciseNewest,
        "precise-oldest" => Order::PreciseOldest,
        "scuttle-breadth" => Order::ScuttleBreadth,
        _ => Order::ScuttleDepth,
    }
}

/// Returns the writer and the key index of `update`, which together identify its entry in a [`Versions`] map.
fn key_of(update: Update, grain: Keys) -> (NodeId, u32) {
    (update.subject, grain.slot(update.version))
}

/// Returns the highest version among `updates` for each writer and key.
fn versions(updates: impl Iterator<Item = Update>, grain: Keys) -> Versions {
    let mut versions = Versions::new();
    for update in updates {
        let newest = versions.entry(key_of(update, grain)).or_insert(0);
        *newest = update.version.max(*newest);
    }
    versions
}

fn is_newer<T, V>(row: &Row<T, V>, theirs: &Versions, grain: Keys) -> bool {
    theirs.get(&key_of(row.update, grain)).is_none_or(|version| *version < row.update.version)
}

fn rest<V>(entries: Updates<V>) -> Option<Message<V>> {
    (!entries.is_empty()).then_some(Message::Rest(entries))
}
