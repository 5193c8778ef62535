//! A queue of broadcasts to piggyback on outgoing packets: memberlist's `TransmitLimitedQueue` (`queue.go`).
//!
//! The least-sent broadcast goes first, so that fresh updates overtake stale ones. Ties go to the longest, which fills
//! packets best, and then to the newest. A broadcast replaces older ones about the same subject. Each node sends a
//! broadcast a limited number of times and then drops it, since nearly every node has it by then.
//!
//! When hundreds of 10,000 members die, millions of broadcasts (*pieces*) are queued and hundreds of millions are sent.
//! So pieces stay in insertion order, and only *bundles* are sorted: bit masks of nearby pieces with the same length
//! and send count. Finding replaced pieces takes a full scan, so one scan covers all pushes since the last packet.
//!
//! ```text
//!   pieces        a b c d e f      oldest first; c has been replaced by f
//!   sent twice    1 . . 1 . .
//!   sent once     . 1 . . 1 .
//!   never sent    . . . . . 1      the next packet: f, e, b, d, a
//! ```

use super::capacity::spare_capacity;
use super::prefetch;
use super::small_list::SmallList;
use smallvec::SmallVec;
use std::borrow::Cow;
use std::rc::Rc;

/// Returns how many times a node sends each broadcast: `multiplier` × ⌈log₁₀(`nodes` + 1)⌉, in integer arithmetic.
///
/// This is memberlist's `retransmitLimit` (`util.go`). `RetransmitMult` is 4 in the LAN and WAN profiles, and 2 in the
/// local one (`config.go`).
pub fn retransmit_limit(multiplier: u32, nodes: u32) -> u32 {
    let digits = nodes.checked_ilog10().map_or(0, |log| log + 1);
    multiplier * digits
}

/// A broadcast: an update that can be queued for gossip.
pub trait Broadcast: Copy {
    /// Returns the subject, if this broadcast replaces older ones about it (memberlist's `Broadcast.Invalidates`).
    fn topic(&self) -> Option<u16>;
    /// Returns the size on the wire, which must be at most 65,535 bytes.
    fn bytes(&self) -> u32;
}

/// A node's queue of broadcasts. It is usually empty but checked on every tick, so an empty queue is one null pointer.
#[derive(Clone, Debug)]
pub struct BroadcastQueue<M>(Option<Box<Backlog<M>>>);

/// The contents of a nonempty queue: the broadcasts and their send order.
#[derive(Clone, Debug)]
struct Backlog<M> {
    /// The broadcasts, oldest first. Dropped ones stay here until the vector is full and gets compacted.
    pieces: Vec<M>,
    /// The index in `pieces` of the first pending broadcast: one that was pushed, but has not yet been added to a
    /// bundle or replaced older broadcasts on its topic.
    first_pending: usize,
    /// The broadcasts grouped by size and send count (see [`Bundle`]), in reverse send order: the last bundle is sent
    /// next.
    bundles: Vec<Bundle>,
    /// The number of queued broadcasts, not counting pending ones. `bytes` is their total size.
    waiting: u32,
    bytes: u64,
    /// A lower bound on the size of any queued broadcast, in bytes.
    shortest: u32,
    /// The contents of the last packet, cached for reuse. Valid while the queued broadcasts are a prefix of this list.
    packet: Option<Rc<[M]>>,
}

/// A set of broadcasts with the same size and send count, within one span of [`SPAN`] consecutive indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Bundle {
    /// The sort key, lowest sent first. From the high bits down: send count, inverted size, inverted span start.
    rank: u64,
    /// Bit mask of the broadcasts in the span. The lowest bit is the newest.
    members: u64,
}

const SPAN: usize = u64::BITS as usize;
/// The amount added to [`Bundle::rank`] each time the bundle is sent. The send count is in the top 16 bits.
const SEND: u64 = 1 << 48;

impl Bundle {
    /// Creates a bundle that holds only the broadcast at `index`.
    #[inline]
    fn of(index: usize, sent: u32, bytes: u32) -> Self {
        debug_assert!(bytes <= 0xffff, "news of {bytes} bytes");
        let upside_down = !(u64::from(bytes) << 32 | (index - index % SPAN) as u64) % SEND;
        Self { rank: u64::from(sent) * SEND + upside_down, members: 1 << (SPAN - 1 - index % SPAN) }
    }

    fn sent(self) -> u32 {
        (self.rank / SEND) as u32
    }

    fn bytes(self) -> u32 {
        (!self.rank >> 32) as u32 & 0xffff
    }

    /// Returns the first index of the range of 64 broadcasts that this bundle's bit mask covers.
    fn start(self) -> usize {
        !self.rank as u32 as usize
    }

    /// Returns the indices of this bundle's broadcasts, newest first.
    #[inline]
    fn places(self) -> impl Iterator<Item = usize> {
        let mut rest = self.members;
        std::iter::from_fn(move || {
            let index = (rest > 0).then(|| self.start() + SPAN - 1 - rest.trailing_zeros() as usize)?;
            rest &= rest - 1;
            Some(index)
        })
    }

    /// Merges `other` into this bundle if it has the same rank or is empty. Returns whether it did.
    fn absorbs(&mut self, other: &Self) -> bool {
        let fits = other.rank == self.rank || other.members == 0;
        self.members |= if fits { other.members } else { 0 };
        fits
    }
}

/// A set of topics, one bit each.
struct TopicSet([u64; 1 << 10]);

impl TopicSet {
    #[inline]
    fn contains(&self, topic: u16) -> bool {
        self.0[usize::from(topic) / 64] >> (topic % 64) & 1 == 1
    }

    /// Adds a topic, and returns `true` if it was not in the set.
    #[inline]
    fn insert(&mut self, topic: u16) -> bool {
        let is_new = !self.contains(topic);
        self.0[usize::from(topic) / 64] |= 1 << (topic % 64);
        is_new
    }
}

impl<M> Default for BroadcastQueue<M> {
    fn default() -> Self {
        Self(None)
    }
}

impl<M: Broadcast> BroadcastQueue<M> {
    /// Queues a broadcast, replacing any older one with the same topic.
    pub fn push(&mut self, broadcast: M) {
        self.push_lazily(broadcast);
        self.flush();
    }

    /// Like [`push`](Self::push), but defers the search for replaced broadcasts to the next `take` or `flush`, which
    /// does one search for all of them. Until then, `len` and `iter` work on a copy.
    #[inline]
    pub(crate) fn push_lazily(&mut self, broadcast: M) {
        let backlog = self.0.get_or_insert_with(Backlog::new);
        if backlog.pieces.len() == backlog.pieces.capacity() {
            backlog.sweep();
        }
        backlog.pieces.push(broadcast);
    }

    /// Drops the queued broadcasts that were replaced by calls to [`push_lazily`](Self::push_lazily), and orders the
    /// new ones for sending.
    #[inline(always)]
    pub(crate) fn flush(&mut self) {
        if let Some(backlog) = self.0.as_mut().filter(|backlog| backlog.has_pending()) {
            backlog.merge_pending();
        }
    }

    /// Returns the broadcasts that fit in `budget` bytes, at `overhead` extra bytes each, and reduces `budget` to
    /// match.
    ///
    /// A broadcast that does not fit is skipped in favor of shorter ones. Those that have now been sent `limit` times
    /// are dropped.
    #[inline(always)]
    pub fn take(&mut self, budget: &mut u32, overhead: u32, limit: u32) -> SmallList<M> {
        self.flush();
        let Some(backlog) = &mut self.0 else { return SmallList::None };
        let all = backlog.bytes + u64::from(backlog.waiting * overhead);
        let taken = if all <= u64::from(*budget) {
            *budget -= all as u32;
            backlog.take_all(limit)
        } else {
            backlog.take_some(budget, overhead, limit)
        };
        self.0.take_if(|backlog| backlog.waiting == 0);
        taken
    }

    /// Prefetches the queue's header, which points to the rest of its data.
    #[inline]
    pub(crate) fn prefetch_header(&self) {
        prefetch::item(self.0.as_deref(), |backlog| backlog.pieces.len() as u32 ^ backlog.waiting);
    }

    /// Prefetches the end of the list, where the next broadcast will be written.
    #[inline]
    pub(crate) fn prefetch_tail(&self) {
        prefetch::item(self.0.as_ref().and_then(|backlog| backlog.pieces.last()), M::bytes);
    }

    /// Drops the most-sent broadcasts until the queue is no longer than `max_len` (Serf's `MaxQueueDepth`).
    pub fn prune(&mut self, max_len: usize) {
        self.flush();
        self.0.iter_mut().for_each(|backlog| backlog.prune(max_len));
        self.0.take_if(|backlog| backlog.waiting == 0);
    }

    /// Iterates over the queued broadcasts, in unspecified order.
    pub fn iter(&self) -> impl Iterator<Item = &M> {
        self.0.iter().flat_map(|backlog| {
            let merged = backlog.merged();
            let places = (0..merged.bundles.len()).flat_map(move |index| merged.bundles[index].places());
            places.map(|position| &backlog.pieces[position])
        })
    }

    /// Returns the approximate heap size in bytes.
    pub fn size(&self) -> usize {
        let Some(backlog @ Backlog { pieces, bundles, packet, .. }) = self.0.as_deref() else { return 0 };
        let copies = pieces.len() + packet.as_ref().map_or(0, |packet| packet.len());
        size_of_val(backlog) + copies * size_of::<M>() + size_of_val(&**bundles)
    }

    /// Returns the number of queued broadcasts.
    #[inline]
    pub fn len(&self) -> usize {
        self.0.as_ref().map_or(0, |backlog| backlog.merged().waiting as usize)
    }

    /// Returns `true` if no broadcast is queued.
    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }
}

impl<M: Broadcast> Backlog<M> {
    fn new() -> Box<Self> {
        let (pieces, bundles, packet) = Default::default();
        Box::new(Self { pieces, first_pending: 0, bundles, waiting: 0, bytes: 0, shortest: 0xffff, packet })
    }

    #[inline(always)]
    fn has_pending(&self) -> bool {
        self.first_pending < self.pieces.len()
    }

    /// Returns the backlog as it would be after [`merge_pending`](Self::merge_pending). Indices do not change.
    #[inline]
    fn merged(&self) -> Cow<'_, Self> {
        let mut merged = Cow::Borrowed(self);
        if self.has_pending() {
            merged.to_mut().merge_pending();
        }
        merged
    }

    /// Adds the newly pushed broadcasts to the send order, and drops older broadcasts on the same topics.
    #[inline(never)]
    fn merge_pending(&mut self) {
        let has_topics = self.pieces[self.first_pending..].iter().any(|broadcast| broadcast.topic().is_some());
        if has_topics && self.pieces.len() > 2 * SPAN {
            prefetch::slice(&self.bundles, |bundle| bundle.sent());
            prefetch::slice(&self.pieces, M::bytes);
        }
        let mut topics = TopicSet([0; _]);
        self.bundle_pending(&mut topics);
        if has_topics {
            self.forget_topics(&topics);
        }
        self.first_pending = self.pieces.len();
        self.packet = None;
    }

    /// Adds the newly pushed broadcasts to the send order, keeping only the newest per topic. Records their topics in
    /// `topics`.
    #[inline(always)]
    fn bundle_pending(&mut self, topics: &mut TopicSet) {
        let mut open = Bundle { rank: 0, members: 0 };
        for position in (self.first_pending..self.pieces.len()).rev() {
            let broadcast = self.pieces[position];
            let mut bundle = Bundle::of(position, 0, broadcast.bytes());
            bundle.members *= u64::from(broadcast.topic().is_none_or(|topic| topics.insert(topic)));
            if !open.absorbs(&bundle) {
                self.add(std::mem::replace(&mut open, bundle));
            }
        }
        self.add(open);
    }

    /// Inserts a bundle of unsent broadcasts at its position in the send order.
    fn add(&mut self, bundle: Bundle) {
        if bundle.members == 0 {
            return;
        }
        self.waiting += bundle.members.count_ones();
        self.bytes += u64::from(bundle.members.count_ones() * bundle.bytes());
        self.shortest = self.shortest.min(bundle.bytes());
        let index = self.bundles.iter().rposition(|other| other.rank >= bundle.rank).map_or(0, |index| index + 1);
        if !self.bundles[..index].last_mut().is_some_and(|other| other.absorbs(&bundle)) {
            self.bundles.insert(index, bundle);
        }
    }

    /// Drops the older broadcasts on these topics. Newly pushed (pending) broadcasts are kept.
    fn forget_topics(&mut self, topics: &TopicSet) {
        let older = &self.pieces[..self.first_pending];
        let is_replaced = |broadcast: &M| broadcast.topic().is_some_and(|topic| topics.contains(topic));
        let members = |span: &[M]| span.iter().fold(0, |bits, broadcast| 2 * bits + u64::from(is_replaced(broadcast)));
        let replaced: SmallVec<u64, 16> = older.chunks(SPAN).map(|span| members(span) << (SPAN - span.len())).collect();
        let replaced = replaced.as_slice();
        for bundle in &mut self.bundles {
            let members = bundle.members & replaced.get(bundle.start() / SPAN).unwrap_or(&0);
            bundle.members -= members;
            self.waiting -= members.count_ones();
            self.bytes -= u64::from(members.count_ones() * bundle.bytes());
        }
    }

    /// Takes every queued broadcast.
    ///
    /// This keeps their order and drops only the last ones, so packets can share one list until the next push.
    fn take_all(&mut self, limit: u32) -> SmallList<M> {
        let packet = self.packet.take().unwrap_or_else(|| {
            let mut places = self.bundles.iter().rev().flat_map(|bundle| bundle.places());
            // A range has a known length, so `collect` writes straight into the `Rc` without a temporary vector.
            (0..self.waiting).map(|_| self.pieces[places.next().expect("as many as wait")]).collect()
        });
        let taken = SmallList::Many(self.waiting, self.packet.insert(packet).clone());
        self.bundles.iter_mut().for_each(|bundle| bundle.rank += SEND);
        while self.bundles.first().is_some_and(|bundle| bundle.sent() >= limit) {
            let bundle = self.bundles.remove(0);
            self.forget(bundle);
        }
        taken
    }

    /// Subtracts a dropped bundle from the queue's count and total size.
    #[inline(always)]
    fn forget(&mut self, bundle: Bundle) {
        self.waiting -= bundle.members.count_ones();
        self.bytes -= u64::from(bundle.members.count_ones() * bundle.bytes());
    }

    #[inline(never)]
    fn take_some(&mut self, bytes_left: &mut u32, overhead: u32, limit: u32) -> SmallList<M> {
        self.packet = None;
        let (mut next, mut budget) = (self.bundles.len(), *bytes_left);
        let (any, max_pieces) = (self.pieces[self.pieces.len() - 1], budget / (overhead + self.shortest));
        let mut packet: Rc<[M]> = std::iter::repeat_n(any, max_pieces as usize).collect();
        let (taken, mut count) = (Rc::get_mut(&mut packet).expect("nobody else has it yet"), 0);
        while next > 0 && budget >= overhead + self.shortest {
            next -= 1;
            let bundle = self.bundles[next];
            let (bytes, mut left) = (bundle.bytes() + overhead, bundle.members);
            if bytes > budget || left == 0 {
                continue;
            }
            let fitting = (budget / bytes).min(left.count_ones());
            let span = &self.pieces[bundle.start()..];
            for slot in &mut taken[count..][..fitting as usize] {
                *slot = span[SPAN - 1 - left.trailing_zeros() as usize];
                left &= left - 1;
            }
            budget -= fitting * bytes;
            count += fitting as usize;
            let mut sent = Bundle { rank: bundle.rank + SEND, members: bundle.members - left };
            if sent.sent() >= limit {
                self.forget(sent);
                sent.members = 0;
            }
            self.bundles[next] = sent;
            if left > 0 {
                self.bundles.insert(next + 1, Bundle { members: left, ..bundle });
            }
        }
        self.put_back(next);
        *bytes_left = budget;
        SmallList::Many(count as u32, packet)
    }

    /// Restores the order of the bundles from `start` on. Uses insertion sort, because they rarely move far.
    fn put_back(&mut self, start: usize) {
        let bundles = &mut self.bundles[..];
        for mut index in start..bundles.len() {
            let bundle = bundles[index];
            while index > 0 && bundles[index - 1].rank < bundle.rank {
                bundles[index] = bundles[index - 1];
                index -= 1;
            }
            bundles[index] = bundle;
        }
        self.bundles.dedup_by(|bundle, kept| kept.absorbs(bundle));
    }

    /// Compacts the list by removing dropped broadcasts, and reserves capacity for new ones.
    #[inline(never)]
    fn sweep(&mut self) {
        if self.has_pending() {
            self.merge_pending();
        }
        if (self.waiting as usize) < self.pieces.len() {
            let new_places = self.compact();
            let mut moved = Vec::with_capacity(self.bundles.capacity());
            for bundle in &self.bundles {
                // Compaction only moves a bundle's broadcasts closer together, so they end up in at most two spans.
                let first = new_places[bundle.start()] as usize / SPAN * SPAN;
                let mut members = [0; 2];
                for index in bundle.places() {
                    let offset = new_places[index] as usize - first;
                    members[offset / SPAN] |= 1 << (SPAN - 1 - offset % SPAN);
                }
                for (start, members) in [(first, members[0]), (first + SPAN, members[1])] {
                    let part = Bundle { members, ..Bundle::of(start, bundle.sent(), bundle.bytes()) };
                    if members > 0 && !moved.last_mut().is_some_and(|last: &mut Bundle| last.absorbs(&part)) {
                        moved.push(part);
                    }
                }
            }
            self.bundles = moved;
        }
        let len = self.pieces.len();
        let spare = spare_capacity(len).max(if len == 0 { 0 } else { SPAN });
        // Reallocate only if that gains more than a few entries.
        if self.pieces.capacity() - len < spare.div_ceil(2) {
            self.pieces.reserve_exact(spare);
        }
    }

    /// Removes the broadcasts that are in no bundle. Returns, for each old index, the number kept before it.
    fn compact(&mut self) -> Vec<u32> {
        let mut live = vec![0u64; self.pieces.len().div_ceil(SPAN)];
        self.bundles.iter().for_each(|bundle| live[bundle.start() / SPAN] |= bundle.members);
        let (len, pieces, mut kept) = (self.pieces.len(), &mut self.pieces[..], 0);
        let keep = |index: usize| {
            let new_place = kept;
            pieces[new_place] = pieces[index];
            kept += (live[index / SPAN] >> (SPAN - 1 - index % SPAN)) as usize & 1;
            new_place as u32
        };
        let new_places = (0..len).map(keep).collect();
        self.pieces.truncate(kept);
        self.first_pending = kept;
        new_places
    }

    fn prune(&mut self, max_len: usize) {
        for bundle in &mut self.bundles {
            if self.waiting as usize <= max_len {
                break;
            }
            while bundle.members > 0 && self.waiting as usize > max_len {
                bundle.members -= 1 << bundle.members.ilog2();
                self.bytes -= u64::from(bundle.bytes());
                self.waiting -= 1;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const NO_LIMIT: u32 = u32::MAX;

    /// A test broadcast: its topic, its text and its size in bytes.
    #[derive(Clone, Copy, Debug, PartialEq)]
    struct Note(usize, &'static str, u32);

    impl Broadcast for Note {
        fn topic(&self) -> Option<u16> {
            Some(self.0 as u16)
        }
        fn bytes(&self) -> u32 {
            self.2
        }
    }

    fn take(queue: &mut BroadcastQueue<Note>, mut budget: u32, overhead: u32, limit: u32) -> Vec<Note> {
        queue.take(&mut budget, overhead, limit).to_vec()
    }

    fn texts(queue: &mut BroadcastQueue<Note>) -> Vec<&'static str> {
        take(queue, 100, 0, NO_LIMIT).iter().map(|note| note.1).collect()
    }

    #[test]
    fn limits_of_memberlist() {
        // The cases of memberlist's `TestRetransmitLimit` (util_test.go), then those of the LAN and local profiles.
        for (multiplier, nodes, want) in [(3, 0, 0), (3, 1, 3), (3, 99, 6)] {
            assert_eq!(retransmit_limit(multiplier, nodes), want);
        }
        for (nodes, lan, local) in [(1, 4, 2), (9, 4, 2), (10, 8, 4), (99, 8, 4), (100, 12, 6), (9_999, 16, 8)] {
            assert_eq!((retransmit_limit(4, nodes), retransmit_limit(2, nodes)), (lan, local), "{nodes}");
        }
    }

    #[test]
    fn least_sent_then_longest_then_newest() {
        let mut queue = BroadcastQueue::default();
        queue.push(Note(1, "old short", 10));
        queue.push(Note(2, "long", 30));
        queue.push(Note(3, "new short", 10));
        assert_eq!(texts(&mut queue), ["long", "new short", "old short"]);
        queue.push(Note(4, "fresh", 5));
        assert_eq!(texts(&mut queue), ["fresh", "long", "new short", "old short"]);
    }

    #[test]
    fn newer_news_about_a_subject_replaces_older() {
        let mut queue = BroadcastQueue::default();
        queue.push(Note(7, "suspect", 51));
        queue.push(Note(7, "alive", 68));
        assert_eq!(texts(&mut queue), ["alive"]);
    }

    #[test]
    fn pending_news_replaces_both_older_and_pending_news() {
        let mut queue = BroadcastQueue::default();
        queue.push(Note(65_535, "alive", 10));
        queue.push(Note(1, "other", 10));
        queue.push_lazily(Note(65_535, "suspect", 10));
        queue.push_lazily(Note(65_535, "dead", 10));
        assert_eq!(queue.iter().map(|note| note.1).collect::<Vec<_>>(), ["dead", "other"]);
        assert_eq!(texts(&mut queue), ["dead", "other"]);
    }

    #[test]
    fn packet_capacity_matches_memberlist() {
        // A packet has 1,400 bytes. The compound header takes 2, and each message has a 2-byte length prefix.
        for (bytes, want) in [(51, 26), (68, 19), (170, 8)] {
            let mut queue = BroadcastQueue::default();
            (0..100).for_each(|subject| queue.push(Note(subject, "", bytes)));
            assert_eq!(take(&mut queue, 1_398, 2, NO_LIMIT).len(), want, "{bytes} bytes");
        }
    }

    #[test]
    fn pruning_forgets_the_most_sent() {
        let mut queue = BroadcastQueue::default();
        queue.push(Note(1, "sent", 10));
        texts(&mut queue);
        queue.push(Note(2, "fresh", 10));
        queue.prune(1);
        assert_eq!(texts(&mut queue), ["fresh"]);
    }

    proptest! {
        #[test]
        fn packets_match_a_sorted_list(
            steps in prop::collection::vec((0u8..20, 0usize..300, 1u32..4), 1..800),
            // The second set of parameters has large budgets and few pushes, to test the reuse of the cached packet.
            (unit_bytes, takes, kept) in prop_oneof![Just((1, 4, 100)), Just((3, 12, 0))],
            limit in 1u32..6,
        ) {
            let (mut queue, mut list) = (BroadcastQueue::default(), Vec::<(u32, usize, Note)>::new());
            for (age, (what, number, length)) in steps.into_iter().enumerate() {
                list.sort_by_key(|(sent, age, note)| (*sent, !note.2, !age));
                let (max_len, budget) = (kept + number % (kept + 6), unit_bytes * number as u32);
                match what {
                    0 => {
                        queue.prune(max_len);
                        list.truncate(max_len);
                    }
                    _ if what < takes => {
                        let (mut left, mut packet) = (budget, Vec::new());
                        list.retain_mut(|(sent, _, note)| {
                            if let Some(rest) = left.checked_sub(note.2 + 2) {
                                (left, *sent) = (rest, *sent + 1);
                                packet.push(*note);
                            }
                            *sent < limit
                        });
                        prop_assert_eq!(take(&mut queue, budget, 2, limit), packet);
                    }
                    _ => {
                        let note = Note(number, "", 10 * length);
                        let push = if what == 19 { BroadcastQueue::push } else { BroadcastQueue::push_lazily };
                        push(&mut queue, note);
                        list.retain(|(.., older)| older.0 != number);
                        list.push((0, age, note));
                    }
                }
                prop_assert_eq!((queue.len(), queue.iter().count()), (list.len(), list.len()));
            }
        }

        #[test]
        fn everything_is_sent_exactly_as_often_as_allowed(sizes in prop::collection::vec(1u32..40, 1..20), limit in 1u32..6) {
            let mut queue = BroadcastQueue::default();
            for (subject, bytes) in sizes.iter().enumerate() {
                queue.push(Note(subject, "", *bytes));
            }
            let mut sent = vec![0; sizes.len()];
            while !queue.is_empty() {
                let packet = take(&mut queue, 50, 2, limit);
                let bytes: u32 = packet.iter().map(|note| note.2 + 2).sum();
                prop_assert!((1..=50).contains(&bytes));
                packet.into_iter().for_each(|note| sent[note.0] += 1);
            }
            prop_assert!(sent.iter().all(|&times| times == limit));
        }
    }
}
