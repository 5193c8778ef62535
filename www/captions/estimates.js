/** The caption for a protocol that computes an average. */
import { accurateIn, agreedEstimate } from '../engine/estimates.js';
import { decimal, words } from '../words/words.js';
import { declaredCaption } from './declared.js';

/** The opening question stays for this many rounds. */
const OPENING_ROUNDS = 2;

/**
 * Returns '' for other protocols, and while no node is running.
 * @param {import('./declared.js').Context} app
 */
export function estimateCaption(app) {
  const { shown } = app.run;
  const say = words.estimates;
  if (shown.true_value === null || shown.up === 0) return '';
  const average = decimal(shown.true_value, 1);
  if (accurateIn(shown) === shown.up) return say.converged(average);
  const agreed = agreedEstimate(shown);
  if (agreed !== null) return say.wrong(decimal(agreed, 1), average);
  if (shown.cut) return say.partitioned;
  return (shown.round < OPENING_ROUNDS && declaredCaption(app, 'opening')) || say.moving;
}
