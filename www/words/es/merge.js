/** Names the writes that a question tracks under a merge rule. */
import { numbersIn } from '../numbers.js';

/** @import { MergedWrites } from '../../engine/generated.js' */

const { count, list } = numbersIn('es-ES');

const MAX_NAMED = 3;

/**
 * Returns “A y B”, “ambos incrementos” or “las 5 escrituras”. Where one write may replace another, the caller's verb
 * is “conocer” instead of “tener”.
 * @param {MergedWrites} merge
 * @param {boolean} isBrief Whether to count the writes instead of naming them.
 */
export function mergedWrites({ count: size, writes, is_counter: isCounter }, isBrief) {
  const names = [...new Set(writes.map(({ name }) => name))];
  const [one, both, all] =
    isCounter && writes.length > 0
      ? ['el incremento', 'ambos incrementos', `los ${count(size)} incrementos`]
      : ['la escritura', 'ambas escrituras', `las ${count(size)} escrituras`];
  const several = size === 2 ? both : all;
  const counted = size === 1 ? one : several;
  const isNamed = !isBrief && !isCounter && names.length === size && names.length <= MAX_NAMED;
  return isNamed ? list(names) : counted;
}
