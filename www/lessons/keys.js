/** A lesson's keys: digits and letters choose an answer, Enter locks it in, and arrows and Space lead through the steps. */

import { words } from '../words/words.js';

/** @import { App } from '../app.js' */
/** @import { Lessons } from './lessons.js' */

const LETTERS = 'abcde';

/**
 * Moves to the next step, but not past a plan's last one: that would open a menu that a remote cannot operate.
 * @param {App} app
 * @param {Lessons} lessons
 */
export function advance(app, lessons) {
  const { track, endsInWriting, study } = lessons;
  const isAtEnd = track?.over && !lessons.neighbor(1) && !endsInWriting && !study.offersExplanation;
  return isAtEnd ? app.say(words.speaker.endOfPlan) : lessons.next();
}

/**
 * Handles the remote's forward key: goes back if “Previous” is selected, and otherwise advances.
 * @param {App} app
 * @param {Lessons} lessons
 */
export const forward = (app, lessons) => (lessons.offersBack ? lessons.back() : advance(app, lessons));

/**
 * At an open question, the remote's back key cycles through the answers and “Previous”.
 * @param {Lessons} lessons
 */
export function backward(lessons) {
  const { track } = lessons;
  if (!track?.asks || track.strayed) return lessons.back();
  const { asks = [] } = track.step;
  return lessons.choose(asks[asks.indexOf(track.guess ?? '') + 1] ?? null);
}

/**
 * Returns whether the key was meant for the lesson.
 * @param {App} app
 * @param {Lessons} lessons
 * @param {import('../actions/keys.js').KeyPress} event
 */
export function pressKey(app, lessons, { key, repeat, target }) {
  const { track } = lessons;
  // In free play, Page Down returns to the suspended lesson.
  if (track && key === 'PageDown' && app.session.isIn('free')) {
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
  else if (key === 'Enter' && lessons.turn.offersLock) lessons.turn.lockIn();
  else if (key === 'Escape' && lessons.showsSummary) lessons.toggleSummary();
  else if (key === 'ArrowRight' || (key === ' ' && !track.runs)) forward(app, lessons);
  else if (key === 'ArrowLeft') lessons.back();
  else return isDigit; // A late answer must not lead away.
  return true;
}
