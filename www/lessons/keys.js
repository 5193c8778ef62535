/** A lesson's keys: a question takes digits, letters and Enter, and arrows and Space lead through the steps. */

const LETTERS = 'abcde';

/**
 * Returns whether the key was meant for the lesson.
 * @param {import('./lessons.js').Lessons} lessons
 * @param {import('../actions/keys.js').KeyPress} event
 * @param {boolean} isFreePlay Whether the lesson is only on offer, beside another run.
 */
export function pressKey(lessons, { key, repeat, target }, isFreePlay) {
  const { track } = lessons;
  if (track && key === 'PageDown' && isFreePlay) {
    lessons.next();
    return true;
  }
  if (!track || track.strayed) return false;
  if (repeat) return true; // A held arrow key moves one step.
  if (key === 'Enter' && /** @type {HTMLElement} */ (target).closest('button, a, summary')) return false;
  const isDigit = /^[1-9]$/.test(key);
  const place = isDigit ? Number(key) - 1 : LETTERS.indexOf(key.toLowerCase());
  const option = track.asks && key.length === 1 ? track.step.asks?.[place] : undefined;
  if (option) lessons.choose(option);
  else if (key === 'Enter' && track.asks && track.guess !== null) lessons.next();
  else if (key === 'Escape' && lessons.showsSummary) lessons.toggleSummary();
  else if (key === 'ArrowRight' || (key === ' ' && !track.runs)) lessons.forward();
  else if (key === 'ArrowLeft') lessons.back();
  else return isDigit; // A late answer must not lead away.
  return true;
}
