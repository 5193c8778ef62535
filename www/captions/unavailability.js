/** Says why running nodes refuse clients. */
import { words } from '../words/words.js';

/**
 * Returns one sentence for each reason that some node has. The sides of a partition can have different ones.
 * @param {import('../engine/types.js').Frame} frame
 */
export function unavailabilityTexts({ questions }) {
  const reasons = questions?.unavailability ?? [];
  return reasons.map((reason) => words.question.unavailability[reason]);
}
