/** Names the update that a message carries. */
import { words } from '../../words/words.js';

/**
 * A removal is not named after its value, or its arrow would seem to deliver that value. A counter's message carries
 * each writer's total, so the label “+1” would wrongly suggest an increment.
 * @template {string | null | undefined} Name
 * @param {Pick<import('./index.js').Sight, 'run'>} scene
 * @param {Name} name
 * @param {boolean} [isRemoval]
 */
export function updateLabel({ run }, name, isRemoval) {
  if (name && run.setup.knobs.merge === 'counter') return words.marks.counts;
  return isRemoval ? words.marks.removal : name;
}
