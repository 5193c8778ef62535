/** Names the writes that a question tracks under a merge rule. */
import { numbersIn } from '../numbers.js';

/** @import { MergedWrites } from '../../engine/generated.js' */

const { count, list, plural } = numbersIn('es-ES');

const MAX_NAMED = 3;

/**
 * A counter's writes are listed only if none is a decrement.
 * @param {MergedWrites} merge
 */
const areIncrements = ({ is_counter: isCounter, writes }) => isCounter && writes.length > 0;

const INCREMENTS = {
  surviving: { one: 'el incremento restante', other: 'los incrementos restantes' },
  lost: { one: '# incremento perdido', other: '# incrementos perdidos' },
};
const WRITES = {
  surviving: { one: 'la escritura restante', other: 'las escrituras restantes' },
  lost: { one: '# escritura perdida', other: '# escrituras perdidas' },
};
/** @param {MergedWrites} merge */
const formsOf = (merge) => (areIncrements(merge) ? INCREMENTS : WRITES);

/**
 * Returns what follows “tienen” once the nodes agree on a counter.
 * @param {MergedWrites} merge
 */
export function counterTotal(merge) {
  const { total, lost } = merge;
  const loss = lost > 0 ? ` (${plural(lost, formsOf(merge).lost)})` : '';
  return `un total de ${count(total ?? 0)}${loss}`;
}

/**
 * Returns “A y B”, “ambos incrementos” or “las 5 escrituras”. Where one write may replace another, the caller's verb
 * is “conocer” instead of “tener”.
 * @param {MergedWrites} merge
 * @param {boolean} isBrief Whether to count the writes instead of naming them.
 */
export function mergedWrites(merge, isBrief) {
  const { count: size, lost, writes, is_counter: isCounter } = merge;
  if (lost > 0 && lost < size) {
    const surviving = plural(size - lost, formsOf(merge).surviving);
    return isBrief ? surviving : `${surviving} (${plural(lost, { one: 'se perdió #', other: 'se perdieron #' })})`;
  }
  const names = [...new Set(writes.map(({ name }) => name))];
  const [one, both, all] = areIncrements(merge)
    ? ['el incremento', 'ambos incrementos', `los ${count(size)} incrementos`]
    : ['la escritura', 'ambas escrituras', `las ${count(size)} escrituras`];
  const several = size === 2 ? both : all;
  const counted = size === 1 ? one : several;
  const isNamed = !isBrief && !isCounter && names.length === size && names.length <= MAX_NAMED;
  return isNamed ? list(names) : counted;
}
