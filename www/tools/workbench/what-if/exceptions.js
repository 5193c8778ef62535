/** Finds the runs that a verdict hides: the one on stage, and spreads that died out. */

/** @import { Measured } from '../../../engine/types.js' */
/** @import { Compared } from './wording.js' */

/**
 * Returns a result as a number to compare: infinite if the outcome did not come, and NaN if nothing was measured.
 * @param {Measured | undefined} result
 */
const amountOf = (result) => (!result || result.kind === 'none' ? NaN : (result.value ?? Infinity));

/**
 * Returns how the run on stage compares with the previous one, if that is not what the verdict says of all runs.
 * @param {Compared} finding
 * @param {Compared[]} findings
 * @returns {'more' | 'less' | 'same' | undefined}
 */
export function contraryVerdict({ asked, comparison, before, after }, findings) {
  const { verdict, basis } = comparison;
  // A claim about unfinished runs counts them, so one run cannot contradict it.
  const isCount = basis === 'finished' || comparison.after.kind !== 'value';
  const difference = amountOf(after[0]) - amountOf(before[0]);
  if ((verdict !== 'more' && verdict !== 'less') || isCount || Number.isNaN(difference)) return undefined;
  const missed = findings.find((one) => one.asked.id === 'missed');
  const hasDiedOut = Boolean(missed?.before[0].value || missed?.after[0].value);
  if (asked.id === 'last-delivery' && hasDiedOut) return undefined;
  if (difference === 0) return 'same';
  const own = difference > 0 ? 'more' : 'less';
  return own === verdict ? undefined : own;
}

/**
 * Whether the verdict on the last delivery could be due to spreads that died out, which end early.
 * @param {Compared} time
 * @param {Compared} missed
 */
export function restsOnDeadSpreads(time, missed) {
  const { verdict } = time.comparison;
  const mostlyDiesOut = (/** @type {Measured[]} */ shares) =>
    shares.filter(({ value }) => value).length > shares.length / 2;
  if (verdict === 'unknown') return false;
  if (verdict === 'same') {
    const missesDiffer = ['more', 'less'].includes(missed.comparison.verdict);
    return missesDiffer || mostlyDiesOut(missed.before) || mostlyDiesOut(missed.after);
  }
  /** @type {['before' | 'after', 'before' | 'after']} */
  const [shorter, longer] = verdict === 'less' ? ['after', 'before'] : ['before', 'after'];
  // Dying out explains nothing unless the side with the shorter time misses more nodes.
  if (missed.comparison.verdict !== (verdict === 'less' ? 'more' : 'less')) return false;
  if (mostlyDiesOut(missed[shorter])) return true;
  /** @param {'before' | 'after'} side */
  const meanOfComplete = (side) => {
    const times = time[side].filter((_, index) => missed[side][index].value === 0).map(amountOf);
    return times.reduce((sum, amount) => sum + amount, 0) / times.length;
  };
  return meanOfComplete(shorter) >= meanOfComplete(longer);
}
