/** Names the writes that a question tracks under a merge rule. */
import { numbersIn } from '../numbers.js';

/** @import { MergedWrites } from '../../engine/generated.js' */

const { count, list } = numbersIn('en-US');

const MAX_NAMED = 3;

/**
 * Returns what follows “have”, as in “A and B”, “both increments” or “seen all 5 writes”.
 * @param {MergedWrites} merge
 * @param {boolean} isBrief Whether to count the writes instead of naming them.
 */
export function mergedWrites({ count: size, writes, keeps_all: keepsAll, is_counter: isCounter }, isBrief) {
  const names = [...new Set(writes.map(({ name }) => name))];
  const noun = isCounter && writes.length > 0 ? 'increment' : 'write';
  const several = size === 2 ? `both ${noun}s` : `all ${count(size)} ${noun}s`;
  const counted = size === 1 ? `the ${noun}` : several;
  const isNamed = !isBrief && !isCounter && names.length > 0 && names.length <= MAX_NAMED;
  return `${keepsAll ? '' : 'seen '}${isNamed ? list(names) : counted}`;
}
