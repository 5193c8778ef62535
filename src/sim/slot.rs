//! The event queue's current slot: 4,096 microseconds of events, in one linked list per microsecond.
//!
//! Nothing is compared or sorted, so scheduling an event within the current slot costs no more than any other. That is
//! the common case within a datacenter, where the latency is shorter than a slot and a node may send thousands of
//! messages at once.

/// The base-2 logarithm of the number of microseconds in a slot.
pub const SLOT_BITS: u32 = 12;
const MICROS: usize = 1 << SLOT_BITS;

/// The events of one slot, ordered by microsecond and then by insertion.
#[derive(Clone)]
pub struct Slot<T> {
    /// The events in insertion order, each with the index of the next event in the same microsecond.
    events: Vec<(T, u32)>,
    /// For each microsecond that has events, the indices of its first and last event.
    ends: Box<[(u32, u32); MICROS]>,
    /// A bit set of the microseconds that have events.
    micros: [u64; MICROS / 64],
    /// A bit set of the nonzero words in `micros`.
    words: u64,
}

impl<T> Default for Slot<T> {
    fn default() -> Self {
        Self { events: Vec::new(), ends: Box::new([(0, 0); MICROS]), micros: [0; MICROS / 64], words: 0 }
    }
}

impl<T: Copy> Slot<T> {
    /// Returns whether no events remain.
    #[inline(always)]
    pub fn is_empty(&self) -> bool {
        self.words == 0
    }

    /// Appends an event at microsecond `at % MICROS` of this slot, and returns a reference to it.
    #[inline(always)]
    pub fn push(&mut self, at: u32, item: T) -> &mut T {
        let (micro, position) = (at as usize % MICROS, self.events.len() as u32);
        let (word, bit) = (&mut self.micros[micro / 64], 1 << (micro % 64));
        if *word & bit == 0 {
            *word |= bit;
            self.words |= 1 << (micro / 64);
            self.ends[micro] = (position, position);
        } else {
            let last = std::mem::replace(&mut self.ends[micro].1, position);
            self.events[last as usize].1 = position;
        }
        &mut self.events.push_mut((item, 0)).0
    }

    /// Returns the earliest microsecond that has an event. The slot must not be empty.
    #[inline(always)]
    pub fn front(&self) -> usize {
        let word = self.words.trailing_zeros() as usize % self.micros.len();
        word * 64 + self.micros[word].trailing_zeros() as usize % 64
    }

    /// Removes and returns the earliest event. The slot must not be empty.
    #[inline(always)]
    pub fn pop(&mut self) -> T {
        let micro = self.front();
        let (first, last) = self.ends[micro];
        let (item, next) = self.events[first as usize];
        self.ends[micro].0 = next;
        let word = &mut self.micros[micro / 64];
        *word &= *word - u64::from(first == last);
        self.words &= self.words - u64::from(*word == 0);
        if self.is_empty() {
            self.events.clear();
        }
        item
    }

    /// Iterates over all events added since the slot was last empty, including popped ones.
    pub fn added(&self) -> impl Iterator<Item = &T> {
        self.events.iter().map(|(item, _)| item)
    }

    /// Calls `visit` with the microsecond and the event for up to `limit` remaining events, in order.
    #[inline]
    pub fn visit(&self, mut limit: usize, mut visit: impl FnMut(usize, &T)) {
        for word in SetBits(self.words) {
            for bit in SetBits(self.micros[word]) {
                let (mut index, last) = self.ends[64 * word + bit];
                loop {
                    let Some(left) = limit.checked_sub(1) else { return };
                    let (item, next) = &self.events[index as usize];
                    visit(64 * word + bit, item);
                    limit = left;
                    if index == last {
                        break;
                    }
                    index = *next;
                }
            }
        }
    }

    /// Returns the approximate size of a clone, in bytes.
    pub fn size(&self) -> usize {
        size_of_val(&*self.ends) + size_of_val(&*self.events)
    }
}

/// An iterator over the positions of the set bits, lowest first.
struct SetBits(u64);

impl Iterator for SetBits {
    type Item = usize;

    #[inline]
    fn next(&mut self) -> Option<usize> {
        let position = (self.0 != 0).then(|| self.0.trailing_zeros() as usize)?;
        self.0 &= self.0 - 1;
        Some(position)
    }
}
