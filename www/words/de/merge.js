/** Names the writes that a question tracks under a merge rule. */
import { numbersIn } from '../numbers.js';

/** @import { MergedWrites } from '../../engine/generated.js' */

const { count, list } = numbersIn('de-DE');

const MAX_NAMED = 3;

/**
 * A counter's writes are listed only if none is a decrement.
 * @param {MergedWrites} merge
 */
const nounOf = ({ is_counter: isCounter, writes }) => (isCounter && writes.length > 0 ? 'Erhöhung' : 'Änderung');

/**
 * Returns what follows “haben” once the nodes agree on a counter.
 * @param {MergedWrites} merge
 */
export function counterTotal(merge) {
  const { total, lost } = merge;
  const loss = lost > 0 ? ` (${count(lost)} ${nounOf(merge)}${lost > 1 ? 'en' : ''} verloren)` : '';
  return `die Summe ${count(total ?? 0)}${loss}`;
}

/**
 * Returns what follows “haben”, as in “A und B”, “beide Erhöhungen” or “alle 5 Änderungen gesehen”.
 * @param {MergedWrites} merge
 * @param {boolean} isBrief Whether to count the writes instead of naming them.
 */
export function mergedWrites(merge, isBrief) {
  const { count: size, lost, writes, keeps_all: keepsAll, is_counter: isCounter } = merge;
  const noun = nounOf(merge);
  if (lost > 0 && lost < size) {
    const surviving = size - lost > 1 ? `die übrigen ${noun}en` : `die übrige ${noun}`;
    return isBrief ? surviving : `${surviving} (${count(lost)} verloren)`;
  }
  const names = [...new Set(writes.map(({ name }) => name))];
  const several = size === 2 ? `beide ${noun}en` : `alle ${count(size)} ${noun}en`;
  const counted = size === 1 ? `die ${noun}` : several;
  const isNamed = !isBrief && !isCounter && names.length === size && names.length <= MAX_NAMED;
  return `${isNamed ? list(names) : counted}${keepsAll ? '' : ' gesehen'}`;
}
