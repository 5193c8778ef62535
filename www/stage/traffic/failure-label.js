/** The label of a message that did not get through. */
import { FATE } from '../../engine/frame.js';
import { words } from '../../words/words.js';

/**
 * @param {string} text What the message carries.
 * @param {number} fate
 */
export function failureLabel(text, fate) {
  if (fate === FATE.CUT) return words.marks.blockedLabel(text);
  return fate === FATE.REFUSED ? words.marks.rejectedLabel(text) : words.marks.lostLabel(text);
}
