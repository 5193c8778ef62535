/** Whether a rumor with a stop rule is still being spread, which decides whether a restarted node will hear it. */
import { FATE, fateOf, NODE } from '../engine/frame.js';
import { words } from '../words/words.js';
import { settingNow } from './declared.js';

/** @import { ActionQuestion, Frame } from '../engine/types.js' */
/** @import { Context } from './declared.js' */

const SENDING = NODE.UP | NODE.SPREADING;

/** @param {Context} app */
export const hasStopRule = (app) => !['', 'never'].includes(settingNow(app, 'stop'));

/**
 * Returns whether a running node still sends the latest update. A paused one will, once it resumes.
 * @param {Frame} frame
 * @param {number} [ignored] Nodes with any of these bits do not count.
 */
export const isSpreading = ({ state }, ignored = 0) =>
  state.some((bits) => (bits & SENDING) === SENDING && !(bits & ignored));

/**
 * Returns whether one of the rumor's last messages is yet to arrive. Anti-entropy goes on forever, and does not count.
 * @param {Context} app
 */
function isInFlight({ run: { frame, shown }, protocol }) {
  const isRumor = (/** @type {number} */ i) => frame.carries[i] && protocol.messages[frame.kind[i]]?.shape !== 'repair';
  return frame.arrives_at.some((at, i) => at > shown.now && isRumor(i) && fateOf(frame.fate[i]) === FATE.ARRIVES);
}

/**
 * Returns what to add to the answer that every running node has an update, or ''.
 * @param {Context} app
 * @param {ActionQuestion} question
 */
export function stopRuleText(app, { kind, action, subjects, start, end }) {
  const { shown } = app.run;
  if (kind !== 'update' || !hasStopRule(app)) return '';
  if (action === 'inject') return isSpreading(shown) || isInFlight(app) ? '' : words.how.diedDown;
  const wasRepaired = subjects.some((node) => shown.state[node - 1] & NODE.REPAIRED);
  return action === 'restart' && end !== start && !wasRepaired ? words.how.stillSpreading : '';
}
