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

    /// All that are left, in order, each with its microsecond.
    #[inline]
    pub fn iter(&self) -> impl Iterator<Item = (usize, &T)> {
        let micros = set_bits(self.words).flat_map(|word| set_bits(self.micros[word]).map(move |bit| 64 * word + bit));
        micros.flat_map(move |micro| {
            let (first, last) = self.ends[micro];
            let next = move |place: &u32| (*place != last).then(|| self.events[*place as usize].1);
            std::iter::successors(Some(first), next).map(move |place| (micro, &self.events[place as usize].0))
        })
    }

    /// Roughly how many bytes a copy takes.
    pub fn size(&self) -> usize {
        size_of_val(&*self.ends) + size_of_val(&*self.events)
    }
}

/// Returns the positions of the set bits, lowest first.
#[inline]
fn set_bits(bits: u64) -> impl Iterator<Item = usize> {
    let rests = std::iter::successors(Some(bits), |rest| Some(rest & rest.wrapping_sub(1)));
    rests.take_while(|rest| *rest != 0).map(|rest| rest.trailing_zeros() as usize)
}
