//! The replica logic shared by anti-entropy and direct mail: local writes, received updates, exchanges and tombstone
//! expiry. The two protocols differ only in what they send and when.

mod marks;

use crate::fingerprint::Fingerprint;
use crate::kit::content::{self, Content, GRACE, Payload, Rule};
use crate::kit::repair::{self, Exchange};
use crate::kit::table::{Keys, Row, Table, UpdateEntry};
use crate::kit::writes;
use crate::knob::Problem;
use crate::protocol::{Context, Known, Means, NodeId, Note, Order, Protocol, Update, View, Wire};
use crate::settings::Settings;
use crate::time::{Duration, Instant};

/// The settings that all replicas share.
#[derive(Clone, Debug)]
pub struct Replicas {
    /// The anti-entropy algorithm by which two replicas compare their entries.
    pub exchange: Exchange,
    /// How many keys each writer has.
    pub keys: Keys,
    /// Whether a replica is reported as still spreading (infective) the updates that it has learned.
    pub infective: bool,
    rule: Option<Rule>,
    grace: Duration,
}

/// The state of one node. A row's state is `true` if it was learned during the run, rather than preloaded.
#[derive(Clone, Debug, Default)]
pub struct Replica {
    /// The replica's entries.
    pub table: Table<bool, Content>,
    /// The number of local writes. Kept outside the table, so that purging a tombstone does not reset the version.
    writes: u32,
}

impl Replicas {
    /// Creates the shared settings, reading `merge` and `grace` from `settings`.
    pub fn new(settings: &Settings, exchange: Exchange, keys: Keys, infective: bool) -> Self {
        Self { exchange, keys, infective, rule: Content::rule(settings), grace: settings.time(GRACE.name) }
    }

    /// Returns an error if the merge rule does not support the command `order`.
    pub fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        content::check(self.rule, order)
    }

    /// Implements [`Protocol::next_merged_write`] for one replica.
    pub(crate) fn next_merged_write(&self, me: NodeId, replica: &Replica) -> Option<Update> {
        self.rule.map(|_| replica.table.next_write(me, replica.writes))
    }

    /// Applies a write or delete command. Returns the resulting update, or `None` if there was nothing to do.
    pub fn write<P: Protocol>(
        &self,
        replica: &mut Replica,
        ctx: &mut Context<'_, P>,
        order: Order<'_>,
        purge: P::Timer,
    ) -> Option<UpdateEntry<Content>> {
        let entry = replica.table.write(self.rule, order, ctx.me, replica.writes, ctx.now);
        if entry.is_none() && order == Order::Remove {
            ctx.reply(content::NOTHING_TO_DELETE);
        }
        let entry = entry?;
        if entry.update.subject == ctx.me {
            replica.writes = entry.update.version;
        }
        self.learn(replica, ctx, &entry, (NodeId::NOBODY, Means::Own), purge);
        Some(entry)
    }

    /// Stores the newer of the received updates, and reports which were needed.
    pub fn receive<P: Protocol>(
        &self,
        replica: &mut Replica,
        ctx: &mut Context<'_, P>,
        entries: &[UpdateEntry<Content>],
        (from, means): (NodeId, Means),
        purge: P::Timer,
    ) {
        let mut needed = false;
        for entry in entries {
            let learned = self.learn(replica, ctx, entry, (from, means), purge);
            if learned || self.learned_this_round(replica, entry.update, ctx.sync_round) {
                needed = true;
                ctx.note(Note::Needed(entry.update));
            }
        }
        if !needed && !entries.is_empty() {
            ctx.knew_it();
        }
    }

    /// Handles an anti-entropy message, and returns the reply, if any.
    pub fn compare<P: Protocol>(
        &self,
        replica: &mut Replica,
        ctx: &mut Context<'_, P>,
        from: NodeId,
        message: &repair::Message<Content>,
        purge: P::Timer,
    ) -> Option<repair::Message<Content>> {
        let answer = self.exchange.answer(&replica.table, message, ctx.sync_round, ctx.dice);
        marks::exchange(ctx, message, answer.as_ref());
        self.receive(replica, ctx, message.updates(), (from, Means::Repair), purge);
        answer
    }

    /// Describes an anti-entropy message for the network. The protocol's kinds must begin with [`repair::MESSAGES`].
    pub fn wire(&self, message: &repair::Message<Content>) -> Wire {
        Wire {
            kind: message.kind(),
            payload: self.exchange.bytes(message),
            tells: !message.updates().is_empty(),
            opens: message.opens(),
            stream: false,
        }
    }

    /// Removes tombstones that are older than the grace period.
    pub fn purge<P: Protocol>(&self, replica: &mut Replica, ctx: &mut Context<'_, P>) {
        for row in replica.table.purge(ctx.now, self.grace) {
            ctx.mark("expire");
            ctx.note(Note::Forgot(row.update));
            if row.state && self.infective {
                ctx.note(Note::Spreading(false));
            }
        }
    }

    /// Sets the purge timers of all tombstones again, because a crash cancels timers.
    pub fn rearm<P: Protocol>(&self, replica: &Replica, ctx: &mut Context<'_, P>, purge: P::Timer) {
        let deleted = replica.table.rows().iter().filter_map(|row| row.payload.deleted_at());
        deleted.for_each(|at| self.schedule_purge(ctx, at, purge));
    }

    /// Stores an update if it is newer than the local version. Returns `true` if it was stored.
    fn learn<P: Protocol>(
        &self,
        replica: &mut Replica,
        ctx: &mut Context<'_, P>,
        entry: &UpdateEntry<Content>,
        (from, means): (NodeId, Means),
        purge: P::Timer,
    ) -> bool {
        // Return early for a known update, the common case: finding a writer's newest version scans all its keys.
        if let Some(row) = replica.table.rival(entry.update, self.keys).filter(|row| row.update.covers(entry.update)) {
            ctx.mark("newer").not_newer(entry.update, || row.update.version);
            return false;
        }
        if ctx.is_followed() {
            marks::merge(ctx, replica, &entry.payload);
        }
        let held = replica.table.version(entry.update.subject);
        let round = ctx.sync_round.unwrap_or(0);
        let Some(replaced) = replica.table.store_if_newer(entry, self.keys, round, true) else { return false };
        ctx.mark("newer").newer(entry.update, replaced.version());
        if self.infective && !replaced.0.is_some_and(|row| row.state) {
            ctx.note(Note::Spreading(true));
        }
        ctx.note(Note::Learned { update: entry.update, held, from, means });
        if let Some(at) = entry.payload.deleted_at() {
            self.schedule_purge(ctx, at, purge);
        }
        true
    }

    /// Schedules a purge for just after the tombstone's grace period ends.
    fn schedule_purge<P: Protocol>(&self, ctx: &mut Context<'_, P>, deleted_at: Instant, purge: P::Timer) {
        let left = (deleted_at + self.grace).since(ctx.now);
        ctx.set_timer(left + Duration::from_micros(1), purge);
    }

    /// Returns `true` if `update` was learned earlier in this synchronous round, so a duplicate still counts as needed.
    fn learned_this_round(&self, replica: &Replica, update: Update, sync_round: Option<u32>) -> bool {
        let row = sync_round.and_then(|_| replica.table.rival(update, self.keys));
        row.is_some_and(|row| row.update == update && sync_round == Some(row.round))
    }
}

impl Replica {
    /// Returns `true` if the replica has `update` or a newer version from the same writer.
    pub fn knows(&self, update: Update) -> bool {
        self.table.version(update.subject) >= update.version
    }

    /// Returns the number of entries that were learned during the run, rather than preloaded.
    pub fn learned(&self) -> u32 {
        self.table.rows().iter().filter(|row| row.state).count() as u32
    }

    /// Returns the merged value as text, or `None` if there is no merge rule or no write.
    pub fn value(&self) -> Option<String> {
        writes::value_text(&self.table)
    }

    /// Returns the node inspector's view: each writer's newest version, and the merged value.
    pub fn view(&self, hot: bool) -> View {
        let by_writer = self.table.rows().chunk_by(|a, b| a.update.subject == b.update.subject);
        let newest = by_writer.filter_map(|rows| rows.iter().max_by_key(|row| row.update.version));
        let known = |row: &Row<bool, Content>| Known::new(row.update, hot && row.state);
        let value = self.value().map(|value| ("Value".to_string(), value));
        View { known: newest.map(known).collect(), facts: value.into_iter().collect() }
    }

    /// Adds the replica's state to the run's digest.
    pub fn fingerprint(&self, hasher: &mut Fingerprint) {
        hasher.add(u64::from(self.writes));
        self.table.fingerprint(hasher, |state| u64::from(*state));
    }
}
