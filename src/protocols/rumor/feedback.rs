//! Feedback: a receiver says whether it needed a rumor, and only contacts that were not needed count toward the stop
//! rule.

use super::{Node, RumorOf, RumorState, Stop, UpdateFeedback};
use crate::kit::content::Payload;
use crate::kit::table::Row;
use crate::protocol::Context;
use crate::report::Direction;

impl<V: Payload> RumorOf<V> {
    /// Returns `true` if the stop rule uses feedback from receivers.
    #[inline]
    pub(super) fn uses_feedback(&self) -> bool {
        self.feedback && matches!(self.stop, Stop::Counter(_) | Stop::Coin(_))
    }

    /// Handles feedback on updates that this node sent.
    ///
    /// Feedback on a push counts at once. Feedback on replies counts once per round, however many peers asked (Demers
    /// et al. 1987, footnote to Table 3).
    pub(super) fn handle_feedback(
        &self,
        node: &mut Node<V>,
        ctx: &mut Context<'_, Self>,
        items: &[UpdateFeedback],
        asked: bool,
    ) {
        for UpdateFeedback { update, needed } in items {
            let row = node.table.row_mut(update.subject);
            let Some(row) = row.filter(|row| row.update.version == update.version && row.state.hot) else { continue };
            match (asked, needed) {
                (true, true) => row.state.feedback |= super::WANTED,
                (true, false) => row.state.feedback |= super::UNWANTED,
                (false, true) => self.reset_counter(row),
                (false, false) => self.count_toward_stop(row, ctx),
            }
        }
    }

    /// Counts the feedback on the replies that the node has sent since its last round.
    pub(super) fn apply_pull_feedback(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>) {
        if self.mode == Direction::Push || !self.uses_feedback() {
            return;
        }
        for row in node.table.rows_mut().iter_mut().filter(|row| row.state.hot) {
            let feedback = std::mem::take(&mut row.state.feedback);
            match (feedback & super::WANTED != 0, feedback & super::UNWANTED != 0) {
                (true, _) => self.reset_counter(row),
                (false, true) => self.count_toward_stop(row, ctx),
                (false, false) => {}
            }
        }
    }

    fn reset_counter(&self, row: &mut Row<RumorState, V>) {
        if self.reset {
            row.state.count = 0;
        }
    }
}
