//! A member's state and incarnation as seen by another, and the rules for which updates override them.

use crate::protocol::Belief;
use serde::{Deserialize, Serialize};

/// A member's state (memberlist's `state.go: NodeStateType`), in order of precedence within one incarnation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// Responsive, as far as is known.
    Alive,
    /// Failed a probe, but may still refute the suspicion.
    Suspect,
    /// A suspect that needs no further confirmations. memberlist tracks this in the suspicion timer, not as a state.
    ConfirmedSuspect,
    /// Declared dead.
    Dead,
    /// Left gracefully.
    Left,
}

/// A member's state and incarnation in another node's member list, or [`UNKNOWN`](Self::UNKNOWN).
///
/// For a suspect, it also holds the index of the suspicion. That saves a search, because half of all updates at the
/// peak of a failure are about suspects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberState {
    code: u16,
    /// For a suspect, the index of its entry in this node's list of suspicions. Meaningless to other nodes, so it is
    /// not serialized.
    #[serde(skip)]
    index: u16,
}

/// The number of low bits in the code that hold the [`State`].
const STATE_BITS: u32 = 3;
/// The largest incarnation that fits in the code: 8,191.
const MAX_INCARNATION: u32 = (1 << (16 - STATE_BITS)) - 1;

impl MemberState {
    /// The state of a member that was never seen, or has been erased.
    pub const UNKNOWN: Self = Self { code: 0, index: 0 };

    /// Creates a member state. Incarnations start at 1, and are capped at 8,191.
    #[inline]
    pub fn new(state: State, incarnation: u32) -> Self {
        debug_assert!(incarnation > 0, "incarnations count from 1");
        Self { code: (incarnation.min(MAX_INCARNATION) << STATE_BITS) as u16 | state as u16, index: 0 }
    }

    /// Returns the alive state at `incarnation`.
    #[inline]
    pub fn alive(incarnation: u32) -> Self {
        Self::new(State::Alive, incarnation)
    }

    /// Returns the state and incarnation packed into two bytes, for use in messages.
    #[inline]
    pub fn code(self) -> u16 {
        self.code
    }

    /// Decodes a value returned by [`MemberState::code`].
    #[inline]
    pub fn from_code(code: u16) -> Self {
        Self { code, index: 0 }
    }

    /// Returns this suspect's state with its suspicion index set to `index`.
    pub fn with_index(self, index: usize) -> Self {
        debug_assert!(self.is_suspect() && index <= 0xffff, "{self:?} at index {index}");
        Self { index: index as u16, ..self }
    }

    /// Returns the index of this suspect's entry in the list of suspicions.
    pub fn index(self) -> usize {
        usize::from(self.index)
    }

    /// Returns whether `update` overrides this state, or may confirm a suspicion. The rules are tabulated in
    /// `members.rs`.
    #[inline]
    pub fn yields_to(self, update: Self) -> bool {
        let (held, theirs) = (self.incarnation(), update.incarnation());
        if update.state_bits() == State::Alive as u16 {
            return theirs > held;
        }
        let last_to_yield = if update.is_gone() { State::ConfirmedSuspect } else { State::Suspect };
        (theirs >= held) & (self.code != Self::UNKNOWN.code) & (self.state_bits() <= last_to_yield as u16)
    }

    /// A fast filter for [`yields_to`](Self::yields_to), with no false negatives and few false positives. It takes one
    /// comparison, because codes are ordered by precedence.
    #[inline]
    pub fn may_yield_to(self, broadcast: Self) -> bool {
        let confirms = broadcast.state_bits() == State::Suspect as u16;
        broadcast.code + u16::from(confirms) > self.code
    }

    /// Returns the state, or `None` if the member is unknown.
    #[inline]
    pub fn state(self) -> Option<State> {
        if self.code == Self::UNKNOWN.code {
            return None;
        }
        Some(match self.state_bits() {
            0 => State::Alive,
            1 => State::Suspect,
            2 => State::ConfirmedSuspect,
            3 => State::Dead,
            _ => State::Left,
        })
    }

    /// Returns the incarnation, or 0 if the member is unknown.
    #[inline]
    pub fn incarnation(self) -> u32 {
        u32::from(self.code >> STATE_BITS)
    }

    /// Returns whether this value is valid: a known member must have a nonzero incarnation.
    pub fn is_plausible(self) -> bool {
        self == Self::UNKNOWN || self.incarnation() > 0
    }

    /// Returns whether the member is known to be alive and is not a suspect.
    #[inline]
    pub fn is_alive(self) -> bool {
        (self.state_bits() == State::Alive as u16) & (self.code != Self::UNKNOWN.code)
    }

    /// Returns whether the member is a suspect.
    #[inline]
    pub fn is_suspect(self) -> bool {
        (State::Suspect as u16..=State::ConfirmedSuspect as u16).contains(&self.state_bits())
    }

    /// Returns whether the member is dead or has left.
    #[inline]
    pub fn is_gone(self) -> bool {
        self.state_bits() >= State::Dead as u16
    }

    /// Returns the [`State`] as a number, which can be compared without branching. An unknown member reads as `Alive`.
    #[inline]
    fn state_bits(self) -> u16 {
        self.code % (1 << STATE_BITS)
    }

    /// Converts the state to the protocol-independent [`Belief`].
    #[inline]
    pub fn belief(self) -> Belief {
        use Belief::*;
        const BY_STATE: [Belief; 1 << STATE_BITS] = [Alive, Suspect, Suspect, Dead, Left, Left, Left, Left];
        if self.code == Self::UNKNOWN.code { Unknown } else { BY_STATE[usize::from(self.state_bits())] }
    }
}

impl From<MemberState> for Belief {
    #[inline]
    fn from(member_state: MemberState) -> Self {
        member_state.belief()
    }
}

impl From<MemberState> for u32 {
    fn from(member_state: MemberState) -> Self {
        Self::from(member_state.code) << 16 | Self::from(member_state.index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn may_yield_to_has_no_false_negatives() {
        let each = |states: &'static [State]| {
            [1, 2, 3, MAX_INCARNATION]
                .into_iter()
                .flat_map(|number| states.iter().map(move |state| MemberState::new(*state, number)))
        };
        let held = each(&[State::Alive, State::Suspect, State::ConfirmedSuspect, State::Dead, State::Left]);
        for held in held.chain([MemberState::UNKNOWN]) {
            for broadcast in each(&[State::Alive, State::Suspect, State::Dead, State::Left]) {
                assert!(held.may_yield_to(broadcast) || !held.yields_to(broadcast), "{held:?} {broadcast:?}");
            }
        }
    }

    #[test]
    fn the_table_of_precedence() {
        use State::*;
        // Each row: current state, update, and whether it applies at a lower, an equal and a higher incarnation.
        let table = [
            (Alive, Alive, [false, false, true]),
            (Alive, Suspect, [false, true, true]),
            (Alive, Dead, [false, true, true]),
            (Alive, Left, [false, true, true]),
            (Suspect, Alive, [false, false, true]),
            (Suspect, Suspect, [false, true, true]),
            (Suspect, Dead, [false, true, true]),
            (ConfirmedSuspect, Alive, [false, false, true]),
            (ConfirmedSuspect, Suspect, [false, false, false]),
            (ConfirmedSuspect, Dead, [false, true, true]),
            (Dead, Alive, [false, false, true]),
            (Dead, Suspect, [false, false, false]),
            (Dead, Dead, [false, false, false]),
            (Dead, Left, [false, false, false]),
            (Left, Alive, [false, false, true]),
            (Left, Suspect, [false, false, false]),
            (Left, Dead, [false, false, false]),
        ];
        for (held, broadcast, counts) in table {
            for (incarnation, counts) in [4, 5, 6].into_iter().zip(counts) {
                let yields = MemberState::new(held, 5).yields_to(MemberState::new(broadcast, incarnation));
                assert_eq!(yields, counts, "{held:?} at 5, {broadcast:?} at {incarnation}");
            }
        }
        let for_unknown_member = [Alive, Suspect, Dead, Left]
            .map(|broadcast| MemberState::UNKNOWN.yields_to(MemberState::new(broadcast, 1)));
        assert_eq!(for_unknown_member, [true, false, false, false]);
    }

    #[test]
    fn two_bytes_hold_every_state_and_incarnation() {
        for state in [State::Alive, State::Suspect, State::ConfirmedSuspect, State::Dead, State::Left] {
            for incarnation in [1, 2, MAX_INCARNATION] {
                let member_state = MemberState::new(state, incarnation);
                assert_eq!((member_state.state(), member_state.incarnation()), (Some(state), incarnation));
            }
        }
        assert_eq!((MemberState::UNKNOWN.state(), MemberState::UNKNOWN.incarnation()), (None, 0));
    }
}
