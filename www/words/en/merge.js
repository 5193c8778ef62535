/** Names the writes that a question tracks under a merge rule. */
import { numbersIn } from '../numbers.js';

/** @import { MergedWrites } from '../../engine/generated.js' */

const { count, list } = numbersIn('en-US');

const MAX_NAMED = 3;

/**
 * A counter's writes are listed only if none is a decrement.
 * @param {MergedWrites} merge
 */
const nounOf = ({ is_counter: isCounter, writes }) => (isCounter && writes.length > 0 ? 'increment' : 'write');

/**
 * Returns what follows “have” once the nodes agree on a counter.
 * @param {MergedWrites} merge
 */
export function counterTotal(merge) {
  const { total, lost } = merge;
  const loss = lost > 0 ? ` (${count(lost)} ${nounOf(merge)}${lost > 1 ? 's' : ''} lost)` : '';
  return `a total of ${count(total ?? 0)}${loss}`;
}

/**
 * Returns what follows “have”, as in “A and B”, “both increments” or “seen all 5 writes”.
 * @param {MergedWrites} merge
 * @param {boolean} isBrief Whether to count the writes instead of naming them.
 */
export function mergedWrites(merge, isBrief) {
  const { count: size, lost, writes, keeps_all: keepsAll, is_counter: isCounter } = merge;
  const noun = nounOf(merge);
  if (lost > 0 && lost < size)
    return `the surviving ${noun}${size - lost > 1 ? 's' : ''}${isBrief ? '' : ` (${count(lost)} lost)`}`;
  const names = [...new Set(writes.map(({ name }) => name))];
  const several = size === 2 ? `both ${noun}s` : `all ${count(size)} ${noun}s`;
  const counted = size === 1 ? `the ${noun}` : several;
  // If a word was written twice, a node can show every word and still lack a write.
  const isNamed = !isBrief && !isCounter && names.length === size && names.length <= MAX_NAMED;
  return `${keepsAll ? '' : 'seen '}${isNamed ? list(names) : counted}`;
}
