//! The events of the four milliseconds that a run is in: a list for each of their microseconds.
//!
//! Nothing is compared or sorted, and an event that is made within the slot costs what any other does. In one datacenter most are: a
//! message takes less than a slot, and a node may send thousands at once.

/// Microseconds in a slot, as a power of two.
pub const SLOT_BITS: u32 = 12;
const MICROS: usize = 1 << SLOT_BITS;

/// Events by microsecond, then by order of insertion.
#[derive(Clone)]
pub struct Slot<T> {
    /// In order of insertion, each with the place of the next of its microsecond.
    events: Vec<(T, u32)>,
    /// The places of the first and the last of each microsecond that has any.
    ends: Box<[(u32, u32); MICROS]>,
    /// A bit for each such microsecond, and one for each word of these that has any.
    micros: [u64; MICROS / 64],
    words: u64,
}

impl<T> Default for Slot<T> {
    fn default() -> Self {
        Self { events: Vec::new(), ends: Box::new([(0, 0); MICROS]), micros: [0; MICROS / 64], words: 0 }
    }
}

impl<T: Copy> Slot<T> {
    /// Whether nothing is left.
    #[inline(always)]
    pub fn is_empty(&self) -> bool {
        self.words == 0
    }

    /// Adds an event; of its time only the place within the slot counts. The answer is where it lies.
    #[inline(always)]
    pub fn push(&mut self, at: u32, item: T) -> &mut T {
        let (micro, place) = (at as usize % MICROS, self.events.len() as u32);
        let (word, bit) = (&mut self.micros[micro / 64], 1 << (micro % 64));
        if *word & bit == 0 {
            *word |= bit;
            self.words |= 1 << (micro / 64);
            self.ends[micro] = (place, place);
        } else {
            let last = std::mem::replace(&mut self.ends[micro].1, place);
            self.events[last as usize].1 = place;
        }
        &mut self.events.push_mut((item, 0)).0
    }

    /// The earliest microsecond that has an event; there must be one.
    #[inline(always)]
    pub fn front(&self) -> usize {
        let word = self.words.trailing_zeros() as usize % self.micros.len();
        word * 64 + self.micros[word].trailing_zeros() as usize % 64
    }

    /// Removes the earliest event; there must be one.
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

    /// All that were added since it was last empty, in no order.
    pub fn added(&self) -> impl Iterator<Item = &T> {
        self.events.iter().map(|(item, _)| item)
    }

    /// Visits up to `limit` of the events that are left, in order, each with its microsecond.
    #[inline]
    pub fn visit(&self, mut limit: usize, mut visit: impl FnMut(usize, &T)) {
        for word in SetBits(self.words) {
            for bit in SetBits(self.micros[word]) {
                let (mut place, last) = self.ends[64 * word + bit];
                loop {
                    let Some(left) = limit.checked_sub(1) else { return };
                    let (item, next) = &self.events[place as usize];
                    visit(64 * word + bit, item);
                    limit = left;
                    if place == last {
                        break;
                    }
                    place = *next;
                }
            }
        }
    }

    /// Roughly how many bytes a copy takes.
    pub fn size(&self) -> usize {
        size_of_val(&*self.ends) + size_of_val(&*self.events)
    }
}

/// The positions of the set bits, lowest first.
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
