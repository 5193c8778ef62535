/** Names the writes that a question tracks under a merge rule. */
import { numbersIn } from '../numbers.js';

/** @import { MergedWrites } from '../../engine/generated.js' */

const { count, list } = numbersIn('de-DE');

const MAX_NAMED = 3;

/**
 * Returns what follows “haben”, as in “A und B”, “beide Erhöhungen” or “alle 5 Änderungen gesehen”.
 * @param {MergedWrites} merge
 * @param {boolean} isBrief Whether to count the writes instead of naming them.
 */
export function mergedWrites({ count: size, writes, keeps_all: keepsAll, is_counter: isCounter }, isBrief) {
  const names = [...new Set(writes.map(({ name }) => name))];
  const noun = isCounter && writes.length > 0 ? 'Erhöhung' : 'Änderung';
  const several = size === 2 ? `beide ${noun}en` : `alle ${count(size)} ${noun}en`;
  const counted = size === 1 ? `die ${noun}` : several;
  const isNamed = !isBrief && !isCounter && names.length === size && names.length <= MAX_NAMED;
  return `${isNamed ? list(names) : counted}${keepsAll ? '' : ' gesehen'}`;
}
